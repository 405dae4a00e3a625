/* Measures how far the strongest attack of `compare` is from the exact worst case, with the default options. */
import { compare, majorityVote, oralMessages, phaseKing, range } from 'quorumlab';
import {
  findWorstKing,
  findWorstOralMessages,
  findWorstVote,
} from '../test/engines/compare/exact-worst-cases.ts';
import { buildKing } from './own/attacks.ts';
import { printRow } from './print-row.ts';

const SEEDS = Number(process.env.SEEDS ?? 5);
const ONLY = new RegExp(process.env.ONLY ?? '');
const LOSSES = range(0.05, 0.3, 0.05);

type Case = readonly [
  name: string,
  protocol: Parameters<typeof compare>[0],
  sizes: readonly number[],
  findWorst: (nodes: number, loss: number) => number,
];

const CASES: readonly Case[] = [
  ['phase king', phaseKing, [5, 6, 7], (nodes, loss) => findWorstKing(nodes, loss, 'zero')],
  ['oral messages', oralMessages, [4, 5], findWorstOralMessages],
  ['majority vote', majorityVote, [4, 5], findWorstVote],
  ['king as a machine', buildKing, [5], (nodes, loss) => findWorstKing(nodes, loss, 'nothing')],
];

export function benchWorstCase(): void {
  console.log(
    `One traitor, ${LOSSES.length} loss rates, ${SEEDS} seeds: points from the exact worst case, and CPU seconds for a curve; Node ${process.version}\n`,
  );
  printRow('', 'mean', 'largest', 'seconds');
  for (const [name, protocol, sizes, findWorst] of CASES.filter(([one]) => ONLY.test(one))) {
    for (const nodes of sizes) {
      const exact = LOSSES.map((loss) => findWorst(nodes, loss));
      const start = process.cpuUsage();
      const distances = range(1, SEEDS, 1).flatMap((seed) =>
        compare(protocol, { nodes, traitors: 1, loss: LOSSES }, { seed, workers: 1 }).map(
          ({ success }, point) => 100 * Math.abs(success.rate - (exact[point] as number)),
        ),
      );
      const { user, system } = process.cpuUsage(start);
      const mean = distances.reduce((a, b) => a + b) / distances.length;
      const cells = [mean, Math.max(...distances), (user + system) / 1e6 / SEEDS];
      printRow(`${name}, ${nodes} nodes`, ...cells.map((cell) => cell.toFixed(1)));
    }
  }
}
