/* Benchmarks `fuzz`: the steps until it finds each planted bug, false alarms on the correct protocols, and its speed. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { fuzz } from 'quorumlab';
import { BUGGY, CORRECT } from '../test/engines/models/planted-bugs.ts';
import { median } from './median.ts';
import { printRow } from './print-row.ts';

const SEEDS = Array.from({ length: Number(process.env.SEEDS ?? 10) }, (_, i) => i + 1);
const isSelected = ({ name }: { readonly name: string }) => new RegExp(process.env.ONLY ?? '').test(name);

export function benchFuzz(): void {
  console.log(
    `fuzz: every fault that the roles tolerate, ${SEEDS.length} seeds, stopping at the first violation; Node ${process.version}\n`,
  );
  printRow('planted bug', 'seeds', 'median steps', 'most steps', 'moves');
  for (const { name, system, options } of BUGGY.filter(isSelected)) {
    const found = SEEDS.flatMap((seed) => {
      const { properties } = fuzz(system, { ...options, seed, failFast: true });
      return properties.find(({ verdict }) => verdict === 'violated') ?? [];
    });
    const steps = found.map(({ foundAfter }) => foundAfter ?? 0);
    const moves = found.map((one) => one.healedAfter ?? one.steps ?? 0);
    const range = `${Math.min(...moves)} to ${Math.max(...moves)}`;
    printRow(name, found.length, ...(found.length > 0 ? [median(steps), Math.max(...steps), range] : []));
  }
  console.log();
  printRow('correct protocol, 2 million steps', 'alarms', 'steps/CPU s', 'bare walk', 'peak MB');
  for (const { name } of CORRECT.filter(isSelected)) {
    const { alarms, rate, megabytes } = measureOnce('fuzz', name);
    printRow(name, alarms, rate, /Raft|Paxos/.test(name) ? measureOnce('bare', name).rate : '', megabytes);
  }
}

function measureOnce(...what: string[]): { alarms: number; rate: number; megabytes: number } {
  const file = fileURLToPath(new URL('./fuzz/measure-once.ts', import.meta.url));
  return JSON.parse(execFileSync(process.execPath, [file, ...what], { encoding: 'utf8' }));
}
