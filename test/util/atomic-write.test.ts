/** Writes files while simulating the file systems of Windows and WSL. */
import { chmodSync, mkdtempSync, promises, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  ensureWritable,
  moveFile,
  removeFile,
  writeFileAtomically,
} from '../../src/util/files/atomic-write.node.js';
import { pretendWindows } from '../support/pretend-windows.js';

let folder: string;
let file: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorumlab-write-'));
  file = join(folder, 'grades.csv');
  writeFileSync(file, 'old');
});

afterEach(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  await promises.rm(folder, { recursive: true });
});

const createError = (code: string): Error => Object.assign(new Error(code), { code });

/** Makes the next calls of a function fail, one with each code. */
function failFirst(name: 'rename' | 'rm', codes: readonly string[]): void {
  const spy = vi.spyOn(promises, name);
  for (const code of codes) spy.mockRejectedValueOnce(createError(code));
  syncBuiltinESMExports();
}

test('a write-protected file is not replaced, and a long job learns that before it starts', async () => {
  chmodSync(file, 0o444);
  await expect(ensureWritable(file)).rejects.toThrow('write-protected');
  await expect(writeFileAtomically(file, 'new')).rejects.toThrow('write-protected');
  expect([readFileSync(file, 'utf8'), readdirSync(folder)]).toEqual(['old', ['grades.csv']]);
});

test('writeFileAtomically retries until it can replace a briefly locked file', async () => {
  failFirst('rename', ['EPERM', 'EACCES', 'EBUSY']);
  await writeFileAtomically(file, 'new');
  expect(readFileSync(file, 'utf8')).toBe('new');
});

test('moveFile and removeFile retry if a file is briefly locked', async () => {
  failFirst('rename', ['EBUSY']);
  failFirst('rm', ['EBUSY']);
  await moveFile(file, join(folder, 'moved.csv'));
  expect(readdirSync(folder)).toEqual(['moved.csv']);
  await removeFile(join(folder, 'moved.csv'));
  expect(readdirSync(folder)).toEqual([]);
});

test('a file that stays locked is left unchanged, and the error says that another program has it open', async () => {
  failFirst('rename', Array(100).fill('EACCES'));
  await expect(writeFileAtomically(file, 'new')).rejects.toThrow(
    /grades\.csv' cannot be written: it is open in another program/,
  );
  expect(readFileSync(file, 'utf8')).toBe('old');
  expect(readdirSync(folder)).toEqual(['grades.csv']);
});

test("writing to a folder's path reports that it is a folder, not a locked file", async () => {
  failFirst('rename', Array(100).fill('EPERM'));
  await expect(writeFileAtomically(folder, 'new')).rejects.toThrow('it is a folder');
});

test('a file is replaced on a file system that refuses chmod', async () => {
  const handle = await promises.open(file);
  await handle.close();
  vi.spyOn(Object.getPrototypeOf(handle), 'chmod').mockRejectedValue(createError('EPERM'));
  await writeFileAtomically(file, 'new');
  expect(readFileSync(file, 'utf8')).toBe('new');
});

test('a file name that Windows forbids is rejected on Windows before anything is written', async () => {
  pretendWindows();
  await expect(writeFileAtomically(join(folder, 'at 12:30.svg'), '')).rejects.toThrow('does not allow :');
  await expect(ensureWritable(join(folder, 'why?', 'a.csv'))).rejects.toThrow('does not allow ?');
  await expect(writeFileAtomically(join(folder, 'Aux.csv'), '')).rejects.toThrow(
    "reserves the name 'Aux.csv'",
  );
  await expect(ensureWritable(join(folder, 'new', 'x'.repeat(256)))).rejects.toThrow('its name is too long');
  await ensureWritable(join(folder, 'x'.repeat(255)));
  await writeFileAtomically(join(folder, 'console.csv'), '');
  expect(readdirSync(folder).sort()).toEqual(['console.csv', 'grades.csv']);
});

// Windows does not let a working directory move.
test.skipIf(process.platform === 'win32')(
  'a relative path follows a working directory that has been renamed',
  async () => {
    const original = process.cwd();
    onTestFinished(() => process.chdir(original));
    await promises.mkdir(join(folder, 'untitled'));
    process.chdir(join(folder, 'untitled'));
    // Node caches this.
    expect(process.cwd()).toContain('untitled');
    await promises.rename(join(folder, 'untitled'), join(folder, 'week1'));
    await writeFileAtomically('out/loss.csv', 'new');
    expect(readFileSync(join(folder, 'week1/out/loss.csv'), 'utf8')).toBe('new');
    expect(readdirSync(folder)).toEqual(['grades.csv', 'week1']);
  },
);
