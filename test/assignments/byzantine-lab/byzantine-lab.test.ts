/*
 * A quick subset. test/grading/workbook-labs.test.ts grades the stages with points, and `npm run bench -- labs` runs
 * every solution and every mistake.
 */
// @module-tag long
import { expect, test } from 'vitest';
import * as library from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { ARGUMENTS, buildCell, evaluateCell, SOLUTIONS, type Stage } from './answers.js';
import { MISTAKES } from './mistakes.js';

const { brachaNode, check, decide, oralGeneral, replay, role, setTimer, silent, todo } = library;

const checkStage = (stage: Stage, cell: string) => check[stage](evaluateCell(cell, library, stage));

test.each(SOLUTIONS.slice(0, chooseByTier({ ci: 1, release: Infinity })))(
  'the reference solution "%s" splits the vote and implements OM(1)',
  (name) => {
    expect(checkStage('splitVote', buildCell(name))).toMatchObject({ verdict: 'right', points: 3 });
    expect(checkStage('oralOne', buildCell(name))).toMatchObject({ verdict: 'right', points: 4 });
  },
);

test.each([
  ['oralMany', 5],
  ['reliableBroadcast', 6],
] as const)('a right answer to %s in a released copy keeps its %i points', (stage, points) => {
  expect(checkStage(stage, buildCell('frugal'))).toMatchObject({ verdict: 'right', points });
});

test('the edits that inject each test bug change the source of its reference solution', () => {
  for (const { solution, edits } of MISTAKES)
    expect(buildCell(solution, edits)).not.toBe(buildCell(solution));
});

test.each([
  ['splits by the parity of ids', 'decide 0 and 0'],
  ['breaks a tie with its own value', 'OM(1) with 4 nodes'],
  ['trusts the path', 'Compare the path with `from`'],
  ['accepts a relay from the commander', 'Compare the path with `from`'],
  ['counts invented paths', 'invents a path'],
  ['counts a repeated order twice', 'same path more than once'],
  ['accepts a late order', 'after its round'],
  ['waits for every relay', 'has not decided after 4 ms'],
  ['stops at OM(1)', 'OM(2) with 7 nodes'],
  ['counts an echo twice', 'repeats a message'],
  ['echoes an Initial from anyone', 'does not come from the sender'],
  ['delivers on k + 1 readies', 'has not delivered'],
  ['delivers on k + 2 readies', 'n = 7'],
  ['relies on node 1', 'has not delivered'],
  ['sends Ready again and again', 'twice'],
])('a solution with the bug "%s" earns no points, and gets an explanation', (name, explanation) => {
  const { stage, properties, solution, edits } = MISTAKES.find((one) => one.name === name)!;
  const { points, property, message, run, witness, play } = checkStage(stage, buildCell(solution, edits));
  expect(points).toBe(0);
  expect(properties).toContain(property);
  expect(message).toContain(explanation);
  if (stage === 'splitVote') return;
  const { system, moves, faults } = witness!;
  expect(replay(system, moves, { faults }).end).toEqual(run?.end);
  expect(JSON.stringify(run?.end)).not.toContain('balance');
  expect(play).not.toThrow();
});

test('a broadcast that violates totality only when n > 3k + 1 loses the points for more nodes', () => {
  const { stage, solution, edits } = MISTAKES.find(({ name }) => name === 'joins half of the nodes')!;
  const { points, property, message, run, play } = checkStage(stage, buildCell(solution, edits));
  expect({ points, property }).toEqual({ points: 4, property: 'totality' });
  expect(message).toContain('n = 6, k = 1');
  expect(message).toContain('Initial 1 to nodes 1, 2, 3 and 4; Echo 1 to nodes 1 and 2; Ready 1 to node 1.');
  expect(run?.end.nodes.map(({ decisions }) => decisions.length)).toEqual([0, 1, 0, 0, 0, 0]);
  expect(play).not.toThrow();
});

test('an answer whose timers use up the events of a run is left to the teacher', () => {
  const poll = () => [{}, setTimer('poll', 0.001)] as const;
  const polling = role({ start: poll, timer: { poll } });
  expect(check.splitVote(polling).verdict).toBe('not checked');
  expect(check.oralOne(polling).verdict).toBe('not checked');
});

test.each(Object.keys(ARGUMENTS) as Stage[])(
  'the lab stage %s awards no points for a stub, a silent node or a constant decision',
  (stage) => {
    const grade = (answer: unknown) =>
      check[stage]((stage === 'splitVote' || stage === 'oralOne' ? answer : () => answer) as never);
    expect(grade(role({ start: () => todo() }))).toMatchObject({ verdict: 'not started', points: 0 });
    expect(grade(silent)).toMatchObject({ verdict: 'wrong', points: 0 });
    for (const value of [0, 1, 2])
      expect(grade(role({ start: () => [{}, decide(value)] }))).toMatchObject({
        verdict: 'wrong',
        points: 0,
      });
  },
);

test("submitting the library's own protocols earns no points, even behind a message adapter", () => {
  expect(check.oralOne(oralGeneral(1, 2)).points).toBe(0);
  expect(check.oralMany((m) => oralGeneral(m, 2)).points).toBe(0);
  expect(check.reliableBroadcast(brachaNode).points).toBe(0);
  const translated = `
    import { brachaNode } from 'quorumlab';
    const out = (step) => !Array.isArray(step) ? step : step.map((part, i) =>
      i > 0 && part.message ? { ...part, message: { type: part.message.type, value: part.message.bit } } : part);
    const myBroadcast = (k) => {
      const { start, on } = brachaNode(k);
      const handle = (me, { type, value }, from, self) => out(on[type](me, { type, bit: value & 1 }, from, self));
      return { start: (self) => out(start(self)), on: { Initial: handle, Echo: handle, Ready: handle } };
    };`;
  expect(checkStage('reliableBroadcast', translated)).toMatchObject({ points: 0, property: 'integrity' });
});

test('the checks reject an extra field in an oral message, and a timer or a coin in reliable broadcast', () => {
  const signed = buildCell('textbook', [['path: [...path, self.id],', 'path: [...path, self.id], seal: 7,']]);
  expect(checkStage('oralOne', signed).message).toContain('must be exactly');
  const waiting = role({ start: () => [{}, setTimer('wait', 1)], timer: { wait: (me) => me } });
  expect(check.reliableBroadcast(() => waiting)).toMatchObject({ points: 0, property: 'message rules' });
  const flipping = role({ start: () => [{}, library.flip('coin', 0.5)], toss: { coin: (me) => me } });
  expect(check.reliableBroadcast(() => flipping)).toMatchObject({ points: 0, property: 'message rules' });
});
