import { describe, expect, test } from 'vitest';
import { defeat } from '../../src/adversaries/defeat.js';
import { run } from '../../src/engines/simulate/run.js';
import { paxos, paxosRound } from '../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../src/experiments/two-generals.js';
import { broadcast, decide, send, setTimer, toss } from '../../src/model/actions.js';
import { exponential, uniform } from '../../src/model/network.js';
import { role } from '../../src/model/role.js';
import { type System, system } from '../../src/model/system.js';

/** Enumerates every loss pattern by branching on each message, and records whether the outcome holds. */
function listLossPatterns(
  one: System,
  holds: string,
  decided: readonly boolean[] = [],
): { lost: number[]; holds: boolean }[] {
  const lost = decided.flatMap((gone, i) => (gone ? [i + 1] : []));
  const { messages, outcomes } = run(one, { lose: lost });
  if (messages.length === decided.length) return [{ lost, holds: outcomes[holds] as boolean }];
  return [true, false].flatMap((gone) => listLossPatterns(one, holds, [...decided, gone]));
}

const countFewestLosses = (one: System, holds: string): number =>
  Math.min(
    ...listLossPatterns(one, holds)
      .filter((each) => each.holds)
      .map(({ lost }) => lost.length),
  );

describe('defeat()', () => {
  test.each([1, 2, 3, 4, 5, 8, 13])(
    'breaks a two-generals protocol of %i messages by dropping only the last message',
    (messages) => {
      const found = defeat(twoGenerals({ messages }), 'alone');
      expect(found.lost).toEqual([messages]);
      expect(found.run?.outcomes.alone).toBe(true);
      expect(found.run?.messages.filter(({ lost }) => lost).map(({ number }) => number)).toEqual([messages]);
      // It tries the lossless run, and then the loss of each message in turn.
      expect(found.tried).toBe(1 + messages);
    },
  );

  test.each([1, 2, 3, 4])(
    'must drop one message per attempt to break a two-generals protocol that makes up to %i attempts',
    (tries) => {
      const resend = twoGeneralsResend({ tries });
      const found = defeat(resend, 'alone');
      expect(found.lost).toHaveLength(tries);
      expect(countFewestLosses(resend, 'alone')).toBe(tries);
      expect(found.run?.outcomes.alone).toBe(true);
      expect(run(resend, { lose: found.lost }).outcomes.alone).toBe(true);
    },
  );

  // The leader needs ⌊n/2⌋ of the n − 1 other nodes, so n − 1 − ⌊n/2⌋ + 1 replies must be lost.
  test.each([2, 3, 4, 5, 6, 7])(
    'must drop ⌈n/2⌉ messages to make a Paxos round with n = %i nodes fail',
    (nodes) => {
      const found = defeat(paxosRound({ nodes }), ({ outcomes }) => !outcomes.success);
      expect(found.lost).toHaveLength(nodes - 1 - Math.floor(nodes / 2) + 1);
      expect(found.run?.outcomes.success).toBe(false);
      expect(found.complete).toBe(true);
    },
  );

  test('must drop four messages to make three-node Paxos fail if the leader tries two rounds', () => {
    expect(defeat(paxos({ nodes: 3, rounds: 2 }), ({ outcomes }) => !outcomes.success).lost).toHaveLength(4);
  });
});

test('defeat() returns the lexicographically first of the smallest sets of lost messages that reach the goal', () => {
  const resend = twoGeneralsResend({ tries: 3 });
  const smallest = listLossPatterns(resend, 'alone')
    .filter(({ lost, holds }) => holds && lost.length === 3)
    .map(({ lost }) => lost)
    .sort((a, b) => a.map((number, i) => number - (b[i] as number)).find((gap) => gap !== 0) ?? 0);
  expect(defeat(resend, 'alone').lost).toEqual(smallest[0]);
});

test("defeat() chooses the lost messages itself, ignoring the system's loss rate", () => {
  expect(defeat(twoGenerals({ messages: 4, loss: 1 }), 'alone').lost).toEqual([4]);
});

describe('when no pattern of message losses produces the target outcome, defeat()', () => {
  const never = () => false;

  test('tries every loss pattern exactly once', () => {
    const resend = twoGeneralsResend({ tries: 2 });
    const found = defeat(resend, never);
    expect(found).toEqual({
      run: null,
      lost: [],
      tried: listLossPatterns(resend, 'both').length,
      complete: true,
    });
  });

  test('proves that fewer losses than attempts cannot break a protocol that retransmits', () => {
    const found = defeat(
      twoGeneralsResend({ tries: 3 }),
      (one) => one.outcomes.alone && one.messages.filter(({ lost }) => lost).length < 3,
    );
    expect(found.run).toBeNull();
    expect(found.complete).toBe(true);
  });

  test('reports an incomplete search if it reaches the run limit', () => {
    const found = defeat(paxosRound({ nodes: 7 }), never, { limits: { runs: 50 } });
    expect(found).toEqual({ run: null, lost: [], tried: 50, complete: false });
  });

  test('reports a complete search if the run limit is exactly sufficient', () => {
    const { tried } = defeat(twoGenerals({ messages: 3 }), never);
    expect(defeat(twoGenerals({ messages: 3 }), never, { limits: { runs: tried } }).complete).toBe(true);
    expect(defeat(twoGenerals({ messages: 3 }), never, { limits: { runs: tried - 1 } }).complete).toBe(false);
  });

  test('reports an incomplete search if a run reaches the event limit', () => {
    const ticking = system({
      nodes: 1,
      role: role<object, never>({
        start: () => [{}, setTimer('tick', 1)],
        timer: { tick: () => [{}, setTimer('tick', 1)] },
      }),
    });
    const found = defeat(ticking, never, { limits: { events: 20 } });
    expect(found).toEqual({ run: null, lost: [], tried: 1, complete: false });
  });
});

test('defeat() does not try dropping a message that a partition already drops', () => {
  const shout = role<object, { type: 'Hello' }>({
    start: (self) => (self.id === 0 ? [{}, broadcast({ type: 'Hello' })] : {}),
  });
  const partitioned = system({
    nodes: 3,
    role: shout,
    network: { partitions: [{ from: 0, until: 10, groups: [[0, 1], [2]] }] },
  });
  // No loss, or the loss of the one message that gets through.
  expect(defeat(partitioned, () => false).tried).toBe(2);
});

describe('defeat rejects', () => {
  const ping = role<object, { type: 'Ping' }>({
    start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Ping' })] : {}),
    on: { Ping: () => [{}, decide('got')] },
  });
  const over = (network: object) => system({ nodes: 2, role: ping, network, outcomes: { got: () => true } });

  test.each([
    ['a uniform delay', { delay: uniform(1, 2) }],
    ['an exponential delay', { delay: exponential(1) }],
    ['message duplication', { duplication: 0.1 }],
  ])('a network with %s', (_, network) => {
    expect(() => defeat(over(network), 'got')).toThrow(/constant delay, and set its `duplication` to 0/);
  });

  test('a random crash, but accepts a crash with probability 0 or 1', () => {
    const crashing = (chance: number) =>
      system({
        nodes: 2,
        role: ping,
        faults: { crash: [{ node: 1, at: 3, chance }] },
        outcomes: { got: ({ nodes }) => nodes[1]?.decided === 'got' },
      });
    expect(() => defeat(crashing(0.5), 'got')).toThrow(/a crash is random. Remove its `chance`/);
    expect(defeat(crashing(1), 'got').lost).toEqual([]);
    expect(defeat(crashing(0), 'got').lost).toEqual([]);
  });

  test('a protocol that tosses coins', () => {
    const coinTosser = role<object, never>({
      start: () => [{}, toss('coin', 2)],
      toss: { coin: () => ({}) },
    });
    expect(() => defeat(system({ nodes: 1, role: coinTosser }), () => false)).toThrow(
      /the protocol tosses a coin/,
    );
  });

  test('an unknown outcome, and lists the valid ones', () => {
    expect(() => defeat(twoGenerals(), 'success' as never)).toThrow(
      /is 'success'. The outcomes of two-generals are: both, alone, neither/,
    );
    expect(() => defeat(twoGenerals(), 'toString' as never)).toThrow(/both, alone, neither/);
    expect(() => defeat(twoGenerals(), undefined as never)).toThrow(
      /the name of an outcome or a function of a run/,
    );
  });

  test('a goal function that does not return a boolean', () => {
    expect(() => defeat(twoGenerals(), (() => undefined) as never)).toThrow(
      /must return true or false, but returned undefined/,
    );
  });

  test('an experiment function passed instead of the system that it returns', () => {
    expect(() => defeat(twoGenerals as never, 'alone')).toThrow(/call it/);
  });

  test('an unknown option or an invalid option value', () => {
    expect(() => defeat(twoGenerals(), 'alone', { runs: 3 } as never)).toThrow(
      /no option 'runs': it takes limits/,
    );
    expect(() => defeat(twoGenerals(), 'alone', { limits: { runs: 0 } })).toThrow(
      /limits\.runs.* must be a whole number of at least 1, but is 0/,
    );
  });

  test('limits.depth, but accepts limits.runs', () => {
    const search = (options: object) => defeat(twoGenerals({ messages: 3 }), () => false, options);
    expect(search({ limits: { runs: 2 } })).toMatchObject({ tried: 2, complete: false });
    expect(() => search({ limits: { depth: 1 } })).toThrow(/no option 'depth'/);
  });
});
