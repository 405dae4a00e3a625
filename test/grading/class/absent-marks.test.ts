/* A typed mark is for the answer that the teacher last saw, and an absent student had none. */
import { describe, expect, test } from 'vitest';
import { HEADER, regrade } from './grade-class.js';
import { createCourse, homework } from './written-course.js';

describe('a mark for a student who had handed in nothing', () => {
  const FILE = { 'submitted/bob/hw.ipynb': homework('Late, but here.') };
  const MARK = { 'overrides.csv': `${HEADER}bob,hw,W.2,2\n` };
  async function gradeWithoutBob(): Promise<string> {
    const { folder } = createCourse({
      'course.json': '{ "students": "class.csv", "due": { "hw": "2021-02-01 UTC" } }',
      'class.csv': 'Name\nada\nbob\n',
      'submitted/ada/hw.ipynb': homework('Because.'),
    });
    await regrade(folder);
    return folder;
  }

  test('counts for a file that arrives with it', async () => {
    const course = await gradeWithoutBob();
    for (const files of [{ ...FILE, ...MARK }, {}])
      expect((await regrade(course, files)).totals).toContainEqual(expect.stringMatching(/^bob,2,2/));
  });

  test('does not count for a file that arrives after it was graded', async () => {
    const course = await gradeWithoutBob();
    await regrade(course, MARK);
    expect((await regrade(course, FILE)).totals).toContain('bob,-,-,#W.2');
  });
});
