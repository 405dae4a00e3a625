/* What a diagram shows unasked of a run whose nodes are wrapped by `snapshotting`. */
import { runSystems } from '../../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../../engines/simulate/run.js';
import { type PlacedSnapshot, snapshotOf } from '../../../experiments/snapshots/assemble-snapshot.js';
import { MARKER_LOST } from '../../../experiments/snapshots/snapshot-experiment.js';
import type { Value } from '../../../model/values/value.js';
import { distinct, sum } from '../../../util/algorithms/collections.js';
import { isPlain } from '../../core/theme.js';
import { describeValue, listFields, readField } from '../../narration/describe-value.js';
import { formatArrowLabel, getMessageType } from '../../narration/message-labels.js';
import { nameNodes } from '../../narration/run-ending.js';
import { listInitialStates } from '../../narration/violations.js';
import { wrapNote } from './event-notes.js';
import type { SpaceTimeOptions } from './options.js';

export interface SnapshotView {
  readonly run: Run;
  readonly defaults: SpaceTimeOptions;
  /** A bank's opening balances, and for each snapshot its total or what it lacks. */
  readonly results: readonly string[];
  /** Explains the default labels. */
  readonly key: readonly string[];
}

/** Returns null unless the run has a snapshot. */
export function viewSnapshots(given: Run, names: readonly string[]): SnapshotView | null {
  const numbers = listSnapshotNumbers(given);
  if (numbers.length === 0) return null;
  const run = foldMarkerLosses(given);
  const snapshots = numbers.map((number) => snapshotOf<Value>(run, number));
  const isBank = snapshots.every(({ states }) => states.every((one) => one === undefined || isAccount(one)));
  const opening = isBank ? listOpeningBalances(run) : [];
  const label = (message: Value): string => {
    // The legend names the markers, whose labels would crowd the cut.
    if (getMessageType(message) === 'Marker')
      return numbers.length > 1 ? `M${readField(message, 'snapshot')}` : '';
    return isBank ? String(readField(message, 'amount')) : formatArrowLabel(message);
  };
  return {
    run,
    defaults: {
      cuts: Object.fromEntries(snapshots.map((one) => [`snapshot ${one.number}`, one])),
      atCut: (state: Value) =>
        wrapNote(`records ${isBank ? readField(state, 'balance') : describeValue(state)}`),
      label,
      timerNames: !isBank,
    },
    results: [
      ...(isBank ? [`The accounts open with ${opening.join(' + ')} = ${sum(opening)}.`] : []),
      ...snapshots.flatMap((one) =>
        one.finished ? (isBank ? describeTotal(one, sum(opening)) : []) : describeUnfinished(one, names),
      ),
    ],
    key: [
      ...(isBank ? ['The number on a transfer is its amount.'] : []),
      ...(numbers.length > 1 ? [`M${numbers[0]} is a marker of snapshot ${numbers[0]}.`] : []),
    ],
  };
}

function listSnapshotNumbers({ end }: Run): number[] {
  const states = (end?.nodes ?? []).map(({ state }) => state).filter((state) => state !== null);
  if (!states.every((state) => isPlain(state) && 'own' in state && isPlain(state.snapshots))) return [];
  const recordings = states.flatMap((state) => listFields((state as { snapshots: Value }).snapshots));
  const isRecording = ([number, one]: [string, Value]): boolean =>
    Number(number) >= 1 && isPlain(one) && isPlain(one.channels) && Array.isArray(one.recording);
  if (!recordings.every(isRecording)) return [];
  return distinct(recordings.map(([number]) => Number(number))).sort((a, b) => a - b);
}

/** Whether a state is that of the library's `bank`. Only there is it known what adds up. */
const isAccount = (state: Value): boolean =>
  isPlain(state) && typeof state.balance === 'number' && [state.paid, state.received].every(Array.isArray);

const readBalance = (state: Value | undefined): number => Number(readField(state, 'balance'));

const listOpeningBalances = (run: Run): number[] =>
  listInitialStates(run).map((state, id) =>
    readBalance(state ?? run.events.find(({ node, after }) => node === id && after !== null)?.after),
  );

function describeTotal({ number, states, channels }: PlacedSnapshot<Value>, opening: number): string {
  const balances = states.map(readBalance);
  const transfers = channels.flatMap(({ messages }) => messages);
  const inTransit = sum(transfers.map((transfer) => Number(readField(transfer, 'amount') ?? 0)));
  const total = sum(balances) + inTransit;
  const verdict = total === opening ? ', all the money' : `, but the bank holds ${opening}`;
  return `Snapshot ${number} records ${balances.join(' + ')} in the accounts + ${inTransit} in the channels = ${total}${verdict}.`;
}

function describeUnfinished({ number, finishedAt }: PlacedSnapshot<Value>, names: readonly string[]): string {
  const nodes = [...finishedAt.keys()].filter((node) => finishedAt[node] === null);
  const lack = nodes.length > 1 ? 'lack' : 'lacks';
  return `Snapshot ${number} is unfinished${nodes.length > 0 ? `: ${nameNodes(nodes, names)} ${lack} a marker` : ''}.`;
}

/** The experiment `snapshot` loses a marker by a toss at its receiver. To a reader, the marker either arrives or is lost. */
function foldMarkerLosses(run: Run): Run {
  const isToss = (event?: RunEvent): boolean => event?.kind === 'toss' && event.name === MARKER_LOST;
  if (!run.events.some(isToss)) return run;
  const events: RunEvent[] = [];
  const indices = new Map<number | null, number>();
  const lost = new Set<number | undefined>();
  for (const event of run.events) {
    const place = isToss(event) ? events.findLastIndex(({ node }) => node === event.node) : events.length;
    const arrival = events[place];
    indices.set(event.index, place);
    if (arrival === undefined) events.push({ ...event, index: place });
    else if (event.face === 1) lost.add(events.splice(place, 1)[0]?.number);
    else events[place] = { ...arrival, after: event.after };
  }
  const messages = run.messages.map((one) => ({
    ...one,
    sentBy: indices.get(one.sentBy) ?? null,
    ...(lost.has(one.number)
      ? { lost: true, arrived: null, receivedBy: null }
      : { receivedBy: indices.get(one.receivedBy) ?? null }),
  }));
  const system = runSystems.get(run.events);
  if (system !== undefined) runSystems.set(events, system);
  return { ...run, events, messages };
}
