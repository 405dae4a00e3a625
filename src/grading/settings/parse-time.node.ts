import { DateTime, FixedOffsetZone, IANAZone, type Zone } from 'luxon';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import type { Warn } from '../text/read-text.node.js';
import { WrittenTime } from './calendar.node.js';

export interface TimeContext {
  /** The course's IANA zone, for times without a zone. */
  readonly timeZone: string | undefined;
  readonly warn: Warn;
}

/**
 * Zone abbreviations, with their offsets in hours and a place that uses them. Where one has several meanings, the course's
 * zone decides.
 */
const ABBREVIATIONS: Readonly<Record<string, readonly (readonly [hours: number, place: string])[]>> = {
  WET: [[0, 'Europe/Lisbon']],
  WEST: [[1, 'Europe/Lisbon']],
  BST: [[1, 'Europe/London']],
  CET: [[1, 'Europe/Berlin']],
  CEST: [[2, 'Europe/Berlin']],
  MEZ: [[1, 'Europe/Berlin']],
  MESZ: [[2, 'Europe/Berlin']],
  EET: [[2, 'Europe/Athens']],
  EEST: [[3, 'Europe/Athens']],
  MSK: [[3, 'Europe/Moscow']],
  SAST: [[2, 'Africa/Johannesburg']],
  HKT: [[8, 'Asia/Hong_Kong']],
  SGT: [[8, 'Asia/Singapore']],
  JST: [[9, 'Asia/Tokyo']],
  KST: [[9, 'Asia/Seoul']],
  AEST: [[10, 'Australia/Sydney']],
  AEDT: [[11, 'Australia/Sydney']],
  NZST: [[12, 'Pacific/Auckland']],
  NZDT: [[13, 'Pacific/Auckland']],
  EST: [[-5, 'America/New_York']],
  EDT: [[-4, 'America/New_York']],
  CDT: [[-5, 'America/Chicago']],
  MST: [[-7, 'America/Denver']],
  MDT: [[-6, 'America/Denver']],
  PST: [[-8, 'America/Los_Angeles']],
  PDT: [[-7, 'America/Los_Angeles']],
  AOE: [[-12, 'Etc/GMT+12']],
  CST: [
    [-6, 'America/Chicago'],
    [8, 'Asia/Shanghai'],
  ],
  IST: [
    [5.5, 'Asia/Kolkata'],
    [1, 'Europe/Dublin'],
    [2, 'Asia/Jerusalem'],
  ],
};

const DATE_FORMATS = [
  ...['yyyy-M-d', 'yyyy/M/d', 'yyyy.M.d', 'd.M.yyyy', 'd/M/yyyy', 'M/d/yyyy'],
  ...['MMM', 'MMMM'].flatMap((month) => [`d ${month} yyyy`, `d-${month}-yyyy`, `${month} d yyyy`]),
  // Excel's short forms.
  ...['d-MMM-yy', 'd MMM yy'],
];

const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]* /i;

/** Matches the date, the clock, the zone, and the year that `date` and git print after the clock. */
const TIME =
  /^(.+?)(?: at | |T)(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)? ?(?:([ap])\.?m\b\.?)?( ?\d{4}\b)? ?(\S*?)( \d{4})?$/i;

/** It has no zone, so a time that is modelled on it is in the course's. */
const EXAMPLE = '2027-02-01 23:59';

/**
 * Parses a date, a time of day and a zone: an offset, an IANA name or an abbreviation. If neither the text nor the
 * course has a zone, the result remembers that.
 *
 * @param what the start of a sentence that names the value
 * @throws ArgumentError if the time is impossible or ambiguous
 */
export const parseTime = (text: unknown, what: string, context: TimeContext): Date =>
  parseCompleted(text, String(text), what, context);

/** Like {@link parseTime}, but a date without a time means the end of that day. */
export const parseDeadline = (text: unknown, what: string, context: TimeContext): Date =>
  parseCompleted(text, String(text).trim().replace(DATE_ONLY, '$1 23:59:59'), what, context);

/** Matches a date that is followed by nothing but a zone. */
const DATE_ONLY =
  /^(?=.*\d{4}|\d\d?[-./ ]\w+[-./ ]\d\d)([^:]*?\d)(?=$|\s+[+\-−][\d:]+$|\s+[a-z]+([/+\-−]\S+)?$)/i;

/** @param text the value as the user wrote it, for messages */
function parseCompleted(text: unknown, completed: string, what: string, context: TimeContext): Date {
  const subject = `${what.replace(/,$/, '')}, ${formatValue(text)},`;
  const tidy = completed
    .replace(/(?<=:\d\d:\d\d),(?=\d)/, '.')
    .replace(/[,\s]+/g, ' ')
    .trim();
  const [, day, hour, minute, second = '0', half, year, zone = '', lastYear] =
    TIME.exec(tidy.replace(WEEKDAY, '')) ?? [];
  if (typeof text !== 'string' || day === undefined)
    throw new ArgumentError(
      `${what} must be a date and a time, such as ${EXAMPLE}, but is ${formatValue(text)}.`,
    );
  const date = parseDate(`${day} ${(year ?? lastYear ?? '').trim()}`.trim(), subject);
  const hours = Number(hour);
  const wall = DateTime.utc(
    date.year,
    date.month,
    date.day,
    half === undefined || hours > 12 ? hours : (hours % 12) + (half.toLowerCase() === 'p' ? 12 : 0),
    Number(minute),
    Number(second),
  );
  if (!wall.isValid) throw new ArgumentError(`${subject} has an impossible time of day.`);
  const resolved = resolveZone(zone, wall, subject, context);
  const time = wall.setZone(resolved ?? 'utc', { keepLocalTime: true });
  if (time.hour !== wall.hour || time.minute !== wall.minute || time.getPossibleOffsets().length > 1)
    throw new ArgumentError(
      `${subject} is skipped or repeated when the clocks change. Give an offset, such as ${time.toFormat('ZZ')}.`,
    );
  return new WrittenTime(time.toMillis(), resolved);
}

function parseDate(text: string, subject: string): DateTime {
  const readings = DATE_FORMATS.map((format) =>
    DateTime.fromFormat(text, format, { zone: 'utc', locale: 'en-US' }),
  );
  const [first, ...others] = readings.filter(({ isValid }) => isValid);
  if (first === undefined) {
    if (/^\d\d?([-./]\d\d?){2}$/.test(text))
      throw new ArgumentError(`${subject} has a year of two digits. Write all four, as in ${EXAMPLE}.`);
    throw new ArgumentError(
      readings.some(({ invalidReason }) => invalidReason === 'unit out of range')
        ? `${subject} has a date that does not exist.`
        : `${subject} has a date in an unknown format. Write it as in ${EXAMPLE}.`,
    );
  }
  if (others.every((other) => other.equals(first))) return first;
  throw new ArgumentError(`${subject} could have the day or the month first. Write it as in ${EXAMPLE}.`);
}

function resolveZone(
  text: string,
  wall: DateTime,
  subject: string,
  { timeZone, warn }: TimeContext,
): Zone | undefined {
  const name = text.replace(/^[[(](.*)[\])]$|\[.*\]$/, '$1');
  if (name === '') return timeZone === undefined ? undefined : IANAZone.create(timeZone);
  const [offset, sign, hours = 0, minutes = 0] =
    /^(?:Z|UTC|GMT)?(?:([+\-−])(0?\d|1[0-4])(?::?([0-5]\d))?)?$/i.exec(name) ?? [];
  if (offset !== undefined)
    return FixedOffsetZone.instance((sign === '+' ? 1 : -1) * (60 * Number(hours) + Number(minutes)));
  if (name.includes('/') && isTimeZone(name)) return IANAZone.create(name);

  const getOffset = (place: string): number => wall.setZone(place, { keepLocalTime: true }).offset / 60;
  const meanings = ABBREVIATIONS[name.toUpperCase()] ?? [];
  const meaning =
    meanings.length === 1
      ? meanings[0]
      : meanings.find(([hours]) => timeZone && getOffset(timeZone) === hours);
  if (meaning === undefined) {
    throw new ArgumentError(
      `${subject} has an ${meanings.length === 0 ? 'unknown' : 'ambiguous'} time zone. Use a name such as ${meanings[0]?.[1] ?? timeZone ?? 'Europe/Berlin'}, or its offset from UTC.`,
    );
  }
  const [zoneHours, place] = meaning;
  const zone = FixedOffsetZone.instance(60 * zoneHours);
  if (getOffset(place) !== zoneHours && getOffset(timeZone ?? place) !== zoneHours)
    warn(
      `${subject} is read as ${zone.name}, but ${place} does not use ${name} on that day. Write ${place} for local time.`,
    );
  return zone;
}

export const isTimeZone = (name: string): boolean => IANAZone.isValidZone(name);
