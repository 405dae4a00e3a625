import { setTimer, toEveryone, toss } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import type { Value } from '../../model/values/value.js';
import { checkInteger, checkNumber, checkOptionNames } from '../../util/arguments/argument-checks.js';
import { Collect, type Leader, leader, type PaxosMessage, startOfRound } from './paxos.js';

export interface TimedLeaderOptions {
  /** The number of leaders, with ids 0 to leaders − 1. */
  readonly leaders: number;
  /** The time before a leader starts its next round, in ms. Must exceed four message delays. */
  readonly wait: number;
  /** The maximum random extra wait in ms, drawn from eleven equally spaced values. Default 0. */
  readonly spread?: number;
}

/** Steps 3 and 5 are shared with the single leader. */
const { on } = leader(1, 0);

const FACES = 11;

/**
 * Creates a Paxos leader that ignores other leaders and starts a new round on a timer until its value is decided. Each
 * leader has its own round numbers: with two leaders, node 0 uses 1, 3, 5, … and node 1 uses 2, 4, 6, … Their first
 * rounds are spread evenly over the first `wait`. The node must also be an acceptor: see `together`.
 *
 * @throws ArgumentError for an unknown option, or a number out of range
 * @example
 * const leading = together({ leader: timedLeader({ leaders: 3, wait: 4.5 }), acceptor });
 * const { end } = run(system({ nodes: 3, role: leading, inputs: ['tea', 'coffee', 'water'] }), { until: 100 });
 * end.nodes.map(({ decided }) => decided)   // [undefined, undefined, undefined]: they overtake each other
 */
export function timedLeader(options: TimedLeaderOptions): Role<Leader, PaxosMessage, Value> {
  checkOptionNames('timedLeader', options, ['leaders', 'wait', 'spread']);
  const leaders = checkInteger('leaders of timedLeader', options.leaders, 1);
  const wait = checkNumber('wait of timedLeader', options.wait, 0);
  const spread = checkNumber('spread of timedLeader', options.spread ?? 0, 0);
  return role<Leader, PaxosMessage, Value>({
    start: ({ id }) => [startOfRound(id + 1 - leaders), setTimer('next round', (id * wait) / leaders)],
    timer: {
      'next round': (me, self) => {
        if (me.phase === 'done') return me;
        const round = me.round + leaders;
        const waits = spread > 0 ? toss('wait', FACES) : setTimer('next round', wait);
        return [startOfRound(round), ...toEveryone(self, Collect(round)), waits];
      },
    },
    toss: {
      wait: (me, face) => [me, setTimer('next round', wait + (spread * face) / (FACES - 1))],
    },
    ...(on === undefined ? {} : { on }),
  });
}
