import { type Run, type RunMessage, requireRun } from '../../engines/results/run-record.js';
import type { AnyState } from '../../model/system.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkNumber,
  isRecord,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';

/*
 * Cuts of a run. These functions use the run's events, not what the nodes recorded.
 */

/**
 * A cut of a run: for each node, the index of its first event after the cut, or null if all of its events are before
 * the cut.
 */
export type Cut = readonly (number | null)[];

/** A cut, with the time in ms at which it crosses each node, or null if it never does. */
export interface TimedCut {
  readonly cut: Cut;
  readonly at: readonly (number | null)[];
}

/** A cut at chosen times, and the state of each node there. */
export interface ChosenCut<State> extends TimedCut {
  readonly states: readonly State[];
}

/**
 * Cuts a run at a given time for each node and reads the states there, as an observer who polls the nodes would.
 *
 * @param times one time in ms per node, or one for all. An event at exactly that time is before the cut.
 * @throws ArgumentError if `run` is not a run, there is not one time per node, or a node has not started by its time
 * @example
 * const one = run(twoGenerals({ messages: 3 }), { lose: [3] });
 * cutAt<General>(one, [2, 0]).states   // [{ arrived: 1 }, { arrived: 0 }]
 * cutAt<General>(one, 1).cut           // [3, null]
 */
export function cutAt<State = AnyState>(run: Run, times: number | readonly number[]): ChosenCut<State> {
  const { nodes, events } = requireRun('cutAt', run);
  const given = typeof times === 'number' ? Array.from({ length: nodes }, () => times) : times;
  const at = checkPerNodeArray('The array of times passed to cutAt', nodes, given).map((ms) =>
    checkNumber('Each time passed to cutAt', ms, 0),
  );
  const own = at.map((ms, id) => {
    const mine = events.filter(({ node }) => node === id);
    return { last: mine.findLast(({ time }) => time <= ms), next: mine.find(({ time }) => time > ms) };
  });
  const late = own.findIndex(({ last }) => last === undefined);
  if (late >= 0)
    throw new ArgumentError(
      `At ${at[late]} ms node ${late} has not started, so it has no state. Choose a later time.`,
    );
  return {
    cut: own.map(({ next }) => next?.index ?? null),
    at,
    states: own.map(({ last }) => last?.after as State),
  };
}

/**
 * Cuts a run just before the first event after which each node's state satisfies `holds`.
 *
 * @param holds a predicate on the state after each event
 * @throws ArgumentError if `run` is not a run or `holds` is not a function
 * @example
 * const one = run(twoGenerals({ messages: 3 }), { lose: [3] });
 * const { cut, at } = cutWhen(one, ({ arrived }: General) => arrived > 0);
 * cut   // [3, 2]
 * at    // [2, 1]
 */
export function cutWhen<State = AnyState>(
  run: Run,
  holds: (state: State, node: number) => boolean,
): TimedCut {
  const { nodes, events } = requireRun('cutWhen', run);
  checkFunction('holds of cutWhen', holds, 'from a state to true or false');
  const first = Array.from({ length: nodes }, (_, id) =>
    events.find(({ node, after }) => node === id && holds(after as State, id)),
  );
  return { cut: first.map((event) => event?.index ?? null), at: first.map((event) => event?.time ?? null) };
}

/**
 * Lists the orphan messages of a cut: those received before it but sent after it. A cut without orphans is consistent.
 *
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError if `run` is not a run or the cut does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * // Events: A starts, and sends; B starts; B gets the message.
 * orphans(one, [0, 3]).length   // 1: A has not even started
 * orphans(one, [1, 2]).length   // 0
 */
export function orphans(run: Run, cut: Cut): RunMessage[] {
  return findOrphans('orphans()', run, cut);
}

/**
 * Tests whether a cut is consistent: no message is received before it and sent after it. A consistent cut is a global
 * state that could have occurred.
 *
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError if `run` is not a run or the cut does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * consistentCut(one, [0, 3])   // false: B has what A has not sent
 * consistentCut(one, [1, 3])   // true
 */
export function consistentCut(run: Run, cut: Cut): boolean {
  return findOrphans('consistentCut', run, cut).length === 0;
}

function findOrphans(what: string, run: Run, cut: Cut): RunMessage[] {
  const isBefore = checkCut(what, run, cut);
  return run.messages.filter(
    ({ from, to, sentBy, receivedBy }) =>
      sentBy !== null && receivedBy !== null && !isBefore(from, sentBy) && isBefore(to, receivedBy),
  );
}

/**
 * Lists the messages in transit at a cut: sent before it, not received before it, and not lost.
 *
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError if `run` is not a run or the cut does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * crossing(one, [1, 2]).map(({ number }) => number)   // [1]
 */
export function crossing(run: Run, cut: Cut): RunMessage[];
/** Throws for a sweep. To find where its curve crosses a level, use `lossCurve(swept, { level: 0.9 }).crossings`. */
export function crossing(swept: { readonly points: readonly unknown[] }, level: number): never;
export function crossing(given: object, cut: Cut | number): RunMessage[] {
  if (typeof cut === 'number' && !(isRecord(given) && 'events' in given)) {
    throw new ArgumentError(
      'crossing() lists the messages that cross a cut of a run. To find where the curve of a sweep crosses a level, ' +
        `use lossCurve(swept, { level: ${cut > 0 && cut < 1 ? cut : 0.9} }).crossings.`,
    );
  }
  const run = given as Run;
  const isBefore = checkCut('crossing()', run, cut as Cut);
  return run.messages.filter(
    ({ from, to, sentBy, receivedBy, lost }) =>
      !lost &&
      (sentBy === null || isBefore(from, sentBy)) &&
      (receivedBy === null || !isBefore(to, receivedBy)),
  );
}

/** Validates a cut and returns a test for whether an event is before it. */
function checkCut(what: string, run: Run, cut: Cut): (node: number, event: number) => boolean {
  const { nodes, events } = requireRun(what, run);
  const checked = checkPerNodeArray(`The cut passed to ${what}`, nodes, cut).map((index, node) =>
    index === null
      ? Infinity
      : checkInteger(`The cut passed to ${what} at node ${node}`, index, 0, events.length),
  );
  return (node, event) => event < (checked[node] as number);
}

/** Checks for an array with one entry per node. */
export function checkPerNodeArray(what: string, nodes: number, given: unknown): readonly unknown[] {
  const entries = checkArray(what, given);
  if (entries.length === nodes) return entries;
  throw new ArgumentError(`${what} must have ${nodes} entries, one per node, but has ${entries.length}.`);
}
