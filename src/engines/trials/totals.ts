/* Adds up the trials of one scenario at one point. */
import type { End, System } from '../../model/system.js';
import { addToHistogram, evaluateMeasure } from '../../stats/histogram.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { specifications } from '../built-ins/specification.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { callOutcome, callPredicate } from '../properties/end-state.js';
import { VERDICTS } from '../question/criterion.js';
import type { Judgement } from './run-judge.js';

/** One of the outcomes and measures of a system that become further columns of its rows. */
export interface OwnResult {
  readonly kind: 'outcome' | 'measure';
  readonly name: string;
  /** Starts a sentence, as in "The outcome 'committed'". */
  readonly subject: string;
  readonly evaluate: (end: End, cast: Cast) => unknown;
}

type Counts = { [name: string]: number };

export class Totals {
  readonly verdicts = { success: 0, unsafe: 0, undecided: 0 };
  readonly endings = { rest: 0, settled: 0, 'time limit': 0, 'event limit': 0, error: 0 };
  /** Histograms, from a value to its number of trials. `time` has only the successful trials that have a time. */
  readonly messages: Counts = {};
  readonly time: Counts = {};
  /**
   * For the system's own results: the trials in which each outcome held, and a histogram of each measure. Both stay empty unless the
   * trials start at number 0, as those of a row do.
   */
  readonly outcomes: Counts = {};
  readonly measures: { [name: string]: Counts } = {};
  /** The first error of each outcome or measure that failed, by keys such as 'outcome committed'. Such a result gets no column. */
  readonly errors: { [name: string]: string } = {};
  /** The trials that were stopped while they waited for success, other than by the user's `until`. */
  cutShort = 0;
  /** Whether any was measured before one of its faults. */
  missesFault = false;
  /** The numbers of the first trial that was unsafe, that did not succeed, and that had none of the three verdicts. Absent if none. */
  readonly first: { unsafe?: number; failed?: number; rejected?: number } = {};
  /** The traitors and the inputs of the first trial. Null before it. */
  cast: Cast | null = null;
  /** Whether a traitor has sent anything in any of them. */
  hasLies = false;
  /** Whether all trials succeeded, but the search for attacks was too short to rely on. */
  hasFewAttacks = false;
  /** Whether they were run in the search for harm, in which every safe trial counts as harmless. */
  seeksHarm = false;
  /** The horizon with which they were run. Null unless they were measured at their first success. */
  horizon: number | null = null;
  /** `Setup.givesUp` during these trials. A replay must use this and `horizon`, because the row's own setup may lack both. */
  givesUp = false;

  add(
    { verdict, time, messages, ending, isCutShort, missesFault }: Judgement,
    trial: number,
    times: number,
  ): void {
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
    if (isCutShort) this.cutShort += times;
    this.missesFault ||= missesFault;
    addToHistogram(this.messages, messages, times);
    if (time !== null) addToHistogram(this.time, time, times);
  }

  /** A function may be written for runs without faulty nodes. Its error must not cost the user the other results. */
  addOwnResults(
    results: readonly OwnResult[],
    { end, cast }: Pick<Judgement, 'end'> & { readonly cast: Cast },
    times: number,
    consequence = 'It has no column in the rows where this happens.',
  ): void {
    const { outcomes, measures } = this;
    for (const { kind, name, subject, evaluate } of results) {
      try {
        if (kind === 'outcome')
          outcomes[name] = (outcomes[name] ?? 0) + (callPredicate(subject, evaluate, end, cast) ? times : 0);
        else {
          const value = evaluateMeasure(subject, () => evaluate(end, cast), end, 'end');
          measures[name] ??= {};
          if (value !== null) addToHistogram(measures[name], value, times);
        }
      } catch (error) {
        if (!(error instanceof ArgumentError)) throw error;
        const lacksState = end.nodes.some(({ state, byzantine }) => state === null || byzantine);
        this.errors[`${kind} ${name}`] ??=
          `${error.message} ${consequence}${lacksState ? ' A node that is down or a traitor has no state and no decision, so skip those that are `crashed` or `byzantine`.' : ''}`;
      }
    }
  }
}

/**
 * The outcomes of a Byzantine experiment are left out. They look for the inputs that it tosses, which `compare` replaces. A copy that
 * lists its outcomes gets a column for each.
 */
export function listOwnResults(system: System): OwnResult[] {
  const { outcomes, measures, parameters } = system;
  const { needsWorstInputs, addedOutcomes } = specifications.get(outcomes) ?? {};
  const shown = needsWorstInputs?.(parameters) && !addedOutcomes ? {} : outcomes;
  const list = (kind: OwnResult['kind'], functions: object): OwnResult[] =>
    Object.entries(functions).map(([name, evaluate]) => ({
      kind,
      name,
      subject: `The ${kind} '${name}'`,
      evaluate: (end, { inputs }) =>
        kind === 'measure'
          ? evaluate(end)
          : callOutcome(inputs === system.inputs ? system : { ...system, inputs }, name, end),
    }));
  const isVerdict = ({ name }: OwnResult): boolean => VERDICTS.some((verdict) => verdict === name);
  return [...list('outcome', shown).filter((one) => !isVerdict(one)), ...list('measure', measures)];
}
