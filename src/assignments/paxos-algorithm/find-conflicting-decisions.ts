import { type Run, run } from '../../engines/simulate/run.js';
import { toEveryone } from '../../model/actions.js';
import { together } from '../../model/compose-roles.js';
import { uniform } from '../../model/network.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { Collect, leader, startOfRound } from '../../protocols/paxos/paxos.js';

export const NODE_NAMES = ['Leader 1', 'Leader 2', 'Acceptor'];

const MAX_TRIALS = 2000;

/**
 * Samples runs of three acceptors, two of which also lead rounds 1 and 2, and returns one that decides two values, or
 * null. Delays of 1 to 20 ms make some messages of the older round arrive late.
 */
export function findConflictingDecisions(acceptor: AnyRole): Run | null {
  const leading = (round: number): AnyRole => {
    const once: AnyRole = leader(1, 100);
    return together({
      leader: { ...once, start: (self) => [startOfRound(round), ...toEveryone(self, Collect(round))] },
      acceptor,
    });
  };
  const three = system({
    nodes: 3,
    role: (id) => (id < 2 ? leading(id + 1) : acceptor),
    inputs: ['tea', 'coffee', null],
    network: { delay: uniform(1, 20) },
    outcomes: {
      two: ({ nodes: [first, second] }) =>
        first?.decided !== undefined && second?.decided !== undefined && first.decided !== second.decided,
    },
  });
  for (let trial = 0; trial < MAX_TRIALS; trial++) {
    const one = run(three, { trial });
    if (one.outcomes.two) return one;
  }
  return null;
}
