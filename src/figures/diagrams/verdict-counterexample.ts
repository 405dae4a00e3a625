import type { Claim, Fault, Judgement } from '../../experiments/consensus/judge-candidates.js';
import { checkArray, checkOptionNames, checkString } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { FIGURE_OPTIONS, type FigureOptions } from '../core/options.js';
import type { Figure } from '../figure/figure.js';
import { type SpaceTimeOptions, spaceTime } from './space-time/space-time.js';

export interface JudgedRunOptions extends FigureOptions, Pick<SpaceTimeOptions, 'xTitle' | 'label' | 'name'> {
  /** The candidate's name, as passed to `judge`. */
  readonly candidate: string;
  /** The violated claim. */
  readonly claim: Claim;
  /** The fault under which the claim is violated. Default: 'no fault'. */
  readonly fault?: Fault;
}

/**
 * Draws the counterexample behind a ✗ of `verdictMatrix`: a shortest run in which a candidate violates a
 * claim. Nodes are named A, B, … and shown with their input bits.
 *
 * @param judged the result of `judge`
 * @param options `label` is as in `spaceTime`, but defaults to the message's `bit`
 * @throws ArgumentError if there is no such run, because the claim holds or was not judged
 * @example
 * const judged = judge({ 'own bit': ownBit });
 * const figure = judgedRun(judged, { candidate: 'own bit', claim: 'consistency' });
 * show(figure);
 * figure.name   // 'candidate-run'
 */
export function judgedRun(judged: readonly Judgement[], options: JudgedRunOptions): Figure {
  checkArray('The first argument of judgedRun', judged);
  checkOptionNames('judgedRun', options, [
    'candidate',
    'claim',
    'fault',
    'label',
    'name',
    'xTitle',
    ...Object.keys(FIGURE_OPTIONS),
  ]);
  const { candidate, claim, fault = 'no fault', label = 'bit', ...named } = options;
  checkString('candidate of judgedRun', candidate);
  const found = judged.find(
    (one) => one?.candidate === candidate && one.claim === claim && one.fault === fault,
  );
  if (!found?.run) {
    throw new ArgumentError(
      `No run was found in which '${candidate}' violates ${claim} with ${fault}. Choose a candidate, claim and fault whose verdict is 'violated'.`,
    );
  }
  const names = (found.bits ?? []).map((bit, id) => `${String.fromCharCode(65 + id)}, bit ${bit}`);
  return spaceTime(found.run, { names, label, ...named });
}
