/*
 * Finds the lowest and the highest value of the user's own outcomes and measures at a point without loss.
 *
 * The case with the fewest successes need not be the worst for them. In approximate agreement, a silent traitor already keeps the nodes
 * from deciding the same value, but leaves them close together. One that tells some of them 0 and others 8 drives them far apart.
 *
 * The first of these stages that covers every case gives the ranges:
 *
 * 1. **Enumeration** of all inputs and crashes (`crash-search.ts`), unless there are traitors.
 * 2. **The exact search**, for a protocol in rounds. It reports each end that widens a range, and the simulator confirms those.
 *
 * Otherwise, the measures get the extremes of the row's trials and of a search for attacks, which are marked as not exhaustive. Every value
 * comes from a trial that `run` can replay.
 */
import type { End, System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { findOriginal } from '../built-ins/changed-copies.js';
import { listOwnOutcomes, specifications } from '../built-ins/specification.js';
import { Pacer } from '../fuzz/pacer.js';
import { Arena } from '../fuzz/timed/arena.js';
import { atEnd } from '../properties/properties.js';
import { isInRounds } from '../question/round-model.js';
import { Random } from '../random/random.js';
import type { RoundAttack } from '../rounds/choose-faults.js';
import { toWork, visitViolations } from '../rounds/exact-search.js';
import { isUserError } from '../shrink/goals.js';
import { createProblem } from '../trials/attack-trials.js';
import { Extremes, evaluateOwnResults, type OwnValues, RANGE_ENDS, type Ranges } from '../trials/extremes.js';
import { omitEmptyScript, type Scenario, type Work } from '../trials/scenario.js';
import type { Setup } from '../trials/set-up.js';
import { DEFAULT_STEPS_PER_SIZE } from '../trials/settings.js';
import { listOwnResults, type OwnResult } from '../trials/totals.js';
import { TrialRunner } from '../trials/trials.js';
import { capTraitors, listCasts, listOtherCasts } from './casts.js';
import type { Measured } from './competition.js';
import { CrashSearch } from './crash-search.js';
import type { Line } from './line.js';
import { runRoundSearch, toScenario, withProperties } from './lossless-search.js';
import { CachedTrials } from './scripts/cached-trials.js';
import { collectWords } from './scripts/collect-words.js';
import { type Draft, toScript } from './scripts/draft.js';

/** The events that the random plans and the scripts get by default. `limits.steps` raises both in proportion. */
const EVENTS = { plans: 10_000, scripts: 60_000 };

/** The limit of the exact search for a system that has outcomes, but no measure. It takes about a second. */
const WORK_FOR_OUTCOMES = 20_000_000;

/** The probabilities of drawing a script afresh, and of drawing some rounds of the best one anew. Otherwise, that gets a small change. */
const REDRAW = { whole: 0.15, part: 0.25 };

/** Keeps the stream of this search's choices apart from the others. */
const PURPOSE = 95;

/**
 * Returns undefined if the system has no results of its own, or the line has only one case.
 *
 * @param worst the row's scenario and its trials, which every range must include
 * @param stream the index of the point in its line
 */
export function* findRanges(
  given: Setup,
  line: Line,
  worst: Measured,
  stream: number,
): Work<Ranges | undefined> {
  const choosesNodes = line.strategy === 'crash' || line.isAttackable;
  const own = listOwnResults(given.system).filter((result) => isUsersOwn(given.system, result));
  if (given.redraw || own.length === 0 || !(choosesNodes || (given.values?.length ?? 0) > 1))
    return undefined;

  const setup = { ...given, horizon: worst.totals.horizon, givesUp: worst.totals.givesUp };
  const search = new RangeSearch(setup, line, stream);
  const hasMeasure = own.some(({ kind }) => kind === 'measure');
  let ranges: Ranges | undefined;
  if (yield* search.coverEveryCase(hasMeasure)) ranges = search.extremes.list();
  else if (hasMeasure && choosesNodes) ranges = yield* search.estimateMeasures(worst);

  for (const key of own.map(({ kind, name }) => `${kind} ${name}`)) {
    const failure = search.extremes.failures.get(key);
    // A result that fails in the row's own trials gets another warning, and no column at all.
    if (failure && !(key in worst.totals.errors)) line.warn(failure.error, `range of ${key}`);
  }
  return ranges;
}

function isUsersOwn(system: System, { kind, name }: OwnResult): boolean {
  if (kind === 'outcome') return listOwnOutcomes(system).includes(name);
  return (
    !specifications.has(system.outcomes) || system.measures !== (findOriginal(system) ?? system).measures
  );
}

class RangeSearch {
  readonly extremes = new Extremes();
  private readonly setup: Setup;
  private readonly line: Line;
  private readonly results: readonly OwnResult[];
  private readonly runner: TrialRunner;
  private readonly steps: number;
  private trials = 0;
  private events = 0;

  constructor(setup: Setup, line: Line, stream: number) {
    this.setup = setup;
    this.line = line;
    this.results = listOwnResults(setup.system);
    // The search for the fewest successes has given the warnings that concern the row.
    this.runner = new TrialRunner(setup, stream, () => {}, true, line.knownSteps);
    this.steps = setup.settings.limits.steps ?? DEFAULT_STEPS_PER_SIZE;
  }

  /** Runs stages 1 and 2, and returns whether one of them has finished. */
  *coverEveryCase(hasMeasure: boolean): Work<boolean> {
    const { setup, line } = this;
    if (line.strategy === 'crash' || line.traitors === 0) {
      const crashes = new CrashSearch(setup, { ...line, withstandsCrashes: false });
      if (yield* crashes.findExtremes(this.extremes, hasMeasure)) return true;
    }
    if (!isInRounds(setup.system) || (line.strategy === 'random' && line.traitors > 0)) return false;
    return yield* this.searchExactly(hasMeasure ? toWork(this.steps) : WORK_FOR_OUTCOMES);
  }

  private *searchExactly(work: number): Work<boolean> {
    const { setup, results } = this;
    const claimed = new Extremes<RoundAttack>();
    // A property that never reads the inputs is evaluated once for each end, and a measure cannot read them.
    const readsInputs = results.some(({ kind }) => kind === 'outcome');
    let latest: OwnValues = new Map();
    const isWithinRanges = atEnd('range', (end: End, system: System) => {
      const { inputs } = readsInputs ? system : setup.system;
      latest = evaluateOwnResults(results, { end, cast: { traitors: [], inputs } });
      return claimed.coversAll(latest);
    });
    const isComplete = yield* runRoundSearch(
      withProperties(setup, [isWithinRanges]),
      this.line.traitors,
      (posed) => visitViolations(posed, work, (attack) => claimed.add(latest, attack)),
    );

    for (const { witnesses } of claimed.list().values())
      for (const end of RANGE_ENDS) this.runTrial(toScenario(setup, witnesses[end]));
    // Otherwise a result that fails somewhere would get a range from the witnesses of the other results.
    for (const { witness } of claimed.failures.values()) this.runTrial(toScenario(setup, witness));
    const confirmed = this.extremes.list();
    return (
      isComplete === true &&
      [...claimed.failures.keys()].every((key) => this.extremes.failures.has(key)) &&
      [...claimed.list()].every(([key, { range }]) => deepEqual(confirmed.get(key)?.range, range))
    );
  }

  /** Returns the extremes of the measures over a search for attacks and the row's trials. */
  *estimateMeasures(worst: Measured): Work<Ranges> {
    yield* this.attack();
    yield* this.includeTrials(worst);
    const measures = [...this.extremes.list()].filter(([key]) => key.startsWith('measure '));
    return new Map(
      measures.map(([key, one]) => [key, { ...one, range: { ...one.range, exhaustive: false } }]),
    );
  }

  /** Tries what the line's traitors may do. Stage 1 has tried the crashes. */
  private *attack(): Work<void> {
    const { setup, line } = this;
    if (line.strategy === 'crash' || line.strategy === 'random') return;
    const effort = this.steps / DEFAULT_STEPS_PER_SIZE;
    const casts = listCasts(setup, line.traitors);
    for (const cast of [...casts, ...listOtherCasts(setup, casts)]) {
      if (this.events > effort * EVENTS.scripts) break;
      this.runTrial({ kind: 'silent', cast });
      yield 1;
    }
    if (line.strategy === 'silent' || line.traitors === 0) return;

    const traitors = capTraitors(setup, line.traitors);
    for (let number = 0, limit = this.events + effort * EVENTS.plans; this.events < limit; number++) {
      this.runTrial({ kind: 'plan', traitors, plan: { number, beginning: [] } });
      yield 1;
    }
    yield* this.climb(traitors, this.events + effort * EVENTS.scripts);
    // Fewer traitors leave more loyal nodes, which a measure may count or add up. These sizes share one further budget.
    const fewest = Math.max(1, setup.system.faulty?.length ?? 0);
    for (let fewer = fewest; fewer < traitors; fewer++)
      yield* this.climb(fewer, this.events + (effort * EVENTS.scripts) / (traitors - fewest));
  }

  /** Improves one script for each end of each measure, in turn. A tie replaces it, because most single changes leave the value alone. */
  private *climb(traitors: number, limit: number): Work<void> {
    const { setup } = this;
    const random = new Random(setup.settings.seed, PURPOSE);
    const cached = new CachedTrials(new Arena(createProblem(setup, traitors), new Pacer()));
    const problem = { lossless: setup, traitors, mayLie: true, attacks: [], warn: () => {} };
    const { writer, hasLiars } = collectWords(problem, cached, random);
    if (!hasLiars) return;
    writer.mayLie = true;

    const goals = this.results
      .filter(({ kind }) => kind === 'measure')
      .flatMap(({ name }) => [-1, 1].map((sign) => ({ key: `measure ${name}`, sign })));
    const best = new Map<object, { readonly draft: Draft; readonly score: number }>();
    const propose = (parent: Draft | undefined): Draft => {
      const chance = random.fraction();
      if (parent === undefined || chance < REDRAW.whole) return writer.drawSplit();
      return chance < REDRAW.whole + REDRAW.part ? writer.drawSplit(parent) : writer.vary(parent);
    };
    const splits = writer.listClassicSplits(0);
    for (let turn = 0; this.events < limit; turn++) {
      const draft = splits[turn] ?? propose(best.get(goals[turn % goals.length] as object)?.draft);
      const values = this.runTrial(omitEmptyScript(toScript(draft)));
      for (const goal of goals) {
        const value = values.get(goal.key);
        if (typeof value !== 'number') continue;
        const score = goal.sign * value;
        if (score >= (best.get(goal)?.score ?? -Infinity)) best.set(goal, { draft, score });
      }
      yield 1;
    }
  }

  /** Repeats the trials of the row until the ranges include all their values. */
  private *includeTrials({ scenario, totals }: Measured): Work<void> {
    const isCovered = ([name, histogram]: [string, object]): boolean =>
      Object.keys(histogram).every((value) => this.extremes.covers(`measure ${name}`, Number(value)));
    const { trials } = this.setup.settings;
    for (let trial = 0; trial < trials && !Object.entries(totals.measures).every(isCovered); trial++) {
      this.runTrial(scenario, trial);
      yield 1;
    }
  }

  /** A run that a handler's error has ended has no results. */
  private runTrial(scenario: Scenario, number = this.trials++): OwnValues {
    const { runner } = this;
    this.events++;
    try {
      const trial = runner.runTrial(scenario, number);
      this.events += trial.events;
      if (trial.ending === 'error') return new Map();
      const values = evaluateOwnResults(this.results, trial);
      this.extremes.add(values, { scenario, stream: runner.point, trial: number });
      return values;
    } catch (error) {
      if (!isUserError(error)) throw error;
      return new Map();
    }
  }
}
