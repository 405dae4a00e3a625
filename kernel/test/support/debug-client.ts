/** A debug client like JupyterLab's: requests on the control channel, and events on iopub. */
import type { Client } from './kernel-client.js';

// biome-ignore lint/suspicious/noExplicitAny: messages are whatever the kernel sent.
type Json = any;

export class Debugger {
  readonly #kernel: Client;
  readonly #requests: string[] = [];
  /** How many `stopped` events have been consumed. */
  #stops = 0;

  constructor(kernel: Client) {
    this.#kernel = kernel;
  }

  /** Sends a request, and returns the whole response. */
  async reply(command: string, given: object = {}): Promise<Json> {
    const request = { type: 'request', seq: this.#requests.length, command, arguments: given };
    const id = await this.#kernel.send('debug_request', request, 'control');
    this.#requests.push(id);
    return (await this.#kernel.answer(id)).reply;
  }

  /** Sends a request that must succeed, and returns its body. */
  async ask(command: string, given: object = {}): Promise<Json> {
    const reply = await this.reply(command, given);
    if (!reply.success) throw new Error(`${command}: ${reply.message}`);
    return reply.body;
  }

  async start(): Promise<void> {
    await this.ask('initialize', { clientID: 'jupyterlab', linesStartAt1: true, supportsVariableType: true });
    await this.ask('attach');
  }

  /** Sets breakpoints in a cell, like clicks in its gutter. */
  async breakAt(code: string, ...breakpoints: object[]): Promise<Json> {
    const { sourcePath } = await this.ask('dumpCell', { code });
    return await this.ask('setBreakpoints', {
      source: { path: sourcePath },
      breakpoints,
      sourceModified: false,
    });
  }

  events(name: string): Json[] {
    return this.#requests
      .flatMap((id) => this.#kernel.published(id))
      .filter(({ type, content }) => type === 'debug_event' && content.event === name)
      .map(({ content }) => content.body);
  }

  /** Waits for the next stop, and returns its reason and location. */
  async stopped(): Promise<{ readonly reason: string; readonly at: string[] }> {
    await this.#kernel.until(() => this.events('stopped').length > this.#stops);
    const { reason } = this.events('stopped')[this.#stops];
    this.#stops += 1;
    const { stackFrames } = await this.ask('stackTrace', { threadId: 1 });
    return { reason, at: stackFrames.map(({ name, line }: Json) => `${name} ${line}`) };
  }

  /** Returns the variables behind a reference. */
  async variables(reference: number, paged: object = {}): Promise<Record<string, string>> {
    const { variables } = await this.ask('variables', { variablesReference: reference, ...paged });
    return Object.fromEntries(variables.map(({ name, value }: Json) => [name, value]));
  }

  /** Returns the variables of a frame, by scope name. */
  async scopes(frameId = 0): Promise<Record<string, Record<string, string>>> {
    const { scopes } = await this.ask('scopes', { frameId });
    const entries: [string, Record<string, string>][] = [];
    for (const { name, variablesReference } of scopes)
      entries.push([name, await this.variables(variablesReference)]);
    return Object.fromEntries(entries);
  }
}
