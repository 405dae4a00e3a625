import { runSystems } from '../../../engines/results/result-provenance.js';
import type { Run } from '../../../engines/simulate/run.js';
import { createNetwork, type Partition } from '../../../model/network.js';
import type { Value } from '../../../model/values/value.js';
import { distinct, groupBy } from '../../../util/algorithms/collections.js';
import { checkFunction, checkRecord } from '../../../util/arguments/argument-checks.js';
import type { PlotlyPart } from '../../core/figure-types.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Point } from '../../core/geometry.js';
import { isExplored } from '../../core/time-axis.js';
import { createLegendTrace, createTrace } from '../../core/traces.js';
import { readField } from '../../narration/describe-value.js';
import { listInitialStates } from '../../narration/violations.js';
import type { SpaceTimeOptions } from './options.js';

/* Things that last for a while: bars on a node's line, and partitions between the lines. */

/** An interval in which a named condition holds at a node. */
export interface Bar {
  readonly name: string;
  readonly colour: string;
  readonly node: number;
  readonly from: number;
  readonly until: number;
}

/** None is yellow, which highlights a message. */
const BAR_COLOURS = ['#8fd3b6', '#c9b8e8', '#f2b5b5', '#a8cdf0', '#f5b574', '#b5b5b5', '#e58fd0', '#b3c96b'];
const BAR_WIDTH = 15;
const STRIPE_WIDTH = 9;
/** Half the height of a partition's band, as a fraction of the distance between two lines. */
const BAND = 0.2;

const isLeader = (state: Value, node: number): boolean =>
  ['role', 'state', 'status'].some((field) => /^leader$/i.test(String(readField(state, field)))) ||
  (state as { readonly leader?: Value }).leader === node;

/** A crash ends a bar. */
export function listBars(run: Run, bars: SpaceTimeOptions['bars'] = { leader: isLeader }): Bar[] {
  checkRecord('bars', bars, "an object such as { leader: (state) => state.role === 'leader' }");
  const initial = listInitialStates(run);
  return Object.entries(bars).flatMap(([name, holds], i) => {
    checkFunction(`bars.${name}`, holds, 'from a state to true or false');
    const colour = BAR_COLOURS[i % BAR_COLOURS.length] as string;
    const found: Bar[] = [];
    const open = new Map<number, number>();
    const update = (node: number, time: number, state: Value) => {
      const from = open.get(node);
      if (state !== null && holds(state as never, node)) open.set(node, from ?? time);
      else if (from !== undefined && open.delete(node)) found.push({ name, colour, node, from, until: time });
    };
    for (const [node, state] of initial.entries()) update(node, 0, state);
    for (const { node, time, kind, after } of run.events) update(node, time, kind === 'crash' ? null : after);
    for (const node of open.keys()) update(node, Infinity, null);
    return found.filter(({ from, until }) => from < until);
  });
}

/** If any of a node's bars overlap, each of its conditions gets a stripe. `spacing` is the distance between two lines, in pixels. */
export function drawBars(bars: readonly Bar[], start: number, end: number, spacing: number): PlotlyPart[] {
  return [...groupBy(bars, ({ node }) => node).values()].flatMap((own) => {
    const inOrder = own.toSorted((a, b) => a.from - b.from);
    const isStriped = inOrder.some(({ until }, i) => until > (inOrder[i + 1]?.from ?? Infinity));
    const names = distinct(own.map(({ name }) => name));
    const width = isStriped ? Math.min(STRIPE_WIDTH, spacing / (names.length + 1)) : BAR_WIDTH;
    return own.flatMap<PlotlyPart>(({ name, colour, node, from, until }) => {
      if (from >= end || until <= start) return [];
      const offset = isStriped ? width * (names.indexOf(name) - (names.length - 1) / 2) : 0;
      const line = { color: colour, width };
      return createTrace(
        [Math.max(from, start), Math.min(until, end)].map((x) => ({ x, y: node + offset / spacing })),
        { mode: 'lines', meta: 'bar', name: escapeMarkup(name), showlegend: false, line },
      );
    });
  });
}

/** A legend entry for each kind of bar. */
export const drawBarLegend = (bars: readonly Bar[]): PlotlyPart[] =>
  [...new Map(bars.map(({ name, colour }) => [name, colour]))].map(([name, colour]) =>
    createLegendTrace({
      mode: 'markers',
      meta: 'legend',
      name: escapeMarkup(name),
      // Beside the arrows' groups, plotly would stack all entries without one in a column.
      legendgroup: `bar ${name}`,
      marker: { symbol: 'square', size: BAR_WIDTH, color: colour },
    }),
  );

/** `explore` ignores the partitions of a network, so a run in steps has only those that it lists itself. */
export function listPartitions(run: Run, given: SpaceTimeOptions['partitions']): readonly Partition[] {
  const own = given ?? (run as { readonly partitions?: readonly Partition[] }).partitions;
  const partitions = own ?? (isExplored(run) ? [] : (runSystems.get(run.events)?.network.partitions ?? []));
  return createNetwork({ partitions }, run.nodes).partitions;
}

/** The groups of a partition, including that of the nodes which it does not list. */
export function listGroups({ groups }: Partition, nodes: number): (readonly number[])[] {
  const rest = Array.from({ length: nodes }, (_, node) => node).filter(
    (node) => !groups.flat().includes(node),
  );
  return [...groups, rest].filter((group) => group.length > 0);
}

/** The heights, midway between neighbouring lines, at which a partition separates them. */
export function listBorders(partition: Partition, nodes: number): number[] {
  const groupOf = (node: number) => partition.groups.findIndex((group) => group.includes(node));
  return Array.from({ length: nodes - 1 }, (_, node) => node).flatMap((node) =>
    groupOf(node) === groupOf(node + 1) ? [] : [node + 0.5],
  );
}

const outlineBand = (left: number, right: number, y: number): Point[] => [
  { x: left, y: y - BAND },
  { x: right, y: y - BAND },
  { x: right, y: y + BAND },
  { x: left, y: y + BAND },
  { x: left, y: y - BAND },
];

export const drawPartitions = (
  partitions: readonly Partition[],
  nodes: number,
  start: number,
  end: number,
): PlotlyPart[] =>
  partitions.flatMap((partition) => {
    const [left, right] = [Math.max(partition.from, start), Math.min(partition.until, end)];
    return (left < right ? listBorders(partition, nodes) : []).map((y) =>
      createTrace(outlineBand(left, right, y), {
        mode: 'lines',
        meta: 'partition',
        name: 'partition',
        showlegend: false,
        fill: 'toself',
        fillcolor: '#dedede',
        line: { width: 0 },
      }),
    );
  });
