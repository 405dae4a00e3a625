import type { FoundSchedule } from './build-results.js';
import type { DecisionSearch } from './decision-search.js';

/**
 * Keeps a protocol undecided whose inputs determine its decision (lemma 2 of the paper). Some inputs that lead to 0
 * and some that lead to 1 then differ at a single node. While that node is silent, the others cannot tell the two
 * apart, so they must not decide: it may have crashed, or it may still speak.
 *
 * @param finders one for each input assignment
 * @param steps the number of events wanted
 * @returns null if no such pair of inputs was found
 */
export function findSilentSchedule(finders: readonly DecisionSearch[], steps: number): FoundSchedule | null {
  let longest: FoundSchedule | null = null;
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
): FoundSchedule {
  const [zero, one] = [toZeroes.all, toOnes.all];
  const events: number[] = [];
  let [inZero, inOne] = [zero.space.initial(), one.space.initial()];
  const isDecided = () => inZero.locals.some((_, node) => zero.decisions(inZero, node).length > 0);
  const rank = (node: number) => (node === silent ? Infinity : 0);
  while (events.length < steps && !isDecided()) {
    // The other nodes see the same in both systems, so they have the same pending events.
    const next = zero.pickEvent(inZero, rank);
    const same = one.pickEvent(inOne, rank);
    if (next === undefined || same === undefined) break;
    events.push(next);
    inZero = zero.after(inZero, next);
    inOne = one.after(inOne, same);
  }
  // A decision that is reachable at the end was reachable throughout.
  const toZero = toZeroes.from(inZero, 0).to[0];
  const toOne = toOnes.from(inOne, 1).to[1];
  const found = { silent, pair: [zero, one] } as const;
  return toZero === null || toOne === null || isDecided()
    ? { ...found, events: [], stages: [] }
    : { ...found, events, stages: [{ at: events.length, toZero, toOne }] };
}
