// @module-tag long
import { afterEach, describe, expect, test, vi } from 'vitest';
import { type Figure, machine, run, spaceTime, system, twoGenerals } from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { axisOf, labelsOf, pathsOf, the, tracesOf } from '../inspect-figure.js';

afterEach(() => vi.restoreAllMocks());

const readText = (figure: Figure) => labelsOf(figure).join(' ').replaceAll('<br>', ' ');

/** The distance between two nodes' lines, in pixels. */
function measureSpacing(figure: Figure) {
  const { height, margin } = figure.layout as { height: number; margin: { t: number; b: number } };
  const [bottom = 0, top = 0] = axisOf(figure, 'y').range;
  return (height - margin.t - margin.b) / (bottom - top);
}

/** A token makes one hop in each ms. */
function runRing(hops: number, nodes = 4) {
  const role = machine<{ seen: number }, { type: 'Token'; hop: number }>({
    state: () => ({ seen: 0 }),
    start(_, node) {
      if (node.id === 0) node.send(1, { type: 'Token', hop: 1 });
    },
    on: {
      Token(me, { hop }, _, node) {
        me.seen = hop;
        if (hop < hops) node.send((node.id + 1) % nodes, { type: 'Token', hop: hop + 1 });
        else node.decide(node.id);
      },
    },
  });
  return run(system({ nodes, role }));
}

describe('bars', () => {
  test.each([
    [2, 2],
    [3, 4],
    [6, 30],
  ])(
    '%i that hold at once on each of %i nodes have their own colours, and cover no other',
    (count, nodes) => {
      const bars = Object.fromEntries(Array.from({ length: count }, (_, i) => [`bar ${i}`, () => true]));
      const figure = spaceTime(runRing(3, nodes), { bars });
      const stripes = tracesOf(figure, 'bar')
        .map(({ y, line }) => ({
          ...(line as { color: string; width: number }),
          y: Number(y[0]) * measureSpacing(figure),
        }))
        .sort((a, b) => a.y - b.y);
      expect(stripes).toHaveLength(count * nodes);
      expect(new Set(stripes.map(({ color }) => color)).size).toBe(count);
      for (const [i, { y, width }] of stripes.slice(1).entries())
        expect(y - the(stripes[i]).y).toBeGreaterThan(width - 0.01);
    },
  );

  test("that follow each other stay on their node's line", () => {
    const bars = {
      waits: (me: { seen: number }) => me.seen === 0,
      done: (me: { seen: number }) => me.seen > 0,
    };
    expect(
      tracesOf(spaceTime(runRing(2, 2), { bars }), 'bar')
        .map(({ y }) => y[0])
        .sort(),
    ).toEqual([0, 0, 1, 1]);
  });
});

describe.each(['marks', 'notes'])("a user's own %s", (option) => {
  const sentence =
    'here general A commits to the attack although he cannot know whether his own message will ever arrive';
  const draw = (text: string, more = {}) =>
    spaceTime(run(twoGenerals({ messages: 3, loss: 0 }), { lose: [3] }), {
      names: ['A', 'B'],
      [option]: ({ time }: { time: number }) => time === 2 && text,
      ...more,
    });

  test('may have more than three lines', () => {
    expect(labelsOf(draw(sentence)).map((text) => text.replaceAll('<br>', ' '))).toContain(sentence);
    expect(readText(draw(sentence, { width: 300 }))).toContain(sentence);
  });

  test('stand below the diagram, as text, if they are too long for it', () => {
    const essay = `${sentence} `.repeat(6);
    expect(readText(draw(`${essay}<b>`))).toContain(`Notes on A: “${essay}&lt;b&gt;” at 2 ms.`);
  });

  test('get line breaks but no spaces inside a long word', () => {
    const log = JSON.stringify(Array.from({ length: 90 }, (_, i) => 1_000 + i));
    const lines = labelsOf(draw(log)).flatMap((text) => text.split('<br>'));
    expect(lines.join('')).toContain(log);
    expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  });

  test.each([150, ...addForRelease(500)])('are all printed among %i messages', (hops) => {
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    const figure = spaceTime(runRing(hops), {
      [option]: ({ time }: { time: number }) => time > 0 && `hop${time}`,
    });
    expect(new Set(readText(figure).match(/hop\d+/g)).size).toBe(hops);
    expect(figure.caption).not.toContain('omitted');
  });

  test('get their places before the states', () => {
    const own = { [option]: ({ time }: { time: number }) => time === 61 && 'the turning point' };
    expect(labelsOf(spaceTime(runRing(120), { state: ['seen'], ...own }))).toContain('the turning point');
  });
});

test('a mark gets its place before routine notes', () => {
  const figure = spaceTime(runRing(100), {
    notes: ({ time }) => `clock ${time}`,
    marks: ({ time }) => time === 50 && 'the point',
  });
  expect(labelsOf(figure)).toContain('the point');
});

test('simultaneous messages to oneself share a label, which a line joins to the tip of their loop', () => {
  const role = machine<object, { type: 'Job'; attempt: number }>({
    state: () => ({}),
    start(_, node) {
      if (node.id === 0) node.send(1, { type: 'Job', attempt: 0 });
    },
    on: {
      Job(_me, { attempt }, _from, node) {
        if (attempt < 3) node.send(1, { type: 'Job', attempt: attempt + 1 });
      },
    },
  });
  const figure = spaceTime(run(system({ nodes: 2, role })), { selfMessages: true });
  expect(readText(figure)).toContain('to itself: Job 1; Job 2; Job 3');
  const [loops = [], stems = []] = ['loop', 'stem'].map((kind) => tracesOf(figure, kind).flatMap(pathsOf));
  expect([loops.length, stems.length]).toEqual([1, 1]);
  const tip = the(loops[0]).reduce((a, b) => (Math.abs(a.y - 1) > Math.abs(b.y - 1) ? a : b));
  expect(stems[0]?.[0]).toEqual({ x: expect.closeTo(1), y: expect.closeTo(tip.y) });
});

test('a decided id is named by `values`, and not by `names`', () => {
  const names = ['P1', 'P2', 'P3', 'P4'];
  expect(labelsOf(spaceTime(runRing(3), { names }))).toContain('decides 3');
  const named = spaceTime(runRing(3), { names, values: { 3: 'P4' } });
  for (const text of [readText(named), named.caption, named.alt]) expect(text).toContain('decides P4');
});

describe('a diagram of 2,000 messages', () => {
  const ring = runRing(2_000);

  test('leaves out the state, says so, and keeps the marks and the decision', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    const figure = spaceTime(ring, { state: ['seen'], marks: ({ time }) => time === 1_001 && 'halfway' });
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/2,000 messages.*`from` and `to`/)]]);
    expect(labelsOf(figure)).toEqual(expect.arrayContaining(['halfway', 'decides 0']));
    expect(readText(figure)).not.toContain('seen =');
    expect(readText(figure)).toContain('too crowded for states');
  });

  test('has the state in a short part, without a warning', () => {
    const warn = vi.spyOn(console, 'warn');
    expect(labelsOf(spaceTime(ring, { state: ['seen'], from: 100, to: 108 }))).toContain('seen = 104');
    expect(warn).not.toHaveBeenCalled();
  });
});
