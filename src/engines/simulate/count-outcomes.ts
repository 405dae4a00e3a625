import type { Local } from '../../model/local-step.js';
import { checkSystem, type System } from '../../model/system.js';
import { addToHistogram, evaluateMeasure } from '../../stats/histogram.js';
import { checkInteger, checkOptionNames } from '../../util/argument-checks.js';
import { runMuted } from '../../util/mute-console.js';
import { resolveAliases } from '../../util/option-aliases.js';
import { buildEnd, evaluateOutcomes } from '../end-state.js';
import type { Counts } from './counts.js';
import { type Seed, type StreamState, trialStreams } from './random-streams.js';
import { RowInterner } from './row-interner.js';
import { RUN_OPTION_ALIASES, type RunLimits, resolveRunLimits } from './run-limits.js';
import { Simulation } from './simulation.js';

export interface SampleOptions extends RunLimits {
  /** How many trials. Default 10,000. With `precision`, the most that may be spent; default: as many as it takes. */
  readonly trials?: number;
  /**
   * Counts until every interval lies within rate ± `precision`, such as 0.001. With 95 % confidence that takes up to
   * 0.96 / precision² trials, and fewer for rates near 0 and 1.
   */
  readonly precision?: number | undefined;
  /** Default 1. */
  readonly seed?: Seed;
  /** The number of the first trial; with `trials` it says which part of a sample this is. Default 0. */
  readonly from?: number;
  /** Which point of a sweep this is: it has random numbers of its own. Default 0. */
  readonly point?: number;
  /** Of the intervals. Default 0.95. */
  readonly confidence?: number;
  /** How many threads count; the result is the same. They pay for work of a second or more. Default 1. */
  readonly workers?: number | undefined;
  /** How large the tables of remembered steps may grow, in cells of 4 bytes. Default 16,777,216. */
  readonly maxCells?: number;
  /** @deprecated the old name of `maxCells` */
  readonly mostCells?: number;
}

export const OPTIONS = [
  ...[
    'trials',
    'seed',
    'from',
    'point',
    'precision',
    'confidence',
    'until',
    'maxEvents',
    'maxCells',
    'workers',
  ],
];

/** How many numbers the distinct ends may take together. Then their counts are added up, and they are forgotten. */
const MOST_ENDS = 1 << 20;

/** The simulation of one part of a sample, to be used again for the next part with the same system and options. */
export interface SimulationCache {
  simulation?: Simulation;
}

/** Runs trials `from` to `from + trials − 1`, and counts; see {@link sample}. */
export function countOutcomes(
  system: System,
  options: SampleOptions = {},
  learned: SimulationCache = {},
): Counts {
  checkSystem('sample', system);
  const given = resolveAliases('sample', options, RUN_OPTION_ALIASES);
  checkOptionNames('sample', given, OPTIONS);
  const trials = checkInteger('trials', given.trials ?? 10_000, 1);
  const from = checkInteger('from', given.from ?? 0, 0);
  const limits = resolveRunLimits(system, given);
  const maxCells = checkInteger('maxCells', given.maxCells ?? 1 << 24, 1024, 1 << 28);
  const stream = trialStreams(given.seed ?? 1, given.point);
  learned.simulation ??= new Simulation(system, { ...limits, maxCells });
  const { simulation } = learned;
  Object.assign(simulation.tally, { sent: 0, lost: 0, delivered: 0 });
  simulation.trialNumber = from;
  simulation.keyOrder.clear();

  // Trials are counted by their end. Outcomes are asked only once for each different end.
  const ends = new RowInterner(system.nodes);
  let times = new Float64Array(64);
  const outcomes = Object.fromEntries(Object.keys(system.outcomes).map((name) => [name, 0]));
  const measures = Object.entries(system.measures).map(([name, formula]) => ({
    name,
    formula,
    histogram: {} as { [value: string]: number },
  }));
  let violations = 0;
  const judge = (locals: readonly Local[], trials: number): void => {
    const end = buildEnd(system, locals);
    for (const [name, holds] of Object.entries(evaluateOutcomes(system, end))) {
      if (holds) outcomes[name] = (outcomes[name] as number) + trials;
    }
    for (const { name, formula, histogram } of measures) {
      const value = evaluateMeasure(`The measure '${name}'`, formula, end);
      if (value !== null) addToHistogram(histogram, value, trials);
    }
    if (end.nodes.some((node) => !node.byzantine && node.decisions.length > 1)) violations += trials;
  };
  const settle = (): void => {
    for (let i = 0; i < ends.size; i++) {
      const locals = Array.from(ends.row(i), (number) => simulation.tables.locals[number] as Local);
      judge(locals, times[i] as number);
    }
    ends.clear();
    times.fill(0);
  };
  simulation.beforeForgetting = settle;

  const state: StreamState = { s0: 0, s1: 0, s2: 0, c: 1 };
  let unfinished = 0;
  const count = (trial: number) => {
    stream(trial, state);
    if (!simulation.trial(state)) unfinished++;
    if (!simulation.remembers) {
      // No other trial ends so. Those before it are judged first, so that sums are formed in the order of the trials.
      if (ends.size > 0) settle();
      judge(simulation.locals(), 1);
      return;
    }
    const end = ends.number(simulation.now);
    if (end >= times.length) {
      const larger = new Float64Array(times.length * 2);
      larger.set(times);
      times = larger;
    }
    times[end] = (times[end] as number) + 1;
    if (ends.size * system.nodes >= MOST_ENDS) settle();
  };
  // The console is exchanged once, as to do so for each check of a handler would take longer than the check.
  runMuted(
    () => {
      for (let trial = from; trial < from + trials; trial++) count(trial);
    },
    () => true,
  );
  settle();
  return {
    trials,
    outcomes,
    measures: Object.fromEntries(measures.map(({ name, histogram }) => [name, histogram])),
    traffic: { ...simulation.tally },
    violations,
    unfinished,
    ...(simulation.keyOrder.size > 0 && { keyOrder: [...simulation.keyOrder].sort() }),
  };
}
