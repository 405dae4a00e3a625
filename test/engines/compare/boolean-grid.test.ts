import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  distribution,
  explain,
  heatMap,
  lossCurve,
  machine,
  sweep,
  system,
  table,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';

/** Node 1 decides the first of two numbers that reaches it. */
const role = machine<{ done: boolean }, { type: 'Number'; value: number }>({
  state: () => ({ done: false }),
  start(_me, node) {
    if (node.id === 0) for (const value of [1, 2]) node.send(1, { type: 'Number', value });
  },
  on: {
    Number(me, { value }, _from, node) {
      if (!me.done) node.decide(value);
      me.done = true;
    },
  },
});
const build = ({ fifo, loss = 0 }: { fifo: boolean; loss?: number }) =>
  system({
    nodes: 2,
    role,
    network: { fifo, loss, delay: 'uniform:1:4' },
    outcomes: { success: ({ nodes }) => nodes[1]?.decided === 1 },
  });
const grid = { fifo: [true, false], loss: [0, 0.5] };
const rows = compare(build, grid, { workers: 1 });

test('a boolean reaches the function and the rows as a boolean', () => {
  expect(rows.map(({ fifo }): boolean => fifo)).toEqual([true, true, false, false]);
  // Without FIFO, the first number must arrive, and the second be lost or slower.
  for (const [i, rate] of [1, 0.5, 0.5, 0.5 * 0.75].entries())
    expect(rows[i]?.success.rate).toBeCloseTo(rate, 1);
});

test('each value gets a line that names the parameter', () => {
  const figures = [
    lossCurve(rows),
    curve(rows, { x: 'loss', y: 'time' }),
    curve(rows, { x: 'loss', y: 'time p95' }),
    distribution(
      rows.filter(({ loss }) => loss === 0),
      'time',
    ),
    lossCurve(sweep(build, grid, { trials: 100 })),
  ];
  for (const { data } of figures)
    for (const word of ['yes', 'no']) expect(JSON.stringify(data)).toContain(`fifo: ${word}`);
});

test('a boolean can be an axis', () => {
  for (const { data, layout } of [
    curve(rows, { x: 'fifo', y: 'success' }),
    heatMap(rows, { x: 'loss', y: 'fifo' }),
  ])
    expect(JSON.stringify([data, layout])).toMatch(/"yes ?"/);
});

test('a table and a replay name the value', async () => {
  expect((await table(rows)[displaySymbol]())['text/plain']).toMatch(
    /fifo.*\b(true|yes)\b.*\b(false|no)\b/is,
  );
  expect(String(explain(rows[2]!).opening)).toContain('fifo: no');
});

test('a fault cannot be a boolean', () => {
  expect(() => compare(build, { fifo: true, crashed: true })).toThrow(/`crashed`/);
});

describe('a formula', () => {
  // biome-ignore lint/suspicious/noExplicitAny: the tests take a boolean for a word
  type Test = (row: any) => boolean;
  const swept = sweep(build, grid, { trials: 1000 });
  const worded = sweep(({ fifo, loss }) => build({ fifo: fifo === 'true', loss }), {
    ...grid,
    fifo: ['true', 'false'],
  });
  const own = rows.map(({ fifo, loss, success }) => ({ fifo, loss, success: success.rate }));
  const theory = (loss: number, fifo: boolean) => (1 - loss) * (fifo ? 1 : loss + (1 - loss) / 2);
  const axes = { x: 'loss', y: 'fifo' } as const;
  const sources = {
    'compare()': rows,
    'sweep()': swept,
    'a sweep with words, as in a file': worded,
    'own rows': own,
  };
  const charts = Object.entries(sources).flatMap(([source, data]) =>
    Object.entries({
      exact: (isFifo: Test) => lossCurve(data as never, { exact: (row) => theory(row.loss, isFifo(row)) }),
      value: (isFifo: Test) =>
        heatMap(data as never, { ...axes, value: (row: object) => Number(isFifo(row)) }),
      boundary: (boundary: Test) => heatMap(data as never, { ...axes, value: 'success', boundary }),
      flag: (flag: Test) => heatMap(data as never, { ...axes, value: 'success', flag, flagLabel: 'FIFO' }),
    }).map(([option, draw]) => [option, source, draw] as const),
  );
  const isOn = (word: unknown) => word === 'true';

  test.each(charts)('for `%s` gets the booleans of %s', (_option, _source, draw) => {
    const received = new Set<unknown>();
    const { caption } = draw(({ fifo }) => received.add(fifo) && fifo);
    // To recognize a rate, a chart also tries the formula on the estimates alone.
    received.delete(undefined);
    expect(received).toEqual(new Set([true, false]));
    expect(caption).not.toContain('misses');
  });

  test.each(charts)(
    'for `%s` is refused if it takes a boolean of %s for a word',
    (_option, _source, draw) => {
      const tests: Test[] = [
        (row) => row.fifo === 'true',
        ({ fifo }) => 'false' !== fifo,
        (row) => isOn(row.fifo),
      ];
      for (const isFifo of tests) expect(() => draw(isFifo)).toThrow('Write row.fifo === true');
      const expected = draw((row) => row.fifo === true);
      expect(draw((row) => String(row.fifo) === 'true').data).toEqual(expected.data);
    },
  );

  test('for the y of a curve is refused too', () => {
    expect(() => curve(rows, { x: 'loss', y: (row) => Number(isOn(row.fifo)) })).toThrow('is a boolean');
  });

  test("gets a word of the user's own rows as it is", () => {
    const words = own.map((row) => ({ ...row, fifo: String(row.fifo) }));
    const draw = (data: object[], isFifo: Test) =>
      lossCurve(data, { exact: (row) => theory(row.loss, isFifo(row)) }).data.map(({ y }) => y);
    expect(draw(words, (row) => isOn(row.fifo))).toEqual(draw(own, (row) => row.fifo));
  });
});
