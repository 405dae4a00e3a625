/* Earlier releases made these grades final under other rules. See test/stored/README.md for each student's case. */
// @module-tag long
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { describe, expect, test } from 'vitest';
import { type Files, writeFiles } from '../../grading/class/support.js';
import { readPackedFile } from '../../support/releases.js';
import { shareGrader } from '../../support/shared-grader.js';
import { setDateAfterStoredCourse } from '../../support/stored-course-clock.js';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

shareGrader();

const STORED: Record<string, Record<string, string>> = {
  ...readPackedFile<Record<string, string>>('1c8770e7', 'guessed-grades.json.gz'),
  ...readPackedFile<Record<string, string>>('8c1652e5', 'graded-courses.json.gz'),
  recorded: readPackedFile<string>('c72dd2c6', 'graded-course.json.gz'),
  ...readPackedFile<Record<string, string>>('e1d181e7', 'graded-courses.json.gz'),
};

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
      return {
        stderr,
        week1: list('week1'),
        week2: list('week2'),
        week3: list('week3'),
        total: list('total'),
      };
    },
  };
}

test.each([
  ['zoned', ['ada', 'bob', 'cyd', 'dee', 'eve']],
  ['zoneless', ['ida', 'jon']],
])('upgrading alone reopens or changes no final grade of the course %s', async (name, told) => {
  const { stored, read, grade } = openCourse(name);
  const parse = (text = '') => csvParse(text).map(({ mistake: _, verdict: __, ...row }) => row);
  for (const _ of ['first run', 'second run']) {
    const { stderr } = await grade({ 'results/grades.csv': '', 'results/totals.csv': '' });
    expect(parse(read('results/grades.csv'))).toEqual(parse(stored['results/grades.csv']));
    expect(read('results/totals.csv')).toBe(stored['results/totals.csv']);
    expect(stderr).not.toContain('have changed');
    expect(Array.from(stderr.matchAll(/^ +(\w+), week1, .*: stays/gm), ([, one]) => one)).toEqual(told);
  }
});

describe('a course that 2.0.0 has graded', () => {
  const TOTALS = {
    'Edsger Dijkstra': '4',
    'Grace Hopper': '3.6',
    'Ada Lovelace': '6',
    'Alan Turing': '6',
    'Paweł Woźniak': '2',
  };

  test("keeps its totals and marks under the roster's names, with one page for each student", async () => {
    const { folder, stored, grade } = openCourse('term');
    const before = csvParse(stored['results/totals.csv'] ?? '').map(({ total }) => total);
    expect(before).toEqual(Object.values(TOTALS));
    for (const _ of ['first run', 'second run']) {
      const { total, stderr } = await grade();
      expect(total).toEqual(TOTALS);
      expect(stderr).not.toContain('have changed');
      expect(stderr).toMatch(
        /--regrade.*Ada Lovelace, 01-snapshots, 1\.2.*: stays 2, would be open\. It may have been handed in with quiz/s,
      );
    }
    const pages = readdirSync(join(folder, 'results/students')).filter((name) => name.endsWith('.html'));
    expect(pages.sort()).toEqual(
      Object.keys(TOTALS)
        .map((name) => `${name}.html`)
        .sort(),
    );
  });

  test('has the results of this version after --regrade, also in later runs', async () => {
    const { grade } = openCourse('term');
    for (const flags of [['--regrade'], []]) {
      const { total, stderr } = await grade({}, ...flags);
      expect(total).toMatchObject({ 'Ada Lovelace': '-', 'Grace Hopper': '3.6' });
      expect(stderr).toMatch(/Ada Lovelace, 01-snapshots, 1\.2.*: was 2, now open/);
    }
  });

  test('leaves work open that has come without a time since', async () => {
    const { stored, grade } = openCourse('term');
    const { total } = await grade({
      'submitted/hopper/quiz.ipynb': stored['submitted/dijkstra/quiz.ipynb'] ?? '',
      'submitted/dijkstra/01.ipynb': stored['submitted/wozniak/corrected.ipynb'] ?? '',
    });
    expect(total).toEqual({ ...TOTALS, 'Grace Hopper': '-', 'Edsger Dijkstra': '-' });
  });

  test('keeps the total that it gave to two names in different order, until --regrade', async () => {
    const { grade } = openCourse('namesakes');
    expect(await grade()).toMatchObject({
      total: { 'Li Wei': '6' },
      stderr: expect.stringContaining('--regrade'),
    });
    await grade({}, '--regrade');
    expect((await grade()).total).toEqual({ 'Li Wei': '-', 'Wei Li': '-' });
  });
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

test.each([
  ['after the upgrade', true, []],
  ['together with the upgrade and --regrade', false, ['--regrade']],
])('setting the time zone %s corrects the grades that were read as UTC', async (_, isUpgraded, flags) => {
  const { grade, configure } = openCourse('zoneless');
  if (isUpgraded) await grade();
  const { week1, stderr } = await grade(configure({ timeZone: 'America/New_York' }), ...flags);
  expect(week1).toEqual({ ida: '10', jon: '10' });
  expect(stderr).toMatch(/ida, week1, A\.1: was 9, now 10\./);
});

test("a correction replaces the grade that 1.12.0 gave to Moodle, but not the teacher's own", async () => {
  const { grade, configure, read } = openCourse('zoneless');
  await grade(configure({ timeZone: 'America/New_York' }), '--regrade');
  const worksheet = `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 1,ida,No submission,9.00,10.00,-,-
Participant 2,jon,No submission,9.00,10.00,-,-
`;
  await grade({ 'sheet.csv': worksheet }, '--students', 'sheet.csv', '--moodle', 'filled.csv');
  expect(csvParse(read('filled.csv')).map((row) => row.Grade)).toEqual(['10', '']);
});

describe('a course that 3.0.0 has graded', () => {
  test.each(['stay', 'are gone before the upgrade', 'are gone after it'])(
    'keeps its grades if its files %s',
    async (when) => {
      const { folder, stored, read, grade } = openCourse('recorded');
      if (when === 'are gone after it') await grade();
      if (when !== 'stay') rmSync(join(folder, 'submitted'), { recursive: true });
      for (const _ of ['first run', 'second run']) {
        const { stderr } = await grade();
        expect(csvParse(read('results/totals.csv'))).toEqual(
          expect.arrayContaining(csvParse(stored['results/totals.csv'] ?? '')),
        );
        expect(stderr).not.toContain('have changed');
        expect(stderr.includes('their files are gone: 6')).toBe(when !== 'stay');
      }
      // Bob's extension removes one of two late days. Cy's answer gets its mark, and is two days late.
      await grade({
        'overrides.csv': `${read('overrides.csv')}Bob Renn,quiz,,,1,,\nCy Dorn,quiz,#A.2,1,,,\n`,
      });
      expect(read('results/totals.csv')).toContain('bob@uni.example,4,2.25,6.25');
      expect(read('results/totals.csv')).toContain('cy@uni.example,0,4,4');
    },
  );
});

describe('a course that 3.1.0 has graded', () => {
  test("keeps its id, its grades and its answers' text without the files, and Moodle's extension without the worksheet", async () => {
    const { folder, stored, read, grade } = openCourse('remembered');
    rmSync(join(folder, 'submitted', 'Cy Dorn'), { recursive: true });
    rmSync(join(folder, 'week-2.csv'));
    await grade({}, '--regrade');
    const listRows = (text = '') => text.split('\n').sort();
    expect(listRows(read('results/totals.csv'))).toEqual(listRows(stored['results/totals.csv']));
    // Bob handed in two days after the class's deadline, and one day after his own.
    expect(read('results/grades.csv')).toContain('Bob Renn,links,B.1,4.5,5,right,,1,');

    const page = read('results/class.html');
    const { cells } = JSON.parse(stored['submitted/Cy Dorn/quiz/quiz.ipynb'] ?? '');
    expect(page).toContain(cells.at(-1).source.at(-1).trim());
    expect(page).toContain(JSON.parse(stored['overrides.marked.json'] ?? '').id);
  });

  test('asks only about a changed cell, and compares it with the confirmed text', async () => {
    const { folder, read } = openCourse('remembered');
    const path = 'source/links/links.ipynb';
    writeFiles(folder, { [path]: read(path).replace('four nodes', 'five nodes') });
    const { stderr } = await called(['course', 'confirm', '.'], folder);
    expect(stderr).toMatch(/four nodes.*five nodes/s);
    expect(stderr).not.toContain('majority');
  });

  test('keeps a 0 for a wrong answer that it took over from the first releases, but had not graded yet', async () => {
    setDateAfterStoredCourse();
    const { read, grade } = openCourse('takenOver');
    await grade();
    expect(read('results/grades.csv')).toContain('yuki,04-two-generals,4.1,0,2,kept');
  });
});
