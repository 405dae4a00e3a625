/* Finds the nodes of a system that take no part in its runs. */
import type { Crash } from '../../model/faults.js';
import { listEventHandlers } from '../../model/role.js';
import { localStep, UNSTARTED } from '../../model/step/local-step.js';
import { stoppingRoles } from '../../model/stop-after-sends.js';
import type { System } from '../../model/system.js';
import { runMuted } from '../../util/mute-console.js';

export const isDownThroughout = (crash: Crash): boolean =>
  'at' in crash && crash.at === 0 && (crash.chance ?? 1) === 1 && crash.recoverAfter === undefined;

/** Lists the nodes that are neither Byzantine nor down throughout. */
export const listLiveNodes = ({ roles, faults }: System): number[] =>
  [...roles.keys()].filter(
    (id) =>
      !(id in faults.byzantine) &&
      !faults.crash.some((crash) => crash.node === id && isDownThroughout(crash)),
  );

/** Lists the nodes whose role imitates a crash, as `stopping` and `silent` do. The engines consider them correct. */
export function listStoppingNodes(system: System): number[] {
  const { roles, faults } = system;
  return roles.flatMap((role, id) =>
    (stoppingRoles.has(role) || (listEventHandlers(role).length === 0 && !actsAtStart(system, id))) &&
    !(id in faults.byzantine) &&
    !faults.crash.some(({ node }) => node === id)
      ? id
      : [],
  );
}

/** The sender of a broadcast may need no handler but `start`. */
function actsAtStart(system: System, node: number): boolean {
  const { after, effects } = runMuted(() => localStep(system, node, UNSTARTED, { event: 'start' }));
  return effects.length > 0 || after.decisions.length > 0;
}
