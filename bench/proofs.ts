/* Measures the exact search against loss and crashes. */
import { tolerance, toleranceMap } from 'quorumlab';
import { floodMin, paxosInRounds } from '../test/support/round-protocols.ts';
import { printRow } from './print-row.ts';

const ANY_LOSS = { faults: { lose: 'any' } } as const;
const CRASH = { strategy: 'crash' } as const;

const PROOFS = {
  'Paxos, 5 nodes, quorum 3, any loss': () => tolerance(paxosInRounds(3), { nodes: [5] }, ANY_LOSS),
  'Paxos, 5 nodes, quorum 2, any loss': () => tolerance(paxosInRounds(2), { nodes: [5] }, ANY_LOSS),
  'FloodSet, 4 nodes, 2 crashes': () => tolerance(floodMin(3), { nodes: [4], traitors: [2] }, CRASH),
  'FloodSet, 5 nodes, 3 crashes': () => tolerance(floodMin(4), { nodes: [5], traitors: [3] }, CRASH),
  'FloodSet, 7 nodes, 3 crashes': () => tolerance(floodMin(4), { nodes: [7], traitors: [3] }, CRASH),
};

export function benchProofs(): void {
  console.log(`The exact search for protocols in rounds, in one process; Node ${process.version}\n`);
  printRow('', 'CPU seconds', 'result');
  for (const [name, search] of Object.entries(PROOFS)) {
    const start = process.cpuUsage();
    const rows = search();
    const { user, system } = process.cpuUsage(start);
    printRow(name, ((user + system) / 1e6).toFixed(2), String(toleranceMap(rows).rows[0]?.result));
  }
}
