// @module-tag long
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createAssignmentSheet } from '../../src/grading/cells/assignment-sheet.js';
import { createStudentCopy, type Notebook } from '../../src/grading/cells/student-copy.js';
import { findWrittenAnswers } from '../../src/grading/cells/written-answers.js';
import { collectDiagnostics } from '../examples/expected-values.js';

const markdown = (source: string) => ({ cell_type: 'markdown', source, metadata: {} });
const code = (source: string, ...outputs: object[]) => ({
  cell_type: 'code',
  source,
  metadata: { tags: ['kept'] },
  outputs,
  execution_count: 3,
});

test('a student copy has no outputs or solutions, and collapses text that would give away a prediction exercise', () => {
  const notebook = {
    nbformat: 4,
    metadata: { kernelspec: { name: 'quorumlab' } },
    cells: [
      markdown('# Title'),
      code('1', { output_type: 'stream' }),
      markdown('It is one.\n\n**Guess.** And two?'),
      code('const guess = 3; // yours'),
      code('guess + 1', { output_type: 'stream' }),
      markdown('It is four.\n\n**Guess.** And now?'),
      code('const again = 5; // yours'),
      code('again'),
      markdown('Five.'),
      markdown('## Assignments\n\nWrite it.'),
      code('check.bothAttack(mine);'),
      markdown('<details><summary>Solution</summary>\n\n`42`\n\n</details>\n\nThe next one.'),
    ],
  };
  const copy = createStudentCopy(notebook);
  expect(copy).toMatchObject({ nbformat: 4, metadata: notebook.metadata });
  for (const cell of copy.cells) {
    if (cell.cell_type === 'code')
      expect(cell).toMatchObject({ outputs: [], execution_count: null, metadata: { tags: ['kept'] } });
  }
  // An assignment imports the library's check, in case an earlier cell redefined it.
  const [last] = copy.cells.filter(({ cell_type }) => cell_type === 'code').reverse();
  expect(last?.source).toBe("import { check, todo } from 'quorumlab';\ncheck.bothAttack(mine);");
  const open = '<details><summary>Run the cell above, then open this</summary>\n\n';
  expect(copy.cells.filter(({ cell_type }) => cell_type === 'markdown').map(({ source }) => source)).toEqual([
    '# Title',
    'It is one.\n\n**Guess.** And two?',
    `${open}It is four.\n\n</details>\n\n**Guess.** And now?`,
    `${open}Five.\n\n</details>\n\n`,
    '## Assignments\n\nWrite it.',
    'The next one.',
  ]);
});

const fold = (text: string): string =>
  `<details><summary>Run the cell above, then open this</summary>\n\n${text}\n\n</details>\n\n`;
const QUESTION = '**A.1 (2 points).** Why?';
const ANSWER = '**Answer A.1.**\n\n*Write your answer here.*';

test.each([
  [
    'in their own cells',
    ['Four.', QUESTION, 'A hint.', ANSWER],
    [fold('Four.'), QUESTION, 'A hint.', ANSWER],
  ],
  ["in the spoiler's cell", [`Four.\n\n${QUESTION}`, ANSWER], [fold('Four.') + QUESTION, ANSWER]],
  ['without a heading', ['Four.', 'Why?', ANSWER], [fold('Four.'), 'Why?', ANSWER]],
  [
    'that an earlier release folded',
    ['Four.', QUESTION, ANSWER].map(fold),
    [fold('Four.'), QUESTION, ANSWER],
  ],
])(
  'a written question and its answer cell stay expanded after a prediction exercise (cells %s)',
  (_, texts, expected) => {
    const guess = [markdown('**Guess.** How many?'), code('const guess = null; // yours'), code('2 + 2')];
    const copy = createStudentCopy({ cells: [...guess, ...texts.map(markdown)] });
    expect(copy.cells.slice(guess.length).map(({ source }) => source)).toEqual(expected);
    expect(createStudentCopy(copy)).toEqual(copy);
  },
);

test('a cell that held only a solution is dropped, unless it takes an answer', () => {
  const solution = '<details><summary>Solution</summary>\r\n\r\n42\r\n\r\n</details>\r\n';
  const cells = [
    { ...markdown(solution), id: 'solution' },
    { ...markdown(fold(solution)), id: 'folded' },
    { ...markdown('<!-- BEGIN MARK SCHEME -->\n42\n<!-- END MARK SCHEME -->'), id: 'scheme' },
    { ...markdown(''), id: 'blank' },
    { ...markdown(solution), id: 'answer', metadata: { quorumlab: { id: 'A.1' } } },
    { ...markdown(solution), id: 'graded', metadata: { nbgrader: { grade: true, grade_id: 'why' } } },
    { ...code('1 + 1;'), id: 'code' },
  ];
  expect(createStudentCopy({ cells }).cells.map(({ id }) => id)).toEqual([
    'blank',
    'answer',
    'graded',
    'code',
  ]);
});

test('a marked solution in text leaves a placeholder only in a cell that takes an answer', () => {
  const block = 'BEGIN SOLUTION\nPrivate.\nEND SOLUTION';
  const cells = [`## In practice\n\n${block}\n\nPublic.`, QUESTION, `**Answer A.1.**\n\n${block}`, block];
  expect(createStudentCopy({ cells: cells.map(markdown) }).cells.map(({ source }) => source)).toEqual([
    expect.stringMatching(/^## In practice\s+Public\.$/),
    QUESTION,
    ANSWER,
  ]);
});

test('findWrittenAnswers finds an answer in a cell that an earlier release collapsed', () => {
  expect(findWrittenAnswers([{ source: fold('**Answer L1.6.**\n\nMine is faster.') }])).toMatchObject([
    { assignment: 'L1.6', of: 4, text: 'Mine is faster.' },
  ]);
});

test('every workbook notebook yields a student copy without solutions, and an assignment sheet that compiles', () => {
  const folder = join(import.meta.dirname, '..', '..', 'notebooks');
  const files = readdirSync(folder).filter((name) => name.endsWith('.ipynb'));
  expect(files.length).toBeGreaterThan(9);
  const sheets = new Map<string, string>();
  for (const file of files) {
    const copy = createStudentCopy(JSON.parse(readFileSync(join(folder, file), 'utf8')) as Notebook);
    expect(
      copy.cells.filter(({ source }) => source === '').map(({ id }) => id),
      file,
    ).toEqual([]);
    const sheet = createAssignmentSheet(copy);
    if (file.startsWith('lab-')) {
      expect(sheet, file).toEqual(copy);
      continue;
    }
    const cells = sheet?.cells.filter(({ cell_type }) => cell_type === 'code') ?? [];
    // Cells may redeclare names, so each is checked separately, together with the shared first cell.
    const [first, ...answers] = cells.map(({ source }) => [source].flat().join(''));
    // A lab's stubs are in the shared cell, and each answer cell imports these names again.
    const shared = first?.replace(/\b(check|todo),\s/g, '');
    for (const [i, answer] of answers.entries()) {
      const path = join(folder, '..', 'test', `${file}-${i}.ts`);
      // A cell without a check, such as a draft to repair, belongs with the answers around it.
      const earlier = answers
        .slice(0, i)
        .filter((cell, at) => !cell.includes('check.') || (at === i - 1 && !answer.includes('check.')));
      sheets.set(path, [...(first?.includes('check.') ? [] : [shared]), ...earlier, answer].join('\n'));
    }
    const listStatements = (notebook: Notebook | null): string[] =>
      JSON.stringify(notebook).match(/\*\*\w+\.\d+ \(\d+ points?\)/g) ?? [];
    expect(listStatements(sheet), file).toEqual(listStatements(copy));
    if (/## \d+ Your experiment.*"figure-[\w-]*experiment"/.test(JSON.stringify(copy)))
      expect(JSON.stringify(sheet), `the experiment of ${file}`).toContain(".save('out/");
    const text = JSON.stringify(copy);
    expect(createStudentCopy(copy), file).toEqual(copy);
    expect(text, file).not.toContain('<summary>Solution');
    if (text.includes('**Guess.**')) expect(text, file).toContain('<summary>Run the cell above');
  }
  // A sheet contains everything that its assignments need.
  for (const [path, problems] of collectDiagnostics(sheets)) {
    // Cells may import a name again.
    expect(
      problems.filter((problem) => !problem.startsWith('Duplicate identifier')),
      path,
    ).toEqual([]);
  }
});
