import { expect, test } from 'vitest';
import { decisionsIn, run, scriptedRun } from '../../../src/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { cluster } = await evaluateCells('06', ['cluster']);

test('claim 1: three lost Collects stop a round of five nodes, and two do not', () => {
  const listDecisions = (lose: number[]) => decisionsIn(run(cluster({ nodes: 5 }), { lose }).end);
  expect(listDecisions([1, 2, 3])).toEqual([]);
  expect(listDecisions([1, 2])).toEqual(['tea']);
});

test('claim 2: one Accept of a higher round makes the learner miss a majority', () => {
  const twoRounds = [
    'A -> B: Collect',
    'B -> A: Last',
    'A -> B: Begin',
    'A times out',
    'A -> B: Collect',
    'B -> A: Last',
  ];
  const learn = (...accepts: string[]) =>
    scriptedRun(cluster({ nodes: 3, rounds: 2, learners: [2] }), [...twoRounds, ...accepts], {
      names: ['A', 'B', 'C'],
    }).end.nodes[2]?.decided;
  expect(learn('A -> C: Accept 4', 'A, B -> C: Accept 1')).toBeUndefined();
  expect(learn('A, B -> C: Accept 1', 'A -> C: Accept 4')).toBe('tea');
});
