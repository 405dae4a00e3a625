/** The merge of one cell's text, without a browser. */
// @module-tag quick
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasLines, hasLostText, mergeText, restoreText } from '../../jupyterlab/merge-text.js';

const toText = (lines: string) => lines.replaceAll(' ', '\n');

test.each([
  ['lines that are apart', 'a b c d e', 'A b c d E', 'a b C d e', 'A b C d E', ''],
  ['neighbouring lines', 'a b', 'A b', 'a B', 'A B', ''],
  ['the same change', 'a b c', 'A b C', 'A b c', 'A b C', ''],
  ['a deletion and an edit of one line', 'a b c', 'a c', 'a B c', 'a B c', ''],
  ['an insertion above an edited line', 'a b', 'a new b', 'a B', 'a new B', ''],
  ['the same line', 'a b c d', 'a ours c D', 'a theirs c d', 'a theirs ours c D', 'theirs ours'],
  ['insertions at one place', 'a', 'a ours', 'a theirs', 'a theirs ours', 'theirs ours'],
  ['an empty cell', '', 'ours', 'theirs', 'theirs ours', 'theirs ours'],
])('merges %s', (_, base, ours, theirs, merged, twice) => {
  const { text, doubled } = mergeText(toText(base), toText(ours), toText(theirs));
  expect([text, doubled.join(' ')]).toEqual([toText(merged), twice]);
});

test.each([
  ['an overwritten line', 'a old c', 'a new c', 'a old new c', 'old new'],
  ['a deleted line beside a later one', 'a b c', 'a c d', 'a b c d', ''],
  ['the end of a line', 'x=1+2', 'x=1', 'x=1+2', ''],
  ['a deleted line below one that was typed on', 'x y', 'x+1', 'x+1 y', ''],
  ['a deleted line above one that was typed on', 'y x', 'x+1', 'y x+1', ''],
  ['an emptied cell', 'a b', '', 'a b', ''],
])('restores %s, and removes nothing', (_, earlier, present, restored, twice) => {
  const { text, doubled } = restoreText(toText(earlier), toText(present));
  expect([text, doubled.join(' ')]).toEqual([toText(restored), twice]);
});

test.each([
  ['first x=1 x=22 last', true],
  ['x=1', false],
  ['x=2', false],
])('%j has both versions of a line: %s', (text, hasBoth) => {
  expect(hasLines(toText(text), ['x=1', 'x=2'])).toBe(hasBoth);
});

test('a merge has each new line once and in order, and every line that neither side has removed', () => {
  const edits = fc.array(fc.constantFrom('keep', 'keep', 'delete', 'replace', 'insert'), {
    minLength: 6,
    maxLength: 6,
  });
  const base = ['0', '1', '2', '3', '4', '5'];
  const edit = (actions: string[], side: string) =>
    base.flatMap(
      (line, i) => ({ delete: [], replace: [side + i], insert: [line, side + i] })[actions[i]!] ?? [line],
    );
  const seen = new Set<boolean>();
  fc.assert(
    fc.property(edits, edits, (first, second) => {
      const [ours, theirs] = [edit(first, 'o'), edit(second, 't')];
      const { text, doubled } = mergeText(base.join('\n'), ours.join('\n'), theirs.join('\n'));
      const merged = text.split('\n');
      const listNew = (lines: string[], side: string) => lines.filter((line) => line.startsWith(side));
      expect([listNew(merged, 'o'), listNew(merged, 't')]).toEqual([
        listNew(ours, 'o'),
        listNew(theirs, 't'),
      ]);
      for (const line of base)
        if (ours.includes(line) && theirs.includes(line)) expect(merged).toContain(line);
      seen.add(doubled.length > 0);
    }),
    { numRuns: 1000 },
  );
  expect(seen.size).toBe(2);
});

test.each([
  ['x = 42;', 'x = 4;', true],
  ['4', 'The answer is 14.', true],
  ['x = 4;', 'y = 1; x = 14;', true],
  ['a < b', 'a b', true],
  ['ans', 'answer', false],
  ['a b', 'first a\n  b last', false],
])('%j becoming %j loses text: %s', (before, after, isLost) => {
  expect(hasLostText(before, after)).toBe(isLost);
});
