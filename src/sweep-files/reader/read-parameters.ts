import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatParameterHeading, parseHeading } from '../columns.js';
import { isRoundedFrom, parseNumber } from './parse-number.js';
import {
  type Cell,
  getCell,
  RESTORE,
  rejectCell,
  suggestMetadataFix,
  type Table,
  type TableRow,
} from './raw-table.js';

export interface Parameter {
  readonly name: string;
  /** Undefined for a constant that only the provenance has. */
  readonly heading: string | undefined;
  /** In the order of the grid. */
  readonly values: readonly Cell[];
  /** For each row, the index of its value. */
  readonly indices: readonly number[];
}

/** The parameters of a table: those of its provenance, or else those that its columns show. */
export function readParameters(table: Table, warnings: Set<string>): Parameter[] {
  const { headings, provenance } = table;
  const candidates = headings.filter((heading) => parseHeading(heading).kind === 'parameter');
  // We write parameters before `outcome`, so later columns are the user's own, unless all were moved there.
  const leading = candidates.filter((heading) => headings.indexOf(heading) < headings.indexOf('outcome'));
  const parameters = provenance
    ? Object.entries(provenance.parameters).map(([name, values]) =>
        // A default of Infinity was stored as null by earlier releases.
        matchParameter(table, name, [values ?? 'Infinity'].flat() as Cell[], warnings),
      )
    : (leading.length > 0 ? leading : candidates).map((heading) => inferParameter(table, heading));
  for (const candidate of candidates) {
    if (!parameters.some(({ heading }) => heading === candidate))
      warnings.add(`The column ${formatValue(candidate)} was ignored.`);
  }
  return parameters;
}

/** Matches each cell to a value of the grid, which undoes a spreadsheet's formatting. */
function matchParameter(
  table: Table,
  name: string,
  values: readonly Cell[],
  warnings: Set<string>,
): Parameter {
  const { file, headings, rows } = table;
  const expected = formatParameterHeading(name);
  // Earlier releases wrote no suffix. That kept a parameter called `unfinished`, but overwrote one called `rate`.
  const spellings = [
    expected,
    formatParameterHeading(name.toLowerCase()),
    ...(name === 'unfinished' ? [name] : []),
  ];
  const heading = spellings.find((spelling) => headings.includes(spelling));
  if (heading === undefined) {
    if (values.length === 1) return { name, heading, values, indices: rows.map(() => 0) };
    throw new ArgumentError(
      `${file} has no column ${formatValue(expected)}, so the values of ${name} are lost. ${RESTORE}`,
    );
  }
  const findFormatted = (row: TableRow): number => {
    const text = String(getCell(row, heading)).trim().toLowerCase();
    if (text === '' && values.join() === 'Infinity') return 0;
    const number = parseNumber(text, table.decimalMark);
    let matches = values.filter(
      (value) => String(value).toLowerCase() === text || Number(value) === number?.value,
    );
    if (matches.length === 0 && number !== undefined) {
      matches = values.filter((value) => typeof value === 'number' && isRoundedFrom(number, value));
      warnings.add(`Rounded values of ${name} were restored from the metadata.`);
    }
    if (matches.length === 1) return values.indexOf(matches[0] as Cell);
    const choices = matches.length > 1 ? matches : values;
    const list = `${choices.slice(0, 8).map(formatValue).join(', ')}${choices.length > 8 ? ', …' : ''}`;
    const fix = matches.length > 1 ? 'Save the column with all its digits.' : suggestMetadataFix(table);
    return rejectCell(table, row, heading, `one of ${list}`, fix);
  };
  const cache = new Map(values.map((value, i) => [String(value), i]));
  const indices = rows.map((row) => {
    const text = String(getCell(row, heading));
    if (!cache.has(text)) cache.set(text, findFormatted(row));
    return cache.get(text) as number;
  });
  return { name, heading, values, indices };
}

/** Without a provenance, a column holds either numbers, which are sorted, or text. */
function inferParameter(table: Table, heading: string): Parameter {
  const { rows, decimalMark } = table;
  const numbers = rows.map((row) => parseNumber(getCell(row, heading), decimalMark)?.value);
  const isNumeric = numbers.some((number) => number !== undefined);
  const cells = rows.map((row, i): Cell => {
    const number = numbers[i];
    if (number !== undefined) return number;
    const text = String(getCell(row, heading));
    const hasOtherMark = parseNumber(text, decimalMark === '.' ? ',' : '.') !== undefined;
    const reject = (expected: string, fix?: string) => rejectCell(table, row, heading, expected, fix);
    if (hasOtherMark) reject(`written with the decimal mark '${decimalMark}', like the other numbers`);
    if (isNumeric && text !== 'Infinity')
      reject('a number, as in other rows', 'Correct the row, or restore the metadata file.');
    return text === 'TRUE' || text === 'FALSE' ? text.toLowerCase() : text;
  });
  const values = [...new Set(cells)];
  if (isNumeric) values.sort((a, b) => Number(a) - Number(b));
  const positions = new Map(values.map((value, i) => [value, i]));
  return {
    name: parseHeading(heading).name,
    heading,
    values,
    indices: cells.map((cell) => positions.get(cell) as number),
  };
}
