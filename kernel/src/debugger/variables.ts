/** Answers requests about values: scopes, notebook variables and evaluated expressions. */
import type { Content } from '../protocol/wire-format.js';
import type { Execution } from './execution-control.js';
import { formatException, type Inspector, RemoteValue, wrapUserCode } from './inspector-session.js';
import type { Variable } from './protocol-types.js';
import type { Frame } from './stack-frames.js';

const NAME = /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u;

/** The V8 object group that holds evaluation results. */
const GROUP = 'evaluated';

export class Values {
  readonly #inspector: Inspector;
  readonly #execution: Execution;
  /** The frame of each scope reference; undefined for the notebook's scope. */
  readonly #scopes = new Map<number, Frame | undefined>();
  /** The listing in progress, and the one queued after it. */
  #listing: Promise<Variable[]> | undefined;
  #next: Promise<Variable[]> | undefined;
  /** JupyterLab shows the type instead of the value, except for Python's types. */
  withTypes = true;

  constructor(inspector: Inspector, execution: Execution) {
    this.#inspector = inspector;
    this.#execution = execution;
  }

  #frame(id: unknown): Frame {
    const frame = this.#execution.frames[Number(id)];
    if (frame) return frame;
    throw new Error(`Stack frame ${id} does not exist. Frames are available only while a cell is paused.`);
  }

  #forClient({ type, ...rest }: Variable): Variable {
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
      this.#inspector.call('scope', frame.source.text, self, ...values);
    const inner = ofType((type) => !isClosure(type) && type !== 'global' && type !== 'script');
    add('Locals', await hold(new RemoteValue(frame.self), inner), frame);
    const outer = ofType(isClosure);
    if (outer.length > 0) add('Closure', await hold(null, outer), frame);
    add('Globals', await this.#inspector.call('holdNotebook'));
    return { scopes };
  }

  async variables(reference: number, start: number, count: number): Promise<Variable[]> {
    const variables = (await this.#inspector.call('variables', reference, start, count)) ?? [];
    return variables.map((one) => this.#forClient(one));
  }

  /**
   * Lists the notebook's variables. JupyterLab requests them after every message of a running cell, so requests that
   * arrive during a listing share the next one.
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
    // Await this, because V8 may run two pending calls out of order.
    if (this.#execution.frames.length === 0) await this.forget();
    const variables = (await this.#inspector.call('notebook')) ?? [];
    return variables.map((one) => this.#forClient(one));
  }

  /** Releases all values that clients hold references to. */
  async forget(): Promise<void> {
    this.#scopes.clear();
    await this.#inspector.session.post('Runtime.releaseObjectGroup', { objectGroup: GROUP });
    await this.#inspector.call('forget');
  }

  async evaluate(expression: string, frameId: unknown): Promise<Content> {
    const value = await this.#evaluate(expression, frameId === undefined ? undefined : this.#frame(frameId));
    const { value: result, type, variablesReference } = await this.#variable(value);
    return { result, ...(type !== undefined && { type }), variablesReference };
  }

  async set(reference: number, name: string, value: string): Promise<Content> {
    const isScope = this.#scopes.has(reference);
    const frame = isScope ? this.#scopes.get(reference) : this.#execution.frames[0];
    const result = await this.#evaluate(isScope ? `${name} = (${value})` : value, frame);
    await this.#inspector.call('set', reference, name, result);
    return { ...(await this.#variable(result)) };
  }

  /** Renders the variable `name` as a cell would. */
  async bundle(name: string, frameId: unknown): Promise<Content> {
    if (!NAME.test(name)) return { data: {}, metadata: {} };
    const isStopped = this.#execution.frames.length > 0;
    const value = await this.#evaluate(name, isStopped ? this.#frame(frameId ?? 0) : undefined);
    return { data: await this.#inspector.call(isStopped ? 'bundleNow' : 'bundle', value), metadata: {} };
  }

  /** Copies a local variable to a notebook variable. */
  async copy(from: string, to: string, frameId: unknown): Promise<void> {
    const wrong = [from, to].find((name) => !NAME.test(name));
    if (wrong !== undefined)
      throw new Error(`copyToGlobals needs two variable names, but '${wrong}' is not a valid name.`);
    await this.#inspector.call('declare', to, await this.#evaluate(from, this.#frame(frameId)));
  }

  async #variable(value: RemoteValue): Promise<Variable> {
    const variable = await this.#inspector.call('variable', value);
    return this.#forClient(variable ?? { name: '', value: '', variablesReference: 0 });
  }

  /** Evaluates an expression in `frame`, or in the notebook's scope. */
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
