/* A time vouches only for the versions that were first graded with it. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { ClassOptions } from '../../../src/grading/class/grade-class.node.js';
import { stampRelease } from '../../../src/updates/release-stamp.js';
import { createCourse, generals, HEADER, paxos, regrade, solved } from './grade-class.js';
import { type Files, notebook } from './support.js';

afterEach(() => void vi.useRealTimers());

const SETTINGS = {
  timeZone: 'UTC',
  due: { generals: '2021-02-01', paxos: '2021-02-15' },
  late: { lostPerDay: 0.1 },
};
const configure = (more: object = {}): Files => ({ 'course.json': JSON.stringify({ ...SETTINGS, ...more }) });
const ON_TIME = configure({ onTime: ['generals'] });
const enterDays = (days: number): Files => ({ 'overrides.csv': `${HEADER}ada,generals,,,,${days}\n` });

/** Returns a function that adds files to a course, grades it, and lists each student's total of `generals`, or of another notebook. */
function setUp(settings = configure()) {
  const course = createCourse({}, settings);
  return async (files: Files = {}, options: ClassOptions = {}, column = 1) => {
    const placed = Object.entries(files).map(([path, content]) => [
      path.includes('/') ? `submitted/${path}` : path,
      content,
    ]);
    const { totals } = await regrade(course, Object.fromEntries(placed), options);
    return totals.map((row) => row.split(',')[column]).join(' ');
  };
}

/** Ada first solves 4.1 (2 points), and later 4.2 (3 points) too. */
describe.each([
  ['beside the first', 'ada/corrected.ipynb'],
  ['in place of the first', 'ada/a.ipynb'],
])('a correction %s', (_, path) => {
  const STAMPED = { 'ada/a.ipynb': generals, 'ada/timestamp.txt': '2021-02-01 10:00' };

  test('is open until the timestamp has its time, which costs the earlier answers nothing', async () => {
    const grade = setUp();
    expect(await grade(STAMPED)).toBe('2');
    expect([await grade({ [path]: solved }), await grade()]).toEqual(['-', '-']);
    expect(await grade({ 'ada/timestamp.txt': '2021-02-04 10:00' })).toBe('4.1');
    expect(await grade({ 'ada/timestamp.txt': '2021-02-03 10:00' })).toBe('4.4');
  });

  test('gets the new time that comes with it', async () => {
    const grade = setUp();
    await grade(STAMPED);
    expect(await grade({ [path]: solved, 'ada/timestamp.txt': '2021-02-04 10:00' })).toBe('4.1');
  });

  test.each<[string, Files]>([
    ['a timestamp', STAMPED],
    ['onTime', { 'ada/a.ipynb': generals, ...ON_TIME }],
    ['the days late that were entered', { 'ada/a.ipynb': generals, ...enterDays(0) }],
  ])('is not covered by %s, and takes the days late that are entered for it', async (_, first) => {
    const grade = setUp();
    expect(await grade(first)).toBe('2');
    expect(await grade({ [path]: solved })).toBe('-');
    expect(await grade(enterDays(3))).toBe('4.1');
  });
});

test("the days late do not cover a correction after a spreadsheet has respelled their notebook's number", async () => {
  const grade = setUp({
    ...configure({ due: { '06': '2021-02-01' } }),
    'source/paxos/paxos.ipynb': notebook([]),
    'source/06-paxos/06-paxos.ipynb': notebook(['check.isQuorum(f);']),
  });
  const waive = (name: string): Files => ({ 'overrides.csv': `${HEADER}ada,${name},,,,0\n` });
  expect(await grade({ 'ada/a.ipynb': notebook(['check.isQuorum(f);']), ...waive('06') })).toBe('0');
  expect(await grade({ 'ada/b.ipynb': paxos, ...waive('6') })).toBe('-');
});

describe('a timestamp does not cover a correction', () => {
  const TIME = '2021-02-01 10:00';

  test('if the deadline is set only after the first grading', async () => {
    const grade = setUp({});
    expect(await grade({ 'ada/a.ipynb': generals, 'ada/timestamp.txt': TIME })).toBe('2');
    expect(await grade({ 'ada/b.ipynb': solved, ...configure() })).toBe('-');
  });

  test('in a copy of its folder', async () => {
    const grade = setUp();
    await grade({ 'ada/first/a.ipynb': generals, 'ada/first/timestamp.txt': TIME });
    expect(await grade({ 'ada/again/a.ipynb': solved, 'ada/again/timestamp.txt': TIME })).toBe('-');
    expect(await grade({ 'ada/again/timestamp.txt': '2021-02-04 10:00' })).toBe('4.1');
  });

  test("after the student's folder is renamed, which also keeps the earlier time", async () => {
    const course = createCourse(
      { 'ada/a.ipynb': generals, 'ada/timestamp.txt': TIME },
      { ...configure({ students: 'class.csv' }), 'class.csv': 'Name,Login\nAda Lovelace,ada\n' },
    );
    const rename = (from: string, to: string): void =>
      renameSync(join(course, 'submitted', from), join(course, 'submitted', to));
    const grade = async (files?: Files) => (await regrade(course, files)).totals[0]?.split(',')[1];
    await grade();
    rename('ada', 'Ada Lovelace');
    expect(await grade({ 'submitted/Ada Lovelace/b.ipynb': solved })).toBe('-');
    expect(await grade({ 'submitted/Ada Lovelace/timestamp.txt': '2021-02-04 10:00' })).toBe('4.1');
    rename('Ada Lovelace', 'ada');
    expect(await grade()).toBe('4.1');
  });
});

test('a timestamp does not cover a notebook that is added later, and its new time leaves the first on time', async () => {
  const grade = setUp();
  await grade(
    { 'ada/a.ipynb': solved, 'ada/timestamp.txt': '2021-02-01 10:00' },
    { notebooks: ['generals'] },
  );
  expect(await grade({ 'ada/b.ipynb': paxos }, { notebooks: ['paxos'] })).toBe('-');
  expect(await grade({ 'ada/timestamp.txt': '2021-02-16 10:00' }, { notebooks: ['paxos'] })).toBe('1.8');
  expect(await grade()).toBe('5');
});

test("a classmate's copy of a file does not share its time", async () => {
  const grade = setUp(ON_TIME);
  await grade({ 'ada/a.ipynb': solved });
  expect(await grade({ 'bob/a.ipynb': solved })).toBe('5 -');
});

test('onTime covers what is there when it is set, or set again', async () => {
  const grade = setUp();
  await grade({ 'ada/a.ipynb': generals });
  expect(await grade({ 'ada/b.ipynb': solved, ...ON_TIME })).toBe('5');
  expect(await grade({ 'bob/a.ipynb': solved })).toBe('5 -');
  await grade(configure());
  expect(await grade(ON_TIME)).toBe('5 5');
});

describe('after a run before the deadline', () => {
  async function gradeEarly(settings: Files, files: Files) {
    vi.useFakeTimers({ toFake: ['Date'], now: new Date('2021-01-30T12:00Z') });
    const grade = setUp(settings);
    await grade(files);
    vi.setSystemTime(new Date('2021-02-20T12:00Z'));
    return grade;
  }

  test('its work is on time without any setting, also if it is marked later', async () => {
    const grade = await gradeEarly(configure(), {
      'ada/a.ipynb': notebook(['check.bothAttack(f); // by hand']),
    });
    expect(await grade({ 'overrides.csv': `${HEADER}ada,generals,bothAttack,1\n` })).toBe('1');
  });

  test('onTime covers the rest of the class, but no correction', async () => {
    const grade = await gradeEarly(ON_TIME, { 'ada/a.ipynb': generals });
    expect(await grade({ 'ada/b.ipynb': solved, 'bob/a.ipynb': solved })).toBe('- 5');
    expect(await grade({ 'cyd/a.ipynb': solved })).toBe('- 5 -');
  });
});

describe("Canvas's downloads of whole folders", () => {
  const cells = [{ cell_type: 'code', id: 'quorum', source: 'check.isQuorum(f); // not started' }];
  const untouched = JSON.stringify({ ...stampRelease({ cells }), nbformat: 4 });
  const upload = (week: number, student: string, first: string | undefined, second: string): Files => {
    const prefix = `week-${week}/${student}_${5100 + student.charCodeAt(0)}_900${week}`;
    return { ...(first && { [`${prefix}1_a.ipynb`]: first }), [`${prefix}2_b.ipynb`]: second };
  };
  const FIRST = { ...upload(1, 'ada', generals, untouched), ...upload(1, 'bob', solved, untouched) };
  // Ada has corrected her notebook, and Cyd hands it in for the first time.
  const THIRD = {
    ...upload(3, 'ada', solved, paxos),
    ...upload(3, 'bob', `${solved}\n`, paxos),
    ...upload(3, 'cyd', solved, paxos),
  };

  test.each<[string, ClassOptions | undefined]>([
    ['for its notebook', { notebooks: ['generals'] }],
    ['as a whole', {}],
    ['only together with the next', undefined],
  ])("leave open what is new in a later week's, if the first is graded %s", async (_, options) => {
    const grade = setUp();
    if (options) await grade(FIRST, options);
    expect(await grade({ ...FIRST, ...THIRD }, { notebooks: ['paxos'] })).toBe('2 2 2');
    expect(await grade()).toBe('- 5 -');
  });

  test('leave a correction open that comes in a download of its own', async () => {
    const grade = setUp();
    await grade(FIRST);
    expect(
      await grade({ 'again/ada_5197_90041_a.ipynb': solved, 'again/bob_5198_90042_a.ipynb': solved }),
    ).toBe('- 5');
  });

  test.each<[string, Files]>([
    ['Canvas marked late', { 'week-1/ada_LATE_5197_90011_a.ipynb': solved }],
    ['came late by email', { 'ada/a.ipynb': solved, 'ada/timestamp.txt': '2021-02-04 10:00' }],
  ])('do not make a version on time that %s', async (_, late) => {
    const grade = setUp({
      ...configure({ students: 'class.csv' }),
      'class.csv':
        'Student,ID,SIS User ID,SIS Login ID,Section\nada,5197,,ada,A\nbob,5198,,bob,A\ncyd,5199,,cyd,A\n',
    });
    const others = (week: number, second: string): Files => ({
      ...upload(week, 'bob', solved, second),
      ...upload(week, 'cyd', solved, second),
    });
    await grade({ ...late, ...others(1, untouched) });
    expect(await grade({ ...upload(3, 'ada', solved, paxos), ...others(3, paxos) })).toMatch(
      /^(-|3\.5) 5 5$/,
    );
    expect(await grade(enterDays(3))).toBe('3.5 5 5');
  });

  test('cost the class nothing if one student works ahead', async () => {
    const grade = setUp();
    expect(await grade({ ...FIRST, ...upload(1, 'bob', solved, paxos) })).toBe('2 5');
    expect(await grade(THIRD, {}, 2)).toBe('2 2 2');
    expect(await grade()).toBe('- 5 -');
  });

  test('are on time if they are from two sections', async () => {
    const other = { ...upload(2, 'cyd', generals, paxos), ...upload(2, 'dee', solved, untouched) };
    expect(await setUp()({ ...FIRST, ...other })).toBe('2 5 2 5');
  });
});
