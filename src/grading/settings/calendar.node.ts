/** Counts days by the calendar, where one may have 23 or 25 hours. `timeZone` is always the course's, if it has one. */
import { DateTime, type Zone } from 'luxon';

/** A time that remembers the zone in which it was written. Without one, its value is the reading in UTC. */
export class WrittenTime extends Date {
  readonly #zone: Zone | undefined;

  constructor(milliseconds: number, zone: Zone | undefined) {
    super(milliseconds);
    this.#zone = zone;
  }

  get zone(): Zone | undefined {
    return this.#zone;
  }
}

/** The fewest and the most days late. They differ if they depend on a zone that the course has not named. */
export interface DayRange {
  readonly least: number;
  readonly most: number;
}

const HOUR_MS = 60 * 60 * 1000;

/** The offsets of the world's time zones from UTC lie between these. */
const EXTREME_OFFSETS_MS = [-12 * HOUR_MS, 14 * HOUR_MS];

const lacksZone = (time: Date): boolean => time instanceof WrittenTime && time.zone === undefined;

/** In a course without a zone, days are those of the deadline's own. */
const chooseZone = (time: Date, timeZone: string | undefined): Zone | string =>
  timeZone ?? (time instanceof WrittenTime ? time.zone : undefined) ?? 'utc';

/** Lists the instants that two times may mean. Two that lack a zone are in the same one. */
function listReadings(first: Date, second: Date, timeZone: string | undefined): [number, number][] {
  return (timeZone === undefined ? EXTREME_OFFSETS_MS : [0]).map((offset) => {
    const read = (time: Date): number => time.getTime() - (lacksZone(time) ? offset : 0);
    return [read(first), read(second)];
  });
}

/** Whether `first` is before `second`, in every zone that the course may have. */
export const isCertainlyBefore = (first: Date, second: Date, timeZone: string | undefined): boolean =>
  listReadings(first, second, timeZone).every(([one, other]) => one < other);

/** Counts the days late, rounding up. */
export function countDaysLate(due: Date, submitted: Date, timeZone: string | undefined): DayRange {
  const zone = chooseZone(due, timeZone);
  const counts = listReadings(due, submitted, timeZone).map(([from, to]) =>
    to <= from
      ? 0
      : Math.ceil(DateTime.fromMillis(to, { zone }).diff(DateTime.fromMillis(from, { zone }), 'days').days),
  );
  return { least: Math.min(...counts), most: Math.max(...counts) };
}

/** Moves a deadline to the same time of a later day. */
export function addDays(due: Date, days: number, timeZone: string | undefined): Date {
  const later = DateTime.fromJSDate(due, { zone: chooseZone(due, timeZone) }).plus({ days });
  return new WrittenTime(later.toMillis(), lacksZone(due) ? undefined : later.zone);
}

/** Formats a time as the course's clocks show it. For one without a zone, that stays the same when the course names its own. */
export const formatLocalTime = (time: Date, timeZone: string | undefined): string =>
  DateTime.fromJSDate(time, { zone: chooseZone(time, timeZone) }).toISO({ includeOffset: false }) ?? '';
