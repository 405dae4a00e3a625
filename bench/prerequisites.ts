/* The time that planning adds to a cell: for a new cell below a whole notebook in the kernel, and for each of the workbook's cells. */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPlanner } from '../dist/prerequisites/planner.js';
import { Client, ended } from '../kernel/bench/bench-client.ts';
import { describeOurKernel } from '../kernel/bench/compared-kernels.ts';
import { cellContent } from '../kernel/test/support/signed-messages.ts';
import { notebooks } from '../test/notebooks/load-notebooks.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const ROUNDS = 100;
const LIMIT_MS = 60_000;

const pages = notebooks.map(({ cells }) =>
  cells.filter(({ cell_type }) => cell_type === 'code').map(({ id, source }) => ({ id, source })),
);

export async function benchPrerequisites(): Promise<void> {
  const { alone, planned } = await timeRequests();
  printRow('milliseconds', 'median', '90% below');
  printTimes('a new cell, without the cells above', alone);
  printTimes('the same, below the longest notebook', planned);
  printTimes('planning each workbook cell, in order', timePlans());
}

function printTimes(name: string, times: readonly number[]): void {
  const high = times.toSorted((a, b) => a - b)[Math.floor(0.9 * times.length)] as number;
  printRow(name, median(times).toFixed(1), high.toFixed(1));
}

async function timeRequests(): Promise<{ alone: number[]; planned: number[] }> {
  const [longest = []] = pages.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length);
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-bench-'));
  const kernel = await Client.start(describeOurKernel(scratch), scratch, scratch);
  const times = { alone: [] as number[], planned: [] as number[] };
  try {
    for (let turn = 0; turn < 2 * ROUNDS; turn++) {
      const source = `const mySquares = [1, 2, ${turn}].map((one) => one * one);\nmySquares.length`;
      const cells = turn % 2 === 0 ? [...longest, { id: 'mine', source }] : undefined;
      const request = kernel.send('execute_request', cellContent(source), 'shell', { cells });
      await kernel.until(() => ended(request), LIMIT_MS);
      times[cells ? 'planned' : 'alone'].push(performance.now() - request.sentAt);
    }
    return times;
  } finally {
    await kernel.close();
    await rm(scratch, { recursive: true, force: true });
  }
}

function timePlans(): number[] {
  return pages.flatMap((page) => {
    const planner = createPlanner();
    return page.map((_, index) => {
      const start = performance.now();
      planner.plan(page.slice(0, index + 1))?.record();
      return performance.now() - start;
    });
  });
}
