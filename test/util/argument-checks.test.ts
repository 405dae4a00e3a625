import { expect, test } from 'vitest';
import { checkInteger, checkProbability, formatValue } from '../../src/util/arguments/argument-checks.js';

test.each([
  ['trials', '`trials` must'],
  ['at of a crash', '`at` of a crash must'],
  ['loss[0][1]', '`loss[0][1]` must'],
  ['--workers', '--workers must'],
  ['The id of a learner', 'The id of a learner must'],
])(
  "an error message uses backticks only if the argument's description starts with an identifier: %s",
  (what, start) => {
    expect(() => checkInteger(what, 0, 1)).toThrow(start);
  },
);

test('the error for a probability that looks like a percentage suggests the equivalent fraction', () => {
  expect(() => checkProbability('loss', 20)).toThrow(/but is 20\. For 20%, write 0\.2\.$/);
  expect(() => checkProbability('loss', 1.2)).toThrow(/but is 1\.2\.$/);
});

test('formatValue chooses "a" or "an" correctly for a class name', () => {
  expect([new Map(), new Error('x'), new Uint8Array()].map(formatValue)).toEqual([
    'a Map',
    'an Error',
    'a Uint8Array',
  ]);
});
