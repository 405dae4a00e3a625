// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../dist/index.js';
import { right } from '../../grading/correct-answers.js';
import { gradeSources } from '../../grading/grade-sources.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.js';
import { COMMIT_DESIGNS, SPREAD_READY } from './commit-designs.js';

const { check, machine } = library;
const cells = await evaluateCells('03b', ['twoPhase', 'threePhase', 'deputies', 'hasty', 'careful']);

const checkCell = (cell: string) =>
  check.commitInRounds(evaluateAfter(cell, library, '(...size) => library.inRounds(define(...size))'));

test.each(Object.entries(COMMIT_DESIGNS))('a protocol that %s is proved', (_, cell) => {
  const { verdict, message, details } = checkCell(cell);
  expect(verdict).toBe('right');
  expect(message).toBe('All 3 checks passed.');
  expect(details?.[1]).toContain('for n = 5 and f = 3');
});

const QUICK = 'round === 2 && isUnanimous';
const FIRST = "isUnanimous ? 'ready' : null";
const endAfter = (rounds: string): Edit[] => [
  ['rounds: crashes + 2', `rounds: ${rounds}`],
  ['=== crashes + 2', `=== ${rounds}`],
];

test.each<[string, Edit[], number, string]>([
  ['waits if it is uncertain', [['=== crashes + 2', '=== crashes + 2 && me.said']], 0, 'neither crashes nor'],
  ['commits if it is uncertain', [[": 'abort'", ": 'commit'"]], 0, 'one has voted no'],
  ['commits without a round of ready', [[QUICK, 'round === 1 && isUnanimous']], 1, 'decide differently'],
  ['commits as soon as it hears ready', [[QUICK, "heard.includes('ready')"]], 1, 'decide differently'],
  [
    'does not repeat ready',
    [["heard.includes('ready')", "round === 2 && heard.includes('ready')"]],
    1,
    'decide differently',
  ],
  [
    'cannot commit alone',
    [['=== crashes + 2', '=== crashes + 2 && heard.filter(Boolean).length !== 1']],
    1,
    'n = 3 and f = 2',
  ],
  ['always aborts', [[FIRST, 'null']], 0, 'all have voted yes'],
  ['decides a vote', [[": 'abort'", ": 'no'"]], 0, 'something other than'],
  ['has three rounds for every f', endAfter('3'), 1, 'f = 3'],
  ['has n rounds', endAfter('nodes'), 2, 'at most 3 are allowed'],
  ['has f rounds', endAfter('crashes'), 0, 'decide differently'],
  ['never commits early', [[QUICK, 'false']], 3, 'by the end of round 2'],
])('a protocol that %s fails', (_, edits, points, reason) => {
  const message = expect.stringContaining(reason);
  expect(checkCell(applyEdits(SPREAD_READY, edits))).toMatchObject({ verdict: 'wrong', points, message });
});

test.each([
  ['twoPhase', 'waits', /neither crashes nor decides/],
  ['twoPhase', 'aborts', /decide differently/],
  ['twoPhase', 'commits', /decide differently|voted no/],
  ['threePhase', 'hasty', /takes 6 rounds/],
  ['threePhase', 'careful', /takes 6 rounds/],
])("the notebook's %s with the deputy %s earns no point", (protocol, deputy, reason) => {
  const feedback = check.commitInRounds((...size) => cells[protocol](...size, cells[deputy]).roles[0]);
  expect(feedback).toMatchObject({ verdict: 'wrong', points: 0, message: expect.stringMatching(reason) });
});

test('an error that needs a crash is reported, and earns no point', () => {
  const edit: Edit = [
    'const isUnanimous',
    "if (round > 1 && me.said && heard.includes(null)) throw new Error('Oops');\nconst isUnanimous",
  ];
  expect(checkCell(applyEdits(SPREAD_READY, [edit]))).toMatchObject({
    verdict: 'wrong shape',
    points: 0,
    message: expect.stringContaining('Oops'),
  });
});

test('a system, or a role that is not in rounds, is refused with advice', () => {
  expect(check.commitInRounds(cells.threePhase).message).toContain('must return the role, not a system');
  expect(check.commitInRounds(() => machine<object, never>({ state: () => ({}) })).message).toContain(
    'inRounds',
  );
});

test("the grader's sandbox proves an answer that names its rounds", async () => {
  expect(await gradeSources([right.commitInRounds!])).toContainEqual(
    expect.objectContaining({ verdict: 'right', points: 4 }),
  );
});
