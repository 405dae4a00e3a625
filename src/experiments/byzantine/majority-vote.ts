import { majorityVoter } from '../../protocols/byzantine/majority-vote.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';
import { chooseTraitorIds, STRATEGY, TRAITORS } from './assign-traitors.js';
import { createVotingOptions } from './voting-system.js';

const NAME = 'majority-vote';

/**
 * A majority vote among nodes that each have a random bit, some of them traitors (slide "Byzantine Failures"). `agreement`: all
 * loyal nodes decide the same. `validity`: if all loyal nodes have the same bit, they decide it.
 *
 * With k `silent` traitors, nodes that have crashed, there is always `agreement`; and `validity` with 2k + 1 nodes or more. With
 * n ≤ 2k the n − k others are not more than half of the system, and fail to impose a 1: validity is 1 − 2^−(n − k). No number of
 * nodes helps against one traitor that says different things to different nodes.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more traitors than nodes, or the worst strategy where there are
 *   too many to search, with their number
 * @example
 * majorityVote({ nodes: 5, traitors: 2, strategy: 'silent' }).exact            // { agreement: 1, validity: 1, both: 1 }
 * majorityVote({ nodes: 4, traitors: 2, strategy: 'silent' }).exact            // { agreement: 1, validity: 0.75, both: 0.75 }
 * sample(majorityVote({ nodes: 5, strategy: 'split' })).agreement.rate < 0.9   // true
 */
export const majorityVote = experiment({
  name: NAME,
  about:
    'every node says its bit, and what more than half of the system say is decided: do the loyal ones agree?',
  slide: 'Byzantine Failures',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 100, default: 3, about: 'nodes, the traitors included' },
    traitors: TRAITORS,
    strategy: STRATEGY,
  },
  system: ({ nodes, traitors, strategy }, delay) =>
    createVotingOptions(NAME, majorityVoter(requireDelayBound(delay, NAME) + 1), {
      nodes,
      traitors: chooseTraitorIds(NAME, nodes, traitors),
      strategy,
      delay,
    }),
  exact: ({ nodes, traitors, strategy }) => {
    if (traitors > 0 && strategy !== 'silent') return {};
    const validity = nodes > 2 * traitors || nodes === traitors ? 1 : 1 - 2 ** (traitors - nodes);
    return { agreement: 1, validity, both: validity };
  },
  means: (_, { trials, traffic }) => ({ messages: traffic.sent / trials }),
});
