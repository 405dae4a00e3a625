import { replayRecords } from '../../engines/compare/rows/replay-trial.js';
import { runSystems } from '../../engines/simulate/result-provenance.js';
import type { Run } from '../../engines/simulate/run.js';
import { experimentCalls } from '../../engines/specification.js';
import { acceptsEnoughDepth } from '../../engines/unsuitable-defaults.js';
import { formatQuantity } from '../core/format-text.js';

/**
 * Says that a run has more traitors than its protocol is built for, unless the user has chosen that depth.
 *
 * @param advises whether to say how to change the depth, which is of no use to the reader of a figure
 */
export function tellDefaultDepth(run: Run, { advises = true } = {}): string[] {
  const depth = findDefaultDepth(run);
  const traitors = run.byzantine.length;
  if (depth === undefined || traitors <= depth) return [];
  const call = experimentCalls.get(runSystems.get(run.events)?.roles ?? {});
  // Each relay needs another lieutenant, and a built-in protocol refuses a depth that is too large to simulate.
  const isAdvised = advises && traitors <= run.nodes - 2 && (!call || acceptsEnoughDepth(call));
  const advice = isAdvised ? ` To build it for ${traitors}, give depth: ${traitors}.` : '';
  return [
    `With its default depth of ${depth}, the protocol is built for ${formatQuantity(depth, 'traitor')}, but it faces ${traitors}.${advice}`,
  ];
}

function findDefaultDepth({ events }: Run): number | undefined {
  const row = replayRecords.get(events)?.row;
  if (row !== undefined) {
    const isInCall = 'depth' in row.setup.system.parameters && !('depth' in row.defaults);
    return isInCall || 'depth' in row.point ? undefined : row.depth;
  }
  const call = experimentCalls.get(runSystems.get(events)?.roles ?? {});
  const depth = call?.system?.parameters.depth;
  return call && !('depth' in call.given) && typeof depth === 'number' ? depth : undefined;
}
