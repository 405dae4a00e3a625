/* Days late that would rest on a guess leave the grade open, and one setting settles them for the class. */
import { join } from 'node:path';
import fc from 'fast-check';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { renderClassPage } from '../../../src/grading/feedback/class-page.js';
import { listUnknownLateness } from '../../../src/grading/gradebook/gradebook.js';
import { countDaysLate } from '../../../src/grading/settings/calendar.node.js';
import { parseTime } from '../../../src/grading/settings/parse-time.node.js';
import { requireCases } from '../../support/require-cases.js';
import { createCourse, grade, HEADER, moodle, paxos, regrade, solved, wrong } from './grade-class.js';
import type { Files } from './support.js';

const NEW_YORK = 'America/New_York';

/** `generals` has 5 points, and each late day costs half a point. */
const formatSettings = (more: object = {}): string =>
  JSON.stringify({ due: { generals: '2025-11-10 23:59' }, late: { lostPerDay: 0.1 }, ...more });
const configure = (more: object = {}): Files => ({
  'course.json': formatSettings({ timeZone: NEW_YORK, ...more }),
});
const handIn = (student: string, time: string, content = solved): Files => ({
  [`${student}/a.ipynb`]: content,
  [`${student}/timestamp.txt`]: time,
});
const OPEN = '-,-,#4.1 #4.2';

/** Returns the setting with which a remedy ends. */
const readSetting = (remedy = ''): object => JSON.parse(`{${/"\w+": [^:]+$/.exec(remedy)?.[0]}}`);

const setClock = (time: string): void => void vi.useFakeTimers({ now: new Date(time), toFake: ['Date'] });
afterEach(() => void vi.useRealTimers());

describe('work without a time', () => {
  const ADA = moodle('Ada', 11);

  test.each<[string, Files]>([
    ['a Moodle download without its worksheet', { [`${ADA}/a.ipynb`]: solved }],
    ['a Moodle upload with a timestamp of its own', handIn(ADA, '2025-11-01 10:00')],
    ['a folder', { 'Ada/a.ipynb': solved }],
  ])('is open after its deadline: %s', async (_, submitted) => {
    expect((await grade(submitted, configure())).totals).toEqual([`Ada,${OPEN}`]);
  });

  test('gains nothing from a timestamp in an upload that Canvas marks as late', async () => {
    const { totals, files } = await grade(handIn('ada_LATE_5176_90210_hw', '2025-11-11 00:01'), configure());
    expect(totals).toEqual([`ada,${OPEN}`]);
    expect(files.find(({ path }) => path.endsWith('.txt'))?.reason).toContain('no evidence');
  });

  test('is settled for the whole class by the one setting that the grader names', async () => {
    const submitted = {
      ...{ 'ada/a.ipynb': solved, 'bob/a.ipynb': solved, 'bob/b.ipynb': paxos },
      ...handIn('eve', '2025-11-11 10:00'),
    };
    const due = { generals: '2025-11-10 23:59', paxos: '2025-11-17' };
    const open = await grade(submitted, configure({ due, onTime: ['paxos'] }));
    expect(open.remedies).toEqual([expect.stringContaining('ada and bob for generals')]);
    expect(listUnknownLateness(open.grades)).toEqual([]);
    const overrides = { name: '', text: '', exists: false };
    const page = { course: '', run: '', overrides, overridesPath: undefined, linkStudent: () => undefined };
    expect(renderClassPage(open, page)).toContain('no submission time');

    const settled = await grade(submitted, {
      ...configure({ due, ...readSetting(open.remedies[0]) }),
      'overrides.csv': `${HEADER}ada,generals,,,,2\n`,
    });
    expect(settled.totals).toEqual(['ada,4,0,4', 'bob,5,2,7', 'eve,4.5,0,4.5']);
    expect(settled.remedies).toEqual([]);
  });

  test('is refused as on time under the name of an unknown notebook', async () => {
    await expect(grade({ 'ada/a.ipynb': solved }, configure({ onTime: ['general'] }))).rejects.toThrow(
      '"onTime" in course.json has general, but no notebook has that name.',
    );
  });

  test.each([
    ['before the deadline', '2025-11-10T20:00-05:00', {}],
    ['during the free days', '2025-11-11T20:00-05:00', { late: { freeDays: 1, lostPerDay: 0.1 } }],
    ['without a penalty', '2025-12-01T20:00-05:00', { late: {} }],
  ])('is final %s', async (_, now, settings) => {
    setClock(now);
    const { totals, warnings } = await grade({ 'ada/a.ipynb': solved }, configure(settings));
    expect({ totals, warnings }).toEqual({ totals: ['ada,5,5'], warnings: [] });
  });

  test('stays final if it was graded before the deadline, until it or a setting changes', async () => {
    const course = createCourse({ 'ada/a.ipynb': solved, 'bob/a.ipynb': wrong }, configure());
    setClock('2025-11-09T12:00Z');
    await regrade(course);
    setClock('2025-11-20T12:00Z');
    const later = await regrade(course, { [join('submitted', 'bob', 'a.ipynb')]: solved });
    expect(later.totals).toEqual(['ada,5,5,', `bob,${OPEN}`]);
    const corrected = await regrade(course, configure({ due: { generals: '2025-11-01' } }));
    expect(corrected.totals[0]).toBe(`ada,${OPEN}`);
    expect(corrected.changes[0]).toMatchObject({ student: 'ada', before: 2, after: 'open' });
  });
});

test("a timestamp in the future leaves its own grade open, and does not end the class's deadline", async () => {
  setClock('2025-11-05T12:00Z');
  const submitted = { ...handIn('ada', '2026-11-05 10:00'), ...handIn('bob', '2025-11-03 10:00', wrong) };
  const { totals, grades } = await grade(submitted, configure());
  expect(totals).toEqual([`ada,${OPEN}`, 'bob,-,-,']);
  expect(grades[0]?.lateUnknown).toContain('ada/timestamp.txt is in the future');
});

describe('a course without a time zone', () => {
  const CLASS = {
    ...handIn('ada', '2025-11-11 01:30 UTC'),
    ...handIn('bob', '2025-11-09 12:00 UTC'),
    ...handIn('eve', '2025-11-11 01:30'),
  };

  test('leaves open only the grades that depend on the zone, and names the setting', async () => {
    const open = await grade(CLASS, { 'course.json': formatSettings() });
    expect(open.totals).toEqual([`ada,${OPEN}`, 'bob,5,5,', 'eve,4.5,4.5,']);
    expect(open.warnings).toEqual([]);
    expect(readSetting(open.remedies[0])).toEqual({ timeZone: expect.any(String) });
    expect((await grade(CLASS, configure())).totals).toEqual(['ada,5,5', 'bob,5,5', 'eve,4.5,4.5']);
  });

  test('gives a final grade if every zone gives the same penalty', async () => {
    const settings = formatSettings({ late: { freeDays: 1, lostPerDay: 0.1 } });
    expect((await grade(CLASS, { 'course.json': settings })).totals[0]).toBe('ada,5,5');
  });

  test.each([
    ['a timestamp', '2025-11-10 23:59 -05:00', '', '2025-11-10 23:00'],
    ['an extension', '2025-11-01 23:59 -05:00', '2025-11-10 23:59', '2025-11-11 01:30 UTC'],
    ['a deadline that is extended by days', '2025-11-08 23:59', '2', '2025-11-11 01:30 UTC'],
  ])('does not read %s as UTC', async (_, generals, extension, time) => {
    const { totals } = await grade(handIn('ada', time), {
      'course.json': formatSettings({ due: { generals } }),
      'overrides.csv': `${HEADER}ada,generals,,,${extension}\n`,
    });
    expect(totals).toEqual([`ada,${OPEN}`]);
  });

  // In Kiritimati, at UTC+14, the deadline of 23:59 is at 09:59 UTC.
  test.each([
    ['09:59', 'ada,5,5'],
    ['10:00', `ada,${OPEN}`],
  ])('is certainly on time only until the deadline in the easternmost zone: %s UTC', async (time, total) => {
    const { totals } = await grade(handIn('ada', `2025-11-10 ${time} UTC`), {
      'course.json': formatSettings(),
    });
    expect(totals).toEqual([total]);
  });

  test('gives no 0 while the deadline may be ahead', async () => {
    const gradeAt = (now: string) => {
      setClock(now);
      return grade(handIn('ada', '2025-11-01 10:00', wrong), { 'course.json': formatSettings() });
    };
    expect((await gradeAt('2025-11-11T03:00Z')).totals).toEqual([`ada,${OPEN}`]);
    expect((await gradeAt('2025-11-11T12:00Z')).totals).toEqual(['ada,0,0']);
  });
});

describe('days are those of the calendar', () => {
  test.each([
    ['2025-10-31 23:59', '2025-11-03 23:30', 'ada,5,5'],
    ['2025-10-31 23:59', '2025-11-04 00:00', 'ada,4.5,4.5'],
    ['2025-03-07 23:59', '2025-03-11 00:30', 'ada,4.5,4.5'],
  ])('for an extension of three days from %s, with work from %s', async (due, time, total) => {
    const overrides = { 'overrides.csv': `${HEADER}ada,generals,,,3\n` };
    const zoned = await grade(handIn('ada', time), {
      ...configure({ due: { generals: due } }),
      ...overrides,
    });
    expect(zoned.totals).toEqual([total]);
    const settings = { 'course.json': formatSettings({ due: { generals: `${due} ${NEW_YORK}` } }) };
    const spelledOut = await grade(handIn('ada', `${time} ${NEW_YORK}`), { ...settings, ...overrides });
    expect(spelledOut.totals).toEqual([total]);
  });

  test('when a corrected timestamp is graded again', async () => {
    const course = createCourse(
      handIn('ada', '2025-11-03 00:30'),
      configure({ due: { generals: '2025-11-01' } }),
    );
    expect((await regrade(course)).totals).toEqual(['ada,4,4']);
    const corrected = await regrade(course, { 'submitted/ada/timestamp.txt': '2025-11-02 23:30' });
    expect(corrected.totals).toEqual(['ada,4.5,4.5']);
  });

  test('for generated times, as on a wall clock', () => {
    const meet = requireCases('a day that does not have 24 hours');
    const clock = fc.constantFrom('00:00', '00:30', '12:00', '23:30', '23:59');
    const day = fc.integer({ min: 1, max: 12 });
    const zone = fc.constantFrom(NEW_YORK, 'Australia/Sydney', 'Asia/Kolkata');
    const month = fc.constantFrom('03', '04', '10', '11');
    fc.assert(
      fc.property(
        zone,
        month,
        day,
        clock,
        day,
        clock,
        (timeZone, month, dueDay, dueClock, lastDay, lastClock) => {
          const parse = (text: string) =>
            parseTime(`2025-${month}-${text}`, 'It', { timeZone, warn: expect.fail });
          const [due, time] = [parse(`${dueDay} ${dueClock}`), parse(`${lastDay} ${lastClock}`)];
          const days = Math.max(0, lastDay - dueDay + Number(lastClock > dueClock));
          meet(
            'a day that does not have 24 hours',
            days > 0 && days !== Math.ceil((+time - +due) / 86_400_000),
          );
          expect(countDaysLate(due, time, timeZone)).toEqual({ least: days, most: days });
        },
      ),
      { numRuns: 400 },
    );
  });
});
