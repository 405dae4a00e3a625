import type { End } from '../model/system.js';
import { exchanges, type GossipNode, gossip as gossiping } from '../protocols/gossip.js';
import { experiment, LOSS } from './define-experiment.js';

/**
 * A rumour that spreads by gossip: `everyone` has heard it in the end. The mean `reached` is the share of the nodes that have.
 *
 * Where each node tells it once, to f others, and there are many nodes, the rumour dies out among the first few, or reaches the
 * share r for which r = 1 − e^(−f (1 − loss) r). The latter has the probability s for which s = 1 − (1 − (1 − loss) s)^f. So
 * `reached` is about r s.
 *
 * Source: A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987.
 *
 * @throws ArgumentError, when called, for a parameter out of range
 * @example
 * const { measured } = sample(gossip({ nodes: 50, fanout: 3, loss: 0.2 }), { trials: 10_000 });
 * measured.reached?.mean   // about 0.875
 */
export const gossip = experiment({
  name: 'gossip',
  about: 'a rumour goes from node to node, each chosen at random: does everyone hear it?',
  slide: 'none',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 10_000, default: 50, about: 'nodes; the first has the rumour' },
    exchange: {
      kind: 'word',
      choices: exchanges,
      default: 'push',
      about: 'who speaks first: who has heard it, who has not, or both',
    },
    fanout: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 3,
      about: 'others that a node turns to in a round',
    },
    rounds: {
      kind: 'whole',
      least: 1,
      most: 1000,
      default: 1,
      about: 'rounds for which a node asks, and tells',
    },
    every: { kind: 'number', least: 0, default: 3, about: 'how long a round lasts, in ms' },
    loss: LOSS,
  },
  system: ({ nodes, exchange, fanout, rounds, every, loss }, delay) => {
    const heard = ({ nodes }: End) =>
      nodes.filter(({ state }) => (state as GossipNode | null)?.heard === true).length;
    return {
      nodes,
      role: gossiping({ exchange, fanout, rounds, every }),
      network: { loss, delay },
      outcomes: { everyone: (end: End) => heard(end) === nodes },
      measures: { reached: (end: End) => heard(end) / nodes },
    };
  },
});
