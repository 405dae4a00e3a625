import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { Counted } from '../engines/batches/batch-planner.js';
import { areCountsEqual, formatRange, type TrialRange } from '../engines/batches/worker-audit.js';
import type { Counts } from '../engines/simulate/counts.js';
import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { runMuted } from '../util/mute-console.js';

/** What counts depend on, by name: other counts are never mixed in. */
export type Basis = { readonly [name: string]: unknown };

/** A part of a sweep that is counted, with the number of its point. */
export interface Kept extends Counted {
  readonly point: number;
}

/** So often it is written, at most, in ms: what takes less needs no file. */
const OFTEN = 1000;

const FORMAT = 'quorumlab checkpoint 1';

/** The `protocol` of a basis whose closure has no digest. */
export const UNSERIALIZABLE = 'a closure that cannot be serialized';

/** Whether a basis names a closure. Its digest covers library code too, so it is comparable only within one version. */
const isClosure = ({ protocol }: Basis): boolean =>
  protocol === UNSERIALIZABLE || /^[0-9a-f]{32}$/.test(String(protocol));

/**
 * A file of finished parts, which the next run goes on from. Its first line says what they depend on; each other one has a part.
 * Lines begin with a checksum, so a part of a line, a damaged one and one of another file are all found.
 */
export class Checkpoint {
  /** What the file had, by the number of the point. */
  readonly counted: ReadonlyMap<number, readonly Counted[]>;
  private readonly path: string;
  /** The first line. An existing file keeps its own, because every checksum depends on it. */
  private head: string;
  /** The version of the library that began the file, if it is not this one. */
  private otherVersion: string | undefined;
  /** Whether the first line proves that the protocol's code is unchanged. */
  private isProtocolKnown = true;
  private readonly initialSize: number;
  private readonly warn: (text: string) => void;
  private waiting = '';
  private written = performance.now();
  private isFailing = false;

  /**
   * @param warn told of what does not stop the counting: a damaged line, a full disk
   * @throws ArgumentError where the file is of other counts, or is no checkpoint, or cannot be read
   */
  constructor(path: string, basis: Basis, warn: (text: string) => void) {
    this.path = path;
    this.warn = warn;
    this.head = JSON.stringify({ format: FORMAT, ...basis }, (_, value) =>
      typeof value === 'number' && !Number.isFinite(value) ? String(value) : value,
    );
    this.counted = this.read();
    this.initialSize = this.measureSize();
  }

  /**
   * Re-simulates stored batches: the first one, and the largest of each point. With unchanged code only the environment can
   * differ, so the largest of the last point stands for all.
   *
   * @throws ArgumentError if a batch gives other counts than the stored ones
   */
  async verify(simulate: (range: TrialRange) => Counts, signal: AbortSignal | undefined): Promise<void> {
    const points = [...this.counted].map(([point, batches]) => batches.map((batch) => ({ ...batch, point })));
    const first = points[0]?.[0];
    if (first === undefined) return;
    const isUnchanged = this.otherVersion === undefined && this.isProtocolKnown;
    const largest = (isUnchanged ? points.slice(-1) : points).map((batches) =>
      batches.reduce((a, b) => (b.counts.trials > a.counts.trials ? b : a)),
    );
    for (const { point, from, counts } of new Set([first, ...largest])) {
      await setImmediate();
      signal?.throwIfAborted();
      const range = { point, from, trials: counts.trials };
      if (areCountsEqual(runMuted(() => simulate(range)).answer, counts)) continue;
      const original = this.otherVersion === undefined ? 'environment' : `quorumlab ${this.otherVersion}`;
      throw new ArgumentError(
        `The checkpoint '${this.path}' cannot be resumed: ${formatRange(range)} now give different counts. Finish it with the original protocol and ${original}, or delete it to start again.`,
      );
    }
    if (this.isProtocolKnown) return;
    this.warn(
      `Resuming the checkpoint '${this.path}': the batches that were re-simulated match, but the protocol's code could not be compared. If you have edited the protocol, delete the checkpoint and start again.`,
    );
  }

  /** Removes the batches that were added since the file was opened. */
  rollBack(): void {
    this.waiting = '';
    if (this.measureSize() > this.initialSize) truncateSync(this.path, this.initialSize);
  }

  private measureSize(): number {
    return statSync(this.path, { throwIfNoEntry: false })?.size ?? 0;
  }

  keep(part: Kept): void {
    const text = JSON.stringify(part);
    this.waiting += `${checksum(this.head, text)} ${text}\n`;
    if (performance.now() - this.written >= OFTEN) this.write();
  }

  /** Writes what waits to be written. Where it cannot be, it waits on, and the counting with it goes on. */
  write(): void {
    this.written = performance.now();
    if (this.waiting === '') return;
    const { path } = this;
    const size = this.measureSize();
    try {
      appendFileSync(path, size === 0 ? `${this.firstLine()}${this.waiting}` : this.waiting);
      this.waiting = '';
    } catch (error) {
      this.complain(error as Error);
      try {
        truncateSync(path, size);
      } catch {
        // Then its last line is a part of one, which the next run leaves out.
      }
    }
  }

  private complain({ message }: Error): void {
    if (!this.isFailing) {
      this.warn(
        `The checkpoint '${this.path}' cannot be written (${message}). The counting goes on; if it is interrupted, the next run begins from what the file has.`,
      );
    }
    this.isFailing = true;
  }

  private firstLine = (): string => `${checksum('', this.head)} ${this.head}\n`;

  private read(): Map<number, Counted[]> {
    const { path } = this;
    const counted = new Map<number, Counted[]>();
    const bytes = contentOf(path);
    const damaged: number[] = [];
    let number = 0;
    for (let at = 0; at < bytes.length; ) {
      const end = bytes.indexOf('\n', at);
      // Trimming drops the carriage return or byte order mark that a copy through Windows adds.
      const line = bytes.toString('utf8', at, end === -1 ? undefined : end).trim();
      number++;
      if (number === 1) this.checkHead(line, end !== -1);
      // The program was killed while it wrote this: what comes next must not stand behind it.
      if (end === -1) {
        truncateSync(path, at);
        break;
      }
      at = end + 1;
      if (number === 1) continue;
      const text = line.slice(line.indexOf(' ') + 1);
      if (line !== `${checksum(this.head, text)} ${text}`) {
        damaged.push(number);
        continue;
      }
      const { point, ...part } = JSON.parse(text) as Kept;
      const others = counted.get(point);
      if (others === undefined) counted.set(point, [part]);
      else others.push(part);
    }
    if (damaged.length > 0) {
      const [which, are] = damaged.length === 1 ? ['line', 'is'] : ['lines', 'are'];
      this.warn(
        `In the checkpoint '${path}', ${which} ${damaged.join(', ')} ${are} damaged: those trials are counted again.`,
      );
    }
    return counted;
  }

  /** @throws ArgumentError unless the first line asks the same question, with any version of the library */
  private checkHead(line: string, isWhole: boolean): void {
    const { path, head } = this;
    if (!isWhole && this.firstLine().startsWith(line)) return;
    const text = line.slice(line.indexOf(' ') + 1);
    if (!isWhole || line !== `${checksum('', text)} ${text}`) {
      throw new ArgumentError(
        `'${path}' is no checkpoint, or its first line is damaged: delete it to begin anew, or name another file.`,
      );
    }
    const [before, now] = [JSON.parse(text) as Basis, JSON.parse(head) as Basis];
    if (before.quorumlab !== now.quorumlab) this.otherVersion = String(before.quorumlab);
    const hasDigest = before.protocol !== UNSERIALIZABLE;
    const isComparable = hasDigest && (this.otherVersion === undefined || before.protocol === now.protocol);
    this.isProtocolKnown = isComparable || !isClosure(before) || !isClosure(now);
    const differences = Object.keys({ ...before, ...now })
      .filter((name) => name !== 'quorumlab' && (name !== 'protocol' || this.isProtocolKnown))
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(now[name]))
      .map((name) => `${name} was ${told(before[name])} and is now ${told(now[name])}`);
    this.head = text;
    if (differences.length === 0) return;
    throw new ArgumentError(
      `'${path}' is the checkpoint of something else: ${differences.join('; ')}. Ask for the same as before to go on from it, or delete it to begin anew.`,
    );
  }
}

const told = (value: unknown): string =>
  value === undefined ? 'not given' : formatValue(typeof value === 'object' ? JSON.stringify(value) : value);

const checksum = (head: string, text: string): string =>
  createHash('sha256').update(head).update('\n').update(text).digest('hex').slice(0, 16);

function contentOf(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return Buffer.alloc(0);
    throw new ArgumentError(`The checkpoint '${path}' cannot be read: ${message}`, { cause: error });
  }
}
