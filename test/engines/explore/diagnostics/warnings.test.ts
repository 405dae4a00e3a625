// @module-tag long
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { experiments } from '../../../../dist/experiments/registry.js';
import {
  type AnyRole,
  always,
  broadcast,
  consistency,
  decide,
  type End,
  eventually,
  explore,
  observed,
  perhaps,
  role,
  send,
  setTimer,
  sometimes,
  stopping,
  system,
  termination,
  together,
} from '../../../../dist/index.js';

const properties = [consistency];
const proposer = (type: string): AnyRole => ({
  start: () => [{ term: 0 }, broadcast({ type })],
  on: { Propose: (me: object) => [me, decide('yes')] },
});
const idle: AnyRole = { start: () => ({}) };
const sender = (to: number): AnyRole => ({ start: () => [{}, send(to, { type: 'Go' })] });
const announcer: AnyRole = { start: () => [{}, broadcast({ type: 'Go' })] };
const listener: AnyRole = { start: () => ({}), on: { Go: (me: object) => [me, decide('go')] } };
const build = (...roles: AnyRole[]) => system({ nodes: roles.length, role: (id) => roles[id] as AnyRole });
const pair = (one: AnyRole) => build(one, one);
const sound = pair(proposer('Propose'));
const ticking = build(
  role<{ term: number }, never>({
    start: () => [{ term: 0 }, setTimer('tick', 1)],
    timer: { tick: ({ term }) => [{ term: term + 1 }, setTimer('tick', 1)] },
  }),
);
const term = ({ nodes }: End<{ term: number }>): number => nodes[0]?.state?.term ?? 0;
const within = (at: End<{ term: number }>): boolean => term(at) < 4;

describe('explore warns of a vacuous search', () => {
  test('if the `within` constraint or the protocol allows no progress from the initial states', () => {
    expect(
      explore(sound, { properties, within: ({ nodes }) => nodes.every(({ state }) => state?.term <= 3) })
        .warning,
    ).toMatch(/^The initial state is outside/);
    expect(explore(sound, { within: ({ nodes }) => nodes.every(({ state }) => !state) }).warning).toMatch(
      /before any message/,
    );
    expect(explore(pair(listener), { properties }).warning).toMatch(/^Nothing can happen/);
  });

  test.each<[string, (inner: AnyRole) => AnyRole]>([
    ['plain', (inner) => inner],
    ['together', (inner) => together({ inner, idle })],
    ['stopping', (inner) => stopping(inner, { within: 2 })],
    ['perhaps', (inner) => perhaps(0.5, idle, inner)],
  ])('if a message type is misspelt (role wrapper: %s)', (_, wrap) => {
    for (const [fifo, reduce] of [
      [true, {}],
      [false, {}],
      [false, { dropDead: true, partialOrder: true, symmetry: true }],
    ] as const) {
      const search = (type: string) =>
        explore(system({ nodes: 2, role: wrap(proposer(type)), network: { fifo }, symmetry: [[0, 1]] }), {
          properties,
          reduce,
        });
      expect(search('Propse').warning).toMatch(/^No role handles .*'Propse'.*'on Propose' never ran/);
      expect(search('Propose')).not.toHaveProperty('warning');
    }
  });

  test('if an unhandled message is self-addressed, sent to the wrong node, or sent by a Byzantine node', () => {
    expect(explore(build(sender(0))).warning).toMatch(/No role handles .*'Go'/);
    expect(explore(build(sender(1), idle, listener)).warning).toMatch(
      /'Go' are only sent to nodes that do not/,
    );
    expect(explore(sound, { faults: { byzantine: { 0: [{ type: 'Lie' }] } } }).warning).toMatch(
      /No role handles .*'Lie'/,
    );
  });

  test("if the receiver's handler is misspelt, even though the sender handles the type", () => {
    const peer = { ...sender(1), on: { Go: (me: object) => me } };
    const misspelt: AnyRole = { ...idle, on: { Goo: (me: object) => [me, decide('go')] } };
    expect(explore(build(peer, misspelt), { properties }).warning).toMatch(/'Go' are only sent .*'on Goo'/);
    expect(explore(build(peer, listener), { properties })).not.toHaveProperty('warning');
    expect(explore(build(peer, idle))).not.toHaveProperty('warning');
  });

  test('if a configured fault can never occur', () => {
    expect(explore(sound, { faults: { recover: 1 } }).warning).toMatch(/`faults.recover` has no effect/);
    expect(explore(sound, { faults: { crash: { nodes: [], atMost: 1 } } }).warning).toMatch(
      /`faults.crash` has no effect/,
    );
    expect(explore(pair(idle), { faults: { lose: 1, duplicate: 1 } }).warning).toMatch(
      /`faults.lose` has no .*`faults.duplicate` has no/,
    );
  });

  test('if a liveness property is never true, or is true in the initial state', () => {
    expect(explore(ticking, { within, properties: [eventually('no', () => false)] }).warning).toMatch(
      /'no' was not true/,
    );
    expect(explore(ticking, { within, properties: [eventually('low', within)] }).warning).toMatch(
      /before any node has started/,
    );
  });

  test('if the handler that calls decide() never runs', () => {
    const stuck = { ...listener, start: () => [{}, setTimer('wait', 1)], timer: { wait: () => ({}) } };
    expect(explore(pair(stuck), { properties }).warning).toMatch(/^No node decides/);
  });

  test('if no node can ever collect the quorum that it needs to decide', () => {
    const voter = role<{ votes: number }, { type: 'Vote' }>({
      start: () => [{ votes: 0 }, broadcast({ type: 'Vote' })],
      on: { Vote: ({ votes }, _, from) => (votes === 2 ? [{ votes }, decide(from)] : { votes: votes + 1 }) },
    });
    expect(explore(system({ nodes: 3, role: voter }), { properties }).warning).toMatch(/^No node decides/);
  });

  test('if the nodes only store their decisions, but only for a property about decisions', () => {
    const voter = role<{ decided: number | null }, { type: 'Vote' }>({
      start: () => [{ decided: null }, broadcast({ type: 'Vote' })],
      on: { Vote: (_me, _vote, from) => ({ decided: from }) },
    });
    const voters = system({ nodes: 2, role: voter });
    expect(explore(voters, { properties }).warning).toMatch(/^No node decides.*'consistency'.*decide\(\)/);
    expect(explore(voters, { properties: [always('true', () => true)] }).warning).toBeUndefined();
  });

  test('by printing the warning once in a notebook, and not at all elsewhere', () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    onTestFinished(() => {
      vi.unstubAllGlobals();
      warn.mockRestore();
    });
    const search = () => explore(sound, { faults: { recover: 1 } });
    vi.stubGlobal(Symbol.for('quorumlab.kernel'), undefined);
    const { warning } = search();
    expect(warn).not.toHaveBeenCalled();
    vi.stubGlobal(Symbol.for('quorumlab.kernel'), {});
    search();
    search();
    expect(warn.mock.calls).toEqual([[`Warning: ${warning}`]]);
  });
});

describe('explore gives no warning', () => {
  test.each(experiments.map((one) => [one.experiment, one] as const))(
    'for the built-in experiment %s',
    (name, experiment) => {
      // With its 50 nodes, a single step of gossip has too many outcomes.
      const model = experiment(name === 'gossip' ? { nodes: 4 } : {});
      // A failure detector makes no decisions.
      const checked = name === 'failure-detector' ? [] : properties;
      expect(explore(model, { properties: checked, limits: { states: 300 } }).warning).toBeUndefined();
    },
  );

  test('for a correct model with faults, constraints, or messages that only some roles handle', () => {
    const crashed = { faults: { crash: 1, recover: 1 }, from: [{ move: 'crash', node: 0 }] } as const;
    const object = { name: 'zero', first: 0, apply: () => [0, 0] as const };
    const results = [
      explore(build(announcer, idle, listener), { properties }),
      explore(sound, {
        properties: [consistency, termination],
        faults: { lose: 1, duplicate: 1, crash: 1, recover: 1 },
      }),
      explore(sound, crashed),
      explore(ticking, {
        within,
        properties: [eventually('two', (at: End<{ term: number }>) => term(at) === 2)],
      }),
      explore(build(announcer, idle, listener), { faults: { byzantine: { 2: [] } } }),
      explore(
        system({ nodes: 2, role: (id) => (id ? listener : announcer), faults: { byzantine: { 1: idle } } }),
      ),
      explore(observed(build(announcer, listener, idle), { clients: [2], calls: () => [], object })),
    ];
    expect(results.flatMap(({ warning }) => warning ?? [])).toEqual([]);
  });
});

describe('a property predicate that keeps state between calls', () => {
  const race = build(announcer, listener, listener);
  const findDecider = ({ nodes }: End): number => nodes.findIndex(({ decided }) => decided !== undefined);
  const check = (holds: (at: End) => boolean) => explore(race, { properties: [always('order', holds)] });
  const latch = (answer: (first: number) => boolean) => {
    let first = -1;
    return (at: End): boolean => {
      if (first < 0) first = findDecider(at);
      return answer(first);
    };
  };

  test.each([1, 2])('is refused if its result depends on whether node %i decided first', (node) => {
    expect(() => check(latch((first) => first !== node))).toThrow(/'order' keeps state/);
    expect(() => explore(race, { within: latch((first) => first !== node) })).toThrow(/`within` keeps state/);
    for (const kind of [sometimes, eventually]) {
      expect(() =>
        explore(race, {
          properties: [
            kind(
              'order',
              latch((first) => first === node),
            ),
          ],
        }),
      ).toThrow(/keeps state/);
    }
  });

  test('is detected from its source code even if repeated calls return the same result', () => {
    const order: number[] = [];
    const seen = new Set<number>();
    const memory = { last: -1 };
    const { warning } = check((at) => {
      const decider = findDecider(at);
      order.push(decider);
      seen.add(decider);
      memory.last = Math.max(memory.last, decider);
      return order[0] !== 2 && !seen.has(0) && memory.last !== 0;
    });
    expect(warning).toMatch(/keeps state between calls, in 'order', 'seen' and 'memory.last'/);
  });

  test('is not reported if the state is only local variables, counters or a cache', () => {
    let calls = 0;
    let highest = -1;
    const cache = new Map<string, boolean>();
    const { warning } = check((at) => {
      calls++;
      const decider = findDecider(structuredClone(at));
      if (decider > highest) highest = decider;
      const key = JSON.stringify(at);
      if (!cache.has(key)) {
        const values = new Set();
        for (const { decided } of at.nodes) values.add(decided);
        cache.set(key, values.size <= 2);
      }
      return cache.get(key) as boolean;
    });
    expect([warning, highest, calls > 0]).toEqual([undefined, 2, true]);
  });
});

test('a copy of a built-in property keeps its `sees` hint only if the predicate is unchanged', () => {
  const holds = (at: End): boolean => term(at as End<{ term: number }>) < 2;
  expect(explore(ticking, { within, properties: [{ ...consistency, holds }] }).properties[0]?.verdict).toBe(
    'violated',
  );
  const count = (property: typeof consistency) =>
    explore(build(announcer, listener, listener), { properties: [property], reduce: { partialOrder: true } })
      .states;
  expect(consistency.sees).toBe('decisions');
  expect(count({ ...consistency, name: 'agreement' })).toBe(count(consistency));
  expect(count({ ...consistency, holds: () => true })).toBeGreaterThan(count(consistency));
});

test('a self-addressed message is handled atomically with the step that sends it, but a zero-delay timer is a separate step', () => {
  const empty = always<{ inside: boolean }>('empty', ({ nodes }) => !nodes[0]?.state?.inside);
  const leave = () => ({ inside: false });
  const verdicts = [send(0, { type: 'Leave' }), setTimer('leave', 0)].map((action) => {
    const visitor = { start: () => [{ inside: true }, action], on: { Leave: leave }, timer: { leave } };
    return explore(build(visitor), { properties: [empty] }).properties[0]?.verdict;
  });
  expect(verdicts).toEqual(['holds', 'violated']);
});

describe('a message type that no role handles', () => {
  const verdictOf = (...roles: AnyRole[]) => explore(build(...roles), { properties }).properties[0]?.verdict;

  test('leaves a property open if a handler never ran', () => {
    expect(verdictOf(proposer('Propse'), proposer('Propse'))).toBe('open');
    expect(verdictOf(proposer('Propose'), proposer('Propose'))).toBe('holds');
  });

  test('leaves it open if only the case differs, although the handler ran', () => {
    expect(verdictOf(proposer('Propose'), proposer('propose'))).toBe('open');
  });

  test('does not hide a violation', () => {
    const { properties: verdicts } = explore(pair(proposer('Propse')), { properties: [termination] });
    expect(verdicts[0]?.verdict).toBe('violated');
  });

  test('only earns a warning if it may be ignored on purpose', () => {
    const thanking: AnyRole = {
      ...proposer('Propose'),
      on: { Propose: (me: object) => [me, decide('yes'), broadcast({ type: 'Thanks' })] },
    };
    const result = explore(pair(thanking), { properties });
    expect(result.properties[0]?.verdict).toBe('holds');
    expect(result.warning).toContain("No role handles messages of type 'Thanks'");
  });
});
