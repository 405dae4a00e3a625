/** The deadlines and late penalty of a course. */
export interface Deadlines {
  /** The deadline of each notebook, by its name without `.ipynb`. */
  readonly due: ReadonlyMap<string, Date>;
  /** The number of late days without a penalty. */
  readonly freeDays: number;
  /** The fraction of the points lost for each further day. */
  readonly lostPerDay: number;
}

export type LatePenalty = Pick<Deadlines, 'freeDays' | 'lostPerDay'>;

/** Whether two numbers of days late cost different shares of the points. */
export const differInPenalty = (penalty: LatePenalty, one: number, other: number): boolean =>
  applyLatePenalty(penalty, one, 100) !== applyLatePenalty(penalty, other, 100);

/** Returns the points left after the penalty, rounded to two decimals. */
export function applyLatePenalty(
  { freeDays, lostPerDay }: LatePenalty,
  late: number,
  points: number,
): number {
  const share = Math.max(0, 1 - lostPerDay * Math.max(0, late - freeDays));
  return Math.round(100 * share * points) / 100;
}
