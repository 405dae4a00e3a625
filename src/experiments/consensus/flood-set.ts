import { decisionsIn } from '../../engines/state-space/properties.js';
import { longestDelay } from '../../model/network.js';
import { stopping } from '../../model/stop-after-sends.js';
import type { End } from '../../model/system.js';
import { floodSetNode } from '../../protocols/consensus/flood-set.js';
import { experiment } from '../define-experiment.js';
import { slowerThan } from '../failure-detector.js';
import { checkCrashed } from '../parameter-checks.js';

/**
 * FloodSet, with nodes that crash (slide "Consensus in Asynchronous Systems"). Node 0 has the value 0, and all others 1. Of n
 * nodes the first k, 0 to k − 1, crash, each at a random moment: once it has got out so many messages, from none to all, also
 * in the middle of a broadcast. Those that do not crash have `agreed` where they decide one value.
 *
 * As long as messages take less than a `step`, that is certain with more than k rounds. With one round and k > 0 it is
 * 1 − (n − 1 − k) / n: node 0 reaches some of the k-th to last node, but not all. Where delays have no bound, one round and
 * no crash give P(delay ≤ step)^(n − 1). The rest is for `solve`, or `sample`.
 *
 * @throws ArgumentError, when called, for a parameter out of range, or more nodes crashed than there are
 * @example
 * floodSet({ nodes: 4, rounds: 1, crashed: 1 }).exact.agreed                                // 0.5
 * solve(floodSet({ nodes: 4, rounds: 2, crashed: 2 })).outcomes.agreed.at(0).value < 1      // true
 * solve(floodSet({ nodes: 4, rounds: 3, crashed: 2 })).outcomes.agreed.at(0).value          // 1
 */
export const floodSet = experiment({
  name: 'floodset',
  about: 'FloodSet, a consensus in steps, while nodes crash: do the others agree?',
  slide: 'Consensus in Asynchronous Systems',
  parameters: {
    nodes: {
      kind: 'whole',
      least: 1,
      most: 100,
      default: 4,
      about: 'nodes; the first has the value 0, all others 1',
    },
    rounds: { kind: 'whole', least: 1, most: 100, default: 2, about: 'rounds, after which everyone decides' },
    crashed: {
      kind: 'whole',
      least: 0,
      most: 100,
      default: 1,
      about: 'nodes that crash at random moments, also in the middle of a broadcast: 0, 1, …; at most all',
    },
    step: { kind: 'number', least: 0, default: 2, about: 'how long a round lasts, in ms' },
    delay: { kind: 'delay', default: 'constant:1', about: 'how long a message takes' },
  },
  system: ({ nodes, rounds, crashed, step }, delay) => {
    checkCrashed('floodset', crashed, nodes);
    const flooding = floodSetNode({ rounds, step });
    const crashing = stopping(flooding, { within: rounds * (nodes - 1) });
    return {
      nodes,
      role: (id) => (id < crashed ? crashing : flooding),
      inputs: Array.from({ length: nodes }, (_, id) => Math.min(id, 1)),
      network: { delay },
      // One that stops does so before it decides.
      outcomes: { agreed: (end: End) => decisionsIn(end).length < 2 },
    };
  },
  exact: ({ nodes, rounds, crashed, step }, delay) => {
    if (nodes - crashed < 2) return { agreed: 1 };
    const inSteps = longestDelay(delay) < step;
    if (inSteps && rounds > crashed) return { agreed: 1 };
    if (inSteps && rounds === 1) return { agreed: 1 - (nodes - 1 - crashed) / nodes };
    if (rounds === 1 && crashed === 0) return { agreed: (1 - slowerThan(delay, step)) ** (nodes - 1) };
    return {};
  },
});
