/* A mark follows the student's earlier cells on which its answer depends. */
// @module-tag long
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { isPending } from '../../../src/grading/gradebook/gradebook.js';
import { createAnswerId, joinAnswerIds } from '../../../src/grading/gradebook/review.js';
import { traceUsedCode } from '../../../src/grading/marking/used-code.node.js';
import { readPackedFile } from '../../support/releases.js';
import { grader } from './stand-in.js';
import { type Files, notebook } from './support.js';
import { createCourse, homework, plot, text } from './written-course.js';

const ADA = 'submitted/ada/hw.ipynb';
const AGAIN = 'submitted/ada/again/hw.ipynb';
const SOURCE = 'source/hw/hw.ipynb';
const RECORD = 'overrides.marked.json';
const HEADER = 'student,assignment,points,answer id\n';
const LIST = 'const list = [];';
const CHECK = 'check.bothAttack(() => list);';
const DEADLINE = '{ "timeZone": "UTC", "due": { "hw": "2020-01-01" }, "late": { "lostPerDay": 0.5 } }';
const loop = (value: number): string => `for (const one of [1, 2]) list.push(${value});`;

function setUp(files: Files) {
  const course = createCourse(files);
  async function grade() {
    const results = await gradeClass(join(course.folder, 'submitted'), { grader });
    await results.recordAnswers(expect.fail);
    return results;
  }
  /** Gives 1 point to a version of Ada's answer, with the answer id of the class page or in a typed row. */
  async function mark(number: string, how = 'saved', version = 0): Promise<void> {
    course.write('overrides.csv', `${HEADER}ada,${number},0,\n`);
    const { review } = (await grade()).grades.find(({ assignment }) => assignment === number)!;
    const ids = review!.versions.map((one) => createAnswerId([one]));
    const id = how === 'saved' ? joinAnswerIds(ids, version) : [];
    course.write('overrides.csv', `${HEADER}ada,${number},1,${id.join(' ')}\n`);
  }
  const listPoints = async (number?: string) =>
    (await grade()).grades
      .filter(({ assignment }) => assignment === (number ?? assignment))
      .map((one) => (isPending(one) ? 'open' : one.points));
  return { ...course, grade, mark, listPoints };
}

describe('a new mark for a checked answer', () => {
  test.each([
    ['a loop', [LIST, loop(1)]],
    ['an if', ['let list = 0;', 'if (Math.PI > 3) {\n  list = 1;\n}']],
    ['a forEach', [LIST, '[2, 3].forEach((one) => list.push(1));']],
    ['Object.assign', [LIST, 'Object.assign(list, [1]);']],
    ["a helper's call", [LIST, 'function add(one) {\n  list.push(one);\n}', 'add(1);']],
    ['a call that gets the list', [LIST, 'const add = (to, one) => to.push(one);', 'add(list, 1);']],
    ['a second declarator', ['const other = 0, list = 1;']],
    ['a loop below a cell that does not parse', [LIST, 'const = (;', loop(1)]],
  ])('reopens if %s changes', async (_, cells) => {
    const { write, mark, listPoints } = setUp({ [ADA]: notebook([...cells, CHECK]) });
    await mark('4.1');
    expect(await listPoints('4.1')).toEqual([1]);
    write(ADA, notebook([...cells.slice(0, -1), cells.at(-1)!.replace(/1(?=[)\];])(?!, 2)/, '7'), CHECK]));
    expect(await listPoints('4.1')).toEqual(['open']);
  });

  test.each([
    ['the answer', (value: number) => [loop(value), `${CHECK}\nconst = (;`]],
    [
      'a helper',
      (value: number) => [loop(value), 'const mine = () => list.length +;', 'check.bothAttack(mine);'],
    ],
    ['the loop', (value: number) => [`${loop(value)} }`, CHECK]],
  ])('reopens if a loop changes, although %s has a syntax error', async (_, create) => {
    const { write, mark, listPoints } = setUp({ [ADA]: notebook([LIST, ...create(1)]) });
    await mark('4.1');
    write(ADA, notebook([LIST, 'const other = (;', ...create(1)]));
    expect(await listPoints('4.1')).toEqual([1]);
    write(ADA, notebook([LIST, ...create(7)]));
    expect(await listPoints('4.1')).toEqual(['open']);
  });

  test.each(['saved', 'typed'])('reopens if a loop is added or removed, when it was %s', async (how) => {
    const [without, looping] = [notebook([LIST, CHECK]), notebook([LIST, loop(1), CHECK])];
    const { write, mark, listPoints } = setUp({ [ADA]: without });
    // The second mark must not fall back on what the first grading has recorded.
    for (const [marked, changed] of [
      [without, looping],
      [looping, without],
    ] as const) {
      await mark('4.1', how);
      expect(await listPoints('4.1')).toEqual([1]);
      write(ADA, changed);
      expect(await listPoints('4.1')).toEqual(['open']);
      write(ADA, marked);
      expect(await listPoints('4.1')).toEqual([1]);
      write(ADA, changed);
    }
  });

  test('reopens for an added loop even without the record of marks', async () => {
    const { folder, write, mark, listPoints } = setUp({ [ADA]: notebook([LIST, CHECK]) });
    await mark('4.1');
    rmSync(join(folder, RECORD));
    write(ADA, notebook([LIST, loop(1), CHECK]));
    expect(await listPoints('4.1')).toEqual(['open']);
  });

  test('is given with the loop in view, and holds if other code changes', async () => {
    const { write, mark, grade, listPoints } = setUp({ [ADA]: notebook([LIST, loop(1), CHECK]) });
    await mark('4.1');
    const { grades, files } = await grade();
    expect(grades[0]?.review?.versions[0]?.cells.map(({ source }) => source)).toEqual([LIST, loop(1), CHECK]);
    expect(files[0]?.reason).not.toContain('part of no answer');
    const unrelated = ['const other = [];', 'for (const one of list) other.push(one);'];
    write(ADA, notebook([LIST, `${loop(1)}  \n\n`, ...unrelated, CHECK, loop(2)]));
    expect(await listPoints('4.1')).toEqual([1]);
  });

  test("holds if an update changes which of the student's cells are used", async () => {
    const create = (helper: string, ...own: string[]): string => notebook([LIST, helper, ...own, CHECK]);
    const [first, second] = ['const add = (one) => list.push(one);', 'const add = (one) => one;'];
    const { write, mark, listPoints } = setUp({ [SOURCE]: create(first), [ADA]: create(first, 'add(1);') });
    await mark('4.1');
    write(ADA, create(first, 'add(2);'));
    expect(await listPoints('4.1')).toEqual(['open']);
    write(SOURCE, create(second));
    write(ADA, create(second, 'add(1);'));
    expect(await listPoints('4.1')).toEqual([1]);
  });

  test('gets the penalty of the chosen version, if versions differ only in a loop', async () => {
    const { write, mark, grade, listPoints } = setUp({
      'course.json': DEADLINE,
      'submitted/ada/timestamp.txt': '2020-01-01 09:00 UTC',
      'submitted/ada/again/timestamp.txt': '2020-01-02 09:00 UTC',
      [ADA]: notebook([LIST, loop(1), CHECK]),
    });
    await mark('4.1');
    write(AGAIN, notebook([LIST, loop(2), CHECK]));
    expect(await listPoints('4.1')).toEqual(['open']);
    await mark('4.1', 'saved', 0);
    expect(await listPoints('4.1')).toEqual([1]);
    await mark('4.1', 'saved', 1);
    expect(await listPoints('4.1')).toEqual([0.5]);

    // Once the chosen version is replaced, the one that was on time must not pass for it.
    write(AGAIN, notebook([LIST, loop(3), CHECK]));
    const { review } = (await grade()).grades[0]!;
    expect(review).toMatchObject({ earlierFile: undefined, forecasts: [{ earlier: { points: 0.5 } }] });
    write(AGAIN, notebook([LIST, loop(2), CHECK]));
    write(ADA, notebook([LIST, loop(3), CHECK]));
    expect((await grade()).grades[0]?.review?.earlierFile).toBe('ada/again/hw.ipynb');
  });
});

describe.each(['beside the answer', 'elsewhere'])('a new mark for a figure %s', (place) => {
  const figure = { ...plot('red'), id: 'figure', source: 'draw(list);' };
  const submit = (cells: readonly string[], drawn: object = figure): string =>
    notebook([
      ...cells,
      text('The handout.'),
      ...(place === 'elsewhere' ? [drawn] : []),
      text('**W.2 (4 points).** Why?', { id: 'question' }),
      ...(place === 'elsewhere' ? [] : [drawn]),
      text('**Answer W.2.**\n\nIt rises.', { id: 'answer' }),
    ]);

  test('reopens if its loop changes, though the picture does not', async () => {
    const { write, mark, listPoints } = setUp({
      [SOURCE]: submit([], text('')),
      [ADA]: submit([LIST, loop(1)]),
    });
    await mark('W.2');
    const cleared = { ...figure, outputs: [] };
    for (const [name, resubmitted, points] of [
      ['cleared', submit([LIST, loop(1)], cleared), 1],
      ['other code', submit([LIST, loop(1), 'draw(list.length);']), 1],
      ['changed', submit([LIST, loop(2)]), 'open'],
      ['changed and cleared', submit([LIST, loop(2)], cleared), 'open'],
      ['added', submit([LIST, loop(1), loop(2)]), 'open'],
      ['removed', submit([LIST]), 'open'],
    ] as const) {
      write(ADA, resubmitted);
      expect(await listPoints('W.2'), name).toEqual([points]);
    }
  });

  test('holds beside a draft that has another loop and no outputs', async () => {
    const { mark, listPoints } = setUp({
      [SOURCE]: submit([], text('')),
      [ADA]: submit([LIST, loop(1)], { ...figure, outputs: [] }),
      [AGAIN]: submit([LIST, loop(2)]),
    });
    await mark('W.2');
    expect(await listPoints('W.2')).toEqual([1]);
  });
});

describe('a mark of 1.8.0, saved or typed,', () => {
  const stored = readPackedFile<string>('83156bf6', 'marked-loops.json.gz');
  const { [RECORD]: _, ...withoutRecord } = stored;
  const editLoops = (replacement: string): Record<string, string> =>
    Object.fromEntries(
      [ADA, 'submitted/bob/hw.ipynb'].map((path) => [path, stored[path]!.replace(/for \(.*?;/, replacement)]),
    );
  const MARKS = [1, 3, 1, 3];

  test.each([
    ['with its record', stored],
    ['without its record', withoutRecord],
    ['whose loop has changed before the upgrade', { ...stored, ...editLoops(loop(3)) }],
  ])('%s holds at the first grading, and then reopens if the loop changes', async (_, files) => {
    const { write, grade, listPoints } = setUp(files);
    expect(await grade()).toMatchObject({ changes: [], warnings: [] });
    expect(await listPoints()).toEqual(MARKS);
    for (const replacement of [loop(2), '']) {
      for (const [path, content] of Object.entries(editLoops(replacement))) write(path, content);
      expect(await listPoints(), replacement).toEqual(MARKS.map(() => 'open'));
    }
    for (const path of Object.keys(editLoops(''))) write(path, files[path]!);
    expect(await listPoints()).toEqual(MARKS);
  });

  test('holds again if a correction had replaced the file at the first grading, and the file is put back', async () => {
    const { write, listPoints } = setUp(stored);
    write(ADA, stored[ADA]!.replace('It rises.', 'It falls.').replace('list.length', 'list.length + 1'));
    expect(await listPoints()).toEqual(['open', 'open', 1, 3]);
    write(ADA, stored[ADA]!);
    expect(await listPoints()).toEqual(MARKS);
    write(ADA, editLoops(loop(2))[ADA]!);
    expect(await listPoints()).toEqual(['open', 'open', 1, 3]);
  });
});

test('the days late that were entered do not settle a later file that changes only a loop', async () => {
  const { write, grade } = setUp({
    'course.json': DEADLINE,
    'overrides.csv': 'student,notebook,days late\nada,hw,0\n',
    'submitted/ada/timestamp.txt': '2020-01-02 09:00 UTC',
    [SOURCE]: notebook([LIST, CHECK]),
    [ADA]: notebook([LIST, loop(1), `${CHECK} // by hand`]),
  });
  const listLateness = async () => (await grade()).grades[0]?.review?.versions.map(({ late }) => late);
  expect(await listLateness()).toEqual([0]);
  write(AGAIN, notebook([LIST, loop(1), 'const other = [];', `${CHECK} // by hand`]));
  expect(await listLateness()).toEqual([0]);
  write(AGAIN, notebook([LIST, loop(2), `${CHECK} // by hand`]));
  expect(await listLateness()).toEqual([0, 'unknown']);
});

describe('a notebook that is too large to analyze', () => {
  const nested = `${'('.repeat(20_000)}1${')'.repeat(20_000)};`;

  test.each([
    ['a huge cell', `const data = '${'x'.repeat(600_000)}';`],
    ['many changes of one variable', `const log = [];\n${'log.push(1);\n'.repeat(2_000)}`],
    ['deep nesting', nested],
  ])('keeps its mark with %s, until its loop changes', async (_, large) => {
    const { write, mark, listPoints } = setUp({
      [SOURCE]: homework(),
      [ADA]: notebook([LIST, loop(1), CHECK]),
    });
    await mark('4.1');
    write(ADA, notebook([LIST, loop(1), CHECK, large]));
    expect(await listPoints('4.1')).toEqual([1]);
    write(ADA, notebook([LIST, loop(2), CHECK, large]));
    expect(await listPoints('4.1')).toEqual(['open']);
  });

  test("counts all of the student's earlier code if the parser does not finish", () => {
    const exponential = `${'(a = '.repeat(60)}1${') => 1'.repeat(60)};`;
    const cells = [exponential, LIST, CHECK].map((source) => ({ isCode: true, source, printed: '' }));
    expect(traceUsedCode(cells, new Set(cells), [], 50).listUsed(cells[2]!)).toEqual(cells.slice(0, 2));
  });
});
