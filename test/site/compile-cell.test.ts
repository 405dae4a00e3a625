import { expect, test } from 'vitest';
import { hideScopeName } from '../../kernel/src/compiler/scope-name.js';
import { createScope } from '../../kernel/src/compiler/shared-scope.js';
import { originalPosition } from '../../kernel/src/diagnostics/source-map.js';
import { DECLARATIONS, FAILURES, USES } from '../../kernel/test/compiler/split-programs.js';
import { compile } from '../../web/src/worker/compile-cell.js';

/* Cells compiled by the site's kernel and run in order must behave like the same code in one JavaScript file. */

const AsyncFunction = (async () => {}).constructor as new (
  ...text: string[]
) => (...given: unknown[]) => Promise<unknown>;

/** Runs cells, and returns the value of the last one. */
async function run(...cells: string[]): Promise<unknown> {
  const scope = createScope();
  const known = new Set<string>();
  const load = async () => ({ default: 1, a: 2, b: 3 });
  let value: unknown;
  for (const code of cells) {
    const { body, names } = compile(code, known);
    for (const name of names) known.add(name);
    // The interrupt poll that instrumented loops call.
    Object.assign(globalThis, { __poll: () => 0 });
    value = await new AsyncFunction('require', '__load', '__share', body)(
      () => scope.exports,
      load,
      scope.share,
    );
  }
  return value;
}

test.each<[wanted: unknown, ...cells: string[]]>([
  // Functions and later cells see each other's assignments.
  [7, 'let n = 0; const inc = () => ++n; inc()', 'n += 5; inc()', 'n'],
  [3, 'let n = 0; const inc = () => ++n;', 'inc(); inc()', 'const n = 9;', 'inc()'],
  [{ a: 1, n: 7 }, 'const a = 1, n = 7;', '({ a, n })'],
  [[1, 2, [3], { f: 5 }], 'const { a, b: [c, ...d], ...e } = { a: 1, b: [2, 3], f: 5 };', '[a, c, d, e]'],
  // Hoisting, names, classes, enums.
  [8, 'twice(4);\nfunction twice(x: number) { return 2 * x; }\ntwice(4)'],
  ['f', 'const f = () => 1;', 'f.name'],
  [4, 'class P { constructor(readonly z: number) {} }', 'class Q extends P {}\nnew Q(4).z'],
  [1, 'enum Color { Red, Green }', 'Color.Green'],
  [2, 'for (const k of [1, 2]) var last = k;', 'last'],
  // Inner declarations shadow outer ones.
  [100, 'const n = 1;', 'const f = (n: number) => n * 10;', 'f(10)'],
  [[1, 2, 3], 'import x, { a as two, type T } from "m"; import * as all from "m";', '[x, two, all.b]'],
  [3, '(await import("m")).b'],
  [3, 'export const y = 3;', 'y'],
  [3, 'let sum = 0;\nfor (const x of [1, 2]) { await 0; sum += x; }\nsum;'],
  [5, '/* before */ 5 /* behind */; // and later'],
  [undefined, 'const n = 1;'],
  [undefined, 'if (true) 5'],
])('the last cell evaluates to %j in a sequence of cells whose first is: %s', async (wanted, ...cells) => {
  expect(await run(...cells)).toEqual(wanted);
});

test.each(USES)('%s gives a = %s, in one cell and in two', async (use, expected) => {
  expect(await run(DECLARATIONS + use, 'JSON.stringify(a)')).toBe(expected);
  expect(await run(DECLARATIONS, use, 'JSON.stringify(a)')).toBe(expected);
});

/** Runs cells of which the last one throws, and returns the message and the place of its outermost frame. */
async function describeFailure(...cells: string[]): Promise<{ message: string; place: unknown }> {
  const { message, stack = '' } = (await run(...cells).catch((error) => error)) as Error;
  const [, line, column] = [...stack.matchAll(/<anonymous>:(\d+):(\d+)/g)].at(-1) ?? [];
  const known = cells.slice(0, -1).flatMap((cell) => compile(cell, []).names);
  const { chain } = compile(cells.at(-1) as string, known);
  // V8 counts from 1, and the Function constructor adds two lines.
  const place = originalPosition(chain, { line: Number(line) - 3, column: Number(column) - 1 });
  return { message: hideScopeName(message), place };
}

test.each(FAILURES)('%s fails at the same place as in one cell', async (use, message) => {
  const whole = await describeFailure(DECLARATIONS + use);
  expect(whole).toMatchObject({ message, place: { line: DECLARATIONS.split('\n').length - 1 } });
  expect(await describeFailure(DECLARATIONS, DECLARATIONS.replace(/./g, '') + use)).toEqual(whole);
});

test('a cell is in strict mode', async () => {
  await expect(run('const o = Object.freeze({ a: 1 });', 'o.a = 2')).rejects.toThrow('read only property');
});

test('a later cell cannot assign to a constant', async () => {
  await expect(run('const n = 1;', 'n = 2')).rejects.toThrow('Assignment to constant variable.');
});

test('a syntax error is reported with its line and column', () => {
  expect(() => compile('const ok = 1;\nconst = 2;', [])).toThrow(
    expect.objectContaining({ loc: { line: 2, column: 7 } }),
  );
});
