/* Measures the loss curves of built-in protocols in `compare`, against a plain loop over the same handlers. */
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const ROOT = resolve(import.meta.dirname, '..');

function measure(
  protocol: string,
  way: 'loop' | 'compare',
  clone: string,
): { seconds: number; result: string } {
  const script = join(import.meta.dirname, 'step-cache', 'measure-once.ts');
  return JSON.parse(execFileSync(process.execPath, [script, protocol, way, clone], { encoding: 'utf8' }));
}

export function benchStepCache(): void {
  const clones = process.env.BESIDE ? [ROOT, resolve(process.env.BESIDE)] : [ROOT];
  console.log(
    `CPU seconds for 7 nodes and 9 loss rates of 1,000 trials, on one thread; Node ${process.version}\n`,
  );
  printRow('', 'plain loop', 'compare', 'ratio', ...(clones.length > 1 ? ['other clone', 'ratio'] : []));
  for (const protocol of ['phaseKing', 'oralMessages']) {
    const rounds = Array.from({ length: ROUNDS }, () => ({
      loop: measure(protocol, 'loop', ROOT),
      curves: clones.map((clone) => measure(protocol, 'compare', clone)),
    }));
    const floor = median(rounds.map(({ loop }) => loop.seconds));
    const times = clones.map((_, i) => median(rounds.map(({ curves }) => curves[i]?.seconds as number)));
    printRow(
      protocol,
      floor.toFixed(2),
      ...times.flatMap((time) => [time.toFixed(2), (time / floor).toFixed(1)]),
    );
    if (new Set(rounds.flatMap(({ curves }) => curves.map(({ result }) => result))).size > 1)
      console.log('The rows differ.');
  }
}
