import { expect, test } from 'vitest';
import { type End, eventually, explore, scriptedRun } from '../../../src/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { askingCluster, pickHighest, careful, twoLeaders, wholeRound } = await evaluateCells('05', [
  'askingCluster',
  'pickHighest',
  'careful',
  'twoLeaders',
  'wholeRound',
]);
const paxos = askingCluster(2, pickHighest, careful, { inputs: ['coffee', 'tea', null, null, null] });

test('claim 2: without faults the higher of two leaders always decides, and the lower need not', () => {
  const properties = [1, 0].map((id) =>
    eventually(`node ${id} decides`, ({ nodes }: End) => nodes[id]?.decided !== undefined),
  );
  const found = explore(paxos, { properties, faults: {} });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'violated']);
});

test('claim 3: an acceptor accepts coffee after tea has been chosen', () => {
  const script = [
    'leader 1 -> A, B: Collect',
    'A, B -> leader 1: Last',
    ...wholeRound('leader 2', 'B, C'),
    'leader 1 -> A, B, C: Begin',
  ];
  const { nodes } = scriptedRun(paxos, script, { names: twoLeaders }).end;
  expect(nodes[1]?.decided).toBe('tea');
  expect(nodes.slice(2).map(({ state }) => Object(state).accepted.value)).toEqual(['coffee', 'tea', 'tea']);
});
