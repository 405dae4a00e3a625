/* A file for a platform never damages what is there. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { fillWorksheet } from '../../../src/grading/feedback/fill-worksheet.node.js';
import { formatCanvasCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { importGradebook } from './canvas-double.js';
import { createCourse, DUE, flagged, grade, HEADER, moodle, solved } from './grade-class.js';
import {
  type Assignment,
  downloadWorksheet,
  PROFILE_ZONE,
  uploadComments,
  uploadWorksheet,
} from './moodle-double.js';
import { grader } from './stand-in.js';
import { writeFiles } from './support.js';

const SETTINGS = { timeZone: PROFILE_ZONE, due: { generals: '2021-02-01' }, late: { lostPerDay: 0.15 } };
const ADA = { id: 11, name: 'Ada Quill', submitted: '2021-02-02T15:00Z' };

/** Ada's answers are right and one day late, which gives 4.25 points. */
const createMoodleCourse = (more = {}): string =>
  createCourse(
    { [`${moodle(ADA.name, ADA.id)}/hw.ipynb`]: solved, ...more },
    { 'course.json': JSON.stringify(SETTINGS) },
  );

async function exchange(course: string, assignment: Assignment) {
  writeFiles(course, { 'worksheet.csv': downloadWorksheet(assignment) });
  const results = await gradeClass(join(course, 'submitted'), {
    grader,
    students: join(course, 'worksheet.csv'),
  });
  const warnings: string[] = [];
  const { text, exported } = fillWorksheet(results, (warning) => warnings.push(warning));
  await results.recordAnswers(expect.fail, exported);
  return { text, warnings: warnings.join('\n'), grades: uploadWorksheet(assignment, text) };
}

test("the filled worksheet leaves the teacher's comments in Moodle", async () => {
  const comment = '<p>Read <a href="https://uni.example">this</a>.</p>';
  const assignment = { maximum: 5, participants: [{ ...ADA, comment }] };
  expect(uploadComments(assignment, downloadWorksheet(assignment))).toEqual(['Read this.']);
  expect(uploadComments(assignment, (await exchange(createMoodleCourse(), assignment)).text)).toEqual([
    comment,
  ]);
});

test('a zero is written as 0, and the students whom Moodle 5.3 would skip are named', async () => {
  const assignment = { maximum: 5, participants: [ADA, { id: 12, name: 'Cy Dorn' }] };
  const { text, grades, warnings } = await exchange(createMoodleCourse(), assignment);
  expect([grades, uploadWorksheet({ ...assignment, version: '5.3' }, text)]).toEqual([
    [4.25, 0],
    [4.25, undefined],
  ]);
  expect(warnings).toMatch(/Moodle 5\.3 skips .*: Cy Dorn\.$/m);
});

test('the filled worksheet leaves out a student whose total is open, and names her', async () => {
  const course = createMoodleCourse({ [`${moodle('Bo Renn', 12)}/hw.ipynb`]: flagged });
  const { text, warnings } = await exchange(course, {
    maximum: 5,
    participants: [ADA, { ...ADA, id: 12, name: 'Bo Renn' }],
  });
  expect(text).not.toContain('Bo Renn');
  expect(warnings).toMatch(/total is open: Bo Renn\./);
});

test.each([0, 1, 2])(
  'with %i decimals, Moodle gets a waived penalty, and keeps a grade that the teacher entered',
  async (decimals) => {
    const course = createMoodleCourse();
    const show = (grade?: number): Assignment => ({
      maximum: 5,
      decimals,
      participants: [{ ...ADA, grade }],
    });
    expect((await exchange(course, show())).grades).toEqual([4.25]);
    expect((await exchange(course, show(4.25))).warnings).toBe('');
    writeFiles(course, { 'overrides.csv': `${HEADER}Ada Quill,generals,,,,0\n` });
    expect((await exchange(course, show(4.25))).grades).toEqual([5]);
    expect((await exchange(course, show(3))).grades).toEqual([3]);
  },
);

test("Canvas keeps the grade of an open total, and its Test Student keeps no absent student's 0 open", async () => {
  const roster = [
    'Student,ID,SIS Login ID,Section',
    '"Quill, Ada",5101,aq,1',
    '"Renn, Bo",5102,br,1',
    '"Dorn, Cy",5103,cd,1',
    '"Student, Test",5999,4f0c,1',
  ];
  const results = await grade(
    {
      'quillada_5101_901_hw.ipynb': solved,
      'rennbo_5102_902_hw.ipynb': flagged,
      'studenttest_5999_900_hw.ipynb': solved,
    },
    { ...DUE, 'roster.csv': roster.join('\n') },
  );
  expect(importGradebook({ 5102: 3 }, formatCanvasCsv(results), 'generals')).toEqual({
    5101: 5,
    5102: 3,
    5103: 0,
    5999: 5,
  });
});
