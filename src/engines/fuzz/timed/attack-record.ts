import type { System } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';
import { markAsCache } from '../../../util/memoize.js';

/** What the story and the diagram of an attack need beyond its run, which is a replay and so counts steps. */
export interface AttackRecord {
  /** The simulated time of each step, in ms. */
  readonly times: readonly number[];
  readonly delayBound: number;
  /** Whether the last step violates an `always` property. */
  readonly endsInViolation: boolean;
  /** The system in which the traitors that the search chose have their loyal roles. Null if the user listed them. */
  readonly loyalSystem: System | null;
  /** The inputs that loyal nodes may have. */
  readonly values: readonly Value[];
  /** Set if the roles come from `inRounds`, and every message arrives in its own round. */
  readonly isLockstep?: true;
}

/** Keyed by the events of the run, which a copy of it shares. */
export const attackRecords = markAsCache(new WeakMap<object, AttackRecord>());
