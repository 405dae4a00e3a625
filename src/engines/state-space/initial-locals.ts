import { type Local, localStep, UNSTARTED } from '../../model/local-step.js';
import type { System } from '../../model/system.js';
import type { Activity } from './handler-activity.js';

/**
 * The local state of each node before the first move. A start without effects counts as done, since no other node can
 * tell the difference.
 *
 * @param activity records the starts that count as done
 * @throws ProtocolError where a start breaks a rule
 */
export function initialLocals(system: System, activity?: Activity): readonly Local[] {
  return system.roles.map((_, node) => {
    const { after, effects, calls } = localStep(system, node, UNSTARTED, { event: 'start' });
    if (effects.length > 0 || after.decisions.length > 0) return UNSTARTED;
    for (const call of calls) activity?.record(node, call);
    return after;
  });
}
