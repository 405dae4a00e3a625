import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { stopping } from '../../../src/model/stop-after-sends.js';
import { system } from '../../../src/model/system.js';
import { floodSetNode } from '../../../src/protocols/consensus/flood-set.js';

/** What is decided where nodes 0, 1, … stop after so many messages each. */
function decidedBy(inputs: readonly number[], rounds: number, stops: readonly number[]): unknown[] {
  const flooding = floodSetNode({ rounds, step: 2 });
  const role = (id: number) =>
    stops[id] === undefined ? flooding : stopping(flooding, { after: stops[id] as number });
  const { end } = run(system({ nodes: inputs.length, inputs, role }));
  return [...new Set(end.nodes.slice(stops.length).map(({ decided }) => decided))];
}

/** All ways in which two nodes can stop, each after so many messages. */
const allStops = (most: number) =>
  Array.from({ length: (most + 1) ** 2 }, (_, i) => [Math.floor(i / (most + 1)), i % (most + 1)]);

describe('FloodSet, while two of four nodes crash at any moments', () => {
  const inputs = [0, 1, 1, 1];

  test('agrees in three rounds, whatever the moments', () => {
    const found = allStops(9).map((stops) => decidedBy(inputs, 3, stops));
    expect(found.filter((decided) => decided.length !== 1 || decided[0] === undefined)).toEqual([]);
  });

  test('in two rounds there is one chain of messages that parts the others', () => {
    const parting = allStops(6).filter((stops) => decidedBy(inputs, 2, stops).length > 1);
    // Node 0 tells node 1 alone. Node 1, whose first three messages are from before, tells nodes 0 and 2 alone.
    expect(parting).toEqual([[1, 5]]);
  });

  test('decides what someone had, and what all had where all had the same', () => {
    for (const stops of allStops(9)) {
      expect(decidedBy([5, 5, 5, 5], 3, stops)).toEqual([5]);
      expect([3, 4, 7, 9]).toContain(decidedBy([7, 3, 9, 4], 3, stops)[0]);
    }
  });

  test('needs an input for each node', () => {
    const none = system({ nodes: 2, role: floodSetNode({ rounds: 1, step: 2 }) });
    expect(() => run(none)).toThrow(
      /input must be a number, but is null\. Give the system one input per node/,
    );
  });
});
