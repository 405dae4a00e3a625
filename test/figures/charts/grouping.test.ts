/** Which rows make a line: the manual's rule, for every kind of chart. */
// @module-tag long
import fc from 'fast-check';
import seedrandom from 'seedrandom';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  compare,
  curve,
  distribution,
  type Figure,
  type FileRow,
  heatMap,
  lossCurve,
  paxos,
  range,
} from '../../../src/index.js';
import { the, tracesOf } from '../inspect-figure.js';

const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
afterAll(() => warn.mockRestore());
beforeEach(() => void warn.mockClear());

const listLines = (figure: Figure) => [...tracesOf(figure, 'computed'), ...tracesOf(figure, 'sampled')];
const BY_LOSS = { x: 'loss', y: 'time' };
const LOSSES = [0, 0.1, 0.2];

/** A log with 2 to 6 runs at each point, in any order, of which one may be missing or repeated. */
const logs = fc
  .record({
    parameter: fc.constantFrom('nodes', 'num_nodes', 'Depth', 'protocol', 'q1', 'rounds', 'fanOut'),
    values: fc.constantFrom([0, 1, 2], [3, 9], [1, 2, 3]),
    counter: fc.constantFrom(
      '',
      'run',
      'Run',
      'run_id',
      'n_run',
      'trialNo',
      'Trial #',
      'random seed',
      'REPEAT',
    ),
    measured: fc.subarray(['timestamp', 'messages', 'cpu_pct', 'jitter']),
    effect: fc.constantFrom(0, 100),
    change: fc.constantFrom(-1, 0, 1),
    seed: fc.nat(),
  })
  .map(({ parameter, values, counter, measured, effect, change, seed }) => {
    const random = seedrandom(String(seed));
    const createRun = (value: number, loss: number, run: number): FileRow => ({
      ...(counter && { [counter]: run }),
      ...Object.fromEntries(measured.map((name) => [name, random()])),
      [parameter]: value,
      loss,
      time: effect * (value + run) + random(),
    });
    const all = values
      .flatMap((value) =>
        LOSSES.flatMap((loss) =>
          range(1, 2 + Math.floor(5 * random()), 1).map((run) => createRun(value, loss, run)),
        ),
      )
      .map((row) => ({ row, place: random() }))
      .sort((a, b) => a.place - b.place)
      .map(({ row }) => row);
    const rows = change > 0 ? [...all, createRun(the(values[0]), 0, 1)] : all.slice(-change);
    return { parameter, values, rows };
  });

describe('whatever the values, the order and the number of the runs', () => {
  test.each<[string, (rows: FileRow[], parameter: string) => Figure]>([
    ['curve', (rows) => curve(rows, BY_LOSS)],
    ['lossCurve', (rows) => lossCurve(rows, { measure: 'time' })],
    ['a curve with a level', (rows) => curve(rows, { ...BY_LOSS, level: 0.5 })],
    [
      'a bar chart',
      (rows) =>
        curve(
          rows.map(({ loss, ...row }) => ({ ...row, link: `${loss}` })),
          { x: 'link', y: 'time' },
        ),
    ],
    ['heatMap', (rows, y) => heatMap(rows, { x: 'loss', y, value: 'time' })],
  ])('%s draws the mean of each setting', (_, plot) => {
    const property = fc.property(logs, ({ parameter, values, rows }) => {
      const points = plot(rows, parameter).rows;
      expect(points).toHaveLength(values.length * LOSSES.length);
      for (const point of points) {
        const runs = rows.filter(
          (row) => row[parameter] === point[parameter] && row.loss === Number(point.loss ?? point.link),
        );
        expect(point.time ?? point['time mean']).toBeCloseTo(
          runs.reduce((sum, { time }) => sum + time, 0) / runs.length,
        );
      }
    });
    fc.assert(property, { numRuns: 20 });
  });

  test('distribution has a line for each setting, and a heat map refuses to mix them', () => {
    const property = fc.property(logs, ({ parameter, values, rows }) => {
      expect(listLines(distribution(rows, 'time'))).toHaveLength(values.length * LOSSES.length);
      const options = { x: 'loss', y: 'loss', value: 'time' };
      expect(() => heatMap(rows, options)).toThrow(`differ in '${parameter}'`);
      expect(heatMap(rows, { ...options, by: [] }).rows).toHaveLength(3);
      expect(heatMap(rows, { ...options, by: parameter }).rows).toHaveLength(3 * values.length);
    });
    fc.assert(property, { numRuns: 15 });
  });
});

const createLog = (describeRun: (i: number) => object) =>
  LOSSES.flatMap((loss) =>
    range(0, 5, 1).map((i) => ({ loss, time: 5 + Math.sin(i + 9 * loss), ...describeRun(i) })),
  );

test.each<[string, (i: number) => object, number, string?]>([
  ['depths that count up like runs', (depth) => ({ depth }), 6],
  ['chosen seeds', (i) => ({ seed: 42 + 81 * i * i }), 1],
  ['the index of joined pandas tables', (index) => ({ index }), 1, "by: ['index']"],
  ['a number of messages that was set', (messages) => ({ messages }), 6],
  ['an outcome', (i) => ({ success: i > 0 }), 1, "by: ['success']"],
  ['runs with names', (i) => ({ run: i < 3 ? 'before' : 'after' }), 1, "by: ['run']"],
  [
    'a count beside numbered runs',
    (i) => ({ retries: i % 4, k: i % 2, run: i >> 1 }),
    2,
    "by: ['k', 'retries']",
  ],
  ['a count that divides the runs equally', (i) => ({ retries: Number(i > 2) }), 2],
  ['a limit of iterations', (i) => ({ max_iter: 1 + 7 * (i % 2), run: i >> 1 }), 2],
  ['a number of iterations', (i) => ({ nIter: 1 + 7 * (i % 2) }), 2],
  [
    'an iteration that may have been set',
    (i) => ({ crash_iter: i % 2, run: i >> 1 }),
    1,
    "by: ['crash_iter']",
  ],
  ['seeds that are each repeated', (i) => ({ random_seed: i % 2, run_id: i >> 1 }), 1],
])(
  '%s: the lines and the warning follow the rule, and `by` overrides both',
  (_, describeRun, lines, warning) => {
    const rows = createLog(describeRun);
    expect(listLines(lossCurve(rows, { measure: 'time', by: [] }))).toHaveLength(1);
    expect(warn).not.toHaveBeenCalled();
    expect(listLines(curve(rows, BY_LOSS))).toHaveLength(lines);
    expect(warn.mock.calls).toEqual(warning ? [[expect.stringContaining(warning)]] : []);
  },
);

describe('simulated rows that no column tells apart', () => {
  const measure = (nodes: number, seed: number) =>
    compare(paxos, { nodes, loss: LOSSES }, { trials: 10, seed }).map(({ loss, success }) => ({
      loss,
      success,
    }));
  const options = { x: 'loss', y: 'success' } as const;

  test('are refused if they measure different systems, unless `by` asks for their mean', () => {
    const rows = [...measure(3, 1), ...measure(5, 1)];
    expect(() => curve(rows, options)).toThrow(/different systems.*`by: \[\]`/);
    expect(listLines(curve(rows, { ...options, by: [] }))).toHaveLength(1);
    expect(warn).not.toHaveBeenCalled();
  });

  test('are averaged with a warning if they repeat one system with other seeds', () => {
    expect(listLines(curve([...measure(3, 1), ...measure(3, 2)], options))).toHaveLength(1);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('their mean is drawn'));
  });
});

test.each(['n', 'acceptors', 'cost'])('x keeps its line when it is renamed to %s', (x) => {
  const rows = compare(paxos, { nodes: [3, 5, 7, 9], loss: 0.3 }, { trials: 10 });
  for (const other of ['', 'quorum', 'nodes']) {
    const renamed = rows.map(({ nodes, success }) => ({
      [x]: nodes,
      ...(other && { [other]: nodes }),
      success,
    }));
    expect(listLines(curve(renamed, { x, y: 'success' }))).toMatchObject([
      { mode: 'lines+markers', x: [3, 5, 7, 9] },
    ]);
  }
});

describe.each(['timeout', 'rounds', 'k', 'f', 'delay'])('the unknown column %s', (name) => {
  const countLines = (rows: object[]) => listLines(curve(rows, BY_LOSS)).length;

  test('gives no lines if it was measured, however many runs were repeated once at one point', () => {
    const rows = createLog((run) => ({ run, [name]: run % 3 }));
    const repeated = createLog((run) => ({ run, [name]: (run + 1) % 3 }));
    for (const count of range(0, 6, 1)) expect(countLines([...rows, ...repeated.slice(0, count)])).toBe(1);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(`by: ['${name}']`));
  });

  test.each([2, 5, 40])(
    'gives lines if it was set, with %i runs of one value and one of the other',
    (runs) => {
      const rows = [0, 0.1].flatMap((loss) => [
        ...range(1, runs, 1).map((run) => ({ loss, [name]: 1, run, time: 5 + run })),
        { loss, [name]: 2, run: 1, time: 3 },
      ]);
      expect(countLines(rows)).toBe(2);
      expect(countLines(rows.slice(0, -1))).toBe(2);
      expect(countLines(rows.slice(1))).toBe(2);
    },
  );

  test('is not averaged in silence in a table too short for its values to recur', () => {
    countLines([10, 20, 15, 30].map((value, i) => ({ loss: LOSSES[i >> 1], [name]: value, time: 5 + i })));
    expect(warn).toHaveBeenCalledWith(expect.stringContaining(`by: ['${name}']`));
  });
});

test.each(['protocol', 'Algorithm', 'variant'])('%s gives lines even if they share no x', (column) => {
  const rows = [4, 7, 10, 16].map((nodes) => ({
    [column]: nodes < 10 ? 'PBFT' : 'HotStuff',
    nodes,
    time: 2 * nodes,
  }));
  expect(listLines(curve(rows, { x: 'nodes', y: 'time' }))).toMatchObject([{ x: [4, 7] }, { x: [10, 16] }]);
});

test('the smallest grid keeps its lines without one of its rows', () => {
  const rows = [0, 0.1].flatMap((loss) => [2, 4].map((messages) => ({ loss, messages, time: 5 + loss })));
  expect(listLines(curve(rows.slice(1), BY_LOSS))).toHaveLength(2);
});

test('an evenly spaced x stays joined if a run is missing', () => {
  const rows = range(1, 30, 1).map((run) => ({ run, timeout: 10 * run, time: 5 + run }));
  expect(listLines(curve(rows.toSpliced(7, 1), { x: 'timeout', y: 'time' }))[0]?.mode).toContain('lines');
});

test('a measured x stays a result if two runs tie', () => {
  const rows = [80, 90, 100, 100, 110, 120].map((throughput, i) => ({
    clients: i < 3 ? 1 : 2,
    throughput,
    latency: 5 + i,
  }));
  expect(listLines(curve(rows, { x: 'throughput', y: 'latency' }))).toMatchObject([{ x: [90, 110] }]);
});
