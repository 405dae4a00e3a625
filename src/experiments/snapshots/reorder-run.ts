import { extractMoves } from '../../engines/explore/minimize.js';
import { type Run, type RunEvent, requireRun } from '../../engines/results/run-record.js';
import { admitSystem } from '../../engines/state-space/admit-system.js';
import { initialLocals } from '../../engines/state-space/initial-local-states.js';
import { Replay } from '../../engines/state-space/replay.js';
import { UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/values/value.js';
import type { Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type PlacedSnapshot, snapshotOf } from './assemble-snapshot.js';
import { type Cut, orphans } from './consistent-cut.js';

/** A run of the bare computation, reordered so that all events before a snapshot's cut come first. */
export interface Reordered {
  /** Whether the run passes through the recorded state and ends like the original. */
  readonly passes: boolean;
  /** The reason if it does not, and otherwise null. */
  readonly why: string | null;
  /** The reordered run, as far as it could be replayed. Its moves have the times 0, 1, 2, … */
  readonly run: Run;
  /** The number of moves before the cut. The recorded state occurs just before this time. */
  readonly at: number;
  /** The vertical cut of this run: each node's first event from time `at` on. */
  readonly cut: Cut;
}

/**
 * Demonstrates that a recorded state could have occurred. Moves the events before the snapshot's cut ahead of those
 * after it, keeping their relative order, and replays them on the bare computation. For a correct snapshot the replay
 * succeeds, passes through the recorded state, and ends like the original run.
 *
 * Source: K. M. Chandy and L. Lamport, "Distributed snapshots" (1985), section 4, the theorem.
 *
 * @param run a run of the computation wrapped by `snapshotting`
 * @param number the snapshot number, from 1
 * @param computation the same system without `snapshotting`
 * @throws ArgumentError if `run` or `computation` is invalid, or some node has not recorded the snapshot
 * @example
 * const options = { topology: topology('ring', 3), hold: 1, passes: 9 };
 * const alone = system({ nodes: 3, role: tokenRing(options), network: { fifo: true } });
 * const watching = { topology: options.topology, initiators: [{ node: 1, at: 4 }] };
 * const role = snapshotting(tokenRing(options), watching);
 * const watched = system({ nodes: 3, role, network: { fifo: true } });
 * reordered(run(watched), 1, alone).passes   // true
 */
export function reordered(run: Run, number: number, computation: System): Reordered {
  const snapshot = snapshotOf(requireRun('reordered()', run), number);
  const { cut } = snapshot;
  const missing = cut.indexOf(null);
  if (missing >= 0)
    throw new ArgumentError(`Snapshot ${number} is incomplete: node ${missing} has not recorded its state.`);
  admitSystem('explore', computation, 'reordered()');
  if (computation.nodes !== run.nodes) {
    throw new ArgumentError(
      `The run passed to reordered() has ${run.nodes} nodes, but the computation has ${computation.nodes}. Pass the same system without the snapshotting() wrapper.`,
    );
  }

  const own = run.events.filter(isComputationEvent);
  const isBeforeCut = ({ node, index }: RunEvent): boolean => index < (cut[node] as number);
  const before = extractMoves({ ...run, events: own.filter(isBeforeCut) });
  const after = extractMoves({ ...run, events: own.filter((event) => !isBeforeCut(event)) });
  const begun = new Set(own.flatMap(({ kind, node }) => (kind === 'start' ? [node] : [])));
  const replayed = new Replay(
    computation,
    initialLocals(computation).map((local, node) => (begun.has(node) ? UNSTARTED : local)),
  );

  const why = catchReplayError(() => {
    const [orphan] = orphans(run, cut);
    for (const [time, move] of before.entries()) replayed.make(move, time);
    if (orphan !== undefined) {
      return `node ${orphan.to} received message ${orphan.number} before the cut, but node ${orphan.from} sent it after`;
    }
    const different = compareWithSnapshot(snapshot, replayed.run());
    if (different !== null) return different;
    for (const [i, move] of after.entries()) replayed.make(move, before.length + i);
    const ownEnd = run.end.nodes.map(({ state }) => (state as Snapshotting | null)?.own ?? null);
    return compareStates('at the end', ownEnd, replayed.run());
  });
  const replay = replayed.run();
  const vertical = Array.from({ length: replay.nodes }, (_, id) => {
    const first = replay.events.find(({ node, time }) => node === id && time >= before.length);
    return first?.index ?? null;
  });
  return { passes: why === null, why, run: replay, at: before.length, cut: vertical };
}

/** Excludes markers and the timers that start snapshots. */
const isComputationEvent = ({ kind, name, message }: RunEvent): boolean =>
  kind === 'timer'
    ? !/^snapshot \d+$/.test(name as string)
    : kind !== 'message' || (message as { readonly type: string }).type !== 'Marker';

function catchReplayError(replaying: () => string | null): string | null {
  try {
    return replaying();
  } catch (error) {
    if (error instanceof ArgumentError) return error.message;
    throw error;
  }
}

function compareWithSnapshot({ states, channels }: PlacedSnapshot, replay: Run): string | null {
  const different = compareStates('at the cut', states, replay);
  if (different !== null) return different;
  const inTransit = replay.messages.filter(({ arrived, lost }) => arrived === null && !lost);
  const channelText = (messages: readonly Value[]) => canonicalJson(messages, 'messages');
  for (let from = 0; from < replay.nodes; from++) {
    for (let to = 0; to < replay.nodes; to++) {
      const held = inTransit
        .filter((one) => one.from === from && one.to === to)
        .map(({ message }) => message);
      const recorded = channels.find((one) => one.from === from && one.to === to)?.messages ?? [];
      if (channelText(held) === channelText(recorded)) continue;
      return `the channel from node ${from} to node ${to} holds ${channelText(held)}, but ${channelText(recorded)} was recorded`;
    }
  }
  return null;
}

function compareStates(when: string, wanted: readonly unknown[], replay: Run): string | null {
  for (const [node, { state }] of replay.end.nodes.entries()) {
    const is = canonicalJson(state, 'a state');
    const was = canonicalJson(wanted[node], 'a state');
    if (is !== was) return `node ${node} has the state ${is} ${when}, instead of ${was}`;
  }
  return null;
}
