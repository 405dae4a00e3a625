/** The main thread's handle to the I/O thread, which owns the control, heartbeat, stdin and iopub sockets. */

import { once } from 'node:events';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { distUrl } from '../dist-url.js';
import { CELL, INPUT, input, type Shared, shared } from '../interrupt/shared-state.js';
import { log } from '../output/capture-streams.js';
import { limitThreadReservation } from '../util/address-limit.js';
import type { Content, Extra, Header, Message } from './wire-format.js';

/** The I/O thread's `workerData`. */
export interface IoData {
  readonly connectionFile: string;
  readonly shared: Shared;
  readonly session: string;
  /** Carries input replies to the main thread. */
  readonly answers: MessagePort;
}

export type FromIo =
  | { readonly kind: 'ready' }
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'log'; readonly text: string }
  | {
      readonly kind: 'message';
      readonly frames: Uint8Array[];
      /** The cell that was running when the message arrived. */
      readonly cell: number;
    };

export type ToIo =
  | { readonly kind: 'send'; readonly frames: (Uint8Array | string)[] }
  | {
      readonly kind: 'publish';
      readonly type: string;
      readonly content: string;
      readonly parent: Header | null;
      readonly extra?: Extra;
    }
  | { readonly kind: 'stream'; readonly name: string; readonly text: string; readonly parent: Header | null }
  | {
      readonly kind: 'input';
      readonly identities: readonly Uint8Array[];
      readonly content: string;
      readonly parent: Header;
    }
  | { readonly kind: 'debuggable'; readonly cell: string }
  | { readonly kind: 'interrupted' }
  | { readonly kind: 'close' };

export class IoThread {
  readonly #worker: Worker;
  readonly #answers: MessagePort;
  /** Resolves when the sockets are bound. */
  readonly ready: Promise<void>;

  /** Receives control messages. `current` is false if another cell has started since the message arrived. */
  onMessage: (frames: Buffer[], current: boolean) => void = () => {};

  constructor(connectionFile: string, session: string) {
    const { port1, port2 } = new MessageChannel();
    this.#answers = port1;
    // The port is only read synchronously, and must not keep the process alive.
    port1.unref();
    this.#worker = new Worker(distUrl('start-io.cjs'), {
      workerData: { connectionFile, shared, session, answers: port2 } satisfies IoData,
      transferList: [port2],
      name: 'io',
      ...limitThreadReservation(),
    });
    this.ready = new Promise((resolve, reject) => {
      this.#worker.on('error', (error) => {
        reject(error);
        // The kernel is useless without its sockets. Exit, so that Jupyter restarts it.
        log(`exiting because the I/O thread crashed: ${error?.stack ?? error}`);
        process.exit(1);
      });
      this.#worker.on('message', (message: FromIo) => {
        if (message.kind === 'ready') resolve();
        else if (message.kind === 'failed') reject(new Error(message.message));
        else if (message.kind === 'log') log(message.text);
        else {
          const current = message.cell === Atomics.load(shared, CELL);
          this.onMessage(
            message.frames.map((frame) => Buffer.from(frame)),
            current,
          );
        }
      });
    });
  }

  #post(message: ToIo): void {
    this.#worker.postMessage(message);
  }

  /** Sends a message on the control socket. */
  send(frames: (Uint8Array | string)[]): void {
    this.#post({ kind: 'send', frames });
  }

  /** Publishes a message on iopub. The I/O thread batches stream output. */
  publish(type: string, content: Content, parent: Header | null, extra?: Extra): void {
    const { name, text } = content;
    const message: ToIo =
      type === 'stream'
        ? { kind: 'stream', name: String(name), text: String(text), parent }
        : { kind: 'publish', type, content: JSON.stringify(content), parent, ...(extra && { extra }) };
    this.#post(message);
  }

  /** Sends an `input_request` and blocks until the reply arrives. Returns null if the user interrupts. */
  input(content: Content, { identities, header }: Message): string | null {
    // Discard late replies to an earlier request that was interrupted.
    while (receiveMessageOnPort(this.#answers));
    Atomics.store(shared, INPUT, input.waiting);
    this.#post({ kind: 'input', identities, content: JSON.stringify(content), parent: header });
    Atomics.wait(shared, INPUT, input.waiting);
    const answer = receiveMessageOnPort(this.#answers) as { message: string } | undefined;
    return Atomics.load(shared, INPUT) === input.answered ? (answer?.message ?? '') : null;
  }

  /** Opens the VS Code debug socket for the notebook of this cell URI. */
  offerDebugger(cell: string): void {
    this.#post({ kind: 'debuggable', cell });
  }

  acknowledgeInterrupt(): void {
    this.#post({ kind: 'interrupted' });
  }

  /** Closes the sockets and waits for the thread to exit. */
  async close(): Promise<void> {
    const ended = once(this.#worker, 'exit');
    this.#post({ kind: 'close' });
    await ended;
  }
}
