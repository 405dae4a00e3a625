/*
 * Benchmarks `sample` on protocols whose states do not recur, so that every message calls a handler. The baselines are
 * SimPy and hand-written simulators of each protocol.
 *
 * The hand-written simulators draw the same random numbers as `sample`, and the benchmark checks that they run the same
 * trials. They omit immutability, checks and options.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Measured } from './growing/measurement.ts';
import { median } from './median.ts';

const ROUNDS = 5;

/** Trial counts are chosen to take one or two seconds. */
const CASES = [
  {
    name: 'clock',
    what: 'Lamport clocks, 10 nodes',
    nodes: 10,
    trials: { ours: 3000, simpy: 400 },
  },
  {
    name: 'clock',
    what: 'Lamport clocks, 1,000 nodes',
    nodes: 1000,
    trials: { ours: 30, simpy: 4 },
  },
  {
    name: 'election',
    what: 'raft, 25 nodes, loss 0.5, 10 s',
    nodes: 25,
    trials: { ours: 300, simpy: 0 },
  },
];

/** @param python an interpreter that has SimPy */
export function benchGrowing(python: string): void {
  console.log(
    `sample where states do not recur: µs of CPU time per message, medians of ${ROUNDS} interleaved runs; Node ${process.version}\n`,
  );
  console.log(
    `${'protocol'.padEnd(32)} ${['sample', 'baseline', 'SimPy', 'ratio to baseline', 'to SimPy'].map((word) => word.padStart(9)).join(' ')}`,
  );
  for (const { name, what, nodes, trials } of CASES) {
    const simulators = [
      () => measure(process.execPath, 'measure-sample.ts', name, nodes, trials.ours),
      () => measure(process.execPath, `${name}-baseline.ts`, nodes, trials.ours),
      ...(trials.simpy > 0 ? [() => measure(python, `simpy_${name}.py`, nodes, trials.simpy)] : []),
    ];
    const rounds = Array.from({ length: ROUNDS }, () => simulators.map((simulate) => simulate()));
    checkSameWork(what, rounds[0] as [Measured, Measured, Measured?], trials);
    const [ours, baseline, simpy] = simulators.map((_, i) =>
      median(rounds.map((round) => (1e6 * round[i]!.seconds) / round[i]!.messages)),
    ) as [number, number, number?];
    const cells = [
      ours.toFixed(2).padStart(9),
      baseline.toFixed(2).padStart(9),
      (simpy?.toFixed(2) ?? '–').padStart(9),
      (ours / baseline).toFixed(1).padStart(17),
      (simpy === undefined ? '–' : (ours / simpy).toFixed(1)).padStart(9),
    ];
    console.log(`${what.padEnd(32)} ${cells.join(' ')}`);
  }
}

function measure(program: string, file: string, ...given: (string | number)[]): Measured {
  const path = fileURLToPath(new URL(`./growing/${file}`, import.meta.url));
  return JSON.parse(execFileSync(program, [path, ...given.map(String)], { encoding: 'utf8' })) as Measured;
}

/** SimPy has its own random numbers, so its messages per trial and its outcome may differ by 3%. */
function checkSameWork(
  what: string,
  [ours, baseline, simpy]: readonly [Measured, Measured, Measured?],
  trials: { readonly ours: number; readonly simpy: number },
): void {
  const isNear = (a: number, b: number) => Math.abs(a / b - 1) < 0.03;
  const isSame = ours.messages === baseline.messages && ours.outcome === baseline.outcome;
  const isAlike =
    simpy === undefined ||
    (isNear(simpy.messages / trials.simpy, ours.messages / trials.ours) &&
      isNear(simpy.outcome, ours.outcome));
  if (isSame && isAlike) return;
  throw new Error(
    `${what}: the simulators disagree on the message count or the outcome: ${JSON.stringify([ours, baseline, simpy])}.`,
  );
}
