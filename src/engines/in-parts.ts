import { wholeNumber } from '../model/check.js';
import type { Crew } from './threads/crew.node.js';
import { threadsInNode } from './threads/in-node.js';

/** Trials of one point of a sweep. */
export interface Stretch {
  readonly point: number;
  readonly from: number;
  readonly trials: number;
}

/** Counts what comes out of trials. What two stretches come to can be added up. */
export interface Counter<Found> {
  /** Called once in each thread, so that what it returns can remember what it has learned. */
  readonly begin: () => (stretch: Stretch) => Found;
  readonly add: (a: Found, b: Found) => Found;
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

export const MOST_WORKERS = 256;

/** Some stretches, that are counted together: here or in another thread. */
interface Part<Found> {
  readonly id: number;
  readonly stretches: readonly (Stretch & { readonly index: number })[];
  readonly trials: number;
  found?: readonly Found[];
  error?: unknown;
  /** Another thread could not do it. */
  isLeft?: boolean;
}

/**
 * Counts stretches of trials in parts, with the help of other threads; says after each part how far it is. What is found depends
 * neither on the parts nor on the threads, and an error is that of the first trial that fails.
 *
 * The clock decides who counts what, and nothing else. This thread never waits: at the end it counts what others are still
 * counting, so that a thread that is slow or gone does no harm.
 *
 * @returns what was found, for each stretch
 */
export function* countInParts<Found>(
  counter: Counter<Found>,
  stretches: readonly Stretch[],
  workers = 1,
): Generator<TrialsDone, Found[]> {
  wholeNumber('workers', workers, 1, MOST_WORKERS);
  const of = trialsOf(stretches);
  const began = performance.now();
  const { begin, add } = counter;
  const count = begin();
  const cut = cutter(stretches);
  const sums: Found[] = [];
  /** In the order of their trials. Those that are added up are gone. */
  const parts: Part<Found>[] = [];
  let crew: Crew<Part<Found>['stretches'], readonly Found[]> | null | undefined;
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
  const letOthersCount = (crew: Crew<Part<Found>['stretches'], readonly Found[]>): void => {
    for (const { id, found } of crew.done()) {
      const part = parts[id - (parts[0]?.id ?? 0)];
      if (part === undefined || !isOpen(part)) continue;
      if (found === undefined) part.isLeft = true;
      else take(part, found);
    }
    while (crew.hasRoom()) {
      const part = next();
      if (part === undefined) break;
      crew.give(part.id, part.stretches);
    }
  };
  const countHere = (part: Part<Found>): void => {
    const before = performance.now();
    try {
      take(part, part.stretches.map(count));
    } catch (error) {
      part.error = error;
    }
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
    if (crew === undefined && workers > 1 && performance.now() - began > ALONE && of - done > 2 * size)
      crew = hired(begin, workers - 1);
    if (crew) letOthersCount(crew);
    const own =
      parts.find((part) => part.isLeft && isOpen(part)) ??
      (parts.length < MOST_WAITING ? next() : undefined) ??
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

/** Other threads; null where there are none, or none that can have the protocol. */
function hired<Found>(
  begin: Counter<Found>['begin'],
  count: number,
): Crew<Part<Found>['stretches'], readonly Found[]> | null {
  const beginParts = () => {
    const count = begin();
    return (stretches: Part<Found>['stretches']) => stretches.map(count);
  };
  return threadsInNode()?.crewOf(beginParts, count) ?? null;
}
