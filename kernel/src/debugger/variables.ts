/** What a client is told of values: of a frame's scopes, of the notebook's variables, of what it has evaluated. */
import type { Content } from '../protocol/wire-format.js';
import type { Execution } from './execution-control.js';
import { formatException, type Inspector, RemoteValue, wrapUserCode } from './inspector-session.js';
import type { Variable } from './protocol-types.js';
import type { Frame } from './stack-frames.js';

const NAME = /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u;

/** V8's name for what it holds for us. */
const GROUP = 'evaluated';

export class Values {
  readonly #inspector: Inspector;
  readonly #execution: Execution;
  /** The frames that scopes belong to, by the scopes' references; undefined for the notebook's. */
  readonly #scopes = new Map<number, Frame | undefined>();
  /** The list of the notebook's variables that is being made, and the one after it. */
  #listing: Promise<Variable[]> | undefined;
  #next: Promise<Variable[]> | undefined;
  /** JupyterLab shows a variable's type in place of its value, unless it is one of Python's. */
  withTypes = true;

  constructor(inspector: Inspector, execution: Execution) {
    this.#inspector = inspector;
    this.#execution = execution;
  }

  /** @throws Error where no function is being called that has this number */
  #frame(id: unknown): Frame {
    const frame = this.#execution.frames[Number(id)];
    if (frame) return frame;
    throw new Error(`There is no frame ${id}: the cell runs, or has ended.`);
  }

  #told({ type, ...rest }: Variable): Variable {
    return type !== undefined && this.withTypes ? { ...rest, type } : rest;
  }

  async scopes(frameId: unknown): Promise<Content> {
    const frame = this.#frame(frameId);
    const scopes: Content[] = [];
    const add = (name: string, reference: number | undefined, of?: Frame): void => {
      if (reference === undefined) return;
      this.#scopes.set(reference, of);
      scopes.push({ name, variablesReference: reference, expensive: false });
    };
    const isClosure = (type: string): boolean => type === 'closure' || type === 'module';
    const ofType = (wanted: (type: string) => boolean): RemoteValue[] =>
      frame.scopes.filter(({ type }) => wanted(type)).map(({ object }) => new RemoteValue(object));
    const hold = (self: RemoteValue | null, values: readonly RemoteValue[]) =>
      this.#inspector.ask('scope', frame.source.text, self, ...values);
    const inner = ofType((type) => !isClosure(type) && type !== 'global' && type !== 'script');
    add('Locals', await hold(new RemoteValue(frame.self), inner), frame);
    const outer = ofType(isClosure);
    if (outer.length > 0) add('Closure', await hold(null, outer), frame);
    add('Globals', await this.#inspector.ask('holdNotebook'));
    return { scopes };
  }

  async variables(reference: number, start: number, count: number): Promise<Variable[]> {
    const variables = (await this.#inspector.ask('variables', reference, start, count)) ?? [];
    return variables.map((one) => this.#told(one));
  }

  /**
   * The notebook's variables. JupyterLab asks for them at every message of a running cell: a request that comes while an
   * answer is being made gets the next one, and so do all after it.
   */
  notebook(): Promise<Variable[]> {
    const list = (): Promise<Variable[]> => {
      this.#next = undefined;
      this.#listing = this.#list().finally(() => {
        if (!this.#next) this.#listing = undefined;
      });
      return this.#listing;
    };
    if (!this.#listing) return list();
    this.#next ??= this.#listing.then(list, list);
    return this.#next;
  }

  async #list(): Promise<Variable[]> {
    // Waited for: V8 may begin with the second of two calls.
    if (this.#execution.frames.length === 0) await this.forget();
    const variables = (await this.#inspector.ask('notebook')) ?? [];
    return variables.map((one) => this.#told(one));
  }

  /** Lets go of all values that clients have been told of. */
  async forget(): Promise<void> {
    this.#scopes.clear();
    await this.#inspector.session.post('Runtime.releaseObjectGroup', { objectGroup: GROUP });
    await this.#inspector.ask('forget');
  }

  async evaluate(expression: string, frameId: unknown): Promise<Content> {
    const value = await this.#evaluate(expression, frameId === undefined ? undefined : this.#frame(frameId));
    const { value: result, type, variablesReference } = await this.#variable(value);
    return { result, ...(type !== undefined && { type }), variablesReference };
  }

  async set(reference: number, name: string, value: string): Promise<Content> {
    const isScope = this.#scopes.has(reference);
    const frame = isScope ? this.#scopes.get(reference) : this.#execution.frames[0];
    const made = await this.#evaluate(isScope ? `${name} = (${value})` : value, frame);
    await this.#inspector.ask('set', reference, name, made);
    return { ...(await this.#variable(made)) };
  }

  /** The variable `name` as a cell shows it. */
  async bundle(name: string, frameId: unknown): Promise<Content> {
    if (!NAME.test(name)) return { data: {}, metadata: {} };
    const isStopped = this.#execution.frames.length > 0;
    const value = await this.#evaluate(name, isStopped ? this.#frame(frameId ?? 0) : undefined);
    return { data: await this.#inspector.ask(isStopped ? 'bundleNow' : 'bundle', value), metadata: {} };
  }

  /** Makes a variable of a frame one of the notebook's. */
  async copy(from: string, to: string, frameId: unknown): Promise<void> {
    const wrong = [from, to].find((name) => !NAME.test(name));
    if (wrong !== undefined)
      throw new Error(`copyToGlobals needs the names of two variables: ${wrong} is none.`);
    await this.#inspector.ask('declare', to, await this.#evaluate(from, this.#frame(frameId)));
  }

  async #variable(value: RemoteValue): Promise<Variable> {
    const variable = await this.#inspector.ask('variable', value);
    return this.#told(variable ?? { name: '', value: '', variablesReference: 0 });
  }

  /** Evaluates what someone typed, in a frame or among the notebook's variables. */
  async #evaluate(text: string, frame: Frame | undefined): Promise<RemoteValue> {
    const { session } = this.#inspector;
    const expression = wrapUserCode(text);
    const { result, exceptionDetails } = frame
      ? await session.post('Debugger.evaluateOnCallFrame', {
          callFrameId: frame.callFrameId,
          expression,
          objectGroup: GROUP,
          silent: true,
        })
      : await session.post('Runtime.evaluate', { expression, objectGroup: GROUP, silent: true });
    if (exceptionDetails) throw new Error(formatException(exceptionDetails));
    return new RemoteValue(result);
  }
}
