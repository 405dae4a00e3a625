/*
 * Selects the most harmful scenarios at one loss rate. A *competition* is a run of successive halving (`selectLowest`): all entrants
 * get a few trials, the milder ones are dropped, and the rest get more. `harm.ts` defines the order.
 *
 * Plans, which react to the run, compete apart from the other scenarios. This file calls the plans *attacks*, and the others *casts*,
 * because each has a fixed `cast` of traitors and inputs. Scripts and crashes are among them.
 *
 * Candidates are ranked on other trials than those that measure the row, so that one that wins by luck does not bias the row. The
 * exception is the last choice, in `measureWorst`.
 */
import { summarizeHistogram } from '../../stats/histogram.js';
import type { Scenario, Work } from '../trials/scenario.js';
import type { Totals } from '../trials/totals.js';
import type { TrialRunner } from '../trials/trials.js';
import { countHarmless, isWorse, mayBeWorse, scoreHarm } from './harm.js';
import { type Competition, selectLowest } from './successive-halving.js';

/**
 * All candidates compete under `SHORTLIST` at a few loss rates, and only the winners under `FINAL` at every rate. Casts are fewer than
 * plans, and differ less from each other, so they get more trials.
 */
export const SHORTLIST = { cast: { firstTrials: 24, winners: 3 }, plan: { firstTrials: 4, winners: 2 } };
export const FINAL = { cast: { firstTrials: 100, winners: 1 }, plan: { firstTrials: 24, winners: 1 } };

/** The trials of competitions are numbered from here, and those of measurements from 0. */
export const FIRST_COMPETITION_TRIAL = 2 ** 24;

/** A plan gets these trials, in turn, to show that it may be worse than the worst cast. */
const PILOTS = [50, 200];

/** Returns the most harmful entrants. */
export function compete<Entrant extends Scenario>(
  runner: TrialRunner,
  field: readonly Entrant[],
  rules: Competition,
): Work<Entrant[]> {
  return selectLowest(field, rules, function* (entrant, trials) {
    const earlierSteps = runner.attacks.steps;
    const totals = yield* runner.measure(entrant, trials, FIRST_COMPETITION_TRIAL + trials);
    const harmless = countHarmless(totals);
    const hasSilentTraitors = entrant.kind === 'silent' && entrant.cast.traitors.length > 0;
    const countsDelay = hasSilentTraitors || runner.setup.conduct === 'crashes';
    return scoreHarm({
      harmless,
      unsafe: totals.verdicts.unsafe,
      // Without a decision, the mean is NaN.
      delay: countsDelay ? summarizeHistogram(totals.time, 0.95).mean || 0 : undefined,
      steps: entrant.kind === 'plan' && harmless === 0 ? runner.attacks.steps - earlierSteps : undefined,
    });
  });
}

/**
 * Lists random plans. Half of them start from the positions and inputs at which silence does the most harm.
 *
 * @param silences the winners among the casts
 */
export function listPlans(count: number, traitors: number, silences: readonly Scenario[]): Scenario[] {
  return Array.from({ length: count }, (_, number): Scenario => {
    const silence = number % 2 === 1 ? silences[(number >> 1) % silences.length] : undefined;
    const cast = silence && 'cast' in silence && { cast: silence.cast };
    return { kind: 'plan', traitors, plan: { number, beginning: [], ...cast } };
  });
}

/** A scenario, and the trials of its row. */
export interface Measured {
  readonly scenario: Scenario;
  readonly totals: Totals;
}

/**
 * Measures the worst cast on the trials of the row, and the worst attack too if it may be worse. The choice between them uses the trials
 * that are reported, so the attack must be worse by more than a standard error. The two lists must not both be empty.
 */
export function* measureWorst(
  runner: TrialRunner,
  casts: readonly Scenario[],
  attacks: readonly Scenario[],
  trials: number,
): Work<Measured> {
  const [cast] = yield* compete(runner, casts, FINAL.cast);
  const holder = cast && { scenario: cast, totals: yield* runner.measure(cast, trials) };
  if (holder?.totals.verdicts.unsafe === trials && countHarmless(holder.totals) === 0) return holder;
  const [attack] = yield* compete(runner, attacks, FINAL.plan);
  if (attack === undefined) return holder as Measured;
  for (const count of holder ? PILOTS.filter((one) => 2 * one <= trials) : []) {
    const pilot = yield* runner.measure(attack, count, FIRST_COMPETITION_TRIAL + count);
    if (holder && !mayBeWorse(pilot, holder.totals)) return holder;
  }
  const totals = yield* runner.measure(attack, trials);
  return holder && !isWorse(totals, holder.totals, trials) ? holder : { scenario: attack, totals };
}
