/* Benchmarks `solve`. Each run is a fresh process, so times include JIT warm-up but exclude process startup. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { median } from './median.ts';

const ROUNDS = 5;
const CASES = [
  ['paxos-round', { nodes: 5 }],
  ['paxos-round', { nodes: 9 }],
  ['paxos-round', { nodes: 15 }],
  ['paxos-round', { nodes: 25 }],
  ['paxos', { nodes: 5, rounds: 3 }],
  ['reference-paxos', { leaders: 2, acceptors: 4 }],
  ['two-generals', { messages: 1000 }],
  ['two-generals-resend', { tries: 50 }],
] as const;

interface Measurement {
  readonly milliseconds: number;
  readonly states: number;
  readonly degree: number;
}

export function benchSolve(): void {
  console.log(`solve: one thread, medians of ${ROUNDS} runs; Node ${process.version}\n`);
  console.log(`${'system'.padEnd(50)} ${'ms'.padStart(8)} ${'states'.padStart(9)} ${'degree'.padStart(7)}`);
  for (const [name, parameters] of CASES) {
    const runs = Array.from({ length: ROUNDS }, () => measureOnce(name, parameters));
    const { states, degree } = runs[0] as Measurement;
    const times = runs.map(({ milliseconds }) => milliseconds);
    const words = Object.entries(parameters).map(([key, value]) => `${value} ${key}`);
    console.log(
      `${`${name}, ${words.join(', ')}`.padEnd(50)} ${median(times).toFixed(0).padStart(8)} ` +
        `${states.toLocaleString('en').padStart(9)} ${String(degree).padStart(7)}`,
    );
  }
}

function measureOnce(name: string, parameters: object): Measurement {
  const file = fileURLToPath(new URL('./solve/measure-once.ts', import.meta.url));
  const output = execFileSync(process.execPath, [file, name, JSON.stringify(parameters)], {
    encoding: 'utf8',
  });
  return JSON.parse(output) as Measurement;
}
