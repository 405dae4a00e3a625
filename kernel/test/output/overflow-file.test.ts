/** Output beyond the display limit is saved to a file. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { OUTPUT_LIMITS, Overflow } from '../../src/output/overflow-file.js';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-overflow-'));
  kernel = await Client.start(folder);
});
afterAll(async () => {
  await kernel.close();
  rmSync(folder, { recursive: true, force: true });
});
beforeEach(() => rmSync(join(folder, 'out'), { recursive: true, force: true }));

const lines = (from: number, to: number): string =>
  Array.from({ length: to - from }, (_, i) => `${from + i}\n`).join('');

test('displays the first 200,000 of 300,000 lines and saves the rest to a file', async () => {
  const { stdout, stderr, reply } = await kernel.run('for (let i = 0; i < 300_000; i += 1) console.log(i)');
  const file = join('out', `cell-${reply.execution_count}.txt`);
  expect(reply.status).toBe('ok');
  expect(stdout === lines(0, 200_000)).toBe(true);
  expect(stderr).toBe(
    `The output is too long to display. It continues in ${file}.\n100,000 more lines are in ${file}.\n`,
  );
  expect(readFileSync(join(folder, file), 'utf8') === lines(200_000, 300_000)).toBe(true);
});

test('displays exactly 200,000 lines without truncation', { tags: ['release'] }, async () => {
  const { stdout, stderr } = await kernel.run('for (let i = 0; i < 200_000; i += 1) console.log(i)');
  expect(stdout === lines(0, 200_000)).toBe(true);
  expect(stderr).toBe('');
});

test('sends further lines in fewer messages once an output is long', async () => {
  const started = performance.now();
  const { published, stdout } = await kernel.run(`
    console.log('x'.repeat(600_000));
    for (let i = 0; i < 10; i += 1) {
      await new Promise((resolve) => setTimeout(resolve, 300));
      console.log(i);
    }`);
  // The first line, the final flush, and one message for every five seconds that the cell happened to take.
  const most = 2 + (performance.now() - started) / 5000;
  expect(published.filter(({ type }) => type === 'stream').length).toBeLessThanOrEqual(most);
  expect(stdout.slice(600_001)).toBe(lines(0, 10));
});

test('does not split a line between the display and the file', async () => {
  const line = 'a line of some length, as programs print them';
  const { stdout, reply } = await kernel.run(`for (let i = 0; i < 60_000; i += 1) console.log('${line}', i)`);
  const rest = readFileSync(join(folder, 'out', `cell-${reply.execution_count}.txt`), 'utf8');
  const all = Array.from({ length: 60_000 }, (_, i) => `${line} ${i}\n`).join('');
  expect(stdout + rest === all).toBe(true);
  expect(rest.startsWith(line)).toBe(true);
});

test('does not split a surrogate pair between the display and the file', async () => {
  // The first character is one UTF-16 unit, so the limit falls inside a surrogate pair.
  const { stdout, reply } = await kernel.run("process.stdout.write('a' + '😀'.repeat(1_300_000))");
  const rest = readFileSync(join(folder, 'out', `cell-${reply.execution_count}.txt`), 'utf8');
  expect(stdout.trimEnd() + rest === `a${'😀'.repeat(1_300_000)}`).toBe(true);
});

test('appends output to the overflow file even after the cell has finished', async () => {
  const id = await kernel.begin(
    "process.stdout.write('x\\n'.repeat(200_001)); setTimeout(() => console.log('late'), 50);",
  );
  const { reply } = await kernel.answer(id);
  const file = join(folder, 'out', `cell-${reply.execution_count}.txt`);
  const readEnd = async () => {
    // The next cell keeps the kernel busy, and prints nothing.
    await kernel.run('await new Promise((go) => setTimeout(go, 50));');
    return readFileSync(file, 'utf8').slice(-'late\n'.length);
  };
  await expect.poll(readEnd).toBe('late\n');
});

test('loses no line when a cell is interrupted after exceeding the output limit', {
  tags: ['release'],
}, async () => {
  for (const after of [50, 110]) {
    const id = await kernel.begin('for (let i = 0; ; i += 1) console.log(i)');
    await kernel.until(() => kernel.printed(id).includes('too long to display'));
    await sleep(after);
    await kernel.ask('interrupt_request', {}, 'control');
    const { stdout, reply } = await kernel.answer(id);
    expect(reply.ename).toBe('Interrupted');
    const all = stdout + readFileSync(join(folder, 'out', `cell-${reply.execution_count}.txt`), 'utf8');
    expect(all === lines(0, all.split('\n').length - 1)).toBe(true);
  }
});

test('truncates a single very long line and continues it in the file', async () => {
  const { stdout, reply } = await kernel.run("process.stdout.write('x'.repeat(5_000_000))");
  expect(stdout.length).toBe(OUTPUT_LIMITS.chars + 1);
  expect(readFileSync(join(folder, 'out', `cell-${reply.execution_count}.txt`), 'utf8').length).toBe(
    5_000_000 - OUTPUT_LIMITS.chars,
  );
});

test('resets the output limit for the next cell and after clearOutput()', async () => {
  await kernel.run('for (let i = 0; i < 200_001; i += 1) console.log(i)');
  expect((await kernel.run("console.log('here')")).stdout).toBe('here\n');
  const { outputs } = await kernel.run(`
    import { clearOutput } from 'quorumlab';
    for (let i = 0; i < 200_001; i += 1) console.log(i);
    clearOutput();
    console.log('there');
  `);
  expect(outputs.map(({ type, content }) => content.text ?? type).slice(-3, -1)).toEqual([
    'clear_output',
    'there\n',
  ]);
});

test('still displays an error after the output has overflowed', async () => {
  const { outputs, reply } = await kernel.run(
    "for (let i = 0; i < 200_001; i += 1) console.log(i); throw new Error('at last')",
  );
  expect(reply).toMatchObject({ status: 'error', evalue: 'at last' });
  expect(outputs.at(-1)?.type).toBe('error');
});

test('the overflow notice says "1 more line" for a single extra line, with or without a trailing newline', () => {
  for (const text of ['last\n', 'last']) {
    const overflow = new Overflow(join(folder, 'out'), 'one');
    overflow.take(`${'\n'.repeat(OUTPUT_LIMITS.lines)}${text}`);
    overflow.end();
    expect(overflow.notice()).toMatch(/\n1 more line is in .*one.*\.txt\.\n$/);
  }
});

/** Returns the notice for `text` when the file cannot be written in `place`. */
function overflowInto(place: string) {
  const overflow = new Overflow(place, 'cell-1');
  const shown = overflow.take('\n'.repeat(OUTPUT_LIMITS.lines + 5));
  overflow.take('more');
  overflow.end();
  return { shown, notice: overflow.notice() };
}

test('does not overwrite the overflow file of an earlier session', () => {
  const place = join(folder, 'out');
  overflowInto(place);
  overflowInto(place);
  expect(readdirSync(place).sort()).toEqual(['cell-1-2.txt', 'cell-1.txt']);
});

test('reports that the excess output was not saved if the overflow file cannot be written', () => {
  const place = join(folder, 'taken');
  writeFileSync(place, '');
  const { shown, notice } = overflowInto(place);
  expect(shown).toBe('\n'.repeat(OUTPUT_LIMITS.lines));
  expect(notice).toMatch(/^The output is too long to display, and the rest could not be saved: E[A-Z]+/);
});
