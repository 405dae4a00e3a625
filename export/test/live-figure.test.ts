import { expect, test } from 'vitest';
import { notebooks } from '../../test/notebooks/load-notebooks.js';
import { describeStep, findSlider, type Layout, removeSlider } from '../src/live-figure.js';
import { createWebPage } from '../src/report/web-page/index.js';
import { code, display } from './report/notebooks.js';

const PLOT = 'application/vnd.plotly.v1+json';

const steppable = notebooks
  .flatMap(({ cells }) => cells.flatMap((cell) => cell.outputs))
  .map((output) => (output?.data?.[PLOT] as { layout: Layout } | undefined)?.layout)
  .filter((layout): layout is Layout => layout?.sliders !== undefined);

test("every step of the workbook's diagrams has a value of its own for a screen reader", () => {
  expect(steppable.length).toBeGreaterThan(40);
  for (const layout of steppable) {
    const { steps } = findSlider(layout)!;
    const values = steps.map((_, i) => describeStep(steps, i).valueText);
    expect(new Set(values).size).toBe(steps.length);
    for (const value of values) expect(value).not.toMatch(/^\d*$|<br>|&(lt|gt|amp|quot);|^\d+ steps$/);
  }
});

test("removing plotly's slider leaves the plot area, for which the labels were placed, unchanged", () => {
  const measureArea = ({ height, margin }: Layout) => height - margin.t - margin.b;
  for (const layout of steppable) {
    const without = removeSlider(layout);
    expect(without).not.toHaveProperty('sliders');
    expect(without.title?.text).toBeUndefined();
    expect(without.height).toBeLessThan(layout.height);
    expect(measureArea(without)).toBeCloseTo(measureArea(layout));
  }
});

const step = { method: 'relayout', args: [{}] };

test.each([
  ['an animation', [{ steps: [{ method: 'animate', args: [['frame']] }] }]],
  ['a step that names another function of plotly', [{ steps: [{ method: 'purge', args: [] }] }]],
  ['two sliders', [{ steps: [step] }, { steps: [step] }]],
  ['a slider without steps', [{}]],
])('plotly keeps its own slider for %s', (_, sliders) => {
  expect(findSlider({ sliders })).toBeUndefined();
});

test("a web page's slider announces its first position before any script has run", async () => {
  const steps = ['received', '"decided"'].map((label) => ({ ...step, label }));
  const output = display({
    'image/svg+xml': '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="20"/>',
    [PLOT]: { layout: { sliders: [{ steps, active: 1 }] } },
  });
  const { content } = await createWebPage(
    { cells: [code('', output)] },
    { resolveLink: (link) => link, saveFile: () => 'file' },
  );
  expect(content.html).toMatch(/aria-valuetext="&[#\w]+;decided&[#\w]+;, step 2 of 2"/);
});
