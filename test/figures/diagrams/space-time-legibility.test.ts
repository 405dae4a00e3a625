import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import type { Move } from '../../../src/engines/state-space/moves.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { distanceToSegment, listSegments, type Point } from '../../../src/figures/core/geometry.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { formatArrowLabel } from '../../../src/figures/narration/message-labels.js';
import { broadcast, decide, setTimer } from '../../../src/model/actions.js';
import type { AnyRole } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import type { Value } from '../../../src/model/values/value.js';
import { axisOf, labelsOf, pathsOf, the, tracesOf } from '../inspect-figure.js';

const voter: AnyRole = {
  start: ({ input }) => [{ heard: 0 }, broadcast({ type: 'Vote', value: input }), setTimer('count', 2)],
  on: { Vote: (me) => ({ heard: me.heard + 1 }) },
  timer: { count: (me) => [me, decide(1)] },
};
const election = (inputs: Value[], byzantine = {}) =>
  system({ nodes: inputs.length, role: voter, inputs, faults: { byzantine } });
const listPaths = (figure: Figure, kind: string) => tracesOf(figure, kind).flatMap(pathsOf);
const readLegend = (figure: Figure) =>
  Object.fromEntries(tracesOf(figure, 'legend').map(({ name, line }) => [the(name), line] as const));

describe('labels', () => {
  test('a short message label lies only on an arrow from its sender, even where arrows cross', () => {
    const figure = spaceTime(run(election([0, 1, 2])), { label: 'value' });
    const tags = (figure.layout.annotations as (Point & { text: string })[]).filter(({ text }) =>
      /^\d$/.test(text),
    );
    expect(tags).toHaveLength(6);
    const owners = tags.map((tag) => {
      const passes = (path: Point[]) =>
        listSegments(path).some((part) => distanceToSegment(tag, part) < 0.005);
      const under = listPaths(figure, 'arrived').filter(passes);
      expect(under.map(([from]) => from?.y)).toEqual([Number(tag.text)]);
      return JSON.stringify(under);
    });
    expect(new Set(owners).size).toBe(6);
  });

  test('no label is truncated in a crowded run', () => {
    const labels = labelsOf(spaceTime(run(paxosRound({ nodes: 7, loss: 0.1 }))));
    expect(labels.join()).toContain('Last');
    expect(labels.join()).not.toContain('…');
  });

  const hex = 'ab'.repeat(64);
  const votes = [0, 1, 2].map((signer) => ({ round: 1, value: 'coffee', signer, signature: hex }));
  test.each<[Value, string]>([
    [{ type: 'Vote', value: 1, proof: '2 signs prevote 0 1' }, 'Vote 1'],
    [{ type: 'Order', bit: 1, chain: [hex, hex] }, 'Order 1, 2 signatures'],
    [{ type: 'Order', bit: 1, chain: [0, 2].map((by) => ({ by, hex })) }, 'Order 1, [0, 2]'],
    [{ type: 'Propose', value: 'x', round: 2, votes }, 'Propose 2, x, {votes ×3}'],
  ])(
    'signatures and certificates are abbreviated or omitted in a message label (case %#)',
    (message, label) => {
      expect(formatArrowLabel(message)).toBe(label);
    },
  );

  test('the label of a decision made in a timer handler starts with "timeout"', () => {
    expect(labelsOf(spaceTime(run(election([0, 1]))))).toContain('timeout: decides 1');
  });
});

describe('colourBy', () => {
  const colour = (inputs: Value[]) => readLegend(spaceTime(run(election(inputs)), { colourBy: 'value' }));

  test('gives a value the same style whichever other values occur', () => {
    expect(colour([1, 1])['value 1']).toEqual(the(colour([0, 1])['value 1']));
    expect(colour(['y', 'z'])['value: y']).toEqual(the(colour(['x', 'y'])['value: y']));
  });

  test('gives different values different dash patterns, even if their default styles collide', () => {
    const styles = Object.values(colour([0, 7, 'yes', 'no', null]));
    expect(new Set(styles.map((line) => line?.dash)).size).toBe(5);
  });

  test('refuses an unknown field, or use together with `colour`', () => {
    const one = run(election([0, 1]));
    expect(() => spaceTime(one, { colourBy: 'bit' })).toThrow(/'bit'. Their fields are: type, value/);
    expect(() => spaceTime(one, { colourBy: 'value', colour: 'type' })).toThrow(/given both/);
  });
});

describe('a traitor', () => {
  test('is drawn without its decision, and its messages are marked as lies', () => {
    const figure = spaceTime(run(election([0, 1, 1], { 2: voter })));
    expect(tracesOf(figure, 'decision')[0]?.y).toEqual([0, 1]);
    expect(figure.alt).not.toContain('node 2 decides');
    expect(listPaths(figure, 'lie').map(([from]) => from?.y)).toEqual([2, 2]);
  });

  test('has thinner incoming arrows than outgoing arrows in a replayed run', () => {
    const vote = { type: 'Vote', value: 0 };
    const moves: Move[] = [
      { move: 'start', node: 0 },
      { move: 'deliver', from: 0, to: 1, message: vote },
      { move: 'lie', from: 1, to: 0, message: vote },
      { move: 'deliver', from: 1, to: 0, message: vote },
    ];
    const figure = spaceTime(replay(election([0, 0]), moves, { faults: { byzantine: { 1: [] } } }));
    const [toTraitor, lie] = tracesOf(figure, 'arrived');
    expect([toTraitor?.y[0], lie?.y[0]]).toEqual([0, 1]);
    expect(toTraitor?.line?.width).toBeLessThan(the(lie?.line?.width));
  });

  test("has a label on every lie in a replayed run, and the loyal nodes' sends stay close together", () => {
    const loyal = [0, 1, 2];
    const vote = (from: number, to: number, value: number) => ({
      from,
      to,
      message: { type: 'Vote', value },
    });
    const moves = [
      ...loyal.map((node) => ({ move: 'start', node })),
      ...loyal.flatMap((from) =>
        loyal.filter((to) => to !== from).map((to) => ({ move: 'deliver', ...vote(from, to, 0) })),
      ),
      ...loyal.flatMap((to) => ['lie', 'deliver'].map((move) => ({ move, ...vote(3, to, 1) }))),
      ...loyal.map((node) => ({ move: 'timer', node, name: 'count' })),
    ] as Move[];
    const figure = spaceTime(replay(election([0, 0, 0, 0]), moves, { faults: { byzantine: { 3: [] } } }));
    expect(labelsOf(figure).filter((text) => text === 'Vote 1')).toHaveLength(3);
    expect(Object.keys(readLegend(figure))).toEqual(['value 0', 'value 1', 'sent by a traitor']);
    expect(listPaths(figure, 'under way')).toEqual([]);
    const starts = listPaths(figure, 'arrived').flatMap(([from]) => (the(from).y < 3 ? [the(from).x] : []));
    expect(Math.max(...starts) - Math.min(...starts)).toBeLessThan(5);
  });
});

test('`highlight` draws a band along the selected arrow, and makes the other arrows thinner and paler', () => {
  const figure = spaceTime(run(election([1, 1, 1, 1])), { highlight: [3] });
  const [others, chosen] = tracesOf(figure, 'arrived');
  expect(pathsOf(the(others))).toHaveLength(11);
  expect(others?.line?.width).toBeLessThan(the(chosen?.line?.width));
  expect(others?.line?.color).not.toBe(chosen?.line?.color);
  expect(listPaths(figure, 'highlight')).toEqual(pathsOf(the(chosen)));
  expect(tracesOf(figure, 'highlight')[0]?.line).toMatchObject({ simplify: false });
});

test('a message in transit has an arrowhead and extends past the last event', () => {
  const moves: Move[] = [
    { move: 'start', node: 0 },
    { move: 'timer', node: 0, name: 'count' },
    { move: 'start', node: 1 },
  ];
  const figure = spaceTime(replay(election([0, 1]), moves));
  expect(tracesOf(figure, 'under way')[0]?.marker?.symbol).toBe('arrow');
  const ends = listPaths(figure, 'under way').map((path) => the(path.at(-1)).x);
  expect(ends).toHaveLength(2);
  expect(Math.min(...ends)).toBeGreaterThan(2);
  expect(Math.max(...ends)).toBeLessThan(the(axisOf(figure, 'x').range[1]));
});

test('a lost message ends next to the line of its receiver', () => {
  const [lost] = listPaths(spaceTime(run(election([1, 1, 1, 1]), { lose: [3] })), 'lost');
  expect(Math.ceil(the(lost?.at(-1)).y)).toBe(3);
});

test("a node's message to itself is drawn as a loop if it changes the shown state or `selfMessages` selects it", () => {
  const round = run(paxosRound({ nodes: 3, loss: 0 }));
  const listLoops = (figure: Figure) => labelsOf(figure).filter((text) => text.startsWith('to itself'));
  expect(listLoops(spaceTime(round))).toEqual([]);
  expect(listLoops(spaceTime(round, { state: ['promised'] }))).toEqual(['to itself: Collect 1']);
  expect(listLoops(spaceTime(round, { state: true, selfMessages: false }))).toEqual([]);
  expect(listPaths(spaceTime(round, { selfMessages: ({ time }) => time === 2 }), 'loop')).not.toEqual([]);
});

test('the `notes` option prints text at an event without circling the event', () => {
  const figure = spaceTime(run(election([0, 1])), { notes: ({ index }) => index === 0 && 'first' });
  expect(labelsOf(figure)).toContain('first');
  expect(tracesOf(figure, 'mark')).toEqual([]);
});
