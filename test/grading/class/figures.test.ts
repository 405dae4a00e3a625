/* What the marker sees of a student's figure for the workbook's assignment retransmission-experiment. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { liveBundle } from '../../../src/figures/core/to-plotly.js';
import { Figure } from '../../../src/figures/figure/figure.js';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { renderStudentPage } from '../../../src/grading/feedback/student-page.js';
import { renderVersion } from '../../../src/grading/gradebook/html-page.js';
import { createAnswerId, listFingerprints } from '../../../src/grading/gradebook/review.js';
import { renderAnswers } from '../../../src/grading/marking/render-answers.node.js';
import type { Grader } from '../../../src/grading/runner/grader-pool.node.js';
import { runNotebook } from '../../../src/grading/runner/run-notebook.node.js';
import { fingerprint, fingerprintFigure } from '../../../src/grading/text/fingerprint.node.js';
import { challenge, playGenerals } from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { createFolder } from './support.js';

type Cell = { id: string; cell_type: string; source: string | string[]; outputs?: object[] };

const HANDOUT = readFileSync(new URL('../../../notebooks/04-two-generals.ipynb', import.meta.url), 'utf8');
const FIGURE = 'figure-retransmission-experiment';
const ANSWER = 'answer-retransmission-experiment';

const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><circle r="9"/></svg>';
const display = (data: object) => ({ output_type: 'display_data', data: { 'image/svg+xml': SVG, ...data } });
const DRAWING =
  'const mine = lossCurve(sweep(resending, { tries: [40], loss: [0.5] }, trials));\nshow(mine);';
const DRAWN = { source: DRAWING, outputs: [display({ 'application/vnd.plotly.v1+json': { data: [] } })] };

type Edit = (cells: Cell[]) => Cell[];
const change =
  (id: string, fields: Partial<Cell>): Edit =>
  (cells) =>
    cells.map((cell) => (cell.id === id ? { ...cell, ...fields } : cell));
const addBelow =
  (id: string, ...added: Pick<Cell, 'source' | 'outputs'>[]): Edit =>
  (cells) =>
    cells.flatMap((cell) =>
      cell.id === id
        ? [cell, ...added.map((one, i) => ({ id: `own-${i}`, cell_type: 'code', ...one }))]
        : cell,
    );
const changeExperiment: Edit = (cells) =>
  change(cells.find(({ source }) => String(source).includes(".save('"))?.id ?? '', DRAWN)(cells);
const answer = (text = ''): Edit =>
  change(ANSWER, { source: `**Answer 4.4.**\n\nThe risk peaks early. ${text}` });

function submit(edits: readonly Edit[]): string {
  const notebook = JSON.parse(HANDOUT);
  notebook.cells = edits.reduce((cells, edit) => edit(cells), notebook.cells);
  return createFolder({ 'ada/04-two-generals.ipynb': JSON.stringify(notebook) });
}

async function grade(...edits: Edit[]) {
  const ran: string[] = [];
  const grader: Grader = {
    grade: (job) =>
      runNotebook(job, { onCell: async (cell) => void ran.push(job.cells[cell]?.source ?? '') }),
  };
  const gradebook = await renderAnswers(await gradeClass(submit(edits), { grader }));
  const find = (number: string) => gradebook.grades.find(({ assignment }) => assignment === number);
  return {
    ran,
    verdicts: ['4.3', '4.4'].map((number) => find(number)?.verdict),
    card: find('4.4')?.review?.versions.map(renderVersion).join() ?? '',
    feedback: renderStudentPage('ada', gradebook),
  };
}

test.each([
  ['the given cell', change(FIGURE, DRAWN)],
  ['a cell below the answer', addBelow(ANSWER, DRAWN)],
  ['two cells below the answer', addBelow(ANSWER, { source: 'const limit = 40;' }, DRAWN)],
  ["the chapter's cell", changeExperiment],
])(
  'a figure in %s is shown, is not run again, and leaves the blank answer to bounded-losses blank',
  async (_, draw) => {
    const { ran, verdicts, card } = await grade(answer(), draw);
    expect(card).toContain('<img');
    expect(card).not.toMatch(/No (output|figure) was saved/);
    expect(ran.join()).toContain('check.');
    expect(ran).not.toContain(DRAWING);
    expect(verdicts).toEqual(['not started', 'by hand']);
  },
);

test("a heat map of Plotly's traces, which the site stores without a picture, is drawn for the card", async () => {
  const data = liveBundle(
    new Figure({ data: [{ type: 'heatmap', z: [[1, 2]] }], layout: { title: 'Risk' } }),
  );
  const cell = {
    source: "Plotly.newPlot('plot', traces);",
    outputs: [{ output_type: 'display_data', data }],
  };
  const { card } = await grade(answer(), change(FIGURE, cell));
  expect(card).toMatch(/<img [^>]*alt="Plot \(heatmap\): Risk"/);
});

test.each([
  ['the given cell', (cell: Pick<Cell, 'source' | 'outputs'>) => change(FIGURE, cell)],
  ['a cell below the answer', (cell: Pick<Cell, 'source' | 'outputs'>) => addBelow(ANSWER, cell)],
])('a game in %s, which was played without a kernel, is drawn for the card', async (_, place) => {
  const data = await playGenerals({ nodes: 3, depth: 1, traitors: [2] })[displaySymbol]();
  const outputs = [{ output_type: 'display_data', data, metadata: { quorumlab_played: true } }];
  const { card } = await grade(answer(), place({ source: 'playGenerals(mine);', outputs }));
  expect(card).toContain('<img');
  expect(card).toContain('OM(1) with 3 generals');
  expect(card).not.toMatch(/No (output|figure) was saved/);
});

test.each([
  ['above the question of a blank answer', [addBelow('bounded-answer', DRAWN)]],
  [
    'whose cell names a blank answer',
    [answer(), addBelow(ANSWER, { ...DRAWN, source: `// For 4.3\n${DRAWING}` })],
  ],
])('a figure %s leaves that answer to the marker', async (_, edits) => {
  expect((await grade(...edits)).verdicts).toEqual(['by hand', 'by hand']);
});

test('a mark for a figure as unplaced work holds once another answer shows that figure, but not once it is gone', async () => {
  const grader: Grader = { grade: runNotebook };
  const gradeBlank = async (edits: Edit[], options = {}) => {
    const { grades } = await gradeClass(submit([answer(), ...edits]), { grader, ...options });
    return grades.find(({ assignment }) => assignment === '4.3');
  };
  const { id, review } = (await gradeBlank([addBelow(ANSWER, { source: DRAWING })])) ?? {};
  const seen = listFingerprints([...(review?.versions ?? []), ...(review?.unplaced ?? [])]).join(' ');
  const marks = `student,notebook,assignment,points,answer id\nada,04-two-generals.ipynb,#${id},1,${seen}\n`;
  const overrides = join(createFolder({ 'overrides.csv': marks }), 'overrides.csv');

  expect(await gradeBlank([addBelow(ANSWER, DRAWN)], { overrides })).toMatchObject({
    verdict: 'set by teacher',
    points: 1,
  });
  expect(await gradeBlank([], { overrides })).toMatchObject({ verdict: 'by hand', points: 0 });
});

describe("a game's picture", () => {
  const grader: Grader = { grade: runNotebook };
  const source = 'show(mine);';
  const board = { 'text/html': challenge('lone attack').html };
  const table = { 'text/html': challenge('three generals').html };
  const redrawn = { 'image/svg+xml': SVG.replace('9', '8') };
  const played = { metadata: { quorumlab_played: true } };

  async function gradeAnswer(edit: Edit, answerId?: readonly string[]) {
    const row = `ada,04-two-generals.ipynb,4.4,1,${answerId?.join(' ')}`;
    const marks = { 'overrides.csv': `student,notebook,assignment,points,answer id\n${row}\n` };
    const options = answerId && { overrides: join(createFolder(marks), 'overrides.csv') };
    const { grades } = await gradeClass(submit([answer(), edit]), { grader, ...options });
    const { verdict, review } = grades.find(({ assignment }) => assignment === '4.4') ?? {};
    return { verdict, answerId: createAnswerId(review?.versions ?? []) };
  }

  const beside = (...outputs: object[]): Edit => change(FIGURE, { source, outputs });
  const elsewhere =
    (...outputs: object[]): Edit =>
    (cells) =>
      addBelow('bounded-answer', { source, outputs })(change(FIGURE, { source: 'mine;' })(cells));

  test('reopens no mark until the student has played', async () => {
    const { answerId } = await gradeAnswer(beside({ output_type: 'display_data', data: board }));
    const unplayed = beside(display(board), display(table));
    expect((await gradeAnswer(unplayed, answerId)).verdict).toBe('set by teacher');
    expect((await gradeAnswer(beside({ ...display(table), ...played }), answerId)).verdict).toBe('by hand');
  });

  test('keeps a mark of 3.0.0, which covered an unplayed table and the plot beside it', async () => {
    const both = beside(display(table), ...DRAWN.outputs);
    const [text = '', , ...rest] = (await gradeAnswer(both)).answerId;
    const marked = [text, fingerprint([SVG, []]), ...rest];
    expect((await gradeAnswer(both, marked)).verdict).toBe('set by teacher');
    const otherPlot = beside(display(table), display(redrawn));
    expect((await gradeAnswer(otherPlot, marked)).verdict).toBe('by hand');
  });

  test('keeps a mark of 3.0.0 for a figure elsewhere whose cell has an unplayed table', async () => {
    const both = elsewhere(display(table), ...DRAWN.outputs);
    const { answerId } = await gradeAnswer(both);
    const marked = [
      ...answerId.filter((one) => !one.startsWith('c')),
      fingerprintFigure('own-0', source, [SVG, []]),
    ];
    expect(marked).toHaveLength(answerId.length);
    expect((await gradeAnswer(both, marked)).verdict).toBe('set by teacher');
    const redrawnTable = elsewhere(display({ ...table, ...redrawn }), ...DRAWN.outputs);
    expect((await gradeAnswer(redrawnTable, answerId)).verdict).toBe('set by teacher');
  });

  test('is neither an attempt nor the figure of an answer while it shows no move', async () => {
    const outputs = [display(board)];
    expect((await grade(change(FIGURE, { outputs }))).verdicts).toEqual(['not started', 'not started']);
    expect((await grade(answer(), beside(...outputs))).card).toContain('No figure was saved');
  });
});

test.each(['sliders', 'game'])(
  'the marker sees the saved picture of an output with a script for %s',
  async (kind) => {
    const outputs = [display({ 'text/html': `<div data-ql-${kind}="{}"></div><script></script>` })];
    const { card } = await grade(answer(), change(FIGURE, { source: 'mine;', outputs }));
    expect(card.match(/<img|<script|data-ql-/g)).toEqual(['<img']);
  },
);

const PATH = { output_type: 'execute_result', data: { 'text/plain': "'out/mine.svg'" } };

test.each([
  ['was not run', [answer(), change(FIGURE, { source: DRAWING })], /No output was saved/],
  [
    'was only written to a file',
    [answer(), change(FIGURE, { source: 'await mine.save(path);', outputs: [PATH] })],
    /No figure was saved/,
  ],
  ['was not drawn', [answer()], /No figure was saved/],
  ['is a linked file', [answer('![](out/mine.svg)')], /out\/mine.svg.* is left out: it is a separate file/],
  ['is on the web', [answer('![](https://example.org/mine.svg)')], /is left out: remote URLs/],
])('the marker and the student are told if a figure %s', async (_, edits, reason) => {
  const { card, feedback } = await grade(...edits);
  expect(card).not.toContain('<img');
  for (const page of [card, feedback]) expect(page).toMatch(reason);
});

test('the feedback mentions an exercise without points only if the student has tried it', async () => {
  const heading = 'Assignment survives-last-message';
  expect((await grade(answer())).feedback).not.toContain(heading);
  const tried = change('survives', {
    source: "check.survives('last-message', machine({ state: () => ({}) }));",
  });
  expect((await grade(answer(), tried)).feedback).toContain(heading);
});
