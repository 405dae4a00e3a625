import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import { broadcast } from '../../../src/model/actions.js';
import { constant } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { axisOf, type Trace, the, tracesOf } from '../inspect-figure.js';

/** Messages alternate in direction: message k is sent at k - 1 ms and arrives at k ms. */
const exchange = run(twoGenerals({ messages: 8, loss: 0 }), { lose: [] });
const ends = (trace: Trace | undefined) => ({ x: trace?.x.slice(0, 2), y: trace?.y.slice(0, 2) });

describe('in a diagram limited to the time from 2.5 to 4.75 ms,', () => {
  const figure = spaceTime(exchange, { from: 2.5, to: 4.75 });

  test('the node lines span exactly the window', () => {
    expect(tracesOf(figure, 'node').map(({ x }) => x)).toEqual([
      [2.5, 4.75],
      [2.5, 4.75],
    ]);
    const [low, high] = axisOf(figure, 'x').range as [number, number];
    expect(low).toBeGreaterThan(2);
    expect(high).toBe(4.75);
  });

  test('the arrow of a message sent before the window is clipped and keeps its arrowhead', () => {
    const [arrived] = tracesOf(figure, 'arrived');
    expect(ends(arrived)).toEqual({ x: [2.5, 3], y: [0.5, 1] });
  });

  test('the arrow of a message that arrives after the window is clipped and has no arrowhead', () => {
    const [cut] = tracesOf(figure, 'cut');
    expect(ends(cut)).toEqual({ x: [4, 4.75], y: [0, 0.75] });
    const { size } = the(the(cut).marker);
    expect(Math.max(...[size].flat())).toBe(0);
    expect(tracesOf(figure, 'arrived').flatMap(({ x }) => x)).not.toContain(5);
  });

  test('the data rows contain only the events and messages in the window', () => {
    const times = figure.rows.filter(({ what }) => what === 'event').map(({ time }) => time);
    expect(times).toEqual([3, 4]);
    expect(figure.rows.filter(({ what }) => what === 'message')).toHaveLength(3);
  });

  test('the caption and alt text state the window and the number of clipped arrows', () => {
    expect(figure.caption).toMatch(
      /The diagram shows 2\.5 to 4\.75 ms of a run of 8 ms; 2 arrows are cut off at its edges\./,
    );
    expect(figure.alt).toMatch(
      /from 2\.5 to 4\.75 ms of a run of 8 ms, 3 messages as arrows, 2 of them cut off at the edges\./,
    );
    expect(figure.alt.match(/\.( |$)/g)).toHaveLength(2);
  });
});

test('a diagram without `from` and `to` mentions no window and clips nothing', () => {
  const figure = spaceTime(exchange);
  expect(figure.caption + figure.alt).not.toMatch(/diagram shows|cut off/);
  expect(tracesOf(figure, 'cut')).toEqual([]);
});

describe('the diagram of a run that was stopped by `until`', () => {
  const stopped = run(twoGenerals({ messages: 8, loss: 0 }), { until: 3.5 });
  const figure = spaceTime(stopped);

  test('ends its node lines and in-transit arrows at the stop time', () => {
    expect(stopped.stoppedAt).toBe(3.5);
    const last = tracesOf(figure, 'node').map(({ x }) => x.at(-1));
    expect(last).toEqual([3.5, 3.5]);
    const under = tracesOf(figure, 'under way').flatMap(({ x }) => x.filter((time) => time !== null));
    expect(Math.max(...(under as number[]))).toBe(3.5);
  });

  test('has a caption that states the stop time and no window', () => {
    expect(figure.caption).toMatch(/stopped at 3\.5 ms\./);
    expect(figure.caption).not.toMatch(/diagram shows|was cut off/);
  });

  test('can be limited to a time window, but not to one after the stop time', () => {
    expect(spaceTime(stopped, { to: 2 }).caption).toMatch(
      /stopped at 3\.5 ms\. The diagram shows 0 to 2 ms of a run of 3\.5 ms/,
    );
    expect(() => spaceTime(stopped, { from: 4 })).toThrow(/the run ends at 3\.5 ms/);
  });
});

test('a node that crashed before the window is drawn as down from the left edge', () => {
  const shout = role<{ n: number }, { type: 'Shout' }>({
    start: (self) => (self.id === 0 ? [{ n: 0 }, broadcast({ type: 'Shout' })] : { n: 0 }),
    on: { Shout: (me) => me },
  });
  const crashed = system({
    nodes: 2,
    role: shout,
    network: { delay: constant(10) },
    faults: { crash: [{ node: 1, at: 2 }] },
  });
  const figure = spaceTime(run(crashed), { from: 5 });
  expect(tracesOf(figure, 'down').map(({ x, y }) => [x[0], y[0]])).toEqual([[5, 1]]);
  expect(tracesOf(figure, 'node').map(({ y }) => y[0])).toEqual([0]);
});

test('a run that is too long to draw can be drawn in a time window', () => {
  const echo = role<{ n: number }, { type: 'Ping' }>({
    start: () => [{ n: 0 }, broadcast({ type: 'Ping' })],
    on: { Ping: (me, ping) => [me, broadcast(ping)] },
  });
  const endless = run(system({ nodes: 3, role: echo }), { limits: { events: 7_000 } });
  expect(() => spaceTime(endless)).toThrow(/spaceTime\(run, \{ to: 10 \}\)/);
  expect(spaceTime(endless, { to: 2 }).data.length).toBeGreaterThan(0);
});

test.each([
  [{ from: 8 }, /`from` of spaceTime is 8 ms, but the run ends at 8 ms/],
  [{ from: -1 }, /`from` of spaceTime must be a number of at least 0, but is -1/],
  [{ from: 3, to: 3 }, /`to` of spaceTime must be a number above 3, but is 3/],
  [{ to: 'end' }, /`to` of spaceTime .*'end'/],
])('spaceTime() refuses the time window %j', (options, message) => {
  expect(() => spaceTime(exchange, options as never)).toThrow(ArgumentError);
  expect(() => spaceTime(exchange, options as never)).toThrow(message);
});
