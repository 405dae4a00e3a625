/**
 * The progress bar of one cell. The library draws it while it works, and it is removed when the cell ends.
 *
 * Jupyter can clear all outputs of a cell, but cannot remove one. So a bar that is the only output is cleared before the
 * next output, and a bar below other outputs is replaced by an empty output.
 */
import { randomUUID } from 'node:crypto';
import type { MimeBundle, ProgressArea } from '../contract.js';
import { critical } from '../interrupt/shared-state.js';
import { readClock } from '../util/native-timers.js';
import { TRANSIENT } from './output-metadata.js';
import type { Publish } from './output-queue.js';

const FIRST_DRAW_MS = 1000;
const REDRAW_MS = 200;
const OUTPUT_TYPES = new Set(['stream', 'display_data', 'execute_result', 'error']);

export class CellProgress implements ProgressArea {
  readonly #send: Publish;
  /** When the library first worked for this cell. */
  #startedAt: number | undefined;
  #dueAt = 0;
  /** Set while the bar is visible. */
  #displayId: string | undefined;
  #hasOtherOutput = false;
  /** Whether the next output clears the cell, as in an animation. The bar would then replace the last frame. */
  #isClearPending = false;

  constructor(send: Publish) {
    this.#send = send;
  }

  /** Publishes the cell's other messages. The bar bypasses their queue, in which it could wait for a figure. */
  readonly publish: Publish = (type, content, ...rest) => {
    const isWaitingClear = type === 'clear_output' && content.wait === true;
    if (OUTPUT_TYPES.has(type)) this.prepareForOutput();
    else if (isWaitingClear) this.remove();
    this.#send(type, content, ...rest);
    if (type !== 'clear_output') return;
    this.#isClearPending = isWaitingClear;
    this.#dueAt = readClock() + FIRST_DRAW_MS;
    this.#displayId = undefined;
    this.#hasOtherOutput = false;
  };

  /** Clears the bar while that is still possible. */
  prepareForOutput(): void {
    if (!this.#hasOtherOutput) this.remove();
    this.#hasOtherOutput = true;
    this.#isClearPending = false;
  }

  isDue(): boolean {
    const now = readClock();
    if (this.#startedAt === undefined) {
      this.#startedAt = now;
      this.#dueAt = now + FIRST_DRAW_MS;
    }
    return now >= this.#dueAt && !this.#isClearPending;
  }

  draw(render: (seconds: number) => MimeBundle): void {
    const now = readClock();
    this.#dueAt = now + REDRAW_MS;
    const data = render((now - (this.#startedAt ?? now)) / 1000);
    critical(() => this.#display(data));
  }

  remove(): void {
    if (this.#displayId === undefined) return;
    if (this.#hasOtherOutput) this.#display({ 'text/plain': '' });
    else this.#send('clear_output', { wait: false });
    this.#displayId = undefined;
  }

  #display(data: MimeBundle): void {
    const type = this.#displayId === undefined ? 'display_data' : 'update_display_data';
    this.#displayId ??= randomUUID();
    this.#send(type, { data, metadata: TRANSIENT, transient: { display_id: this.#displayId } });
  }
}
