import type { Run } from '../../engines/simulate/run.js';
import type { Sweep } from '../../engines/simulate/sweep.js';
import type { SweepData } from '../../sweep-files/tabulate-sweep.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';

/** A sweep with any outcomes, sampled or loaded from a file. */
export type AnySweep = SweepData & Pick<Sweep, 'outcomes'>;

/** @throws ArgumentError naming `caller` if `given` is not a run */
export function checkRun(what: string, given: unknown): void {
  const { nodes, events, messages } = (given ?? {}) as Partial<Run>;
  if (typeof nodes === 'number' && Array.isArray(events) && Array.isArray(messages)) return;
  throw new ArgumentError(
    `${what} takes a run, such as run(paxosRound()), but was given ${formatValue(given)}${hint(given, 'run')}.`,
  );
}

/** @throws ArgumentError naming `caller` if `given` is not a sweep */
export function checkSweep(what: string, given: unknown): void {
  const { points, varied, outcomes } = (given ?? {}) as Partial<Sweep>;
  if ([points, varied, outcomes].every(Array.isArray) && (points as readonly unknown[]).length > 0) return;
  throw new ArgumentError(
    `${what} takes a sweep, such as sweep(paxosRound, { loss: range(0, 1, 0.1) }), but was given ` +
      `${formatValue(given)}${hint(given, 'sweep')}.`,
  );
}

/** A step was left out: the likeliest mistake. */
function hint(given: unknown, step: 'run' | 'sweep'): string {
  if (typeof given === 'function') return ` (${step} it first)`;
  const isSystem = typeof given === 'object' && given !== null && 'roles' in given;
  return isSystem
    ? ` that is a system (${step === 'run' ? 'run it first' : 'sweep its experiment first'})`
    : '';
}
