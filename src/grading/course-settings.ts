import { formatValue } from '../util/argument-checks.js';
import { ArgumentError } from '../util/errors.js';

/** What stands in the file `course.json` of a course. */
export interface CourseSettings {
  /** Null where no notebook has one. */
  readonly deadlines: Deadlines | null;
  /** Whether an assignment that asks for a value asks each student for that of their own case. */
  readonly ownCases: boolean;
}

/** When the notebooks of a course are due, and what a late one loses. */
export interface Deadlines {
  /** By the names of notebooks, without `.ipynb`. */
  readonly due: ReadonlyMap<string, Date>;
  /** So many days cost nothing. */
  readonly freeDays: number;
  /** The share of the points that each day more costs. */
  readonly lostPerDay: number;
}

const DAY = 24 * 60 * 60 * 1000;

/**
 * Reads `{ "due": { "04-two-generals": "2027-02-01 23:59 +01:00" }, "late": { "freeDays": 1, "lostPerDay": 0.1 }, "ownCases": true }`.
 *
 * @param name of the file, for errors
 * @throws ArgumentError that says what is wrong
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
      `late.lostPerDay in ${name} must be a share of the points, such as 0.1, but is ${formatValue(lostPerDay)}.`,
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

/**
 * A time such as `2027-02-01 23:59 +01:00`; without a zone it is UTC, as nbgrader has it.
 *
 * @throws ArgumentError where it is none
 */
export function parseTime(text: unknown, what: string): Date {
  const [, day, clock, zone = 'Z'] = TIME.exec(String(text)) ?? [];
  const time = new Date(`${day}T${clock}${zone === 'UTC' ? 'Z' : zone}`);
  if (!Number.isNaN(time.getTime())) return time;
  throw new ArgumentError(
    `${what} must be a time, such as 2027-02-01 23:59 +01:00, but is ${formatValue(text)}.`,
  );
}

/** How many days too late a notebook came: 1 from the first second on. Whose time is not known was in time. */
export function countDaysLate({ due }: Deadlines, notebook: string, handedIn: Date | null): number {
  const until = due.get(notebook);
  if (until === undefined || handedIn === null) return 0;
  return Math.max(0, Math.ceil((handedIn.getTime() - until.getTime()) / DAY));
}

/** What is left of the points, to the hundredth. */
export function applyLatePenalty({ freeDays, lostPerDay }: Deadlines, late: number, points: number): number {
  const share = Math.max(0, 1 - lostPerDay * Math.max(0, late - freeDays));
  return Math.round(100 * share * points) / 100;
}
