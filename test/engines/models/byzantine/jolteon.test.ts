import { run, signingWith } from 'quorumlab';
import { expect, test } from 'vitest';
import jolteon, { bugs, formatTimeout } from './jolteon.ts';
import type { Inbox, Script } from './scripted-attack.ts';
import { collectVotes, corruptScript, listDecisions, runScript, signVote } from './scripted-attack.ts';

const { sign } = signingWith('symbolic');

const vote = (self: number, round: number, parent: number, value: string) =>
  signVote(self, 'Vote', round, { parent, value });
const timeOut = (self: number, round: number) => ({
  type: 'Timeout',
  round,
  signature: sign(self, formatTimeout(round, 0)),
  qc: null,
  tc: null,
});
const collectTimeouts = (self: number, inbox: Inbox, round: number) => ({
  round,
  timeouts: [...inbox, { from: self, message: timeOut(self, round) }]
    .filter(({ message }) => message.type === 'Timeout' && message.round === round)
    .map(({ from, message }) => ({
      signer: from,
      highRound: message.qc?.round ?? 0,
      signature: message.signature,
    })),
});

const SCRIPTS: Record<keyof typeof bugs, Script> = {
  // Rounds 1 and 3 certify one fork, and rounds 2 and 4 another. The traitor hides the QC of round 2 until it leads.
  'commit-across-gap': {
    traitor: 0,
    isHeld: ({ type, round }, { from, to, at }) =>
      (type === 'Vote' && (round === 1 || round === 3) && to !== 3) ||
      (type === 'Propose' && round === 2 && to === 3) ||
      (from === 3 && at >= 12),
    moves: [
      { at: 4, to: [1, 2], send: (self) => [timeOut(self, 1)] },
      { at: 14, to: [1, 2], send: (self) => [timeOut(self, 3)] },
      {
        at: 15.5,
        to: [1, 2],
        send(self, inbox) {
          const qc = collectVotes(self, inbox, 2, { parent: 0, value: 'A' });
          const tc = collectTimeouts(self, inbox, 3);
          return [
            { type: 'Propose', round: 4, value: 'A', qc, tc },
            vote(self, 4, 2, 'A'),
            vote(self, 5, 4, 'A'),
          ];
        },
      },
    ],
  },
  // Round 1 times out, and only node 3 sees rounds 2 and 3 commit. In round 4 the traitor shows the TC of round 1.
  'stale-tc': {
    traitor: 0,
    isHeld: ({ type, round }, { from, to, at }) =>
      (type === 'Propose' && round === 1) ||
      (type === 'Vote' && round === 3 && to !== 3) ||
      (from === 3 && at >= 9),
    moves: [
      { at: 11, to: [1, 2], send: (self) => [timeOut(self, 3)] },
      {
        at: 12,
        to: [1, 2],
        send: (self, inbox) => [
          { type: 'Propose', round: 4, value: 'B', qc: null, tc: collectTimeouts(self, inbox, 1) },
          vote(self, 4, 0, 'B'),
          vote(self, 5, 4, 'B'),
        ],
      },
    ],
  },
  // The traitor reveals the QC of round 1 just after the timeouts of round 2, so their TC does not report the committed block.
  'vote-after-timeout': {
    traitor: 2,
    inputs: ['A', 'B', 'A', 'A'],
    isHeld: ({ type, round }) => type === 'Vote' && round === 1,
    moves: [
      {
        at: 8.5,
        to: [0, 1],
        send(self, inbox) {
          const qc = collectVotes(self, inbox, 1, { parent: 0, value: 'B' });
          return [{ type: 'Propose', round: 2, value: 'B', qc, tc: null }];
        },
      },
      { at: 9, to: [1], send: (self) => [vote(self, 2, 1, 'B')] },
    ],
  },
};

test.each(Object.keys(bugs) as (keyof typeof bugs)[])(
  'a traitor splits the decision with %s, and not without it',
  (bug) => {
    const script = SCRIPTS[bug];
    expect(listDecisions(runScript(jolteon({ bug }), script))).toEqual(expect.arrayContaining(['A', 'B']));
    expect(new Set(listDecisions(runScript(jolteon(), script)).filter((one) => one !== null)).size).toBe(1);
  },
);

test('nodes decide the value of the first leader if nobody fails', () => {
  expect(listDecisions(run(jolteon()))).toEqual(['B', 'B', 'B', 'B']);
});

test.each(Object.entries(SCRIPTS))('malformed copies of the messages against %s do no harm', (_, script) => {
  const decisions = listDecisions(runScript(jolteon(), corruptScript(script)));
  expect(decisions).not.toContain(null);
  expect(new Set(decisions).size).toBe(1);
});
