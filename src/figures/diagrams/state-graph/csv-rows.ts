import type { StateGraph } from '../../../engines/explore/state-graph.js';
import type { Row } from '../../core/figure-types.js';
import { describeTransition, isFault, type Labels } from './captions.js';
import type { Classes } from './classify-states.js';

/** A row for each state and each transition. */
export function tabulateGraph({ states, edges }: StateGraph, { of }: Classes, labels: Labels): Row[] {
  const text = (value: unknown): string => JSON.stringify(value);
  return [
    ...states.map(({ depth, locals, decided, underWay, expanded }, i) => ({
      what: 'state',
      state: i,
      to: null,
      depth,
      class: of[i]?.name ?? null,
      decided: text(decided),
      nodes: text(locals.map(({ state }) => state)),
      underWay: text(underWay),
      expanded: String(expanded),
      move: null,
      fault: null,
    })),
    ...edges.flatMap((edge) =>
      edge.moves.map((move) => ({
        what: 'transition',
        state: edge.from,
        to: edge.to,
        depth: null,
        class: null,
        decided: null,
        nodes: null,
        underWay: null,
        expanded: null,
        move: describeTransition(move, labels),
        fault: String(isFault({ ...edge, moves: [move] })),
      })),
    ),
  ];
}
