/** The page's client for the compiler's worker, which provides completion and help. */
import { type Remote, transfer, wrap } from 'comlink';
import type { Compiler as Api } from '../compiler/main.js';
import { base } from './base-urls.js';

/** Delays the download, so that the first cell and its figure load first. */
const START_DELAY_MS = 2000;

/** The replies to use until the compiler has loaded. */
const EMPTY_REPLIES: Readonly<Record<string, (cursor: unknown) => object>> = {
  complete_request: (at) => ({ status: 'ok', matches: [], cursor_start: at, cursor_end: at, metadata: {} }),
  inspect_request: () => ({ status: 'ok', found: false, data: {}, metadata: {} }),
};

export class Compiler {
  #worker: Worker | undefined;
  #remote: Remote<Api> | undefined;
  readonly #timer: ReturnType<typeof setTimeout>;

  /** Once the compiler has loaded, `ready` receives a port for the kernel. */
  constructor(ready: (port: MessagePort) => void) {
    this.#timer = setTimeout(async () => {
      this.#worker = new Worker(new URL('compiler.js', base), { name: 'compiler' });
      const remote = wrap<Api>(this.#worker);
      const { port1, port2 } = new MessageChannel();
      await remote.listen(transfer(port1, [port1]));
      this.#remote = remote;
      ready(port2);
    }, START_DELAY_MS);
  }

  /** Answers a completion or help request. Returns undefined for other types. */
  async reply(type: string, content: Readonly<Record<string, unknown>>): Promise<object | undefined> {
    const empty = EMPTY_REPLIES[type]?.(content.cursor_pos);
    return empty && ((await this.#remote?.ask(type, content)) ?? empty);
  }

  end(): void {
    clearTimeout(this.#timer);
    this.#worker?.terminate();
  }
}
