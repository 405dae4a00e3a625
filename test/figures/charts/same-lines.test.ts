/* The same rows form the same lines, whichever of their results is drawn. */
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  distribution,
  type Figure,
  lossCurve,
  paxos,
  paxosRound,
} from '../../../src/index.js';

const options = { trials: 100, workers: 1 };
const loss = [0, 0.2];
const listNames = ({ data }: Figure): string[] => [
  ...new Set(data.flatMap(({ name }) => (name ? String(name) : []))),
];

describe('a call without `down` has a line of 0 down beside one with it', () => {
  const rows = [
    ...compare({ A: paxosRound }, { nodes: 5, loss }, options),
    ...compare({ A: paxosRound }, { nodes: 5, down: 1, loss }, options),
  ];
  test.each<[string, () => Figure]>([
    ['a mean', () => lossCurve(rows, { measure: 'messages' })],
    ['a percentile', () => lossCurve(rows, { measure: 'messages p95' })],
    ['a formula', () => curve(rows, { x: 'loss', y: (row) => row.messages.mean / 5 })],
    [
      'a distribution',
      () =>
        distribution(
          rows.filter((row) => row.loss > 0),
          'messages',
        ),
    ],
  ])('in the chart of %s', (_, draw) => {
    const names = listNames(draw()).join();
    expect(names).toMatch(/\b0 (nodes )?down/);
    expect(names).toMatch(/\b1 (node )?down/);
  });
});

describe('a parameter that a protocol ignores gives it no second line', () => {
  const rows = compare({ Paxos: paxos, Round: paxosRound }, { nodes: 3, rounds: [1, 2], loss }, options);
  const own = loss.map((rate) => ({ protocol: 'Lab', nodes: 3, loss: rate, success: 1 - rate }));
  test.each<[string, () => Figure]>([
    ['success', () => lossCurve(rows)],
    ['a percentile', () => lossCurve(rows, { measure: 'messages p95' })],
    ["success beside a user's own rows", () => lossCurve([...rows, ...own])],
  ])('in the chart of %s', (_, draw) => {
    expect(listNames(draw()).filter((name) => name.startsWith('Round'))).toEqual(['Round']);
  });
});

describe('a column without run numbers', () => {
  const makeRuns = (rounds: readonly number[]) =>
    [3, 5].flatMap((nodes) =>
      rounds.map((count, i) => ({ nodes, rounds: count, ms: nodes + 10 * count + i / 8 })),
    );
  const axes = { x: 'nodes', y: 'ms' } as const;

  test('is refused if its values have unequal numbers of runs, and both suggestions work', () => {
    const runs = makeRuns([1, 1, 1, 1, 2, 2, 3, 1]);
    expect(() => curve(runs, axes)).toThrow(/'rounds' was set or measured.*`by: \[\]`.*`by: \['rounds'\]`/);
    expect(curve(runs, { ...axes, by: [] }).rows).toHaveLength(2);
    expect(curve(runs, { ...axes, by: ['rounds'] }).rows).toHaveLength(6);
  });

  test('gives lines if its values have equal numbers of runs', () => {
    expect(curve(makeRuns([1, 1, 1, 2, 2, 2]), axes).rows).toHaveLength(4);
  });
});
