/** The counterexample to a liveness property is a run that terminates or cycles forever. */
// @module-tag long

import { expect, test } from 'vitest';
import { buildEnd } from '../../../src/engines/properties/end-state.js';
import { resolveFaults } from '../../../src/engines/state-space/fault-rules.js';
import { Behaviour } from '../../../src/engines/state-space/local-transitions.js';
import { buildMove, decodeStep } from '../../../src/engines/state-space/moves.js';
import { type GlobalState, StateSpace } from '../../../src/engines/state-space/successors.js';
import {
  cancelTimer,
  decide,
  eventually,
  explore,
  type Property,
  paxosRound,
  replay,
  role,
  type System,
  send,
  setTimer,
  system,
  termination,
  toss,
  twoGenerals,
} from '../../../src/index.js';
import { stronglyConnectedComponents } from '../../../src/util/algorithms/strongly-connected-components.js';
import { chooseByTier } from '../../support/release-tier.js';
import { exploreAsWritten } from './explore-as-written.js';
import { randomCase } from './random-protocols.js';

const only = <T>(items: readonly T[]): T => items[0] as T;

test('a round of Paxos with three nodes always decides with at most one loss, but not with two', () => {
  const decided = eventually('the leader decides', ({ nodes: [leader] }) => leader?.decided !== undefined);
  const round = paxosRound({ nodes: 3, loss: 0 });
  const verdict = (lose: number) =>
    only(explore(round, { properties: [decided], faults: { lose } }).properties);
  expect(verdict(0)).toMatchObject({ verdict: 'holds', run: null });
  // The leader needs only one of the two replies.
  expect(verdict(1).verdict).toBe('holds');
  expect(verdict(2)).toMatchObject({ verdict: 'violated', cycle: 0 });
  expect(verdict(2).run?.end.nodes[0]?.decided).toBe(undefined);
  expect(verdict(2).run?.messages.filter(({ lost }) => lost)).toHaveLength(2);
});

test('with message loss, a run of two generals can end without both attacking', () => {
  const { properties } = explore(twoGenerals({ messages: 3, loss: 0 }), {
    faults: { lose: 'any' },
    properties: [
      termination,
      eventually('both attack', ({ nodes }) => nodes.every(({ decided }) => decided === 'attack')),
    ],
  });
  expect(properties.at(-1)).toMatchObject({ verdict: 'violated', cycle: 0 });
});

test('reports a termination violation if only a Byzantine node can still act, because that node may stay silent', () => {
  const listener = system({
    nodes: 2,
    role: role<object, { type: 'Go' }>({ start: () => ({}), on: { Go: (me) => me } }),
  });
  const faults = { byzantine: { 0: [{ type: 'Go' }] } };
  const { properties } = explore(listener, { faults, properties: [termination] });
  expect(properties).toMatchObject([{ verdict: 'violated', steps: 0, cycle: 0 }]);
});

test('finds a run that ends without a decision even if the state space is infinite', () => {
  const counter = system({
    nodes: 1,
    role: role<{ n: number }, never>({
      start: () => [{ n: 0 }, toss('coin', 2)],
      toss: { coin: (me, face) => (face === 0 ? me : [me, setTimer('again', 1)]) },
      timer: { again: ({ n }) => [{ n: n + 1 }, setTimer('again', 1)] },
    }),
  });
  const { properties, stopped } = explore(counter, { limits: { states: 100 }, properties: [termination] });
  expect(stopped).toBe('states');
  expect(properties).toMatchObject([{ verdict: 'violated', steps: 1, cycle: 0 }]);
});

/** Node 0 resets a timer forever. Node 1 may send it `Stop`, which it may obey. */
const restless = (sends: boolean, obeys: boolean) =>
  system({
    nodes: 2,
    role: role<{ on: boolean }, { type: 'Stop' }>({
      start: ({ id }) =>
        id === 0
          ? [{ on: true }, setTimer('tick', 1)]
          : sends
            ? [{ on: false }, send(0, { type: 'Stop' })]
            : { on: false },
      on: { Stop: (me) => (obeys ? [{ on: false }, cancelTimer('tick'), decide('stopped')] : me) },
      timer: { tick: (me) => [me, setTimer('tick', 1)] },
    }),
  });
const stops = eventually('it stops', ({ nodes: [first] }) => first?.decided === 'stopped');

test('fairness guarantees that a message is delivered even while a timer fires forever', () => {
  expect(only(explore(restless(true, true), { properties: [stops] }).properties).verdict).toBe('holds');
});

test('reports a fair cycle as a counterexample, with the path that leads to it', () => {
  for (const system of [restless(false, true), restless(true, false)]) {
    const verdict = only(explore(system, { properties: [stops] }).properties);
    expect(verdict).toMatchObject({ verdict: 'violated', cycle: 1 });
    expect(verdict.moves?.at(-1)).toMatchObject({ move: 'timer', name: 'tick' });
  }
  // No message can be lost, so fairness forces the delivery before the cycle begins.
  const moves = only(explore(restless(true, false), { properties: [stops] }).properties).moves ?? [];
  expect(moves.map(({ move }) => move).slice(0, -1)).toContain('deliver');
});

test('the verdict is inconclusive (`open`) if the state limit is reached first', () => {
  const { properties } = explore(paxosRound({ nodes: 5, loss: 0 }), {
    properties: [eventually('never', () => false)],
    limits: { states: 50 },
  });
  expect(only(properties)).toMatchObject({ verdict: 'open', run: null, cycle: null });
});

test('finds strongly connected components in order, also in a cycle of 100,000 nodes', () => {
  // Two cycles joined by one edge, and an isolated node.
  expect(stronglyConnectedComponents([[1], [2], [0, 3], [4], [3], []])).toEqual([[0, 1, 2], [3, 4], [5]]);
  const long = Array.from({ length: 100_000 }, (_, i) => [(i + 1) % 100_000]);
  expect(stronglyConnectedComponents(long)).toHaveLength(1);
});

/** Builds the graph of all states and transitions, indexed by state key. */
function buildGraph(system: System, faults: object, cutsBroadcasts = false) {
  const rules = resolveFaults(faults, system);
  const behaviour = new Behaviour(system);
  const space = new StateSpace(behaviour, rules);
  const first = space.initial();
  const states = new Map<string, GlobalState>([[space.key(first), first]]);
  const edges = new Map<
    string,
    { code: number; choice: number; due: number | null; to: GlobalState; key: string }[]
  >();
  for (const [key, state] of states) {
    const all = [...space.moves(state)].map((move) => {
      const to = space.apply(state, move);
      return { ...move, due: space.fairnessKey(move), to, key: space.key(to) };
    });
    for (const to of cutsBroadcasts ? dropUnsent(behaviour, state) : [])
      all.push({ code: -1, choice: 0, due: null, to, key: space.key(to) });
    edges.set(key, all);
    for (const edge of all) if (!states.has(edge.key)) states.set(edge.key, edge.to);
  }
  return { behaviour, first: space.key(first), states, edges };
}
type Graph = ReturnType<typeof buildGraph>;

/** Lists the states that lack one message of a node that is down. Channels must not be FIFO. */
function dropUnsent(behaviour: Behaviour, state: GlobalState): GlobalState[] {
  const locals = behaviour.localStates(state.locals);
  return state.pending.flatMap(({ event, copies }, at) => {
    const pending = behaviour.pendingEvents[event]?.event;
    if (pending?.event !== 'message' || locals[pending.from]?.up) return [];
    const rest = copies > 1 ? [{ event, copies: copies - 1 }] : [];
    return { ...state, pending: state.pending.toSpliced(at, 1, ...rest) };
  });
}

const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 20, release: 40 }));
const SMALL = 150;
/** Few small protocols have a fair cycle. These do. */
const CYCLIC_SEEDS = [42, 94, 105, 166, 193];
const SEEDS = new Set([...Array.from({ length: CASES }, (_, i) => i + 1), ...CYCLIC_SEEDS]);

test('liveness verdicts match a brute-force check, and counterexamples are fair lassos, on random protocols', () => {
  let holds = 0;
  let ends = 0;
  let cycles = 0;
  for (const seed of SEEDS) {
    const { system, faults } = randomCase(seed);
    const { states, transitions } = explore(system, { faults, limits: { states: SMALL } });
    if (states > SMALL) continue;
    const graph = buildGraph(system, faults);
    expect([graph.states.size, [...graph.edges.values()].flat().length]).toEqual([states, transitions]);
    for (let value = 0; value < 2; value++) {
      const property = eventually(`someone decides ${value}`, ({ nodes }) =>
        nodes.some(({ decided }) => decided === value),
      );
      const verdict = only(exploreAsWritten(system, { faults, properties: [property] }).properties);
      const { moves, cycle } = verdict;
      // Compute the verdict independently.
      expect([seed, verdict.verdict]).toEqual([
        seed,
        canAvoid(graph, property, system) ? 'violated' : 'holds',
      ]);
      if (moves === null || cycle === null) {
        holds += 1;
        continue;
      }
      if (cycle === 0) ends += 1;
      else cycles += 1;
      expect(replay(system, moves)).toEqual(verdict.run);
      checkLasso(graph, property, system, moves, cycle);
    }
  }
  expect(Math.min(holds, ends)).toBeGreaterThan(CASES / 20);
  expect(cycles).toBeGreaterThanOrEqual(CYCLIC_SEEDS.length);
});

test('with crashes, verdicts match a brute-force check in which dropping a message of a crashed node is a move', () => {
  let changed = 0;
  for (let seed = 1; seed <= 3 * CASES; seed++) {
    const { system } = randomCase(seed);
    const faults = { crash: 1, recover: seed % 2 };
    if (system.network.fifo || explore(system, { faults, limits: { states: SMALL } }).states > SMALL)
      continue;
    const graph = buildGraph(system, faults, true);
    for (const [node, local] of graph.behaviour.locals.entries()) {
      // A crash before the sender's start would avoid most goals, so this one excuses it.
      const goal = JSON.stringify(local.at(-1)?.state);
      const property = eventually('progress', ({ nodes }) =>
        nodes.some(({ crashed, state }, id) =>
          id === node ? crashed || JSON.stringify(state) === goal : crashed && state === null,
        ),
      );
      const judge = (crashBetweenSteps: boolean) =>
        only(
          explore(system, { faults: { ...faults, crashBetweenSteps }, properties: [property] }).properties,
        );
      const { verdict } = judge(false);
      expect([seed, verdict === 'violated']).toEqual([seed, canAvoid(graph, property, system)]);
      changed += Number(verdict !== judge(true).verdict);
    }
  }
  expect(changed).toBeGreaterThan(0);
});

const holdsAt = ({ behaviour, states }: Graph, key: string, property: Property, system: System): boolean =>
  property.holds(buildEnd(system, behaviour.localStates((states.get(key) as GlobalState).locals)), system);
const dueAt = ({ edges }: Graph, key: string): Set<number> =>
  new Set((edges.get(key) ?? []).flatMap(({ due }) => due ?? []));

/** Whether some fair run avoids the property forever, computed from the transitive closure. */
function canAvoid(graph: Graph, property: Property, system: System): boolean {
  const before = [...graph.states.keys()].filter((key) => !holdsAt(graph, key, property, system));
  const place = new Map(before.map((key, i) => [key, i]));
  const n = before.length;
  const steps = before.map((key) => (graph.edges.get(key) ?? []).filter((edge) => place.has(edge.key)));
  const reach = before.map((_, i) => {
    const row = new Uint8Array(n);
    for (const { key } of steps[i] ?? []) row[place.get(key) as number] = 1;
    return row;
  });
  for (let k = 0; k < n; k++)
    for (const row of reach) if (row[k]) for (let j = 0; j < n; j++) if (reach[k]?.[j]) row[j] = 1;
  const start = place.get(graph.first);
  if (start === undefined) return false;
  return before.some((key, i) => {
    if (i !== start && !reach[start]?.[i]) return false;
    if (dueAt(graph, key).size === 0) return true;
    if (!reach[i]?.[i]) return false;
    // The strongly connected component of this state.
    const round = before.flatMap((_, j) => (reach[i]?.[j] && reach[j]?.[i] ? j : []));
    return [...dueAt(graph, key)].every((due) =>
      round.some(
        (j) =>
          !dueAt(graph, before[j] as string).has(due) ||
          steps[j]?.some((edge) => edge.due === due && round.includes(place.get(edge.key) as number)),
      ),
    );
  });
}

/** Checks that the property never holds along the lasso, and that its cycle is closed and fair. */
function checkLasso(
  graph: Graph,
  property: Property,
  system: System,
  moves: readonly object[],
  cycle: number,
): void {
  let key = graph.first;
  const keys = [key];
  const taken: (number | null)[] = [];
  for (const move of moves) {
    const edge = (graph.edges.get(key) ?? []).find((one) => {
      const step = decodeStep(graph.behaviour, one.code);
      const local = step && (graph.states.get(key) as GlobalState).locals[step.node];
      const change = step && graph.behaviour.changes(step.node, local as number, step.event)?.[one.choice];
      return (
        JSON.stringify(buildMove(graph.behaviour, one.code, change ?? undefined, one.choice)) ===
        JSON.stringify(move)
      );
    });
    expect(edge).toBeDefined();
    key = edge?.key as string;
    keys.push(key);
    taken.push(edge?.due ?? null);
  }
  for (const each of keys) expect(holdsAt(graph, each, property, system)).toBe(false);
  if (cycle === 0) {
    expect(dueAt(graph, key).size).toBe(0);
    return;
  }
  const round = keys.slice(-cycle);
  expect(keys.at(-1 - cycle)).toBe(key);
  const always = [...dueAt(graph, key)].filter((due) => round.every((each) => dueAt(graph, each).has(due)));
  for (const due of always) expect(taken.slice(-cycle)).toContain(due);
}
