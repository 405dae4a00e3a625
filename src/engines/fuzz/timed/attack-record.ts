/*
 * Keeps facts about an attack for which the public type `Run` has no fields. The timed search of `fuzz`, the exact
 * search and the game in rounds store a record for a run that they return, and the figures and explanations look it up
 * later.
 */

import type { System } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';
import { markAsCache } from '../../../util/algorithms/memoize.js';
import type { RoundProblem } from '../../question/round-model.js';

/** A crash in a protocol in rounds. */
export interface RoundCrash {
  readonly node: number;
  /** The round in which it broadcasts or decides. */
  readonly round: number;
  readonly moment: 'starting' | 'sending' | 'before deciding' | 'after deciding';
  /** Present while it is sending: the nodes that still get its message. */
  readonly reached?: readonly number[];
}

/** What the story and the diagram of an attack need beyond its run, which is a replay and so counts steps. */
export interface AttackRecord {
  /** The simulated time of each step, in ms. */
  readonly times: readonly number[];
  readonly delayBound: number;
  /** The system in which the traitors that the search chose have their loyal roles. Null if the user listed them. */
  readonly loyalSystem: System | null;
  /** The inputs that loyal nodes may have. */
  readonly values: readonly Value[];
  /** The question that the attack answers, for the game in rounds. Absent if the exact search could not be asked it. */
  readonly posed?: RoundProblem | undefined;
  /** Set if the roles come from `inRounds`, and every message arrives in its own round or not at all. */
  readonly isLockstep?: true;
  /** Present with `isLockstep`. */
  readonly crashes?: readonly RoundCrash[];
}

/** Keyed by the events of the run, which a copy of it shares. */
export const attackRecords = markAsCache(new WeakMap<object, AttackRecord>());
