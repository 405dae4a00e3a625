import { join, resolve } from 'node:path';
import { type Fields, formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { expandPath } from '../../util/files/user-path.js';
import { formatList } from '../../util/text/format-text.js';
import { collectProblem, throwProblems, type Warn } from '../text/read-text.node.js';
import { isComment, readCourseJson } from './course-json.node.js';
import type { Deadlines } from './deadlines.js';
import { isTimeZone, parseDeadline } from './parse-time.node.js';

/** The contents of a course's `course.json`, apart from `points` and `problems`, which belong to the course's checks. */
export interface CourseSettings {
  /** Null if no notebook has a deadline. */
  readonly deadlines: Deadlines | null;
  /** Whether assignments that ask for a value give each student an individual case. */
  readonly ownCases: boolean;
  /** The IANA zone of times that name none. */
  readonly timeZone: string | undefined;
  /** The notebooks whose submissions count as on time if they have no time. */
  readonly onTime: readonly string[];
  /** The paths of the roster's files. */
  readonly students: readonly string[];
}

const KEYS = ['due', 'late', 'onTime', 'timeZone', 'students', 'points', 'ownCases', 'problems'];
const LATE_KEYS = ['freeDays', 'lostPerDay'];

/**
 * Reads and validates the settings of the course in a folder. Without a `course.json`, all have their defaults.
 *
 * @throws ArgumentError that lists every invalid setting
 */
export function readCourseSettings(folder: string, warn: Warn = () => {}): CourseSettings {
  const problems: string[] = [];
  /** Returns a valid setting, or undefined for one that is absent or invalid. */
  const read = <Value>(
    name: string,
    value: unknown,
    expected: string,
    isValid: boolean,
  ): Value | undefined => {
    if (value === undefined || (value === null && !name.startsWith('late.'))) return undefined;
    if (isValid) return value as Value;
    problems.push(`${name} must be ${expected}, but is ${formatValue(value)}.`);
    return undefined;
  };
  const readSection = (name: string, value: unknown): Fields =>
    read<Fields>(name, value, 'an object, in braces', isRecord(value)) ?? {};
  const checkKeys = (section: Fields, known: readonly string[], prefix = ''): Fields => {
    for (const key of Object.keys(section).filter((key) => !known.includes(key) && !isComment(key))) {
      const hint = /^(extension|override)/i.test(key)
        ? ' Put extensions and overrides in overrides.csv.'
        : '';
      problems.push(`"${prefix}${key}" is not a setting. The settings are ${formatList(known)}.${hint}`);
    }
    return section;
  };

  const json = checkKeys(readCourseJson(folder, warn), KEYS);
  const { freeDays: free, lostPerDay: lost } = checkKeys(readSection('late', json.late), LATE_KEYS, 'late.');
  const { timeZone: zone, students: roster, ownCases: own } = json;
  const freeDays = read<number>('late.freeDays', free, 'a number of days', isBetween(free, 0, Infinity)) ?? 0;
  const lostPerDay =
    read<number>('late.lostPerDay', lost, 'a fraction from 0 to 1, such as 0.1', isBetween(lost, 0, 1)) ?? 0;
  const ownCases = read<boolean>('ownCases', own, 'true or false', typeof own === 'boolean') ?? false;
  const timeZone = read<string>('timeZone', zone, 'a name such as Europe/Berlin', isZoneName(zone));
  const readList = (name: string, value: unknown, expected: string): string[] => {
    const isValid = [value].flat().every((one) => typeof one === 'string');
    return [read<string | string[]>(name, value, expected, isValid) ?? []].flat();
  };
  const students = readList('students', roster, 'the path of a roster, or a list of paths');
  const onTime = readList('onTime', json.onTime, 'a list of notebooks, such as ["04-two-generals"]');

  const due = new Map<string, Date>();
  for (const [notebook, text] of Object.entries(readSection('due', json.due))) {
    if (isComment(notebook)) continue;
    const time = collectProblem(problems, () =>
      parseDeadline(text, `The deadline of ${notebook}`, { timeZone, warn }),
    );
    if (time !== undefined) due.set(notebook, time);
  }
  throwProblems(join(folder, 'course.json'), problems);
  return {
    deadlines: due.size === 0 ? null : { due, freeDays, lostPerDay },
    ownCases,
    timeZone,
    onTime,
    students: students.map((path) => resolve(folder, expandPath(path))),
  };
}

const isBetween = (value: unknown, min: number, max: number): boolean =>
  typeof value === 'number' && value >= min && value <= max;

/** Returns this computer's zone, unless it has no name that `course.json` accepts. */
export function findLocalZone(): string | undefined {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return isZoneName(timeZone) ? timeZone : undefined;
}

/** Refuses abbreviations, which `Intl` resolves to surprising places: BST is Bangladesh. */
const isZoneName = (value: unknown): boolean =>
  typeof value === 'string' && /\/|^(UTC|GMT|CET|EET|WET)$/i.test(value) && isTimeZone(value);
