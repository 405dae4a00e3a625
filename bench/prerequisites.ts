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

const repeat = (count: number, write: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => write(i)).join('\n');

const PASTED = {
  'a log of 2 MB': `const data = \`${repeat(44_000, (i) => `t=${i} node${i % 5} sends PREPARE m${i} to node${(i + 1) % 5} ok`)}\`;`,
  '2,000 push lines': `const data: object[] = [];\n${repeat(2000, (i) => `data.push({ run: ${i} });`)}`,
};

const pages = notebooks.map(({ cells }) =>
  cells.filter(({ cell_type }) => cell_type === 'code').map(({ id, source }) => ({ id, source })),
);

export async function benchPrerequisites(): Promise<void> {
  const { alone, planned, judged } = await withKernel(timeRequests);
  printRow('milliseconds', 'median', '90% below');
  printTimes('a new cell, without the cells above', alone);
  printTimes('the same, below the longest notebook', planned);
  printTimes('judging its outputs afterwards', judged);
  printTimes('planning each workbook cell, in order', timePlans());
  printTimes('judging a notebook after an edit at its top', timeEdits());
  printRow('seconds in a new kernel', 'unplanned', 'planned');
  for (const [name, source] of Object.entries(PASTED))
    printRow(name, (await timePasted(source, false)).toFixed(1), (await timePasted(source, true)).toFixed(1));
}

/** Runs a cell of pasted data, and a short cell below it. */
async function timePasted(data: string, isPlanned: boolean): Promise<number> {
  const page = [data, 'data.length'].map((source, id) => ({ id: `${id}`, source }));
  return await withKernel(async (kernel) => {
    await kernel.run('0', LIMIT_MS);
    const start = performance.now();
    for (const [index, { source }] of page.entries()) {
      const cells = isPlanned ? page.slice(0, index + 1) : undefined;
      const request = kernel.send('execute_request', cellContent(source), 'shell', { cells });
      await kernel.until(() => ended(request), LIMIT_MS);
    }
    return (performance.now() - start) / 1000;
  });
}

async function withKernel<Result>(use: (kernel: Client) => Promise<Result>): Promise<Result> {
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-bench-'));
  const kernel = await Client.start(describeOurKernel(scratch), scratch, scratch);
  try {
    return await use(kernel);
  } finally {
    await kernel.close();
    await rm(scratch, { recursive: true, force: true });
  }
}

function printTimes(name: string, times: readonly number[]): void {
  const high = times.toSorted((a, b) => a - b)[Math.floor(0.9 * times.length)] as number;
  printRow(name, median(times).toFixed(1), high.toFixed(1));
}

async function timeRequests(kernel: Client): Promise<Record<'alone' | 'planned' | 'judged', number[]>> {
  const [longest = []] = pages.toSorted((a, b) => JSON.stringify(b).length - JSON.stringify(a).length);
  const times = { alone: [] as number[], planned: [] as number[], judged: [] as number[] };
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
