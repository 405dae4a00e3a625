import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { curve } from '../../../src/figures/charts/curve.js';
import type { Size } from '../../../src/figures/core/figure-types.js';
import { createProvenance } from '../../../src/figures/core/provenance.js';
import { applyTheme, FONT_SIZE } from '../../../src/figures/core/theme.js';
import { livePlot } from '../../../src/figures/core/to-plotly.js';
import { Figure } from '../../../src/figures/figure/figure.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { planSave } from '../../../src/figures/saving/plan-save.js';
import { example } from '../example-figure.js';

/** A chart whose label names the size that it was placed for. */
function createChart(): Figure {
  const relayout = (size: Size) => ({
    data: [{ y: [1, 2] }],
    layout: applyTheme({ ...size, annotations: [{ text: `${size.width} by ${size.height}` }] }),
  });
  return example({ ...relayout({ width: 640, height: 400 }), relayout });
}
const narrow = { width: 400, height: 280 };

test('a renamed copy of a chart is laid out again for the size at which it is saved', () => {
  const { figure } = planSave(new Figure({ ...createChart(), name: 'copy' }), '.svg', narrow);
  expect(figure).toMatchObject({ name: 'copy', layout: { annotations: [{ text: '400 by 280' }] } });
});

test.each<[string, (chart: Figure) => unknown]>([
  [
    'a copy of the layout',
    (chart) => new Figure({ ...chart, layout: { ...chart.layout, title: { text: 'mine' } } }),
  ],
  ['a copy of the traces', (chart) => new Figure({ ...chart, data: [...chart.data, { name: 'mine' }] })],
  ['the layout in place', (chart) => Object.assign(chart.layout, { title: { text: 'mine' } }) && chart],
  ['a trace in place', (chart) => Object.assign(chart.data[0] ?? {}, { name: 'mine' }) && chart],
])('after a user edits %s, saving keeps the edit and scales the figure without a new layout', (_, change) => {
  const { figure, output } = planSave(change(createChart()) as Figure, '.svg', narrow);
  expect(JSON.stringify(figure)).toContain('"mine"');
  expect(output).toMatchObject({ width: 640, height: (640 * 280) / 400, page: narrow });
});

test.each([50, 85, 100, 160, 400])(
  'a chart %d mm wide keeps its proportions, with text of 7 to 10 pt',
  (width) => {
    const { output, warnings } = planSave(createChart(), '.pdf', { width: `${width}mm` });
    const points = ((FONT_SIZE * width) / output.width) * (72 / 25.4);
    expect(points).toBeGreaterThan(7);
    expect(points).toBeLessThan(10.05);
    expect(output.page?.height).toBeCloseTo((width * 400) / 640);
    expect(warnings).toEqual([]);
  },
);

test('a slanted label follows its arrow when a diagram is stretched', () => {
  const diagram = example({}, { margin: { l: 0, r: 0, t: 0, b: 0 }, annotations: [{ textangle: 60 }] });
  // tan 30° is a third of tan 60°.
  expect(planSave(diagram, '.svg', { width: 3 * 640 }).figure.layout.annotations).toEqual([
    { textangle: 30 },
  ]);
});

test('saving warns if text is scaled below 6 pt', () => {
  expect(planSave(example(), '.pdf', { width: '5cm' }).warnings).toEqual([expect.stringContaining('4.2 pt')]);
});

test("the reader's guess, which is omitted from a saved chart, does not affect its layout", () => {
  const rows = [0, 0.5, 1].map((x) => ({ x, y: 1 - x }));
  const plan = (more: object) =>
    planSave(curve(rows, { x: 'x', y: 'y', ...more }), '.pdf', { width: '12cm' });
  expect(plan({ guess: 0.4 }).figure.layout).toEqual(plan({}).figure.layout);
});

test('a size in pixels is applied when saving as JSON, and causes a warning when saving as CSV', () => {
  expect(planSave(example(), '.json', narrow).figure.layout).toMatchObject(narrow);
  expect(planSave(example(), '.csv', narrow).warnings).toEqual([expect.stringContaining('no size')]);
});

test.each([
  ['.pdf', { dpi: 300 }, /`dpi` applies only to \.png/],
  ['.csv', { width: '8cm' }, /no size on paper/],
  ['.json', { width: '8cm' }, /no size on paper/],
  ['.png', { width: 8.5 }, /'8\.5cm'/],
  ['.png', { width: '8,5cm' }, /but is '8,5cm'/],
  ['.png', { height: '-3in' }, /1 to 120 cm/],
  ['.png', { width: '8cm', height: 300 }, /mix pixels/],
  ['.png', { dpi: 0 }, /30 to 2,400/],
  ['.png', { width: '100cm', dpi: 2400 }, /million pixels/],
])('saving as %s refuses the options %j', (ending, options, problem) => {
  expect(() => planSave(example(), ending, options)).toThrow(problem);
});

test('provenance is stored with the displayed plot, and names the version of the package', () => {
  const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'));
  const sources = [{ system: 'paxos', parameters: { loss: [0, 0.1] }, seed: 3, trials: 500 }];
  const stored = livePlot(example({ provenance: createProvenance(sources) }));
  expect(figureFromPlotly(stored).provenance).toEqual({ version, sources });
});
