import { expect, test } from 'vitest';
import { ArgumentError } from '../../src/util/errors.js';
import { resolveAliases } from '../../src/util/option-aliases.js';

const resolve = (options: unknown) =>
  resolveAliases('search', options, {
    states: 'limits.states',
    mostStates: 'limits.states',
    'limits.threads': 'workers',
  });

test.each<[string, unknown, unknown]>([
  ['creates the parent', { states: 5 }, { limits: { states: 5 } }],
  ['merges into the parent', { states: 5, limits: { depth: 2 } }, { limits: { depth: 2, states: 5 } }],
  ['moves out of a parent', { limits: { threads: 4, depth: 2 } }, { limits: { depth: 2 }, workers: 4 }],
  ['accepts equal values', { states: 5, limits: { states: 5 } }, { limits: { states: 5 } }],
  ['drops an undefined alias', { states: undefined }, {}],
  ['leaves an invalid parent to the caller', { states: 5, limits: null }, { limits: null }],
  ['leaves invalid options to the caller', 3, 3],
])('%s', (_, options, expected) => {
  const original = structuredClone(options);
  expect(resolve(options)).toStrictEqual(expected);
  expect(options).toStrictEqual(original);
});

test('rejects two spellings with different values', () => {
  expect(() => resolve({ states: 5, limits: { states: 6 } })).toThrow(ArgumentError);
  expect(() => resolve({ states: 5, limits: { states: 6 } })).toThrow(/both limits\.states and states/);
  expect(() => resolve({ states: 5, mostStates: 6 })).toThrow(
    /both states and mostStates, .* give limits\.states alone/,
  );
});
