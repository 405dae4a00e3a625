import { extractMoves } from '../../engines/explore/minimize.js';
import { type Run, type RunEvent, requireRun } from '../../engines/run-record.js';
import { initialLocals } from '../../engines/state-space/initial-locals.js';
import { Replay } from '../../engines/state-space/replay.js';
import { UNSTARTED } from '../../model/local-step.js';
import { checkSystem, type System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/value.js';
import type { Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';
import { ArgumentError } from '../../util/errors.js';
import { type PlacedSnapshot, snapshotOf } from './assemble-snapshot.js';
import { type Cut, orphans } from './consistent-cut.js';

/** A run of the computation alone, in which all that was before the cut of a snapshot happens first. */
export interface Reordered {
  /** Whether it passes through the recorded state, and ends as the recorded run did. */
  readonly passes: boolean;
  /** Why it does not; null where it does. */
  readonly why: string | null;
  /** So far as it could be made. Its times are 0, 1, 2, …, one a move. */
  readonly run: Run;
  /** How many moves come before the cut: between this time and the one before, all stand as was recorded. */
  readonly at: number;
  /** The cut of this run, straight: for each node its first event from that time on. */
  readonly cut: Cut;
}

/**
 * Shows that a recorded state could have been met: takes the events of a run apart, lets those before the cut happen
 * first and those after it then, each in the order in which they happened, and replays that with the computation alone.
 * Where the snapshot is right it can be replayed, stands in between exactly as was recorded, and ends as the run did.
 *
 * Source: K. M. Chandy and L. Lamport, "Distributed snapshots" (1985), section 4, the theorem.
 *
 * @param run a run whose nodes have the role that `snapshotting` makes of the computation's
 * @param number which snapshot, from 1
 * @param computation the system without the snapshots: the same nodes, inputs and network
 * @throws ArgumentError for what is no such run or no system, or a snapshot that some node has not recorded
 * @example
 * const options = { topology: topology('ring', 3), hold: 1, passes: 9 };
 * const alone = system({ nodes: 3, role: tokenRing(options), network: { fifo: true } });
 * const watching = { topology: options.topology, initiators: [{ node: 1, at: 4 }] };
 * const role = snapshotting(tokenRing(options), watching);
 * const watched = system({ nodes: 3, role, network: { fifo: true } });
 * reordered(run(watched), 1, alone).passes   // true
 */
export function reordered(run: Run, number: number, computation: System): Reordered {
  const snapshot = snapshotOf(requireRun('reordered', run), number);
  const cut = snapshot.cut.map((place, node) => place ?? refuse(number, node));
  checkSystem('reordered', computation);
  if (computation.nodes !== run.nodes) {
    throw new ArgumentError(
      `The run of reordered has ${run.nodes} nodes, but the computation ${computation.nodes}.`,
    );
  }

  const own = run.events.filter(isOfTheComputation);
  const [before, after] = [true, false].map((wanted) =>
    extractMoves({
      ...run,
      events: own.filter(({ node, index }) => index < (cut[node] as number) === wanted),
    }),
  ) as [ReturnType<typeof extractMoves>, ReturnType<typeof extractMoves>];
  const begun = new Set(own.flatMap(({ kind, node }) => (kind === 'start' ? [node] : [])));
  const replayed = new Replay(
    computation,
    initialLocals(computation).map((local, node) => (begun.has(node) ? UNSTARTED : local)),
  );

  const why = attempt(() => {
    const [orphan] = orphans(run, cut);
    for (const [time, move] of before.entries()) replayed.make(move, time);
    if (orphan !== undefined) {
      return `node ${orphan.to} received message ${orphan.number} before the cut, but node ${orphan.from} sent it after`;
    }
    const different = differenceFrom(snapshot, replayed.run());
    if (different !== null) return different;
    for (const [i, move] of after.entries()) replayed.make(move, before.length + i);
    const ownEnd = run.end.nodes.map(({ state }) => (state as Snapshotting | null)?.own ?? null);
    return statesDiffer('at the end', ownEnd, replayed.run());
  });
  const made = replayed.run();
  const straight = Array.from({ length: made.nodes }, (_, id) => {
    const first = made.events.find(({ node, time }) => node === id && time >= before.length);
    return first?.index ?? null;
  });
  return { passes: why === null, why, run: made, at: before.length, cut: straight };
}

/** What the computation saw: neither markers nor the timers on which snapshots begin. */
const isOfTheComputation = ({ kind, name, message }: RunEvent): boolean =>
  kind === 'timer'
    ? !/^snapshot \d+$/.test(name as string)
    : kind !== 'message' || (message as { readonly type: string }).type !== 'Marker';

function attempt(replaying: () => string | null): string | null {
  try {
    return replaying();
  } catch (error) {
    if (error instanceof ArgumentError) return error.message;
    throw error;
  }
}

function differenceFrom({ states, channels }: PlacedSnapshot, made: Run): string | null {
  const different = statesDiffer('at the cut', states, made);
  if (different !== null) return different;
  const underWay = made.messages.filter(({ arrived, lost }) => arrived === null && !lost);
  const channelText = (messages: readonly Value[]) => canonicalJson(messages, 'messages');
  for (let from = 0; from < made.nodes; from++) {
    for (let to = 0; to < made.nodes; to++) {
      const held = underWay.filter((one) => one.from === from && one.to === to).map(({ message }) => message);
      const recorded = channels.find((one) => one.from === from && one.to === to)?.messages ?? [];
      if (channelText(held) === channelText(recorded)) continue;
      return `the channel from node ${from} to node ${to} holds ${channelText(held)}, but ${channelText(recorded)} was recorded`;
    }
  }
  return null;
}

function statesDiffer(when: string, wanted: readonly unknown[], made: Run): string | null {
  for (const [node, { state }] of made.end.nodes.entries()) {
    const [is, was] = [canonicalJson(state, 'a state'), canonicalJson(wanted[node], 'a state')];
    if (is !== was) return `node ${node} stands at ${is} ${when}, and not at ${was}`;
  }
  return null;
}

function refuse(number: number, node: number): never {
  throw new ArgumentError(`Snapshot ${number} is not all there: node ${node} has not recorded its state.`);
}
