import { perhaps } from '../../model/random-traitor.js';
import type { End } from '../../model/system.js';
import { majorityVoter } from '../../protocols/byzantine/majority-vote.js';
import { oralGeneral } from '../../protocols/byzantine/oral-messages.js';
import { phaseKingNode } from '../../protocols/byzantine/phase-king.js';
import { COMMANDER } from '../../protocols/byzantine/relay-paths.js';
import { binomialCdf } from '../../stats/stdlib/binomial-cdf.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';
import { agreementOutcomes, consistencyOutcomes } from './interactive-consistency.js';
import { checkOrders } from './oral-messages.js';
import { withRandomBit } from './random-input.js';
import { createTraitor } from './traitor-strategies.js';

const NAME = 'traitor-probability';

const protocols = ['oral-messages', 'phase-king', 'majority-vote'] as const;
type Protocol = (typeof protocols)[number];

/** How many traitors a protocol stands for certain, among so many nodes. */
function threshold(protocol: Protocol, nodes: number): number {
  switch (protocol) {
    case 'oral-messages':
      return Math.floor((nodes - 1) / 3);
    case 'phase-king':
      return Math.floor((nodes - 1) / 4);
    case 'majority-vote':
      return 0;
  }
}

/** Where each node flips for whether it is a traitor, that is not in the system's faults, but in the node's state. */
const asFlipped = ({ nodes }: End): End => ({
  nodes: nodes.map((node) => {
    // Before it has flipped it is neither.
    const flipped = node.state as { traitor: boolean; state: unknown } | null;
    return flipped === null ? node : { ...node, state: flipped.state, byzantine: flipped.traitor };
  }),
});
const traitorsIn = (end: End) => asFlipped(end).nodes.filter(({ byzantine }) => byzantine).length;

/**
 * Each node is a traitor with some probability, by itself (slide "Byzantine Failures"). `within-threshold`: there are no more of them
 * than the protocol stands for certain: of n nodes, (n − 1)/3 with oral messages, (n − 1)/4 with the phase king, rounded down, and
 * none with a majority vote. That is a binomial probability. `both`: `ic1` and `ic2` of `oralMessages`, or `agreement` and `validity`
 * of `phaseKing` and `majorityVote`; traitors tell the truth to nodes with an even number, and the opposite to the others.
 *
 * @throws ArgumentError, when called, for a parameter out of range, or more than 15 nodes with oral messages, which would be too many
 * @example
 * traitorProbability({ nodes: 4, probability: 0.1 }).exact['within-threshold']   // 0.9477
 * const four = sample(traitorProbability({ nodes: 4, probability: 0.1 }));
 * four.both.rate > four['within-threshold'].rate                                 // true: not every traitor does harm
 */
export const traitorProbability = experiment({
  name: NAME,
  about: 'each node is a traitor with some probability: are there few enough, and do the loyal ones agree?',
  slide: 'Byzantine Failures',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 30, default: 4, about: 'nodes, whatever they are' },
    probability: { kind: 'probability', default: 0.1, about: 'probability that a node is a traitor' },
    protocol: { kind: 'word', choices: protocols, default: 'oral-messages', about: 'how they are to agree' },
  },
  system: ({ nodes, probability, protocol }, delay) => {
    const round = requireDelayBound(delay, NAME) + 1;
    const made = threshold(protocol, nodes);
    if (protocol === 'oral-messages') checkOrders(nodes, made);
    const given = {
      'oral-messages': () => oralGeneral(made, round),
      'phase-king': () => phaseKingNode(made, round),
      'majority-vote': () => majorityVoter(round),
    }[protocol]();
    const isGeneral = protocol === 'oral-messages';
    const { both } = isGeneral ? consistencyOutcomes : agreementOutcomes;
    return {
      nodes,
      role: (id: number) => {
        const loyal = isGeneral && id !== COMMANDER ? given : withRandomBit(given);
        return perhaps(probability, createTraitor('equivocate', loyal, nodes, []), loyal);
      },
      inputs: Array.from({ length: nodes }, () => 0),
      network: { delay },
      outcomes: {
        'within-threshold': (end: End) =>
          end.nodes.every(({ state }) => state !== null) && traitorsIn(end) <= made,
        both: (end: End) => both(asFlipped(end)),
      },
    };
  },
  exact: ({ nodes, probability, protocol }) => ({
    'within-threshold': binomialCdf(threshold(protocol, nodes), nodes, probability),
  }),
});
