// @module-tag long
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../src/notebook/check-assignments.js';
import { uploadFeedback, uploadWorksheet } from '../../grading/class/moodle-double.js';
import { right } from '../../grading/correct-answers.js';
import { chooseByTier } from '../../support/release-tier.js';
import { shareGrader, useOwnGraders } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { called, quorumlab } from '../run-cli.js';

shareGrader();

const notebook = (...cells: readonly string[]): string =>
  JSON.stringify({
    cells: cells.map((source) => ({ cell_type: 'code', source, outputs: [], metadata: {} })),
    metadata: {},
    nbformat: 4,
    nbformat_minor: 5,
  });
const stub = 'const f = (): number => todo();\ncheck.';
const formula = right.allRecorded as string;
const [plural, live] = [right.countMessages, right.liveIds] as [string, string];
const whole = notebook(plural, live);
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

test('grade applies late penalties, and its report shows answers that differ only in variable names side by side', async () => {
  const learner = right.decidedValue as string;
  const submission = (student: string) => `course/submitted/${student}/paxos/paxos.ipynb`;
  const folder = folderWith({
    'course/course.json': JSON.stringify({
      due: { paxos: '2021-02-01 12:00 +01:00' },
      late: { freeDays: 1, lostPerDay: 0.25 },
      onTime: ['paxos'],
    }),
    [submission('ada')]: notebook(learner),
    'course/submitted/ada/paxos/timestamp.txt': '2021-02-01 11:00:00.000000 UTC',
    [submission('bob')]: notebook(`// My own work.\n${learner.replaceAll('acceptorsIn', 'mine')}`),
    'course/submitted/bob/paxos/timestamp.txt': '2021-02-04 10:59:59 UTC',
    // A wrong answer that the notebook shows as right needs manual grading.
    [submission('zoe')]: notebook('check.decidedValue(null as any);').replace(
      '"outputs":[]',
      '"outputs":[{"data":{"text/plain":["✓ right (assignment 7.2, 4 of 4 points). So it was."]}}]',
    ),
    [submission('eve')]: notebook(learner.replace('.size > nodes / 2', '.size * 2 > nodes')),
  });
  expect(await called(['grade', 'course', '--canvas', 'canvas.csv', '--workers', '1'], folder)).toMatchObject(
    { code: 0, stderr: expect.stringMatching(/canvas.csv leaves out .*: zoe\./) },
  );
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  expect(
    read('course/results/grades.csv'),
  ).toBe(`student,notebook,assignment,points,possible,verdict,mistake,days late
ada,paxos,7.2,4,4,right,,0
bob,paxos,7.2,2,4,right,,3
eve,paxos,7.2,4,4,right,,0
zoe,paxos,7.2,,4,by hand,"The saved notebook shows this answer as right, but the grader disagrees: The check needs a function that it can call as decidedValue(accepts, nodes), but got null. It will be graded by hand.",0
`);
  expect(read('canvas.csv')).toBe(`Student,ID,SIS User ID,SIS Login ID,Section,paxos
Points Possible,,,,,4
ada,,,ada,,4
bob,,,bob,,2
eve,,,eve,,4
`);
  expect(read('course/results/students/bob.html')).toContain('3 days late: 2 points after the penalty.');
  const report = read('course/results/class.html');
  expect(report).toContain('Assignment 7.2, 2 students');
  expect(report.match(/<figcaption><strong>(\w+)/g)?.join()).toMatch(/ada.*bob/);
});

test('with per-student inputs, grade checks each answer against the inputs of the student who submitted it, and adds email addresses from the roster', async () => {
  const stub = 'const stops = (): number[] => todo();\ncheck.chain(stops);';
  const folder = folderWith({ 'generals.ipynb': notebook(stub) });
  const made = await called(['course', 'new', 'course', '--own-cases', '--from', 'generals.ipynb'], folder);
  expect(made).toMatchObject({ code: 0 });
  const handedOut = readFileSync(join(folder, 'course/source/generals/generals.ipynb'), 'utf8');
  expect(handedOut).toContain("check.chain(stops, 'your name');");

  const candidates = Array.from({ length: 400 }, (_, i) => [i % 20, Math.floor(i / 20)] as const);
  const stops = candidates.find((one) => check.chain(() => one, 'Ada Lovelace').verdict === 'right');
  const answer = handedOut.replace('todo()', JSON.stringify(stops));
  const submissions = {
    'Ada Lovelace_17_assignsubmission_file': answer.replace('your name', 'Ada Lovelace'),
    bob: answer.replace('your name', 'Ada Lovelace'),
    eve: answer.replace('your name', 'eve'),
    // The answer to the common case.
    zoe: notebook(right.chain as string),
  };
  for (const [student, text] of Object.entries(submissions)) {
    mkdirSync(join(folder, 'course/submitted', student));
    writeFileSync(join(folder, 'course/submitted', student, 'generals.ipynb'), text);
  }
  writeFileSync(
    join(folder, 'class.csv'),
    'First name,Surname,Email address\nAda,Lovelace,ada@example.org\n',
  );
  const grade = ['grade', 'course', '--workers', '1', '--students', 'class.csv'];
  expect(await called(grade, folder)).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(
      /^These students are not in class\.csv: bob, eve, zoe\. Moodle refuses .*totals\.csv until /,
    ),
  });
  expect(readFileSync(join(folder, 'course/results/totals.csv'), 'utf8')).toBe(
    'student,email,generals,total\nAda Lovelace,ada@example.org,3,3\nbob,,0,0\neve,,0,0\nzoe,,0,0\n',
  );
  const rows = readFileSync(join(folder, 'course/results/grades.csv'), 'utf8').trim().split('\n').slice(1);
  const points = rows.map((row) => row.split(',')).map(([student, , , points]) => `${student} ${points}`);
  expect(points).toEqual(['Ada Lovelace 3', 'bob 0', 'eve 0', 'zoe 0']);
  writeFileSync(join(folder, 'course/course.json'), '{ "ownCases": "yes" }');
  const { stderr } = await called(['grade', 'course'], folder);
  expect(stderr).toContain("must be true or false, but is 'yes'");
});

test('grades a class with correct, partial, empty, broken and hostile submissions', async () => {
  useOwnGraders();
  const folder = folderWith({
    'all/right/primer.ipynb': whole,
    'all/half/primer.ipynb': notebook(live, `${stub}countMessages(f);`),
    'all/deleted/primer.ipynb': notebook(plural),
    'all/copied/primer.ipynb': notebook(`${stub}countMessages(f);`, plural, `${stub}countMessages(f);`, live),
    'all/endless/primer.ipynb': notebook('check.countMessages(() => { for (;;); });', live),
    'all/=1+1/primer.ipynb': notebook('check.countMessages(() => "<b>=2</b>");', live),
    'all/lines/primer.ipynb': `\ufeff${whole.replaceAll('\\n', '\\r\\n')}`,
    'all/old/primer.ipynb': JSON.stringify({
      nbformat: 3,
      worksheets: [
        { cells: [plural, live].map((input) => ({ cell_type: 'code', input: input.split(/(?<=\n)/) })) },
      ],
    }),
    'all/empty/primer.ipynb': '',
    'all/merged/primer.ipynb': `<<<<<<< HEAD\n${whole}`,
    'all/notes/.ipynb_checkpoints/primer-checkpoint.ipynb': whole,
    'all/notes/primer.ipynb': notebook('const x = 1;'),
    // A cell from another notebook must not count twice, or be missing for the other students.
    'all/renamed/my homework.ipynb': notebook(plural, live, right.quorumSize as string, plural),
    'elsewhere/primer.ipynb': whole,
  });
  symlinkSync(join(folder, 'elsewhere'), join(folder, 'all', 'linked'));
  writeFileSync(join(folder, 'all', 'old', 'second.ipynb'), utf16(whole));

  const files = [
    '--out',
    'grades.csv',
    '--totals',
    'totals.csv',
    '--report',
    'class.html',
    '--feedback',
    'pages',
  ];
  const { code, stdout, stderr } = await called(['grade', 'all', ...files], folder);
  expect(code).toBe(0);
  expect(stderr.match(/^ {2}\S+(?=:)/gm)?.map((path) => path.trim())).toEqual(
    ['empty', 'merged', 'notes'].map((student) => `${student}/primer.ipynb`),
  );
  expect(stdout).toMatch(/^grades\.csv: \d+ grades for 13 students\n$/);

  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  const rows = read('grades.csv')
    .trim()
    .split('\n')
    .map((row) => row.split(',').slice(0, 6).join(' '));
  const graded = (student: string, first: string, second: string, others = '0 1 missing') =>
    [first, second, others, others, others].map((grade, i) => `${student} 00-start-here 0.${i + 1} ${grade}`);
  // The teacher decides about a file that could not be graded, so it has no points.
  const open = (student: string, verdict: string) =>
    graded(student, ` 1 ${verdict}`, ` 1 ${verdict}`, ` 1 ${verdict}`);
  expect(rows).toEqual([
    'student notebook assignment points possible verdict',
    ...graded("'=1+1", '0 1 wrong', '1 1 right'),
    ...graded('copied', '1 1 right', '1 1 right'),
    ...graded('deleted', '1 1 right', '0 1 missing'),
    ...open('empty', 'unreadable'),
    ...graded('endless', '0 1 stopped', '1 1 right'),
    ...graded('half', '0 1 not started', '1 1 right'),
    ...graded('lines', '1 1 right', '1 1 right'),
    ...graded('linked', '1 1 right', '1 1 right'),
    ...open('merged', 'unreadable'),
    ...open('notes', 'missing'),
    ...graded('old', '1 1 right', '1 1 right'),
    ...graded('renamed', '1 1 right', '1 1 right'),
    'renamed 09c-byzantine-without-clocks 9c.1 2 2 right',
    ...graded('right', '1 1 right', '1 1 right'),
  ]);
  expect(read('totals.csv').split('\n')[0]).toBe(
    'student,00-start-here,09c-byzantine-without-clocks,total,awaiting the teacher',
  );
  expect(read('totals.csv')).toContain('\nold,2,0,2,\n');
  expect(read('class.html')).toContain('conflict markers (&lt;&lt;&lt;&lt;&lt;&lt;&lt;)');
  expect(read('class.html')).toMatch(/Stopped answers.*00-start-here: 0\.1.*endless/s);
  expect(read('class.html')).not.toContain('<b>');
  expect(read('pages/half.html')).toContain('1 of 5 points.');
  expect(read('pages/=1+1.html')).not.toContain('<b>');
});

test('no row of points is offered for an answer whose versions differ in lateness', async () => {
  const lab = (answer: string) =>
    JSON.stringify({ cells: [{ cell_type: 'markdown', source: `**Answer A.1.** ${answer}` }] });
  const folder = folderWith({
    'course/course.json':
      '{ "timeZone": "UTC", "due": { "lab": "2021-02-01" }, "late": { "lostPerDay": 0.1 } }',
    'course/assignments/curve.ts': `import { writtenAnswer } from 'quorumlab';
export const curve = writtenAnswer({ id: 'A.1', points: 3, rubric: 'Names the majority.' });`,
    'course/source/lab/lab.ipynb': lab('*Write your answer here.*'),
    'course/submitted/ada/first/a.ipynb': lab('Two.'),
    'course/submitted/ada/first/timestamp.txt': '2021-02-01 10:00',
    'course/submitted/ada/second/a.ipynb': lab('Three.'),
    'course/submitted/ada/second/timestamp.txt': '2021-02-04 10:00',
  });
  const { stderr } = await called(['grade', 'course'], folder);
  expect(stderr).toContain('ada, lab, A.1 has versions that differ in lateness. Mark it on the class page');
  expect(stderr).not.toContain('POINTS');
});

test("written answers are left for manual grading, and regrading never overwrites the teacher's overrides", async () => {
  const text = (source: string) => ({ cell_type: 'markdown', source });
  const plot = { cell_type: 'code', source: 'draw();', outputs: [{ data: { 'image/svg+xml': '<svg/>' } }] };
  const lab = (...cells: readonly object[]) =>
    JSON.stringify({ cells: [text('Explain the curve.'), ...cells] });
  const blank = text('**Answer A.1.** *Write your answer here.*');
  const folder = folderWith({
    'course/course.json': '{ "due": { "lab": "2021-02-01 UTC" } }',
    'course/assignments/curve.ts': `import { writtenAnswer } from 'quorumlab';
export const curve = writtenAnswer({ id: 'A.1', points: 3, rubric: 'Names the majority.' });`,
    'course/source/lab/lab.ipynb': lab(blank),
    'course/submitted/ada/a.ipynb': lab(plot, text('**Answer A.1.** It needs <b>three</b>.')),
    'course/submitted/bob/a.ipynb': lab(blank, text('In a new cell.')),
    'course/submitted/eve/a.ipynb': lab(blank),
  });
  const read = (path: string) => readFileSync(join(folder, 'course', path), 'utf8');
  const { stderr } = await called(['grade', 'course'], folder);
  expect(stderr).toContain('  ada,lab,#A.1,POINTS,,,\n  bob,lab,#A.1,POINTS,,,\n');
  expect(read('results/totals.csv')).toBe(
    'student,lab,total,awaiting the teacher\nada,-,-,#A.1\nbob,-,-,#A.1\neve,0,0,\n',
  );
  expect(read('results/class.html')).toMatch(
    /<h2>Awaiting you.*<img .*needs <strong>three.*Names the majority.*In a new cell/s,
  );

  // Excel would otherwise save the first comment with an accent in a code page.
  expect(read('overrides.csv')).toMatch(/^\ufeffstudent,/);
  const edited = read('overrides.csv').replace('ada,lab,#A.1,,,,', 'ada,lab,#A.1,2.5,,,Nearly.');
  writeFileSync(join(folder, 'course/overrides.csv'), edited);
  expect((await called(['grade', 'course', '--totals', 'course/overrides.csv'], folder)).code).toBe(2);
  await called(['grade', 'course'], folder);
  expect(read('overrides.csv')).toBe(edited);
  expect(read('results/totals.csv')).toContain('ada,2.5,2.5,\nbob,-,-,#A.1\n');
  expect(read('results/students/ada.html')).toContain('Nearly.');
});

test('the totals for Moodle come with the condition for importing them, while any is open', async () => {
  const folder = folderWith({
    'course.json': '{ "students": "class.csv" }',
    'class.csv': 'Name,Email\nada,ada@example.org\nbob,bob@example.org\n',
    'source/a/a.ipynb': notebook(formula),
    'submitted/ada/a.ipynb': notebook(formula),
  });
  expect((await called(['grade', '.'], folder)).stderr).toMatch(/Do not import .*totals.csv yet/);
  expect((await called(['grade', '.', '--notebook', 'a'], folder)).stderr).not.toContain('Import');
});

test("course new writes the computer's time zone, and says so", async () => {
  const folder = folderWith({ 'a.ipynb': notebook(`${stub}allRecorded(f);`) });
  const env = { TZ: 'America/New_York' };
  const { stdout } = await quorumlab(['course', 'new', 'course', '--from', 'a.ipynb'], { cwd: folder, env });
  expect(stdout).toContain('America/New_York');
  expect(JSON.parse(readFileSync(join(folder, 'course/course.json'), 'utf8')).timeZone).toBe(env.TZ);
});

test('grading a group submission produces a filled-in Moodle worksheet and a feedback page for each member', async () => {
  const header =
    'Identifier,Full name,Status,Group,Grade,Maximum Grade,Last modified (submission),Last modified (grade)';
  const worksheet = (grade: string): string =>
    `${header}\n${['7,Ann Able', '8,Wei Chen'].map((who) => `Participant ${who},Submitted - 9 hours late,Red,${grade},3.00,"2 February 2021, 9:30 AM",-\n`).join('')}`;
  const answer = notebook("import { check } from 'quorumlab'; check.chain(() => [8, 1], 'Wei Chen');");
  const folder = folderWith({
    'course.json': '{"ownCases":true,"timeZone":"UTC","due":{"plan":"2021-02-01"},"late":{"lostPerDay":0.5}}',
    'source/plan/plan.ipynb': answer,
    'source/other/other.ipynb': whole,
    'submitted/Red_31_assignsubmission_file/a.ipynb': answer,
    'submitted/Red_31_assignsubmission_file/b.ipynb': whole,
    'sheet.csv': worksheet(''),
  });
  const args = ['grade', '.', '--workers', '1', '--notebook', 'plan', '--students', 'sheet.csv'];
  expect((await called([...args, '--moodle', 'sheet.csv'], folder)).stderr).toContain('would overwrite');
  expect(
    await called([...args, '--moodle', 'filled.csv', '--moodle-feedback', 'pages.zip'], folder),
  ).toMatchObject({ code: 0, stderr: '' });
  expect(readFileSync(join(folder, 'filled.csv'), 'utf8')).toBe(worksheet('1.5'));
  const participants = ['Ann Able', 'Wei Chen'].map((name, i) => ({
    id: 7 + i,
    name,
    group: { id: 31, name: 'Red' },
  }));
  expect(
    uploadWorksheet({ participants, maximum: 3 }, readFileSync(join(folder, 'filled.csv'), 'utf8')),
  ).toEqual([1.5, 1.5]);
  for (const page of uploadFeedback({ participants }, readFileSync(join(folder, 'pages.zip'))))
    expect(page).toContain('1.5 of 3 points.');
});

test('a grade in Moodle is replaced only if a filled worksheet has put it there', async () => {
  const formatWorksheet = (ann: string, bo: string): string =>
    `Identifier,Full name,Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)
Participant 1,Ann,No submission,${ann},2.00,-,-
Participant 2,Bo,No submission,${bo},2.00,-,-
`;
  const folder = folderWith({
    'course.json': '{"students":"sheet.csv"}',
    'source/hw.ipynb': notebook('check.allRecorded(f);'),
    'submitted/Ann/hw.ipynb': notebook('check.allRecorded(() => 7);'),
    'submitted/Bo/hw.ipynb': notebook('check.allRecorded(() => 7);'),
  });
  const grade = async (worksheet: string, ...flags: string[]): Promise<void> => {
    writeFileSync(join(folder, 'sheet.csv'), worksheet);
    expect((await called(['grade', '.', '--workers', '1', ...flags], folder)).code).toBe(0);
  };
  await grade(formatWorksheet('', ''));
  // The teacher has given Ann a 0 in Moodle, which the grader computes too.
  await grade(formatWorksheet('0.00', ''), '--moodle', 'filled.csv');
  writeFileSync(
    join(folder, 'overrides.csv'),
    'student,assignment,points\nAnn,allRecorded,1\nBo,allRecorded,1\n',
  );
  await grade(formatWorksheet('0.00', '0.00'), '--moodle', 'filled.csv');
  const rows = readFileSync(join(folder, 'filled.csv'), 'utf8').trim().split('\n').slice(1);
  expect(rows.map((row) => row.split(',')[3])).toEqual(['', '1']);
});

test("a renamed student's old page is deleted, and any other file in the folder stays", async () => {
  const answer = notebook('check.allRecorded(() => 7);');
  const folder = folderWith({
    'a/hopper/hw.ipynb': answer,
    'b/eve/hw.ipynb': answer,
    'class.csv': 'First name,Last name\nGrace,Hopper\n',
    'pages/notes.html': '<!doctype html><p>Mine',
  });
  const grade = (...args: string[]) =>
    called(['grade', ...args, '--workers', '1', '--feedback', 'pages'], folder);
  await grade('a');
  await grade('b', '--out', 'b.csv');
  await grade('a', '--students', 'class.csv');
  const pages = readdirSync(join(folder, 'pages')).filter((name) => name.endsWith('.html'));
  expect(pages.sort()).toEqual(['Grace Hopper.html', 'eve.html', 'notes.html']);
});

test.each([
  ['--students other.csv --moodle listed.csv', 'would overwrite'],
  ['--totals both.csv --moodle both.csv', "Two results would be written to 'both.csv'"],
  ['--overrides a.csv --overrides b.csv', '--overrides takes one file'],
])('options that would displace a file are refused: %s', async (flags, message) => {
  const folder = folderWith({ 'course.json': '{"students":"listed.csv"}', 'submitted/ada/a.ipynb': whole });
  const { code, stderr } = await called(['grade', '.', ...flags.split(' ')], folder);
  expect(stderr).toContain(message);
  expect(code).not.toBe(0);
});

test('a part of a course is refused, with the command that applies its overrides', async () => {
  const folder = folderWith({
    'course/course.json': '{}',
    'course/overrides.csv': 'student,assignment,points\nAda,countMessages,0.5\n',
    'course/submitted/week1/Ada_12_assignsubmission_file/a.ipynb': whole,
  });
  const { code, stderr } = await called(['grade', 'course/submitted/week1'], folder);
  expect(code).not.toBe(0);
  expect(existsSync(join(folder, 'grades.csv'))).toBe(false);
  const named = /quorumlab grade ["']?(.*course)/.exec(stderr)?.[1] ?? '';
  await called(['grade', named, '--workers', '1'], folder);
  expect(readFileSync(join(folder, 'course/results/grades.csv'), 'utf8')).toContain(
    ',0.1,0.5,1,set by teacher',
  );
});

test('students with the same name are graded on the same per-student inputs', async () => {
  const answer = notebook("import { check } from 'quorumlab'; check.chain(() => [8, 1], 'Wei Chen');");
  const folder = folderWith({
    'course.json': '{ "ownCases": true }',
    'submitted/Wei Chen_12_assignsubmission_file/a.ipynb': answer,
    'submitted/Wei Chen_13_assignsubmission_file/a.ipynb': answer,
    'submitted/chenwei_5176_90210_a.ipynb': answer,
  });
  await called(['grade', '.', '--workers', '1'], folder);
  // Without a roster, the points stay open, because the uploads may be one student's.
  expect(readFileSync(join(folder, 'results/grades.csv'), 'utf8').match(/,8\.2,,3,right/g)).toHaveLength(3);
});

test("cached grades are reused until an assignment's points change", async () => {
  const folder = folderWith({
    'course.json': '{}',
    'source/a/a.ipynb': notebook(formula),
    'submitted/ada/a.ipynb': notebook(formula),
  });
  const grade = async () => {
    // The final grade would otherwise stay, whatever the cache says.
    await called(['grade', '.', '--regrade'], folder);
    return readFileSync(join(folder, 'results/grades.csv'), 'utf8');
  };
  expect(await grade()).toContain('ada,a,1.1,2,2,right');
  const cache = join(folder, 'results/.grades.csv.cache');
  const marked = readFileSync(cache, 'utf8').replace('"points":2', '"points":1');
  const resume = () => {
    writeFileSync(join(folder, 'results/grades.csv.unfinished'), `${marked}{"key":"cut`);
    return grade();
  };
  expect(await resume()).toContain('ada,a,1.1,1,2,right');
  writeFileSync(join(folder, 'course.json'), '{ "points": { "1.1": 3 } }');
  expect(await resume()).toContain('ada,a,1.1,3,3,right');

  // Points that were changed for nbgrader count here too.
  writeFileSync(join(folder, 'course.json'), '{}');
  writeFileSync(
    join(folder, 'source/a/a.ipynb'),
    notebook(formula).replace('"metadata":{}', '"metadata":{"nbgrader":{"points":6}}'),
  );
  expect(await grade()).toContain('ada,a,1.1,6,6,right');
});

test('a killed grading run resumes and produces identical output', async () => {
  const count = chooseByTier({ ci: 6, release: 12 });
  const students = Object.fromEntries(
    Array.from({ length: count }, (_, i) => [`all/student ${i}/a.ipynb`, notebook(`// ${i}\n${formula}`)]),
  );
  // The run kills itself, because on a busy machine it could finish before this process looked at its journal.
  const killer = `import { existsSync, readFileSync } from 'node:fs';
    setInterval(() => {
      const text = existsSync('grades.csv.unfinished') ? readFileSync('grades.csv.unfinished', 'utf8') : '';
      if (text.split('\\n').length > 2) process.kill(process.pid, 'SIGKILL');
    }, 1).unref();`;
  const folder = folderWith({ ...students, 'killer.mjs': killer });
  const journal = join(folder, 'grades.csv.unfinished');
  const lines = () => readFileSync(journal, 'utf8').split('\n').length - 1;
  const stopped = await quorumlab(['grade', 'all', '--workers', '1'], {
    cwd: folder,
    env: { NODE_OPTIONS: '--import=./killer.mjs' },
  });
  expect(stopped.code).toBeNull();
  const before = lines();
  expect(before).toBeLessThan(count);
  expect(existsSync(join(folder, 'grades.csv'))).toBe(false);

  expect(await called(['grade', 'all', '--workers', '1'], folder)).toMatchObject({ code: 0 });
  const resumed = readFileSync(join(folder, 'grades.csv'), 'utf8');
  expect(existsSync(journal)).toBe(false);
  useOwnGraders();
  await called(['grade', 'all', '--out', 'again.csv', '--workers', '2'], folder);
  expect(resumed).toBe(readFileSync(join(folder, 'again.csv'), 'utf8'));
});

test.each([
  [['nowhere'], "'nowhere' cannot be read"],
  [['empty'], "There is no notebook to grade in 'empty'. Put each student's notebooks in a subfolder"],
  [['empty', '--out', 'grades.xlsx'], "--out must end in .csv or .json, but is 'grades.xlsx'."],
  [['empty', '--moodle', 'filled.csv'], 'name it with --students'],
  [['empty', '--canvas-feedback', 'pages'], "--canvas-feedback must end in .zip, but is 'pages'."],
  [['empty', '--workers', '0'], '--workers must be a whole number of at least 1, but is 0.'],
])('refuses the arguments %j', async (args, message) => {
  const folder = folderWith({ 'empty/readme.txt': '' });
  const { code, stderr } = await called(['grade', ...args], folder);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
});

test('a saved answer keeps its points beside an experiment that is refused, or goes to the teacher if that is above its check', async () => {
  const refused = 'sweep(() => paxosRound(), { trials: 5 }, { workers: 1, until: 0 });';
  const saved = '"outputs":[{"data":{"text/plain":["✓ right (assignment 7.2, 4 of 4 points). So it was."]}}]';
  const folder = folderWith({
    'course/course.json': '{}',
    'course/submitted/ada/paxos/paxos.ipynb': notebook(refused, `${right.decidedValue}\n${refused}`),
    'course/submitted/bob/paxos/paxos.ipynb': notebook(`${refused}\n${right.decidedValue}`).replace(
      '"outputs":[]',
      saved,
    ),
  });
  await called(['grade', 'course', '--workers', '1'], folder);
  const grades = readFileSync(join(folder, 'course/results/grades.csv'), 'utf8');
  expect(grades).toMatch(/ada,.*,7\.2,4,4,right/);
  expect(grades).toMatch(/bob,.*,7\.2,,4,by hand,.*third argument/);
});
