import { chmodSync, promises, readdirSync, readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { lossCurve, paxosRound, recorded, saveSweep, sweep, table } from '../../src/index.js';
import { folderWith } from '../support/temp-folder.js';

const createSweep = (seed: number) => sweep(paxosRound, { loss: [0.1, 0.2] }, { trials: 20, seed });
const saveFirst = () => saveSweep(createSweep(7), join(folderWith({}), 'a.csv'));
const readFolder = (path: string): string[] =>
  readdirSync(dirname(path)).map((name) => name + readFileSync(join(dirname(path), name), 'utf8'));

test('a sweep that is saved over another has its own seed', async () => {
  expect(recorded(await saveSweep(createSweep(2), await saveFirst())).seed).toBe(2);
});

test.each([
  ['figure', () => lossCurve(createSweep(2))],
  ['table', () => table([{ loss: 0.1, outcome: 'success', count: 1, trials: 2 }])],
])('a %s that is saved over a sweep removes its metadata', async (_, create) => {
  const path = await create().save(await saveFirst());
  expect(readdirSync(dirname(path))).toEqual(['a.csv']);
});

test.each(['', '-metadata.json'])('both files are kept if a.csv%s is write-protected', async (suffix) => {
  const path = await saveFirst();
  const before = readFolder(path);
  chmodSync(path + suffix, 0o444);
  await expect(saveSweep(createSweep(2), path)).rejects.toThrow('write-protected');
  expect(readFolder(path)).toEqual(before);
});

test('both files are kept if the new table cannot be written', async () => {
  const path = await saveFirst();
  const before = readFolder(path);
  vi.spyOn(promises, 'open').mockRejectedValueOnce(Object.assign(new Error(), { code: 'ENOSPC' }));
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  await expect(saveSweep(createSweep(2), path)).rejects.toThrow('the disk is full');
  expect(readFolder(path)).toEqual(before);
});
