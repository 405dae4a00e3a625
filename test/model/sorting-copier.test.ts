import { expect, test } from 'vitest';
import { SortingCopier } from '../../src/model/values/sorting-copier.js';

test('the copy of a canonical dictionary keeps a key named __proto__', () => {
  const copier = new SortingCopier({ isCanonical: true });
  // The first value shows the copier that this place holds dictionaries.
  copier.copy({ 0: 1 });
  const copy = copier.copy(JSON.parse('{ "0": 1, "__proto__": 2 }'));
  expect(Object.keys(copy as object)).toEqual(['0', '__proto__']);
});
