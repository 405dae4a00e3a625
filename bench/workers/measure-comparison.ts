/* Prints the elapsed seconds, the CPU seconds and the rows of a comparison with traitors and loss. */
import { compare, oralMessages, phaseKing, range } from 'quorumlab';

const start = { time: performance.now(), cpu: process.cpuUsage() };
const rows = compare(
  { oralMessages, phaseKing },
  { nodes: 7, traitors: [0, 1, 2], loss: range(0, 0.3, 0.05) },
);
const elapsed = (performance.now() - start.time) / 1000;
const { user, system } = process.cpuUsage(start.cpu);
console.log(JSON.stringify({ elapsed, cpu: (user + system) / 1e6, rows: JSON.stringify(rows) }));
