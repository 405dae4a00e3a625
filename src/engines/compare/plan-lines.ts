/* Turns the arguments of `compare` into lines of points. Every mistake in them shows here, before any trial is run. */

import { isSystem, type Parameters, type System } from '../../model/system.js';
import { formatValue, isRecord } from '../../util/argument-checks.js';
import { groupBy } from '../../util/collections.js';
import { ArgumentError } from '../../util/errors.js';
import { formatList } from '../../util/format-text.js';
import { admitSystem } from '../admit-system.js';
import { findSystemMistake, probe, warnOfRandomSystem } from '../simulate/check-setup.js';
import { type Grid, gridPoints } from '../simulate/sweep.js';
import { experimentCalls, specifications } from '../specification.js';
import { termination } from '../state-space/properties.js';
import { type BuiltSystem, buildSystem, listLiveNodes, listStoppingNodes } from './build-system.js';
import { checkCriterion, findUnusedInputs } from './check-criterion.js';
import { findMostTolerated } from './find-depth.js';
import {
  adviseOnParameter,
  type ComparedProtocol,
  type ComparedProtocols,
  FAULTS,
  type Settings,
  type Strategy,
} from './options.js';
import {
  buildSetup,
  type Conditions,
  checkTraitorsApply,
  explainObstacle,
  type Setup,
  setUp,
} from './set-up.js';
import type { Warn, Work } from './trials.js';
import type { Line } from './worst-case.js';

export interface PlannedLine extends Line {
  readonly label: string;
  readonly protocol: ComparedProtocol;
  /** The parameters other than `loss`. */
  readonly point: Parameters;
  readonly ignored: readonly string[];
  readonly defaults: Parameters;
  readonly depth: number | undefined;
  readonly rebuild: (changes: Parameters) => System;
}

/** A protocol at one combination of the parameters that are not faults. */
interface Variant {
  readonly label: string;
  readonly protocol: ComparedProtocol;
  /** With no loss, no crash and no traitor, where the grid names them. */
  readonly point: Parameters;
  readonly built: BuiltSystem;
}

type Axes = { readonly [name: string]: readonly (number | string)[] };

/** The lines of each variant come in the order of their traitors. */
export function* planLines(
  protocols: ComparedProtocols,
  grid: Axes,
  settings: Settings,
  warn: (text: string, topic?: string) => void,
): Work<PlannedLine[]> {
  const variants = buildVariants(protocols, grid);
  checkParametersTaken(variants, grid);
  const hasTraitors = 'traitors' in grid;
  const lines: PlannedLine[] = [];
  for (const [label, own] of groupBy(variants, (variant) => variant.label)) {
    const warnOfProtocol: Warn = (text, topic) => {
      if (text) warn(`${label}: ${text}`, `${label}: ${topic ?? text}`);
    };
    const conditions = { hasTraitors, variesInputs: hasTraitors && !isAxis(own, 'inputs') };
    try {
      if (settings.until !== undefined && isAxis(own, 'until'))
        throw new ArgumentError(
          'The grid varies the length of a run, which the option `until` would replace. Remove that option.',
        );
      for (const variant of own)
        lines.push(...(yield* planVariant(variant, grid, settings, conditions, warnOfProtocol)));
    } catch (error) {
      throw nameProtocol(error, label);
    }
  }
  checkCountsFit(variants, lines, grid);

  const worst = lines.find(({ lossless }) => lossless.values !== null);
  const fixed = lines.find(
    ({ lossless }) => lossless.values === null && lossless.criterion.source === 'consensus',
  );
  if (worst && fixed && 'loss' in grid && !hasTraitors && settings.values === undefined)
    warn(
      `${worst.label} is measured with its worst inputs, but ${fixed.label} with its own. To treat them alike, add \`traitors: 0\` to the grid.`,
    );
  return lines;
}

/** Whether the grid varies a part of a protocol's system, other than through its size. */
function isAxis(variants: readonly Variant[], part: 'inputs' | 'until'): boolean {
  const sizes = groupBy(
    variants.map(({ built }) => built.system),
    ({ nodes }) => nodes,
  );
  return [...sizes.values()].some(
    (systems) => new Set(systems.map((system) => JSON.stringify(system[part]))).size > 1,
  );
}

/** Says in an error which of the protocols caused it. */
export function nameProtocol(error: unknown, label: string): unknown {
  return error instanceof ArgumentError
    ? new ArgumentError(`${label}: ${error.message}`, { cause: error.cause })
    : error;
}

const listFaultNames = (grid: Axes): string[] =>
  ('traitors' in grid ? [...FAULTS, 'strategy'] : FAULTS).filter((name) => name in grid);

const readCounts = (grid: Axes, name: string): number[] =>
  ((grid[name] ?? [0]) as number[]).toSorted((a, b) => a - b);

function buildVariants(protocols: ComparedProtocols, grid: Axes): Variant[] {
  const faultFree = Object.fromEntries(
    listFaultNames(grid).map((name) => [name, name === 'strategy' ? 'strongest' : 0]),
  );
  const points = gridPoints({ ...grid, ...faultFree });
  return labelProtocols(protocols).flatMap(([label, protocol]) =>
    points.map((point) => {
      const depth = typeof point.depth === 'number' ? point.depth : undefined;
      try {
        if (point === points[0]) warnOfRandomSystem(() => buildSystem(protocol, point, depth).system);
        const built = buildSystem(protocol, point, depth);
        admitSystem('sample', built.system, 'compare()');
        // A handler may be the first to read a parameter.
        if (!specifications.has(built.system.outcomes)) for (const loss of [0, 1]) probe(built.system, loss);
        return { label, protocol, point, built };
      } catch (error) {
        throw nameProtocol(error, label);
      }
    }),
  );
}

function labelProtocols(given: ComparedProtocols): [string, ComparedProtocol][] {
  const hasLabels = isRecord(given) && !isSystem(given);
  if (hasLabels && typeof Reflect.get(given, 'start') === 'function')
    throw new ArgumentError(
      'compare() was given a role. Wrap it in a function: ({ nodes }) => system({ nodes, role, inputs }).',
    );
  const protocols = (hasLabels ? Object.values(given) : [given].flat()) as ComparedProtocol[];
  for (const protocol of protocols.length > 0 ? protocols : [given]) {
    if (typeof protocol === 'function' || isSystem(protocol)) continue;
    throw new ArgumentError(
      `compare() takes built-in experiments such as paxos, or functions such as ({ nodes }) => system({ nodes, role, inputs }), but was given ${formatValue(protocol)}.`,
    );
  }
  const labels = hasLabels
    ? Object.keys(given)
    : protocols.map((one) => experimentCalls.get(one)?.experiment.experiment ?? (one.name || 'protocol'));
  if (new Set(labels).size < labels.length)
    throw new ArgumentError(
      'Two protocols of compare() have the same name. Label them: compare({ First: …, Second: … }, grid).',
    );
  return protocols.map((protocol, i) => [labels[i] as string, protocol]);
}

const takes = ({ taken }: BuiltSystem, name: string): boolean =>
  taken.has(name) || (name === 'depth' && taken.has('traitors'));

function checkParametersTaken(variants: readonly Variant[], grid: Axes): void {
  // A fixed size only describes a system that has it.
  const isTrueSize = variants.every(({ point, built }) => point.nodes === built.system.nodes);
  const applied = [...listFaultNames(grid), ...(isTrueSize ? ['nodes'] : [])];
  const unused = Object.keys(grid).find(
    (name) => !applied.includes(name) && !variants.some(({ built }) => takes(built, name)),
  );
  if (unused === undefined) return;
  const known = new Set([...variants.flatMap(({ built }) => [...built.taken]), ...FAULTS]);
  throw new ArgumentError(
    `The grid has \`${unused}\`, but no protocol takes it. The grid can have ${formatList([...known])}. ${adviseOnParameter(unused)}`.trimEnd(),
  );
}

/** A grid over sizes may have corners without a correct node, which are left out. Each count must fit somewhere, though. */
function checkCountsFit(variants: readonly Variant[], lines: readonly PlannedLine[], grid: Axes): void {
  for (const label of new Set(variants.map((variant) => variant.label))) {
    for (const name of ['traitors', 'crashed']) {
      const count = grid[name]?.find(
        (value) => !lines.some((line) => line.label === label && line.point[name] === value),
      );
      if (count !== undefined)
        throw new ArgumentError(
          `${label}: With ${name}: ${count}, no correct node is left to judge. Use fewer faulty nodes, or more nodes.`,
        );
    }
  }
}

function checkVariant({ read }: BuiltSystem, faultFree: Setup, grid: Axes, warn: Warn): void {
  const { system, values, settings } = faultFree;
  const [hasCrashes, hasTraitors] = ['crashed', 'traitors'].map((name) =>
    readCounts(grid, name).some((count) => count > 0),
  );
  if (hasTraitors) checkTraitorsApply(system);
  const doubt = checkCriterion(faultFree, [
    ...(hasCrashes ? (['crashed'] as const) : []),
    ...(hasTraitors ? (['byzantine'] as const) : []),
  ]);
  warn(
    findSystemMistake(system, settings.until) ?? doubt ?? (hasTraitors ? findUnusedInputs(faultFree) : null),
  );
  if ('traitors' in grid && values?.length === 1 && settings.values === undefined)
    warn(
      `The only input is ${JSON.stringify(values[0])}, so failures that need another are missed. List the possible inputs in the option \`values\`.`,
    );
  const missing = [...read].find((name) => !(name in grid) && ![...FAULTS, 'depth', 'toJSON'].includes(name));
  if (missing !== undefined)
    warn(
      `The function reads \`${missing}\`, which the grid lacks. Unless it has a default, add it to the grid.`,
    );
}

/** Termination would demand a decision from a node that crashes only through its role, so every run would fail. */
function checkCrashesShow(system: System, faultFree: Setup): void {
  const { source, properties } = faultFree.criterion;
  if (source === 'built-in' || !properties.includes(termination)) return;
  if (listStoppingNodes(system).length > listStoppingNodes(faultFree.system).length)
    throw new ArgumentError(
      "The function crashes nodes through their roles, as with stopping() or silent, but 'termination' counts such nodes as correct. " +
        'Crash them with `faults: { crash: … }`, or define success without them, as in outcomes: { success: (end) => decisionsIn(end).length === 1 }.',
    );
}

function* planVariant(
  variant: Variant,
  grid: Axes,
  settings: Settings,
  conditions: Conditions,
  warn: Warn,
): Work<PlannedLine[]> {
  const { label, protocol, built } = variant;
  const mostTraitors = readCounts(grid, 'traitors').at(-1) as number;
  const faultFree = setUp(built.system, settings, conditions);
  checkVariant(built, faultFree, grid, warn);
  const needsDepth = variant.point.depth === undefined && takes(built, 'depth');
  const tolerated = needsDepth
    ? yield* findMostTolerated(protocol, variant.point, mostTraitors, settings, warn)
    : undefined;
  const givenDepth = tolerated?.depth ?? variant.point.depth;
  if ('delay' in grid && !takes(built, 'delay'))
    warn(
      "The function does not read `delay`, so it keeps its own delays. For a value such as 'uniform:1:4', give its system network: { delay: parseDelay(delay) }.",
    );
  if ('nodes' in grid && !takes(built, 'nodes') && built.system.nodes !== variant.point.nodes)
    warn(`It does not take \`nodes\` from the grid, so it has ${built.system.nodes} nodes in all its rows.`);

  const faults = Object.fromEntries(
    listFaultNames(grid).map((name) => [name, name === 'traitors' ? readCounts(grid, name) : grid[name]]),
  );
  return gridPoints({ ...variant.point, ...faults, loss: 0 } as Grid).flatMap(({ loss: _, ...point }) => {
    const { traitors = 0, crashed = 0 } = point as { readonly traitors?: number; readonly crashed?: number };
    const faulty = traitors + crashed;
    if (faulty >= built.system.nodes) return [];
    const strategy = ((conditions.hasTraitors && point.strategy) || 'strongest') as Strategy;
    const recipe = {
      label,
      point: { ...point, ...('loss' in grid && { loss: 0 }) },
      depth: givenDepth === 'traitors' ? traitors : (givenDepth as number | undefined),
      strategy,
      conditions,
    };
    const build = (changes: Parameters) => buildSystem(protocol, { ...point, ...changes }, recipe.depth);
    const { system, depth } = build(recipe.point);
    if (faulty > 0 && traitors >= listLiveNodes(system).length) return [];
    if (crashed > 0) checkCrashesShow(system, faultFree);
    const setUpAt = (loss: number) => {
      const setup = buildSetup(protocol, recipe, loss, settings);
      if (mostTraitors > 0) checkTraitorsApply(setup.system);
      return setup;
    };

    const specification = specifications.get(system.outcomes);
    const isProven =
      built.isExperiment &&
      faultFree.criterion.source === 'built-in' &&
      faultFree.timing === specification?.timing &&
      depth !== undefined &&
      faulty <= depth &&
      depth <= (specification.maxTraitors?.(system.nodes) ?? 0);
    return {
      label,
      point,
      traitors,
      strategy,
      depth,
      warn,
      defaults: Object.fromEntries(
        Object.entries(system.parameters).filter(([name]) => built.taken.has(name) && !(name in grid)),
      ),
      ignored: Object.keys(point).filter((name) => !(name in faults) && !takes(built, name)),
      setups: new Map(((grid.loss ?? [0]) as number[]).map((loss) => [loss, setUpAt(loss)])),
      lossless: setUpAt(0),
      isSearched:
        conditions.hasTraitors && explainObstacle(system) === null && strategy === 'strongest' && !isProven,
      knownSearch:
        traitors === givenDepth && crashed === 0 && conditions.variesInputs ? tolerated?.search : undefined,
      recipe,
      protocol,
      rebuild: (changes: Parameters) => build(changes).system,
    };
  });
}
