/* An audit runs the first events of a trial on the checked path. The same events must then have the same result in place. */
import type { PlainMachine, SystemMachines } from '../../model/fast-paths/plain-machines.js';
import { countCopiedValues } from '../../model/step/step-limits.js';
import type { StreamState } from '../random/random-streams.js';
import type { Simulation } from './simulation.js';

const FIRST_AUDITS = 2;
const AUDIT_INTERVAL = 256;

/**
 * Checks take longer as a state grows, so an audit ends early once it has copied too many values: a fixed number, which is larger for a
 * machine's first audit, and some for each step. Every second audit gets twice as many per step, every fourth four times as many, and so on.
 */
const AUDIT_BUDGET = { first: 5_000_000, later: 100_000, perStep: 200 };

const findLowestBit = (number: number): number => number & -number;

/** What the audits of one job have found. It must not outlive the job, or one call could change the result of the next. */
export class AuditHistory {
  /** By their definitions: the machines that have passed an audit, and those that must stay on the checked path. */
  readonly passed = new WeakSet<object>();
  readonly excluded = new WeakSet<object>();
}

export const copyCounts = ({ tally, unbundled }: Simulation): Pick<Simulation, 'tally' | 'unbundled'> => ({
  tally: { ...tally },
  unbundled,
});

/** Returns what the two paths must agree on after a trial. */
export const summarizeTrial = (simulation: Simulation, stream: StreamState, isFinished: boolean): unknown => [
  isFinished,
  simulation.locals(),
  { ...simulation.tally },
  { ...stream },
  simulation.eventCount,
];

/** Chooses the trials of one simulation that are audited, runs them on the checked path, and keeps the verdict. */
export class Auditor {
  private readonly machines: readonly PlainMachine[];
  private readonly history: AuditHistory;
  private isFirstTrial = true;

  constructor(machines: SystemMachines, history: AuditHistory) {
    this.machines = [...new Set(machines)].flatMap((own) => own ?? []);
    this.history = history;
  }

  /** Whether the system has machines, and none has been excluded. */
  get allowsInPlace(): boolean {
    const { machines, history } = this;
    return machines.length > 0 && !machines.some(({ definition }) => history.excluded.has(definition));
  }

  private get hasPassed(): boolean {
    return this.machines.every(({ definition }) => this.history.passed.has(definition));
  }

  record(verdict: keyof AuditHistory): void {
    for (const { definition } of this.machines) this.history[verdict].add(definition);
  }

  /** Call it once for each trial that has run in place. A batch may start at any number, so its first trial can be due too. */
  selects(trial: number): boolean {
    const isUntried = this.isFirstTrial && !this.hasPassed;
    this.isFirstTrial = false;
    return isUntried || trial < FIRST_AUDITS || trial % AUDIT_INTERVAL === 0;
  }

  /**
   * Runs a trial until it has had `maxEvents` or has used up the budget, and returns its summary. The counts of `checked` do not change.
   *
   * @throws ProtocolError if a handler breaks a rule
   */
  runChecked(checked: Simulation, trial: number, stream: StreamState, maxEvents: number): unknown {
    const isOverBudget = this.startBudget(trial);
    const onStep = (): void => {
      if (isOverBudget(checked.eventCount)) checked.cutOff();
    };
    const earlier = copyCounts(checked);
    checked.trialNumber = trial;
    checked.clearTally();
    const summary = summarizeTrial(checked, stream, checked.trial(stream, { onStep }, maxEvents));
    checked.clearTally();
    checked.addTally(earlier);
    return summary;
  }

  private startBudget(trial: number): (steps: number) => boolean {
    const isFirst = !this.hasPassed;
    const fixed = isFirst ? AUDIT_BUDGET.first : AUDIT_BUDGET.later;
    const perStep = AUDIT_BUDGET.perStep * Math.max(1, findLowestBit(Math.floor(trial / AUDIT_INTERVAL)));
    // An object in two places may matter only at the end.
    const mustFinish = (): boolean =>
      isFirst && this.machines.some(({ trackers }) => trackers.some((tracker) => tracker.hasFacts()));
    const start = countCopiedValues();
    return (steps) => countCopiedValues() - start > fixed + perStep * steps && !mustFinish();
  }
}
