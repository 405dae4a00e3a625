/* A mark follows the student's figures that its card shows from elsewhere in the notebook. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { isPending } from '../../../src/grading/gradebook/gradebook.js';
import { joinAnswerIds } from '../../../src/grading/gradebook/review.js';
import { AnswerCards } from '../../../src/grading/marking/answer-cards.js';
import { stampOutputs } from '../../../src/prerequisites/stored-outputs.js';
import { readPackedFile } from '../../support/releases.js';
import { grader } from './stand-in.js';
import { type Files, notebook } from './support.js';
import { createCourse, plot, text } from './written-course.js';

const ADA = 'submitted/ada/hw.ipynb';
const AGAIN = 'submitted/ada/again/hw.ipynb';
const LATE_COURSE = {
  'course.json': '{ "timeZone": "UTC", "due": { "hw": "2020-01-01" }, "late": { "lostPerDay": 0.5 } }',
  'submitted/ada/timestamp.txt': '2020-01-01 09:00 UTC',
  'submitted/ada/again/timestamp.txt': '2020-01-02 09:00 UTC',
};
const SOURCE = 'source/hw/hw.ipynb';

const draw = (id: string, colour: string, source = `draw('${colour}');`) => ({ ...plot(colour), id, source });
const GIVEN = draw('experiment', 'grey');

const createSheet = (cells: readonly object[], answer = 'It rises.', hasFigureCell = true): string =>
  notebook([
    ...cells,
    text('**Figure 1.** The experiment.', { id: 'caption' }),
    text('**W.2 (4 points).** Why?', { id: 'question' }),
    ...(hasFigureCell ? ['// Draw your figure here.'] : []),
    text(`**Answer W.2.**\n\n${answer}`, { id: 'answer' }),
  ]);

function setUp(files: Files) {
  const course = createCourse({ [SOURCE]: createSheet([GIVEN], ''), ...files });
  async function grade() {
    const results = await gradeClass(join(course.folder, 'submitted'), { grader });
    await results.recordAnswers(expect.fail);
    return results;
  }
  /** Gives 3 points to a version, with the answer id of the class page or in a typed row. */
  async function mark(how = 'saved', version = 0): Promise<void> {
    const cards = new AnswerCards(await grade(), () => undefined);
    cards.render();
    const { versions } = cards.items[0]!;
    const id = how === 'saved' ? joinAnswerIds(versions, version) : [];
    course.write('overrides.csv', `student,assignment,points,answer id\nada,W.2,3,${id.join(' ')}\n`);
  }
  const listPoints = async () => (await grade()).grades.map((one) => (isPending(one) ? 'open' : one.points));
  return { ...course, grade, mark, listPoints };
}

describe.each([
  ["the handout's cell", 'typed', 'experiment', (cells: object[]) => createSheet(cells)],
  ['a copy of that cell', 'saved', 'copy', (cells: object[]) => createSheet([GIVEN, ...cells])],
  ['a cited cell', 'saved', 'experiment', (cells: object[]) => createSheet(cells, 'See Figure 1.', false)],
  ['unplaced work', 'typed', 'copy', (cells: object[]) => createSheet([GIVEN, ...cells], 'It rises.', false)],
])('a figure in %s, with a %s mark', (_, how, id, submit) => {
  const red = draw(id, 'red');
  const other = draw('other', 'green');

  async function expectAfterMark(points: number | string, resubmissions: Record<string, object[]>) {
    const { write, mark, listPoints } = setUp({ [ADA]: submit([red]) });
    await mark(how);
    expect(await listPoints()).toEqual([3]);
    for (const [name, cells] of Object.entries(resubmissions)) {
      write(ADA, submit(cells));
      expect(await listPoints(), name).toEqual([points]);
    }
  }

  test('reopens the mark when it changes', () =>
    expectAfterMark('open', {
      corrected: [draw(id, 'blue')],
      'other data from the same code': [draw(id, 'blue', red.source)],
      'other axes for the same data': [draw(id, 'red', "draw('red', { log: true });")],
      'corrected and cleared': [{ ...draw(id, 'blue'), outputs: [] }],
      'replaced by a new cell': [other],
    }));

  test('keeps the mark otherwise', () =>
    expectAfterMark(3, {
      'run again': [{ ...red, execution_count: 9, source: `${red.source}  \r\n\r\n` }],
      'cut and pasted': [{ ...red, id: 'pasted' }],
      'another figure added': [other, red],
      'that figure changed': [draw('other', 'black'), red],
      'cleared, and another added': [other, { ...red, outputs: [] }],
      removed: [],
    }));
});

test('the stamps of outputs change neither a mark nor its card', async () => {
  const printing = {
    cell_type: 'code',
    source: 'log();',
    outputs: [{ output_type: 'stream', name: 'stdout', text: '3' }],
  };
  const cells = [
    GIVEN,
    text('**W.2 (4 points).** Why?', { id: 'question' }),
    printing,
    draw('beside', 'red'),
    text('**Answer W.2.**\n\nIt rises.', { id: 'answer' }),
  ];
  const { write, mark, grade, listPoints } = setUp({ [ADA]: notebook(cells) });
  await mark();
  const renderCard = async () => new AnswerCards(await grade(), () => undefined).render();
  const card = await renderCard();
  const stamped = JSON.stringify(stampOutputs(JSON.parse(notebook(cells))));
  expect(stamped).toContain('"data":{}');
  write(ADA, stamped);
  expect(await listPoints()).toEqual([3]);
  expect(await renderCard()).toEqual(card);
});

test("an update of the handout's figure, or of the code around a guess, keeps the mark", async () => {
  const create = (colour: string, guess: string, answer: string): string =>
    createSheet(
      [
        draw('guess', colour, `const rate = ${guess}; // yours\ndraw('${colour}');`),
        draw('experiment', colour),
      ],
      answer,
    );
  const { write, mark, listPoints } = setUp({
    [SOURCE]: create('grey', 'null', ''),
    [ADA]: create('grey', '1', 'See Figure 1.'),
  });
  await mark();
  write(SOURCE, create('black', 'null', ''));
  write(ADA, create('black', '1', 'See Figure 1.'));
  expect(await listPoints()).toEqual([3]);
});

test('a late version with a corrected figure reopens the mark, and gets its penalty if the teacher chooses it', async () => {
  const { write, mark, listPoints } = setUp({
    ...LATE_COURSE,
    [ADA]: createSheet([draw('experiment', 'red')]),
  });
  await mark();
  write(AGAIN, createSheet([draw('experiment', 'blue')]));
  expect(await listPoints()).toEqual(['open']);
  await mark('saved', 0);
  expect(await listPoints()).toEqual([3]);
  await mark('saved', 1);
  expect(await listPoints()).toEqual([1.5]);
});

test('a late version that only adds a figure keeps the mark, but its card chooses no version', async () => {
  const red = draw('experiment', 'red');
  const { write, mark, grade, listPoints } = setUp({ ...LATE_COURSE, [ADA]: createSheet([red]) });
  const isChosen = async () => (await grade()).grades[0]!.review!.isChosen;
  await mark();
  write(AGAIN, createSheet([red, draw('other', 'green')]));
  expect([await listPoints(), await isChosen()]).toEqual([[3], false]);
  await mark();
  expect(await isChosen()).toBe(true);
});

describe('two versions with the same text', () => {
  const red = draw('experiment', 'red');
  const drawBeside = (colour: string): string =>
    notebook([
      GIVEN,
      text('**W.2 (4 points).** Why?', { id: 'question' }),
      draw('beside', colour, 'draw(data);'),
      text('**Answer W.2.**\n\nIt rises.', { id: 'answer' }),
    ]);

  test.each([
    ['is the first with a figure', createSheet([GIVEN]), createSheet([red])],
    ['adds a figure', createSheet([red]), createSheet([red, draw('other', 'green')])],
    [
      'has an edited cell without output',
      createSheet([red]),
      createSheet([{ ...draw('experiment', 'blue'), outputs: [] }]),
    ],
    ['has another picture beside the answer', drawBeside('red'), drawBeside('blue')],
  ])('are told apart if the late one %s', async (_, onTime, late) => {
    const { mark, grade, listPoints } = setUp({
      ...LATE_COURSE,
      [ADA]: onTime,
      [AGAIN]: late,
    });
    // The third mark confirms the second, on a page that lists the late version first.
    for (const isLate of [false, true, true, false]) {
      const { versions } = (await grade()).grades[0]!.review!;
      expect(versions).toHaveLength(2);
      await mark(
        'saved',
        versions.findIndex((one) => Boolean(one.late) === isLate),
      );
      expect(await listPoints()).toEqual([isLate ? 1.5 : 3]);
    }
  });

  test('leave the late one chosen when the other arrives after the mark, and when its figure is moved or cleared', async () => {
    const { write, mark, listPoints } = setUp({ ...LATE_COURSE, [AGAIN]: createSheet([red]) });
    await mark();
    write(ADA, createSheet([GIVEN]));
    expect(await listPoints()).toEqual([1.5]);
    write(AGAIN, createSheet([GIVEN, { ...red, id: 'pasted' }]));
    expect(await listPoints()).toEqual([1.5]);
    write(AGAIN, createSheet([{ ...red, outputs: [] }]));
    expect(await listPoints()).toEqual([1.5]);
  });

  test('leave the late one chosen if a third has its figure in another cell', async () => {
    const { mark, listPoints } = setUp({
      ...LATE_COURSE,
      [ADA]: createSheet([GIVEN]),
      [AGAIN]: createSheet([red]),
      'submitted/ada/last/hw.ipynb': createSheet([GIVEN, { ...red, id: 'pasted' }, draw('other', 'green')]),
      'submitted/ada/last/timestamp.txt': '2020-01-03 09:00 UTC',
    });
    await mark('saved', 1);
    expect(await listPoints()).toEqual([1.5]);
  });

  test('leave the late one chosen when it is cleared, although the other has one of its figures', async () => {
    const both = [red, draw('other', 'green')];
    const { write, mark, listPoints } = setUp({
      ...LATE_COURSE,
      [ADA]: createSheet([red]),
      [AGAIN]: createSheet(both),
    });
    await mark('saved', 1);
    write(AGAIN, createSheet(both.map((cell) => ({ ...cell, outputs: [] }))));
    expect(await listPoints()).toEqual([1.5]);
  });

  test('are both offered if the later one has more, whatever their folders are called', async () => {
    const { grade } = setUp({
      ...LATE_COURSE,
      [ADA]: createSheet([GIVEN], 'It falls.'),
      [AGAIN]: createSheet([GIVEN]),
      'submitted/ada/a-last/hw.ipynb': createSheet([red]),
      'submitted/ada/a-last/timestamp.txt': '2020-01-03 09:00 UTC',
    });
    expect((await grade()).grades[0]!.review!.versions.map(({ late }) => late ?? 0)).toEqual([0, 1, 2]);
  });
});

test('the warning about a corrected figure gives the answer id that confirms the mark', async () => {
  const { write, mark, grade, listPoints } = setUp({ [ADA]: createSheet([draw('experiment', 'red')]) });
  await mark();
  write(ADA, createSheet([draw('experiment', 'blue')]));
  const [, id] = /has changed since your mark of 3.* answer id with '(.*?)'/.exec(
    (await grade()).warnings.join(),
  )!;
  write('overrides.csv', `student,assignment,points,answer id\nada,W.2,3,${id}\n`);
  expect(await listPoints()).toEqual([3]);
});

test('the warning about a late correction gives no answer id, which would waive its penalty', async () => {
  const { write, mark, grade } = setUp({ ...LATE_COURSE, [ADA]: createSheet([draw('experiment', 'red')]) });
  await mark();
  write(AGAIN, createSheet([draw('experiment', 'blue')]));
  const warning = (await grade()).warnings.find((one) => one.includes('has changed since your mark'));
  expect(warning).toMatch(/on the class page.*differ in lateness/);
  expect(warning).not.toContain('answer id');
});

test('the marks of 1.7.0 hold, even when a figure from elsewhere changes', async () => {
  const { folder, write, grade, listPoints } = setUp(readPackedFile('1492f71f', 'marked-figures.json.gz'));
  expect(await grade()).toMatchObject({ changes: [], warnings: [] });
  for (const path of [ADA, 'submitted/bob/hw.ipynb'])
    write(path, readFileSync(join(folder, path), 'utf8').replaceAll('crimson', 'blue'));
  expect(await listPoints()).toEqual([3, 2]);
});

test('the marks of 1.8.0 keep their chosen version, and hold until a figure from elsewhere changes', async () => {
  const { folder, write, grade, listPoints } = setUp(readPackedFile('83156bf6', 'marked-figures.json.gz'));
  expect((await grade()).changes).toEqual([]);
  // Ada's 3 points are for a version that was a day late, which costs half.
  expect(await listPoints()).toEqual([1.5, 2]);
  for (const path of [AGAIN, 'submitted/bob/hw.ipynb'])
    write(path, readFileSync(join(folder, path), 'utf8').replaceAll('crimson', 'blue'));
  expect(await listPoints()).toEqual(['open', 'open']);
});

test("a mark of 1.10.0 for an own plot and a run's automatic diagram holds, until that plot changes", async () => {
  const stored = readPackedFile<string>('3cd7bee9', 'marked-plots.json.gz');
  const { write, grade, listPoints } = setUp(stored);
  expect(await grade()).toMatchObject({ changes: [], warnings: [] });
  expect(await listPoints()).toEqual([3, 2]);
  for (const path of [ADA, 'submitted/bob/hw.ipynb']) write(path, stored[path]!.replaceAll('10%', '20%'));
  expect(await listPoints()).toEqual(['open', 'open']);
});
