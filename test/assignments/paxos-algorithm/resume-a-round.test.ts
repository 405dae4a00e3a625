// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../dist/index.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { applyEdits, type Edit, evaluateAfter } from '../shared/edit-cell.js';
import { STORED_PROPOSAL } from './resuming-leaders.js';

const { check } = library;

// test/assignments/mutation checks that three right designs pass.
test.each<[string, Edit, string]>([
  ['counts a duplicate', ['if (me.lasts.includes(from)) return;', ''], 'only the chosen'],
  ['forgets its proposal', ["stable: ['proposed'],", ''], 'one value in a round'],
  ['stores the senders but not their reports', ["['proposed']", "['proposed', 'lasts']"], 'only the chosen'],
  ['proposes again after a third Last', ['if (me.proposed !== null) return;', ''], 'one value in a round'],
  [
    'ignores the rounds of the reports',
    ['accepted.round > (me.highest?.round ?? 0)', 'true'],
    'only the chosen',
  ],
  [
    'ignores every report of a proposal',
    ['me.lasts.push(from);', 'if (accepted === null) me.lasts.push(from); else return;'],
    'Two acceptors are up',
  ],
  [
    'repeats its Begin only to the acceptors that have replied',
    [
      "['proposed'], start(me, node) {",
      "['proposed', 'lasts', 'highest'], start(me, node) { if (me.proposed !== null) { for (const to of me.lasts) node.send(to, { type: 'Begin', round: 3, value: me.proposed }); return; }",
    ],
    'After your leader restarts',
  ],
  [
    'sends its first Begin only to the acceptors that have replied',
    ['node.input; node.broadcast(', 'node.input; for (const to of me.lasts) node.send(to, '],
    'Two acceptors are up',
  ],
  [
    'gives up if its second Last is a duplicate',
    [
      'if (me.lasts.includes(from)) return; me.lasts.push(from);',
      'if (me.lasts.length === 2) return; me.lasts.push(from); if (me.lasts[0] === me.lasts[1]) return;',
    ],
    'arrives twice',
  ],
  [
    'remembers its proposal for only one restart',
    [
      "else node.broadcast({ type: 'Begin', round: 3, value: me.proposed });",
      "else { node.broadcast({ type: 'Begin', round: 3, value: me.proposed }); me.proposed = null; me.lasts = [1, 2, 3]; }",
    ],
    'one value in a round',
  ],
  ['waits for all acceptors', ['length < 2', 'length < 3'], 'Two acceptors are up'],
  [
    'does not repeat its Begin',
    ["else node.broadcast({ type: 'Begin', round: 3, value: me.proposed });", ''],
    'After your leader restarts',
  ],
])('a leader that %s fails', (_, edit, words) => {
  const cell = `import { machine } from 'quorumlab';\n${applyEdits(STORED_PROPOSAL, [edit])}`;
  expect(check.resumeRound(evaluateAfter(cell, library, '() => leader'))).toMatchObject({
    points: 0,
    message: expect.stringContaining(words),
  });
});

test('a leader that repeats its Begin after every Last and every restart passes', () => {
  const cell = applyEdits(STORED_PROPOSAL, [
    ['if (me.proposed === null) node.broadcast', 'node.broadcast'],
    ['else node.broadcast', 'if (me.proposed !== null) node.broadcast'],
    ['if (me.proposed !== null) return;', ''],
    ['if (me.lasts.includes(from)) return;', 'if (!me.lasts.includes(from))'],
    ['me.proposed = me.highest', 'me.proposed ??= me.highest'],
  ]);
  const createLeader = evaluateAfter(
    `import { machine } from 'quorumlab';\n${cell}`,
    library,
    '() => leader',
  );
  expect(check.resumeRound(createLeader).verdict).toBe('right');
});

test("neither the draft nor the chapter's leader earns a point", async () => {
  const { draftLeader, leader } = await evaluateCells('06', ['draftLeader', 'leader']);
  expect(check.resumeRound(() => draftLeader)).toMatchObject({ verdict: 'wrong', points: 0 });
  for (const attempts of [1, 3]) expect(check.resumeRound(() => leader(attempts)).points).toBe(0);
});
