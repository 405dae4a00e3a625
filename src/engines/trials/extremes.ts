/* Keeps the lowest and the highest value of a system's own outcomes and measures, each with a trial that attains it. */
import type { Scenario, Trial } from './scenario.js';
import { type OwnResult, Totals } from './totals.js';

/** The lowest and the highest value of an outcome or a measure over all cases. An outcome's are 0 or 1. */
export interface Range {
  readonly lowest: number;
  readonly highest: number;
  /** Present if these are only the extremes that a search has found. */
  readonly exhaustive?: false;
}

export const RANGE_ENDS = ['lowest', 'highest'] as const;
export type RangeEnd = (typeof RANGE_ENDS)[number];

/** All that it takes to run a trial again. */
export interface Witness {
  readonly scenario: Scenario;
  /** The `point` of its `TrialRunner`. */
  readonly stream: number;
  readonly trial: number;
}

export interface WitnessedRange {
  readonly range: Range;
  readonly witnesses: Readonly<Record<RangeEnd, Witness>>;
}

/** By keys such as 'measure rounds'. */
export type Ranges = ReadonlyMap<string, WitnessedRange>;

/** The results of one run, by the same keys. A measure that has returned null is absent, and a result that has failed has its error's message. */
export type OwnValues = ReadonlyMap<string, number | string>;

export function evaluateOwnResults(
  results: readonly OwnResult[],
  trial: Pick<Trial, 'end' | 'cast'>,
): OwnValues {
  const totals = new Totals();
  totals.addOwnResults(
    results,
    trial,
    1,
    'It has no lowest or highest value in the rows where this can happen.',
  );
  const values = new Map<string, number | string>();
  for (const [name, count] of Object.entries(totals.outcomes)) values.set(`outcome ${name}`, count);
  for (const [name, histogram] of Object.entries(totals.measures))
    for (const value of Object.keys(histogram)) values.set(`measure ${name}`, Number(value));
  for (const [key, error] of Object.entries(totals.errors)) values.set(key, error);
  return values;
}

/** @template Evidence what it keeps of the first run that has attained each extreme */
export class Extremes<Evidence = Witness> {
  private readonly found = new Map<string, { range: Range; witnesses: Record<RangeEnd, Evidence> }>();
  /** The first failure of each result. A result that fails in some run has no range. */
  readonly failures = new Map<string, { readonly error: string; readonly witness: Evidence }>();

  covers(key: string, value: number | string): boolean {
    if (this.failures.has(key)) return true;
    const range = this.found.get(key)?.range;
    return (
      typeof value === 'number' && range !== undefined && range.lowest <= value && value <= range.highest
    );
  }

  coversAll(values: OwnValues): boolean {
    return [...values].every(([key, value]) => this.covers(key, value));
  }

  add(values: OwnValues, evidence: Evidence): void {
    for (const [key, value] of values) {
      if (this.covers(key, value)) continue;
      if (typeof value === 'string') {
        this.failures.set(key, { error: value, witness: evidence });
        continue;
      }
      const known = this.found.get(key);
      const end = known && value < known.range.lowest ? 'lowest' : 'highest';
      this.found.set(key, {
        range: { lowest: value, highest: value, ...known?.range, [end]: value },
        witnesses: { lowest: evidence, highest: evidence, ...known?.witnesses, [end]: evidence },
      });
    }
  }

  list(): Map<string, { readonly range: Range; readonly witnesses: Record<RangeEnd, Evidence> }> {
    return new Map([...this.found].filter(([key]) => !this.failures.has(key)));
  }
}
