// @module-tag long
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { executeNotebook } from '../../../src/cli/notebook-runner.js';
import { tallyPoints } from '../../../src/notebook/my-points.js';
import { confirmAll, releaseConfirmed } from '../../grading/release/edited-course.js';
import { shareGrader } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { called, quorumlab, root } from '../run-cli.js';

shareGrader();

/** A cell that starts with `**` is Markdown. */
const notebook = (...cells: readonly string[]): string =>
  JSON.stringify({
    cells: cells.map((source) =>
      source.startsWith('**')
        ? { cell_type: 'markdown', source, metadata: {} }
        : { cell_type: 'code', source, outputs: [], execution_count: null, metadata: {} },
    ),
    metadata: { kernelspec: { name: 'quorumlab', display_name: 'TypeScript', language: 'typescript' } },
    nbformat: 4,
    nbformat_minor: 4,
  });

const formula = 'const chance = (count: number, loss: number): number => todo();\ncheck.allRecorded(chance);';

test('course release writes student copies to another folder or to a ZIP file', async () => {
  const folder = folderWith({ 'mine/a.ipynb': notebook(formula) });
  const release = (...flags: readonly string[]) => releaseConfirmed(['mine', '--to', ...flags], folder);
  expect(await release('theirs')).toEqual({ code: 0, stdout: `${join('theirs', 'a.ipynb')}\n`, stderr: '' });
  expect((await release('mine')).stderr).toContain(
    'would be overwritten. Choose a different folder with --to',
  );
  expect((await release('mine.zip', '--git')).stderr).toContain(
    "--git needs a folder, but --to is 'mine.zip'",
  );

  expect(await release('theirs.zip')).toMatchObject({ code: 0, stdout: 'theirs.zip: 1 notebook\n' });
  const unzipped = unzipSync(readFileSync(join(folder, 'theirs.zip')));
  const path = join(folder, 'theirs', 'a.ipynb');
  expect(new TextDecoder().decode(unzipped['a.ipynb'])).toBe(readFileSync(path, 'utf8'));
});

test.each([
  [{ due: { a: '12/4/2026 11:59 PM' } }, 'could have the day or the month first'],
  [{ late: { lostPerDay: '10%' } }, 'late.lostPerDay must be a fraction'],
  [{ due: { b: '2026-12-04', c: '2026-12-04' } }, 'deadline for c, but no notebook has that name'],
])('course release writes nothing if course.json has %j', async (settings, problem) => {
  const folder = folderWith({
    'course/course.json': JSON.stringify(settings),
    'course/source/a/a.ipynb': notebook(formula),
    'course/source/b/b.ipynb': notebook('check.isQuorum(todo());'),
  });
  for (const from of ['course', 'course/source/a']) {
    const { code, stderr } = await called(['course', 'release', from, '--to', 'students'], folder);
    expect(code).not.toBe(0);
    expect(stderr).toContain(problem);
    expect(existsSync(join(folder, 'students'))).toBe(false);
  }
});

test('grade says to delete the feedback pages of earlier runs', async () => {
  const folder = folderWith({ 'class/ada/a.ipynb': notebook(formula), 'pages/bob.html': '' });
  const { stderr } = await called(['grade', 'class', '--feedback', 'pages'], folder);
  expect(stderr).toContain('outdated grades: bob.html. Delete them');
});

test('course release --git commits the student copies to a repository', { tags: ['git'] }, async () => {
  const folder = folderWith({ 'mine/a.ipynb': notebook(formula) });
  const release = () => releaseConfirmed(['mine', '--to', 'theirs', '--git'], folder);
  for (const who of ['AUTHOR', 'COMMITTER']) {
    vi.stubEnv(`GIT_${who}_NAME`, 'A teacher');
    vi.stubEnv(`GIT_${who}_EMAIL`, 'teacher@example.org');
  }
  expect((await release()).code).toBe(0);
  expect((await release()).stdout).toContain('Nothing has changed since the last commit.');
  const log = execFileSync('git', ['-C', join(folder, 'theirs'), 'log', '--format=%an: %s']);
  expect(String(log)).toBe('A teacher: Release notebooks\n');

  renameSync(join(folder, 'mine/a.ipynb'), join(folder, 'mine/b.ipynb'));
  rmSync(join(folder, 'theirs/a.ipynb'));
  await release();
  const committed = execFileSync('git', ['-C', join(folder, 'theirs'), 'ls-tree', '--name-only', 'HEAD']);
  expect(String(committed)).toBe('b.ipynb\n');

  const listCommitted = () => String(execFileSync('git', ['-C', join(folder, 'theirs'), 'ls-files']));
  writeFileSync(join(folder, 'mine/cut.svg'), '<svg/>');
  writeFileSync(join(folder, 'mine/b.ipynb'), notebook('**A cut.** ![](cut.svg)', formula));
  await release();
  expect(listCommitted()).toBe('b.ipynb\ncut.svg\n');
  writeFileSync(join(folder, 'mine/b.ipynb'), notebook(formula));
  rmSync(join(folder, 'theirs/cut.svg'));
  await release();
  expect(listCommitted()).toBe('b.ipynb\n');
  vi.unstubAllEnvs();
});

test('git ignores a whole course created inside this repository, and the roster of a course created elsewhere', {
  tags: ['git'],
}, async () => {
  const course = mkdtempSync(join(root, 'example-course-'));
  onTestFinished(() => rmSync(course, { recursive: true }));
  const folder = folderWith({ 'a.ipynb': notebook(formula) });
  /** Creates a course, and lists the files that a repository around it would take. */
  async function listAdded(path: string): Promise<string[]> {
    expect((await called(['course', 'new', path, '--from', 'a.ipynb'], folder)).code).toBe(0);
    for (const file of ['class.csv', 'assignments/hidden.ts']) writeFileSync(join(path, file), 'secret');
    const git = (...args: string[]) =>
      execFileSync('git', ['--git-dir', join(folder, 'git'), '--work-tree', path, ...args], { cwd: path });
    git('init', '--quiet');
    return String(git('ls-files', '--others', '--exclude-standard'))
      .split('\n')
      .filter(Boolean);
  }
  expect(await listAdded(course)).toEqual([]);
  const outside = await listAdded(join(folder, 'course'));
  expect(outside).toContain('assignments/hidden.ts');
  expect(outside).not.toContain('class.csv');
});

test("git ignores the class's pages and the grades that the help's examples write into the clone", {
  tags: ['git'],
}, async () => {
  const files = ['class.html', 'grades.csv', 'marks.json', 'grades.csv.unfinished', 'feedback.zip'];
  expect(String(execFileSync('git', ['check-ignore', ...files], { cwd: root }))).toBe(
    `${files.join('\n')}\n`,
  );

  const folder = folderWith({ 'class/ada/a.ipynb': notebook(formula), 'pages/.gitignore': 'mine.txt' });
  await called(['grade', 'class', '--feedback', 'pages'], folder);
  execFileSync('git', ['init', '--quiet'], { cwd: folder });
  const ignored = ['pages/ada.html', 'pages/mine.txt'];
  expect(existsSync(join(folder, 'pages/ada.html'))).toBe(true);
  expect(String(execFileSync('git', ['check-ignore', ...ignored], { cwd: folder }))).toBe(
    `${ignored.join('\n')}\n`,
  );
});

test('git ignores the grades that are written to any folder of the clone', { tags: ['git'] }, async () => {
  const marks = mkdtempSync(join(root, 'example-marks-'));
  onTestFinished(() => rmSync(marks, { recursive: true }));
  const folder = folderWith({
    'course/course.json': '{}',
    'course/source/a/a.ipynb': notebook(formula),
    'course/submitted/ada/a.ipynb': notebook(formula),
  });
  const files = { out: 'week [1].csv', totals: 'all/totals.csv', report: 'a.html', overrides: 'mine.csv' };
  writeFileSync(join(marks, files.overrides), 'student,assignment,points\n');
  const flags = Object.entries(files).flatMap(([flag, file]) => [`--${flag}`, join(marks, file)]);
  expect((await called(['grade', 'course', ...flags], folder)).code).toBe(0);
  const added = execFileSync('git', ['ls-files', '--others', '--exclude-standard'], { cwd: marks });
  expect(String(added)).toBe('.gitignore\nall/.gitignore\n');
});

test('a course is created from several notebooks, unless two have the same name', async () => {
  const folder = folderWith(
    Object.fromEntries(['a', 'b', 'c', 'old/a'].map((name) => [`${name}.ipynb`, notebook(formula)])),
  );
  const create = (course: string, other: string) =>
    called(['course', 'new', course, '--from', 'a.ipynb', '--from', other], folder);
  expect(await create('two', 'b.ipynb')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('2 notebooks'),
  });
  expect((await create('clash', 'old')).stderr).toContain('have the same name');
});

const readPage = (name: string): string =>
  readFileSync(join(root, 'docs', name), 'utf8').replaceAll('\r\n', '\n');

/** The indented commands are left out, because they need a worksheet from Moodle. */
const listCommands = (text: string): string[] => text.match(/(?<=^npx --no-install quorumlab ).*/gm) ?? [];

test('the commands of docs/course.md work when typed in order, and give the results that it states', async () => {
  const folder = folderWith({});
  cpSync(join(root, 'notebooks'), join(folder, 'notebooks'), { recursive: true });
  const page = readPage('course.md');
  const [handOut = '', grade = '', rest = ''] = page.split(/^### [45]\. .*/m);
  async function typeCommands(text: string): Promise<string> {
    expect(listCommands(text)).not.toEqual([]);
    let output = '';
    for (const command of listCommands(text)) {
      const result = await called(command.split(' '), folder);
      expect(result, command).toMatchObject({ code: 0 });
      output += result.stdout + result.stderr;
    }
    return output;
  }
  const readResult = (name: string) => readFileSync(join(folder, 'trial', 'results', name), 'utf8');

  await typeCommands(handOut);
  const copy = join(folder, /open `(trial\/submitted\/.*?)`/.exec(page)?.[1] ?? '');
  const answered = readFileSync(copy, 'utf8')
    .replace('return todo()', `return ${/the wrong answer `(.*?)`/.exec(page)?.[1]}`)
    .replace('*Write your answer here.*', 'Each general sends its input four times.');
  writeFileSync(copy, answered);

  const output = await typeCommands(grade);
  expect(output).toContain('4 grades for 1 student');
  expect(output).toContain('#bounded-losses is the id of assignment 4.3');
  expect(readResult('totals.csv')).toMatch(/^ada,-,/m);
  expect(readResult('class.html')).toContain('Each general sends its input four times.');
  writeFileSync(join(folder, 'trial', 'overrides.csv'), 'student,assignment,points\nada,#bounded-losses,2\n');

  await typeCommands(rest);
  expect(readResult('totals.csv').split(/\r?\n/)).toContain(/has the row `(.*?)`/.exec(page)?.[1]);
  expect(readResult('students/ada.html')).toContain(/shows (\d+ of \d+ points)/.exec(page)?.[1]);
  expect(readResult('grades.csv')).toMatch(/^ada,04-two-generals,4\.2,0,3,wrong,/m);
});

const quote = (pattern: RegExp): string => pattern.exec(readPage('assignments.md'))?.[1] as string;
const solution = quote(/^```typescript\n(.*?)^```/ms);

const createCourse = (answer: string): string =>
  folderWith({
    'course/course.json': '{ "points": { "allRecorded": 5 } }',
    'course/assignments/commit.ts': quote(/^```ts\n(.*?)^```/ms),
    'course/source/commit/commit.ipynb': notebook(
      "import '../../assignments/commit';",
      '**A.1 (4 points).** Write a participant.',
      answer,
      '**1.2 (2 points).** There are 6 points in all.',
      `${formula}\nconsole.log('A line after the check.');`,
    ),
  });

test('the two-phase commit example of docs/assignments.md is released, answered and graded', async () => {
  const folder = createCourse(solution);
  await confirmAll(join(folder, 'course'));
  expect(await quorumlab(['course', 'release', 'course', '--to', 'students'], { cwd: folder })).toMatchObject(
    {
      code: 0,
      stderr: '',
    },
  );
  const released = readFileSync(join(folder, 'students', 'commit.ipynb'), 'utf8');
  expect(released).not.toMatch(/lost messages|node\.input|assignments\/commit/);
  expect(released).toContain('**1.2 (5 points).** There are 9 points in all.');

  const vote = (isYes: string) => `node.send(from, { type: ${isYes} ? 'Yes' : 'No' })`;
  const answers = {
    careful: vote("node.input !== 'no'"),
    eager: `${vote("node.input === 'yes'")}; node.decide(node.input === 'yes' ? 'commit' : 'abort')`,
    fitted: vote("node.id === 1 || node.input === 'yes'"),
  };
  const submission = (student: string) => join(folder, 'course', 'submitted', student, 'renamed.ipynb');
  for (const [student, answer] of Object.entries(answers)) {
    mkdirSync(join(submission(student), '..'), { recursive: true });
    const text = released
      .replace('return todo()', answer)
      .replace('=> todo()', '=> (1 - loss) ** (count * count - count)');
    writeFileSync(submission(student), text);
  }

  const { notebook: executed, failed } = await executeNotebook(submission('eager'));
  expect(failed).toBeNull();
  const shown = executed.cells.flatMap(({ outputs = [] }) =>
    outputs.flatMap(({ data }) => (data ? [data] : [])),
  );
  expect(shown).toHaveLength(2);
  expect(String(shown[0]?.['text/plain'])).toContain(quote(/^> (○.*)/m));
  expect(String(shown[0]?.['text/html'])).toMatch(/<img alt="Space-time diagram.*final state.*Hint 2/s);
  expect(String(shown[1]?.['text/plain'])).toContain('5 of 5 points');
  const bytes = new TextEncoder().encode(JSON.stringify(executed));
  expect(tallyPoints([{ file: 'renamed.ipynb', bytes }])[0]).toMatchObject({ points: '6 of 9' });

  expect(await called(['grade', 'course', '--workers', '1'], folder)).toMatchObject({ code: 0 });
  const grades = readFileSync(join(folder, 'course', 'results', 'grades.csv'), 'utf8');
  for (const row of [
    'careful,commit,A.1,4,4,right',
    'careful,commit,1.2,5,5,right',
    'eager,commit,A.1,1,4,known mistake',
    'fitted,commit,A.1,1,4,wrong',
  ])
    expect(grades).toContain(row);
});

test.each([
  [solution.replace("=== 'yes'", "=== 'no'"), /assignment A.1: the solution earns 0 of 4 points/],
  [solution.replace(/.*SOLUTION\n/g, ''), /assignment A.1: the stub earns 4 of 4 points/],
  [
    solution.replace("=== 'yes'", "=== 'yes' && process.pid > 0"),
    /A.1: the grader cannot confirm the solution.*needs process.*check a smaller case/,
  ],
])(
  'course release fails unless the model solution earns full points and the unanswered stub earns none (case %#)',
  async (answer, message) => {
    const folder = createCourse(answer);
    const { code, stderr } = await called(['course', 'release', 'course', '--to', 'students'], folder);
    expect([code, existsSync(join(folder, 'students'))]).toEqual([2, false]);
    expect(stderr).toMatch(message);
  },
);
