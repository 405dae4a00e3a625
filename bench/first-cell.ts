/* The wait for a notebook's first cell, without and with the kernel's rehearsal. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, ended } from '../kernel/bench/bench-client.ts';
import { describeOurKernel } from '../kernel/bench/compared-kernels.ts';
import { cellContent } from '../kernel/test/support/signed-messages.ts';
import {
  CELL_LIMIT_MS,
  readCells,
  readFootprint,
  readReadmeCell,
  withScratchWorkbook,
} from './kernel-tasks.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const RUNS = Number(process.env.RUNS ?? 3);
const ONLY = new RegExp(process.env.ONLY ?? '');

/** Longer than the kernel waits before it prepares for the first cell. */
const QUIET_MS = 1500;
/** The CPU time after the start at which the library has loaded, and the rehearsal is under way. */
const MIDWAY_CPU_SECONDS = 1;
const POLL_MS = 50;

interface Task {
  readonly name: string;
  readonly code: string;
  /** Waits from the kernel's first idle status until the cell is sent. */
  readonly pause: (pid: number) => Promise<void>;
}

interface Wait {
  readonly seconds: number;
  /** Of all the kernel's threads, while the cell runs. */
  readonly cpuSeconds: number;
  /** The kernel's RSS when the cell is sent. */
  readonly megabytes: number;
}

export async function benchFirstCell(): Promise<void> {
  const readFirstCell = (notebook: string): string => readCells(`${notebook}.ipynb`)[0] as string;
  const generals = readFirstCell('04-two-generals');
  const tasks: Task[] = [
    { name: 'notebook 04', code: generals, pause: waitUntilIdle },
    { name: 'notebook 02', code: readFirstCell('02-consensus-problem'), pause: waitUntilIdle },
    { name: 'notebook 05', code: readFirstCell('05-paxos-idea'), pause: waitUntilIdle },
    { name: 'notebook 00', code: readFirstCell('00-start-here'), pause: waitUntilIdle },
    { name: "the README's figure", code: readReadmeCell(), pause: waitUntilIdle },
    { name: 'notebook 04, sent at once', code: generals, pause: async () => {} },
    { name: 'notebook 04, sent midway', code: generals, pause: waitUntilMidway },
    { name: '1 + 1, sent at once', code: '1 + 1', pause: async () => {} },
    { name: '1 + 1, sent midway', code: '1 + 1', pause: waitUntilMidway },
  ];
  await withScratchWorkbook(async (scratch) => {
    console.log(`first-cell: medians of ${RUNS} pairs, without / with the rehearsal`);
    // The first start fills the caches, and is not counted.
    await measure(tasks[0] as Task, true, scratch);
    printRow('', 'elapsed s', 'CPU s', 'RSS before');
    for (const task of tasks.filter(({ name }) => ONLY.test(name))) {
      const [plain, rehearsed]: [Wait[], Wait[]] = [[], []];
      for (let run = 0; run < RUNS; run++) {
        plain.push(await measure(task, false, scratch));
        rehearsed.push(await measure(task, true, scratch));
      }
      const formatPair = (key: keyof Wait, digits: number): string =>
        [plain, rehearsed].map((waits) => median(waits.map((wait) => wait[key])).toFixed(digits)).join(' / ');
      printRow(task.name, formatPair('seconds', 2), formatPair('cpuSeconds', 2), formatPair('megabytes', 0));
    }
  });
}

/**
 * Stands for reading. It waits for the kernel's work and not for a fixed time, so that a busy machine gives the same case.
 *
 * @param limit the CPU seconds after which to stop waiting
 */
async function waitUntilIdle(pid: number, limit = Number.POSITIVE_INFINITY): Promise<void> {
  const first = readFootprint(pid).cpuSeconds;
  let last = { cpuSeconds: first, at: performance.now() };
  while (performance.now() - last.at < QUIET_MS && last.cpuSeconds - first < limit) {
    await sleep(POLL_MS);
    const { cpuSeconds } = readFootprint(pid);
    if (cpuSeconds > last.cpuSeconds) last = { cpuSeconds, at: performance.now() };
  }
}

const waitUntilMidway = (pid: number): Promise<void> => waitUntilIdle(pid, MIDWAY_CPU_SECONDS);

/** Runs the cell in a new kernel, as the workbook's JupyterLab does. */
async function measure({ name, code, pause }: Task, rehearses: boolean, scratch: string): Promise<Wait> {
  const kernel = describeOurKernel(scratch);
  const env = { ...kernel.env, JPY_SESSION_NAME: 'bench.ipynb', QUORUMLAB_REHEARSE: rehearses ? '1' : '0' };
  const client = await Client.start({ ...kernel, env }, join(scratch, 'notebooks'), scratch);
  try {
    await pause(client.pid);
    const before = readFootprint(client.pid);
    const metadata = { cells: [{ id: 'first', source: code }] };
    const cell = client.send(
      'execute_request',
      { ...cellContent(code), allow_stdin: true },
      'shell',
      metadata,
    );
    await client.until(() => ended(cell), CELL_LIMIT_MS);
    if (cell.reply.status !== 'ok') throw new Error(`The cell of ${name} failed: ${cell.reply.evalue}`);
    return {
      seconds: ((cell.idleAt as number) - cell.sentAt) / 1000,
      cpuSeconds: readFootprint(client.pid).cpuSeconds - before.cpuSeconds,
      megabytes: before.finalMegabytes,
    };
  } finally {
    await client.close();
  }
}
