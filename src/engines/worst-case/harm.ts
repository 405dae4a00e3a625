/*
 * Says which of two scenarios is worse for a protocol, or *more harmful*. That normally means fewer successes, with ties broken by more
 * unsafe runs. In the *search for harm* (`worst-harm.ts`), whose setups have `seeksHarm`, it means more unsafe runs.
 */
import { sum } from '../../util/algorithms/collections.js';
import type { Totals } from '../trials/totals.js';

const countTrials = ({ endings }: Totals): number => sum(Object.values(endings));

/** Counts the successes, or in the search for harm, the safe trials. As in `tolerance`, making a handler throw is no attack. */
export const countHarmless = (totals: Totals): number =>
  totals.seeksHarm
    ? countTrials(totals) - totals.verdicts.unsafe
    : totals.verdicts.success + totals.endings.error;

/** What a scenario did in some trials, from the most important to the least. Each field only breaks the ties of those before it. */
export interface Harm {
  /** The trials that the protocol survived. Fewer are worse. */
  readonly harmless: number;
  /** The trials that violated safety. More are worse. */
  readonly unsafe: number;
  /** For crashes and silent traitors, the mean time until the decisions. Longer is worse. */
  readonly delay?: number | undefined;
  /** For a plan that leaves no success, its steps. Fewer are preferred, because they are quicker to measure. */
  readonly steps?: number | undefined;
}

/** All the violations of a competition weigh less than one success, and a delay or a length less than one violation. */
const WEIGHTS = { unsafe: 2 ** -16, last: 2 ** -22 };

/** Returns a lower score for more harm. It is a single number, because a competition adds up the scores of its stages. */
export function scoreHarm({ harmless, unsafe, delay = 0, steps = Infinity }: Harm): number {
  // Both lie between 0 and 1.
  const slowness = delay / (1 + delay);
  const brevity = 1 / (1 + steps);
  return harmless - unsafe * WEIGHTS.unsafe - (slowness + brevity) * WEIGHTS.last;
}

/** Whether one count exceeds another by more than some standard errors. Otherwise, choosing between equally strong attacks would bias the rate. */
export const exceeds = (a: number, b: number, trials: number, errors = 1): boolean =>
  a - b > errors * Math.sqrt(a * (1 - a / trials) + b * (1 - b / trials));

export function isWorse(challenger: Totals, holder: Totals, trials: number, errors = 1): boolean {
  const [challengers, holders] = [countHarmless(challenger), countHarmless(holder)];
  return (
    exceeds(holders, challengers, trials, errors) ||
    (!exceeds(challengers, holders, trials, errors) &&
      exceeds(challenger.verdicts.unsafe, holder.verdicts.unsafe, trials, errors))
  );
}

const CLEAR_STANDARD_ERRORS = 3;

export const isClearlyWorse = (challenger: Totals, holder: Totals, trials: number): boolean =>
  isWorse(challenger, holder, trials, CLEAR_STANDARD_ERRORS);

/** A plot hardly shows a smaller difference between two rates. */
const VISIBLE_GAIN = 0.02;

/** Whether a pilot of a few trials leaves open that its scenario is visibly worse than the holder, or suggests that it is more often unsafe. */
export function mayBeWorse(pilot: Totals, holder: Totals): boolean {
  const [pilots, holders] = [countTrials(pilot), countTrials(holder)];
  const [share, held] = [countHarmless(pilot) / pilots, countHarmless(holder) / holders];
  // A pilot can miss rare failures, which are news beside a rate near 100%.
  if (held > 1 - VISIBLE_GAIN) return true;
  const margin = 2 * Math.sqrt((held * (1 - held)) / pilots);
  const moreUnsafe = pilot.verdicts.unsafe / pilots - holder.verdicts.unsafe / holders;
  return share - margin < held - VISIBLE_GAIN || moreUnsafe > VISIBLE_GAIN;
}
