/* Who handed in what. */
// @module-tag long
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParseRows } from 'd3-dsv';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyPoints } from '../../../src/grading/cells/apply-points.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { nameStudentPages, renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import {
  formatCanvasCsv,
  formatGradesCsv,
  formatGradesJson,
} from '../../../src/grading/gradebook/gradebook-csv.js';
import { groupBy } from '../../../src/util/algorithms/collections.js';
import { requireCases } from '../../support/require-cases.js';
import { createCourse, DUE, flagged, generals, grade, HEADER, moodle, paxos, wrong } from './grade-class.js';
import { grader } from './stand-in.js';
import { createFolder, notebook, zip } from './support.js';

const DEADLINE = {
  'course.json': '{"due":{"generals":"2021-02-01 23:59 +01:00"},"late":{"lostPerDay":0.1}}',
};

describe('submitted files', () => {
  test('are found despite unusual names, extensions and archives', async () => {
    const { totals, skipped } = await grade({
      'ida/generals.ipynb': generals,
      'ole/generals.ipynb.txt': generals,
      'mia/HW.IPYNB': generals,
      'kim/submitted/download': generals,
      'lea.zip': zip({ 'a/b.ipynb': generals, '__MACOSX/a/._b.ipynb': 'x' }),
      'max/renamed.ipynb': zip({ 'b.ipynb': generals }),
      'tom-homework.ipynb': generals,
      'zoe/homework.zip': zip({ 'a.ipynb': generals, 'a.pdf': '' }),
      'generals.ipynb': generals,
    });
    expect(totals).toEqual(
      ['ida', 'kim', 'lea', 'max', 'mia', 'ole', 'tom', 'zoe'].map((name) => `${name},2,2`),
    );
    expect(skipped).toEqual({
      'generals.ipynb': expect.stringContaining('does not say whose'),
      'zoe/homework.zip/a.pdf': 'It is not a notebook.',
    });
  });

  test('that are backups are reported as skipped, unless they are in a folder `backups`, and change no grade', async () => {
    const { skipped, totals } = await grade({
      'ida/a.ipynb': generals,
      'ida/backups/a.ipynb.bak': wrong,
      'ida/backups/a.2027-01-05T09-00-00.000Z.ipynb': wrong,
      'mia/work.zip': zip({ 'work/a.ipynb': wrong, 'work/backups/a.ipynb': generals }),
      'ole/a.ipynb.bak': generals,
      'backups/zoe.ipynb': generals,
    });
    expect(totals).toEqual(['ida,2,2,', 'mia,0,0,', 'ole,-,-,#4.1 #4.2']);
    expect(skipped).toEqual({ 'ole/a.ipynb.bak': expect.stringContaining('It is a backup') });
  });

  test.each([
    ['checks', notebook(['quorumlab.loadChecks(quorumlab, {});', 'check.bothAttack(right);'])],
    [
      'points',
      notebook(['check.bothAttack(right);'], { quorumlab: { assignments: [{ id: 'bothAttack', of: 10 }] } }),
    ],
    [
      'questions',
      notebook(['check.bothAttack(right);'], { quorumlab: { assignments: [{ id: 'A.1', of: 4 }] } }),
    ],
  ])('from a course with its own %s are refused outside that course', async (_, released) => {
    const folder = join(createFolder({ 'all/ida/a.ipynb': released }), 'all');
    await expect(gradeClass(folder, { grader })).rejects.toThrow('ida/a.ipynb is from a course');
    expect((await grade({ 'ida/a.ipynb': released })).totals).toEqual(['ida,2,2']);
  });

  test("with the workbook's points are graded outside their course", async () => {
    const released = JSON.stringify(applyPoints(JSON.parse(generals), 'generals'));
    const { grades } = await gradeClass(join(createFolder({ 'all/ida/a.ipynb': released }), 'all'), {
      grader,
    });
    expect(grades).toMatchObject([{ verdict: 'right', points: 2 }]);
  });

  test('may be one zip file of the whole class', async () => {
    const folder = createCourse(
      {},
      { 'class.zip': zip({ 'class/ida/a.ipynb': generals, 'class/ole/a.ipynb': wrong }) },
    );
    const { students } = await gradeClass(join(folder, 'class.zip'), { grader });
    expect(students.map(({ name }) => name)).toEqual(['ida', 'ole']);
  });

  test('that are malformed are skipped with a reason, and the rest of the class is graded', async () => {
    const patch = (edit: (bytes: Buffer, directory: number) => void): Buffer => {
      const bytes = Buffer.from(zip({ 'a.ipynb': generals }));
      edit(bytes, bytes.indexOf('PK\x01\x02'));
      return bytes;
    };
    const { totals, skipped } = await grade({
      'a/sheets.ipynb': '{"worksheets":{}}',
      'b/cut.zip': zip({ 'a.ipynb': generals }).subarray(0, 50),
      'c/paths.zip': zip({ '../ida/a.ipynb': generals }),
      'd/deep.zip': zip({ '2.zip': zip({ '3.zip': zip({ '4.zip': zip({ 'a.ipynb': generals }) }) }) }),
      'e/large.zip': patch((bytes, at) => bytes.writeUInt32LE(3e8, at + 24)),
      'f/understated.zip': patch((bytes, at) => bytes.writeUInt32LE(5, at + 24)),
      'g/locked.zip': patch((bytes, at) => bytes.writeUInt16LE(1, at + 8)),
      'h/damaged.zip': patch((bytes, at) => bytes.writeUInt32LE(1, at + 16)),
      'i/many.zip': zip({ 'inner.zip': patch((bytes) => bytes.writeUInt16LE(60_000, bytes.length - 12)) }),
      'j/work.7z': 'x',
      'omar/a.ipynb': generals,
    });
    expect(totals).toHaveLength(11);
    expect(totals.at(-1)).toBe('omar,2,2,');
    const reasons = [
      'no cells',
      'cannot be read',
      'leads out',
      'too deeply',
      '200 MB',
      'too many bytes',
      'password',
      'checksum',
      'too many entries',
      'Unpack it',
    ];
    expect(Object.values(skipped)).toEqual(reasons.map((reason) => expect.stringContaining(reason)));
  });

  test.skipIf(process.platform !== 'linux')(
    'behind symlinks or with non-UTF-8 names are each either graded or reported as skipped',
    async () => {
      const cp437 = Buffer.from(
        Buffer.from(zip({ [`${moodle('M_ller', 7)}/a.ipynb`]: generals }))
          .toString('latin1')
          .replaceAll('M_ller', 'M\x81ller'),
        'latin1',
      );
      const { totals, skipped } = await grade(
        { 'ida/x.pdf': '', 'all.zip': cp437 },
        { 'elsewhere/a.ipynb': generals },
        {
          prepare: (submitted) => {
            symlinkSync('../elsewhere', join(submitted, 'linked'));
            symlinkSync('loop', join(submitted, 'loop'));
            symlinkSync('..', join(submitted, 'up'));
            symlinkSync('../../elsewhere', join(submitted, 'ida', 'theirs'));
            writeFileSync(
              Buffer.concat([Buffer.from(submitted), Buffer.from('/zo\xeb.ipynb', 'latin1')]),
              generals,
            );
          },
        },
      );
      expect(totals).toEqual([
        'Müller,2,2,',
        'ida,-,-,#4.1 #4.2',
        'linked,2,2,',
        'loop,-,-,#4.1 #4.2',
        'up,-,-,#4.1 #4.2',
        'zoë,2,2,',
      ]);
      expect(Object.keys(skipped)).toEqual(['ida/theirs', 'ida/x.pdf', 'loop', 'up']);
    },
  );

  test('are matched to a course notebook by the assignments that they contain, and are graded on all of its assignments', async () => {
    const { grades, skipped } = await grade({
      'ida/paxos.ipynb': generals,
      'ole/both.ipynb': notebook(['check.bothAttack(right);', 'check.acknowledge(right);']),
      'ole/other.ipynb': notebook(['check.mayStop(right);']),
    });
    expect(grades.map((one) => `${one.student} ${one.notebook} ${one.points}/${one.of}`)).toEqual([
      'ida generals 2/2',
      'ida generals 0/3',
      'ole generals 2/2',
      'ole generals 3/3',
    ]);
    expect(skipped['ole/other.ipynb']).toContain('in no handout of the course');
  });

  test('cause a warning if an assignment with points is in no handout, but not if a practice exercise is', async () => {
    const { warnings, totals } = await grade({
      'ida/generals.ipynb': notebook(['check.bothAttack(right);', 'check.mayStop(right);']),
      'ole/generals.ipynb': notebook(['check.bothAttack(right);', 'check.practiceAsking(right);']),
    });
    expect(warnings.filter((warning) => warning.includes('graded in part'))).toEqual([
      expect.stringMatching(/^ida\/generals\.ipynb /),
    ]);
    expect(totals).toEqual(['ida,2,2', 'ole,2,2']);
  });

  test('count for the course notebook that their metadata names, if two notebooks have the same assignments', async () => {
    const { grades } = await grade(
      { 'ida/paxos.ipynb': notebook(['check.isQuorum(right);'], { quorumlab: { notebook: 'retake' } }) },
      { 'source/retake/retake.ipynb': paxos },
    );
    expect(grades.map(({ notebook }) => notebook)).toEqual(['retake']);
  });
});

describe('students', () => {
  const chens = {
    [`${moodle('Wei Chen', 12)}/a.ipynb`]: wrong,
    [`${moodle('Wei Chen', 13)}/a (1).ipynb`]: generals,
  };

  test("with the same name are kept apart, and one student's several Moodle ids are merged", async () => {
    const { totals, warningText } = await grade(
      {
        ...chens,
        [`${moodle('Ole Vik', 16)}_/hw.ipynb`]: generals,
        [`${moodle('Ole Vik', 26)}_hw.ipynb`]: paxos,
      },
      DUE,
    );
    expect(totals).toEqual([
      'Ole Vik,2,2,4',
      `${moodle('Wei Chen', 12)},-,0,-`,
      `${moodle('Wei Chen', 13)},-,0,-`,
    ]);
    expect(warningText).toContain('may be different people');
  });

  test('with the same name get no grade until the roster identifies them', async () => {
    const roster = (a: string, b: string) => ({
      'roster.csv': `Identifier,Full name,Email\n${a},Wei Chen,a@x.org\n${b},Wei Chen,b@x.org\n`,
    });
    const unsure = await grade(chens, roster('', ''));
    expect(unsure.totals).toEqual([
      'Wei Chen_12_assignsubmission_file,,0,0',
      'Wei Chen_13_assignsubmission_file,,2,2',
      'Wei Chen (a@x.org),a@x.org,-,-',
      'Wei Chen (b@x.org),b@x.org,-,-',
    ]);
    expect(unsure.warningText).toContain('matches several students');
    expect(formatGradesCsv(unsure.grades)).toContain('\nWei Chen (a@x.org),generals,4.1,,2,missing,');
    expect(renderStudentPage('Wei Chen (a@x.org)', unsure)).toContain('5 more await your teacher');
    const sure = await grade(chens, roster('Participant 13', moodle('Wei Chen', 12)));
    expect(sure.totals).toEqual(['Wei Chen (b@x.org),b@x.org,0,0', 'Wei Chen (a@x.org),a@x.org,2,2']);
  });

  test('get a pending grade instead of zero if an unidentified submission may be theirs', async () => {
    const roster = { 'roster.csv': 'Name,Email\nIda Berg,ida@x.org\n' };
    const { totals } = await grade({ 'Ida Berg/a.ipynb': generals, 'iberg/a.ipynb': paxos }, roster);
    expect(totals).toEqual(['Ida Berg,ida@x.org,2,-,-', 'iberg,,-,2,-']);
  });

  test('are identified from Canvas file names, including late, anonymous and resubmitted ones', async () => {
    const gradebook = await grade(
      {
        'submissions.zip': zip({
          'LATE_anon_Ab3xZ_90001_hw.ipynb': generals,
          'anon_ab3xz_90002_hw.ipynb': wrong,
          'smithbob_5177_90003_hw-1.ipynb': generals,
          'smithbob_5178_text.html': '',
        }),
        'smithbob_LATE_5177_90004_hw.ipynb': paxos,
      },
      {},
      { notebooks: ['generals', 'paxos'] },
    );
    expect(csvParseRows(formatCanvasCsv(gradebook)).map(String)).toEqual([
      'Student,ID,SIS User ID,SIS Login ID,Section,generals,paxos',
      'Points Possible,,,,,5,2',
      'smithbob_5177,5177,,,,2,2',
      'anon_Ab3xZ,,,anon_Ab3xZ,,2,0',
      'anon_ab3xz,,,anon_ab3xz,,0,0',
    ]);
    expect(gradebook.warningText).toContain('Canvas marks these as late');
    expect(new Set([...nameStudentPages(gradebook).values()].map((name) => name.toLowerCase())).size).toBe(4);
  });

  test('whose names look like spreadsheet formulas are escaped in every export, except for a numeric Canvas login', async () => {
    const names = ['+1+1', '+49123', '-2+3', '=4+4'];
    const gradebook = await grade(
      Object.fromEntries(names.map((name) => [`${name}/hw_4_1_final.ipynb`, generals])),
    );
    const escaped = names.map((name) => `'${name}`);
    const readColumn = (text: string, column: number) => csvParseRows(text).map((row) => row[column]);
    expect(gradebook.totals).toEqual(escaped.map((name) => `${name},2,2`));
    expect([...new Set(readColumn(formatGradesCsv(gradebook.grades), 0))].slice(1)).toEqual(escaped);
    expect(readColumn(formatCanvasCsv(gradebook), 0).slice(2)).toEqual(escaped);
    expect(readColumn(formatCanvasCsv(gradebook), 3).slice(2)).toEqual(escaped.with(1, '+49123'));
  });

  const sean = "First name,Last name,Email address\nSean,O'Neil,sean@x.org\nZoë,Müller,zoe@x.org\n";
  test.each<[string, string | Uint8Array]>([
    ['blank lines and a title row', `My class\n\n${sean}\n,,\n`],
    ['semicolons, as "CSV UTF-8"', `\ufeff${sean.replaceAll(',', ';').replaceAll('\n', '\r\n')}`],
    ['tabs, in UTF-16', Buffer.from(`\ufeff${sean.replaceAll(',', '\t')}`, 'utf16le')],
    ['no header', sean.slice(sean.indexOf('\n') + 1)],
    ['no header, and a semicolon in every row', "Sean,O'Neil,sean@x.org,A;B\nZoë,Müller,zoe@x.org,A;C"],
    [
      'no header, and a comma in the title and in every row',
      "Agreement, spring\nSean;O'Neil;sean@x.org;1,5\nZoë;Müller;zoe@x.org;2,5",
    ],
    [
      'a header, and more commas than semicolons',
      "Name;Mail;Labs\nSean O'Neil;sean@x.org;1,2,3,4,5\nZoë Müller;zoe@x.org;1,2,3,4,6",
    ],
    ['last names first', 'Name;E-Mail\n"O’Neil, Sean";sean@x.org\nZoë Müller;zoe@x.org'],
  ])('are found in a roster with %s', async (_, roster) => {
    const { totals, warningText } = await grade(
      { [`${moodle('Sean ONeil', 14)}/a.ipynb`]: generals },
      { ...DUE, 'roster.csv': roster },
    );
    expect(totals).toEqual([
      expect.stringMatching(/^(Sean O'Neil|"O’Neil, Sean"),sean@x.org,2,2$/),
      'Zoë Müller,zoe@x.org,0,0',
    ]);
    expect(warningText).toBe('These students on the roster handed in nothing: Zoë Müller.');
  });
});

describe('deadlines', () => {
  test('also apply to renamed files and to copies in subfolders of a submission', async () => {
    const { totals } = await grade(
      {
        'ida/generals/ida_hw4.ipynb': generals,
        'ida/generals/backup/a.ipynb': generals,
        'ida/generals/backup/timestamp.txt': '2021-01-01 00:00 UTC',
        'ida/generals/timestamp.txt': '2021-02-06 09:30 UTC',
        'ole/a.ipynb': generals,
        'ole/timestamp.txt': '\ufeff2021-02-01 23:30:00.123456 CET\r\n',
      },
      DEADLINE,
    );
    expect(totals).toEqual(['ida,1,1', 'ole,2,2']);
  });

  test("leave a grade pending if the submission has only Canvas's LATE marker or an invalid timestamp", async () => {
    const submitted = {
      'ida/a.ipynb': generals,
      'ida/timestamp.txt': '2021-02-30 10:00 UTC',
      'vikole_LATE_12_902_a.ipynb': generals,
    };
    const { totals, grades } = await grade(submitted, DEADLINE);
    expect(totals).toEqual(['ida,-,-,#4.1', 'vikole,-,-,#4.1']);
    expect(grades.filter(({ late }) => late !== undefined)).toEqual([]);
    const overrides = `${HEADER}ida,generals,,,,0,\nOle Vik,generals,,,,3,\n`;
    expect((await grade(submitted, { ...DEADLINE, 'overrides.csv': overrides })).totals).toEqual([
      'ida,2,2',
      'vikole,1.4,1.4',
    ]);
  });

  test('are refused for an unknown notebook', async () => {
    await expect(
      grade({ 'ida/a.ipynb': generals }, { 'course.json': '{"due":{"general":"2021-02-01 23:59Z"}}' }),
    ).rejects.toThrow(
      'There is a deadline for general, but no notebook has that name. The notebooks are generals and paxos.',
    );
  });
});

describe('manual grade overrides', () => {
  const late = { 'ida/a.ipynb': wrong, 'ida/b.ipynb': flagged, 'ida/timestamp.txt': '2021-02-06 09:30 UTC' };

  test('are awaited if one attempt needs manual grading and another is wrong, so every export shows the grade as pending', async () => {
    const gradebook = await grade(late);
    expect(formatGradesCsv(gradebook.grades)).toContain('\nida,generals,4.1,,2,by hand,');
    expect(JSON.parse(formatGradesJson(gradebook.grades))[0].points).toBeNull();
    expect(gradebook.totals).toEqual(['ida,-,-,#4.1']);
    expect(formatCanvasCsv(gradebook)).not.toContain('ida');
    expect(renderStudentPage('ida', gradebook)).toContain('Answers worth 2 more await your teacher.');
  });

  test.each([
    [`${HEADER}ida,generals,#4.1,1.5,,,Good, but <slow>\n`, 'ida,0.75,0.75'],
    ['Student;Assignment;Points;Extension\r\nIDA;4,1;1,5;\r\n;;;\r\nida;;;3 days\r\n', 'ida,1.2,1.2'],
    ['student;points\nida,generals,#4.1,2,,,;\n', 'ida,1,1'],
    [`${HEADER}ida,,4.1,2\nida,,4.2,3\nida,generals,,,2021-02-06 10:30 Europe/Oslo\n`, 'ida,5,5'],
  ])(
    'can set points before the late penalty, comments and deadline extensions: %j',
    async (overrides, total) => {
      const gradebook = await grade(late, { ...DEADLINE, 'overrides.csv': overrides });
      expect(gradebook.totals).toEqual([total]);
      expect(renderStudentPage('ida', gradebook).includes('Good, but &lt;slow&gt;')).toBe(
        overrides.includes('slow'),
      );
    },
  );

  test.each([
    ['a full mark', wrong, '2\nida,generals,,,,3', 'set by teacher (2 of 2 points).', '3 days late: 1.4'],
    ['a partial mark', flagged, '1.5', 'set by teacher (1.5 of 2 points).', '5 days late: 0.75'],
    ['a lowered grade', generals, '1', 'set by teacher (1 of 2 points).', '5 days late: 0.5'],
    ['a mark of zero', generals, '0', 'set by teacher (0 of 2 points).', undefined],
    [
      'a mark that is lost',
      wrong,
      '2\nida,generals,,,,12',
      'set by teacher (2 of 2 points).',
      '12 days late: 0',
    ],
    ['a waiver', wrong, '1.5\nida,generals,,,,0', 'set by teacher (1.5 of 2 points).', undefined],
    ['no mark', generals, '', 'right (2 of 2 points).', '5 days late: 1'],
  ])('appear in the feedback before the late penalty: %s', async (_, answer, cells, mark, penalty) => {
    const overrides = `${HEADER}ida,generals,#4.1,${cells}\n`;
    const submitted = { 'ida/a.ipynb': answer, 'ida/timestamp.txt': late['ida/timestamp.txt'] };
    const gradebook = await grade(submitted, { ...DEADLINE, 'overrides.csv': overrides });
    const text = renderStudentPage('ida', gradebook).replace(/<[^>]*>/g, '');
    const [, feedback = ''] = text.split(/Assignment 4\.\d/);
    expect(feedback).toContain(mark);
    expect(/\n(.*) points? after the penalty/.exec(feedback)?.[1]).toBe(penalty);
    expect(formatGradesJson(gradebook.grades)).not.toContain('BeforePenalty');
  });

  test('have all their errors reported together, with line numbers', async () => {
    const rows = {
      'eve,,4.1,1': "there is no student 'eve'",
      'ida,,04-Jan,1': "no notebook has an assignment '04-Jan'",
      'ida,,4.1,3': 'points must be a number from 0 to 2',
      'ida,,4.1,POINTS': "but are 'POINTS'",
      'ida,,4.1,,5': 'apply to a whole notebook',
      'ida,generals,,4': 'points need an assignment',
      'ida,generals,,,2/5/2021 23:59': 'could have the day or the month first',
      'ida,generals,4.2,2': 'line 2 already sets the points of ida for assignment 4.2',
    };
    const overrides = `${HEADER}ida,,4.2,1\n${Object.keys(rows).join('\n')}`;
    const error = await grade(late, { 'overrides.csv': overrides }).catch((thrown: Error) => thrown.message);
    expect(String(error).split('\n').slice(1)).toEqual(
      Object.values(rows).map((problem, i) => expect.stringMatching(`^  line ${i + 3}: .*${problem}`)),
    );
  });
});

test('in a randomly generated class, every file and student is accounted for, and no student is merged or split', async () => {
  const meet = requireCases('a student with two uploads', 'a student who may be split', 'an absent student');
  const names = [
    ['Wei', 'Chen'],
    ['Zoë', 'Müller'],
    ['Sean', "O'Neil"],
    ['Søren', 'de la Cruz'],
    ['伟', '陈'],
  ] as const;
  const spellings = [
    (first: string, last: string) => `${first} ${last}`,
    (first: string, last: string) => `${last}, ${first}`.normalize('NFD'),
    (first: string, last: string) => `${first} ${last}`.toUpperCase(),
    (first: string, last: string) => `${first} ${last}`.normalize('NFD').replace(/[\p{M}']/gu, ''),
  ];
  const contents: readonly ((
    text: string,
  ) => [name: string, content: string | Uint8Array, inner?: string])[] = [
    (text) => ['homework.ipynb', text],
    (text) => ['HW-1.IPYNB', text],
    (text) => ['a (1).ipynb.txt', text],
    (text) => ['work.zip', zip({ 'x/a.ipynb': text, '__MACOSX/x/._a.ipynb': '' }), '/x/a.ipynb'],
    () => ['homework.ipynb', '{"cells": 7'],
    () => ['homework.pdf', ''],
  ];
  const READABLE = 4;
  const upload = fc.record({ spelling: fc.constantFrom(...spellings), content: fc.nat(contents.length - 1) });
  const person = fc.record({
    name: fc.constantFrom(...names),
    uploads: fc.tuple(fc.option(upload), fc.option(upload)),
  });
  const untidyClass = fc.record({
    people: fc.array(person, { minLength: 2, maxLength: 6 }),
    layout: fc.constantFrom('Moodle', 'flat Moodle', 'Canvas'),
    packing: fc.constantFrom('', 'folder', 'zip'),
    hasRoster: fc.boolean(),
  });

  const property = fc.asyncProperty(untidyClass, async ({ people, layout, packing, hasRoster }) => {
    const submitted: Record<string, string | Uint8Array> = {};
    const inputs: { path: string; owner: number; sheet: number; isReadable: boolean }[] = [];
    for (const [sheet, text] of [generals, paxos].entries()) {
      const download: Record<string, string | Uint8Array> = {};
      const prefix = { '': '', folder: `submissions ${sheet}/`, zip: `submissions ${sheet}.zip/` }[packing];
      for (const [
        owner,
        {
          name: [first, last],
          uploads,
        },
      ] of people.entries()) {
        const one = uploads[sheet];
        if (!one) continue;
        const [file, content, inner = ''] = contents[one.content]!(text);
        const id = 1000 * (sheet + 1) + owner;
        const path =
          layout === 'Canvas'
            ? `${`${last}${first}`.toLowerCase().replace(/[^\p{L}]/gu, '')}_${500 + owner}_${id}_${file}`
            : `${moodle(one.spelling(first, last), id)}${layout === 'Moodle' ? '/' : '_'}${file}`;
        download[path] = content;
        inputs.push({ path: prefix + path + inner, owner, sheet, isReadable: one.content < READABLE });
      }
      if (Object.keys(download).length === 0) continue;
      if (packing === 'zip') submitted[prefix.slice(0, -1)] = zip(download);
      else for (const [path, content] of Object.entries(download)) submitted[prefix + path] = content;
    }
    fc.pre(inputs.some(({ isReadable }) => isReadable));
    const roster = `First name,Last name,Email\n${people.map(({ name }, i) => `${name},${i}@x.org\n`).join('')}`;
    const { files, students, grades, warningText } = await grade(
      submitted,
      hasRoster ? { 'roster.csv': roster } : {},
    );

    const placed = inputs.map((input) => {
      const report = files.find(({ path }) => path.normalize() === input.path.normalize());
      expect(report?.status).toBe(input.isReadable ? 'graded' : 'not graded');
      expect(report?.reason === '').toBe(input.isReadable);
      const own = grades.filter(({ student, file }) => student === report?.student && file === report.path);
      expect(own.some(({ points }) => points === 2)).toBe(input.isReadable);
      return { ...input, student: report!.student };
    });
    for (const [student, own] of groupBy(placed, ({ student }) => student)) {
      const { entry } = students.find(({ name }) => name === student)!;
      if (entry) expect(own.map(({ owner }) => `${owner}@x.org`)).toEqual(own.map(() => entry.email));
      // Without a roster, two Moodle namesakes who submitted different notebooks look like one person.
      const isUndecidable =
        !hasRoster && layout !== 'Canvas' && own.length === 2 && own[0]!.sheet !== own[1]!.sheet;
      if (!isUndecidable) expect(new Set(own.map(({ owner }) => owner)).size).toBe(1);
    }
    const isIdentified = ({ isReadable, sheet }: (typeof placed)[number]): boolean =>
      isReadable || (packing !== '' && placed.some((other) => other.sheet === sheet && other.isReadable));
    for (const [owner, own] of groupBy(placed, ({ owner }) => owner)) {
      const parts = [...new Set(own.map(({ student }) => student))];
      const hasNamesake = people.filter(({ name }) => name === people[owner]!.name).length > 1;
      const isClear = layout === 'Canvas' || (!hasNamesake && own.every(isIdentified));
      meet('a student with two uploads', isClear && own.length > 1);
      meet('a student who may be split', !isClear && parts.length > 1);
      if (isClear) expect(parts).toHaveLength(1);
      else if (parts.length > 1) for (const part of parts) expect(warningText.normalize()).toContain(part);
    }
    if (!hasRoster) return;
    expect(students.flatMap(({ entry }) => entry?.email ?? []).sort()).toEqual(
      people.map((_, i) => `${i}@x.org`),
    );
    for (const { name, entry, mayHaveSubmitted } of students.filter(({ uploads }) => uploads.length === 0)) {
      expect(warningText).toContain(name);
      meet('an absent student', !mayHaveSubmitted);
      if (!mayHaveSubmitted) expect(inputs.map(({ owner }) => `${owner}@x.org`)).not.toContain(entry?.email);
    }
  });
  await fc.assert(property, { seed: 42, numRuns: Number(process.env.CLASSES ?? 120) });
});
