/* Benchmarks the Byzantine adversary: the steps until it finds each planted bug, and the tolerance map of each correct protocol. */
import { type FuzzVerdict, fuzz, range, tolerance } from 'quorumlab';
import {
  BENCHMARK_MODELS,
  type BenchmarkName,
  MODELS,
  prepare,
} from '../test/engines/models/byzantine/index.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 3) }, (_, i) => i + 1);
const isSelected = (name: string): boolean => new RegExp(process.env.ONLY ?? '').test(name);
/** Where it finds nothing, `fuzz` takes minutes for each seed. */
const RUNS_FUZZ = process.env.FUZZ !== '0';
const NAMES = Object.keys(BENCHMARK_MODELS) as BenchmarkName[];

/** `fuzz` takes the same steps as `tolerance` and then goes on, so it runs only if that finds nothing. */
function attack(
  name: BenchmarkName,
  bug: string,
  seed: number,
): { verdict: FuzzVerdict; isQuick: boolean }[] {
  const [system, options] = prepare(name, { bug }, { seed });
  const { properties, timing, bugs } = BENCHMARK_MODELS[name];
  const size = { nodes: [system.nodes], traitors: [bugs[bug]?.traitors ?? 1] };
  const quick = tolerance(() => system, size, { properties, timing, seed })[0]?.attack;
  const verdict = quick ?? (RUNS_FUZZ ? fuzz(system, options).properties.find(({ run }) => run) : undefined);
  return verdict ? [{ verdict, isQuick: verdict === quick }] : [];
}

export function benchByzantine(): void {
  console.log(`byzantine: default settings, ${SEEDS.length} seeds, one thread; Node ${process.version}\n`);
  printRow('planted bug', 'by tolerance', 'by fuzz', 'median steps', 'most steps', 'median moves');
  const totals = { cases: 0, tolerance: 0, fuzz: 0 };
  for (const name of NAMES) {
    for (const bug of Object.keys(BENCHMARK_MODELS[name].bugs).filter((one) =>
      isSelected(`${name}: ${one}`),
    )) {
      const found = SEEDS.flatMap((seed) => attack(name, bug, seed));
      const steps = found.map(({ verdict }) => verdict.foundAfter ?? 0);
      const moves = found.map(({ verdict }) => verdict.steps ?? 0);
      const figures = found.length === 0 ? [] : [median(steps), Math.max(...steps), median(moves)];
      const quick = found.filter(({ isQuick }) => isQuick).length;
      printRow(`${name}: ${bug}`, quick, RUNS_FUZZ ? found.length : 'not run', ...figures);
      totals.cases += SEEDS.length;
      totals.tolerance += quick;
      totals.fuzz += found.length;
    }
  }
  const byFuzz = RUNS_FUZZ ? ` and fuzz ${totals.fuzz}` : '';
  console.log(`\nOf ${totals.cases} cases, tolerance found ${totals.tolerance}${byFuzz}.\n`);

  printRow('map of 3 to 9 nodes, 1 and 2 traitors', 'false alarms', 'sizes missed', 'steps', 'CPU seconds');
  for (const name of NAMES.filter((one) => isSelected(`${one}: map`))) {
    const { default: build, properties, timing, countNodes } = BENCHMARK_MODELS[name];
    const started = process.cpuUsage();
    const isGeneral = name in MODELS;
    const sizes = isGeneral ? { nodes: range(3, 9, 1), traitors: [1, 2] } : { nodes: [4], traitors: [1] };
    const rows = tolerance(build, sizes, { properties, timing });
    const { user, system } = process.cpuUsage(started);
    const countWrong = (verdict: string): number =>
      rows.filter(
        (row) =>
          (row.verdict === 'violated') === (verdict === 'violated') &&
          row.nodes >= countNodes(row.traitors) === (verdict === 'violated'),
      ).length;
    const steps = rows.reduce((sum, row) => sum + row.steps, 0);
    printRow(
      isGeneral ? name : `${name} (4 nodes, 1 traitor)`,
      countWrong('violated'),
      countWrong('open'),
      steps,
      (user + system) / 1e6,
    );
  }
}
