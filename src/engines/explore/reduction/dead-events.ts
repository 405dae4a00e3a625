import { type Closure, findAncestors, listIncomingSteps, onlyTransition } from './local-closure.js';

/**
 * Finds the messages and timers that a node will ignore from now on.
 *
 * Such a pending event is dead: in every local state that the node can reach from here, it changes nothing and has no
 * effect. It stays dead. So a state with it and the same state without it cannot be told apart, and it may be left out:
 * when it is sent to a node for which it is dead, and when the node reaches a local state in which it is.
 *
 * No verdict and no number of steps changes. A shortest run has no step with a dead event, since it would be shorter
 * without that step; and all its other steps are possible without dead events. A run without dead events is also a run
 * with them: there they stay pending.
 *
 * @returns whether a pending event is dead for its node in a local state, in the closure's numbers
 */
export function findDeadEvents(closure: Closure): {
  readonly isDead: (node: number, local: number, pending: number) => boolean;
  /** Pairs of a local state and a pending event: how many there are, and how many of them are dead. */
  readonly pairs: number;
  readonly dead: number;
} {
  const { behaviour, events } = closure;
  /** For each pending event the local states of its node from which it may still have an effect. */
  const matters: ReadonlySet<number>[] = [];
  let [pairs, dead] = [0, 0];
  for (const [node, locals] of behaviour.locals.entries()) {
    const ways = listIncomingSteps(closure, node);
    const numbers = [...locals.keys()].slice(1);
    for (const pending of events[node] as readonly number[]) {
      if (pending < 0) continue;
      const heeding = numbers.filter((local) => !isIgnored(closure, node, local, pending));
      matters[pending] = findAncestors(ways, heeding);
      pairs += numbers.length;
      dead += numbers.length - matters[pending].size;
    }
  }
  const sizes = behaviour.locals.map(({ length }) => length);
  // An event that the closure does not know counts as alive.
  const isDead = (node: number, local: number, pending: number): boolean =>
    local < (sizes[node] as number) && matters[pending] !== undefined && !matters[pending].has(local);
  return { isDead, pairs, dead };
}

/** Whether an event cannot happen, or changes nothing and has no effect. */
function isIgnored({ answer }: Closure, node: number, local: number, event: number): boolean {
  const found = answer(node, local, event);
  if (found === null) return true;
  const only = onlyTransition(found);
  return (
    only !== undefined &&
    only.next === local &&
    only.sends.length + only.runs.length + only.stops.length + only.faces.length === 0
  );
}
