import { expect, test } from 'vitest';
import { run } from '../../../dist/index.js';
import { RULE_DESIGNS } from '../../assignments/byzantine-lab/rule-designs.js';
import { evaluateAfter } from '../../assignments/shared/edit-cell.js';
import { evaluateCells } from '../evaluate-cells.js';

test('the test bed tells a right fast path from a hasty one, and from one that never decides', async () => {
  const { buildVote } = await evaluateCells('lab-2', ['buildVote']);
  const listOutcomes = (rule: unknown, ones: number) =>
    Array.from({ length: 30 }, (_, trial) => run(buildVote(rule, 8, 1, ones), { trial }).outcomes);
  const right = evaluateAfter(RULE_DESIGNS.fastPath.textbook, {}, 'myFastPath');
  const hasty = (votes: number[]) => ({ value: votes.indexOf(Math.max(...votes)), isDecided: true });

  for (const outcomes of listOutcomes(right, 7)) expect(outcomes).toEqual({ fast: true, safe: true });
  for (const outcomes of listOutcomes(right, 4)) expect(outcomes).toEqual({ fast: false, safe: true });
  expect(listOutcomes(hasty, 4)).toContainEqual({ fast: true, safe: false });
  expect(listOutcomes(() => ({ value: 1, isDecided: false }), 7)).toContainEqual({ fast: false, safe: true });
});
