/** The compiler's worker, as the page sees it. Completion and help come from there. */
import { type Remote, transfer, wrap } from 'comlink';
import type { Compiler as Api } from '../compiler/main.js';
import { base } from './base-urls.js';

/** First comes what the first cell and its figure need. */
const LATER_MS = 2000;

/** What is answered until the compiler is there. */
const NOTHING: Readonly<Record<string, (cursor: unknown) => object>> = {
  complete_request: (at) => ({ status: 'ok', matches: [], cursor_start: at, cursor_end: at, metadata: {} }),
  inspect_request: () => ({ status: 'ok', found: false, data: {}, metadata: {} }),
};

export class Compiler {
  #worker: Worker | undefined;
  #remote: Remote<Api> | undefined;
  readonly #timer: ReturnType<typeof setTimeout>;

  /** `ready` gets a line to it, for the kernel, when it is there. */
  constructor(ready: (port: MessagePort) => void) {
    this.#timer = setTimeout(async () => {
      this.#worker = new Worker(new URL('compiler.js', base), { name: 'compiler' });
      const remote = wrap<Api>(this.#worker);
      const { port1, port2 } = new MessageChannel();
      await remote.listen(transfer(port1, [port1]));
      this.#remote = remote;
      ready(port2);
    }, LATER_MS);
  }

  /** The reply to a request about what is being typed; undefined for all others. */
  async reply(type: string, content: Readonly<Record<string, unknown>>): Promise<object | undefined> {
    const nothing = NOTHING[type]?.(content.cursor_pos);
    return nothing && ((await this.#remote?.ask(type, content)) ?? nothing);
  }

  end(): void {
    clearTimeout(this.#timer);
    this.#worker?.terminate();
  }
}
