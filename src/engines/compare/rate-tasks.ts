/* The work of a comparison at one loss rate. Tasks and their results are plain data, so that any thread can run them. */
import { deepEqual } from '../../model/values/value.js';
import { summarizeHistogram } from '../../stats/histogram.js';
import { drain } from '../../util/drain-generator.js';
import { silenceHandlers } from '../../util/mute-console.js';
import { type Competition, selectLowest } from '../attacks/successive-halving.js';
import type { TaskRunner } from '../batches/spare-cores.js';
import { listLiveNodes } from './build-system.js';
import type { ComparedProtocol, Settings } from './options.js';
import { buildSetup, type Recipe, type Setup } from './set-up.js';
import type { Totals } from './totals.js';
import { type Scenario, TrialRunner, type Work } from './trials.js';

/**
 * The whole field competes at a few loss rates, and only its winners at every rate. Casts are fewer than plans, and differ
 * less from each other, so they get more trials.
 */
export const SCREENING = { cast: { firstTrials: 24, winners: 3 }, plan: { firstTrials: 4, winners: 2 } };
export const FINAL = { cast: { firstTrials: 100, winners: 1 }, plan: { firstTrials: 24, winners: 1 } };

/** Competitions use other trials than measurements do, so that a winner's luck does not count. */
export const FIRST_COMPETITION_TRIAL = 2 ** 24;

export interface RateTask {
  readonly recipe: Recipe;
  readonly loss: number;
  /** A screening finds the finalists. The final measures the worst of them. */
  readonly stage: 'screening' | 'final';
  /** Selects the random streams. */
  readonly point: number;
  readonly casts: readonly Scenario[];
  readonly attacks: readonly Scenario[];
  /** The number of traitors of the line's random plans, if it has any. */
  readonly planTraitors: number;
  /** Whether a screening is for the casts alone. */
  readonly skipsPlans: boolean;
}

export interface RateResult {
  /** The positions of the winners among the task's `casts`, and the winners among its attacks. A final has one winner. */
  readonly casts: readonly number[];
  readonly attacks: readonly Scenario[];
  readonly totals: Totals | null;
  /** The warnings by their topics. */
  readonly warnings: ReadonlyMap<string, string>;
  /** The number of trials, for the progress bar. */
  readonly trials: number;
}

export function* runRateTask(task: RateTask, setup: Setup): Work<RateResult> {
  const warnings = new Map<string, string>();
  const runner = new TrialRunner(setup, task.point, (text, topic) => {
    if (text && !warnings.has(topic ?? text)) warnings.set(topic ?? text, text);
  });
  const { winners, totals } = yield* (task.stage === 'screening' ? screen : findWorst)(
    task,
    runner,
    setup.settings,
  );
  const [winner] = winners;
  if (totals !== null && winner !== undefined && changesLater(winner, totals, task.point, setup))
    warnings.set(LATE_CHANGE_WARNING, LATE_CHANGE_WARNING);
  return {
    casts: winners.map((one) => task.casts.indexOf(one)).filter((index) => index >= 0),
    attacks: winners.filter((one) => 'plan' in one),
    totals,
    warnings,
    trials: runner.trials,
  };
}

const LATE_CHANGE_WARNING =
  'It never falls silent, and its verdicts still change after a run would be ended, so its rates depend on how long it runs. Choose that time in ms, as with the option { until: 500 }.';

/** This many trials are followed for this many horizons, within these numbers of events. Longer runs may have huge states. */
const FOLLOW_UP = { trials: 20, horizons: 10, leastEvents: 250, mostEvents: 1_000 };

/** Whether some of the runs that were ended early would have had another verdict later. */
function changesLater(
  scenario: Scenario,
  { endings, horizon }: Totals,
  point: number,
  setup: Setup,
): boolean {
  if (horizon === null || endings.settled === 0 || 'plan' in scenario || scenario.kind === 'random')
    return false;
  const { trials, horizons, leastEvents, mostEvents } = FOLLOW_UP;
  const further = Math.min(mostEvents, Math.max(leastEvents, horizons * horizon));
  if (further <= horizon) return false;
  const [usual, later] = [horizon, further].map((one) => {
    const runner = new TrialRunner({ ...setup, horizon: one }, point, () => {}, true);
    return drain(runner.measure(scenario, Math.min(trials, setup.settings.trials))).verdicts;
  });
  return !deepEqual(usual, later);
}

type Ranking = Work<{ readonly winners: readonly Scenario[]; readonly totals: Totals | null }>;

function* screen(
  { casts, attacks, planTraitors, skipsPlans }: RateTask,
  runner: TrialRunner,
  { plans }: Settings,
): Ranking {
  const winners = yield* compete(runner, casts, SCREENING.cast);
  if (planTraitors === 0 || skipsPlans) return { winners, totals: null };
  // Half of the plans start from the positions and inputs at which silence does the most harm.
  const field = Array.from({ length: plans }, (_, number): Scenario => {
    const winner = number % 2 === 1 ? winners[(number >> 1) % winners.length] : undefined;
    const cast = winner && 'cast' in winner && { cast: winner.cast };
    return { kind: 'plan', traitors: planTraitors, plan: { number, beginning: [], ...cast } };
  });
  const strongest = yield* compete(runner, [...attacks, ...field], SCREENING.plan);
  return { winners: [...winners, ...strongest], totals: null };
}

function* findWorst({ casts, attacks }: RateTask, runner: TrialRunner, { trials }: Settings): Ranking {
  function* measureWinner(finalists: readonly Scenario[], rules: Competition) {
    const winners = yield* compete(runner, finalists, rules);
    return winners[0] && { winners, totals: yield* runner.measure(winners[0], trials) };
  }
  const attack = yield* measureWinner(attacks, FINAL.plan);
  const rivals = attack ? yield* listRivals(runner, casts, attack.totals, trials) : casts;
  const cast = yield* measureWinner(rivals, FINAL.cast);
  const isAttackWorse = attack && (cast === undefined || isWorse(attack.totals, cast.totals, trials));
  return (isAttackWorse ? attack : cast) as NonNullable<typeof cast>;
}

const PILOT_TRIALS = 50;
const PILOT_STANDARD_ERRORS = 3;

/** Leaves out the casts that succeed far too often in a few trials to be as harmful as the attack. */
function* listRivals(
  runner: TrialRunner,
  casts: readonly Scenario[],
  attack: Totals,
  trials: number,
): Work<Scenario[]> {
  const rivals: Scenario[] = [];
  if (attack.verdicts.unsafe === trials) return rivals;
  for (const cast of casts) {
    const harmless = countHarmless(yield* runner.measure(cast, PILOT_TRIALS, FIRST_COMPETITION_TRIAL));
    const pooled = (harmless + countHarmless(attack)) / (PILOT_TRIALS + trials);
    const error = Math.sqrt(pooled * (1 - pooled) * (1 / PILOT_TRIALS + 1 / trials));
    if (harmless / PILOT_TRIALS - countHarmless(attack) / trials <= PILOT_STANDARD_ERRORS * error)
      rivals.push(cast);
  }
  return rivals;
}

/** These weights only break ties: the first is far below one success, and the second far below the first. */
export const TIE_WEIGHTS = { unsafe: 2 ** -16, delay: 2 ** -22 };

export function compete<Entrant extends Scenario>(
  runner: TrialRunner,
  field: readonly Entrant[],
  rules: Competition,
): Work<Entrant[]> {
  return selectLowest(field, rules, function* (entrant, trials) {
    const earlierSteps = runner.attackSteps;
    const totals = yield* runner.measure(entrant, trials, FIRST_COMPETITION_TRIAL + trials);
    const harmless = countHarmless(totals);
    // Of two scenarios with the same successes, the worse violates safety more often, or else delays the decisions longer.
    const isDelaying = entrant.kind === 'silent' && entrant.cast.traitors.length > 0;
    const time = (isDelaying && summarizeHistogram(totals.time, 0.95).mean) || 0;
    // Of two plans that leave no success, the one with fewer steps is quicker to measure.
    const brevity =
      entrant.kind === 'plan' && harmless === 0 ? 1 / (1 + runner.attackSteps - earlierSteps) : 0;
    return (
      harmless -
      totals.verdicts.unsafe * TIE_WEIGHTS.unsafe -
      (time / (1 + time) + brevity) * TIE_WEIGHTS.delay
    );
  });
}

/** As in `tolerance`, making a handler throw is no attack. */
export const countHarmless = ({ verdicts, endings }: Totals): number => verdicts.success + endings.error;

/** A difference must exceed its standard error. Otherwise, choosing between equally strong attacks would bias the rate. */
function isWorse(challenger: Totals, holder: Totals, trials: number): boolean {
  const exceeds = (a: number, b: number): boolean =>
    a - b > Math.sqrt(a * (1 - a / trials) + b * (1 - b / trials));
  const [challengers, holders] = [countHarmless(challenger), countHarmless(holder)];
  return (
    exceeds(holders, challengers) ||
    (!exceeds(challengers, holders) && exceeds(challenger.verdicts.unsafe, holder.verdicts.unsafe))
  );
}

const PROBE_TRIALS = 4;

/** Runs tasks on systems that it builds itself, as a worker must. */
export function createRateRunner(
  protocols: ReadonlyMap<string, ComparedProtocol>,
  settings: Settings,
): TaskRunner<RateTask, RateResult> {
  const build = ({ recipe, loss }: RateTask): Setup =>
    buildSetup(protocols.get(recipe.label) as ComparedProtocol, recipe, loss, settings);
  return {
    run: (task) => runRateTask(task, build(task)),
    probe: (task) =>
      silenceHandlers(() => {
        const setup = build(task);
        const runner = new TrialRunner(setup, task.point, () => {});
        const scenarios = [...task.casts.slice(0, 1), ...task.attacks.slice(0, 1)];
        const totals = scenarios.map((scenario) => ({ ...drain(runner.measure(scenario, PROBE_TRIALS)) }));
        return [totals, setup.criterion.description, setup.values, setup.timing, listLiveNodes(setup.system)];
      }),
  };
}
