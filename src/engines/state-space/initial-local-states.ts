import { type Local, localStep, UNSTARTED } from '../../model/step/local-step.js';
import type { System } from '../../model/system.js';
import type { Activity } from './handler-activity.js';

/**
 * Returns each node's local state before the first move. A start without effects counts as done, since no other node
 * can observe it.
 *
 * @param activity records the starts that count as done
 * @throws ProtocolError if a start handler breaks a rule
 */
export function initialLocals(system: System, activity?: Activity): readonly Local[] {
  return system.roles.map((_, node) => {
    const { after, effects, calls } = localStep(system, node, UNSTARTED, { event: 'start' });
    if (effects.length > 0 || after.decisions.length > 0) return UNSTARTED;
    for (const call of calls) activity?.record(node, call);
    return after;
  });
}
