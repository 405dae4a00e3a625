/*
 * How fast `sample` is where states do not recur, so that each message is a call of a handler: beside simulators written by hand
 * for that protocol alone, and SimPy. Each is measured in a process of its own, in turn, several times over; the medians are
 * compared.
 *
 * Those written by hand draw the random numbers that `sample` draws, so they go through the very same trials, message by message;
 * that is checked. What they leave out are states that nobody can change, checks, and options.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Measured } from './growing/measurement.ts';

const ROUNDS = 5;

/** How many trials `sample` and the simulator written by hand run, and SimPy: a second's work or two. */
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

/** @param python of an environment that has SimPy */
export function benchGrowing(python: string): void {
  console.log(
    `sample where states do not recur: µs of processor time a message, medians of ${ROUNDS} runs in turn; Node ${process.version}\n`,
  );
  console.log(
    `${'protocol'.padEnd(32)} ${['sample', 'by hand', 'SimPy', 'ratio to by hand', 'to SimPy'].map((word) => word.padStart(9)).join(' ')}`,
  );
  for (const { name, what, nodes, trials } of CASES) {
    const simulators = [
      () => measured(process.execPath, 'ours.ts', name, nodes, trials.ours),
      () => measured(process.execPath, `${name}-by-hand.ts`, nodes, trials.ours),
      ...(trials.simpy > 0 ? [() => measured(python, `simpy_${name}.py`, nodes, trials.simpy)] : []),
    ];
    const rounds = Array.from({ length: ROUNDS }, () => simulators.map((simulate) => simulate()));
    checkSameWork(what, rounds[0] as [Measured, Measured, Measured?], trials);
    const [ours, byHand, simpy] = simulators.map((_, i) =>
      median(rounds.map((round) => (1e6 * round[i]!.seconds) / round[i]!.messages)),
    ) as [number, number, number?];
    const cells = [
      ours.toFixed(2).padStart(9),
      byHand.toFixed(2).padStart(9),
      (simpy?.toFixed(2) ?? '–').padStart(9),
      (ours / byHand).toFixed(1).padStart(16),
      (simpy === undefined ? '–' : (ours / simpy).toFixed(1)).padStart(9),
    ];
    console.log(`${what.padEnd(32)} ${cells.join(' ')}`);
  }
}

function measured(program: string, file: string, ...given: (string | number)[]): Measured {
  const path = fileURLToPath(new URL(`./growing/${file}`, import.meta.url));
  return JSON.parse(execFileSync(program, [path, ...given.map(String)], { encoding: 'utf8' })) as Measured;
}

/** Only SimPy has random numbers of its own: its messages a trial, and its outcome, may differ by 3 %. */
function checkSameWork(
  what: string,
  [ours, byHand, simpy]: readonly [Measured, Measured, Measured?],
  trials: { readonly ours: number; readonly simpy: number },
): void {
  const isNear = (a: number, b: number) => Math.abs(a / b - 1) < 0.03;
  const isSame = ours.messages === byHand.messages && ours.outcome === byHand.outcome;
  const isAlike =
    simpy === undefined ||
    (isNear(simpy.messages / trials.simpy, ours.messages / trials.ours) &&
      isNear(simpy.outcome, ours.outcome));
  if (isSame && isAlike) return;
  throw new Error(
    `${what}: the simulators do not do the same work: ${JSON.stringify([ours, byHand, simpy])}.`,
  );
}

function median(values: number[]): number {
  const sorted = [...values].sort((x, y) => x - y);
  return sorted[sorted.length >> 1] as number;
}
