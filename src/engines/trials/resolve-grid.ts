/* Validates the grid of `compare` or `tolerance`, and advises on a name that it cannot have. */
import {
  checkInteger,
  checkProbability,
  checkRecord,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import type { Grid } from '../builders/grid.js';
import { NODE_FAULTS } from '../built-ins/default-size.js';
import { adviseOnList, POSITION_ADVICE } from '../faults/suspects.js';
import { OPTION_NAMES, STRATEGIES, type Strategy } from './settings.js';

const MAX_POINTS = 100_000;

/** Validates a grid, and returns the distinct values of each parameter. */
export function resolveGrid(
  grid: Grid,
  caller = 'compare()',
): { readonly [name: string]: readonly (number | string)[] } {
  checkRecord('The grid of compare()', grid, 'an object such as { nodes: 5, loss: [0, 0.1] }');
  const axes = Object.entries(grid).map(([name, given]) => [name, [...new Set([given].flat())]] as const);
  for (const [name, values] of axes) {
    const what = `\`${name}\` in the grid of ${caller}`;
    for (const value of values) {
      if (name === 'loss') checkProbability(what, value);
      else if (NODE_FAULTS.includes(name)) checkNodeCount(name, what, value);
      else if (name === 'depth' && value !== 'traitors') checkInteger(what, value, 0);
      else if (name === 'strategy' && 'traitors' in grid) checkStrategy(what, value);
      else if (typeof value !== 'string' && typeof value !== 'boolean' && !Number.isFinite(value))
        throw invalidArgument(
          what,
          'a number, a string, a boolean or a list of them',
          value,
          adviseOnParameter(name),
        );
    }
  }
  if (axes.reduce((points, [, values]) => points * values.length, 1) > MAX_POINTS)
    throw new ArgumentError('The grid of compare() has more than 100,000 points. Give fewer values.');
  // A boolean is only passed on, so it can travel as a word does.
  return Object.fromEntries(axes) as Record<string, (number | string)[]>;
}

const CRASH_ADVICE =
  'With `crashed: 1`, up to one node crashes at the worst moment, and with `down: 1`, the last node is down from the start. For crashes by chance, give your system faults: { crash: [{ node: 0, at: 0, chance: 0.1 }] }, with an entry for each node that may crash.';

function checkNodeCount(name: string, what: string, value: unknown): void {
  if (Array.isArray(value)) throw invalidArgument(what, 'a whole number of nodes', value, POSITION_ADVICE);
  if (name !== 'traitors' && !Number.isInteger(value))
    throw invalidArgument(what, 'a whole number of nodes', value, CRASH_ADVICE);
  checkInteger(what, value, 0);
}

const SCRIPTED_STRATEGY_ADVICE =
  "A protocol's own strategy, such as 'liar', belongs in its call: compare(({ strategy }) => oralMessages({ nodes: 3, strategy }), { strategy: ['liar', 'split'] }).";

function checkStrategy(what: string, value: unknown): void {
  if (!STRATEGIES.includes(value as Strategy))
    throw invalidArgument(what, `one of ${STRATEGIES.join(', ')}`, value, SCRIPTED_STRATEGY_ADVICE);
}

/** Says what to do with a name that the grid cannot have in this form. Empty if there is no such advice. */
export function adviseOnParameter(name: string): string {
  if (OPTION_NAMES.includes(name)) return `It is an option: write compare(protocols, grid, { ${name}: … }).`;
  if (name === 'delay')
    return "A delay is a number of ms, or a text such as 'uniform:1:4'. Your own function passes it on: ({ nodes, delay }) => system({ network: { delay }, … }).";
  if (name === 'inputs')
    return 'Give `inputs` to system() in a function of your own, where they may be drawn with Math.random. For a built-in protocol, return a copy: system({ ...benOr({ nodes }), inputs }).';
  if (name.startsWith('crash')) return CRASH_ADVICE;
  return name === 'strategy'
    ? `For the strategy ${formatList(STRATEGIES, 'or')}, add \`traitors\` to the grid. ${SCRIPTED_STRATEGY_ADVICE}`
    : (adviseOnList(name) ?? '');
}
