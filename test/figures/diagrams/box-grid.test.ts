import { expect, test } from 'vitest';
import { panels } from '../../../src/figures/charts/panels.js';
import { textWidth } from '../../../src/figures/core/text-layout.js';
import { FONT_SIZE } from '../../../src/figures/core/theme.js';
import { type BoxGridOptions, boxGrid } from '../../../src/figures/diagrams/box-grid.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { labelsOf, the } from '../inspect-figure.js';

const drawLog = (options: BoxGridOptions = {}) =>
  boxGrid(
    { A: [{ text: 'x', style: 'filled' }, 'a rather long command\nof round 2'], B: ['<b>', null] },
    { columns: ['slot 1', 'slot 2'], key: { filled: 'chosen', thick: 'reported' }, ...options },
  );
type Rectangle = Record<'x0' | 'x1' | 'y0' | 'y1', number> & { fillcolor: string; line: object };
const listBoxes = (figure: Figure) => figure.layout.shapes as Rectangle[];
const findLabel = (figure: Figure, start: string) =>
  the(
    (figure.layout.annotations as { text: string; x: number; y: number }[]).find(({ text }) =>
      text.startsWith(start),
    ),
  );

test('a text lies in its own row and column, in a box that is large enough', () => {
  const figure = drawLog();
  const { x, y } = findLabel(figure, 'a rather');
  expect(x).toBeCloseTo(findLabel(figure, 'slot 2').x);
  expect(y).toBeCloseTo(findLabel(figure, 'A').y);
  const box = the(listBoxes(figure).find(({ x0, x1, y0, y1 }) => x0 < x && x < x1 && y0 < y && y < y1));
  expect(box.x1 - box.x0).toBeGreaterThan(textWidth('a rather long command', FONT_SIZE));
  expect(box.y1 - box.y0).toBeGreaterThan(2 * FONT_SIZE);
  expect(box.x1).toBeLessThan(figure.layout.width as number);
});

test('the key explains only the styles that occur, and markup stays text', () => {
  const labels = labelsOf(drawLog());
  expect(labels).toContain('chosen');
  expect(labels).not.toContain('reported');
  expect(labels).not.toContain('<b>');
});

test('the alternative text and the data give each box with its meaning', () => {
  const { alt, rows } = drawLog();
  expect(alt).toContain('A: slot 1, x (chosen);');
  expect(alt).toContain('slot 2, empty.');
  expect(rows[0]).toEqual({ row: 'A', column: 'slot 1', text: 'x', mark: 'chosen' });
  expect(rows[3]).toEqual({ row: 'B', column: 'slot 2', text: null, mark: null });
});

test('all styles still differ in grey', () => {
  const styled = (['filled', 'shaded', 'thick', 'dashed'] as const).map((style) => ({ text: 'x', style }));
  const boxes = listBoxes(boxGrid({ A: [null, 'x', ...styled] }, { greyscale: true }));
  expect(new Set(boxes.map(({ fillcolor, line }) => JSON.stringify([fillcolor, line]))).size).toBe(6);
});

test('grids can be panels', () => {
  const both = panels([drawLog({ title: 'Before' }), drawLog({ title: 'After' })]);
  expect(listBoxes(both)).toHaveLength(2 * listBoxes(drawLog()).length);
  expect(labelsOf(both).join()).toContain('After');
});
