// @module-tag long

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvFormat, csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { findDeviation } from '../../../dist/assignments/problems/check-answers.js';
import { compileSource } from '../../../dist/assignments/problems/generate.js';
import { loadRoles } from '../../../dist/assignments/problems/problem.js';
import { createKey, createSheet } from '../../../dist/grading/individual/exam/exam-pages.js';
import { confirmAll } from '../../grading/release/edited-course.js';
import { readPackedFile } from '../../support/releases.js';
import { shareGrader } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

shareGrader();

const listSources = (text = '') => JSON.parse(text).cells.map(({ source }: { source: string[] }) => source);

test.each(['448cc3d1', '5e66c656', '303dc9c1', '89d26a80'])(
  'a course that commit %s stored, with its overrides and cache, is regraded with the same points',
  async (release) => {
    const course = folderWith(readPackedFile(release, 'course.json.gz'));
    const read = (name: string): string => readFileSync(join(course, 'results', name), 'utf8');
    // The wording of feedback may change, and earlier releases named a student after an upload.
    const readResults = () => ({
      grades: csvParse(read('grades.csv')).map(({ mistake: _, student: __, ...row }) =>
        row.points === '0' ? { ...row, 'days late': '' } : row,
      ),
      totals: csvParse(read('totals.csv')).map(({ student: _, ...row }) => row),
    });
    const before = readResults();
    // The first releases recorded their final grades only here.
    const points = csvFormat(csvParse(read('grades.csv')), ['student', 'notebook', 'assignment', 'points']);
    writeFileSync(join(course, 'results', 'grades.csv'), points);
    writeFileSync(join(course, 'results', 'totals.csv'), '');
    expect((await called(['grade', course, '--workers', '1'])).code).toBe(0);
    expect(readResults()).toEqual(before);
  },
);

test('a course that commit 8b46bd2c stored keeps its confirmations, its downloaded marks and the times of its versions', async () => {
  const files = readPackedFile<string>('8b46bd2c', 'downloaded-marks.json.gz');
  const merged = Object.keys(files).find((path) => /^overrides\.merged.*marks$/.test(path)) as string;
  const course = folderWith({
    ...files,
    // The teacher has cleared Ada's mark, and its download arrives a second time.
    'overrides.csv': files['overrides.csv']?.replace('#W.2,3,', '#W.2,,') as string,
    'again.marks': files[merged] as string,
  });
  expect((await called(['grade', course, '--workers', '1'])).code).toBe(0);
  expect([...csvParse(readFileSync(join(course, 'results/totals.csv'), 'utf8'))]).toMatchObject([
    { student: 'ada', 'awaiting the teacher': '#W.2' },
    { student: 'bob', total: '6' },
    { student: 'cyd', 'awaiting the teacher': '#4.1' },
  ]);

  const listUnconfirmed = async () => (await called(['course', 'confirm', course])).stderr;
  expect(await listUnconfirmed()).not.toContain('The file');
  rmSync(join(course, 'confirmed.json'));
  expect(await listUnconfirmed()).toContain('The file');
});

test('the individual copies that commit 89d26a80 stored are the same when `course release` writes them again', async () => {
  const files = readPackedFile<string>('89d26a80', 'course.json.gz');
  const course = folderWith(files);
  rmSync(join(course, 'individual'), { recursive: true });
  await confirmAll(course);
  expect((await called(['course', 'release', course, '--to', folderWith({})])).code).toBe(0);
  for (const path of ['individual/Ada/hw.ipynb', 'individual/Bob/hw.ipynb'])
    expect(listSources(readFileSync(join(course, path), 'utf8'))).toEqual(listSources(files[path]));
});

test('homework and exams that an earlier release (303dc9c1) issued stay the same when they are issued again, also for a new student', async () => {
  const files = readPackedFile<string>('303dc9c1', 'course.json.gz');
  const [course, out] = [folderWith(files), folderWith({})];
  expect((await called(['course', 'release', course, '--to', join(out, 'copies')])).code).toBe(0);
  writeFileSync(join(course, 'roster.csv'), `${files['roster.csv']}Eve,eve@example.org\n`);
  const exam = [
    'course',
    'exam',
    course,
    '--family',
    'commit',
    '--name',
    'final',
    '--to',
    join(out, 'print'),
  ];
  expect((await called(exam)).code).toBe(0);

  const issued = Object.keys(files).filter((path) => path.startsWith('issued/'));
  expect(issued).toEqual(expect.arrayContaining(['issued/hw1/Ada.json', 'issued/exams/final/Ada.json']));
  for (const path of issued) expect(readFileSync(join(course, path), 'utf8'), path).toBe(files[path]);
  const { homework = {}, exam: pages = {} } = readPackedFile<object>('303dc9c1', 'problems.json.gz');
  expect([homework, pages].map((some) => Object.keys(some).length)).toEqual([3, 3]);
  for (const [path, sources] of Object.entries(homework)) {
    const { cells } = JSON.parse(readFileSync(join(course, 'individual', path), 'utf8'));
    expect(cells.map(({ source }: { source: string[] }) => source.join(''))).toEqual(sources);
  }
  for (const [name, { sheet, key }] of Object.entries(pages)) {
    const { solved, design } = JSON.parse(
      readFileSync(join(course, 'issued/exams/final', `${name}.json`), 'utf8'),
    );
    expect(design).toBeUndefined();
    expect(createSheet(name, solved.problem, true).listing).toEqual(sheet.listing);
    // Eve's sheet is new, and has today's wording of the features.
    if (name === 'Eve') continue;
    expect(createSheet(name, solved.problem, true)).toEqual(sheet);
    expect(await createKey(name, solved, true)).toMatchObject(key);
  }
});

test('an exam that an earlier release (66877d8b) issued stays the same, and a new student gets a sheet of its design', async () => {
  const { course: files = {}, pages = {} } = readPackedFile<Record<string, never>>(
    '66877d8b',
    'exam.json.gz',
  );
  const course = folderWith({ ...files, 'roster.csv': `${files['roster.csv']}Eve,eve@example.org\n` });
  const exam = ['course', 'exam', course, '--family', 'commit', '--name', 'final', '--to', folderWith({})];
  expect((await called(exam)).code).toBe(0);

  const read = (path: string): string => readFileSync(join(course, path), 'utf8');
  for (const path of Object.keys(files).filter((one) => one.startsWith('issued/')))
    expect(read(path), path).toBe(files[path]);
  const { design } = JSON.parse(read('issued/exams/final/Ada.json'));
  expect(design).toBeDefined();
  expect(Object.keys(pages)).toEqual(['Ada', 'Bob', 'Eve']);
  for (const [name, { sheet, key }] of Object.entries(pages)) {
    const copy = JSON.parse(read(`issued/exams/final/${name}.json`));
    expect(copy.design).toEqual(design);
    expect(createSheet(name, copy.solved.problem)).toEqual(sheet);
    expect(await createKey(name, copy.solved)).toMatchObject(key);
  }
});

test('homework that an earlier release (64177268) issued stays the same, and still tests a repair with its extra nodes', async () => {
  const { course: files = {}, copies = {} } = readPackedFile<Record<string, string>>(
    '64177268',
    'homework.json.gz',
  );
  const [course, out] = [folderWith(files), folderWith({})];
  expect((await called(['course', 'release', course, '--to', out])).code).toBe(0);
  const issued = readFileSync(join(course, 'issued/hw/Ada.json'), 'utf8');
  expect(issued).toBe(files['issued/hw/Ada.json']);
  expect(listSources(readFileSync(join(course, 'individual/Ada/hw.ipynb'), 'utf8'))).toEqual(
    listSources(copies['Ada/hw.ipynb']),
  );

  const { problem, key } = JSON.parse(issued).solved;
  const check = async (source: string) =>
    findDeviation(problem, loadRoles({ ...problem, program: await compileSource(source) }));
  expect(await check(key.repair)).toBeUndefined();
  const adoptsLastReport = key.repair.replace(' && accepted.round > highestRound', '');
  expect((await check(adoptsLastReport))?.message).toMatch(
    /leader 3.*must carry '?south.*yours carries '?north/,
  );
});
