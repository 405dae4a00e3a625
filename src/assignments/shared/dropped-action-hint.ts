import { listStartedClients } from '../../engines/results/client-state.js';
import type { Run } from '../../engines/results/run-record.js';
import { isMachine } from '../../model/machine/machine.js';
import type { AnyRole } from '../../model/role.js';
import { type Finding, passes } from './feedback.js';
import { extendHeadline } from './message-parts.js';

const DROPPED_ACTION_HINT =
  'If you use `role` and not `machine`, an action that is called but not returned is dropped. Write `return [me, send(…)]`, not `send(…); return me`.';

/** Adds the hint to the feedback on a role that has sent nothing in the failing run. */
export function explainDroppedAction(answers: readonly unknown[], failure: Finding): Finding {
  const { verdict, run, message } = failure;
  if ((verdict !== 'wrong' && verdict !== 'known mistake') || !run || hasSent(run)) return failure;
  // A machine's calls always take effect.
  if (!passes(() => answers.flatMap(listRoles).some((role) => !isMachine(role)))) return failure;
  return {
    ...failure,
    message: extendHeadline(message, 'Your nodes sent nothing to each other.', DROPPED_ACTION_HINT),
  };
}

/** Traitors and clients belong to the check, so their messages do not count. */
const hasSent = ({ messages, byzantine, end }: Run): boolean =>
  messages.some(({ from }) => !byzantine.includes(from) && !listStartedClients(end.nodes[from]?.state));

export const isRole = (value: unknown): value is AnyRole =>
  typeof (value as AnyRole | null)?.start === 'function';

const builtRoles = new WeakMap<object, AnyRole>();

/** Notes the role that an answer has built, if the answer is a function that returns one. Returns the role. */
export function noteBuiltRole(answer: object, role: AnyRole): AnyRole {
  builtRoles.set(answer, role);
  return role;
}

/** An answer may also be an object with a role for each node. */
function listRoles(answer: unknown): AnyRole[] {
  const given = builtRoles.get(answer as object) ?? answer;
  return isRole(given) ? [given] : Object.values(given ?? {}).filter(isRole);
}
