import { expect, test } from 'vitest';
import {
  type Figure,
  inRounds,
  type Move,
  machine,
  play,
  possibleMoves,
  run,
  spaceTime,
  system,
} from '../../../src/index.js';

/** Two nodes greet each other in three rounds of 4 ms. They count from 7 in the given field. */
function createGreeter(field: string) {
  return machine<Record<string, number>, { type: 'Hello' }>({
    state: () => ({ [field]: 7 }),
    start(_, node) {
      node.broadcast({ type: 'Hello' });
      node.setTimer('tick', 4);
    },
    on: { Hello() {} },
    timer: {
      tick(me, node) {
        if (me[field] === 9) return node.decide('done');
        me[field] = me[field]! + 1;
        node.broadcast({ type: 'Hello' });
        node.setTimer('tick', 4);
      },
    },
  });
}

const greet = (field: string) => run(system({ nodes: 2, role: createGreeter(field) }));

function listBands({ layout }: Figure) {
  const bands = (layout.shapes as { name?: string; x0: number }[]).filter(({ name }) => name === 'round');
  const texts = (layout.annotations as { text: string }[]).map(({ text }) => text);
  const labels = texts.filter((text) => /^(round|view) \d+$/.test(text));
  return bands.map(({ x0 }, i) => `${labels[i]} from ${Math.round(x0 * 1000) / 1000 + 0}`);
}

test('a run has no bands unless they are asked for', () => {
  expect(listBands(spaceTime(greet('view')))).toEqual([]);
});

test("bands take their name and numbers from the nodes' state", () => {
  const figure = spaceTime(greet('view'), { rounds: true });
  expect(listBands(figure)).toEqual(['view 7 from 0', 'view 8 from 4', 'view 9 from 8']);
  expect(figure.alt).toContain('The bands are views 7 to 9.');
});

test('without such a field, each timeout begins a round, except one at which the nodes only decide', () => {
  expect(listBands(spaceTime(greet('count'), { rounds: true }))).toEqual([
    'round 1 from 0',
    'round 2 from 4',
    'round 3 from 8',
  ]);
});

test('a number gives the length of a round, and a window keeps the numbers', () => {
  expect(listBands(spaceTime(greet('view'), { rounds: 3, from: 4 }))).toEqual([
    'round 2 from 4',
    'round 3 from 6',
    'round 4 from 9',
  ]);
});

test.each([0, -1, 'view', Number.NaN, 1e-9])('rounds: %s is refused', (rounds) => {
  expect(() => spaceTime(greet('view'), { rounds: rounds as number })).toThrow(/rounds/);
});

test.each([
  ['inRounds', inRounds({ rounds: 2, values: [0], send: () => 0, receive() {} }), 2],
  ['a machine', createGreeter('count'), 3],
])(
  'the last timeouts of a game of %s begin no round, although they are separate moves',
  (_, role, rounds) => {
    const pair = system({ nodes: 2, role: role as never });
    const moves: Move[] = [];
    for (let next = possibleMoves(pair, moves); next.length > 0; next = possibleMoves(pair, moves)) {
      // The nodes take turns, and messages arrive before any timeout.
      const node = moves.filter(({ move }) => move === 'timer').length % 2;
      const isTimeout = (one: Move): boolean => one.move === 'timer' && one.node === node;
      moves.push((next.find(({ move }) => move !== 'timer') ?? next.find(isTimeout)) as Move);
    }
    expect(listBands(spaceTime(play(pair, { from: moves }).run, { rounds: true }))).toHaveLength(rounds);
  },
);
