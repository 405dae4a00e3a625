/* What the local search needs of the trials that score its scripts. `StoredRuns` and `WholeRuns` provide it, on the same losses. */
import { mix } from '../../../util/algorithms/pair-table.js';
import type { Cast } from '../../fuzz/timed/arena.js';
import type { Setup } from '../../trials/set-up.js';
import type { Harm } from '../harm.js';
import type { Word } from './vocabulary.js';

/** A script in the form in which the search changes it. */
export interface Draft {
  readonly cast: Cast;
  /** At `(round * nodes + receiver) * traitors + seat`, where `seat` is the traitor's index in `cast.traitors`. */
  readonly words: readonly Word[];
}

export const hasLies = ({ words }: Draft): boolean => words.some(({ lies }) => lies.length > 0);

export const MOST_TRIALS = 1_024;

/** What a search can afford. It is counted in steps and not in time, so that a seed gives the same result everywhere. */
export interface Effort {
  /** The `work` for all turns. */
  readonly budget: number;
  /** Up to 1. Multiplies both the number of scripts and their trials. */
  readonly scale: number;
  /** The most changes that one descent tries. */
  readonly changes: number;
}

export interface Runs {
  /** Whether trials are so cheap that every loss rate gets a search of its own. */
  readonly isCheap: boolean;
  /** The cost so far, in about the time of a simulated trial. */
  readonly work: number;
  /** The script whose trials are kept. */
  readonly draft: Draft;
  /** A script of which some trial was unsafe. */
  readonly witness: Draft | null;
  /** @param rates the number of loss rates that get turns */
  getEffort(rates: number): Effort;
  /**
   * Runs trials of a script, and keeps them. With the same seed, scripts meet the same losses, so that their difference shows sooner.
   * As in `tolerance`, making a handler throw is no attack, so such a script is harmless.
   *
   * @throws ProtocolError or ArgumentError if the user's code fails without any lie
   */
  load(draft: Draft, setup: Setup, trials: number, seed: number): Harm;
  /** Repeats the kept trials with a script that has the same traitors, and keeps that script if it does at least as much harm. */
  attempt(draft: Draft): void;
}

/** Most changes do less harm, which a few trials show. Returns whether a score has risen too far, after this many changed verdicts. */
export const isClearRise = (rise: number, flips: number): boolean => rise > 1 + Math.sqrt(flips);

/** Each sender has a sequence of draws for each round of a trial. A message is lost if `draw >>> 1` is below the threshold. */
export const toThreshold = (loss: number): number => Math.min(2 ** 31 - 1, Math.round(loss * 2 ** 31));
export const getFirstDraw = (seed: number, trial: number, slot: number): number =>
  mix(seed + Math.imul(trial, 0x632be5ab), slot);
export const getNextDraw = (draw: number): number => (Math.imul(draw, 0x2c9277b5) + 0x61c88647) | 0;
