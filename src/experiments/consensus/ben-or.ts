import { decisionsIn } from '../../engines/state-space/properties.js';
import { role } from '../../model/role.js';
import type { End } from '../../model/system.js';
import { benOrNode } from '../../protocols/consensus/ben-or.js';
import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { experiment } from '../define-experiment.js';
import { checkCrashed } from '../parameter-checks.js';

/** The most crashes that Ben-Or's protocol tolerates: fewer than half of the nodes. */
const mostTolerated = (nodes: number): number => Math.ceil(nodes / 2) - 1;

/**
 * How many rounds Ben-Or's protocol takes on average, where `crashed` nodes are down from the beginning, the others reckon
 * with just as many, and begin with random bits.
 *
 * Then all that are up, m = nodes − crashed, wait for each other, and see the same. A round ends it where more than half of
 * all nodes have the same bit; else all toss again. So each round does with the same probability,
 * p = 2 P(Binomial(m, ½) > nodes / 2), and the mean is 1 / p.
 *
 * @throws ArgumentError unless fewer than half of the nodes are down
 * @example
 * benOrRounds({ nodes: 3, crashed: 0 })   // 1
 * benOrRounds({ nodes: 3, crashed: 1 })   // 2
 * benOrRounds({ nodes: 9, crashed: 4 })   // 16
 */
export function benOrRounds(options: { readonly nodes: number; readonly crashed: number }): number {
  checkOptionNames('benOrRounds', options, ['nodes', 'crashed']);
  const nodes = checkInteger('nodes of benOrRounds', options.nodes, 1);
  const crashed = checkInteger('crashed of benOrRounds', options.crashed, 0, mostTolerated(nodes));
  // More than half have a 1 as often as so few have one.
  return 1 / (2 * binomialCdf(nodes - crashed - (Math.floor(nodes / 2) + 1), nodes - crashed, 0.5));
}

const down = role<Record<string, never>, never>({ start: () => ({}) });

/** A run is cut off after 100,000 messages. On average it may take so many, that it practically never happens. */
const MOST_MESSAGES = 6000;

/** How many messages the nodes that are up send to each other in a round. */
const messagesOfRound = (up: number): number => 2 * up * (up - 1);

/**
 * Ben-Or's randomised consensus (slide "Consensus in Asynchronous Systems"). All nodes begin with random bits. Of n nodes the
 * first k are down from the beginning, and the others reckon with that. They have always `agreed`. They have `terminated`
 * with probability 1 where fewer than half are down; else those that are up wait for ever. `benOrRounds` has the mean number
 * of rounds.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more nodes down than there are, or so many that it takes
 *   too many rounds to be run
 * @example
 * sample(benOr({ nodes: 5, crashed: 2 })).agreed.rate              // 1
 * benOr({ nodes: 5, crashed: 3 }).exact                            // { agreed: 1, terminated: 0 }
 */
export const benOr = experiment({
  name: 'ben-or',
  about: 'consensus on a bit with tossed coins, while nodes are down: do the others agree, and when?',
  slide: 'Consensus in Asynchronous Systems',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 50, default: 5, about: 'nodes, each with a random bit' },
    crashed: {
      kind: 'whole',
      least: 0,
      most: 50,
      default: 1,
      about: 'nodes that are down from the beginning: 0, 1, …; at most all',
    },
  },
  system: ({ nodes, crashed }, delay) => {
    checkCrashed('ben-or', crashed, nodes);
    checkLength(nodes, crashed);
    // Those that are up wait for each other, so none is ever two rounds ahead.
    const member = benOrNode({ tolerates: Math.min(crashed, mostTolerated(nodes)), recurring: true });
    return {
      nodes,
      // `explore` knows nothing of a system's crashes: so nodes that are down have nothing to say, either.
      role: (id) => (id < crashed ? down : member),
      network: { delay },
      faults: { crash: Array.from({ length: crashed }, (_, node) => ({ node, at: 0 })) },
      outcomes: {
        agreed: (end: End) => decisionsIn(end).length < 2,
        terminated: ({ nodes: ends }: End) =>
          ends.slice(crashed).every(({ decided }) => decided !== undefined),
      },
    };
  },
  exact: ({ nodes, crashed }) => ({
    agreed: 1,
    terminated: Number(crashed <= mostTolerated(nodes) || crashed === nodes),
  }),
  // A node sends two broadcasts in each round until it decides, and two more then. Where none decides there is no mean.
  means: ({ nodes, crashed }, { trials, traffic }): { readonly [name: string]: number } =>
    crashed > mostTolerated(nodes)
      ? {}
      : { rounds: traffic.sent / (2 * (nodes - 1) * (nodes - crashed) * trials) - 1 },
});

/** @throws ArgumentError where runs take so long that they would be cut off */
function checkLength(nodes: number, crashed: number): void {
  if (crashed > mostTolerated(nodes)) return;
  const rounds = benOrRounds({ nodes, crashed });
  if (rounds * messagesOfRound(nodes - crashed) <= MOST_MESSAGES) return;
  throw new ArgumentError(
    `ben-or with ${nodes} nodes, ${crashed} of them crashed, takes ${Math.round(rounds).toLocaleString('en')} rounds on ` +
      'average, too many to be run; take fewer nodes, or fewer that crash.',
  );
}
