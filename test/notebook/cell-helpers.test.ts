import { describe, expect, test } from 'vitest';
import { consistency, decisionsIn } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { judge } from '../../src/experiments/consensus/judge-candidates.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { spaceTime } from '../../src/figures/diagrams/space-time/space-time.js';
import { judgedRun } from '../../src/figures/diagrams/verdict-counterexample.js';
import { type Displayable, displaySymbol } from '../../src/jupyter/display.js';
import { system } from '../../src/model/system.js';
import { guessed } from '../../src/notebook/compare-guess.js';
import { counterexample } from '../../src/notebook/counterexample.js';
import { decisions } from '../../src/notebook/node-decisions.js';
import { ownBit, waitForAll } from '../../src/protocols/consensus/naive-protocols.js';

const textOf = (shown: Displayable) => (shown[displaySymbol]() as { 'text/plain': string })['text/plain'];

describe('guessed() rates a guess as right, close or wrong', () => {
  test.each([
    [textOf(guessed(0.41, 0.4096, { unit: '%' })), 'Right: it is 41.0%.'],
    [textOf(guessed(0.45, 0.41, { unit: '%' })), 'Close: you said 45.0%, and it is 41.0%.'],
    [textOf(guessed(0.8, 0.41, { unit: '%' })), 'Not so: you said 80.0%, and it is 41.0%.'],
    [textOf(guessed(10, 12, { unit: 'ms' })), 'Close: you said 10 ms, and it is 12 ms.'],
    [textOf(guessed(null, 0.4096, { unit: '%' })), 'Result: 41.0%.'],
    [textOf(guessed(null, 'never')), 'Result: never.'],
    [textOf(guessed(4, 5, { close: 0 })), 'Not so: you said 4, and it is 5.'],
    [
      textOf(guessed('more', 'less', { why: 'One < two.' })),
      'Not so: you said more, and it is less. One &lt; two.',
    ],
  ])('displays the message "%s"', (actual, expected) => {
    expect(actual).toBe(expected);
  });
});

test("decisions() returns each node's decision as a table row", () => {
  const three = system({ nodes: 3, role: waitForAll, inputs: [1, 0, 1] });
  const one = run(three, { lose: [1] });
  expect(decisions(one, ['A', 'B', 'C'])).toEqual({ A: '1', B: 'nothing', C: '1' });
  expect(Object.keys(decisions(one))).toEqual(['node 0', 'node 1', 'node 2']);
});

test('counterexample() and judgedRun() return runs that violate the property', () => {
  const split = counterexample(system({ nodes: 2, role: ownBit, inputs: [0, 1] }), consistency);
  expect(decisionsIn(split.end)).toEqual([0, 1]);
  const figure = judgedRun(judge({ mine: ownBit }), { candidate: 'mine', claim: 'consistency' });
  expect(figure.alt).toMatch(/A, bit 1 decides 1 .* decides 0/);
});

test('the `types` option of spaceTime() determines the line style of each message type', () => {
  const types = ['Last', 'Collect'];
  const lineOf = (options: object) => {
    const { data } = spaceTime(run(paxosRound({ nodes: 3 }), { lose: [] }), options);
    return data.find(({ name }) => name === 'Last')?.line;
  };
  expect(lineOf({ types })).not.toEqual(lineOf({}));
  expect(lineOf({ types: ['Collect', 'Last', 'Other'] })).toEqual(lineOf({}));
});

test('the `label` option of spaceTime() takes a message field name, or an empty string for no labels', () => {
  const vote = run(system({ nodes: 2, role: waitForAll, inputs: [1, 0] }));
  const texts = (label: string) =>
    (spaceTime(vote, { label }).layout.annotations as { text: string }[]).map(({ text }) => text);
  expect(texts('bit')).toEqual(expect.arrayContaining(['0', '1']));
  expect(texts('')).not.toEqual(expect.arrayContaining(['1']));
});
