// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import { expect, test } from 'vitest';
import { recorded } from '../../../src/sweep-files/load-sweep.node.js';
import { folderWith } from '../../support/temp-folder.js';
import { called } from '../run-cli.js';

const PROTOCOL = `import { role, system } from 'quorumlab';
export default ({ rate = 3, count = 4, limit = Infinity } = {}) =>
  system({ nodes: 1, role: role({ start: () => ({}) }), outcomes: { done: () => true }, measures: { rate: () => rate * count } });`;
const SWEEP = ['sweep', './own.ts', '--rate', '2,3', '--trials', '5', '--workers', '1'];

test('sweep prints separate columns for parameters and measures whose names collide with result columns', async () => {
  const { stdout } = await called(SWEEP, folderWith({ 'own.ts': PROTOCOL }));
  expect([...csvParse(stdout)]).toMatchObject([
    { 'rate (parameter)': '2', 'count (parameter)': '4', rate: '1', count: '5', 'rate mean': '8' },
    { 'rate (parameter)': '3', 'count (parameter)': '4', rate: '1', count: '5', 'rate mean': '12' },
  ]);
});

test.each(['csv', 'json', 'parquet'])(
  'export plots each outcome and measure of a .%s file',
  async (format) => {
    const cwd = folderWith({ 'own.ts': PROTOCOL });
    await called([...SWEEP, '--out', `own.${format}`], cwd);
    expect(await called(['export', `own.${format}`, '--formats', 'json'], cwd)).toMatchObject({
      code: 0,
      stderr: '',
    });
    const readTraces = (name: string) =>
      JSON.parse(readFileSync(join(cwd, 'out', `own-${name}-by-rate.json`), 'utf8')).data;
    expect(readTraces('done')).toContainEqual(expect.objectContaining({ x: [2, 3], y: [100, 100] }));
    expect(readTraces('rate')).toContainEqual(expect.objectContaining({ x: [2, 3], y: [8, 12] }));
  },
);

test('sweep saves its results for a protocol that has measures but no outcomes', async () => {
  const out = join(folderWith({}), 'gossip.csv');
  await called(['sweep', 'examples/gossip.ts', '--loss', '0,1', '--trials', '5', '--out', out]);
  // With every message lost, only the first of 50 nodes knows the rumour.
  expect(recorded(out).points[1]?.sample.measured.reached).toMatchObject({ mean: 1 / 50, trials: 5 });
});
