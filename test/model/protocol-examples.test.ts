/** The advice in an error must work when it is pasted. */
import { expect, test } from 'vitest';
import * as library from '../../src/index.js';
import { captureWarnings } from '../engines/compare/protocols.js';

function evaluate(program: string, more: object = {}): unknown {
  const names = Object.entries({ ...library, ...more });
  const body = `{ ${program} }`;
  return new Function(...names.map(([name]) => name), body)(...names.map(([, value]) => value));
}

function readError(program: string, more: object = {}): string {
  try {
    evaluate(program, more);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error(`${program} was accepted.`);
}

test.each([
  ['system({ nodes: 3, role: { state: () => ({}), on: {} } })', 'machine('],
  ['system({ nodes: 3, role: () => 1 })', 'machine('],
  ['system({ nodes: 3 })', 'machine('],
  ['machine({ start() {} })', 'machine('],
  ['machine({ state: () => ({}), onMessage() {} })', 'machine('],
  ['compare(ownBit, { loss: 0 })', 'machine('],
  ['compare(() => ({ nodes: 3 }), { loss: 0 })', 'machine('],
  ['inRounds({ rounds: 1, values: [0, 1], send: () => 0 })', 'inRounds('],
  ['inRounds({ rounds: 1, send: () => 0, receive() {} })', 'inRounds('],
  ['always((end) => true)', 'always('],
  ['compare(paxosRound, { nodes: 3 }, { properties: [(end) => true] })', 'always('],
  ['explore(paxosRound(), { properties: { agree: (end) => true } })', 'always('],
])('the error for %s shows a complete program that runs', (mistake, expected) => {
  const read = captureWarnings();
  const [, example = ''] = readError(mistake).split('A complete example:');
  expect(example).toContain(expected);
  const rows = evaluate(`${example} return rows;`) as library.ComparisonResult[];
  expect(rows[0]?.success.rate).toBe(1);
  expect(read()).toBe('');
});

/** Each node decides what node 0 says. */
const role = library.inRounds({
  rounds: 1,
  values: [0, 1],
  send: (_me, _round, node) => node.input,
  receive: (_me, heard, _round, node) => node.decide(heard[0] ?? 0),
});

test('the advice for Math.random() in inRounds draws the inputs for each trial', () => {
  const random =
    'inRounds({ rounds: 1, values: [0, 1], send: () => Number(Math.random() < 0.5), receive() {} })';
  const message = readError(`compare(system({ nodes: 2, role: ${random} }), { loss: 0 })`);
  const [, build] = /inRounds\(\) has no coins.* as in (\(\) => system\(.*\}\))\./.exec(message) ?? [];
  const program = `const one = always('decides no 0', (end) => !decisionsIn(end).includes(0));
    return compare(${build}, { loss: 0 }, { properties: [one] })[0].success.rate;`;
  captureWarnings();
  expect(evaluate(program, { role })).toBeCloseTo(0.5, 1);
});

test('the advice for traitors beside drawn inputs keeps the draws', () => {
  const inputs = 'inputs: [0, 1, 2].map(() => Number(Math.random() < 0.25))';
  const message = readError(`compare(() => system({ nodes: 3, role, ${inputs} }), { traitors: 1 })`, {
    role,
  });
  const [faults] = /faults: \{.*\} \}/.exec(message) ?? [];
  const program = `const one = always('decides no 0', (end) => !decisionsIn(end).includes(0));
    return compare(() => system({ nodes: 3, role, ${inputs}, ${faults} }), { loss: 0 }, { properties: [one] })[0].success.rate;`;
  captureWarnings();
  // Node 0 inverts its input, which is 0 in three runs of four.
  expect(evaluate(program, { role })).toBeCloseTo(0.75, 1);
});
