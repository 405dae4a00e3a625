// @module-tag long
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

const COURSE = {
  'course/course.json': JSON.stringify({ students: 'roster.csv', problems: { 'week-1': 'commit' } }),
  // As Typst markup or code, this name would not compile.
  'course/roster.csv': 'Name,Email\n"Ada ""#panic() $ [",ada@example.edu\n',
  'course/source/lab/lab.ipynb': '{}',
};

const runExam = (folder: string, flags: string) =>
  called(`course exam course --family commit --to print ${flags}`.split(' '), folder);

test('course exam writes repeatable sheets, a file for printing, and a key outside their folder', {
  timeout: 300_000,
}, async () => {
  const folder = folderWith({ ...COURSE, 'course/issued/secret.txt': 'seed' });
  const read = (path: string): string => readFileSync(join(folder, path), 'latin1');
  const countPages = (path: string) => read(path).match(/\/MediaBox/g)?.length;

  const first = await runExam(folder, '--variants 2 --paper letter');
  expect(first).toMatchObject({ code: 0, stderr: '' });
  expect(readdirSync(join(folder, 'print')).sort()).toEqual(['.gitignore', 'exam', 'exam-all-sheets.pdf']);
  expect(read('print/.gitignore').split('\n')).toEqual(
    expect.arrayContaining(['/exam/', '/exam-all-sheets.pdf']),
  );
  expect(readdirSync(join(folder, 'print/exam')).sort()).toEqual(['Variant 1.pdf', 'Variant 2.pdf']);
  const sheet = read('print/exam/Variant 1.pdf');
  expect(sheet).toMatch(/\/MediaBox\s*\[0 0 612 792\]/);
  expect(countPages('print/exam/Variant 1.pdf')).toBe(3);
  // A blank page makes the second sheet start on a new leaf.
  expect(countPages('print/exam-all-sheets.pdf')).toBe(3 + 1 + 3);

  expect((await runExam(folder, '--variants 1 --paper letter --to again')).code).toBe(0);
  expect(read('again/exam/Variant 1.pdf') === sheet).toBe(true);

  expect(await runExam(folder, '--to class')).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^warning: .* nobody now has those of Variant 1 and Variant 2.*\n$/),
  });
  expect(readdirSync(join(folder, 'class/exam'))).toEqual(['Ada #panic() $ [.pdf']);
  // The key still has the runs of the two variants.
  expect(read('course/issued/exams/exam/KEY-do-not-hand-out.pdf').match(/\/S\s*\/Figure/g)).toHaveLength(3);

  // The sheet that was added last is like the first two, and the teacher was told their fault.
  const stored = readdirSync(join(folder, 'course/issued/exams/exam'))
    .filter((file) => file.endsWith('.json'))
    .map((file) => JSON.parse(read(`course/issued/exams/exam/${file}`)));
  expect(stored.map(({ design }) => design)).toEqual(Array(3).fill(stored[0].design));
  for (const { solved } of stored) {
    // A sheet's key has that sheet's names for the messages, which are capitalized.
    expect(first.stdout).toMatch(new RegExp(`Fault: ${solved.key.fault.replace(/[A-Z]\w+/g, '\\w+')}`));
    expect(first.stdout).toContain(
      `Quorums: unanimity of ${solved.problem.nodes.length - 1} participants, in the repaired protocol`,
    );
    expect(first.stdout).toContain(`Break: ${solved.key.moves} moves`);
  }
});

test.each([
  ['--name Week-1', "a homework or a notebook named 'Week-1'"],
  ['--name lab', "a homework or a notebook named 'lab'"],
  ['--name ../final', '--name'],
  ['--variants 0', '--variants'],
  ['--variants 1.5', '--variants'],
  ['--paper a5', '--paper'],
  ['--family raft', "no family of problems named 'raft'"],
  ['--to .', 'would also contain the key'],
])('course exam refuses %s, and issues nothing', async (flags, message) => {
  const folder = folderWith(COURSE);
  expect(await runExam(folder, flags)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  expect(existsSync(join(folder, 'course/issued'))).toBe(false);
});
