/** Connects the debug adapter to Jupyter's control channel. */
import type { Content, Header, Message } from '../protocol/wire-format.js';
import { Adapter } from './adapter.js';
import { DebugSocket } from './vscode-socket.js';

export class DebugRequests {
  readonly #publish: (type: string, content: string, parent: Header | null) => void;
  readonly #reply: (type: string, content: Content, message: Message) => void;
  readonly adapter: Adapter = new Adapter((event) => {
    this.#publish('debug_event', JSON.stringify(event), this.#last);
    this.socket.publish(event);
  });
  /** VS Code sends its requests here instead. */
  readonly socket = new DebugSocket(this.adapter);
  /** The last request, which is the parent of published events. */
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
    this.#reply('debug_reply', await this.adapter.answer(content), message);
    this.#publish('status', JSON.stringify({ execution_state: 'idle' }), header);
  }
}
