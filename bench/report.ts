/* Time and peak memory of `quorumlab report` on notebook 04, from process start to exit. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const RUNS = 5;
const root = join(import.meta.dirname, '..');

/** Runs the command line and prints the process's peak resident memory in KiB. */
const PROGRAM = `
const { quorumlab } = await import('./dist/cli/program.js');
process.exitCode = await quorumlab(['report', 'notebooks/04-two-generals.ipynb', '--out', process.argv[1]]);
console.log(process.resourceUsage().maxRSS);`;

export function benchReport(): void {
  const folder = mkdtempSync(join(tmpdir(), 'quorumlab-report-'));
  try {
    console.log(`Notebook 04 from stored outputs, ${RUNS} runs, Node ${process.versions.node}`);
    console.table(
      ['pdf', 'docx', 'html'].map((format) => {
        const out = join(folder, `report.${format}`);
        const runs = Array.from({ length: RUNS }, () => measure(out)).sort((a, b) => a.seconds - b.seconds);
        return {
          format,
          'median seconds': Number(runs[Math.floor(RUNS / 2)]!.seconds.toFixed(2)),
          'peak MB': Math.round(Math.max(...runs.map(({ bytes }) => bytes)) / 1e6),
          'file kB': Math.round(statSync(out).size / 1e3),
        };
      }),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function measure(out: string): { seconds: number; bytes: number } {
  const start = performance.now();
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', PROGRAM, out], {
    cwd: root,
    encoding: 'utf8',
  });
  return {
    seconds: (performance.now() - start) / 1000,
    bytes: 1024 * Number(printed.trim().split('\n').at(-1)),
  };
}
