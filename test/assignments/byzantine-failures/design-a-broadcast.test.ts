// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../dist/index.js';
import { displaySymbol } from '../../../dist/jupyter/display.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { chooseByTier } from '../../support/release-tier.js';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.js';
import { BROADCAST_DESIGNS, BROADCAST_RIVALS, COMMANDER_FIRST } from './broadcast-designs.js';

const { check, machine } = library;
type Size = library.ProtocolSize;

const checkCell = (cell: string) =>
  check.broadcastInRounds(evaluateAfter(cell, library, '(size) => library.inRounds(define(size))'));
const checkEdited = (...edits: Edit[]) => checkCell(applyEdits(COMMANDER_FIRST, edits));

const designs = Object.entries(BROADCAST_DESIGNS);

test.each(chooseByTier({ ci: designs.slice(0, 1), release: designs }))(
  'a broadcast with %s is proved',
  (_, cell) => {
    const { verdict, message, details } = checkCell(cell);
    expect(verdict).toBe('right');
    expect(message).toBe('All 3 checks passed.');
    expect(details?.[1]).toContain('Proved for n = 7 and k = 2');
  },
);

const NO_FIRST_VOTE: Edit = ['votes >= quorum ? winner : null', 'winner'];

test.each<[string, Edit[], number]>([
  ['obeys every king', [['else if (!me.isSure)', 'else']], 0],
  ['overrules a king with a majority', [['= nodes - traitors', '= Math.floor(nodes / 2) + 1']], 0],
  ['has a quorum of 2k + 1 at every size', [['= nodes - traitors', '= 2 * traitors + 1']], 2],
  ['waits for all votes', [['= nodes - traitors', '= nodes']], 0],
  ['has a king too few', [['3 * traitors + 1', '3 * traitors - 2']], 0],
  ['has the same rounds for every k', [['3 * traitors + 1', '4']], 1],
  ['never abstains', [NO_FIRST_VOTE], 0],
  ['has a phase too many', [['3 * traitors + 1', '3 * traitors + 4']], 3],
])('a broadcast that %s earns only partial credit', (_, edits, points) => {
  expect(checkEdited(...edits)).toMatchObject({ verdict: 'wrong', points });
});

test('no protocol of notebook 09 earns a point', async () => {
  const { floodSet, obeyKings, overruleKings, overruleByQuorum, kings } = await evaluateCells('09', [
    'floodSet',
    'obeyKings',
    'overruleKings',
    'overruleByQuorum',
    'kings',
  ]);
  const byMajority = (size: Size) => overruleKings(size, Math.floor(size.nodes / 2) + 1);
  for (const build of [floodSet, obeyKings, byMajority, overruleByQuorum, kings])
    expect(check.broadcastInRounds((size) => build(size).roles[0])).toMatchObject({ points: 0 });
  expect(check.broadcastInRounds(kings).message).toContain('must return the role, not a system');
});

test('a role that is not in rounds is refused, because it cannot be proved', () => {
  const idle = machine<object, never>({ state: () => ({}) });
  expect(check.broadcastInRounds(() => idle)).toMatchObject({
    verdict: 'wrong shape',
    message: expect.stringContaining('inRounds'),
  });
});

test('a value that is not declared is an error in the answer', () => {
  expect(checkEdited(['? winner : null', '? winner + 2 : null'])).toMatchObject({
    verdict: 'wrong shape',
    message: expect.stringContaining('Add it to `values`'),
  });
});

test('an attack is shown as a table of rounds', async () => {
  const shown = await checkEdited(['else if (!me.isSure)', 'else'])[displaySymbol]();
  expect(shown['text/plain']).toMatch(/With n = 4 and k = 1, .*\nTable of rounds/);
});

test('an attack at a larger size is shown below the tick, and is not folded', async () => {
  const shown = await checkCell(BROADCAST_RIVALS['needs n / 2 + 1 in both votes'])[displaySymbol]();
  expect(shown['text/plain']).toMatch(/^✓ right .*With n = 8 and k = 2, .*\nTable of rounds/);
  expect(String(shown['text/html']).replace(/<details>.*?<\/details>/gs, '')).toContain('Table of rounds');
});
