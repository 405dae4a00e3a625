/** The state graph contains exactly the states and transitions that the search counted. */
import { expect, test } from 'vitest';
import { type Exploration, explore } from '../../../src/engines/explore/explore.js';
import { buildStateGraph, getSearchSetup } from '../../../src/engines/explore/state-graph.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import { send } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { the } from '../../figures/inspect-figure.js';
import { requireCases } from '../../support/require-cases.js';
import { randomCase } from './random-protocols.js';

const graph = (exploration: Exploration) => buildStateGraph(the(getSearchSetup(exploration)), exploration);

/** Counts the states, transitions and depth of the graph. */
const countGraph = (exploration: Exploration) => {
  const { states, edges } = graph(exploration);
  const depths = states.map(({ depth }) => depth);
  return {
    states: states.length,
    transitions: edges.reduce((sum, { moves }) => sum + moves.length, 0),
    depth: Math.max(...depths),
  };
};

const countsOf = ({ states, transitions, depth }: Exploration) => ({ states, transitions, depth });

test('the graph of Paxos with one leader and three acceptors has 210 states, or 1,117 with message loss', () => {
  const paxos = referencePaxos({ leaders: 1, acceptors: 3 });
  expect(graph(explore(paxos)).states).toHaveLength(210);
  expect(countGraph(explore(paxos, { faults: { lose: 'any' } }))).toMatchObject({
    states: 1117,
    transitions: 4243,
  });
});

test('the graph of Paxos with one leader and one acceptor is a chain of a start and four deliveries', () => {
  const { states, edges } = graph(explore(referencePaxos({ leaders: 1, acceptors: 1 })));
  expect(states.map(({ depth }) => depth)).toEqual([0, 1, 2, 3, 4, 5]);
  expect(edges.map(({ from, to }) => [from, to])).toEqual([
    [0, 1],
    [1, 2],
    [2, 3],
    [3, 4],
    [4, 5],
  ]);
  expect(edges.map(({ moves }) => moves.map(({ move }) => move))).toEqual([
    ['start'],
    ...Array.from({ length: 4 }, () => ['deliver']),
  ]);
  expect(states.map(({ underWay }) => underWay.length)).toEqual([0, 1, 1, 1, 1, 0]);
  expect(states.map(({ decided }) => decided)).toEqual([[], [], [], [], [], [1]]);
});

test('the graph has as many states and transitions as the search counted, on random protocols', () => {
  const meet = requireCases('over 100 states');
  for (let seed = 1; seed <= 15; seed++) {
    const { system: random, faults } = randomCase(seed);
    const exploration = explore(random, { faults });
    if (exploration.states > 2000) continue;
    meet('over 100 states', exploration.states > 100);
    expect({ seed, ...countGraph(exploration) }).toEqual({ seed, ...countsOf(exploration) });
  }
});

test('the graph omits the states that a reduction removed', () => {
  const paxos = referencePaxos({ leaders: 1, acceptors: 3 });
  const fewer = explore(paxos, { faults: { lose: 'any' }, reduce: { dropDead: true } });
  // There are 210 states without losses, and fewer without dead events.
  expect(countGraph(fewer)).toEqual(countsOf(fewer));
  expect(fewer.states).toBeLessThan(210);
});

test('the graph of a depth-limited search marks its frontier states as unexpanded', () => {
  const paxos = referencePaxos({ leaders: 2, acceptors: 3 });
  for (const limit of [0, 1, 3, 5]) {
    const part = explore(paxos, { limits: { depth: limit } });
    expect(countGraph(part)).toEqual(countsOf(part));
    const { states } = graph(part);
    expect(states.filter(({ expanded }) => !expanded)).toHaveLength(part.waiting);
    expect(states.every(({ depth, expanded }) => expanded === depth < limit)).toBe(true);
  }
});

test('replaying a path through the graph reaches the last state of that path', () => {
  const resend = twoGeneralsResend({ tries: 2, loss: 0 });
  const faults = { lose: 1, crash: 1 };
  const { states, edges } = graph(explore(resend, { faults }));
  const paths = new Map([[0, [] as (typeof edges)[number]['moves'][number][]]]);
  for (const { from, to, moves } of edges) {
    if (!paths.has(to)) paths.set(to, [...the(paths.get(from)), the(moves[0])]);
  }
  for (const [place, { locals, depth }] of states.entries()) {
    const path = the(paths.get(place));
    expect(path).toHaveLength(depth);
    const { end } = replay(resend, path);
    expect(end.nodes.map(({ state, decisions }) => ({ state, decisions }))).toEqual(
      locals.map(({ state, decisions }) => ({ state, decisions })),
    );
  }
});

test('lists the messages of a FIFO channel in send order', () => {
  const letters = ['a', 'b', 'c'];
  const writer = system({
    nodes: 2,
    network: { fifo: true },
    role: role<object, { type: 'Letter'; letter: string }>({
      start: ({ id }) =>
        id === 0 ? [{}, ...letters.map((letter) => send(1, { type: 'Letter' as const, letter }))] : {},
    }),
  });
  const { states } = graph(explore(writer));
  const waiting = states.map(({ underWay }) =>
    underWay.map(({ event }) =>
      event.event === 'message' ? (event.message as { letter: string }).letter : '',
    ),
  );
  expect(waiting).toEqual([[], letters, ['b', 'c'], ['c'], []]);
});

test('a copied exploration result has no search setup to build a graph from', () => {
  expect(getSearchSetup({ ...explore(twoGenerals({ messages: 1 })) })).toBeUndefined();
});
