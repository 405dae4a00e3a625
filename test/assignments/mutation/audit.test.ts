// @module-tag long
import { assignment } from 'quorumlab';
import { expect, test } from 'vitest';
import { compareVerdicts, listDesigns, shuffleMutants } from './audit.ts';
import { boundLoops, listMutants } from './mutate.ts';

type Rule = (votes: number, nodes: number) => boolean;

const isMajorityRule = (rule: Rule, sizes: number[]): boolean =>
  sizes.every((nodes) => [0, 1, 2, 3].every((votes) => rule(votes, nodes) === votes > nodes - votes));

test.each([
  ['exposes a check that tries only odd sizes', [3, 5], [expect.stringContaining('>=')]],
  ['accepts a check that also tries an even size', [3, 4, 5], []],
])('the audit %s', (_, sizes, expected) => {
  assignment<Rule>({ name: 'auditedMajority', points: 1, checks: (rule) => isMajorityRule(rule, sizes) });
  const subject = {
    id: 'auditedMajority',
    designs: { half: 'const answer = (votes: number, nodes: number) => votes > nodes / 2;' },
    oracle: (rule: Rule) => isMajorityRule(rule, [3, 4, 5, 6, 7]),
  };
  const disputed = shuffleMutants(listDesigns(subject)).filter(
    (mutant) => compareVerdicts(subject, mutant).outcome === 'disagreement',
  );
  expect(disputed.map(({ name }) => name)).toEqual(expected);
});

test('a replaced operator keeps its operands, whatever its precedence', () => {
  const values = listMutants('a - b * c').flatMap(
    ({ code }) => new Function('a', 'b', 'c', `return ${code}`)(20, 6, 2) ?? [],
  );
  expect(values).toEqual([20 + 12, 20 - 8, 20 - 3]);
});

test('bounded loops keep their results, and throw if they do not end', () => {
  const run = (script: string) => new Function(`${boundLoops(script)} return sum;`)();
  expect(run('let sum = 0; rows: for (const a of [1, 2]) for (;;) { sum += a; continue rows; }')).toBe(3);
  expect(() => run('let sum = 0; while (true) for (const a of []) sum += a;')).toThrow('does not end');
});
