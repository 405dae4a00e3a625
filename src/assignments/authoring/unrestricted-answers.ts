/* A check says who may fail. An answer with `loyal` or `faulty` would choose its own adversary, and could pass by sparing its leader. */

import { experimentCalls } from '../../engines/built-ins/specification.js';
import { countRestrictions, isRestricted } from '../../engines/faults/suspects.js';
import { isSystem, system } from '../../model/system.js';
import { isRole } from '../shared/dropped-action-hint.js';
import { hasParts, mapParts } from '../shared/open-parts.js';

/** Answers are shallow, such as `{ protocol, claim }`, whereas their data may be deep or cyclic. */
const MAX_DEPTH = 2;

/**
 * Runs a check. If one of its searches has met such a list, runs it again without those of the answer, and keeps the check's own. Other
 * checks get the very answer, which they may compare with a function or an object of theirs.
 */
export function runUnrestricted<Result>(
  run: (given: readonly unknown[]) => Result,
  given: readonly unknown[],
): Result {
  const before = countRestrictions();
  const result = run(given);
  return countRestrictions() === before ? result : run(given.map((answer) => removeRestrictions(answer)));
}

/** Removes the two lists from every system that an answer is, holds or returns. Anything without a system or a function stays as it is. */
function removeRestrictions(answer: unknown, depth = 0): unknown {
  if (isSystem(answer)) return isRestricted(answer) ? system({ ...answer, loyal: [], faulty: [] }) : answer;
  if (typeof answer === 'function') {
    // The engines recognize a built-in protocol by its identity, and only the check passes it parameters.
    if (experimentCalls.has(answer)) return answer;
    return new Proxy(answer, {
      apply: (call, self, values) => removeRestrictions(Reflect.apply(call, self, values)),
    });
  }
  // They recognize roles and properties in the same way.
  if (depth === MAX_DEPTH || !hasParts(answer) || isRole(answer) || 'holds' in answer) return answer;
  const copy = mapParts(answer, (part) => removeRestrictions(part, depth + 1));
  return Object.keys(copy).every((key) => Object.is(copy[key], answer[key])) ? answer : copy;
}
