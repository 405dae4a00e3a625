/**
 * Asks the workbook's JupyterLab to save its notebooks. A `save_request` goes out on iopub, where it follows the outputs that the
 * files must have. The page's `save_reply` arrives on the shell channel, and must not wait behind the running cell.
 */
import type { Publish } from '../output/output-queue.js';
import { clearTimeout, setTimeout } from '../util/native-timers.js';

/** A page that has been closed or reloaded never replies. */
const TIMEOUT_MS = 10_000;

export class SaveRequests {
  #count = 0;
  /** Ends the wait for each open request, by its number. */
  readonly #waiting = new Map<unknown, () => void>();

  send(publish: Publish): Promise<void> {
    const number = ++this.#count;
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(number);
        resolve();
      };
      const timer = setTimeout(finish, TIMEOUT_MS);
      this.#waiting.set(number, finish);
      publish('save_request', { number });
    });
  }

  /** @param content that of a `save_reply` */
  confirm({ number }: { readonly number?: unknown }): void {
    this.#waiting.get(number)?.();
  }
}
