import { describe, expect, test } from 'vitest';
import { type Build, compare, consistency, ownBit, sweep, system, tolerance } from '../../src/index.js';

const ONE_OBJECT = 'passes the parameters as one object';

describe.each([
  ['compare', (build: Build) => compare(build, { nodes: [3] }), '({ nodes })'],
  ['sweep', (build: Build) => sweep(build, { nodes: [3] }), '({ nodes })'],
  [
    'tolerance',
    (build: Build) =>
      tolerance(build, { nodes: [3], traitors: [1] }, { properties: [consistency], values: [0, 1] }),
    '({ nodes, traitors })',
  ],
])('%s', (name, call, parameters) => {
  test.each<[string, Build]>([
    ['passes it on', (nodes) => system({ nodes, role: ownBit })],
    ['adds to it', (others) => system({ nodes: others + 1, role: ownBit })],
    ['multiplies it', (f) => system({ nodes: 3 * f, role: ownBit })],
    ['calls its method', (nodes) => system({ name: nodes.toFixed(), nodes: 3, role: ownBit })],
    ['gives it a default', (nodes = 3) => system({ nodes, role: ownBit })],
  ])('explains its one object to a builder that expects a number and %s', (_, build) => {
    expect(() => call(build)).toThrow(`${name}() ${ONE_OBJECT}. Write ${parameters} => system({ … })`);
  });

  test.each<[string, Build]>([
    ['reads a parameter', ({ nodes }) => system({ nodes, role: ownBit, network: { loss: {} as never } })],
    ['reads a missing one', ({ size }) => system({ nodes: size, role: ownBit })],
    ['reads none', (_) => system({ nodes: {} as never, role: ownBit })],
  ])('does not explain it for another mistake of a builder that %s', (_, build) => {
    expect(() => call(build)).toThrow(/must be/);
    expect(() => call(build)).not.toThrow(ONE_OBJECT);
  });

  test('does not call a builder again that was interrupted', () => {
    let calls = 0;
    const interrupted = (): never => {
      calls++;
      throw new Error('Interrupted');
    };
    expect(() => call(interrupted)).toThrow('Interrupted');
    expect(calls).toBe(1);
  });
});

test.each<[string, (build: Build, grid: { delay: number[] }) => unknown]>([
  ['compare', compare],
  ['sweep', sweep],
])('%s explains its one object to a builder that expects a delay', (name, call) => {
  const attempt = () =>
    call((delay) => system({ nodes: 2, role: ownBit, network: { delay } }), { delay: [1, 2] });
  expect(attempt).toThrow(`${name}() ${ONE_OBJECT}. Write ({ delay }) =>`);
  expect(attempt).not.toThrow('`law`');
});
