import { buildEnd } from '../end-state.js';
import type { Behaviour } from '../state-space/local-transitions.js';
import { evaluatePredicate } from '../state-space/properties.js';
import type { GlobalState } from '../state-space/successors.js';
import type { Constraint } from './constraint.js';

/** Whether the constraint holds in a state, so that the search expands it. */
export function createConstraintCheck(
  constraint: Constraint | undefined,
  behaviour: Behaviour,
): (state: GlobalState) => boolean {
  if (constraint === undefined) return () => true;
  const { within, copies } = constraint;
  const { system, channels } = behaviour;
  const known = new Map<string, boolean>();
  return ({ locals, pendingEvents, channels: held }) => {
    if ([...pendingEvents.values()].some((count) => count > copies)) return false;
    if (held.some((content, channel) => (channels?.copies(channel, content ?? 0) ?? 0) > copies))
      return false;
    if (within === undefined) return true;
    const key = locals.join();
    const answer =
      known.get(key) ?? evaluatePredicate(within, buildEnd(system, behaviour.localStates(locals)), system);
    known.set(key, answer);
    return answer;
  };
}
