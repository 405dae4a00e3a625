/* Measures the search for the worst crashes, on the built-in FloodSet. */
import { compare, explain, floodSet } from 'quorumlab';
import { printRow } from './print-row.ts';

const SIZES = [
  { nodes: 4, traitors: 2 },
  { nodes: 5, traitors: 2 },
  { nodes: 9, traitors: 4 },
];

export function benchCrashes(): void {
  console.log(`FloodSet with f crashes and f + 1 rounds, on one thread; Node ${process.version}\n`);
  printRow('', 'CPU seconds', 'exhaustive');
  for (const { nodes, traitors } of SIZES) {
    const start = process.cpuUsage();
    const rows = compare(
      floodSet,
      { nodes, traitors, rounds: traitors + 1, strategy: 'crash' },
      { workers: 1 },
    );
    const { user, system } = process.cpuUsage(start);
    const isExhaustive = rows.every((row) => explain(row).attack.includes('exhaustive'));
    printRow(
      `${nodes} nodes, ${traitors} crashes`,
      ((user + system) / 1e6).toFixed(1),
      isExhaustive ? 'yes' : 'no',
    );
  }
}
