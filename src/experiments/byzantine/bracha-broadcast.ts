import { type End, system } from '../../model/system.js';
import { brachaNode, SENDER } from '../../protocols/byzantine/bracha-broadcast.js';
import { experiment } from '../define-experiment.js';
import { chooseTraitorIds, createTraitors, loyaltyParameter, STRATEGY, TRAITORS } from './assign-traitors.js';
import { withRandomBit } from './random-input.js';
import type { Traitors } from './worst-case-search.js';

const NAME = 'bracha';

const delivered = ({ nodes }: End) =>
  nodes.filter(({ byzantine }) => !byzantine).map(({ decided }) => decided);

/** No two loyal nodes deliver different bits; the loyal sender's is delivered by all; and all deliver, or nobody does. */
const outcomes = {
  agreement: (end: End) => new Set(delivered(end).filter((bit) => bit !== undefined)).size <= 1,
  validity: (end: End) => {
    const { byzantine, state } = end.nodes[SENDER] as End['nodes'][number];
    if (byzantine) return true;
    // Null before it has tossed for its bit.
    return state !== null && delivered(end).every((bit) => bit === (state as { input: unknown }).input);
  },
  totality: (end: End) => new Set(delivered(end).map((bit) => bit === undefined)).size <= 1,
};

/**
 * Bracha's reliable broadcast of a random bit (slide "Byzantine Failures"), made for as many traitors as there are: the sender,
 * node 0, if it is one, and for the rest the nodes with the highest numbers. There is no clock in it, so any `delay` will do.
 *
 * `agreement`: no two loyal nodes deliver different bits. `validity`: if the sender is loyal, all loyal nodes deliver its bit.
 * `totality`: if one loyal node delivers, all do. With k traitors among more than 3k nodes they hold for certain.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more traitors than nodes, or the worst strategy where there are
 *   too many to search, with their number
 * @example
 * bracha({ nodes: 7, traitors: 2, sender: 'traitor', strategy: 'split' }).exact   // { agreement: 1, validity: 1, totality: 1 }
 * sample(bracha({ nodes: 3, strategy: 'silent' })).validity.rate                  // 0
 */
export const bracha = experiment({
  name: NAME,
  about: 'a bit is told to everyone, without a clock: do the loyal nodes deliver the same?',
  slide: 'Byzantine Failures',
  parameters: {
    nodes: { kind: 'whole', least: 2, most: 100, default: 4, about: 'nodes, the traitors included' },
    traitors: {
      ...TRAITORS,
      about: 'traitors: the sender, if it is one, and the nodes with the highest numbers',
    },
    sender: loyaltyParameter('whether the sender, node 0, is loyal'),
    strategy: STRATEGY,
  },
  system: ({ nodes, traitors, sender, strategy }, delay) => {
    const given = brachaNode(traitors);
    const loyal = (id: number) => (id === SENDER ? withRandomBit(given) : given);
    const parts = (byzantine: Traitors) => ({
      nodes,
      role: loyal,
      inputs: Array.from({ length: nodes }, () => 0),
      network: { delay },
      faults: { byzantine },
      outcomes,
    });
    return parts(
      createTraitors({
        ...{
          nodes,
          traitors: chooseTraitorIds(NAME, nodes, traitors, sender, 'sender'),
          strategy,
          byClock: false,
        },
        // Without enough nodes it is what should happen that does not.
        outcome: sender === 'loyal' ? 'validity' : 'totality',
        ...{ loyal, given: () => given },
        build: (byzantine) => system({ name: NAME, ...parts(byzantine), network: {} }),
      }),
    );
  },
  exact: ({ nodes, traitors }) => (nodes > 3 * traitors ? { agreement: 1, validity: 1, totality: 1 } : {}),
  means: (_, { trials, traffic }) => ({ messages: traffic.sent / trials }),
});
