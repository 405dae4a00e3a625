/* A protocol's size, such as its `depth` or its `rounds`, follows the faults unless the call gives it. */
import type { Parameters, System } from '../../model/system.js';
import { sum } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listStoppingNodes } from '../faults/faulty-nodes.js';
import { experimentCalls, type Specification, specifications } from './specification.js';

/** The parameters of a grid that count faulty nodes. */
export const NODE_FAULTS = ['crashed', 'down', 'traitors'];

export const countNamedFaulty = (point: Parameters): number =>
  sum(NODE_FAULTS.map((name) => Number(point[name] ?? 0)));

/** Returns the size that a user's function gets at a point of a grid: its `depth`, else its faulty nodes, or 1 if it names none. */
export function chooseDepth(point: Parameters): number {
  if (point.depth === 'traitors') return Number(point.traitors ?? 0);
  if (point.depth !== undefined) return Number(point.depth);
  return NODE_FAULTS.some((name) => name in point) ? countNamedFaulty(point) : 1;
}

/** The faulty nodes that a built-in protocol is built for: those that it faces, at least one, and never so many that fewer than two are left. */
export const countTolerated = (faulty: number, nodes: number): number =>
  Math.max(0, Math.min(Math.max(1, faulty), nodes - 2));

/** Counts a system's own faulty nodes. A crash by chance is left out, since no size covers every such run. */
export function countFaultyNodes(system: System): number {
  const { crash, byzantine } = system.faults;
  const crashing = crash.filter(({ node, chance = 1 }) => chance === 1 && !(node in byzantine));
  return crashing.length + Object.keys(byzantine).length + listStoppingNodes(system).length;
}

/**
 * Refuses more faulty nodes than a built system's default size covers. Building it again would be no remedy, because a run of the
 * larger protocol does not replay on the user's system.
 *
 * @param faulty all faulty nodes, including those of the experiment itself
 */
export function checkDefaultSize({ roles }: System, faulty: number): void {
  const { experiment, given = {}, system } = experimentCalls.get(roles) ?? {};
  if (!experiment || !system) return;
  const { name, parameters } = system;
  const sizes = specifications.get(experiment)?.chooseSizes?.(faulty, parameters) ?? {};
  for (const [size, needed] of Object.entries(sizes)) {
    if (size in given || !(Number(parameters[size]) < needed)) continue;
    throw new ArgumentError(
      `${name} has its default \`${size}: ${parameters[size]}\`, which is too small for ${faulty} faulty nodes. ` +
        `Build it with \`${size}: ${needed}\` (on the command line, --${size} ${needed}), or with \`${size}: ${parameters[size]}\` to see it fail.`,
    );
  }
}

/** Selects the sizes among the parameters of a built-in protocol. */
export function selectSizes(specification: Specification | undefined, parameters: Parameters): Parameters {
  return Object.fromEntries(
    (specification?.sizes ?? []).flatMap((name) =>
      name in parameters ? [[name, Number(parameters[name])]] : [],
    ),
  );
}

/** Returns for each system the sizes that the grid leaves out and that differ between the systems, so that a table shows them. */
export function listVaryingSizes(systems: readonly System[], grid: object): Parameters[] {
  const all = systems.map(({ outcomes, parameters }) =>
    selectSizes(specifications.get(outcomes), parameters),
  );
  const names = [...new Set(all.flatMap(Object.keys))].filter(
    (name) => !(name in grid) && all.some((sizes) => sizes[name] !== all[0]?.[name]),
  );
  return all.map((sizes) =>
    Object.fromEntries(Object.entries(sizes).filter(([name]) => names.includes(name))),
  );
}
