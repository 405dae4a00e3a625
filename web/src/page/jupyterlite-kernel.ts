/** JupyterLite's kernel interface. It starts the workers and relays messages. */

import typescript from 'site:typescript';
import { proxy, type Remote, transfer, wrap } from 'comlink';
import { VERSION } from '../../../dist/util/package/version.js';
import { ABORTED_REPLY } from '../../../kernel/src/protocol/aborted-reply.js';
import type { File, FileReply, KernelWorker, OutgoingMessage, Page } from '../worker-messages.js';
import { base, site } from './base-urls.js';
import { Compiler } from './compiler-client.js';
import { InterruptSender } from './interrupt-sender.js';
import type { KernelOptions, Message, Signal } from './jupyterlab.js';

/** The services that the page provides to a kernel. */
export interface Helpers extends Pick<Page, 'draw' | 'notebooks'> {
  /** @param folder the notebook's, from which relative paths start */
  save(folder: string, file: File): Promise<void>;
  read(folder: string, path: string): Promise<FileReply>;
  loadWidgets(): Promise<void>;
  /** Preloads everything else, so that it is available offline. */
  loadRest(): void;
}

const REPLIES: Readonly<Record<string, object>> = {
  kernel_info_request: {
    status: 'ok',
    protocol_version: '5.3',
    implementation: 'quorumlab',
    implementation_version: VERSION,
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
  /** The notebook's folder. */
  location: string;
  readonly disposed: Signal;
  isDisposed = false;
  readonly #send: KernelOptions['sendMessage'];
  readonly #helpers: Helpers;
  readonly #worker: Worker;
  readonly #remote: Remote<KernelWorker>;
  readonly #interrupts: InterruptSender;
  #compiler: Compiler | undefined;
  /** Rejects if the worker cannot be loaded. */
  readonly ready: Promise<void>;
  #end = (): void => {};
  readonly #ended = new Promise<void>((resolve) => {
    this.#end = resolve;
  });
  #sent = Promise.resolve();
  #served = Promise.resolve();
  /** The cells that wait for their turn. A failure or an interrupt empties it, and so aborts them. */
  readonly #queuedCells = new Set<Message>();
  #stopsOnError = true;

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
    this.#interrupts = new InterruptSender(id, (path) => helpers.read(this.location, path));
    this.ready = new Promise((resolve, reject) => {
      this.#worker.onerror = ({ message }) =>
        reject(new Error(`The kernel did not start: ${message}. Check your connection and reload the page.`));
      this.#begin().then(resolve, reject);
    });
  }

  async #begin(): Promise<void> {
    const { draw, notebooks } = this.#helpers;
    const save = (file: File) => this.#helpers.save(this.location, file);
    const page = { answer: (answer: OutgoingMessage) => this.#answer(answer), draw, save, notebooks };
    await this.#remote.begin(this.#interrupts.describeChannel(site), proxy(page));
    this.#compiler = new Compiler((port) => {
      void this.#remote.useCompiler(transfer(port, [port]));
      this.#helpers.loadRest();
    });
  }

  /**
   * Returns at once, so that JupyterLite's own queue stays empty. After a failure, that queue would leave its cells without a reply,
   * and after an interrupt, it would give them an error and the number 0.
   */
  handleMessage(message: Message): void {
    if (message.header.msg_type === 'save_reply') {
      void this.#remote.confirmSave(message.content);
      return;
    }
    if (message.header.msg_type === 'execute_request') this.#queuedCells.add(message);
    this.#served = this.#served.then(() => this.#serve(message)).catch(console.error);
  }

  async #serve(message: Message): Promise<void> {
    if (this.isDisposed) return;
    const { header, content, metadata, buffers = [] } = message;
    const send = (channel: OutgoingMessage['channel'], type: string, content: object): void =>
      this.#answer({ parent: header, channel, type, content: content as OutgoingMessage['content'] });
    const type = header.msg_type;
    // The notebook or its folder may have been moved. See jupyterlab/notebook-plugins.js.
    if (typeof metadata.notebookPath === 'string')
      this.location = metadata.notebookPath.split('/').filter(Boolean).slice(0, -1).join('/');
    send('iopub', 'status', { execution_state: 'busy' });
    const isAborted = type === 'execute_request' && !this.#queuedCells.delete(message);
    const reply = isAborted ? ABORTED_REPLY : (REPLIES[type] ?? (await this.#compiler?.reply(type, content)));
    if (reply) {
      send('shell', type.replace('request', 'reply'), reply);
    } else {
      this.#interrupts.clear();
      const request = { header, content, metadata, buffers: buffers.map(toBytes) };
      this.#stopsOnError = content.stop_on_error !== false;
      // Stop waiting for the cell if the kernel is disposed.
      await Promise.race([this.#remote.serve(request), this.#ended]);
    }
    send('iopub', 'status', { execution_state: 'idle' });
  }

  #answer({ parent, channel, type, content, metadata = {}, buffers = [] }: OutgoingMessage): void {
    const header = {
      msg_id: crypto.getRandomValues(new Uint32Array(4)).join('-'),
      msg_type: type,
      session: parent.session,
      username: '',
      date: new Date().toISOString(),
      version: '5.3',
    };
    const message = {
      channel,
      header,
      parent_header: parent,
      metadata,
      content,
      buffers: buffers.map(toDataView),
    };
    if (type === 'execute_reply' && content.status === 'error' && this.#stopsOnError)
      this.#queuedCells.clear();
    // The widget extensions must be loaded before the page receives a widget.
    if (content.target_name === 'jupyter.widget')
      this.#sent = this.#sent.then(this.#helpers.loadWidgets).catch(console.error);
    this.#sent = this.#sent.then(() => this.#send(message));
  }

  interrupt(): void {
    this.#queuedCells.clear();
    this.#interrupts.send();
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

function toBytes(buffer: ArrayBuffer | ArrayBufferView<ArrayBuffer>): Uint8Array {
  return ArrayBuffer.isView(buffer)
    ? new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength)
    : new Uint8Array(buffer);
}

/** JupyterLab passes buffers to widgets as DataViews. */
function toDataView({ buffer, byteOffset, byteLength }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, byteLength);
}
