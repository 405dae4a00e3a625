/* The stages that propose scenarios for the points of a line, and the one that chooses among them. `worst-case.ts` has their order. */

import { specifications } from '../built-ins/specification.js';
import type { Cast } from '../fuzz/timed/arena.js';
import { isUserError } from '../shrink/goals.js';
import type { Attack, Scenario, Work } from '../trials/scenario.js';
import type { Totals } from '../trials/totals.js';
import { TrialRunner } from '../trials/trials.js';
import type { UnsafeScenarios } from '../trials/unsafe-scenarios.js';
import { capTraitors, findMissedCasts, listCasts, listOtherCasts } from './casts.js';
import { FIRST_COMPETITION_TRIAL, type Measured } from './competition.js';
import type { Coverage } from './crash-search.js';
import { countHarmless } from './harm.js';
import { type Line, listCastRates, listSearchRates, type RateCores, runTasks } from './line.js';
import type { LosslessResult } from './lossless-search.js';
import { type FoundScripts, prepareScripts, type ScriptSearch } from './scripts/find-scripts.js';

/** The search of one line. */
export interface LineSearch extends Line {
  readonly cores: RateCores;
  /** Every stage adds the scenarios in which it has seen an unsafe run. */
  readonly unsafe: UnsafeScenarios;
}

/** Scenarios that may be the worst at a point. Plans are kept apart, because their trials are slower. */
export interface Candidates {
  /** Those that have a `cast`: silence, random lies, scripts and crashes. */
  readonly fixed: readonly Scenario[];
  /** Those of the kinds 'plan' and 'schedule'. */
  readonly plans: readonly Scenario[];
}

/** The result of stages 1 to 5 of `worst-case.ts`, on which stage 6 builds. */
export interface FewestSuccesses {
  /** The worst scenario at each loss rate, in the order of `Line.setups`. */
  readonly cases: readonly Measured[];
  /** See `WorstCase.silences`. */
  readonly silences: readonly Scenario[];
  /** Present if stage 1 was run. */
  readonly lossless?: LosslessResult | undefined;
  /** The result of stage 3. Null if scripts could not be used, and absent for crashes or if stage 1 was final. */
  readonly scripts?: FoundScripts | null;
  /** Present only for crashes, in the order of `cases`. */
  readonly coverage?: readonly Coverage[];
  /** See `WorstCase.ruinousNode`. */
  readonly ruinousNode?: number | undefined;
}

/**
 * Lists the casts to try: the default ones of `listCasts`, and those of `findMissedCasts`. The first default one stays first, and wins
 * ties. The missed ones come directly after it, because a later stage may have room for only a few.
 *
 * @param toScenario makes the scenario in which a cast's faulty nodes do nothing
 */
export function* chooseCasts(line: LineSearch, toScenario: (cast: Cast) => Scenario): Work<Cast[]> {
  const { lossless, setups, traitors, warn } = line;
  const usual = listCasts(lossless, traitors);
  // Under loss, a built-in protocol's worst casts are among the usual ones. Without it, a theorem may say that none does harm.
  const isBuiltIn = specifications.has(lossless.system.outcomes);
  if (isBuiltIn && line.isAttackable && line.strategy === 'strongest' && !line.isSearched) return usual;
  const rates = isBuiltIn ? [0] : listSearchRates(line);
  // The search for lies ranks its casts anyway, and on cached steps, which are several times faster.
  if (rates.length > 1 && line.isSearched && traitors > 0)
    return [...usual, ...listOtherCasts(lossless, usual)];
  const runners = rates.map(
    (loss) => new TrialRunner(setups.get(loss) ?? lossless, 0, warn, true, line.knownSteps),
  );
  const missed = yield* findMissedCasts(runners, usual, toScenario);
  for (const { unsafe } of runners) line.unsafe.addAll(unsafe.entries);
  return usual.toSpliced(1, 0, ...missed);
}

/**
 * Prepares the search for the worst script at each point. Returns null where scripts cannot be used.
 *
 * @param attacks those of the lossless search, whose lies a script may repeat
 */
export function planScripts(
  line: LineSearch,
  casts: readonly Cast[],
  attacks: readonly Attack[],
): ScriptSearch | null {
  const { strategy, lossless } = line;
  const mayLie = strategy === 'strongest';
  // With more than two values, the casts have too small a part of the inputs, so silent traitors need a search too.
  const searchesSilence = strategy !== 'random' && line.traitors > 0 && (lossless.values?.length ?? 0) > 2;
  if (!line.isAttackable || !(mayLie || searchesSilence)) return null;
  const traitors = mayLie && line.traitors > 0 ? capTraitors(lossless, line.traitors) : line.traitors;
  try {
    return prepareScripts({
      ...line,
      mainRates: listCastRates(line),
      traitors,
      casts,
      attacks,
      mayLie,
      searchesSilence,
    });
  } catch (error) {
    return leaveToPlans(error);
  }
}

/** @param hasProof whether the lossless search has proved every property */
export function* findScripts(line: Line, search: ScriptSearch, hasProof: boolean): Work<FoundScripts | null> {
  // An outcome of the user's may fail although every property holds.
  const isProved = !line.isSearched || (hasProof && line.lossless.criterion.isSettledByProperties);
  try {
    return yield* search.run(line.strategy === 'strongest' && isProved);
  } catch (error) {
    return leaveToPlans(error);
  }
}

/** The plans meet the user's mistake again, and report it with the run that leads there. */
function leaveToPlans(error: unknown): null {
  if (isUserError(error)) return null;
  throw error;
}

/** Without loss a plan needs only one run, so this many times more are tried. */
const LOSSLESS_PLAN_FACTOR = 16;

/** Lists further plans that break the protocol without loss. The first attack found may be one that a single lost message spoils. */
export function* listLosslessPlans({ lossless, traitors, warn }: Line): Work<Scenario[]> {
  const { plans } = lossless.settings;
  const runner = new TrialRunner(lossless, 0, warn);
  const found: Scenario[] = [];
  for (let number = plans; number < LOSSLESS_PLAN_FACTOR * plans && found.length < plans / 2; number++) {
    const scenario: Scenario = {
      kind: 'plan',
      traitors: capTraitors(lossless, traitors),
      plan: { number, beginning: [] },
    };
    if (countHarmless(yield* runner.measure(scenario, 1, FIRST_COMPETITION_TRIAL)) === 0)
      found.push(scenario);
  }
  return found;
}

/** Keeps the most harmful of some candidates at each of a few loss rates. Lying traitors get random plans in addition. */
export function* shortlist(line: LineSearch, { fixed, plans }: Candidates): Work<Candidates> {
  const { recipe, strategy, traitors, lossless } = line;
  const planTraitors = strategy === 'strongest' && traitors > 0 ? capTraitors(lossless, traitors) : 0;
  const planRates = listSearchRates(line);
  const tasks = listCastRates(line).map((loss) => ({
    recipe,
    stage: 'shortlist' as const,
    loss,
    point: 0,
    casts: fixed,
    attacks: plans,
    planTraitors: planRates.includes(loss) ? planTraitors : 0,
  }));
  const results = yield* runTasks(line, line.cores, tasks);
  for (const { unsafe } of results) line.unsafe.addAll(unsafe);
  return {
    fixed: fixed.filter((_, i) => results.some(({ casts }) => casts.includes(i))),
    plans: results.flatMap(({ attacks }) => attacks),
  };
}

/**
 * Chooses the worst candidate at each point, and measures it on the trials of the row.
 *
 * @param points positions among the line's loss rates. Default: all.
 */
export function* measureCandidates(
  line: LineSearch,
  listCandidates: (point: number) => Candidates,
  points = [...line.setups.keys()].map((_, point) => point),
): Work<Measured[]> {
  const rates = [...line.setups.keys()];
  const tasks = points.map((point) => {
    const { fixed: casts, plans: attacks } = listCandidates(point);
    const loss = rates[point] as number;
    const { recipe, traitors: mostCrashes } = line;
    return { recipe, stage: 'measure' as const, loss, point, casts, attacks, planTraitors: 0, mostCrashes };
  });
  const results = yield* runTasks(line, line.cores, tasks);
  for (const { unsafe } of results) line.unsafe.addAll(unsafe);
  return results.map(({ casts: [cast], attacks: [attack], totals }, i) => ({
    scenario: attack ?? (tasks[i]?.casts[cast as number] as Scenario),
    totals: totals as Totals,
  }));
}
