/** The debug adapter: answers Debug Adapter Protocol requests, including Jupyter's extensions. */

import { type Content, isRecord } from '../protocol/wire-format.js';
import { evictOldest } from '../util/evict-oldest.js';
import type { RequestedBreakpoint } from './breakpoints.js';
import { cellPath, HASH_SEED, PREFIX, SUFFIX } from './cell-source-path.js';
import type { Connection } from './connection.js';
import { type Emit, THREAD } from './protocol-types.js';

/** JupyterLab's menu shows `filter`, not `label`. */
const EXCEPTIONS = [
  { filter: 'uncaught', label: 'Uncaught exceptions', description: 'Stops at errors that end the cell' },
  { filter: 'all', label: 'All exceptions', description: 'Stops at every error that is thrown' },
];

const MAX_DUMPED_CELLS = 1000;

type RequestHandler = (args: Content) => unknown;

export class Adapter {
  readonly #emit: Emit;
  #connection: Connection | undefined;
  /** The source of cells that may not have run yet, by path. */
  readonly #dumped = new Map<string, string>();
  #seq = 0;

  /** `publish` sends an event to all clients. */
  constructor(publish: (event: Content) => void) {
    this.#emit = (event, body) => publish({ type: 'event', seq: ++this.#seq, event, body });
  }

  /** Never throws: errors are reported in the response. */
  async answer({ command, seq, arguments: args }: Content): Promise<Content> {
    const reply = { type: 'response', seq: ++this.#seq, request_seq: seq, command };
    try {
      const answer = Object.hasOwn(this.#handlers, String(command)) && this.#handlers[String(command)];
      if (!answer) throw new Error(`The debugger does not support the request ${JSON.stringify(command)}.`);
      return { ...reply, success: true, body: (await answer(isRecord(args) ? args : {})) ?? {} };
    } catch (error) {
      return { ...reply, success: false, message: (error as Error).message, body: {} };
    }
  }

  get isStopped(): boolean {
    return (this.#connection?.execution.frames.length ?? 0) > 0;
  }

  /** Ends a cell that is paused at a breakpoint. */
  interrupt(): void {
    if (this.#connection?.execution.isStarted) this.#connection.execution.release(true);
  }

  /** Re-enables breakpoints after an interrupt. */
  enablePauses(): void {
    if (this.#connection?.execution.isStarted) this.#connection.execution.enablePauses();
  }

  /** Loads the debugger lazily, because JupyterLab sends `debugInfo` for every notebook that it opens. */
  async #connected(): Promise<Connection> {
    const { connect } = await import('./connection.js');
    this.#connection ??= connect(this.#emit);
    return this.#connection;
  }

  #started(): Connection {
    if (this.#connection?.execution.isStarted) return this.#connection;
    throw new Error('The debugger has not been started. Send an initialize request first.');
  }

  readonly #handlers: Readonly<Record<string, RequestHandler>> = {
    debugInfo: () => ({
      isStarted: this.#connection?.execution.isStarted ?? false,
      hashMethod: 'Murmur2',
      hashSeed: HASH_SEED,
      tmpFilePrefix: PREFIX,
      tmpFileSuffix: SUFFIX,
      breakpoints: this.#connection?.breakpoints.list() ?? [],
      stoppedThreads: this.isStopped ? [THREAD] : [],
      richRendering: true,
      exceptionPaths: [],
      copyToGlobals: true,
    }),
    initialize: async ({ clientID }) => {
      const { execution, values } = await this.#connected();
      values.withTypes = clientID !== 'jupyterlab';
      if (!execution.isStarted) await execution.start();
      return {
        supportsConfigurationDoneRequest: true,
        supportsConditionalBreakpoints: true,
        supportsEvaluateForHovers: true,
        supportsSetVariable: true,
        supportsModulesRequest: true,
        exceptionBreakpointFilters: EXCEPTIONS,
      };
    },
    attach: () => this.#emit('initialized', {}),
    configurationDone: () => undefined,
    disconnect: async () => {
      const connection = this.#connection;
      this.#connection = undefined;
      await connection?.end();
    },

    dumpCell: ({ code }) => {
      if (typeof code !== 'string')
        throw new Error('dumpCell needs a `code` argument with the text of the cell.');
      const sourcePath = cellPath(code);
      evictOldest(this.#dumped, MAX_DUMPED_CELLS);
      this.#dumped.set(sourcePath, code);
      return { sourcePath };
    },
    source: async (args) => {
      const path = getSourcePath(args);
      const content = this.#dumped.get(path) ?? (await (await this.#connected()).breakpoints.text(path));
      if (content === undefined)
        throw new Error(`Unknown source ${path}. Run the cell or send dumpCell first.`);
      return { content };
    },
    modules: async () => {
      const modules = await (await this.#connected()).breakpoints.modules();
      return { modules: modules.map((one, id) => ({ id, ...one })), totalModules: modules.length };
    },
    setBreakpoints: async (args) => {
      const path = getSourcePath(args);
      const requested = Array.isArray(args.breakpoints) ? args.breakpoints.filter(isBreakpoint) : [];
      const set = await this.#started().breakpoints.set(path, requested);
      return { breakpoints: set.map((one) => ({ ...one, source: { path } })) };
    },

    setExceptionBreakpoints: ({ filters }) => {
      const requested = Array.isArray(filters) ? filters : [];
      const [chosen] = (['all', 'uncaught'] as const).filter((one) => requested.includes(one));
      return this.#started().execution.setExceptionFilter(chosen ?? 'none');
    },

    threads: () => ({ threads: [{ id: THREAD, name: 'cells' }] }),
    continue: async () => {
      await this.#started().execution.continue();
      return { allThreadsContinued: true };
    },
    pause: () => this.#started().execution.pause(),
    next: () => this.#started().execution.step('stepOver'),
    stepIn: () => this.#started().execution.step('stepInto'),
    stepOut: () => this.#started().execution.step('stepOut'),

    stackTrace: ({ startFrame, levels }) => {
      const frames = this.#started().execution.frames.map(({ name, source, place }, id) => ({
        id,
        name,
        source: { name: source.name, path: source.path },
        line: place.line + 1,
        column: place.column + 1,
      }));
      const from = parseCount(startFrame);
      const to = from + (parseCount(levels) || frames.length);
      return { stackFrames: frames.slice(from, to), totalFrames: frames.length };
    },
    scopes: ({ frameId }) => this.#started().values.scopes(frameId),
    variables: async ({ variablesReference, start, count }) => {
      const { values } = await this.#connected();
      const reference = parseCount(variablesReference);
      return { variables: await values.variables(reference, parseCount(start), parseCount(count)) };
    },
    inspectVariables: async () => ({ variables: await (await this.#connected()).values.notebook() }),
    richInspectVariables: async ({ variableName, frameId }) =>
      (await this.#connected()).values.bundle(String(variableName), frameId),
    evaluate: async ({ expression, frameId }) =>
      (await this.#connected()).values.evaluate(String(expression), frameId),
    setVariable: async ({ variablesReference, name, value }) =>
      (await this.#connected()).values.set(parseCount(variablesReference), String(name), String(value)),
    copyToGlobals: ({ srcVariableName, dstVariableName, srcFrameId }) =>
      this.#started().values.copy(String(srcVariableName), String(dstVariableName), srcFrameId),
  };
}

function parseCount(value: unknown): number {
  return typeof value === 'number' && value > 0 ? Math.floor(value) : 0;
}

function getSourcePath({ source }: Content): string {
  if (isRecord(source) && typeof source.path === 'string') return source.path;
  throw new Error('This request needs a source path in its arguments: { source: { path } }.');
}

function isBreakpoint(value: unknown): value is RequestedBreakpoint {
  return isRecord(value) && typeof value.line === 'number';
}
