/*
 * How fast generals with traitors are simulated, on one thread, and how fast everything is tried that one traitor can say. Each
 * measure is a process of its own, several times over; the medians are shown.
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const ROUNDS = 5;
const ORDERS = [
  [{ nodes: 4, traitors: 1, depth: 1 }, 50_000],
  [{ nodes: 7, traitors: 2, depth: 2 }, 5_000],
  [{ nodes: 10, traitors: 1, depth: 2 }, 5_000],
  [{ nodes: 10, traitors: 2, depth: 2 }, 5_000],
  [{ nodes: 10, traitors: 2, depth: 2, strategy: 'collude' }, 50_000],
] as const;

export function benchByzantine(): void {
  console.log(`byzantine: one thread, medians of ${ROUNDS} runs; Node ${process.version}\n`);
  for (const [parameters, trials] of ORDERS) {
    const words = Object.entries({ strategy: 'random', ...parameters }).map(
      ([name, value]) => `${name} ${value}`,
    );
    const rate = measured('sample', JSON.stringify(parameters), String(trials));
    console.log(`${`oral-messages, ${words.join(', ')}`.padEnd(66)} ${whole(rate)} trials a second`);
  }
  console.log(
    `${'all 32 behaviours of a traitor in OM(1), 4 nodes'.padEnd(66)} ${measured('every').toFixed(1).padStart(9)} ms`,
  );
}

function measured(...what: string[]): number {
  const file = fileURLToPath(new URL('./byzantine/measure-once.ts', import.meta.url));
  const times = Array.from({ length: ROUNDS }, () =>
    Number(execFileSync(process.execPath, [file, ...what], { encoding: 'utf8' })),
  );
  return times.sort((a, b) => a - b)[ROUNDS >> 1] as number;
}

const whole = (value: number) => Math.round(value).toLocaleString('en').padStart(9);
