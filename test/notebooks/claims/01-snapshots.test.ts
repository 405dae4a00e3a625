import { expect, test } from 'vitest';
import { scriptedRun } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 2: a channel from the only initiator can hold a transfer', async () => {
  const { bank, complete } = await evaluateCells('01', ['bank', 'complete']);
  const { end } = scriptedRun(
    bank(complete(3), { orders: [{ from: 0, to: 2, amount: 3, wait: 1 }] }),
    ['A times out: pay', 'A times out: begin', 'A -> B: Marker', 'B -> C: Marker', 'A -> C: Transfer'],
    { names: ['A', 'B', 'C'] },
  );
  expect(end.nodes[2]?.state).toMatchObject({ recorded: 10, inTransit: [3] });
});
