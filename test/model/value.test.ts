import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { freezeCanonical } from '../../src/model/values/freeze-canonical.js';
import { canonicalJson, firstDifference, type Value } from '../../src/model/values/value.js';
import { requireCases } from '../support/require-cases.js';

/** Any value the model allows. */
const value = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small' },
    fc.constantFrom<Value>(null, true, false),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.string({ unit: 'binary' }),
    fc.array(tie('value') as fc.Arbitrary<Value>, { maxLength: 4 }),
    fc.dictionary(fc.string(), tie('value') as fc.Arbitrary<Value>, { maxKeys: 4 }),
  ),
})).value;

/** The same value, with the keys of all its objects in reverse order. */
function reversed(given: Value): Value {
  if (Array.isArray(given)) return given.map(reversed);
  if (typeof given !== 'object' || given === null) return given;
  const entries = Object.entries(given).reverse();
  return Object.fromEntries(entries.map(([key, inner]) => [key, reversed(inner as Value)]));
}

describe('values are compared by structure', () => {
  test('the order of keys makes no difference', () => {
    fc.assert(
      fc.property(value, (one) => {
        expect(canonicalJson(reversed(one), '')).toBe(canonicalJson(one, ''));
      }),
    );
  });

  test('two values have the same canonical JSON if and only if they are equal', () => {
    const meet = requireCases('equal objects', 'different values');
    fc.assert(
      fc.property(value, value, fc.boolean(), (a, other, isEqual) => {
        // Two independent values are hardly ever equal.
        const b = isEqual ? reversed(a) : other;
        meet('equal objects', typeof a === 'object' && a !== null && firstDifference(a, b, '') === null);
        meet('different values', firstDifference(a, b, '') !== null);
        expect(canonicalJson(a, '') === canonicalJson(b, '')).toBe(firstDifference(a, b, '') === null);
      }),
    );
  });

  test('parsing and freezing canonical JSON restores a deeply frozen equal value', () => {
    fc.assert(
      fc.property(value, (one) => {
        const back = freezeCanonical(JSON.parse(canonicalJson(one, '')), '');
        expect(firstDifference(back, one, 'value')).toBeNull();
        const frozen = (inner: unknown): boolean =>
          typeof inner !== 'object' ||
          inner === null ||
          (Object.isFrozen(inner) && Object.values(inner).every(frozen));
        expect(frozen(back)).toBe(true);
      }),
    );
  });

  test('0 equals −0, but 1 and "1", [] and {}, and null and "null" differ', () => {
    expect(canonicalJson(-0, '')).toBe(canonicalJson(0, ''));
    for (const [a, b] of [
      [1, '1'],
      [[], {}],
      [null, 'null'],
      [
        [[1], 2],
        [1, [2]],
      ],
      [{ a: 1 }, { a: 1, b: null }],
    ]) {
      expect(canonicalJson(a, '')).not.toBe(canonicalJson(b, ''));
    }
  });

  test('firstDifference returns the path of the first difference', () => {
    expect(firstDifference({ a: [1, { b: 2 }] }, { a: [1, { b: 3 }] }, 'me')).toBe('me.a[1].b');
    expect(firstDifference({ a: 1 }, { a: 1, b: 2 }, 'me')).toBe('me.b');
    expect(firstDifference({ a: [] }, { a: {} }, 'me')).toBe('me.a');
  });
});

class Pile extends Array {}
const extended = (array: unknown[], key: PropertyKey) => Object.assign(array, { [key]: 1 });
const hiding = (key: PropertyKey) => Object.defineProperty({ a: 1 }, key, { value: 1, enumerable: false });

class Ballot {
  readonly round = 1;
}
const cycle: { self?: unknown } = {};
cycle.self = cycle;

test.each<[string, unknown, RegExp]>([
  ['a Map', { votes: new Map() }, /^state\.votes is a Map\. Keep its entries in a plain object/],
  ['a Set', { votes: new Set() }, /^state\.votes is a Set\. Keep its members in an array/],
  ['a Date', { at: [1, new Date(0)] }, /^state\.at\[1\] is a Date\. Use only/],
  ['a function', { later: () => 1 }, /^state\.later is a function\. Use only/],
  ['NaN', { n: Number.NaN }, /^state\.n is NaN\. Use only/],
  ['Infinity', { n: Number.POSITIVE_INFINITY }, /^state\.n is Infinity\. Use only/],
  ['minus Infinity', { n: Number.NEGATIVE_INFINITY }, /^state\.n is -Infinity\. Use only/],
  ['a class instance', { ballot: new Ballot() }, /^state\.ballot is a Ballot\. Use only/],
  ['undefined', { ballot: undefined }, /^state\.ballot is undefined \(use null/],
  ['a symbol', { s: Symbol('s') }, /^state\.s is a symbol\. Use only/],
  ['a bigint', { s: 1n }, /^state\.s is a bigint\. Use only/],
  ['a hole in an array', { list: new Array(2) }, /^state\.list\[0\] is undefined/],
  ['a typed array', { list: new Uint8Array(1) }, /^state\.list is a Uint8Array\. Use only/],
  ['a regular expression', { pattern: /x/ }, /^state\.pattern is a RegExp\. Use only/],
  ['an object with a symbol as a key', { [Symbol('s')]: 1 }, /^state is an object/],
  [
    'an instance of an Array subclass',
    { pile: Pile.from([1]) },
    /^state\.pile is an instance of an Array subclass \(Pile\)\. Use only/,
  ],
  [
    'an array with a null prototype',
    Object.setPrototypeOf([1], null),
    /^state is an instance of an Array subclass/,
  ],
  ['an array with a named property', { list: extended([1], 'more') }, /list is .* property more\. Use only/],
  [
    'an array with a symbol property',
    extended([], Symbol('s')),
    /^state is an array with the extra property Symbol\(s\)\. Use only/,
  ],
  [
    'a sparse array with a named property',
    extended(new Array(3), 'more'),
    /^state is .* property more\. Use only/,
  ],
  [
    'a non-enumerable property',
    [hiding('secret')],
    /^state\[0\] is an object with the non-enumerable or symbol property secret\. Use only/,
  ],
  [
    'a non-enumerable symbol property',
    hiding(Symbol('s')),
    /^state is an object with the non-enumerable or symbol property Symbol\(s\)\. Use only/,
  ],
  ['a boxed number', { n: Object(1) as unknown }, /^state\.n is a Number\. Use only/],
  ['a circular object', cycle, /^state\.self\.self\..* circular/],
  ['undefined under a key that needs quotes', { 'a b': [undefined] }, /^state\["a b"\]\[0\] is undefined/],
])('canonicalJson rejects %s and reports the path of the invalid value', (_, given, message) => {
  expect(() => canonicalJson(given, 'state')).toThrow(message);
  expect(() => canonicalJson(given, 'state')).toThrow(
    /null, booleans, finite numbers, strings, arrays and plain objects/,
  );
});

test('canonicalJson accepts an object without a prototype, and an object from another realm', async () => {
  const { runInNewContext } = await import('node:vm');
  expect(canonicalJson(Object.assign(Object.create(null) as object, { a: 1 }), '')).toBe('{"a":1}');
  expect(canonicalJson(runInNewContext('({ a: [1, { b: 2 }] })'), '')).toBe('{"a":[1,{"b":2}]}');
});
