/* The problem that a search solves: a system, its properties, and what the adversary may do. `fuzz` and the exact search take the same. */
import type { DeclaredLength } from '../../model/in-rounds.js';
import type { System } from '../../model/system.js';
import type { Value } from '../../model/values/value.js';
import { checkBoolean } from '../../util/arguments/argument-checks.js';
import type { Property } from '../properties/properties.js';
import type { Seed } from '../random/random-streams.js';
import type { FaultRules } from '../state-space/fault-rules.js';

/**
 * How long an `eventually` property may take once the network has healed. It is violated when all given parts have passed.
 *
 * An `atEnd` property is violated if it is false at rest, or stays false for a whole bound. Steps and rounds do not
 * depend on timer lengths, so slow retransmission and exponential backoff pass. A run that goes 100,000 steps beyond
 * `steps` without reaching the bound is abandoned with a warning. Roles from `inRounds` get the steps of their rounds in addition.
 *
 * After the healing, tosses have their real probabilities. In runs with a clock (see {@link Timing}), traitors stay
 * active, but their messages do not count towards the bound. In other runs, traitors with listed messages fall silent.
 */
export interface ProgressBound {
  /** Events at nodes. */
  readonly steps?: number;
  /** A round ends when every message and timer that was pending at its start has happened, or was cancelled or set again. */
  readonly rounds?: number;
  /** Simulated time. */
  readonly ms?: number;
}

/**
 * What a protocol may assume about time. With 'synchronous', every message arrives within the longest `network.delay`, and
 * timers are exact. With 'partial', that holds for messages only once the network has healed, at a time that the nodes do
 * not know. With 'asynchronous', timers are not exact until then either.
 *
 * Runs have a clock if the timing is not 'asynchronous', or if the search chooses traitors or inputs. In such runs:
 *
 * - All nodes start at time 0. Loyal messages usually take 1% to 99% of the delay bound; one run in 16 uses the whole
 *   range.
 * - A message that takes exactly the bound arrives before a timer that is due at that moment, whereas `run` breaks the
 *   tie by order of creation. A warning says if a property holds only because the message wins.
 * - A crash may cut off any messages of the node's last step, as in the model of FloodSet. With 'synchronous', a step
 *   that sends and then decides is never cut short, because its decision would have to be undone.
 * - 'synchronous' refuses an unbounded delay. The others take its mean as the bound, or twice the minimum of a Pareto
 *   delay.
 */
export type Timing = (typeof TIMINGS)[number];

export const TIMINGS = ['synchronous', 'partial', 'asynchronous'] as const;

/**
 * What the traitors that a search chooses may send:
 *
 * - 'well-typed': any message with the fields and types of a loyal one, as `fuzz/timed/message-types.ts` defines them.
 * - 'malformed': any message.
 * - 'recombined': only what `fuzz/timed/mutator.ts` makes from loyal messages. Grades depend on exactly these lies.
 */
export type Lies = 'well-typed' | 'malformed' | 'recombined';

/** The value of the option `malformed` that asks for each kind. */
export const MALFORMED_OPTION = { 'well-typed': undefined, malformed: true, recombined: false } as const;

/** Returns the kind of lies that the option `malformed` asks for. */
export function chooseLies(malformed: boolean | undefined): Lies {
  if (malformed === undefined) return 'well-typed';
  return checkBoolean('malformed', malformed) ? 'malformed' : 'recombined';
}

/** The model of a search whose runs have a clock. */
export interface TimedModel {
  readonly timing: Timing;
  /** The longest delay of a loyal message on a healed network, in ms. */
  readonly delayBound: number;
  /** The most traitors that a run may choose, or null if the user has listed them. */
  readonly traitors: number | null;
  readonly lies: Lies;
  /** The values of the inputs, or null if these are fixed. */
  readonly values: readonly Value[] | null;
  /** Whether the system's own inputs are among those that `values` allows. */
  readonly allowsGivenInputs: boolean;
  /** Whether the inputs were meant to vary, but the system gives only one. */
  readonly triesOneInput: boolean;
  /** The most steps that the fault-free runs may take, from which the adversary learns the protocol. */
  readonly profileSteps: number;
  /** The nodes that are down from the start of every run. */
  readonly down?: readonly number[];
}

/** What determines the runs of a search. It can be serialized for a worker. */
export interface Problem {
  /** With its Byzantine nodes silenced. */
  readonly system: System;
  readonly properties: readonly Property[];
  /** Whether the properties need to be checked only when a node decides, crashes or recovers. */
  readonly hasOnlyBuiltInPredicates: boolean;
  readonly rules: Omit<FaultRules, 'byzantine'>;
  /** The Byzantine nodes that have something to send. */
  readonly liars: readonly { readonly node: number; readonly messages: readonly Value[] }[];
  readonly bound: ProgressBound;
  readonly declared: DeclaredLength;
  readonly seed: Seed;
  /** Null if messages and timers may take any time, and the inputs and the traitors are fixed. */
  readonly timed: TimedModel | null;
}
