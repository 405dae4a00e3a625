import { expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { compareViews } from '../../../src/figures/diagrams/proofs/compare-views.js';
import { machine } from '../../../src/model/machine/machine.js';
import { constant } from '../../../src/model/network.js';
import { system } from '../../../src/model/system.js';
import { tracesOf } from '../inspect-figure.js';

/** Node 0 sends its input. Node 1 keeps its own input out of its state. */
const role = machine<object, { type: 'Value'; value: number }, number>({
  state: () => ({}),
  start(_, node) {
    if (node.id === 0) node.send(1, { type: 'Value', value: node.input });
  },
  on: { Value() {} },
});
const pair = (inputs: number[], options = {}) => system({ nodes: 2, role, inputs, ...options });
const names = ['A', 'B'];
const usual = run(pair([0, 0]));

test.each([
  ['a longer delay', run(pair([0, 0], { network: { delay: constant(5) } })), 'A and B cannot'],
  ['a lost message', run(pair([0, 0]), { lose: [1] }), 'A cannot'],
  ['an input that is not in the state', run(pair([0, 1])), 'A cannot'],
  ['a crash after sending', run(pair([0, 0], { faults: { crash: [{ node: 0, at: 0.5 }] } })), 'B cannot'],
  ['the content of a message', run(pair([1, 0])), 'Every node that stays up can'],
])('the caption says which nodes cannot distinguish two runs that differ by %s', (_, other, who) => {
  expect(compareViews({ usual, other }, { names }).caption).toBe(`${who} distinguish (a) from (b).`);
});

test('compareViews() draws a message in transit differently from a lost message', () => {
  const figure = compareViews({
    lost: run(pair([0, 0]), { lose: [1] }),
    slow: run(pair([0, 0]), { until: 0.5 }),
  });
  expect(tracesOf(figure, 'lost')).not.toEqual([]);
  expect(tracesOf(figure, 'in transit')).not.toEqual([]);
});

test('compareViews() prints each comparison of three runs on its own line, and explains only the symbols used', () => {
  const { layout } = compareViews({ usual, lost: run(pair([0, 0]), { lose: [1] }), again: usual });
  const texts = layout.annotations as { text: string; y: number }[];
  const findings = texts.filter(({ text }) => text.includes('distinguish'));
  expect(new Set(findings.map(({ y }) => y)).size).toBe(2);
  expect(texts.map(({ text }) => text).filter((text) => text.includes('marks a'))).toEqual([
    'A cross marks a lost message.',
  ]);
});
