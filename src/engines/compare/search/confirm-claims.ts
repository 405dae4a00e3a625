/* Tries other inputs before a row without loss is called proved or exhaustive. `question/other-inputs.ts` has the rules. */
import { ArgumentError, ProtocolError } from '../../../util/errors.js';
import { isInRounds } from '../../attacks/rounds/round-model.js';
import { fillInputs, listInputValues } from '../../fuzz/timed/inputs.js';
import {
  type Answer,
  findHiddenDisagreement,
  warnOfOtherInputs,
  widenInputs,
} from '../../question/other-inputs.js';
import type { Work } from '../measure/scenario.js';
import { readProbeLimits, type Setup } from '../setup/set-up.js';
import { CrashSearch, crashAtStart } from './crash-search.js';
import type { Line } from './line.js';
import { runExactSearch } from './lossless-search.js';

/** 'success' stands for a rate of 100%, and 'unsafe' for one of 0%. */
export type Claim = 'success' | 'unsafe';

/** The topic of the warning, which a protocol gets once. */
export const OTHER_INPUTS = 'other inputs';

/** Returns the claims that stand. One about a system's own inputs always does, because the caption names those, but it may be warned of. */
export function* confirmClaims(
  { lossless, traitors, warn }: Line,
  claims: readonly Claim[],
): Work<readonly Claim[]> {
  const { system, criterion, inputSource, settings } = lossless;
  const hasInputs = listInputValues(system).length > 0;
  if (traitors === 0 || claims.length === 0 || (hasInputs && inputSource !== 'outcome')) return claims;
  const search = (setup: Setup): Work<Answer> => searchAllCases(setup, traitors);
  const conditions = { success: criterion.properties, unsafe: criterion.safety };
  const confirmed: Claim[] = [];
  for (const claim of claims) {
    const wide = widenInputs(lossless, conditions[claim], readProbeLimits(settings));
    const answer = wide !== null && wide !== 'unknown' ? yield* search(wide) : undefined;
    // Null may stand for the only input with which the outcome `success` is meant to hold.
    if (answer?.status === 'broken' && (hasInputs || claim === 'unsafe'))
      warn(warnOfOtherInputs(lossless, answer.attack), OTHER_INPUTS);
    if (hasInputs || wide === null || answer?.status === 'proved') confirmed.push(claim);
  }
  const proved = claims.flatMap((claim) => conditions[claim]);
  warn(yield* findHiddenDisagreement(lossless, proved, search), OTHER_INPUTS);
  return confirmed;
}

function* searchAllCases(setup: Setup, traitors: number): Work<Answer> {
  const { system, values, conduct } = setup;
  const exact: Answer = isInRounds(system) ? yield* runExactSearch(setup, traitors) : { status: 'unknown' };
  if (exact.status !== 'unknown' || conduct !== 'crashes') return exact;
  const search = new CrashSearch(setup, traitors, () => {});
  let isExhaustive = false;
  try {
    const inputs = values ? fillInputs(system, values[0] ?? null) : system.inputs;
    ({ isExhaustive } = yield* search.findWorst([crashAtStart([], inputs)]));
  } catch (error) {
    // A handler need not work on inputs that the user has never given it.
    if (!(error instanceof ProtocolError || error instanceof ArgumentError)) throw error;
  }
  if (search.violation) return { status: 'broken', attack: search.violation };
  return { status: isExhaustive ? 'proved' : 'unknown' };
}
