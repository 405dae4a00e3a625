// @module-tag long
import { expect, test } from 'vitest';
import { compare, curve, explain, floodSet, heatMap, oralMessages, table } from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { evaluateCells } from '../../notebooks/evaluate-cells.js';
import { addForRelease } from '../../support/release-tier.js';
import { captureWarnings, wordyKing } from './protocols.js';

test("three traitors split the ten generals of notebook 09b's OM(2), even in a short search", {
  tags: ['release'],
}, async () => {
  const notebook = await evaluateCells('09b', ['om', 'compare', 'consistency']);
  const [row] = notebook.compare(
    notebook.om(10, 2),
    { traitors: 3 },
    { properties: [notebook.consistency], values: [0, 1], trials: 10, plans: 2, limits: { steps: 5_000 } },
  );
  expect(row.unsafe.rate).toBe(1);
});

test.each([
  ['a short search', wordyKing, 1_000, true],
  ['a long search', wordyKing, 30_000, false],
  ['a theorem', oralMessages, 1_000, false],
] as const)('a 100% that rests on %s is marked accordingly', (_, protocol, steps, isMarked) => {
  captureWarnings();
  const rows = compare(protocol, { nodes: 5, traitors: [0, 1] }, { trials: 20, plans: 4, limits: { steps } });
  const isOpen = (some: typeof rows) =>
    JSON.stringify(curve(some, { x: 'traitors', y: 'success' }).layout).includes('few attacks');
  expect(rows.map(({ success }) => success.rate)).toEqual([1, 1]);
  expect(isOpen(rows)).toBe(isMarked);
  expect(isOpen(rows.slice(0, 1))).toBe(false);
  const map = heatMap(rows, { x: 'traitors', y: 'nodes', value: 'success' });
  expect(JSON.stringify(map.layout).includes('few attacks')).toBe(isMarked);
  expect(JSON.stringify(table(rows)[displaySymbol]()).includes('few attacks were tried')).toBe(isMarked);
  expect(explain(rows[1]!).attack.includes('limits.steps')).toBe(isMarked);
});

test.each([[14, 4], ...addForRelease([20, 4], [30, 2])])(
  'FloodSet among %i nodes fails if %i crashes meet as many rounds',
  (nodes, rounds) => {
    const grid = { nodes, rounds, traitors: rounds, strategy: 'crash' };
    expect(compare(floodSet, grid, { trials: 1, workers: 1, plans: 1 })[0]!.unsafe.rate).toBe(1);
  },
);
