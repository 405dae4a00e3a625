/* Measures what a second thread gains for loss curves with traitors. It needs two idle cores. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { printRow } from './print-row.ts';

function measure(cores: number): { elapsed: number; cpu: number; rows: string } {
  const script = join(import.meta.dirname, 'workers', 'measure-comparison.ts');
  const env = { ...process.env, CPU_LIMIT: String(cores) };
  return JSON.parse(execFileSync(process.execPath, [script], { encoding: 'utf8', env }));
}

export function benchTwoCores(): void {
  console.log(
    `Oral messages and the phase king, 7 nodes, 0 to 2 traitors, 7 loss rates; Node ${process.version}\n`,
  );
  const [one, two] = [measure(1), measure(2)];
  printRow('', 'elapsed s', 'CPU s');
  printRow('one thread', one.elapsed.toFixed(1), one.cpu.toFixed(1));
  printRow('two threads', two.elapsed.toFixed(1), two.cpu.toFixed(1));
  console.log(
    `Speedup: ${(one.elapsed / two.elapsed).toFixed(2)}. The rows ${one.rows === two.rows ? 'are identical' : 'differ'}.`,
  );
}
