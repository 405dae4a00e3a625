import { describe, expect, test } from 'vitest';
import { range, sweep } from '../../../src/engines/sweep/sweep.js';
import { experiment } from '../../../src/experiments/define-experiment.js';
import { paxos, paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import { lossCurve } from '../../../src/figures/charts/loss-curve.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { cancelTimer, decide, send, setTimer } from '../../../src/model/actions.js';
import { constant, type Delay, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import { wilson } from '../../../src/stats/confidence-interval.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { axisOf, labelsOf, the, tracesOf } from '../inspect-figure.js';

const paxosSweep = sweep(paxosRound, { nodes: [3, 5, 7], loss: range(0, 1, 0.1) }, { trials: 500, seed: 6 });
const figure = lossCurve(paxosSweep);

test('a `guess` whose value is null leaves the traces and the caption unchanged', () => {
  const unguessed = lossCurve(paxosSweep, { guess: { nodes: 5, loss: 0.2, success: null } });
  expect([unguessed.data, unguessed.caption]).toEqual([figure.data, figure.caption]);
});

describe('a chart of success against loss rate for three cluster sizes', () => {
  test('plots each point at its sampled rate, with its Wilson interval as the error bar', () => {
    const sampled = tracesOf(figure, 'sampled');
    expect(sampled).toHaveLength(3);
    for (const [line, nodes] of [3, 5, 7].entries()) {
      const points = paxosSweep.points.filter(({ parameters }) => parameters.nodes === nodes);
      for (const [i, { parameters, sample }] of points.entries()) {
        const { x, y, error_y } = the(sampled[line]);
        const { low, high } = wilson(sample.success.count, 500);
        expect(x[i]).toBeCloseTo((parameters.loss as number) * 100, 9);
        expect(y[i]).toBeCloseTo(sample.success.rate * 100, 9);
        expect((y[i] as number) - (the(error_y).arrayminus[i] as number)).toBeCloseTo(low * 100, 8);
        expect((y[i] as number) + (the(error_y).array[i] as number)).toBeCloseTo(high * 100, 8);
      }
    }
  });

  test('draws a smooth exact curve that matches the closed form', () => {
    const exact = tracesOf(figure, 'exact');
    expect(exact).toHaveLength(3);
    for (const [line, nodes] of [3, 5, 7].entries()) {
      const { x, y } = the(exact[line]);
      expect(x.length).toBeGreaterThanOrEqual(100);
      for (const [i, loss] of x.entries()) {
        const known = paxosRound.exact({ nodes, loss: (loss as number) / 100 }).success as number;
        expect(y[i]).toBeCloseTo(known * 100, 8);
      }
    }
  });

  test('draws exact values as lines only and sampled values as markers only', () => {
    expect(tracesOf(figure, 'exact').every(({ mode }) => mode === 'lines')).toBe(true);
    expect(tracesOf(figure, 'sampled').every(({ mode }) => mode === 'markers')).toBe(true);
  });

  test('titles both axes with their unit, and spans 0 to 100%', () => {
    expect(axisOf(figure, 'x').title.text).toBe('Message loss (%)');
    expect(axisOf(figure, 'y').title.text).toBe('Success rate (%)');
    for (const axis of ['x', 'y'] as const) {
      // The padding keeps markers and error bars at 0 and 100% from being clipped.
      const { range, tickvals } = axisOf(figure, axis);
      expect(range).toEqual([-3, 103]);
      expect(tickvals).toEqual([0, 25, 50, 75, 100]);
    }
  });

  test('labels each line directly if the legend is turned off, and has no title', () => {
    const figure = lossCurve(paxosSweep, { showlegend: false });
    expect(labelsOf(figure)).toEqual(expect.arrayContaining(['3 nodes', '5 nodes', '7 nodes']));
    expect(figure.layout.showlegend).toBe(false);
    expect(figure.layout).not.toHaveProperty('title');
  });

  test('gives each series its own colour, dash and marker', () => {
    const lines = tracesOf(figure, 'exact').map(({ line }) => line as { color: string; dash: string });
    expect(new Set(lines.map(({ color }) => color)).size).toBe(3);
    expect(new Set(lines.map(({ dash }) => dash)).size).toBe(3);
    expect(new Set(tracesOf(figure, 'sampled').map(({ marker }) => marker?.symbol)).size).toBe(3);
  });

  test('states the trials and interval in its caption, and the seed in its provenance', () => {
    expect(figure.caption).toMatch(/500 trials/);
    expect(figure.provenance?.sources[0]?.seed).toBe(6);
    expect(figure.caption).toMatch(/95% confidence intervals/);
  });

  test('has a three-sentence alt text with the chart type, axes, ranges, trend and crossing', () => {
    expect(figure.alt.match(/\.( |$)/g)).toHaveLength(3);
    expect(figure.alt).toMatch(/^Line chart of paxos-round/);
    expect(figure.alt).toMatch(/success rate, 0 to 100%, against message loss, 0 to 100%/);
    // S² = 1/2 with S = 1 − (1 − q²)² has q² = 1 − √(1 − 1/√2), so 3 nodes pass the half at a loss of 32%.
    expect(figure.alt).toMatch(/falls from 100% to 0% and passes 50% at 32% loss with 3 nodes/);
  });

  test('exports every parameter, the counts, the interval and the exact value', () => {
    expect(figure.rows).toHaveLength(33);
    const { sample } = the(paxosSweep.points[2]);
    const { count, rate, low, high } = sample.success;
    const row = { nodes: 3, loss: 0.2, outcome: 'success', count, trials: 500, rate, low, high };
    const { exact, ...others } = the(figure.rows[2]);
    expect(others).toEqual(row);
    expect(exact).toBeCloseTo(paxosRound.exact({ nodes: 3, loss: 0.2 }).success as number, 14);
  });

  test('is named after the system and the x parameter', () => {
    expect(figure.name).toBe('paxos-round-loss');
  });

  test('is the same, byte for byte, when drawn again', () => {
    expect(JSON.stringify(lossCurve(paxosSweep))).toBe(JSON.stringify(figure));
  });
});

describe('the exact probability curve', () => {
  const copying = (copies: number) =>
    role<object, { type: 'Hello' }>({
      start: ({ id }) =>
        id === 0 ? [{}, ...Array.from({ length: copies }, () => send(1, { type: 'Hello' as const }))] : {},
      on: { Hello: (me) => [me, decide('greeted')] },
    });
  const greeted = ({ nodes }: End) => nodes[1]?.decided === 'greeted';
  const build = ({ loss, delay = constant(1), more = {} }: { loss: number; delay?: Delay; more?: object }) =>
    system({ nodes: 2, role: copying(2), network: { loss, delay }, outcomes: { greeted }, ...more });
  const losses = range(0, 1, 0.25);
  const heights = (drawn: Figure) => tracesOf(drawn, 'exact').map(({ y }) => y);

  test('is computed from the protocol, so a user-defined system needs no formula', () => {
    const drawn = lossCurve(sweep(build, { loss: losses }, { trials: 50 }));
    const [line] = tracesOf(drawn, 'exact');
    expect(line?.x).toHaveLength(101);
    // Two copies: lost with p².
    for (const [i, loss] of the(line).x.entries()) {
      expect(the(line).y[i]).toBeCloseTo(100 * (1 - ((loss as number) / 100) ** 2), 9);
    }
    expect(drawn.caption).toMatch(/Lines are exact.*50 trials/);
    expect(drawn.alt).toMatch(/one line, exact, solved from the protocol: greeted/);
    expect(drawn.rows.map(({ exact }) => exact)).toEqual([1, 0.9375, 0.75, 0.4375, 0]);
  });

  test('is computed for an experiment() that declares no closed-form formula', () => {
    const hail = experiment({
      name: 'hail',
      about: 'is it heard?',
      slide: 'none',
      parameters: { loss: { kind: 'probability', default: 0.2, about: 'lost' } },
      system: ({ loss }, delay) => ({
        nodes: 2,
        role: copying(1),
        network: { loss, delay },
        outcomes: { greeted },
      }),
    });
    const drawn = lossCurve(sweep(hail, { loss: losses }, { trials: 50 }));
    expect(drawn.rows.map(({ exact }) => exact)).toEqual([1, 0.75, 0.5, 0.25, 0]);
    expect(hail().exact).toEqual({});
  });

  test('prefers the computed probability to an incorrect closed form', () => {
    const wrong = (given: { loss: number }) => build({ ...given, more: { exact: { greeted: 0.5 } } });
    const drawn = lossCurve(sweep(wrong, { loss: losses }, { trials: 50 }));
    expect(the(heights(drawn)[0])[0]).toBe(100);
  });

  test('falls back to the closed form for random delays, and is omitted if there is none', () => {
    const random = (exact: object) => (given: { loss: number }) =>
      build({ ...given, delay: uniform(1, 2), more: { exact } });
    const closed = lossCurve(sweep(random({ greeted: 0.5 }), { loss: losses }, { trials: 50 }));
    expect(new Set(the(heights(closed)[0]))).toEqual(new Set([50]));
    expect(closed.caption).toMatch(/Lines are exact/);
    expect(closed.alt).toMatch(/one line, exact, by the closed form: /);
    const none = lossCurve(sweep(random({}), { loss: losses }, { trials: 50 }));
    expect(heights(none)).toEqual([]);
    expect(none.caption).not.toMatch(/exact/);
  });

  test('is not computed if the protocol changes with the loss rate', () => {
    // Two copies if more than half is lost, otherwise one: no single polynomial covers both p and p².
    const moreCopiesAtHighLoss = ({ loss }: { loss: number }) =>
      build({ loss, more: { role: copying(loss > 0.5 ? 2 : 1) } });
    expect(heights(lossCurve(sweep(moreCopiesAtHighLoss, { loss: losses }, { trials: 50 })))).toEqual([]);
    expect(
      heights(lossCurve(sweep(moreCopiesAtHighLoss, { loss: [0, 0.25, 0.5] }, { trials: 50 }))),
    ).toHaveLength(1);
    const fewerCopiesAtHalfLoss = ({ loss }: { loss: number }) =>
      build({ loss, more: { role: copying(loss === 0.5 ? 1 : 2) } });
    expect(heights(lossCurve(sweep(fewerCopiesAtHalfLoss, { loss: losses }, { trials: 50 })))).toEqual([]);
  });

  test("is not computed if the network's loss rate differs from the swept value", () => {
    const half = ({ loss }: { loss: number }) => build({ loss: loss / 2 });
    expect(heights(lossCurve(sweep(half, { loss: losses }, { trials: 50 })))).toEqual([]);
    const links = ({ loss }: { loss: number }) =>
      build({
        loss: 0,
        more: {
          network: {
            loss: [
              [0, loss],
              [0, 0],
            ],
          },
        },
      });
    expect(heights(lossCurve(sweep(links, { loss: losses }, { trials: 50 })))).toEqual([]);
  });

  test('is not computed if runs were truncated by the event limit', () => {
    const cut = lossCurve(sweep(build, { loss: losses }, { trials: 50, limits: { events: 3 } }));
    expect(heights(cut)).toEqual([]);
  });

  test('is computed for a protocol that retries forever, unless a swept point never terminates', () => {
    // Node 0 resends until it is answered; node 1 counts one copy or more.
    const again = [send(1, { type: 'Hello' as const }), setTimer('again', 3)];
    const resender = role<{ heard: number }, { type: 'Hello' | 'Thanks' }>({
      start: ({ id }) => (id === 0 ? [{ heard: 0 }, ...again] : { heard: 0 }),
      timer: { again: (me) => [me, ...again] },
      on: {
        Hello: ({ heard }, _, from) => [{ heard: Math.min(heard + 1, 2) }, send(from, { type: 'Thanks' })],
        Thanks: (me) => [me, cancelTimer('again'), decide('done')],
      },
    });
    const once = ({ nodes }: End) => (nodes[1] as { state: { heard: number } }).state.heard === 1;
    const buildResending = ({ loss }: { loss: number }) =>
      system({ nodes: 2, role: resender, network: { loss }, outcomes: { once } });
    const drawn = lossCurve(sweep(buildResending, { loss: [0, 0.4, 0.8] }, { trials: 20 }));
    // Some copy eventually arrives. It is the only one if its reply gets through, with probability q.
    const { x, y } = the(tracesOf(drawn, 'exact')[0]);
    for (const [i, loss] of x.entries()) expect(y[i]).toBeCloseTo(100 - (loss as number), 9);
    expect(drawn.alt).toMatch(/solved from the protocol/);
    const never = lossCurve(
      sweep(buildResending, { loss: [0, 0.5, 1] }, { trials: 20, limits: { events: 500 } }),
    );
    expect(heights(never)).toEqual([]);
  });

  test('falls back to the closed form if the protocol is too large to solve, as the alt text notes', () => {
    const large = sweep(paxos, { rounds: [1, 9], nodes: 5, loss: [0, 0.5, 1] }, { trials: 20 });
    const drawn = lossCurve(large);
    expect(heights(drawn)).toHaveLength(2);
    expect(drawn.alt).toMatch(/solved from the protocol or exact, by the closed form/);
  });

  test('is computed at each value of a parameter other than loss', () => {
    const sizes = sweep(
      ({ copies, loss }: { copies: number; loss: number }) =>
        build({ loss, more: { role: copying(copies) } }),
      { copies: [1, 2, 3], loss: 0.2 },
      { trials: 50 },
    );
    const drawn = lossCurve(sizes, { x: 'copies' });
    for (const [i, y] of the(heights(drawn)[0]).entries())
      expect(y).toBeCloseTo(100 * (1 - 0.2 ** (i + 1)), 9);
    expect(drawn.alt).toMatch(/solved from the protocol/);
  });

  test('is computed as a smooth curve over the duplication rate', () => {
    const doubled = ({ duplication }: { duplication: number }) =>
      build({ loss: 0, more: { network: { loss: 0.5, duplication }, role: copying(1) } });
    const drawn = lossCurve(sweep(doubled, { duplication: [0, 0.5, 1] }, { trials: 50 }), {
      x: 'duplication',
    });
    const [line] = tracesOf(drawn, 'exact');
    expect(line?.x).toHaveLength(101);
    // Copies are lost independently: delivery has probability 1/2 with one copy and 3/4 with two.
    for (const [i, share] of the(line).x.entries()) {
      expect(the(line).y[i]).toBeCloseTo(50 + (25 * (share as number)) / 100, 9);
    }
  });

  test('is attributed to the given formula in the caption when `exact` is a function', () => {
    const swept = sweep(build, { loss: losses }, { trials: 50 });
    const drawn = lossCurve(swept, { exact: () => ({ greeted: 0.5 }) });
    expect(drawn.caption).toMatch(/Lines are calculated from a formula/);
  });

  test('is computed only once for repeated drawings', () => {
    let built = 0;
    const counting = (given: { loss: number }) => {
      built++;
      return build(given);
    };
    const swept = sweep(counting, { loss: losses }, { trials: 50 });
    const drawn = lossCurve(swept);
    const before = built;
    expect(JSON.stringify(lossCurve(swept))).toBe(JSON.stringify(drawn));
    expect(built).toBe(before);
  });
});

describe('lossCurve() with default options', () => {
  const alone = sweep(twoGenerals, { messages: 5, loss: range(0, 1, 0.25) }, { trials: 100 });

  test('draws every outcome if only the loss rate varies', () => {
    expect(labelsOf(lossCurve(alone))).toEqual(expect.arrayContaining(['both', 'alone', 'neither']));
  });

  test('draws only the first outcome if another parameter varies, unless `outcomes` selects another', () => {
    const several = sweep(twoGenerals, { messages: [1, 3], loss: range(0, 1, 0.25) }, { trials: 100 });
    expect(axisOf(lossCurve(several), 'y').title.text).toBe('Both (% of runs)');
    const chosen = lossCurve(several, { outcomes: 'alone' });
    expect(axisOf(chosen, 'y').title.text).toBe('Alone (% of runs)');
    expect(labelsOf(chosen)).toEqual(expect.arrayContaining(['1 message', '3 messages']));
  });

  test('does not label a single line', () => {
    const one = sweep(paxosRound, { nodes: 5, loss: [0, 0.5, 1] }, { trials: 100 });
    expect(labelsOf(lossCurve(one))).toEqual([]);
  });

  test('uses a legend for more than four lines', () => {
    const five = sweep(twoGeneralsResend, { tries: [1, 2, 3, 4, 5], loss: [0, 0.5, 1] }, { trials: 100 });
    const drawn = lossCurve(five);
    expect(drawn.layout.showlegend).toBe(true);
    expect(drawn.data.filter(({ showlegend }) => showlegend !== false)).toHaveLength(5);
  });

  test('keeps every label clear of the exact curves', () => {
    const figure = lossCurve(paxosSweep, { showlegend: false });
    const labels = figure.layout.annotations as { text: string; x: number; y: number }[];
    for (const label of labels.filter(({ text }) => text !== '')) {
      for (const { x, y } of tracesOf(figure, 'exact')) {
        const at = x.findIndex((value) => (value as number) >= label.x);
        // A line of text is 19 px high, or 6% of the axis, so its centre must be at least 3% away.
        expect(Math.abs((y[at] as number) - label.y)).toBeGreaterThan(3);
      }
    }
  });
});

describe('lossCurve() with options', () => {
  const live = sweep(paxosRound, { nodes: 5, loss: range(0, 1, 0.2) }, { trials: 100, seed: 1 });
  const many = sweep(paxosRound, { nodes: 5, loss: range(0, 1, 0.1) }, { trials: 2_000, seed: 2 });

  test('adds the points of a `recorded` (precomputed) sweep to the plot, the caption and the data rows', () => {
    const both = lossCurve(live, { recorded: many });
    expect(tracesOf(both, 'recorded')[0]?.x).toHaveLength(11);
    expect(both.caption).toMatch(/2,000 trials each/);
    expect(both.rows.filter(({ trials }) => trials === 2_000)).toHaveLength(11);
  });

  test('draws the points of a `recorded` sweep as white dots with a thin outline', () => {
    const both = lossCurve(live, { recorded: many });
    const marker = the(tracesOf(both, 'recorded')[0]?.marker) as unknown as {
      symbol: string;
      line: { width: number };
    };
    expect(marker).toMatchObject({ color: '#ffffff' });
    expect(marker.line.width).toBeLessThan(the(tracesOf(both, 'exact')[0]?.line).width / 2);
    expect(both.caption).toMatch(/White dots /);
  });

  test("draws the reader's guess behind the data points, and labels it even in a corner of the plot", () => {
    for (const guess of [
      { loss: 0, success: 1 },
      { loss: 0, success: 0 },
      { loss: 1, success: 0 },
      { loss: 1, success: 1 },
      { loss: 0.2, success: 0.75 },
    ]) {
      const guessed = lossCurve(live, { guess, recorded: many });
      expect(guessed.data[0]?.meta).toBe('guess');
      expect(labelsOf(guessed)).toContain('your guess');
    }
  });

  test('omits `recorded` points whose parameters match no plotted line', () => {
    const other = sweep(paxosRound, { nodes: 7, loss: [0.5] }, { trials: 100 });
    expect(tracesOf(lossCurve(live, { recorded: other }), 'recorded')).toEqual([]);
  });

  test('omits recorded points outside the swept range', () => {
    const near = sweep(paxosRound, { nodes: 5, loss: [0.2, 0.3, 0.4] }, { trials: 100 });
    const drawn = lossCurve(near, { recorded: many });
    expect(tracesOf(drawn, 'recorded')[0]?.x).toEqual([20, 30, 40]);
    expect(drawn.rows).toHaveLength(6);
  });

  test("draws the reader's guess, and compares it with the result in a label and the caption", () => {
    const guessed = lossCurve(live, { guess: { loss: 0.2, success: 0.9 } });
    const [star] = tracesOf(guessed, 'guess');
    expect([star?.x[0], star?.y[0]]).toEqual([20, 90]);
    const answer = 'You guessed 90%; it is 75% (loss 20%).';
    expect(labelsOf(guessed)).toEqual(expect.arrayContaining(['your guess', answer]));
    // S² = 0.9 has its root at a loss of 12.7% with five nodes.
    expect(guessed.caption).toContain(`${answer} It passes 90% at loss 13%.`);
  });

  test('joins the points when `exact` is false, and does not call them exact', () => {
    const bare = lossCurve(live, { exact: false });
    expect(tracesOf(bare, 'exact')).toEqual([]);
    expect(tracesOf(bare, 'sampled')[0]?.mode).toBe('lines+markers');
    expect(bare.caption).not.toMatch(/exact/);
  });

  test('draws a user-supplied formula', () => {
    const own = lossCurve(live, { exact: ({ loss }) => ({ success: 1 - (loss as number) }) });
    const { x, y } = the(tracesOf(own, 'exact')[0]);
    for (const [i, loss] of x.entries()) expect(y[i]).toBeCloseTo(100 - (loss as number), 8);
  });

  test('puts a tick at each value of an x parameter other than loss', () => {
    const nodes = lossCurve(sweep(paxosRound, { loss: 0.2, nodes: [3, 5, 9] }, { trials: 50 }), {
      x: 'nodes',
    });
    expect(axisOf(nodes, 'x').tickvals).toEqual([3, 5, 9]);
    expect(axisOf(nodes, 'x').title.text).toBe('Nodes');
  });

  test('escapes HTML in an axis title', () => {
    const odd = { ...live, outcomes: ['success'] as const };
    const drawn = lossCurve(odd, { yTitle: '<b>yes</b> & no' });
    expect(axisOf(drawn, 'y').title.text).toBe('&lt;b&gt;yes&lt;/b&gt; &amp; no');
  });
});

describe('argument validation', () => {
  const noLoss = sweep(paxosRound, { nodes: [3, 5] }, { trials: 10 });

  test.each([
    [
      'an unknown option',
      () => lossCurve(paxosSweep, { colour: 'red' } as never),
      /no option 'colour'.*recorded/,
    ],
    ['a sweep whose loss does not vary', () => lossCurve(noLoss), /'loss' does not vary.*nodes/],
    [
      'an unknown outcome',
      () => lossCurve(paxosSweep, { outcomes: 'failure' as never }),
      /'failure'.*success/,
    ],
    ['a name that is not a valid file name', () => lossCurve(paxosSweep, { name: 'My figure' }), /My figure/],
    [
      'a guess above 1',
      () => lossCurve(paxosSweep, { guess: { nodes: 3, loss: 0.2, success: 90 } }),
      /0 to 1/,
    ],
    [
      'a guess that does not identify a line',
      () => lossCurve(paxosSweep, { guess: { loss: 0.2, success: 0.9 } }),
      /identify one line/,
    ],
    [
      'a guess without a loss rate',
      () => lossCurve(paxosSweep, { guess: { success: 0.9 } }),
      /must give loss/,
    ],
  ])('refuses %s', (_, draw, message) => {
    expect(draw).toThrow(ArgumentError);
    expect(draw).toThrow(message);
  });
});
