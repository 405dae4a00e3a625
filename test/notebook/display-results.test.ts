// @module-tag long
import { expect, test } from 'vitest';
import { check, consistency, defeat, explore, fuzz, ownBit, system, twoGenerals } from '../../src/index.js';
import { type Displayable, displaySymbol } from '../../src/jupyter/display.js';

const display = async (result: object) => (result as Displayable)[displaySymbol]();

test('defeat() names the lost messages and draws the run, and its result stays plain data', async () => {
  const found = defeat(twoGenerals({ messages: 3 }), 'alone');
  const bundle = await display(found);
  expect(bundle['text/plain']).toMatch(
    /^Losing 1 message leads to the outcome 'alone'.*\n {2}message 3: .* from node 0 to node 1$/,
  );
  expect(bundle['text/html']).toContain('<img alt=');
  expect(Reflect.ownKeys({ ...found })).toEqual(['run', 'lost', 'tried', 'complete']);
});

test('defeat() distinguishes an impossible goal from a truncated search', async () => {
  const search = async (runs: number) =>
    (await display(defeat(twoGenerals({ messages: 3 }), () => false, { limits: { runs } })))['text/plain'];
  expect(await search(100)).toContain('Every set was tried');
  expect(await search(1)).toContain('one may exist');
});

test.each([explore, fuzz])(
  'the result of explore() or fuzz() displays its verdict and a diagram of the counterexample',
  async (search) => {
    const bundle = await display(
      search(system({ nodes: 2, role: ownBit, inputs: [0, 1] }), { properties: [consistency] }),
    );
    expect(bundle['text/plain']).toMatch(/consistency is violated.*\n {2}1\. node \d starts, and decides/);
    expect(bundle['text/html']).toContain('<img alt=');
  },
);

test('feedback suggests ** if a wrong formula uses ^ as a power, but not if XOR may be intended', () => {
  expect(check.allRecorded((count: number, p: number) => (1 - p) ^ count).message).toMatch(
    /^Your answer uses \^.*\*\*/,
  );
  expect(check.allRecorded((count: number) => count + 'p^2'.length).message).not.toContain('XOR');
  const parity = check.nextRound((...given: number[]) => given.reduce((a, b) => a ^ b, 0));
  expect(parity.verdict).not.toBe('right');
  expect(parity.message).not.toContain('XOR');
});
