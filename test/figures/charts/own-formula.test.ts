import { expect, test } from 'vitest';
import { compare, type Figure, lossCurve, sweep, twoGeneralsResend } from '../../../src/index.js';
import { tracesOf } from '../inspect-figure.js';

const grid = { tries: [1, 3], loss: [0, 0.25, 0.5] };
const compared = compare(twoGeneralsResend, grid, { trials: 20 });
const own = compared.map(({ tries, loss, success }) => ({ tries, loss, success: success.rate }));
const runs = own.flatMap((row) => [0, 1].map((run) => ({ ...row, run, success: run })));

const readEnds = (figure: Figure) => tracesOf(figure, 'exact').map(({ y }) => y.at(-1));

test.each([
  ['a comparison', compared],
  ['a sweep', sweep(twoGeneralsResend, grid, { trials: 20 })],
  ['own rows', own],
  ['own runs', runs],
])('a formula gets the parameters of each line of %s, and a misspelt one is reported', (_, rows) => {
  expect(readEnds(lossCurve(rows, { exact: (row) => 1 - row.loss ** row.tries }))).toEqual([50, 87.5]);
  expect(() => lossCurve(rows, { exact: (row) => 1 - row.loss ** row.trys })).toThrow(
    /returned NaN.*tries: 1/,
  );
});

test('a formula gets a column that is the same in all rows', () => {
  const rows = runs.filter(({ tries }) => tries === 3);
  expect(readEnds(lossCurve(rows, { exact: (row) => 1 - row.loss ** row.tries }))).toEqual([87.5]);
});

test('a number belongs to the first plotted outcome', () => {
  const figure = lossCurve(compared, { outcomes: ['unsafe', 'success'], exact: () => 0.5 });
  expect(tracesOf(figure, 'exact').map(({ name }) => name)).toEqual(
    Array(2).fill(expect.stringContaining('unsafe')),
  );
});

test('a formula follows `x` and `failure`, and may leave out a line', () => {
  const exact = (row: { loss: number; tries: number }) => (row.loss === 0.5 ? 1 - row.loss ** row.tries : {});
  expect(readEnds(lossCurve(compared, { x: 'tries', failure: true, exact }))).toEqual([0.125]);
});
