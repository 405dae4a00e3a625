import { together } from '../../model/compose-roles.js';
import type { Delay } from '../../model/network.js';
import type { End } from '../../model/system.js';
import { acceptor, leader } from '../../protocols/paxos/paxos.js';
import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import { ArgumentError } from '../../util/errors.js';
import { experiment, LOSS } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';

const LEADER = 0;

const NODES = {
  kind: 'whole',
  least: 1,
  most: 1000,
  default: 5,
  about: 'nodes, the leader included',
} as const;

/** The leader, node 0, holds Accepts from more than n/2 nodes. */
const outcomes = { success: ({ nodes }: End) => nodes[LEADER]?.decided !== undefined };

const ROUNDS = {
  kind: 'whole',
  least: 1,
  most: 1000,
  default: 3,
  about: 'rounds the leader tries, at most',
} as const;

const paxosSystem = (nodes: number, rounds: number, loss: number, delay: Delay) => {
  const leading = together({
    leader: leader(rounds, 4 * (rounds > 1 ? requireDelayBound(delay, 'paxos') : 0) + 1),
    acceptor,
  });
  return {
    nodes,
    role: (id: number) => (id === LEADER ? leading : acceptor),
    inputs: Array.from({ length: nodes }, (_, id) => `v${id}`),
    network: { loss, delay },
    outcomes,
  };
};

/** The probability that at least so many of some nodes answer: each is reached and heard with q², q = 1 − loss. */
export const replyProbability = (least: number, of: number, loss: number): number =>
  // Counted by those who do not answer: no digits are lost where that is likely.
  least > of ? 0 : binomialCdf(of - least, of, 1 - (1 - loss) ** 2);

/** The probability that enough of the others answer, of whom some are down: ⌊n/2⌋ make a majority with the leader. */
const quorumHeard = (nodes: number, loss: number, down = 0) =>
  replyProbability(Math.floor(nodes / 2), nodes - 1 - down, loss);

/**
 * One round of Paxos, led by node 0, which is an acceptor too; what it sends itself is never lost (slide
 * "Paxos Algorithm"). Success is S², with q = 1 − loss and S = P(Binomial(n − 1, q²) ≥ ⌊n/2⌋): once to
 * collect, once to be accepted.
 *
 * @throws ArgumentError, when called, for nodes outside 1 to 1000 or a loss outside 0 to 1
 * @example
 * sample(paxosRound({ nodes: 5, loss: 0.2 }), { trials: 100_000, seed: 7 }).success.rate   // about 0.746
 * paxosRound({ nodes: 5, loss: 0.2 }).exact.success                                        // 0.746…
 */
export const paxosRound = experiment({
  name: 'paxos-round',
  about: 'one round of Paxos, led by one of the nodes: does it succeed?',
  slide: 'Paxos Algorithm',
  parameters: { nodes: NODES, loss: LOSS },
  system: ({ nodes, loss }, delay) => paxosSystem(nodes, 1, loss, delay),
  exact: ({ nodes, loss }) => ({ success: quorumHeard(nodes, loss) ** 2 }),
});

/**
 * Paxos in several rounds: the leader starts a new, higher one when one fails (slide "Paxos Algorithm").
 * Success is 1 − (1 − S²)^r, with the S of `paxosRound`.
 *
 * @throws ArgumentError, when called, for a parameter out of range, or a delay without a bound
 * @example
 * const once = paxos({ nodes: 5, rounds: 1, loss: 0.2 }).exact.success ?? 0;
 * const twice = paxos({ nodes: 5, rounds: 2, loss: 0.2 }).exact.success ?? 0;
 * Math.abs(twice - (1 - (1 - once) ** 2)) < 1e-12   // true
 */
export const paxos = experiment({
  name: 'paxos',
  about: 'Paxos in several rounds: the leader starts a new one when one fails',
  slide: 'Paxos Algorithm',
  parameters: {
    nodes: NODES,
    rounds: ROUNDS,
    loss: LOSS,
  },
  system: ({ nodes, rounds, loss }, delay) => paxosSystem(nodes, rounds, loss, delay),
  exact: ({ nodes, rounds, loss }) => ({ success: 1 - (1 - quorumHeard(nodes, loss) ** 2) ** rounds }),
});

/**
 * Paxos in several rounds, while some of the nodes are down from the start, and their leader is not (slide "Paxos Algorithm
 * (Lamport)": it tolerates failures of fewer than half of the nodes). Success is 1 − (1 − S²)^r, where ⌊n/2⌋ of the n − 1 − c
 * others that are up must answer: S = P(Binomial(n − 1 − c, q²) ≥ ⌊n/2⌋). So it is 0 from c = n/2 on.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more crashed than there are others, or a delay without a
 *   bound
 * @example
 * const success = (crashed: number) => paxosCrash({ nodes: 5, crashed, loss: 0 }).exact.success;
 * [0, 1, 2, 3, 4].map(success)   // [1, 1, 1, 0, 0]
 */
export const paxosCrash = experiment({
  name: 'paxos-crash',
  about: 'Paxos while some nodes are down: how many may be?',
  slide: 'Paxos Algorithm (Lamport)',
  parameters: {
    nodes: NODES,
    crashed: {
      kind: 'whole',
      least: 0,
      most: 999,
      default: 1,
      about: 'of the others than the leader, how many are down from the start; at most all',
    },
    rounds: ROUNDS,
    loss: LOSS,
  },
  system: ({ nodes, crashed, rounds, loss }, delay) => {
    if (crashed >= nodes) {
      throw new ArgumentError(
        `crashed of paxos-crash must be at most ${nodes - 1}, as of ${nodes} nodes one leads, but is ${crashed}.`,
      );
    }
    const crash = Array.from({ length: crashed }, (_, i) => ({ node: nodes - 1 - i, at: 0 }));
    return { ...paxosSystem(nodes, rounds, loss, delay), faults: { crash } };
  },
  exact: ({ nodes, crashed, rounds, loss }) => ({
    success: crashed >= nodes ? 0 : 1 - (1 - quorumHeard(nodes, loss, crashed) ** 2) ** rounds,
  }),
});
