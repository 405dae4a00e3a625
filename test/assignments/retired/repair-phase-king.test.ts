/* In the release tier, test/updates/answered-workbook.test.ts grades the draft with all its repairs. */
// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../src/index.js';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.js';
import { DRAFT, REPAIRS } from './phase-king-repairs.js';

const grade = (edits: readonly Edit[]) =>
  library.check.repairedKing(evaluateAfter(applyEdits(DRAFT, edits), library, 'draftKing'));

test.each([
  ['the threshold for proposing', 2],
  ['the threshold for being sure', 0],
  ["the king's identity", 0],
])('check.repairedKing finds a consistency violation if the bug in %s is left unfixed', (left, points) => {
  const edits = Object.entries(REPAIRS).flatMap(([name, edit]) => (name === left ? [] : [edit]));
  expect(grade(edits)).toMatchObject({ verdict: 'wrong', points, property: 'consistency' });
});

test("check.repairedKing awards no points for the library's phase king, which needs n > 4k", () => {
  expect(library.check.repairedKing((traitors) => library.phaseKingNode(traitors, 2)).points).toBe(0);
});

test('check.repairedKing awards full points to a repaired draft that relies on each message having a bit', () => {
  const trusting: Edit = ['if (message.bit !== 0 && message.bit !== 1) return;', 'message.bit.toFixed();'];
  expect(grade([...Object.values(REPAIRS), trusting])).toMatchObject({ verdict: 'right', points: 4 });
});

test('check.repairedKing refuses adoption on 2k proposals, which fails only with two traitors, and lists what was sent', () => {
  const { points, message } = grade([
    ...Object.values(REPAIRS),
    ['> traitors) me.bit', '>= 2 * traitors) me.bit'],
  ]);
  expect(points).toBe(2);
  // Three loyal proposals and two lies make a node sure, while the loyal king adopts nothing.
  expect(message).toContain('Propose [0 – 0 0 –], King [1 – – – –]');
  expect(message).toContain('They decide [0 0 1 – –]');
});

test.each<[string, Edit]>([
  ['proposing on one vote too few', ['>= node.nodes - traitors', '> node.nodes - 2 * traitors']],
  ['being sure on k + 2 proposals', ['> 2 * traitors', '>= traitors + 2']],
])('check.repairedKing refuses %s with two traitors', { tags: ['release'] }, (_, edit) => {
  expect(grade([...Object.values(REPAIRS), edit])).toMatchObject({
    points: 2,
    message: expect.stringContaining('n = 7'),
  });
});
