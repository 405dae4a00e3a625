/* What `compare`, `sweep` and `tolerance` take: a protocol, and a grid of parameters with which to build its systems. */

import type { Parameters, System } from '../../model/system.js';
import { checkOptionNames } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatCount, formatList } from '../../util/text/format-text.js';
import { NODE_FAULTS } from '../built-ins/default-size.js';

/** A function that builds a system from parameters, such as an experiment. */
// biome-ignore lint/suspicious/noExplicitAny: each builder names its own parameters
export type Build<Outcome extends string = string> = (parameters: any) => System<Outcome>;

/** A parameter grid: one value or a list of values for each parameter. */
export type Grid = {
  readonly [name: string]: number | string | boolean | readonly (number | string | boolean)[];
};

/**
 * A built-in experiment, a function from parameters to a system, or a system. It gets the parameters of a grid by these rules:
 *
 * - A function takes the parameters that it reads: `({ nodes, rounds }) => …` takes `nodes` and `rounds`. With `rounds: [1, 2]`, a
 *   protocol that has no `rounds` gets two equal rows, and one line in a figure.
 * - A built-in protocol that a function calls gets the grid's parameters too, unless the call sets them:
 *   `({ nodes }) => floodSet({ rounds: nodes - 1 })` has the grid's `nodes`.
 * - A number that a function hands on keeps its meaning, so `({ crashed }) => floodSet({ crashed })` faces the worst crashes.
 * - A function gets the number of faulty nodes to build for both as `traitors` and as `depth`. In `sweep`, the grid's `traitors` is a
 *   fault for the function to script, so it arrives unchanged, even beside `depth`.
 * - If the call of a built-in protocol has a `strategy`, the grid's `traitors` follow that script, and nothing is searched for:
 *   `compare(oralMessages({ strategy: 'liar' }), { traitors: [0, 1, 2] })`.
 * - In such a call, `commander`, `king` or `sender` scripts one traitor, unless the grid has `traitors`. 'loyal' scripts none if the grid has
 *   `crashed` or `down`. A function that reads one of these three names decides what it means.
 * - Built-in protocols lengthen their rounds to match the `delay`. `raft`, `failureDetector` and `replicas` keep their timeouts, to
 *   show what happens when the network is slower than a protocol expects.
 *
 * If `compare` warns that a function may place liars of its own, although it only uses `traitors` to choose a committee of n − f
 * speakers, read that number from `depth` instead.
 */
export type ComparedProtocol = Build | System;

/** The parameters that `compare` applies itself. */
export const FAULTS = ['loss', ...NODE_FAULTS];

/** A sweep keeps a system and a sample for each point, so more would exhaust the memory. */
const MAX_POINTS = 1_000_000;

/**
 * Lists every combination of a grid's values, with the last parameter varying fastest.
 *
 * @throws ArgumentError if the grid is not an object, a list of values is empty, or there are more than a million points
 * @example
 * gridPoints({ nodes: [3, 5], loss: 0.1 })   // [{ nodes: 3, loss: 0.1 }, { nodes: 5, loss: 0.1 }]
 */
export function gridPoints(grid: Grid): Parameters[] {
  checkOptionNames('A grid', grid, Object.keys(grid ?? {}));
  const axes = Object.entries(grid).map(([name, values]) => {
    const list = Array.isArray(values) ? (values as (number | string)[]) : [values as number | string];
    if (list.length === 0)
      throw new ArgumentError(`The grid has an empty list for '${name}'. Give it at least one value.`);
    return { name, list };
  });
  const count = axes.reduce((product, { list }) => product * list.length, 1);
  if (count > MAX_POINTS) {
    const sizes = axes.flatMap(({ name, list }) =>
      list.length > 1 ? `${formatCount(list.length)} of '${name}'` : [],
    );
    throw new ArgumentError(
      `The grid has ${formatCount(count)} points, but the maximum is ${formatCount(MAX_POINTS)}. Give fewer values: it has ${formatList(sizes)}.`,
    );
  }
  let points: Parameters[] = [{}];
  for (const { name, list } of axes)
    points = points.flatMap((point) => list.map((value) => ({ ...point, [name]: value })));
  return points;
}
