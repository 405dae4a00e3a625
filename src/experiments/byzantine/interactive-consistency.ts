import { always, type Property } from '../../engines/properties/properties.js';
import type { End, NodeEnd } from '../../model/system.js';
import { canonicalJson } from '../../model/values/value.js';
import { haveDecided, listCorrectNodes } from '../correct-nodes.js';

const listDecisions = (nodes: readonly NodeEnd[]): string[] =>
  nodes.flatMap(({ byzantine, decided }) =>
    byzantine || decided === undefined ? [] : canonicalJson(decided, 'a decision'),
  );

const lieutenantsAgree = ({ nodes }: End): boolean => new Set(listDecisions(nodes.slice(1))).size <= 1;

function lieutenantsObey({ nodes }: End): boolean {
  const [order] = listDecisions(nodes.slice(0, 1));
  return order === undefined || listDecisions(nodes.slice(1)).every((decided) => decided === order);
}

/**
 * Interactive consistency condition 1: all loyal lieutenants obey the same order. Node 0 is the commander, and a
 * lieutenant obeys an order by deciding it.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), condition IC1.
 *
 * @example
 * const traitors = { 0: (general: AnyRole) => lying(general, (_, to) => to % 2) };
 * const { end } = run(generals({ nodes: 3, depth: 0, traitors }));
 * end.nodes.slice(1).map(({ decided }) => decided)   // [1, 0]
 * IC1.holds(end, generals({ nodes: 3, depth: 0 }))   // false
 */
export const IC1: Property = always('IC1', lieutenantsAgree);

/**
 * Interactive consistency condition 2: if the commander is loyal, every loyal lieutenant obeys the order it sends.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), condition IC2.
 *
 * @example
 * const traitors = { 2: (general: AnyRole) => lying(general, (bit) => 1 - bit) };
 * const three = generals({ nodes: 3, depth: 1, order: 1, traitors });
 * IC2.holds(run(three).end, three)   // false: the commander sends node 1 a 1, but the traitor relays a 0
 */
export const IC2: Property = always('IC2', lieutenantsObey);

/** The outcomes of the generals' algorithms. Each also requires every loyal, live node to have decided. */
export const consistencyOutcomes = {
  ic1: (end: End) => haveDecided(end) && lieutenantsAgree(end),
  ic2: (end: End) => haveDecided(end) && lieutenantsObey(end),
  both: (end: End) => haveDecided(end) && lieutenantsAgree(end) && lieutenantsObey(end),
};

/**
 * The outcomes of binary consensus: all loyal nodes decide the same bit, and it is their input if they all have the
 * same one.
 */
const agreement = (end: End): boolean => haveDecided(end) && new Set(listDecisions(end.nodes)).size <= 1;
const validity = (end: End): boolean => {
  if (!haveDecided(end)) return false;
  const loyal = listCorrectNodes(end);
  const inputs = new Set(loyal.map(({ state }) => (state as { input: unknown }).input));
  return inputs.size !== 1 || loyal.every(({ decided }) => inputs.has(decided));
};
export const agreementOutcomes = {
  agreement,
  validity,
  both: (end: End) => agreement(end) && validity(end),
};
