import type { StateGraph } from '../../../engines/explore/state-graph.js';
import type { Row } from '../../core/figure-types.js';
import { describeTransition, isFault, type Labels } from './captions.js';
import type { Classes } from './classify-states.js';

const COLUMNS = 'what state to depth class decided nodes underWay expanded move fault'.split(' ');
/** Gives every row the same columns, in the same order. */
const EMPTY_ROW: Row = Object.fromEntries(COLUMNS.map((column) => [column, null]));

/** A row for each state and each transition. */
export function tabulateGraph({ states, edges }: StateGraph, { of }: Classes, labels: Labels): Row[] {
  return [
    ...states.map(({ depth, locals, decided, underWay, expanded }, i) => ({
      what: 'state',
      state: i,
      depth,
      class: of[i]?.name ?? null,
      decided: JSON.stringify(decided),
      nodes: JSON.stringify(locals.map(({ state }) => state)),
      underWay: JSON.stringify(underWay),
      expanded: String(expanded),
    })),
    ...edges.flatMap((edge) =>
      edge.moves.map((move) => ({
        what: 'transition',
        state: edge.from,
        to: edge.to,
        move: describeTransition(move, labels),
        fault: String(isFault({ ...edge, moves: [move] })),
      })),
    ),
  ].map((row) => ({ ...EMPTY_ROW, ...row }));
}
