/* What is uncertain in Moodle's files is not guessed, and what the grader exports arrives where it should. */
// @module-tag long
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { packMoodleFeedback } from '../../../src/grading/feedback/feedback-archives.node.js';
import { fillWorksheet } from '../../../src/grading/feedback/fill-worksheet.node.js';
import { type Gradebook, sumFinal } from '../../../src/grading/gradebook/gradebook.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { createCourse, generals, grade, HEADER, moodle, paxos, regrade } from './grade-class.js';
import {
  type Assignment,
  downloadWorksheet,
  LANGUAGES,
  type Language,
  nameFolder,
  type Participant,
  PROFILE_ZONE,
  uploadFeedback,
  uploadWorksheet,
} from './moodle-double.js';
import { createFolder, type Files, notebook } from './support.js';

const morning = (day: number): string => `2021-02-${day}T09:30:20-03:00`;
const night = (day: number): string => `2021-02-${day}T23:59:00-03:00`;
const EVERY_LANGUAGE = Object.keys(LANGUAGES) as Language[];

/** `generals` has 10 points, and each day after 10 February costs one. */
const createSettings = (more = {}): Files => ({
  'source/generals/generals.ipynb': notebook(['check.bothAttack(f);']),
  'course.json': JSON.stringify({
    timeZone: PROFILE_ZONE,
    due: { generals: '2021-02-10' },
    late: { lostPerDay: 0.1 },
    points: { bothAttack: 10, isQuorum: 2 },
    ...more,
  }),
});

const NAMES = ['Ann Able', 'Bo Baker', 'Cy Cole', 'Di Dunn', 'Ed Eng', 'Flo Fry'];
const ABSENT = { submitted: undefined };
const LATE = { submitted: morning(14) };

/** By default, the participants have ids from 11 and are on time. */
const createAssignment = (
  participants: readonly Partial<Participant>[],
  more: Partial<Assignment> = {},
): Assignment => ({
  maximum: 10,
  due: night(10),
  participants: participants.map((one, i) => ({
    id: 11 + i,
    name: NAMES[i] as string,
    submitted: morning(10),
    ...one,
  })),
  ...more,
});

const download = (assignment: Assignment, content = generals, folder = 'week 1'): Files =>
  Object.fromEntries(
    assignment.participants
      .filter(({ submitted }) => submitted)
      .map((one) => [`${folder}/${nameFolder(assignment, one)}/a.ipynb`, content]),
  );

const gradeAssignment = (assignment: Assignment, others: Files = {}) =>
  grade(download(assignment), {
    ...createSettings(),
    'roster.csv': downloadWorksheet(assignment),
    ...others,
  });

/** Returns what each participant has in Moodle after both uploads, and all that the teacher was told. */
function upload(assignment: Assignment, gradebook: Gradebook) {
  const told = [...gradebook.warnings, ...gradebook.grades.flatMap(({ lateUnknown }) => lateUnknown ?? [])];
  const warn = (warning: string): void => void told.push(warning);
  const grades = uploadWorksheet(assignment, fillWorksheet(gradebook, warn).text);
  const pages = uploadFeedback(assignment, packMoodleFeedback(gradebook, warn));
  const titles = pages.map((page) => [...page.matchAll(/<h1>(.*?)<\/h1>/g)].map(([, title]) => title).join());
  return { grades, pages, titles, told: told.join('\n') };
}

const roundTrip = async (assignment: Assignment, others?: Files) =>
  upload(assignment, await gradeAssignment(assignment, others));

/** Gives Ann and Bo 1 point in a first run, so that this grade in Moodle is the grader's own. */
async function correct(assignment: Assignment, others: Files = {}) {
  const course = createCourse(download(assignment), {
    'roster.csv': downloadWorksheet(assignment),
    ...others,
  });
  const overrides = `${HEADER}${assignment.participants
    .slice(0, 2)
    .map(({ name }) => `${name},,bothAttack,1\n`)
    .join('')}`;
  const options = { students: join(course, 'roster.csv') };
  const first = await regrade(
    course,
    { ...createSettings({ late: {} }), 'overrides.csv': overrides },
    options,
  );
  const exported = first.grades.filter(({ points }) => points === 1);
  await first.recordAnswers(expect.fail, exported);
  // The correction is exported only by the run after it.
  await regrade(course, { ...createSettings(), 'overrides.csv': HEADER, ...others }, options);
  return upload(assignment, await regrade(course, {}, options));
}

const listTotals = ({ students, grades }: Gradebook): Record<string, number | null> =>
  Object.fromEntries(
    students.map(({ name }) => [name, sumFinal(grades.filter(({ student }) => student === name))]),
  );

describe('a group assignment', () => {
  const red = { group: { id: 7, name: 'Red' } };
  // These groups have the ids of Ann and Bo.
  const blue = { group: { id: 11, name: 'Blue' } };
  const green = { group: { id: 12, name: 'Green' }, ...ABSENT };
  const teams = createAssignment([red, red, blue, blue, green]);

  test("shows each group its own page, although groups have other students' ids", async () => {
    expect((await roundTrip(teams)).titles).toEqual(['Red', 'Red', 'Blue', 'Blue', '']);
  });

  test('does not show the group a comment that is for one member', async () => {
    const { titles, told } = await roundTrip(teams, {
      'overrides.csv': `${HEADER}Bo Baker,generals,,,,,Get well\n`,
    });
    expect(titles).toEqual(['', '', 'Blue', 'Blue', '']);
    expect(told).toMatch(/no page .*: Ann Able; Bo Baker\./);
  });

  test("never shares an archive with an individual assignment's pages", async () => {
    const submitted = { ...download(teams), [`week 2/${moodle('Ann Able', 12)}/a.ipynb`]: paxos };
    const gradeWith = (roster: string) => grade(submitted, { ...createSettings(), 'roster.csv': roster });
    const unclear = await gradeWith('Name,Group\nAnn Able,Red\nBo Baker,Red\nCy Cole,Blue\n');
    expect(() => packMoodleFeedback(unclear, () => {})).toThrow('Choose one assignment with --notebook');
    expect(upload(teams, await gradeWith(downloadWorksheet(teams))).titles).toEqual([
      'Red',
      'Red',
      'Blue',
      'Blue',
      '',
    ]);
  });

  test.each([
    [
      'an older Moodle wrote a copy for each',
      'Red',
      [moodle('Red-Ann Able', 11), moodle('Red-Bo Baker', 12)],
    ],
    ['one of them handed in for both', moodle('Ann Able', 11), [moodle('Ann Able', 11)]],
  ])("uses the members' ids if %s", async (_, name, folders) => {
    const member = { group: { id: 7, name } };
    const gradebook = await grade(
      Object.fromEntries(folders.map((folder) => [`${folder}/a.ipynb`, generals])),
      {
        ...createSettings(),
        'roster.csv': downloadWorksheet(createAssignment([member, member])),
      },
    );
    expect(upload(createAssignment([{}, {}]), gradebook)).toMatchObject({
      grades: [10, 10],
      titles: ['Ann Able', 'Bo Baker'],
    });
  });

  test.each(['Prepare & Accept', 'Prepare amp; Accept'])(
    'with an ampersand in a name takes a mark for %s',
    async (name) => {
      const member = { group: { id: 7, name: 'Prepare & Accept' } };
      const { grades } = await roundTrip(createAssignment([member, member]), {
        'overrides.csv': `${HEADER}${name},,bothAttack,7\n`,
      });
      expect(grades).toEqual([7, 7]);
    },
  );

  test('leaves the grades open if two names are the same in the download', async () => {
    const { grades, titles, told } = await roundTrip(
      createAssignment([{ group: { id: 7, name: 'A/B' } }, { group: { id: 8, name: 'AB' }, ...ABSENT }]),
    );
    expect({ grades, titles }).toEqual({ grades: [undefined, undefined], titles: ['', ''] });
    expect(told).toContain('members are unknown');
  });

  test("does not give a renamed group's work to the anonymous participant with its id", async () => {
    const worksheet = downloadWorksheet({ ...teams, identity: 'blind' }).replaceAll('Blue', 'Navy');
    const { students } = await gradeAssignment(teams, { 'roster.csv': worksheet });
    expect(students.find(({ name }) => name === 'Participant 11')?.uploads.map(({ group }) => group)).toEqual(
      ['Red'],
    );
  });
});

describe.each(EVERY_LANGUAGE)('a worksheet in the language %s', (language) => {
  test('gives overrides and extensions to those who have them', async () => {
    const participants = [{ ...LATE, override: night(13) }, { ...LATE, extension: night(12) }, LATE];
    expect((await roundTrip(createAssignment(participants, { language }))).grades).toEqual([9, 8, 6]);
  });

  test('corrects an earlier grade, and names the students whose grade is locked', async () => {
    const earlier = { grade: 1, graded: morning(20) };
    const { grades, told } = await correct(
      createAssignment([earlier, { ...earlier, isLocked: true }, { isLocked: true }], { language }),
    );
    expect(grades).toEqual([10, 1, undefined]);
    expect(told).toMatch(/changes the grades .*: Ann Able \(1.00\)\.$/m);
    expect(told).toMatch(/will skip .* Unlock .*: Bo Baker \(1.00\); Cy Cole\.$/m);
  });
});

test('a grade that the teacher entered in Moodle is not replaced', async () => {
  const entered = { grade: 9, graded: morning(20) };
  const { grades, told } = await correct(createAssignment([entered, { ...entered, ...ABSENT }, {}]));
  expect(grades).toEqual([9, 9, 10]);
  expect(told).toContain('entered in Moodle: Ann Able (9.00, computed 10); Bo Baker (9.00, computed 0).');
});

test('a student whose grade was entered in Moodle gets no page with other points, and is named', async () => {
  const graded = morning(20);
  const assignment = createAssignment([{ grade: 9, graded }, { grade: 10, graded }, {}]);
  const { titles, told } = await roundTrip(assignment);
  expect(titles).toEqual(['', 'Bo Baker', 'Cy Cole']);
  expect(told.match(/no page for .*/g)).toEqual([expect.stringContaining('entered in Moodle: Ann Able.')]);
});

describe('a doubt about a worksheet', () => {
  const damage = (assignment: Assignment, from: string | RegExp, to: string): Files => ({
    'roster.csv': downloadWorksheet(assignment).replace(from, to),
  });

  test("whether a later due date is the whole class's leaves open only the grades that depend on it", async () => {
    const assignment = createAssignment([{ ...LATE, override: night(24) }, LATE, {}, ABSENT], {
      due: night(17),
    });
    const { grades, told } = await roundTrip(assignment);
    expect(grades).toEqual([10, undefined, 10, 0]);
    expect(told).toMatch(/February 17.* is after the deadline in course.json.* Make the two agree/);
    expect(
      (await roundTrip(assignment, { 'overrides.csv': `${HEADER}Bo Baker,generals,,,0\n` })).grades,
    ).toEqual([10, 6, 10, 0]);
    expect((await roundTrip(assignment, createSettings({ due: { generals: '2021-02-17' } }))).grades).toEqual(
      [10, 10, 10, 0],
    );
  });

  test('is reported if most of the class has an override', async () => {
    const extended = { ...LATE, override: night(17) };
    const { grades, told } = await roundTrip(createAssignment([extended, extended, LATE]));
    expect(grades).toEqual([10, 10, 6]);
    expect(told).toContain('It counts as their extension');
  });

  test.each(['extension', 'override'])(
    'over an unreadable %s leaves late and missing work open until it is settled',
    async (kind) => {
      const assignment = createAssignment([LATE, ABSENT, {}].map((one) => ({ ...one, [kind]: night(17) })));
      const roster = damage(assignment, /February 17/g, 'Chwefror 17');
      const { grades, told } = await roundTrip(assignment, roster);
      expect(grades).toEqual([undefined, undefined, 10]);
      expect(told).toMatch(/deadline of Bo Baker is unknown.* line 3 .*Enter the student's extension/);
      expect(told).not.toContain('not due yet');
      const overrides = `${HEADER}Ann Able,generals,,,3\nBo Baker,generals,,,,0\n`;
      expect((await roundTrip(assignment, { ...roster, 'overrides.csv': overrides })).grades).toEqual([
        9, 0, 10,
      ]);
    },
  );

  test('over a lone column of dates leaves late work open', async () => {
    const assignment = createAssignment([{ ...LATE, override: night(17) }, {}], { language: 'fr' });
    const roster = damage(
      assignment,
      /Autoriser la remise dès le,|Date butoir,|(?<=évaluation|23:59"),/g,
      '',
    );
    const { grades, told } = await roundTrip(assignment, roster);
    expect(grades).toEqual([undefined, 10]);
    expect(told).toContain('"Date limite"');
  });

  test.each<[string, string | RegExp, (number | undefined)[], string]>([
    ['the time of one submission', /среда[^"]*/, [1, 6], 'The time in line 2'],
    ['the time of a grade', /суббота[^"]*/, [1, 6], 'modified more recently when you upload: Ann Able'],
    ['the word for yes', 'Да', [10, 6], 'will skip each row where it says no'],
  ])('over %s is reported, and does not affect other students', async (_, cell, expected, message) => {
    const assignment = createAssignment([{ grade: 1, graded: morning(20) }, LATE], { language: 'ru' });
    const { grades, told } = await correct(assignment, damage(assignment, cell, 'ydy'));
    expect(grades).toEqual(expected);
    expect(told).toContain(message);
  });

  test.each<[string, RegExp, (number | null)[]]>([
    ['one submission', /среда[^"]*/, [null, 6]],
    ['one grade', /суббота[^"]*/, [10, 6]],
    ['one submission and its grade', /(среда|суббота)[^"]*/g, [null, 6]],
    ['every submission', /(среда|воскресенье)[^"]*/g, [null, null]],
  ])('over a blank time of %s waives no late penalty', async (_, cell, expected) => {
    const assignment = createAssignment([{ grade: 1, graded: morning(20) }, LATE], { language: 'ru' });
    const gradebook = await gradeAssignment(assignment, damage(assignment, cell, ''));
    expect(Object.values(listTotals(gradebook))).toEqual(expected);
  });

  test('that is older than an upload leaves that grade open', async () => {
    const { grades, told } = await roundTrip(createAssignment([LATE, {}]), {
      'roster.csv': downloadWorksheet(createAssignment([ABSENT, {}])),
    });
    expect(grades).toEqual([undefined, 10]);
    expect(told).toMatch(/Line 2 .* has no time .* Download the worksheet again/);
  });

  test('over its time zone is reported if Moodle may then skip a correction', async () => {
    const assignment = createAssignment([{ grade: 1, graded: morning(20) }]);
    const { grades, told } = await correct(assignment, createSettings({ timeZone: undefined, due: {} }));
    expect(grades).toEqual([1]);
    expect(told).toMatch(/may skip .* Set "timeZone"/);
  });
});

describe('a worksheet without addresses', () => {
  const named = createAssignment([{}, ABSENT], { identity: 'name' });
  const createRoster = (ann = 'Ann Able,a@x.org,'): Files => ({
    'roster2.csv': `Name,Email,Notes\n${ann}\nBo Baker,b@x.org,\n`,
  });

  test('is joined by name with a roster and with other worksheets', async () => {
    const next = createAssignment(
      [
        { id: 21, ...ABSENT },
        { id: 22, ...ABSENT },
      ],
      { identity: 'name' },
    );
    const { totals } = await gradeAssignment(named, {
      ...createRoster('"Able, Ann",a@x.org,'),
      'roster3.csv': downloadWorksheet(next),
    });
    expect(totals).toEqual(['Ann Able,a@x.org,10,10', 'Bo Baker,b@x.org,0,0']);
  });

  test.each([
    ['blind', 'Ann Able'],
    ['name', 'Annette Smith'],
    ['address', 'Ann Able'],
  ] as const)(
    'gives no 0 to a student whom it may list otherwise (%s, %s), until the roster has the identifier',
    async (identity, name) => {
      const unsure = await gradeAssignment({ ...named, identity }, createRoster(`${name},a@x.org,`));
      expect(unsure.totals.find((row) => row.includes(',a@x.org'))).toMatch(/,-,-$/);
      expect(unsure.warningText).toMatch(/participant 11.* add each identifier/i);
      const sure = await gradeAssignment(
        { ...named, identity },
        createRoster(`${name},a@x.org,Participant 11`),
      );
      expect(sure.totals.filter((row) => row.startsWith('Ann'))).toEqual([expect.stringMatching(/,10,10$/)]);
    },
  );

  test("is not joined with a namesake in another section's worksheet", async () => {
    const section = createAssignment(
      [
        { id: 21, ...LATE },
        { id: 22, name: 'Cy Cole' },
      ],
      { identity: 'name' },
    );
    const gradebook = await grade(
      { ...download(named), ...download(section) },
      {
        ...createSettings(),
        'roster.csv': downloadWorksheet(named),
        'roster2.csv': downloadWorksheet(section),
      },
    );
    expect(listTotals(gradebook)).toEqual({
      'Ann Able': 10,
      'Ann Able (2)': 6,
      'Bo Baker': 0,
      'Cy Cole': 10,
    });
  });

  test.each(['Ann Able (2)', 'Ann Able (a@x.org)'])(
    'keeps a mark that an earlier release stored for %s',
    async (name) => {
      const { grades } = await roundTrip(named, {
        ...createRoster(),
        'overrides.csv': `${HEADER}${name},,bothAttack,7\n`,
      });
      expect(grades).toEqual([7, 0]);
    },
  );

  test('names anonymous students after their ids in any language, and keeps the marks under their former names', async () => {
    const blind = createAssignment([{ id: 2 }, { id: 3 }], { identity: 'blind', language: 'ru' });
    const overrides = `${HEADER}Участник,,bothAttack,4\nУчастник (2),,bothAttack,7\n`;
    expect(listTotals(await gradeAssignment(blind, { 'overrides.csv': overrides }))).toEqual({
      Участник2: 4,
      Участник3: 7,
    });
  });
});

describe('a file that is named for one run', () => {
  const late = createAssignment([LATE]);
  const list = (assignment: Assignment): Files => ({
    ...createSettings({ students: ['listed.csv'] }),
    'listed.csv': downloadWorksheet(assignment),
  });

  test.each([
    ['a roster', 'Name,Email\nAnn Able,Ann@x.org\n'],
    ['a copy', downloadWorksheet(late)],
  ])('keeps the penalties of a worksheet in course.json, if it is %s', async (_, roster) => {
    const { grades, told } = await roundTrip(late, { ...list(late), 'roster.csv': roster });
    expect(grades).toEqual([6]);
    expect(told).not.toContain('instead of');
  });

  test('counts once with its filled copy', async () => {
    const filled = fillWorksheet(await gradeAssignment(late), () => {}).text;
    expect((await roundTrip(late, { 'roster2.csv': filled })).grades).toEqual([6]);
  });

  const group = { id: 7, name: 'Red' };
  test.each([
    ['assignment', createAssignment([{}]), late, undefined],
    ['groups', createAssignment([{ id: 1, group }]), createAssignment([{ ...LATE, group }]), ['generals']],
  ])('replaces a listed worksheet for the same %s, and says so', async (_, listed, requested, notebooks) => {
    const files = { ...list(listed), 'roster.csv': downloadWorksheet(requested) };
    const { grades, told } = upload(requested, await grade(download(requested), files, { notebooks }));
    expect(grades).toEqual([6]);
    expect(told).toMatch(/roster.csv is used instead of .*listed.csv/);
  });

  test("does not give an earlier week's work to this week's members of a group", async () => {
    const other = { group: { id: 8, name: 'Blue' }, ...ABSENT };
    const first = createAssignment([{ group }, other]);
    const second = createAssignment([
      { id: 21, ...other },
      { id: 22, group },
    ]);
    const gradeWeeks = (notebooks?: string[]) =>
      grade(
        { ...download(first), ...download(second, paxos, 'week 2') },
        { ...list(first), 'roster.csv': downloadWorksheet(second) },
        { notebooks },
      );
    await expect(gradeWeeks()).rejects.toThrow(/roster.csv and .*listed.csv .* --notebook/);
    await expect(gradeWeeks(['generals', 'paxos'])).rejects.toThrow('different assignments');
    expect(listTotals(await gradeWeeks(['paxos']))).toEqual({ 'Ann Able': 0, 'Bo Baker': 2 });
  });

  test('is the worksheet that is filled in', async () => {
    const next = createAssignment([{ id: 21 }], { maximum: 2 });
    const gradebook = await grade(
      { ...download(late), ...download(next, paxos, 'week 2') },
      { ...list(late), 'roster.csv': downloadWorksheet(next) },
    );
    expect(gradebook.totals).toEqual(['Ann Able,Ann@x.org,6,2,8']);
    expect(upload(next, gradebook).grades).toEqual([2]);
  });

  test("says that it replaces the course's overrides", async () => {
    const overrides = join(createFolder({ 'other.csv': HEADER }), 'other.csv');
    const { warningText } = await grade(
      download(late),
      { 'overrides.csv': `${HEADER}Ann Able,,bothAttack,0\n` },
      { overrides },
    );
    expect(warningText).toMatch(/other.csv is used instead of .*overrides.csv/);
  });
});

test('in a generated assignment, Moodle ends up with the right grade and page for every participant', async () => {
  const meet = requireCases('a late penalty', 'a group without a submission');
  const day = (freq: number) => fc.option(fc.integer({ min: 10, max: 19 }), { nil: undefined, freq });
  const generated = fc.record({
    language: fc.constantFrom(...EVERY_LANGUAGE),
    identity: fc.constantFrom('address', 'name', 'blind'),
    groups: fc.option(
      fc.shuffledSubarray(
        ['R&D', 'n > 3f', 'Red', 'Red, Blue', 'a_b', "O'Neil: 1/2", 'Lab - 2', '12', '赤'],
        { minLength: 3 },
      ),
      { freq: 2 },
    ),
    others: fc.array(fc.record({ submitted: day(4), extension: day(2), override: day(2), graded: day(2) }), {
      maxLength: 2,
      minLength: 1,
    }),
    hasRoster: fc.boolean(),
  });
  await fc.assert(
    fc.asyncProperty(generated, async ({ groups, others, hasRoster, ...settings }) => {
      // Two students share each set of dates, and are a group if there are any. The first two have the class's deadline.
      const days = [{ submitted: 12 }, ...others].flatMap((one): Partial<(typeof others)[number]>[] => [
        one,
        one,
      ]);
      const assignment = createAssignment(
        days.map(({ submitted, extension, override, graded }, i) => {
          const pair = Math.floor(i / 2);
          return {
            submitted: submitted ? morning(submitted) : undefined,
            ...(extension && { extension: night(extension) }),
            ...(override && { override: night(override) }),
            ...(graded && { grade: 0.5, graded: morning(graded) }),
            ...(groups && { group: { id: 13 - pair, name: groups[pair] as string } }),
          };
        }),
        settings,
      );
      const roster = `Name,Email\n${assignment.participants.map(({ name }) => `${name},${name.split(' ')[0]}@x.org\n`).join('')}`;
      const gradebook = await gradeAssignment(assignment, hasRoster ? { 'roster2.csv': roster } : {});
      const { grades, pages } = upload(assignment, gradebook);
      const expected = days.map(({ submitted, extension, override }) =>
        submitted ? 10 - Math.max(0, submitted - (extension ?? override ?? 10)) : 0,
      );
      meet(
        'a late penalty',
        expected.some((points) => points > 0 && points < 10),
      );
      meet('a group without a submission', groups !== null && expected.includes(0));
      expect(grades).toEqual(expected.map((points, i) => (days[i]?.graded ? 0.5 : points)));
      const totals = listTotals(gradebook);
      for (const [i, points] of expected.entries()) {
        expect(pages[i]?.match(/<\/h1>\s*<p>(\d+) of 10/)?.[1]).toBe(
          (groups && points === 0) || days[i]?.graded ? undefined : `${points}`,
        );
        for (const [name, total] of Object.entries(totals))
          if (name.startsWith(NAMES[i] as string)) expect([points, null]).toContain(total);
      }
    }),
    { seed: 1, numRuns: chooseByTier({ ci: 30, release: 60 }) },
  );
});
