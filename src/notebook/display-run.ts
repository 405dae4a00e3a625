/* Renders the parts of a run that feedback, the results of searches and errors have in common. */

import { attackRecords } from '../engines/fuzz/timed/attack-record.js';
import { formatSteps, type ListedStep } from '../engines/results/list-steps.js';
import type { Run } from '../engines/results/run-record.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { isTabular, roundTable } from '../figures/diagrams/round-table/round-table.js';
import { type SpaceTimeOptions, spaceTime } from '../figures/diagrams/space-time/space-time.js';
import type { Figure } from '../figures/figure/figure.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { toSvgUrl } from '../util/text/svg-url.js';

export interface Rendered {
  readonly html: string;
  readonly text: readonly string[];
}

export const NOTHING: Rendered = { html: '', text: [] };

/** Of a longer run that ends in an error, only this many of the last events are drawn. */
const MAX_EVENTS_BEFORE_ERROR = 60;

/** Draws a run that ends in an error. Returns null if too much happens at once to draw it. */
export function drawFailedRun(run: Run, options: SpaceTimeOptions): Figure | null {
  const from = run.events.at(-MAX_EVENTS_BEFORE_ERROR)?.time ?? 0;
  const isClipped = from > 0 && from < (run.events.at(-1)?.time ?? 0);
  try {
    return spaceTime(run, { ...options, ...(isClipped && { from }) });
  } catch (error) {
    if (error instanceof ArgumentError) return null;
    throw error;
  }
}

/** A diagram of a longer run is unreadable, and slow to draw. */
const MAX_DRAWN_EVENTS = 200;

/** Draws a whole run, or says how to draw a part of it. An attack on a protocol in rounds is a table. */
export async function renderRun(run: Run, options: SpaceTimeOptions = {}): Promise<string> {
  if (attackRecords.has(run.events) && isTabular(run))
    return renderImage(roundTable(run, options.names && { names: options.names }));
  if (run.events.length > MAX_DRAWN_EVENTS)
    return '<p>The run is too long to draw whole. Use <code>spaceTime(run, { from, to })</code>.</p>';
  return run.events.length === 0 ? '' : renderImage(spaceTime(run, options));
}

/** Shows text with its spaces and line breaks. */
export const renderVerbatim = (lines: readonly string[]): string =>
  `<pre style="white-space:pre-wrap;word-break:normal;overflow-wrap:anywhere;margin:.3em 0;background:none;color:inherit">${escapeMarkup(lines.join('\n'))}</pre>`;

export function renderSteps(heading: string, steps: readonly ListedStep[]): Rendered {
  if (steps.length === 0) return NOTHING;
  const lines = formatSteps(steps);
  return { html: `<p>${heading}</p>${renderVerbatim(lines)}`, text: [heading, ...lines] };
}

/** An `<img>` isolates the SVG from the page's styles and ids. */
export async function renderImage(figure: Figure): Promise<string> {
  const alt = escapeMarkup(figure.alt);
  try {
    return `<img alt="${alt}" src="${toSvgUrl(await figure.svg())}">`;
  } catch (error) {
    // The export package may be missing, which must not hide the verdict.
    if (!(error instanceof ArgumentError)) throw error;
    return `<p>${alt}</p><p>${escapeMarkup(error.message)}</p>`;
  }
}
