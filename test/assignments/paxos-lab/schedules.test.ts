/* Single checks of the stages, without the searches that precede them. `npm run bench -- labs` runs whole stages. */
// @module-tag long
import { expect, test } from 'vitest';
import { storePartitions, storeRecovery } from '../../../src/assignments/paxos-lab/store-stage.js';
import {
  warmUpBasic,
  warmUpLiveness,
  warmUpRecovery,
  warmUpSafety,
} from '../../../src/assignments/paxos-lab/warm-ups.js';
import type { Finding, Witness } from '../../../src/assignments/shared/feedback.js';
import * as library from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { buildCell, type Edit, evaluateCell } from './answers.js';
import { DESIGNS, type Design } from './leader-mistakes.js';
import { MISTAKES, type Mistake } from './mistakes.js';

function runCheck({ definition }: typeof storePartitions, name: string, cell: string): Finding {
  const checks = definition.checks as Record<string, (answer: unknown) => Finding>;
  return checks[name]?.(evaluateCell(cell, library)) as Finding;
}

function expectViolation(finding: Finding, property: string): void {
  expect(finding).toMatchObject({ verdict: 'wrong', property });
  const witness = finding.witness as Witness;
  const { system, moves, faults } = witness;
  expect(witness.property.holds(library.replay(system, moves).end, system)).toBe(false);
  // `play` refuses moves that exceed the faults.
  expect(() => library.play(system, { from: moves, faults })).not.toThrow();
}

test.each([
  ['numbers its ballots for three nodes', warmUpSafety, 'larger clusters'],
  ['starts each round from a timer, and forgets its promise', warmUpRecovery, 'two clients and a restart'],
  ['starts each round from a timer, and forgets its attempts', warmUpRecovery, 'one client and a restart'],
  ['polls for a request, and forgets its promise', warmUpRecovery, 'interrupted ballots'],
  ['greets the others before it leads, and forgets its attempts', warmUpRecovery, 'interrupted ballots'],
  ['starts phase 2 from a timer, and forgets its promise', warmUpRecovery, 'interrupted ballots'],
  ['accepts without raising the promise', warmUpLiveness, 'interrupted ballots'],
  ['takes three nodes for a majority of any cluster', warmUpBasic, 'a minority retries'],
  ['ignores a request for the empty string', warmUpBasic, 'one request'],
  ['prefers its own value to the empty string', warmUpSafety, 'an empty value'],
  ['does not store an accepted empty string', warmUpRecovery, 'an empty value and a restart'],
  ['takes an empty result for no result', storePartitions, 'empty values'],
] as const)('the lab finds a counterexample for a solution that %s', (name, stage, check) => {
  const { solution, edits, property } = MISTAKES.find((one) => one.name === name) as Mistake;
  expectViolation(runCheck(stage, check, buildCell(solution, edits)), property);
});

test.each(['two requests', 'three nodes', 'interrupted ballots', 'larger clusters'])(
  'the search "%s" does not pass an answer that never decides',
  (name) => {
    const idle =
      "import { role } from 'quorumlab'; const myPaxos = role({ start: () => ({}), on: { Request: (me) => me } });";
    expect(runCheck(warmUpSafety, name, idle).verdict).toBe('not checked');
  },
);

test.each([
  ['classic-paxos', 'Your timers were left out.'],
  ['timer-paxos', 'Timers that you set while sending were left out.'],
] as const)('an exhaustive search of %s says which timers it left out', (solution, note) => {
  const { message } = runCheck(warmUpSafety, 'two requests', buildCell(solution));
  expect(message).toContain('an exhaustive search');
  expect(message).toContain(note);
});

test.each([
  ['Raft', 'does not store its vote'],
  ['Multi-Paxos', 'reads from a deposed leader'],
  // Further bugs that the same search finds.
  ...addForRelease(
    ['Raft', 'compares only the lengths of logs'],
    ['Raft without a no-op', "commits an earlier term's entry by counting"],
    ['Viewstamped Replication', 'truncates on a repeated StartView'],
  ),
])('the lab finds a non-linearizable run of a store based on %s that %s', (name, mistake) => {
  const { solution, edits, mistakes } = DESIGNS.find((one) => one.name === name) as Design;
  const cell = buildCell(solution, [...edits, ...(mistakes[mistake] as Edit[])]);
  const stage = mistake.startsWith('does not store') ? storeRecovery : storePartitions;
  expectViolation(runCheck(stage, 'changing majorities', cell), 'linearizable');
});

test('a handler exception that occurs only after a leader change is reported with the steps that led to it', () => {
  const cell = buildCell('raft-store', [
    [
      'if (isNew) me.log',
      'if (isNew && prev < me.log.length) throw new Error("conflict"); if (isNew) me.log',
    ],
  ]);
  const { verdict, message, run } = runCheck(storePartitions, 'changing majorities', cell);
  expect(verdict).toBe('wrong shape');
  expect(message).toMatch(/on Append.*conflict/s);
  expect(JSON.stringify(run?.events)).toContain('election');
});

test('the edits that inject each test bug change the source of its store implementation', () => {
  for (const { solution, edits, mistakes } of DESIGNS)
    for (const more of Object.values(mistakes))
      expect(buildCell(solution, [...edits, ...more])).not.toBe(buildCell(solution, edits));
});

test('the scripted ballots judge a Paxos that sends heartbeats while it waits to lead', () => {
  const heartbeats = [
    ["node.setTimer('lead', 0);", "node.setTimer('lead', 10);"],
    [
      'timer: {',
      "start(me, node) { node.setTimer('beat', 1); }, timer: { beat(me, node) { node.broadcast({ type: 'Beat' }); node.setTimer('beat', 1); },",
    ],
    ['Success(_me', 'Beat() {}, Success(_me'],
  ] as const;
  const right = buildCell('timer-paxos', heartbeats);
  const wrong = buildCell('timer-paxos', [...heartbeats, ['if (round < me.promised) return;', '']]);
  for (const name of ['larger clusters', 'interrupted ballots'])
    expect(runCheck(warmUpSafety, name, right).verdict).toBe('right');
  expectViolation(runCheck(warmUpSafety, 'larger clusters', wrong), 'agreement');
});
