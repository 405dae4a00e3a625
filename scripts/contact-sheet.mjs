/**
 * Draws the figures stored in a notebook on numbered contact sheets, four to a PNG, for review.
 *
 *   node scripts/contact-sheet.mjs NOTEBOOK [FOLDER]
 *
 * Set QUORUMLAB_BROWSER if the browser is not `chromium` on the PATH.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { setUp } from './lib/setup.mjs';

const PER_SHEET = 4;

const [path, folder = 'out'] = process.argv.slice(2);
const executablePath =
  process.env.QUORUMLAB_BROWSER ??
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((directory) => join(directory, 'chromium'))
    .find(existsSync);
if (path === undefined || !existsSync(path) || executablePath === undefined) {
  console.error('Usage: [QUORUMLAB_BROWSER=PATH] node scripts/contact-sheet.mjs NOTEBOOK [FOLDER]');
  console.error(
    'NOTEBOOK is the path of an .ipynb file. The sheets are drawn by Chromium, into FOLDER or out/.',
  );
  process.exit(2);
}

/** @type {{ id?: string, outputs?: { data?: Record<string, string | string[]> }[] }[]} */
const cells = JSON.parse(readFileSync(path, 'utf8')).cells;
const name = basename(path, '.ipynb');
const chapter = /^0?(\d+[a-z]?)-/.exec(name)?.[1];
let plots = 0;
const figures = cells.flatMap(({ id = '', outputs = [] }) =>
  outputs.flatMap(({ data = {} }) => {
    const isPlot = 'application/vnd.plotly.v1+json' in data;
    const svg = [data['image/svg+xml'] ?? []].flat().join('');
    if (!isPlot && svg === '') return [];
    const title = isPlot ? `Figure ${chapter ? `${chapter}.` : ''}${++plots}` : 'Unnumbered';
    const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;
    return `<div><h3>${title} (cell ${encodeURIComponent(id)})</h3><img alt="No SVG is stored" src="${source}"></div>`;
  }),
);

const STYLE = `<style>
  body { display: grid; grid-template-columns: 1fr 1fr; gap: 12px; font-family: sans-serif }
  img { max-width: 100%; outline: 1px solid #ccc }
</style>`;
await setUp(['testRunner']);
const { chromium } = await import('playwright-core');
const browser = await chromium.launch({ executablePath });
try {
  const page = await browser.newPage({ viewport: { width: 1600, height: 200 } });
  for (let first = 0; first < figures.length; first += PER_SHEET) {
    const sheet = join(folder, `${name}-sheet-${first / PER_SHEET + 1}.png`);
    await page.setContent(STYLE + figures.slice(first, first + PER_SHEET).join(''));
    await page.screenshot({ path: sheet, fullPage: true });
    console.log(sheet);
  }
  if (figures.length === 0) console.log(`${path} has no stored figures. Run it first.`);
} finally {
  await browser.close();
}
