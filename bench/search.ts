/*
 * Measures how far the attacks and crashes of `compare` are from the best known ones, and how long it searches. If BASELINE names another
 * checkout that has been built, its library runs too. With RECORD=1, a stronger attack replaces the best known one.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runPlainRounds } from './own/king-in-rounds.ts';
import { printRow } from './print-row.ts';
import { CALLS, type Call, LOSSES } from './search/calls.ts';
import type { Measurement } from './search/measure-once.ts';

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 1) }, (_, i) => i + 1);
const ONLY = new RegExp(process.env.ONLY ?? '');
const { BASELINE, RECORD } = process.env;

/** One line for each call: its name, and the points of a `Measurement`. */
const BEST_KNOWN = join(import.meta.dirname, 'search', 'best-known.jsonl');

type Points = Measurement['points'];

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export function benchSearch(): void {
  console.log(
    `CPU seconds on one thread, and points above the best known attack, over ${SEEDS.length} seed(s); Node ${process.version}\n`,
  );
  printRow('', 'plain loop', 'seconds', 'mean', 'worst', ...(BASELINE ? ['baseline', 'mean', 'worst'] : []));
  const lines = readFileSync(BEST_KNOWN, 'utf8').split(/\r?\n/).filter(Boolean);
  const known = new Map<string, Points>(lines.map((line) => JSON.parse(line)));
  const checkouts = BASELINE ? [[], [BASELINE]] : [[]];
  const totals = checkouts.map(() => ({ seconds: 0, gaps: [] as number[] }));
  for (const [name, call] of Object.entries(CALLS).filter(([one]) => ONLY.test(one))) {
    const measured = checkouts.map((checkout) => SEEDS.map((seed) => measure(name, seed, checkout)));
    const best = [known.get(name), ...measured.flat().map(({ points }) => points)]
      .filter((points) => points !== undefined)
      .reduce((a, b) => a.map((one, i) => (b[i]!.rate < one.rate ? b[i]! : one)));
    known.set(name, best);
    const cells = measured.flatMap((runs, i) => {
      const seconds = sum(runs.map((run) => run.seconds)) / runs.length;
      const gaps = runs.flatMap(({ points }) => points.map(({ rate }, point) => rate - best[point]!.rate));
      totals[i]!.seconds += seconds;
      totals[i]!.gaps.push(...gaps);
      return formatCells({ seconds, gaps });
    });
    printRow(name, call.isKing ? timePlainLoop(call).toFixed(2) : '', ...cells);
  }
  printRow('all calls', '', ...totals.flatMap(formatCells));
  if (!RECORD) return;
  writeFileSync(`${BEST_KNOWN}.new`, [...known].map((entry) => `${JSON.stringify(entry)}\n`).join(''));
  renameSync(`${BEST_KNOWN}.new`, BEST_KNOWN);
}

const formatCells = ({ seconds, gaps }: { seconds: number; gaps: readonly number[] }): string[] =>
  [seconds, sum(gaps) / gaps.length, Math.max(...gaps)].map((cell) => cell.toFixed(1));

/** Each call gets a process of its own, so that it starts as cold as a student's. */
function measure(name: string, seed: number, checkout: readonly string[]): Measurement {
  const script = join(import.meta.dirname, 'search', 'measure-once.ts');
  return JSON.parse(
    execFileSync(process.execPath, [script, name, String(seed), ...checkout], { encoding: 'utf8' }),
  );
}

/** Times 1,000 trials of a phase king at each rate, against one fixed attack. */
function timePlainLoop({ grid: { nodes, traitors = 0 }, loss = LOSSES }: Call): number {
  const start = process.cpuUsage();
  for (const rate of loss) runPlainRounds({ nodes, depth: traitors, traitors }, rate, 1_000);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1e6;
}
