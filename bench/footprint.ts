/* Peak memory and CPU time of a kernel, from its start until it has saved a figure or run a notebook. */
import { join } from 'node:path';
import { Client } from '../kernel/bench/bench-client.ts';
import {
  type ComparedKernel,
  describeIpykernel,
  describeOurKernel,
} from '../kernel/bench/compared-kernels.ts';
import {
  CELL_LIMIT_MS,
  type Footprint,
  readCells,
  readFootprint,
  readReadmeCell,
  withScratchWorkbook,
} from './kernel-tasks.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const RUNS = Number(process.env.RUNS ?? 3);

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

/** @param python the Python of an environment that has ipykernel and matplotlib */
export async function benchFootprint(python: string): Promise<void> {
  await withScratchWorkbook(async (scratch) => {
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
  });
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
