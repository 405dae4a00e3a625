/** A release holds only what the teacher has seen. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { refuseUnconfirmed } from '../../../src/grading/release/confirmations.node.js';
import { type Cell, getSource } from '../../../src/jupyter/notebook.js';
import { listFiles } from '../../../src/util/files/release-files.node.js';
import { called, root } from '../../cli/run-cli.js';
import { readPackedFile } from '../../support/releases.js';
import { shareGrader } from '../../support/shared-grader.js';
import { folderWith } from '../../support/temp-folder.js';
import { code, text } from '../../updates/sample-notebooks.js';
import {
  append,
  confirm,
  confirmAll,
  createCourse,
  type Edit,
  edit,
  FORMULA,
  fill,
  releaseConfirmed,
  SNAPSHOTS,
} from './edited-course.js';

shareGrader();

const CHECK = 'check.allRecorded(';
const FOLDER = `course/source/${SNAPSHOTS}`;

const insertBelow =
  (marker: string, ...added: Cell[]): Edit =>
  (cells) =>
    cells.flatMap((cell) => (getSource(cell).includes(marker) ? [cell, ...added] : cell));
const note = (source: string): Edit => insertBelow(CHECK, text('note', source));
const show = (source: string): Edit => append(text('pictures', source));

test.each<[string, Edit]>([
  ['a comment above todo()', edit(CHECK, (source) => `// ${FORMULA}\n${source}`)],
  ['a scratch cell', insertBelow(CHECK, code('mine', `(nodes: number, loss: number) => ${FORMULA};`))],
  ['a cell below a written answer', insertBelow('**Answer 1.4', text('mine', `**Solution.** ${FORMULA}`))],
  ['a folded model answer', note(`<details><summary>Model answer</summary>${FORMULA}</details>`)],
  ['a section named Solution', note(`### Solution\n\n${FORMULA}`)],
  ['text above a new heading', note(`${FORMULA}\n\n## More`)],
  ['a fence with a line like a heading', note(`\`\`\`python\n# Python\n${FORMULA}\n\`\`\``)],
  ['a cell below a heading', note(`### Marking notes\n\n${FORMULA}`)],
  ["the chapter's end", append(text('mine', FORMULA))],
  [
    'the title',
    (cells) =>
      cells.map((cell, i) => (i === 0 ? { ...cell, source: `${getSource(cell)}\n\n${FORMULA}` } : cell)),
  ],
  ['a raw cell', insertBelow(CHECK, { cell_type: 'raw', source: FORMULA })],
  ['a hint of the question', edit('**1.2 (', (source) => `${source}\n\n${FORMULA}`)],
  ["a comment in the figure's cell", edit('// Your figure', (source) => `${source}\n// ${FORMULA}`)],
  [
    "a cell below the teacher's own question",
    append(text('question', '**A.1 (0 points).** Why?'), text('mine', FORMULA)),
  ],
])('an answer in %s stops the release, which shows it', async (_, change) => {
  const course = await createCourse();
  course.save(course.source, change);
  const { code, stderr } = await course.release();
  expect(stderr).toContain(FORMULA);
  expect(stderr).toContain('course confirm');
  expect([code, course.has('students')]).toEqual([2, false]);
});

test('marked solutions, comments and new points need no confirmation', async () => {
  const course = await createCourse(SNAPSHOTS, '--own-cases');
  const block = `// BEGIN SOLUTION\n// ${FORMULA}\n// END SOLUTION`;
  for (const change of [
    fill('allRecorded', `/* BEGIN SOLUTION */ ${FORMULA} /* END SOLUTION */`),
    edit('// Your figure', (source) => `${source}\n${block}`),
    edit('**1.2 (', (source) => `<!-- ${FORMULA} -->\n${source.replace('2 points', '30 points')}`),
    edit('**Answer 1.3', (source) => `${source}\n\n<!-- ${FORMULA} -->`),
    insertBelow(
      CHECK,
      code('block', block),
      code('empty', ''),
      { ...code('tagged', `// ${FORMULA}`), metadata: { tags: ['remove-cell'] } },
      { ...text('markers', FORMULA), metadata: { tags: ['remove-cell'] } },
      text('folded', `<details><summary>Solution</summary>${FORMULA}</details>`),
      text('model-answer', `<!-- BEGIN SOLUTION -->\n${FORMULA}\n<!-- END SOLUTION -->`),
    ),
  ])
    course.save(course.source, change);
  course.write('course/course.json', '{ "ownCases": true, "points": { "allRecorded": 30 } }');
  expect(await course.release()).toMatchObject({ code: 0, stderr: '' });
  expect(course.read(course.handout)).not.toContain(FORMULA);
  const ids = JSON.parse(course.read(course.handout)).cells.map(({ id }: Cell) => id);
  for (const id of ['block', 'model-answer']) expect(ids).not.toContain(id);
});

test.each([`${FOLDER}/Untitled.ipynb`, 'course/source/notes.ipynb'])(
  'the cells of %s stop the release',
  async (path) => {
    const course = await createCourse();
    course.write(path, format(code('mine', `// ${FORMULA}`)));
    expect(await course.release()).toMatchObject({ code: 2, stderr: expect.stringContaining(FORMULA) });
  },
);

test("a handout keeps the workbook's folded solutions, but not one that the teacher has edited", async () => {
  const course = await createCourse();
  const count = (text: string): number => text.split('<summary>Solution').length - 1;
  const all = count(readFileSync(join(root, 'notebooks', `${SNAPSHOTS}.ipynb`), 'utf8'));
  expect(await course.release()).toMatchObject({ code: 0, stderr: '' });
  expect(count(course.read(course.handout))).toBe(all);
  course.save(
    course.source,
    edit('**Figure 1.3.**', (source) => source.replace('Solution</summary>', `$&${FORMULA}`)),
  );
  await course.releaseConfirmed();
  expect(count(course.read(course.handout))).toBe(all - 1);
  expect(course.read(course.handout)).not.toContain(FORMULA);
});

test('the sheets of an earlier edition need no confirmation, whether the course or the release makes them', async () => {
  const name = `${SNAPSHOTS}.ipynb`;
  const cwd = folderWith({
    [name]: JSON.stringify(readPackedFile<object>('303dc9c1', 'notebooks.json.gz')[name]),
  });
  for (const [course, flags] of [
    ['whole', []],
    ['sheets', ['--sheets']],
  ] as const) {
    await called(['course', 'new', course, '--from', name, ...flags], cwd);
    for (const more of [[], ['--sheets']])
      expect(await called(['course', 'confirm', course, ...more], cwd)).toMatchObject({
        code: 0,
        stderr: '',
      });
  }
});

test("an earlier edition's notebook that no longer runs gets one warning", async () => {
  const name = '06-paxos-algorithm.ipynb';
  const notebook = readPackedFile<{ cells: Cell[] }>('8c1652e5', 'notebooks.json.gz')[name];
  const cells = notebook?.cells.filter(
    (cell) => cell.cell_type === 'code' && getSource(cell).includes('paxosCrash({'),
  );
  const cwd = folderWith({ [name]: JSON.stringify({ ...notebook, cells }) });
  const { code, stderr } = await called(['course', 'release', name, '--to', 'students'], cwd);
  expect([code, stderr.match(/earlier edition.*no longer runs/g)?.length]).toEqual([0, 1]);
});

test('one command confirms cells and files, and the next release asks only about what has changed', async () => {
  const course = await createCourse();
  course.save(course.source, insertBelow(CHECK, text('first', 'Mind the loss.'), text('second', 'Draw it.')));
  course.write(`${FOLDER}/data/rates.csv`, 'loss\n0.1\n');
  course.write(`${FOLDER}/other.csv`, 'loss\n0.2\n');
  const first = (await course.release()).stderr;
  expect(first).toMatch(/is new.*Mind the loss.*Draw it.*data\/rates\.csv.*other\.csv/s);
  await confirm(first, course.cwd);
  expect(await course.release()).toMatchObject({ code: 0, stderr: '' });
  expect(course.read(course.handout)).toContain('Draw it.');
  expect(course.read('students/data/rates.csv')).toBe('loss\n0.1\n');

  course.save(
    course.source,
    edit('Draw it.', () => FORMULA),
  );
  course.write(`${FOLDER}/data/rates.csv`, 'loss\n0.3\n');
  const repeated = await called(/quorumlab (.*)/.exec(first)?.[1]?.split(' ') ?? [], course.cwd);
  expect(repeated).toMatchObject({ code: 2, stderr: expect.stringContaining('Nothing was confirmed') });
  const second = (await course.release()).stderr;
  for (const changed of ['- Draw it.', `+ ${FORMULA}`, 'rates.csv']) expect(second).toContain(changed);
  for (const same of ['Mind the loss', 'other.csv']) expect(second).not.toContain(same);
  expect(course.read(course.handout)).not.toContain(FORMULA);
});

test('a release of sheets asks only about the cells on the sheets', async () => {
  const course = await createCourse();
  course.save(course.source, insertBelow('**1.2 (', text('on', 'Mind the loss.')));
  course.save(course.source, insertBelow('**Answer 1.4', text('off', FORMULA)));
  const { stderr } = await course.release('students', '--sheets');
  expect(stderr).not.toContain(FORMULA);
  await confirm(stderr, course.cwd);
  expect((await course.release('students', '--sheets')).code).toBe(0);
  expect((await course.release()).stderr).toContain(FORMULA);
});

test('a line that is added is shown, even if the cell has it already', () => {
  const [earlier, now] = ['Title\nsend();\nwait();', 'Title\nsend();\nwait();\nsend();'];
  const doubt = { file: 'a.ipynb', summary: 'Cell 1', content: now, text: now, earlier, fingerprint: '' };
  expect(() => refuseUnconfirmed([doubt], '.')).toThrow('is changed:\n    | Title\n    + send();\n\n');
});

test('a reworded question is shown as a difference, and stays confirmed when its points change', async () => {
  const course = await createCourse();
  course.save(
    course.source,
    edit('**1.2 (', (source) => source.replace('a complete network', 'a ring')),
  );
  course.save(
    course.source,
    edit('**1.3 (', (source) => source.replace('Prove', 'Argue')),
  );
  const { stderr } = await course.release();
  expect(stderr).toMatch(/is changed.* - [^\n]*a complete network.* \+ [^\n]*a ring.*is changed.*Argue/s);
  expect(stderr).not.toContain('<details>');
  await confirm(stderr, course.cwd);
  course.write('course/course.json', '{ "points": { "allRecorded": 5 } }');
  expect((await course.release()).code).toBe(0);
});

test('data that a question mentions and its solution reads is offered for the handout', async () => {
  const course = await createCourse();
  const solution = code('mine', "// BEGIN SOLUTION\nconst file = 'data.csv';\n// END SOLUTION");
  course.save(course.source, append(text('task', 'Plot data.csv.'), solution));
  course.write(`${FOLDER}/data.csv`, 'loss\n0.1\n');
  expect((await course.release()).stderr).toContain('The file data.csv');
});

test('a damaged record confirms nothing', async () => {
  const course = await createCourse();
  course.save(course.source, note('Mind the loss.'));
  course.write('course/confirmed.json', '<<<<<<< HEAD');
  expect((await course.release()).stderr).toContain('confirmed.json is damaged');
});

test("linked images reach a student's copy through a folder and a zip file, and private files do not", async () => {
  const course = await createCourse();
  const images = ['a cut.svg', 'figures/ring.png', 'out/łańcuch 1.svg'];
  const links = `![a](a%20cut.svg?v=2) <img src="./figures/ring.png"> ![b](<out/łańcuch 1.svg>) ![c](https://example.org/c.png)`;
  course.save(
    course.source,
    show(`${links}\n\n<details><summary>Solution</summary>![d](solved.svg)</details>`),
  );
  const others = ['solved.svg', 'out/saved.svg', `${SNAPSHOTS}.slides.html`, 'backups/old.txt', '.DS_Store'];
  for (const path of [...images, ...others]) course.write(`${FOLDER}/${path}`, path);
  const { stderr } = await course.release();
  for (const path of images) expect(stderr).toContain(path);
  await confirm(stderr, course.cwd);
  for (const to of ['students', 'students.zip']) {
    expect(await course.release(to)).toMatchObject({ code: 0, stderr: '' });
    await called(['update', to, '--to', `work-${to}`], course.cwd);
    expect(listFiles(join(course.cwd, `work-${to}`)).sort()).toEqual([`${SNAPSHOTS}.ipynb`, ...images]);
    for (const path of images) expect(course.read(`work-${to}/${path}`)).toBe(path);
  }
});

test.each([
  ['gone.svg', 'does not exist'],
  ['../../logo.svg', 'is outside its folder'],
  ['C:\\Users\\me\\logo.svg', 'is outside its folder'],
])('a link to the image %s stops the release', async (link, problem) => {
  const course = await createCourse();
  course.write('course/logo.svg', '<svg/>');
  course.save(course.source, show(`![a](${link})`));
  expect((await course.release()).stderr).toContain(problem);
  expect(course.has('students')).toBe(false);
});

test("a file cannot replace another notebook's different file of the same name", async () => {
  const course = await createCourse();
  course.save(course.source, show('![a](cut.svg)'));
  course.write(`${FOLDER}/cut.svg`, 'one');
  course.write('course/source/next/cut.svg', 'another');
  expect((await course.release()).stderr).toContain('students would get both as cut.svg');
  course.write('course/source/next/cut.svg', 'one');
  expect((await course.releaseConfirmed()).code).toBe(0);
});

const format = (...cells: Cell[]): string =>
  JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 });

test('outside a course, only the files that a notebook names go with it, once they are confirmed', async () => {
  const cwd = folderWith({
    'mine/a.ipynb': format(code('read', "const file = 'data.csv';")),
    'mine/data.csv': 'loss\n0.1\n',
    'mine/taxes.csv': 'private',
  });
  const release = () => called(['course', 'release', 'mine', '--to', 'theirs'], cwd);
  await confirm((await release()).stderr, cwd);
  await release();
  expect(listFiles(join(cwd, 'theirs')).sort()).toEqual(['a.ipynb', 'data.csv']);
});

const LINKS = '(n * (n - 1)) / 2';

function createQuiz(definitions: string, options: string, files = {}, solution = `(n: number) => ${LINKS}`) {
  const cwd = folderWith({
    'course.json': '{}',
    'assignments/quiz.ts': `import { assignment } from 'quorumlab';\n${definitions}\nexport const links = assignment({ name: 'links', id: 'A.1', points: 2, ${options} });`,
    'source/quiz/quiz.ipynb': format(
      code('import', "import '../../assignments/quiz';"),
      text('question', '**A.1 (2 points).** Count the links.'),
      code('answer', `check.links(/* BEGIN SOLUTION */ ${solution} /* END SOLUTION */);`),
    ),
    ...files,
  });
  return {
    cwd,
    release: (...flags: string[]) => called(['course', 'release', '.', '--to', 'students', ...flags], cwd),
  };
}

test.each([
  ['a function', 'const model = (k) => (k * k - k) / 2;', 'checks: (f) => f(4) === model(4)'],
  ['a member', 'const all = { model: (k) => (k * k - k) / 2 };', 'checks: (f) => f(4) === all.model(4)'],
  ['a factory', 'const model = () => (k) => (k * k - k) / 2;', 'checks: (f) => f(4) === model()(4)'],
  [
    'a marked function',
    `// BEGIN SOLUTION\nconst model = (n) => ${LINKS};\n// END SOLUTION`,
    'checks: (f) => f(4) === model(4)',
  ],
  ['its own text', '', `checks: (f) => [3, 4].every((n) => f(n) === ${LINKS})`],
])(
  'a visible check with the solution as %s is refused, and released as a hidden one',
  async (_, definitions, checks) => {
    const { code, stderr } = await createQuiz(definitions, checks).release();
    expect([code, stderr]).toEqual([2, expect.stringContaining('under `hidden`')]);
    const hidden = `checks: (f) => f(2) === 1, ${checks.replace('checks', 'hidden')}`;
    expect(
      await releaseConfirmed(['.', '--to', 'students'], createQuiz(definitions, hidden).cwd),
    ).toMatchObject({ code: 0, stderr: '' });
  },
);

test('a visible check may use helpers that pass only the visible checks', async () => {
  const quiz = createQuiz(
    'const half = (n) => n / 2;',
    'checks: (f) => f(2) === half(2), hidden: (f) => f(4) === 6',
  );
  expect(await releaseConfirmed(['.', '--to', 'students'], quiz.cwd)).toMatchObject({ code: 0, stderr: '' });
});

test("files go with each individual copy, also in Moodle's archive", async () => {
  const { cwd, release } = createQuiz(
    '',
    "cases: (pick) => ({ n: pick([4]), text: 'Four nodes.' }), checks: (n) => n === 6",
    {
      'course.json': '{ "students": "roster.csv" }',
      'roster.csv': 'Name,Email\nAda Lovelace,ada@uni.example\n',
      'worksheet.csv':
        'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments\nParticipant 7,Ada Lovelace,ada@uni.example,No submission,,2.00,Yes,-,-,\n',
      'source/quiz/data.csv': 'n\n4\n',
    },
    '6',
  );
  await confirmAll(cwd);
  expect((await release('--students', 'worksheet.csv', '--moodle-feedback', 'copies.zip')).code).toBe(0);
  const archived = Object.keys(unzipSync(readFileSync(join(cwd, 'copies.zip'))));
  for (const paths of [listFiles(join(cwd, 'individual')), archived])
    expect(paths.sort()).toEqual([
      expect.stringMatching(/ada.*\/data\.csv$/i),
      expect.stringMatching(/ada.*\/quiz\.ipynb$/i),
    ]);
});
