import { expect, test } from 'vitest';
import { brachaNode, machine, run, system } from '../../../src/index.js';

test.each([
  [0, 1],
  [1, 0],
])('a node with a quorum of Ready for %i and then for %i delivers only the first', (first, second) => {
  const sender = machine<object, { type: 'Echo' | 'Ready'; bit: number }>({
    state: () => ({}),
    start(_, node) {
      for (const bit of [first, second]) node.send(1, { type: 'Ready', bit });
    },
    on: { Echo() {}, Ready() {} },
  });
  // Built for no traitor, the node takes one Ready for a quorum.
  const { end } = run(system({ nodes: 2, role: (id: number) => (id === 0 ? sender : brachaNode(0)) }));
  expect(end.nodes[1]?.decisions).toEqual([first]);
});
