import { coordCenter, decrossTwoLayer, graph as emptyGraph, layeringSimplex, sugiyama } from 'd3-dag';
import { stronglyConnectedComponents } from '../../../util/strongly-connected-components.js';
import type { Point } from '../../core/geometry.js';

/** `depth` is the distance from the initial state. */
interface Graph {
  readonly states: readonly { readonly depth: number }[];
  readonly edges: readonly { readonly from: number; readonly to: number }[];
}

/** Positions of states on a grid with unit spacing: columns from the left, rows from the top. */
export interface Layout {
  readonly states: readonly Point[];
  /** The polyline of each edge, including its ends; null for a back edge or self-loop. */
  readonly routes: readonly (readonly Point[] | null)[];
  readonly columns: number;
  readonly rows: number;
}

/** Passes of crossing reduction. More gain nothing at 300 states. */
const PASSES = 24;

/**
 * Computes a layered layout with the initial state on the left, few crossings and centred columns. Back edges
 * are left out.
 *
 * Source: K. Sugiyama, S. Tagawa and M. Toda, "Methods for visual understanding of hierarchical system structures",
 * IEEE Transactions on Systems, Man, and Cybernetics 11 (1981).
 */
export function layOutGraph(graph: Graph): Layout {
  const forward = findForwardEdges(graph);
  const drawn = emptyGraph<number, number>();
  const nodes = graph.states.map((_, i) => drawn.node(i));
  const links = graph.edges.map(({ from, to }, i) => {
    const [source, target] = [nodes[from], nodes[to]];
    return forward[i] && source && target ? drawn.link(source, target, i) : null;
  });
  const { width, height } = sugiyama()
    .layering(layeringSimplex())
    .decross(decrossTwoLayer().passes(PASSES))
    .coord(coordCenter())
    .nodeSize([1, 1])
    .gap([0, 0])(drawn);
  // d3-dag draws from the top; node centres are half a unit from the edge.
  const turned = (x: number, y: number): Point => ({ x: y - 0.5, y: x - 0.5 });
  return {
    states: nodes.map(({ x, y }) => turned(x, y)),
    routes: links.map((link) => link?.points.map(([x, y]) => turned(x, y)) ?? null),
    columns: Math.round(height),
    rows: width,
  };
}

/**
 * Selects an acyclic subset of edges that still reaches every state: those that leave a strongly connected
 * component or increase the depth.
 */
function findForwardEdges({ states, edges }: Graph): boolean[] {
  const followers = states.map((): number[] => []);
  for (const { from, to } of edges) followers[from]?.push(to);
  const componentOf = new Map(
    stronglyConnectedComponents(followers).flatMap((items, i) => items.map((state) => [state, i])),
  );
  const depth = (state: number): number => states[state]?.depth ?? 0;
  return edges.map(
    ({ from, to }) => componentOf.get(from) !== componentOf.get(to) || depth(to) > depth(from),
  );
}
