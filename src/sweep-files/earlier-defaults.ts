/* Before 2.0.0, `saveSweep` stored only the grid, and the experiments had other defaults. This restores those to a file's points. */
import { experiments } from '../experiments/registry.js';
import type { Parameters } from '../model/system.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { RecordedPoint } from './recorded-types.js';
import { formatParameter, type Provenance } from './tabulate-sweep.js';

const LOSSY = { loss: 0.2 };
const ONE_TRAITOR = { traitors: 1, depth: 1 };

/** The defaults that have changed, by experiment. A size that had no parameter followed the faults. */
const EARLIER_DEFAULTS: { readonly [experiment: string]: (given: Parameters) => Parameters } = {
  'ben-or': ({ nodes = 5, crashed = 1 }) => ({
    crashed,
    depth: Math.min(Number(crashed), Math.ceil(Number(nodes) / 2) - 1),
  }),
  bracha: ({ traitors = 1 }) => ({ traitors, depth: traitors }),
  candidates: () => LOSSY,
  commit: () => ({ crash: 0.1 }),
  'failure-detector': () => LOSSY,
  floodset: () => ({ crashed: 1, rounds: 2 }),
  gossip: () => LOSSY,
  'majority-vote': () => ({ traitors: 1 }),
  'oral-messages': () => ONE_TRAITOR,
  paxos: () => LOSSY,
  'paxos-crash': () => ({ ...LOSSY, down: 1 }),
  'paxos-round': () => LOSSY,
  'phase-king': () => ({ ...ONE_TRAITOR, strategy: 'random' }),
  raft: () => LOSSY,
  'reference-paxos': () => ({ ...LOSSY, leaders: 2, acceptors: 3 }),
  'signed-messages': () => ONE_TRAITOR,
  snapshot: () => LOSSY,
  'traitor-probability': () => ({ probability: 0.1 }),
  'two-generals': () => LOSSY,
  'two-generals-resend': () => LOSSY,
};

/** Files have twelve significant digits. */
const TOLERANCE = 1e-9;

/**
 * Completes the parameters of a built-in experiment's points in a file of an earlier version.
 *
 * A user's function may have wrapped the experiment and set other values, which the file does not record. So the points stay as they
 * are if they have a parameter that the experiment does not take, or exact values that contradict the defaults.
 */
export function restoreEarlierDefaults(
  points: readonly RecordedPoint[],
  { experiment: name, version, until }: Provenance,
): readonly RecordedPoint[] {
  const experiment = experiments.find((one) => one.experiment === name);
  if (!experiment || !/^[01]\./.test(version)) return points;
  // Before 3.0.0, `down` of paxos-crash was called `crashed`. A file keeps the name that it has.
  const rename = ({ crashed, ...others }: Parameters): Parameters =>
    crashed === undefined ? others : { ...others, [name === 'paxos-crash' ? 'down' : 'crashed']: crashed };
  const restore = (point: RecordedPoint): RecordedPoint => {
    const stored = rename(point.parameters);
    const given = { ...EARLIER_DEFAULTS[name]?.(stored), ...stored };
    const missing = Object.entries(experiment.completeParameters(given))
      .filter(([parameter]) => !(parameter in stored))
      .map(([parameter, value]) => [parameter, formatParameter(value)]);
    return { ...point, parameters: { ...point.parameters, ...Object.fromEntries(missing) } };
  };
  const hasItsExactValues = ({ parameters, exact }: RecordedPoint): boolean => {
    const expected = experiment.exact(experiment.completeParameters(rename(parameters)), parameters.delay);
    // A changed copy has no exact values at all. Otherwise, a later version may know more of them.
    if (Object.keys(exact).length === 0) return until !== undefined || Object.keys(expected).length === 0;
    return Object.entries(exact).every(
      ([outcome, value]) => Math.abs(value - (expected[outcome] ?? Number.NaN)) < TOLERANCE,
    );
  };
  try {
    const restored = points.map(restore);
    return restored.every(hasItsExactValues) ? restored : points;
  } catch (error) {
    if (error instanceof ArgumentError) return points;
    throw error;
  }
}
