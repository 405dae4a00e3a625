import { csvFormatRows } from 'd3-dsv';

type Row = { readonly [column: string]: unknown };

/** Leading apostrophes count too, so that escaping can be reversed. */
const looksLikeFormula = (text: string): boolean => /^'*[=+\-@]./s.test(text) && Number.isNaN(Number(text));

/** Removes the apostrophe that {@link formatCsv} adds. */
export const unescapeFormula = (text: string): string =>
  text.startsWith("'") && looksLikeFormula(text.slice(1)) ? text.slice(1) : text;

/** Rows as CSV (RFC 4180, with \n). Text that a spreadsheet would evaluate as a formula gets a leading apostrophe. */
export function formatCsv(rows: readonly Row[]): string {
  const headings = listHeadings(rows);
  const table = [
    headings,
    ...rows.map((row) => headings.map((name) => (Object.hasOwn(row, name) ? row[name] : null))),
  ];
  const escapeCell = (cell: unknown) =>
    typeof cell === 'string' && looksLikeFormula(cell) ? `'${cell}` : cell;
  // A single empty cell is quoted, or it would pass for an empty line.
  const blank = headings.length === 1 ? '""' : '';
  const text = table
    .map((cells) => `${csvFormatRows([cells.map(escapeCell) as string[]]) || blank}\n`)
    .join('');
  // Without quotes, a header that starts with # would pass for a comment.
  return text.replace(/^#[^,\n]*/, '"$&"');
}

/** The keys of all rows, in order of appearance. */
export const listHeadings = (rows: readonly Row[]): string[] => [
  ...new Set(rows.flatMap((row) => Object.keys(row))),
];

/** Names a column that is added to a user's: `runs`, or `runs (2)` if that is taken. */
export function nameFreeColumn(name: string, taken: readonly string[]): string {
  let heading = name;
  for (let copy = 2; taken.includes(heading); copy++) heading = `${name} (${copy})`;
  return heading;
}
