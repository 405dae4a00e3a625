// @module-tag long
import { execFileSync } from 'node:child_process';
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recorded, wilson } from '../../src/index.js';
import { folderWith } from '../support/temp-folder.js';

test('a twentieth of the largest sweep loads in a twentieth of 3 GB', () => {
  const { rate, low, high } = wilson(123, 1000);
  const results = `success,123,1000,${rate},${low.toPrecision(12)},${high.toPrecision(12)},0.124406147419`;
  const rows = Array.from(
    { length: 65_000 },
    (_, i) => `${Math.floor(i / 1000)},${(i % 1000) / 1000},${results}`,
  );
  const folder = folderWith({
    'a.csv': ['nodes,loss,outcome,count,trials,rate,low,high,exact', ...rows].join('\n'),
  });
  const script =
    "import { recorded } from 'quorumlab'; console.log(recorded(process.argv[1]).points.length);";
  const flags = ['--max-old-space-size=150', '--input-type=module'];
  const printed = execFileSync(process.execPath, [...flags, '-e', script, join(folder, 'a.csv')]);
  expect(String(printed)).toContain('65000');
});

test('a sweep file above the limit is refused', () => {
  const path = join(folderWith({ 'a.csv': '' }), 'a.csv');
  truncateSync(path, 100e6 + 1);
  expect(() => recorded(path)).toThrow('larger than the limit of 100 MB');
});
