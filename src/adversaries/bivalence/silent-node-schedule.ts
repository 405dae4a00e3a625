import type { Stage } from './bivalent-schedule.js';
import type { Configurations } from './configurations.js';
import type { DecisionSearch } from './decision-search.js';

/** Two systems that differ in the input of one node alone, who takes no steps. */
export interface SilentSchedule {
  readonly silent: number;
  /** The one that can decide 0, and the one that can decide 1. */
  readonly pair: readonly [Configurations, Configurations];
  readonly events: readonly number[];
  readonly stages: readonly Stage[];
}

/**
 * Keeps a protocol undecided that decides one value for each of the inputs (lemma 2 of the paper). Then there are inputs that lead to 0
 * and others that lead to 1, which differ in one node. Let that one be silent, and what is due the longest happen at the others: they
 * cannot tell which inputs there are, and so may not decide. It may have crashed; or it may still speak, and settle the matter.
 *
 * @param finders of the system with each of the inputs
 * @param steps how many events to ask for
 * @returns null where there are no such inputs, as far as was seen
 */
export function findSilentSchedule(finders: readonly DecisionSearch[], steps: number): SilentSchedule | null {
  let longest: SilentSchedule | null = null;
  for (const zero of finders.filter(({ first }) => first.to[0] !== null)) {
    for (const one of finders.filter(({ first }) => first.to[1] !== null)) {
      const [a, b] = [zero.all.system.inputs, one.all.system.inputs];
      const differing = [...a.keys()].filter((node) => a[node] !== b[node]);
      const [silent] = differing;
      if (silent === undefined || differing.length > 1) continue;
      const found = keepSilent(zero, one, silent, steps);
      if (found.events.length >= steps) return found;
      if (longest === null || found.events.length > longest.events.length) longest = found;
    }
  }
  return longest;
}

function keepSilent(
  toZeroes: DecisionSearch,
  toOnes: DecisionSearch,
  silent: number,
  steps: number,
): SilentSchedule {
  const [zero, one] = [toZeroes.all, toOnes.all];
  const events: number[] = [];
  let [inZero, inOne] = [zero.space.initial(), one.space.initial()];
  const isDecided = () => inZero.locals.some((_, node) => zero.decisions(inZero, node).length > 0);
  const rank = (node: number) => (node === silent ? Infinity : 0);
  while (events.length < steps && !isDecided()) {
    // Those who are up see the same in both systems, so the same is due to them.
    const next = zero.pickEvent(inZero, rank);
    const same = one.pickEvent(inOne, rank);
    if (next === undefined || same === undefined) break;
    events.push(next);
    inZero = zero.after(inZero, next);
    inOne = one.after(inOne, same);
  }
  // What can be decided in the end could be decided all the time.
  const toZero = toZeroes.from(inZero, 0).to[0];
  const toOne = toOnes.from(inOne, 1).to[1];
  const found = { silent, pair: [zero, one] } as const;
  return toZero === null || toOne === null || isDecided()
    ? { ...found, events: [], stages: [] }
    : { ...found, events, stages: [{ at: events.length, toZero, toOne }] };
}
