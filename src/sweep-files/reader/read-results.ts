import { type Estimate, wilson } from '../../stats/confidence-interval.js';
import type { Measured } from '../../stats/histogram.js';
import { CONFIDENCE, DEFAULT_CONFIDENCE, STATISTIC_NAMES, VIOLATIONS } from '../columns.js';
import { roundResult } from '../tabulate-sweep.js';
import { isRoundedFrom, type ParsedNumber, parseNumber } from './parse-number.js';
import {
  getCell,
  locateRow,
  rejectCell,
  suggestMetadataFix,
  type Table,
  type TableRow,
} from './raw-table.js';

/** Reads and checks the results in one row. */
export class ResultReader {
  readonly row: TableRow;
  private readonly table: Table;

  constructor(table: Table, row: TableRow) {
    this.table = table;
    this.row = row;
  }

  /** R writes a missing value as NA. */
  has(heading: string): boolean {
    return (
      this.table.headings.includes(heading) &&
      !/^\s*(NA|NaN|null)?\s*$/i.test(String(getCell(this.row, heading)))
    );
  }

  /** The rate and interval are computed from the counts. The file's own, which may be rounded, serve as a checksum. */
  readEstimate(warnings: Set<string>): Estimate {
    const trials = this.readTrials();
    const count = this.readCount('count', 0, trials);
    const estimate = { ...wilson(count, trials, this.readConfidence()) };
    let uncertainty = this.readNumber('count').tolerance;
    for (const heading of ['rate', 'low', 'high'] as const) {
      const computed = roundResult(estimate[heading]);
      estimate[heading] = computed;
      if (!this.table.headings.includes(heading)) continue;
      const stored = this.readNumber(heading);
      if (!isRoundedFrom(stored, computed))
        this.reject(heading, `${computed} for a count of ${count} in ${trials} trials`);
      uncertainty = Math.min(uncertainty, stored.tolerance * trials);
      if (Math.abs(stored.value - computed) > 1e-6) {
        warnings.add(
          'The file has rounded numbers. Rates and their intervals were recomputed; other values may be inexact.',
        );
      }
    }
    if (uncertainty > 0.5) this.reject('count', 'written in full', 'Save the column with all its digits.');
    return estimate;
  }

  readExact(): number {
    const { value } = this.readNumber('exact');
    return value >= -1e-9 && value <= 1 + 1e-9 ? value : this.reject('exact', 'a probability from 0 to 1');
  }

  readTotals(): { trials: number; unfinished: number; violations: number } {
    const trials = this.readTrials();
    const readOptional = (heading: string): number =>
      this.has(heading) ? this.readCount(heading, 0, trials) : 0;
    return { trials, unfinished: readOptional('unfinished'), violations: readOptional(VIOLATIONS) };
  }

  /** Those of the named measures that this point has. */
  readMeasures(names: readonly string[]): { [name: string]: Measured } {
    const present = names.filter((name) =>
      STATISTIC_NAMES.some((statistic) => this.has(`${name} ${statistic}`)),
    );
    return Object.fromEntries(present.map((name) => [name, this.readMeasure(name)]));
  }

  /** Refuses a value of the whole point that differs between its rows. */
  checkSame(heading: string, other: ResultReader): void {
    const [own, expected] = [this, other].map((reader) =>
      reader.has(heading) ? reader.readNumber(heading).value : 'empty',
    );
    if (own !== expected)
      this.reject(heading, `${expected}, as in ${locateRow(other.row)} for the same point`);
  }

  private readMeasure(name: string): Measured {
    const trials = this.readCount(`${name} trials`, 0, this.readTrials());
    const read = (statistic: string): ParsedNumber =>
      trials === 0 ? { value: Number.NaN, tolerance: 0 } : this.readNumber(`${name} ${statistic}`);
    const [mean, low, high] = [read('mean'), read('low'), read('high')];
    const isBelow = (a: ParsedNumber, b: ParsedNumber): boolean =>
      a.value + a.tolerance < b.value - b.tolerance;
    if (isBelow(mean, low) || isBelow(high, mean))
      this.reject(`${name} mean`, `within its interval, ${low.value} to ${high.value}`);
    return {
      trials,
      mean: mean.value,
      low: low.value,
      high: high.value,
      confidence: this.readConfidence(),
      p95: read('p95').value,
    };
  }

  private readTrials(): number {
    const trials = this.readCount('trials', 1, Number.MAX_SAFE_INTEGER);
    const limit = this.table.provenance?.trials ?? trials;
    return trials <= limit
      ? trials
      : this.reject('trials', `at most the ${limit} of the metadata`, suggestMetadataFix(this.table));
  }

  private readConfidence(): number {
    if (!this.has(CONFIDENCE)) return DEFAULT_CONFIDENCE;
    const { value } = this.readNumber(CONFIDENCE);
    return value > 0 && value < 1 ? value : this.reject(CONFIDENCE, 'between 0 and 1');
  }

  private readCount(heading: string, min: number, max: number): number {
    const { value } = this.readNumber(heading);
    if (!Number.isInteger(value) || value < min) this.reject(heading, `a whole number of at least ${min}`);
    return value <= max ? value : this.reject(heading, `at most ${max}`);
  }

  private readNumber(heading: string): ParsedNumber {
    const cell = getCell(this.row, heading);
    const { decimalMark } = this.table;
    return (
      parseNumber(cell, decimalMark) ??
      this.reject(
        heading,
        /\d[.,]\d/.test(String(cell)) ? `a number with the decimal mark '${decimalMark}'` : 'a number',
      )
    );
  }

  private reject(heading: string, expected: string, fix?: string): never {
    return rejectCell(this.table, this.row, heading, expected, fix);
  }
}
