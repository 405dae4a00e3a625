/* Grades small classes with a stand-in for the sandbox. */
import { join } from 'node:path';
import { expect } from 'vitest';
import {
  type ClassOptions,
  type ClassResults,
  gradeClass,
} from '../../../src/grading/class/grade-class.node.js';
import { formatTotalsCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { grader } from './stand-in.js';
import { createFolder, type Files, notebook, writeFiles } from './support.js';

/** The course has `generals`, with 4.1 (2 points) and 4.2 (3 points), and `paxos`, with 6.1 (2 points). */
const COURSE = {
  'course.json': '{}',
  'source/generals/generals.ipynb': notebook(['check.bothAttack(f);', 'check.acknowledge(f);']),
  'source/paxos/paxos.ipynb': notebook(['check.isQuorum(f);']),
};
export const generals = notebook(['check.bothAttack(right);']);
export const solved = notebook(['check.bothAttack(right);', 'check.acknowledge(right);']);
export const wrong = notebook(['check.bothAttack(f);']);
export const flagged = notebook(['check.bothAttack(f); // by hand']);
export const paxos = notebook(['check.isQuorum(right);']);
/** Both notebooks are due, and being late costs nothing. */
export const DUE = { 'course.json': '{"due":{"generals":"2021-02-01 UTC","paxos":"2021-02-08 UTC"}}' };
export const HEADER = 'student,notebook,assignment,points,extension,days late,comment\n';
export const moodle = (name: string, id: number): string => `${name}_${id}_assignsubmission_file`;

export const createCourse = (submitted: Files, others: Files = {}): string =>
  createFolder({
    ...COURSE,
    ...others,
    ...Object.fromEntries(Object.entries(submitted).map(([path, content]) => [`submitted/${path}`, content])),
  });

interface Options extends ClassOptions {
  /** Changes the folder of submissions before it is graded. */
  readonly prepare?: (submitted: string) => void;
}

/** Files among `others` whose names start with `roster` are the roster. */
export async function grade(submitted: Files, others: Files = {}, { prepare, ...options }: Options = {}) {
  const course = createCourse(submitted, others);
  prepare?.(join(course, 'submitted'));
  const students = Object.keys(others).flatMap((name) =>
    name.startsWith('roster') ? join(course, name) : [],
  );
  return summarize(await gradeClass(join(course, 'submitted'), { students, grader, ...options }));
}

/** Writes these files into a course, grades it, and records the grades for the next run. */
export async function regrade(course: string, files: Files = {}, options: ClassOptions = {}) {
  writeFiles(course, files);
  const gradebook = await gradeClass(join(course, 'submitted'), { grader, ...options });
  await gradebook.recordAnswers(expect.fail);
  return summarize(gradebook);
}

function summarize(gradebook: ClassResults) {
  const skipped = gradebook.files.filter(({ status }) => status === 'not graded');
  return {
    ...gradebook,
    totals: formatTotalsCsv(gradebook).trim().split('\n').slice(1),
    skipped: Object.fromEntries(skipped.map(({ path, reason }) => [path, reason])),
    warningText: gradebook.warnings.join('\n'),
  };
}
