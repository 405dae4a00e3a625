/* Lets `run`, `explain` and `spaceTime` take a row of `compare`, without importing the comparison. */
import { type Estimate, isEstimate } from '../../stats/confidence-interval.js';
import { markAsCache } from '../../util/algorithms/memoize.js';
import { checkOptionNames, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Run } from './run-record.js';

/** A row of `compare`, or a copy of one. */
export interface ReplayableRow {
  readonly success: Estimate;
}

/** Chooses the run of a row to replay. At most one of these may be given. */
export interface ReplayChoice {
  readonly trial?: number;
  readonly lowest?: string;
  readonly highest?: string;
}

/** Keyed by the estimate `success`, which survives when users filter, copy or extend the rows. */
export const rowReplays = markAsCache(new WeakMap<Estimate, (choice: ReplayChoice) => Run>());

/** Whether the user has meant a row. A list of rows counts, so that it gets an error of its own. */
export const isRowLike = (given: unknown): given is ReplayableRow =>
  [given].flat().some((one) => isRecord(one) && isEstimate(one.success));

/** @throws ArgumentError naming `caller`, unless `row` is one row that `compare` has returned in this program */
export function replayRow(caller: string, row: ReplayableRow, options: ReplayChoice = {}): Run {
  if (Array.isArray(row))
    throw new ArgumentError(
      `${caller} takes one row of compare(), but was given a list. Choose one, as with rows[0] or rows.filter((row) => row.loss === 0.1)[0].`,
    );
  const replay = rowReplays.get(row.success);
  if (replay === undefined)
    throw new ArgumentError(
      `${caller} cannot find the trials of this result. It takes a row of compare(), but not one that was loaded from a file. To repeat a trial of a sample, write run(system, { seed, trial }).`,
    );
  checkOptionNames(`${caller} of a row`, options, ['trial', 'lowest', 'highest']);
  if (Object.values(options).filter((value) => value !== undefined).length > 1)
    throw new ArgumentError(
      `${caller} replays one run. Give only one of \`trial\`, \`lowest\` and \`highest\`.`,
    );
  return replay(options);
}
