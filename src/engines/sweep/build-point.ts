/* Builds the points of a sweep as `compare` does, except that nothing is searched for, and refuses a grid that is not true of them. */
import { listStatedParts, type Parameters, type System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { printWarning } from '../../util/cells/warn-in-cell.js';
import { formatList } from '../../util/text/format-text.js';
import { buildSystem, callAtFirst, checkAppliedOnce, type FaultySystem } from '../builders/build-system.js';
import type { Build } from '../builders/grid.js';
import { FAULTS } from '../builders/grid.js';
import { ONE_DRAW } from '../builders/random-builder.js';
import { findDoubts, hasOwnTraitors, raiseDoubts } from '../built-ins/changed-copies.js';
import { experimentCalls } from '../built-ins/specification.js';
import { listLiveNodes, listStoppingNodes } from '../faults/faulty-nodes.js';
import { isFromExperiment, type ProbeLimits, probe } from '../simulate/check-setup.js';
import { createIgnoredError, REMEDIES, refuseIgnoredFaults } from '../simulate/ignored-faults.js';

/**
 * Builds the system of one point.
 *
 * @param declared the parameters of `build`, if it refuses any others
 * @throws ArgumentError if the point has a fault that neither the protocol nor `buildSystem` applies
 */
export function buildPoint(
  build: Build,
  point: Parameters,
  declared: object | undefined = experimentCalls.get(build)?.experiment.parameters,
): FaultySystem {
  const protocol = declared === undefined ? build : omitFaults(build, point, declared);
  const buildAt = (at: Parameters) => buildSystem(protocol, at, { isScripted: true });
  const built = buildAt(point);
  const { system, added, gridNodes, doubts = {} } = built;
  if (built.isDrawn) throw new ArgumentError(ONE_DRAW);
  // `admitSystem` cannot find the doubts about a copy once that has been changed.
  if (!Object.values(findDoubts(system)).some(Boolean)) raiseDoubts(Object.values(doubts));
  checkAppliedOnce(built, built.taken);
  refuseIgnoredFaults(system, { ...point, loss: 0 });

  const hasOwnCrash = (): boolean =>
    listStoppingNodes(system).length > 0 ||
    system.faults.crash.some(
      ({ node, chance }) => chance !== 0 && !(added.includes('down') && gridNodes.includes(node)),
    );
  // A function may also give its faulty nodes roles of their own.
  const placesRoles = (fault: string): boolean => {
    const other = callAtFirst((at) => buildAt({ ...point, [fault]: at }).system, [0]);
    // This point comes last, in case the function keeps its parameters in an outer variable.
    buildAt(point);
    return other?.nodes === system.nodes && !deepEqual(groupRoles(other), groupRoles(system));
  };
  const isApplied = {
    crash: () => hasOwnCrash() || !built.isExperiment,
    crashed: () => !added.includes('crashed') || placesRoles('crashed'),
    traitors: () => hasOwnTraitors(system) || hasOwnCrash() || placesRoles('traitors'),
  };
  for (const [fault, check] of Object.entries(isApplied))
    if (Number(point[fault]) > 0 && !check()) throw createIgnoredError(fault);

  if (added.includes('down') && listLiveNodes(system).length === 0)
    throw new ArgumentError(
      `With down: ${point.down}, none of the ${system.nodes} nodes is left to judge. Use fewer faulty nodes, or more nodes.`,
    );
  // A sample is described by its system's parameters, if that has any.
  if (added.length === 0 || Object.keys(system.parameters).length === 0) return built;
  const stated = Object.fromEntries(added.map((fault) => [fault, point[fault] as number]));
  return { ...built, system: { ...system, parameters: { ...system.parameters, ...stated } } };
}

/** Wraps a builder so that it does not get the faults for which it has no parameter. */
function omitFaults(build: Build, point: Parameters, declared: object): Build {
  const names = Object.keys(point).filter((name) => name in declared || !FAULTS.includes(name));
  return (values: Parameters) => build(Object.fromEntries(names.map((name) => [name, values[name]])));
}

const groupRoles = ({ roles }: System): number[] => roles.map((role) => roles.indexOf(role));

type BuiltPoint = FaultySystem & { readonly parameters: Parameters };

const OPTIONS = ['trials', 'seed', 'precision', 'confidence', 'until', 'workers'];

/** The names that a caption states as facts about the runs. Any other may be a label, or only repeat the sample. */
const SETTINGS = [
  'nodes',
  'delay',
  'lifetime',
  'fifo',
  'channels',
  'strategy',
  'depth',
  'rounds',
  'timeout',
  'topology',
];

/** Whether a point's system has the value that the grid names, for whatever reason. */
function hasSetting({ system, parameters }: BuiltPoint, name: string): boolean {
  const { network, until } = system;
  const parts: Parameters = {
    ...listStatedParts(system),
    lifetime: network.lifetime,
    until: until as number,
  };
  const value = parameters[name];
  const actual = [parts[name], isFromExperiment(system) ? system.parameters[name] : undefined];
  return (
    (name in REMEDIES && value === 0) ||
    actual.some((one) => [String(value), `constant:${value}`].includes(String(one)))
  );
}

const formatNames = (names: readonly string[]): string => formatList(names.map((name) => `\`${name}\``));

/**
 * Checks the grid of a finished sweep. Prints and returns the warnings about faults that may have been applied twice.
 *
 * @throws ArgumentError if the grid has an option of `sweep`, a misspelt name, or a setting that no point has read
 */
export function checkGrid(points: readonly BuiltPoint[], options: ProbeLimits): string[] {
  const last = points.at(-1) as BuiltPoint;
  const grid = last.parameters;
  // A handler or an outcome may be the first to read a parameter, and the trials may have run on other threads.
  if (Object.keys(grid).some((name) => !last.taken.has(name)))
    for (const loss of [0, 1]) probe(last.system, loss, options);
  const read = new Set(points.flatMap((point) => [...point.read]));
  const unused = Object.keys(grid).filter(
    (name) =>
      !['repeat', 'loss', 'down'].includes(name) &&
      Reflect.get(options, name) === undefined &&
      !read.has(name) &&
      !points.some(({ taken }) => taken.has(name)) &&
      !points.every((point) => hasSetting(point, name)),
  );
  const misplaced = unused.filter((name) => OPTIONS.includes(name));
  if (misplaced.length > 0)
    throw new ArgumentError(
      `The grid has ${formatNames(misplaced)}, but options go in the third argument: sweep(build, grid, { ${misplaced.join(': …, ')}: … }). To sample each point several times, put repeat: [1, 2, 3] into the grid.`,
    );
  const ignored = unused.find(
    (name) =>
      name in REMEDIES || SETTINGS.includes(name) || (last.isExperiment && name in last.system.parameters),
  );
  if (ignored !== undefined) throw createIgnoredError(ignored);
  const absent = [...read].filter((name) => !(name in grid) && name !== 'toJSON');
  if (unused.length > 0 && absent.length > 0)
    throw new ArgumentError(
      `The grid has ${formatNames(unused)}, which your function does not read, and lacks ${formatNames(absent)}, which it does. Use the same names in both. To keep a name as a label, give the grid all that the function reads. To sample each point several times, call the name \`repeat\`.`,
    );
  const warnings = new Set(
    points.flatMap((point) => checkAppliedOnce(point, new Set([...read, ...point.taken]))),
  );
  for (const warning of warnings) printWarning(warning);
  return [...warnings];
}
