/* Finds the steps at which a run first violates its invariants. */

import { endPredicates } from '../../engines/built-ins/specification.js';
import { replayRecords } from '../../engines/compare/rows/replay-trial.js';
import { markStoppedNodes } from '../../engines/faults/faulty-nodes.js';
import type { Property } from '../../engines/properties/properties.js';
import { listViolated } from '../../engines/question/criterion.js';
import { runSystems, violatedProperties } from '../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../engines/simulate/run.js';
import type { End, NodeEnd } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { runMuted } from '../../util/side-effects/mute-console.js';
import { isExplored } from '../core/time-axis.js';

export interface Violation {
  /** The name of the property. */
  readonly name: string;
  readonly event: RunEvent;
}

/**
 * Evaluates the `always` properties that a run is known to violate after each of its steps. Other properties have no such step.
 *
 * @param ordered the run with its steps in the order in which they are shown
 */
export function findViolations(run: Run, ordered = run): Violation[] {
  const system = runSystems.get(run.events);
  if (system === undefined) return [];
  const isTrial = replayRecords.has(run.events);
  return listKnownViolations(run).flatMap(({ name, kind, holds }) => {
    if (kind !== 'always' || endPredicates.has(holds)) return [];
    const isViolated = (end: End): boolean => {
      try {
        return !holds(isTrial ? markStoppedNodes(system, end) : end, system);
      } catch {
        // It may be written for whole steps, or for nodes that have started.
        return false;
      }
    };
    const event = runMuted(() => findFirstEvent(ordered, isViolated));
    return event ? [{ name, event }] : [];
  });
}

export function listKnownViolations({ events }: Run): readonly Property[] {
  const record = replayRecords.get(events);
  if (record === undefined) return [violatedProperties.get(events) ?? []].flat();
  return listViolated(record.row.setup.criterion, record.trial.verdict);
}

/** Finds the first step after which a condition holds, and in it the event that makes it true. */
function findFirstEvent(run: Run, isMet: (end: End) => boolean): RunEvent | undefined {
  const { events } = run;
  let nodes = listInitialStates(run).map(
    (state, id): NodeEnd => ({
      state,
      decided: undefined,
      decisions: [],
      crashed: false,
      byzantine: run.byzantine.includes(id),
    }),
  );
  // A simulation is judged once all its nodes have started.
  const lastStart = isExplored(run)
    ? -1
    : events.findLastIndex(({ kind, time }) => kind === 'start' && time === 0);
  let cause: RunEvent | undefined;
  for (const [i, event] of events.entries()) {
    const node = nodes[event.node] as NodeEnd;
    const decisions = event.decided === undefined ? node.decisions : [...node.decisions, event.decided];
    const crashed = event.kind === 'crash';
    nodes = nodes.with(event.node, {
      ...node,
      state: event.after,
      decided: decisions[0],
      decisions,
      crashed,
    });
    cause = isMet({ nodes }) ? (cause ?? event) : undefined;
    // A node's tosses and messages to itself belong to the step that causes them.
    const next = events[i + 1];
    const endsStep = next === undefined || !(next.kind === 'toss' || next.from === next.node);
    if (cause && endsStep && i >= lastStart) return cause;
  }
  return undefined;
}

/** In a run from `explore`, a node that starts without acting has no start event, and perhaps no event at all. */
export const listInitialStates = ({ events, end, nodes }: Run): Value[] =>
  Array.from({ length: nodes }, (_, id) => {
    const first = events.find(({ node }) => node === id);
    return first === undefined ? ((end?.nodes[id]?.state ?? null) as Value) : first.before;
  });
