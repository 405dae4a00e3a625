import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { checkTopology, type Topology } from '../topology.js';

/*
 * A sample computation for snapshots: a node that receives work keeps half and forwards the rest. The computation has
 * terminated when all nodes are idle and no work is in transit. Polling the nodes one by one can miss work in transit
 * or work that arrives after a poll; a snapshot cannot.
 */

/** The state of a worker: its pending and completed units of work, and the number of jobs it has forwarded. */
export interface QueueWorker {
  readonly pending: number;
  readonly done: number;
  readonly handed: number;
}

/** Work in transit. */
export interface Job {
  readonly type: 'Job';
  readonly units: number;
}

export interface WorkQueueOptions {
  readonly topology: Topology;
  /** The total number of units, all initially at node 0. */
  readonly work: number;
  /** How long a unit takes, in ms. */
  readonly each: number;
}

/**
 * Creates the role of a worker that keeps half of each job, rounded up, and forwards the rest on its outgoing channels
 * in rotation. A worker is idle when nothing is pending.
 *
 * @param options `topology`: the channels; `work`: the number of units, all initially at node 0; `each`: the time per
 *   unit, in ms
 * @throws ArgumentError if the topology is invalid or a number is out of range
 * @example
 * const queue = workQueue({ topology: topology('ring', 3), work: 9, each: 1 });
 * const { end } = run(system({ nodes: 3, role: queue }));
 * end.nodes.map(({ state }) => (state as QueueWorker).done)      // [6, 2, 1]
 * end.nodes.map(({ state }) => (state as QueueWorker).pending)   // [0, 0, 0]
 */
export function workQueue(options: WorkQueueOptions): Role<QueueWorker, Job> {
  checkOptionNames('workQueue', options, ['topology', 'work', 'each']);
  const { out } = checkTopology('workQueue', options.topology);
  const work = checkInteger('work of workQueue', options.work, 0);
  const each = checkNumber('each of workQueue', options.each, 0);

  const take = (me: QueueWorker, units: number, id: number) => {
    const targets = out[id] as readonly number[];
    const rest = targets.length === 0 ? 0 : Math.floor(units / 2);
    const to = targets[me.handed % targets.length] as number;
    const pending = me.pending + units - rest;
    return [
      { ...me, pending, handed: me.handed + (rest > 0 ? 1 : 0) },
      ...(rest > 0 ? [send<Job>(to, { type: 'Job', units: rest })] : []),
      // If it was already busy, its timer is running.
      ...(me.pending === 0 && pending > 0 ? [setTimer('work', each)] : []),
    ] as const;
  };
  return role<QueueWorker, Job>({
    needs: { noDuplicates: 'a duplicated job would add work' },
    start: ({ id }) => take({ pending: 0, done: 0, handed: 0 }, id === 0 ? work : 0, id),
    on: { Job: (me, { units }, _, { id }) => take(me, units, id) },
    timer: {
      work: (me) => [
        { ...me, pending: me.pending - 1, done: me.done + 1 },
        ...(me.pending > 1 ? [setTimer('work', each)] : []),
      ],
    },
  });
}
