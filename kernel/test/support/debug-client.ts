/** A debugger as JupyterLab has it: its requests on the control channel, and the events on iopub. */
import type { Client } from './kernel-client.js';

// biome-ignore lint/suspicious/noExplicitAny: messages are whatever the kernel sent.
type Json = any;

export class Debugger {
  readonly #kernel: Client;
  readonly #requests: string[] = [];
  /** How many of the stops have been waited for. */
  #stops = 0;

  constructor(kernel: Client) {
    this.#kernel = kernel;
  }

  /** The whole answer to a request. */
  async reply(command: string, given: object = {}): Promise<Json> {
    const request = { type: 'request', seq: this.#requests.length, command, arguments: given };
    const id = await this.#kernel.send('debug_request', request, 'control');
    this.#requests.push(id);
    return (await this.#kernel.answer(id)).reply;
  }

  /** What is in the answer to a request that succeeds. */
  async ask(command: string, given: object = {}): Promise<Json> {
    const reply = await this.reply(command, given);
    if (!reply.success) throw new Error(`${command}: ${reply.message}`);
    return reply.body;
  }

  async start(): Promise<void> {
    await this.ask('initialize', { clientID: 'jupyterlab', linesStartAt1: true, supportsVariableType: true });
    await this.ask('attach');
  }

  /** Sets breakpoints in a cell, as a click beside its lines does. */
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

  /** Waits until the kernel stops once more, and says why and where. */
  async stopped(): Promise<{ readonly reason: string; readonly at: string[] }> {
    await this.#kernel.until(() => this.events('stopped').length > this.#stops);
    const { reason } = this.events('stopped')[this.#stops];
    this.#stops += 1;
    const { stackFrames } = await this.ask('stackTrace', { threadId: 1 });
    return { reason, at: stackFrames.map(({ name, line }: Json) => `${name} ${line}`) };
  }

  /** What stands in a list of variables. */
  async variables(reference: number, paged: object = {}): Promise<Record<string, string>> {
    const { variables } = await this.ask('variables', { variablesReference: reference, ...paged });
    return Object.fromEntries(variables.map(({ name, value }: Json) => [name, value]));
  }

  /** The variables of a frame, by the names of its scopes. */
  async scopes(frameId = 0): Promise<Record<string, Record<string, string>>> {
    const { scopes } = await this.ask('scopes', { frameId });
    const entries: [string, Record<string, string>][] = [];
    for (const { name, variablesReference } of scopes)
      entries.push([name, await this.variables(variablesReference)]);
    return Object.fromEntries(entries);
  }
}
