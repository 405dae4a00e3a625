/**
 * The ordered output queue of one cell.
 *
 * Consecutive writes to a stream are merged into one message. An output that is still rendering reserves its place,
 * and later outputs wait for it. Nothing is dropped, and an interrupt cannot corrupt the queue.
 */

import { critical } from '../interrupt/shared-state.js';
import type { Content, Extra } from '../protocol/wire-format.js';
import { clearTimeout, readClock, setTimeout } from '../util/native-timers.js';
import { getDisplayId, type OutputStamp } from './output-metadata.js';
import type { Overflow } from './overflow-file.js';

/** Publishes a message with the cell as its parent. */
export type Publish = (type: string, content: Content, extra?: Extra) => void;

export type StreamName = 'stdout' | 'stderr';

interface Chunk {
  readonly kind: 'stream';
  readonly name: StreamName;
  readonly parts: string[];
}
interface Ready {
  readonly kind: 'message';
  readonly type: string;
  content: Content;
  readonly extra?: Extra | undefined;
}
/** A placeholder for an output that is still rendering. */
interface Placeholder {
  readonly kind: 'held';
}
type Entry = Chunk | Ready | Placeholder;

/** Long enough to batch messages, and short enough to look live. */
const WINDOW_MS = 50;
/**
 * The first outputs of each window are sent immediately, because no timer can fire if the cell then blocks the thread.
 * The I/O thread batches them again.
 */
const IMMEDIATE_PER_WINDOW = 10;
/** A message of this many characters is sent without waiting for more. */
const FLUSH_CHARS = 1 << 18;

export class CellOutput {
  readonly #publish: Publish;
  #queue: Entry[] = [];
  #chars = 0;
  #window = 0;
  #sentInWindow = 0;
  #timer: NodeJS.Timeout | undefined;
  readonly #pending = new Set<Promise<void>>();
  readonly #overflow: Overflow | undefined;
  /** Set once the cell's own code starts, if it has a plan. */
  stamp: OutputStamp | undefined;
  /** Whether the cell has cleared its output. */
  hasCleared = false;
  #hasEnded = false;

  /** Without `overflow`, the amount of text is unlimited. */
  constructor(publish: Publish, overflow?: Overflow) {
    this.#publish = publish;
    this.#overflow = overflow;
  }

  write(name: StreamName, text: string): void {
    critical(() => {
      const shown = this.#overflow?.take(text) ?? text;
      this.#queueText(name, shown);
      this.#queueNotice();
      // Flush the overflow file on the same schedule as visible output.
      if (shown === '') this.#scheduleFlush();
    });
  }

  #queueNotice(): void {
    this.#queueText('stderr', this.#overflow?.notice() ?? '');
  }

  #queueText(name: StreamName, text: string): void {
    if (text === '') return;
    const last = this.#queue.at(-1);
    if (last?.kind === 'stream' && last.name === name) last.parts.push(text);
    else this.#queue.push({ kind: 'stream', name, parts: [text] });
    this.#chars += text.length;
    this.#scheduleFlush();
  }

  /** Queues a message other than stream output. */
  message(type: string, content: Content, extra?: Extra): void {
    critical(() => this.#message(type, content, extra));
  }

  #message(type: string, content: Content, extra?: Extra): void {
    if (type === 'clear_output') {
      this.hasCleared = true;
      this.#overflow?.cleared();
    }
    const last = this.#queue.at(-1);
    // A newer update replaces an unsent update of the same display.
    if (type === 'update_display_data' && last?.kind === 'message' && last.type === type) {
      const id = getDisplayId(last.content);
      if (id !== undefined && id === getDisplayId(content)) {
        last.content = content;
        return;
      }
    }
    this.#queue.push({ kind: 'message', type, content, extra });
    this.#scheduleFlush();
  }

  /**
   * Reserves a place for a message that is still rendering. `rendered` must not reject; it resolves to null to give up
   * the place.
   */
  hold(type: string, rendered: Promise<Content | null>): void {
    const placeholder: Placeholder = { kind: 'held' };
    this.#queue.push(placeholder);
    const settled = rendered.then((content) => {
      const at = this.#queue.indexOf(placeholder);
      if (at < 0) return;
      this.#queue.splice(at, 1, ...(content ? [{ kind: 'message' as const, type, content }] : []));
      this.flush();
    });
    this.#pending.add(settled);
    void settled.then(() => this.#pending.delete(settled));
  }

  /** Waits for all outputs to render, and sends everything. */
  async settle(): Promise<void> {
    while (this.#pending.size > 0) await Promise.all(this.#pending);
    this.flush();
  }

  /** Drops the outputs that are still rendering and sends the rest. Called when the cell ends. */
  abandon(): void {
    this.#overflow?.end();
    this.#queueNotice();
    this.#queue = this.#queue.filter((entry) => entry.kind !== 'held');
    this.#pending.clear();
    this.#hasEnded = true;
    this.flush();
  }

  /** Sends everything up to the first output that is still rendering. */
  flush(): void {
    critical(() => this.#flush());
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#overflow?.flush();
    const until = this.#queue.findIndex((entry) => entry.kind === 'held');
    const ready = this.#queue.splice(0, until < 0 ? this.#queue.length : until);
    this.#chars = 0;
    for (const entry of ready) {
      if (entry.kind === 'stream') this.#send('stream', { name: entry.name, text: entry.parts.join('') });
      else if (entry.kind === 'message') this.#send(entry.type, entry.content, entry.extra);
    }
    // Printed text has no metadata, so an empty display carries its stamp.
    if (this.#hasEnded && this.stamp?.isMissing) this.#send('display_data', { data: {}, transient: {} });
  }

  #send(type: string, content: Content, extra?: Extra): void {
    this.#publish(type, this.stamp?.addTo(type, content) ?? content, extra);
  }

  #scheduleFlush(): void {
    const now = readClock();
    if (now - this.#window >= WINDOW_MS) {
      this.#window = now;
      this.#sentInWindow = 0;
    }
    if (this.#sentInWindow < IMMEDIATE_PER_WINDOW || this.#chars >= FLUSH_CHARS) {
      this.#sentInWindow += 1;
      this.flush();
    } else {
      this.#timer ??= setTimeout(() => this.flush(), WINDOW_MS);
    }
  }
}
