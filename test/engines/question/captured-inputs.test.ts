/** A search that varies the inputs refuses a judge that reads them from the outer list. */
// @module-tag long
import {
  always,
  compare,
  type End,
  explore,
  fuzz,
  inRounds,
  lossCurve,
  phaseKing,
  system,
  tolerance,
} from 'quorumlab';
import { expect, test } from 'vitest';
import { captureWarnings } from '../compare/protocols.js';

const VOTES = ['yes', 'no'];
const inputs = ['yes', 'yes', 'yes'];
/** Commits against one "no". */
const role = inRounds({
  rounds: 1,
  values: VOTES,
  send: (_me, _round, node) => node.input,
  receive: (_me, heard, _round, node) =>
    node.decide(heard.filter((vote) => vote === 'yes').length > 1 ? 'commit' : 'abort'),
});
const majority = system({ nodes: 3, role, inputs });
const commits = ({ nodes }: End) => nodes.some(({ decided }) => decided === 'commit');
const isVetoed = () => inputs.includes('no');
const settings = { inputs };
const veto = always('veto', (end) => !(commits(end) && inputs.includes('no')));
const REFUSAL = /reads the outer list `[\w.]*inputs`.*\(\{ nodes \}, \{ inputs \}\) =>/;
const SIZE = { nodes: 3, crashed: 1 };

test.each([
  ['directly', veto],
  ['by index', always('veto', (end) => !(commits(end) && inputs[0] === 'no'))],
  [
    'node by node',
    always('veto', (end) => !(commits(end) && end.nodes.some((_, id) => inputs[id] === 'no'))),
  ],
  ['in a helper', always('veto', (end) => !(commits(end) && isVetoed()))],
  ['from an object', always('veto', (end) => !(commits(end) && settings.inputs.includes('no')))],
  ['from the system', always('veto', (end) => !(commits(end) && majority.inputs.includes('no')))],
])('every search refuses a property that reads the list %s', (_, property) => {
  const options = { properties: [property], values: VOTES };
  const replaced = { properties: [property], faults: { inputs: ['no', 'yes', 'yes'] } };
  expect(() => tolerance(() => majority, SIZE, options)).toThrow(REFUSAL);
  expect(() => compare(majority, { crashed: 1 }, options)).toThrow(REFUSAL);
  expect(() => fuzz(system({ ...majority, name: 'copy' }), options)).toThrow(REFUSAL);
  expect(() => fuzz(majority, replaced)).toThrow(REFUSAL);
  expect(() => explore(majority, replaced)).toThrow(REFUSAL);
});

test('a copy of a built-in protocol is refused too', () => {
  const inputs = [1, 1, 1, 1, 1];
  const copy = system({ ...phaseKing({ nodes: 5 }), inputs });
  const vetoed = always(
    'veto',
    ({ nodes }) => !inputs.includes(0) || nodes.every(({ decided }) => decided !== 1),
  );
  const options = { properties: [vetoed], values: [0, 1], limits: { steps: 1_000 } };
  expect(() => compare(copy, { traitors: 1 }, options)).toThrow(REFUSAL);
  expect(() => tolerance(() => copy, { nodes: 5, traitors: 1 }, options)).toThrow(REFUSAL);
});

test('outcomes and measures are refused where they are evaluated', () => {
  const options = { properties: [always('true', () => true)], values: VOTES };
  const withOutcome = (name: string) =>
    system({ ...majority, outcomes: { [name]: (end: End) => commits(end) && isVetoed() } });
  expect(() => tolerance(() => withOutcome('unsafe'), SIZE, options)).toThrow(REFUSAL);
  expect(() => compare(withOutcome('overruled'), { crashed: 1 }, options)).toThrow(REFUSAL);
  expect(tolerance(() => withOutcome('overruled'), SIZE, options)).toHaveLength(1);
  const measured = system({ ...majority, measures: { vetoes: () => Number(isVetoed()) } });
  expect(() => compare(measured, { crashed: 1 }, options)).toThrow(
    /The measure 'vetoes' reads the outer list/,
  );
});

test('the form that the refusal shows finds the attack, even beside the length of the list or the list of values', () => {
  const right = always('veto', (end, given) => {
    const isComplete =
      given.inputs.length === inputs.length && given.inputs.every((one) => VOTES.includes(one as string));
    return isComplete && !(commits(end) && given.inputs.includes('no'));
  });
  expect(tolerance(() => majority, SIZE, { properties: [right], values: VOTES })[0]?.verdict).toBe(
    'violated',
  );
});

test('the list may be read if the search keeps it, or the system has a copy', () => {
  const copied = system({ nodes: 3, role, inputs: [...inputs] });
  for (const values of ['fixed', ['yes']] as const)
    expect(tolerance(() => majority, SIZE, { properties: [veto], values })[0]?.verdict).toBe('holds');
  expect(explore(majority, { properties: [veto] }).properties[0]?.verdict).toBe('holds');
  expect(tolerance(() => copied, SIZE, { properties: [veto], values: VOTES })).toHaveLength(1);
});

test('under loss alone, compare keeps the list, and claims nothing about other inputs', () => {
  captureWarnings();
  const { caption } = lossCurve(compare(majority, { loss: [0, 0.5] }, { properties: [veto], trials: 20 }));
  expect(caption).toContain('only for fixed inputs');
});
