import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fontkit from 'fontkit';
import { afterAll, expect, test, vi } from 'vitest';
import type { Drawing, PlotlyPart } from '../src/figure-types.js';
import { findFallbackFonts } from '../src/font-fallback.js';
import { checkLayout } from '../src/headless-plotly.js';
import { checkPicture, pdf, png, svg } from '../src/render-formats.js';
import { elements } from './render-helpers.js';

/** Wraps a font in a collection of one, the format of most CJK fonts. */
function toCollection(font: Buffer): Buffer {
  const file = Buffer.concat([Buffer.from('ttcf\0\x01\0\0\0\0\0\x01\0\0\0\x10'), font]);
  for (let table = 0; table < font.readUInt16BE(4); table++) {
    file.writeUInt32BE(font.readUInt32BE(20 + 16 * table) + 16, 36 + 16 * table);
  }
  return file;
}

// KaTeX's fonts stand in for the system's, which differ between machines. Its main font has ⊢ and Latin letters.
const locate = (name: string): string =>
  createRequire(import.meta.url).resolve(`katex/dist/fonts/KaTeX_${name}-Regular.ttf`);
const folder = mkdtempSync(join(tmpdir(), 'quorumlab-fonts-'));
writeFileSync(join(folder, 'main.ttc'), toCollection(readFileSync(locate('Main'))));
copyFileSync(locate('Typewriter'), join(folder, 'typewriter.ttf'));
writeFileSync(join(folder, 'damaged.ttf'), 'not a font');
vi.stubEnv('QUORUMLAB_FONT_PATH', folder);
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const size = { width: 300, height: 200 };
function createDrawing(text: string, layout: PlotlyPart = {}): Drawing {
  const axes = { xaxis: { visible: false }, yaxis: { visible: false } };
  return { name: 'title', alt: '', caption: '', data: [], layout: { ...axes, title: { text }, ...layout } };
}

async function listPdfFonts(drawing: Drawing): Promise<string[]> {
  const file = Buffer.from(await pdf(drawing, size)).toString('latin1');
  return [...file.matchAll(/\/FontName\s*\/[A-Z]{6}\+([\w-]+)/g)].map(([, name = '']) => name).sort();
}

test('a glyph that the bundled font lacks comes from a system font, and the rest of the line does not', async () => {
  const drawing = createDrawing('office ⊢ safe');
  expect(await checkPicture(drawing, size)).toEqual([]);
  expect(await listPdfFonts(drawing)).toEqual(['KaTeX_Main-Regular', 'SourceSans3-Regular']);
  const embedded = [...(await svg(drawing, size)).matchAll(/base64,([^)]*)/g)].map(
    ([, data = '']) => fontkit.create(Buffer.from(data, 'base64')) as fontkit.Font,
  );
  expect(embedded.map((font) => font.hasGlyphForCodePoint(0x22a2))).toEqual([false, true]);
  // Two missing-glyph boxes would render identically.
  expect(Buffer.compare(await png(drawing, size), await png(createDrawing('office ⊣ safe'), size))).not.toBe(
    0,
  );
});

test("the first installed font in the layout's font-family list is used", async () => {
  const drawing = createDrawing('Retries', { font: { family: 'Absent, "katex_typewriter"' } });
  expect(await listPdfFonts(drawing)).toEqual(['KaTeX_Typewriter-Regular']);
});

test('findFallbackFonts returns the fonts that a text needs, and the characters that no font has', () => {
  expect(findFallbackFonts('a\n⊢ 丢丢\u200b\u2003')).toEqual({
    paths: [join(folder, 'main.ttc')],
    families: ['KaTeX_Main'],
    missing: ['丢'],
  });
});

test.each([
  ['丢包率', {}, /glyph for 丢 \(U\+4E22\), 包/],
  ['a', { font: { family: 'Absent' } }, /Absent is not installed/],
  ['<b>⊢</b>', {}, /KaTeX_Main has no face of weight 700/],
  ['$p^2$', {}, /LaTeX is not typeset/],
  ['a', { font: { textcase: 'upper' } }, /font\.textcase/],
  ['a', { font: { shadow: '1px 1px red' } }, /font\.shadow/],
  ['a', { font: { variant: 'small-caps' } }, /font\.variant/],
  ['a', { images: [{ source: 'logo.png' }] }, /layout\.images/],
  ['long '.repeat(20), {}, /extends beyond the figure/],
])('warns about text or layout that it cannot render: %s %j', async (text, layout, warning) => {
  const warnings = await checkPicture(createDrawing(text, layout), {
    ...size,
    page: { ...size, unit: 'px' },
  });
  expect(warnings).toEqual([expect.stringMatching(warning)]);
});

test('a right-to-left title has the usual baseline and an explicit direction', async () => {
  const findTitle = async (text: string): Promise<Element> => {
    const title = { text, y: 1, yanchor: 'top', font: { size: 20 } };
    return (await elements(await svg(createDrawing('', { title }), size))).querySelector('text') as Element;
  };
  const [latin, hebrew] = [await findTitle('Loss (%)'), await findTitle('אובדן (%)')];
  const read = (text: Element, name: string): number => Number.parseFloat(text.getAttribute(name) ?? '0');
  // The title hangs from the top edge, so its baseline is below that.
  expect(read(latin, 'y')).toBeGreaterThan(10);
  expect(hebrew.outerHTML).not.toContain('dy=');
  expect(read(hebrew, 'y')).toBeCloseTo(read(latin, 'y'));
  expect(hebrew.textContent).toBe('\u202bאובדן (%)\u202c');
  expect(await checkPicture(createDrawing('אובדן<sup>2</sup>'), size)).toContainEqual(
    expect.stringContaining('misplace subscripts'),
  );
});

test('layout attributes that plotly ignores are reported', async () => {
  expect(await checkLayout(createDrawing('fine'))).toEqual([]);
  const wrong = createDrawing('', { title: 'Retries', yaxis: { type: 'logarithmic' }, legnd: {} });
  const warnings = (await checkLayout(wrong)).join('\n');
  for (const key of ['title', 'yaxis.type', 'legnd']) expect(warnings).toContain(`key ${key} `);
});

test("a trace type's layout attributes are accepted only in figures that have such a trace", async () => {
  const lines = createDrawing('', { piecolorway: ['red'] });
  expect(await checkLayout({ ...lines, data: [{ type: 'pie', values: [1, 2] }] })).toEqual([]);
  expect(await checkLayout(lines)).toEqual([expect.stringContaining('key piecolorway ')]);
});

test('a WebGL trace is refused instead of being omitted', async () => {
  const drawing = { ...createDrawing(''), data: [{ type: 'scattergl', y: [1, 2] }] };
  await expect(svg(drawing, size)).rejects.toThrow("type 'scattergl'");
});
