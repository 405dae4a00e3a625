/* Runs the trials of one point, and adds them up. */

import { AttackTrials } from './attack-trials.js';
import { CrashTrials } from './crash-trials.js';
import { deferCache, type KnownSteps } from './known-steps.js';
import { deferTable, RoundTrials } from './rounds/round-trials.js';
import type { PreparedScenario, Scenario, Trial, TrialContext, Warn, Work } from './scenario.js';
import { drawSetup, type Setup } from './set-up.js';
import { SimulatedTrials } from './simulated-trials.js';
import { isEndless } from './survey.js';
import { listOwnResults, Totals } from './totals.js';
import { UnsafeScenarios } from './unsafe-scenarios.js';

/**
 * `Setup.givesUp` is set once `failures` runs have hit the event limit, beyond `longestWait`, without success and without all nodes
 * deciding. It also requires that `longestWait` is at least `margin` times the length of every run that has ended.
 */
const GIVING_UP = { failures: 5, margin: 10 };

/** A trial that runs a round at a time is faster than a pause after it. */
const ROUND_TRIALS_PER_PAUSE = 64;

/** Runs any scenario at one point. */
export class TrialRunner implements TrialContext {
  /** The number of trials that it has run, and their events. */
  trials = 0;
  events = 0;
  setup: Setup;
  readonly point: number;
  readonly warn: Warn;
  readonly attacks = new AttackTrials(this);
  readonly crashes: CrashTrials;
  /** The scenarios that `measure` has found to be unsafe. */
  readonly unsafe = new UnsafeScenarios();
  private readonly simulated: SimulatedTrials;
  private readonly inRounds: RoundTrials;
  private endlessFailures = 0;
  private hasSlowEnding = false;

  /**
   * @param point selects the random streams, as in a sweep
   * @param skipsAudits for trials that only choose a scenario, which is measured afterwards
   * @param known lets runners share their steps, if their setups differ only in the loss
   */
  constructor(setup: Setup, point: number, warn: Warn, skipsAudits = false, known: KnownSteps = {}) {
    this.inRounds = new RoundTrials(this, known.getTable ?? deferTable(setup));
    const getCache = known.getCache ?? deferCache(setup);
    this.simulated = new SimulatedTrials(this, skipsAudits, getCache);
    this.crashes = new CrashTrials(this, getCache);
    this.setup = setup;
    this.point = point;
    this.warn = warn;
  }

  /**
   * Runs trials of a scenario, and adds them up. A trial that leaves nothing to chance is counted for all the remaining ones.
   *
   * A trial may show that the earlier ones were measured wrongly: an audit fails, the protocol turns out never to fall silent, or
   * `givesUp` changes. The totals are then discarded, and the measurement starts again from its first trial. Any change to `setup`
   * stays in force for later calls.
   *
   * @param from the first trial. Only the trials of a row, which start at 0, evaluate the system's own outcomes and measures.
   */
  *measure(scenario: Scenario, trials: number, from = 0): Work<Totals> {
    const runInRounds = this.setup.redraw ? undefined : this.inRounds.prepare(scenario);
    let prepared: PreparedScenario | undefined;
    const own = from === 0 ? listOwnResults(this.setup.system) : [];
    const totals = new Totals();
    totals.seeksHarm = this.setup.seeksHarm === true;
    totals.horizon = this.setup.horizon;
    totals.givesUp = this.setup.givesUp === true;
    let unreported = 0;
    for (let done = 0; done < trials; ) {
      let trial = runInRounds?.(from + done);
      if (!trial) {
        prepared ??= this.prepare(scenario);
        trial = prepared.runTrial(from + done);
      }
      if (prepared?.simulation?.isDisputed || this.adoptHorizon(trial) || this.adaptWait(trial))
        return yield* this.measure(scenario, trials, from);
      const times = trial.isRandom ? 1 : trials - done;
      totals.cast ??= trial.cast;
      totals.hasLies ||= scenario.kind === 'script' || trial.attack?.hasLies === true;
      totals.add(trial, from + done, times);
      if (trial.ending !== 'error') totals.addOwnResults(trial.own ?? own, trial, times);
      done += times;
      this.trials++;
      this.events += trial.events;
      unreported++;
      if (prepared === undefined && unreported < ROUND_TRIALS_PER_PAUSE && done < trials) continue;
      yield unreported;
      unreported = 0;
    }
    this.unsafe.add({ scenario, unsafe: totals.verdicts.unsafe, trials });
    return totals;
  }

  runTrial(scenario: Scenario, trial: number): Trial {
    return this.prepare(scenario).runTrial(trial);
  }

  private prepare(scenario: Scenario): PreparedScenario {
    if (this.setup.redraw) return { runTrial: (trial) => this.runDrawn(trial) };
    if (scenario.kind === 'crash') return this.crashes.prepare(scenario);
    if ('plan' in scenario) return this.attacks.prepare(scenario);
    const liesAtRandom = scenario.kind === 'random' && scenario.cast.traitors.length > 0;
    return (liesAtRandom ? this.attacks : this.simulated).prepare(scenario);
  }

  /** Runs a trial on a system of its own. Such a line has no search, so its only scenario is a plain run. */
  private runDrawn(number: number): Trial {
    const setup = drawSetup(this.setup, this.point, number);
    const cast = { traitors: [], inputs: setup.system.inputs };
    const trial = new TrialRunner(setup, this.point, this.warn).runTrial({ kind: 'silent', cast }, number);
    return { ...trial, isRandom: true, own: listOwnResults(setup.system) };
  }

  /** A protocol that stops without loss may go on for ever with it. All trials of a row must then be counted alike. */
  private adoptHorizon(trial: Trial): boolean {
    const { setup } = this;
    if (setup.horizon !== null || setup.system.until !== undefined || !isEndless(trial, setup)) return false;
    this.setup = { ...setup, horizon: trial.eventsNeeded, givesUp: false };
    return true;
  }

  /** Sets or clears `givesUp` by the rule of `GIVING_UP`, and returns whether it has changed. */
  private adaptWait({ ending, events, eventsNeeded, verdict }: Trial): boolean {
    const { setup } = this;
    const { longestWait, givesUp = false } = setup;
    if (longestWait === undefined || setup.horizon !== null) return false;
    if (ending !== 'event limit') this.hasSlowEnding ||= GIVING_UP.margin * events > longestWait;
    else if (events > longestWait && eventsNeeded === null && !verdict.success) this.endlessFailures++;
    if (givesUp === (this.endlessFailures >= GIVING_UP.failures && !this.hasSlowEnding)) return false;
    this.setup = { ...setup, givesUp: !givesUp };
    return true;
  }
}
