// @module-tag long
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { paxos, paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import { seriesStyle } from '../../../src/figures/core/theme.js';
import { LabelPlacer } from '../../../src/figures/diagrams/label-placement.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import { broadcast, decide } from '../../../src/model/actions.js';
import { exponential } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { addForRelease } from '../../support/release-tier.js';
import { axisOf, labelsOf, pathsOf, type Trace, the, tracesOf } from '../inspect-figure.js';

const names = ['General A', 'General B'];
const lastMessageLost = run(twoGenerals({ messages: 3, loss: 0 }), { lose: [3] });

/** Tail and head of each arrow in a trace. */
const arrows = (trace: Trace) =>
  pathsOf(trace).map((path) => {
    const tail = the(path[0]);
    const head = the(path.at(-1));
    return { x: [tail.x, head.x], y: [tail.y, head.y] } as const;
  });

describe('a Two Generals diagram in which the last message is lost', () => {
  const figure = spaceTime(lastMessageLost, { names });

  test('has one labelled line per node', () => {
    expect(tracesOf(figure, 'node').map(({ y }) => y)).toEqual([
      [0, 0],
      [1, 1],
    ]);
    expect(axisOf(figure, 'y').ticktext?.map((text) => text.trim())).toEqual(names);
  });

  test('has time from left to right, with its unit, and the first node on top', () => {
    expect(axisOf(figure, 'x').title.text).toBe('Time (ms)');
    const [low, high] = axisOf(figure, 'x').range as [number, number];
    expect(low).toBeLessThan(high);
    const [bottom, top] = axisOf(figure, 'y').range as [number, number];
    expect(top).toBeLessThan(bottom);
  });

  test('has an arrow from where each message was sent to where it arrived', () => {
    const delivered = tracesOf(figure, 'arrived').flatMap(arrows);
    expect(delivered).toEqual([
      { x: [0, 1], y: [0, 1] },
      { x: [1, 2], y: [1, 0] },
    ]);
    expect(tracesOf(figure, 'arrived').every(({ marker }) => marker?.symbol === 'arrow')).toBe(true);
  });

  test('ends the lost message in a cross between the node lines', () => {
    const [lost] = tracesOf(figure, 'lost');
    expect(lost?.marker?.symbol).toBe('x-thin');
    const [arrow] = arrows(the(lost));
    expect(arrow?.x[0]).toBe(2);
    expect(arrow?.y[0]).toBe(0);
    expect(arrow?.y[1]).toBeGreaterThan(0.2);
    expect(arrow?.y[1]).toBeLessThan(0.8);
  });

  test('labels the messages and the decision', () => {
    expect(labelsOf(figure)).toEqual(
      expect.arrayContaining(['Propose 1', 'Acknowledge 2', 'Acknowledge 3', 'decides attack']),
    );
    expect(tracesOf(figure, 'decision')[0]).toMatchObject({ x: [2], y: [0] });
  });

  test('describes the run in its alt text', () => {
    expect(figure.alt.match(/\.( |$)/g)).toHaveLength(2);
    expect(figure.alt).toMatch(/^Space-time diagram of a run of two-generals: a line for each of 2 nodes/);
    expect(figure.alt).toMatch(/from 0 to 2 ms, 3 messages as arrows/);
    expect(figure.alt).toMatch(/1 of 3 messages is lost \(Acknowledge 3 from General A to General B\)/);
    expect(figure.alt).toMatch(
      /General A decides attack at 2 ms; General B is left waiting and never decides; outcome: alone\.$/,
    );
  });

  test('states the parameters, and explains the symbols, in its caption', () => {
    expect(figure.caption).toMatch(/two generals, with 3 messages/);
    expect(figure.provenance?.sources).toMatchObject([{ seed: 1 }]);
    expect(figure.caption).toMatch(/A cross marks a message that is lost, and a star a decision/);
  });

  test('shows the message and the states before and after it on hover', () => {
    const hoverText = tracesOf(figure, 'hover')[0]?.hovertext.join('\n') ?? '';
    expect(hoverText).toMatch(/Acknowledge\(number 2\)/);
    expect(hoverText).toMatch(/before: arrived 0<br>after: arrived 1/);
    expect(hoverText).toMatch(/General A to General B, sent at 2 ms, lost/);
  });

  test('exports its events and messages as data rows', () => {
    expect(figure.rows.filter(({ what }) => what === 'message')).toHaveLength(3);
    expect(figure.rows.filter(({ what }) => what === 'event')).toHaveLength(lastMessageLost.events.length);
    expect(figure.rows.find(({ kind }) => kind === 'lost')).toMatchObject({
      time: 2,
      from: 0,
      to: 1,
      arrived: null,
    });
  });
});

test.each([
  ['five nodes and losses', run(paxosRound({ nodes: 5, loss: 0.2 }), { seed: 7 })],
  ['rounds and timers', run(paxos({ nodes: 7, rounds: 6, loss: 0.45 }), { seed: 2 })],
  ['random delays', run(paxosRound({ nodes: 9, loss: 0.1, delay: exponential(2) }), { seed: 3 })],
])('every message arrow points forward in time in a Paxos run with %s', (_, execution) => {
  const figure = spaceTime(execution);
  const all = ['arrived', 'lost'].flatMap((fate) => tracesOf(figure, fate)).flatMap(arrows);
  expect(all).toHaveLength(execution.messages.length);
  for (const { x } of all) expect(x[1]).toBeGreaterThan(x[0]);
});

test('message types differ in colour and dash', () => {
  const figure = spaceTime(run(paxosRound({ nodes: 3, loss: 0 })));
  const lines = tracesOf(figure, 'arrived').map(({ line }) => line);
  expect(lines).toHaveLength(4);
  expect(new Set(lines.map((line) => line?.color)).size).toBe(4);
  expect(new Set(lines.map((line) => line?.dash)).size).toBe(4);
});

test('each message type is named in a label or in a line-only legend entry', () => {
  for (const seed of [1, 2, 3, ...addForRelease(4, 5, 6)]) {
    const execution = run(paxosRound({ nodes: 7, loss: 0.4 }), { seed });
    const types = new Set(execution.messages.map(({ message }) => (message as { type: string }).type));
    const figure = spaceTime(execution);
    const entries = tracesOf(figure, 'legend') as unknown as { name: string; mode: string }[];
    expect(entries.every(({ mode }) => mode === 'lines')).toBe(true);
    expect(figure.data.filter(({ showlegend }) => showlegend !== false)).toHaveLength(entries.length);
    const named = [...labelsOf(figure), ...entries.map(({ name }) => name)].join(' ');
    for (const type of types) expect(named).toContain(type);
  }
});

test('timers have their own marker and label', () => {
  const figure = spaceTime(run(twoGeneralsResend({ tries: 2, loss: 1 })), { names });
  expect(tracesOf(figure, 'timer')[0]?.marker?.symbol).toBe('hourglass');
  expect(labelsOf(figure)).toContain('resend');
});

describe('faults', () => {
  const shout = role<{ heard: number }, { type: 'Shout' }>({
    start: () => [{ heard: 0 }, broadcast({ type: 'Shout' })],
    on: { Shout: (me) => [{ heard: me.heard + 1 }, decide('yes')] },
  });
  const crowd = system({
    nodes: 3,
    role: shout,
    faults: { crash: [{ node: 1, at: 0.5 }], byzantine: { 2: shout } },
  });
  const figure = spaceTime(run(crowd));

  test("a crash has its own marker, after which the node's line changes style", () => {
    const [crash] = tracesOf(figure, 'crash');
    expect([crash?.x, crash?.y]).toEqual([[0.5], [1]]);
    const [down] = tracesOf(figure, 'down');
    expect(down?.x[0]).toBe(0.5);
    expect(down?.line?.color).not.toBe(tracesOf(figure, 'node')[0]?.line?.color);
    expect(labelsOf(figure)).toContain('crashes');
  });

  test("no message has the colour of a traitor's line", () => {
    const messages = Array.from({ length: 7 }, (_, i) => seriesStyle(i).colour);
    expect(messages).not.toContain(tracesOf(figure, 'node').at(-1)?.line?.color);
  });

  test('the caption explains every symbol in the figure', () => {
    const recovering = role<{ n: number }, { type: 'Call' }>({
      start: (self) => (self.id === 0 ? [{ n: 0 }, broadcast({ type: 'Call' })] : { n: 0 }),
      on: { Call: (me) => me },
      recover: (me) => me,
    });
    const back = system({
      nodes: 2,
      role: recovering,
      faults: { crash: [{ node: 1, at: 0.2, recoverAfter: 0.3 }] },
    });
    expect(spaceTime(run(back)).caption).toMatch(
      /An octagon marks a crash, an open octagon a recovery, and an open dot an event that changes nothing\./,
    );
  });

  test('a traitor has a label, its own marker, and a line with a different colour and dash', () => {
    expect(axisOf(figure, 'y').ticktext?.[2]).toMatch(/node 2 \(traitor\)/);
    const [honest, , traitor] = tracesOf(figure, 'node');
    expect(traitor?.line?.color).not.toBe(honest?.line?.color);
    expect(traitor?.line?.dash).not.toBe(honest?.line?.dash);
    expect(figure.alt).toMatch(/node 2 a traitor/);
    expect(tracesOf(figure, 'traitor')[0]).toMatchObject({
      x: [0],
      y: [2],
      marker: { symbol: 'triangle-down' },
    });
  });
});

test('a run with hundreds of events gets a wider figure, which still fits a notebook cell, and a legend', {
  tags: ['release'],
}, () => {
  const execution = run(paxosRound({ nodes: 51, loss: 0.05, delay: exponential(1) }), { seed: 7 });
  expect(execution.events.length).toBeGreaterThan(200);
  const figure = spaceTime(execution);
  expect(figure.layout.width).toBeGreaterThan(640);
  // A cell of JupyterLab in a window of 1280 px is 848 px wide.
  expect(figure.layout.width).toBeLessThanOrEqual(840);
  expect(figure.layout.showlegend).toBe(true);
});

test('draws a run with thousands of messages', () => {
  const execution = run(paxosRound({ nodes: 1000, loss: 0.05, delay: exponential(1) }), { seed: 1 });
  expect(execution.messages.length).toBeGreaterThan(3000);
  expect(tracesOf(spaceTime(execution), 'arrived')).toHaveLength(4);
});

test('draws a run with no messages', () => {
  const silent = system({
    nodes: 1,
    role: role<{ n: number }, { type: 'None' }>({ start: () => ({ n: 0 }) }),
  });
  expect(spaceTime(run(silent)).alt).toMatch(/No message is sent; no node decides/);
});

test('escapes HTML in names and messages', () => {
  const htmlSender = role<{ n: number }, { type: 'Say'; text: string }>({
    start: (self) => (self.id === 0 ? [{ n: 0 }, broadcast({ type: 'Say', text: '<b>x</b>' })] : { n: 0 }),
    on: { Say: (me) => me },
  });
  const figure = spaceTime(run(system({ nodes: 2, role: htmlSender })), { names: ['<i>', 'B'] });
  expect(labelsOf(figure)).toContain('Say &lt;b&gt;x&lt;/b&gt;');
  expect(JSON.stringify(figure.data) + JSON.stringify(figure.layout)).not.toMatch(/<(b|i)>/);
});

test('a label that cannot avoid all arrows is placed where it covers the fewest', () => {
  // Three horizontal arrows pass below the marker, and one above it.
  const along = (y: number) =>
    [
      { x: 0, y },
      { x: 400, y },
    ] as const;
  const scene = {
    left: 0,
    right: 400,
    top: 0,
    bottom: 200,
    size: 19,
    nodeLines: [],
    marks: [{ x: 200, y: 100 }],
  };
  const arrows = [70, 126, 130, 134].map(along);
  const marks = new LabelPlacer(scene).placeBesideMarks(
    [{ text: 'decides 2', at: { x: 200, y: 100 } }],
    arrows,
  );
  // A star reaches 14 px from its centre, and the text with its background as far.
  expect(marks[0]?.y).toBeLessThanOrEqual(100 - 28);
});

test('a message that reaches a crashed node ends in a cross on its line, and is described as lost', () => {
  const greeter = role<object, { type: 'Hello' }>({
    start: ({ id }) => (id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
    on: { Hello: (me) => me },
  });
  const oneDown = system({ nodes: 3, role: greeter, faults: { crash: [{ node: 2, at: 0.5 }] } });
  const figure = spaceTime(run(oneDown));
  expect(tracesOf(figure, 'arrived').flatMap(arrows)).toEqual([{ x: [0, 1], y: [0, 1] }]);
  expect(tracesOf(figure, 'lost').flatMap(arrows)).toEqual([{ x: [0, 1], y: [0, 2] }]);
  expect(figure.alt).toContain('1 of 2 messages is lost at a crashed node (Hello from node 0 to node 2)');
  expect(figure.caption).toContain(
    'A cross marks a message that is dropped because its receiver has crashed',
  );
  expect(spaceTime(run(oneDown, { lose: [1] })).alt).toContain('are lost, 1 of them at a crashed node');
});

test('a node that crashes before it starts is shown as not started', () => {
  const caller = role<{ n: number }, { type: 'Call' }>({
    start: () => [{ n: 0 }, broadcast({ type: 'Call' })],
  });
  const both = system({ nodes: 2, role: caller });
  const figure = spaceTime(
    replay(both, [
      { move: 'crash', node: 1 },
      { move: 'start', node: 0 },
    ]),
  );
  expect(tracesOf(figure, 'crash')[0]?.hovertext).toEqual(['step 1: crash<br>  not started']);
});

test('refuses an endless run, and suggests how to draw its beginning', () => {
  const echo = role<{ n: number }, { type: 'Ping' }>({
    start: () => [{ n: 0 }, broadcast({ type: 'Ping' })],
    on: { Ping: (me, ping) => [me, broadcast(ping)] },
  });
  const endless = system({ nodes: 2, role: echo });
  expect(() => spaceTime(run(endless, { limits: { events: 12_000 } }))).toThrow(
    /12000 events.*cut off.*limits: \{ events: 100/,
  );
  expect(spaceTime(run(endless, { limits: { events: 100 } })).data.length).toBeGreaterThan(0);
});

test.each([
  ['an unknown option', () => spaceTime(lastMessageLost, { size: 3 } as never), /no option 'size'/],
  ['too few names', () => spaceTime(lastMessageLost, { names: ['A'] }), /array of 2 strings/],
])('spaceTime() throws an ArgumentError when given %s', (_, draw, message) => {
  expect(draw).toThrow(ArgumentError);
  expect(draw).toThrow(message);
});

test('a run without its final states can have highlighted messages', () => {
  const { end: _, ...partial } = run(twoGenerals({ messages: 2 }), { lose: [] });
  expect(spaceTime(partial as never, { highlight: [1] }).caption).toContain('yellow band');
});
