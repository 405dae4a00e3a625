/* Tries other inputs before a row without loss is called proved or exhaustive. `question/other-inputs.ts` has the rules. */
import { distinct } from '../../../util/collections.js';
import { isInRounds } from '../../attacks/rounds/round-model.js';
import { fillInputs, listInputValues } from '../../fuzz/timed/inputs.js';
import {
  type Answer,
  EQUAL_INPUTS,
  reviewOwnInputs,
  warnOfOtherInputs,
  widenInputs,
} from '../../question/other-inputs.js';
import type { Condition } from '../../question/record.js';
import { isUserError } from '../../shrink/goals.js';
import type { Work } from '../measure/scenario.js';
import { readProbeLimits, type Setup } from '../setup/set-up.js';
import { CrashSearch, crashAtStart } from './crash-search.js';
import type { Line } from './line.js';
import { runExactSearch } from './lossless-search.js';

/** 'success' stands for a rate of 100%, and 'unsafe' for one of 0%. */
export type Claim = 'success' | 'unsafe';

/** A protocol gets one warning that names other inputs, however many of its lines have some. */
export const warnOnce = ({ warn }: Line, text: string | null): void =>
  warn(text, text === EQUAL_INPUTS ? text : 'other inputs');

/** Returns the claims that stand. */
export function* confirmClaims(line: Line, claims: readonly Claim[]): Work<readonly Claim[]> {
  const { lossless, traitors } = line;
  if (traitors === 0 || claims.length === 0) return claims;
  const { system, criterion, inputSource, settings } = lossless;
  const conditions = { success: criterion.properties, unsafe: criterion.safety };
  const search = (setup: Setup): Work<Answer> => searchAllCases(setup, traitors);
  const searchWidely = function* (judged: readonly Condition[]): Work<Answer> {
    const wide = widenInputs(lossless, judged, readProbeLimits(settings));
    if (wide === null) return { status: 'proved' };
    return wide === 'unknown' ? { status: 'unknown' } : yield* search(wide);
  };

  if (listInputValues(system).length > 0) {
    // The caption names the system's own inputs, so the claims stand. Without an outcome, the grid has chosen those inputs.
    if (inputSource !== 'outcome') return claims;
    const proved = distinct(claims.flatMap((claim) => conditions[claim]));
    const answer = yield* searchWidely(proved);
    if (answer.status === 'broken') warnOnce(line, warnOfOtherInputs(lossless, answer.attack));
    else warnOnce(line, yield* reviewOwnInputs(lossless, proved, search));
    return claims;
  }
  const confirmed: Claim[] = [];
  for (const claim of claims) {
    const answer = yield* searchWidely(conditions[claim]);
    if (answer.status === 'proved') confirmed.push(claim);
    // A failure is no mistake, because null may be the only input with which the protocol is meant to succeed.
    if (answer.status === 'broken' && claim === 'unsafe')
      warnOnce(line, warnOfOtherInputs(lossless, answer.attack));
  }
  return confirmed;
}

/** The share of its usual effort that a search for crashes gets if it can only add a warning, and no claim depends on it. */
const WARNING_EFFORT = 0.03;

function* searchAllCases(setup: Setup, traitors: number): Work<Answer> {
  const { system, values, conduct } = setup;
  const exact: Answer = isInRounds(system) ? yield* runExactSearch(setup, traitors) : { status: 'unknown' };
  if (exact.status !== 'unknown' || conduct !== 'crashes') return exact;
  const share = listInputValues(system).length > 0 ? WARNING_EFFORT : 1;
  const settings = { ...setup.settings, plans: share * setup.settings.plans };
  const search = new CrashSearch({ ...setup, settings }, traitors, () => {});
  let isExhaustive = false;
  try {
    const inputs = values ? fillInputs(system, values[0] ?? null) : system.inputs;
    ({ isExhaustive } = yield* search.findWorst([crashAtStart([], inputs)]));
  } catch (error) {
    // A handler need not work on inputs that the user has never given it.
    if (!isUserError(error)) throw error;
  }
  if (search.violation) return { status: 'broken', attack: search.violation };
  return { status: isExhaustive ? 'proved' : 'unknown' };
}
