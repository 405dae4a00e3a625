/* Stands in for a chart of a verdict if no row has it. An error would also take away the other panels and the rest of the cell. */
import { listRowDetails } from '../../../engines/compare/rows/rows.js';
import { escapeMarkup } from '../../core/format-text.js';
import type { Style } from '../../core/options.js';
import { describeRowSources } from '../../core/provenance.js';
import type { Plot } from '../../core/redraw.js';
import { annotateAbove, wrapText } from '../../core/text-layout.js';
import { applyTheme, FONT_SIZE, HEIGHT, MARGIN, pixelCanvas, WIDTH } from '../../core/theme.js';
import { createFigure } from '../../figure/create-figure.js';
import type { Figure } from '../../figure/figure.js';
import { type Drawn, readQuantity } from '../row-formula.js';
import { addEvidence } from './comparison-sweep.js';
import { defineFailures, explainMissingVerdicts, listShownColumns } from './describe-method.js';

/** Returns a figure that says why it is empty, if everything that is drawn needs a verdict that these rows lack. */
export function drawMissingVerdict(
  rows: unknown,
  drawn: readonly unknown[],
  style: Style,
  name?: string,
): Figure | undefined {
  if (!Array.isArray(rows) || drawn.length === 0) return undefined;
  const details = listRowDetails(rows);
  if (details.length === 0) return undefined;
  const listMissing = (one: unknown): string[] =>
    listShownColumns(rows, [one]).filter((column) => explainMissingVerdicts(details, [column]).length > 0);
  // A user's own rows may have values, and a formula may have a default.
  if (!drawn.every((one) => listMissing(one).length > 0 && hasNoValue(rows, one))) return undefined;
  const missing = drawn.flatMap(listMissing);
  const caption = defineFailures(details, missing);
  const draw = ({ width = WIDTH, height = HEIGHT, fontSize = FONT_SIZE }: Style): Plot => {
    const note = wrapText(escapeMarkup(caption), 0.8 * fontSize, width - 2 * MARGIN.r);
    const annotation = { ...annotateAbove(note, 0), y: 0.5, yanchor: 'middle', xshift: MARGIN.r };
    const layout = { ...pixelCanvas(width, height), font: { size: fontSize }, annotations: [annotation] };
    return { data: [{ type: 'scatter', x: [], y: [] }], layout: applyTheme(layout) };
  };
  const description = {
    name: name ?? (missing[0] as string),
    alt: caption,
    caption,
    rows: [],
    sources: describeRowSources(rows),
  };
  return addEvidence(createFigure(description, { style, draw, resizable: true }), rows, drawn);
}

const hasNoValue = (rows: readonly object[], quantity: unknown): boolean =>
  readQuantity(rows, quantity as Drawn<never>).every((value) => value === null);
