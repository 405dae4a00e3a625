/* Runs the search of `tolerance` on a setup without loss: the exact one where it gives a verdict, and otherwise the random one. */

import { ArgumentError } from '../../util/arguments/errors.js';
import { type Finding, findInputCaveat, getMinimumRuns } from '../fuzz/diagnostics/caveats.js';
import { type Paced, Pacer } from '../fuzz/pacer.js';
import { FuzzSearch } from '../fuzz/search.js';
import { getTieTopic } from '../fuzz/timed/timed-runner.js';
import { consistency, type Property } from '../properties/properties.js';
import { listInputValues } from '../question/input-values.js';
import { listPossibleInputs } from '../question/inputs.js';
import type { Problem } from '../question/problem.js';
import { isInRounds, type RoundProblem } from '../question/round-model.js';
import type { RoundAttack } from '../rounds/choose-faults.js';
import { type ExactResult, searchRounds, toWork } from '../rounds/exact-search.js';
import { createProblem } from '../trials/attack-trials.js';
import { type Attack, omitEmptyScript, type Scenario, type Work } from '../trials/scenario.js';
import type { Setup } from '../trials/set-up.js';
import { DEFAULT_STEPS_PER_SIZE } from '../trials/settings.js';
import { capTraitors } from './casts.js';

export interface LosslessResult {
  /** The name of a property that one of the attacks violates. Undefined if no attack was found. */
  readonly violates: string | undefined;
  /** Present if the exact search has settled the question, so that the random one has not run. */
  readonly exact?: {
    /** Null if no attack exists. */
    readonly attack: Scenario | null;
    /**
     * Which properties are proved. 'invariants' means that there is an attack, but none on a property of the kind `always`. With 'none'
     * and no attack, the proof was vacuous, as when no node decides or the inputs make no difference.
     */
    readonly proves: 'all' | 'invariants' | 'none';
    /** True if no attack exists and every decision of every run comes in the same round, so that no fault can delay one. */
    readonly decidesAtOnce?: boolean;
  };
  /** The attacks of the random search, each once as a 'plan' and once as a 'schedule'. Empty if `exact` is present. */
  readonly attacks: readonly Attack[];
  /** Whether the random search had too few runs to rely on, by the rule of `tolerance`. False if it did not run. */
  readonly hasFewRuns: boolean;
  /** By their topics. */
  readonly warnings: ReadonlyMap<string, string>;
}

/**
 * Searches for an attack without loss. After one on liveness, it goes on to look for one on an invariant. For crashes, only the exact
 * search is run, so a result without `exact` then says nothing.
 *
 * @param share the part of its usual steps that the random search gets
 */
export function* searchLossless(setup: Setup, traitors: number, share = 1): Work<LosslessResult> {
  const exact = isInRounds(setup.system) ? yield* searchExactly(setup, traitors) : null;
  // Crashes have a search of their own.
  return (
    exact ?? (setup.conduct === 'crashes' ? NOTHING_FOUND : yield* searchRandomly(setup, traitors, share))
  );
}

const NOTHING_FOUND: LosslessResult = {
  violates: undefined,
  attacks: [],
  hasFewRuns: false,
  warnings: new Map(),
};

/** Progress is counted in trials. One takes about as long as this many steps of the random search. */
const STEPS_PER_TRIAL = 4;
/** The work between two pauses of the exact search takes about as long as this many trials. */
const TRIALS_PER_PAUSE = 100;

/** Runs the exact search, and reports its progress in trials. */
export function* runExactSearch(
  setup: Setup,
  traitors: number,
  work = toWork(setup.settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE),
): Work<ExactResult> {
  const result = yield* runRoundSearch(setup, traitors, (posed) => searchRounds(posed, work));
  return result ?? { status: 'unknown', reason: 'the searches refuse this system' };
}

/** Returns undefined for a system that the trials take, but the searches refuse, such as one with a delay of 0. */
export function* runRoundSearch<Result>(
  setup: Setup,
  traitors: number,
  start: (posed: RoundProblem) => Paced<Result>,
): Work<Result | undefined> {
  let problem: Problem;
  try {
    problem = createProblem(setup, traitors);
  } catch (error) {
    if (error instanceof ArgumentError) return undefined;
    throw error;
  }
  const search = start({ problem, faults: setup });
  let step = search.next();
  for (; !step.done; step = search.next()) yield TRIALS_PER_PAUSE;
  return step.value;
}

/** Restates an attack of the exact search, which must lose no message. */
export const toScenario = ({ conduct }: Setup, { cast, lies, stops }: RoundAttack): Scenario =>
  conduct === 'crashes' ? { kind: 'crash', cast, stops } : omitEmptyScript({ kind: 'script', cast, lies });

export const withProperties = (setup: Setup, properties: readonly Property[]): Setup => ({
  ...setup,
  criterion: { ...setup.criterion, properties },
});

/** Returns null if the search gives no verdict. */
function* searchExactly(setup: Setup, traitors: number): Work<LosslessResult | null> {
  const first = yield* runExactSearch(setup, traitors);
  if (first.status === 'unknown') return null;
  if (first.status !== 'broken') {
    const vacuity = first.status === 'vacuous' ? first.finding : findIgnoredInputs(setup);
    const decidesAtOnce = first.status === 'proved' && first.decidesAtOnce;
    const exact = { attack: null, proves: vacuity ? 'none' : 'all', decidesAtOnce } as const;
    return { ...NOTHING_FOUND, warnings: new Map(vacuity ? [vacuity] : []), exact };
  }

  const invariants = setup.criterion.properties.filter(({ kind }) => kind === 'always');
  const needsMore = first.attack.property.kind !== 'always' && invariants.length > 0;
  const second = needsMore ? yield* runExactSearch(withProperties(setup, invariants), traitors) : first;
  const found = second.status === 'broken' ? second.attack : first.attack;
  const proves = second.status === 'proved' && findIgnoredInputs(setup) === null ? 'invariants' : 'none';
  return {
    ...NOTHING_FOUND,
    violates: found.property.name,
    exact: { attack: toScenario(setup, found), proves },
  };
}

/** The exact search sees only the inputs that it is given. If `compare` has kept them unasked, others must make a difference. */
export function findIgnoredInputs(setup: Setup): Finding | null {
  const { system, values, inputSource } = setup;
  const needsNone = inputSource === 'outcome' && listInputValues(system).length === 0;
  if (values !== null || inputSource === 'option' || needsNone) return null;
  return findInputCaveat(createProblem({ ...setup, ...listPossibleInputs(system) }, 0));
}

export function* searchRandomly(setup: Setup, most: number, share = 1): Work<LosslessResult> {
  const traitors = capTraitors(setup, most);
  const problem = createProblem(setup, traitors);
  const attacks: Attack[] = [];
  const warnings = new Map<string, string>();
  let { properties } = problem;
  // Without traitors, only inputs and delays are searched.
  let steps = Math.ceil(
    share * (setup.settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE / (traitors === 0 ? 10 : 1)),
  );
  let runs = 0;
  while (properties.length > 0 && steps > 0) {
    const search = new FuzzSearch({ ...problem, properties }, steps, true, false, new Pacer());
    let reported = 0;
    for (const _ of search.run(null)) {
      yield (search.steps - reported) / STEPS_PER_TRIAL;
      reported = search.steps;
    }
    for (const { text, topic } of search.notices.values())
      if (!warnings.has(topic)) warnings.set(topic, text);
    runs += search.runs;
    const found = [...search.found.values()].map(({ witness }) => witness);
    for (const { plan, property } of found) {
      const violates = properties[property]?.name;
      if (plan && violates)
        attacks.unshift(
          { kind: 'plan', plan, traitors, violates },
          { kind: 'schedule', plan, traitors, violates },
        );
    }
    if (found.length === 0 || found.some(({ script }) => script?.by === 'state')) break;
    properties = properties.filter(({ kind }) => kind === 'always');
    steps -= search.steps;
  }
  // A violation that needs a tie is of no interest beside one that does not.
  if (attacks.length > 0) for (const { name } of problem.properties) warnings.delete(getTieTopic(name));
  return { violates: attacks[0]?.violates, attacks, warnings, hasFewRuns: runs < getMinimumRuns(problem) };
}

/** Points out an attack that may be due to the experiment, and not to the protocol. */
export function* explainAttack(
  lossless: Setup,
  traitors: number,
  violates: string | undefined,
): Work<string | null> {
  const { criterion, system, timing } = lossless;
  if (violates === undefined) return null;
  if (traitors === 0)
    return `It violates '${violates}' without any traitor, for some inputs or delays that ${timing} timing allows. To see such a run, give its properties and this timing to tolerance().`;
  if (criterion.source !== 'consensus' || violates === 'consistency' || system.nodes <= 3 * traitors)
    return null;
  // Every kind of consensus promises agreement. If the traitors can break that too, the choice of properties is not to blame.
  if (violates === 'unanimity') {
    const agreement = withProperties(lossless, [consistency]);
    if ((yield* searchLossless(agreement, traitors)).violates !== undefined) return null;
  }
  const control = yield* searchLossless(lossless, 0);
  if (control.violates !== undefined) return yield* explainAttack(lossless, 0, control.violates);
  return `It is judged as consensus, and traitors violate '${violates}'. If it does not promise that, list what it does promise in the option \`properties\`.`;
}
