import { majorityVoter } from '../../protocols/byzantine/majority-vote.js';
import { experiment, OPTIONAL_LOSS, unprovenUnderLoss } from '../define-experiment.js';
import { requireDelayBound } from '../parameter-checks.js';
import { MAJORITY_VOTE } from '../specifications.js';
import {
  chooseTraitorIds,
  createByzantineOptions,
  meanMessages,
  STRATEGY,
  TRAITORS,
} from './assign-traitors.js';
import { agreementOutcomes } from './interactive-consistency.js';
import { divideVotes } from './traitor-strategies.js';

const NAME = 'majority-vote';

/**
 * A majority vote on random bits, with traitors (slide "Byzantine Failures"). `agreement`: all loyal nodes decide the
 * same. `validity`: if all loyal nodes have the same bit, they decide it.
 *
 * With k `silent` (crashed) traitors and no `loss`, `agreement` always holds, and `validity` holds with at least 2k + 1 nodes. With n
 * ≤ 2k, the n − k loyal nodes are not a majority and cannot decide 1, so validity has probability 1 − 2^−(n − k). No
 * number of nodes tolerates a traitor that sends different bits to different nodes. All nodes have the same role, so `strategy:
 * 'targeted'` is the worst case without loss, at every position.
 *
 * @throws ArgumentError if a parameter is out of range, `traitors` exceeds `nodes`, or the search for the `worst`
 *   strategy is too large or has `loss`
 * @example
 * majorityVote({ nodes: 5, traitors: 2, strategy: 'silent' }).exact            // { agreement: 1, validity: 1, both: 1 }
 * majorityVote({ nodes: 4, traitors: 2, strategy: 'silent' }).exact            // { agreement: 1, validity: 0.75, both: 0.75 }
 * sample(majorityVote({ nodes: 5, strategy: 'split' })).agreement.rate < 0.9   // true
 */
export const majorityVote = experiment({
  name: NAME,
  about: 'every node broadcasts its bit and decides the majority: do the loyal nodes agree?',
  slide: 'Byzantine Failures',
  specification: MAJORITY_VOTE,
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 100, default: 3, about: 'nodes, the traitors included' },
    traitors: TRAITORS,
    strategy: STRATEGY,
    loss: OPTIONAL_LOSS,
  },
  system: ({ nodes, traitors, strategy, loss }, delay) =>
    createByzantineOptions({
      name: NAME,
      nodes,
      role: majorityVoter(requireDelayBound(delay, NAME) + 1),
      randomInput: 'all',
      network: { loss, delay },
      outcomes: agreementOutcomes,
      traitors: chooseTraitorIds(NAME, nodes, traitors),
      strategy,
      targeted: divideVotes,
      byClock: true,
      target: 'both',
    }),
  exact: ({ nodes, traitors, strategy, loss }) => {
    if (loss > 0 || (traitors > 0 && strategy !== 'silent')) return {};
    const validity = nodes > 2 * traitors || nodes === traitors ? 1 : 1 - 2 ** (traitors - nodes);
    return { agreement: 1, validity, both: validity };
  },
  unproven: ({ nodes, traitors, strategy, loss }) => {
    if (traitors === 0 || (strategy === 'silent' && nodes > 2 * traitors))
      return unprovenUnderLoss(loss, { both: true });
    return {
      range: 'silent traitors only, nodes > 2 × traitors',
      expected: { ...(strategy !== 'silent' && { agreement: true }), validity: true, both: true },
    };
  },
  means: meanMessages,
});
