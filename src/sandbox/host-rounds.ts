import { inRounds, ROUND_TIMER, type RoundState } from '../model/in-rounds.js';
import type { AnyRole } from '../model/role.js';
import type { Value } from '../model/values/value.js';
import type { SentRounds } from './round-format.js';

/**
 * Builds a role with the host's own `inRounds`, so that the engines treat it as they do in a notebook. The guest supplies only a
 * node's next state and the value that it says. Whatever it replies, the role is a protocol in rounds, and a proof is about that role.
 *
 * If a node's input is an object and a handler changes it through `node.input`, the answer goes to the teacher. But the host sees only
 * copies, so three mistakes that prevent a proof in a notebook go unnoticed:
 *
 * - A handler changes a variable that is declared outside it, but its results stay the same.
 * - The state holds the input object in a field, and a handler changes the input through that field.
 * - Two places in the state refer to the same object, as after `me.old = me.votes`. The guest notices this if the student writes
 *   the whole role. It does not if, say, the student writes only `receive`, and the check passes that to `inRounds`.
 */
export function rebuildRounds({ rounds, roundLength, roundName, values, step }: SentRounds): AnyRole {
  return inRounds<object, readonly Value[]>({
    rounds,
    values: values as (round: number) => readonly Value[],
    ...(roundLength !== undefined && { roundLength }),
    ...(roundName !== undefined && { roundName }),
    send(me, round, node) {
      if (round === 1) replaceFields(me, step(null, node));
      // The guest's step has called `send` too, which saves a call.
      return (me as RoundState).heardSoFar[node.id];
    },
    receive(me, _heard, _round, node) {
      replaceFields(me, step(me as RoundState, node));
    },
  });
}

function replaceFields(me: object, next: object): void {
  for (const key of Object.keys(me)) if (!Object.hasOwn(next, key)) Reflect.deleteProperty(me, key);
  // An assignment to __proto__ would add no entry.
  Object.defineProperties(me, Object.getOwnPropertyDescriptors(next));
}

/** Returns a handler of a rebuilt role. The guest chooses `kind`. */
export function selectHandler(role: AnyRole, kind: unknown): object {
  return (kind === 'on' ? role.on?.Say : kind === 'timer' ? role.timer?.[ROUND_TIMER] : role.start) as object;
}

/** Whether an object is a node at the end of a run, of which the exact search wants to know if a property reads its state. */
export const hasWatchedState = (value: object): boolean =>
  'decisions' in value && Object.getOwnPropertyDescriptor(value, 'state')?.get !== undefined;
