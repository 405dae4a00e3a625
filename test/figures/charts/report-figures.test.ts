/** The figures of a lab report: bars, results on x, distributions, a user's runs, and panels with one legend. */
// @module-tag long
import fc from 'fast-check';
import seedrandom from 'seedrandom';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { describeColumn, formatTitle } from '../../../src/figures/charts/axis-titles.js';
import * as library from '../../../src/index.js';
import {
  commit,
  compare,
  curve,
  distribution,
  type Figure,
  heatMap,
  lossCurve,
  majorityVote,
  panels,
  paxos,
  paxosRound,
  range,
  sweep,
  wilson,
} from '../../../src/index.js';
import { summarizeValues } from '../../../src/stats/histogram.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
afterAll(() => warn.mockRestore());
beforeEach(() => void warn.mockClear());

const listLines = (figure: Figure) => [...tracesOf(figure, 'computed'), ...tracesOf(figure, 'sampled')];
const listNames = (figure: Figure) => listLines(figure).map(({ name }) => name);
const readLegend = ({ data }: Figure) =>
  data.flatMap(({ x, name }) => ((x as unknown[])[0] === null ? name : []));
const mean = (values: number[]) => values.reduce((a, b) => a + b) / values.length;

const PROTOCOLS = {
  Once: () => paxos({ rounds: 1 }),
  Twice: () => paxos({ rounds: 2 }),
  Thrice: () => paxos({ rounds: 3 }),
};
const compared = compare(PROTOCOLS, { loss: [0.2, 0.4] }, { trials: 100 });

describe('a word on x', () => {
  test('draws a bar with its interval for each row, grouped by the other parameter', () => {
    const figure = curve(compared, { x: 'protocol', y: 'messages' });
    expect(axisOf(figure, 'x').ticktext).toEqual(['Once', 'Twice', 'Thrice']);
    expect(readLegend(figure)).toEqual(['loss 20%', 'loss 40%']);
    for (const [i, loss] of [0.2, 0.4].entries()) {
      const costs = compared.filter((row) => row.loss === loss).map(({ messages }) => messages);
      const bars = the(listLines(figure)[i]);
      expect(bars).toMatchObject({ type: 'bar', y: costs.map((cost) => cost.mean) });
      expect(bars.error_y?.array).toEqual(costs.map((cost) => cost.high - cost.mean));
      expect(bars.x.map((x) => Math.sign((x as number) - Math.round(x as number)))).toEqual(
        Array(3).fill(2 * i - 1),
      );
    }
  });

  test('starts its bars at zero, and draws markers on an axis that does not', () => {
    const rows = [990, 999].map((count, i) => ({ name: `plan ${i}`, success: wilson(count, 1000) }));
    const plot = (options: object) => curve(rows, { x: 'name', y: 'success', ...options });
    expect(axisOf(plot({}), 'y').range[0]).toBe(0);
    for (const options of [{ yRange: [95, 100] }, { failure: true }])
      expect(listLines(plot(options))).toMatchObject([{ type: 'scatter', mode: 'markers' }]);
  });

  test('tells groups apart in grey, and labels a bar of height zero', () => {
    const rows = ['a', 'b', 'c'].map((kind, cost) => ({ name: '<b>', kind, cost }));
    const figure = curve(rows, { x: 'name', y: 'cost', greyscale: true });
    const patterns = listLines(figure).map(({ marker }) =>
      JSON.stringify(Reflect.get(the(marker), 'pattern')),
    );
    expect(new Set(patterns).size).toBe(3);
    expect(figure.data.flatMap(({ text }) => text ?? [])).toEqual(['0', '1', '2']);
    expect(axisOf(figure, 'x').ticktext).toEqual(['&lt;b&gt;']);
  });

  test('works for a sweep too', () => {
    const swept = sweep(
      majorityVote,
      { nodes: 4, traitors: 1, strategy: ['silent', 'random'] },
      { trials: 50 },
    );
    const [bars] = listLines(curve(swept, { x: 'strategy', y: 'agreement' }));
    expect(bars?.y).toEqual(swept.points.map(({ sample }) => 2 * sample.agreement.count));
  });
});

describe('a result on x', () => {
  test('is joined in the order of the swept parameter, with intervals along both axes', () => {
    const rows = compare(paxos, { loss: [0.9, 0, 0.3, 0.6] }, { trials: 100 });
    const ordered = rows.toSorted((a, b) => a.loss - b.loss);
    const costs = ordered.map(({ messages }) => messages.mean);
    expect(costs).not.toEqual(costs.toSorted((a, b) => a - b));
    const figure = curve(rows, { x: 'messages', y: 'success' });
    expect(listLines(figure)).toMatchObject([
      { x: costs, y: ordered.map(({ success }) => success.count), error_x: {} },
    ]);
    expect(figure.caption).toContain('join the points for 0%, 30%, 60% and 90% message loss');
    expect(labelsOf(figure)).toContain('loss 90%');
  });

  test('is in per cent if it is a rate, and `by` leaves the other parameter to run along', () => {
    const rows = compare(paxos, { rounds: [1, 2], loss: [0.2, 0.3, 0.4] }, { trials: 100 });
    const figure = curve(rows, { x: 'success', y: 'messages', by: 'loss' });
    expect(listLines(figure).map(({ x }) => x)).toEqual(
      [0.2, 0.3, 0.4].map((loss) =>
        rows.filter((row) => row.loss === loss).map(({ success }) => success.count),
      ),
    );
  });

  const throughput = [104, 193, 352, 521, 483, 397];
  const load = throughput.map((served, i) => ({ clients: 2 ** i, served, latency: 10 + i * i }));

  test("bends back in a user's rows", () => {
    for (const rows of [load, load.toReversed(), [...load.slice(3), ...load.slice(0, 3)]])
      expect(listLines(curve(rows, { x: 'served', y: 'latency' }))).toMatchObject([{ x: throughput }]);
  });

  test("is averaged over a user's runs", () => {
    const runs = load.flatMap((row) =>
      [-1, 0, 1].map((noise, run) => ({ run, ...row, served: row.served + noise })),
    );
    expect(listLines(curve(runs, { x: 'served', y: 'latency' }))).toMatchObject([{ x: throughput }]);
  });

  test("runs along the parameter with the most values in a user's grid", () => {
    const rows = [1, 50].flatMap((batch) =>
      load.map((row) => ({ ...row, batch, served: row.served * batch + batch })),
    );
    expect(listNames(curve(rows, { x: 'served', y: 'latency' }))).toEqual(['batch = 1', 'batch = 50']);
  });

  test('keeps the points at which it has stopped growing', () => {
    const rows = load.map((row, i) => ({ ...row, served: 100 * Math.min(3, i + 1) }));
    expect(listLines(curve(rows, { x: 'served', y: 'latency' }))[0]?.y).toEqual(
      rows.map(({ latency }) => latency),
    );
  });

  test('is not assumed for sizes that were only run out of order', () => {
    const rows = [3, 5, 9, 7, 15].map((nodes, id) => ({
      id,
      nodes,
      messages: 7 * 2 ** id + id,
      cost: nodes ** 2,
    }));
    expect(listLines(curve(rows, { x: 'nodes', y: 'cost' }))).toMatchObject([{ x: [3, 5, 7, 9, 15] }]);
  });
});

describe('a distribution', () => {
  const readHeight = (line: { x: readonly unknown[]; y: readonly unknown[] }, at: number) =>
    line.y[line.x.findLastIndex((x) => (x as number) <= at)] as number;

  test('gives each row a line, which ends at the share of its runs that finished', () => {
    const figure = distribution(compared, 'time');
    expect(listLines(figure).map(({ y }) => y.at(-1))).toEqual(compared.map(({ success }) => success.count));
    expect(figure.caption).toContain('below 100%');
  });

  test('keeps a row at 0% if none of its runs finished', () => {
    const rows = compare(paxosRound, { loss: [0, 1] }, { trials: 10 });
    expect(listLines(distribution(rows)).map(({ y }) => y.at(-1))).toEqual([100, 0]);
  });

  test("is the share of a user's numbers up to each x, to within its resolution", () => {
    const numbers = fc.array(fc.option(fc.integer({ min: -5, max: 5000 })), { maxLength: 1500, size: 'max' });
    const property = fc.property(numbers, fc.integer({ min: -5, max: 5000 }), (some, at) => {
      const values = [-6, ...some];
      const share = (100 * values.filter((value) => value !== null && value <= at).length) / values.length;
      const height = readHeight(the(listLines(distribution(values))[0]), at);
      expect(Math.abs(height - share)).toBeLessThan(values.length <= 500 ? 1e-6 : 0.2);
    });
    fc.assert(property, { numRuns: 20 });
  });

  test('marks a percentile exactly, also among many values', () => {
    const figure = distribution({ even: range(1, 3000, 1), short: [1, null] }, 'latency', { level: 0.999 });
    expect(figure.crossings).toMatchObject([{ line: 'even', value: 2997 }]);
    expect(figure.caption).toContain('Short: never reaches 99.9%');
  });

  test('sends a sweep to compare, because it has kept only means', () => {
    expect(() => distribution(sweep(paxosRound, { loss: [0] }, { trials: 1 }), 'time')).toThrow(
      'Use compare()',
    );
  });
});

describe('runs', () => {
  const random = seedrandom('runs');
  const [PROGRAMS, SIZES] = [
    ['raft', 'paxos'],
    [3, 5, 7, 9],
  ];
  const createRun = (program: string, nodes: number) => ({
    program,
    nodes,
    time: 20 * nodes + 10 * program.length + 30 * random(),
    memory: 1400 + 4 * Math.floor(7 * random()),
    ok: random() < 0.7,
  });
  const createRuns = (count: number) =>
    PROGRAMS.flatMap((program) =>
      SIZES.flatMap((nodes) => range(1, count, 1).map(() => createRun(program, nodes))),
    );
  const BY_NODES = { x: 'nodes', y: 'time' };

  test.each([2, 3, 5, 10, 40])(
    'that repeat a point %i times are averaged, and not split by what they measured',
    (count) => {
      for (let file = 0; file < 10; file++) {
        const runs = createRuns(count);
        const expected = PROGRAMS.map((name) => ({
          name,
          y: SIZES.map((size) =>
            expect.closeTo(
              mean(runs.filter((run) => run.program === name && run.nodes === size).map(({ time }) => time)),
            ),
          ),
        }));
        expect(listLines(curve(runs, BY_NODES))).toMatchObject(expected);
      }
      expect(warn).toHaveBeenCalledWith(expect.stringContaining("'memory' and 'ok'"));
    },
  );

  test.each([3, 5, 30])(
    'are not split by their number from 1 to %i, in an inner or an outer loop',
    (count) => {
      const numbered = createRuns(count).map((run, i) => ({ run: 1 + (i % count), ...run }));
      for (const runs of [numbered, numbered.toSorted((a, b) => a.run - b.run)]) {
        expect(listNames(curve(runs, BY_NODES))).toEqual(PROGRAMS);
        expect(listLines(distribution(runs, 'time'))).toHaveLength(8);
      }
    },
  );

  test.each([
    [2, (run: number) => run],
    [5, (run: number) => -run / 2],
    [10, (run: number) => (run * 17) % 41],
  ])('of which there are %i, with the same drift at each point, are averaged', (count, drift) => {
    const runs = SIZES.flatMap((nodes) =>
      range(1, count, 1).map((run) => ({ nodes, run, time: 20 * nodes + drift(run) })),
    );
    expect(listLines(curve(runs, BY_NODES))).toHaveLength(1);
    expect(warn).not.toHaveBeenCalled();
  });

  test('are split by a numeric parameter, or as `by` says', () => {
    const runs = [10, 50].flatMap((clients) => createRuns(8).map((run) => ({ ...run, clients })));
    expect(listLines(curve(runs, BY_NODES))).toHaveLength(4);
    expect(listNames(curve(runs, { ...BY_NODES, by: 'clients' }))).toEqual(['10 clients', '50 clients']);
    expect(curve(runs, { ...BY_NODES, by: [] }).rows).toMatchObject(
      SIZES.map((nodes) => ({ nodes, runs: 32 })),
    );
  });

  test('are split by a parameter that makes no difference', () => {
    const runs = createRuns(8).map((run, i) => ({ ...run, clients: i % 2 ? 10 : 50 }));
    expect(listLines(curve(runs, BY_NODES))).toHaveLength(4);
  });

  test.each([
    [2, 12.706],
    [5, 2.776],
    [7, 2.447],
    [11, 2.228],
    [31, 2.042],
  ])("get Student's interval: with %i values, %f standard errors", (count, t) => {
    // The numbers 1 to n have the variance n (n + 1) / 12.
    const { mean: centre, high } = summarizeValues(range(1, count, 1));
    expect((high - centre) / Math.sqrt((count + 1) / 12)).toBeCloseTo(t, 3);
  });

  test('are not split by ids, or by numbers that differ at the only point', () => {
    const runs = createRuns(3).map((run, i) => ({ ...run, cpu: random(), started: `10:${i}` }));
    const some = runs.slice(0, 12).map(({ nodes, time, started }) => ({ nodes, time, started }));
    expect(listLines(curve(some, BY_NODES))).toHaveLength(1);
    const few = runs.slice(0, 3).map(({ program, time, cpu }) => ({ program, time, cpu }));
    expect(listLines(curve(few, { x: 'program', y: 'time' }))).toHaveLength(1);
  });

  test('are not assumed where a parameter gives crossing curves, a staggered grid or only the second y', () => {
    const rate = (nodes: number, loss: number) => 0.5 + (0.2 - loss) * Math.log(nodes) + random() / 100;
    for (const sizes of [range(3, 11, 2), range(1, 7, 1)]) {
      const crossing = sizes.flatMap((nodes) =>
        [0.1, 0.2, 0.3].map((loss) => ({ nodes, loss, rate: rate(nodes, loss) })),
      );
      expect(listLines(curve(crossing, { x: 'loss', y: 'rate' }))).toHaveLength(sizes.length);
    }
    const staggered = range(1, 5, 1).flatMap((faults) =>
      [1, 4].map((more) => ({ faults, nodes: 3 * faults + more, time: faults * more })),
    );
    expect(listLines(curve(staggered, BY_NODES))).toHaveLength(5);
    const deep = [4, 7].flatMap((nodes) =>
      [0, 1, 2].map((depth) => ({ nodes, depth, quorum: nodes - 1, time: nodes ** depth })),
    );
    expect(listLines(curve(deep, { x: 'nodes', y: ['quorum', 'time'] }))).toHaveLength(6);
  });

  test('are not assumed where lines are close only beside much larger values', () => {
    const rows = [0, 1, 2].flatMap((crashed) =>
      [1, 10, 100, 1000].map((nodes) => ({ crashed, nodes, time: 5 + 5 * crashed + nodes })),
    );
    expect(listLines(curve(rows, BY_NODES))).toHaveLength(3);
  });

  test('of a rate that mostly have no value get an open marker too', () => {
    const figure = lossCurve([true, null, null, null, false].map((success) => ({ loss: 0.1, success })));
    expect(tracesOf(figure, 'caveat')).toHaveLength(1);
    expect(figure.caption).toContain('runs that have a value count (2 runs)');
  });

  test('are split by a parameter of an inner loop on which they depend', () => {
    const runs = createRuns(6).map((run, i) => ({
      ...run,
      rounds: 1 + (i % 3),
      time: run.time + 200 * (i % 3),
    }));
    expect(listLines(curve(runs, BY_NODES))).toHaveLength(6);
  });

  test('of which most have no value get an open marker, and the caption counts the others', () => {
    const runs = [5, null, null, null, 1, 2, 3, 4].map((time, i) => ({ nodes: i < 4 ? 3 : 5, time }));
    const figure = curve(runs, BY_NODES);
    expect(tracesOf(figure, 'caveat')).toMatchObject([{ x: [3] }]);
    expect(figure.caption).toContain('runs that have a value count (1 to 4 runs)');
  });

  test('of true and false give a rate with its Wilson interval', () => {
    const runs = [true, true, true, false].map((success) => ({ loss: 0.1, success }));
    expect(lossCurve(runs).rows).toMatchObject([{ success: 0.75, 'success low': wilson(3, 4).low }]);
  });

  test('are averaged in the cells of a heat map', () => {
    const runs = createRuns(4);
    const figure = heatMap(runs, { x: 'nodes', y: 'program', value: 'time' });
    expect(figure.rows).toHaveLength(8);
    expect(figure.rows[0]?.['time mean']).toBeCloseTo(mean(runs.slice(0, 4).map(({ time }) => time)));
  });
});

describe("a user's rows beside simulated ones", () => {
  const simulated = compared.filter(({ protocol }) => protocol === 'Once');
  const measured = [0.2, 0.4].map((loss) => ({ loss, success: 1 - loss }));

  test('share the axis in per cent, and the caption says which line was simulated', () => {
    const figure = lossCurve([...simulated, ...measured.map((row) => ({ protocol: 'My cluster', ...row }))]);
    expect(listLines(figure)).toMatchObject([{ name: 'My cluster', y: [80, 60] }, { name: 'Once' }]);
    expect(axisOf(figure, 'y').title.text).toBe('Success rate (%)');
    expect(figure.caption).toMatch(
      /Once \(simulated.*My cluster \(own data\)\. 100 trials per simulated point/,
    );
  });

  test.each([{}, { protocol: 'Once' }])('get a line of their own with the label %j', (label) => {
    const rows = [...simulated, ...measured.map((row) => ({ ...label, ...row }))];
    expect(listNames(curve(rows, { x: 'loss', y: 'success' }))).toEqual([
      expect.stringContaining('own data'),
      expect.stringContaining('simulated'),
    ]);
  });
});

describe('in panels', () => {
  const pick = (...names: string[]) => compared.filter(({ protocol }) => names.includes(protocol));
  const readStyles = (figure: Figure) =>
    listLines(figure).map(({ marker, line }) => JSON.stringify([marker, line?.color, line?.dash]));
  const options = { exact: false } as const;

  test('a name has one style and one entry in one legend, also where its line is alone', () => {
    const figure = panels(
      [compared, pick('Twice', 'Thrice'), pick('Thrice')].map((rows) => lossCurve(rows, options)),
    );
    const [once, twice, thrice, ...others] = readStyles(figure);
    expect(new Set([once, twice, thrice]).size).toBe(3);
    expect(others).toEqual([twice, thrice, thrice]);
    expect(readLegend(figure)).toEqual(['Once', 'Twice', 'Thrice']);
    expect(Object.keys(figure.layout).filter((key) => key.startsWith('legend'))).toEqual(['legend']);
    expect(labelsOf(figure).filter((text) => !text.startsWith('<b>'))).toEqual([]);
  });

  test('a style stands for one name only', () => {
    const other = curve(
      [1, 2].map((nodes) => ({ nodes, cost: nodes })),
      { x: 'nodes', y: 'cost' },
    );
    const figure = panels([lossCurve(pick('Once'), options), lossCurve(pick('Twice'), options), other]);
    expect(new Set(readStyles(figure)).size).toBe(3);
    expect(labelsOf(figure)).toEqual(expect.arrayContaining(['Once', 'Twice']));
  });

  test('the legend shows a bar for a name that has no line', () => {
    const pair = [lossCurve(compared, options), curve(compared, { x: 'protocol', y: 'messages' })];
    const figure = panels([...pair, ...pair]);
    expect(figure.data.slice(-5).map(({ type }) => type)).toEqual([
      'scatter',
      'scatter',
      'scatter',
      'bar',
      'bar',
    ]);
  });

  test('a bar has the colour of the line of its name', () => {
    const bars = curve(
      pick('Twice', 'Thrice').filter(({ loss }) => loss === 0.2),
      { x: 'protocol', y: 'messages' },
    );
    const colours = listLines(panels([lossCurve(compared, options), bars])).map(({ marker }) =>
      Reflect.get(the(marker), 'color'),
    );
    expect(colours.slice(3)).toEqual(colours.slice(1, 3));
  });
});

describe('an axis', () => {
  test.each([
    ['log', [8, 16, 32, 64]],
    ['linear', [3, 5, 9, 17, 33, 65]],
    ['linear', range(3, 31, 2)],
  ] as const)('of type %s has its ticks at the sizes %j', (xType, sizes) => {
    const figure = curve(
      sizes.map((nodes) => ({ nodes, cost: nodes })),
      { x: 'nodes', y: 'cost', xType },
    );
    const { tickvals = [] } = axisOf(figure, 'x');
    expect(sizes).toEqual(expect.arrayContaining([...tickvals]));
    expect(tickvals.length).toBeGreaterThanOrEqual(4);
  });

  test.each([
    [[0, 100, 300], 0, 45],
    [[1000, 900, 700], 55, 105],
  ])('shows the differences between the rates %j of 1,000', (counts, least, most) => {
    const rows = counts.map((count, nodes) => ({ nodes, success: wilson(count, 1000) }));
    const [low = 0, high = 0] = axisOf(curve(rows, { x: 'nodes', y: 'success' }), 'y').range;
    expect(low).toBeGreaterThan(least - 5);
    expect(high).toBeLessThan(most);
  });

  test('has a unit for each built-in parameter that is a time', () => {
    const times = Object.values(library).flatMap((value) =>
      Object.entries<{ about?: string }>(Reflect.get(Object(value), 'parameters') ?? {}).flatMap(
        ([name, { about }]) =>
          about?.includes(', in ms')
            ? formatTitle(describeColumn(name, [Reflect.get(value as object, 'experiment')]))
            : [],
      ),
    );
    expect(times.length).toBeGreaterThan(5);
    expect(times.filter((title) => !title.endsWith('(ms)'))).toEqual([]);
  });

  test('names a percentile of a measure, which is a column as it is in a table', () => {
    const figure = curve(compared, { x: 'loss', y: 'time p95' });
    expect(listLines(figure).flatMap(({ y }) => y)).toEqual(compared.map(({ time }) => time.p95));
    expect(axisOf(figure, 'y').title.text.replace('<br>', ' ')).toBe(
      '95th percentile of time to success (ms)',
    );
  });

  test('says that the success of a commit protocol includes aborts', () => {
    const figure = lossCurve(compare(commit, { loss: [0, 0.5] }, { trials: 10 }), { exact: false });
    expect(axisOf(figure, 'y').title.text).toContain('abort');
  });
});

test('a formula that rounds is drawn only at whole sizes, and a smooth one also between them', () => {
  const sizes = [4, 7, 10, 40];
  const rows = sizes.map((nodes) => ({ nodes, cost: nodes }));
  const trace = (y: (n: number) => number) =>
    tracesOf(curve(rows, { x: 'nodes', y: 'cost', exact: y, reference: { label: 'bound', y } }), 'exact').map(
      ({ x }) => x,
    );
  for (const formula of [
    (n: number) => Math.floor((n - 1) / 3),
    (n: number) => n * Math.ceil(Math.log2(n)),
    (n: number) => n % 2,
  ])
    expect(trace(formula)).toEqual([sizes, sizes]);
  for (const line of trace((n) => (n * n) / 40)) expect(line.length).toBeGreaterThan(50);
});

test("a caption and its provenance do not name a user's function", () => {
  const myBuilder = ({ nodes }: { nodes: number }) => paxosRound({ nodes });
  const myCost = (row: { messages: { mean: number } }) => row.messages.mean;
  const rows = compare(myBuilder, { nodes: [3, 5], loss: [0, 0.2] }, { trials: 10 });
  const figures = [
    lossCurve(rows),
    heatMap(rows),
    distribution(rows),
    curve(rows, { x: 'loss', y: (row) => myCost(row) }),
  ];
  for (const { caption, alt, provenance } of figures) {
    expect(caption).toContain('one Paxos round');
    expect(JSON.stringify([caption, alt, provenance])).not.toMatch(/my ?Builder|my ?Cost/i);
  }
});

test("the diagram of a row's run has the row's faults in its caption", () => {
  const [row] = compare(library.oralMessages, { nodes: 3, depth: 1, traitors: 1 }, { trials: 5 });
  const { caption } = library.spaceTime(the(row));
  expect(caption).toContain('1 traitor');
  expect(caption).not.toContain('strategy random');
});
