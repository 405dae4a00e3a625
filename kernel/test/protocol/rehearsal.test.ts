/** An idle kernel rehearses a first cell. A package of the test's own reports the steps in the kernel's log. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { SAMPLE_CELL } from '../../../src/notebook/rehearsal.node.js';
import { folderWith } from '../../../test/support/temp-folder.js';
import { type Answer, Client, repo } from '../support/kernel-client.js';

const IN_SESSION = { JPY_SESSION_NAME: 'lesson.ipynb', QUORUMLAB_REHEARSE: '' };

/** The kernel loads this just before it would rehearse. Timers fire in order, so the first step would precede this one. */
const MAIN = "setImmediate(() => setTimeout(() => require('node:fs').writeSync(2, 'idle\\n'), 200));";

/** Starts a kernel in an empty folder. `steps` is the body of a rehearsal that takes the place of the library's. */
async function startKernel(steps: string, env: Record<string, string> = IN_SESSION) {
  const folder = folderWith({
    'package.json': JSON.stringify({ name: 'probe', exports: './main.js', rehearsal: './rehearsal.js' }),
    'main.js': MAIN,
    'rehearsal.js': `const fs = require('node:fs');
      const log = (text) => fs.writeSync(2, text + '\\n');
      const waitForRelease = () => { while (!fs.existsSync(__dirname + '/released')); };
      exports.rehearse = function* () { ${steps} };`,
  });
  const cwd = folderWith({});
  const kernel = await Client.start({
    cwd,
    env,
    start: (command, args, options) =>
      spawn(command, args.toSpliced(args.indexOf('--package'), 0, '--package', folder), options),
  });
  onTestFinished(() => kernel.close());
  return {
    kernel,
    cwd,
    waitForLog: (text: string) => kernel.until(() => kernel.log.includes(text)),
    release: () => writeFileSync(join(folder, 'released'), ''),
  };
}

const readResult = ({ outputs }: Answer): string => outputs.at(-1)?.content.data['text/plain'];

test.each([
  ['rehearses in a session of Jupyter Server', IN_SESSION, 'step\nidle\n'],
  ['does not rehearse for another client', { ...IN_SESSION, JPY_SESSION_NAME: '' }, 'idle\n'],
  ['does not rehearse if that is turned off', { ...IN_SESSION, QUORUMLAB_REHEARSE: '0' }, 'idle\n'],
])('an idle kernel %s', async (_, env, log) => {
  const { kernel, waitForLog } = await startKernel("log('step');", env);
  await waitForLog('idle');
  expect(kernel.log).toBe(log);
});

test('a cell runs between two steps, and ends the rehearsal even if the client connects again', async () => {
  const { kernel, waitForLog } = await startKernel(
    "log('step'); for (;;) { globalThis.steps = (globalThis.steps ?? 0) + 1; yield; }",
  );
  await waitForLog('step');
  const before = readResult(await kernel.run('(globalThis as any).steps'));
  expect(Number(before)).toBeGreaterThan(0);
  await kernel.ask('kernel_info_request', {});
  // Longer than the kernel waits before it prepares for a new client.
  await sleep(1000);
  expect(readResult(await kernel.run('(globalThis as any).steps'))).toBe(before);
});

test.each([
  ['a step that throws', "log('step'); throw new Error('broken');"],
  ['a cell that does not compile', "yield 'const wrong: number = missing('; log('step');"],
])('%s is silent', async (_, steps) => {
  const { kernel, waitForLog } = await startKernel(steps);
  await waitForLog('step');
  const { outputs } = await kernel.run('6 * 7');
  expect(outputs).toMatchObject([{ content: { data: { 'text/plain': '42' } } }]);
  expect(kernel.seen).not.toContain('stream');
  expect(kernel.log.replace('idle\n', '')).toBe('step\n');
});

test('an interrupt lets the step finish, and does not hit the first cell', async () => {
  const { kernel, waitForLog, release } = await startKernel(
    "log('step'); waitForRelease(); log('finished');",
  );
  await waitForLog('step');
  const id = await kernel.send('interrupt_request', {}, 'control');
  // Long enough for the kernel to terminate a cell's loop.
  await sleep(300);
  release();
  expect((await kernel.answer(id)).reply).toEqual({ status: 'ok' });
  await waitForLog('finished');
  expect(readResult(await kernel.run('6 * 7'))).toBe('42');
});

const { rehearsal } = JSON.parse(readFileSync(join(repo, 'package.json'), 'utf8'));
const LIBRARY_STEPS = `require(${JSON.stringify(join(repo, rehearsal))}).rehearse()`;

test("the kernel shuts down during the library's rehearsal, while its thread starts to draw", async () => {
  const { kernel, waitForLog } = await startKernel(
    `for (const cell of ${LIBRARY_STEPS}) { if (cell) log('drawing'); yield cell; }`,
  );
  await waitForLog('drawing');
  const exited = once(kernel.process, 'exit');
  await kernel.send('shutdown_request', {}, 'control');
  expect(await exited).toEqual([0, null]);
});

/** With the network, the report would look up the name of each socket's address. */
const COUNT_THREADS =
  'Object.assign(process.report as any, { excludeNetwork: true }).getReport().workers.length';

test("the library's rehearsal starts the thread that draws, and changes nothing else that a user can see", async () => {
  const names = ['exchange', 'twoGenerals'];
  for (const name of names) expect(SAMPLE_CELL).toContain(name);

  async function observe(env: Record<string, string>, lastLog: string) {
    const { kernel, cwd, waitForLog } = await startKernel(`yield* ${LIBRARY_STEPS}; log('finished');`, env);
    await waitForLog(lastLog);
    const unasked = kernel.seen.filter((type) => !['status', 'iopub_welcome'].includes(type));
    const replies = [(await kernel.ask('history_request', { hist_access_type: 'tail', n: 10 })).reply];
    for (const code of names) {
      replies.push((await kernel.ask('complete_request', { code: code.slice(0, -1) })).reply);
      replies.push((await kernel.ask('inspect_request', { code })).reply);
    }
    const threads = await kernel.run(COUNT_THREADS, { store_history: false });
    const answers: Answer[] = [];
    for (const code of ['%who', ...names, 'Object.keys(globalThis).join()'])
      answers.push(await kernel.run(code));
    // The planner must supply the sample cell, which has not run.
    const cells = [SAMPLE_CELL, 'spaceTime(exchange)'].map((source, id) => ({ id: `${id}`, source }));
    answers.push(
      await kernel.runWithMetadata({ cells }, 'spaceTime(exchange)'),
      await kernel.run(SAMPLE_CELL),
    );
    // The ids of displays are random.
    const results = answers.map(({ reply, outputs }) => ({
      reply,
      outputs: outputs.map(({ type, content: { transient: _, ...content } }) => ({ type, ...content })),
    }));
    return { threads: Number(readResult(threads)), unasked, replies, results, files: readdirSync(cwd) };
  }

  const plain = await observe({ ...IN_SESSION, QUORUMLAB_REHEARSE: '0' }, 'idle');
  expect(plain.results.map(({ reply }) => reply.status).join()).toBe('ok,error,error,ok,ok,ok');
  expect(JSON.stringify(plain.results.at(-1))).toContain('image/svg+xml');
  expect(await observe(IN_SESSION, 'finished')).toEqual({ ...plain, threads: plain.threads + 1 });
});
