/** The kernel as JupyterLite sees it: it starts the workers and carries messages. */

import typescript from 'site:typescript';
import { proxy, type Remote, transfer, wrap } from 'comlink';
import type { KernelWorker, OutgoingMessage, Page } from '../worker-messages.js';
import { base, site } from './base-urls.js';
import { Compiler } from './compiler-client.js';
import { InterruptSender } from './interrupt-sender.js';
import type { KernelOptions, Message, Signal } from './jupyterlab.js';

/** What the page does for a kernel. */
export interface Helpers extends Pick<Page, 'draw' | 'save' | 'notebooks'> {
  loadWidgets(): Promise<void>;
  /** What a reader may need later, perhaps without a network. */
  loadRest(): void;
}

const REPLIES: Readonly<Record<string, object>> = {
  kernel_info_request: {
    status: 'ok',
    protocol_version: '5.3',
    implementation: 'quorumlab',
    implementation_version: '0.1.0',
    language_info: {
      name: 'typescript',
      version: typescript,
      mimetype: 'text/typescript',
      file_extension: '.ts',
      codemirror_mode: 'typescript',
      nbconvert_exporter: 'script',
    },
    banner: 'Quorumlab: TypeScript in this page',
    help_links: [],
  },
  is_complete_request: { status: 'unknown' },
};

export class Kernel {
  readonly id: string;
  readonly name: string;
  readonly location: string;
  readonly disposed: Signal;
  isDisposed = false;
  readonly #send: KernelOptions['sendMessage'];
  readonly #helpers: Helpers;
  readonly #worker: Worker;
  readonly #remote: Remote<KernelWorker>;
  readonly #interrupts: InterruptSender;
  #compiler: Compiler | undefined;
  /** Rejected where the worker could not be loaded. */
  readonly ready: Promise<void>;
  #end = (): void => {};
  readonly #ended = new Promise<void>((resolve) => {
    this.#end = resolve;
  });
  #sent = Promise.resolve();

  constructor(options: KernelOptions, signal: (of: object) => Signal, helpers: Helpers) {
    const { id, name, location, sendMessage } = options;
    this.id = id;
    this.name = name;
    this.location = location;
    this.disposed = signal(this);
    this.#send = sendMessage;
    this.#helpers = helpers;
    this.#worker = new Worker(new URL('worker.js', base), { type: 'module', name: `kernel ${id}` });
    this.#remote = wrap<KernelWorker>(this.#worker);
    this.#interrupts = new InterruptSender(id);
    this.ready = new Promise((resolve, reject) => {
      this.#worker.onerror = ({ message }) => reject(new Error(`The kernel did not start: ${message}`));
      this.#begin().then(resolve, reject);
    });
  }

  async #begin(): Promise<void> {
    const { draw, save, notebooks } = this.#helpers;
    const page = { answer: (answer: OutgoingMessage) => this.#answer(answer), draw, save, notebooks };
    await this.#remote.begin(this.#interrupts.line(site), proxy(page));
    this.#compiler = new Compiler((port) => {
      void this.#remote.useCompiler(transfer(port, [port]));
      this.#helpers.loadRest();
    });
  }

  async handleMessage({ header, content, metadata, buffers = [] }: Message): Promise<void> {
    const tell = (type: string, content: object): void =>
      this.#answer({
        parent: header,
        channel: 'iopub',
        type,
        content: content as OutgoingMessage['content'],
      });
    const type = header.msg_type;
    tell('status', { execution_state: 'busy' });
    const reply = REPLIES[type] ?? (await this.#compiler?.reply(type, content));
    if (reply) {
      this.#answer({
        parent: header,
        channel: 'shell',
        type: type.replace('request', 'reply'),
        content: reply as OutgoingMessage['content'],
      });
    } else {
      this.#interrupts.begin();
      const request = { header, content, metadata, buffers: buffers.map(bytesOf) };
      // Who waits for a cell waits no longer when the kernel ends.
      await Promise.race([this.#remote.serve(request), this.#ended]);
    }
    tell('status', { execution_state: 'idle' });
  }

  #answer({ parent, channel, type, content, metadata = {}, buffers = [] }: OutgoingMessage): void {
    const header = {
      ...{ msg_id: crypto.getRandomValues(new Uint32Array(4)).join('-'), msg_type: type },
      ...{ session: parent.session, username: '', date: new Date().toISOString(), version: '5.3' },
    };
    const message = {
      channel,
      header,
      parent_header: parent,
      metadata,
      content,
      buffers: buffers.map(viewOf),
    };
    // Whoever is told of a widget must know what to do with it.
    if (content.target_name === 'jupyter.widget')
      this.#sent = this.#sent.then(this.#helpers.loadWidgets).catch(console.error);
    this.#sent = this.#sent.then(() => this.#send(message));
  }

  interrupt(): void {
    this.#interrupts.ask();
    void this.#remote.interrupt();
  }

  dispose(): void {
    if (this.isDisposed) return;
    this.isDisposed = true;
    this.#worker.terminate();
    this.#interrupts.end();
    this.#compiler?.end();
    this.#end();
    this.disposed.emit();
  }
}

function bytesOf(buffer: ArrayBuffer | ArrayBufferView<ArrayBuffer>): Uint8Array {
  return ArrayBuffer.isView(buffer)
    ? new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength)
    : new Uint8Array(buffer);
}

/** As JupyterLab gives bytes to widgets. */
function viewOf({ buffer, byteOffset, byteLength }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, byteLength);
}
