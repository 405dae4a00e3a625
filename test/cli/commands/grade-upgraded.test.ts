/* 1.12.0 made these grades final on guesses. See test/stored/README.md for each student's case. */
// @module-tag long
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { type Files, writeFiles } from '../../grading/class/support.js';
import { readPackedFile } from '../../support/releases.js';
import { shareGrader } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

shareGrader();

const STORED = readPackedFile<Record<string, string>>('1c8770e7', 'guessed-grades.json.gz');

function openCourse(name: string) {
  const stored = STORED[name] ?? {};
  const folder = folderWith(stored);
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  return {
    folder,
    stored,
    read,
    configure: (more: object): Files => ({
      'course.json': JSON.stringify({ ...JSON.parse(read('course.json')), ...more }),
    }),
    async grade(files: Files = {}, ...flags: string[]) {
      writeFiles(folder, files);
      const { code, stderr } = await called(['grade', '.', '--workers', '1', ...flags], folder);
      expect(code, stderr).toBe(0);
      const rows = csvParse(read('results/totals.csv'));
      const list = (notebook: string) => Object.fromEntries(rows.map((row) => [row.student, row[notebook]]));
      return { stderr, week1: list('week1'), week2: list('week2'), week3: list('week3') };
    },
  };
}

test.each([
  ['zoned', /keep their final grades for week1.*: ada, bob, cyd, dee and eve\./],
  ['zoneless', /keep their final grades for week1.*: ida and jon\./],
])('upgrading alone reopens or changes no final grade of the course %s', async (name, notice) => {
  const { stored, read, grade } = openCourse(name);
  const parse = (text = '') => csvParse(text).map(({ mistake: _, ...row }) => row);
  for (const isFirstRun of [true, false]) {
    const { stderr } = await grade({ 'results/grades.csv': '', 'results/totals.csv': '' });
    expect(parse(read('results/grades.csv'))).toEqual(parse(stored['results/grades.csv']));
    expect(read('results/totals.csv')).toBe(stored['results/totals.csv']);
    expect(stderr).not.toMatch(/have changed|open\./);
    expect(notice.test(stderr), stderr).toBe(isFirstRun);
  }
});

test('without the earlier grades, the same submissions get no guessed grade', async () => {
  const { folder, grade } = openCourse('zoned');
  for (const path of ['results', 'overrides.marked.json']) rmSync(join(folder, path), { recursive: true });
  const { week1, week2, week3, stderr } = await grade();
  expect(week1).toEqual({ ada: '-', bob: '-', cyd: '10', dee: '-', eve: '-', fox: '10', gus: '0' });
  expect([week2.eve, week2.fox, week3.fox, week3.gus]).toEqual(['-', '10', '-', '-']);
  expect(stderr.match(/"onTime": \["week1"\]/g)).toHaveLength(1);
  expect(stderr).not.toMatch(/ada,week1/);
});

test('after the upgrade, a new mark, submission or setting changes a grade, and is announced', async () => {
  const { stored, grade, configure } = openCourse('zoned');
  await grade();
  const { week1, week2, week3, stderr } = await grade({
    'overrides.csv': `${stored['overrides.csv']}cyd,week1,,,,0,\ndee,week1,A.1,2,,,\nfox,week3,,,5,,\n`,
    'submitted/ada_11_assignsubmission_file/week1.ipynb':
      stored['submitted/cyd/week1.ipynb']?.replace('(7)', '(3 + 4)') ?? '',
  });
  expect(week1).toEqual({ ada: '-', bob: '9', cyd: '10', dee: '2', eve: '10', fox: '10', gus: '0' });
  expect([week2.eve, week3.eve, week3.fox]).toEqual(['0', '0', '-']);
  expect(stderr).toContain('Grades that were final and have changed: 4.');

  const later = await grade(configure({ due: { week1: '2025-10-31 23:59', week2: '2990-01-01' } }));
  expect(later.stderr).toMatch(/eve, week2, B\.1: was 0, now open/);
});

test('setting the time zone together with the upgrade corrects the grades that were read as UTC', async () => {
  const { grade, configure } = openCourse('zoneless');
  const { week1, stderr } = await grade(configure({ timeZone: 'America/New_York' }));
  expect(week1).toEqual({ ida: '10', jon: '10' });
  expect(stderr).toMatch(/ida, week1, A\.1: was 9, now 10\./);
});

test("a correction replaces the grade that 1.12.0 gave to Moodle, but not the teacher's own", async () => {
  const { grade, configure, read } = openCourse('zoneless');
  await grade(configure({ timeZone: 'America/New_York' }));
  const worksheet = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 1,ida,No submission,9.00,10.00,-,-
Participant 2,jon,No submission,9.00,10.00,-,-
`;
  await grade({ 'sheet.csv': worksheet }, '--students', 'sheet.csv', '--moodle', 'filled.csv');
  expect(csvParse(read('filled.csv')).map((row) => row.Grade)).toEqual(['10', '']);
});
