// @module-tag long
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { snapshotOf } from '../../../src/experiments/snapshots/assemble-snapshot.js';
import { cutAt } from '../../../src/experiments/snapshots/consistent-cut.js';
import { snapshotBank } from '../../../src/experiments/snapshots/snapshot-bank.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { cutStyle } from '../../../src/figures/core/theme.js';
import { plotlySpecification } from '../../../src/figures/core/to-plotly.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import { displayBundle } from '../../../src/figures/saving/save.node.js';
import { exponential } from '../../../src/model/network.js';
import { system } from '../../../src/model/system.js';
import { randomBank } from '../../../src/protocols/snapshots/bank.js';
import { topology } from '../../../src/protocols/topology.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { axisOf, labelsOf, pathsOf, type Trace, the, tracesOf } from '../inspect-figure.js';

const names = ['A', 'B'];
/**
 * Events: 0 A starts and sends; 1 B starts; 2 B receives message 1; 3 A receives message 2; 4 B receives message
 * 3.
 */
const exchange = run(twoGenerals({ messages: 3, loss: 0 }), { lose: [] });
const drawCut = (cut: readonly (number | null)[]) =>
  spaceTime(exchange, { names, cuts: { 'snapshot 1': cut } });

const isMarker = (message: unknown) => (message as { type?: string } | undefined)?.type === 'Marker';

/** The time at which a cut's line crosses a node's line. */
const findCrossing = ({ x, y }: Trace, node: number) => x[y.indexOf(node)] as number;
/** The endpoints of the bands of one kind. */
const listBands = (figure: Figure, kind: 'in channel' | 'orphan') =>
  tracesOf(figure, kind)
    .flatMap(pathsOf)
    .map((path) => [path[0]?.x, path[0]?.y, path.at(-1)?.x, path.at(-1)?.y].join(' '));
const hovers = (figure: Figure) => tracesOf(figure, 'hover')[0]?.hovertext ?? [];

describe('a consistent cut with one message in transit', () => {
  const figure = drawCut([3, 2]);
  const line = the(tracesOf(figure, 'cut line')[0]);

  test('is a straight line if it corresponds to a single instant', () => {
    // A starts at 0 ms and receives message 2 at 2 ms; B starts at 0 ms and receives message 1 at 1 ms.
    expect([findCrossing(line, 0), findCrossing(line, 1)]).toEqual([0.5, 0.5]);
  });

  test('crosses each node midway between its events when a second cut is drawn', () => {
    const both = spaceTime(exchange, { names, cuts: { 'snapshot 1': [3, 2], 'snapshot 2': [null, null] } });
    const beside = the(tracesOf(both, 'cut line')[0]);
    expect([findCrossing(beside, 0), findCrossing(beside, 1)]).toEqual([1, 0.5]);
  });

  test('is a solid, labelled line in the colour for consistent cuts', () => {
    expect(line.line).toMatchObject({ color: cutStyle(true).colour, dash: 'solid' });
    expect(labelsOf(figure)).toContain('snapshot 1');
  });

  test('highlights the message in transit with a band and hover text', () => {
    expect(listBands(figure, 'in channel')).toEqual(['0 0 1 1']);
    expect(listBands(figure, 'orphan')).toEqual([]);
    const texts = hovers(figure).filter((text) => text.includes('in transit at the cut “snapshot 1”'));
    expect(texts.length).toBeGreaterThan(0);
    expect(texts.every((text) => text.startsWith('message 1:'))).toBe(true);
  });

  test('is described in the alt text, caption and hover text', () => {
    const words =
      'The cut “snapshot 1” is consistent: no message is received before it and sent after it. ' +
      'In transit: Propose 1 from A to B.';
    expect(figure.alt.endsWith(words)).toBe(true);
    expect(figure.caption).toContain(words);
    expect(figure.caption).toMatch(
      /solid purple line a consistent cut, and a purple band a message in transit at a cut\./,
    );
    expect(String(line.hovertext).replaceAll('<br>', ' ')).toBe(words);
  });
});

describe('an inconsistent cut, in which B has received a message that A has not sent', () => {
  const figure = drawCut([0, 4]);
  const line = the(tracesOf(figure, 'cut line')[0]);

  test('crosses the line of A before its start event, but within the plot area', () => {
    const [left] = axisOf(figure, 'x').range as [number, number];
    expect(findCrossing(line, 0)).toBeLessThan(0);
    expect(findCrossing(line, 0)).toBeGreaterThan(left);
    expect(findCrossing(line, 1)).toBe(2);
  });

  test('is marked as inconsistent by colour, dash and label', () => {
    expect(line.line?.color).toBe(cutStyle(false).colour);
    expect(line.line?.dash).not.toBe('solid');
    expect(labelsOf(figure)).toContain('snapshot 1: inconsistent');
  });

  test('highlights the orphan message and the message in transit in different colours', () => {
    expect(listBands(figure, 'orphan')).toEqual(['0 0 1 1']);
    expect(listBands(figure, 'in channel')).toEqual(['1 1 2 0']);
    expect(tracesOf(figure, 'orphan')[0]?.line?.color).not.toBe(
      tracesOf(figure, 'in channel')[0]?.line?.color,
    );
    const texts = hovers(figure).filter((text) =>
      text.includes('received before the cut “snapshot 1”, but sent'),
    );
    expect(texts.length).toBeGreaterThan(0);
    expect(texts.every((text) => text.startsWith('message 1:'))).toBe(true);
  });

  test('is described in the alt text and caption', () => {
    const words =
      'The cut “snapshot 1” is inconsistent: B has received Propose 1 from A, which has not sent it yet. ' +
      'In transit: Acknowledge 2 from B to A.';
    expect(figure.alt.endsWith(words)).toBe(true);
    expect(figure.caption).toContain(words);
    expect(figure.caption).toMatch(/dashed red line an inconsistent cut/);
  });
});

describe('a cut with explicit times', () => {
  test('crosses each node at the given time', () => {
    const line = the(
      tracesOf(spaceTime(exchange, { cuts: { asked: cutAt(exchange, [1.5, 0.25]) } }), 'cut line')[0],
    );
    expect([findCrossing(line, 0), findCrossing(line, 1)]).toEqual([1.5, 0.25]);
  });

  test('crosses each node where a snapshot records its state', () => {
    const execution = run(snapshotBank({ snapshots: [{ node: 0, at: 3 }] }), { seed: 1 });
    const line = the(
      tracesOf(spaceTime(execution, { cuts: { snapshot: snapshotOf(execution, 1) } }), 'cut line')[0],
    );
    const isFirst = (node: number) =>
      execution.events.find(
        (event) => event.node === node && (event.name === 'snapshot 1' || isMarker(event.message)),
      );
    for (const node of [0, 1, 2]) expect(findCrossing(line, node)).toBe(isFirst(node)?.time);
  });

  test('crosses a node after its last event if its time is null', () => {
    const figure = spaceTime(exchange, { cuts: { none: { cut: [null, 2], at: [null, 1] } } });
    const line = the(tracesOf(figure, 'cut line')[0]);
    expect(findCrossing(line, 0)).toBeGreaterThan(2);
    expect(findCrossing(line, 0)).toBeLessThanOrEqual(axisOf(figure, 'x').range[1] as number);
  });

  test.each<[string, unknown, RegExp]>([
    ['the wrong number of times', { cut: [3, 2], at: [1] }, /at of the cut 'late' must have 2 entries/],
    ['a time that is not a number', { cut: [3, 2], at: [1, 'noon'] }, /`at` of a cut must be .*'noon'/],
  ])('is refused with %s', (_, late, message) => {
    expect(() => spaceTime(exchange, { cuts: { late } as never })).toThrow(message);
  });
});

test('a cut after the last event is drawn inside the figure', () => {
  const figure = drawCut([null, null]);
  const line = the(tracesOf(figure, 'cut line')[0]);
  const [, right] = axisOf(figure, 'x').range as [number, number];
  for (const [node, last] of [2, 3].entries()) {
    expect(findCrossing(line, node)).toBeGreaterThan(last);
    expect(findCrossing(line, node)).toBeLessThan(right);
  }
  expect(figure.alt).toMatch(/sent after it\. No message is in transit\.$/);
});

test('the alt text names four messages in transit and counts the rest', () => {
  const graph = topology('complete', 4);
  const role = randomBank({ topology: graph, balances: [9, 9, 9, 9], payments: 3, every: 1, most: 1 });
  const busy = run(system({ nodes: 4, role, network: { delay: exponential(50) } }), { seed: 2 });
  const paid = busy.messages.filter(({ sentBy }) => sentBy !== null).length;
  // Cut each node just after its last payment, so that payments are still in transit.
  const cut = Array.from({ length: 4 }, (_, id) => {
    const sends = busy.messages.filter(({ from }) => from === id).map(({ sentBy }) => sentBy as number);
    const next = busy.events.find(({ node, index }) => node === id && index > Math.max(...sends));
    return next?.index ?? null;
  });
  const figure = spaceTime(busy, { cuts: { cut } });
  const inChannel = listBands(figure, 'in channel').length;
  expect(inChannel).toBeGreaterThan(4);
  expect(inChannel).toBeLessThanOrEqual(paid);
  expect(figure.alt).toContain(`; and ${inChannel - 4} more.`);
});

/** Random payments with random delays, so that messages overtake each other. */
const payments = fc
  .record({
    nodes: fc.integer({ min: 2, max: 6 }),
    payments: fc.integer({ min: 1, max: 3 }),
    seed: fc.nat(10_000),
  })
  .map(({ nodes, payments, seed }) => {
    const graph = topology('complete', nodes);
    const balances = Array.from({ length: nodes }, () => 9);
    const role = randomBank({ topology: graph, balances, payments, every: 1, most: 2 });
    return run(system({ nodes, role, network: { delay: exponential(1.5), loss: 0.1 } }), { seed });
  });
const ownEvents = (execution: Run, id: number) => execution.events.filter(({ node }) => node === id);
/** For each node how many of its events are before the cut. */
const cutsOf = (execution: Run) =>
  fc.tuple(
    ...Array.from({ length: execution.nodes }, (_, id) =>
      fc.integer({ min: 0, max: ownEvents(execution, id).length }),
    ),
  );
const cutFrom = (execution: Run, before: readonly number[]) =>
  before.map((count, id) => ownEvents(execution, id)[count]?.index ?? null);
const withCuts = (count: number) =>
  payments.chain((execution) =>
    fc.tuple(fc.constant(execution), fc.array(cutsOf(execution), { minLength: count, maxLength: count })),
  );

describe('for random runs and cuts', () => {
  test('a cut crosses each node between the correct two events, and messages that cross it are highlighted', () => {
    const meet = requireCases('a message in transit', 'an orphan');
    fc.assert(
      fc.property(withCuts(1), ([execution, [before = []]]) => {
        const figure = spaceTime(execution, { cuts: { cut: cutFrom(execution, before) } });
        const line = the(tracesOf(figure, 'cut line')[0]);
        const heights = line.y as readonly number[];
        expect(heights[0]).toBeLessThan(0);
        expect(heights.at(-1)).toBeGreaterThan(execution.nodes - 1);
        for (const [i, y] of heights.slice(1).entries()) expect(y).toBeGreaterThan(heights[i] as number);
        const [left, right] = axisOf(figure, 'x').range as [number, number];
        const gaps = before.map((count, id): [number, number] => {
          const own = ownEvents(execution, id).map(({ time }) => time);
          return [own[count - 1] ?? left, own[count] ?? right];
        });
        const low = Math.max(...gaps.map(([last]) => last));
        const high = Math.min(...gaps.map(([, first]) => first));
        for (const [id, [last, first]] of gaps.entries()) {
          // Midway between the events, or straight if all gaps share an instant.
          expect(findCrossing(line, id)).toBeCloseTo(low < high ? (low + high) / 2 : (last + first) / 2, 9);
        }

        // Bands are under the messages that are sent on one side of it and received on the other.
        const done = new Set(before.flatMap((count, id) => ownEvents(execution, id).slice(0, count)));
        const sides = execution.messages
          .filter(({ lost }) => !lost)
          .map(({ sentBy, receivedBy, sent, from, arrived, to }) => ({
            sent: done.has(the(execution.events[sentBy as number])),
            received: done.has(the(execution.events[receivedBy as number])),
            arrow: `${sent} ${from} ${arrived} ${to}`,
          }));
        const listArrows = (wanted: boolean) =>
          sides.flatMap(({ sent, received, arrow }) =>
            sent === wanted && received !== wanted ? [arrow] : [],
          );
        meet('a message in transit', listArrows(true).length > 0);
        meet('an orphan', listArrows(false).length > 0);
        expect(listBands(figure, 'in channel')).toEqual(listArrows(true));
        expect(listBands(figure, 'orphan')).toEqual(listArrows(false));
        expect(figure.alt).toContain(
          `“cut” is ${listArrows(false).length === 0 ? 'consistent' : 'inconsistent'}`,
        );
      }),
      { numRuns: chooseByTier({ ci: 8, release: 30 }) },
    );
  });

  test('the earlier of two cuts stays on the left, and they touch only between simultaneous events', () => {
    const meet = requireCases('different cuts', 'cuts in the same gap');
    fc.assert(
      fc.property(withCuts(2), fc.boolean(), ([execution, [a = [], b = []]], reversed) => {
        const early = a.map((count, id) => Math.min(count, b[id] as number));
        const late = a.map((count, id) => Math.max(count, b[id] as number));
        const given = { early: cutFrom(execution, early), late: cutFrom(execution, late) };
        const { early: first, late: second } = given;
        // Equal cuts lie in the order in which they are given.
        const isSame = early.every((count, id) => count === late[id]);
        const figure = spaceTime(execution, {
          cuts: reversed && !isSame ? { late: second, early: first } : given,
        });
        const [left, right] = ['early', 'late'].map((name) =>
          the(
            tracesOf(figure, 'cut line').find(
              (trace) => (trace as unknown as { name: string }).name === name,
            ),
          ),
        ) as [Trace, Trace];
        for (const [i, x] of left.x.entries()) expect(x).toBeLessThanOrEqual((right.x[i] as number) + 1e-9);
        for (const [id, count] of early.entries()) {
          const [before, after] = [count - 1, count].map((place) => ownEvents(execution, id)[place]?.time);
          if (before === after) continue;
          meet('different cuts', count !== late[id]);
          meet('cuts in the same gap', count === late[id]);
          expect(findCrossing(left, id)).toBeLessThan(findCrossing(right, id));
          // Each is still between its own events.
          if (before !== undefined) expect(findCrossing(left, id)).toBeGreaterThan(before);
          const next = ownEvents(execution, id)[late[id] as number]?.time;
          const [last] = ownEvents(execution, id).slice(0, late[id]).slice(-1);
          if (next !== undefined && next !== last?.time) expect(findCrossing(right, id)).toBeLessThan(next);
        }
      }),
      { numRuns: chooseByTier({ ci: 8, release: 30 }) },
    );
  });
});

describe('two cuts in one diagram', () => {
  const figure = spaceTime(exchange, { names, cuts: { 'snapshot 1': [3, 2], 'snapshot 2': [3, 4] } });

  test('each have a line and a label, and the labels do not overlap', () => {
    expect(tracesOf(figure, 'cut line')).toHaveLength(2);
    const { annotations } = figure.layout as unknown as {
      annotations: { text: string; x: number; y: number }[];
    };
    const [one, two] = annotations.filter(({ text }) => text.startsWith('snapshot'));
    expect([one?.text, two?.text].sort()).toEqual(['snapshot 1', 'snapshot 2']);
    // A label is about 90 px wide in a 640 px figure.
    const [left, right] = axisOf(figure, 'x').range as [number, number];
    const apart = (Math.abs(the(one).x - the(two).x) / (right - left)) * 500;
    expect(apart > 90 || the(one).y !== the(two).y).toBe(true);
  });

  test('highlight a message only near the point where it crosses a cut', () => {
    // Message 1 crosses only the first cut, and message 2 only the second. Both cuts cross A at the same place.
    const pairs = listBands(figure, 'in channel').map((text) => text.split(' ').map(Number));
    expect(pairs).toHaveLength(2);
    for (const [i, [x0 = 0, , x1 = 0]] of pairs.entries()) {
      expect(x1 - x0).toBeLessThan(0.8);
      expect(x0).toBeGreaterThanOrEqual(i);
      expect(x1).toBeLessThanOrEqual(i + 1);
    }
  });
});

test('a diagram with six nodes, a hundred events and two cuts fits the page width', () => {
  const graph = topology('complete', 6);
  const role = randomBank({
    topology: graph,
    balances: [9, 9, 9, 9, 9, 9],
    payments: 6,
    every: 1,
    most: 2,
  });
  const busy = run(system({ nodes: 6, role, network: { delay: exponential(1) } }), { seed: 5 });
  expect(busy.events.length).toBeGreaterThan(100);
  const half = (part: number) =>
    Array.from({ length: 6 }, (_, id) => {
      const own = ownEvents(busy, id);
      return the(own[Math.floor(own.length * part)]).index;
    });
  const figure = spaceTime(busy, { cuts: { first: half(0.3), second: half(0.6) } });
  expect(figure.layout.width).toBeLessThanOrEqual(840);
  expect(labelsOf(figure).filter((text) => /^(first|second)/.test(text))).toHaveLength(2);
});

describe('a diagram with a cut', () => {
  const figure = drawCut([0, 4]);

  test('keeps the slider that hides future events and circles the current one', () => {
    const layout = figure.layout as { annotations: object[]; shapes: object[] };
    expect(layout.annotations.at(-1)).toMatchObject({ name: 'curtain' });
    expect(layout.shapes.at(-1)).toMatchObject({ name: 'ring' });
    const [{ steps }] = the(figure.live).sliders as [{ steps: { args: [object] }[] }];
    expect(Object.keys(the(steps[0]).args[0])).toContain(
      `annotations[${layout.annotations.length - 1}].visible`,
    );
  });

  test('renders as SVG and round-trips through its plotly specification', async () => {
    const bundle = await displayBundle(figure);
    const svg = bundle['image/svg+xml'] as string;
    expect(svg).toContain('snapshot 1: inconsistent');
    expect(bundle['text/plain']).toBe(figure.alt);
    expect(JSON.stringify(figureFromPlotly(plotlySpecification(figure)))).toBe(JSON.stringify(figure));
  });

  test('has no legend entry for the cut', () => {
    for (const kind of ['cut line', 'in channel', 'orphan']) {
      for (const trace of tracesOf(figure, kind)) expect(trace).toMatchObject({ showlegend: false });
    }
  });

  test("lists the cut's position in its data rows", () => {
    expect(figure.rows.filter(({ what }) => what === 'cut')).toMatchObject([
      { name: 'snapshot 1', node: 0, time: 0, kind: 'not consistent' },
      { name: 'snapshot 1', node: 1, time: 3, kind: 'not consistent' },
    ]);
  });

  test("escapes HTML in the cut's name", () => {
    const escaped = spaceTime(exchange, { cuts: { '<b>': [3, 2] } });
    expect(labelsOf(escaped)).toContain('&lt;b&gt;');
    expect(tracesOf(escaped, 'cut line')[0]?.hovertext).toContain('&lt;b&gt;');
    expect(JSON.stringify(escaped.data)).not.toContain('<b>');
  });
});

describe('in a diagram limited to a time window,', () => {
  const long = run(twoGenerals({ messages: 8, loss: 0 }), { lose: [] });
  // Message k arrives at k ms, in event k + 1. Odd messages arrive at B.
  const cuts = { early: [3, 2], middle: [7, 6] };
  const figure = spaceTime(long, { from: 3.5, to: 6.5, cuts });

  test('a message that crosses one of several cuts outside the window is not highlighted', () => {
    // Message 4 enters from the left, having crossed the first cut at 3.5 ms.
    const two = { first: [5, 6], second: [7, 8] };
    const part = spaceTime(long, { from: 3.6, to: 6.5, cuts: two });
    const countBands = (figure: Figure) => listBands(figure, 'in channel').length;
    expect([countBands(spaceTime(long, { cuts: two })), countBands(part)]).toEqual([2, 1]);
  });

  test('a cut keeps its position, and is labelled only if one of its ends is visible', () => {
    expect(labelsOf(figure)).toContain('middle');
    expect(labelsOf(figure)).not.toContain('early');
    expect(labelsOf(spaceTime(long, { from: 3.5, to: 6.5, cuts: { slanted: [3, 6] } }))).toContain(
      'slanted: inconsistent',
    );
    const whole = tracesOf(spaceTime(long, { cuts }), 'cut line').map((line) =>
      [0, 1].map((id) => findCrossing(line, id)),
    );
    expect(tracesOf(figure, 'cut line').map((line) => [0, 1].map((id) => findCrossing(line, id)))).toEqual(
      whole,
    );
  });
});

test('a diagram without cuts mentions no cut in its caption, alt text or traces', () => {
  const figure = spaceTime(exchange);
  expect(figure.alt + figure.caption + JSON.stringify(figure.data)).not.toMatch(/consistent|\bcut\b/);
  expect(figure).toEqual(spaceTime(exchange, { cuts: {} }));
});

test.each<[string, unknown, RegExp]>([
  [
    'a cut without a name',
    [3, 2],
    /`cuts` of spaceTime must be an object that maps names to cuts.*an array of length 2/,
  ],
  ['an empty name', { '': [3, 2] }, /The name of a cut must be a non-empty string, but is ''/],
  ['a cut of the wrong length', { late: [3] }, /The cut 'late' must have 2 entries, one per node, but has 1/],
  ['a cut that is not an array', { late: 3 }, /The cut 'late' must be an array, but is 3/],
  [
    'an index out of range',
    { late: [3, 5] },
    /The cut 'late' at node 1 must be a whole number from 0 to 4, but is 5/,
  ],
  [
    'an undefined index',
    { late: [3, undefined] },
    /The cut 'late' at node 1 must be a whole number.*undefined/,
  ],
  [
    'an event of another node',
    { late: [2, 4] },
    /The cut 'late' at node 0 must be an event of node 0, but event 2 belongs to node 1\. Its next event is 3/,
  ],
  [
    'an event of another node, with no later event to suggest',
    { late: [4, 4] },
    /The cut 'late' at node 0 must be an event of node 0, but event 4 .* Use null, because node 0 has no later event/,
  ],
])('the `cuts` option is refused if it has %s', (_, cuts, message) => {
  expect(() => spaceTime(exchange, { cuts: cuts as never })).toThrow(ArgumentError);
  expect(() => spaceTime(exchange, { cuts: cuts as never })).toThrow(message);
});
