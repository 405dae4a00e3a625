/* Scores scripts by running each trial from its start. It serves any protocol, but a change costs far more than in `StoredRuns`. */
import { listSystemMachines } from '../../../model/fast-paths/plain-machines.js';
import { summarizeHistogram } from '../../../stats/histogram.js';
import { drain } from '../../../util/algorithms/drain-generator.js';
import { markStoppedNodes } from '../../faults/faulty-nodes.js';
import { judgeEnd } from '../../question/criterion.js';
import { createStream, trialStreams } from '../../random/random-streams.js';
import { isUserError } from '../../shrink/goals.js';
import { getDefaultEventLimit } from '../../simulate/run-limits.js';
import type { KnownSteps } from '../../trials/known-steps.js';
import type { Script } from '../../trials/scenario.js';
import type { Setup } from '../../trials/set-up.js';
import { TrialRunner } from '../../trials/trials.js';
import { FIRST_COMPETITION_TRIAL } from '../competition.js';
import { type Harm, scoreHarm } from '../harm.js';
import type { CachedTrials } from './cached-trials.js';
import { toScript } from './drafts.js';
import {
  type Draft,
  type Effort,
  getFirstDraw,
  getNextDraw,
  isClearRise,
  MOST_TRIALS,
  type Runs,
  toThreshold,
} from './runs.js';

/** The trials for the turns at one loss rate. Costly ones are fewer. */
const TRIALS_PER_RATE = { least: 2_000, most: 36_000 };
const MOST_CHANGES = 80;

/** Machines whose states repeat less than this are faster in place. The counts do not depend on the platform, so neither does the choice. */
const MAX_MISSES = { count: 50_000, perStep: 0.2 };

/** The cost of a step that misses the cache, and of one in a simulation, in steps that are found there. */
const STEP_COSTS = { missed: 100, simulated: 5 };

/** Two scripts are compared after each batch of this many trials. */
const BATCH = 4;

/** Runs some trials. If they leave nothing to chance, it runs only one. `time` is the sum over the successes. */
type RunBatch = (from: number, trials: number) => Batch;
type Batch = { successes: number; unsafe: number; time: number; isRandom: boolean };

export interface WholeRunsOptions {
  readonly getCache: (setup: Setup) => CachedTrials;
  readonly knownSteps: KnownSteps | undefined;
  /** As in `Vocabulary`. */
  readonly starts: readonly number[];
  /** The cached steps for the turns at one loss rate, and a factor for the trials that those buy. */
  readonly steps: number;
  readonly share: number;
}

export class WholeRuns implements Runs {
  readonly isCheap = false;
  work = 0;
  draft!: Draft;
  witness: Draft | null = null;
  private readonly options: WholeRunsOptions;
  private readonly runners = new Map<Setup, TrialRunner>();
  private readonly counts = { steps: 0, misses: 0, simulated: 0 };
  private kept!: { setup: Setup; trials: number; seed: number; scores: readonly number[] };

  constructor(options: WholeRunsOptions) {
    this.options = options;
  }

  getEffort(rates: number): Effort {
    const { steps, misses, simulated } = this.counts;
    const { least, most } = TRIALS_PER_RATE;
    const cost =
      (1 + steps + STEP_COSTS.missed * misses + STEP_COSTS.simulated * simulated) / (1 + this.work);
    const trials = this.options.share * Math.min(most, Math.max(least, this.options.steps / cost));
    const scale = Math.min(1, Math.sqrt(trials / most));
    return { budget: rates * trials, scale, changes: scale * MOST_CHANGES };
  }

  load(draft: Draft, setup: Setup, trials: number, seed: number): Harm {
    this.draft = draft;
    this.kept = { setup, trials, seed, scores: [] };
    const { harm, scores } = this.run(draft);
    this.kept.scores = scores;
    return harm;
  }

  attempt(draft: Draft): void {
    const { words, cast } = this.draft;
    if (draft.cast === cast && draft.words.every((word, at) => word === words[at])) return;
    const { scores, rise } = this.run(draft);
    if (rise <= 0) [this.draft, this.kept.scores] = [draft, scores];
  }

  /** Returns the score of each batch, and by how much they exceed the kept ones. */
  private run(draft: Draft): { harm: Harm; scores: number[]; rise: number } {
    const { setup, trials, seed, scores: old } = this.kept;
    const script = toScript(draft);
    const scores: number[] = [];
    let [successes, unsafe, time, rise, flips] = [0, 0, 0, 0, 0];
    const countHarmless = (count: number, one: { successes: number; unsafe: number }): number =>
      setup.seeksHarm ? count - one.unsafe : one.successes;
    try {
      const runBatch = this.needsSimulation(setup)
        ? this.simulate(script, setup)
        : this.lookUp(script, setup, seed);
      // The seed selects the trials' numbers.
      const first = 2 * FIRST_COMPETITION_TRIAL + (seed >>> 15) * MOST_TRIALS;
      let batch: Batch | undefined;
      for (let done = 0; done < trials && !isClearRise(rise, flips); done += BATCH) {
        if (batch?.isRandom !== false || trials - done < BATCH)
          batch = runBatch(first + done, Math.min(BATCH, trials - done));
        [successes, unsafe, time] = [successes + batch.successes, unsafe + batch.unsafe, time + batch.time];
        const harmless = countHarmless(Math.min(BATCH, trials - done), batch);
        const score = scoreHarm({ harmless, unsafe: batch.unsafe });
        const change = score - (old[scores.length] ?? score);
        [rise, flips] = [rise + change, flips + Math.abs(change)];
        scores.push(score);
      }
    } catch (error) {
      if (!isUserError(error) || script.lies.length === 0) throw error;
      return { harm: { harmless: trials, unsafe: 0 }, scores: Array(trials).fill(BATCH), rise: Infinity };
    }
    if (unsafe > 0) this.witness = draft;
    const harmless = countHarmless(trials, { successes, unsafe });
    return { harm: { harmless, unsafe, delay: time / Math.max(1, successes) }, scores, rise };
  }

  /** Only a simulation has a judge that follows the run. */
  private needsSimulation({ horizon, criterion, system }: Setup): boolean {
    if (horizon !== null || criterion.transient.length > 0) return true;
    const { steps, misses } = this.counts;
    const isThrashing = misses > MAX_MISSES.count && misses > MAX_MISSES.perStep * steps;
    return isThrashing && listSystemMachines(system).some((machines) => machines !== null);
  }

  private simulate(script: Script, setup: Setup): RunBatch {
    const runner =
      this.runners.get(setup) ?? new TrialRunner(setup, 0, () => {}, true, this.options.knownSteps);
    this.runners.set(setup, runner);
    return (from, trials) => {
      const earlier = { trials: runner.trials, events: runner.events };
      const { verdicts, endings, time } = drain(runner.measure(script, trials, from));
      this.work += runner.trials - earlier.trials;
      this.counts.simulated += runner.events - earlier.events;
      return {
        successes: verdicts.success + endings.error,
        unsafe: verdicts.unsafe,
        time: verdicts.success * (summarizeHistogram(time, 0.95).mean || 0),
        isRandom: runner.trials - earlier.trials === trials,
      };
    };
  }

  private lookUp(script: Script, setup: Setup, seed: number): RunBatch {
    const { system, settings, criterion } = setup;
    const cached = this.options.getCache(setup);
    const runTrial = cached.prepare(setup, script, settings.limits.events ?? getDefaultEventLimit(system));
    const attacked = cached.arena.buildSystem(script.cast);
    const [streams, stream] = [trialStreams(settings.seed), createStream()];
    const loss = system.network.loss as number;
    return (from, trials) => {
      const batch = { successes: 0, unsafe: 0, time: 0, isRandom: true };
      for (let trial = from; trial < from + trials && batch.isRandom; trial++) {
        const { misses } = cached.arena.cache;
        streams(trial, stream);
        const isLost = this.drawLosses(loss, seed, trial % MOST_TRIALS, system.nodes);
        const { end, lastDecision, events } = runTrial(stream, isLost);
        const verdict = judgeEnd(criterion, attacked, markStoppedNodes(attacked, end));
        batch.isRandom = loss > 0 || stream.draws > 0;
        const times = batch.isRandom ? 1 : from + trials - trial;
        if (verdict.unsafe) batch.unsafe += times;
        if (verdict.success)
          [batch.successes, batch.time] = [batch.successes + times, batch.time + times * lastDecision];
        this.work++;
        this.counts.steps += events;
        this.counts.misses += cached.arena.cache.misses - misses;
      }
      return batch;
    };
  }

  /** Unlike those of a simulation, these losses do not shift when another node sends more or fewer messages. */
  private drawLosses(loss: number, seed: number, trial: number, nodes: number) {
    const { starts } = this.options;
    const threshold = toThreshold(loss);
    let [round, draws] = [0, [] as number[]];
    return (from: number, now: number): boolean => {
      while (now > (starts[round] ?? Infinity)) [round, draws] = [round + 1, []];
      const draw = draws[from] ?? getFirstDraw(seed, trial, round * nodes + from);
      draws[from] = getNextDraw(draw);
      return draw >>> 1 < threshold;
    };
  }
}
