/* Remembers the scenarios in which a search has met an unsafe run, so that `worst-case/worst-harm.ts` can start from them. */
import { deepEqual } from '../../model/values/value.js';
import { omitEmptyScript, type Scenario } from './scenario.js';

/** A scenario, and how many of some trials of it were unsafe. It is plain data, so that a thread can report it. */
export interface UnsafeEntry {
  readonly scenario: Scenario;
  readonly unsafe: number;
  readonly trials: number;
}

const MAX_ENTRIES = 24;

/** The share of unsafe trials, by Laplace's rule, so that a single trial does not outrank many. */
const estimateRate = ({ unsafe, trials }: UnsafeEntry): number => (unsafe + 1) / (trials + 2);

export class UnsafeScenarios {
  /** At most `MAX_ENTRIES` distinct scenarios, each with an unsafe trial, in descending order of their estimated unsafe rate. */
  entries: readonly UnsafeEntry[] = [];

  add(entry: UnsafeEntry): void {
    if (entry.unsafe === 0) return;
    const last = this.entries[MAX_ENTRIES - 1];
    if (last !== undefined && estimateRate(last) >= estimateRate(entry)) return;
    // A thread reports a copy of the scenario, so identity would make the list depend on the threads.
    const rival = this.entries.find(({ scenario }) => deepEqual(scenario, entry.scenario)) ?? last;
    if (rival !== undefined && estimateRate(rival) >= estimateRate(entry)) return;
    this.entries = [...this.entries.filter((one) => one !== rival), entry].sort(
      (a, b) => estimateRate(b) - estimateRate(a),
    );
  }

  addAll(entries: readonly UnsafeEntry[]): void {
    for (const entry of entries) this.add(entry);
  }

  list(): Scenario[] {
    return this.entries.map(({ scenario }) =>
      scenario.kind === 'script' ? omitEmptyScript(scenario) : scenario,
    );
  }
}
