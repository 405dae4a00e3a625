/** A program that is split into cells behaves as it does in one cell. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are the source of cells
import { afterAll, beforeAll, expect, test } from 'vitest';
import { addForRelease, chooseByTier } from '../../../test/support/release-tier.js';
import { Client } from '../support/kernel-client.js';
import { DECLARATIONS, FAILURES, USES } from './split-programs.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
});
afterAll(() => kernel.close());

/** Runs cells of which all but the last must succeed, and returns what the last one shows. */
async function run(...cells: string[]): Promise<string> {
  for (const cell of cells.slice(0, -1)) expect((await kernel.run(cell)).reply.evalue).toBeUndefined();
  const { reply, stdout } = await kernel.run(cells.at(-1) as string);
  return `${stdout}${reply.traceback?.join('\n') ?? ''}`.replace(/Cell \[\d+\]/g, 'Cell').trim();
}

const PRINT = 'console.log(JSON.stringify(a));';

test('a variable of an earlier cell can stand in every place', async () => {
  const blocks = USES.map(([use]) => `a = 1; b = 2; { ${use}\n${PRINT} }`);
  expect((await run(DECLARATIONS, blocks.join('\n'))).split('\n')).toEqual(USES.map(([, a]) => a));
});

test.each(USES)('%s gives a = %s, in one cell and in two', { tags: ['release'] }, async (use, expected) => {
  expect(await run(`${DECLARATIONS}${use}\n${PRINT}`)).toBe(expected);
  expect(await run(DECLARATIONS, `${use}\n${PRINT}`)).toBe(expected);
});

test.each(chooseByTier({ ci: FAILURES.slice(0, 2), release: FAILURES }))(
  '%s fails at the same place as in one cell',
  async (use, message) => {
    const whole = await run(DECLARATIONS + use);
    expect(whole).toContain(`: ${message}`);
    expect(await run(DECLARATIONS, DECLARATIONS.replace(/./g, '') + use)).toBe(whole);
  },
);

// The site's compiler has no namespaces, decorators or Node modules.
test.each([
  ['namespace N { export const a = 6; }', 'import x = N.a; const a = x;', '6'],
  [
    'const b = 2, c = 3;',
    'namespace M { export const c = b, d = { b, c }; } const a = M.d;',
    '{"b":2,"c":2}',
  ],
  [
    'const twice = (_: undefined, __: object) => (x: number) => 2 * x;',
    'class D { @twice x = 2; } const a = new D().x;',
    '4',
  ],
  ['const b = 2;', 'class D { accessor b = b; } const a = new D().b;', '2'],
  [
    "import { basename } from 'node:path';",
    "const a = [basename('x/y'), Object.keys({ basename })];",
    '["y",["basename"]]',
  ],
  [
    'const b = 2, f = () => b;',
    "import { EOL } from 'node:os'; const a = [{ b }, f(), typeof EOL];",
    '[{"b":2},2,"string"]',
  ],
  ['declare global { var late: number } globalThis.late = 3;', 'const a = { late };', '{"late":3}'],
  ['declare const outside: number; Object.assign(globalThis, { outside: 3 });', 'const a = outside;', '3'],
])('after %s, the cell %s gives a = %s', async (first, second, expected) => {
  expect(await run(first, `${second}\n${PRINT}`)).toBe(expected);
});

test('a value is still there after a cell has declared a type of its name', async () => {
  expect(
    await run('const Ballot = 3;', 'type Ballot = number;', 'const n: Ballot = Ballot; console.log(n);'),
  ).toBe('3');
});

test('a method that has lost its object cannot change or hide the variables of the notebook', async () => {
  const clock = 'class Clock { time = 0; tick() { this.time += 1; } }\nconst { tick } = new Clock();';
  expect(await run(clock, 'tick();')).toContain("Cannot read properties of undefined (reading 'time')");
  expect(await run('let time = 10;', 'console.log(time);')).toBe('10');
});

test('a cell is in sloppy mode, unless it starts with the directive', async () => {
  const frozen = 'const state: { term: number } = Object.freeze({ term: 1 });';
  expect(await run(frozen, 'state.term = 2; console.log(state.term);')).toBe('1');
  expect(await run("'use strict'; state.term = 2;")).toContain('read only property');
});

test("a caught error and a function's source are printed with the user's names", async () => {
  const cell = 'try { b(); } catch (error: any) { console.log(error.message, `${() => b(b.c)}`); }';
  expect(await run('const b: any = 2;', cell)).toBe('b is not a function () => b(b.c)');
});

const SYSTEM = `
  import { always, broadcast, explore, role, sample, system } from 'quorumlab';
  const voters = (next: (votes: number) => number) => system({
    nodes: 2,
    role: role<{ votes: number }, { type: 'Vote' }>({
      start: () => [{ votes: 0 }, broadcast({ type: 'Vote' })],
      on: { Vote: (me) => ({ votes: next(me.votes) }) },
    }),
  });
  const add = (a: number, b: number) => a + b, broken: any = 1;
  let calls = 0;`;

test.each<[string, RegExp]>([
  ["explore(voters((n) => n), { properties: [always('p', () => add(1, 1) > 0)] })", /^(?!.*Warning)/s],
  ["explore(voters((n) => n), { properties: [always('p', () => ++calls > 0)] })", /in 'calls'/],
  ['sample(voters((n) => add(n, 1)), { trials: 10 })', /^(?!.*Warning)/s],
  ['sample(voters((n) => (calls++, n)), { trials: 10 })', /outer variable `calls`/],
  ...addForRelease<[string, RegExp]>([
    'sample(voters((n) => broken(n)), { trials: 10 })',
    /TypeError: broken is not a function/,
  ]),
])("the library's messages about %s name the user's variables", async (call, expected) => {
  await run(SYSTEM);
  const { stdout, stderr, reply, published } = await kernel.run(`void ${call};`);
  expect(`${stdout}${stderr}${reply.evalue}`).toMatch(expected);
  expect(JSON.stringify(published)).not.toMatch(/__cells__|exports/);
});
