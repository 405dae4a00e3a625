import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { folder, notebooks, type Output, python, root } from './load-notebooks.js';

const PLOT = 'application/vnd.plotly.v1+json';
const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-tslab-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

async function runOnTslab(...args: string[]): Promise<string> {
  const script = join(root, 'scripts', 'run-on-tslab.py');
  const { stdout, stderr } = await promisify(execFile)(python, [script, ...args]).catch(
    (error: { stdout: string; stderr: string }) => error,
  );
  return stdout || stderr;
}

test('two notebooks run on unmodified tslab, with all their figures', async () => {
  const chosen = notebooks.filter(({ file }) => /^0[05]-/.test(file));
  const expected = chosen.map(({ file, cells }) => {
    const figures = cells.flatMap(({ outputs }) => outputs.filter(({ data }) => data?.[PLOT]));
    return `${file}: runs on tslab, with ${figures.length} figures`;
  });
  const report = await runOnTslab(...chosen.map(({ file }) => join(folder, file)));
  expect(report.trim().split(/\r?\n/)).toEqual(expected);
});

test('on unmodified tslab, outputs appear in order in their own cells, and an output that fails is reported', async () => {
  const sources = [
    `import { challenge, check, clearOutput, paxos, run, show, spaceTime, table } from 'quorumlab';
     spaceTime(run(paxos({ nodes: 3 })))`,
    `show(new Promise((resolve) => setTimeout(resolve, 300, 'slow')));
     console.log('printed');
     show(table([{ nodes: 3 }]));
     6 * 7`,
    'check.mayStop(() => 0);\ncheck.mayStop((nodes: number) => Math.ceil(nodes / 2) - 1)',
    "challenge('lone attack')",
    "show('temporary'); clearOutput();",
    "show(Promise.reject(new Error('no luck')))",
  ];
  const cells = sources.map((source, i) => ({
    cell_type: 'code',
    id: `cell-${i}`,
    source,
    metadata: {},
    outputs: [],
    execution_count: null,
  }));
  const path = join(scratch, 'outputs.ipynb');
  writeFileSync(path, JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }));
  const report = await runOnTslab(path, '--without-export', '--out', scratch);
  expect(report).toMatch(/^outputs.ipynb: fails on tslab\s+cell cell-5 fails: .*no luck\s*$/);

  const executed: { outputs: Output[] }[] = JSON.parse(readFileSync(path, 'utf8')).cells;
  const read = (cell: number, type = 'text/plain') =>
    executed[cell]?.outputs.map(({ data, text }) => [data?.[type] ?? text].flat().join('').trim());
  expect(executed[0]?.outputs[0]?.data).toHaveProperty([PLOT]);
  expect(read(0)).toEqual([
    expect.stringMatching(/^Space-time diagram.*install the package quorumlab-export/s),
  ]);
  expect(read(1)).toEqual(['slow', 'printed', expect.stringContaining('nodes'), '42']);
  expect(read(2, 'text/html')).toEqual([expect.stringContaining('✗'), expect.stringContaining('✓ right')]);
  expect(read(3, 'text/html')).toEqual([expect.stringContaining('data-ql-saved')]);
  expect(read(4)).toEqual(['']);
});
