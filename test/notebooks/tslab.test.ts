import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { chooseByTier } from '../support/release-tier.js';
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

test('notebooks run on unmodified tslab, with all their figures', async () => {
  const chosen = notebooks.filter(({ file }) => chooseByTier({ ci: /^0-/, release: /^0[05]?-/ }).test(file));
  const expected = chosen.map(({ file, cells }) => {
    const figures = cells.flatMap(({ outputs }) => outputs.filter(({ data }) => data?.[PLOT]));
    return `${file}: runs on tslab, with ${figures.length} figures`;
  });
  const report = await runOnTslab(...chosen.map(({ file }) => join(folder, file)));
  expect(report.trim().split(/\r?\n/)).toEqual(expected);
});

test('in a clone, unmodified tslab finds the library and its entry points, and loads it once', async () => {
  const source = `import { Figure, paxos, run } from 'quorumlab';
    import { spaceTime } from 'quorumlab/figures';
    const figure = spaceTime(run(paxos({ nodes: 3 })));
    if (!(figure instanceof Figure)) throw new Error('The library was loaded twice.');
    figure`;
  const cell = { cell_type: 'code', id: 'only', source, metadata: {}, outputs: [], execution_count: null };
  const path = join(scratch, 'clone.ipynb');
  writeFileSync(path, JSON.stringify({ cells: [cell], metadata: {}, nbformat: 4, nbformat_minor: 5 }));
  expect((await runOnTslab(path, '--as-clone')).trim()).toBe('clone.ipynb: runs on tslab, with 1 figures');
});

test('on unmodified tslab, outputs appear in order in their own cells, and an output that fails is reported', async () => {
  const sources = [
    `import { challenge, check, clearOutput, paxos, run, show, spaceTime, table } from 'quorumlab';
     spaceTime(run(paxos({ nodes: 3 })))`,
    `show(new Promise((resolve) => setTimeout(resolve, 300, 'slow')));
     console.log('printed');
     show(table([{ nodes: 3 }]));
     6 * 7`,
    'check.allRecorded(() => 0);\ncheck.allRecorded((n: number, loss: number) => (1 - loss) ** (n * n - n))',
    "challenge('lone attack')",
    "show('temporary'); clearOutput();",
    "show(Promise.reject(new Error('no luck')))",
    'show(paxos);\nshow(paxos());\nrun(paxos({ nodes: 3 }))',
    "for (let i = 0; i < 11; i++) show(run(paxos({ nodes: 1 })));\n({ ...paxos(), note: 'mine' })",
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
  expect(read(6)).toEqual(
    [/^The protocol paxos/, /^A system/, /^A run of paxos.*\nNext/s, /^Space-time diagram/].map((text) =>
      expect.stringMatching(text),
    ),
  );
  expect(executed[7]?.outputs.filter(({ data }) => data?.[PLOT])).toHaveLength(10);
  expect(read(7)?.slice(-2)).toEqual([
    expect.stringContaining('only 10 diagrams'),
    expect.stringContaining('mine'),
  ]);
});

/** Interrupts a loop on tslab, which runs on the given Node, and prints the status of the next cell. */
const INTERRUPT = `
import runpy, sys, time
from pathlib import Path
from jupyter_client import KernelManager
script, folder, node = sys.argv[1], Path(sys.argv[2]), sys.argv[3]
runpy.run_path(script)["install"](folder, False)
manager = KernelManager(kernel_name="tslab")
manager.kernel_spec.argv[0] = node
manager.start_kernel(cwd=folder)
try:
    client = manager.client()
    client.start_channels()
    client.wait_for_ready()
    client.execute("(globalThis as any).process.getBuiltinModule('fs').writeFileSync('looping', ''); while (true) {}")
    while manager.is_alive() and not (folder / "looping").exists():
        time.sleep(0.1)
    manager.interrupt_kernel()
    status = "aborted"
    while manager.is_alive() and status.startswith("abort"):
        time.sleep(0.5)
        status = manager.is_alive() and client.execute("1", reply=True)["content"]["status"] or "dead"
    print(status)
finally:
    manager.shutdown_kernel(now=True)`;

test.skipIf(process.platform === 'win32')(
  'unmodified tslab survives an interrupt on an installed Node, as the manual advises',
  async () => {
    const script = join(root, 'scripts', 'run-on-tslab.py');
    const args = ['-c', INTERRUPT, script, join(scratch, 'interrupt'), process.execPath];
    expect((await promisify(execFile)(python, args)).stdout.trim()).toBe('ok');
  },
);
