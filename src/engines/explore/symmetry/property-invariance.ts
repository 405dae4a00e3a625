import type { System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/errors.js';
import { buildEnd } from '../../end-state.js';
import { describePredicate, evaluatePredicate, type Predicate } from '../../state-space/properties.js';
import { applySwap } from './swap.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * Asks properties about a state and all its renamings. The state represents these too, so the answers must be equal.
 *
 * @throws ArgumentError from the returned function, where a property tells two nodes apart
 */
export function createInvariantEvaluator(
  system: System,
  behaviour: SymmetricBehaviour,
): (property: Predicate, locals: readonly number[]) => boolean {
  const { swaps, localImages } = behaviour;
  const known = new Map<Predicate, Map<string, boolean>>();
  return (property, locals) => {
    const answers = known.get(property) ?? new Map<string, boolean>();
    known.set(property, answers);
    const answerTo = (at: readonly number[]): boolean =>
      evaluatePredicate(property, buildEnd(system, behaviour.localStates(at)), system);
    const before = answers.get(locals.join());
    if (before !== undefined) return before;
    const answer = answerTo(locals);
    const open = [locals];
    answers.set(locals.join(), answer);
    for (const at of open) {
      for (const [s, swap] of swaps.entries()) {
        const images = localImages[s] as number[][];
        const next = at.map((_, node) => {
          const from = applySwap(swap, node);
          return images[from]?.[at[from] as number] as number;
        });
        const key = next.join();
        if (answers.has(key)) continue;
        if (answerTo(next) !== answer) {
          throw new ArgumentError(
            `${describePredicate(property)} tells nodes ${swap.a} and ${swap.b} apart: exchange them, and it answers ` +
              `otherwise. Leave symmetry out of reduce, or ask the same of all interchangeable nodes.`,
          );
        }
        answers.set(key, answer);
        open.push(next);
      }
    }
    return answer;
  };
}
