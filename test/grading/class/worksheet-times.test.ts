/* A late correction in Moodle costs only what it changes, because each file keeps the time with which it was first graded. */
// @module-tag long
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { type ClassOptions, gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { isFinal } from '../../../src/grading/gradebook/gradebook.js';
import { readPackedFile } from '../../support/releases.js';
import { createCourse, generals, HEADER, paxos, solved } from './grade-class.js';
import {
  type Assignment,
  downloadWorksheet,
  nameFolder,
  type Participant,
  PROFILE_ZONE,
} from './moodle-double.js';
import { grader } from './stand-in.js';
import { createFolder, type Files, notebook, writeFiles } from './support.js';

const morning = (day: number): string => `2021-02-${day}T09:30:20-03:00`;
const [ON_TIME, LATE, LATER] = [morning(10), morning(12), morning(15)];
const ANN = { id: 11, name: 'Ann Able' };

/** `generals` is due on 10 February, and has 4.1 (2 points) and 4.2 (3 points). Each day costs a tenth. */
const formatSettings = (more = {}): string =>
  JSON.stringify({
    timeZone: PROFILE_ZONE,
    due: { generals: '2021-02-10', paxos: '2021-02-17' },
    late: { lostPerDay: 0.1 },
    students: 'worksheet.csv',
    ...more,
  });

function setUp(student: Participant = ANN) {
  const folder = createCourse({}, { 'course.json': formatSettings() });
  const write = (files: Files): void => writeFiles(folder, files);
  const record = join(folder, 'overrides.marked.json');
  const formatWorksheet = (row: Partial<Participant>, more: Partial<Assignment> = {}): string =>
    downloadWorksheet({ maximum: 5, participants: [{ ...student, ...row }], ...more });
  const locate = (download: string, id = student.id): string =>
    `submitted/${download}/${nameFolder({ maximum: 5, participants: [] }, { ...student, id })}`;

  /** Without a time, the teacher forgets to download the worksheet again. */
  function download(name: string, content: string | Uint8Array, submitted?: string): void {
    write({ [`${locate(name)}/a.ipynb`]: content });
    if (submitted !== undefined) write({ 'worksheet.csv': formatWorksheet({ submitted }) });
  }

  async function grade(options: ClassOptions = {}) {
    const results = await gradeClass(join(folder, 'submitted'), { grader, ...options });
    await results.recordAnswers(expect.unreachable);
    const { grades, warnings } = results;
    return {
      points: grades.map((one) => (isFinal(one) ? one.points : 'open')),
      told: [...warnings, ...grades.flatMap(({ lateUnknown }) => lateUnknown ?? [])].join('\n'),
      warnings,
    };
  }

  const editRecord = (from: RegExp, to: string): void =>
    writeFileSync(record, readFileSync(record, 'utf8').replace(from, to));
  return { folder, write, locate, formatWorksheet, download, grade, editRecord };
}

/** Ann solves 4.1 on time, and is graded. */
async function gradeOnTime(student?: Participant) {
  const course = setUp(student);
  course.download('first', generals, ON_TIME);
  expect(await course.grade()).toMatchObject({ points: [2, 0], told: '' });
  return course;
}

describe('a correction that is two days late', () => {
  test.each([ANN, { ...ANN, group: { id: 7, name: 'Red' } }])(
    'costs nothing of what was on time, in every later run: %j',
    async (student) => {
      const { download, grade } = await gradeOnTime(student);
      download('second', solved, LATE);
      for (const { points, told } of [await grade(), await grade()]) {
        expect(points).toEqual([2, 2.4]);
        expect(told).toMatch(/first graded.*overrides\.marked\.json: first\/.*February 10, 2021[^/]*$/m);
        // The test double never calls an upload late, and only the correction's status is in the worksheet.
        expect(told).toMatch(/disagree on whether these are late.*: second\/[^,]*$/m);
      }
    },
  );

  test('that has overwritten the first download leaves unchanged answers on time, and is reported until that is put back', async () => {
    const { download, grade } = await gradeOnTime();
    download('first', solved, LATE);
    expect(await grade()).toMatchObject({
      points: [2, 2.4],
      told: expect.stringMatching(/back beside.*: Ann Able/),
    });
    expect((await grade({ regrade: true })).points).toEqual([2, 2.4]);
    download('restored', generals);
    const { points, told } = await grade();
    expect(points).toEqual([2, 2.4]);
    expect(told).not.toContain('back beside');
    download('first', `${solved}\n`, LATER);
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test('awaits the teacher in a run without the worksheet, unless its grade is final', async () => {
    const { write, download, grade } = await gradeOnTime();
    const gradeWithoutWorksheet = async () => {
      write({ 'course.json': formatSettings({ students: undefined }) });
      const result = await grade();
      write({ 'course.json': formatSettings() });
      return result;
    };
    const expected = { points: [2, 'open'], told: expect.stringContaining('this one lacks it') };
    download('second', solved, LATE);
    expect(await gradeWithoutWorksheet()).toMatchObject(expected);
    expect((await grade()).points).toEqual([2, 2.4]);
    expect((await gradeWithoutWorksheet()).points).toEqual([2, 2.4]);
  });

  test('keeps its own time after a further upload', async () => {
    const { download, grade } = await gradeOnTime();
    download('second', solved, LATE);
    await grade();
    download('third', `${solved}\n`, LATER);
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test('keeps its time if the next run uses the older worksheet of course.json', async () => {
    const { folder, write, formatWorksheet, download, grade } = await gradeOnTime();
    download('second', solved);
    write({ 'newer.csv': formatWorksheet({ submitted: LATE }) });
    await grade({ students: join(folder, 'newer.csv') });
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test('gets the later time if course.json lists both worksheets', async () => {
    const { write, formatWorksheet, download, grade } = await gradeOnTime();
    download('second', solved);
    write({
      'newer.csv': formatWorksheet({ submitted: LATE }),
      'course.json': formatSettings({ students: ['worksheet.csv', 'newer.csv'] }),
    });
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test('costs nothing of what was on time if the deadline is set only afterwards', async () => {
    const { write, download, grade } = setUp();
    write({ 'course.json': formatSettings({ due: {} }) });
    download('first', generals, ON_TIME);
    await grade();
    write({ 'course.json': formatSettings() });
    download('second', solved, LATE);
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test.each([
    ['an extension of one day', ',1,', [2, 2.7]],
    ['five days late', ',,5', [2, 1.5]],
    ['a waiver', ',,0', [2, 3]],
  ])('follows %s in the overrides', async (_, cells, expected) => {
    const { write, download, grade } = await gradeOnTime();
    download('second', solved, LATE);
    await grade();
    write({ 'overrides.csv': `${HEADER}Ann Able,generals,,${cells}\n` });
    expect((await grade()).points).toEqual(expected);
  });
});

describe('the days late that the teacher enters, if the first version was two days late,', () => {
  async function gradeLate() {
    const course = setUp();
    course.download('first', generals, LATE);
    await course.grade();
    const enter = async (days: number) => {
      course.write({ 'overrides.csv': `${HEADER}Ann Able,generals,,,,${days}\n` });
      return (await course.grade()).points;
    };
    return { ...course, enter };
  }

  test.each([
    ['is known to be later', LATER],
    ['has no time yet', undefined],
  ])('never add to its penalty if the correction %s', async (_, time) => {
    const { download, enter } = await gradeLate();
    download('second', solved, time);
    expect(await enter(7)).toEqual([1.6, 0.9]);
    expect(await enter(1)).toEqual([1.8, 2.7]);
    expect(await enter(0)).toEqual([2, 3]);
  });

  test('never add to its penalty if the correction came by email', async () => {
    const { write, enter } = await gradeLate();
    write({ 'submitted/Ann Able/a.ipynb': solved });
    expect(await enter(7)).toEqual([1.6, 0.9]);
  });

  test('apply only to the last of three versions', async () => {
    const { download, grade, enter } = await gradeLate();
    download('second', solved, LATER);
    await grade();
    download('third', `${solved}\n`, morning(16));
    expect(await enter(9)).toEqual([1.6, 1.5]);
  });

  test('apply to it if no version is later', async () => {
    const { download, enter } = await gradeLate();
    expect(await enter(7)).toEqual([0.6, 0]);
    download('second', generals, LATE);
    expect(await enter(7)).toEqual([0.6, 0]);
  });
});

describe('a new version never gets the time of another', () => {
  test.each([
    ['in a second download', 'second', {}, ON_TIME, [2, 'open']],
    ['in place of the first', 'first', {}, ON_TIME, [2, 'open']],
    ['with that time in another language', 'second', { language: 'de' }, ON_TIME, [2, 'open']],
    ['with a still older worksheet', 'second', {}, '2021-02-09T09:30:20-03:00', [2, 'open']],
  ] as const)('%s', async (_, name, more, submitted, expected) => {
    const { write, formatWorksheet, download, grade } = await gradeOnTime();
    download(name, solved);
    write({ 'worksheet.csv': formatWorksheet({ submitted }, more) });
    for (const { points, told } of [await grade(), await grade()]) {
      expect(points).toEqual(expected);
      expect(told).toMatch(/Download the worksheet again before you mark.*: Ann Able/);
    }
    download(name, solved, LATE);
    expect((await grade()).points[1]).toBe(2.4);
  });

  test('even if it has the same CRC', async () => {
    // Two strings with the same CRC-32 keep it between the same beginning and the same end, if their lengths are equal.
    const seen = new Map<number, string>();
    let pair: string[] = [];
    for (let i = 0; pair.length === 0; i++) {
      const text = ((i * 2_654_435_761) % 2 ** 47).toString(36).padStart(10, '0');
      const twin = seen.get(crc32(text));
      if (twin !== undefined) pair = [twin, text];
      seen.set(crc32(text), text);
    }
    const [first = '', second = ''] = pair.map((text) => notebook([`check.bothAttack(right); // ${text}`]));
    expect(crc32(second)).toBe(crc32(first));
    const { download, grade } = setUp();
    download('first', first, ON_TIME);
    await grade();
    download('first', second, LATE);
    expect((await grade()).points).toEqual([1.6, 0]);
  });
});

test('an unchanged late file in a second download of the class keeps its grade', async () => {
  const { download, grade } = setUp();
  download('first', solved, LATE);
  await grade();
  download('second', solved, LATE);
  const { points, told } = await grade();
  expect(points).toEqual([1.6, 2.4]);
  expect(told).not.toContain('first graded');
});

test("a group's late file stays open without a worksheet, although another week's has given it an earlier time", async () => {
  const { write, locate, formatWorksheet, download, grade } = setUp({
    ...ANN,
    group: { id: 7, name: 'Red' },
  });
  download('week 1', generals, ON_TIME);
  write({ [`${locate('week 2')}/b.ipynb`]: paxos });
  await grade({ notebooks: ['generals'] });
  write({ 'worksheet.csv': formatWorksheet({ id: 21, submitted: morning(19) }) });
  expect((await grade({ notebooks: ['paxos'] })).points).toEqual([1.6]);
  write({ 'course.json': formatSettings({ students: undefined }) });
  expect((await grade({ notebooks: ['paxos'], regrade: true })).points).toEqual(['open']);
});

test('a late notebook keeps its grade when only the photo beside it is replaced', async () => {
  const { write, locate, download, grade } = setUp();
  download('first', solved, LATE);
  write({ [`${locate('first')}/proof.jpg`]: 'blurred' });
  await grade();
  download('second', solved, LATER);
  write({ [`${locate('second')}/proof.jpg`]: 'sharp' });
  expect((await grade()).points).toEqual([1.6, 2.4]);
});

test('the same time in another language needs no notice', async () => {
  const { write, formatWorksheet, grade } = await gradeOnTime();
  write({ 'worksheet.csv': formatWorksheet({ submitted: ON_TIME }, { language: 'de' }) });
  expect(await grade()).toMatchObject({ points: [2, 0], told: '' });
});

test('a later upload that is not among the files is reported until it is downloaded', async () => {
  const { write, formatWorksheet, download, grade } = await gradeOnTime();
  write({ 'worksheet.csv': formatWorksheet({ submitted: LATE }) });
  expect(await grade()).toMatchObject({
    points: [2, 0],
    told: expect.stringMatching(/later upload.*: Ann Able/),
  });
  download('second', solved);
  const { points, told } = await grade();
  expect(points).toEqual([2, 2.4]);
  expect(told).not.toContain('later upload');
});

test('a time that cannot be read is not remembered', async () => {
  const { write, formatWorksheet, download, grade } = setUp();
  download('first', solved);
  write({ 'worksheet.csv': formatWorksheet({ submitted: LATE }).replace(/"Friday.*?"/, '12/02/2021 09:30') });
  expect((await grade()).points).toEqual(['open', 'open']);
  download('first', solved, LATE);
  const { points, told } = await grade();
  expect(points).toEqual([1.6, 2.4]);
  expect(told).not.toContain('first graded');
});

describe('a worksheet whose time is earlier than every remembered one', () => {
  const [BEFORE_MIDNIGHT, AFTER_MIDNIGHT] = ['2021-02-10T23:30:00-03:00', '2021-02-11T00:30:00-03:00'];

  /** Ann is on time, but the first worksheet is from a profile that is one hour ahead. */
  async function gradeInWrongZone(student?: Participant) {
    const course = setUp(student);
    course.download('first', solved, AFTER_MIDNIGHT);
    expect((await course.grade()).points).toEqual([1.8, 2.7]);
    course.download('first', solved, BEFORE_MIDNIGHT);
    return course;
  }

  test.each([ANN, { ...ANN, group: { id: 7, name: 'Red' } }])(
    'leaves the grade open in every run, until the time is replaced as the message says: %j',
    async (student) => {
      const { grade, editRecord } = await gradeInWrongZone(student);
      let advice = '';
      for (const { points, told } of [await grade(), await grade(), await grade()]) {
        expect(points).toEqual(['open', 'open']);
        expect(told).toMatch(/first graded with .*12:30 AM.*line 2 of .*worksheet\.csv.*11:30 PM.*time zone/);
        expect(told).not.toContain('as they should');
        advice = told;
      }
      const [, from = '', to = ''] =
        /replace "(.*?)" with "(.*?)".*overrides\.marked\.json/.exec(advice) ?? [];
      editRecord(new RegExp(from, 'g'), to);
      for (const result of [await grade(), await grade()])
        expect(result).toMatchObject({ points: [2, 3], told: '' });
    },
  );

  test('gives way to a new download that has the remembered time', async () => {
    const { download, grade } = await gradeInWrongZone();
    await grade();
    download('first', solved, AFTER_MIDNIGHT);
    expect((await grade()).points).toEqual([1.8, 2.7]);
  });

  test('gives way to the days late that the teacher enters', async () => {
    const { write, grade } = await gradeInWrongZone();
    write({ 'overrides.csv': `${HEADER}Ann Able,generals,,,,0\n` });
    expect(await grade()).toMatchObject({ points: [2, 3], told: '' });
  });

  test('leaves the grade open if course.json lists it beside the first', async () => {
    const { write, formatWorksheet, grade } = await gradeInWrongZone();
    write({
      'first.csv': formatWorksheet({ submitted: AFTER_MIDNIGHT }),
      'course.json': formatSettings({ students: ['first.csv', 'worksheet.csv'] }),
    });
    expect((await grade()).points).toEqual(['open', 'open']);
  });

  test.each([
    ['fewer days late, though not none', morning(11), ['open', 'open']],
    ['as many days late', '2021-02-12T08:30:20-03:00', [1.6, 2.4]],
  ])('matters only if it lessens the days late, and here gives %s', async (_, time, expected) => {
    const { download, grade } = setUp();
    download('first', solved, LATE);
    await grade();
    download('first', solved, time);
    expect((await grade()).points).toEqual(expected);
  });
});

test('a corrected time zone applies to a remembered time', async () => {
  const { write, download, grade } = await gradeOnTime();
  download('second', solved, LATE);
  // 09:30 is before this deadline in São Paulo, and after it in Los Angeles.
  const due = { generals: '2021-02-10 14:00 UTC' };
  write({ 'course.json': formatSettings({ due, timeZone: 'America/Los_Angeles' }) });
  expect((await grade()).points[0]).toBe(1.8);
});

describe('two downloads that are first graded together', () => {
  test('stay on time after a late third', async () => {
    const { download, grade } = setUp();
    download('first', notebook(['check.bothAttack(f);']));
    download('second', generals, ON_TIME);
    await grade();
    download('third', solved, LATE);
    expect((await grade()).points).toEqual([2, 2.4]);
  });

  test('await the teacher once their worksheet turns out to have been outdated', async () => {
    const { download, grade } = setUp();
    download('first', generals, ON_TIME);
    download('second', solved);
    await grade();
    download('second', solved, LATE);
    expect((await grade()).points).toEqual(['open', 'open']);
  });

  test("await the teacher if the last is late, until the first one's time is corrected", async () => {
    const { download, grade, editRecord } = setUp();
    download('first', generals);
    download('second', solved, LATE);
    await grade();
    const { points, told } = await grade();
    expect(points).toEqual(['open', 'open']);
    expect(told).toMatch(/"worksheetTimes" in .*overrides\.marked\.json/);

    const firstTime = /(?<="file":"first[^"]*","time":")[^"]*/;
    editRecord(firstTime, 'soon');
    expect((await grade()).told).toMatch(/The time of first\/.* in .*overrides\.marked\.json/);
    editRecord(firstTime, '2021-02-10 09:30');
    expect((await grade()).points).toEqual([2, 2.4]);
  });
});

test('a record that an edit has damaged is refused', async () => {
  const { grade, editRecord } = await gradeOnTime();
  editRecord(/"time":/, '"tiem":');
  await expect(grade()).rejects.toThrow('If you have edited it');
  editRecord(/"tiem":/, '"time:');
  await expect(grade()).rejects.toThrow('line 2 is not JSON');
});

describe('a class that hands in whole folders', () => {
  const untouched = notebook(['check.isQuorum(f); // not started']);

  /** Moodle calls neither upload late. */
  function uploadWeeks(secondTime: string) {
    const course = setUp();
    const { write, locate, formatWorksheet } = course;
    write({
      'course.json': formatSettings({ students: ['worksheet.csv', 'week-2.csv'] }),
      'worksheet.csv': formatWorksheet({ submitted: ON_TIME }),
      'week-2.csv': formatWorksheet({ id: 21, submitted: secondTime }),
      [`${locate('week 1')}/a.ipynb`]: generals,
      [`${locate('week 1')}/b.ipynb`]: untouched,
      [`${locate('week 2', 21)}/a.ipynb`]: solved,
      [`${locate('week 2', 21)}/b.ipynb`]: paxos,
    });
    return course;
  }

  test('causes one notice, with the number of students who have several versions', async () => {
    const { write, grade } = uploadWeeks(LATER);
    write({ 'submitted/Bo Baker/1.ipynb': generals, 'submitted/Bo Baker/2.ipynb': solved });
    const { warnings } = await grade();
    expect(warnings.filter((one) => /versions|disagree/.test(one))).toEqual([
      expect.stringMatching(/^2 students handed in several versions of a notebook \(at most 2,/),
    ]);
  });

  test("is still told of a disagreement about this week's deadline", async () => {
    const { told } = await uploadWeeks(morning(18)).grade();
    expect(told).toMatch(/disagree on whether these are late.*: week 2\/[^,]*b\.ipynb\.$/m);
  });

  test("keeps each week's times apart if an earlier download is removed", async () => {
    const { folder, grade } = uploadWeeks(LATER);
    expect((await grade()).points).toEqual([2, 1.5, 2]);
    rmSync(join(folder, 'submitted/week 1'), { recursive: true });
    expect((await grade()).points).toEqual([2, 1.5, 2]);
  });
});

test('a course marked with 1.9.0 keeps its times, its chosen versions and the code that its marks cover', async () => {
  const stored = readPackedFile<string>('766dd7e3', 'late-corrections.json.gz');
  const grade = (files: Files) => gradeClass(join(createFolder(files), 'submitted'), { grader });
  const listPoints = ({ grades }: Awaited<ReturnType<typeof grade>>) =>
    grades.map((one) => (isFinal(one) ? one.points : 'open'));
  const results = await grade(stored);
  // Only Ada's 4 points are for a version that is two days late.
  expect(listPoints(results)).toEqual([1, 3.2, 2, 3]);
  const unchosen = results.warnings.filter((one) => one.includes('Choose the version'));
  expect(unchosen).toEqual([expect.stringContaining('Bob to W.2')]);

  // With a deadline, an edited file would also be open for lack of a time.
  const edited = Object.entries(stored).map(([path, text]) => [path, text.replace('push(one)', 'push(0)')]);
  const settings = { 'course.json': JSON.stringify({ students: 'worksheet.csv' }) };
  expect(listPoints(await grade({ ...stored, ...settings }))).toEqual([1, 4, 2, 3]);
  expect(listPoints(await grade({ ...Object.fromEntries(edited), ...settings }))).toEqual([
    'open',
    4,
    'open',
    3,
  ]);
});
