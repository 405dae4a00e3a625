/*
 * Checks that simultaneous events at a node give the same result in any order. The symmetry reduction of `solve` needs
 * this, because their order depends on the senders' numbers. `detect-symmetry.ts` runs the check whenever time
 * advances. For example, two votes commute at a node that counts them, but two different proposals do not at a node
 * that keeps the first.
 *
 * Each pair of events must commute in every local state that some of the events lead to. That suffices, since adjacent
 * swaps generate all permutations. `tally` gives what a step adds to the user's counts (`../event-counts.ts`), which
 * must not depend on the order either.
 */
import { groupBy } from '../../../util/algorithms/collections.js';
import type { StepCache } from '../../simulate/step-cache.js';
import { formatRational, type Rational, sum } from '../algebra/rational-number.js';
import { type Configuration, DUPLICATE } from '../configuration.js';
import { AsymmetryError } from '../errors.js';
import type { StepCounter } from '../event-counts.js';
import type { Transitions } from '../transitions.js';
import { NO_NODE, type Shapes } from './anonymized-states.js';
import type { Groups } from './node-groups.js';
import { listEffects } from './step-equivalence.js';

/** Symmetry reduction is abandoned if a node can reach more local states than this at one instant. */
const MAX_LOCALS = 1000;

export function createCommutativityCheck(
  steps: Transitions,
  shapes: Shapes,
  groups: Groups,
  tally: StepCounter,
) {
  const { tables } = steps;
  const seen = new Set<string>();

  /** @throws AsymmetryError if the next events do not commute */
  function check({ locals, items, dues }: Configuration): void {
    // A crash always comes first, and the node ignores what follows it in any order.
    const now = items
      .filter((_, i) => dues[i] === dues[0])
      .map((item) => (item >= DUPLICATE ? item - DUPLICATE : item))
      .filter((event) => tables.events[event]?.event !== 'crash');
    for (const [node, events] of groupBy(now, (event) => tables.to[event] as number)) {
      if (events.length < 2) continue;
      const local = locals[node] as number;
      const examples = selectExamples(events);
      const key = `${local} ${events.length} ${examples.join()}`;
      if (seen.has(key)) continue;
      seen.add(key);
      // Each message may be duplicated.
      checkNode(local, examples, 2 * events.length);
    }
  }

  /** Keeps at most two interchangeable senders of the same messages. All other pairs behave like these. */
  function selectExamples(events: readonly number[]): number[] {
    const bySender = groupBy(new Set(events), (event) => shapes.from(event));
    const kinds = new Map<string, number>();
    const examples: number[] = [];
    for (const [from, sent] of bySender) {
      const group = from === NO_NODE ? NO_NODE : (groups.of[from] as number);
      const shapesSent = sent.map((event) => shapes.ofEvent(event)).sort((a, b) => a - b);
      const kind = group === NO_NODE ? `=${from}` : `*${group} ${shapesSent.join()}`;
      const count = kinds.get(kind) ?? 0;
      kinds.set(kind, count + 1);
      if (count < 2) examples.push(...sent);
    }
    return examples;
  }

  function checkNode(first: number, events: readonly number[], depth: number): void {
    const result = (local: number, event: number) => steps.resultOf(local, event);
    const after = (local: number, event: number) => {
      // The step comes first, since it may replace the tables' arrays.
      const step = result(local, event);
      return tables.next[step] as number;
    };
    const reached = new Map([[first, 0]]);
    for (const [local, distance] of reached) {
      for (const [i, one] of events.entries()) {
        rejectTimerRace(result(local, one), events);
        for (const other of events.slice(i + 1)) {
          const a = after(local, one);
          const b = after(local, other);
          const [forward, reverse] = [
            [result(local, one), result(a, other)],
            [result(local, other), result(b, one)],
          ] as const;
          if (
            tables.next[forward[1]] !== tables.next[reverse[1]] ||
            serializeEffects(tables, forward, tally) !== serializeEffects(tables, reverse, tally)
          ) {
            throw new AsymmetryError('simultaneous events do not commute');
          }
        }
        const next = after(local, one);
        if (distance < depth && !reached.has(next)) reached.set(next, distance + 1);
      }
      if (reached.size > MAX_LOCALS) throw new AsymmetryError('too many simultaneous events to check');
    }
  }

  /** Rejects a step that resets or cancels a timer due at the same instant. */
  function rejectTimerRace(result: number, events: readonly number[]): void {
    for (const effect of listEffects(tables, result)) {
      const special = effect < 0 ? tables.localEffects[~effect] : undefined;
      if (special !== undefined && special.action !== 'toss' && events.includes(special.timer)) {
        throw new AsymmetryError('a timer is reset or cancelled at the instant it is due');
      }
    }
  }

  return check;
}

/**
 * Serializes the combined effects and counts of two steps. Sends are sorted, since they all arrive at the same time.
 */
function serializeEffects(tables: StepCache, results: readonly [number, number], tally: StepCounter): string {
  const effects = results.flatMap((result) => listEffects(tables, result));
  const timers = new Map<number, number>();
  for (const effect of effects) {
    const special = effect < 0 ? tables.localEffects[~effect] : undefined;
    if (special?.action === 'setTimer') timers.set(special.timer, special.delay);
    if (special?.action === 'cancelTimer') timers.set(special.timer, -1);
  }
  const sends = effects.filter((effect) => effect >= 0).sort((a, b) => a - b);
  const first = tally(results[0]);
  const second = tally(results[1]);
  const counted = first.map((count, i) => formatRational(sum(count, second[i] as Rational)));
  return `${sends.join()}; ${[...timers].sort(([a], [b]) => a - b).join()}; ${counted.join()}`;
}
