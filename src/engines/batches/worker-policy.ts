/*
 * Decides whether the results of workers can be trusted, for every engine that copies a protocol to them. The policy does
 * no I/O, so the synchronous and the asynchronous driver share it. Each driver only sizes its batches and moves them.
 */

import type { WorkerCount } from '../../util/resources/worker-count.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { SerializationError } from '../closures/serialization-error.js';
import type { TrialRange } from './batch-planner.js';

export interface JobResult<Result> {
  readonly result: Result;
  /** Why the job fell back to one thread, or why the requested workers do not fit. */
  readonly warning: string | undefined;
}

/** The workers' counts must be discarded. The message is the warning for the user. */
class WorkerMismatch extends Error {}

/**
 * Decides when a job falls back to one thread, and warns about it. That happens if the protocol cannot be serialized, if it
 * modifies something that it captures, or if a worker fails its audit. If workers have already taken part, the driver must
 * start the job again, so that none of their results remains.
 */
export class FallbackPolicy {
  /** Why the job runs on one thread. Undefined as long as it need not. */
  warning: string | undefined;
  private shortage: string | undefined;
  private readonly warn: (text: string) => void;
  private findChange: () => string | undefined = () => undefined;
  private hasStartedWorkers = false;

  constructor(warn: (text: string) => void = (text) => console.warn(text)) {
    this.warn = warn;
  }

  /** The warnings for the job's result. */
  get allWarnings(): string | undefined {
    return [this.shortage, this.warning].filter(Boolean).join(' ') || undefined;
  }

  /** Returns the chosen number of workers. Warns once if the requested number does not fit. */
  recordCount({ count, warning }: WorkerCount): number {
    if (warning !== undefined && this.shortage === undefined) {
      this.shortage = warning;
      this.warn(warning);
    }
    return count;
  }

  /** @param copy the serialized protocol, or the reason why it cannot be serialized */
  recordCopy(copy: { readonly findChange: () => string | undefined } | string): void {
    if (typeof copy === 'string') this.fallBack(formatFallback(copy));
    else this.findChange = copy.findChange;
  }

  /** Returns whether workers may start. The trials simulated so far show whether the protocol modifies what it captures. */
  permitWorkers(): boolean {
    if (this.warning === undefined && !this.hasStartedWorkers) this.checkUnchanged();
    if (this.warning !== undefined) return false;
    this.hasStartedWorkers = true;
    return true;
  }

  /** Returns whether the result of a finished job is valid. Otherwise the job must run again on one thread. */
  acceptResult(): boolean {
    if (!this.hasStartedWorkers) return true;
    this.checkUnchanged();
    return this.warning === undefined;
  }

  /** Returns if the job can run again on one thread after this error. Any other error is thrown. */
  recoverFrom(error: unknown): void {
    if (error instanceof WorkerMismatch) this.fallBack(error.message);
    else if (error instanceof SerializationError) this.fallBack(formatFallback(error.message));
    else throw error;
  }

  private checkUnchanged(): void {
    const change = this.findChange();
    if (change !== undefined) this.fallBack(formatFallback(change));
  }

  private fallBack(warning: string): void {
    this.warning = warning;
    this.warn(warning);
  }
}

/** The head of a batch is this share of its trials, and at least `MIN_HEAD`. */
const HEAD_SHARE = 1 / 64;
const MIN_HEAD = 32;

/** Optional audits may take this share of the caller's time, so that many workers do not wait for it. */
const TIME_SHARE = 0.05;

/** Splits a range into the head that may be audited and the rest, if there is any. */
export function splitHead<Range extends TrialRange>(range: Range): [Range] | [Range, Range] {
  const trials = Math.max(MIN_HEAD, Math.ceil(range.trials * HEAD_SHARE));
  if (trials >= range.trials) return [range];
  return [
    { ...range, trials },
    { ...range, from: range.from + trials, trials: range.trials - trials },
  ];
}

/**
 * Guards against workers that run something other than the caller's protocol, however it reached them. The caller repeats
 * part of the first batch of every worker and of every point, and of further batches as time permits.
 */
export class WorkerAudit {
  private readonly workers = new Set<number | string>();
  private readonly points = new Set<number>();
  private readonly started = performance.now();
  private spent = 0;

  /**
   * @param work names the audited work in the warning
   * @param isReproduced repeats it with the caller's own protocol, never a copy, and compares the results
   * @throws WorkerMismatch if the work is audited and gives another result here
   */
  check(worker: number | string, point: number, work: string, isReproduced: () => boolean): void {
    const now = performance.now();
    const isOptional = this.workers.has(worker) && this.points.has(point);
    if (isOptional && this.spent > TIME_SHARE * (now - this.started)) return;
    // The handlers' output is not printed a second time.
    if (!runMuted(isReproduced)) throw createMismatch(`a worker got a different result for ${work}`);
    this.workers.add(worker);
    this.points.add(point);
    this.spent += performance.now() - now;
  }

  /** Audits the head of a range of trials, for which a worker reports a separate result. See {@link splitHead}. */
  checkHead(worker: number | string, range: TrialRange, isReproduced: (head: TrialRange) => boolean): void {
    const [head] = splitHead(range);
    this.check(worker, head.point, formatRange(head), () => isReproduced(head));
  }
}

export const formatRange = ({ point, from, trials }: TrialRange): string =>
  `trials ${from} to ${from + trials - 1} of point ${point}`;

export const createMismatch = (finding: string): Error =>
  new WorkerMismatch(
    `Running on one thread: ${finding}, so the workers' counts were discarded. Check whether the protocol reads something that differs between threads, such as a global, the environment, the clock or Math.random, or assigns to a frozen object such as a state.`,
  );

/** The error for a worker's failure, after this thread has run the same trials without one. */
export const createUnreproducedError = (message: string | undefined): Error =>
  createMismatch(`a worker threw an error that this thread could not reproduce (${message})`);

/** The warning for a protocol that the closure serializer refused. */
const formatFallback = (reason: string): string =>
  `Running on one thread: the protocol cannot be serialized, because ${reason}. To use workers, let its functions capture only plain constants and other functions.`;
