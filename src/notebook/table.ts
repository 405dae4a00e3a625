import { type ComparisonResult, isComparison } from '../engines/compare/rows.js';
import { findUnproven, formatNotice, removeAdvice } from '../engines/results/unproven-results.js';
import { warnOfPercentages } from '../figures/charts/check-units.js';
import { addEvidence } from '../figures/charts/comparison/comparison-sweep.js';
import { type AnySweep, isSweep } from '../figures/core/check-arguments.js';
import { escapeMarkup } from '../figures/core/format-text.js';
import { parseEnding } from '../figures/saving/save-options.js';
import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { type Estimate, isEstimate } from '../stats/confidence-interval.js';
import { isMeasured, type Measured } from '../stats/histogram.js';
import { formatCsv } from '../sweep-files/format-csv.js';
import { sweepRows } from '../sweep-files/tabulate-sweep.js';
import { checkInteger, checkOptionNames, formatValue, isRecord } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';
import { alignColumns, formatPercent, roundSignificant } from '../util/format-text.js';
import { expandPath } from '../util/user-path.js';
import { hasSearches, type LabelledSearches, tabulateSearches } from './tabulate-searches.js';

/** A table row: a number, string or boolean for each column. */
export type TableRow = { readonly [column: string]: number | string | boolean };

/** A row for `table`, whose cells may also be estimates and measures. */
type TableRowInput = { readonly [column: string]: TableRow[string] | Estimate | Measured };

/** A table that a cell can display, and that can be saved to a file. */
export interface Table extends Displayable {
  /**
   * Writes the table as CSV (.csv, with every digit), Markdown (.md) or a LaTeX `tabular` (.tex). Missing folders are
   * created, and an existing file is replaced atomically.
   *
   * @returns the path
   * @throws ArgumentError for another extension, or a path that cannot be written
   */
  save(path: string): Promise<string>;
}

/**
 * Formats a fraction as a percentage. Only 0 and 1 give 0% and 100%: a rate close to them gets more decimal places.
 *
 * @param share a finite number, usually from 0 to 1
 * @param digits the number of decimal places, from 0 to 20
 * @throws ArgumentError if `share` is not a finite number, or `digits` is out of range
 * @example
 * percent(0.7461)      // '74.6%'
 * percent(0.7461, 0)   // '75%'
 * percent(0.9999)      // '99.99%'
 */
export function percent(share: number, digits = 1): string {
  if (!Number.isFinite(share)) {
    throw new ArgumentError(
      `percent() takes a finite number, such as 0.746, but was given ${formatValue(share)}.`,
    );
  }
  checkInteger('digits of percent()', digits, 0, 20);
  // Up to 200% is plausible as a ratio.
  if (share > 2) warnOfPercentages('The argument of percent()', [share]);
  return formatPercent(share, digits);
}

/**
 * Creates a table from `rows`, with the columns of the first row. Numbers are right-aligned, and fractions are rounded
 * to six significant digits. An estimate shows its rate and a measure its mean, as in the rows of `compare`.
 * A sweep gives a row for each outcome at each point. An object with results of `explore` or
 * `fuzz` gives a row for each of them, with its key, the verdict of each property, and the number of states or runs.
 * JavaScript lists keys that are whole numbers first, in ascending order.
 *
 * @param options.label the heading of the column with the searches' keys. Default: 'search'.
 * @throws ArgumentError if there are no rows, a row has different columns from the first, or a cell is not a number,
 *   string or boolean
 * @example
 * show(table([{ nodes: 3, success: percent(0.78) }, { nodes: 5, success: percent(0.746) }]));
 *
 * const search = (lose: number) => explore(twoGenerals({ messages: 2 }), { faults: { lose }, properties: [termination] });
 * show(table({ none: search(0), one: search(1) }, { label: 'losses' }));
 */
export function table(
  rows: readonly TableRowInput[] | readonly ComparisonResult[] | AnySweep | LabelledSearches,
  options: { readonly label?: string } = {},
): Table {
  if (isSweep(rows)) {
    const samples = rows.points.map(({ sample }) => sample);
    return createTable(tabulateSweep(rows), samples);
  }
  if (isComparison(rows)) {
    // Each protocol has only its own outcomes and measures.
    const blank = Object.fromEntries(rows.flatMap(Object.keys).map((column) => [column, '']));
    return addEvidence(
      createTable(
        rows.map((row) => ({ ...blank, ...summarizeRow(row) })),
        rows,
      ),
      rows,
    );
  }
  if (!hasSearches(rows))
    return createTable(Array.isArray(rows) ? rows.map(summarizeRow) : (rows as readonly TableRow[]), rows);
  checkOptionNames('table()', options, ['label']);
  const { label = 'search' } = options;
  if (typeof label !== 'string')
    throw new ArgumentError(`\`label\` of table() must be a string, but is ${formatValue(label)}.`);
  return createTable(tabulateSearches(rows, label), Object.values(rows));
}

/** Replaces each estimate by its rate, and each measure by its mean. */
function summarizeRow(row: unknown): TableRow {
  const summarize = (value: unknown): unknown => {
    if (isMeasured(value)) return value.trials > 0 ? value.mean : '';
    return isEstimate(value) ? value.rate : value;
  };
  return (
    isRecord(row)
      ? Object.fromEntries(Object.entries(row).map(([column, value]) => [column, summarize(value)]))
      : row
  ) as TableRow;
}

/** The rows of a sweep's file, without the columns that are empty. */
function tabulateSweep(sweep: AnySweep): TableRow[] {
  const rows = sweepRows(sweep);
  const columns = Object.keys(rows[0] ?? {}).filter((column) => rows.some((row) => row[column] !== null));
  return rows.map((row) => Object.fromEntries(columns.map((column) => [column, row[column] ?? ''])));
}

/** @param results what the rows were made from, for the notice on results outside the proven range */
function createTable(rows: readonly TableRow[], results: readonly object[]): Table {
  if (!Array.isArray(rows) || rows.length === 0) {
    throw new ArgumentError(
      `table() takes an array of at least one row, but was given ${formatValue(rows)}.`,
    );
  }
  for (const [i, row] of rows.entries()) {
    if (!isRecord(row)) {
      throw new ArgumentError(
        `Row ${i + 1} of a table must be an object such as { nodes: 3 }, but is ${formatValue(row)}.`,
      );
    }
  }
  const columns = Object.keys(rows[0] as TableRow);
  for (const [i, row] of rows.entries()) {
    const more = Object.keys(row).find((column) => !columns.includes(column));
    if (more !== undefined) {
      throw new ArgumentError(
        `Row ${i + 1} of a table has a column '${more}', but the first row has only ${columns.join(', ')}. Give all rows the same columns.`,
      );
    }
  }
  const notice = formatNotice(results.flatMap(findUnproven));
  const { html, text } = appendNotice(renderTable(rows), notice);
  // The file must match what the cell shows, even if the caller changes the rows later.
  const snapshot = rows.map((row) => ({ ...row }));
  return {
    [displaySymbol]: () => ({ 'text/html': html, 'text/plain': text }),
    async save(path, options: object = {}) {
      const ending = parseEnding('table', path, Object.keys(FORMATS)) as keyof typeof FORMATS;
      checkOptionNames('save of a table', options, []);
      const { saveFile } = await import('../figures/saving/save.node.js');
      const file = expandPath(path);
      const footnote = notice === null ? '' : NOTICE_FORMATS[ending](removeAdvice(notice));
      await saveFile(file, FORMATS[ending](snapshot) + footnote);
      return file;
    },
  };
}

const FORMATS = {
  '.csv': formatCsv,
  '.md': (rows: readonly TableRow[]) => formatMarkdown(formatCells(rows)),
  '.tex': (rows: readonly TableRow[]) => formatLatex(formatCells(rows)),
};

/** A CSV file has no place for a notice. */
const NOTICE_FORMATS = {
  '.csv': () => '',
  '.md': (notice: string) => `\n${escapeMarkdown(notice)}\n`,
  '.tex': (notice: string) => `\\par\\smallskip{\\footnotesize ${escapeLatex(notice)}\\par}\n`,
};

function appendNotice({ html, text }: ReturnType<typeof renderTable>, notice: string | null) {
  if (notice === null) return { html, text };
  const paragraph = `<p class="tex2jax_ignore mathjax_ignore" style="white-space:pre-wrap">${escapeMarkup(notice)}</p>`;
  return { html: html + paragraph, text: `${text}\n\n${notice}` };
}

function formatCells(rows: readonly TableRow[]): TableText {
  const columns = Object.keys(rows[0] as TableRow);
  const cells = rows.map((row) => columns.map((column) => formatCell(column, row[column])));
  const numeric = columns.flatMap((column, i) => {
    const values = rows.map((row) => row[column]);
    const hasNumber = values.some((value) => typeof value === 'number');
    return values.every((value) => isNumeric(value) || (hasNumber && isBlank(value))) ? [i] : [];
  });
  return { columns, cells, numeric };
}

/**
 * Renders validated rows as HTML and plain text.
 *
 * @param toHtml converts the text of a cell, which it must escape
 */
export function renderTable(
  rows: readonly TableRow[],
  toHtml: (text: string) => string = escapeMarkup,
): { readonly html: string; readonly text: string } {
  const { columns, cells, numeric } = formatCells(rows);
  const tag = (name: 'th' | 'td') => (text: string, i: number) =>
    `<${name} style="text-align:${numeric.includes(i) ? 'right' : 'left'}">${toHtml(text)}</${name}>`;
  const html =
    `<table><thead><tr>${columns.map(tag('th')).join('')}</tr></thead>` +
    `<tbody>${cells.map((row) => `<tr>${row.map(tag('td')).join('')}</tr>`).join('')}</tbody></table>`;
  return { html, text: alignColumns([columns, ...cells], numeric).join('\n') };
}

/** Matches numbers and numeric strings, such as '74.6%'. */
const isNumeric = (value: unknown) =>
  typeof value === 'number' || (typeof value === 'string' && /^-?\d[\d.,]*(e-\d+)? ?%?$/.test(value));

/** Matches an empty cell, and a dash that stands for no value. */
const isBlank = (value: unknown): boolean => typeof value === 'string' && /^[-–—]?$/.test(value);

function formatCell(column: string, value: unknown): string {
  if (typeof value === 'number')
    return Number.isInteger(value) ? String(value) : String(roundSignificant(value, 6));
  if (typeof value === 'string' || typeof value === 'boolean') return String(value);
  throw new ArgumentError(
    `The column '${column}' of a table holds ${formatValue(value)}, but a cell must be a number, a string or a boolean.`,
  );
}

// Tables as Markdown and LaTeX. Every cell is text: nothing in it is read as markup.

interface TableText {
  readonly columns: readonly string[];
  readonly cells: readonly (readonly string[])[];
  /** The indices of the columns that are aligned right. */
  readonly numeric: readonly number[];
}

/** A pipe table, as GitHub, Jupyter and Pandoc read it. */
function formatMarkdown({ columns, cells, numeric }: TableText): string {
  const rule = columns.map((_, i) => (numeric.includes(i) ? '---:' : ':---'));
  const rows = [columns.map(escapeMarkdown), rule, ...cells.map((row) => row.map(escapeMarkdown))];
  return rows.map((row) => `| ${row.join(' | ')} |\n`).join('');
}

function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>|&~^@$]/g, '\\$&').replace(/\r\n?|\n/g, '<br>');
}

/** A `tabular` that needs no package, for `\input` inside a `table` environment. */
function formatLatex({ columns, cells, numeric }: TableText): string {
  const formatRow = (row: readonly string[]): string => `${row.map(escapeLatex).join(' & ')} \\\\`;
  const alignment = columns.map((_, i) => (numeric.includes(i) ? 'r' : 'l')).join('');
  const body = ['\\hline', formatRow(columns), '\\hline', ...cells.map(formatRow), '\\hline'];
  return `\\begin{tabular}{${alignment}}\n${body.join('\n')}\n\\end{tabular}\n`;
}

const LATEX: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
  '<': '\\textless{}',
  '>': '\\textgreater{}',
  '|': '\\textbar{}',
  '`': '\\textasciigrave{}',
  // The \\ that ends the previous row would take these as arguments.
  '[': '{[}',
  '*': '{*}',
  // Common in results, and unknown to pdfLaTeX.
  '−': '$-$',
  '≤': '$\\leq$',
  '≥': '$\\geq$',
  '≠': '$\\neq$',
  '≈': '$\\approx$',
  '∞': '$\\infty$',
};

function escapeLatex(text: string): string {
  return text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(/./gu, (character) => LATEX[character] ?? character.replace(/[&%$#_{}]/, '\\$&'))
    .replace(/-(?=-)/g, '-{}');
}
