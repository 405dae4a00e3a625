// @module-tag main
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32, inflateSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { curve } from '../../../src/figures/charts/curve.js';
import { distribution } from '../../../src/figures/charts/distribution.js';
import { Figure } from '../../../src/figures/figure/figure.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { displayBundle, endings } from '../../../src/figures/saving/save.node.js';
import { show } from '../../../src/jupyter/display.js';
import type { KernelBridge } from '../../../src/jupyter/kernel-contract.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { example } from '../example-figure.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumlab-figures-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** The example as a file of each kind, drawn once. */
const files = new Map<string, Promise<string>>();
const pathOf = (ending: string) => join(folder, 'all', 'kinds', `figure${ending}`);
function saved(ending: (typeof endings)[number]): Promise<string> {
  const file = files.get(ending) ?? example().save(pathOf(ending));
  files.set(ending, file);
  return file;
}

test('saves every format, creates missing folders, and returns the path', async () => {
  for (const ending of endings) expect(await saved(ending)).toBe(pathOf(ending));
  expect((await readdir(join(folder, 'all', 'kinds'))).sort()).toEqual(
    endings.map((end) => `figure${end}`).sort(),
  );
});

test('bars and distributions save in every format, with their hatching and their numbers', async () => {
  const rows = ['Raft', 'Paxos'].flatMap((protocol) =>
    [3, 5].map((nodes) => ({ protocol, nodes, time: nodes })),
  );
  const figures = {
    bars: curve(rows, { x: 'protocol', y: 'time' }),
    steps: distribution([4, 4, 6, null], 'time'),
  };
  const read = async (name: keyof typeof figures, ending: string) =>
    readFile(await figures[name].save(join(folder, name + ending)), 'latin1');
  for (const ending of endings) {
    expect(await read('bars', ending)).not.toBe(await read('steps', ending));
  }
  expect(await read('bars', '.svg')).toContain('<pattern');
  expect(await read('bars', '.pdf')).toContain('/Pattern');
  expect((await read('steps', '.csv')).split(/\r?\n/).slice(0, 3)).toEqual([
    'time,runs,fraction',
    '4,2,0.5',
    '6,1,0.75',
  ]);
});

test('every format is byte-for-byte reproducible', async () => {
  for (const ending of endings) {
    const again = await example().save(join(folder, `again${ending}`));
    expect((await readFile(again)).equals(await readFile(await saved(ending))), ending).toBe(true);
  }
});

test('accepts an upper-case extension', async () => {
  const path = await example().save(join(folder, 'loud.CSV'));
  expect(await readFile(path, 'utf8')).toMatch(/^loss,rate,kind/);
});

test("a PNG is rendered at three times the figure's size, and records its print resolution", async () => {
  const image = await readFile(await example().save(join(folder, 'a.png'), { width: 800, height: 500 }));
  expect(image.subarray(1, 4).toString('latin1')).toBe('PNG');
  expect([image.readUInt32BE(16), image.readUInt32BE(20)]).toEqual([2400, 1500]);
  expect(image.subarray(37, 41).toString('latin1')).toBe('pHYs');
  // 640 px correspond to a column width of 85 mm.
  expect((2400 / image.readUInt32BE(41)) * 1000).toBeCloseTo((85 * 800) / 640, 1);
  expect(image.subarray(-8, -4).toString('latin1')).toBe('IEND');
});

/** Returns the text of a PDF with its streams decompressed. */
function inflatePdf(pdf: Buffer): string {
  let text = pdf.toString('latin1');
  for (const match of text.matchAll(/stream\r?\n/g)) {
    const start = (match.index as number) + match[0].length;
    try {
      text += inflateSync(pdf.subarray(start)).toString('latin1');
    } catch {
      // not a compressed stream
    }
  }
  return text;
}

test('a PDF is a single column-wide vector page with embedded fonts', async () => {
  const text = inflatePdf(await readFile(await saved('.pdf')));
  // The highest version that pdfLaTeX includes without a warning.
  expect(text).toMatch(/^%PDF-1\.5/);
  const pages = [...text.matchAll(/\/MediaBox\s*\[\s*0 0 ([\d.]+) ([\d.]+)\s*\]/g)];
  expect(pages).toHaveLength(1);
  const millimetres = pages[0]?.slice(1).map((points) => (Number(points) / 72) * 25.4) ?? [];
  expect(millimetres[0]).toBeCloseTo(85, 1);
  expect(millimetres[1]).toBeCloseTo((85 * 400) / 640, 1);
  const fonts = [...text.matchAll(/\/FontName\s*\/[A-Z]{6}\+([\w-]+)/g)].map((match) => match[1]);
  expect(new Set(fonts)).toEqual(new Set(['SourceSans3-Regular', 'SourceSans3-Bold', 'SourceSans3-Italic']));
  expect(text.match(/\/FontFile[23]? /g)).toHaveLength(new Set(fonts).size);
  expect(text).not.toMatch(/\/Subtype\s*\/Image/);
  expect(text).toMatch(/\/Alt\s*\(Line chart of "success" & <failure>\./);
});

test('an HTML page is self-contained', async () => {
  const page = await readFile(await saved('.html'), 'utf8');
  const scripts = [...page.matchAll(/<script(?: type="module")?>(.*?)<\/script>/gs)].map(
    (match) => match[1] ?? '',
  );
  expect(scripts).toHaveLength(2);
  // Two strings in the figure contain a closing script tag, which must not end the script.
  expect(scripts[1]).toContain("Plotly.newPlot('plot'");
  expect(scripts[1]?.trimEnd().endsWith(';')).toBe(true);
  expect(page.trimEnd().endsWith('</html>')).toBe(true);
  const rest = scripts.reduce((text, script) => text.replace(script, () => ''), page);
  expect(rest.replaceAll('http://www.w3.org/2000/svg', '')).not.toMatch(
    /https?:|src="|<link|@import|url\((?!data:|#)/,
  );
  expect(rest).toContain("default-src 'none'");
  expect(scripts[1]).toContain('name = "Line chart of \\"success\\" & \\u003cfailure>.');
  expect(rest).toContain('10,000 trials a point, seed 7');
});

test('an HTML page has the copyright header and the licence of plotly', async () => {
  const page = await readFile(await saved('.html'), 'utf8');
  const licence = await readFile(
    new URL('../../../node_modules/plotly.js-dist-min/LICENSE', import.meta.url),
    'utf8',
  );
  expect(page.replaceAll('&#34;', '"')).toContain(licence);
  expect(page).toMatch(/Copyright 2012-\d+, Plotly, Inc/);
});

test('an HTML page has the requested size in both the interactive and the static plot', async () => {
  const page = await readFile(
    await example().save(join(folder, 'b.html'), { width: 900, height: 500 }),
    'utf8',
  );
  expect(page).toContain('<svg xmlns="http://www.w3.org/2000/svg" width="900" height="500"');
  expect(page).toMatch(/Plotly\.newPlot\('plot', .*"width":900,"height":500/);
});

test('JSON contains the plotly specification, from which the figure can be restored', async () => {
  const json = JSON.parse(await readFile(await saved('.json'), 'utf8'));
  expect(Object.keys(json)).toEqual(['data', 'layout']);
  expect(json.data).toEqual(example().data);
  expect(json.layout.meta.caption).toBe(example().caption);
  expect(figureFromPlotly(json)).toEqual(example());
});

test('the notebook output contains the interactive plot, the SVG and the alt text, and restores the figure', async () => {
  const figure = example({}, { meta: { mine: 1 } });
  const bundle = await displayBundle(figure);
  expect(Object.keys(bundle)).toEqual(['application/vnd.plotly.v1+json', 'image/svg+xml', 'text/plain']);
  expect(bundle['text/plain']).toBe(figure.alt);
  expect(bundle['image/svg+xml']).toMatch(/^<svg .*<\/svg>$/s);
  const stored: unknown = JSON.parse(JSON.stringify(bundle['application/vnd.plotly.v1+json']));
  const again = figureFromPlotly(stored);
  expect(again).toEqual(figure);
  expect((await displayBundle(again))['image/svg+xml']).toBe(bundle['image/svg+xml']);
});

test('a notebook shows the interactive plot while the SVG is rendered', async () => {
  const place = Symbol.for('quorumlab.kernel');
  const host = globalThis as Record<symbol, unknown>;
  const before = host[place];
  const display = vi.fn<KernelBridge['display']>();
  const figure = example();
  try {
    host[place] = { display, clearOutput() {} } satisfies KernelBridge;
    show(figure);
  } finally {
    host[place] = before;
  }
  const whole = await displayBundle(figure);
  const { 'image/svg+xml': _, ...live } = whole;
  expect(display.mock.calls).toEqual([[expect.any(Promise), { atOnce: live }]]);
  expect(await display.mock.calls[0]?.[0]).toEqual(whole);
});

test('typed arrays are saved as plain arrays', async () => {
  const figure = example({ data: [{ x: new Float64Array([0, 0.5]), y: new Int32Array([1, 2]) }] });
  const json = JSON.parse(await readFile(await figure.save(join(folder, 'typed.json')), 'utf8'));
  expect(json.data).toEqual([{ x: [0, 0.5], y: [1, 2] }]);
  expect(await readFile(await figure.save(join(folder, 'typed.svg')), 'utf8')).toContain('</svg>');
});

test.each([
  [{}, /a `data` array/],
  [null, /a `data` array/],
  [{ data: [], layout: {} }, /lacks layout\.meta \(an object\)/],
  [
    { data: [], layout: { meta: { rows: [], name: 'a', alt: 'b' } } },
    /lacks layout\.meta\.caption \(a string\)/,
  ],
  [
    { data: [], layout: { meta: { name: 'a', alt: 'b', caption: 'c' } } },
    /lacks layout\.meta\.rows \(an array\)/,
  ],
])('refuses a plotly specification that did not come from a Figure: %j', (json, problem) => {
  expect(() => figureFromPlotly(json)).toThrow(ArgumentError);
  expect(() => figureFromPlotly(json)).toThrow(problem);
});

test('a CSV file has a header row and numbers at full precision', async () => {
  const text = await readFile(await example().save(join(folder, 'a.csv')), 'utf8');
  expect(text).toBe('loss,rate,kind\n0,1,"a, ""quoted"""\n0.30000000000000004,0.3333333333333333,\n');
});

test('CSV includes columns that only some rows have', async () => {
  const rows = [{ a: 1 }, { b: 'two\nlines' }];
  const text = await readFile(await example({ rows }).save(join(folder, 'columns.csv')), 'utf8');
  expect(text).toBe('a,b\n1,\n,"two\nlines"\n');
});

test('refuses to save a figure without rows as CSV, and creates no file', async () => {
  await expect(example({ rows: [] }).save(join(folder, 'none.csv'))).rejects.toThrow(
    /Figure 'two-curves' has no data rows/,
  );
  await expect(readFile(join(folder, 'none.csv'))).rejects.toThrow('ENOENT');
});

test.each(['figure.gif', 'figure', 'svg', '.svg', 'figure.svg.'])(
  'save() refuses the path %s, and lists the supported extensions',
  async (path) => {
    const saved = example().save(join(folder, path));
    await expect(saved).rejects.toThrow(ArgumentError);
    await expect(saved).rejects.toThrow('can be saved as .svg, .png, .pdf, .html, .json, .csv only');
    await expect(saved).rejects.toThrow(path);
  },
);

test.each([
  [{ width: 0 }, /`width` must be 50 to 10,000 pixels, but is 0/],
  [{ height: Number.NaN }, /`height` .* NaN/],
  [{ width: 1e6 }, /`width` .* 1000000/],
])('refuses the invalid size %j', async (size, problem) => {
  await expect(example().save(join(folder, 'size.svg'), size)).rejects.toThrow(problem);
});

test('save() explains that a path is a folder, lies below a file, or has too long a name', async () => {
  await mkdir(join(folder, 'folder.csv'), { recursive: true });
  await writeFile(join(folder, 'file'), 'mine');
  const folderItself = example().save(join(folder, 'folder.csv'));
  await expect(folderItself).rejects.toThrow(ArgumentError);
  await expect(folderItself).rejects.toThrow(/folder\.csv' cannot be written: it is a folder/);
  const below = example().save(join(folder, 'file', 'a.csv'));
  await expect(below).rejects.toThrow(ArgumentError);
  await expect(below).rejects.toThrow(/a\.csv' cannot be written: a folder in its path is a file/);
  const long = example().save(join(folder, `${'x'.repeat(300)}.csv`));
  await expect(long).rejects.toThrow(/cannot be written: its name is too long/);
  expect(await readFile(join(folder, 'file'), 'utf8')).toBe('mine');
  expect((await readdir(folder)).filter((name) => name.startsWith('.quorumlab-'))).toEqual([]);
});

test("omits the reader's guess from a saved file unless `guess` is true", async () => {
  const rows = [0, 0.5, 1].map((loss) => ({ loss, both: 1 - loss }));
  const guess = curve(rows, { x: 'loss', y: 'both', percent: true, guess: 0.4, name: 'guess' });
  const plain = curve(rows, { x: 'loss', y: 'both', percent: true, name: 'guess' });
  const stored = async (figure: Figure, options = {}) =>
    JSON.parse(await readFile(await figure.save(join(folder, 'guess.json'), options), 'utf8'));
  expect(await stored(guess)).toEqual(await stored(plain));
  expect(JSON.stringify(await stored(guess, { guess: true }))).toMatch(/your guess.*You guessed 40%/);
  await expect(guess.save(join(folder, 'guess.json'), { guess: 1 } as never)).rejects.toThrow(
    /`guess` of save\(\)/,
  );
});

test('a size in inches or centimetres is exact in PNG, PDF, SVG and HTML, even if the title does not fit', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const figure = example({}, { title: { text: 'a very long title, '.repeat(5) } });
  const read = async (ending: string, more = {}) =>
    readFile(await figure.save(join(folder, `paper${ending}`), { width: '4 in', height: '7.62cm', ...more }));
  try {
    const png = await read('.png', { dpi: 300 });
    expect([16, 20, 41].map((at) => png.readUInt32BE(at))).toEqual([1200, 900, Math.round(300 / 0.0254)]);
    expect(png.readUInt32BE(50)).toBe(crc32(png.subarray(37, 50)));
    const box = /MediaBox\s*\[\s*0 0 ([\d.]+) ([\d.]+)/.exec(inflatePdf(await read('.pdf')));
    expect(box?.slice(1).map(Number)).toEqual([expect.closeTo(4 * 72), expect.closeTo(3 * 72)]);
    expect(String(await read('.svg'))).toMatch(/^<svg [^>]*width="101.6mm" height="76.2mm"/);
    expect(String(await read('.html'))).toContain('max-width: 101.6mm');
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(/paper\.pdf: Some text extends beyond/));
  } finally {
    warn.mockRestore();
  }
});

test('a figure stored by version d3982ea loads without loss and can be saved at a given size', async () => {
  const stored = JSON.parse(
    await readFile(new URL('../../stored/d3982ea/figure.json', import.meta.url), 'utf8'),
  );
  const figure = figureFromPlotly(stored);
  expect(JSON.parse(await readFile(await figure.save(join(folder, 'old.json')), 'utf8'))).toEqual(stored);
  const svg = await readFile(await figure.save(join(folder, 'old.svg'), { width: '12cm' }), 'utf8');
  expect(svg).toContain('width="120mm" height="75mm"');
  expect(svg).toContain(`>${stored.layout.xaxis.title.text}</text>`);
});

test.each<[string, object, RegExp]>([
  ['its LaTeX', { layout: { title: { text: 'Success is $p^2$' } } }, /LaTeX is not typeset.*Use Unicode/],
  ['a linked image', { layout: { images: [{ source: 'logo.png' }] } }, /data: URL/],
  [
    'rows of its table',
    { data: [{ type: 'table', cells: { values: [Array.from({ length: 60 }, (_, i) => i)] } }] },
    /no room for its last rows/,
  ],
])('does not save a picture that would lack %s', async (name, parts, message) => {
  const figure = new Figure({ data: [{ y: [1, 2] }], layout: {}, ...parts });
  await expect(figure.save(join(folder, `${name}.svg`))).rejects.toThrow(message);
  expect(await readdir(folder)).not.toContain(`${name}.svg`);
});

test('saves prices, whose dollar signs may be no formula, with a warning', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const figure = new Figure({ data: [{ y: [1, 2] }], layout: { title: { text: 'Costs $5-$10' } } });
  expect(await readFile(await figure.save(join(folder, 'prices.svg')), 'utf8')).toContain('Costs $5-$10');
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('LaTeX is not typeset'));
  warn.mockRestore();
});

/** Saves and displays a figure, and returns the two pictures with what was printed. */
async function saveAndDisplay(figure: Figure): Promise<{ pictures: unknown[]; warnings: unknown[] }> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  try {
    const file = await readFile(await figure.save(join(folder, 'checked.svg')), 'utf8');
    const { 'image/svg+xml': shown } = await displayBundle(figure);
    return { pictures: [file, shown], warnings: warn.mock.calls.flat() };
  } finally {
    warn.mockRestore();
  }
}

test('a grid with two colour bars and no legend is saved and displayed without a warning', async () => {
  const data = ['Success', 'Messages'].map((text, i) => ({
    y: [1, 2],
    name: 'Paxos',
    marker: { color: [1, 2], showscale: true, colorbar: { title: { text } } },
    ...(i > 0 && { xaxis: 'x2', yaxis: 'y2' }),
  }));
  const layout = { grid: { rows: 1, columns: 2, pattern: 'independent' }, showlegend: false };
  const { pictures, warnings } = await saveAndDisplay(new Figure({ data, layout }));
  for (const picture of pictures) {
    expect(picture).toMatch(/>Success<.*>Messages</s);
    expect(picture).not.toContain('>Paxos<');
  }
  expect(warnings).toEqual([]);
});

test("a figure is saved and displayed although plotly's validator fails on it", async () => {
  // The invalid value hides the legend, and the validator fails on the settings of a hidden one.
  const layout = { title: { text: 'Rounds' }, showlegend: 'no', legend: { x: 0 } };
  const { pictures, warnings } = await saveAndDisplay(new Figure({ data: [{ y: [1, 2] }], layout }));
  for (const picture of pictures) expect(picture).toContain('>Rounds<');
  expect(warnings).toEqual(pictures.map(() => expect.stringContaining('attributes could not be checked')));
});
