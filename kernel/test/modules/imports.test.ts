/** Imports in cells, and reloading of edited files. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client, repo } from '../support/kernel-client.js';

/** A folder outside any project, which contains the notebook's folder. */
let root: string;
let kernel: Client;

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), 'quorumlab-imports-'));
  mkdirSync(join(root, 'notebook'));
  kernel = await Client.start(join(root, 'notebook'));
});
afterAll(async () => {
  await kernel.close();
  rmSync(root, { recursive: true, force: true });
});

/** Writes a file, relative to the notebook's folder. */
function write(path: string, text: string): void {
  const file = join(root, 'notebook', path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Installs a fake package next to the notebook. */
function install(name: string, manifest: object, files: Record<string, string>): void {
  write(`node_modules/${name}/package.json`, JSON.stringify({ name, version: '1.0.0', ...manifest }));
  for (const [path, text] of Object.entries(files)) write(`node_modules/${name}/${path}`, text);
}

/** Runs a cell, and returns the text of its result. */
async function evaluate(code: string): Promise<string> {
  const { reply, outputs } = await kernel.run(code);
  expect(stripVTControlCharacters((reply.traceback ?? []).join('\n'))).toBe('');
  return outputs.at(-1)?.content.data['text/plain'];
}

/** Runs a cell that fails, and returns its traceback. */
async function readTraceback(code: string): Promise<string> {
  const { reply } = await kernel.run(code);
  expect(reply.status).toBe('error');
  const text = stripVTControlCharacters(reply.traceback.join('\n'));
  expect(text).not.toMatch(/node:internal|dist\/|quorumlab-cell|__tslab__/);
  return text;
}

test('imports a file from the parent folder, and reloads it after an edit', async () => {
  const cell = "import { f } from '../above.ts';\nf(1)";
  write('../above.ts', 'export const f = (n: number): number => n + 1;\n');
  expect(await evaluate(cell)).toBe('2');
  write('../above.ts', "export const f = (n: number): string => 'the ' + n;\n");
  expect(await evaluate(cell)).toBe("'the 1'");
  expect(await readTraceback("import { f } from '../above.ts';\nf('one')")).toContain(
    "Argument of type 'string' is not assignable to parameter of type 'number'.",
  );
});

test('type-checks a cell again after a file imported by an earlier cell changes', async () => {
  const cell = 'const next: number = follow(1); next';
  write('follow.ts', 'export const follow = (n: number): number => n + 1;\n');
  expect(await evaluate("import { follow } from './follow.ts';\nfollow(1)")).toBe('2');
  expect(await evaluate(cell)).toBe('2');
  expect(await evaluate(cell)).toBe('2');
  write('follow.ts', "export const follow = (n: number): string => 'the ' + n;\n");
  expect(await readTraceback(cell)).toContain("Type 'string' is not assignable to type 'number'.");
});

test('resolves imports with .ts, .js or no extension, and folder imports', async () => {
  write('named.ts', 'export const named = 1;\n');
  write('folder/index.ts', "export { named } from '../named';\nexport const inside = 2;\n");
  for (const name of ['./named', './named.ts', './named.js']) {
    expect(await evaluate(`import { named } from '${name}';\nnamed`)).toBe('1');
  }
  expect(await evaluate("import { named, inside } from './folder';\n[named, inside]")).toBe('[ 1, 2 ]');
  expect(await evaluate("import { inside } from './folder/';\ninside")).toBe('2');
});

test('reloads a transitive import after an edit', async () => {
  write(
    'outer.ts',
    "import { inner } from './deep/inner.js';\nexport const outer = (): number => inner * 2;\n",
  );
  write('deep/inner.ts', 'export const inner = 10;\n');
  expect(await evaluate("import { outer } from './outer';\nouter()")).toBe('20');
  write('deep/inner.ts', 'export const inner = 11;\n');
  expect(await evaluate("import { outer } from './outer';\nouter()")).toBe('22');
});

test('an unchanged module keeps its state when another module is reloaded', async () => {
  write('counter.ts', 'let count = 0;\nexport const next = (): number => ++count;\n');
  expect(await evaluate("import { next } from './counter';\nnext()")).toBe('1');
  write('named.ts', 'export const named = 3;\n');
  expect(
    await evaluate("import { named } from './named';\nimport { next } from './counter';\n[named, next()]"),
  ).toBe('[ 3, 2 ]');
});

test('resolves a previously missing file once it exists', async () => {
  const cell = "import { late } from './later/late';\nlate";
  expect(await readTraceback(cell)).toContain(
    `TypeScriptError: Cannot find the file './later/late'.\n  The folder ${join(root, 'notebook/later')} does not exist.\n`,
  );
  write('later/lately.ts', 'export const late = 4;\n');
  expect(await readTraceback(cell)).toContain(
    `  Looked in ${join(root, 'notebook/later')} for late.ts, late.tsx, late.d.ts, late.js, late.jsx`,
  );
  write('later/late.ts', 'export const late = 5;\n');
  expect(await evaluate(cell)).toBe('5');
  // A TypeScript file takes precedence over a JavaScript one, even if it is created later.
  write('both.js', 'export const both = "JavaScript";\n');
  expect(await evaluate("import { both } from './both';\nboth")).toBe("'JavaScript'");
  write('both.ts', 'export const both = "TypeScript";\n');
  expect(await evaluate("import { both } from './both';\nboth")).toBe("'TypeScript'");
  rmSync(join(root, 'notebook/both.ts'));
  expect(await evaluate("import { both } from './both';\nboth")).toBe("'JavaScript'");
});

test('imports JSON files with inferred types', async () => {
  write('data.json', '{ "points": [1, 2] }');
  write('../data.json', '[7]');
  const cell =
    "import data from './data.json';\nimport above from '../data.json';\n[...data.points, ...above]";
  expect(await evaluate(cell)).toBe('[ 1, 2, 7 ]');
  write('data.json', '{ "points": [3] }');
  expect(await evaluate(cell)).toBe('[ 3, 7 ]');
  expect(await readTraceback("import data from './data.json';\ndata.dots")).toContain(
    "Property 'dots' does not exist",
  );
  write('data.json', '{ "points": [3 }');
  expect(await readTraceback(cell)).toContain(
    '\',\' expected.\ndata.json, line 1, column 16\n  1 | { "points": [3 }',
  );
});

test('imports are live bindings in every cell, for all import forms', async () => {
  write(
    'counter.ts',
    'export let count = 0;\nexport default function add(): void { count += 1; }\nexport { count as twin };\n',
  );
  await kernel.run(
    "import add, { count, twin as other } from './counter';\nimport * as all from './counter';",
  );
  expect(await evaluate('add();\n[count, other, all.count]')).toBe('[ 1, 1, 1 ]');
  expect(await evaluate('add();\n[count, other, all.count, { count }]')).toBe('[ 2, 2, 2, { count: 2 } ]');
  // The cell can be rerun, and its names can be redeclared as variables.
  expect(await evaluate("import add, { count } from './counter';\nadd();\ncount")).toBe('3');
  expect(await evaluate('add();\ncount')).toBe('4');
  expect(await evaluate('let count = 10;\nadd();\ncount')).toBe('10');
  expect(await evaluate('count += 1;\n[count, other]')).toBe('[ 11, 5 ]');
});

test('imports .js, .mjs, .mts and .cjs files without errors about missing types', async () => {
  write('plain.js', 'export function twice(x) { return 2 * x; }\n');
  write('module.mjs', 'export const named = 1;\nexport default 2;\n');
  write('typed.mts', 'export const typed: number = 3;\n');
  write('common.cjs', 'module.exports = { common: 4, here: typeof __dirname };\n');
  expect(
    await evaluate(
      [
        "import { twice } from './plain';",
        "import two, { named } from './module.mjs';",
        "import { typed } from './typed.mts';",
        "import { typed as again } from './typed.mjs';",
        "import { common, here } from './common.cjs';",
        '[twice(2), named, two, typed, again, common, here]',
      ].join('\n'),
    ),
  ).toBe("[ 4, 1, 2, 3, 3, 4, 'string' ]");
});

test('compiles enums, namespaces, decorators and parameter properties in modules', async () => {
  write(
    'more.ts',
    [
      'export enum Kind { Red = 1, Green }',
      'export const enum Fixed { Seven = 7 }',
      'export namespace Space { export const inside = 3; }',
      'const seen: string[] = [];',
      'function note(_method: object, { name }: ClassMethodDecoratorContext): void { seen.push(String(name)); }',
      'export class Noted { constructor(readonly value: number) {} @note method(): void {} }',
      'export { seen };',
    ].join('\n'),
  );
  expect(
    await evaluate(
      [
        "import { Fixed, Kind, Noted, Space, seen } from './more';",
        '[Kind.Green, Kind[1], Fixed.Seven, Space.inside, new Noted(4).value, seen]',
      ].join('\n'),
    ),
  ).toBe("[ 2, 'Red', 7, 3, 4, [ 'method' ] ]");
});

test('import() and import.meta work in cells and in modules', async () => {
  write('dynamic.ts', 'export const dynamic = 1;\n');
  write(
    'meta.ts',
    "export const here = import.meta.url.endsWith('/notebook/meta.ts');\nexport const later = async () => (await import('./dynamic')).dynamic;\n",
  );
  expect(await evaluate("const { dynamic } = await import('./dynamic');\ndynamic")).toBe('1');
  expect(await evaluate("const { here, later } = await import('./meta');\n[here, await later()]")).toBe(
    '[ true, 1 ]',
  );
  write('dynamic.ts', 'export const dynamic = 2;\n');
  expect(await evaluate("const { later } = await import('./meta');\nawait later()")).toBe('2');
  expect(await evaluate("new URL('./x.csv', import.meta.url).pathname.endsWith('/notebook/x.csv')")).toBe(
    'true',
  );
});

test("__dirname and import.meta.dirname in a cell are the notebook's folder", async () => {
  const folder = join(root, 'notebook');
  for (const name of ['__dirname', 'import.meta.dirname']) expect(await evaluate(name)).toBe(`'${folder}'`);
  expect(await evaluate('const where = (): string => __dirname;\nwhere()')).toBe(`'${folder}'`);
  expect(await readTraceback('const here = __dirname;\nthrow new Error(here);')).toContain(
    'line 2, column 7',
  );
  expect(await evaluate('__filename === import.meta.filename && __filename.startsWith(__dirname)')).toBe(
    'true',
  );
  // Also when only a variable's type refers to it, and in later cells.
  expect(await evaluate('const both = { __dirname, __filename };\nboth.__dirname')).toBe(`'${folder}'`);
  expect(await evaluate('__dirname')).toBe(`'${folder}'`);
  // A cell may declare the name itself, as ES modules do, and later cells then see that one.
  const own = "import { dirname } from 'node:path';\nconst __dirname = dirname('/a/b');\n[__dirname]";
  expect(await evaluate(own)).toBe("[ '/a' ]");
  expect(await evaluate('[__dirname]')).toBe("[ '/a' ]");
});

test('a module can define its own `require` with createRequire', async () => {
  write(
    'own-require.ts',
    [
      "import { createRequire } from 'node:module';",
      "import { named } from './named';",
      'const require = createRequire(import.meta.url);',
      "export const own = [typeof require('node:fs').statSync, named, { require }.require === require];",
    ].join('\n'),
  );
  write('named.ts', 'export const named = 3;\n');
  expect(await evaluate("import { own } from './own-require';\nown")).toBe("[ 'function', 3, true ]");
});

test.each([
  "import measured from './measured.csv';\nmeasured",
  "import * as measured from 'measured.csv';\nmeasured",
  "import './measured.csv';",
  "await import('./measured' + '.csv')",
])('importing a CSV file names readRows: %s', async (cell) => {
  write('measured.csv', 'loss,success\n0,1\n');
  expect(await readTraceback(cell)).toMatch(/readRows\('.*measured\.csv'\)/);
});

test('the call that is suggested for a table with an apostrophe in its name can be pasted', async () => {
  write("Ada's rates.csv", 'loss,success\n0,1\n');
  const [, code] = /Write: (.*\);)/.exec(await readTraceback(`import "./Ada's rates.csv";`)) ?? [];
  expect(await evaluate(`${code}\nrows.length`)).toBe('1');
});

test('a failed dynamic import names the missing file', async () => {
  expect(await readTraceback("await import('./not' + '-there')")).toContain(
    "Cannot find the file './not-there'.",
  );
});

test('loads and reloads circular imports', async () => {
  write(
    'ping.ts',
    "import { pong } from './pong';\nexport const ping = 1;\nexport const sum = () => ping + pong;\n",
  );
  write(
    'pong.ts',
    "import { ping } from './ping';\nexport const pong = 2;\nexport const twice = () => ping * 2;\n",
  );
  const cell = "import { sum } from './ping';\nimport { twice } from './pong';\n[sum(), twice()]";
  expect(await evaluate(cell)).toBe('[ 3, 2 ]');
  write(
    'pong.ts',
    "import { ping } from './ping';\nexport const pong = 5;\nexport const twice = () => ping * 2;\n",
  );
  expect(await evaluate(cell)).toBe('[ 6, 2 ]');
});

test('reports an error in a module at its location, and recovers once it is fixed', async () => {
  const cell = "import { wrong } from '../lib/wrong';\nwrong";
  write('../lib/wrong.ts', '\nexport const wrong: string = 5;\n');
  expect(await readTraceback(cell)).toBe(
    [
      "TypeScriptError: Type 'number' is not assignable to type 'string'.",
      '../lib/wrong.ts, line 2, column 14',
      '  2 | export const wrong: string = 5;',
      '    |              ^^^^^',
    ].join('\n'),
  );
  write('../lib/wrong.ts', 'export const wrong = ;\n');
  expect(await readTraceback(cell)).toBe(
    [
      'TypeScriptError: Expression expected.',
      '../lib/wrong.ts, line 1, column 22',
      '  1 | export const wrong = ;',
      '    |                      ^',
    ].join('\n'),
  );
  write(
    '../lib/wrong.ts',
    'interface Unused {\n  a: 1;\n}\n\nexport const wrong = ((): never => { throw new Error("at once"); })();\n',
  );
  expect(await readTraceback(cell)).toContain('Error: at once\n../lib/wrong.ts, line 5, column 44');
  write('../lib/wrong.ts', 'export const wrong = "right";\n');
  expect(await evaluate(cell)).toBe("'right'");
  write('../lib/wrong.ts', 'export const wrong = await 1;\n');
  expect(await readTraceback(cell)).toContain("cannot use 'await' outside an async function");
  write('../lib/wrong.ts', 'export const wrong = 1;\nfor await (const one of [1]) console.log(one);\n');
  expect(await readTraceback(cell)).toMatch(
    /cannot use 'await' outside an async function\. .* or a cell\.\n\.\.\/lib\/wrong\.ts, line 2, column 5\n/,
  );
});

test('importing from a file with no exports, or no default export, fails with advice', async () => {
  write('nothing.ts', 'const nothing = 1;\nconsole.log(nothing);\n');
  expect(await readTraceback("import { nothing } from './nothing';\nnothing")).toContain(
    "The file 'nothing.ts' exports nothing.\n  Add 'export' to the declarations that you want to import.",
  );
  write('nothing.ts', 'export const nothing = 1;\n');
  expect(await readTraceback("import nothing from './nothing';\nnothing")).toContain(
    `Module '"./nothing"' has no default export. Did you mean to use 'import { nothing } from "./nothing"' instead?`,
  );
});

test('reports an error in a transitive import', async () => {
  write('first.ts', "export { second } from './second.mts';\n");
  write('second.mts', 'export const second: string = 1;\n');
  expect(await readTraceback("import { second } from './first';\nsecond")).toContain(
    'second.mts, line 1, column 14',
  );
  // Cells that do not import it are unaffected.
  expect(await evaluate('1 + 1')).toBe('2');
});

test('cells and files can import a module that a cell defines with @module', async () => {
  await kernel.run(
    '/** @module defined */\nexport const defined = 1;\nexport function fall(): never {\n  throw new Error("fell");\n}',
  );
  write('uses.ts', "export { defined } from './defined';\n");
  expect(await evaluate("import { defined } from './defined';\ndefined")).toBe('1');
  expect(await evaluate("import { defined } from './uses';\ndefined")).toBe('1');
  expect(await readTraceback("import { fall } from './defined';\nfall()")).toContain(
    'Error: fell\ndefined.ts, line 4, column 9 in fall',
  );
  await kernel.run('/** @module defined */\nexport const defined = 2;');
  expect(await evaluate("import { defined } from './uses';\ndefined")).toBe('2');
  const wrong = await kernel.run('/** @module wrong */\nexport const wrong: string = 2;');
  expect(stripVTControlCharacters(wrong.reply.traceback.join('\n'))).toContain('wrong.ts, line 2, column 14');
});

test('imports CommonJS and ESM-only packages', async () => {
  install(
    'common',
    { main: 'main.js', types: 'main.d.ts' },
    {
      'main.js': 'module.exports = { a: 1, b: () => 2 };',
      'main.d.ts': 'export const a: number;\nexport function b(): number;',
    },
  );
  install(
    'modern',
    {
      type: 'module',
      exports: {
        '.': { types: './types/main.d.ts', import: './main.js' },
        './part': { import: { types: './types/part.d.ts', default: './part.js' } },
      },
    },
    {
      'main.js':
        'export default class Thing { v = 1 }\nclass Hidden { h = 2 }\nexport const make = () => new Hidden();',
      'types/main.d.ts':
        "import type { Hidden } from './hidden.js';\nexport default class Thing { v: number }\nexport declare const make: () => Hidden;",
      'types/hidden.d.ts': 'export declare class Hidden { h: number }',
      'part.js': 'export const part = 3;',
      'types/part.d.ts': 'export declare const part: number;',
    },
  );
  expect(await evaluate("import { a, b } from 'common';\na + b()")).toBe('3');
  expect(
    await evaluate(
      "import Thing, { make } from 'modern';\nimport { part } from 'modern/part';\nconst made = make();\n[new Thing().v, part]",
    ),
  ).toBe('[ 1, 3 ]');
  // Later cells know a type even if the package does not export it.
  expect(await readTraceback('made.wrong')).toContain("Property 'wrong' does not exist on type 'Hidden'.");
  write('../above-package.ts', "import { tool } from 'common';\nexport const x = tool;\n");
  expect(await readTraceback("import { x } from '../above-package';\nx")).toContain(
    "Cannot find the package 'common'. Install it by running this in a cell: %npm install common",
  );
});

test('a static import of a package with top-level await fails and suggests import(), which works', async () => {
  install(
    'waits',
    { type: 'module', exports: { types: './main.d.ts', default: './main.js' } },
    {
      'main.js': 'export const done = await Promise.resolve(9);',
      'main.d.ts': 'export declare const done: number;',
    },
  );
  expect(await readTraceback("import { done } from 'waits';\ndone")).toContain(
    "Write: const { … } = await import('waits');",
  );
  expect(await evaluate("const { done } = await import('waits');\ndone")).toBe('9');
});

test('reports a missing package or missing types, and finds them once they are installed', async () => {
  const cell = "import pad from 'untyped';\npad('a', 3)";
  expect(await readTraceback(cell)).toContain(
    "Cannot find the package 'untyped'. Install it by running this in a cell: %npm install untyped",
  );
  install('untyped', { main: 'main.js' }, { 'main.js': 'module.exports = (text, n) => text.padStart(n);' });
  const text = await readTraceback(cell);
  expect(text).toContain(
    "There are no types for 'untyped'.\n  Install them by running this in a cell: %npm install @types/untyped\n",
  );
  expect(text).toContain('write // @ts-expect-error on the line above the import');
  expect(await evaluate(`// @ts-expect-error\n${cell}`)).toBe("'  a'");
  install(
    '@types/untyped',
    { types: 'index.d.ts' },
    {
      'index.d.ts': 'declare function pad(text: string, n: number): string;\nexport = pad;',
    },
  );
  expect(await evaluate(cell)).toBe("'  a'");
  install('@scope/name', { main: 'main.js' }, { 'main.js': 'exports.a = 1;' });
  expect(await readTraceback("import { a } from '@scope/name';\na")).toContain('@types/scope__name');
  expect(await readTraceback("import a from '@other/name/part';\na")).toContain('npm install @other/name\n');
});

test('suggests a similar name for a misspelt import path', async () => {
  write('near/helper.ts', 'export const help = 1;\n');
  write('near/points.json', '[]');
  expect(await readTraceback("import { help } from './near/helpr';\nhelp")).toContain(
    "Did you mean './near/helper'?",
  );
  expect(await readTraceback("import { help } from './near/helprr.js';\nhelp")).toContain(
    "Did you mean './near/helper'?",
  );
  expect(await readTraceback("import points from './near/points';\npoints")).toContain(
    "Did you mean './near/points.json'?",
  );
  expect(await readTraceback("import { help } from './near';\nhelp")).toContain(
    "'./near' is a folder without an index.ts. Import a file in it, such as './near/helper'",
  );
  expect(await readTraceback("import { sweep } from 'quorumlabs';\nsweep")).toContain(
    "Or did you mean 'quorumlab'?",
  );
  expect(await readTraceback("import { help } from './near/sweep';\nhelp")).not.toContain('Did you mean');
});

test('does not suggest npm install for an unknown entry point, a URL, the home folder or a misspelt Node module', async () => {
  const part = await readTraceback("import { sweep } from 'quorumlab/nosuch';\nsweep");
  expect(part).toContain(
    "The package 'quorumlab' has no entry point 'quorumlab/nosuch'.\n  Import from the package itself: import { … } from 'quorumlab';",
  );
  const address = await readTraceback("import confetti from 'https://esm.sh/confetti';\nconfetti");
  expect(address).toContain("A cell cannot import from a URL: 'https://esm.sh/confetti'.");
  // An import without names has no type errors.
  const bare = await readTraceback("import 'https://esm.sh/confetti';");
  const node = await readTraceback("import fs from 'node:fss';\nfs");
  expect(node).toContain("Node has no module 'node:fss'.\n  Did you mean 'node:fs'?");
  const home = await readTraceback("import mine from '~/mine.ts';\nmine");
  expect(home).toMatch(/does not expand the ~ in '~\/mine.ts'.\n.*: '\..*\/mine.ts'/);
  for (const text of [part, address, bare, node, home]) expect(text).not.toContain('npm install');
});

test('error messages refer to a package by name, not by file path', async () => {
  expect(await readTraceback("import { swep } from 'quorumlab';\nswep")).toContain(
    `'"quorumlab"' has no exported member named 'swep'. Did you mean 'sweep'?`,
  );
  expect(await readTraceback("import * as library from 'quorumlab';\nlibrary.swep")).toContain(
    `Property 'swep' does not exist on type 'typeof import("quorumlab")'.`,
  );
});

test('a missing-package error advises %npm, which leaves the project alone, and suggests ./ for a local file', async () => {
  write('beside.ts', 'export const beside = 1;\n');
  const text = await readTraceback("import { beside } from 'beside';\nbeside");
  expect(text).toContain("Or, if you mean the file next to the notebook: import … from './beside';");
  write('../package.json', '{}');
  expect(await readTraceback("import none from 'none';\nnone")).toContain('%npm install none');
  expect(await readTraceback("await import('no' + 'ne')")).toContain('%npm install none');
  rmSync(join(root, 'package.json'));
});

test("a notebook outside any npm project can use Node's APIs and import quorumlab", async () => {
  expect(
    await evaluate('[typeof console.log, typeof process.pid, Buffer.from("ab").length, typeof setTimeout]'),
  ).toBe("[ 'function', 'number', 2, 'function' ]");
  expect(
    await evaluate(
      [
        "import { paxosRound, sample } from 'quorumlab';",
        "import { show } from 'quorumlab';",
        'const system = paxosRound({ nodes: 3, loss: 0 });',
        '[sample(system, { trials: 10, seed: 1 }).trials, typeof show]',
      ].join('\n'),
    ),
  ).toBe("[ 10, 'function' ]");
  expect(await readTraceback('system.wrong')).toContain("Property 'wrong' does not exist on type 'System<");
  expect(await evaluate("import { display } from 'tslab';\ntypeof display")).toBe("'object'");
  const text = await readTraceback("describe('x', () => {})");
  expect(text).toContain("import { describe } from 'node:test';");
  expect(await evaluate("import { describe } from 'node:test';\ntypeof describe")).toBe("'function'");
});

test('prefers a copy of the library that is installed next to the notebook', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-beside-'));
  const place = join(folder, 'node_modules/quorumlab');
  mkdirSync(place, { recursive: true });
  writeFileSync(
    join(place, 'package.json'),
    '{ "name": "quorumlab", "main": "main.js", "types": "main.d.ts" }',
  );
  writeFileSync(join(place, 'main.js'), 'exports.mine = true;');
  writeFileSync(join(place, 'main.d.ts'), 'export const mine: boolean;');
  const other = await Client.start(folder);
  try {
    const { outputs } = await other.run("import { mine } from 'quorumlab';\nmine");
    expect(outputs[0]?.content.data['text/plain']).toBe('true');
  } finally {
    await other.close();
    rmSync(folder, { recursive: true, force: true });
  }
});

test('in a folder of the clone that has its own package.json, every entry point has its types, and loads once', async () => {
  mkdirSync(join(repo, 'artifacts'), { recursive: true });
  const folder = mkdtempSync(join(repo, 'artifacts', 'own-project-'));
  writeFileSync(join(folder, 'package.json'), '{}');
  const other = await Client.start(folder);
  try {
    const { outputs } = await other.run(`
      import { Figure, paxos, run } from 'quorumlab';
      import { spaceTime } from 'quorumlab/figures';
      import { show } from 'quorumlab';
      const figure = spaceTime(run(paxos()));
      [figure instanceof Figure, typeof show]`);
    expect(outputs[0]?.content.data['text/plain']).toBe("[ true, 'function' ]");
    expect((await other.run('figure.wrong')).reply.evalue).toContain(
      "'wrong' does not exist on type 'Figure",
    );
  } finally {
    await other.close();
    rmSync(folder, { recursive: true, force: true });
  }
});

test('an interrupt does not leave a package half-loaded', async () => {
  install(
    'slow',
    {},
    {
      'index.js': `
      console.log('begun');
      while (!require('node:fs').existsSync(__dirname + '/go'));
      exports.last = 'there';`,
    },
  );
  const id = await kernel.begin("require('slow')");
  await kernel.until(() => kernel.printed(id).includes('begun'));
  await kernel.send('interrupt_request', {}, 'control');
  // Longer than an interrupt waits for a loop.
  await new Promise((resolve) => setTimeout(resolve, 100));
  write('node_modules/slow/go', '');
  await kernel.answer(id);
  expect(await evaluate("require('slow').last")).toBe("'there'");
});

test('interrupts a module that loops forever, and loads it once it is fixed', async () => {
  const cell = "import { endless } from './endless';\nendless";
  write('endless.ts', 'export const endless = 1;\nconsole.log("begun");\nwhile (true) {}\n');
  const id = await kernel.begin(cell);
  await kernel.until(() => kernel.published(id).some(({ type }) => type === 'stream'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  write('endless.ts', 'export const endless = 2;\n');
  expect(await evaluate(cell)).toBe('2');
});

test('old versions of a module are garbage-collected after 30 edits', async () => {
  await kernel.run(
    "import { setFlagsFromString } from 'node:v8';\nimport { runInNewContext } from 'node:vm';\nsetFlagsFromString('--expose-gc');\nconst collect: () => void = runInNewContext('gc');",
  );
  await kernel.run(
    'let alive = 0;\n(globalThis as any).registry = new FinalizationRegistry(() => { alive--; });',
  );
  for (let edit = 1; edit <= 30; edit++) {
    write(
      'edited.ts',
      `export const edit: number = ${edit};\nexport const load = new Array(1000).fill(${edit});\n`,
    );
    await kernel.run(
      "import { edit, load } from './edited';\n(globalThis as any).registry.register(load, 0);\nalive++;",
    );
  }
  expect(await evaluate('edit')).toBe('30');
  // Finalizers run at some time after a collection.
  await expect.poll(async () => Number(await evaluate('collect();\nalive'))).toBeLessThan(10);
});

test('hover help reflects an edit to an imported file', async () => {
  write('hovered.ts', '/** Says how many. */\nexport const many = 1;\n');
  const code = "import { many } from './hovered';\nmany";
  const ask = async () => {
    const { reply } = await kernel.ask('inspect_request', { code, cursor_pos: code.length, detail_level: 0 });
    return reply.data['text/plain'] as string;
  };
  expect(await ask()).toContain('Says how many.');
  write('hovered.ts', '/** Says how few. */\nexport const many = 1;\n');
  expect(await ask()).toContain('Says how few.');
});

test('completes import paths with files, folders, the library, Node modules and dependencies', async () => {
  write('tree/sum.ts', '');
  write('tree/sound.js', '');
  write('tree/steps.json', '{}');
  write('tree/notes.md', '');
  write('tree/sub/inner.ts', '');
  write('package.json', '{ "dependencies": { "quick-sort": "1.0.0" } }');
  /** Returns the cell after each completion, with the cursor after `typed`. */
  const completions = async (typed: string, after = "'") => {
    const { reply } = await kernel.ask('complete_request', {
      code: typed + after,
      cursor_pos: typed.length,
    });
    expect(reply.cursor_end).toBe(typed.length);
    return (reply.matches as string[]).map((match) => typed.slice(0, reply.cursor_start) + match).sort();
  };
  const each = (before: string, ...names: string[]) => names.map((name) => before + name);
  expect(await completions("import { x } from './tree/")).toEqual(
    each("import { x } from './tree/", 'sound', 'steps.json', 'sub/', 'sum'),
  );
  expect(await completions("import { x } from './tree/su", '')).toEqual(
    each("import { x } from './tree/", 'sub/', 'sum'),
  );
  expect(await completions("const { x } = await import('./tree/sub/", "')")).toEqual(
    each("const { x } = await import('./tree/sub/", 'inner'),
  );
  expect(await completions("import { x } from '../notebook/tree/so")).toEqual(
    each("import { x } from '../notebook/tree/", 'sound'),
  );
  expect(await completions("import { sweep } from 'quor")).toEqual(["import { sweep } from 'quorumlab"]);
  expect(await completions("Array.from('quor", "')")).not.toContain("Array.from('quorumlab");
  expect(await completions("import sort from 'quick")).toEqual(["import sort from 'quick-sort"]);
  expect(await completions("import { join } from 'node:pat")).toContain("import { join } from 'node:path");
  expect(await completions("import { join } from 'pat")).toContain("import { join } from 'node:path");
  // Other strings are not completed as imports.
  expect(await completions("console.log('./tree/")).toEqual([]);
  rmSync(join(root, 'notebook/package.json'));
});
