import { expect, test } from 'vitest';
import { machine, run, system } from '../../../src/index.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 2: generals who follow their own inputs satisfy validity, and disagree only if those differ', () => {
  const role = machine<object, never, number>({
    state: () => ({}),
    start(_me, node) {
      if (node.input === 1) node.decide('attack');
    },
  });
  // Without messages, each pair of inputs has only one outcome.
  const countAttackers = (...inputs: number[]) =>
    run(system({ nodes: 2, role, inputs })).end.nodes.filter(({ decided }) => decided).length;
  expect([countAttackers(0, 0), countAttackers(1, 1), countAttackers(0, 1)]).toEqual([0, 2, 1]);
});

test('claim 3: ten lost acknowledgements leave B alone if it sends no more, although every proposal arrives', async () => {
  const { generalA, generalB } = await evaluateCells('04', ['generalA', 'generalB']);
  const thrifty = machine<{ heard: number }, { type: 'Propose' } | { type: 'Acknowledge' }>({
    state: () => ({ heard: 0 }),
    on: {
      Propose(me, _proposal, from, node) {
        node.decide('attack');
        me.heard += 1;
        if (me.heard <= 10) node.send(from, { type: 'Acknowledge' });
      },
    },
  });
  // Proposals and acknowledgements alternate.
  const lose = Array.from({ length: 10 }, (_, i) => 2 * (i + 1));
  const [limited, unlimited] = [thrifty, generalB].map((receiver) => {
    const generals = system({ nodes: 2, role: (id) => (id === 0 ? generalA(100) : receiver) });
    return run(generals, { lose }).end.nodes.map(({ decided }) => decided);
  });
  expect(limited).toEqual([undefined, 'attack']);
  expect(unlimited).toEqual(['attack', 'attack']);
});
