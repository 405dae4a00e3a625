/*
 * Finds the worst case at each point of a *line*: the points of one protocol that differ only in their loss rate. Stages 1 to 4 propose
 * scenarios, stage 5 chooses among them, and stages 6 and 7 look for unsafe runs that this choice may hide.
 *
 * 1. **Lossless search** (`lossless-search.ts`), if the line `isSearched`. The search of `tolerance` looks for an attack without loss.
 *    Stages 2 to 4 are skipped if its answer is exact, no point has loss, and the user has given the system no outcome `success`,
 *    `unsafe` or `undecided`. If the model of stage 3 serves the protocol, the random search is shortened. So for a line with loss,
 *    stage 2 and the building of that model come first.
 * 2. **Positions and inputs** (`casts.ts`). A *cast* says which nodes are traitors, and what the inputs are.
 * 3. **Local search over scripts** (`scripts/`). A *script* is a cast with a fixed list of lies. `planScripts` returns null where
 *    scripts do not apply, as for random lies.
 * 4. **Shortlist**, unless stage 3 has run and reports that scripts suffice. Successive halving (`competition.ts`) keeps the worst
 *    casts, and under the strategy 'strongest', the worst of many random plans. A *plan* is a strategy of the adversary, which reacts
 *    to the run.
 * 5. **Measurement.** The candidate that leaves the fewest successes is measured on the trials of the row.
 * 6. **Search for harm** (`worst-harm.ts`). If another scenario may make more runs unsafe, the search is repeated for that goal.
 * 7. **Proof under any loss** (`any-loss.ts`). If hardly any trial of a protocol in rounds was unsafe, the exact search settles whether
 *    any run is.
 *
 * `findWorstLies` runs stages 1 to 5. If the faulty nodes only crash, `findWorstCrashes` does instead: stage 1 is then only the exact
 * search, no stage is skipped, and `crash-search.ts` takes the place of stages 3 and 4. Under loss, stage 5 starts with
 * `crash-descent.ts`.
 */

import type { Cast } from '../fuzz/timed/arena.js';
import { ONE_ASSIGNMENT, qualifyClaim } from '../question/other-inputs.js';
import type { Ranges } from '../trials/extremes.js';
import { shareCache } from '../trials/known-steps.js';
import { deferTable } from '../trials/rounds/round-trials.js';
import {
  type Attack,
  type Crashes,
  omitEmptyScript,
  type Scenario,
  type Script,
  type Work,
} from '../trials/scenario.js';
import { UnsafeScenarios } from '../trials/unsafe-scenarios.js';
import { type AnyLossResult, settleAnyLoss } from './any-loss.js';
import {
  chooseCasts,
  type FewestSuccesses,
  findScripts,
  type LineSearch,
  listLosslessPlans,
  measureCandidates,
  planScripts,
  shortlist,
} from './candidates.js';
import { listCasts } from './casts.js';
import type { Measured } from './competition.js';
import { type Coverage, CrashSearch, crashAtStart, type WorstCrashes } from './crash-search.js';
import { type Line, listCastRates, listSearchRates, type RateCores } from './line.js';
import { explainAttack, type LosslessResult, searchLossless, searchRandomly } from './lossless-search.js';
import { findRanges } from './ranges.js';
import type { FoundScripts, ScriptSearch } from './scripts/find-scripts.js';
import { findWorstHarm } from './worst-harm.js';

/** 'success' stands for a rate of 100%, and 'unsafe' for one of 0%. */
export type Claim = 'success' | 'unsafe';

/** The scenario that leaves the fewest successes at one point, its trials, and what the search has covered. */
export interface WorstCase extends Measured {
  /**
   * Present if another scenario makes more runs unsafe, by more than a standard error. The row's column `unsafe` then comes from this
   * scenario, and every other column from `scenario`.
   */
  readonly harm?: Measured | undefined;
  /**
   * The rates that the exact search has proved: 'success' for 100%, and 'unsafe' for 0%. Empty at a point with loss.
   *
   * A rate is left out if a trial contradicts it. That can happen to a proved protocol, because a limit may cut its trials off.
   */
  readonly proved: readonly Claim[];
  /** Whether a proof or an exhaustive search is not claimed, because the nodes read inputs whose values are unknown. */
  readonly isWithheld: boolean;
  /** Present at a point with loss, if hardly any trial of its line was unsafe and the exact search has settled whether any run is. */
  readonly anyLoss?: AnyLossResult | undefined;
  /**
   * The casts in which silent traitors do the most harm, as scenarios, and the same at every point of the line. Under the strategy
   * 'random' they lie at random instead. If stages 2 to 4 were skipped, these are all the default casts, unranked. Empty for crashes.
   */
  readonly silences: readonly Scenario[];
  /**
   * Present only for crashes. At a loss rate without a search of its own, it adds up the cases of all searches, and is not exhaustive.
   */
  readonly coverage?: Coverage | undefined;
  /** The ranges of the user's own outcomes and measures. Present only at a point without loss; see `ranges.ts`. */
  readonly ranges?: Ranges | undefined;
  /** A node whose crash alone makes every run fail. Present only if no trial has succeeded. */
  readonly ruinousNode?: number | undefined;
}

/**
 * What the searches have found for fewer traitors. More traitors can do the same, so these are candidates too.
 *
 * Lines that differ only in `traitors` or `crashed`, and have the same `depth`, share one object. They must be searched in ascending
 * order of that number, because each search adds its own findings at the front of these arrays.
 */
export interface Findings {
  /** The plans that the random search has found to violate a property without loss. */
  readonly attacks: Attack[];
  /** The candidates that the crash search has chosen. */
  readonly crashes: Crashes[];
  /** The scenarios that have become the `harm` of some point. */
  readonly harmful: Scenario[];
}

/** Returns the worst case at each loss rate, and adds to the findings. */
export function* findWorstCases(given: Line, findings: Findings, cores: RateCores): Work<WorstCase[]> {
  const knownSteps = {
    getTable: given.sharesHandlers ? deferTable(given.lossless) : undefined,
    getCache: shareCache(given.lossless, given.setups.values()),
  };
  const line = { ...given, knownSteps, cores, unsafe: new UnsafeScenarios() };
  const found =
    line.strategy === 'crash' && line.traitors > 0
      ? yield* findWorstCrashes(line, findings.crashes)
      : yield* findWorstLies(line, findings.attacks);
  const { harms, isProvedSafe } = yield* findWorstHarm(line, found, findings.harmful);

  const unsafeTrials = [...found.cases, ...harms.values()].map(({ totals }) => totals.verdicts.unsafe);
  const anyLoss = yield* settleAnyLoss(line, Math.max(...unsafeTrials));

  const cases: WorstCase[] = [];
  for (const [point, setup] of [...line.setups.values()].entries()) {
    const worst = found.cases[point] as Measured;
    const harm = harms.get(point);
    const coverage = found.coverage?.[point];
    // A limit on its trials may have made a proved protocol fail nevertheless.
    const isPerfect = {
      success: worst.totals.first.failed === undefined,
      unsafe: worst.totals.first.unsafe === undefined && harm === undefined,
    };
    const isLossless = setup.system.network.loss === 0;
    const isProved = { success: found.lossless?.exact?.proves === 'all', unsafe: isProvedSafe };
    const claims = (['success', 'unsafe'] as const).filter(
      (claim) => isPerfect[claim] && ((isLossless && isProved[claim]) || coverage?.isExhaustive),
    );
    const isClaimed = line.traitors > 0 && claims.length > 0;
    const isWithheld = isClaimed && setup.inputSource === 'unknown';
    if (isClaimed) line.warn(isWithheld ? ONE_ASSIGNMENT : qualifyClaim(setup));
    cases.push({
      ...worst,
      harm,
      proved: claims.filter((claim) => !isWithheld && isLossless && isProved[claim]),
      anyLoss: anyLoss.get(setup),
      silences: found.silences,
      ranges: isLossless ? yield* findRanges(setup, line, worst, point) : undefined,
      isWithheld,
      ruinousNode: worst.totals.verdicts.success === 0 ? found.ruinousNode : undefined,
      coverage: coverage && isWithheld ? { cases: coverage.cases, isExhaustive: false } : coverage,
    });
  }
  return cases;
}

const keepSilent = (cast: Cast): Scenario => ({ kind: 'silent', cast });

const hasLoss = ({ setups }: Line): boolean => Math.max(...setups.keys()) > 0;

/** The model finds the attacks that consist of loyal words. The random search is then needed only for odd lies, which it meets early. */
const SHARE_BESIDE_MODEL = 0.1;

/** Lists the casts, and prepares the search for scripts if they apply. */
function* prepareLies(
  line: LineSearch,
  attacks: readonly Attack[],
): Work<{ readonly casts: Cast[]; readonly search: ScriptSearch | null }> {
  const casts = yield* chooseCasts(line, keepSilent);
  return { casts, search: planScripts(line, casts, attacks) };
}

/** A user who limits the steps, or tests the validation of messages, relies on the whole random search. */
function mayShortenSearch(line: Line): boolean {
  const { malformed, limits } = line.lossless.settings;
  return (
    line.isSearched && line.traitors > 0 && hasLoss(line) && malformed !== true && limits.steps === undefined
  );
}

/** What stages 1 to 3 have proposed. */
interface Proposals {
  /** Absent if stage 1 was not run. */
  readonly lossless: LosslessResult | undefined;
  /** Whether the random search of stage 1 had only a part of its steps. */
  readonly isShortened: boolean;
  readonly casts: readonly Cast[];
  /** Null if scripts could not be used. */
  readonly scripts: FoundScripts | null;
}

/** How stages 1 to 3 have ended. */
type LieSearchEnding =
  // The exact search of stage 1 has answered the whole question.
  | { readonly kind: 'settled'; readonly lossless: LosslessResult }
  // Stage 1 was shortened because of the model of stage 3, but that model has failed, so an attack may have been missed.
  | { readonly kind: 'model failed' }
  | { readonly kind: 'proposed'; readonly proposals: Proposals };

/**
 * Runs stages 1 to 5.
 *
 * @param attacks those found for fewer traitors, to which it adds
 * @param mayShorten whether the random search of stage 1 may be shortened if the model of stage 3 serves the protocol
 */
function* findWorstLies(
  line: LineSearch,
  attacks: Attack[],
  mayShorten = mayShortenSearch(line),
): Work<FewestSuccesses> {
  const ending = yield* searchLies(line, attacks, mayShorten);
  switch (ending.kind) {
    case 'settled':
      return yield* measureExactAnswer(line, ending.lossless);
    case 'model failed':
      return yield* findWorstLies(line, attacks, false);
    case 'proposed':
      return yield* measureProposals(line, attacks, ending.proposals);
  }
}

/** Runs stages 1 to 3, and adds to `attacks`. */
function* searchLies(line: LineSearch, attacks: Attack[], mayShorten: boolean): Work<LieSearchEnding> {
  // Only building the model shows whether it serves. So if that can shorten stage 1, stage 2 and the model come first.
  const preparedEarly = mayShorten ? yield* prepareLies(line, attacks) : undefined;
  const isShortened = preparedEarly?.search?.isModelled === true;

  // Stage 1.
  const lossless = line.isSearched
    ? yield* runLosslessSearch(line, isShortened ? SHARE_BESIDE_MODEL : 1)
    : undefined;
  attacks.unshift(...(lossless?.attacks ?? []));
  // The exact search knows neither loss, nor which of its equally successful runs an outcome of the user's would prefer.
  if (lossless?.exact && !hasLoss(line) && line.lossless.criterion.isSettledByProperties)
    return { kind: 'settled', lossless };
  // Its attack has few lies, and is easily spoilt by a loss, so the random search adds others.
  if (lossless?.exact?.attack && !isShortened)
    attacks.unshift(...(yield* searchRandomly(line.lossless, line.traitors)).attacks);

  // Stages 2 and 3.
  const { casts, search } = preparedEarly ?? (yield* prepareLies(line, attacks));
  const scripts = search && (yield* findScripts(line, search, lossless?.exact?.proves === 'all'));

  // The full random search can add nothing if the short one has found an attack, or the exact one has shown that there is none.
  const hasModelFailed = isShortened && !(scripts && search.isModelled);
  const mayHaveMissedAttack = lossless?.attacks.length === 0 && lossless.exact?.attack !== null;
  if (hasModelFailed && mayHaveMissedAttack) return { kind: 'model failed' };
  return { kind: 'proposed', proposals: { lossless, isShortened, casts, scripts } };
}

/** Runs stage 5 on the attack of the exact search, or on silent traitors if no attack exists. */
function* measureExactAnswer(line: LineSearch, lossless: LosslessResult): Work<FewestSuccesses> {
  const silences = listCasts(line.lossless, line.traitors).map(keepSilent);
  const fixed = lossless.exact?.attack ? [lossless.exact.attack] : silences;
  return { cases: yield* measureCandidates(line, () => ({ fixed, plans: [] })), silences, lossless };
}

/** Runs stages 4 and 5. */
function* measureProposals(
  line: LineSearch,
  attacks: readonly Attack[],
  { lossless, isShortened, casts, scripts }: Proposals,
): Work<FewestSuccesses> {
  const { traitors, strategy } = line;
  const kind = strategy === 'random' && traitors > 0 ? 'random' : 'silent';
  const unscripted = (scripts?.silences ?? casts).map((cast): Scenario => ({ kind, cast }));

  // Stage 4. If stage 3 has run, it has already chosen among the casts, so only the plans of the shortlist are used.
  const needsShortlist = scripts === null || scripts.needsPlans;
  const shortlisted = needsShortlist
    ? yield* shortlist(line, { fixed: unscripted, plans: yield* listFirstPlans(line, attacks) })
    : null;
  const silences = scripts ? unscripted : (shortlisted?.fixed ?? []);
  const plans = shortlisted ? [...attacks, ...shortlisted.plans] : [];

  // Stage 5. A point's script has already competed with the silences.
  const exactAttacks = lossless?.exact?.attack ? [lossless.exact.attack] : [];
  const cases = yield* measureCandidates(line, (point) => {
    const own = scripts ? [omitEmptyScript(scripts.scripts[point] as Script)] : silences;
    return { fixed: [...own, ...exactAttacks], plans };
  });
  if (traitors > 0 && lossless?.hasFewRuns && !isShortened) markWeakEvidence(cases);
  return { cases, silences, lossless, scripts };
}

function* runLosslessSearch({ lossless, traitors, warn }: Line, share: number): Work<LosslessResult> {
  const result = yield* searchLossless(lossless, traitors, share);
  for (const [topic, text] of result.warnings) warn(text, topic);
  warn(yield* explainAttack(lossless, traitors, result.violates));
  return result;
}

/**
 * Lists the plans that enter stage 4 beside the random ones: further plans that break the protocol without loss, of which some may
 * survive loss better than the first. Empty unless the line has traitors, a known attack and a point with loss.
 */
function* listFirstPlans(line: Line, attacks: readonly Attack[]): Work<Scenario[]> {
  const isWorthwhile = line.traitors > 0 && attacks.length > 0 && listSearchRates(line).length > 1;
  return isWorthwhile ? yield* listLosslessPlans(line) : [];
}

/** @param known the crashes found for fewer faulty nodes, to which it adds */
function* findWorstCrashes(line: LineSearch, known: Crashes[]): Work<FewestSuccesses> {
  const { traitors, setups, warn } = line;
  const lossless = yield* searchLossless(line.lossless, traitors);
  for (const [topic, text] of lossless.warnings) warn(text, topic);
  const { exact } = lossless;
  const toScenario = (cast: Cast): Crashes => crashAtStart(cast.traitors, cast.inputs);
  const plain = (yield* chooseCasts(line, toScenario)).map(toScenario).toSpliced(1, 0, ...known);

  const searches = new Map<number, WorstCrashes>();
  let ruinousNode: number | undefined;
  for (const loss of listCastRates(line)) {
    const search = new CrashSearch(setups.get(loss) ?? line.lossless, line);
    const found =
      loss === 0 && exact ? yield* search.completeExact(plain, exact) : yield* search.findWorst(plain);
    if (loss === 0) ruinousNode = yield* search.findRuinousNode(found.candidates);
    line.unsafe.addAll(found.unsafe);
    searches.set(loss, found);
  }

  const fixed = [...searches.values()].flatMap(({ candidates }) => candidates);
  known.unshift(...fixed);
  const cases = yield* measureCandidates(line, () => ({ fixed, plans: [] }));
  if ([...searches.values()].every(({ hasFewRuns }) => hasFewRuns)) markWeakEvidence(cases);
  const elsewhere = {
    cases: [...searches.values()].reduce((sum, one) => sum + one.cases, 0),
    isExhaustive: false,
  };
  return {
    cases,
    silences: [],
    lossless,
    ruinousNode,
    coverage: [...setups.keys()].map((loss) => searches.get(loss) ?? elsewhere),
  };
}

/** After a short search, a failure is still a fact, but a rate of 100% is weak evidence. */
function markWeakEvidence(cases: readonly Measured[]): void {
  for (const { totals } of cases) if (totals.first.failed === undefined) totals.hasFewAttacks = true;
}
