// @module-tag long
/** A function gets the grid's numbers unchanged, and handing one on to a built-in protocol does not change its meaning. */
import { beforeEach, describe, expect, test } from 'vitest';
import {
  benOr,
  compare,
  curve,
  floodSet,
  gossip,
  inRounds,
  lossCurve,
  oralMessages,
  paxosRound,
  type System,
  sweep,
  system,
} from '../../../src/index.js';
import { captureWarnings, expectRate } from './protocols.js';

type Point = Record<'nodes' | 'n' | 'traitors' | 'depth' | 'crashed' | 'down', number>;
type Case = [string, (point: Point) => System, Parameters<typeof sweep>[1], number[]];

const QUICK = { trials: 20, workers: 1 };

/** Each node repeats the least bit that it has heard. It needs one round more than there are crashes. */
const flood = (nodes: number, rounds: number) =>
  system({
    nodes,
    inputs: Array.from({ length: nodes }, (_, id) => Math.min(id, 1)),
    role: inRounds({
      rounds,
      values: [0, 1],
      state: ({ input }) => ({ least: input as number }),
      send: (me) => me.least,
      receive(me, heard, round, node) {
        if (heard.includes(0)) me.least = 0;
        if (round === rounds) node.decide(me.least);
      },
    }),
  });

beforeEach(() => void captureWarnings());

test.each<Case>([
  [
    'f + 1 rounds among f + 3 nodes',
    ({ traitors }) => flood(traitors + 3, traitors + 1),
    { crashed: [1, 2] },
    [1, 1],
  ],
  ['f rounds', ({ crashed }) => flood(4, crashed), { crashed: [1, 2] }, [0, 0]],
  [
    '3k + 1 generals',
    ({ traitors }) => oralMessages({ nodes: 3 * traitors + 1, traitors }),
    { traitors: [1, 2], strategy: 'silent' },
    [1, 1],
  ],
  [
    'Paxos with 2k + 1 nodes',
    ({ down }) => paxosRound({ nodes: 2 * down + 1 }),
    { down: [1, 2, 3] },
    [1, 1, 1],
  ],
  [
    '`crashed`, handed on',
    ({ crashed }) => floodSet({ nodes: 4, rounds: 2, crashed }),
    { crashed: [1, 2] },
    [1, 0],
  ],
  [
    '`traitors`, handed on as `crashed`',
    ({ traitors }) => floodSet({ nodes: 4, rounds: 2, crashed: traitors }),
    { traitors: [1, 2], strategy: 'crash' },
    [1, 0],
  ],
  [
    'a corner without a correct node',
    ({ n, crashed }) => floodSet({ nodes: n, crashed }),
    { n: [2, 4], crashed: [1, 3] },
    [1, 1, 1],
  ],
  ['all handed on, with `depth`', (point) => benOr({ ...point }), { down: 2, depth: [1, 2] }, [0, 1]],
  [
    'all handed on, with `crashed`',
    (point) => paxosRound({ ...point }),
    { nodes: 3, crashed: [0, 1] },
    [1, 0],
  ],
])('the textbook’s rates come out for %s', (_, build, grid, expected) => {
  expect(compare(build, grid, QUICK).map(({ success }) => success.rate)).toEqual(expected);
});

describe('`traitors` of a function', () => {
  test.each([
    [{ traitors: 0 }, 0],
    [{ down: 3 }, 3],
    [{ down: 1, crashed: 1 }, 2],
    [{ traitors: 1, strategy: 'silent', depth: 0 }, 0],
    [{ loss: 0 }, 1],
  ])('with %j is %i', (grid, traitors) => {
    const measures = (given: number) => ({ given: () => given });
    const build = ({ traitors }: Point) => system({ ...flood(4, 1), measures: measures(traitors) });
    expect(compare(build, grid, QUICK)[0]?.given).toMatchObject({ mean: traitors });
  });

  test('builds one round for no traitor, which needs three messages to arrive', () => {
    const build = ({ traitors }: Point) => flood(4, traitors + 1);
    expectRate(compare(build, { traitors: 0, loss: 0.3 }, { values: 'fixed' })[0]!.success, 0.7 ** 3);
  });

  test('is 1 in a sweep that names no faulty node too, unless that would script a traitor', () => {
    const sized = sweep(({ traitors }: Point) => flood(3 * traitors + 1, 1), { loss: 0 }, QUICK);
    expect(sized.systemAt?.({ loss: 0 }).nodes).toBe(4);
    for (const usual of [0, 2]) {
      const build = ({ traitors = usual }: Point) => oralMessages({ nodes: 7, traitors });
      expect(sweep(build, { loss: 0 }, QUICK).systemAt?.({ loss: 0 }).parameters.traitors).toBe(usual);
    }
  });

  test('follows `down` in sweep too, and then scripts no traitor', () => {
    const build = ({ traitors }: Point) => oralMessages({ nodes: 3 * traitors + 1, traitors });
    const swept = sweep(build, { down: [1, 2] }, QUICK);
    const systems = swept.points.map((_, i) => swept.systemAt?.({ down: i + 1 }));
    expect(systems.map((one) => [one?.nodes, one?.parameters.depth, one?.faults.byzantine])).toEqual([
      [4, 1, {}],
      [7, 2, {}],
    ]);
  });
});

test('a built-in protocol keeps its minimum size, and no caption says that this matches no faults', () => {
  for (const protocol of [oralMessages, (point: Point) => oralMessages({ ...point })]) {
    const rows = compare(protocol, { nodes: 7, traitors: [0, 2], strategy: 'silent' }, QUICK);
    // OM(1) sends (n − 1)² messages.
    expect(rows[0]?.messages.mean).toBe(36);
    const { caption } = curve(rows, { x: 'traitors', y: 'messages' });
    expect(caption).toContain('at least one');
    expect(caption).not.toContain('match');
  }
});

test('Ben-Or’s rounds double with each node that is down', () => {
  const build = ({ nodes }: Point) => benOr({ nodes, crashed: (nodes - 1) / 2 });
  for (const row of compare(build, { nodes: [3, 5, 7] }, { workers: 1 })) {
    const { mean } = row.rounds as { mean: number };
    expect(mean / 2 ** ((row.nodes - 1) / 2)).toBeCloseTo(1, 0.5);
  }
});

test.each<[string, System]>([
  ['gossip', gossip({ nodes: 5 })],
  ['oral messages', oralMessages({ nodes: 4 })],
])('a renamed copy of %s keeps its wording', (name, original) => {
  const readCaption = (protocol: System) =>
    lossCurve(compare(protocol, { loss: [0, 0.1] }, QUICK), { exact: false }).caption;
  expect(readCaption(system({ ...original, name: 'mine' }))).toBe(
    readCaption(original).replace(name, 'mine'),
  );
});
