/** The real kernel runs the lines above that a cell needs. test/prerequisites tests which lines those are. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-supplied-'));
let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start(folder);
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

/** The tests share a kernel, so each uses names of its own. */
function openNotebook(...cells: string[]) {
  const begin = (index: number) => {
    const page = cells.slice(0, index + 1).map((source, id) => ({ id: `${id}`, source, heading: 'Set-up' }));
    return kernel.beginWithMetadata({ cells: page }, cells[index]!, { allow_stdin: true });
  };
  async function run(index: number) {
    const { outputs, reply, stdout, stderr } = await kernel.answer(await begin(index));
    const findText = (wanted: string) =>
      outputs.findLast(({ type }) => type === wanted)?.content.data['text/plain'];
    const error = reply.traceback?.join('\n');
    return {
      note: findText('update_display_data'),
      value: findText('execute_result'),
      outputs,
      stdout,
      stderr,
      error,
      ename: reply.ename,
    };
  }
  return { cells, begin, run };
}

test('a cell says which lines ran first, and shows none of their output', async () => {
  const { run } = openNotebook(
    'const losses = [0];',
    'for (const x of [0.5]) { losses.push(x); console.log(x); }',
    'losses',
  );
  expect(await run(2)).toMatchObject({
    note: expect.stringMatching(/^Ran first.*losses\.$/),
    value: '[ 0, 0.5 ]',
    stdout: '',
    stderr: '',
  });
  expect(await run(2)).toMatchObject({ note: undefined, value: '[ 0, 0.5 ]' });
});

test.each([
  [
    'a guard',
    "const row = [1].find(Boolean);\nif (!row) throw new Error('none');\nconst twice = 2 * row;",
    'twice',
  ],
  [
    'overloads',
    'function same(x: string): string;\nfunction same(x: number): number;\nfunction same(x: unknown) { return x; }',
    '2 * same(1)',
  ],
  ['a type and a value of one name', 'const Bit = { one: 1 };\ntype Bit = number;', '2 * (Bit.one as Bit)'],
  ['a directive', "0;\n// @ts-expect-error\nconst coerced = '1' * 2;", 'coerced'],
  [
    'renamed and type imports',
    "import { range as steps, type Run } from 'quorumlab';\nimport * as path from 'node:path';",
    'const none: Run[] = [];\nsteps(1, 1, 1).length + path.sep.length',
  ],
  ['await and a magic', '%who\nconst awaited = await Promise.resolve(2);', 'awaited'],
])('supplied lines compile with %s', async (_, ...cells) => {
  expect(await openNotebook(...cells).run(1)).toMatchObject({ error: undefined, value: '2' });
});

test.each([
  ['a type error', 'mistyped', "'a' * 2"],
  ['a syntax error', 'unclosed', '(1'],
  ['an exception', 'thrown', "JSON.parse('{')"],
  ['a todo', 'open', 'todo()'],
])('%s in a supplied line names its cell and line, and a correction is followed', async (_, name, wrong) => {
  const write = (value: string) =>
    `import { todo } from 'quorumlab';\nconsole.log(0);\nconst ${name} = ${value};`;
  const { run, cells } = openNotebook(write(wrong), name);
  expect(await run(1)).toMatchObject({
    ename: 'PrerequisiteError',
    error: expect.stringContaining('“console.log(0);” under “Set-up”, line 3'),
  });
  cells[0] = write('1');
  expect(await run(1)).toMatchObject({ value: '1', stderr: '' });
});

test('the warnings of supplied lines name their cell and line', async () => {
  const { run } = openNotebook(
    "0;\nconst has = 3 in [3];\nconst warned = [console.warn('Careful')];",
    '[has, warned]',
  );
  const { stderr } = await run(1);
  expect(stderr).toMatch(/“0;” under “Set-up”:\nWarning: in line 2,/);
  expect(stderr).toMatch(/From line 3 of the cell with “0;”.*\nCareful/);
});

test('a cell that threw has run, and one that did not compile has not', async () => {
  const { run, cells } = openNotebook(
    "const ran = 1;\nJSON.parse('{');",
    'const refused = 1;\nmisspelt;',
    '[ran, refused]',
  );
  await run(0);
  await run(1);
  cells[0] = 'const ran = 2;';
  cells[1] = 'const refused = 2;';
  expect(await run(2)).toMatchObject({
    value: '[ 1, 2 ]',
    stderr: expect.stringMatching(/^Warning: `ran`.*\n$/),
  });
});

test('an outdated role gets one warning, although both the plan and the kernel notice it', async () => {
  const { run, cells } = openNotebook('const rule = () => 1;', 'const voter = { rule };', 'voter.rule()');
  await run(0);
  await run(1);
  cells[0] = 'const rule = () => 2;';
  await run(0);
  const { stderr } = await run(2);
  expect(stderr).toMatch(/^Warning: `voter`.*“const voter = \{ rule \};”.*\n$/);
  expect(stderr).not.toContain('still uses');
});

test.each([
  ['', ['stderr', 'stdout']],
  ['clearOutput();', ['stderr', 'stdout', 'clear_output', 'stderr']],
])("the warning about an edited value comes before the work, and again after '%s'", async (clear, order) => {
  const name = `trials${clear.length}`;
  const { run, cells } = openNotebook(
    `import { clearOutput } from 'quorumlab';\nconst ${name} = 1;`,
    `console.log(${name}); ${clear}`,
  );
  await run(0);
  cells[0] = cells[0]!.replace('= 1', '= 2');
  const { outputs, stderr } = await run(1);
  expect(
    outputs.filter(({ type }) => type !== 'display_data').map(({ type, content }) => content.name ?? type),
  ).toEqual(order);
  expect(stderr).toContain('still has its old value');
});

test('a supplied stopwatch measures its work', async () => {
  const { run } = openNotebook(
    'const started = Date.now();\nawait new Promise((done) => setTimeout(done, 20));\nconst elapsed = Date.now() - started;',
    'elapsed > 0',
  );
  expect(await run(1)).toMatchObject({ value: 'true', stderr: '' });
});

test('a list whose loop has a syntax error comes with a warning', async () => {
  const { run } = openNotebook(
    'const squares: number[] = [];',
    'for (const n of [3]) squares.push(n * n;',
    'squares',
  );
  expect(await run(2)).toMatchObject({
    value: '[]',
    stderr: expect.stringMatching(/`squares`.*“for .*syntax error/),
  });
});

test('the note is not typeset as mathematics', async () => {
  const { outputs } = await openNotebook('const clicks$ = 1, moves$ = 2;', 'clicks$ + moves$').run(1);
  expect(outputs[0]?.content.data['text/html']).toMatch(
    /^<small class="tex2jax_ignore mathjax_ignore".*clicks\$, moves\$/,
  );
});

test('below too many statements, a cell runs alone, says so, and has no stamp', async () => {
  const { run } = openNotebook(`0;${'\n0;'.repeat(3000)}`, '1 + 1', 'lossCurve');
  expect(
    (await run(1)).outputs.map(({ content }) => [
      content.data['text/plain'],
      content.metadata.quorumlab_stamp,
    ]),
  ).toEqual([
    [expect.stringContaining('runs alone'), undefined],
    ['2', undefined],
  ]);
  expect((await run(2)).error).toContain('Run All Above');
});

test("a cell that would declare the user's name again leaves its value if it does not compile", async () => {
  const { run, cells } = openNotebook(
    'const swept = [3];\nconst count = swept.length;',
    'const swept = [Math.random()];\nswept',
    'const swept = [count];\nmisspelt;',
  );
  const { value } = await run(1);
  expect((await run(2)).ename).toBe('TypeScriptError');
  cells[2] = 'swept';
  expect(await run(2)).toMatchObject({ value, note: undefined, stderr: '' });
});

test.each(['lossCurve', '[unknownOne, unknownTwo]'])(
  'only a cell without a plan is advised to run all above: %s',
  async (code) => {
    expect((await kernel.run(code)).reply.traceback.join()).toContain('Run All Above');
    expect((await openNotebook(code).run(0)).error).toMatch(/^(?!.*above).*Cannot find/is);
  },
);

test('an interrupt leaves no half-made value', async () => {
  const { begin, run } = openNotebook(
    'const filled: number[] = [];',
    "for (const x of [1, 2]) { filled.push(x); console.warn('busy'); while (!process.env.MAY_GO) {} }",
    'filled',
  );
  const id = await begin(2);
  await kernel.until(() => kernel.printed(id).includes('busy'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
  expect((await kernel.run("process.env.MAY_GO = '1'; filled")).reply.evalue).toContain('not initialized');
  expect((await run(2)).value).toBe('[ 1, 2 ]');
});

test.each([
  'sample(paxosRound(), { trials: 1e9, workers: 1 })',
  'await withProgress(sampleSteps(paxosRound(), { trials: 1e9, workers: 1 }))',
])('a long line shows its progress: %s', async (call) => {
  const imports = "import { paxosRound, sample, sampleSteps, withProgress } from 'quorumlab';";
  const id = await openNotebook(`${imports}\nconst endless = ${call};`, 'endless').begin(1);
  await kernel.until(() => /<progress|ename/.test(JSON.stringify(kernel.under(id))));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(id)).reply.ename).toBe('Interrupted');
});

test.each([
  ['game', "challenge('three generals')"],
  ['moves', "[challenge('three generals')].map((one) => one.script)"],
  ['slider', "widget({ esm: 'export default {}', state: { loss: 0 } })"],
])('a widget that nobody has seen is never used: %s', async (name, call) => {
  const { run } = openNotebook(
    `import { challenge, widget } from 'quorumlab';\nconst ${name} = ${call};`,
    `typeof ${name}`,
  );
  for (const _ of [1, 2]) expect((await run(1)).error).toMatch(/needs line 2 of .* Run that cell yourself/);
  await run(0);
  expect(await run(1)).toMatchObject({ note: undefined, value: "'object'" });
});

test('a saved file stays as it is', async () => {
  writeFileSync(join(folder, 'kept.csv'), 'yesterday');
  const { run } = openNotebook(
    "import { table } from 'quorumlab';\nconst kept = table([{ a: 1 }]); await kept.save('kept.csv');\nconst file = await kept.save('kept.csv');",
    'typeof kept',
    'file',
  );
  expect((await run(1)).value).toBe("'object'");
  expect((await run(2)).error).toMatch(/line 3 of .* saves a file/);
  expect(readFileSync(join(folder, 'kept.csv'), 'utf8')).toBe('yesterday');
});

test("if planning fails, the cell runs alone, and its values are the user's", async () => {
  const source = 'const mine = 7;';
  expect((await kernel.runWithMetadata({ cells: [null, { id: 'a', source }] }, source)).reply.status).toBe(
    'ok',
  );
  expect(await openNotebook('const mine = 1;', 'mine').run(1)).toMatchObject({
    value: '7',
    stderr: expect.stringContaining('`mine`'),
  });
});
