/** Which outputs are out of date. kernel/test/prerequisites has the real kernel's stamps, and test/browser their labels. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createPlanner } from '../../src/prerequisites/planner.js';
import { chooseByTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { attempt, CHANGES, DECLARATIONS, FIRST_CELLS, generateCell } from './generate-cells.js';
import { execute, runAll, type Scope } from './model-kernel.js';

interface Cell {
  readonly id: string;
  source: string;
  printed: string;
  stamps: string[];
}

let count = 0;
const createCell = (source: string): Cell => ({ id: `${count++}`, source, printed: '', stamps: [] });

/** Opens a notebook whose outputs outlast its kernels. Change `cells` to edit it. */
function openNotebook(...sources: string[]) {
  const cells = sources.map(createCell);
  let planner = createPlanner();
  let scope: Scope = {};
  function run(index: number): void {
    const cell = cells[index]!;
    Object.assign(cell, { printed: '', stamps: [] });
    const plan = planner.plan(cells.slice(0, index + 1))!;
    if (plan.refusal) return;
    for (const lines of plan.supplied) {
      execute(scope, lines.code);
      lines.record(true);
    }
    plan.record();
    cell.printed = execute(scope, cell.source);
    if (cell.printed !== '') cell.stamps = [plan.stamp!];
  }
  return {
    cells,
    run,
    runAll: () => void [...cells.keys()].map(run),
    restart() {
      [planner, scope] = [createPlanner(), {}];
    },
    /** Replaces the sources. A cell at the same index stays the same cell. */
    edit(changes: Record<number, string>) {
      for (const [index, source] of Object.entries(changes)) cells[Number(index)]!.source = source;
    },
    listLabelled: () => planner.findOutdated!(cells).map((id) => cells.findIndex((cell) => cell.id === id)),
  };
}

/** Runs all cells, edits some, and lists the indexes of those with a label. */
function label(sources: string[], changes: Record<number, string>): number[] {
  const notebook = openNotebook(...sources);
  notebook.runAll();
  expect(notebook.listLabelled()).toEqual([]);
  notebook.edit(changes);
  return notebook.listLabelled();
}

const LAB = ['const n = 3;\nconst other = 1;', 'const rows = [n, 2 * n];', 'print(rows);', 'print(other);'];

describe('an output is labelled', () => {
  test.each([
    ['a constant behind it changes', { 0: 'const n = 4;\nconst other = 1;' }],
    ['a line between them changes', { 1: 'const rows = [n, 3 * n];' }],
    ['its own cell changes', { 2: 'print(rows.length);' }],
    ['its own cell is commented out', { 2: '// print(rows);' }],
    ['its own cell has a syntax error', { 2: 'print(rows' }],
    ['a line that it needs is deleted', { 1: '' }],
    ['a change to its value is added', { 1: 'const rows = [n, 2 * n];\nrows.push(0);' }],
    ['a name is renamed', { 0: 'const m = 3;\nconst other = 1;', 1: 'const rows = [m, 2 * m];' }],
    ['a name is declared again, with another value', { 1: 'const n = 5;\nconst rows = [n, 2 * n];' }],
    ['a syntax error comes before a line that it needs', { 0: 'const other = 1;\nif (;\nconst n = 3;' }],
  ])('when %s', (_, changes) => {
    expect(label(LAB, changes)).toEqual([2]);
  });

  test.each([
    ['a copied change', ['let x = 0;', 'x += 1;', '', 'print(x);'], { 2: 'x += 1;' }],
    ['swapped changes', ['let x = 1;', 'x += 1;', 'x *= 3;', 'print(x);'], { 1: 'x *= 3;', 2: 'x += 1;' }],
    [
      'a change that moves above a reading',
      ['let x = 1;', 'const y = x + 1;', 'x += 1;', 'print(y);'],
      { 1: 'x += 1;', 2: 'const y = x + 1;' },
    ],
    [
      'a constant that a function read before its name was declared again',
      ['const n = 1;', 'const f = () => n;', 'const y = f();', 'const n = 2;', 'print(y);'],
      { 0: 'const n = 5;' },
    ],
    [
      "a copied cell that takes another copy's constant",
      [
        ...['1;\nconst f', '2;\nconst g', '2;\nconst h'].map((one) => `const n = ${one} = () => n;`),
        'print(f(), g(), h());',
      ],
      { 2: 'const n = 1;\nconst h = () => n;' },
    ],
    [
      "a protocol's handler",
      ['const quorum = 2;', 'const role = machine({ start: () => quorum });', 'print(sample(role));'],
      { 0: 'const quorum = 3;' },
    ],
    ['punctuation within a string', ["const text = 'a ;';", 'print(text);'], { 0: "const text = 'a';" }],
    ['a semicolon after a condition', ['let x = 0;', 'if (x) x = 2;', 'print(x);'], { 1: 'if (x); x = 2;' }],
    [
      'a semicolon after a condition in a function',
      ['const f = (x) => { if (x) return 1; return 2; };', 'print(f(0));'],
      { 0: 'const f = (x) => { if (x); return 1; return 2; };' },
    ],
    ['swapped statements of its cell', ['print(1);\nprint(2);'], { 0: 'print(2);\nprint(1);' }],
  ])('after %s', (_, sources, changes) => {
    expect(runAll(Object.assign([...sources], changes))).not.toBe(runAll(sources));
    expect(label(sources, changes)).toEqual([sources.length - 1]);
  });

  test('if the work that its stopwatch times has changed', () => {
    const timed = 'const start = Date.now();\nconst rows = [n];\nconst ms = Date.now() - start;';
    expect(label(['const n = 1;', timed, 'print(ms);', 'print(start);'], { 0: 'const n = 2;' })).toEqual([2]);
  });

  test('if its stopwatch spans cells, but not for the split that made it so', () => {
    const [work, end] = ['const start = Date.now();\nconst rows = [n];', 'const ms = Date.now() - start;'];
    const sources = ['const n = 1;', `${work}\n${end}`, '', 'print(ms);'];
    expect(label(sources, { 1: work, 2: end })).toEqual([]);
    expect(label(sources, { 0: 'const n = 2;', 1: work, 2: end })).toEqual([3]);
  });

  test('in a new kernel, until it is run again, and nothing else is', () => {
    const notebook = openNotebook(...LAB, 'print(rows[0]);');
    notebook.runAll();
    notebook.restart();
    notebook.edit({ 0: 'const n = 4;\nconst other = 1;' });
    expect(notebook.listLabelled()).toEqual([2, 4]);
    notebook.run(4);
    expect(notebook.listLabelled()).toEqual([2]);
  });

  test("if it was made despite the kernel's warning, until it is made without one", () => {
    const notebook = openNotebook(...LAB);
    notebook.runAll();
    notebook.edit({ 0: 'const n = 4;\nconst other = 1;' });
    for (const index of [0, 2]) notebook.run(index);
    expect([notebook.cells[2]?.printed, notebook.listLabelled()]).toEqual(['[3,6]', [2]]);
    for (const index of [1, 2]) notebook.run(index);
    expect([notebook.cells[2]?.printed, notebook.listLabelled()]).toEqual(['[4,8]', []]);
  });
});

describe('an output is not labelled', () => {
  test.each([
    [
      'comments are added',
      { 0: '// Sizes\nconst n = /* odd */ 3; // few\nconst other = 1;', 2: '/** Rows */\nprint(rows);' },
    ],
    [
      'the layout changes',
      { 0: '\r\n  const n=3\r\n\tconst other=1', 1: 'const rows = [\n  n,\n  2 * n,\n];;' },
    ],
    ['an unrelated line is added', { 1: 'const rows = [n, 2 * n];\nlet unused = n + 1;\nunused += 1;' }],
    ['an import is added to its cell', { 2: "import { show } from 'quorumlab';\nprint(rows);" }],
    [
      'lines above move to another cell',
      { 0: 'const other = 1;', 1: 'const n = 3;\nconst rows = [n, 2 * n];' },
    ],
    ['a syntax error follows the lines that it needs', { 1: 'const rows = [n, 2 * n];\nif (;' }],
  ])('when %s', (_, changes) => {
    expect(label(LAB, changes)).toEqual([]);
  });

  test('when a formatter changes quotes, semicolons and commas', () => {
    const before = `function greet(name) { return "It's " + name + \`\n\` };`;
    const after = "function greet(\n  name,\n) {\n  return 'It\\'s ' + name + `\r\n`;\n}";
    expect(label([before, 'print(greet("A"))'], { 0: after, 1: "print(greet('A'));" })).toEqual([]);
  });

  test('when a declaration or an import above it is copied', () => {
    const first = "import { show } from 'quorumlab';\nconst n = 3;";
    expect(label([first, 'const y = show(n);', '', 'print(y, show(n));'], { 2: first })).toEqual([]);
  });

  test('when a constant changes that is declared again before a function reads it', () => {
    const sources = ['const n = 1;', 'const f = () => n;', 'const n = 2;', 'print(f());'];
    expect(label(sources, { 0: 'const n = 5;' })).toEqual([]);
  });

  test('when code between two stopwatches changes, even if they share a variable', () => {
    const second = 'start = Date.now();\nconst ms = Date.now() - start;';
    expect(label(['let start = Date.now();', 'print(1);', second, 'print(ms);'], { 1: 'print(2);' })).toEqual(
      [1],
    );
  });

  test('when a line below it changes', () => {
    expect(label(['let x = 1;', 'print(x);', 'x += 1;'], { 2: 'x += 2;' })).toEqual([]);
  });

  test('when an edit is undone', () => {
    const notebook = openNotebook(...LAB);
    notebook.runAll();
    notebook.edit({ 1: 'const rows = [];' });
    expect(notebook.listLabelled()).toEqual([2]);
    notebook.edit({ 1: LAB[1]! });
    expect(notebook.listLabelled()).toEqual([]);
  });

  test('when its cell is split, until the upper part has printed its own share', () => {
    const notebook = openNotebook('const n = 3;\nprint(n);\nprint(2 * n);');
    notebook.runAll();
    notebook.cells.unshift(createCell('const n = 3;'), createCell('print(n);'));
    notebook.edit({ 2: 'print(2 * n);' });
    expect(notebook.listLabelled()).toEqual([]);
    notebook.run(1);
    expect(notebook.listLabelled()).toEqual([2]);
  });

  test('when a change has run twice, because the lines are the same', () => {
    const notebook = openNotebook('let count = 0;', 'count += 1;', 'print(count);');
    for (const index of [0, 1, 1, 2]) notebook.run(index);
    expect([notebook.cells[2]?.printed, notebook.listLabelled()]).toEqual(['2', []]);
  });

  test.each([[[]], [['0.AAAAAAAA']], [['10.AAAAAAAA']]])(
    'if its origin is unknown, as with the stamps %j',
    (stamps) => {
      const notebook = openNotebook(...LAB);
      Object.assign(notebook.cells[2]!, { printed: '[0,0]', stamps });
      expect(notebook.listLabelled()).toEqual([]);
    },
  );
});

const OTHER_CELLS = 6;
const CELLS = FIRST_CELLS.length + OTHER_CELLS;
const CHANGES_IN_PLACE = /^(\w \+=|\w\.push|g\(|grow)/m;

test.each([
  ['without', DECLARATIONS],
  ['with', [...DECLARATIONS, ...CHANGES]],
])(
  'in edited notebooks %s changes in place, an output without a label equals that of Run All, and an unrelated edit labels nothing',
  (_, statements) => {
    const met = requireCases(
      'labelled and different',
      'kept without a label',
      'renewed',
      'in the same kernel',
    );
    const cell = generateCell(statements);
    const judge = createPlanner();
    const place = fc.integer({ min: FIRST_CELLS.length, max: CELLS - 1 });
    const evening = fc.record({
      edit: fc.oneof(
        fc.record({ at: place, source: cell }),
        fc.record({ at: place, to: place }),
        fc.record({
          at: fc.constant(0),
          source: fc.constantFrom('let x = 4;\nlet y = 2;', 'let x = 1;\nlet y = 4;'),
        }),
      ),
      restarts: fc.boolean(),
      runs: fc.shuffledSubarray([...Array(CELLS).keys()]),
    });
    const property = fc.property(
      fc.array(cell, { minLength: OTHER_CELLS, maxLength: OTHER_CELLS }),
      fc.array(evening, { minLength: 1, maxLength: 3 }),
      (others, evenings) => {
        const notebook = openNotebook(...FIRST_CELLS, ...others);
        const { cells } = notebook;
        const printAll = () => {
          const scope = {};
          return attempt(() => cells.map(({ source }) => execute(scope, source)));
        };
        if (!printAll()) return;
        notebook.runAll();
        expect(notebook.listLabelled()).toEqual([]);
        // The manual lists it as missed if a change in place has run again, or out of order.
        let lastChange = cells.findLastIndex(({ source }) => CHANGES_IN_PLACE.test(source));

        for (const { edit, restarts, runs } of evenings) {
          if ('source' in edit) cells[edit.at]!.source = edit.source;
          else cells.splice(edit.to, 0, ...cells.splice(edit.at, 1));
          const expected = printAll();
          if (!expected) return;
          if (restarts) notebook.restart();
          if (restarts || lastChange < 0) lastChange = -1;
          else lastChange = Number.POSITIVE_INFINITY;
          const ran = new Set<number>();
          for (const index of runs) {
            const changes = CHANGES_IN_PLACE.test(cells[index]!.source);
            if (index <= lastChange || (changes && (!restarts || index < Math.max(...ran)))) continue;
            // Values that do not match the page can make a cell fail.
            if (attempt(() => notebook.run(index) ?? true) === undefined) return;
            ran.add(index);
            if (changes) lastChange = index;
          }

          const labelled = notebook.listLabelled();
          for (const [index, { printed }] of cells.entries()) {
            if (printed === '') continue;
            const isLabelled = labelled.includes(index);
            if (!isLabelled) expect(printed).toBe(expected[index]);
            met('labelled and different', isLabelled && printed !== expected[index]);
            met('kept without a label', !isLabelled && !ran.has(index) && labelled.length > 0);
            met('renewed', !isLabelled && ran.has(index));
            met('in the same kernel', !restarts && isLabelled && ran.has(index));
          }

          const unrelated = cells.toSpliced(
            edit.at || CELLS,
            0,
            createCell('let z = x + a.length;\nz += 1;'),
          );
          const commented = unrelated.map((one) => ({
            ...one,
            source: `// Note\n ${one.source.replaceAll(';', ' ;\n')}`,
          }));
          expect(judge.findOutdated!(commented)).toEqual(labelled.map((index) => cells[index]!.id));
        }
      },
    );
    fc.assert(property, { numRuns: chooseByTier({ ci: 100, release: 1000 }) });
  },
);
