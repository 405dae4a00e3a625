import type { Run } from '../../../src/engines/simulate/run.js';
import { send, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import {
  type Recording,
  type Snapshotting,
  snapshotting,
} from '../../../src/protocols/snapshots/chandy-lamport.js';
import type { topology } from '../../../src/protocols/topology.js';

export const isMarker = ({ message }: { message?: unknown }) =>
  (message as { type?: string })?.type === 'Marker';

/** Returns a node's final recording of a snapshot. */
export const recordingOf = (one: Run, node: number, snapshot = 1): Recording | undefined =>
  (one.end.nodes[node]?.state as Snapshotting | undefined)?.snapshots[snapshot];

/** Nodes that send on all their channels three times, 1 ms apart, and count what they send and receive. */
const talkers = (of: ReturnType<typeof topology>) =>
  role<{ said: number; heard: number }, { type: 'Talk' }>({
    start: () => [{ said: 0, heard: 0 }, setTimer('talk', 1)],
    timer: {
      talk: (me, { id }) => [
        { ...me, said: me.said + 1 },
        ...(of.out[id] as number[]).map((to) => send(to, { type: 'Talk' as const })),
        ...(me.said < 2 ? [setTimer('talk', 1)] : []),
      ],
    },
    on: { Talk: (me) => ({ ...me, heard: me.heard + 1 }) },
  });

export const createSystem = (of: ReturnType<typeof topology>, initiators: { node: number; at: number }[]) =>
  system({
    nodes: of.out.length,
    role: snapshotting(talkers(of), { topology: of, initiators }),
    network: { fifo: true },
  });
