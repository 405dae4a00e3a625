/** The renderer against plotly in a real browser. */
// @module-tag browser
import fc from 'fast-check';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Figure } from '../../src/figures/figure/figure.js';
import { openBrowser } from '../../test/browser/launch-browser.js';
import type { Drawing, PlotlyPart, Size } from '../src/figure-types.js';
import { renderHtml } from '../src/html.js';
import { svg } from '../src/render-formats.js';
import { renderPicture } from '../src/render-svg.js';

let browser: Browser;
let page: Page;
beforeAll(async () => {
  browser = await openBrowser();
  page = await browser.newPage();
});
afterAll(() => browser?.close());

const size = { width: 640, height: 400 };
const font = { family: "'Source Sans 3'", size: 16 };
const layouts: Record<string, PlotlyPart> = {
  'title and subtitle': { title: { text: 'Retries <b>help</b>', subtitle: { text: 'five nodes' } } },
  'title with automargin': {
    margin: { t: 5 },
    title: { text: 'Two<br>lines', automargin: true, x: 0.1 },
  },
  'subscripts and superscripts on several lines': {
    title: { text: 'p<sup>3</sup> and <b>q</b><sub>i</sub> of five<br>a plain line<br><i>n</i> nodes' },
    annotations: [{ text: '2<sup>k</sup> runs<br>or more', x: 1, y: -3, xanchor: 'right', align: 'right' }],
  },
  'legend with a title': { legend: { title: { text: 'Protocol' }, x: 1, xanchor: 'right', borderwidth: 1 } },
  'horizontal legend': {
    legend: { orientation: 'h', x: 0.5, xanchor: 'center', title: { text: 'Protocol' } },
  },
  'log ticks': {
    margin: { l: 5, b: 5 },
    xaxis: { type: 'log', tickangle: 45, automargin: true, title: { text: 'Loss' } },
    yaxis: { type: 'log', exponentformat: 'power', automargin: true, title: { text: 'Failure' } },
  },
  subplots: {
    grid: { rows: 1, columns: 2, pattern: 'independent' },
    annotations: [{ text: '(b)', xref: 'x2 domain', yref: 'y2 domain', x: 0, y: 1, showarrow: false }],
  },
  'large font': { font: { ...font, size: 26 }, xaxis: { title: { text: 'Loss' }, automargin: true } },
  'labelled shape': { shapes: [{ type: 'rect', x0: 10, x1: 60, y0: 0, y1: 0.05, label: { text: 'safe' } }] },
};

interface Mark {
  readonly text: string;
  readonly fill: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Every text, and every shape that is painted, in plotly's coordinates: a saved picture may have grown around its text. */
function locateMarks(): Promise<Mark[]> {
  return page.evaluate(() => {
    const origin = (document.querySelector('figure svg') as SVGSVGElement).getScreenCTM() as DOMMatrix;
    return [...document.querySelectorAll('figure :is(text:not(:empty), path)')].flatMap((mark) => {
      const { x, y, width, height } = mark.getBoundingClientRect();
      const { fill, fillOpacity, stroke } = getComputedStyle(mark);
      const isPainted = stroke !== 'none' || (fill !== 'none' && fillOpacity !== '0');
      if (!isPainted || width + height === 0 || mark.closest('.modebar, .draglayer, .zoomlayer, defs'))
        return [];
      const centre = { x: x + width / 2 - origin.e, y: y + height / 2 - origin.f };
      return [{ text: mark.textContent ?? '', fill, ...centre, width, height }];
    });
  });
}

/** Draws a plot with plotly in Chromium, and then shows its saved SVG there. */
async function drawBothWays(drawing: Drawing): Promise<{ expected: Mark[]; actual: Mark[] }> {
  const { data, layout } = drawing;
  const { width, height } = layout as unknown as Size;
  // Without this, Chromium on Linux rounds the width of every glyph.
  const precise = '<style>text { text-rendering: geometricPrecision }</style>';
  const picture = await renderPicture(drawing, { width, height });
  const live = await renderHtml(drawing, { ...picture, width, height }, { data, layout, config: {} });
  await page.goto('about:blank');
  await page.setContent(live.replace('<body>', `<body>${precise}`));
  await page.waitForSelector('#plot[style*="scale"]');
  const expected = await locateMarks();
  await page.setContent(`${precise}<figure>${await svg(drawing, { width, height })}</figure>`);
  await page.evaluate('Promise.all([...document.fonts].map((font) => font.load()))');
  return { expected, actual: await locateMarks() };
}

function expectSameMarks(actual: readonly Mark[], expected: readonly Mark[]): void {
  const describe = ({ text, fill }: Mark) => `${text || 'shape'} in ${fill}`;
  expect(expected.length).toBeGreaterThan(3);
  expect(actual.map(describe)).toEqual(expected.map(describe));
  for (const [i, mark] of expected.entries()) {
    const { x, y, width, height } = actual[i] as Mark;
    expect(Math.hypot(mark.x - x, mark.y - y), `the centre of ${describe(mark)}`).toBeLessThan(2);
    expect(
      Math.hypot(mark.width - width, mark.height - height),
      `the size of ${describe(mark)}`,
    ).toBeLessThan(4);
  }
}

test.each(Object.entries(layouts))(
  'text and markers are positioned as in Chromium: %s',
  async (_, changes) => {
    const data = [
      { name: 'Paxos', x: [1, 10, 100], y: [1e-6, 1e-3, 0.1] },
      {
        name: 'My protocol',
        x: [1, 10, 100],
        y: [1e-4, 0.01, 0.2],
        ...(changes.grid ? { xaxis: 'x2', yaxis: 'y2' } : {}),
      },
    ];
    const layout = { ...size, font, ...changes };
    const { expected, actual } = await drawBothWays({ name: 'compared', data, layout, alt: '', caption: '' });
    expect(expected.length).toBeGreaterThan(10);
    expectSameMarks(actual, expected);
  },
);

const y = [1, 2, 3, 5, 9];
const z = [
  [1, 2, 3],
  [2, 5, 4],
  [1, 3, 9],
];
const labels = ['Collect', 'Last', 'Begin', 'Accept', 'Success', 'Decide', 'Ack', 'Nack'];
const sentence = 'fewer than a third of the generals may be traitors';
const plots: Record<string, PlotlyPart[]> = {
  'lines with error bars and a second y-axis': [
    { name: 'Time', y, error_y: { array: y.map(Math.sqrt) } },
    { name: 'Messages', y: [2000, 900, 100], yaxis: 'y2', line: { shape: 'spline' } },
  ],
  bars: [
    { type: 'bar', x: labels.slice(0, 5), y, text: y },
    { type: 'bar', x: ['Last'], y: [-2] },
  ],
  'a histogram': [{ type: 'histogram', x: y }],
  'a box and a violin': [
    { type: 'box', name: '10%', y },
    { type: 'violin', name: '20%', y },
  ],
  contours: [{ type: 'contour', z, contours: { showlabels: true }, colorbar: { title: 'Rate' } }],
  'a radar chart': [{ type: 'scatterpolar', r: y, theta: labels.slice(0, 5), fill: 'toself' }],
  'a sunburst': [
    { type: 'sunburst', labels: labels.slice(0, 4), parents: ['', 'Collect', 'Collect', 'Last'] },
  ],
  'a long table with wrapped cells': [
    {
      type: 'table',
      header: { values: ['<b>Bound</b>', 'Meaning'] },
      cells: { values: [Array(9).fill('n > 3f'), Array(9).fill(sentence)] },
    },
  ],
  'a pie with a thin slice': [{ type: 'pie', labels: labels.slice(0, 5), values: [80, 1, 32, 57, 17] }],
};

const slices = fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 4, maxLength: 7 });
for (const [i, values] of fc.sample(slices, 6).entries()) {
  const hole = i % 2 === 0 ? 0 : 0.4;
  plots[`a pie of ${values} with a hole of ${hole}`] = [
    { type: 'pie', labels: labels.slice(0, values.length), values, hole },
  ];
}

const createFigure = (data: PlotlyPart[]): Figure =>
  new Figure({ data, layout: { title: 'Messages', yaxis2: { overlaying: 'y', side: 'right' } } });

test.each(Object.entries(plots))('an own plot is saved as Chromium draws it: %s', async (_, data) => {
  const { expected, actual } = await drawBothWays(createFigure(data));
  expectSameMarks(actual, expected);
});

test('a heat map is saved as Chromium draws it, which paints its cells on a bitmap', async () => {
  const { expected, actual } = await drawBothWays(
    createFigure([{ type: 'heatmap', z, texttemplate: '%{z}' }]),
  );
  const listTexts = (marks: Mark[]) => marks.filter(({ text }) => text !== '');
  expectSameMarks(listTexts(actual), listTexts(expected));
  const nine = expected.find(({ text }) => text === '9') as Mark;
  const cells = actual.filter(({ text, x, y }) => text === '' && Math.hypot(x - nine.x, y - nine.y) < 5);
  expect(cells).toHaveLength(1);
});
