/* A row that a teacher typed is read as it was meant, or refused with its line and the cause. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { createCourse, grade, HEADER, moodle, solved } from './grade-class.js';
import { downloadWorksheet, LANGUAGES, type Language, PROFILE_ZONE } from './moodle-double.js';
import { grader } from './stand-in.js';
import { createFolder, writeFiles } from './support.js';

const SETTINGS = { timeZone: PROFILE_ZONE, due: { generals: '2021-02-10' }, late: { lostPerDay: 0.1 } };
const SHORT_HEADER = 'student,assignment,points,comment\n';

/** Ada and Bob solve 4.1 (2 points) and 4.2 (3 points), three days late. */
function gradeWith(overrides: string | Uint8Array, options = {}) {
  const files = ['ada', 'bob'].flatMap((name) => [
    [`${name}/a.ipynb`, solved],
    [`${name}/timestamp.txt`, '2021-02-13 09:30'],
  ]);
  const others = { 'course.json': JSON.stringify(SETTINGS), 'overrides.csv': overrides };
  return grade(Object.fromEntries(files), others, options);
}

const findPoints = async (overrides: string, student: string) =>
  (await gradeWith(overrides)).grades.find((one) => one.student === student)?.points;

describe('overrides.csv', () => {
  test.each([
    ['student,assignment,score,comment\nada,4.1,1,Good', 'score'],
    ['student,notebook,points,late days\nada,generals,,0', 'late days'],
  ])('is refused if a row would decide nothing because of a title: %j', async (text, title) => {
    await expect(gradeWith(text)).rejects.toThrow(`line 2: the column ${title} is unknown`);
  });

  test("may have a teacher's own column, with a warning", async () => {
    const { grades, warnings } = await gradeWith('student,assignment,points,marker\nada,4.1,1,Eve');
    // Three days late cost 30%.
    expect(grades.find(({ student }) => student === 'ada')?.points).toBe(0.7);
    expect(warnings).toContainEqual(expect.stringContaining('columns that are ignored: marker'));
  });

  test.each([
    ['a later comment in quotes', 'bob,generals,,,3,,Ill\nbob,generals,4.1,0,,,"Copied, see me."'],
    ['a later comment that lacks its first quote', 'bob,generals,,,3,,Ill"'],
    ['no other quote', 'bob,generals,,,3,,Ill'],
  ])('is refused if a quote is left open, with %s', async (_, rows) => {
    const text = `${HEADER}ada,generals,4.1,1,,,"Right idea.\n${rows}\n`;
    await expect(gradeWith(text)).rejects.toThrow(/line 2: a cell .*Close the quote/);
  });

  test.each([
    [`${SHORT_HEADER}ada,4.1,1,5,Good`, '1,5 under points'],
    [`${SHORT_HEADER}ada,4.1,1,5`, '1,5 under points'],
    [`${SHORT_HEADER}ada,4.1,1,5 points,Good`, '1,5 points under points'],
    [`${HEADER}ada,generals,4.1,1,5,,Good`, '1,5 under points'],
    [`${HEADER}bob,generals,,,2,5,,`, '2,5 under extension'],
    [`${HEADER}bob,generals,,,2,5`, '2,5 under extension'],
    [`${HEADER.replaceAll(',', ';')}bob,generals,,,2,5,,`, '2,5 under extension'],
  ])('is refused if a decimal comma may have split a number in %j', async (text, cause) => {
    await expect(gradeWith(text)).rejects.toThrow(`line 2: ${cause} may be one number or two cells`);
  });

  test.each([
    [`${SHORT_HEADER}ada,4.1,1.5,Good`, 1.05],
    [`${SHORT_HEADER}ada,4.1,"1,5",Good`, 1.05],
    [`${SHORT_HEADER}ada,4.1,1.0,5,Good`, 0.7],
    [`${SHORT_HEADER}ada,4.1,1,Good, but short`, 0.7],
    [`${SHORT_HEADER}ada,4.1,1,2 errors, both small`, 0.7],
    [`${SHORT_HEADER}ada,4.1,1,"Good.\nBob, your partner, has the same error."`, 0.7],
    [`${SHORT_HEADER.replaceAll(',', ';')}ada;4.1;1;5`, 0.7],
    [`${HEADER}ada,generals,,,2,1,`, 1.8],
    [`${HEADER}ada,generals,,,2,1,Ill, see mail`, 1.8],
    [`${HEADER}ada,generals,,,13-Feb-21,,`, 2],
    [`${HEADER}ada,generals,,,12-Feb-21 10:00,,`, 1.8],
  ])('%j gives %d points', async (text, points) => expect(await findPoints(text, 'ada')).toBe(points));

  test.each(['13.02.21', '2/13/21 10:00'])('names the year as the fault of %s', async (date) => {
    await expect(gradeWith(`${HEADER}ada,generals,,,${date},,`)).rejects.toThrow(
      /line 2: .* year of two digits/,
    );
  });

  test('is refused in Windows-1250, and read once it is saved as "CSV UTF-8"', async () => {
    const row = `${HEADER}ada,generals,4.1,1,,,`;
    await expect(gradeWith(Buffer.from(`${row}Chyb\xed d\xf9kaz`, 'latin1'))).rejects.toThrow(
      /overrides\.csv, line 2: .*"CSV UTF-8"/,
    );
    expect((await gradeWith(`\ufeff${row}Chybí důkaz`)).grades[0]?.comment).toBe('Chybí důkaz');
  });
});

test('a roster from Polish Excel is refused with its line', async () => {
  const roster = Buffer.from('Name;Email\r\nAda;ada@x.org\r\nPawe\xb3 Wo\x9fniak;pw@x.org\r\n', 'latin1');
  await expect(grade({ 'ada/a.ipynb': solved }, { 'roster.csv': roster })).rejects.toThrow(
    /roster\.csv, line 3: .*"CSV UTF-8"/,
  );
});

test("a timestamp or notebook that is not Unicode leaves only its student's grades open", async () => {
  const { totals } = await grade(
    {
      'ada/a.ipynb': solved,
      'ada/timestamp.txt': '2021-02-09 09:30',
      'bob/a.ipynb': solved,
      'bob/timestamp.txt': Buffer.from('2021-02-1\xb3 09:30', 'latin1'),
      'eve/generals.ipynb': Buffer.from(solved.replace('{', '{"author":"\xc8ve",'), 'latin1'),
    },
    { 'course.json': JSON.stringify(SETTINGS) },
  );
  expect(totals.map((row) => row.split(',', 2).join())).toEqual(['ada,5', 'bob,-', 'eve,-']);
});

describe.each(Object.keys(LANGUAGES) as Language[])(
  "a guest at the top of Moodle's worksheet in %s",
  (language) => {
    test.each([',Eve Guest,eve@example.org', 'guest,Eve Guest,eve@example.org,not enrolled'])(
      'changes no late penalty: %s',
      async (guest) => {
        const participants = [{ id: 11, name: 'Ann Able', submitted: '2021-02-13T09:30:20-03:00' }];
        const worksheet = downloadWorksheet({ maximum: 5, language, participants });
        const gradeRoster = (roster: string) =>
          grade(
            { [`${moodle('Ann Able', 11)}/a.ipynb`]: solved },
            { 'course.json': JSON.stringify(SETTINGS), 'roster.csv': roster },
          );
        const atTop = await gradeRoster(worksheet.replace('\n', `\n${guest}\n`));
        expect(atTop.totals).toEqual((await gradeRoster(`${worksheet}${guest}\n`)).totals);
        expect(atTop.grades.find(({ student }) => student === 'Ann Able')?.points).toBe(1.4);
      },
    );
  },
);

test('a grade that 1.12.0 made final without the times below a guest stays, and the teacher is told', async () => {
  const participants = [{ id: 11, name: 'Ann Able', submitted: '2021-02-13T09:30:20-03:00' }];
  const course = createCourse(
    { [`${moodle('Ann Able', 11)}/a.ipynb`]: solved },
    { 'course.json': JSON.stringify({ ...SETTINGS, onTime: ['generals'] }) },
  );
  async function gradeAgain() {
    const results = await gradeClass(join(course, 'submitted'), { grader });
    await results.recordAnswers(expect.unreachable);
    return results;
  }
  await gradeAgain();
  const added = ['timing', 'dependencies', 'files', 'decisions', 'course', 'zone', 'runs'];
  const record = JSON.parse(readFileSync(join(course, 'overrides.marked.json'), 'utf8'));
  writeFiles(course, {
    'overrides.marked.json': JSON.stringify(record, (key, value) =>
      added.includes(key) ? undefined : value,
    ),
    'course.json': JSON.stringify({ ...SETTINGS, students: 'roster.csv' }),
    'roster.csv': downloadWorksheet({ maximum: 5, participants }).replace('\n', '\n,Eve,eve@example.org\n'),
  });
  for (const _ of ['first run', 'second run']) {
    const { grades, kept } = await gradeAgain();
    expect(grades.find(({ student }) => student === 'Ann Able')?.points).toBe(2);
    expect(kept[0]).toMatchObject({ before: 2, after: 1.4, cause: 'The days late would be 3 instead of 0.' });
  }
});

test('grading finishes with one warning if its progress cannot be saved', async () => {
  const journal = join(createFolder({}), 'deleted', 'grades.csv.unfinished');
  const { warnings, totals } = await gradeWith(HEADER, { journal });
  expect(warnings.filter((one) => one.includes('progress cannot be saved'))).toHaveLength(1);
  expect(totals).toEqual((await gradeWith(HEADER)).totals);
});
