/*
 * Benchmarks protocols that are written as a student would: loss curves against a hand-written event loop, and attacks. If
 * BASELINE names another checkout that has been built, its library runs too, and must give the same results.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { median } from './median.ts';
import { ATTACKS } from './own/attacks.ts';
import { SIZES } from './own/king-in-rounds.ts';
import { OWN_PROTOCOLS } from './own/protocols.ts';
import { printRow } from './print-row.ts';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const ONLY = new RegExp(process.env.ONLY ?? '');
const { BASELINE } = process.env;

interface Measured {
  readonly result: unknown;
  readonly cpu: number;
  readonly elapsed: number;
}

export function benchOwnCurves(): void {
  console.log(
    `A loss curve of a user's machine: CPU seconds, medians of ${ROUNDS} interleaved runs; Node ${process.version}\n`,
  );
  printRow('', 'plain loop', 'sweep', 'ratio', ...(BASELINE ? ['baseline', 'ratio'] : []));
  for (const name of Object.keys(OWN_PROTOCOLS).filter((one) => ONLY.test(one))) {
    const [plain, ...ours] = measureInTurn(name, [['plain'], ...listVariants('sweep')]) as [
      Measured,
      ...Measured[],
    ];
    checkSameResults(name, ours);
    printRow(
      name,
      ...[plain.cpu, ...ours.flatMap(({ cpu }) => [cpu, cpu / plain.cpu])].map((cell) => cell.toFixed(1)),
    );
  }
}

export function benchOwnRounds(): void {
  console.log(
    `A loss curve of a phase king in rounds, on one thread: CPU seconds, medians of ${ROUNDS} interleaved runs; Node ${process.version}\n`,
  );
  printRow('', 'plain loop', 'compare', 'ratio', ...(BASELINE ? ['baseline', 'ratio'] : []));
  for (const name of Object.keys(SIZES).filter((one) => ONLY.test(one))) {
    const [plain, ...ours] = measureInTurn(name, [['plain-rounds'], ...listVariants('rounds')]) as [
      Measured,
      ...Measured[],
    ];
    checkSameResults(name, ours);
    printRow(name, plain.cpu.toFixed(3), ...ours.flatMap(({ cpu }) => [cpu.toFixed(1), cpu / plain.cpu]));
  }
}

export function benchOwnAttacks(): void {
  console.log(
    `Attacks, with the cores that they find: seconds, medians of ${ROUNDS} interleaved runs; Node ${process.version}\n`,
  );
  printRow('', 'elapsed', 'CPU', ...(BASELINE ? ['baseline', 'CPU'] : []));
  for (const name of Object.keys(ATTACKS).filter((one) => ONLY.test(one))) {
    const measured = measureInTurn(name, listVariants('attack'));
    checkSameResults(name, measured);
    printRow(name, ...measured.flatMap(({ elapsed, cpu }) => [elapsed, cpu]).map((cell) => cell.toFixed(1)));
  }
}

const listVariants = (engine: string): string[][] => [[engine], ...(BASELINE ? [[engine, BASELINE]] : [])];

/** Runs each variant in a fresh process, and returns its median times. */
function measureInTurn(name: string, variants: readonly string[][]): Measured[] {
  const file = fileURLToPath(new URL('./own/measure-once.ts', import.meta.url));
  const rounds = Array.from({ length: ROUNDS }, () =>
    variants.map(
      (variant): Measured =>
        JSON.parse(execFileSync(process.execPath, [file, name, ...variant], { encoding: 'utf8' })),
    ),
  );
  return variants.map((_, i) => {
    const runs = rounds.map((round) => round[i] as Measured);
    return {
      result: runs[0]?.result,
      cpu: median(runs.map(({ cpu }) => cpu)),
      elapsed: median(runs.map(({ elapsed }) => elapsed)),
    };
  });
}

function checkSameResults(name: string, measured: readonly Measured[]): void {
  const results = new Set(measured.map(({ result }) => JSON.stringify(result)));
  if (results.size > 1) console.log(`${name}: the baseline's result differs: ${[...results].join(' and ')}.`);
}
