import { ArgumentError } from '../../../util/errors.js';
import { describePredicate, evaluateOnLocals, type Predicate } from '../../state-space/properties.js';
import { applySwap } from './swap-nodes.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * Returns a function that evaluates a predicate on a state and all its renamings. The state represents those too, so
 * the function throws an ArgumentError if the results differ.
 */
export function createInvariantEvaluator(
  behaviour: SymmetricBehaviour,
): (property: Predicate, locals: readonly number[]) => boolean {
  const { swaps, localImages } = behaviour;
  const known = new Map<Predicate, Map<string, boolean>>();
  return (property, locals) => {
    const results = known.get(property) ?? new Map<string, boolean>();
    known.set(property, results);
    const before = results.get(locals.join());
    if (before !== undefined) return before;
    const result = evaluateOnLocals(property, behaviour, locals);
    const open = [locals];
    results.set(locals.join(), result);
    for (const at of open) {
      for (const [s, swap] of swaps.entries()) {
        const images = localImages[s] as number[][];
        const next = at.map((_, node) => {
          const from = applySwap(swap, node);
          return images[from]?.[at[from] as number] as number;
        });
        const key = next.join();
        if (results.has(key)) continue;
        if (evaluateOnLocals(property, behaviour, next) !== result) {
          throw new ArgumentError(
            `${describePredicate(property)} distinguishes nodes ${swap.a} and ${swap.b}: swapping them changes its result. ` +
              'Make it treat all interchangeable nodes alike, or remove `reduce.symmetry`.',
          );
        }
        results.set(key, result);
        open.push(next);
      }
    }
    return result;
  };
}
