/** Who gets an individual copy: a student or a group of the course's roster. */
import { join } from 'node:path';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import { readRoster } from '../roster/roster.node.js';
import type { RosterEntry } from '../roster/roster-entries.js';
import { readCourseSettings } from '../settings/course-settings.node.js';
import { isSimilarName } from '../text/student-names.js';

export interface Person {
  readonly name: string;
  readonly email?: string | undefined;
  readonly login?: string | undefined;
  readonly canvasId?: string | undefined;
}

export interface Recipient extends Person {
  /** Present for a group. */
  readonly members?: readonly Person[];
}

/** Names decide only if the two have no kind of identifier in common, since students can be namesakes. */
export function isSamePerson(one: Person, other: Person): boolean {
  const shared = (['email', 'login', 'canvasId'] as const).filter((key) => one[key] && other[key]);
  return shared.length === 0
    ? isSimilarName(one.name, other.name)
    : shared.some((key) => one[key]?.toLowerCase() === other[key]?.toLowerCase());
}

/**
 * Lists the students on a course's roster or, with `groups`, its groups and the students who have none.
 *
 * @throws ArgumentError if there is no roster, or it does not tell the recipients apart
 */
export function listRecipients(course: string, { groups = false } = {}): Recipient[] {
  const { students } = readCourseSettings(course);
  if (students.length === 0) {
    throw new ArgumentError(
      `Individual copies need a roster: a .csv file with each student's name and email address. Name it in ${join(course, 'course.json')}, as in "students": "roster.csv".`,
    );
  }
  const { path, entries } = readRoster(students);
  const recipients = groups ? collectGroups(entries, path) : entries.map(toPerson);
  const repeated = recipients.find((one, i) => recipients.findIndex((other) => isSamePerson(one, other)) < i);
  if (repeated === undefined) return recipients;
  throw new ArgumentError(
    `${path} has two entries that may both be ${repeated.name}. Remove one, or tell them apart: students by their email addresses, and groups by their names.`,
  );
}

const toPerson = ({ name, email, login, canvasId }: Person): Person => ({ name, email, login, canvasId });

function collectGroups(entries: readonly RosterEntry[], path: string): Recipient[] {
  const byGroup = groupBy(entries, ({ name, groups }) => {
    const names = [...new Set(groups.map((group) => group.name))];
    if (names.length <= 1) return names[0] ?? '';
    throw new ArgumentError(
      `${path} has ${name} in several groups: ${formatList(names)}. For a group homework, keep only one.`,
    );
  });
  if (byGroup.get('')?.length === entries.length)
    throw new ArgumentError(
      `${path} has no groups. Add a column named Group, or remove "groups" from the homework.`,
    );
  return [...byGroup].flatMap(([name, members]): Recipient[] =>
    name === '' ? members.map(toPerson) : [{ name, members: members.map(toPerson) }],
  );
}
