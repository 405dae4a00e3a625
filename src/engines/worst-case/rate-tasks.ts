/* The work of a comparison at one loss rate. Tasks and their results are plain data, so that any thread can run them. */
import { drain } from '../../util/algorithms/drain-generator.js';
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import type { TaskRunner } from '../batches/spare-cores.js';
import type { ComparedProtocol } from '../builders/grid.js';
import { listLiveNodes } from '../faults/faulty-nodes.js';
import type { KnownSteps } from '../trials/known-steps.js';
import type { Scenario, Warn, Work } from '../trials/scenario.js';
import { buildSetup, type Recipe, type Setup } from '../trials/set-up.js';
import type { Settings } from '../trials/settings.js';
import type { Totals } from '../trials/totals.js';
import { TrialRunner } from '../trials/trials.js';
import type { UnsafeEntry } from '../trials/unsafe-scenarios.js';
import { compete, listPlans, measureWorst, SHORTLIST } from './competition.js';
import { descendCrashes } from './crash-descent.js';

export interface RateTask {
  readonly recipe: Recipe;
  readonly loss: number;
  /** Whether to keep the few most harmful scenarios, or to measure the worst one on the trials of the row. */
  readonly stage: 'shortlist' | 'measure';
  /** Selects the random streams. */
  readonly point: number;
  /** The candidates that have a fixed `cast`, including scripts and crashes: `Candidates.fixed`. */
  readonly casts: readonly Scenario[];
  /** The candidates that follow a plan: `Candidates.plans`. */
  readonly attacks: readonly Scenario[];
  /** For a shortlist, the number of traitors of the random plans that it adds. With 0, no plan competes, not even those of `attacks`. */
  readonly planTraitors: number;
  /** For a measurement, how many nodes the crashes that it adapts may stop. */
  readonly mostCrashes?: number;
}

export interface RateResult {
  /** The indices of the winners among the task's `casts`. A measurement has exactly one winner, either here or in `attacks`. */
  readonly casts: readonly number[];
  /** The other winners: plans, which in a shortlist may be random ones that the task did not have, or crashes that it has adapted. */
  readonly attacks: readonly Scenario[];
  /** The winner's trials for the row. Null for a shortlist. */
  readonly totals: Totals | null;
  readonly unsafe: readonly UnsafeEntry[];
  /** The warnings by their topics. */
  readonly warnings: ReadonlyMap<string, string>;
  /** The number of trials, for the progress bar. */
  readonly trials: number;
}

export function* runRateTask(task: RateTask, setup: Setup, knownSteps?: KnownSteps): Work<RateResult> {
  const warnings = new Map<string, string>();
  const warn: Warn = (text, topic) => {
    if (text && !warnings.has(topic ?? text)) warnings.set(topic ?? text, text);
  };
  const runner = new TrialRunner(setup, task.point, warn, false, knownSteps);
  const report = (winners: readonly Scenario[], totals: Totals | null): RateResult => ({
    casts: winners.map((one) => task.casts.indexOf(one)).filter((index) => index >= 0),
    attacks: winners.filter((one) => !task.casts.includes(one)),
    totals,
    unsafe: runner.unsafe.entries,
    warnings,
    trials: runner.trials,
  });
  if (task.stage === 'shortlist') return report(yield* keepWorst(task, runner, setup.settings), null);

  const crashes = task.casts.filter((one) => one.kind === 'crash');
  const adaptsCrashes =
    crashes.length > 0 && crashes.length === task.casts.length && setup.system.network.loss !== 0;
  const casts = adaptsCrashes ? [yield* descendCrashes(runner, crashes, task.mostCrashes ?? 0)] : task.casts;
  const { scenario, totals } = yield* measureWorst(runner, casts, task.attacks, setup.settings.trials);
  if (isHarmedLater(scenario, totals, task.point, setup)) warnings.set(LATE_HARM_WARNING, LATE_HARM_WARNING);
  return report([scenario], totals);
}

/** Returns the most harmful casts, and then the most harmful plans. */
function* keepWorst(
  { casts, attacks, planTraitors }: RateTask,
  runner: TrialRunner,
  { plans }: Settings,
): Work<Scenario[]> {
  const silences = yield* compete(runner, casts, SHORTLIST.cast);
  if (planTraitors === 0) return silences;
  const field = [...attacks, ...listPlans(plans, planTraitors, silences)];
  return [...silences, ...(yield* compete(runner, field, SHORTLIST.plan))];
}

const LATE_HARM_WARNING =
  'It never falls silent, and more runs become unsafe after they would be ended, so its rates depend on how long it runs. Choose that time in ms, as with the option { until: 500 }.';

/** This many trials are followed for this many horizons, within these numbers of events. Longer runs may have huge states. */
const FOLLOW_UP = { trials: 20, horizons: 10, leastEvents: 250, mostEvents: 1_000 };

/** Whether some of the runs that were ended early would have become unsafe later. */
function isHarmedLater(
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
    return drain(runner.measure(scenario, Math.min(trials, setup.settings.trials))).verdicts.unsafe;
  });
  return usual !== later;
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
