import { expect, test } from 'vitest';
import { Copier } from '../../src/model/values/generated-copier.js';

/** Returns a copier that has generated its code for the keys of `value`, and a copy made by that code. */
function prepare(value: object) {
  const copier = new Copier();
  copier.copy(value);
  return { copier, previous: copier.copy(value) as { term: number; votes: number[] } };
}

test('Copier returns the previous state object if all fields are identical, and a new object otherwise', () => {
  const { copier, previous } = prepare({ term: 0, votes: [1] });
  expect(copier.copy({ ...previous }, previous)).toBe(previous);
  expect(copier.copy({ ...previous, votes: [2] }, previous)).toEqual({ term: 0, votes: [2] });
  expect(copier.copy({ ...previous }, { ...previous, extra: 1 })).toEqual({ term: 0, votes: [1] });
  expect(previous).toEqual({ term: 0, votes: [1] });
});

test('Copier validates a nested value even if it is reused from the previous state', () => {
  const { copier, previous } = prepare({ term: 0, votes: [1] });
  previous.votes.push(Number.NaN);
  expect(() => copier.copy({ ...previous }, previous)).toThrow(/NaN/);
});
