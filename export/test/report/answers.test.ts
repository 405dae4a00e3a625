import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hideGuessResults } from '../../../src/grading/cells/hide-guess-results.js';
import { createStudentCopy, type Notebook } from '../../../src/grading/cells/student-copy.js';
import { asText } from '../../src/report/parse-notebook.js';
import { fingerprint } from '../../src/report/select-answers.js';
import { code, display, markdown, openReport, plot } from './notebooks.js';

const folder = join(import.meta.dirname, '../../../notebooks');
const read = (name: string): Notebook => JSON.parse(readFileSync(join(folder, name), 'utf8'));

it('npm run handouts resolves a merge conflict, and keeps the entries of both sides', () => {
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-handouts-'));
  onTestFinished(() => rmSync(scratch, { recursive: true, force: true }));
  const file = join(scratch, 'handouts.txt');
  const conflict = [
    '<'.repeat(7),
    '06-a.ipynb old ours',
    '='.repeat(7),
    '06-a.ipynb old theirs',
    '>'.repeat(7),
  ];
  writeFileSync(file, ['05-gone.ipynb kept', ...conflict, ''].join('\r\n'));
  execFileSync(process.execPath, [join(folder, '../scripts/handouts.mjs'), scratch, file]);
  expect(readFileSync(file, 'utf8')).toBe('05-gone.ipynb kept\n06-a.ipynb old ours theirs\n');
});

it.each(readdirSync(folder).filter((name) => name.endsWith('.ipynb')))(
  'handouts.txt has a fingerprint for every cell of %s',
  (name) => {
    const recorded = readFileSync(join(import.meta.dirname, '../../src/report/handouts.txt'), 'utf8');
    const sources = [
      ...read(name).cells,
      ...hideGuessResults(read(name)).cells,
      ...createStudentCopy(read(name)).cells,
    ].map(({ source }) => asText(source));
    expect(
      sources.filter((source) => !recorded.includes(fingerprint(source))),
      'Run `npm run handouts`',
    ).toEqual([]);
  },
);

const generals = read('04-two-generals.ipynb');

it.each([
  ['the workbook', generals],
  ['a student copy of the workbook', createStudentCopy(generals)],
])(
  'an answers-only report of %s keeps the assignments and the cells that the student added or edited',
  async (_, notebook) => {
    const verdict = display({ 'text/plain': '✓ right (assignment 4.1, 5 of 5 points). Good.' });
    const cells: object[] = notebook.cells.map((cell) => {
      const source = asText(cell.source);
      if (source.includes('check.plan')) return code('mySolution()', verdict);
      return source.startsWith('## 3 ') ? { ...cell, source: `${source} My remark.` } : cell;
    });
    cells.splice(3, 0, markdown('**0.75** is my estimate.'));
    const { text, texts } = await openReport([...cells, markdown('## My conclusion')], { answers: true });
    expect(text).toMatch(/my estimate.*My remark.*4\.1 \(5 points\).*mySolution.*4\.2.*My conclusion/s);
    expect(text).not.toMatch(/Figure 4\.1\.|Summary|Hint 1/);
    expect(texts('h1')).toEqual([expect.stringContaining('Two generals')]);
    expect(texts('td').slice(0, 3)).toEqual(['4.1', 'right', '5 of 5']);
    expect(texts('td')).toContain('5 of 13');
  },
);

it.each(['02-consensus-problem', '02b-replication', '03-fault-tolerance', '05-paxos-idea'])(
  'an answers-only report of %s has a practice exercise only if the student has worked on it',
  async (name) => {
    const { cells } = createStudentCopy(read(`${name}.ipynb`));
    const heading = cells.findIndex(({ source }) => asText(source).startsWith('### Further exercises'));
    const [stub] = cells.slice(heading).filter(({ cell_type }) => cell_type === 'code');
    const [check = ''] = /check\.\w+\(/.exec(asText(stub?.source)) ?? [];
    const print = async (source: string) => {
      const edited = cells.map((cell) => (cell === stub ? { ...cell, source } : cell));
      return (await openReport(edited, { answers: true })).text;
    };
    expect(await print(asText(stub?.source))).not.toContain(check);
    expect(await print(asText(stub?.source).replace('todo()', 'mine'))).toContain(check);
  },
);

const replaceInCells = ({ cells }: Notebook, pattern: string | RegExp, text: string) =>
  cells.map((cell) => ({ ...cell, source: asText(cell.source).replace(pattern, text) }));

it.each(["'fewer';", '1 / 3;', '0.5'])(
  'an answers-only report leaves out the bare guess %s',
  async (guess) => {
    const cells = replaceInCells(createStudentCopy(generals), 'null; // yours', `${guess} // yours`);
    expect(JSON.stringify(cells)).toContain(`const joint = ${guess}`);
    expect((await openReport(cells, { answers: true })).text).not.toContain('// yours');
  },
);

it.each(['1; $1 myReason', '1; $1\nmyReason();', '1 /* myReason */; $1', '1; myReason(); $1'])(
  'an answers-only report keeps a guess to which the student has added something: %j',
  async (edit) => {
    const cells = replaceInCells(generals, /null; (\/\/ yours.*)/, edit);
    expect((await openReport(cells, { answers: true })).text).toContain('myReason');
  },
);

it("an answers-only report of a teacher's notebook keeps only the guess that belongs to an assignment", async () => {
  const handout = {
    cells: [
      code('const early = null; // yours'),
      markdown('**1.1 (2 points).** Estimate it.'),
      code('const graded = null; // yours'),
    ],
  };
  const cells = replaceInCells(handout as Notebook, 'null', '7');
  const { text } = await openReport(cells, { answers: true, handout });
  expect(text).toContain('graded = 7');
  expect(text).not.toContain('early');
});

it("a report prints the claims without their answers, but prints such an answer of the student's", async () => {
  const claims = generals.cells.filter(({ id }) => id === 'prove-or-refute');
  const fold = (text: string) => markdown(`<details><summary>Answer</summary>\n\n${text}\n\n</details>`);
  const { text, warnings } = await openReport([...claims, fold('My proof.'), fold('**True.** Mine.')]);
  expect(text).toMatch(/Claim 1.*Claim 3.*My proof.*True\. Mine/s);
  expect(text.match(/True\.|False\./g)).toHaveLength(1);
  expect(warnings).toEqual([]);
});

it.each(['in the cell for it', 'in a new cell'])(
  'an answers-only report has the figure that the student drew %s, and the text',
  async (place) => {
    const mine = code('show(mine);', plot({ caption: 'Mine.' }));
    const cells = createStudentCopy(generals).cells.flatMap((cell): object[] => {
      if (cell.id === 'figure-retransmission-experiment')
        return place.includes('new') ? [cell, mine] : [mine];
      return [cell.id === 'answer-retransmission-experiment' ? markdown('**Answer 4.4.** It peaks.') : cell];
    });
    const { text } = await openReport(cells, { answers: true });
    expect(text).toMatch(/4\.4 \(3 points\).*show\(mine\).*Mine\..*It peaks\./s);
  },
);

it("an answers-only report keeps every cell of an unrecognized notebook, with a warning, unless the teacher's original is given", async () => {
  const handout = {
    cells: ['Lecture', '**1.1 (2 points).** Task', '## Outlook'].map((source) => markdown(source)),
  };
  const cells = [...handout.cells, markdown('Mine')];
  const unknown = await openReport(cells, { answers: true });
  expect(unknown.text).toContain('Lecture');
  expect(unknown.warnings).toEqual([expect.stringContaining('no cell matches a handout')]);
  const { text } = await openReport(cells, { answers: true, handout });
  expect(text.match(/Lecture|Task|Outlook|Mine/g)).toEqual(['Task', 'Mine']);
});

it("an answers-only report keeps a written answer's plots with their captions, and lists the answer as not yet graded", async () => {
  const lab = read('lab-1-paxos.ipynb');
  const cells = lab.cells.map((cell) => ({
    ...cell,
    source: asText(cell.source).replace('*Write your answer here.*', 'The cost grows.'),
  }));
  const { texts } = await openReport(cells, { answers: true });
  expect(texts('figcaption')).toEqual([
    expect.stringMatching(/^Figure L1\.3\. Success rate/),
    expect.stringMatching(/^Figure L1\.4\. Mean cost/),
  ]);
  expect(texts('tr')).toEqual(
    expect.arrayContaining(['L1.5awaits the teacher? of 6', 'Totalup to 6 more from the teacher0 of 25']),
  );
  expect((await openReport(lab.cells, { answers: true })).texts('tr')).toContain('L1.5not started0 of 6');
});

it.each([
  ['Figures 1–3', '123'],
  ['figures 2 to 4', '234'],
  ['Figure **2**, and Fig.4b.', '24'],
  ['Figures 1 &\n3', '13'],
])('an answers-only report keeps the figures that the text %j refers to', async (mention, expected) => {
  const plots = [1, 2, 3, 4].map((number) => code(`draw(${number})`, plot({})));
  const cells = [...plots, markdown(`See ${mention}`)];
  const { texts } = await openReport(cells, { answers: true, handout: { cells: plots } });
  expect(texts('figcaption').join('').replace(/\D/g, '')).toBe(expected);
});

it('an answers-only report keeps the figures that an answer cites, without renumbering them', async () => {
  const plots = ['First.', 'Second.', 'Third.'].map((caption) =>
    code(`draw('${caption}')`, plot({ caption })),
  );
  const cells = [...plots, markdown('Compare figures 2 and 3.')];
  const { texts } = await openReport(cells, { answers: true, handout: { cells: plots } });
  expect([texts('figcaption'), texts('pre')]).toEqual([['Figure 2. Second.', 'Figure 3. Third.'], []]);
});

it("an answers-only report keeps the cells that a teacher's handout tags as assignments", async () => {
  const question = { ...markdown('Why do two quorums intersect?'), metadata: { tags: ['assignment'] } };
  const handout = { cells: [markdown('Background.'), question] };
  const { text } = await openReport([...handout.cells, markdown('My answer.')], { answers: true, handout });
  expect(text).toMatch(/two quorums.*My answer/s);
  expect(text).not.toContain('Background');
});

it.each([false, true])(
  "a report prints the student's folded and collapsed text, but not the handout's hints (answers only: %s)",
  async (answers) => {
    const own = [
      markdown('<details><summary>Solution</summary>My fold.</details>'),
      { ...markdown('My collapsed proof.'), metadata: { jupyter: { source_hidden: true } } },
    ];
    const { text } = await openReport([...generals.cells, ...own], { answers });
    expect(text).toMatch(/My fold.*My collapsed proof/s);
    expect(JSON.stringify(generals)).toContain('Hint 1');
    expect(text).not.toContain('Hint 1');
  },
);

it('the table of points counts assignments that are worth a fraction of a point', async () => {
  const cells = ['A.1, 0.1 of 2.5', 'A.2, 0.2 of 0.5'].map((score) =>
    code(score, display({ 'text/plain': `✗ wrong (assignment ${score} points). No.` })),
  );
  expect((await openReport(cells, { answers: true })).texts('tr').slice(1)).toEqual([
    'A.1wrong0.1 of 2.5',
    'A.2wrong0.2 of 0.5',
    'Total0.3 of 3',
  ]);
});

const question = markdown('**A.1 (2 points).** Why?');
const blank = markdown('**Answer A.1.**\n\n*Write your answer here.*');
const released = { metadata: { quorumlab: { answer: 'A.1' } } };

it.each([
  ['in a new cell below', [blank, markdown('Because.')], 'awaits the teacher? of 2'],
  ['in a new cell above', [markdown('Because.'), blank], 'awaits the teacher? of 2'],
  ['in a copy of its cell', [markdown('**Answer A.1.** Because.'), blank], 'awaits the teacher? of 2'],
  ['over its heading', [markdown('Because.', released)], 'awaits the teacher? of 2'],
  ['nowhere', [blank, markdown('')], 'not started0 of 2'],
])('the table of points gives the state of an answer that is written %s', async (_, cells, expected) => {
  const handout = { cells: [question, blank] };
  const { texts } = await openReport([question, ...cells], { answers: true, handout });
  expect(texts('tr')).toContain(`A.1${expected}`);
});

it("the table of points uses the text's numbers, also for a check that another edition ran and for a retired assignment", async () => {
  const right = (number: string, of: number) =>
    code('mine()', display({ 'text/plain': `✓ right (assignment ${number}, ${of} of ${of} points). Good.` }));
  const { texts } = await openReport(
    [
      markdown('**4.1 (5 points).** Plan.'),
      { ...right('4.1', 2), metadata: { quorumlab_removed: {} } },
      right('4.3', 5),
      markdown('**4.3 (2 points).** Explain.'),
      markdown('**Answer 4.3.** Because.'),
    ],
    { answers: true },
  );
  expect(texts('td').slice(0, 9)).toEqual([
    ...['4.1', 'right', '5 of 5'],
    ...['4.3', 'awaits the teacher', '? of 2'],
    ...['4.1 (retired)', 'right', '2 of 2'],
  ]);
});

it.each(['.**\n\n', '.**\n', '.** ', '**: '])(
  "a caption after the heading's ending %j goes to the assignment's figure, and the answer still counts",
  async (ending) => {
    const start = generals.cells.findIndex(({ id }) => id === 'figure-retransmission-experiment') - 1;
    const handout = { cells: generals.cells.slice(start, start + 3) };
    const cells = [
      handout.cells[0],
      code('show(mine);', plot({ caption: 'Built in.' })),
      markdown(`**Answer 4.4${ending}Figure 1. Mine.\n\nIt peaks.`),
    ];
    const { texts, warnings } = await openReport(cells, { answers: true, handout });
    expect([texts('figcaption'), warnings]).toEqual([['Figure 1. Mine.'], []]);
    expect(texts('tr')).toContain('4.4awaits the teacher? of 3');
    expect(texts('p')).toEqual(
      expect.arrayContaining([expect.stringMatching(/^Answer 4\.4\.?$/), 'It peaks.']),
    );
  },
);

it('warns of an answer that does not count because a caption is above its heading', async () => {
  const handout = { cells: [markdown('**4.4 (3 points).** Plot it.'), markdown('**Answer 4.4.**')] };
  const cells = [
    handout.cells[0],
    code('show(mine);', plot({})),
    markdown('Figure 1. Mine.\n\n**Answer 4.4.**\n\nIt peaks.'),
  ];
  expect((await openReport(cells, { answers: true, handout })).warnings).toEqual([
    expect.stringMatching(/^cell 3\b.*: answer 4\.4 is not counted, .*Move what is above that heading/),
  ]);
});

it.each([
  [[], '4.1right2 of 2', 'Total2 of 2'],
  [[2], '4.1right2 of 2', 'Total2 of 2'],
  [[3], '4.1right2 of 2', 'Total2 of 2'],
  [[2, 3], '4.1out of date0 of 2', 'Total0 of 2'],
])('the table counts only current ticks, if the cells %j are out of date', async (outdated, ...rows) => {
  const handout = { cells: [markdown('**4.1 (2 points).** Add.')] };
  const tick = code('check.sum(3);', display({ 'text/plain': '✓ right (assignment 4.1, 2 of 2 points)' }));
  const { texts } = await openReport([...handout.cells, tick, tick], { answers: true, handout, outdated });
  expect(texts('tr').slice(1)).toEqual(rows);
});
