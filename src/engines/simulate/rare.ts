import { formatKeyOrderWarning } from '../../model/key-order-check.js';
import { checkSystem, type End, type System } from '../../model/system.js';
import { checkConfidence, studentQuantile, wilson } from '../../stats/confidence-interval.js';
import { exp } from '../../stats/stdlib/special-functions.js';
import { checkChoice, checkFunction, checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { runMuted } from '../../util/mute-console.js';
import { warnInCell } from '../warn-in-cell.js';
import { formatCutOffWarning } from './cut-off-warning.js';
import { ForkedRun, type Level } from './forked-run.js';
import { splitting } from './multilevel-splitting.js';
import { drawFrom, type Seed, trialStreams } from './random-streams.js';
import { type RunLimits, resolveRunLimits } from './run-limits.js';

export interface RareOptions<Outcome extends string = string, State = unknown> extends RunLimits {
  /** Which one is rare. Default: the only one there is. */
  readonly outcome?: Outcome;
  /**
   * How far the nodes have got on the way to the outcome: the higher, the likelier it has become. It is asked between events,
   * once all nodes have started; null is lower than any number. Default: how many messages have met the less likely fate, which is
   * to arrive where more than half of them are lost, and else to get lost.
   */
  level?(end: End<State>): number | null;
  /** How many runs go on side by side. Default 2,500. */
  readonly population?: number;
  /**
   * How often all of that is done, each time with other random numbers; at least 10. Default 20. To double the population makes
   * the interval as narrow as twice the repetitions do, and more reliable.
   */
  readonly repetitions?: number;
  /** Default 1. */
  readonly seed?: Seed;
  /** Of the interval. Default 0.95. */
  readonly confidence?: number;
}

/** A small probability, as `rare` estimates it. */
export interface Rare {
  /** Says why the estimate is doubtful, and what to do; absent where nothing speaks against it. */
  readonly warning?: string;
  readonly outcome: string;
  /** The mean of all repetitions. */
  readonly rate: number;
  readonly low: number;
  readonly high: number;
  /** Such as 0.95. */
  readonly confidence: number;
  /** How many runs it took, copies included. */
  readonly runs: number;
  readonly population: number;
  readonly repetitions: number;
  readonly seed: Seed;
}

/** No sweep has such a point, so the random numbers are others than those of `sample`. */
const POINT = Number.MAX_SAFE_INTEGER;

/** Where an end of the interval is farther than this factor from the rate, it holds the probability less often than it says. */
const WIDE = 1.5;

/**
 * Estimates the probability of an outcome that `sample` would hardly ever see, such as 1e-9, by importance splitting: runs that got
 * farther than others are copied, and each copy goes on with random numbers of its own.
 *
 * That needs a way to the outcome in steps, none of which is much rarer than 1 / `population`. It does not help where one draw
 * decides: a single toss or delay, or which nodes crash by chance, as that is drawn before the start.
 *
 * @throws ArgumentError for an option that is unknown or out of range, or a `level` that gives no number
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * // Nine messages arrive, each with probability 0.1.
 * const { low, high } = rare(twoGenerals({ messages: 9, loss: 0.9 }), { outcome: 'both' });
 * [low < 1e-9, high > 1e-9, high / low < 1.5]   // [true, true, true]
 *
 * // A's proposal gets lost nine times in a row. How often it was, the generals' states say.
 * const level = ({ nodes: [a, b] }: End<any>) => (b.state.arrived > 0 ? null : a.state.tries);
 * const { rate } = rare(twoGeneralsResend({ tries: 9, loss: 0.1 }), { outcome: 'neither', level });
 * rate.toExponential(1)   // '9.3e-10'
 */
export function rare<Outcome extends string, State>(
  system: System<Outcome, State>,
  options: RareOptions<Outcome, State> = {},
): Rare {
  checkSystem('rare', system);
  checkOptionNames('rare', options, [
    ...['outcome', 'level', 'population', 'repetitions', 'seed', 'confidence', 'until', 'maxEvents'],
  ]);
  const names = Object.keys(system.outcomes);
  const outcome = checkChoice(
    'outcome',
    options.outcome ?? (names.length === 1 ? names[0] : undefined),
    names,
  );
  const { level, seed = 1, confidence = 0.95 } = options;
  if (level !== undefined) checkFunction('level', level, 'from the states of all nodes to a number');
  checkConfidence(confidence);
  const population = checkInteger('population', options.population ?? 2_500, 2, 1_000_000);
  const repetitions = checkInteger('repetitions', options.repetitions ?? 20, 10, 1_000_000);
  const limits = resolveRunLimits(system, options);

  // The first stream chooses whom to copy.
  const streams = trialStreams(seed, POINT);
  const choice = { s0: 0, s1: 0, s2: 0, c: 1 };
  streams(0, choice);
  let used = 0;
  const forked = new ForkedRun(system, outcome, level as Level | undefined, limits, streams);
  const estimates: number[] = [];
  runMuted(
    () => {
      while (estimates.length < repetitions) {
        estimates.push(
          splitting(
            population,
            (turns) => forked.play(turns),
            () => ++used,
            () => drawFrom(choice),
          ),
        );
      }
    },
    () => true,
  );
  const interval = intervalOf(estimates, confidence) ?? {
    rate: 0,
    low: 0,
    // Those that were started, and not copied, are a sample.
    high: wilson(0, population * repetitions, confidence).high,
  };
  const warning = [
    warnInCell(formatKeyOrderWarning(forked.simulation.keyOrder)),
    formatCutOffWarning(
      { unfinished: forked.unfinished, trials: forked.played },
      limits.maxEvents,
      'until: 1000',
    ),
    doubtOf(interval, outcome),
  ].filter((text) => text !== null);
  return {
    ...(warning.length === 0 ? {} : { warning: warning.join(' ') }),
    outcome,
    ...interval,
    confidence,
    runs: forked.played,
    population,
    repetitions,
    seed,
  };
}

/**
 * The mean of independent estimates, with Student's interval on a logarithmic scale, as they are skewed: some are far above the
 * mean, and none is below 0. Null where all are 0.
 */
function intervalOf(estimates: readonly number[], confidence: number) {
  const { length } = estimates;
  const rate = estimates.reduce((sum, estimate) => sum + estimate, 0) / length;
  if (rate === 0) return null;
  const squares = estimates.reduce((sum, estimate) => sum + (estimate / rate - 1) ** 2, 0);
  const error = Math.sqrt(squares / (length - 1) / length);
  const factor = exp(studentQuantile(confidence, length - 1) * error);
  return { rate, low: rate / factor, high: Math.min(1, rate * factor) };
}

function doubtOf({ rate, low }: Pick<Rare, 'rate' | 'low'>, outcome: string): string | null {
  if (rate > 0 && rate / low <= WIDE) return null;
  const found =
    rate === 0
      ? `No run came to the outcome '${outcome}'.`
      : 'The repetitions differ so much that the interval may be too narrow.';
  return `${found} A level that rises in more steps on the way there would help, or a larger population; where one draw decides, neither does.`;
}
