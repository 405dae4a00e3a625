/* The workbook's cells, and Linux's statistics of the kernel that runs them. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const CELL_LIMIT_MS = 600_000;
const root = join(import.meta.dirname, '..');

/** Calls `work` with a temporary folder that has `data` and an empty `notebooks`: the notebooks read ../data, and write files. */
export async function withScratchWorkbook(work: (scratch: string) => Promise<void>): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'quorumlab-bench-'));
  try {
    await cp(join(root, 'data'), join(scratch, 'data'), { recursive: true });
    mkdirSync(join(scratch, 'notebooks'));
    await work(scratch);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** The README's first cell that saves a loss curve. */
export function readReadmeCell(): string {
  const blocks = readFileSync(join(root, 'README.md'), 'utf8').matchAll(/^```ts\r?\n(.*?)^```/gms);
  const cell = [...blocks].map(([, code = '']) => code).find((code) => /lossCurve\(.*\.save\(/s.test(code));
  if (cell === undefined) throw new Error('README.md has no cell that saves a loss curve.');
  return cell;
}

export function readCells(notebook: string): string[] {
  const { cells } = JSON.parse(readFileSync(join(root, 'notebooks', notebook), 'utf8')) as {
    cells: { cell_type: string; source: string | string[] }[];
  };
  return cells.filter((cell) => cell.cell_type === 'code').map(({ source }) => [source].flat().join(''));
}

export interface Footprint {
  readonly peakMegabytes: number;
  readonly finalMegabytes: number;
  readonly cpuSeconds: number;
}

let ticksPerSecond: number | undefined;

/**
 * Reads Linux's statistics of a process, in MB of 2²⁰ bytes. They cover all its threads. Child processes, such as the one
 * that draws a PNG, count towards the CPU time only.
 */
export function readFootprint(pid: number): Footprint {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8');
  const readMegabytes = (field: string): number =>
    Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)?.[1]) / 1024;
  // Fields 14 to 17 in proc_pid_stat(5). The second field is the command in parentheses, which may contain spaces.
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const ticks = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(11, 15);
  ticksPerSecond ??= Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }));
  return {
    peakMegabytes: readMegabytes('VmHWM'),
    finalMegabytes: readMegabytes('VmRSS'),
    cpuSeconds: ticks.reduce((sum, count) => sum + Number(count), 0) / ticksPerSecond,
  };
}
