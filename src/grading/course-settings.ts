import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** The contents of a course's `course.json`. */
export interface CourseSettings {
  /** Null if no notebook has a deadline. */
  readonly deadlines: Deadlines | null;
  /** Whether assignments that ask for a value give each student an individual case. */
  readonly ownCases: boolean;
}

/** The deadlines and late penalty of a course. */
export interface Deadlines {
  /** The deadline of each notebook, by its name without `.ipynb`. */
  readonly due: ReadonlyMap<string, Date>;
  /** The number of late days without a penalty. */
  readonly freeDays: number;
  /** The fraction of the points lost for each further day. */
  readonly lostPerDay: number;
}

const DAY_MS = 24 * 60 * 60 * 1000;

/**
 * Parses `{ "due": { "04-two-generals": "2027-02-01 23:59 +01:00" }, "late": { "freeDays": 1, "lostPerDay": 0.1 },
 * "ownCases": true }`.
 *
 * @param name the file's name, for errors
 * @throws ArgumentError for an invalid setting
 */
export function parseCourseSettings(text: string, name: string): CourseSettings {
  let file: { readonly due?: unknown; readonly late?: unknown; readonly ownCases?: unknown } | null;
  try {
    file = JSON.parse(text) as typeof file;
  } catch (error) {
    throw new ArgumentError(`${name} is not JSON: ${(error as Error).message}.`);
  }
  const { freeDays = 0, lostPerDay = 0 } = (file?.late ?? {}) as { freeDays?: unknown; lostPerDay?: unknown };
  if (typeof freeDays !== 'number' || freeDays < 0)
    throw new ArgumentError(
      `late.freeDays in ${name} must be a number of days, but is ${formatValue(freeDays)}.`,
    );
  if (typeof lostPerDay !== 'number' || lostPerDay < 0 || lostPerDay > 1)
    throw new ArgumentError(
      `late.lostPerDay in ${name} must be a fraction from 0 to 1, such as 0.1, but is ${formatValue(lostPerDay)}.`,
    );
  const ownCases = file?.ownCases ?? false;
  if (typeof ownCases !== 'boolean')
    throw new ArgumentError(`ownCases in ${name} must be true or false, but is ${formatValue(ownCases)}.`);
  const due = Object.entries(file?.due ?? {}).map(
    ([notebook, time]) => [notebook, parseTime(time, `The deadline of ${notebook} in ${name}`)] as const,
  );
  return { ownCases, deadlines: due.length === 0 ? null : { due: new Map(due), freeDays, lostPerDay } };
}

const TIME = /^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d(?::\d\d)?)(?:\.\d+)? ?(Z|UTC|[+-]\d\d:\d\d)?$/;

/** Parses a time such as `2027-02-01 23:59 +01:00`. As in nbgrader, the default zone is UTC. */
export function parseTime(text: unknown, what: string): Date {
  const [, day, clock, zone = 'Z'] = TIME.exec(String(text)) ?? [];
  const time = new Date(`${day}T${clock}${zone === 'UTC' ? 'Z' : zone}`);
  if (!Number.isNaN(time.getTime())) return time;
  throw new ArgumentError(
    `${what} must be a time, such as 2027-02-01 23:59 +01:00, but is ${formatValue(text)}.`,
  );
}

/** Counts the days late, rounding up. A submission without a timestamp is on time. */
export function countDaysLate({ due }: Deadlines, notebook: string, submitted: Date | null): number {
  const until = due.get(notebook);
  if (until === undefined || submitted === null) return 0;
  return Math.max(0, Math.ceil((submitted.getTime() - until.getTime()) / DAY_MS));
}

/** Returns the points left after the penalty, rounded to two decimals. */
export function applyLatePenalty({ freeDays, lostPerDay }: Deadlines, late: number, points: number): number {
  const share = Math.max(0, 1 - lostPerDay * Math.max(0, late - freeDays));
  return Math.round(100 * share * points) / 100;
}
