// @module-tag long
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmod,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rm,
  stat,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { platform, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { example } from '../example-figure.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumlab-atomic-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

const script = fileURLToPath(new URL('../save-in-a-loop.mjs', import.meta.url));

/** Enough rows that writing them takes a while. */
const rows = Array.from({ length: 50_000 }, (_, index) => ({ index, half: index / 2 }));
const others = rows.map(({ index, half }) => ({ index: index + 1, half }));

test('a concurrent reader sees either the old or the new file', async () => {
  const path = join(folder, 'read.csv');
  const one = example({ rows });
  const other = example({ rows: others });
  await one.save(path);
  const first = await readFile(path, 'utf8');
  await other.save(path);
  const second = await readFile(path, 'utf8');
  expect(first).not.toBe(second);
  let writing = true;
  const writer = (async () => {
    for (let turn = 0; turn < 6; turn += 1) await (turn % 2 ? other : one).save(path);
    writing = false;
  })();
  while (writing) {
    const read = await readFile(path, 'utf8');
    expect(read === first || read === second).toBe(true);
  }
  await writer;
});

test('concurrent saves to one file do not interleave', async () => {
  const path = join(folder, 'two.csv');
  const lengths = [rows, others].map((some) => some.length);
  await Promise.all([example({ rows }).save(path), example({ rows: others }).save(path)]);
  const lines = (await readFile(path, 'utf8')).trimEnd().split('\n');
  expect(lines).toHaveLength((lengths[0] as number) + 1);
  expect(['0,0', '1,0']).toContain(lines[1]);
  expect(lines.at(-1)).toBe(lines[1] === '0,0' ? '49999,24999.5' : '50000,24999.5');
});

test('a process killed during a save leaves a complete file, and the next save removes the temporary file', async () => {
  await mkdir(join(folder, 'killed'));
  const path = join(folder, 'killed', 'killed.csv');
  const child = spawn(process.execPath, [script, path], { stdio: ['ignore', 'pipe', 'inherit'] });
  await once(child.stdout as NonNullable<ChildProcess['stdout']>, 'data');
  await expect.poll(() => readdir(join(folder, 'killed')), { interval: 1 }).not.toHaveLength(1);
  child.kill('SIGKILL');
  await once(child, 'exit');
  const lines = (await readFile(path, 'utf8')).split('\n');
  expect(lines).toHaveLength(50_002);
  expect(lines.at(-1)).toBe('');
  await example().save(path);
  expect(await readdir(join(folder, 'killed'))).toEqual(['killed.csv']);
});

test.skipIf(platform() === 'win32')(
  'a full disk leaves the old file intact and no temporary file',
  async () => {
    await mkdir(join(folder, 'disk'));
    const path = join(folder, 'disk', 'full.csv');
    await writeFile(path, 'the old one\n');
    // A limit on a file's size stands in for the full disk: writing fails in the middle.
    const child = spawn(
      'sh',
      ['-c', `ulimit -f 100 && exec "$0" "$1" "$2"`, process.execPath, script, path],
      {
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    );
    let stderr = '';
    child.stderr?.on('data', (text: Buffer) => {
      stderr += text.toString();
    });
    await once(child, 'close');
    expect(stderr).toContain('ArgumentError');
    expect(stderr).toContain("full.csv' cannot be written");
    expect(await readFile(path, 'utf8')).toBe('the old one\n');
    expect(await readdir(join(folder, 'disk'))).toEqual(['full.csv']);
  },
);

test.skipIf(platform() === 'win32')(
  "saving through a symlink keeps the link and the file's permissions",
  async () => {
    const file = join(folder, 'shared.csv');
    const link = join(folder, 'link.csv');
    await writeFile(file, 'old');
    await chmod(file, 0o666);
    await symlink(file, link);
    await example().save(link);
    expect((await lstat(link)).isSymbolicLink()).toBe(true);
    expect(await readFile(file, 'utf8')).toMatch(/^loss,rate/);
    expect((await stat(file)).mode & 0o777).toBe(0o666);
  },
);

test.skipIf(platform() === 'win32')(
  'saving through a dangling symlink keeps the link and creates its target',
  async () => {
    const link = join(folder, 'early.csv');
    await symlink('later/by-name.csv', link);
    await example().save(link);
    expect(await readlink(link)).toBe('later/by-name.csv');
    expect(await readFile(join(folder, 'later', 'by-name.csv'), 'utf8')).toMatch(/^loss,rate/);
  },
);

test.skipIf(platform() === 'win32')('a symlink to itself is refused', async () => {
  await symlink('round.csv', join(folder, 'round.csv'));
  await expect(example().save(join(folder, 'round.csv'))).rejects.toThrow(/points to itself/);
});

test.skipIf(platform() !== 'linux')(
  'a folder that cannot be created is reported without hanging',
  async () => {
    await expect(example().save('/proc/figures/new/a.csv')).rejects.toThrow(/cannot be created/);
  },
);
