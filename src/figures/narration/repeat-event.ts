import { runSystems } from '../../engines/results/result-provenance.js';
import type { Run, RunEvent } from '../../engines/results/run-record.js';
import type { NodeEvent } from '../../model/event.js';
import { type LocalStep, localStep } from '../../model/step/local-step.js';
import type { Value } from '../../model/values/value.js';
import { ProtocolError } from '../../util/arguments/errors.js';
import { runMuted } from '../../util/side-effects/mute-console.js';

/** Runs handlers silently. Returns null if one fails. */
export function tryHandlers<Result>(work: () => Result): Result | null {
  try {
    return runMuted(work);
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

/** Handles an event of a run again, by default in the same state. Returns null if the handler fails or is unknown. */
export function repeatEvent(run: Run, event: RunEvent, state: Value = event.before): LocalStep | null {
  const system = runSystems.get(run.events);
  if (system === undefined) return null;
  const { node, kind, from, message, name, face } = event;
  const local = { state, decisions: [], up: kind !== 'recover', started: state !== null };
  return tryHandlers(() =>
    localStep(system, node, local, { event: kind, from, message, name, face } as NodeEvent),
  );
}
