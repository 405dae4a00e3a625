import type { End } from '../model/system.js';
import { addTime } from '../model/time.js';
import { exchanges, type GossipNode, gossipNode } from '../protocols/gossip.js';
import { listCorrectNodes } from './correct-nodes.js';
import { experiment, LOSS } from './define-experiment.js';
import { GOSSIP } from './specifications.js';

/** The default length of a round, in ms. */
const ROUND = 3;

/** Returns the fraction of the live nodes that have heard the rumour, or null if all are down. */
function measureReach(end: End): number | null {
  const live = listCorrectNodes(end);
  const informed = live.filter(({ state }) => (state as GossipNode | null)?.heard === true);
  return live.length === 0 ? null : informed.length / live.length;
}

/**
 * A rumour spread by gossip. The outcome `everyone` holds if all live nodes hear it, and the measure `reached` is
 * the fraction of them that do.
 *
 * If each of many nodes pushes the rumour once to f others, it either dies out early or reaches the fraction r that
 * solves r = 1 − e^(−f (1 − loss) r). The latter has the probability s that solves s = 1 − (1 − (1 − loss) s)^f, so the
 * mean of `reached` is about r s.
 *
 * By default a round lasts 3 ms. If the answer to a pull can take that long, it lasts two of the longest delays plus 1 ms.
 *
 * Source: A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987.
 *
 * @throws ArgumentError if a parameter is out of range
 * @example
 * const { measured } = sample(gossip({ nodes: 50, fanout: 3, loss: 0.2 }), { trials: 1000 });
 * measured.reached?.mean   // about 0.875
 */
export const gossip = experiment({
  name: 'gossip',
  about: 'a rumour goes from node to node, each chosen at random: does everyone hear it?',
  slide: 'none',
  specification: GOSSIP,
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 10_000, default: 50, about: 'nodes; the first has the rumour' },
    exchange: {
      kind: 'word',
      choices: exchanges,
      default: 'push',
      about: 'push: informed nodes send the rumour; pull: uninformed nodes ask for it',
    },
    fanout: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 3,
      about: 'peers that a node contacts per round',
    },
    rounds: {
      kind: 'whole',
      least: 1,
      most: 1000,
      default: 1,
      about: 'rounds for which a node pulls, and for which it pushes',
    },
    every: {
      kind: 'number',
      least: 0,
      default: ROUND,
      about: 'how long a round lasts, in ms; with pulls, the default grows with the delay',
    },
    loss: LOSS,
  },
  stretch: (longest, { exchange = 'push' }) =>
    exchange === 'push' || 2 * longest < ROUND ? {} : { every: addTime(2 * longest, 1) },
  system: ({ nodes, exchange, fanout, rounds, every, loss }, delay) => ({
    nodes,
    role: gossipNode({ exchange, fanout, rounds, every }),
    network: { loss, delay },
    outcomes: { everyone: (end: End) => measureReach(end) === 1 },
    measures: { reached: measureReach },
  }),
});
