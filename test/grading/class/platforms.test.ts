/* The round trip with Moodle and Canvas: groups, quizzes, worksheets and feedback. */
// @module-tag long
import { csvParseRows } from 'd3-dsv';
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import {
  packCanvasFeedback,
  packMoodleFeedback,
} from '../../../src/grading/feedback/feedback-archives.node.js';
import { fillWorksheet } from '../../../src/grading/feedback/fill-worksheet.node.js';
import { collapseGroups, type Gradebook } from '../../../src/grading/gradebook/gradebook.js';
import { formatCanvasCsv } from '../../../src/grading/gradebook/gradebook-csv.js';
import { DUE, flagged, generals, grade, HEADER, moodle, paxos, solved, wrong } from './grade-class.js';
import { inferAssignment, type Participant, uploadFeedback, uploadWorksheet } from './moodle-double.js';
import { type Files, notebook, zip } from './support.js';

const DEADLINE = {
  'course.json': JSON.stringify({
    timeZone: 'Europe/Berlin',
    due: { generals: '2021-02-01 23:59', paxos: '2021-02-08 23:59' },
    late: { lostPerDay: 0.1 },
  }),
};
const ON_TIME = 'Monday, 1 February 2021, 11:30 PM';
const LATE = 'Friday, 5 February 2021, 9:30 AM';

interface Line {
  readonly id: number;
  readonly name: string;
  readonly time?: string;
  readonly status?: string;
  readonly group?: string;
  readonly grade?: string;
}

function createWorksheet(lines: readonly Line[], maximum = '5.00'): string {
  const hasGroups = lines.some(({ group }) => group);
  const header = `Identifier,Full name,Email address,Status,${hasGroups ? 'Group,' : ''}Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments`;
  const rows = lines.map(
    ({ id, name, time = '-', status = 'Submitted for grading', group, grade = '' }) =>
      `Participant ${id},${name},${name.split(' ')[0]}@x.org,"${status}",${hasGroups ? `${group},` : ''}${grade},${maximum},Yes,"${time}",-,"- See me, please"`,
  );
  return `\ufeff${[header, ...rows].join('\r\n')}\r\n`;
}

const canvasRoster = (groups: readonly string[] = [], title = 'Group') => ({
  'roster.csv': `Student,ID,SIS User ID,SIS Login ID,Section,${title}\n${['Able, Ann', 'Baker, Bo', 'Cole, Cy'].map((name, i) => `"${name}",${5176 + i},,,A,${groups[i] ?? ''}\n`).join('')}`,
});

/** Lists the id and the totals of each student in Canvas's file. */
const listCanvas = (gradebook: Gradebook): string[] =>
  csvParseRows(formatCanvasCsv(gradebook))
    .slice(2)
    .map((row) => [row[1], ...row.slice(5)].join());

/** Fills in the worksheet, and returns the grades that Moodle takes from it. */
function fill(gradebook: Gradebook) {
  const warnings: string[] = [];
  const { text } = fillWorksheet(gradebook, (warning) => warnings.push(warning));
  const [header = [], ...rows] = csvParseRows(text);
  const grades = uploadWorksheet(inferAssignment(header, rows), text).map((grade) => String(grade ?? ''));
  return { text, grades, warningText: warnings.join('\n') };
}

const readFeedback = (gradebook: Gradebook, ...participants: Participant[]): string[] =>
  uploadFeedback(
    { participants },
    packMoodleFeedback(gradebook, () => {}),
  );

function unpack(pack: typeof packMoodleFeedback, gradebook: Gradebook) {
  const warnings: string[] = [];
  const entries = Object.entries(unzipSync(pack(gradebook, (warning) => warnings.push(warning))));
  return { pages: Object.fromEntries(entries.map(([name, bytes]) => [name, strFromU8(bytes)])), warnings };
}

describe('group submissions', () => {
  const team = (title: string, name = 'Team Red') => ({
    'roster.csv': `First name,Last name,Email,${title}\nAnn,Able,ann@x.org,"${name}"\nBo,Baker,bo@x.org,"${name}"\nCy,Cole,cy@x.org,Other\n`,
  });

  test.each([
    [moodle('Team Red', 31), team('Group')],
    [moodle('Team Red', 31), team('Notes')],
    [moodle('Byzantines', 31), team('Groups', 'Lab A, Byzantines')],
    [moodle('Byzantines-Ann Able', 501), team('Gruppe', 'Byzantines')],
    ['Default group_assignsubmission_file', team('Group', 'Default group')],
    ['7', team('Team', '7')],
  ])('give their points to every member of the group, for a folder named %s', async (folder, roster) => {
    expect((await grade({ [`${folder}/a.ipynb`]: solved }, { ...DUE, ...roster })).totals).toEqual([
      'Ann Able,ann@x.org,5,5',
      'Bo Baker,bo@x.org,5,5',
      'Cy Cole,cy@x.org,0,0',
    ]);
  });

  test.each(['Group', 'Notes'])(
    'on Canvas take their members from a roster column named %s',
    async (title) => {
      const roster = canvasRoster(['The Byzantines!', 'The Byzantines!'], title);
      const gradebook = await grade({ 'thebyzantines_5177_90210_a.ipynb': solved }, { ...DUE, ...roster });
      expect(listCanvas(gradebook)).toEqual(['5176,5', '5177,5', '5178,0']);
    },
  );

  test("take their members from Canvas's group list, given together with its gradebook", async () => {
    const groups =
      'name,canvas_user_id,login_id,group_name\n"Able, Ann",5176,ann,Red\n"Cole, Cy",5178,cy,Red\n';
    const gradebook = await grade(
      { 'red_5176_90210_a.ipynb': solved },
      { ...DUE, ...canvasRoster(), 'roster2.csv': groups },
    );
    expect(listCanvas(gradebook)).toEqual(['5176,5', '5178,5', '5177,0']);
  });

  test.each(['teamred', 'byzantines', 'ablebaker'])(
    "whose members are unknown leave other students' grades pending instead of zero: %s",
    async (name) => {
      const gradebook = await grade(
        { [`${name}_5176_90210_a.ipynb`]: solved },
        { ...DUE, ...canvasRoster() },
      );
      expect(listCanvas(gradebook)).toEqual(['5176,5']);
      expect(gradebook.warningText).toContain(`members are unknown: ${name}_5176.`);
    },
  );

  test("count as individual if only one student's row names the group", async () => {
    const gradebook = await grade(
      { 'annie_5176_90210_a.ipynb': solved },
      { ...DUE, ...canvasRoster(['annie_5176']) },
    );
    expect(listCanvas(gradebook)).toEqual(['5176,5', '5177,0', '5178,0']);
  });

  test('leave missing grades pending instead of zero if there is no roster', async () => {
    const { totals } = await grade({
      [`${moodle('Group 1', 3)}/a.ipynb`]: solved,
      [`${moodle('Bo Baker', 9)}/a.ipynb`]: paxos,
    });
    expect(totals).toEqual(['Bo Baker,-,2,-', 'Group 1,5,-,-']);
  });

  test.each([
    ['Canvas', ['ableann_5176_1_a.ipynb', 'bakerbo_5177_2_a.ipynb', 'byzantines_5176_3_a.ipynb']],
    [
      'Moodle',
      [moodle('Ann Able', 7), moodle('Bo Baker', 8), moodle('Byzantines', 3)].map(
        (name) => `${name}/a.ipynb`,
      ),
    ],
  ])(
    "on %s are detected without a roster, by comparing names with another week's submissions",
    async (_, paths) => {
      const { totals } = await grade(
        Object.fromEntries(paths.map((path, i) => [path, i < 2 ? solved : paxos])),
      );
      expect(totals.find((row) => /baker/i.test(row))).toMatch(/,5,-,-$/);
    },
  );

  test('are not attributed to a student who has the same id', async () => {
    const roster = { 'roster.csv': createWorksheet([{ id: 31, name: 'Cy Cole' }]) };
    const { totals } = await grade({ [`${moodle('Byzantines', 31)}/a.ipynb`]: solved }, roster);
    expect(totals).toEqual(['Byzantines,,5,5', 'Cy Cole,Cy@x.org,-,-']);
  });

  test("are marked once, and a member's own override takes precedence over the group's", async () => {
    const submitted = { [`${moodle('Team Red', 31)}/a.ipynb`]: flagged };
    const open = collapseGroups(await grade(submitted, team('Group'))).filter(
      (one) => one.verdict === 'by hand',
    );
    expect(open.map(({ student }) => student)).toEqual(['Team Red']);
    const mark = async (rows: string) =>
      (await grade(submitted, { ...team('Group'), 'overrides.csv': HEADER + rows })).totals.slice(0, 2);
    expect(await mark('team red,,4.1,2\n')).toEqual(['Ann Able,ann@x.org,2,2', 'Bo Baker,bo@x.org,2,2']);
    expect(await mark('Team Red,,4.1,2\nBo Baker,,4.1,1\n')).toEqual([
      'Ann Able,ann@x.org,2,2',
      'Bo Baker,bo@x.org,1,1',
    ]);
  });
});

describe("another week's upload that matches nobody on the roster", () => {
  const roster = {
    'roster.csv': 'Name,Email\nAnn Able,ann@x.org\nJan Roe,jan1@x.org\nJan Roe,jan2@x.org\n',
  };
  const createWeeks = (name: string, files: Files = { 'a.ipynb': paxos }) => ({
    [`week 1/${moodle('Ann Able', 1)}/a.ipynb`]: solved,
    ...Object.fromEntries(
      Object.entries(files).map(([file, content]) => [`week 2/${moodle(name, 7)}/${file}`, content]),
    ),
  });
  const firstWeek = { notebooks: ['generals'] };

  test.each(['Team Red', 'Byzantines', 'Jan Roe'])(
    'is ignored if its notebook is not graded: %s',
    async (name) => {
      const overrides = `${HEADER}${moodle(name, 7)},,,,2\nformer@x.org,paxos,6.1,1\n`;
      const others = { ...DUE, ...roster, 'overrides.csv': overrides };
      const { totals, students, warningText } = await grade(createWeeks(name), others, firstWeek);
      expect(totals.map((row) => row.split(',').slice(1).join())).toEqual([
        'ann@x.org,5,5',
        'jan1@x.org,0,0',
        'jan2@x.org,0,0',
      ]);
      expect(students).toHaveLength(3);
      expect(warningText).not.toMatch(/match|unknown/);
    },
  );

  test('leaves only its own notebook pending if all are graded', async () => {
    const { totals } = await grade(createWeeks('Team Red'), { ...DUE, ...roster });
    expect(totals.at(-1)).toBe('Jan Roe (jan2@x.org),jan2@x.org,0,-,-');
  });

  test.each<[string, Files]>([
    ['a copy of it', { 'b.ipynb': generals }],
    ['a PDF with its name', { 'generals.pdf': '%PDF' }],
  ])('leaves the graded notebook pending if it has %s', async (_, files) => {
    const { totals } = await grade(
      createWeeks('Team Red', { 'a.ipynb': paxos, ...files }),
      roster,
      firstWeek,
    );
    expect(totals.at(-1)).toMatch(/jan2@x.org,-,-/);
  });

  test('keeps the points that the teacher gave it for the graded notebook', async () => {
    const others = { ...roster, 'overrides.csv': `${HEADER}Bo Baker,generals,4.1,2\n` };
    const { grades } = await grade(createWeeks('Bo Baker'), others, firstWeek);
    expect(grades.find(({ student }) => student === 'Bo Baker')?.points).toBe(2);
  });
});

describe("an untouched copy in an earlier week's upload", () => {
  const submitted = {
    [`${moodle('Ann Able', 1)}/a.ipynb`]: solved,
    [`${moodle('Ann Able', 1)}/b.ipynb`]: notebook(['check.isQuorum(f); // not started']),
  };

  test("gives no zero while a group's members are unknown", async () => {
    const all = { ...submitted, [`${moodle('Team Red', 7)}/b.ipynb`]: paxos };
    const { totals } = await grade(all, { 'roster.csv': 'Name,Email\nAnn Able,ann@x.org\n' });
    expect(totals).toEqual(['Ann Able,ann@x.org,5,-,-', 'Team Red,,-,2,-']);
  });

  test('gives no zero if Moodle has a submission that the download lacks', async () => {
    const lines = ['Ann Able', 'Bo Baker'].map((name, i) => ({ id: 601 + i, name, time: ON_TIME }));
    const all = { ...submitted, [`${moodle('Bo Baker', 602)}/b.ipynb`]: paxos };
    const gradebook = await grade(
      all,
      { 'roster.csv': createWorksheet(lines, '2.00') },
      { notebooks: ['paxos'] },
    );
    expect(fill(gradebook).grades).toEqual(['2']);
  });
});

describe('a Canvas quiz download', () => {
  const quiz = {
    'quiz.zip': zip({
      'able_ann5176_question_678_90210_hw.ipynb': solved,
      'baker_bo5177_question_678_90211_hw_1_2.ipynb': wrong,
      '_5178_question_678_90212_hw.ipynb': generals,
    }),
  };

  test.each([{}, canvasRoster()])(
    'is matched to students by id, has no times, and produces no feedback files',
    async (roster) => {
      const gradebook = await grade(quiz, { ...DUE, ...roster });
      expect(listCanvas(gradebook).sort()).toEqual(['5176,5', '5177,0', '5178,2']);
      expect((await grade(quiz, { ...DEADLINE, ...roster })).remedies.join()).toContain('no submission time');
      expect(unpack(packCanvasFeedback, gradebook)).toEqual({
        pages: {},
        warnings: [expect.stringContaining('quiz')],
      });
    },
  );

  test("is not assumed merely because a student's own file name resembles a quiz file name", async () => {
    expect(listCanvas(await grade({ 'ableann_5176_90210_hw1_question_2_3_a.ipynb': solved }))).toEqual([
      '5176,5',
    ]);
  });
});

describe("Moodle's grading worksheet", () => {
  const ANN = { [`${moodle('Ann Able', 501)}/a.ipynb`]: solved };
  const gradeAnn = (line: Partial<Line>, others = {}) =>
    grade(ANN, {
      ...DEADLINE,
      'roster.csv': createWorksheet([{ id: 501, name: 'Ann Able', ...line }]),
      ...others,
    });

  test.each([
    LATE,
    'Friday, February 5, 2021, 9:30 AM',
    'Friday, 5 February 2021, 11:30 PM',
    'Freitag, 5. Februar 2021, 09:30',
    'vendredi 5 février 2021, 09:30',
    'viernes, 5 de febrero de 2021, 9:30 p. m.',
    'sexta, 5 de fevereiro de 2021 às 09:30',
    'perjantai, 5. helmikuuta 2021, 09.30',
    'пятница, 5 февраля 2021, 09:30',
    '2021年 02月 5日(金曜日) 09:30',
    '05.02.2021 09:30',
  ])('counts a submission at %s as four days late', async (time) => {
    expect(fill(await gradeAnn({ time })).grades).toEqual(['3']);
  });

  test.each(['05/02/2021 09:30', '5 listopad 2021, 09:30', '5 February 2021, 9:30 μμ', 'soon'])(
    'leaves the grade pending for the ambiguous or unreadable time %s',
    async (time) => {
      const gradebook = await gradeAnn({ time });
      expect(fill(gradebook).grades).toEqual([]);
      expect(gradebook.grades[0]).toMatchObject({ lateUnknown: expect.stringContaining('line 2') });
      expect(gradebook.grades[0]?.late).toBeUndefined();
    },
  );

  test('asks for the time zone if the penalty depends on it', async () => {
    const settings = {
      'course.json': '{"due":{"generals":"2021-02-01 23:59 +01:00"},"late":{"lostPerDay":0.1}}',
    };
    expect((await gradeAnn({ time: ON_TIME }, settings)).remedies.join()).toContain('"timeZone"');
    expect((await gradeAnn({ time: '25 January 2021, 9:00 AM' }, settings)).grades[0]?.late).toBe(0);
  });

  test('takes precedence over an uploaded timestamp, but not over the overrides', async () => {
    const stamp = { [`submitted/${moodle('Ann Able', 501)}/timestamp.txt`]: '2021-01-01 10:00 UTC' };
    expect(fill(await gradeAnn({ time: LATE }, stamp)).grades).toEqual(['3']);
    const waived = { 'overrides.csv': `${HEADER}Ann Able,generals,,,,1\n` };
    expect(fill(await gradeAnn({ time: LATE }, waived)).grades).toEqual(['4.5']);
  });

  test("reports where Moodle's deadline differs from the course's", async () => {
    const status = 'Submitted for grading - 30 mins late';
    expect((await gradeAnn({ time: ON_TIME, status })).warningText).toContain('disagree');
    expect((await gradeAnn({ time: LATE, status })).warningText).toBe('');
    expect((await gradeAnn({ time: LATE, status }, { 'course.json': '{}' })).warningText).toContain(
      'Moodle marks these as late',
    );
  });

  test('is filled in with final grades only, and keeps the other cells before the comments', async () => {
    const lines = [
      {
        id: 501,
        name: 'Ann Able',
        time: LATE,
        status: `Submitted - Extension granted until: Thursday, 4 February 2021, 11:59 PM`,
      },
      { id: 502, name: 'Bo Baker', time: ON_TIME, grade: '1.00' },
      { id: 503, name: 'Cy Cole', status: 'No submission - Assignment is overdue by: 3 days' },
      {
        id: 504,
        name: 'Di Dunn',
        status: 'No submission - Extension granted until: 1 January 2999, 9:00 AM',
      },
      { id: 505, name: 'Ed Eng', time: ON_TIME },
    ];
    const gradebook = await grade(
      { ...ANN, [`${moodle('Bo Baker', 502)}/a.ipynb`]: flagged },
      { ...DEADLINE, 'roster.csv': createWorksheet(lines) },
    );
    const { text } = fill(gradebook);
    const expected = lines.map((line, i) => ({ ...line, grade: ['4.5', '', '0', '', ''][i] as string }));
    const rows = csvParseRows(createWorksheet(expected.filter(({ grade }) => grade)).slice(1));
    expect(csvParseRows(text)).toEqual(rows.map((row) => row.slice(0, -1)));
    expect(gradebook.warningText).toContain('Moodle has a submission of Ed Eng');
  });

  test('is read by column position if its headings are in another language, even with anonymous participants', async () => {
    const roster = [
      'Идентификатор;Статус;Оценка;Максимальная оценка;Оценка может быть изменена;Последнее изменение (ответ);Последнее изменение (оценка)',
      'Участник501;Ответы для оценки;;100,00;Да;вторник, 2 февраля 2021, 09:30;-',
    ].join('\n');
    const submitted = { [`${moodle('Участник', 501)}/a.ipynb`]: generals };
    const overrides = `${HEADER}Участник,,4.2,0.25\n`;
    const { text, warningText } = fill(
      await grade(submitted, { ...DEADLINE, 'roster.csv': roster, 'overrides.csv': overrides }),
    );
    // 2 and 0.25 points, less a tenth, are 1.8 and 0.23 of 5.
    expect(csvParseRows(text)[1]?.[2]).toBe('40,6');
    expect(warningText).toContain('scaled to the maximum of 100');
  });

  test('applies only to the notebook of its own week if several worksheets are given', async () => {
    const submitted = { ...ANN, [`${moodle('Ann Able', 601)}/a.ipynb`]: paxos };
    const weeks = {
      ...DEADLINE,
      'roster1.csv': createWorksheet([{ id: 501, name: 'Ann Able', time: ON_TIME }]),
      'roster2.csv': createWorksheet(
        [{ id: 601, name: 'Ann Able', time: '9 February 2021, 9:30 AM' }],
        '2.00',
      ),
    };
    const both = await grade(submitted, weeks);
    expect(both.totals).toEqual(['Ann Able,Ann@x.org,5,1.8,6.8']);
    expect(() => fill(both)).toThrow('Choose a notebook with --notebook');
    expect(fill(await grade(submitted, weeks, { notebooks: ['paxos'] })).grades).toEqual(['1.8']);
    expect(readFeedback(both, { id: 501, name: 'Ann Able' })[0]).toContain('5 of 5 points.');
    expect(readFeedback(both, { id: 601, name: 'Ann Able' })[0]).toContain('1.8 of 2 points.');
    const { 'roster1.csv': _, ...second } = weeks;
    await expect(grade(ANN, second).then(fill)).rejects.toThrow(
      'Give the worksheet that belongs to the download',
    );
  });

  test("gives a group's members their grades and feedback, but leaves lateness unknown if its week is ambiguous", async () => {
    const lines = ['Ann Able', 'Bo Baker'].map((name, i) => ({ id: 31 + i, name, time: LATE, group: 'Red' }));
    const others = { ...DEADLINE, 'roster.csv': createWorksheet(lines) };
    const week = { 'week 1.zip': zip({ [`${moodle('Red', 32)}/a.ipynb`]: solved }) };
    const gradebook = await grade(week, others);
    expect(fill(gradebook).grades).toEqual(['3', '3']);
    const members = lines.map((line) => ({ ...line, group: { id: 32, name: 'Red' } }));
    for (const page of readFeedback(gradebook, ...members)) expect(page).toContain('3 of 5 points.');
    const weeks = { ...week, 'week 2.zip': zip({ [`${moodle('Red', 32)}/a.ipynb`]: paxos }) };
    expect((await grade(weeks, others)).grades[0]?.lateUnknown).toContain('--notebook');
    expect(fill(await grade(weeks, others, { notebooks: ['generals'] })).grades).toEqual(['3', '3']);
  });

  test('may contain note rows, draft submissions and a student who is not in Moodle', async () => {
    const lines = [
      { id: 501, name: 'Ann Able', time: ON_TIME, status: 'Draft (not submitted)' },
      { id: 502, name: 'Bo Baker' },
    ];
    const roster = createWorksheet(lines).replace(
      'Participant 502',
      'Section B\r\n,Cy Cole,Cy@x.org\r\nParticipant 502',
    );
    const gradebook = await grade(ANN, { ...DEADLINE, 'roster.csv': roster });
    expect(gradebook.students.map(({ name }) => name)).toEqual(['Ann Able', 'Bo Baker', 'Cy Cole']);
    expect(fill(gradebook).grades).toEqual(['5', '0']);
    expect(gradebook.warningText).toContain('only a draft in Moodle');
  });

  test('must be given, with a maximum grade, before it can be filled in', async () => {
    const options = { needsWorksheet: true };
    await expect(grade(ANN, canvasRoster(), options)).rejects.toThrow('name it with --students');
    const scale = createWorksheet([{ id: 501, name: 'Ann Able' }], 'Pass').replace('Maximum Grade', 'Scale');
    await expect(grade(ANN, { 'roster.csv': scale }, options)).rejects.toThrow('has no maximum grade');
  });
});

test("a submission with Canvas's LATE marker is listed for the teacher with an unknown number of days late", async () => {
  const { grades } = await grade({ 'ableann_LATE_5176_1_a.ipynb': flagged }, DEADLINE);
  expect(grades[0]?.review?.versions.map(({ late }) => late)).toEqual(['unknown']);
});

test('the days late of a resubmission do not reduce the points of the version that was on time', async () => {
  const submitted = { 'ableann_5176_1_a.ipynb': generals, 'ableann_LATE_5176_2_a.ipynb': solved };
  const others = { ...DEADLINE, 'overrides.csv': `${HEADER}ableann,generals,,,,5\n` };
  // 4.1 keeps its 2 points, and 4.2 loses half of its 3.
  expect(listCanvas(await grade(submitted, others))).toEqual(['5176,3.5']);
});

test.each<[string, Files]>([
  [
    "a copy in the next week's download, where students hand in whole folders",
    {
      'submissions (1).zip': zip({
        'ableann_5176_3_a.ipynb': solved,
        'ableann_5176_4_b.ipynb': paxos,
        'bakerbo_5177_5_a.ipynb': solved,
        'bakerbo_5177_6_b.ipynb': paxos,
      }),
    },
  ],
  ['a copy without a time', { 'Ann Able/a.ipynb': solved }],
])('the days late that the teacher entered also apply to %s', async (_, other) => {
  const download = zip({ 'ableann_LATE_5176_1_a.ipynb': solved, 'bakerbo_5177_2_a.ipynb': solved });
  const others = {
    ...DEADLINE,
    'roster.csv': 'Name,ID\nAnn Able,5176\nBo Baker,5177\n',
    'overrides.csv': `${HEADER}Ann Able,generals,,,,5\n`,
  };
  const gradebook = await grade({ 'submissions.zip': download, ...other }, others, {
    notebooks: ['generals'],
  });
  // Five days cost half of the 5 points.
  expect(listCanvas(gradebook)).toEqual(['5176,2.5', '5177,5']);
});

describe("a notebook in a later week's download", () => {
  const createWeeks = (first: string, second: string) => ({
    'submissions.zip': zip({ 'ableann_5176_1_a.ipynb': first, 'bakerbo_5177_2_a.ipynb': solved }),
    'submissions (1).zip': zip({
      'ableann_5176_3_a.ipynb': second,
      'ableann_5176_4_b.ipynb': paxos,
      'bakerbo_5177_5_b.ipynb': paxos,
    }),
  });

  test('awaits its days late if it is better than the one that was on time', async () => {
    const submitted = createWeeks(generals, solved);
    const options = { notebooks: ['generals'] };
    expect(listCanvas(await grade(submitted, DEADLINE, options))).toEqual(['5177,5']);
    const others = { ...DEADLINE, 'overrides.csv': `${HEADER}ableann,generals,,,,7\n` };
    expect(listCanvas(await grade(submitted, others))).toEqual(['5176,2.9,2', '5177,5,2']);
  });

  test.each([solved, flagged])(
    'changes nothing if it is the same as the one that was on time',
    async (copy) => {
      const { grades } = await grade(createWeeks(copy, copy), DEADLINE);
      expect(grades.filter(({ lateUnknown }) => lateUnknown)).toEqual([]);
    },
  );

  test('is not assumed if students hand in whole folders, and one of them lacks the notebook that is due', async () => {
    const download = zip(
      Object.fromEntries(
        ['ann', 'bo', 'cy', 'di'].flatMap((name, i) => [
          ...(i === 0 ? [] : [[`${name}_${5176 + i}_1_a.ipynb`, solved]]),
          [`${name}_${5176 + i}_2_b.ipynb`, paxos],
        ]),
      ),
    );
    const { grades } = await grade({ 'week 1.zip': download, 'week 2.zip': download }, DEADLINE);
    expect(grades.filter(({ lateUnknown }) => lateUnknown)).toEqual([]);
  });

  test('is not assumed if one folder has all the weeks', async () => {
    const submitted = {
      'submissions/ableann_5176_1_a.ipynb': solved,
      'submissions/ableann_5176_4_b.ipynb': paxos,
      'submissions/bakerbo_5177_5_b.ipynb': paxos,
    };
    expect(listCanvas(await grade(submitted, DEADLINE))).toEqual(['5176,5,2', '5177,0,2']);
  });
});

describe('feedback', () => {
  test('for Moodle is omitted, with a warning, for a group whose members are unknown', async () => {
    const submitted = {
      [`${moodle('Ann Able', 501)}_/a.ipynb`]: solved,
      [`${moodle('Team Red', 31)}_/a.ipynb`]: paxos,
    };
    const gradebook = await grade(submitted);
    expect(readFeedback(gradebook, { id: 501, name: 'Ann Able' })[0]).toContain('<h1>Ann Able');
    const { pages, warnings } = unpack(packMoodleFeedback, gradebook);
    expect(Object.keys(pages)).toEqual([`${moodle('Ann Able', 501)}_/feedback.html`]);
    expect(warnings).toEqual([expect.stringContaining('Team Red')]);
  });

  test('for Canvas has the name and the format of the submitted file', async () => {
    const submitted = {
      'red_LATE_5176_90210_hw.ipynb': solved,
      'colecy_5178_90211_hw.zip': zip({ 'a.ipynb': generals }),
    };
    const roster = canvasRoster(['Red', 'Red']);
    const gradebook = await grade(submitted, {
      ...roster,
      'overrides.csv': `${HEADER}Red,generals,,,,,Well done\n`,
    });
    const entries = unzipSync(packCanvasFeedback(gradebook, expect.fail));
    const [cell] = JSON.parse(strFromU8(entries['red_LATE_5176_90210_hw.ipynb'] as Uint8Array)).cells;
    expect(cell.outputs[0].data['text/html']).toMatch(/<h1>Red<\/h1>.*5 of 5 points.*Well done/s);
    const inner = unzipSync(entries['colecy_5178_90211_hw.zip'] as Uint8Array);
    expect(strFromU8(inner['feedback.html'] as Uint8Array)).toContain('2 of 5 points.');

    const personal = await grade(submitted, { ...roster, 'overrides.csv': `${HEADER}Bo Baker,,4.1,0\n` });
    const { pages, warnings } = unpack(packCanvasFeedback, personal);
    expect(Object.keys(pages)).toEqual(['colecy_5178_90211_hw.zip']);
    expect(warnings).toEqual([expect.stringContaining('Baker, Bo')]);
  });

  test('for Canvas is omitted, with a warning, if the submitted file is a PDF', async () => {
    const gradebook = await grade({ 'ann_5176_90210_hw.ipynb': solved, 'pat_5177_90211_hw.pdf': '%PDF' });
    const { pages, warnings } = unpack(packCanvasFeedback, gradebook);
    expect(Object.keys(pages)).toEqual(['ann_5176_90210_hw.ipynb']);
    expect(warnings).toEqual([expect.stringMatching(/no page .*: pat\.$/)]);
  });
});

test("a PDF submitted with the wrong week's notebook leaves only the grade for its own week pending", async () => {
  const { totals } = await grade(
    {
      [`week 1/${moodle('Ann Able', 1)}/a.ipynb`]: solved,
      [`week 1/${moodle('Bo Baker', 2)}/b.ipynb`]: paxos,
      [`week 1/${moodle('Bo Baker', 2)}/homework.pdf`]: '%PDF',
      [`week 2/${moodle('Cy Cole', 13)}/b.ipynb`]: paxos,
      [`week 2/${moodle('Cy Cole', 13)}/report.pdf`]: '%PDF',
    },
    { ...DUE, 'roster.csv': 'Name\nAnn Able\nBo Baker\nCy Cole\n' },
  );
  expect(totals).toEqual(['Ann Able,5,0,5,', 'Bo Baker,-,2,-,#4.1 #4.2', 'Cy Cole,0,2,2,']);
});
