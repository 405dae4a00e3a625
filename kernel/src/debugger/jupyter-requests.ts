/** Requests for the debugger, and what an interrupt means to it. */
import type { Content, Header, Message } from '../protocol/wire-format.js';
import { Adapter } from './adapter.js';
import { DebugSocket } from './vscode-socket.js';

export class DebugRequests {
  readonly #publish: (type: string, content: string, parent: Header | null) => void;
  readonly #reply: (type: string, content: Content, message: Message) => void;
  readonly #adapter: Adapter = new Adapter((event) => {
    this.#publish('debug_event', JSON.stringify(event), this.#last);
    this.socket.publish(event);
  });
  /** The other way by which requests come. */
  readonly socket = new DebugSocket(this.#adapter);
  /** The last request, which events are published under. */
  #last: Header | null = null;

  constructor(
    publish: (type: string, content: string, parent: Header | null) => void,
    reply: (type: string, content: Content, message: Message) => void,
  ) {
    this.#publish = publish;
    this.#reply = reply;
  }

  /** Answers a `debug_request`. */
  async answer(message: Message): Promise<void> {
    const { header, content } = message;
    this.#last = header;
    this.#publish('status', JSON.stringify({ execution_state: 'busy' }), header);
    this.#reply('debug_reply', await this.#adapter.answer(content), message);
    this.#publish('status', JSON.stringify({ execution_state: 'idle' }), header);
  }

  /** Whether the main thread stands at a breakpoint. */
  get isStopped(): boolean {
    return this.#adapter.isStopped;
  }

  /** The user interrupts: what stands at a breakpoint ends there, and nothing stops until that has been heard. */
  interrupt(): void {
    this.#adapter.interrupt();
  }

  /** The main thread has heard of the interrupt: there are breakpoints again. */
  watch(): void {
    this.#adapter.watch();
  }
}
