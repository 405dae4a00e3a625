/*
 * Defines how the search measures the harm of a draft, which is a script of lies in editable form (`draft.ts`). A *scorer* runs
 * *trials* of a draft: runs that differ in which messages of the loyal nodes are lost. `StoredRuns` and `WholeRuns` implement it.
 *
 *   scorer.evaluate(draft, setup, 100, seed); // Runs 100 trials, and makes `draft` the current one.
 *   scorer.tryChange(variant);                // Repeats those 100 trials with `variant`.
 *   scorer.current;                           // `variant` if it has done at least as much harm, and otherwise `draft`.
 *
 * Both drafts meet the same losses, which is the method of *common random numbers*. A difference between their results then comes from
 * the drafts and not from luck, so it shows in few trials. The functions at the end of this file draw those losses for both scorers.
 */
import { mix } from '../../../util/algorithms/pair-table.js';
import type { Setup } from '../../trials/set-up.js';
import type { Harm } from '../harm.js';
import type { Draft } from './draft.js';

/** The most trials of one call of `evaluate`. */
export const MOST_TRIALS = 1_024;

/** What a search can afford. */
export interface Effort {
  /** The `work` for the main stage of the search, in which the loss rates take turns to improve their drafts. */
  readonly budget: number;
  /** At most 1. Multiplies the usual numbers of drafts and of trials. */
  readonly scale: number;
  /** The most random changes to try when improving one draft. */
  readonly changes: number;
}

export interface Scorer {
  /** Whether trials are so cheap that every loss rate gets a thorough search of its own. */
  readonly isCheap: boolean;
  /**
   * The cost so far, in units of about one simulated trial. It is computed from counts and not from a clock, so that a seed gives the
   * same result on every machine.
   */
  readonly work: number;
  /** The draft that was last evaluated, or last accepted by `tryChange`. */
  readonly current: Draft;
  /** The latest draft that was seen to violate safety in some trial, even if it was rejected. */
  readonly unsafeDraft: Draft | null;
  /** @param rates the number of loss rates that share the budget */
  getEffort(rates: number): Effort;
  /**
   * Runs trials of a draft at the loss rate of `setup`, and makes it the current one. Equal seeds give equal losses. As in `tolerance`,
   * making a handler throw is no attack, so a trial in which that happens is never counted as harm.
   *
   * @throws ProtocolError or ArgumentError if the user's code fails without any lie
   */
  evaluate(draft: Draft, setup: Setup, trials: number, seed: number): Harm;
  /**
   * Repeats the trials of the last `evaluate` with another draft, and makes that the current one if it does at least as much harm.
   *
   * @param draft must have the same traitors as the current one
   */
  tryChange(draft: Draft): void;
}

/**
 * Whether to reject a change before all its trials have run. Most changes do less harm, and a few trials show that. If a change made no
 * real difference, its flips would go either way, and `rise` would stay within about their square root.
 *
 * @param rise how far its score so far exceeds that of the current draft. A higher score means less harm, by about 1 for each trial.
 * @param flips the number of trials so far whose verdict it has changed
 */
export const isClearlyMilder = (rise: number, flips: number): boolean => rise > 1 + Math.sqrt(flips);

/*
 * Each sender has its own sequence of 32-bit draws in each round of each trial, and uses one draw for each message. So a change that
 * makes one node send more or fewer messages leaves the losses of the other nodes and rounds as they were. The large constants only
 * scramble the bits.
 */

/** @param stream `round * nodes + sender` */
export const getFirstDraw = (seed: number, trial: number, stream: number): number =>
  mix(seed + Math.imul(trial, 0x632be5ab), stream);

/** Takes one step of a linear congruential generator. */
export const getNextDraw = (draw: number): number => (Math.imul(draw, 0x2c9277b5) + 0x61c88647) | 0;

/** Scales a probability of loss to 31 bits, for `isLost`. */
export const toThreshold = (loss: number): number => Math.min(2 ** 31 - 1, Math.round(loss * 2 ** 31));

export const isLost = (draw: number, threshold: number): boolean => draw >>> 1 < threshold;
