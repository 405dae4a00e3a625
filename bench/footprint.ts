/* Peak memory and CPU time of a kernel, from its start until it has saved a figure or run a notebook. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from '../kernel/bench/bench-client.ts';
import {
  type ComparedKernel,
  describeIpykernel,
  describeOurKernel,
} from '../kernel/bench/compared-kernels.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const RUNS = Number(process.env.RUNS ?? 3);
const CELL_LIMIT_MS = 600_000;
const root = join(import.meta.dirname, '..');

/** The points and trials of the README's cell. NumPy draws the outcomes directly, which is less work than simulating the messages. */
const PYTHON_FIGURE = `
import matplotlib.pyplot as plt
import numpy as np

trials, losses, rng = 2000, np.arange(0, 0.61, 0.05), np.random.default_rng(1)

def reach_majority(nodes, loss):
    replies = (rng.random((trials, nodes - 1, 2)) >= loss).all(axis=2).sum(axis=1)
    return replies + 1 > nodes / 2

for nodes in (3, 5, 9):
    rates = np.array([(reach_majority(nodes, loss) & reach_majority(nodes, loss)).mean() for loss in losses])
    plt.errorbar(losses, rates, 1.96 * np.sqrt(rates * (1 - rates) / trials), marker="o", label=f"{nodes} nodes")
plt.xlabel("message loss")
plt.ylabel("success rate")
plt.legend()
plt.savefig("paxos-loss.svg")`;

interface Footprint {
  readonly peakMegabytes: number;
  readonly finalMegabytes: number;
  readonly cpuSeconds: number;
}

/** @param python the Python of an environment that has ipykernel and matplotlib */
export async function benchFootprint(python: string): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-footprint-'));
  try {
    // The notebooks read ../data, and write files into their own folder.
    await cp(join(root, 'data'), join(scratch, 'data'), { recursive: true });
    mkdirSync(join(scratch, 'notebooks'));
    const ours = describeOurKernel(scratch);
    const ipykernel = describeIpykernel(python, scratch);
    const tasks = [
      { name: "the README's figure", kernel: ours, cells: [readReadmeCell()] },
      { name: 'the same, ipykernel and matplotlib', kernel: ipykernel, cells: [PYTHON_FIGURE] },
      { name: 'notebook 04', kernel: ours, cells: readCells('04-two-generals.ipynb') },
      { name: 'notebook 09a', kernel: ours, cells: readCells('09a-three-generals.ipynb') },
    ].map((task) => ({ ...task, runs: [] as Footprint[] }));

    console.log(`footprint: medians of ${RUNS} runs; ${ours.version}; ipykernel ${ipykernel.version}`);
    // The first start of each kernel fills its caches, and is not counted.
    for (const { kernel, cells } of tasks.slice(0, 2)) await measure(kernel, cells, scratch);
    for (let run = 0; run < RUNS; run++) {
      for (const { kernel, cells, runs } of tasks) runs.push(await measure(kernel, cells, scratch));
    }
    printRow('', 'peak RSS, MB', 'final RSS, MB', 'CPU seconds');
    for (const { name, runs } of tasks) {
      const summarize = (key: keyof Footprint): number => median(runs.map((run) => run[key]));
      printRow(
        name,
        summarize('peakMegabytes'),
        summarize('finalMegabytes'),
        summarize('cpuSeconds').toFixed(1),
      );
    }
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** The README's first cell that saves a loss curve. */
function readReadmeCell(): string {
  const blocks = readFileSync(join(root, 'README.md'), 'utf8').matchAll(/^```ts\r?\n(.*?)^```/gms);
  const cell = [...blocks].map(([, code = '']) => code).find((code) => /lossCurve\(.*\.save\(/s.test(code));
  if (cell === undefined) throw new Error('README.md has no cell that saves a loss curve.');
  return cell;
}

function readCells(notebook: string): string[] {
  const { cells } = JSON.parse(readFileSync(join(root, 'notebooks', notebook), 'utf8')) as {
    cells: { cell_type: string; source: string | string[] }[];
  };
  return cells.filter((cell) => cell.cell_type === 'code').map(({ source }) => [source].flat().join(''));
}

/** Runs the cells in a new kernel. */
async function measure(
  kernel: ComparedKernel,
  cells: readonly string[],
  scratch: string,
): Promise<Footprint> {
  const client = await Client.start(kernel, join(scratch, 'notebooks'), scratch);
  try {
    for (const [index, cell] of cells.entries()) {
      const { reply } = await client.run(cell, CELL_LIMIT_MS);
      if (reply.status !== 'ok') throw new Error(`Code cell ${index + 1} failed: ${reply.evalue}`);
    }
    return readFootprint(client.pid);
  } finally {
    await client.close();
  }
}

/**
 * Reads Linux's accounts of a process, in MB of 2²⁰ bytes. They cover all its threads. Child processes, such as the one
 * that draws a PNG, count towards the CPU time only.
 */
function readFootprint(pid: number): Footprint {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const readMegabytes = (field: string): number =>
    Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) / 1024;
  // Fields 14 to 17 in proc_pid_stat(5). The second field is the command in parentheses, which may contain spaces.
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const ticks = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 15);
  const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }));
  return {
    peakMegabytes: readMegabytes('VmHWM'),
    finalMegabytes: readMegabytes('VmRSS'),
    cpuSeconds: ticks.reduce((sum, count) => sum + Number(count), 0) / ticksPerSecond,
  };
}
