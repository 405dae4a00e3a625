import { type Run, type RunMessage, requireRun } from '../../engines/run-record.js';
import { checkArray, checkFunction, checkInteger, checkNumber } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/*
 * Cuts of a run, judged by what happened and by nothing that a node has recorded.
 */

/**
 * A cut of a run: for each node the index of an event. What the node did in earlier events is before the cut, the rest
 * after it; null where the node never got so far, and all that it did is before it.
 */
export type Cut = readonly (number | null)[];

/** A cut, and when it passes each node: in ms, or null where the node never got so far. */
export interface TimedCut {
  readonly cut: Cut;
  readonly at: readonly (number | null)[];
}

/** A cut at chosen times, and the state of each node there. */
export interface ChosenCut<State> extends TimedCut {
  readonly states: readonly State[];
}

/**
 * Cuts a run at a time of its own for each node, and reads the states there: what one learns who asks the nodes at these
 * times.
 *
 * @param run the run that is cut
 * @param times for each node a time in ms; or one time for all. What happens at that very time is before the cut
 * @throws ArgumentError for what is no run, times that are not one a node, or a node that has not started by then
 * @example
 * const one = run(twoGenerals({ messages: 3 }), { lose: [3] });
 * cutAt<General>(one, [2, 0]).states   // [{ arrived: 1 }, { arrived: 0 }]
 * cutAt<General>(one, 1).cut           // [3, null]
 */
export function cutAt<State = unknown>(run: Run, times: number | readonly number[]): ChosenCut<State> {
  const { nodes, events } = requireRun('cutAt', run);
  const given = typeof times === 'number' ? Array.from({ length: nodes }, () => times) : times;
  const at = checkPerNodeArray('times of cutAt', nodes, given).map((ms) =>
    checkNumber('A time of cutAt', ms, 0),
  );
  const own = at.map((ms, id) => {
    const mine = events.filter(({ node }) => node === id);
    return { last: mine.findLast(({ time }) => time <= ms), next: mine.find(({ time }) => time > ms) };
  });
  const late = own.findIndex(({ last }) => last === undefined);
  if (late >= 0)
    throw new ArgumentError(`At ${at[late]} ms node ${late} has not started, so it has no state.`);
  return {
    cut: own.map(({ next }) => next?.index ?? null),
    at,
    states: own.map(({ last }) => last?.after as State),
  };
}

/**
 * Cuts a run where each node's state first has a property: the first event after which it has it, is after the cut.
 *
 * @param run the run that is cut
 * @param holds asked about the state after each event
 * @throws ArgumentError for what is no run, or no function
 * @example
 * const one = run(twoGenerals({ messages: 3 }), { lose: [3] });
 * const { cut, at } = cutWhen(one, ({ arrived }: General) => arrived > 0);
 * cut   // [3, 2]
 * at    // [2, 1]
 */
export function cutWhen<State>(run: Run, holds: (state: State, node: number) => boolean): TimedCut {
  const { nodes, events } = requireRun('cutWhen', run);
  checkFunction('What cutWhen waits for', holds, 'from a state to true or false');
  const first = Array.from({ length: nodes }, (_, id) =>
    events.find(({ node, after }) => node === id && holds(after as State, id)),
  );
  return { cut: first.map((event) => event?.index ?? null), at: first.map((event) => event?.time ?? null) };
}

/**
 * The messages that were received before a cut and sent after it: the effect is there, its cause is not. A cut without
 * any is consistent.
 *
 * @param run the run that is cut
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError for what is no run, or a cut that does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * // Events: A starts, and sends; B starts; B gets the message.
 * orphans(one, [0, 3]).length   // 1: A has not even started
 * orphans(one, [1, 2]).length   // 0
 */
export function orphans(run: Run, cut: Cut): RunMessage[] {
  return orphansOf('orphans', run, cut);
}

/**
 * Whether a cut is consistent: no message was received before it that was sent after it. Then all nodes could have stood
 * there at one time.
 *
 * @param run the run that is cut
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError for what is no run, or a cut that does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * consistentCut(one, [0, 3])   // false: B has what A has not sent
 * consistentCut(one, [1, 3])   // true
 */
export function consistentCut(run: Run, cut: Cut): boolean {
  return orphansOf('consistentCut', run, cut).length === 0;
}

function orphansOf(what: string, run: Run, cut: Cut): RunMessage[] {
  const { isBefore } = cutting(what, run, cut);
  return run.messages.filter(
    ({ from, to, sentBy, receivedBy }) =>
      sentBy !== null && receivedBy !== null && !isBefore(from, sentBy) && isBefore(to, receivedBy),
  );
}

/**
 * The messages that cross a cut: sent before it and not received before it, nor lost. They are what the channels hold
 * there.
 *
 * @param run the run that is cut
 * @param cut for each node the index of its first event after the cut, or null
 * @throws ArgumentError for what is no run, or a cut that does not fit it
 * @example
 * const one = run(twoGenerals({ messages: 1 }), { lose: [] });
 * crossing(one, [1, 2]).map(({ number }) => number)   // [1]
 */
export function crossing(run: Run, cut: Cut): RunMessage[] {
  const { isBefore } = cutting('crossing', run, cut);
  return run.messages.filter(
    ({ from, to, sentBy, receivedBy, lost }) =>
      !lost &&
      (sentBy === null || isBefore(from, sentBy)) &&
      (receivedBy === null || !isBefore(to, receivedBy)),
  );
}

/** The cut, checked: whether an event of a node is before it. */
function cutting(what: string, run: Run, cut: Cut): { isBefore: (node: number, event: number) => boolean } {
  const { nodes, events } = requireRun(what, run);
  const checked = checkPerNodeArray(`The cut of ${what}`, nodes, cut).map((place, node) =>
    place === null ? Infinity : checkInteger(`The cut of ${what} at node ${node}`, place, 0, events.length),
  );
  return { isBefore: (node, event) => event < (checked[node] as number) };
}

/** The places of a cut, one for each node; `what` is how the cut is called. */
export function checkPerNodeArray(what: string, nodes: number, given: unknown): readonly unknown[] {
  const places = checkArray(what, given);
  if (places.length === nodes) return places;
  throw new ArgumentError(`${what} must have ${nodes} places, one a node, but has ${places.length}.`);
}
