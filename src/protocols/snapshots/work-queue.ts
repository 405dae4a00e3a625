import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { checkTopology, type Topology } from '../topology.js';

/*
 * Work that is shared out: a node that gets some keeps one half and hands the other on. All is done when every node is
 * idle and no work is under way. A node that looks at the others one after the other can miss what is under way, or what
 * comes behind its back; a snapshot does not.
 */

/** A node: units of work that it has yet to do and that it has done, and how often it has handed some on. */
export interface QueueWorker {
  readonly pending: number;
  readonly done: number;
  readonly handed: number;
}

/** Work under way. */
export interface Job {
  readonly type: 'Job';
  readonly units: number;
}

export interface WorkQueueOptions {
  readonly topology: Topology;
  /** How many units there are, all at node 0 at first. */
  readonly work: number;
  /** How long a unit takes, in ms. */
  readonly each: number;
}

/**
 * Work that is shared out: whoever gets some keeps one half, rounded up, and hands the other half on, into each of its
 * channels in turn. A node is idle when nothing is pending.
 *
 * @param options `topology`: the channels; `work`: units, all at node 0 at first; `each`: how many ms a unit takes
 * @throws ArgumentError for what is no topology, or a number out of range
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
      // Where it was at work already, its timer runs.
      ...(me.pending === 0 && pending > 0 ? [setTimer('work', each)] : []),
    ] as const;
  };
  return role<QueueWorker, Job>({
    needs: { noDuplicates: 'a copy of a job is more work' },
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
