/** The rules that turn sweeps, comparisons and a user's own rows into lines, colours and panels. */
import fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { readTotalWork } from '../../../src/engines/solve/work-limit.js';
import {
  compare,
  curve,
  type Figure,
  heatMap,
  lossCurve,
  measure,
  oralMessages,
  panels,
  paxos,
  paxosRound,
  type Run,
  range,
  solve,
  sweep,
  wilson,
} from '../../../src/index.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
afterAll(() => warn.mockRestore());
beforeEach(() => void warn.mockClear());

const listLines = (figure: Figure) => [...tracesOf(figure, 'computed'), ...tracesOf(figure, 'sampled')];
const readLegend = ({ data }: Figure) =>
  data.flatMap(({ x, name }) => ((x as unknown[])[0] === null ? name : []));
const countPanels = ({ layout }: Figure) =>
  Object.keys(layout).filter((key) => key.startsWith('xaxis')).length;
const BY_LOSS = { x: 'loss', y: 'cost' };

/** Every combination of the parameters at three loss rates, with a cost that no two rows share. */
function createRows(grid: Record<string, readonly unknown[]>): Record<string, unknown>[] {
  return Object.entries({ ...grid, loss: [0, 0.1, 0.2] })
    .reduce<object[]>(
      (rows, [name, values]) => rows.flatMap((row) => values.map((value) => ({ ...row, [name]: value }))),
      [{}],
    )
    .map((row, i) => ({ ...row, cost: 2 + i }));
}

describe('the unit of y', () => {
  const rows = [0.04, 0.15, 0.7].map((took, i) => ({ nodes: 3 + i, took, success: wilson(i, 4) }));
  const plot = (options: object) => curve(rows, { x: 'nodes', y: 'took', ...options });

  test('is that of the data for plain numbers, however small, also beside a rate and in a heat map', () => {
    for (const yTitle of ['Time (s)', '99th percentile (s)', 'Seconds at 10% loss'])
      expect(listLines(plot({ yTitle }))[0]?.y).toEqual([0.04, 0.15, 0.7]);
    expect(listLines(plot({ y: ['took', 'success'] }))[0]?.y).toEqual([0.04, 0.15, 0.7]);
    expect(
      listLines(plot({ y: (row: { took: number; success: number }) => row.took + row.success / 10 }))[0]
        ?.y[0],
    ).toBe(0.04);
    expect(labelsOf(heatMap(rows, { x: 'nodes', y: 'nodes', value: 'took' }))).toEqual(
      expect.arrayContaining(['0.04', '0.7', 'Took']),
    );
    expect(warn).not.toHaveBeenCalled();
  });

  test('is per cent for estimates and for formulas of them, and the axis says so', () => {
    const failures = plot({ y: (row: { success: number }) => 1 - row.success });
    expect(listLines(failures)[0]?.y).toEqual([100, 75, 50]);
    expect(axisOf(failures, 'y').title.text).toContain('%');
    expect(axisOf(plot({ y: 'success', yTitle: 'Chosen' }), 'y').ticktext).toContain('50%');
  });

  test.each([
    [0, 100],
    [0, 30],
    [60, 80],
  ])('stays true under the range %i to %i, which was meant in per cent', (low, high) => {
    const figure = plot({ yRange: [low, high] });
    expect(axisOf(figure, 'y').range).toEqual([low / 100, high / 100]);
    expect(listLines(figure)[0]?.y).toEqual([0.04, 0.15, 0.7]);
    expect(warn).toHaveBeenCalledOnce();
  });

  test('follows a title in per cent with a warning, unless `percent` decides', () => {
    expect(listLines(plot({ yTitle: 'Lost (%)', percent: false }))[0]?.y).toEqual([0.04, 0.15, 0.7]);
    expect(axisOf(plot({ yRange: [0, 5] }), 'y').range).toEqual([0, 5]);
    expect(warn).not.toHaveBeenCalled();
    expect(listLines(plot({ yTitle: 'Lost (%)', yRange: [0, 100] }))[0]?.y).toEqual([4, 15, 70]);
    expect(warn).toHaveBeenCalledOnce();
  });
});

describe('rows that repeat an x', () => {
  test('get a line for each combination of their parameters, whatever their order and their other columns', () => {
    const rows = createRows({ nodes: [3, 9], retry: [true, false] }).map((row, i) => ({
      other: i / 7,
      ...row,
      quorum: (Number(row.nodes) + 1) / 2,
      site: 'lab',
    }));
    const property = fc.property(fc.shuffledSubarray(rows, { minLength: rows.length }), (shuffled) => {
      const lines = listLines(curve(shuffled, BY_LOSS)).map(({ name, y }) => [name, y]);
      expect(Object.fromEntries(lines)).toEqual({
        '3 nodes, retry: yes': [2, 3, 4],
        '3 nodes, retry: no': [5, 6, 7],
        '9 nodes, retry: yes': [8, 9, 10],
        '9 nodes, retry: no': [11, 12, 13],
      });
    });
    fc.assert(property, { numRuns: 10 });
  });

  test('are averaged with a warning if only an unknown column with many values tells them apart', () => {
    const rows = range(1, 30, 1).flatMap((gap) => [0, 0.1].map((loss) => ({ gap, loss, cost: gap })));
    expect(listLines(curve(rows, BY_LOSS))).toMatchObject([{ y: [15.5, 15.5] }]);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("by: ['gap']"));
  });

  test.each([
    ['name', ['oral', 'king']],
    ['batch', [1, 64]],
  ])('and rows whose %s alternates along x get a line each, whatever their heights', (column, names) => {
    const plot = (cost: (i: number) => number) =>
      listLines(
        curve(
          [4, 5, 7, 9].map((nodes, i) => ({ nodes, [column]: names[i % 2], cost: cost(i) })),
          { x: 'nodes', y: 'cost' },
        ),
      ).map(({ x }) => x);
    expect(plot((i) => i + 10 * (i % 2))).toEqual([
      [4, 7],
      [5, 9],
    ]);
    expect(plot((i) => i * i)).toEqual([
      [4, 7],
      [5, 9],
    ]);
  });

  test('are split by a parameter and not by a result that happens to separate them', () => {
    const rows = [3, 5].flatMap((nodes) =>
      [1, 2, 3].map((k) => ({ k, ok: (nodes === 3) === k < 3, nodes, cost: k * nodes })),
    );
    expect(listLines(curve(rows, { x: 'k', y: 'cost' })).map(({ y }) => y)).toEqual([
      [3, 6, 9],
      [5, 10, 15],
    ]);
  });

  test('form one line if they are a cumulative distribution with ties', () => {
    const rows = [2, 3, 3, 3, 8].map((ms, i) => ({ ms, share: (i + 1) / 5 }));
    const figure = curve(rows, { x: 'ms', y: 'share', level: 0.5 });
    expect(listLines(figure)).toMatchObject([{ mode: 'lines+markers' }]);
    expect(figure.crossings).toMatchObject([{ value: 3 }]);
  });

  test('keep each formula with its column, and the name of the only line that has values', () => {
    const rows = createRows({ name: ['paxos', 'raft'] }).map((row) => ({
      ...row,
      time: row.name === 'raft' ? 9 : null,
    }));
    const figure = curve(rows, { x: 'loss', y: ['time', 'cost'], exact: [() => 9] });
    expect(tracesOf(figure, 'exact').map(({ name }) => name)).toEqual(['raft, time']);
    const alone = curve(rows, { x: 'loss', y: 'time' });
    expect(labelsOf(alone)).toEqual(['raft']);
    expect(alone.caption).toContain('including all of paxos');
  });

  test('give the same points and labels as the sweep that they came from, which also takes marks and formulas', () => {
    const swept = sweep(paxos, { nodes: [3, 5], rounds: [1, 2], loss: [0, 0.2, 0.4] }, { trials: 20 });
    const rows = swept.points.map(({ parameters, sample }) => ({ ...parameters, ...sample }));
    const options = { x: 'loss', y: 'success', marks: [{ x: 0.1, y: 0.5, label: 'ours' }] };
    const read = (figure: Figure) => listLines(figure).map(({ name, x, y }) => ({ name, x, y }));
    const expected = read(lossCurve(swept, { exact: false }));
    for (const figure of [
      curve(rows, options),
      curve(swept, options),
      curve(swept, { ...options, y: (row) => row.success }),
    ]) {
      expect(read(figure)).toEqual(expected);
      expect(tracesOf(figure, 'marks')).toMatchObject([{ x: [10], y: [50] }]);
    }
  });
});

describe('two parameters', () => {
  const rows = createRows({ nodes: [3, 5, 7], rounds: [1, 2, 4] });

  test('get a colour for the first, and a dash and a marker for the second', () => {
    const figure = curve(rows, BY_LOSS);
    const number = (values: unknown[]) => values.map((value) => [...new Set(values)].indexOf(value)).join('');
    const lines = listLines(figure);
    expect(number(lines.map(({ line }) => line?.color))).toBe('000111222');
    expect(number(lines.map(({ line }) => line?.dash))).toBe('012012012');
    expect(number(lines.map(({ marker }) => marker?.symbol))).toBe('012012012');
    expect(readLegend(figure)).toEqual(['3 nodes', '5 nodes', '7 nodes', '1 round', '2 rounds', '4 rounds']);
  });

  test('have colours that differ in grey', () => {
    const greys = listLines(curve(rows, { ...BY_LOSS, greyscale: true })).map(({ line }) =>
      Number.parseInt(the(line).color.slice(1, 3), 16),
    );
    expect(the(greys[3]) - the(greys[0])).toBeGreaterThan(50);
    expect(the(greys[6]) - the(greys[3])).toBeGreaterThan(50);
  });

  test('have their crossings in the legend, and no sentence in the picture', () => {
    // The line of 5 nodes and 2 rounds rises from 14 to 16.
    const figure = curve(rows, { ...BY_LOSS, level: 14.5 });
    expect(readLegend(figure)).toContain('5 nodes: 14.5 at ≈5%');
    expect(labelsOf(figure).filter((text) => text !== '14.5')).toEqual([]);
  });
});

describe('a crowded chart', () => {
  const rows = createRows({ nodes: [3, 5, 7], rounds: [1, 2], protocol: ['a', 'b'] });

  test('becomes panels with one scale and one legend, and loses no line', () => {
    const figure = curve(rows, BY_LOSS);
    expect(labelsOf(figure)).toEqual(['<b>(a)</b> 1 round', '<b>(b)</b> 2 rounds']);
    expect(figure.layout.yaxis2).toMatchObject({ range: axisOf(figure, 'y').range });
    expect(readLegend(figure)).toEqual(['3 nodes', '5 nodes', '7 nodes', 'a', 'b']);
    expect(
      listLines(figure)
        .flatMap(({ y }) => y)
        .sort(),
    ).toEqual(rows.map(({ cost }) => cost).sort());
  });

  test('keeps one pair of axes as a panel of another figure, or with a layout of its own', () => {
    expect(countPanels(panels([curve(rows, BY_LOSS), curve(rows, BY_LOSS)]))).toBe(2);
    expect(countPanels(curve(rows, { ...BY_LOSS, layout: { xaxis: { showgrid: true } } }))).toBe(1);
  });
});

test('labels omit what all lines share, and crossings keep the whole name', () => {
  const swept = sweep(paxos, { nodes: [3], rounds: [1, 2], loss: [0, 0.5] }, { trials: 10 });
  const figure = lossCurve(swept, { level: 0.9, showlegend: true });
  expect(readLegend(figure)).toEqual([
    expect.stringMatching(/^1 round: 90% at 12\.1% loss$/),
    expect.stringMatching(/^2 rounds: 90% at /),
  ]);
  expect(figure.crossings[0]?.line).toBe('3 nodes, 1 round');
  expect(figure.caption).toContain('for Paxos, with 3 nodes');
});

test('a point without a value is left out, and a mean of few runs is marked', () => {
  const time = (one: Run) => one.events.find(({ decided }) => decided !== undefined)?.time ?? null;
  const rows = [0, 0.5, 1].map((loss) => ({
    loss,
    ...measure(paxosRound({ loss }), { time }, { trials: 100 }),
  }));
  const few = the(rows[1]).time.trials;
  expect(few).toBeLessThan(30);
  const figure = curve(rows, { x: 'loss', y: 'time' });
  expect(listLines(figure)[0]?.x).toEqual([0, 50]);
  expect(tracesOf(figure, 'caveat')).toMatchObject([{ x: [50] }]);
  expect(labelsOf(figure)).toEqual(['Open markers: mean of fewer than 30 runs']);
  expect(figure.caption).toContain(`${few} to 100 runs). Not shown: 1 point without a value.`);
  expect(() => curve(rows.slice(2), { x: 'loss', y: 'time' })).toThrow("'time' has no value at any point");
});

test.each([null, undefined, Number.NaN, Infinity])(
  'the value %s leaves a gap in the line, and is no error',
  (cost) => {
    const rows = [
      { loss: 0, cost: 2 },
      { loss: 0.1, cost },
      { loss: 0.2, cost: 3 },
    ];
    expect(listLines(curve(rows, BY_LOSS)).map(({ x }) => x)).toEqual([[0], [20]]);
  },
);

test('a line has no markers if they would cover it, and its intervals become a band', () => {
  const plot = (places: number[]) =>
    curve(
      places.map((loss) => ({ loss, cost: wilson(Math.round(1000 * loss), 1000) })),
      BY_LOSS,
    );
  expect(listLines(plot(range(0, 1, 0.05)))[0]?.mode).toBe('lines+markers');
  for (const places of [range(0, 1, 0.001), [...range(0, 0.02, 0.001), 1]]) {
    const figure = plot(places);
    expect(listLines(figure)[0]?.mode).toBe('lines');
    expect(tracesOf(figure, 'band')).toHaveLength(1);
  }
});

test('the search for exact lines stays within its budget, and a large protocol leaves enough for a small one', () => {
  const swept = sweep(oralMessages, { nodes: [8, 7, 4], traitors: 1, loss: [0, 0.1, 0.2] }, { trials: 5 });
  // An earlier solver without a limit must not use up the budget.
  solve(paxosRound(), { limits: { work: Infinity } });
  const before = readTotalWork();
  const figure = lossCurve(swept, { outcomes: 'both' });
  expect(readTotalWork() - before).toBeLessThan(5_000_000);
  expect(tracesOf(figure, 'exact').map(({ name }) => name)).toEqual(['4 nodes']);
});

test('a heat map keeps the row in which no run has a value, and marks a mean of few runs', () => {
  const rows = compare(paxosRound, { nodes: 5, down: [0, 3], loss: [0, 0.5] }, { trials: 100 });
  const figure = heatMap(rows, { x: 'loss', y: 'down', value: 'time' });
  expect(JSON.stringify(figure.layout.shapes).match(/no value/g)).toHaveLength(2);
  expect(labelsOf(figure).filter((text) => text.includes('<sup>‡'))).toHaveLength(1);
  expect(figure.caption).toMatch(/100 trials per cell.*struck out has no value/);
});

test('a caption gives the loss that a function has set', () => {
  expect(
    lossCurve(
      sweep(({ nodes }) => paxosRound({ nodes, loss: 0.2 }), { nodes: [3, 5] }, { trials: 10 }),
      { x: 'nodes' },
    ).caption,
  ).toContain('20% message loss');
});

test('lines that are too close to label directly get a legend, and no leader lines', () => {
  const rows = createRows({ name: ['first', 'second', 'third'] }).map((row, i) => ({
    ...row,
    cost: 100 * (i % 3) + i / 10,
  }));
  const figure = curve(rows, BY_LOSS);
  expect(readLegend(figure)).toEqual(['first', 'second', 'third']);
  expect(figure.layout.annotations).toEqual([]);
});

test('a loss axis ends near its data', () => {
  const rows = [0, 0.35, 0.7].map((loss) => ({ loss, time: 1 + loss }));
  const [, end] = (curve(rows, { x: 'loss', y: 'time' }).layout.xaxis as { range: number[] }).range;
  expect(end).toBeGreaterThanOrEqual(70);
  expect(end).toBeLessThan(75);
});
