/** A user's own plot shows the same in `panels` as alone, or is refused. */
import { expect, test } from 'vitest';
import { panels } from '../../src/figures/charts/panels.js';
import { Figure } from '../../src/figures/figure/figure.js';
import { drawn, elements } from './render-helpers.js';

const x = ['three', 'five'];
const series = (type: string) => [
  { type, x, y: [4, 8], name: 'Delivered' },
  { type, x, y: [1, 2], name: 'Lost' },
];
const shares = { data: series('bar'), layout: { barmode: 'stack', barnorm: 'percent' } };
const heat = (title: string, more = {}) => ({
  type: 'heatmap',
  z: [[1, 2]],
  colorbar: { title: { text: title } },
  ...more,
});

/** Reads the words of a picture, and its colours other than greys. */
async function read(figure: Figure): Promise<{ words: string[]; colours: Set<string> }> {
  const svg = await drawn(figure);
  const picture = await elements(svg);
  const words = [...picture.querySelectorAll('text')].map(({ textContent }) => textContent ?? '');
  const colours = svg.match(/rgb\([\d, ]+\)|#[\da-f]{6}/g) ?? [];
  return { words, colours: new Set(colours.filter((colour) => !/^#(..)\1\1$/.test(colour))) };
}

test.each(
  Object.entries({
    'stacked shares': shares,
    'two lines': { data: series('scatter') },
    'a line and its band': {
      data: [
        { y: [1, 2], name: 'Paxos' },
        { y: [2, 3], showlegend: false },
      ],
    },
    'lines without names': { data: [{ y: [1, 2] }, { y: [2, 1] }] },
    'grouped boxes': { data: series('box'), layout: { boxmode: 'group' } },
    'a palette of its own': { data: series('bar'), layout: { colorway: ['#123456', '#654321'] } },
  }),
)('each panel of %s has the labels and the colours that it has alone', async (_, plot) => {
  const alone = await read(new Figure(plot));
  const combined = await read(panels([new Figure(plot), new Figure(plot)]));
  const count = (words: string[], word: string): number => words.filter((one) => one === word).length;
  for (const word of alone.words.filter((one) => /[a-z]|^100$/i.test(one)))
    expect(count(combined.words, word), word).toBe(2 * count(alone.words, word));
  expect(combined.colours).toEqual(alone.colours);
});

test('panels whose bars need different modes are refused', () => {
  expect(() => panels([new Figure(shares), new Figure({ data: series('bar') })])).toThrow(
    /Panel \(b\) differs .* `layout\.barmode`/,
  );
  expect(panels([new Figure({ data: series('scatter') }), new Figure(shares)]).layout).toMatchObject(
    shares.layout,
  );
});

test.each([
  ['a heat map', [heat('Success')]],
  ['a pie', [{ type: 'pie', values: [1, 2] }]],
  ['markers with a colour bar', [{ y: [1, 2], marker: { color: [1, 2], showscale: true } }]],
])('%s is refused with the grid that works', (_, data) => {
  expect(() => panels([new Figure({ data }), new Figure({ data })])).toThrow(/layout: \{ grid: /);
});

test.each([
  ['a row', { rows: 1, columns: 2, pattern: 'independent' }, { xaxis: 'x2', yaxis: 'y2' }],
  ['a column', { rows: 2, columns: 1, pattern: 'independent' }, { xaxis: 'x2', yaxis: 'y2' }],
  ['a row that shares its y axis', { rows: 1, columns: 2 }, { xaxis: 'x2' }],
  ['listed subplots', { subplots: [['xy'], ['x2y2']] }, { xaxis: 'x2', yaxis: 'y2' }],
])('the colour bars of %s stand beside their own subplots', (name, grid, axes) => {
  const { data } = new Figure({ data: [heat('Success'), heat('Messages', axes)], layout: { grid } });
  const [first, second] = data.map(({ colorbar }) => colorbar as { x: number; y: number; len: number });
  expect(second!.x).toBeCloseTo(1);
  if (name.startsWith('a row')) expect(first!.x).toBeLessThan(0.5);
  else expect(first!.y - first!.len / 2).toBeGreaterThan(second!.y + second!.len / 2);
});

test.each([
  ['heat maps', heat],
  ['markers', (_: string, more = {}) => ({ y: [1, 2], marker: { color: [1, 2], showscale: true }, ...more })],
])("the colour bars of %s move when a figure's data is used in another layout", (_, createTrace) => {
  const data = [createTrace('Success'), createTrace('Messages', { xaxis: 'x2', yaxis: 'y2' })];
  const row = new Figure({ data, layout: { grid: { rows: 1, columns: 2, pattern: 'independent' } } });
  const layout = { grid: { rows: 2, columns: 1, pattern: 'independent' } };
  expect(new Figure({ data: row.data, layout }).data).toEqual(new Figure({ data, layout }).data);
  expect(JSON.stringify(new Figure({ data: row.data.slice(0, 1) }).data)).not.toContain('"len"');
});

test('a colour bar stays where the user has put it', () => {
  const placed = heat('Success', { colorbar: { x: -0.2 } });
  const grid = { rows: 1, columns: 2, pattern: 'independent' };
  const { data } = new Figure({
    data: [placed, heat('Messages', { xaxis: 'x2', yaxis: 'y2' })],
    layout: { grid },
  });
  expect(data[0]?.colorbar).toEqual({ x: -0.2 });
});
