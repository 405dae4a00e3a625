/** Charts whose rates are mostly 0% or 100%, and whose lines get a panel each. */
// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import type { FigureParts, PlotlyPart } from '../../../src/figures/core/figure-types.js';
import { liveBundle, plotlySpecification } from '../../../src/figures/core/to-plotly.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { planSave } from '../../../src/figures/saving/plan-save.js';
import { displayBundle } from '../../../src/figures/saving/save.node.js';
import {
  compare,
  curve,
  Figure,
  floodSet,
  lossCurve,
  oralMessages,
  panels,
  phaseKing,
  signedMessages,
  wilson,
} from '../../../src/index.js';
import { renderComparison } from '../../../src/notebook/compare.js';
import { readPackedFile } from '../../support/releases.js';
import { folderWith } from '../../support/temp-folder.js';
import { labelsOf, the, tracesOf } from '../inspect-figure.js';

const PLOTLY = 'application/vnd.plotly.v1+json';
const BY_TRAITORS = { x: 'traitors', y: 'success' };
const TRAITORS = [0, 1, 2, 3];

/** The textbook's bounds. */
const WITHSTANDS: Record<string, (nodes: number, traitors: number) => boolean> = {
  Oral: (nodes, traitors) => nodes > 3 * traitors,
  Signed: () => true,
  King: (nodes, traitors) => nodes > 4 * traitors,
};
const predict = (protocol: string, nodes: number, traitors: number): number =>
  the(WITHSTANDS[protocol])(nodes, traitors) ? 100 : 0;

const createRows = (protocols: string[], sizes: number[], faults = TRAITORS) =>
  protocols.flatMap((protocol) =>
    sizes.flatMap((nodes) =>
      faults.map((traitors) => ({
        protocol,
        nodes,
        traitors,
        success: wilson(predict(protocol, nodes, traitors), 100),
      })),
    ),
  );
const rows = createRows(['Oral', 'Signed'], [4, 5, 7]);
const plot = (options: object = {}): Figure => curve(rows, { ...BY_TRAITORS, ...options });

const display = (figure: Figure): Figure => figureFromPlotly(liveBundle(figure)[PLOTLY]);
const countPanels = ({ layout }: FigureParts): number =>
  Object.keys(layout).filter((key) => key.startsWith('xaxis')).length;
const countColumns = ({ layout }: FigureParts): number =>
  new Set(
    (layout.annotations as PlotlyPart[]).filter(({ text }) => /^<b>/.test(String(text))).map(({ x }) => x),
  ).size;

/** What a reader sees: each panel's heading, and the rates of the one line below it. */
function readPanels(figure: FigureParts): Record<string, unknown> {
  const headings = labelsOf(figure as Figure).flatMap((text) => /^<b>.*<\/b> (.*)/.exec(text)?.[1] ?? []);
  const entries = headings.map((heading, i) => {
    const lines = figure.data.filter(
      ({ meta, xaxis }) => meta === 'sampled' && xaxis === `x${i ? i + 1 : ''}`,
    );
    expect(lines).toHaveLength(1);
    return [heading.replaceAll('<br>', ' '), lines[0]?.y];
  });
  return Object.fromEntries(entries);
}

const predictPanels = (protocols: string[], sizes: number[]): Record<string, number[]> =>
  Object.fromEntries(
    protocols.flatMap((protocol) =>
      sizes.map((nodes) => [
        protocols.length > 1 ? `${protocol}, ${nodes} nodes` : `${nodes} nodes`,
        TRAITORS.map((traitors) => predict(protocol, nodes, traitors)),
      ]),
    ),
  );
const SIX_PANELS = predictPanels(['Oral', 'Signed'], [4, 5, 7]);

describe('each line gets a panel', () => {
  test.each([
    [['Oral', 'Signed'], [4, 7], 2],
    [['Oral', 'Signed'], [4, 5, 7], 2],
    [['Oral', 'King'], [4, 5, 6, 7], 2],
    [['Oral', 'Signed', 'King'], [4, 5, 7], 3],
    [['Oral', 'Signed', 'King'], [4, 5, 6, 7], 3],
    [['Oral'], [4, 5, 6, 7], 2],
    [['Oral'], [4, 5, 7], 1],
  ])('for %j with %j nodes, in %i columns', (protocols, sizes, columns) => {
    const shown = display(curve(createRows(protocols, sizes), BY_TRAITORS));
    expect(readPanels(shown)).toEqual(predictPanels(protocols, sizes));
    expect(countColumns(shown)).toBe(columns);
    expect(labelsOf(shown)).toEqual(expect.arrayContaining(['Traitors', 'Success rate (%)']));
    expect(tracesOf(shown, 'coinciding')).toEqual([]);
  });

  test('against nodes', () => {
    const all = createRows(['Oral', 'Signed', 'King'], [4, 5, 6, 7], [1, 2]);
    expect(readPanels(display(curve(all, { x: 'nodes', y: 'success' })))).toEqual({
      'Oral, 1 traitor': [100, 100, 100, 100],
      'Oral, 2 traitors': [0, 0, 0, 100],
      'Signed, 1 traitor': [100, 100, 100, 100],
      'Signed, 2 traitors': [100, 100, 100, 100],
      'King, 1 traitor': [0, 100, 100, 100],
      'King, 2 traitors': [0, 0, 0, 0],
    });
  });

  const FEW = { trials: 5 };
  test.each([
    [
      'two protocols against nodes',
      () => compare({ Oral: oralMessages, King: phaseKing }, { nodes: [4, 5, 6], traitors: [0, 1] }, FEW),
      4,
      { 'Oral, 1 traitor': [100, 100, 100], 'King, 1 traitor': [0, 100, 100] },
    ],
    [
      'three protocols',
      () =>
        compare(
          { Oral: oralMessages, Signed: signedMessages, King: phaseKing },
          { nodes: [4, 5], traitors: [0, 1, 2] },
          FEW,
        ),
      6,
      { 'Oral, 5 nodes': [100, 100, 0], 'Signed, 4 nodes': [100, 100, 100], 'King, 4 nodes': [100, 0, 0] },
    ],
    [
      'FloodSet',
      () => compare(floodSet, { nodes: [4, 5], rounds: [1, 2], traitors: [0, 1, 2], strategy: 'crash' }, FEW),
      4,
      { '5 nodes, 1 round': [100, 0, 0], '5 nodes, 2 rounds': [100, 100, 0] },
    ],
  ])('if a cell shows the bare rows of %s', async (_, run, count, some) => {
    const shown = figureFromPlotly((await renderComparison(run()))[PLOTLY]);
    expect(countPanels(shown)).toBe(count);
    expect(readPanels(shown)).toMatchObject(some);
  });

  test('if the lines share their course, but not their points', () => {
    const uneven = [
      [4, 9],
      [4, 5, 9],
      [4, 6, 9],
      [4, 7, 9],
    ].flatMap((sizes, i) => sizes.map((nodes) => ({ protocol: `P${i}`, nodes, success: wilson(100, 100) })));
    expect(countPanels(display(curve(uneven, { x: 'nodes', y: 'success' })))).toBe(4);
  });

  test('and a rate that only looks like 100% gets its number', () => {
    const near = rows.map((row) =>
      row.protocol === 'Signed' && row.traitors === 3 && row.nodes === 5
        ? { ...row, success: wilson(97, 100) }
        : row,
    );
    expect(labelsOf(display(curve(near, BY_TRAITORS)))).toContain('97%');
  });

  test('and a step gets a tick if there is no room for one at every value', () => {
    const wide = createRows(['Oral', 'King'], [4, 5, 6, 7, 8, 9, 10, 11, 12, 13], [0, 2, 3]);
    const shown = display(curve(wide, { x: 'nodes', y: 'success' }));
    const ticks = Object.keys(readPanels(shown)).map((heading, i) => [
      heading,
      (shown.layout[`xaxis${i ? i + 1 : ''}`] as PlotlyPart).tickvals,
    ]);
    expect(Object.fromEntries(ticks)).toEqual({
      'Oral, 0 traitors': [4, 13],
      'Oral, 2 traitors': [4, 7, 13],
      'Oral, 3 traitors': [4, 10, 13],
      'King, 0 traitors': [4, 13],
      'King, 2 traitors': [4, 9, 13],
      'King, 3 traitors': [4, 13],
    });
  });

  test("with the user's titles, text size, level and reference line, and in grey", () => {
    const titles = { title: 'Bounds', xTitle: 'Liars', yTitle: 'Agreed (%)' };
    const reference = { label: 'A coin', y: () => 0.5 };
    const shown = display(plot({ ...titles, fontSize: 24, level: 0.9, reference, greyscale: true }));
    expect(shown.layout).toMatchObject({ title: { text: 'Bounds' }, font: { size: 24 } });
    expect(labelsOf(shown)).toEqual(expect.arrayContaining(['Liars', 'Agreed (%)', 'Dotted line: 90%']));
    expect(labelsOf(shown)).not.toContain('90%');
    expect(Object.keys(readPanels(shown))[0]).toBe('Oral, 4 nodes: 90% at 1–2');
    expect(shown.data.filter(({ name }) => name === 'A coin')).toHaveLength(6 + 1);
    expect(tracesOf(shown, 'sampled')[0]?.line?.color).toMatch(/^#(..)\1\1$/);
  });

  test('in fewer columns if the text is large, and in more if the chart is low', () => {
    const nine = createRows(['Oral', 'Signed', 'King'], [4, 5, 7]);
    expect(countColumns(display(curve(nine, { ...BY_TRAITORS, fontSize: 26 })))).toBe(2);
    const low = display(plot({ width: 900, height: 340 }));
    expect(countColumns(low)).toBe(3);
    expect(low.layout).toMatchObject({ width: 900, height: 340 });
  });
});

describe('the lines stay in one plot', () => {
  const byLoss = rows.map(({ traitors, ...row }) => ({ ...row, loss: traitors / 10 }));
  const gradual = rows.map((row) => ({ ...row, success: wilson(90 - 20 * row.traitors, 100) }));
  const apart = rows.filter(({ protocol }) => protocol === 'Oral').filter(({ nodes }) => nodes !== 5);

  test.each([
    ['against loss', () => lossCurve(byLoss)],
    ['if they are two', () => curve(createRows(['Oral'], [4, 5]), BY_TRAITORS)],
    ['if they fall gradually', () => curve(gradual, BY_TRAITORS)],
    [
      'if each has a stretch to itself',
      () => curve([...createRows(['King'], [4, 13]), ...apart], BY_TRAITORS),
    ],
    ['with a layout', () => plot({ layout: { xaxis: { showgrid: true } } })],
    ['with a legend', () => plot({ showlegend: true })],
    ['with marks', () => plot({ marks: [{ x: 1, y: 1, label: 'Here' }] })],
    ['without room', () => plot({ width: 300, height: 250 })],
    ['with very large text', () => plot({ fontSize: 34 })],
  ])('%s', (_, create) => {
    const figure = create();
    expect(countPanels(figure)).toBe(1);
    expect(liveBundle(figure)[PLOTLY]).toMatchObject(plotlySpecification(figure));
    expect(countPanels(planSave(figure, '.pdf', { width: '20cm' }).figure)).toBe(1);
  });

  test('as a panel of another figure', () => {
    expect(countPanels(display(panels([plot(), plot()])))).toBe(2);
  });
});

describe('an edit is shown and saved', () => {
  const listOutputs = (figure: Figure): FigureParts[] => [
    display(figure),
    planSave(figure, '.svg', {}).figure,
    planSave(figure, '.pdf', { width: '12cm', height: '7cm' }).figure,
  ];

  test("of `layout.xaxis`, which is the first panel's axis", () => {
    const figure = plot();
    expect(readPanels(figure)).toEqual(SIX_PANELS);
    Object.assign(figure.layout.xaxis as object, { range: [0, 2] });
    for (const output of listOutputs(figure)) {
      expect(countPanels(output)).toBe(6);
      expect(output.layout.xaxis).toMatchObject({ range: [0, 2] });
    }
  });

  test('of a trace', () => {
    const figure = plot();
    Object.assign(the(figure.data[0]), { name: 'Mine' });
    for (const { data } of listOutputs(figure)) expect(data[0]?.name).toBe('Mine');
  });

  describe.each([[['Oral']], [['Oral', 'Signed']]])('by the recipes of the manual, for %j', (protocols) => {
    const steps = createRows(protocols, [4, 5, 7]);
    const expected = predictPanels(protocols, [4, 5, 7]);

    test('of the font, in a copy', () => {
      const figure = curve(steps, BY_TRAITORS);
      const copy = new Figure({ ...figure, layout: { ...figure.layout, font: { size: 26 } } });
      for (const output of listOutputs(copy)) expect(readPanels(output)).toEqual(expected);
      expect(display(copy).layout).toMatchObject({ font: { size: 26 } });
    });

    test('of the colours, which the lines get as in one plot', () => {
      const options = { ...BY_TRAITORS, layout: { colorway: ['red', 'green'] } };
      const listColours = (figure: FigureParts) =>
        tracesOf(figure as Figure, 'sampled')
          .map(({ line }) => line?.color)
          .sort();
      const inOnePlot = listColours(curve(steps, { ...options, showlegend: true }));
      expect(new Set(inOnePlot)).toEqual(new Set(['red', 'green']));
      for (const output of listOutputs(curve(steps, options))) {
        expect(readPanels(output)).toEqual(expected);
        expect(listColours(output)).toEqual(inOnePlot);
      }
    });
  });

  test('of the title, in a copy that `panels` accepts only with one pair of axes', () => {
    const retitle = (figure: Figure) =>
      new Figure({ ...figure, layout: { ...figure.layout, title: { text: 'Mine' } } });
    for (const output of listOutputs(retitle(plot()))) {
      expect(output.layout).toMatchObject({ title: { text: 'Mine' } });
      expect(readPanels(output)).toEqual(SIX_PANELS);
    }
    expect(() => panels([retitle(plot()), plot()])).toThrow('`showlegend: true`');
    expect(countPanels(panels([retitle(plot({ showlegend: true })), plot()]))).toBe(2);
  });

  test('of the caption, which keeps the panels', () => {
    for (const output of listOutputs(new Figure({ ...plot(), caption: 'Mine.' }))) {
      expect(output.caption).toBe('Mine.');
      expect(readPanels(output)).toEqual(SIX_PANELS);
    }
  });
});

test.each([{}, { percent: true }])('a chart of the failures with %o has a panel for each line', (options) => {
  expect(countPanels(display(plot({ failure: true, ...options })))).toBe(6);
});

describe('a file has the panels that the cell shows', () => {
  test.each([
    [{}, { width: '85mm' }],
    [{}, { width: '12cm', height: '7cm' }],
    [{}, { width: 320 }],
    [{}, { width: 60, height: 60 }],
    [{ fontSize: 26 }, { width: '85mm', height: '45mm' }],
  ])('with the options %j, saved at %j', (options, size) => {
    const { figure } = planSave(plot(options), '.png', size);
    expect(readPanels(figure)).toEqual(SIX_PANELS);
    expect(countColumns(figure)).toBe(2);
  });

  test('and a warning if that makes its text too small', () => {
    expect(planSave(plot(), '.pdf', { width: '85mm' }).warnings).toEqual([]);
    expect(planSave(plot(), '.pdf', { width: '85mm', height: '35mm' }).warnings).toEqual([
      expect.stringContaining('Save a larger size'),
    ]);
  });

  test('as SVG, for a report, and as JSON that reopens', async () => {
    const warn = vi.spyOn(console, 'warn');
    const [figure, folder] = [plot(), folderWith({})];
    const read = async (name: string) => readFileSync(await figure.save(join(folder, name)), 'utf8');
    const svg = await read('steps.svg');
    expect(svg).toContain('Oral, 5 nodes');
    expect(await figure.svg()).toBe(svg);
    expect((await displayBundle(figure))['image/svg+xml']).toBe(svg);
    expect(await figureFromPlotly(JSON.parse(await read('steps.json'))).svg()).toBe(svg);
    expect(await read('steps.html')).toContain('"xaxis6"');
    expect(warn).not.toHaveBeenCalled();
  });
});

test.each([
  ['in one plot', '1c8770e7', 1],
  ['in three panels', '89d26a80', 3],
])('a chart that was stored %s keeps its layout, in a cell and in a saved file', (_, commit, panels) => {
  const file = readPackedFile(commit, 'step-chart.json.gz');
  const stored = figureFromPlotly(file);
  expect(display(stored).data).toEqual(file.data);
  expect(countPanels(display(stored))).toBe(panels);
  expect(countPanels(planSave(stored, '.pdf', { width: '12cm' }).figure)).toBe(panels);
});
