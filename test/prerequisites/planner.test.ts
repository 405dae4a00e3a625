import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createPlanner } from '../../src/prerequisites/planner.js';
import { notebooks } from '../notebooks/load-notebooks.js';
import { chooseByTier } from '../support/release-tier.js';
import { openNotebook, runAll, toPage } from './model-kernel.js';

const IMPORT = "import { inRounds, machine, sample, show, system } from 'quorumlab';";
const QUIET = { supplied: [], warning: undefined };

describe('the last cell, run alone, prints what Run All prints, and no other output line runs', () => {
  test.each<[string, ...string[]]>([
    ['a change in a cell between', 'const a = [0];', 'a.push(0.5);\nprint(a);', 'print(a);'],
    ['a second declaration', 'const n = 1;\nconst m = n;', 'const n = 2;', 'print(n, m);'],
    ['a shadowed global', 'const escape = () => 1;', 'print(escape());'],
    ['statements on one line', 'const a = 1; print(a); const b = 2;', 'print(a, b);'],
    ['indented lines', '  const a = 1\n  print(a)\n  const größe = 2', 'print(a, größe);'],
    ['Windows line ends', 'const a = 1;\r\nprint(a);\r\nconst b = 2;', 'print(a, b);'],
    ['a comment within a chain', 'const a = [1]\n// Double it.\n.map((x) => 2 * x)\nprint(a)', 'print(a);'],
    ['an else below a comment', 'let a = 0;\nif (a) a = 1;\n// Otherwise:\nelse a = 2;', 'print(a);'],
    ['a division after an assertion', 'const a = [4][0]! / 2;\nprint(a);', 'print(a);'],
    ['a template with lines', 'const a = `x;\ny = 1;\n`;\nprint(a);', 'print(a);'],
    ['a hoisted function', 'const a = f();\nprint(a);\nfunction f() { return 1; }', 'print(a);'],
    ['an enum', 'enum Vote { No, Yes }\nprint(0);', 'print(Vote.Yes);'],
    ['an alias', 'const a = [0];\nconst b = { a };', 'b.a.push(1);', 'print(a);'],
    ['a chosen list', 'const a = [1];\nconst b = Math.max(1) ? a : [];', 'b.push(2);', 'print(a);'],
    [
      'a wrapped list',
      'const a = [1];\nconst wrap = (l) => ({ l });',
      'const b = wrap(a);\nb.l.push(2);',
      'print(a);',
    ],
    ["a callback's list", 'const a = [1];', 'a.forEach((x, i, all) => { all[i] = 2; });', 'print(a);'],
    [
      'a callback',
      'const a = [];\nfunction apply(f, x) { if (!x) throw new Error(); return f(x); }',
      'const n = apply((l) => l.push(1), a);',
      'print(a);',
    ],
    ['a later alias', 'const a = [0];\nlet b = [];', 'b = a;', 'b.push(1);', 'print(a);'],
    ['a list in a list', 'const all = [];\nconst a = [];', 'all.push(a);', 'a.push(1);', 'print(all);'],
    ['a loop over rows', 'const a = [{ x: 1 }];', 'for (const row of a) row.x = show(2);', 'print(a);'],
    ['forEach', 'const a = [{ x: 1 }];', 'a.forEach((row) => { row.x = show(2); });', 'print(a);'],
    [
      'a changed parameter',
      'const a = [];\nconst grow = (list) => list.push(show(1));',
      'show(grow(a));',
      'print(a);',
    ],
    [
      'a function that fills a list',
      'const a = [];\nfunction add() { a.push(show(1)); }',
      'add();',
      'print(a);',
    ],
    [
      'a method',
      'class T { n = 0; count() { this.n += show(1); } }\nconst t = new T();',
      't.count();',
      'print(t.n);',
    ],
    [
      'a closure',
      'const make = () => { let n = 0; return () => ++n; };\nconst next = make();',
      'next();',
      'print(next());',
    ],
    [
      'a generator',
      'function* count() { yield 1; yield 2; }\nconst c = count();',
      'c.next();',
      'print(c.next());',
    ],
    [
      'a local sum',
      'const a = [1];\nconst sum = (xs) => { let s = 0; xs.forEach((x) => { s += x; }); return s; };',
      'print(sum(a));',
      'print(a);',
    ],
    [
      'a handler',
      'const adopt = (me) => { me.x = 1; };\nconst r = machine({ start() { adopt({}); } });',
      'print(sample(r));',
      'print(r);',
    ],
    [
      'a word in a comment',
      'const rows = print(1);\ninterface S {\n// rows here\nn: number }',
      'const s: S = { n: 1 };',
    ],
  ])('%s', (_, ...cells) => {
    expect(openNotebook(IMPORT, ...cells).run(cells.length)).toMatchObject({
      printed: runAll(cells),
      unseen: '',
      warning: undefined,
    });
  });
});

test('a supplied value is made once, and again after an edit of its lines', () => {
  const { run, cells } = openNotebook('const n = 3;', 'const a = [n];', 'a.push(1);', 'print(a);');
  expect(run(3, 3)).toMatchObject({ printed: '[3,1]', ...QUIET });
  cells[0] = 'const n = 5;';
  expect(run(3)).toMatchObject({ printed: '[5,1]', warning: undefined });
  cells[2] = '';
  expect(run(3)).toMatchObject({ printed: '[5]', warning: undefined });
});

test('a counter counts on', () => {
  const { run } = openNotebook('let count = 0;', 'count += 1;', 'print(count);');
  expect(run(1, 1, 1, 2)).toMatchObject({ printed: '3', ...QUIET });
});

test('a result that the user made is not made again, and the warning names the cells that would update it', () => {
  const { run, cells } = openNotebook('const n = 3;', 'const rows = [1].map((x) => x * n);', 'print(rows);');
  run(0, 1);
  cells[0] = 'const n = 5;';
  expect(run(2)).toMatchObject({
    printed: '[3]',
    supplied: [],
    warning: expect.stringMatching(/^`n` .* edited\..*“const n = 5;”, then .*“const rows/),
  });
  expect(run(0, 2).warning).toMatch(/^`rows` was made from another `n` [^“]*“const rows[^“]*$/);
  expect(run(1, 2)).toMatchObject({ printed: '[5]', ...QUIET });
});

test("a supplied line uses the user's value with a warning, unless the requested cell declares it again", () => {
  const { run, cells } = openNotebook('const n = 3;', 'const m = 2 * n;', 'print(m);', 'const n = 7;');
  expect(run(3, 2)).toMatchObject({
    printed: '14',
    warning: expect.stringContaining('`n` is declared more'),
  });
  expect(run(2)).toMatchObject({ supplied: [], warning: expect.any(String) });
  cells[3] = 'const n = 7;\nprint(m, n);';
  expect(run(3)).toMatchObject({ printed: '6 7', warning: undefined });
});

test('a supplied line warns if the user has already run a change below it', () => {
  const { run } = openNotebook('let n = 1;', 'const before = n;', 'n += 1;', 'print(before);');
  expect(run(2, 3)).toMatchObject({ printed: '2', warning: expect.stringContaining('`n` was changed') });
});

test("a skipped change to the user's value warns, and stops a cell that needs what its line declares", () => {
  const { run } = openNotebook('const a = [1, 2];', 'const last = a.pop();', 'print(a);', 'print(last);');
  expect(run(0, 2)).toMatchObject({ printed: '[1,2]', warning: expect.stringContaining('skipped') });
  expect(run(3).printed).toMatch(/needs `last`.*“const last = a.pop\(\);”/);
});

test("a list that is only built from the user's value is supplied with its changes", () => {
  const { run } = openNotebook('const a = [2, 1];', 'const b = a.map((x) => x);\nb.sort();', 'print(b);');
  expect(run(0, 2)).toMatchObject({ printed: '[1,2]', warning: undefined });
});

test.each([
  'const t = SIZES.map((n) => ({ n }));\nfor (const row of t) row.n *= TWO;',
  'const add = (list, n) => list.push(n);\nconst t = [];\nfor (const n of SIZES) add(t, n);',
  'const t = SIZES.map(() => [0]);\nt[0][0] = TWO;',
  'const copy = (list) => [...list];\nconst t = copy(SIZES);\nt.push(2);',
])("a table is filled from the user's settings: %s", (table) => {
  const { run, cells } = openNotebook('const SIZES = [3, 5];\nconst TWO = 1 + 1;', table, 'print(t);');
  expect(run(0, 2)).toMatchObject({ printed: runAll(cells), warning: undefined });
});

test.each([
  'const t = rows.map((row) => ({ n: row.n }));\nfor (const row of t) row.q = row.n + 1;',
  'const t = {};\nfor (const row of rows) (t[row.n] ??= []).push(row.n);',
  'const t = rows.reduce((all, row) => { (all[row.n] ??= []).push(row.n); return all; }, {});',
])("a summary is made from the user's rows: %s", (summary) => {
  const { run, cells } = openNotebook('const rows = [{ n: 3 }];', summary, 'print(t);');
  expect(run(0, 2)).toMatchObject({ printed: runAll(cells), warning: undefined });
});

test("running a change that has already been supplied to the user's value warns", () => {
  const { run } = openNotebook('const a = [];', 'a.push(1);', 'a.push(2);');
  expect(run(2, 1).warning).toMatch(/^`a` was changed .*“const a = \[\];”/);
});

test('removing a change warns until its cell is run again', () => {
  const { run, cells } = openNotebook('const o = { n: 1 };\no.n = 5;', 'print(o.n);');
  run(0);
  cells[0] = 'const o = { n: 1 };\n// o.n = 5;';
  expect(run(1)).toMatchObject({ printed: '5', warning: expect.stringContaining('edited') });
  expect(run(0, 1)).toMatchObject({ printed: '1', ...QUIET });
});

test.each([
  ['class A {}', 'const a = new A();', 'print(a instanceof A);'],
  ['const unique = Symbol();', 'const a = [unique];', 'print(a[0] === unique);'],
])('a supplied value is made again after the user has run its input: %s', (...cells) => {
  const { run } = openNotebook(...cells);
  expect(run(2, 0, 2)).toMatchObject({ printed: 'true', warning: undefined });
  expect(run(0, 2, 2)).toMatchObject({ printed: 'true', ...QUIET });
});

test("what runs in a console is the user's", () => {
  const { run, runInConsole } = openNotebook('const n = 3;\nconst a = [];', 'print(n, a);');
  run(1);
  runInConsole('a.push(1);');
  expect(run(1)).toMatchObject({ printed: '3 [1]', ...QUIET });
  runInConsole('const n = 9;');
  expect(run(1)).toMatchObject({ printed: '9 [1]', supplied: [], warning: expect.stringContaining('`n`') });
});

test('an edit of comments or layout outdates nothing', () => {
  const { run, cells } = openNotebook('const a = [1, /* one */ 2]; // two', 'print(a);');
  run(0);
  cells[0] = '/** A list. */\nconst a = [\n  1, // first\n  2\n];\nconst other = 0;';
  expect(run(1)).toMatchObject(QUIET);
});

test.each([
  'const r = machine({ start: () => n });',
  'const r = inRounds({ start() { return n; } });',
  'const r = { start: () => n };',
  'const read = () => n;\nconst r = machine({ start: read });',
  'const make = () => machine({ start: () => n });\nconst r = system(make());',
])('a constant that a handler reads outdates the results, but not the role: %s', (role) => {
  const { run, cells } = openNotebook(
    IMPORT,
    'const n = 3;',
    role,
    'const rate = sample(r);',
    'print(rate);',
  );
  run(0, 1, 2, 3);
  cells[1] = 'const n = 5;';
  expect(run(1, 4)).toMatchObject({ printed: '3', warning: expect.stringContaining('`rate`') });
  expect(run(3)).toMatchObject(QUIET);
  expect(run(4)).toMatchObject({ printed: '5', ...QUIET });
});

test('a cell with a syntax error gets no plan, so its error comes at once', () => {
  expect(createPlanner().plan(toPage(['const a = 1;', 'print(a']))).toBeUndefined();
});

test.each(notebooks)(
  'running $file in order, or any cell again, causes no note and no warning',
  ({ cells }) => {
    const page = cells.filter(({ cell_type }) => cell_type === 'code');
    const planner = createPlanner();
    const inOrder = [...page.keys()];
    for (const index of [...inOrder.flatMap((one) => [one, one]), ...inOrder.toReversed(), ...inOrder]) {
      const plan = planner.plan(page.slice(0, index + 1))!;
      expect([plan.supplied, plan.warning, plan.refusal], page[index]!.id).toEqual([
        [],
        undefined,
        undefined,
      ]);
      plan.record();
    }
  },
);

test.each(notebooks)(
  'jumping between the cells of $file in a new kernel causes no warning and no stop',
  ({ cells }) => {
    const page = cells.filter(({ cell_type }) => cell_type === 'code');
    const orders = fc.shuffledSubarray([...page.keys()], { minLength: page.length });
    for (const order of fc.sample(orders, chooseByTier({ ci: 1, release: 10 }))) {
      const planner = createPlanner();
      for (const index of order) {
        const plan = planner.plan(page.slice(0, index + 1))!;
        expect(plan.warning ?? plan.refusal, page[index]!.id).toBeUndefined();
        plan.record();
      }
    }
  },
);
