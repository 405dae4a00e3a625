/** `new Figure({ data, layout })`, with traces and a layout that were written for plotly. */
import type { Data, Layout } from 'plotly.js-dist-min';
import { expect, test, vi } from 'vitest';
import { plotlySpecification } from '../../../src/figures/core/to-plotly.js';
import { Figure, type FigureParts } from '../../../src/figures/figure/figure.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { planSave } from '../../../src/figures/saving/plan-save.js';
import { compare, lossCurve, twoGenerals } from '../../../src/index.js';

const y = [1, 0.97, 0.74];

test('the title gives the name and the alt text', () => {
  const figure = new Figure({ data: [{ type: 'bar', y }], layout: { title: 'Paxos <b>&amp;</b> Raft' } });
  expect(figure).toMatchObject({
    name: 'paxos-raft',
    alt: 'Plot (bar): Paxos & Raft',
    caption: '',
    rows: [],
  });
  expect(new Figure({ data: [{ y }], name: 'mine', caption: 'Seed 1.' })).toMatchObject({
    name: 'mine',
    caption: 'Seed 1.',
  });
});

test('a title that is longer than a file name may be gives a short name', () => {
  const { name } = new Figure({ data: [{ y }], layout: { title: 'word '.repeat(100) } });
  expect(name).toMatch(/^(word-){2,12}\w+$/);
});

test("any title may be a string, but a field of the user's own records stays as it is", () => {
  const { data, layout } = new Figure({
    data: [{ y, marker: { colorbar: { title: 'Rate' } }, customdata: [{ title: 'mine' }] }],
    layout: { title: 'Paxos', yaxis2: { title: 'Time' }, legend: { title: 'Nodes' } },
  });
  expect(data).toEqual([
    { y, marker: { colorbar: { title: { text: 'Rate' } } }, customdata: [{ title: 'mine' }] },
  ]);
  expect(layout).toMatchObject({
    title: { text: 'Paxos' },
    yaxis2: { title: { text: 'Time' } },
    legend: { title: { text: 'Nodes' } },
  });
});

test('a long title is wrapped, and gets more room', () => {
  const draw = (title: string) =>
    new Figure({ data: [{ y }], layout: { title } }).layout as {
      title: { text: string };
      margin: { t: number };
    };
  const long = 'How the success of one round falls as more of its messages are lost, for five nodes';
  expect(draw(long).title.text.split('<br>').join(' ')).toBe(long);
  expect(draw(long).title.text).toContain('<br>');
  expect(draw(long).margin.t).toBeGreaterThan(draw('Short').margin.t);
});

test("the user's layout overrides the user's template, and both override the defaults", () => {
  const template = { layout: { font: { color: 'white', size: 30 }, height: 300, width: 500 } };
  const { layout } = new Figure({ data: [{ y }], layout: { template, width: 900, font: { size: 20 } } });
  expect(layout).toMatchObject({ width: 900, height: 300, font: { color: 'white', size: 20 }, template });
});

test('the default text is legible on paper, and a font for the screen causes a warning', () => {
  const plan = (layout: object) => planSave(new Figure({ data: [{ y }], layout }), '.pdf', {});
  expect(plan({}).warnings).toEqual([]);
  // 640 pixels print as 85 mm, so 12 pixels are 4.52 pt.
  expect(plan({ font: { size: 12 } }).warnings).toEqual([expect.stringContaining('only 4.5 pt')]);
});

test('the figure has a copy of its data, in plain arrays', () => {
  const x = new Float64Array([0, 0.5]);
  const trace = { x, y: [new Date('2020-01-02T03:04:05'), 7n] };
  const figure = new Figure({ data: [trace] });
  x[0] = 9;
  trace.y.pop();
  expect(figure.data).toEqual([{ x: [0, 0.5], y: ['2020-01-02T03:04:05.000', 7] }]);
});

test('a stored figure is restored as it was drawn', () => {
  const figure = new Figure({ data: [{ y }], layout: { title: 'Paxos' } });
  expect(figureFromPlotly(plotlySpecification(figure))).toEqual(figure);
});

test.each([
  [{ data: { y } }, /`data` of a figure must be an array/],
  [{ data: y }, /`data\[0\]` of a figure must be a trace/],
  [{ data: [{ loss: 0.1, rate: 0.9 }] }, /has no x, y or type.*curve\(rows/],
  [{ data: [{ y, type: 'line' }] }, /`data\[0\]\.type`.*'line'.*'scatter'/],
  [{ data: [{ x: y, y: 3 }] }, /`data\[0\]\.y` of a figure must be an array/],
  [{ data: [{ y: [{ rate: 1, low: 0.9 }] }] }, /`data\[0\]\.y\[0\]`.*fields: rate, low/],
  [{ data: [{ type: 'heatmap', z: [[1, { rate: 1 }]] }] }, /`data\[0\]\.z\[0\]\[1\]`/],
  [{ data: [{ y: new Map([[1, 2]]).values() }] }, /`data\[0\]\.y`.*Array\.from/],
  [{ data: [{ y, text: () => 'a' }] }, /`data\[0\]\.text`.*a function/],
  [{ data: [{ y }], layout: 'Paxos' }, /`layout` of a figure must be an object/],
  [{ data: [{ y }], layout: { template: 'plotly_dark' } }, /no named templates/],
])('%j, which plotly would misread, is refused', (parts, message) => {
  expect(() => new Figure(parts as never)).toThrow(message);
});

test('a date keeps its local time, as in plotly', () => {
  vi.spyOn(Date.prototype, 'getTimezoneOffset').mockReturnValueOnce(-60);
  const { data } = new Figure({ data: [{ x: [new Date('2024-01-01T00:00+01:00')], y: [1] }] });
  vi.restoreAllMocks();
  expect(data[0]?.x).toEqual(['2024-01-01T00:00:00.000']);
});

test('a title that the user has placed is not moved', () => {
  const title = { text: 'Paxos', yref: 'paper', automargin: true };
  expect(new Figure({ data: [{ y }], layout: { title } }).layout.title).not.toHaveProperty('pad');
});

test.each([
  [{ x: [0, 1], y }, '`data[0]` of a figure has 2 values in x but 3 in y'],
  [{ type: 'pie', labels: ['a', 'b', 'c'], values: [1, 2] }, '3 values in labels but 2 in values'],
  [{ type: 'heatmap', x: [1, 2], y: [1], z: [[1], [2]] }, 'Swap x and y'],
])('the lengths in %j are refused', (trace, text) => {
  expect(() => new Figure({ data: [trace] })).toThrow(text);
});

test.each([
  {
    x: [
      ['a', 'a', 'b'],
      ['1', '2', '1'],
    ],
    y,
  },
  { type: 'heatmap', x: [1], y: [1, 2], z: [[1], [2]] },
  { type: 'heatmap', x: [0, 1, 2], y: [0, 1], z: [[1, 2]] },
])('the lengths in %j are accepted', (trace) => {
  expect(new Figure({ data: [trace] }).data[0]).toMatchObject(trace);
});

test('a trace that is added to a chart keeps its numbers, whereas `reference` converts fractions to per cent', () => {
  const rows = compare(twoGenerals, { loss: [0, 0.5] }, { trials: 10 });
  const chart = lossCurve(rows, { reference: { label: 'Mine', y: (loss) => 1 - loss } });
  const { data } = new Figure({
    ...chart,
    data: [...chart.data, { name: 'Added', x: [0, 50], y: [100, 50] }],
  });
  const ends = ['Mine', 'Added'].map((label) => {
    const trace = data.find(({ name }) => name === label) as { x: number[]; y: number[] };
    return [trace.x.at(-1), trace.y.at(-1)];
  });
  expect(ends).toEqual([
    [50, 50],
    [50, 50],
  ]);
});

const COMPLETE: FigureParts = {
  name: 'whole',
  data: [{ y, type: 'line' }],
  layout: { title: 'Paxos' },
  alt: '',
  caption: '',
  rows: [],
};

test('a figure with all its fields is drawn as it is given', () => {
  const figure = new Figure(COMPLETE);
  expect(figure.data).toBe(COMPLETE.data);
  expect(figure.layout).toEqual({ title: 'Paxos' });
  expect(planSave(figure, '.pdf', {}).warnings).toEqual([]);
});

test("a subclass, a copy and Plotly's own types compile", () => {
  class Inherited extends Figure {}
  const create: new (parts: FigureParts) => Figure = Figure;
  const data: Data[] = [{ y, type: 'box' }];
  const layout: Partial<Layout> = { title: { text: 'Typed' } };
  const figures = [
    new Inherited(COMPLETE),
    new create({ ...new Figure(COMPLETE), alt: 'copy' }),
    new Figure({ ...COMPLETE, relayout: ({ width }) => ({ data: [], layout: { width } }) }),
    new Inherited({ data, layout }),
  ];
  expect(figures.map(({ alt }) => alt)).toEqual(['', 'copy', '', 'Plot (box): Typed']);
});
