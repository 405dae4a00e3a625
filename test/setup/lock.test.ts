import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { withLock } from '../../scripts/lib/setup-lock.mjs';
import { refuseRenames } from './file-system-traits.ts';

const module = pathToFileURL(
  resolve(import.meta.dirname, '..', '..', 'scripts', 'lib', 'setup-lock.mjs'),
).href;
let folder: string;
let lock: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-lock-'));
  lock = join(folder, 'lock');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Starts a set-up in another process, which holds the lock until the file `NAME done` exists. */
function setUp(name: string): ChildProcess {
  const program = `
    import { appendFileSync, existsSync } from 'node:fs';
    import { withLock } from ${JSON.stringify(module)};
    const log = (what) => appendFileSync('log', '${name} ' + what + '\\n');
    await withLock(${JSON.stringify(lock)}, async () => {
      log('begins');
      while (!existsSync('${name} done')) await new Promise((resolve) => setTimeout(resolve, 10));
      log('ends');
    }, () => log('waits'));`;
  return spawn(process.execPath, ['--input-type=module', '-e', program], { cwd: folder, stdio: 'inherit' });
}

const log = () => (existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8').trim() : '');

async function waitForLog(line: string): Promise<void> {
  await expect.poll(() => log().split('\n'), { interval: 10 }).toContain(line);
}

const finish = (name: string) => writeFileSync(join(folder, `${name} done`), '');

test('two concurrent set-ups run in sequence, and the lock is removed afterwards', async () => {
  const first = setUp('a');
  await waitForLog('a begins');
  const second = setUp('b');
  await waitForLog('b waits');
  finish('a');
  finish('b');
  await Promise.all([once(first, 'exit'), once(second, 'exit')]);
  expect(log().split('\n')).toEqual(['a begins', 'b waits', 'a ends', 'b begins', 'b ends']);
  expect(existsSync(lock)).toBe(false);
});

test('takes over the lock of a killed process', async () => {
  const killed = setUp('a');
  await waitForLog('a begins');
  killed.kill('SIGKILL');
  await once(killed, 'exit');
  expect(await withLock(lock, async () => 'taken over')).toBe('taken over');
});

test('withLock() waits for a child process that a killed set-up left running', async () => {
  const left = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
  mkdirSync(lock);
  writeFileSync(join(lock, String(left.pid)), '');
  const waited: string[] = [];
  const work = withLock(
    lock,
    async () => left.signalCode,
    (pid) => {
      waited.push(pid);
      left.kill();
    },
  );
  expect(await work).toBe('SIGTERM');
  expect(waited).toEqual([String(left.pid)]);
});

test('takes over a lock from before a reboot, even if its PID has been reused', async () => {
  mkdirSync(lock);
  const entry = join(lock, String(process.ppid));
  writeFileSync(entry, '');
  utimesSync(entry, 0, 0);
  expect(await withLock(lock, async () => 'taken over')).toBe('taken over');
});

test('releases the lock if the work done under the lock throws', async () => {
  await expect(withLock(lock, () => Promise.reject(new Error('no')))).rejects.toThrow('no');
  expect(existsSync(lock)).toBe(false);
});

test('acquires the lock even if renames fail at first, as under a virus scanner', async () => {
  refuseRenames(2);
  expect(await withLock(lock, async () => 'acquired')).toBe('acquired');
});

test('throws if a free lock cannot be acquired because renames keep failing', async () => {
  refuseRenames(Number.POSITIVE_INFINITY);
  await expect(withLock(lock, async () => 'acquired')).rejects.toThrow('EPERM');
  expect(readdirSync(folder)).toEqual([]);
});
