/**
 * JupyterLab's debugger: breakpoints, steps and variables. The tests share a kernel, and each must leave it unpaused.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Debugger } from '../support/debug-client.js';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
let debug: Debugger;
const folder = mkdtempSync(join(tmpdir(), 'quorumlab-debugger-'));

beforeAll(async () => {
  kernel = await Client.start(folder);
  debug = new Debugger(kernel);
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});

const votes = `import { basename } from 'node:path';
interface Ballot { readonly yes: boolean }
let counted = 0;
function count(ballots: Ballot[]): number {
  let sum = 0;
  for (const { yes } of ballots) {
    if (yes) sum += 1;
  }
  counted += ballots.length;
  return sum;
}`;
const round = `const ballots = [{ yes: true }, { yes: false }, { yes: true }];
const sum = count(ballots);
// ½ is not enough
sum > counted / 2`;

test('lists variables before a debug session starts, with functions last', async () => {
  const { isStarted, tmpFileSuffix } = await debug.ask('debugInfo');
  expect({ isStarted, tmpFileSuffix }).toEqual({ isStarted: false, tmpFileSuffix: '.ts' });
  expect((await debug.reply('setBreakpoints', { source: { path: 'a' } })).message).toMatch(
    /initialize request first/,
  );
  await kernel.run(votes);
  await kernel.run("const table = [{ node: 1, vote: 'yes' }];");
  const { variables } = await debug.ask('inspectVariables');
  expect(variables.map(({ name, value, type }: Record<string, string>) => [name, value, type])).toEqual([
    ['counted', '0', 'number'],
    ['table', "[ { node: 1, vote: 'yes' } ]", 'Array'],
    ['count', '[Function: count]', 'function'],
    ['basename', '[Function: basename]', 'function'],
  ]);
  const { data } = await debug.ask('richInspectVariables', { variableName: 'table' });
  expect(data['text/html']).toContain('<td>yes</td>');
});

test('stops at a breakpoint, shows the scopes, and steps in, over and out', async () => {
  await debug.start();
  const { breakpoints } = await debug.breakAt(round, { line: 2 });
  // ipykernel 7.4 computes this hash for the same text, and clients find the cell by it.
  const { tmpFilePrefix, breakpoints: known } = await debug.ask('debugInfo');
  const source = `${tmpFilePrefix}2441798108.ts`;
  expect(breakpoints).toMatchObject([{ verified: true, line: 2, source: { path: source } }]);
  expect(known).toEqual([{ source, breakpoints: [{ line: 2 }] }]);

  const cell = await kernel.begin(round);
  const here = await debug.stopped();
  expect(here).toEqual({ reason: 'breakpoint', at: [expect.stringMatching(/^Cell \[\d+\] 2$/)] });
  const { Locals, Globals } = await debug.scopes();
  expect(Locals).toEqual({ ballots: '[ { yes: true }, { yes: false }, { yes: true } ]' });
  expect(Globals).toMatchObject({ counted: '0', ...Locals });

  // Into the function of an earlier cell, over two lines, and out.
  await debug.ask('stepIn', { threadId: 1 });
  expect((await debug.stopped()).at).toEqual(['count 5', here.at[0]]);
  await debug.ask('next', { threadId: 1 });
  expect((await debug.stopped()).at[0]).toBe('count 6');
  expect((await debug.scopes()).Locals).toMatchObject({ ballots: Locals?.ballots, sum: '0' });
  await debug.ask('stepOut', { threadId: 1 });
  expect((await debug.stopped()).at).toEqual([here.at[0]?.replace('2', '4')]);
  await debug.ask('next', { threadId: 1 });
  expect((await kernel.answer(cell)).outputs[0]?.content.data['text/plain']).toBe('true');
});

test('a breakpoint in a supplied line pauses, and one in a line that is left out pauses nowhere', async () => {
  const above =
    "console.log('left out');\nconst base = 5;\nfunction half(n: number) {\n  return n >> 1;\n}\nconsole.log('left out');";
  const lines = [{ line: 1 }, { line: 4 }, { line: 6 }];
  await debug.breakAt(above, ...lines);
  const cells = [above, 'half(base)'].map((source, id) => ({ id: `supplied-${id}`, source }));
  const cell = await kernel.beginWithMetadata({ cells }, 'half(base)');
  expect((await debug.stopped()).at[0]).toBe('half 4');
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).outputs.at(-1)?.content.data['text/plain']).toBe('2');
  // They keep their lines for a run of their own cell.
  expect((await debug.breakAt(above, ...lines)).breakpoints).toMatchObject(
    lines.map((one) => ({ ...one, verified: true })),
  );
  await debug.breakAt(above);
});

test('%who lists the variables with their types and values', async () => {
  expect((await kernel.run('const loss = 0.25;\n%who table loss')).stdout).toBe(
    "table  Array   [ { node: 1, vote: 'yes' } ]\nloss   number  0.25\n",
  );
  const { stdout } = await kernel.run('%who');
  expect(stdout).toMatch(/^counted +number +3$/m);
  expect(stdout).toMatch(/^count +function +\[Function: count\]$/m);
  expect((await kernel.run('%who los')).reply.evalue).toBe(
    'There is no variable los. Run %who without a name to list all variables.',
  );
});

test('evaluates breakpoint conditions and watch expressions as TypeScript in the scope of the cell', async () => {
  await debug.breakAt(votes, { line: 7, condition: 'sum === 1 && (table as unknown[]).length === 1' });
  const cell = await kernel.begin('count([{ yes: true }, { yes: false }, { yes: true }]);');
  expect((await debug.stopped()).at[0]).toBe('count 7');
  const evaluate = async (expression: string) => await debug.reply('evaluate', { expression, frameId: 0 });
  expect((await evaluate('{ sum, loss }')).body.result).toBe('{ sum: 1, loss: 0.25 }');
  expect((await evaluate("basename('a/b') as string")).body.result).toBe("'b'");
  expect((await evaluate('vote')).message).toBe('ReferenceError: vote is not defined');
  // A local variable and a notebook variable.
  await evaluate('sum = 10; counted = 20');
  const { scopes } = await debug.ask('scopes', { frameId: 0 });
  const { variablesReference } = scopes[0];
  await debug.ask('setVariable', { variablesReference, name: 'yes', value: 'true' });
  expect(await debug.variables(variablesReference)).toMatchObject({ yes: 'true' });
  await debug.ask('copyToGlobals', { srcVariableName: 'sum', dstVariableName: 'saved', srcFrameId: 0 });
  await debug.breakAt(votes);
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).reply.status).toBe('ok');
  expect((await kernel.run('[saved, counted]')).outputs[0]?.content.data['text/plain']).toBe('[ 10, 23 ]');
});

test('stops at uncaught exceptions, including those in awaited functions', async () => {
  await debug.ask('setExceptionBreakpoints', { filters: ['uncaught'] });
  const cell = await kernel.begin(`async function propose(round: number) {
  await undefined;
  if (round > 0) throw new Error('late');
}
function read(text: string) { try { return JSON.parse(text); } catch {} }
debugger;
read('{');
try { await propose(1); } catch {}
await propose(2);`);
  expect((await debug.stopped()).at[0]).toMatch(/ 6$/);
  for (const line of [7, 8]) {
    await debug.ask('next', { threadId: 1 });
    expect((await debug.stopped()).at).toEqual([expect.stringMatching(new RegExp(`^Cell .* ${line}$`))]);
  }
  await debug.ask('continue', { threadId: 1 });
  const { reason, at } = await debug.stopped();
  expect({ reason, at: at[0] }).toEqual({ reason: 'exception', at: 'propose 3' });
  expect((await debug.scopes()).Locals).toEqual({ round: '2' });
  await debug.ask('setExceptionBreakpoints', { filters: [] });
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).reply.evalue).toBe('late');
});

test('stops at breakpoints in an imported module, and steps over an import', async () => {
  const file = join(folder, 'quorum.ts');
  const text =
    'type Count = number;\nconst half: Count = 0.5;\nexport const quorum = (nodes: Count) => nodes * half;\n';
  writeFileSync(file, text);
  await debug.ask('setBreakpoints', { source: { path: file }, breakpoints: [{ line: 1 }] });
  const cell = await kernel.begin("import { quorum } from './quorum';\nquorum(5)");
  expect((await debug.stopped()).at).toEqual(['quorum.ts 2', expect.stringMatching(/^Cell .* 1$/)]);
  expect((await debug.ask('modules')).modules).toEqual([{ id: 0, name: 'quorum.ts', path: file }]);
  expect((await debug.ask('source', { source: { path: file } })).content).toBe(text);
  await debug.ask('setBreakpoints', { source: { path: file }, breakpoints: [] });
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).outputs[0]?.content.data['text/plain']).toBe('2.5');

  writeFileSync(file, text.replace('0.5', '2 / 3'));
  const next = await kernel.begin("debugger;\nimport { quorum } from './quorum';\nquorum(6)");
  for (const line of [1, 2, 3]) {
    expect((await debug.stopped()).at).toEqual([expect.stringMatching(new RegExp(`^Cell .* ${line}$`))]);
    await debug.ask('next', { threadId: 1 });
  }
  expect((await kernel.answer(next)).outputs[0]?.content.data['text/plain']).toBe('4');
});

/** The last resort also empties V8's cache of compiled scripts. */
async function collectGarbage(): Promise<void> {
  const { reply } = await kernel.run(`process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc');
    const collect = process.getBuiltinModule('node:vm').runInNewContext('gc');
    for (let i = 0; i < 3; i++) collect({ type: 'major', execution: 'sync', flavor: 'last-resort' });`);
  expect(reply.status).toBe('ok');
}

test('stops at a breakpoint that is set in a loaded module after a garbage collection', async () => {
  const path = join(folder, 'double.ts');
  writeFileSync(path, '#!/usr/bin/env node\nexport function double(n: number) {\n\n  return 2 * n;\n}\n');
  await kernel.run("import { double } from './double';");
  await collectGarbage();
  const { breakpoints } = await debug.ask('setBreakpoints', { source: { path }, breakpoints: [{ line: 3 }] });
  expect(breakpoints).toMatchObject([{ verified: true, line: 4 }]);
  const cell = await kernel.begin('double(4)');
  expect((await debug.stopped()).at[0]).toBe('double 4');
  await debug.ask('setBreakpoints', { source: { path }, breakpoints: [] });
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).outputs[0]?.content.data['text/plain']).toBe('8');
});

test('stops at a breakpoint in a module whose earlier script has been garbage-collected', async () => {
  const path = join(folder, 'limits.ts');
  writeFileSync(path, 'export const low = 1;\nexport const high = 2;\n');
  await kernel.run("import { high } from './limits';");
  await collectGarbage();
  const { breakpoints } = await debug.ask('setBreakpoints', { source: { path }, breakpoints: [{ line: 2 }] });
  expect(breakpoints).toMatchObject([{ verified: true, line: 2 }]);
  writeFileSync(path, 'export const low = 1;\nexport const high = 30;\n');
  const cell = await kernel.begin("import { high } from './limits';\nhigh");
  expect((await debug.stopped()).at[0]).toBe('limits.ts 2');
  await debug.ask('setBreakpoints', { source: { path }, breakpoints: [] });
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).outputs[0]?.content.data['text/plain']).toBe('30');
});

test('the variables view expands objects, maps and sets, and splits large arrays into ranges', async () => {
  await kernel.run(`class Node_ { #key = 1; constructor(readonly id: number) {} }
    const all = {
      list: Array.from({ length: 25_000 }, (_, at) => at * at), map: new Map<unknown, string>([['a', 'x'], [{ id: 1 }, 'y']]),
      set: new Set(['b']), text: 'é'.repeat(300), node: new Node_(7), get late() { return 6 * 7; },
    };`);
  const { variables } = await debug.ask('inspectVariables');
  const { variablesReference } = variables.find(({ name }: { name: string }) => name === 'all');
  const parts = await debug.ask('variables', { variablesReference });
  const open = Object.fromEntries(
    parts.variables.map((one: { name: string; variablesReference: number }) => [
      one.name,
      one.variablesReference,
    ]),
  );
  const shown = await debug.variables(variablesReference);
  expect(shown).toMatchObject({ text: `'${'é'.repeat(300)}'`, node: 'Node_ { id: 7 }', late: '(…)' });
  expect(await debug.variables(open.late)).toEqual({ value: '42' });
  expect(await debug.variables(open.map)).toEqual({ "'a'": "'x'", '1': "{ key: { id: 1 }, value: 'y' }" });
  expect(await debug.variables(open.set)).toEqual({ '0': "'b'" });
  expect(await debug.variables(open.list, { start: 100, count: 2 })).toEqual({
    '100': '10000',
    '101': '10201',
  });
  const ranges = await debug.ask('variables', { variablesReference: open.list });
  expect(ranges.variables.map(({ name }: { name: string }) => name)).toEqual([
    '[0 … 9999]',
    '[10000 … 19999]',
    '[20000 … 24999]',
  ]);
  const inner = await debug.ask('variables', { variablesReference: ranges.variables[2].variablesReference });
  expect(inner.variables[1].name).toBe('[20100 … 20199]');
  expect(await debug.variables(inner.variables[1].variablesReference)).toMatchObject({
    '20100': '404010000',
  });
});

test('a running loop can be paused, a paused cell can be interrupted, and breakpoints still work afterwards', async () => {
  const loop = await kernel.begin("let turns = 0;\nconsole.log('begins');\nfor (;;) {\n  turns += 1;\n}");
  await kernel.until(() => kernel.printed(loop).includes('begins'));
  await debug.ask('pause', { threadId: 1 });
  const { reason, at } = await debug.stopped();
  expect({ reason, at }).toEqual({ reason: 'pause', at: [expect.stringMatching(/^Cell \[\d+\] [34]$/)] });
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.answer(loop)).reply.ename).toBe('Interrupted');
  expect(debug.events('continued').length).toBe(debug.events('stopped').length);

  // None of the remaining code runs, even after an await.
  const late = await kernel.begin(
    "await undefined;\nconsole.log('before');\ndebugger;\nconsole.log('behind');",
  );
  await debug.stopped();
  await kernel.ask('interrupt_request', {}, 'control');
  const { reply, stdout } = await kernel.answer(late);
  expect([reply.ename, stdout]).toEqual(['Interrupted', 'before\n']);

  await debug.breakAt('turns > 0', { line: 1 });
  const next = await kernel.begin('turns > 0');
  await debug.stopped();
  // Disconnecting resumes the cell and removes all breakpoints.
  await debug.ask('disconnect', { restart: false, terminateDebuggee: false });
  expect(debug.events('continued').length).toBe(debug.events('stopped').length);
  expect((await kernel.answer(next)).outputs[0]?.content.data['text/plain']).toBe('true');
  expect((await kernel.run('turns > 0')).reply.status).toBe('ok');
});

test('a pause request to an idle kernel stops the next cell at its first statement', async () => {
  await debug.start();
  await debug.ask('pause', { threadId: 1 });
  const cell = await kernel.begin(
    "import { sep } from 'node:path';\n// Nothing yet\nlet places = sep.length;\nplaces += 1;",
  );
  const { reason, at } = await debug.stopped();
  expect({ reason, at }).toEqual({ reason: 'pause', at: [expect.stringMatching(/^Cell .* 1$/)] });
  await debug.ask('continue', { threadId: 1 });
  expect((await kernel.answer(cell)).reply.status).toBe('ok');
});

test('the kernel shuts down cleanly while a cell is paused', async () => {
  await debug.breakAt('turns + 1', { line: 1 });
  await kernel.begin('turns + 1');
  await debug.stopped();
  await kernel.send('shutdown_request', { restart: true }, 'control');
  if (kernel.process.exitCode === null) await once(kernel.process, 'exit');
  expect(kernel.process.exitCode).toBe(0);
});
