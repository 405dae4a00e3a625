// @module-tag long
import { expect, test } from 'vitest';
import { neverArrives } from '../../../src/assignments/retired/message-loss-probability.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { send } from '../../../src/model/actions.js';
import { exponential } from '../../../src/model/network.js';
import { type End, system } from '../../../src/model/system.js';

const check = (answer: unknown) => neverArrives(answer as never);
const { exp } = Math;
const right = (p: number, m: number, l: number) => 1 - (1 - p) * (1 - exp(-l / m));

test('check.neverArrives accepts the formula that matches the simulated network', () => {
  expect(check(right)).toMatchObject({ verdict: 'right', points: 3, id: 'neverArrives' });
  const one = system({
    nodes: 2,
    role: {
      start: ({ id }) => (id === 0 ? [0, send(1, { type: 'Hello' })] : 0),
      on: { Hello: () => 1 },
    },
    network: { loss: 0.3, delay: exponential(2), lifetime: 3 },
    outcomes: { never: ({ nodes }: End) => nodes[1]?.state === 0 },
  });
  const { low, high } = sample(one, { trials: 50_000, confidence: 0.999999 }).never;
  expect(right(0.3, 2, 3)).toBeGreaterThan(low);
  expect(right(0.3, 2, 3)).toBeLessThan(high);
});

test.each<[string, unknown, string, RegExp]>([
  ['a stub', () => todo(), 'not started', /Replace todo\(\)/],
  [
    'adding overlapping probabilities',
    (p: number, m: number, l: number) => p + exp(-l / m),
    'known mistake',
    /counts some messages twice/,
  ],
  [
    'the complementary probability',
    (p: number, m: number, l: number) => 1 - right(p, m, l),
    'known mistake',
    /Subtract it from 1/,
  ],
  [
    'requiring both loss and delay',
    (p: number, m: number, l: number) => p * exp(-l / m),
    'known mistake',
    /Either one is enough/,
  ],
  [
    'ignoring loss',
    (_: number, m: number, l: number) => exp(-l / m),
    'known mistake',
    /Include the chance of loss/,
  ],
  [
    'multiplying by the mean delay',
    (p: number, m: number, l: number) => p + (1 - p) * exp(-l * m),
    'known mistake',
    /both times/,
  ],
  ['ignoring delay', (p: number) => p, 'wrong', /Two things can go wrong/],
])('check.neverArrives explains why an answer earns no points: %s', (_, answer, verdict, message) => {
  const found = check(answer);
  expect(found).toMatchObject({ verdict, points: 0 });
  expect(found.message).toMatch(message);
});
