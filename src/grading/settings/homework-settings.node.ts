import {
  checkBoolean,
  checkOptionNames,
  checkRecord,
  checkString,
  invalidArgument,
} from '../../util/arguments/argument-checks.js';
import { isComment, readCourseJson } from './course-json.node.js';

/** A generated homework, from `problems` in `course.json`. */
export interface Homework {
  /** The name of its notebook. */
  readonly name: string;
  readonly family: string;
  /** Whether a group shares one problem. */
  readonly groups: boolean;
}

/** @throws ArgumentError unless the name of a homework or an exam can name a file, a check and an assignment */
export function checkIssueName(what: string, name: string): string {
  if (/^[A-Za-z][A-Za-z\d]*(-[A-Za-z\d]+)*$/.test(name)) return name;
  throw invalidArgument(
    what,
    "letters and digits, joined by hyphens and starting with a letter, such as 'week-3'",
    name,
  );
}

/** @throws ArgumentError if the setting is invalid */
export function readHomework(folder: string): Homework[] {
  const problems = checkRecord(
    '`problems` in course.json',
    readCourseJson(folder).problems ?? {},
    'an object such as { "homework-1": "paxos" }',
  );
  return Object.entries(problems)
    .filter(([name]) => !isComment(name))
    .map(([name, setting]) => {
      const where = `the homework '${name}' in course.json`;
      const { family, groups = false } = checkOptionNames(
        where,
        typeof setting === 'string' ? { family: setting } : setting,
        ['family', 'groups'],
      );
      return {
        name: checkIssueName('The name of a homework in course.json', name),
        family: checkString(`\`family\` of ${where}`, family),
        groups: checkBoolean(`\`groups\` of ${where}`, groups),
      };
    });
}
