/** The renderer against plotly in a real browser. */
// @module-tag browser
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openBrowser } from '../../test/browser/launch-browser.js';
import type { PlotlyPart } from '../src/figure-types.js';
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

/** The centre of every text and marker, in plotly's coordinates: a saved picture may have grown around its text. */
function locateMarks(): Promise<{ text: string; x: number; y: number }[]> {
  return page.evaluate(() => {
    const origin = (document.querySelector('figure svg') as SVGSVGElement).getScreenCTM() as DOMMatrix;
    return [...document.querySelectorAll('figure text:not(:empty), figure path[d^="M3,0A"]')].map((mark) => {
      const { x, y, width, height } = mark.getBoundingClientRect();
      return { text: mark.textContent ?? '', x: x + width / 2 - origin.e, y: y + height / 2 - origin.f };
    });
  });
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
    const drawing = { name: 'compared', data, layout, alt: '', caption: '' };
    // Without this, Chromium on Linux rounds the width of every glyph.
    const precise = '<style>text { text-rendering: geometricPrecision }</style>';
    const live = await renderHtml(
      drawing,
      { ...(await renderPicture(drawing, size)), ...size },
      { data, layout, config: {} },
    );
    await page.goto('about:blank');
    await page.setContent(live.replace('<body>', `<body>${precise}`));
    await page.waitForSelector('#plot[style*="scale"]');
    const expected = await locateMarks();
    await page.setContent(`${precise}<figure>${await svg(drawing, size)}</figure>`);
    await page.evaluate('Promise.all([...document.fonts].map((font) => font.load()))');
    const actual = await locateMarks();

    expect(expected.length).toBeGreaterThan(10);
    expect(actual.map(({ text }) => text)).toEqual(expected.map(({ text }) => text));
    for (const [i, { text, x, y }] of expected.entries()) {
      expect(Math.hypot(x - Number(actual[i]?.x), y - Number(actual[i]?.y)), text).toBeLessThan(2);
    }
  },
);
