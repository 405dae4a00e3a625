import { run } from 'quorumlab';
import { expect, test } from 'vitest';
import { corruptScript, listDecisions, runScript, type Script, signVote } from './scripted-attack.ts';
import simplex, { type bugs } from './simplex.ts';

const propose = (view: number, value: string) => ({ type: 'Propose', view, parent: -1, value });
const support = (self: number, view: number, value: string) =>
  ['Vote', 'Finalize'].map((type) => signVote(self, type, view, value));

const SCRIPTS: Record<keyof typeof bugs, Script> = {
  // A late proposal gets view 0 both skipped and finalized. The next leader sees only the skip.
  'finalize-after-skip': {
    traitor: 0,
    isHeld: ({ type, round }, { to }) => type === 'Forward' || (type === 'Vote' && round === 0 && to === 1),
    moves: [
      { at: 2.5, to: [1, 2, 3], send: () => [propose(0, 'A')] },
      { at: 4, to: [2], send: (self) => [signVote(self, 'Finalize', 0, 'A')] },
      { at: 6, to: [1, 3], send: (self) => support(self, 1, 'B') },
    ],
  },
  // Only node 0 sees view 0 finalized. View 1 is skipped, and in view 2 the traitor starts again from genesis.
  'last-skip-only': {
    traitor: 2,
    isHeld: ({ type, round, view }, { to }) =>
      type === 'Forward' || (type === 'Finalize' && round === 0 && to !== 0) || view === 1,
    moves: [
      { at: 6, to: [1, 3], send: (self) => [signVote(self, 'Skip', 1)] },
      { at: 7, to: [1, 3], send: (self) => [propose(2, 'B'), ...support(self, 2, 'B')] },
    ],
  },
  // Only node 1 sees view 0 notarized. It leaves, and the other two are too few to skip the view.
  'no-forwarding': {
    traitor: 0,
    moves: [
      { at: 0, to: [1, 2], send: () => [propose(0, 'A')] },
      { at: 1, to: [1], send: (self) => [signVote(self, 'Vote', 0, 'A')] },
    ],
  },
};

test.each(['finalize-after-skip', 'last-skip-only'] as const)(
  'a traitor splits the decision with %s, and not without it',
  (bug) => {
    const script = SCRIPTS[bug];
    expect(listDecisions(runScript(simplex({ bug }), script))).toEqual(expect.arrayContaining(['A', 'B']));
    expect(new Set(listDecisions(runScript(simplex(), script)).filter((one) => one !== null)).size).toBe(1);
  },
);

test('a traitor stalls a timely network for ever with no-forwarding, and not without it', () => {
  const script = SCRIPTS['no-forwarding'];
  const stalled = runScript(simplex({ bug: 'no-forwarding' }), script);
  expect(listDecisions(stalled)).toEqual([null, null, null]);
  expect([stalled.finished, stalled.stoppedAt]).toEqual([true, undefined]);
  expect(listDecisions(runScript(simplex(), script))).toEqual(['A', 'A', 'A']);
});

test('nodes decide the value of the first leader if nobody fails', () => {
  expect(listDecisions(run(simplex()))).toEqual(['A', 'A', 'A', 'A']);
});

test.each(Object.entries(SCRIPTS))('malformed copies of the messages against %s do no harm', (_, script) => {
  const decisions = listDecisions(runScript(simplex(), corruptScript(script)));
  expect(decisions).not.toContain(null);
  expect(new Set(decisions).size).toBe(1);
});
