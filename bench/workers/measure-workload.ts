/*
 * Runs a workload twice, with a cold and then a warm worker pool, and prints both durations in seconds.
 *
 * usage: node measure-workload.ts NAME TRIALS WORKERS
 */
import { experimentNamed, measure, paxosRound, range, sample, sweep } from '../../dist/index.js';

const [name = '', trials, workers] = process.argv.slice(2);
const options = { trials: Number(trials), workers: Number(workers) };
const round = paxosRound({ nodes: 5, loss: 0.2 });
const raft = experimentNamed('raft')();

const work: { readonly [name: string]: () => unknown } = {
  'paxos-round': () => sample(round, options),
  raft: () => sample(raft, options),
  sweep: () => sweep(paxosRound, { nodes: [3, 5, 7, 9], loss: range(0, 1, 0.1) }, options),
  measure: () => measure(round, { messages: ({ messages }) => messages.length }, options),
};

const seconds = [1, 2].map(() => {
  const began = performance.now();
  work[name]?.();
  return (performance.now() - began) / 1000;
});
console.log(JSON.stringify(seconds));
