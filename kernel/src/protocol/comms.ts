/**
 * Jupyter comms: two-way channels between cells and the front end. Incoming messages are handled in order, between
 * cells. A handler's comm messages are replies to the incoming message, while its output appears under the cell that
 * registered it.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import type { Comm, CommMessage } from '../contract.js';
import { clearInterrupted } from '../interrupt/terminate-workers.js';
import { currentOutput, log } from '../output/capture-streams.js';
import { cloneAsJson, requireObject } from '../output/mime-bundle.js';
import type { Publish } from '../output/output-queue.js';
import type { Content, Extra, Message } from './wire-format.js';

type MessageHandler = (message: CommMessage) => void;
type OpenHandler = (comm: Comm, message: CommMessage) => void;

/** JupyterLab opens this target at every start, and works without it. */
const WIDGET_CONTROL = 'jupyter.widget.control';

/** Receives a handler's error, in the async context of the cell that registered the handler. */
export type OnThrow = (error: unknown) => void;

export class Comms {
  readonly #targets = new Map<string, OpenHandler>();
  readonly #open = new Map<string, Channel>();
  /** Publishes replies to the message being handled. */
  readonly #replyTo = new AsyncLocalStorage<Publish>();
  readonly #failed: OnThrow;
  /** Enters the async context of the running handler. */
  #handlerContext: ((work: () => void) => void) | undefined;

  constructor(failed: OnThrow) {
    this.#failed = failed;
  }

  register(target: string, opened: OpenHandler): void {
    this.#targets.set(target, this.guarded(opened));
  }

  open(target: string, message: CommMessage): Comm {
    const channel = this.#channel(randomUUID(), target);
    this.#send('comm_open', { comm_id: channel.id, target_name: target }, message);
    return channel;
  }

  /** The content of a `comm_info_reply`. */
  info({ target_name }: Content): Content {
    const comms = [...this.#open.values()]
      .filter(({ target }) => typeof target_name !== 'string' || target === target_name)
      .map(({ id, target }) => [id, { target_name: target }]);
    return { status: 'ok', comms: Object.fromEntries(comms) };
  }

  /** Handles a `comm_open`, `comm_msg` or `comm_close` from the front end. `publish` sends the replies. */
  receive({ header, content, metadata, buffers }: Message, publish: Publish): void {
    const id = String(content.comm_id);
    const message: CommMessage = { data: content.data ?? {}, metadata, buffers };
    this.#handlerContext = undefined;
    this.#replyTo.run(publish, () => {
      if (header.msg_type === 'comm_open') return this.#opened(id, String(content.target_name), message);
      const channel = this.#open.get(id);
      if (!channel) return log(`ignored a ${header.msg_type} for a comm that is not open`);
      if (header.msg_type === 'comm_msg') return channel.receiveMessage(message);
      this.#open.delete(id);
      channel.receiveClose(message);
    });
  }

  #opened(id: string, target: string, message: CommMessage): void {
    const handler = this.#targets.get(target);
    if (handler && !this.#open.has(id)) {
      handler(this.#channel(id, target), message);
      return;
    }
    if (target !== WIDGET_CONTROL)
      log(
        `closed a comm for ${JSON.stringify(target)}: ${handler ? 'its ID is already in use' : 'no cell registered that target'}`,
      );
    this.#send('comm_close', { comm_id: id }, { data: {} });
  }

  #channel(id: string, target: string): Channel {
    const channel = new Channel(id, target, {
      send: (message) => this.#send('comm_msg', { comm_id: id }, message),
      close: (message) => {
        this.#open.delete(id);
        this.#send('comm_close', { comm_id: id }, message);
      },
      guarded: (handler) => this.guarded(handler),
    });
    this.#open.set(id, channel);
    return channel;
  }

  #send(type: string, content: Content, { data, metadata, buffers }: CommMessage): void {
    const checked = (what: string, value: unknown): Content =>
      requireObject(`The ${what} of a comm`, cloneAsJson(type, value ?? {}), '{ loss: 0.2 }');
    const whole = { ...content, data: checked('data', data) };
    const extra: Extra = { metadata: checked('metadata', metadata), ...(buffers && { buffers }) };
    const publish = this.#replyTo.getStore();
    // Queue it with the cell's outputs, because the next display may depend on it.
    const output = currentOutput();
    if (publish) publish(type, whole, extra);
    else if (output) output.message(type, whole, extra);
    else log(`ignored a ${type}, because no cell has run yet`);
  }

  /** Reports an error that ended the running handler from outside, such as an interrupt. */
  fail(error: unknown): void {
    const inContext = this.#handlerContext ?? ((work: () => void) => work());
    inContext(() => this.#failed(error));
  }

  /** Wraps `handler` to run in the current async context and to report its errors instead of throwing. */
  guarded<Args extends unknown[]>(handler: (...args: Args) => unknown): (...args: Args) => void {
    const context = AsyncLocalStorage.snapshot();
    return (...args) => {
      const publish = this.#replyTo.getStore();
      const work = async (): Promise<void> => {
        clearInterrupted();
        try {
          await handler(...args);
        } catch (error) {
          this.#failed(error);
        }
      };
      const outer = this.#handlerContext;
      this.#handlerContext = context;
      context(() => void (publish ? this.#replyTo.run(publish, work) : work()));
      this.#handlerContext = outer;
    };
  }
}

interface Owner {
  send(message: CommMessage): void;
  close(message: CommMessage): void;
  guarded(handler: MessageHandler): MessageHandler;
}

class Channel implements Comm {
  readonly id: string;
  readonly target: string;
  isOpen = true;
  readonly #owner: Owner;
  readonly #messageHandlers: MessageHandler[] = [];
  readonly #closeHandlers: MessageHandler[] = [];

  constructor(id: string, target: string, owner: Owner) {
    this.id = id;
    this.target = target;
    this.#owner = owner;
  }

  send(data: unknown, more: Omit<CommMessage, 'data'> = {}): void {
    if (!this.isOpen)
      throw new Error(`Cannot send on the comm '${this.target}', because it is closed. Open a new one.`);
    this.#owner.send({ ...more, data });
  }

  onMessage(handler: MessageHandler): void {
    this.#messageHandlers.push(this.#owner.guarded(handler));
  }

  onClose(handler: MessageHandler): void {
    this.#closeHandlers.push(this.#owner.guarded(handler));
  }

  close(data: unknown = {}): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#owner.close({ data });
  }

  receiveMessage(message: CommMessage): void {
    for (const handler of this.#messageHandlers) handler(message);
  }

  /** Called when the front end closes the comm. */
  receiveClose(message: CommMessage): void {
    this.isOpen = false;
    for (const handler of this.#closeHandlers) handler(message);
  }
}
