import type { StepCache } from '../../simulate/step-cache.js';
import { formatRational, type Rational, sum } from '../algebra/rational-number.js';
import { type Configuration, DUPLICATE } from '../configuration.js';
import type { StepCounter } from '../event-counts.js';
import type { Transitions } from '../transitions.js';
import { NO_NODE, type Shapes } from './anonymous-shapes.js';
import { AsymmetryError, type Groups } from './node-groups.js';
import { effectsOf } from './step-equivalence.js';

/** A node that may reach more local states than this at one time is not checked: symmetry is given up. */
const MOST_LOCALS = 1000;

/**
 * Checks that the events that happen to a node at one time lead to the same result in any order. Nodes are
 * interchangeable only then, since the order depends on the senders' numbers.
 *
 * Each pair of events must commute in every local state that some of the events lead to. Then all orders give the same
 * result, since exchanges of neighbours turn any order into any other.
 */
export class CommutativityCheck {
  private readonly steps: Transitions;
  private readonly shapes: Shapes;
  private readonly groups: Groups;
  private readonly tally: StepCounter;
  private readonly seen = new Set<string>();

  constructor(steps: Transitions, shapes: Shapes, groups: Groups, tally: StepCounter) {
    this.steps = steps;
    this.shapes = shapes;
    this.groups = groups;
    this.tally = tally;
  }

  /** @throws NotAlike where what happens next depends on an order */
  check({ locals, items, dues }: Configuration): void {
    const now = items
      .filter((_, i) => dues[i] === dues[0])
      .map((item) => (item >= DUPLICATE ? item - DUPLICATE : item));
    const byNode = new Map<number, number[]>();
    for (const event of now) {
      // A crash always comes first; the node ignores what follows it, in any order.
      if (this.steps.tables.events[event]?.event === 'crash') continue;
      const node = this.steps.tables.to[event] as number;
      const events = byNode.get(node) ?? [];
      byNode.set(node, events);
      events.push(event);
    }
    for (const [node, events] of byNode) {
      if (events.length < 2) continue;
      const local = locals[node] as number;
      const some = this.examplesOf(events);
      const key = `${local} ${events.length} ${some.join()}`;
      if (this.seen.has(key)) continue;
      this.seen.add(key);
      // Each message may come twice.
      this.checkNode(local, some, 2 * events.length);
    }
  }

  /** Of interchangeable senders of the same messages two are enough: all other pairs behave like them. */
  private examplesOf(events: readonly number[]): number[] {
    const { shapes, groups } = this;
    const bySender = new Map<number, Set<number>>();
    for (const event of events) {
      const from = shapes.from(event);
      const sent = bySender.get(from) ?? new Set();
      bySender.set(from, sent);
      sent.add(event);
    }
    const kinds = new Map<string, number>();
    const examples: number[] = [];
    for (const [from, sent] of bySender) {
      const group = from === NO_NODE ? NO_NODE : (groups.of[from] as number);
      const shapesSent = Array.from(sent, (event) => shapes.ofEvent(event)).sort((a, b) => a - b);
      const kind = group === NO_NODE ? `=${from}` : `*${group} ${shapesSent.join()}`;
      const count = kinds.get(kind) ?? 0;
      kinds.set(kind, count + 1);
      if (count < 2) examples.push(...sent);
    }
    return examples;
  }

  private checkNode(first: number, events: readonly number[], depth: number): void {
    const { tables } = this.steps;
    const result = (local: number, event: number) => this.steps.resultOf(local, event);
    const after = (local: number, event: number) => {
      // The step comes first, since it may replace the tables' arrays.
      const step = result(local, event);
      return tables.next[step] as number;
    };
    const reached = new Map([[first, 0]]);
    for (const [local, steps] of reached) {
      for (const [i, one] of events.entries()) {
        this.refuseOwnTimers(result(local, one), events);
        for (const other of events.slice(i + 1)) {
          const [a, b] = [after(local, one), after(local, other)];
          const [thisWay, thatWay] = [
            [result(local, one), result(a, other)],
            [result(local, other), result(b, one)],
          ] as const;
          if (
            tables.next[thisWay[1]] !== tables.next[thatWay[1]] ||
            together(tables, thisWay, this.tally) !== together(tables, thatWay, this.tally)
          ) {
            throw new AsymmetryError('what happens at the same time leads to another end in another order');
          }
        }
        const next = after(local, one);
        if (steps < depth && !reached.has(next)) reached.set(next, steps + 1);
      }
      if (reached.size > MOST_LOCALS) throw new AsymmetryError('too much may happen at the same time');
    }
  }

  /** A timer that is due may not be set anew, or stopped, by what is due with it. */
  private refuseOwnTimers(result: number, events: readonly number[]): void {
    const { tables } = this.steps;
    for (const effect of effectsOf(tables, result)) {
      const special = effect < 0 ? tables.specials[~effect] : undefined;
      if (special !== undefined && special.action !== 'toss' && events.includes(special.timer)) {
        throw new AsymmetryError('a timer is stopped when it is due');
      }
    }
  }
}

/**
 * The effects and counts of two steps together. Their sends are sorted: what is sent at one time arrives at one time.
 */
function together(tables: StepCache, results: readonly [number, number], tally: StepCounter): string {
  const effects = results.flatMap((result) => effectsOf(tables, result));
  const timers = new Map<number, number>();
  for (const effect of effects) {
    const special = effect < 0 ? tables.specials[~effect] : undefined;
    if (special?.action === 'setTimer') timers.set(special.timer, special.delay);
    if (special?.action === 'cancelTimer') timers.set(special.timer, -1);
  }
  const sends = effects.filter((effect) => effect >= 0).sort((a, b) => a - b);
  const [first, second] = [tally(results[0]), tally(results[1])];
  const counted = first.map((count, i) => formatRational(sum(count, second[i] as Rational)));
  return `${sends.join()}; ${[...timers].sort(([a], [b]) => a - b).join()}; ${counted.join()}`;
}
