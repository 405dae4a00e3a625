/** Signals interrupts to a busy worker, which polls for them in `interrupt-polling.ts`, and answers its requests for files. */
import type { InterruptChannel } from '../stand-ins/kernel/interrupt-polling.js';
import type { FileReply } from '../worker-messages.js';

/** The channel on which JupyterLite's service worker forwards requests to pages. */
const CHANNEL = '/sw-api.v1';

interface PollRequest {
  readonly browsingContextId?: string;
  readonly requestId?: string;
  readonly pathname?: string;
  /** The path of a file to read. Without it, the worker asks whether to stop. */
  readonly read?: string;
}

export class InterruptSender {
  readonly #id: string;
  readonly #shared = globalThis.crossOriginIsolated ? new SharedArrayBuffer(4) : undefined;
  readonly #channel = new BroadcastChannel(CHANNEL);
  #stop = false;

  constructor(id: string, read: (path: string) => Promise<FileReply>) {
    this.#id = id;
    this.#channel.onmessage = async ({ data }: MessageEvent<PollRequest>) => {
      if (data.browsingContextId !== id || data.pathname === undefined) return;
      const response = data.read === undefined ? { stop: this.#stop } : await read(data.read);
      this.#channel.postMessage({ browsingContextId: id, requestId: data.requestId, response });
      if (data.read === undefined) this.#stop = false;
    };
  }

  describeChannel(site: URL): InterruptChannel {
    const address = new URL('api/stdin/quorumlab', site).href;
    return { shared: this.#shared, request: { address, body: { browsingContextId: this.#id } } };
  }

  send(): void {
    this.#set(true);
  }

  /** Clears an interrupt that was meant for the previous cell. */
  clear(): void {
    this.#set(false);
  }

  #set(stop: boolean): void {
    this.#stop = stop;
    if (this.#shared) Atomics.store(new Int32Array(this.#shared), 0, Number(stop));
  }

  end(): void {
    this.#channel.close();
  }
}
