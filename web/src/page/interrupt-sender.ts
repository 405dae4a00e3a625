/** The page's end of the line by which a busy worker hears that it is to stop (`kernel/shared.ts`). */
import type { Line } from '../stand-ins/kernel/interrupt-polling.js';

/** The channel of JupyterLite's service worker: it hands requests to the pages, and their answers back. */
const CHANNEL = '/sw-api.v1';

interface Asked {
  readonly browsingContextId?: string;
  readonly requestId?: string;
  readonly pathname?: string;
}

export class InterruptSender {
  readonly #id: string;
  readonly #shared = globalThis.crossOriginIsolated ? new SharedArrayBuffer(4) : undefined;
  readonly #channel = new BroadcastChannel(CHANNEL);
  #stop = false;

  constructor(id: string) {
    this.#id = id;
    this.#channel.onmessage = ({ data }: MessageEvent<Asked>) => {
      if (data.browsingContextId !== id || data.pathname === undefined) return;
      const response = { stop: this.#stop };
      this.#channel.postMessage({ browsingContextId: id, requestId: data.requestId, response });
      this.#stop = false;
    };
  }

  line(site: URL): Line {
    const address = new URL('api/stdin/quorumlab', site).href;
    return { shared: this.#shared, request: { address, body: { browsingContextId: this.#id } } };
  }

  ask(): void {
    this.#set(true);
  }

  /** What was meant for one cell does not concern the next. */
  begin(): void {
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
