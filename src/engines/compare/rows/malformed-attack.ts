/* Says which malformed message the attack of a row uses, so that a missing check is not taken for a flaw of the algorithm. */
import { drain } from '../../../util/algorithms/drain-generator.js';
import { findMalformedLie, type SentMessage } from '../../fuzz/diagnostics/malformed-attack.js';
import { getMessage } from '../../fuzz/timed/timed-run.js';
import { createProblem } from '../../trials/attack-trials.js';
import type { Setup } from '../../trials/set-up.js';
import { searchLossless } from '../../worst-case/lossless-search.js';
import { findFailingTrial, repeatTrial } from './replay-trial.js';
import { listAttacks, type RowDetails } from './rows.js';

/** The search for a well-typed attack gets this share of the usual steps. */
const WELL_TYPED_SHARE = 0.2;

/**
 * Returns a function that gives the sentence for a row of one line, or undefined if its attack does no harm or is well-typed.
 *
 * @param lossless the line's setup without loss
 */
export function createMalformedExplainer(
  lossless: Setup,
  traitors: number,
): (row: RowDetails) => string | undefined {
  let hasWellTypedAttack: boolean | undefined;
  return (row) => {
    if (lossless.lies !== 'malformed' || traitors === 0) return undefined;
    const sent = listAttacks(row).flatMap(listHarmfulMessages);
    const lie = sent.length === 0 ? null : findMalformedLie(createProblem(lossless, traitors), sent);
    if (lie === null) return undefined;
    hasWellTypedAttack ??=
      drain(searchLossless({ ...lossless, lies: 'well-typed' }, traitors, WELL_TYPED_SHARE)).violates !==
      undefined;
    return hasWellTypedAttack
      ? `The attack uses a malformed message, ${lie}, but well-typed lies break the protocol too.`
      : `The attack rests on a malformed message: ${lie}.`;
  };
}

/** Lists the messages of the first trial that fails. Of a script, only the lies are known. */
function listHarmfulMessages(row: RowDetails): SentMessage[] {
  const { scenario } = row;
  const trial = findFailingTrial(row);
  if (trial === undefined) return [];
  if (scenario.kind === 'script') return scenario.lies.map(({ message }) => ({ message, isLie: true }));
  const { attack, cast } = repeatTrial(row, trial);
  return (attack?.execution.trace ?? [])
    .filter(({ move }) => move === 'deliver' || move === 'lie')
    .map(({ event }) => ({ message: getMessage(event), isLie: cast.traitors.includes(event.kind.from) }));
}
