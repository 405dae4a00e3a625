import { phaseKingNode } from '../../protocols/byzantine/phase-king.js';
import { ArgumentError } from '../../util/errors.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';
import { chooseTraitorIds, loyaltyParameter, STRATEGY, TRAITORS } from './assign-traitors.js';
import { createVotingOptions } from './voting-system.js';

const NAME = 'phase-king';

/**
 * The simple phase king among nodes that each have a random bit (slide "Byzantine Failures"), made for `depth` traitors: it has
 * one phase more. The traitors are the first king, node 0, if it is one, and for the rest the nodes with the highest numbers.
 * `agreement`: all loyal nodes decide the same. `validity`: if all loyal nodes have the same bit, they decide it. With at most m
 * traitors among more than 4m nodes, m the depth, both hold for certain.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more traitors than nodes, a depth that leaves a phase without a
 *   king, or the worst strategy where there are too many to search, with their number
 * @example
 * phaseKing({ nodes: 5, traitors: 1, king: 'traitor', strategy: 'split' }).exact   // { agreement: 1, validity: 1, both: 1 }
 * sample(phaseKing({ nodes: 5, king: 'traitor' })).both.rate                       // 1
 */
export const phaseKing = experiment({
  name: NAME,
  about: 'consensus on a bit by majorities and, where they are small, a king: do the loyal nodes agree?',
  slide: 'Byzantine Failures',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 100, default: 5, about: 'nodes, the traitors included' },
    traitors: {
      ...TRAITORS,
      about: 'traitors: the first king, if it is one, and the nodes with the highest numbers',
    },
    depth: {
      kind: 'whole',
      least: 0,
      most: 29,
      default: 1,
      about: 'how many traitors it is made for: there is one phase more',
    },
    king: loyaltyParameter('whether the first king, node 0, is loyal'),
    strategy: STRATEGY,
  },
  system: ({ nodes, traitors, depth, king, strategy }, delay) => {
    if (depth >= nodes) {
      throw new ArgumentError(
        `depth of ${NAME} must be at most ${nodes - 1} with ${nodes} nodes, but is ${depth}: each of its ${depth + 1} phases has a king of its own.`,
      );
    }
    return createVotingOptions(NAME, phaseKingNode(depth, requireDelayBound(delay, NAME) + 1), {
      nodes,
      traitors: chooseTraitorIds(NAME, nodes, traitors, king, 'first king'),
      strategy,
      delay,
    });
  },
  exact: ({ nodes, traitors, depth }) =>
    traitors <= depth && nodes > 4 * depth ? { agreement: 1, validity: 1, both: 1 } : {},
  means: (_, { trials, traffic }) => ({ messages: traffic.sent / trials }),
});
