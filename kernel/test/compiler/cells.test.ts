/** What a cell computes and prints. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
});
afterAll(() => kernel.close());

const result = (answer: Awaited<ReturnType<Client['run']>>): unknown =>
  answer.outputs.find(({ type }) => type === 'execute_result')?.content.data['text/plain'];

test('the value of the last expression is the result of the cell', async () => {
  const answer = await kernel.run('const three = 3;\nthree + 4');
  expect(result(answer)).toBe('7');
  const [output] = answer.outputs;
  expect(output?.content.execution_count).toBe(answer.reply.execution_count);
  expect(output?.content.metadata).toEqual({});
  expect(answer.reply).toMatchObject({ status: 'ok', payload: [], user_expressions: {} });
});

test('variables, functions, types and classes are visible in later cells', async () => {
  await kernel.run('interface Pair { a: number }\nclass Box { constructor(readonly inside: Pair) {} }');
  await kernel.run('const box = new Box({ a: 5 });\nfunction twice(n: number) { return 2 * n; }');
  expect(result(await kernel.run('twice(box.inside.a)'))).toBe('10');
});

test('a variable from an earlier cell works as a shorthand property', async () => {
  await kernel.run('const short = 1; const same = (x: object) => x;');
  expect(result(await kernel.run('same({ short })'))).toBe('{ short: 1 }');
  await kernel.run('const held = { short, other: 2 };');
  expect(result(await kernel.run('({ ...held, held })'))).toBe(
    '{ short: 1, other: 2, held: { short: 1, other: 2 } }',
  );
  // The cell's own names are not rewritten.
  expect(result(await kernel.run('(({ short }: { short: number }) => ({ short }))({ short: 7 })'))).toBe(
    '{ short: 7 }',
  );
});

test('cells share one scope: a function sees what a later cell assigns', async () => {
  await kernel.run('let level = 1;\nfunction raised() { level += 1; return level; }');
  expect(result(await kernel.run('level = 5;\n[raised(), level]'))).toBe('[ 6, 6 ]');
  // A redeclaration creates a new variable.
  await kernel.run('let level = "new";');
  expect(result(await kernel.run('[raised(), level]'))).toBe("[ 7, 'new' ]");
});

test('a variable whose name begins with two underscores is visible in later cells', async () => {
  expect(result(await kernel.run('const __proto = 4;\n__proto'))).toBe('4');
  expect(result(await kernel.run('const ___three = 2;\n__proto + ___three'))).toBe('6');
});

test('a cell can redeclare a constant with another type', async () => {
  await kernel.run('const again = 1');
  await kernel.run('const again = "two"');
  expect(result(await kernel.run('again.length'))).toBe('3');
});

test('a value keeps its original type after that type is redeclared', async () => {
  const codes = [
    'interface Msg { a: number }\nclass Base { old() { return "old"; } }',
    'const m: Msg = { a: 1 }; class Sub extends Base {}; const sub = new Sub();',
    'interface Msg { b: string }\nclass Base { fresh() { return "new"; } }',
  ];
  for (const code of codes) expect((await kernel.run(code)).reply.status).toBe('ok');
  expect(result(await kernel.run('[m.a, sub.old()]'))).toBe("[ 1, 'old' ]");
  expect((await kernel.run('sub.fresh()')).reply.evalue).toMatch(
    /^Property 'fresh' does not exist on type 'Sub'/,
  );
  const { reply } = await kernel.run('const fresh: Msg = m;');
  expect(reply.evalue).toMatch(/^Property 'b' is missing in type 'Msg' but required in type 'Msg'/);
  expect(reply.traceback.join('')).toContain('Rerun the cells that use it');
});

test('a function from an earlier cell accepts instances of a class that has since been redeclared', async () => {
  const box = (inside: string) => `class Box { #inside = 1; get() { return this.#inside; } ${inside} }`;
  await kernel.run(`${box('')}\nenum Side { left, right }`);
  await kernel.run('function open(box: Box, side: Side) { return box.get() + side; }');
  for (const more of ['', 'add() { this.#inside += 1; }']) {
    await kernel.run(`${box(more)}\nenum Side { left, right }`);
    expect(result(await kernel.run('open(new Box(), Side.right)'))).toBe('2');
  }
});

test('a var declared in a loop or block is visible in later cells', async () => {
  await kernel.run('for (var turn = 0; turn < 3; turn++);\nif (turn > 0) { var [inside] = [5]; }');
  expect(result(await kernel.run('[turn, inside]'))).toBe('[ 3, 5 ]');
});

test('a namespace is visible in later cells', async () => {
  await kernel.run('namespace Votes { export const enough = 3; }');
  expect(result(await kernel.run('Votes.enough'))).toBe('3');
  expect(result(await kernel.run('Votes.enough + 1'))).toBe('4');
});

test('ignores `export` on top-level declarations in a cell', async () => {
  const code = [
    '/** Twice. */ export function double(n: number): number { return 2 * n; }',
    'export const seven = 7, eight: number = 8;',
    'export interface Named { name: string }',
    'export default class Person implements Named { constructor(readonly name: string) {} }',
    'export async function later() { return seven; }',
    'export {};',
  ].join('\n');
  expect((await kernel.run(code)).reply.status).toBe('ok');
  // Rerun it with changes.
  expect((await kernel.run(code.replace('2 * n', '3 * n'))).reply.status).toBe('ok');
  const named = 'const named: Named = new Person("Ada");\n';
  expect(result(await kernel.run(`${named}[double(seven), eight, named.name, await later()]`))).toBe(
    "[ 21, 8, 'Ada', 7 ]",
  );
  // The keyword stays where it has a meaning.
  expect(result(await kernel.run('namespace Space { export const inside = 1; }\nSpace.inside'))).toBe('1');
});

test('displays null, false and 0 as results, but not undefined', async () => {
  expect((await kernel.run('undefined')).outputs).toEqual([]);
  expect((await kernel.run('const nothing = 5;')).outputs).toEqual([]);
  expect(result(await kernel.run('null'))).toBe('null');
  expect(result(await kernel.run('false'))).toBe('false');
  expect(result(await kernel.run('0'))).toBe('0');
});

test('displays nested values without colours', async () => {
  expect(result(await kernel.run('({ a: { b: { c: { d: 1 } } }, list: [1, "x"] })'))).toBe(
    "{ a: { b: { c: { d: 1 } } }, list: [ 1, 'x' ] }",
  );
});

test('displays unnamed functions and classes as anonymous', async () => {
  expect(result(await kernel.run('() => 1'))).toBe('[Function (anonymous)]');
  expect(result(await kernel.run('async (n: number) => {\n  const one = () => n;\n  return one();\n}'))).toBe(
    '[AsyncFunction (anonymous)]',
  );
  expect(result(await kernel.run('(class {})'))).toBe('[class (anonymous)]');
  // Functions take the names of their variables.
  await kernel.run('const named = () => () => 2;\nconst inner = named();');
  expect(result(await kernel.run('const here = () => 3;\n[named, inner, here]'))).toBe(
    '[ [Function: named], [Function (anonymous)], [Function: here] ]',
  );
});

test('truncates a very long result, and suggests a console.dir call that prints all of it', async () => {
  // Each of the 99 keys has a text of 9,000 characters.
  await kernel.run(
    "const book = Object.fromEntries(Array.from({ length: 99 }, (_, i) => ['page' + i, 'x'.repeat(9000)]));",
  );
  const [shown = '', note = ''] = String(result(await kernel.run('book'))).split('\n…');
  expect(shown.length).toBeLessThanOrEqual(100_000);
  expect(shown).toMatch(/^\{\n {2}page0: 'x+',\n(.*\n)*.*x',$/);
  const all = (await kernel.run('console.dir(book, { depth: 4 })')).stdout;
  expect(all.startsWith(shown)).toBe(true);
  expect(all).toContain('page98');
  // The trailing newline is not part of the text.
  const left = (all.length - 1 - shown.length).toLocaleString('en');
  expect(note).toBe(` and ${left} more characters. To print everything, use console.dir(…, { depth: 4 }).`);
  expect(String(result(await kernel.run('globalThis'))).length).toBeLessThan(101_000);
});

test.skipIf(process.platform === 'win32')(
  'captures the output of a child process that inherits stdout and stderr',
  async () => {
    const { stdout, stderr, reply } = await kernel.run(`
    import { execSync, spawn, spawnSync } from 'node:child_process';
    import { writeSync } from 'node:fs';
    import { once } from 'node:events';
    console.log('first');
    execSync('echo waited for', { stdio: 'inherit' });
    spawnSync('sh', ['-c', 'echo output; echo error >&2'], { stdio: ['ignore', 'inherit', 'inherit'] });
    await once(spawn('echo', ['not waited for'], { stdio: 'inherit' }), 'close');
    writeSync(1, 'straight\\n');
    try { execSync('echo before it fails; exit 3', { stdio: 'inherit' }); } catch (error) { console.log((error as any).status); }
    const piped = String(execSync('echo mine'));`);
    expect(reply.status).toBe('ok');
    expect(stdout).toBe('first\nwaited for\noutput\nnot waited for\nstraight\nbefore it fails\n3\n');
    expect(stderr).toBe('error\n');
    expect(result(await kernel.run('piped'))).toBe("'mine\\n'");
  },
);

test('a misplaced await produces an error that explains the fix', async () => {
  for (const code of ['class A extends (await Promise.resolve(Array)) {}', 'function f() { await null; }']) {
    const { reply } = await kernel.run(code);
    expect(reply.evalue).toContain(
      "'await' is not allowed here. Make the function async, or await at the top level of the cell",
    );
  }
});

test('awaits a promise that is the last expression of a cell', async () => {
  const answer = await kernel.run(
    'new Promise<string>((resolve) => setTimeout(() => { console.log("working"); resolve("done"); }, 20))',
  );
  expect(answer.outputs.map(({ type }) => type)).toEqual(['stream', 'execute_result']);
  expect(result(answer)).toBe("'done'");
  expect((await kernel.run('Promise.resolve(undefined)')).outputs).toEqual([]);
});

test('await works at the top level of a cell', async () => {
  expect(result(await kernel.run('const late = await Promise.resolve(6);\nlate * 7'))).toBe('42');
});

test('`for await` works at the top level of a cell, next to other declarations', async () => {
  const printed = async (code: string): Promise<string> => {
    const answer = await kernel.run(code);
    expect(answer.reply.status).toBe('ok');
    return answer.stdout;
  };
  expect(await printed('for await (const x of [1, 2]) console.log(x)')).toBe('1\n2\n');
  await printed(
    [
      'const met: number[] = [];',
      'async function late(n: number): Promise<number> { return n; }',
      'async function* count() { yield 3; yield 4; }',
      'for await (const n of [late(1), Promise.resolve(2)]) met.push(n);',
      '{ if (true) for await (const n of count()) met.push(n); }',
    ].join('\n'),
  );
  // Later cells see its declarations.
  expect(result(await kernel.run('[...met, await late(5)]'))).toBe('[ 1, 2, 3, 4, 5 ]');
  // An await inside a function does not make the cell wait.
  expect(
    await printed('(async () => { for await (const n of [8]) console.log(n); })(); console.log(7);'),
  ).toBe('7\n8\n');
});

test('20,000 printed lines all reach the client in order before the cell ends', async () => {
  const answer = await kernel.run("for (let i = 0; i < 20_000; i += 1) console.log('line ' + i);");
  expect(answer.reply.status).toBe('ok');
  expect(answer.stdout).toBe(Array.from({ length: 20_000 }, (_, i) => `line ${i}\n`).join(''));
  expect(answer.published.at(-1)?.content).toEqual({ execution_state: 'idle' });
  // Lines are batched into few messages.
  expect(answer.published.length).toBeLessThan(1000);
});

test('delivers all lines that an asynchronous cell prints', async () => {
  const answer = await kernel.run(
    'for (let i = 0; i < 3000; i += 1) { console.log(i); if (i % 100 === 0) await new Promise((go) => setTimeout(go, 1)); }',
  );
  expect(answer.stdout).toBe(Array.from({ length: 3000 }, (_, i) => `${i}\n`).join(''));
});

test('stdout, stderr and displays keep their order', async () => {
  const answer = await kernel.run(`
    import { display } from 'tslab';
    console.log('one');
    console.log('two');
    console.error('three');
    display.html('<b>four</b>');
    process.stdout.write('five');
    'six'
  `);
  expect(
    answer.outputs.map(({ type, content }) => [
      type,
      content.text ?? content.data['text/html'] ?? content.data['text/plain'],
    ]),
  ).toEqual([
    ['stream', 'one\ntwo\n'],
    ['stream', 'three\n'],
    ['display_data', '<b>four</b>'],
    ['stream', 'five'],
    ['execute_result', "'six'"],
  ]);
  expect(answer.stderr).toBe('three\n');
});

test('decodes a UTF-8 character that is split across two writes', async () => {
  const answer = await kernel.run(
    "const bytes = Buffer.from('→'); process.stdout.write(bytes.subarray(0, 1)); process.stdout.write(bytes.subarray(1));",
  );
  expect(answer.stdout).toBe('→');
});

test('attributes late timer output to the cell that set the timer', async () => {
  const first = await kernel.begin('setTimeout(() => console.log("from the first"), 30);\nundefined');
  await kernel.answer(first);
  const second = await kernel.run(
    'await new Promise<void>((go) => setTimeout(go, 60)); console.log("second")',
  );
  await kernel.until(() =>
    kernel.published(first).some(({ content }) => content.text === 'from the first\n'),
  );
  expect(second.stdout).toBe('second\n');
});

test('provides types for JavaScript built-ins that are newer than TypeScript 5.0', async () => {
  for (const [code, shown] of [
    [
      'const list: readonly number[] = [3, 1];\n[list.toSorted(), list.toReversed(), list.with(0, 5)]',
      '[ [ 1, 3 ], [ 1, 3 ], [ 5, 1 ] ]',
    ],
    ['[1, 2, 3].findLast((n) => n < 3)', '2'],
    ['Float64Array.of(3, 1).toSorted()', 'Float64Array(2) [ 1, 3 ]'],
    ["Object.keys(Object.groupBy([1, 2], (n) => (n % 2 === 0 ? 'even' : 'odd')))", "[ 'odd', 'even' ]"],
    ['Map.groupBy([1, 2], (n) => n % 2 === 0).get(true)', '[ 2 ]'],
    ["new Set([1, 2]).union(new Set(['a']))", "Set(3) { 1, 2, 'a' }"],
    ['new Set([1, 2]).isSubsetOf(new Map([[1, 0], [2, 0]]))', 'true'],
    ['const { promise, resolve } = Promise.withResolvers<number>();\nresolve(4);\npromise', '4'],
    ['Array.fromAsync([1, Promise.resolve(2)])', '[ 1, 2 ]'],
    ["'a\\ud800'.toWellFormed().length", '2'],
    [
      'function* naturals() { let n = 0; while (true) yield n++; }\nnaturals().drop(2).take(2).toArray()',
      '[ 2, 3 ]',
    ],
    ["new Map([['a', 1]]).values().map((n) => n + 1).toArray()", '[ 2 ]'],
    ['new Set([1, 2]).values().some((n) => n === 2)', 'true'],
    ["'a1b2'.matchAll(/\\d/g).map(([digit]) => Number(digit)).reduce((a, b) => a + b)", '3'],
    ['Iterator.from([1, 2]).flatMap((n) => [n, n]).toArray()', '[ 1, 1, 2, 2 ]'],
  ] as const) {
    const answer = await kernel.run(code);
    expect(answer.reply.traceback ?? []).toEqual([]);
    expect(result(answer)).toBe(shown);
  }
  // The types are enforced.
  const wrong = await kernel.run('const first: string = [3, 1].toSorted()[0]!;');
  expect(wrong.reply.evalue).toMatch(/^Type 'number' is not assignable to type 'string'/);
  // Existing code that takes and returns iterators still type-checks.
  const older = await kernel.run(
    [
      'class Bag<T> implements Iterable<T> {',
      '  constructor(private readonly items: Set<T>) {}',
      '  [Symbol.iterator](): Iterator<T> { return this.items.values(); }',
      '}',
      'const iterable: IterableIterator<number> = [1, 2].values();',
      "for (const [key, value] of new Map([['a', 1]])) key.length + value.toFixed().length;",
      "const [one, two = 0] = new Set([1, 2]), text: string = [...'ab'].join();",
      '[...new Bag(new Set([one, two])), ...iterable, text]',
    ].join('\n'),
  );
  expect(result(older)).toBe("[ 1, 2, 1, 2, 'a,b' ]");
});

test('supports standard JavaScript decorators', async () => {
  await kernel.run(
    [
      'const seen: string[] = [];',
      'function logged(_value: unknown, { kind, name }: DecoratorContext): void { seen.push(kind + " " + String(name)); }',
      'function twice(value: (this: Greeter, n: number) => number, _context: ClassMethodDecoratorContext) {',
      '  return function (this: Greeter, n: number): number { return 2 * value.call(this, n); };',
      '}',
      '@logged class Greeter {',
      '  @logged name = 5;',
      '  @twice times(n: number): number { return n * this.name; }',
      '}',
    ].join('\n'),
  );
  expect(result(await kernel.run('[new Greeter().times(2), seen]'))).toBe(
    "[ 20, [ 'field name', 'class Greeter' ] ]",
  );
});

test('an empty cell has no output and does not increment the execution count', async () => {
  const before = (await kernel.run('1')).reply.execution_count;
  const answer = await kernel.run('  \n');
  expect(answer.reply).toMatchObject({ status: 'ok', execution_count: before });
  expect(answer.outputs).toEqual([]);
});

test('imports a library module with its types and without a warning', async () => {
  const answer = await kernel.run(
    "import { html, show } from 'quorumlab';\nconst shown: void = show(html('<i>hi</i>'));\nconsole.log('said');",
  );
  expect(answer.reply.status).toBe('ok');
  expect(answer.stderr).toBe('');
  expect(answer.outputs.map(({ content }) => content.text ?? content.data['text/html'])).toEqual([
    '<i>hi</i>',
    'said\n',
  ]);
  const wrong = await kernel.run("import { html } from 'quorumlab';\nhtml(5)");
  expect(wrong.reply).toMatchObject({ status: 'error', ename: 'TypeScriptError' });
});

test('imports the library by its package name', async () => {
  const answer = await kernel.run(
    "import { sample, twoGenerals } from 'quorumlab';\nsample(twoGenerals({ messages: 1, loss: 0 }), { trials: 10, seed: 1 }).trials",
  );
  expect(answer.stderr).toBe('');
  expect(result(answer)).toBe('10');
});

test('prints without colours even if FORCE_COLOR is set', async () => {
  const other = await Client.start({ env: { FORCE_COLOR: '3' } });
  try {
    expect((await other.run("console.log(54, ['a'])")).stdout).toBe("54 [ 'a' ]\n");
  } finally {
    await other.close();
  }
});
