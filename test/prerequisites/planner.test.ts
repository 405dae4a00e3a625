import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_STATEMENTS } from '../../src/prerequisites/cell-statements.js';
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

test('a change is not supplied to a list for which the user has made another name', () => {
  const { run } = openNotebook('const a = [1];', 'const mine = a;', 'a.push(2);', 'print(a);');
  expect(run(1, 3)).toMatchObject({ printed: '[1]', supplied: [], warning: expect.any(String) });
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

describe('below a cell with a syntax error', () => {
  const LIST = 'const rows = [1];\nlet total = 0;\nconst other = [];';

  test.each([
    'for (const n of [3, 5]) rows.push(n * n;',
    'for (const n of [3, 5]) {\n  total += n;',
    'if (;\nrows[0] = 2;',
    'rows[rows.length - 1]!.size.of++ )',
    'rows?.sort((a, b) => a - b',
    'while (total < 3 { ++total }',
    "total = 'unclosed",
  ])('a value that the broken text would change comes with a warning: %j', (broken) => {
    const { run } = openNotebook(
      LIST,
      broken,
      'const both = [rows, total];',
      'print(both);',
      'print(other);',
    );
    expect(run(3)).toMatchObject({
      printed: '[[1],0]',
      warning: expect.stringMatching(/^`(rows|total)` may lack a change from the cell with .*syntax error/),
    });
    expect(run(4).warning).toBeUndefined();
  });

  test.each([
    ['only reads them', 'print(rows.map((x) => x + total), rows[0] === 1, total >= 2, total == 1;'],
    ['changes another list', 'other.push(rows.length, total;'],
    ['changes properties of these names', 'other.total += 1; other.rows.push(1;'],
    ['has its changes in comments and strings', "// total += 1\nprint('rows.push(1)' /* total++ */;"],
    [
      'has local variables of these names',
      'function mine() {\n  const rows = [3];\n  let total = 0;\n  rows.push(total++ +);\n}',
    ],
    [
      'has parameters of these names',
      'function mine(rows: number[]) {\n  rows.push((total) => total += );\n}',
    ],
    ['is indented, and has local variables', '  function mine() {\n    const rows = [total +];\n  }'],
  ])('values are supplied without a warning if the broken text %s', (_, broken) => {
    const { run } = openNotebook(LIST, broken, 'print(rows, total);');
    expect(run(2)).toMatchObject({ printed: '[1] 0', warning: undefined });
    expect(run(0, 2)).toMatchObject({ printed: '[1] 0', ...QUIET });
  });

  test('a constant that is passed like a keyword argument of Python gets no warning', () => {
    expect(
      openNotebook('const trials = 9;', 'f(1, trials=trials;', 'print(trials);').run(2).warning,
    ).toBeUndefined();
  });

  test.each(['const rows = [2;', '  if (;\n  const rows = [2];', '0; const { rows } = { rows: [2 };'])(
    'a name that the broken text declares does not give way to an earlier one: %j',
    (broken) => {
      const { supplied } = createPlanner().plan(toPage([LIST, broken, 'print(rows);']))!;
      expect(supplied.map(({ code }) => code).join()).toContain('[2');
    },
  );
});

describe('a stopwatch', () => {
  const planLast = (...cells: string[]) => {
    const { supplied, warning } = createPlanner().plan(toPage(cells))!;
    return { code: supplied.map(({ code }) => code).join('\n'), warning: warning?.text };
  };

  test.each([
    ['Date.now()', ''],
    ['performance.now()', ''],
    ['new Date()', ''],
    ['new Date', ''],
    ['process.hrtime.bigint()', ''],
    ['now()', 'const now = () => performance.now();'],
  ])('with %s is supplied with the lines that it times, and no others', (clock, helper) => {
    const cell = `before();\nconst start = ${clock};\nwork();\nconst end = ${clock};\nafter();`;
    const { code, warning } = planLast(helper, cell, 'print(end - start);');
    expect([code.match(/before|work|after/g), warning]).toEqual([['work'], undefined]);
  });

  test('starts again if only its start has been supplied before', () => {
    const { run } = openNotebook(
      'const start = Date.now();\nprint(1);\nconst ms = Date.now() - start;',
      'print(start > 0);',
      'print(ms >= 0);',
    );
    expect(run(1, 2)).toMatchObject({ printed: 'true', warning: undefined });
  });

  test.each([
    ['a timed value', 'const start = Date.now();\nconst x = 1;\nwork();\nconst ms = Date.now() - start;'],
    [
      'a seed above a stopwatch',
      'const x = Date.now();\nconst start = Date.now();\nwork();\nprint(Date.now() - start);',
    ],
    ['a single date', 'const x = new Date();\nwork();'],
    [
      'calls of a function that times itself',
      'function time() { const start = Date.now(); return Date.now() - start; }\nconst a = time();\nwork();\nconst x = time() + a;',
    ],
  ])('brings no further lines for %s', (_, cell) => {
    expect(planLast(cell, 'print(x);')).toEqual({
      code: expect.not.stringContaining('work'),
      warning: undefined,
    });
  });

  test('across cells warns, unless the timed work is supplied too', () => {
    const cells = ['const start = Date.now();', 'const rows = work();', 'const ms = Date.now() - start;'];
    expect(planLast(...cells, 'print(ms);').warning).toMatch(/time is wrong.*“const start = Date.now\(\);”/);
    expect(planLast(...cells.slice(0, 2), 'print(Date.now() - start);').warning).toContain('time is wrong');
    expect(planLast(...cells, 'print(rows, ms);').warning).toBeUndefined();
  });

  test('across cells warns each time, until its cells have run', () => {
    const { run } = openNotebook(
      'const start = Date.now();',
      'print(1);',
      'const ms = Date.now() - start;',
      'print(ms >= 0);',
    );
    for (const _ of [1, 2]) expect(run(3).warning).toContain('time is wrong');
    expect(run(0, 1, 2, 3)).toMatchObject(QUIET);
  });

  test('runs again after an edit behind the work that it times', () => {
    const { run, cells } = openNotebook(
      'const n = 1;',
      'const start = Date.now();\nprint(n);\nconst ms = Date.now() - start;',
      'print(ms >= 0);',
    );
    expect(run(2, 2)).toMatchObject(QUIET);
    cells[0] = 'const n = 2;';
    expect(run(2)).toMatchObject({ unseen: '2', warning: undefined });
  });

  test('whose work has changed is advised to run from its start', () => {
    const { run, cells } = openNotebook(
      'const start = Date.now();',
      'print(1);',
      'const ms = Date.now() - start;',
      'print(ms >= 0);',
    );
    run(0, 1, 2);
    cells[1] = 'print(2);';
    expect(run(1, 3).warning).toMatch(/^`ms` .* run the cell with “const start = /);
  });

  test.each([
    ['the end reads the clock', 'const start = Date.now();', '', 'Date.now() - start'],
    [
      'its start has company',
      'const seed = Date.now();\nconst start = Date.now();',
      '',
      'Date.now() - start',
    ],
    ['both readings are variables', 'const start = Date.now();', 'const end = Date.now();', 'end - start'],
    [
      'a function reads it',
      'const start = Date.now();\nconst read = () => Date.now() - start;',
      '',
      'read()',
    ],
  ])('across cells warns until the present work has run, if %s', (_, start, end, time) => {
    const { run, cells } = openNotebook(start, 'print(1);', end, `print(${time} >= 0);`);
    expect(run(3).warning).toContain('time is wrong');
    expect(run(0, 3).warning).toContain('time is wrong');
    expect(run(0, 1, 2, 3)).toMatchObject(QUIET);
    cells[1] = 'print(2);';
    expect(run(3).warning).toContain('time is wrong');
  });

  test.each([
    ['a seed and a date', 'const seed = Date.now();', 'print(seed, new Date());'],
    [
      'a variable that starts another',
      'let start = Date.now();',
      'start = Date.now();\nprint(Date.now() - start);',
    ],
  ])('is not formed by %s', (_, first, last) => {
    expect(planLast(first, 'other();', last).warning).toBeUndefined();
  });

  test('does not start at a seed from the clock in an earlier cell', () => {
    const timed = 'const start = Date.now();\nwork(seed);\nprint(Date.now() - start);';
    expect(planLast('const seed = Date.now();', 'other();', timed).warning).toBeUndefined();
  });

  test('in each of two cells does not time the lines between them', () => {
    const time = (name: string) => `const ${name}0 = Date.now();\nconst ${name} = Date.now() - ${name}0;`;
    expect(planLast(time('a'), 'work();', time('b'), 'print(a, b);')).toEqual({
      code: expect.not.stringContaining('work'),
      warning: undefined,
    });
  });
});

describe('pasted data', () => {
  const repeat = (count: number, write: (i: number) => string) =>
    Array.from({ length: count }, (_, i) => write(i)).join('\n');

  test('is supplied whole, and again after an edit, without the lines around it', () => {
    const data = repeat(60, (i) => `rows.push(${i});\nsizes.set(${i}, -1);`);
    const { run, cells } = openNotebook(
      `const rows = [];\nconst sizes = new Map();\nprint(0);\n${data}\nprint(1);`,
      'print(rows.reduce((a, b) => a + b), sizes.size);',
    );
    expect(run(1)).toMatchObject({ printed: `${(59 * 60) / 2} 60`, unseen: '', warning: undefined });
    cells[0] = cells[0]!.replace('push(7)', 'push(8)');
    expect(run(1)).toMatchObject({ printed: `${(59 * 60) / 2 + 1} 60`, unseen: '', warning: undefined });
  });

  test('is planned up to the limit, above which a cell runs alone, says so, and is neither stamped nor judged', () => {
    const data = (count: number) => repeat(count, () => 'a.push(1);');
    const page = toPage(['const a = [];', data(MAX_STATEMENTS - 2), 'print(a.length);', 'print(a[0]);']);
    const planner = createPlanner();
    expect(planner.plan(page.slice(0, 3))).toMatchObject({ supplied: [{}, {}], stamp: expect.any(String) });
    const plan = planner.plan(page)!;
    expect([plan.supplied, plan.stamp, plan.note]).toEqual([
      [],
      undefined,
      expect.stringMatching(/runs alone.*3,000/),
    ]);
    expect(planner.findOutdated!(page.map((cell) => ({ ...cell, stamps: ['1.other'] })))).toEqual([
      '0',
      '1',
      '2',
    ]);
  });

  test("of a cell that ran alone is the user's, once the notebook is short again", () => {
    const { run, cells } = openNotebook(
      'const a = [5];',
      `const a = [];\n${repeat(MAX_STATEMENTS, () => 'a.push(1);')}`,
      'print(a.length);',
    );
    expect(run(1, 2)).toMatchObject({ printed: `${MAX_STATEMENTS}`, note: expect.any(String) });
    cells[1] = '';
    expect(run(2)).toMatchObject({
      printed: `${MAX_STATEMENTS}`,
      supplied: [],
      warning: expect.stringContaining('`a`'),
    });
  });

  test.each([
    ['a log in a string', `const log: string = \`${repeat(10_000, (i) => `t=${i} node${i} sends m${i}`)}\`;`],
    ['a log without quotes', repeat(10_000, (i) => `t=${i} node${i} sends m${i}`)],
    ['rows as numpy prints them', `grid\n${repeat(1000, (i) => `[${i} 1]`)}`],
    ['statements after a syntax error', `break;\n${repeat(10_000, (i) => `f(${i});`)}`],
  ])('such as %s does not keep a cell below from being planned', (_, data) => {
    expect(createPlanner().plan(toPage([data, 'const a = 1;', 'a']))?.supplied).toHaveLength(1);
  });
});

test('the note names at most two values', () => {
  const { summary } = createPlanner().plan(toPage(['const a = 1, b = 2, c = 3, d = 4;\nconst e = d;', 'e']))!;
  expect(summary).toBe('the lines for d, e and 3 more');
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
