/*
 * Scores scripts of lies by running each trial from its start to its end. It serves any protocol, whereas the far faster `StoredRuns` needs
 * one whose nodes send at fixed times. `scorer.ts` defines the interface, and its terms *draft* and *trial*.
 *
 * It keeps only a score for each batch of four trials, which is about the number of them that the protocol has survived. For example, let
 * the current draft have the scores 1, 2, 1, 2, and let a change score 4 in its first batch. It has then risen by 3 with only 3 changed
 * verdicts, which is too much for chance, so it is rejected without its other 12 trials.
 */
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
import type { CachedTrials, LossDecider } from './cached-trials.js';
import { type Draft, toScript } from './draft.js';
import {
  type Effort,
  getFirstDraw,
  getNextDraw,
  isClearlyMilder,
  isLost,
  MOST_TRIALS,
  type Scorer,
  toThreshold,
} from './scorer.js';

/** The bounds of the budget at one loss rate. The more a trial costs, the fewer there are. */
const TRIALS_PER_RATE = { least: 2_000, most: 36_000 };

/** `Effort.changes` with the largest budget. */
const MOST_CHANGES = 80;

/**
 * With more misses of the step cache than both of these, states seldom repeat, and a simulation that changes them in place is faster. The
 * counts do not depend on the platform, so neither does the choice.
 */
const MAX_MISSES = { count: 50_000, perStep: 0.2 };

/** The cost of a step that misses the cache, and of one in a simulation, in steps that are found in the cache. */
const STEP_COSTS = { missed: 100, simulated: 5 };

/** Two drafts are compared after each batch of this many trials. */
const BATCH = 4;

/** The trials of this search are numbered from here, beyond those that measure a row and those of `competition.ts`. */
const FIRST_TRIAL = 2 * FIRST_COMPETITION_TRIAL;

/** A trial's number selects its coins and delays. The upper bits of the seed choose a block of `MOST_TRIALS` numbers. */
const findFirstTrial = (seed: number): number => FIRST_TRIAL + (seed >>> 15) * MOST_TRIALS;

interface BatchResult {
  successes: number;
  unsafe: number;
  /** The time until the last decision, summed over the successes. */
  time: number;
  /** False if the trials left nothing to chance, so that every other batch of this size has the same result. */
  isRandom: boolean;
}

type RunBatch = (firstTrial: number, trials: number) => BatchResult;

/** How the trials of a draft have ended. */
type Scoring =
  | { readonly ending: 'at least as harmful'; readonly harm: Harm; readonly scores: readonly number[] }
  | { readonly ending: 'milder' }
  | { readonly ending: 'handler threw' };

export interface WholeRunsOptions {
  readonly getCache: (setup: Setup) => CachedTrials;
  /** The steps that the simulations of all loss rates share. */
  readonly knownSteps: KnownSteps | undefined;
  /** As in `Vocabulary`. */
  readonly roundStarts: readonly number[];
  /** The budget at one loss rate, in steps that are found in the cache. */
  readonly stepsPerRate: number;
  /** Multiplies the trials that those steps buy. */
  readonly budgetFactor: number;
}

/** `Scorer` documents the public members. */
export class WholeRuns implements Scorer {
  readonly isCheap = false;
  work = 0;
  current!: Draft;
  unsafeDraft: Draft | null = null;
  private readonly options: WholeRunsOptions;
  private readonly runners = new Map<Setup, TrialRunner>();
  /** The steps so far: through the cache, those of them that have missed it, and in simulations. */
  private readonly counts = { steps: 0, misses: 0, simulated: 0 };
  /** The arguments of the last `evaluate`. */
  private conditions!: { readonly setup: Setup; readonly trials: number; readonly seed: number };
  /** By batch, the scores of the current draft. A lower score means more harm. */
  private scores: readonly number[] = [];

  constructor(options: WholeRunsOptions) {
    this.options = options;
  }

  getEffort(rates: number): Effort {
    const { stepsPerRate, budgetFactor } = this.options;
    const { steps, misses, simulated } = this.counts;
    const { least, most } = TRIALS_PER_RATE;
    const costPerTrial =
      (1 + steps + STEP_COSTS.missed * misses + STEP_COSTS.simulated * simulated) / (1 + this.work);
    const trials = budgetFactor * Math.min(most, Math.max(least, stepsPerRate / costPerTrial));
    // The scale applies to both drafts and trials, hence the square root.
    const scale = Math.min(1, Math.sqrt(trials / most));
    return { budget: rates * trials, scale, changes: scale * MOST_CHANGES };
  }

  evaluate(draft: Draft, setup: Setup, trials: number, seed: number): Harm {
    this.current = draft;
    this.conditions = { setup, trials, seed };
    this.scores = [];
    // Without scores to compare with, no draft is milder.
    const scoring = this.score(draft);
    if (scoring.ending === 'at least as harmful') {
      this.scores = scoring.scores;
      return scoring.harm;
    }
    this.scores = Array(trials).fill(BATCH);
    return { harmless: trials, unsafe: 0 };
  }

  tryChange(draft: Draft): void {
    const { words, cast } = this.current;
    if (draft.cast === cast && draft.words.every((word, index) => word === words[index])) return;
    const scoring = this.score(draft);
    if (scoring.ending !== 'at least as harmful') return;
    this.current = draft;
    this.scores = scoring.scores;
  }

  private score(draft: Draft): Scoring {
    const { setup, seed } = this.conditions;
    const script = toScript(draft);
    try {
      const runBatch = this.needsSimulation(setup)
        ? this.prepareSimulation(script, setup)
        : this.prepareCachedTrials(script, setup, seed);
      return this.compareBatches(draft, runBatch);
    } catch (error) {
      if (isUserError(error) && script.lies.length > 0) return { ending: 'handler threw' };
      throw error;
    }
  }

  /** Runs batch after batch, and stops as soon as the draft is clearly milder than the current one. */
  private compareBatches(draft: Draft, runBatch: RunBatch): Scoring {
    const { setup, trials, seed } = this.conditions;
    const countHarmless = (count: number, result: { successes: number; unsafe: number }): number =>
      setup.seeksHarm ? count - result.unsafe : result.successes;
    const total = { successes: 0, unsafe: 0, time: 0 };
    const scores: number[] = [];
    // How far the score has risen above that of the current draft, and about how many verdicts have changed.
    let rise = 0;
    let flips = 0;
    let batch: BatchResult | undefined;
    for (let done = 0; done < trials && !isClearlyMilder(rise, flips); done += BATCH) {
      const size = Math.min(BATCH, trials - done);
      if (batch === undefined || batch.isRandom || size < BATCH)
        batch = runBatch(findFirstTrial(seed) + done, size);
      total.successes += batch.successes;
      total.unsafe += batch.unsafe;
      total.time += batch.time;

      const score = scoreHarm({ harmless: countHarmless(size, batch), unsafe: batch.unsafe });
      const change = score - (this.scores[scores.length] ?? score);
      rise += change;
      flips += Math.abs(change);
      scores.push(score);
    }
    if (total.unsafe > 0) this.unsafeDraft = draft;
    if (rise > 0) return { ending: 'milder' };
    const delay = total.time / Math.max(1, total.successes);
    const harm = { harmless: countHarmless(trials, total), unsafe: total.unsafe, delay };
    return { ending: 'at least as harmful', harm, scores };
  }

  private needsSimulation({ horizon, criterion, system }: Setup): boolean {
    // Only a simulation judges a run while it goes on, as a protocol that never stops or a property of every state requires.
    if (horizon !== null || criterion.transient.length > 0) return true;
    const { steps, misses } = this.counts;
    const isThrashing = misses > MAX_MISSES.count && misses > MAX_MISSES.perStep * steps;
    return isThrashing && listSystemMachines(system).some((machines) => machines !== null);
  }

  private prepareSimulation(script: Script, setup: Setup): RunBatch {
    const runner =
      this.runners.get(setup) ?? new TrialRunner(setup, 0, () => {}, true, this.options.knownSteps);
    this.runners.set(setup, runner);
    return (firstTrial, trials) => {
      const earlier = { trials: runner.trials, events: runner.events };
      const { verdicts, endings, time } = drain(runner.measure(script, trials, firstTrial));
      this.work += runner.trials - earlier.trials;
      this.counts.simulated += runner.events - earlier.events;
      return {
        successes: verdicts.success + endings.error,
        unsafe: verdicts.unsafe,
        time: verdicts.success * (summarizeHistogram(time, 0.95).mean || 0),
        // The runner runs only one trial if that leaves nothing to chance.
        isRandom: runner.trials - earlier.trials === trials,
      };
    };
  }

  private prepareCachedTrials(script: Script, setup: Setup, seed: number): RunBatch {
    const { system, settings, criterion } = setup;
    const cached = this.options.getCache(setup);
    const { cache } = cached.arena;
    const runTrial = cached.prepare(setup, script, settings.limits.events ?? getDefaultEventLimit(system));
    const attacked = cached.arena.buildSystem(script.cast);
    const startStream = trialStreams(settings.seed);
    const stream = createStream();
    const loss = system.network.loss as number;
    return (firstTrial, trials) => {
      const batch = { successes: 0, unsafe: 0, time: 0, isRandom: true };
      const endTrial = firstTrial + trials;
      for (let trial = firstTrial; trial < endTrial && batch.isRandom; trial++) {
        const earlierMisses = cache.misses;
        startStream(trial, stream);
        const decideLoss = this.createLossDecider(loss, seed, trial % MOST_TRIALS, system.nodes);
        const { end, lastDecision, events } = runTrial(stream, decideLoss);
        const verdict = judgeEnd(criterion, attacked, markStoppedNodes(attacked, end));

        // A trial that has drawn nothing stands for the rest of the batch.
        batch.isRandom = loss > 0 || stream.draws > 0;
        const weight = batch.isRandom ? 1 : endTrial - trial;
        if (verdict.unsafe) batch.unsafe += weight;
        if (verdict.success) {
          batch.successes += weight;
          batch.time += weight * lastDecision;
        }
        this.work++;
        this.counts.steps += events;
        this.counts.misses += cache.misses - earlierMisses;
      }
      return batch;
    };
  }

  /** Draws the same losses as `StoredRuns`. Unlike those of a simulation, they do not shift when another node sends more or less. */
  private createLossDecider(loss: number, seed: number, trial: number, nodes: number): LossDecider {
    const { roundStarts } = this.options;
    const threshold = toThreshold(loss);
    let round = 0;
    // By sender, its next draw in this round.
    let draws: number[] = [];
    return (from, now) => {
      while (now > (roundStarts[round] ?? Infinity)) {
        round++;
        draws = [];
      }
      const draw = draws[from] ?? getFirstDraw(seed, trial, round * nodes + from);
      draws[from] = getNextDraw(draw);
      return isLost(draw, threshold);
    };
  }
}
