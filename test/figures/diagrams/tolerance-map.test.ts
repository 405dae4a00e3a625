import { afterEach, expect, test, vi } from 'vitest';
import type { ToleranceRow } from '../../../src/engines/tolerance/tolerance-rows.js';
import { textWidth } from '../../../src/figures/core/text-layout.js';
import { toleranceMap } from '../../../src/figures/diagrams/tolerance-map.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { planSave } from '../../../src/figures/saving/plan-save.js';
import { labelsOf, the } from '../inspect-figure.js';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** The rows of a protocol that is safe exactly if n > factor · k, at the sizes that leave two nodes loyal. */
function createRows(
  factor: number,
  sizes: number[],
  counts: number[],
  changes: Partial<ToleranceRow> = {},
): ToleranceRow[] {
  return counts.flatMap((traitors) =>
    sizes
      .filter((nodes) => nodes - traitors >= 2)
      .map(
        (nodes): ToleranceRow => ({
          nodes,
          traitors,
          verdict: nodes > factor * traitors ? 'open' : 'violated',
          property: nodes > factor * traitors ? null : 'consistency',
          run: null,
          attack: null,
          withoutTraitors: false,
          steps: 5000,
          runs: 100 * nodes,
          decidedRuns: 100 * nodes,
          properties: ['consistency'],
          timing: 'synchronous',
          values: [0, 1],
          coverage: { ran: ['start', 'on Vote'], neverRan: [] },
          seed: 1,
          system: 'system',
          ...changes,
        }),
      ),
  );
}

const LARGE: [number[], number[]] = [
  [4, 5, 6, 7, 8, 9, 10, 11, 12, 13],
  [0, 1, 2, 3, 4],
];
const SMALL: [number[], number[]] = [[3, 4], [1]];
const NAMES = ['Oral messages', 'Phase king', 'My protocol with signed messages'];

function expectTextsApart({ layout }: Figure): void {
  const texts = layout.annotations as {
    text: string;
    x: number;
    y: number;
    xanchor: string;
    textangle?: number;
  }[];
  const boxes = texts.map(({ text, x, y, xanchor, textangle }) => {
    const lines = text.split('<br>');
    const size = [Math.max(...lines.map((line) => textWidth(line, 19))), 22 * lines.length];
    const [width = 0, height = 0] = textangle ? size.toReversed() : size;
    const left = x - width * (xanchor === 'left' ? 0 : xanchor === 'right' ? 1 : 0.5);
    return { text, left, right: left + width, top: y - height / 2, bottom: y + height / 2 };
  });
  const outside = boxes.filter(
    ({ left, right, top, bottom }) =>
      left < 0 || top < 0 || right > Number(layout.width) || bottom > Number(layout.height),
  );
  const touching = boxes.filter((a) =>
    boxes.some(
      (b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
    ),
  );
  expect([...outside, ...touching]).toEqual([]);
}

test.each([1, 2, 3])('a small and a large map of %i protocols are legible in a column of 85 mm', (count) => {
  for (const sizes of [SMALL, LARGE]) {
    const results = Object.fromEntries(
      NAMES.slice(0, count).map((name, i) => [name, createRows(3 + i, ...sizes)]),
    );
    const map = toleranceMap(results, { boundary: ({ nodes, traitors }) => nodes > 3 * traitors });
    expect(map.layout.width).toBe(640);
    expect(map.layout.height).toBeLessThan(500);
    expect(planSave(map, '.pdf', { width: '85mm' }).warnings).toEqual([]);
    expectTextsApart(map);
  }
});

test('each cell says its result in words', () => {
  const rows = [...createRows(3, ...SMALL), ...createRows(3, [5], [1], { proved: true, search: 'exact' })];
  const map = toleranceMap(rows);
  const cells = labelsOf(map).slice(0, 3);
  expect(cells.map((text) => text.replace('<br>', ' '))).toEqual([
    'consistency broken',
    'no attack found',
    'proved',
  ]);
  expect(map.caption).toMatch(/"Proved" holds for that size only.*"No attack found" rests on 400 runs/);
});

test('the caption of a map that is proved throughout does not say that attacks were found', () => {
  const { caption } = toleranceMap(createRows(3, [4, 5], [1], { proved: true, search: 'exact' }));
  expect(caption).toMatch(/^Results of the exhaustive search for attacks/);
  expect(caption).not.toContain('found');
});

test('the caption names the property if the cells have no room for it', () => {
  expect(toleranceMap(createRows(3, ...LARGE)).caption).toContain('The attacks violate consistency.');
});

test('properties with the same initial get different words', () => {
  const [row] = createRows(3, ...SMALL);
  const map = toleranceMap(
    [3, 4].map((nodes) => ({ ...the(row), nodes, property: nodes === 3 ? 'no fork' : 'no gap' })),
  );
  const [first, second] = labelsOf(map);
  expect(first).not.toBe(second);
});

test('the three verdicts differ in lightness, from each other and from a blank cell', () => {
  const rows = createRows(3, [3, 4, 5], [1, 2]).map((row) => ({ ...row, withoutTraitors: row.nodes === 3 }));
  const shapes = toleranceMap(rows, { greyscale: true }).layout.shapes as { fillcolor: string }[];
  const greys = [...new Set(shapes.map(({ fillcolor }) => Number.parseInt(fillcolor.slice(1, 3), 16)))];
  const [dark = 0, middle = 0, pale = 0] = greys.sort((a, b) => a - b);
  expect(Math.min(middle - dark, pale - middle)).toBeGreaterThan(50);
  expect(pale).toBeLessThan(235);
});

test('the effort is in the caption and on hover', () => {
  const map = toleranceMap(createRows(3, [3, 4, 5], [1]));
  expect(map.caption).toContain('400 to 500 runs (5,000 steps) per size');
  expect(the(map.data[0]).hovertext).toContainEqual(
    expect.stringMatching(/^4 nodes.*400 runs \(5,000 steps\).*2 of 2 handlers/),
  );
});

test('weak evidence is a mark with a key and a sentence of the caption, without advice', () => {
  const map = toleranceMap(
    createRows(3, [4, 5], [1], { caveats: ['few runs'], warning: 'Raise `limits.steps`.' }),
  );
  expect(labelsOf(map)).toEqual(expect.arrayContaining(['?', 'no attack found (few runs)']));
  expect(map.caption).toContain('The evidence is weak at 2 sizes: few runs.');
  expect([...labelsOf(map), map.caption, map.alt].join()).not.toMatch(/raise|limits|`|Every handler/i);
});

test('a search that the time limit ended is marked, and the cell says once what to change', () => {
  vi.stubGlobal(Symbol.for('quorumlab.kernel'), {});
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const map = toleranceMap(createRows(3, [4, 5], [1], { stopped: 'seconds', warning: 'Out of time.' }));
  expect(labelsOf(map)).toContain('no attack found (search cut short)');
  expect(warn.mock.calls).toEqual([[expect.stringContaining('limits.seconds')]]);
});
