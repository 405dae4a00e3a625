/** The debug adapter: answers the requests of the protocol, and those that Jupyter adds to it. */

import { type Content, isRecord } from '../protocol/wire-format.js';
import { evictOldest } from '../util/evict-oldest.js';
import type { RequestedBreakpoint } from './breakpoints.js';
import { cellPath, HASH_SEED, PREFIX, SUFFIX } from './cell-path.js';
import type { Connection } from './connection.js';
import { type Emit, THREAD } from './protocol-types.js';

/** JupyterLab's menu shows the words of `filter`. */
const EXCEPTIONS = [
  { filter: 'uncaught', label: 'Uncaught exceptions', description: 'Stops at errors that end the cell' },
  { filter: 'all', label: 'All exceptions', description: 'Stops at every error that is thrown' },
];

/** How many texts of cells are kept that may never run. */
const DUMPED = 1000;

type Answer = (given: Content) => unknown;

export class Adapter {
  readonly #emit: Emit;
  #connection: Connection | undefined;
  /** The texts of cells that may not have run yet. */
  readonly #dumped = new Map<string, string>();
  #seq = 0;

  /** `publish` sends an event to all clients. */
  constructor(publish: (event: Content) => void) {
    this.#emit = (event, body) => publish({ type: 'event', seq: this.#count(), event, body });
  }

  #count(): number {
    this.#seq += 1;
    return this.#seq;
  }

  /** Never throws: what goes wrong is said in the answer. */
  async answer({ command, seq, arguments: given }: Content): Promise<Content> {
    const reply = { type: 'response', seq: this.#count(), request_seq: seq, command };
    try {
      const answer = Object.hasOwn(this.#answers, String(command)) && this.#answers[String(command)];
      if (!answer) throw new Error(`The debugger does not know the request ${JSON.stringify(command)}.`);
      return { ...reply, success: true, body: (await answer(isRecord(given) ? given : {})) ?? {} };
    } catch (error) {
      return { ...reply, success: false, message: (error as Error).message, body: {} };
    }
  }

  get isStopped(): boolean {
    return (this.#connection?.execution.frames.length ?? 0) > 0;
  }

  /** The user interrupts: a cell that stands at a breakpoint ends there. */
  interrupt(): void {
    if (this.#connection?.execution.isStarted) this.#connection.execution.letGo(true);
  }

  /** The interrupt has been heard: there are breakpoints again. */
  watch(): void {
    if (this.#connection?.execution.isStarted) this.#connection.execution.watch();
  }

  /** JupyterLab asks for `debugInfo` wherever a notebook is opened. The rest is loaded for those who want more. */
  async #connected(): Promise<Connection> {
    const { connect } = await import('./connection.js');
    this.#connection ??= connect(this.#emit);
    return this.#connection;
  }

  #started(): Connection {
    if (this.#connection?.execution.isStarted) return this.#connection;
    throw new Error('The debugger has not been started: send initialize first.');
  }

  readonly #answers: Readonly<Record<string, Answer>> = {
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
      if (typeof code !== 'string') throw new Error('dumpCell needs the text of a cell, as code.');
      const sourcePath = cellPath(code);
      evictOldest(this.#dumped, DUMPED);
      this.#dumped.set(sourcePath, code);
      return { sourcePath };
    },
    source: async (given) => {
      const path = pathIn(given);
      const content = this.#dumped.get(path) ?? (await (await this.#connected()).breakpoints.text(path));
      if (content === undefined) throw new Error(`There is no source ${path}: no cell has had this text.`);
      return { content };
    },
    modules: async () => {
      const modules = await (await this.#connected()).breakpoints.modules();
      return { modules: modules.map((one, id) => ({ id, ...one })), totalModules: modules.length };
    },
    setBreakpoints: async (given) => {
      const path = pathIn(given);
      const asked = Array.isArray(given.breakpoints) ? given.breakpoints.filter(isAsked) : [];
      const set = await this.#started().breakpoints.set(path, asked);
      return { breakpoints: set.map((one) => ({ ...one, source: { path } })) };
    },

    setExceptionBreakpoints: ({ filters }) => {
      const asked = Array.isArray(filters) ? filters : [];
      const [chosen] = (['all', 'uncaught'] as const).filter((one) => asked.includes(one));
      return this.#started().execution.stopAt(chosen ?? 'none');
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
      const from = count(startFrame);
      const to = from + (count(levels) || frames.length);
      return { stackFrames: frames.slice(from, to), totalFrames: frames.length };
    },
    scopes: ({ frameId }) => this.#started().values.scopes(frameId),
    variables: async ({ variablesReference, start, count: most }) => ({
      variables: await (await this.#connected()).values.variables(
        count(variablesReference),
        count(start),
        count(most),
      ),
    }),
    inspectVariables: async () => ({ variables: await (await this.#connected()).values.notebook() }),
    richInspectVariables: async ({ variableName, frameId }) =>
      (await this.#connected()).values.bundle(String(variableName), frameId),
    evaluate: async ({ expression, frameId }) =>
      (await this.#connected()).values.evaluate(String(expression), frameId),
    setVariable: async ({ variablesReference, name, value }) =>
      (await this.#connected()).values.set(count(variablesReference), String(name), String(value)),
    copyToGlobals: ({ srcVariableName, dstVariableName, srcFrameId }) =>
      this.#started().values.copy(String(srcVariableName), String(dstVariableName), srcFrameId),
  };
}

function count(given: unknown): number {
  return typeof given === 'number' && given > 0 ? Math.floor(given) : 0;
}

function pathIn({ source }: Content): string {
  if (isRecord(source) && typeof source.path === 'string') return source.path;
  throw new Error('This request needs the path of a source: { source: { path } }.');
}

function isAsked(given: unknown): given is RequestedBreakpoint {
  return isRecord(given) && typeof given.line === 'number';
}
