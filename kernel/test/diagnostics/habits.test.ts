/** Advice for people who come from Python and Java, in a real kernel. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-habits-'));
let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start({ cwd: folder });
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

async function run(code: string) {
  const { reply, stdout, stderr } = await kernel.run(code);
  const errors: string[] = (reply.traceback ?? []).map(stripVTControlCharacters);
  return { errors, stdout, stderr };
}

test('a cell that gives a wrong answer runs, with a warning that names its line', async () => {
  expect(await run('console.log(3 in [3, 4]);')).toEqual({
    errors: [],
    stdout: 'false\n',
    stderr: expect.stringMatching(/^Warning: in line 1, .* Write \[3, 4\]\.includes\(3\)\n$/),
  });
  expect(await run('const n = 7;\nconst x = n // 2\nconsole.log(x);')).toEqual({
    errors: [],
    stdout: '7\n',
    stderr: expect.stringMatching(/^Warning: in line 2, .* Math\.floor\(n \/ 2\)\n$/s),
  });
});

test('advice knows the types of earlier cells', async () => {
  await run('const votes = [10, 9]; const heard = new Set([1]); const ages = { ada: 36 };');
  expect((await run('9 in votes')).stderr).toContain('votes.includes(9)');
  expect((await run('if (heard) {}')).stderr).toContain('heard.size > 0');
  expect((await run('const share = n // x')).stderr).toContain('Math.floor(n / x)');
  expect((await run("'ada' in ages")).stderr).toBe('');
});

test.each([
  ['const list = [1, 0, 1];\nlen(list);', /list\.length\n.*line 2, column 1/],
  ['let leader = None;', /Write null\n/],
  ['if (n > 2) {\n} elif (n > 1) {\n}', /else if.*\n.*line 2, column 3/],
  ['const value = “tea”;', /curly quote.*\n.*' or "/],
  ['%%time\nn', /performance\.now/],
  ['!ls', /shell commands.*terminal/s],
])('one error replaces those of the compiler in %j', async (code, advice) => {
  expect((await run(code)).errors).toEqual([expect.stringMatching(advice)]);
});

test('an object that ends a cell is answered with the form that displays it, and a block still runs', async () => {
  const [error = ''] = (await run('const size = 5;\n{ nodes: size, quorum: 3 }')).errors;
  const [, advised] = /parentheses: (.*)/.exec(error) ?? [];
  const { outputs } = await kernel.run(`const size = 5;\n${advised}`);
  expect(JSON.stringify(outputs.filter(({ type }) => type === 'execute_result'))).toMatch(
    /nodes.*5.*quorum.*3/,
  );
  expect((await run('const quorum = 3;\n{ quorum }')).stderr).toContain('({ quorum })');
  expect(await run('{ console.log(size) }')).toEqual({ errors: [], stdout: '5\n', stderr: '' });
});

test('errors that the advice does not explain remain', async () => {
  expect((await run('len(missing);')).errors).toEqual([
    expect.stringContaining('missing.length'),
    expect.stringContaining("Cannot find name 'missing'"),
  ]);
  expect((await run('const = 1;\nn = 2 # two')).errors.at(0)).toContain('line 1');
});

test('a method of Python on a value without a type is explained when the call fails', async () => {
  await run('function record(items) { items.append(1); }');
  expect((await run('record([])')).errors.join('\n')).toContain('For an array, write items.push(…)');
});

test('an imported module gets advice each time, until it is corrected', async () => {
  const save = (body: string) =>
    writeFileSync(join(folder, 'quorum.ts'), `export function half(n: number) {\r\n  ${body}\r\n}\r\n`);
  const cell = "import { half } from './quorum.ts'; console.log(half(7));";
  save('return n // 2');
  for (const _ of [1, 2]) {
    expect(await run(cell)).toMatchObject({
      stdout: '7\n',
      stderr: expect.stringContaining('quorum.ts, line 2'),
    });
  }
  save('return int(n / 2);');
  expect((await run(cell)).errors).toEqual([expect.stringMatching(/Math\.trunc.*\n.*quorum\.ts, line 2/)]);
  save('return 1 if n else 0;');
  expect((await run(cell)).errors).toEqual([expect.stringContaining('condition ? a : b')]);
  save('return Math.floor(n / 2);');
  expect(await run(cell)).toEqual({ errors: [], stdout: '3\n', stderr: '' });
});
