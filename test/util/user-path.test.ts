import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lossCurve, paxosRound, recorded, saveSweep, sweep, table } from 'quorumlab';
import { gradeCourse, sampleInParallel } from 'quorumlab/parallel';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { expandPath } from '../../src/util/files/user-path.js';
import { called } from '../cli/run-cli.js';
import { pretendWindows } from '../support/pretend-windows.js';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'home-'));
  vi.stubEnv('HOME', home);
  vi.stubEnv('USERPROFILE', home);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, { recursive: true });
  expect(existsSync('~')).toBe(false);
});

const rates = sweep(paxosRound, { loss: [0, 0.5] }, { trials: 10 });
const savers = {
  figure: (path: string) => lossCurve(rates).save(path),
  table: (path: string) => table([{ nodes: 3 }]).save(path),
  sweep: (path: string) => saveSweep(rates, path),
};

test.each(Object.entries(savers))('a %s is saved under ~ in the home folder', async (_, save) => {
  for (const path of ['~/out/a.csv', '~\\out\\a.csv'])
    expect(await save(path)).toBe(join(home, 'out', 'a.csv'));
  expect(readdirSync(join(home, 'out'))).toContain('a.csv');
});

test('on Windows, a path under ~ gets backslashes throughout', () => {
  pretendWindows();
  for (const path of ['~/out/a.csv', '~\\out/a.csv']) expect(expandPath(path)).toBe(`${home}\\out\\a.csv`);
});

test('an error gives a long path in full', async () => {
  const path = join(home, 'a long name '.repeat(8), 'rates');
  expect(() => recorded(path)).toThrow(`There is no recorded sweep '${path}'.`);
  for (const save of Object.values(savers))
    await expect(save(`${path}.txt`)).rejects.toThrow(`'${path}.txt'`);
});

test('sweeps, protocols, checkpoints and courses are read from the home folder', async () => {
  await saveSweep(rates, join(home, 'rates.csv'));
  expect(recorded('~/rates.csv').points).toHaveLength(2);
  writeFileSync(join(home, 'empty.mjs'), '');
  await expect(sampleInParallel('~/empty.mjs')).rejects.toThrow('has no default export');
  await expect(gradeCourse('~/missing')).rejects.toThrow(join(home, 'missing'));
  writeFileSync(join(home, 'job'), 'something else\n');
  await expect(sampleInParallel('paxos-round', {}, { trials: 10, checkpoint: '~/job' })).rejects.toThrow(
    `'${join(home, 'job')}' is not a checkpoint`,
  );
});

test('the command line expands ~ where the shell has not', async () => {
  const sweeping = ['sweep', 'paxos-round', '--loss', '0,0.5', '--trials', '10', '--out=~/rates.csv'];
  expect((await called(sweeping, home)).code).toBe(0);
  expect((await called(['export', '~/rates.csv', '--to', '~/plots', '--formats', 'json'], home)).code).toBe(
    0,
  );
  expect(readdirSync(home).sort()).toEqual(['plots', 'rates.csv', 'rates.csv-metadata.json']);
});

test.each([
  ['C:Usersme\newloss.csv', 'lost its backslashes'],
  ['d:reportloss.csv', 'lost its backslashes'],
  ['out\table.csv', 'lost its backslashes'],
  ['$HOME/loss.csv', 'Write ~/ for your home folder'],
  ['%USERPROFILE%\\loss.csv', 'Write ~/ for your home folder'],
  ['~alice/loss.csv', 'starts with ~alice'],
  ...(process.platform === 'win32' ? [] : [['C:/Users/me/loss.csv', 'does not run on Windows']]),
])('the path %j is refused', async (path, reason) => {
  for (const save of Object.values(savers)) await expect(save(path)).rejects.toThrow(reason);
  expect(() => recorded(path)).toThrow(reason);
});

test('a ~ elsewhere in a path is an ordinary character', async () => {
  await savers.table(join(home, '~', 'a~b.csv'));
  expect(readdirSync(join(home, '~'))).toEqual(['a~b.csv']);
});
