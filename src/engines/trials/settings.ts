/* The settings of trials and of the search for the worst case. They are the options of `compare`; `tolerance` uses their defaults. */

import type { Value } from '../../model/values/value.js';
import { checkConfidence } from '../../stats/confidence-interval.js';
import {
  checkBoolean,
  checkChoice,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../../util/arguments/argument-checks.js';
import { MAX_WORKERS } from '../../util/resources/worker-count.js';
import { isCheckRunning } from '../faults/check-scope.js';
import type { Property } from '../properties/properties.js';
import { TIMINGS, type Timing } from '../question/problem.js';
import { checkValues, checkViolableProperties } from '../question/question.js';
import type { Seed } from '../random/random-streams.js';

/** Options of `compare`. They apply to every protocol of the call. */
export interface CompareOptions {
  /** The number of runs that measure each row. Default: 1,000. */
  readonly trials?: number;
  /**
   * Rows with the same `loss` share their random numbers, so their sampling errors can all point the same way. Another seed gives an
   * independent sample. Default: 1.
   */
  readonly seed?: Seed;
  /** The confidence level of the intervals. Default: 0.95. */
  readonly confidence?: number;
  /**
   * What success means, together with a system's own outcome `success`. Default: a built-in protocol's own properties, that
   * outcome alone, or else consensus.
   */
  readonly properties?: readonly Property[];
  /**
   * The possible inputs, of which the worst combination found is used. A node whose input is null keeps it, unless all inputs are null.
   * 'fixed' keeps each system's own inputs.
   *
   * By default, a built-in Byzantine protocol gets the worst bits, and `benOr` and `traitorProbability` draw theirs at random. So even if
   * every message is lost, `traitorProbability` succeeds when its inputs happen to equal its default decision. A built-in protocol
   * that sets its own inputs refuses `values`, unless you compare a copy that has `inputs`.
   *
   * A system of your own gets guessed inputs if it has none and its nodes read them. If it has some, they are varied by `tolerance`, and by
   * `compare` if it searches for `traitors` or `crashed` nodes. But they are kept if a parameter other than the size changes them, or if
   * there is an outcome `success`. Beside `properties`, that outcome keeps them only if it depends on them, as "all commit" does.
   * The proof under any loss also tries guessed inputs where the trials do not, but not for an outcome `unsafe`.
   *
   * Where the inputs are guessed, here and in `tolerance`, two or more different values in the system's `inputs` are the guess. Otherwise
   * the candidates are, in this order: the `values` of round 1 of a protocol in rounds, if there are at least two and none is a list or
   * an object; 0 and 1; `false` and `true`. A system with one value, as in `[1, null, null]`, gets the first candidate that contains it,
   * or else only that value, with a warning. A system without inputs gets the first candidate that changes what its nodes send, or
   * else what they decide, or else what they store.
   *
   * If none makes a difference, it gets the first candidate if its nodes read their inputs, and otherwise runs without any. But so that
   * "always decide 0" fails, it also gets that candidate if it decides the same whether all messages arrive or none, in `tolerance` or if
   * traitors may lie. In `tolerance`, a protocol in rounds always gets it.
   */
  readonly values?: readonly unknown[] | 'fixed';
  /**
   * How far the strongest attack may delay messages, as for `tolerance`. Other runs have the network's delays. Default: a built-in protocol's own model;
   * 'synchronous' for a protocol with timers and bounded delays; otherwise 'asynchronous'.
   */
  readonly timing?: Timing;
  /** Whether the strongest attack may send malformed messages, as in `fuzz`. By default, its lies have the fields and types of loyal messages. */
  readonly malformed?: boolean;
  /** The effort of the search for the strongest attack: the number of plans that it starts from. Its time grows in proportion, as does that of the search for the worst crashes. Default: 96. */
  readonly plans?: number;
  /**
   * The time in ms at which each run is stopped and judged, and up to which its messages are counted. Default: the system's `until`.
   * Without either, a run is measured at its end, or at its first success if the protocol never falls silent. That is decided for each
   * row, so if a node resends for ever only to a crashed peer, the rows without a crash are measured at their end. Such a run that never
   * succeeds is measured once every node has decided. The built-in `raft` is measured at its first success too, and cut off at its `within`.
   */
  readonly until?: number;
  /** The number of threads, which does not affect the result. Default: one per core, up to four, once the call has taken a second. */
  readonly workers?: number;
  readonly limits?: {
    /**
     * A run with more events is cut off. Default: 100,000; fewer with lying traitors, if the protocol never falls silent, or once five
     * runs of a row have been cut off.
     */
    readonly events?: number;
    /**
     * The effort of the search for an attack without loss, as for `tolerance`. Default: 250,000. A curve with loss takes a tenth of that if
     * its nodes send at fixed times and their states recur, because `compare` then searches lists of lies thoroughly, unless `malformed` is true.
     */
    readonly steps?: number;
  };
}

/** The options with their defaults. */
export type Settings = Omit<CompareOptions, 'values'> &
  Required<Pick<CompareOptions, 'trials' | 'seed' | 'confidence' | 'plans' | 'limits'>> & {
    readonly values: readonly Value[] | 'fixed' | undefined;
    /** As in `Asked`. */
    readonly isCheck?: boolean;
  };

export const OPTION_NAMES = [
  'trials',
  'seed',
  'confidence',
  'properties',
  'values',
  'timing',
  'malformed',
  'plans',
  'until',
  'workers',
  'limits',
];

export const DEFAULT_PLANS = 96;

/** The default of `limits.steps`, in `compare` and in `tolerance`. */
export const DEFAULT_STEPS_PER_SIZE = 250_000;

export const STRATEGIES = ['strongest', 'silent', 'random', 'crash'] as const;
export type Strategy = (typeof STRATEGIES)[number];

export function resolveSettings(options: CompareOptions): Settings {
  checkOptionNames('compare()', options, OPTION_NAMES);
  const { trials = 1_000, seed = 1, confidence = 0.95, plans = DEFAULT_PLANS, limits = {} } = options;
  checkInteger('trials of compare()', trials, 1);
  checkConfidence(confidence);
  checkBoolean('malformed of compare()', options.malformed ?? true);
  checkInteger('plans of compare()', plans, 1, 100_000);
  checkOptionNames('limits of compare()', limits, ['events', 'steps']);
  for (const [name, limit] of Object.entries(limits)) checkInteger(`limits.${name}`, limit ?? 1, 1);
  if (options.properties !== undefined) checkViolableProperties('compare()', options.properties);
  if (options.timing !== undefined) checkChoice('timing of compare()', options.timing, TIMINGS);
  if (options.workers !== undefined) checkInteger('workers of compare()', options.workers, 1, MAX_WORKERS);
  if (options.until !== undefined) checkNumber('until of compare()', options.until, 0);
  return {
    ...options,
    trials,
    seed,
    confidence,
    plans,
    limits,
    isCheck: isCheckRunning(),
    values: checkValues('compare()', options.values),
  };
}
