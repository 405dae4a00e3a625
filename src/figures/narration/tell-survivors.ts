/* Tells a violation of uniform agreement from one that the survivors can see. */
import { decisionsIn, survivorAgreement } from '../../engines/properties/properties.js';
import type { NodeEnd } from '../../model/system.js';

/**
 * Returns a sentence if the decisions differ only because a crashed node counts, and otherwise none.
 *
 * @param violated the names of the properties that the run violates
 */
export function tellSurvivors(violated: readonly string[], nodes: readonly NodeEnd[]): string[] {
  const survivors = nodes.filter(({ crashed }) => !crashed);
  const isOnlyCrashed = decisionsIn({ nodes }).length > 1 && decisionsIn({ nodes: survivors }).length <= 1;
  return violated.includes('consistency') && isOnlyCrashed
    ? [`Only a crashed node differs, which the weaker property '${survivorAgreement.name}' allows.`]
    : [];
}
