/* Adds up the trials of one scenario at one point. */
import type { System } from '../../model/system.js';
import { addToHistogram, evaluateMeasure } from '../../stats/histogram.js';
import { ArgumentError } from '../../util/errors.js';
import { callPredicate } from '../end-state.js';
import type { Cast } from '../fuzz/timed/arena.js';
import type { Judgement } from './run-judge.js';

/** The outcomes and measures of a system that become further columns of its rows. */
export type OwnResults = Pick<System, 'outcomes' | 'measures'>;

type Counts = { [name: string]: number };

export class Totals {
  readonly verdicts = { success: 0, unsafe: 0, undecided: 0 };
  readonly endings = { rest: 0, settled: 0, 'time limit': 0, 'event limit': 0, error: 0 };
  readonly messages: Counts = {};
  readonly time: Counts = {};
  readonly outcomes: Counts = {};
  readonly measures: { [name: string]: Counts } = {};
  /** The errors of the outcomes and measures that could not be evaluated, and so have no column. */
  readonly errors: { [name: string]: string } = {};
  /** The trials that were stopped before they were complete. */
  cutShort = 0;
  /** The first trial that was unsafe, the first without success, and the first that had none of the three verdicts. */
  readonly first: { unsafe?: number; failed?: number; rejected?: number } = {};
  /** The traitors and the inputs of the trials. */
  cast: Cast | null = null;
  /** The horizon with which they were run. Null if the protocol stops by itself. */
  horizon: number | null = null;

  add({ verdict, time, messages, ending, isComplete }: Judgement, trial: number, times: number): void {
    const { verdicts, first } = this;
    if (verdict.success) verdicts.success += times;
    else first.failed ??= trial;
    if (verdict.unsafe) {
      verdicts.unsafe += times;
      first.unsafe ??= trial;
    }
    if (verdict.undecided) verdicts.undecided += times;
    if (!verdict.success && !verdict.unsafe && !verdict.undecided) first.rejected ??= trial;
    this.endings[ending] += times;
    if (ending !== 'rest' && !isComplete) this.cutShort += times;
    addToHistogram(this.messages, messages, times);
    if (time !== null) addToHistogram(this.time, time, times);
  }

  addOwnResults({ outcomes, measures }: OwnResults, { end, measuredEnd }: Judgement, times: number): void {
    for (const [name, holds] of Object.entries(outcomes)) {
      this.attempt(`outcome ${name}`, () => {
        const count = callPredicate(`The outcome '${name}'`, holds, end) ? times : 0;
        this.outcomes[name] = (this.outcomes[name] ?? 0) + count;
      });
    }
    for (const [name, measure] of Object.entries(measures)) {
      this.attempt(`measure ${name}`, () => {
        const value = evaluateMeasure(`The measure '${name}'`, measure, measuredEnd);
        this.measures[name] ??= {};
        if (value !== null) addToHistogram(this.measures[name], value, times);
      });
    }
  }

  /** A function may be written for runs without faulty nodes. That must not cost the user the other results. */
  private attempt(key: string, evaluate: () => void): void {
    if (key in this.errors) return;
    try {
      evaluate();
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      this.errors[key] = error.message;
    }
  }
}
