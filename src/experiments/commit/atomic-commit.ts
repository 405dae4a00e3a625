import { decisionsIn } from '../../engines/state-space/properties.js';
import { type Delay, longestDelay } from '../../model/network.js';
import type { AnyRole } from '../../model/role.js';
import type { End } from '../../model/system.js';
import { commitByPaxos } from '../../protocols/commit/commit-by-paxos.js';
import { COORDINATOR, coordinator, participant } from '../../protocols/commit/two-phase-commit.js';
import { experiment } from '../define-experiment.js';

const protocols = ['two-phase', 'paxos'] as const;

const outcomes = {
  /** No two nodes do different things. */
  atomic: (end: End) => decisionsIn(end).length < 2,
  /** A node that is up never comes to know what to do. */
  blocked: ({ nodes }: End) => nodes.some(({ crashed, decided }) => !crashed && decided === undefined),
};

/** Longer than the six messages that come one after the other from a yes to the decision of a commit by Paxos. */
const timeoutFor = (longest: number) => 6 * longest + 1;

/** Each node's role. */
function rolesOf(protocol: (typeof protocols)[number], delay: Delay): (id: number) => AnyRole {
  const longest = longestDelay(delay);
  const bounded = longest < Infinity;
  if (protocol === 'paxos') {
    // Where delays have no bound it is a guess: when all decide depends on it, but not whether they do.
    const node = commitByPaxos({ timeout: timeoutFor(bounded ? longest : 10) });
    return () => node;
  }
  // Where delays have no bound nobody ever knows that nothing will come: then each waits for ever.
  const options = bounded ? { timeout: timeoutFor(longest) } : {};
  const [asks, votes] = [coordinator(options), participant(options)];
  return (id) => (id === COORDINATOR ? asks : votes);
}

/**
 * A transaction of which all participants can commit their part, and a coordinator that may crash between the two
 * phases, when one vote is missing yet (slide "Consensus Problem": whether to commit a transaction in a distributed
 * database). By two-phase commit all are then `blocked`, with the probability `crash`. By Paxos nobody ever is, as two
 * participants or more are a majority without the coordinator. Both are always `atomic`. (To `explore` the latter takes a
 * limit: its rounds have no end.)
 *
 * @throws ArgumentError, when called, for participants outside 2 to 50, a crash outside 0 to 1 or an unknown protocol
 * @example
 * commit({ crash: 0.1 }).exact                                                                   // { atomic: 1, blocked: 0.1 }
 * sample(commit({ crash: 0.1, protocol: 'paxos' })).blocked.rate                                 // 0
 * solve(commit({ participants: 5 }), { unknowns: ['crash'] }).outcomes.blocked.coefficients      // ['0', '1']
 */
export const commit = experiment({
  name: 'commit',
  about: 'all can commit a transaction, but their coordinator may crash: does anybody wait for ever?',
  slide: 'Consensus Problem',
  parameters: {
    participants: { kind: 'whole', least: 2, most: 50, default: 3, about: 'nodes besides the coordinator' },
    crash: {
      kind: 'probability',
      default: 0.1,
      about: 'probability that the coordinator crashes between the phases',
    },
    protocol: {
      kind: 'word',
      choices: protocols,
      default: 'two-phase',
      about: 'who decides: the coordinator, or a majority',
    },
  },
  system: ({ participants, crash, protocol }, delay) => ({
    nodes: participants + 1,
    role: rolesOf(protocol, delay),
    network: { delay },
    // Its start is its first event; then come the votes.
    faults: { crash: [{ node: COORDINATOR, afterEvents: participants, chance: crash }] },
    outcomes,
    // In Paxos the rounds tell one node from another.
    symmetry: protocol === 'paxos' ? [] : [Array.from({ length: participants }, (_, i) => i + 1)],
  }),
  exact: ({ crash, protocol }) => ({ atomic: 1, blocked: protocol === 'paxos' ? 0 : crash }),
});
