// @module-tag long
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import type { Move } from '../../../src/engines/state-space/moves.js';
import { possibleMoves } from '../../../src/engines/state-space/possible-moves.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { paxos } from '../../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import {
  distanceToSegment,
  listSegments,
  measurePath,
  measureSegment,
  type Point,
  walkPath,
} from '../../../src/figures/core/geometry.js';
import { spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { constant, uniform } from '../../../src/model/network.js';
import { axisOf, pathsOf, the, tracesOf } from '../inspect-figure.js';

/** Set GEOMETRY_SEEDS for a larger sample. */
const seeds = Array.from({ length: Number(process.env.GEOMETRY_SEEDS ?? 8) }, (_, seed) => seed);

/** 14 to 50 random moves of Paxos, with losses, duplicates and a restart. */
function walk(seed: number): Run {
  const random = seedrandom.alea(String(seed));
  const system = referencePaxos({ leaders: 3, acceptors: 3 });
  const faults = { lose: 2, duplicate: 2, crash: { nodes: [3, 4, 5], atMost: 1 }, recover: 1 };
  const moves: Move[] = [];
  for (let left = 14 + Math.floor(37 * random()); left > 0; left--) {
    const next = possibleMoves(system, moves, { faults });
    if (next.length > 0) moves.push(the(next[Math.floor(random() * next.length)]));
  }
  return replay(system, moves);
}

/** Constant delays make arrows coincide; random ones make them pass near events. */
const simulate = (seed: number): Run =>
  run(
    paxos({
      nodes: 3 + (seed % 3),
      rounds: 2,
      loss: 0.25,
      delay: seed % 2 ? constant(1) : uniform(0.5, 1.5),
    }),
    { seed },
  );

/** Reads the arrows, crosses and events of a figure, in pixels. */
function readPicture(figure: Figure) {
  const { width, height, margin } = figure.layout as {
    width: number;
    height: number;
    margin: Record<'l' | 'r' | 't' | 'b', number>;
  };
  const scale = (axis: 'x' | 'y', pixels: number) => {
    const [low = 0, high = 0] = axisOf(figure, axis).range;
    return pixels / Math.abs(high - low);
  };
  const across = scale('x', width - margin.l - margin.r);
  const down = scale('y', height - margin.t - margin.b);
  const read = (...kinds: string[]) =>
    kinds
      .flatMap((kind) => tracesOf(figure, kind))
      .flatMap(pathsOf)
      .map((path) => path.map(({ x, y }) => ({ x: x * across, y: y * down })));
  return {
    arrows: read('arrived', 'lost', 'under way', 'cut'),
    lost: read('lost'),
    events: read('dot', 'still', 'timer', 'crash', 'recover', 'decision').flat(),
  };
}

const measureDistance = (point: Point, path: readonly Point[]): number =>
  Math.min(...listSegments(path).map((segment) => distanceToSegment(point, segment)));

describe.each([
  ['a counterexample', walk],
  ['a simulated run', simulate],
])('in the diagram of %s,', (_, create) => {
  const pictures = seeds.map((seed) => ({ seed, ...readPicture(spaceTime(create(seed))) }));

  test('no arrow touches an event of a node that it passes', () => {
    // A dot has a radius of 4.5 px, and a line half a width of 1.5 px.
    const touching = pictures.filter(({ arrows, events }) =>
      arrows.some((path) => {
        const ends = [the(path[0]), the(path.at(-1))];
        return events.some(
          (event) => ends.every(({ y }) => Math.abs(y - event.y) > 1) && measureDistance(event, path) < 6,
        );
      }),
    );
    expect(touching.map(({ seed }) => seed)).toEqual([]);
  });

  test("no cross that marks a lost message lies on another message's arrow", () => {
    expect(pictures.flatMap(({ lost }) => lost)).not.toEqual([]);
    const covering = pictures.filter(({ arrows, lost }) =>
      lost.some((own) => arrows.filter((path) => measureDistance(the(own.at(-1)), path) < 6).length > 1),
    );
    expect(covering.map(({ seed }) => seed)).toEqual([]);
  });

  test('no arrow overlaps another arrow for more than half of its length', () => {
    const merging = pictures.filter(({ arrows }) =>
      arrows.some((path) => {
        const length = measurePath(path);
        const samples = Array.from({ length: 20 }, (_, i) => walkPath(path, ((i + 0.5) * length) / 20));
        const liesOn = (other: Point[]) =>
          samples.filter((point) => measureDistance(point, other) < 3).length > 10;
        return length > 40 && arrows.some((other) => other !== path && liesOn(other));
      }),
    );
    expect(merging.map(({ seed }) => seed)).toEqual([]);
  });

  test('no arrow runs backwards in time, although some are bent', () => {
    const segments = pictures
      .flatMap(({ arrows }) => arrows.filter(({ length }) => length > 2))
      .flatMap(listSegments);
    expect(segments.filter((segment) => measureSegment(segment) > 0).length).toBeGreaterThan(0);
    expect(segments.filter(([from, to]) => to.x < from.x - 0.02)).toEqual([]);
  });
});

test('each arrow of a simulated run begins at the send time and ends at the arrival time', () => {
  for (const seed of seeds.slice(0, 4)) {
    const one = simulate(seed);
    const drawn = tracesOf(spaceTime(one), 'arrived')
      .flatMap(pathsOf)
      .map((path) => JSON.stringify([path[0], path.at(-1)]));
    const delivered = one.messages.filter(({ arrived }) => arrived !== null);
    const expected = delivered.map(({ sent, from, arrived, to }) =>
      JSON.stringify([
        { x: sent, y: from },
        { x: arrived, y: to },
      ]),
    );
    expect(drawn.sort()).toEqual(expected.sort());
  }
});

test('the diagram of a long counterexample wraps onto further rows, with every step in order', () => {
  let long = walk(0);
  for (let seed = 1; the(long.events.at(-1)).time <= 35; seed++) long = walk(seed);
  const figure = spaceTime(long);
  expect(axisOf(figure, 'y').tickvals?.length).toBeGreaterThan(long.nodes);
  const [slider] = the(figure.live).sliders as { steps: { args: Record<string, number>[] }[] }[];
  const places = the(slider)
    .steps.slice(0, -1)
    .map(({ args: [step = {}] }) => {
      const read = (ending: string) => the(Object.entries(step).find(([key]) => key.endsWith(ending)))[1];
      const row = Object.entries(step).filter(([key, value]) => key.endsWith('.visible') && !value).length;
      return 1000 * row + read('.x');
    });
  expect(places).toEqual(places.toSorted((a, b) => a - b));
  expect(new Set(places).size).toBe(the(long.events.at(-1)).time + 1);
});
