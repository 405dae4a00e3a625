/* The rows of `compare`, and what a figure can find out about them. */
import type { Parameters, System } from '../../model/system.js';
import { type Estimate, isEstimate, wilson } from '../../stats/confidence-interval.js';
import { isMeasured, type Measured, summarizeHistogram } from '../../stats/histogram.js';
import { markAsCache } from '../../util/memoize.js';
import { sampleOrigins } from '../simulate/result-provenance.js';
import { VERDICTS } from './criterion.js';
import type { Strategy } from './options.js';
import type { Setup } from './set-up.js';
import type { Totals } from './trials.js';

/** The columns that every row of `compare` has, besides the parameters of its point. */
export interface ComparisonResult {
  /** The protocol's label. */
  readonly protocol: string;
  /** The runs that solved the problem, with all its properties. */
  readonly success: Estimate;
  /** The runs that violated a safety property, as when two nodes disagree. */
  readonly unsafe: Estimate;
  /** The runs that stayed safe, but lacked a decision that success needs. */
  readonly undecided: Estimate;
  /** The messages that loyal nodes sent to other nodes, lost or not, in all runs. The mean is NaN if runs were cut off. */
  readonly messages: Measured;
  /** The ms until the last decision that success needs, in the successful runs. The mean is NaN without any, or if runs were cut off. */
  readonly time: Measured;
}

/** A row of `compare`. A parameter with the name of a result has a column such as 'messages (parameter)'. */
export type ComparisonRow<G> = ComparisonResult & {
  readonly [name in Exclude<keyof G, keyof ComparisonResult>]: G[name] extends number | readonly number[]
    ? number
    : G[name] extends string | readonly string[]
      ? string
      : number | string;
};

export const MEASURES = ['messages', 'time'] as const;

export const nameColumn = (parameter: string): string =>
  ['protocol', ...VERDICTS, ...MEASURES].includes(parameter) ? `${parameter} (parameter)` : parameter;

/** How a row was measured. */
export interface RowDetails {
  readonly point: Parameters;
  readonly setup: Setup;
  readonly strategy: Strategy;
  readonly depth: number | undefined;
  /** Whether the attack chose the delays, in place of the network. */
  readonly isScheduled: boolean;
  /** The parameters of the grid that make no difference to this row. */
  readonly ignored: readonly string[];
  /** The parameters of an experiment that the grid could have named. */
  readonly defaults: Parameters;
  /** The trials that were cut off, so that their cost is unknown. */
  readonly unfinished: number;
  /** A system whose outcomes are the row's three rates, if `solve` may give them. */
  readonly solvable: System | undefined;
  /** Returns the probability of success at a nearby point, if it has a closed form. */
  readonly closedForm: ((changes: Parameters) => number | undefined) | undefined;
}

/** Keyed by the estimate `success`, which survives when users filter, copy or extend the rows. */
export const rowDetails = markAsCache(new WeakMap<Estimate, RowDetails>());

export function isComparison(given: unknown): given is readonly ComparisonResult[] {
  const isRow = (row: Partial<ComparisonResult> | null): boolean =>
    typeof row?.protocol === 'string' &&
    VERDICTS.every((name) => isEstimate(row[name])) &&
    MEASURES.every((name) => isMeasured(row[name]));
  return Array.isArray(given) && given.length > 0 && given.every(isRow);
}

export function createRow(
  protocol: string,
  totals: Totals,
  details: Omit<RowDetails, 'unfinished'>,
): ComparisonResult {
  const { verdicts, endings, cutShort } = totals;
  const { point, setup } = details;
  const { trials, confidence, seed } = setup.settings;
  const unfinished = Math.max(cutShort, endings['event limit'] + endings.error);
  // The runs that were cut off are the long ones, so a mean with or without them would be too low.
  const results = {
    success: wilson(verdicts.success, trials, confidence),
    unsafe: wilson(verdicts.unsafe, trials, confidence),
    undecided: wilson(verdicts.undecided, trials, confidence),
    messages: summarizeHistogram(unfinished > 0 ? {} : totals.messages, confidence),
    time: summarizeHistogram(cutShort > 0 ? {} : totals.time, confidence),
  };
  const parameters = {
    ...point,
    nodes: setup.system.nodes,
    ...(details.depth !== undefined && { depth: details.depth }),
  };
  const origin = { system: protocol, parameters, seed, trials };
  for (const result of Object.values(results)) sampleOrigins.set(result, origin);
  rowDetails.set(results.success, { ...details, unfinished });
  const columns = Object.entries(point).map(([name, value]) => [nameColumn(name), value]);
  return { protocol, ...Object.fromEntries(columns), ...results };
}
