/* The time that planning and stamps add to a cell: for a new cell below a whole notebook in the kernel, and for each of the workbook's cells. */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PageCell, StampedCell } from '../dist/jupyter/kernel-contract.js';
import { createPlanner, listStamps } from '../dist/prerequisites/planner.js';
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
  const { alone, planned, judged } = await timeRequests();
  printRow('milliseconds', 'median', '90% below');
  printTimes('a new cell, without the cells above', alone);
  printTimes('the same, below the longest notebook', planned);
  printTimes('judging its outputs afterwards', judged);
  printTimes('planning each workbook cell, in order', timePlans());
  printTimes('judging a notebook after an edit at its top', timeEdits());
}

function printTimes(name: string, times: readonly number[]): void {
  const high = times.toSorted((a, b) => a - b)[Math.floor(0.9 * times.length)] as number;
  printRow(name, median(times).toFixed(1), high.toFixed(1));
}

async function timeRequests(): Promise<Record<'alone' | 'planned' | 'judged', number[]>> {
  const [longest = []] = pages.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length);
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-bench-'));
  const kernel = await Client.start(describeOurKernel(scratch), scratch, scratch);
  const times = { alone: [] as number[], planned: [] as number[], judged: [] as number[] };
  try {
    for (let turn = 0; turn < 2 * ROUNDS; turn++) {
      const source = `const mySquares = [1, 2, ${turn}].map((one) => one * one);\nmySquares.length`;
      const cells = turn % 2 === 0 ? [...longest, { id: 'mine', source }] : undefined;
      const request = kernel.send('execute_request', cellContent(source), 'shell', { cells });
      await kernel.until(() => ended(request), LIMIT_MS);
      times[cells ? 'planned' : 'alone'].push(performance.now() - request.sentAt);
      if (!cells) continue;
      const question = kernel.send('outdated_request', { cells: addStamps(cells) });
      await kernel.until(() => ended(question), LIMIT_MS);
      times.judged.push(performance.now() - question.sentAt);
    }
    return times;
  } finally {
    await kernel.close();
    await rm(scratch, { recursive: true, force: true });
  }
}

/** As in a new copy, where the outputs have the stamps of their lines. */
function addStamps(page: readonly PageCell[]): StampedCell[] {
  const stamps = listStamps(page);
  return page.map((cell, index) => ({ ...cell, stamps: stamps.slice(index, index + 1) }));
}

function timeEdits(): number[] {
  return pages.map(addStamps).map((page) => {
    const planner = createPlanner();
    planner.findOutdated?.(page);
    const edited = page.map((cell, index) => (index > 0 ? cell : { ...cell, source: `${cell.source}\n0;` }));
    const start = performance.now();
    planner.findOutdated?.(edited);
    return performance.now() - start;
  });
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
