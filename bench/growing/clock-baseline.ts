/*
 * A hand-written simulator of the Lamport clock protocol in measure-sample.ts. It mutates state and checks nothing.
 *
 * usage: node clock-baseline.ts NODES TRIALS
 */

import { draw, Queue } from './event-queue.ts';
import { printMeasured } from './measurement.ts';

const [nodes = 1000, trials = 10] = process.argv.slice(2).map(Number);

const DELAY = { law: 'exponential', mean: 1 } as const;
const clock = new Array<number>(nodes);
const queue = new Queue<{ due: number; to: number; clock: number; left: number }>();
let messages = 0;

/** @returns the highest clock at the end */
function trial(): number {
  clock.fill(1);
  for (let node = 0; node < nodes; node++)
    queue.add({ due: draw(DELAY), to: (node + 1) % nodes, clock: 1, left: 99 });
  for (let event = queue.next(); event !== undefined; event = queue.next()) {
    messages++;
    const { due, to, left } = event;
    const now = Math.max(clock[to]!, event.clock) + 1;
    clock[to] = now;
    if (left > 0) {
      const next = (to + 1 + (now % (nodes - 1))) % nodes;
      queue.add({ due: due + draw(DELAY), to: next, clock: now, left: left - 1 });
    }
  }
  return Math.max(...clock);
}

printMeasured(trials, trial, () => messages);
