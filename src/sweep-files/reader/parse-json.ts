import { checkUnproven } from '../../experiments/define-experiment.js';
import { type Fields, formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { listHeadings } from '../format-csv.js';
import type { Provenance } from '../tabulate-sweep.js';
import { type Cell, createLayout, RESTORE, type Table } from './raw-table.js';

const isText = (value: unknown): value is string => typeof value === 'string';
const isScalar = (value: unknown): value is Cell => isText(value) || Number.isFinite(value);

export function parseJsonTable(file: string, text: string): Table {
  const parsed = parseJson(file, text, RESTORE);
  const { rows, ...provenance } = isRecord(parsed) ? parsed : ({} as Fields);
  if (!Array.isArray(rows) || !rows.every(isRecord)) {
    throw new ArgumentError(
      `${file} is not a sweep: it has no array of objects called "rows". Give a file written by quorumlab sweep or ` +
        'saveSweep, not a figure or the metadata file of a CSV.',
    );
  }
  return createTable(file, rows, checkProvenance(file, provenance, RESTORE));
}

/** A table of typed rows, as JSON and Parquet have them. */
export function createTable(
  file: string,
  records: readonly Fields[],
  provenance: Provenance | undefined,
): Table {
  const headings = listHeadings(records);
  const layout = createLayout('row', headings);
  const toCell = (value: unknown): Cell => (isScalar(value) ? value : String(value ?? ''));
  const rows = records.map((record, i) => ({
    layout,
    position: i + 1,
    cells: headings.map((heading) => (Object.hasOwn(record, heading) ? toCell(record[heading]) : '')),
  }));
  return { file, headings, rows, decimalMark: '.', provenance };
}

/** The provenance in the metadata file of a CSV. */
export function parseMetadata(file: string, text: string): Provenance {
  const fix = 'Restore this file, or remove it to load the table alone.';
  const parsed = parseJson(file, text, fix);
  return checkProvenance(file, isRecord(parsed) && Array.isArray(parsed.notes) ? parsed.notes[0] : {}, fix);
}

export function parseJson(file: string, text: string, fix: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new ArgumentError(`${file} is not valid JSON: ${(error as Error).message}. ${fix}`, {
      cause: error,
    });
  }
}

function isUnprovenPoint(point: unknown): boolean {
  try {
    checkUnproven('A point', point);
  } catch {
    return false;
  }
  const { experiment, given, defaults } = point as Fields;
  const areValues = (values: unknown): boolean => isRecord(values) && Object.values(values).every(isScalar);
  return isText(experiment) && [given, defaults].every(areValues);
}

export function checkProvenance(file: string, provenance: unknown, fix: string): Provenance {
  const fields: Fields = isRecord(provenance) ? provenance : {};
  const {
    experiment,
    parameters,
    seed,
    trials,
    until = 0,
    rowCount = 0,
    outcomes = [],
    derived = [],
    unproven = {},
  } = fields;
  const validity = {
    experiment: isText(experiment),
    parameters:
      isRecord(parameters) &&
      Object.values(parameters).every((values) => values === null || [values].flat().every(isScalar)),
    seed: isScalar(seed),
    trials: Number.isInteger(trials),
    until: Number.isFinite(until),
    rowCount: Number.isInteger(rowCount),
    outcomes: Array.isArray(outcomes) && outcomes.every(isText),
    derived: Array.isArray(derived) && derived.every(isText),
    unproven: isRecord(unproven) && Object.values(unproven).every(isUnprovenPoint),
  };
  for (const [name, isValid] of Object.entries(validity)) {
    if (!isValid)
      throw new ArgumentError(`${file} has no valid "${name}": it is ${formatValue(fields[name])}. ${fix}`);
  }
  return provenance as Provenance;
}
