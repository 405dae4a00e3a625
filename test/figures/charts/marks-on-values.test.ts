/** Compares what each kind of chart draws with the rows that it was given. The generated lines often coincide. */
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { curve, distribution, type Figure, heatMap, lossCurve, panels } from '../../../src/index.js';
import { wilson } from '../../../src/stats/confidence-interval.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { axisOf, labelsOf, type Trace, the, tracesOf } from '../inspect-figure.js';

const RUNS = { numRuns: chooseByTier({ ci: 40, release: 300 }) };
const TRIALS = 500;

/** The rows of up to seven protocols. Each follows one of two courses, exactly or nearly. */
const generateRows = (sizes: readonly number[]) =>
  fc
    .constantFrom(...sizes)
    .chain((size) => {
      const count = fc.oneof(fc.constantFrom(0, TRIALS), fc.integer({ min: 0, max: TRIALS }));
      const course = fc.array(count, { minLength: size, maxLength: size });
      const line = fc.record({ course: fc.nat(1), offset: fc.constantFrom(0, 0, 1, 2) });
      return fc.tuple(fc.tuple(course, course), fc.array(line, { minLength: 2, maxLength: 7 }));
    })
    .map(([courses, lines]) =>
      lines.flatMap(({ course, offset }, line) =>
        the(courses[course]).map((count, i) => ({
          protocol: `P${line}`,
          loss: (i + 1) / 100,
          success: wilson(Math.max(0, count - offset), TRIALS),
        })),
      ),
    );

type Row = { readonly protocol: string; readonly loss: number; readonly success: ReturnType<typeof wilson> };

/** A value in the units of the axes. */
interface Value {
  readonly line: string;
  readonly x: number;
  readonly y: number;
}

const isClose = (a: number, b: number): boolean => Math.abs(a - b) < 1e-8;
const isSame = (a: Value, b: Value): boolean => a.line === b.line && isClose(a.x, b.x) && isClose(a.y, b.y);
const isWithin = (value: number, [from, to]: readonly number[] = [-Infinity, Infinity]): boolean =>
  (value - the(from)) * (value - the(to)) <= 0;
const readNote = (figure: Figure): string =>
  labelsOf(figure)
    .find((text) => text.includes('Beyond the axes'))
    ?.replaceAll('<br>', ' ') ?? '';

/** Lists the points of the traces of some kinds, in the order in which they are drawn. */
function listMarks(figure: Figure, kinds = ['sampled', 'computed', 'bound', 'coinciding']) {
  return (figure.data as unknown as (Trace & { xaxis?: string })[])
    .filter(({ meta }) => kinds.includes(meta))
    .flatMap(({ meta, name, mode, x, y, marker, hovertext, error_y: error, xaxis }) =>
      x.map((at, i) => {
        const read = (key: string): unknown => {
          const value = Reflect.get(marker ?? {}, key);
          return Array.isArray(value) ? value[i] : value;
        };
        return {
          meta,
          panel: xaxis,
          line: String(name),
          x: Number(at),
          y: Number(y[i]),
          interval: error && [Number(y[i]) - the(error.arrayminus[i]), Number(y[i]) + the(error.array[i])],
          hover: hovertext[i],
          size: Number(read('size')),
          isMarker: mode?.includes('markers') && read('opacity') !== 0,
        };
      }),
    );
}

/** Checks that each of these lines has a marker in the plot, which no later one of its size covers. */
function expectMarkers(marks: ReturnType<typeof listMarks>, lines: readonly string[]): void {
  const markers = marks.filter(({ isMarker }) => isMarker);
  const clear = markers.filter((a, i) =>
    markers
      .slice(i + 1)
      .every((b) => b.line === a.line || !isSame({ ...b, line: a.line }, a) || b.size < a.size),
  );
  expect(clear.map(({ line }) => line)).toEqual(expect.arrayContaining([...lines]));
}

/** Draws a figure, or skips the case if the library rightly refuses to draw an empty plot. */
function drawUnlessEmpty(draw: () => Figure): Figure {
  try {
    return draw();
  } catch (error) {
    fc.pre(!/shows none of the data|covers none of the values|no data point is positive/.test(String(error)));
    throw error;
  }
}

const AXES: { xType?: 'log'; yType?: 'log'; xRange?: number[]; yRange?: number[] }[] = [
  {},
  { xType: 'log' },
  { yType: 'log' },
  { xRange: [70, 0], yRange: [100, 0] },
  { yRange: [60, 100] },
];

test.each([
  ['lossCurve', (rows: Row[], axes: object) => lossCurve(rows, axes)],
  [
    'curve',
    (rows: Row[], axes: object) => curve(rows, { x: 'loss', y: 'success', greyscale: true, ...axes }),
  ],
  ['panels', (rows: Row[], axes: object) => panels([lossCurve(rows, axes), lossCurve(rows, axes)])],
])('%s draws every value, and every marker on a value of its line', (_, draw) => {
  const meet = requireCases('turns', 'nested markers', 'bounds', 'dense', 'hidden line');
  fc.assert(
    fc.property(generateRows([1, 2, 4, 9, 50]), fc.constantFrom(...AXES), (rows, axes) => {
      const figure = drawUnlessEmpty(() => draw(rows, axes));
      const values = rows.map(({ protocol, loss, success: { rate, low, high } }) => ({
        line: protocol,
        x: 100 * loss,
        y: 100 * (axes.yType && rate === 0 ? high : rate),
        interval: [100 * low, 100 * high],
      }));
      const all = listMarks(figure);
      const marks = all.filter(({ panel }) => panel === all.at(-1)?.panel);
      for (const mark of marks) {
        const value = values.find((one) => isSame(one, mark));
        expect(value, `${mark.line} at ${mark.x}, ${mark.y}`).toBeDefined();
        expect(mark.hover).toMatch(new RegExp(`^${mark.line}, loss ${Math.round(mark.x)}%`));
        if (mark.interval)
          expect(mark.interval.every((end, i) => isClose(end, the(value?.interval[i])))).toBe(true);
      }
      expect(values.filter((value) => !marks.some((mark) => isSame(mark, value)))).toEqual([]);

      const lines = [...new Set(values.map(({ line }) => line))];
      const seen = lines.filter((line) =>
        values.some((one) => one.line === line && isWithin(one.y, axes.yRange)),
      );
      expect(readNote(figure) !== '').toBe(seen.length < lines.length);
      const isDense = rows.length / lines.length === 50;
      const inside = marks.filter(({ y }) => isWithin(y, axes.yRange));
      // A dense line needs markers only if another covers it.
      const hasTwin = (line: string): boolean =>
        lines.some(
          (other) =>
            other !== line &&
            values.every((a) => a.line !== line || values.some((b) => isSame({ ...a, line: other }, b))),
        );
      expectMarkers(inside, isDense ? seen.filter(hasTwin) : seen);

      const copies = marks.filter(({ meta }) => meta === 'coinciding');
      meet('turns', copies.length > 0);
      meet('nested markers', new Set(copies.map(({ size }) => size)).size > 1);
      meet('bounds', tracesOf(figure, 'bound').length > 1);
      meet('dense', isDense && copies.length > 0);
      meet('hidden line', seen.length < lines.length);
    }),
    RUNS,
  );
});

test('a distribution draws each value at the share of the runs up to it', () => {
  const meet = requireCases('turns');
  const sample = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1, maxLength: 40 });
  const choices = fc.array(fc.nat(1), { minLength: 2, maxLength: 6 });
  fc.assert(
    fc.property(fc.tuple(sample, sample), choices, fc.boolean(), (samples, chosen, isLog) => {
      const lines = Object.fromEntries(chosen.map((choice, i) => [`P${i}`, the(samples[choice])]));
      const marks = listMarks(distribution(lines, 'latency', isLog ? { xType: 'log' } : {}));
      const evaluate = (line: string, x: number): Value => {
        const runs = the(lines[line]);
        return { line, x, y: (100 * runs.filter((value) => value <= x).length) / runs.length };
      };
      for (const [line, runs] of Object.entries(lines))
        for (const x of runs) expect(marks.some((mark) => isSame(mark, evaluate(line, x)))).toBe(true);
      for (const { line, x, y } of marks.filter(({ isMarker }) => isMarker))
        expect(y).toBeCloseTo(evaluate(line, x).y, 8);
      const twins = Object.keys(lines).filter((_, i) => chosen.filter((one) => one === chosen[i]).length > 1);
      expectMarkers(marks, twins);
      meet('turns', twins.length > 0);
    }),
    RUNS,
  );
});

test('words in a column that is named like a probability each get their bar', () => {
  const warn = vi.spyOn(console, 'warn');
  onTestFinished(() => warn.mockRestore());
  const rows = ['0', '5%', 'high'].map((loss, i) => ({ loss, success: 1 - i / 4 }));
  for (const figure of [curve(rows, { x: 'loss', y: 'success' }), lossCurve(rows)]) {
    expect(axisOf(figure, 'x')).toMatchObject({ tickvals: [0, 1, 2], ticktext: ['0', '5%', 'high'] });
    expect(listMarks(figure).map(({ x }) => x)).toEqual([0, 1, 2]);
  }
  expect(warn).not.toHaveBeenCalled();
});

test('a bar ends at its value, and the picture counts those that it cannot show', () => {
  const meet = requireCases('cut off', 'whole');
  const ranges = fc.constantFrom([0, 100], [0, 80], [60, 100], [100, 30]);
  fc.assert(
    fc.property(generateRows([2, 3]), ranges, (rows, yRange) => {
      const figure = drawUnlessEmpty(() => curve(rows, { x: 'protocol', y: 'success', yRange }));
      const words = the(axisOf(figure, 'x').ticktext);
      const drawn = listMarks(figure).map(({ line, x, y }) => [words.at(Math.round(x)), line, y.toFixed(6)]);
      const given = rows.map(({ protocol, loss, success }) => [
        protocol,
        `loss ${Math.round(100 * loss)}%`,
        (100 * success.rate).toFixed(6),
      ]);
      expect(drawn.sort()).toEqual(given.sort());
      const beyond = given.filter(([, , y]) => !isWithin(Number(y), yRange)).length;
      expect(Number(/\d+/.exec(readNote(figure)) ?? 0)).toBe(beyond);
      meet(beyond > 0 ? 'cut off' : 'whole');
    }),
    RUNS,
  );
});

test('the colour of each cell of a heat map reads as its value on the colour bar', () => {
  const meet = requireCases('≤', '≥', 'within');
  const ranges = fc.constantFrom([0, 100], [60, 100], [0, 40], [80, 20]);
  fc.assert(
    fc.property(generateRows([2, 5]), ranges, (rows, zRange) => {
      const options = { x: 'loss', y: 'protocol', value: 'success', zRange, showlegend: true } as const;
      const figure = drawUnlessEmpty(() => heatMap(rows, options));
      const shapes = figure.layout.shapes as { name?: string; x0: number; y0: number; fillcolor?: string }[];
      const readRed = (shape?: { fillcolor?: string }): number => Number(/\d+/.exec(the(shape?.fillcolor)));
      const bar = shapes.filter(({ name, fillcolor }) => name === 'colour bar' && fillcolor).map(readRed);
      const [lightEnd = '', , darkEnd = ''] = labelsOf(figure).slice(-3);
      const [dark, light] = [Number(/\d+/.exec(darkEnd)), Number(/\d+/.exec(lightEnd))];
      for (const { protocol, loss, success } of rows) {
        const [column, line] = [
          Math.round(100 * loss) - 1,
          the(axisOf(figure, 'y').ticktext).indexOf(`${protocol} `),
        ];
        const red = readRed(shapes.find(({ name, x0, y0 }) => !name && x0 === column && y0 === line));
        const read = light + ((dark - light) * (red - the(bar[0]))) / (the(bar.at(-1)) - the(bar[0]));
        const value = (100 * success.count) / TRIALS;
        if (isWithin(value, zRange)) {
          // A colour has 8 bits.
          expect(Math.abs(read - value)).toBeLessThan(0.5);
          meet('within');
        } else {
          const sign = value < read ? '≤' : '≥';
          expect([darkEnd, lightEnd]).toContain(`${sign} ${read}`);
          meet(sign);
        }
      }
    }),
    RUNS,
  );
});
