import { checkInteger } from '../../util/argument-checks.js';
import { threadsInNode } from './load-worker-pool.js';
import type { SerializedClosure } from './serializer/closure-serializer.node.js';
import {
  createMismatch,
  formatFallback,
  splitHead,
  type TrialRange,
  WorkerAudit,
  WorkerMismatch,
} from './worker-audit.js';
import type { WorkerPool } from './worker-pool.node.js';

/** Trials of one point of a sweep. */
export type Stretch = TrialRange;

/** Counts what comes out of trials. What two stretches come to can be added up. */
export interface Counter<Found> {
  /** Called once in each thread, so that what it returns can remember what it has learned. */
  readonly begin: () => (stretch: Stretch) => Found;
  readonly add: (a: Found, b: Found) => Found;
  readonly isEqual: (a: Found, b: Found) => boolean;
}

/** How many of how many trials are counted, and how many of the stretches to their end. */
export interface TrialsDone {
  readonly done: number;
  readonly of: number;
  readonly stretches: number;
}

/** About how long it takes to count a part, in ms: not long to wait for, and long enough to be worth a message. */
const PART = 25;

/** For so many ms this thread counts alone, to see how long the rest will take. What fits into two parts needs no other. */
const ALONE = 20;

/** So many trials are the first part: nobody knows yet how long one takes. */
const FIRST = 64;

/** If so many parts wait for one that another thread has, it is counted here: that thread may be gone. */
const MOST_WAITING = 256;

export const MAX_WORKERS = 256;

/** Some stretches, that are counted together: here or in another thread. */
interface Part<Found> {
  readonly id: number;
  readonly stretches: readonly (Stretch & { readonly index: number })[];
  readonly trials: number;
  found?: readonly Found[];
  error?: unknown;
  /** The error that a worker ran into. The batch is simulated again here. */
  workerError?: string | undefined;
}

export interface JobResult<Result> {
  readonly result: Result;
  /** Why the job fell back to one thread, if it did. */
  readonly warning: string | undefined;
}

/** Simulates ranges of trials, and returns the result of each. */
export type CountRanges<Found> = (ranges: readonly Stretch[]) => Generator<TrialsDone, Found[]>;

/**
 * Runs `job` with up to `workers` threads. If the protocol cannot be serialized, it runs on this thread alone. If a worker fails
 * the audit, the whole job starts again on this thread, so that no count of any worker remains.
 */
export function* runWithWorkers<Found, Result>(
  counter: Counter<Found>,
  workers: number,
  job: (count: CountRanges<Found>) => Generator<TrialsDone, Result>,
): Generator<TrialsDone, JobResult<Result>> {
  checkInteger('workers', workers, 1, MAX_WORKERS);
  let warning: string | undefined;
  const fallBack = (text: string): void => {
    warning = text;
    console.warn(text);
  };
  const task = workers > 1 ? serializeCounter(counter) : undefined;
  if (typeof task === 'string') fallBack(formatFallback(task));
  else if (task !== undefined) {
    let hasStarted = false;
    const findChange = (): string | undefined => {
      const change = task.findChange();
      return change && formatFallback(change);
    };
    const startPool = (): Pool<Found> | null => {
      // The trials simulated so far show whether the protocol modifies what it captures.
      const change = hasStarted || warning !== undefined ? undefined : findChange();
      if (change !== undefined) fallBack(change);
      if (warning !== undefined) return null;
      hasStarted = true;
      return threadsInNode()?.startPool(task.program, workers - 1) ?? null;
    };
    try {
      const result = yield* job((ranges) => countInParts(counter, ranges, workers, startPool));
      const change = hasStarted ? findChange() : undefined;
      if (change === undefined) return { result, warning };
      fallBack(change);
    } catch (error) {
      if (!(error instanceof WorkerMismatch)) throw error;
      fallBack(error.message);
    }
  }
  return { result: yield* job((ranges) => countInParts(counter, ranges, 1, () => null)), warning };
}

/** A batch is a list of ranges, each split into its head and the rest. */
type Pool<Found> = WorkerPool<readonly Stretch[][], readonly Found[][]>;

/** Returns undefined in a web page, which has no threads. */
function serializeCounter<Found>({ begin }: Counter<Found>): SerializedClosure | string | undefined {
  return threadsInNode()?.serializeTask(() => {
    const count = begin();
    return (batch: readonly Stretch[][]) => batch.map((ranges) => ranges.map(count));
  });
}

/**
 * Counts stretches of trials in parts, with the help of other threads; says after each part how far it is. What is found depends
 * neither on the parts nor on the threads, and an error is that of the first trial that fails.
 *
 * The clock decides who counts what, and nothing else. This thread never waits: at the end it counts what others are still
 * counting, so that a thread that is slow or gone does no harm.
 *
 * @returns what was found, for each stretch
 * @throws WorkerMismatch if a worker's result differs from this thread's
 */
function* countInParts<Found>(
  counter: Counter<Found>,
  stretches: readonly Stretch[],
  workers: number,
  startPool: () => Pool<Found> | null,
): Generator<TrialsDone, Found[]> {
  const of = trialsOf(stretches);
  const began = performance.now();
  const { begin, add, isEqual } = counter;
  const count = begin();
  const audit = new WorkerAudit(count, isEqual);
  const cut = cutter(stretches);
  const sums: Found[] = [];
  /** In the order of their trials. Those that are added up are gone. */
  const parts: Part<Found>[] = [];
  let pool: Pool<Found> | null | undefined;
  let size = FIRST;
  let id = 0;
  let done = 0;

  const next = (): Part<Found> | undefined => {
    // Towards the end they are short, so that all threads are done at about the same time.
    const some = cut(of - done > 8 * (workers - 1) * size ? size : size / 4);
    if (some.length === 0) return undefined;
    const part = { id: id++, stretches: some, trials: trialsOf(some) };
    parts.push(part);
    return part;
  };
  const take = (part: Part<Found>, found: readonly Found[]): void => {
    part.found = found;
    done += part.trials;
  };
  const exchangeBatches = (pool: Pool<Found>): void => {
    for (const { id, worker, result, error } of pool.collect()) {
      const part = parts[id - (parts[0]?.id ?? 0)];
      if (part === undefined || !isOpen(part)) continue;
      part.workerError = error;
      if (result === undefined) continue;
      for (const [i, range] of part.stretches.entries())
        audit.checkResult(worker, splitHead(range)[0], result[i]?.[0] as Found);
      take(
        part,
        result.map((pieces) => pieces.reduce((a, b) => add(a, b))),
      );
    }
    while (pool.hasCapacity()) {
      const part = next();
      if (part === undefined) break;
      pool.submit(part.id, part.stretches.map(splitHead));
    }
  };
  const countHere = (part: Part<Found>): void => {
    const before = performance.now();
    try {
      take(part, part.stretches.map(count));
    } catch (error) {
      part.error = error;
    }
    if (part.workerError !== undefined && part.found !== undefined)
      throw createMismatch(`only a worker failed (${part.workerError})`);
    // The first trials take much longer than later ones.
    size = Math.min(size * 4, (PART * part.trials) / (performance.now() - before));
  };
  const addUp = ({ found, error, stretches }: Part<Found>): void => {
    if (found === undefined) throw error;
    for (const [i, { index }] of stretches.entries()) {
      const more = found[i] as Found;
      sums[index] = index in sums ? add(sums[index] as Found, more) : more;
    }
  };

  for (;;) {
    // Another job may have taken over the threads while this one was paused.
    if (pool && !pool.isCurrent()) pool = undefined;
    if (pool === undefined && workers > 1 && performance.now() - began > ALONE && of - done > 2 * size)
      pool = startPool();
    if (pool) exchangeBatches(pool);
    const own =
      parts.find((part) => part.workerError !== undefined && isOpen(part)) ??
      (parts.length < MOST_WAITING ? next() : parts.find(isOpen)) ??
      // Of those that others have, the one that they come to last.
      parts.findLast(isOpen);
    if (own !== undefined) countHere(own);
    while (parts[0] !== undefined && !isOpen(parts[0])) addUp(parts.shift() as Part<Found>);
    yield { done, of, stretches: parts[0]?.stretches[0]?.index ?? stretches.length };
    if (done === of) return sums;
  }
}

const isOpen = ({ found, error }: Part<unknown>): boolean => found === undefined && error === undefined;

const trialsOf = (stretches: readonly Stretch[]): number =>
  stretches.reduce((sum, { trials }) => sum + trials, 0);

/** Cuts off the next so many trials, of one stretch or several. */
function cutter(stretches: readonly Stretch[]): (size: number) => Part<unknown>['stretches'] {
  let index = 0;
  let at = 0;
  return (size) => {
    const some: (Stretch & { index: number })[] = [];
    for (let left = size; left > 0 && index < stretches.length; ) {
      const { point, from, trials } = stretches[index] as Stretch;
      const taken = Math.min(Math.ceil(left), trials - at);
      some.push({ index, point, from: from + at, trials: taken });
      left -= taken;
      at += taken;
      if (at < trials) continue;
      index += 1;
      at = 0;
    }
    return some;
  };
}
