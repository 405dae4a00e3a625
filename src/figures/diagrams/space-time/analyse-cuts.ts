import type { Run, RunMessage } from '../../../engines/simulate/run.js';
import {
  type Cut,
  checkPerNodeArray,
  crossing,
  orphans,
  type TimedCut,
} from '../../../experiments/snapshots/consistent-cut.js';
import { checkInteger, checkNumber, checkString, formatValue } from '../../../util/argument-checks.js';
import { ArgumentError } from '../../../util/errors.js';

/** A cut that is to be drawn, and what happens to messages at it. */
export interface AnalysedCut {
  readonly name: string;
  readonly cut: Cut;
  /** When its line passes each node, in ms, where that is given; null for a node that never got so far. */
  readonly at?: TimedCut['at'];
  /** Sent before it and not received before it: what the channels hold. */
  readonly channel: readonly RunMessage[];
  /** Received before it and sent after it; where there is none, the cut is consistent. */
  readonly orphans: readonly RunMessage[];
}

/**
 * The cuts of a run, by name, checked and judged.
 *
 * @throws ArgumentError for what is no cut of this run: it must say for each node which event of that node is its first
 *   after the cut, as only then it is known between which of its events the line goes
 */
export function analyseCuts(run: Run, given: unknown): AnalysedCut[] {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) {
    throw new ArgumentError(
      `cuts of spaceTime must be an object of cuts by their names, such as { 'snapshot 1': snapshotOf(run, 1).cut }, ` +
        `but is ${formatValue(given)}.`,
    );
  }
  return Object.entries(given).map(([name, one]) => {
    const timed = isTimed(one) ? one : null;
    const cut = checkedCut(run, checkString('The name of a cut', name), timed?.cut ?? one);
    const at =
      timed && checkPerNodeArray(`at of the cut ${formatValue(name)}`, run.nodes, timed.at).map(checkedTime);
    return { name, cut, channel: crossing(run, cut), orphans: orphans(run, cut), ...(at ? { at } : {}) };
  });
}

const isTimed = (given: unknown): given is TimedCut =>
  typeof given === 'object' && given !== null && 'cut' in given && 'at' in given;

const checkedTime = (ms: unknown): number | null => (ms === null ? null : checkNumber('at of a cut', ms, 0));

function checkedCut({ nodes, events }: Run, name: string, given: unknown): Cut {
  const what = `The cut ${formatValue(name)}`;
  return checkPerNodeArray(what, nodes, given).map((place, node) => {
    if (place === null) return null;
    const where = `${what} at node ${node}`;
    const index = checkInteger(where, place, 0, events.length - 1);
    const owner = events[index]?.node;
    if (owner === node) return index;
    const next = events.find((event) => event.node === node && event.index > index)?.index;
    const would = next === undefined ? `null, as node ${node} has no later one` : `such as ${next}`;
    throw new ArgumentError(
      `${where} must be an event of node ${node}, ${would}, but event ${index} is one of node ${owner}.`,
    );
  });
}

/** How many cuts go before all that some node does: they share the room before it. */
export function countLeadingCuts({ events, nodes }: Run, cuts: readonly AnalysedCut[]): number {
  const first = Array.from({ length: nodes }, (_, id) => events.find(({ node }) => node === id)?.index);
  return cuts.filter(({ cut }) => cut.some((place, node) => place === first[node])).length;
}
