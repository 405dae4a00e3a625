import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { BatchResult, TrialRange } from '../engines/batches/batch-planner.js';
import { formatRange } from '../engines/batches/worker-policy.js';
import type { Counts } from '../engines/simulate/count-outcomes.js';
import { areCountsEqual } from '../engines/simulate/count-outcomes.js';
import { formatValue } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { runMuted } from '../util/side-effects/mute-console.js';

/** The inputs that identify a job. Counts from a job with another fingerprint are never mixed in. */
export type Fingerprint = { readonly [name: string]: unknown };

/** A finished batch, as stored on one line of the file. */
export interface StoredBatch {
  readonly point: number;
  readonly from: number;
  readonly counts: Counts;
}

/** The minimum time between writes, in ms. */
const WRITE_INTERVAL_MS = 1000;

const FORMAT = 'quorumlab checkpoint 1';

/** The `protocol` of a fingerprint whose closure has no hash. */
export const UNSERIALIZABLE = 'a closure that cannot be serialized';

/**
 * Whether a fingerprint refers to a closure. Its hash covers library code too, so it is comparable only within one
 * version.
 */
const isClosure = ({ protocol }: Fingerprint): boolean =>
  protocol === UNSERIALIZABLE || /^[0-9a-f]{32}$/.test(String(protocol));

/**
 * An append-only file of finished batches, from which a job can resume. The first line holds the job's fingerprint, and
 * each later line one batch. Every line starts with a checksum, which detects truncated, damaged and foreign lines.
 */
export class Checkpoint {
  /** The batches that the file held when it was opened, by point. */
  readonly batches: ReadonlyMap<number, readonly BatchResult<Counts>[]>;
  private readonly path: string;
  /** The first line. An existing file keeps its own, because every checksum depends on it. */
  private head: string;
  /** The version of the library that created the file, if it is not this one. */
  private otherVersion: string | undefined;
  /** Whether the first line proves that the protocol's code is unchanged. */
  private isProtocolKnown = true;
  private readonly initialSize: number;
  private readonly warn: (text: string) => void;
  private buffer = '';
  private written = performance.now();
  private isFailing = false;

  /**
   * @param warn receives problems that do not stop the job, such as a damaged line or a full disk
   * @throws ArgumentError if the file belongs to another job, is not a checkpoint, or cannot be read
   */
  constructor(path: string, fingerprint: Fingerprint, warn: (text: string) => void) {
    this.path = path;
    this.warn = warn;
    this.head = JSON.stringify({ format: FORMAT, ...fingerprint }, (_, value) =>
      typeof value === 'number' && !Number.isFinite(value) ? String(value) : value,
    );
    this.batches = this.read();
    this.initialSize = this.measureSize();
  }

  /**
   * Re-simulates stored batches: the first one, and the largest of each point. With unchanged code only the environment can
   * differ, so the largest of the last point stands for all.
   *
   * @throws ArgumentError if a batch gives other counts than the stored ones
   */
  async verify(simulate: (range: TrialRange) => Counts, signal: AbortSignal | undefined): Promise<void> {
    const points = [...this.batches].map(([point, batches]) => batches.map((batch) => ({ ...batch, point })));
    const first = points[0]?.[0];
    if (first === undefined) return;
    const isUnchanged = this.otherVersion === undefined && this.isProtocolKnown;
    const largest = (isUnchanged ? points.slice(-1) : points).map((batches) =>
      batches.reduce((a, b) => (b.trials > a.trials ? b : a)),
    );
    for (const { result, ...range } of new Set([first, ...largest])) {
      await setImmediate();
      signal?.throwIfAborted();
      if (
        areCountsEqual(
          runMuted(() => simulate(range)),
          result,
        )
      )
        continue;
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
    this.buffer = '';
    if (this.measureSize() > this.initialSize) truncateSync(this.path, this.initialSize);
  }

  private measureSize(): number {
    return statSync(this.path, { throwIfNoEntry: false })?.size ?? 0;
  }

  append(batch: StoredBatch): void {
    const text = JSON.stringify(batch);
    this.buffer += `${checksum(this.head, text)} ${text}\n`;
    if (performance.now() - this.written >= WRITE_INTERVAL_MS) this.write();
  }

  /** Appends the buffered batches. If that fails, they stay buffered and the job continues. */
  write(): void {
    this.written = performance.now();
    if (this.buffer === '') return;
    const { path } = this;
    const size = this.measureSize();
    try {
      appendFileSync(path, size === 0 ? `${this.firstLine()}${this.buffer}` : this.buffer);
      this.buffer = '';
    } catch (error) {
      this.warnOnce(error as Error);
      try {
        truncateSync(path, size);
      } catch {
        // The next run discards the incomplete last line.
      }
    }
  }

  private warnOnce({ message }: Error): void {
    if (!this.isFailing) {
      this.warn(
        `The checkpoint '${this.path}' cannot be written (${message}). The simulation continues, but if it is interrupted, the batches that were not saved will have to be repeated.`,
      );
    }
    this.isFailing = true;
  }

  private firstLine = (): string => `${checksum('', this.head)} ${this.head}\n`;

  private read(): Map<number, BatchResult<Counts>[]> {
    const { path } = this;
    const batches = new Map<number, BatchResult<Counts>[]>();
    const bytes = readContent(path);
    const damaged: number[] = [];
    let number = 0;
    for (let at = 0; at < bytes.length; ) {
      const end = bytes.indexOf('\n', at);
      // Trimming drops the carriage return or byte order mark that a copy through Windows adds.
      const line = bytes.toString('utf8', at, end === -1 ? undefined : end).trim();
      number++;
      if (number === 1) this.checkHead(line, end !== -1);
      // The process was killed during a write. Remove the incomplete line before appending.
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
      const { point, from, counts } = JSON.parse(text) as StoredBatch;
      const batch = { from, trials: counts.trials, result: counts };
      const others = batches.get(point);
      if (others === undefined) batches.set(point, [batch]);
      else others.push(batch);
    }
    if (damaged.length > 0) {
      const [which, are] = damaged.length === 1 ? ['line', 'is'] : ['lines', 'are'];
      this.warn(
        `In the checkpoint '${path}', ${which} ${damaged.join(', ')} ${are} damaged. Those trials will be simulated again.`,
      );
    }
    return batches;
  }

  /** @throws ArgumentError unless the first line describes the same job, with any version of the library */
  private checkHead(line: string, isWhole: boolean): void {
    const { path, head } = this;
    if (!isWhole && this.firstLine().startsWith(line)) return;
    const text = line.slice(line.indexOf(' ') + 1);
    if (!isWhole || line !== `${checksum('', text)} ${text}`) {
      throw new ArgumentError(
        `'${path}' is not a checkpoint, or its first line is damaged. Delete it to start again, or choose another file.`,
      );
    }
    const before = JSON.parse(text) as Fingerprint;
    const now = JSON.parse(head) as Fingerprint;
    if (before.quorumlab !== now.quorumlab) this.otherVersion = String(before.quorumlab);
    const hasDigest = before.protocol !== UNSERIALIZABLE;
    const isComparable = hasDigest && (this.otherVersion === undefined || before.protocol === now.protocol);
    this.isProtocolKnown = isComparable || !isClosure(before) || !isClosure(now);
    const differences = Object.keys({ ...before, ...now })
      .filter((name) => name !== 'quorumlab' && (name !== 'protocol' || this.isProtocolKnown))
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(now[name]))
      .map((name) => `${name} was ${formatSetting(before[name])} and is now ${formatSetting(now[name])}`);
    this.head = text;
    if (differences.length === 0) return;
    throw new ArgumentError(
      `'${path}' is the checkpoint of a different job: ${differences.join('; ')}. Restore the original settings to resume, or delete the file to start again.`,
    );
  }
}

function formatSetting(value: unknown): string {
  if (value === undefined) return 'not given';
  // The protocol is a file's name and a hash, and either may be what differs.
  if (typeof value === 'string') return `'${value}'`;
  return formatValue(typeof value === 'object' ? JSON.stringify(value) : value);
}

const checksum = (head: string, text: string): string =>
  createHash('sha256').update(head).update('\n').update(text).digest('hex').slice(0, 16);

function readContent(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return Buffer.alloc(0);
    throw new ArgumentError(`The checkpoint '${path}' cannot be read: ${message}`, { cause: error });
  }
}
