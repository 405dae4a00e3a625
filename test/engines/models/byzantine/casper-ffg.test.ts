import { run } from 'quorumlab';
import { expect, test } from 'vitest';
import casperFfg, { bugs } from './casper-ffg.ts';
import type { Inbox, Script } from './scripted-attack.ts';
import { collectVotes, corruptScript, listDecisions, runScript, signVote } from './scripted-attack.ts';

// A checkpoint is written as a string, with one letter per block.
const toLink = (source: string, target: string) => ({ source: [...source], target: [...target] });
const propose = (target: string) => ({ type: 'Propose', target: [...target] });
const vote = (self: number, source: string, target: string) =>
  signVote(self, 'Vote', target.length, toLink(source, target));
const revealLink = (self: number, inbox: Inbox, target: string) => ({
  type: 'Forward',
  certificate: collectVotes(self, inbox, target.length, toLink('', target)),
});

const SCRIPTS: Record<keyof typeof bugs, Script> = {
  // Only node 1 sees B finalized. The others then vote from genesis, around their vote of epoch 2.
  'bug-1': {
    traitor: 3,
    isHeld: ({ type, round }, { to }) => type === 'Forward' || (type === 'Vote' && round === 2 && to !== 1),
    moves: [
      { at: 6, to: [0, 2], send: (self) => [propose('AAA'), vote(self, '', 'AAA')] },
      { at: 9, to: [0, 2], send: (self) => [vote(self, 'AAA', 'AAAA')] },
    ],
  },
  // The traitor reveals the links of epochs 1 and 2 one epoch late, so two forks leapfrog each other.
  'bug-2': {
    traitor: 0,
    isHeld: ({ type, round }, { to }) =>
      type === 'Forward' || (type === 'Vote' && (round <= 2 || (round === 3 && to !== 3))),
    moves: [
      { at: 4.5, to: [1, 2, 3], send: (self, inbox) => [revealLink(self, inbox, 'B')] },
      { at: 8, to: [1, 2], send: (self, inbox) => [revealLink(self, inbox, 'AA')] },
      { at: 9, to: [1, 2], send: (self) => [propose('AAAA'), vote(self, 'AA', 'AAAA')] },
      { at: 12, to: [1, 2], send: (self) => [vote(self, 'AAAA', 'AAAAB')] },
    ],
  },
  // Only node 3 sees AA finalized. The traitor then reveals the link of epoch 1, which is on another fork.
  'bug-3': {
    traitor: 0,
    isHeld: ({ type, round }, { to }) =>
      type === 'Forward' || (type === 'Vote' && (round === 1 || (round === 3 && to !== 3))),
    moves: [
      { at: 8, to: [1, 2], send: (self, inbox) => [revealLink(self, inbox, 'B')] },
      { at: 9, to: [1, 2], send: (self) => [propose('BBBB'), vote(self, 'B', 'BBBB')] },
      { at: 12, to: [1, 2], send: (self) => [vote(self, 'BBBB', 'BBBBB')] },
    ],
  },
};

test.each(Object.keys(bugs) as (keyof typeof bugs)[])(
  'a traitor splits the decision with %s, and not without it',
  (bug) => {
    const script = SCRIPTS[bug];
    expect(listDecisions(runScript(casperFfg({ bug }), script))).toEqual(expect.arrayContaining(['A', 'B']));
    expect(new Set(listDecisions(runScript(casperFfg(), script)).filter((one) => one !== null)).size).toBe(1);
  },
);

test('nodes decide the value of the first leader if nobody fails', () => {
  expect(listDecisions(run(casperFfg()))).toEqual(['B', 'B', 'B', 'B']);
});

test.each(Object.entries(SCRIPTS))('malformed copies of the messages against %s do no harm', (_, script) => {
  const decisions = listDecisions(runScript(casperFfg(), corruptScript(script)));
  expect(decisions).not.toContain(null);
  expect(new Set(decisions).size).toBe(1);
});
