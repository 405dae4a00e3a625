/* A simulation delays a node's start with a crash at time 0 and a recovery. To a reader, that node simply starts late. */
import { runSystems } from '../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../engines/simulate/run.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { isExplored } from '../core/time-axis.js';

/** Replaces each such crash and recovery with a start. Events keep their `index`. */
export function mergeLateStarts(run: Run): Run {
  // In a search, a crash is a step that the adversary chose.
  if (isExplored(run)) return run;
  const planned = runSystems.get(run.events)?.faults.crash ?? [];
  const replacements = new Map<RunEvent, RunEvent[]>();
  for (const [node, [first, second]] of groupBy(run.events, (event) => event.node)) {
    if (first?.kind !== 'crash') continue;
    // The run may end before the node's turn.
    const crashes = planned.filter((crash) => crash.node === node);
    const willStart =
      crashes.length > 0 && crashes.every(({ recoverAfter }) => Number.isFinite(recoverAfter));
    if (second?.kind === 'recover') replacements.set(first, []).set(second, [{ ...second, kind: 'start' }]);
    else if (willStart) replacements.set(first, []);
  }
  if (replacements.size === 0) return run;
  return { ...run, events: run.events.flatMap((event) => replacements.get(event) ?? event) };
}

/** @param run the result of `mergeLateStarts` */
export const isLateStart = (run: Run, { kind, time }: RunEvent): boolean =>
  kind === 'start' && time > 0 && !isExplored(run);
