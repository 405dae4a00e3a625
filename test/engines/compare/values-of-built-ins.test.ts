import { expect, test } from 'vitest';
import { benOr, commit, compare, failureDetector, paxosRound, system } from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const trials = 20;

test('values that a built-in protocol would ignore are refused, and its copy takes them', () => {
  const options = { values: ['no'], trials };
  expect(() => compare(commit, { participants: 2 }, options)).toThrow(
    /sets its own inputs.*system\(\{ \.\.\.old, inputs \}\)/,
  );
  expect(() => compare({ benOr, paxosRound }, { nodes: 3 }, { values: [1], trials })).toThrow(
    'cannot be applied to ben-or',
  );

  const copy = system({ ...commit({ participants: 2 }), inputs: [null, 'no', 'yes'] });
  expect(compare(copy, { loss: 0 }, options)[0]?.committed?.rate).toBe(0);
});

test('values only earn a warning from a protocol without inputs, whose result they cannot change', () => {
  const read = captureWarnings();
  const [row] = compare(failureDetector, { loss: 0 }, { values: [0, 1], trials });
  expect(row?.success.rate).toBe(compare(failureDetector, { loss: 0 }, { trials })[0]?.success.rate);
  expect(read()).toContain('because it has no inputs');
});
