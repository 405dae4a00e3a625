/* A grade that was final never changes unannounced. */
// @module-tag long
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatChange } from '../../../src/grading/record/changed-grades.js';
import { called } from '../../cli/run-cli.js';
import { shareGrader } from '../../support/shared-grader.js';
import { append, createCopy, createEssayCourse, LATER, solve } from './essay-course.js';
import { grader } from './stand-in.js';

shareGrader();

const ADA = 'submitted/ada/hw.ipynb';
const SOLVED = { [ADA]: createCopy(solve), 'submitted/ada/timestamp.txt': '2020-01-02 09:00 UTC' };

test.each([
  [ADA, createCopy(), /was 4, now 0\. The submitted answer/],
  ['overrides.csv', 'student,assignment,points\nada,E.1,1', /was 4, now 1\. Your mark/],
  ['course.json', '{"points":{"E.1":6}}', /was 4, now 6\. The possible points/],
  [
    'course.json',
    '{"due":{"hw":"2020-01-01 UTC"},"late":{"lostPerDay":0.5}}',
    /was 4, now 2\. The days late/,
  ],
])('a change of %s is announced once, with both points and the cause', async (path, content, expected) => {
  const { grade, write } = createEssayCourse(SOLVED);
  await grade();
  write(path, content);
  expect((await grade()).changes.map(formatChange)).toEqual([expect.stringMatching(expected)]);
  expect((await grade()).changes).toEqual([]);
});

test('the effect of a stricter check is announced, also after a run for another notebook', async () => {
  const { folder, grade, write } = createEssayCourse({ ...SOLVED, 'submitted/ada/later.ipynb': LATER });
  await grade({ notebooks: ['hw'] });
  expect((await grade({ notebooks: ['later'] })).changes).toEqual([]);
  const checks = readFileSync(join(folder, 'assignments/essay.ts'), 'utf8');
  write('assignments/essay.ts', checks.replace('() => true', '() => false'));
  const { changes } = await grade({
    notebooks: ['hw'],
    grader: {
      grade: async (job) => (await grader.grade(job)).map((one) => ({ ...one, verdict: 'wrong', points: 0 })),
    },
  });
  expect(changes).toMatchObject([
    { student: 'ada', id: 'E.1', before: 4, after: 0, cause: expect.stringContaining('check') },
  ]);
});

test('a grade that is no longer final is announced until it is final again', async () => {
  const { grade, write } = createEssayCourse(SOLVED);
  await grade();
  write(ADA, createCopy(solve, append('answer-3', 'So.')));
  for (const { changes } of [await grade(), await grade()])
    expect(changes).toMatchObject([{ id: 'E.3', before: 0, after: 'open' }]);
  write('overrides.csv', 'student,assignment,points\nada,E.3,2');
  expect((await grade()).changes).toMatchObject([{ before: 0, after: 2 }]);
});

test('a move to another group is announced with the files of both groups', async () => {
  const { grade, write } = createEssayCourse({
    'course.json': '{"students":"class.csv"}',
    'class.csv': 'Name,Group\nAda,Red\nBob,Red\nEve,Blue\n',
    'submitted/Red/hw.ipynb': createCopy(solve),
    'submitted/Blue/hw.ipynb': createCopy(),
  });
  await grade();
  write('class.csv', 'Name,Group\nAda,Red\nBob,Blue\nEve,Blue\n');
  expect((await grade()).changes.map(formatChange)).toEqual([
    expect.stringMatching(/^Bob.*was 4, now 0.*Blue.* instead of .*Red/),
  ]);
});

test('grades follow a student whom the roster renames, and those of a removed student stay', async () => {
  const { folder, grade, write } = createEssayCourse({
    ...SOLVED,
    'submitted/bob/hw.ipynb': createCopy(solve),
  });
  await grade();
  rmSync(join(folder, 'submitted/bob'), { recursive: true });
  write('class.csv', 'Full name,Login\nAda Lovelace,ada\n');
  write(ADA, createCopy());
  const { changes, students } = await grade({ students: join(folder, 'class.csv') });
  expect(changes.filter(({ id }) => id === 'E.1')).toMatchObject([
    { student: students.find(({ entry }) => entry)?.name, before: 4, after: 0 },
  ]);
});

test.each([
  ['grades.csv', 'student,notebook,assignment,points\nada,later,W.2,3\n'],
  ['grades.json', '[{"student":"ada","notebook":"later","assignment":"W.2","points":3}]'],
])('without a record, the command prints the changes from the %s that it replaces', async (out, content) => {
  const { folder } = createEssayCourse({ 'submitted/ada/later.ipynb': LATER, [out]: content });
  const { stderr } = await called(
    ['grade', 'submitted', '--notebook', 'later', '--out', out, '--workers', '1'],
    folder,
  );
  expect(stderr).toMatch(/platform shows the old points.*\n +ada, later, W\.2: was 3, now 0\./);
});
