/* The first sentence of a chart's caption. It is kept in parts, so that a figure of several panels can state once what they share. */

import { formatList } from '../../util/text/format-text.js';
import type { FigureParts } from '../core/figure-types.js';

/** What was run. Either part may be empty. */
export interface Scope {
  /** Follows "for", as in 'Paxos (3 rounds) and Raft'. */
  readonly protocols: string;
  /** Each follows "with", as in '5 nodes'. */
  readonly settings: readonly string[];
}

export interface Opening extends Scope {
  /** As in 'Success rate against message loss'. */
  readonly plotted: string;
}

export function formatScope({ protocols, settings }: Scope, preposition: 'for' | 'of' = 'for'): string {
  return [protocols && `${preposition} ${protocols}`, settings.length > 0 && `with ${formatList(settings)}`]
    .filter(Boolean)
    .join(', ');
}

export const formatOpening = (opening: Opening): string =>
  `${[opening.plotted, formatScope(opening)].filter(Boolean).join(', ')}.`;

/** Keyed by `figure.rows`, so that the lookup survives a shallow copy, and a figure needs no extra field. */
const openings = new WeakMap<object, Opening>();

export function recordOpening<Chart extends FigureParts>(chart: Chart, opening: Opening): Chart {
  openings.set(chart.rows, opening);
  return chart;
}

/** Undefined for a diagram, a loaded figure, and a chart whose first sentence the user has replaced. */
export function findOpening({ rows, caption }: FigureParts): Opening | undefined {
  const opening = openings.get(rows);
  return opening !== undefined && caption.startsWith(formatOpening(opening)) ? opening : undefined;
}
