import { expect, test } from 'vitest';
import { machine, run, scriptedRun, system } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 1: majorities of four votes out of five can differ without a fault', () => {
  const role = machine<{ bits: number[] }, { type: 'Vote'; bit: number }, number>({
    state: ({ input }) => ({ bits: [input] }),
    start: (_, node) => node.broadcast({ type: 'Vote', bit: node.input }),
    on: {
      Vote(me, { bit }, _, node) {
        me.bits.push(bit);
        if (me.bits.length === 4) node.decide(me.bits.filter(Boolean).length > 2 ? 1 : 0);
      },
    },
  });
  const { end } = scriptedRun(
    system({ nodes: 5, role, inputs: [1, 1, 1, 0, 0] }),
    ['B, C, D -> A: Vote', 'B, C, D -> E: Vote'],
    { names: [...'ABCDE'] },
  );
  expect([end.nodes[0]?.decided, end.nodes[4]?.decided]).toEqual([1, 0]);
});

test('claim 2: two losses block four relaying nodes only if one also crashes', async () => {
  const { relaying } = await evaluateCells('03', ['relaying']);
  const listDecisions = (crash: { node: number; at: number }[]) => {
    const four = system({ nodes: 4, role: relaying, inputs: [1, 0, 0, 0], faults: { crash } });
    return run(four, { lose: [1, 2] }).end.nodes.map(({ decided }) => decided);
  };
  expect(listDecisions([{ node: 3, at: 0 }])).toEqual([1, undefined, undefined, undefined]);
  expect(listDecisions([])).toEqual([1, 1, 1, 1]);
});
