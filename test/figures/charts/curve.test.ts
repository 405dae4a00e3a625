import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { curve } from '../../../src/figures/charts/curve.js';
import { wilson } from '../../../src/stats/confidence-interval.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const counts = [1, 2, 3, 5, 8].map((messages) => ({
  ...sample(twoGenerals({ messages, loss: 0.2 }), { trials: 2_000, seed: 4 }),
  messages,
}));

describe('a curve of sampled rates', () => {
  const figure = curve(counts, { x: 'messages', y: ['both', 'alone'], guess: 'more' });

  test('draws the confidence intervals as error bars', () => {
    const [both] = tracesOf(figure, 'sampled');
    for (const [i, { both: estimate }] of counts.entries()) {
      expect((both?.y[i] as number) - (both?.error_y?.arrayminus[i] as number)).toBeCloseTo(
        estimate.low * 100,
        8,
      );
      expect((both?.y[i] as number) + (both?.error_y?.array[i] as number)).toBeCloseTo(
        estimate.high * 100,
        8,
      );
    }
  });

  test('has a y axis from 0 to 100%, and a tick at each x value', () => {
    expect(axisOf(figure, 'y').range).toEqual([-3, 103]);
    expect(axisOf(figure, 'y').title.text).toBe('Fraction of runs (%)');
    expect(axisOf(figure, 'x').tickvals).toEqual([1, 2, 3, 5, 8]);
  });

  test('labels each line, and compares the trend that the reader guessed with the result', () => {
    expect(labelsOf(figure)).toEqual(expect.arrayContaining(['both', 'alone']));
    const answer = labelsOf(figure).find((text) => text.startsWith('You guessed'));
    expect(answer).toMatch(/^You guessed more; it is fewer \(both: [78]\d% to 1\d%\)\.$/);
  });

  test('states the chart type, axes, ranges and trend in its alt text', () => {
    expect(figure.alt).toMatch(
      /^Line chart of two-generals, 2 lines \(both and alone\): fraction of runs, 0 to 100%, against messages, 1 to 8\. Both falls from/,
    );
    expect(figure.caption).toMatch(/2,000 trials per point; 95% confidence intervals/);
  });

  test('exports the rate, count and interval in each data row', () => {
    const { both } = the(counts[0]);
    expect(figure.rows[0]).toMatchObject({
      messages: 1,
      both: both.rate,
      'both count': both.count,
      'both low': both.low,
    });
  });
});

describe('a `y` option that is a function of the row', () => {
  const figure = curve(counts, { x: 'messages', y: (r) => r.alone / (r.alone + r.both) });

  test('receives each sampled column as its rate', () => {
    const { alone, both } = the(counts[3]);
    expect(tracesOf(figure, 'sampled')[0]?.y[3]).toBeCloseTo(
      (100 * alone.count) / (alone.count + both.count),
      8,
    );
  });

  test('is plotted with a Wilson interval if it computes a ratio of trial counts', () => {
    const { alone, both } = the(counts[3]);
    const { low, high } = wilson(alone.count, alone.count + both.count);
    const [share] = tracesOf(figure, 'sampled');
    expect((share?.y[3] as number) - (share?.error_y?.arrayminus[3] as number)).toBeCloseTo(low * 100, 8);
    expect((share?.y[3] as number) + (share?.error_y?.array[3] as number)).toBeCloseTo(high * 100, 8);
  });

  test('uses its source text as the axis title', () => {
    expect(axisOf(figure, 'y').title.text).toBe('Alone / (alone + both) (%)');
  });

  test('is plotted without an interval if it does not compute a ratio of trial counts', () => {
    const product = curve(counts, { x: 'messages', y: (r) => r.alone * r.both });
    expect(tracesOf(product, 'sampled')).toEqual([]);
    expect(tracesOf(product, 'computed')).toHaveLength(1);
  });
});

describe('a curve of plain numbers', () => {
  const squares = [1, 2, 3, 4].map((nodes) => ({ nodes, steps: 7 * nodes * nodes }));

  test('plots the values unscaled, on an axis that starts at 0', () => {
    const figure = curve(squares, { x: 'nodes', y: 'steps', yTitle: 'messages sent' });
    expect(tracesOf(figure, 'computed')[0]?.y).toEqual([7, 28, 63, 112]);
    const [low, high] = axisOf(figure, 'y').range as [number, number];
    expect(low).toBeLessThan(0);
    expect(low).toBeGreaterThan(-0.04 * high);
    expect(axisOf(figure, 'y').title.text).toBe('messages sent');
  });

  test('shows values between 0 and 1 as percentages, only with `percent`', () => {
    const rows = [
      { loss: 0, p: 1 },
      { loss: 0.5, p: 0.25 },
    ];
    expect(axisOf(curve(rows, { x: 'loss', y: 'p', percent: true }), 'y').tickvals).toEqual([
      0, 25, 50, 75, 100,
    ]);
    expect(axisOf(curve(rows, { x: 'loss', y: 'p' }), 'y').range[1]).toBeLessThan(2);
  });

  test('sorts the points by x', () => {
    const figure = curve([...squares].reverse(), { x: 'nodes', y: 'steps' });
    expect(tracesOf(figure, 'computed')[0]?.x).toEqual([1, 2, 3, 4]);
  });
});

test('rows with the same x keep their own values in the exported data', () => {
  const rows = [
    { loss: 0.5, nodes: 3, steps: 9 },
    { loss: 0.1, nodes: 3, steps: 2 },
    { loss: 0.5, nodes: 5, steps: 4 },
  ];
  const figure = curve(rows, { x: 'loss', y: (r) => 10 * r.steps });
  expect(figure.rows.map((row) => row['10 * steps'])).toEqual([90, 20, 40]);
});

describe('the `marks` option', () => {
  const rows = [0, 0.5, 1].map((loss) => ({ loss, gain: 4 - 8 * loss }));
  const drawWithMarks = (marks: readonly { x: number; y: number; label: string }[]) =>
    curve(rows, { x: 'loss', y: 'gain', percent: false, marks });

  test('draws labelled markers at the given coordinates, on top of the lines', () => {
    const figure = drawWithMarks([
      { x: 0.25, y: 2, label: 'half of it' },
      { x: 0.5, y: 0, label: 'no <gain>' },
    ]);
    const [rings] = tracesOf(figure, 'marks');
    expect([rings?.x, rings?.y]).toEqual([
      [25, 50],
      [2, 0],
    ]);
    expect(figure.data.at(-1)?.meta).toBe('marks');
    expect(labelsOf(figure)).toEqual(expect.arrayContaining(['half of it', 'no &lt;gain&gt;']));
  });

  test('scales markers to percentages on a percentage axis', () => {
    const shares = curve(rows, {
      x: 'loss',
      y: (r) => r.loss / 2,
      percent: true,
      marks: [{ x: 0.5, y: 0.25, label: 'here' }],
    });
    expect(tracesOf(shares, 'marks')[0]?.y).toEqual([25]);
  });

  test('lists the markers in the alt text', () => {
    expect(drawWithMarks([{ x: 0.5, y: 0, label: '50%' }]).alt).toMatch(/ Marked: 50%\.$/);
    expect(drawWithMarks([]).alt).not.toMatch(/marked/i);
  });

  test('leaves the figure unchanged when it is empty', () => {
    expect(JSON.stringify(drawWithMarks([]))).toBe(
      JSON.stringify(curve(rows, { x: 'loss', y: 'gain', percent: false })),
    );
  });
});

describe('the `guess` option', () => {
  test('confirms a correct guess', () => {
    const figure = curve(counts, { x: 'messages', y: 'both', guess: 'fewer' });
    expect(labelsOf(figure).join(' ')).toMatch(/You guessed fewer, and so it is/);
  });

  test('draws a numeric guess as a star at the last x value', () => {
    const [star] = tracesOf(curve(counts, { x: 'messages', y: 'both', guess: 0.5 }), 'guess');
    expect([star?.x[0], star?.y[0]]).toEqual([8, 50]);
  });

  test('names the line that a numeric guess refers to when there are several', () => {
    const figure = curve(counts, { x: 'messages', y: ['both', 'alone'], guess: 0.5 });
    expect(labelsOf(figure).join(' ')).toMatch(/You guessed 50% at the end; it is 1\d% \(both\)\./);
  });

  test('confirms the guess "same" if the confidence intervals of the compared values overlap', () => {
    const figure = curve(counts, { x: 'messages', y: (r) => r.alone / (r.alone + r.both), guess: 'same' });
    expect(labelsOf(figure).join(' ')).toMatch(/You guessed same, and so it is/);
  });

  test('adds no label when the guess is null', () => {
    expect(labelsOf(curve(counts, { x: 'messages', y: 'both', guess: null }))).toEqual([]);
  });
});

test.each([
  ['no rows', () => curve([], { x: 'a' as never, y: 'b' as never }), /at least one row/],
  [
    'an unknown column',
    () => curve(counts, { x: 'messages', y: 'nobody' as never }),
    /'nobody'.*both, alone, neither/,
  ],
  ['an unknown option', () => curve(counts, { x: 'messages', y: 'both', z: 1 } as never), /no option 'z'/],
  [
    'an unknown guess',
    () => curve(counts, { x: 'messages', y: 'both', guess: 'maybe' }),
    /'more', 'fewer'.*'maybe'/,
  ],
  [
    'a guessed probability above 1',
    () => curve(counts, { x: 'messages', y: 'both', guess: 80 }),
    /between 0 and 1/,
  ],
])('curve() throws an ArgumentError when given %s', (_, draw, message) => {
  expect(draw).toThrow(ArgumentError);
  expect(draw).toThrow(message);
});

describe('a curve of measured values', () => {
  const measured = (mean: number) => ({
    trials: 100,
    mean,
    low: mean - 0.5,
    high: mean + 0.5,
    confidence: 0.95,
    p95: 3 * mean,
  });
  const rows = [0, 0.1, 0.2].map((loss) => ({ loss, rounds: measured(1 + 10 * loss) }));
  const figure = curve(rows, { x: 'loss', y: 'rounds', exact: (loss) => 1 + 10 * loss });

  test('plots the means with error bars, together with the exact line', () => {
    const [points] = tracesOf(figure, 'sampled');
    expect(points?.y).toEqual([1, 2, 3]);
    expect(points?.error_y?.array).toEqual([0.5, 0.5, 0.5]);
    const [line] = tracesOf(figure, 'exact');
    expect([line?.x[0], line?.y[0], line?.x.at(-1), line?.y.at(-1)]).toEqual([0, 1, 20, 3]);
    expect(figure.caption).toMatch(/Lines are calculated from a formula\. Error bars are 95%/);
  });

  test('exports the mean, interval and percentile in each data row', () => {
    expect(figure.rows[1]).toMatchObject({
      rounds: 2,
      'rounds low': 1.5,
      'rounds high': 2.5,
      'rounds p95': 6,
    });
  });

  test('refuses an `exact` that is not a function, or has more functions than lines', () => {
    expect(() => curve(rows, { x: 'loss', y: 'rounds', exact: 3 as never })).toThrow(/`exact` of curve\(\)/);
    const two = [() => 1, () => 2];
    expect(() => curve(rows, { x: 'loss', y: 'rounds', exact: two })).toThrow(
      /has 2 functions, but curve\(\) draws 1 line/,
    );
  });
});

test('a reference line has a label, and the alt text describes the data', () => {
  const rows = [5, 30, 60].map((delay) => ({ delay, time: delay + 10 }));
  const figure = curve(rows, { x: 'delay', y: 'time', reference: { label: 'bound', y: (x) => x } });
  expect(JSON.stringify(figure.layout.annotations)).toContain('bound');
  expect([axisOf(figure, 'x'), axisOf(figure, 'y')].map(({ title }) => title.text)).toEqual([
    'Message delay',
    'Time',
  ]);
  expect(figure.alt).toContain('rises from 15 to 70. Reference line: bound.');
  expect(curve(rows, { x: 'delay', y: 'time', exact: (x) => x }).alt).toContain('rises from 15 to 70');
});
