// @module-tag long
import { describe, expect, test } from 'vitest';
import { sample } from '../../../src/engines/simulate/sample.js';
import { messagesSent } from '../../../src/engines/solve/event-counts.js';
import { type Solved, solve } from '../../../src/engines/solve/solve.js';
import { broadcast, decide, flip, send, setTimer, toss } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type System, system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { requireCases } from '../../support/require-cases.js';
import { election, ticking, untilAcknowledged, untilHeads } from './cyclic-protocols.js';
import { randomEndless } from './random-cyclic-systems.js';
import { withoutSymmetry } from './solve-without-symmetry.js';

const tosses = { tosses: ({ event }: { event: { event: string } }) => (event.event === 'toss' ? 1 : 0) };

describe('a protocol that resends a message until it is acknowledged', () => {
  test('succeeds with probability 1 and sends (2 − p) / (1 − p)² messages on average', () => {
    const { outcomes, expected, method, complete, states } = solve(untilAcknowledged(), {
      counts: { messages: messagesSent },
    });
    expect([method, complete]).toEqual(['rational function', true]);
    expect(outcomes.done.coefficients).toEqual(['1']);
    // An attempt succeeds with probability q², so 1/q² are expected. Each gets a reply with probability q: 1/q² +
    // 1/q.
    expect(expected.messages.numerator.coefficients).toEqual(['2', '-1']);
    expect(expected.messages.denominator.coefficients).toEqual(['1', '-2', '1']);
    expect(expected.messages.at(0.5)).toEqual({ numerator: 6n, denominator: 1n, value: 6 });
    expect(expected.messages.toLatex('q')).toBe('\\frac{1 + q}{q^{2}}');
    expect(states).toBeLessThan(10);
  });

  test('has an undefined solution at loss rate 1, where it never terminates', () => {
    const { outcomes, expected } = solve(untilAcknowledged(), { counts: { messages: messagesSent } });
    for (const curve of [outcomes.done, expected.messages]) {
      expect(() => curve.at(1)).toThrow(
        new ArgumentError(
          'The curve is undefined at this point, because runs may never terminate. Evaluate it at another point.',
        ),
      );
    }
    expect(outcomes.done.at(0).value).toBe(1);
  });

  test('matches the closed form in two unknowns, loss and duplication', () => {
    const { expected } = solve(untilAcknowledged(), {
      unknowns: ['loss', 'duplication'],
      counts: { messages: messagesSent },
    });
    for (const [p, d] of [
      [0, 0],
      [0.25, 0.5],
      [0.5, 1],
      [0.875, 0.125],
    ] as const) {
      const q = 1 - p;
      // A copy succeeds if it arrives and at least one copy of its reply does.
      const copy = q * ((1 - d) * q + d * (1 - p * p));
      const fails = (1 - d) * (1 - copy) + d * (1 - copy) ** 2;
      // Each attempt sends one message, and one reply for each of the (1 + d) q copies that arrive.
      expect(expected.messages.at({ loss: p, duplication: d }).value).toBeCloseTo(
        (1 + (1 + d) * q) / (1 - fails),
        10,
      );
    }
  });

  test('needs three extra attempts if a partition lasts until 7 ms', () => {
    const partitions = [{ from: 0, until: 7, groups: [[0]] }];
    const { expected, outcomes } = solve(untilAcknowledged({ partitions }), {
      counts: { messages: messagesSent },
    });
    expect(outcomes.done.coefficients).toEqual(['1']);
    // The messages sent at 0, 3 and 6 ms are lost: 3 + (2 − p) / (1 − p)².
    expect(expected.messages.numerator.coefficients).toEqual(['5', '-7', '3']);
    expect(expected.messages.denominator.coefficients).toEqual(['1', '-2', '1']);
  });
});

test('timers of 0.1 and 0.3 ms yield a finite Markov chain despite floating-point rounding', () => {
  const ticking = (every: number) =>
    role<object, never>({
      start: () => [{}, setTimer('tick', every)],
      timer: { tick: (me) => [me, toss('coin', 2)] },
      toss: { coin: (me, face) => (face === 1 ? me : [me, setTimer('tick', every)]) },
    });
  const one = system({
    nodes: 2,
    role: (id) => ticking(id === 0 ? 0.1 : 0.3),
    outcomes: { over: () => true },
  });
  const { outcomes, expected, states } = solve(one, { counts: tosses });
  expect(outcomes.over?.coefficients).toEqual(['1']);
  expect(expected.tosses.coefficients).toEqual(['4']);
  // The slow timer is in one of three phases or stopped, combined with the two timers and their tosses.
  expect(states).toBeLessThan(20);
});

test('tossing a coin until heads takes two tosses on average', () => {
  const { outcomes, expected } = solve(untilHeads, { counts: tosses });
  expect(outcomes.heads.coefficients).toEqual(['1']);
  expect(expected.tosses.coefficients).toEqual(['2']);
});

describe('Itai-Rodeh leader election', () => {
  // The expected number of rounds, as published with PRISM's case study.
  test.each([
    [3, 2, '4/3'],
    [4, 2, '2'],
    [5, 2, '16/5'],
  ])(
    'takes the published expected number of rounds for %i nodes choosing among %i numbers',
    (nodes, numbers, rounds) => {
      const { outcomes, expected, method } = solve(election(nodes, numbers), {
        counts: { rounds: ({ node, event }) => (node === 0 && event.event === 'toss' ? 1 : 0) },
      });
      expect(method).toBe('rational function');
      expect(outcomes.elected.coefficients).toEqual(['1']);
      expect(expected.rounds.coefficients).toEqual([rounds]);
    },
  );

  test('takes 9/8 rounds on average for 3 nodes choosing among 3 numbers', () => {
    // All different, or two the same and one apart: 1 − 3/27.
    const { expected } = solve(election(3, 3), {
      counts: { rounds: ({ node, event }) => (node === 0 && event.event === 'toss' ? 1 : 0) },
    });
    expect(expected.rounds.coefficients).toEqual(['9/8']);
  });
});

describe('a Markov chain with thousands of states', () => {
  const counts = {
    rounds: ({ node, event }: { node: number; event: { event: string } }) =>
      Number(node === 0 && event.event === 'toss'),
  };

  // A round fails if all four choose the same, or two pairs do: k + 3k(k − 1) of the k⁴ choices.
  test.each([
    [4, '32/27'],
    [5, '125/112'],
  ])(
    'is solved exactly for a leader election in which 4 nodes each choose among %i numbers',
    (numbers, rounds) => {
      const { expected, states } = solve(election(4, numbers), { unknowns: [], counts });
      expect(expected.rounds.coefficients).toEqual([rounds]);
      expect(states).toBeGreaterThan(2000);
    },
  );

  /** Jumps at random among 3,001 numbers, so the elimination fills the matrix. */
  const jumping = system({
    nodes: 1,
    role: role<number, never>({
      start: () => [1, toss('jump', 3)],
      toss: {
        jump: (at, face) => {
          const next = (7 * at * (face + 2) + face * face + 1) % 3001;
          return next === 0 ? next : [next, toss('jump', 3)];
        },
      },
    }),
    outcomes: { ends: () => true },
  });

  test('reports which limit prevented an exact solution', () => {
    const expensive = solve(jumping, { unknowns: [], limits: { work: 3e6, states: 4000 } });
    expect(expensive.stopped).toBe('work');
    expect(() => expensive.outcomes.ends.at({})).toThrow(/limits\.work is 3000000/);
    expect(solve(jumping, { unknowns: [], limits: { states: 2000 } }).stopped).toBe('states');
  });
});

describe('the gambler’s ruin', () => {
  /** Wins 1 with the given probability and otherwise loses 1, until the stake is 0 or `all`. */
  const gambler = (first: number, all: number, chance: number) =>
    system({
      nodes: 1,
      role: role<{ have: number }, never>({
        start: () => [{ have: first }, flip('game', chance)],
        toss: {
          game: ({ have }, won) => {
            const now = have + (won === 1 ? 1 : -1);
            return now === 0 || now === all ? { have: now } : [{ have: now }, flip('game', chance)];
          },
        },
      }),
      outcomes: { wins: ({ nodes }) => nodes[0]?.state.have === all },
    });

  test.each([
    [1, 3],
    [2, 5],
    [3, 10],
  ])('matches the closed forms for a stake of %i and a goal of %i', (first, all) => {
    const { outcomes, expected, unknowns } = solve(gambler(first, all, 0.5), {
      unknowns: ['toss game'],
      counts: tosses,
    });
    expect(unknowns).toEqual(['toss game']);
    for (const chance of [0.125, 0.25, 0.625, 0.9]) {
      // (1 − rᶠ) / (1 − rⁿ) with r = (1 − c) / c: W. Feller, "An introduction to probability theory", XIV.2.
      const r = (1 - chance) / chance;
      const wins = (1 - r ** first) / (1 - r ** all);
      expect(outcomes.wins.at(chance).value).toBeCloseTo(wins, 12);
      expect(expected.tosses.at(chance).value).toBeCloseTo((first - all * wins) / (1 - 2 * chance), 10);
    }
    expect(outcomes.wins.at(0.5)).toEqual(solve(gambler(first, all, 0.5)).outcomes.wins.at(0));
    expect(outcomes.wins.at(0.5).value).toBe(first / all);
    expect(expected.tosses.at(0.5).value).toBe(first * (all - first));
    expect(outcomes.wins.at(0).value).toBe(0);
    expect(outcomes.wins.at(1).value).toBe(1);
  });

  test('has the winning probability c² / (1 − c + c²), in lowest terms, for a stake of 1 and a goal of 3', () => {
    const { wins } = solve(gambler(1, 3, 0.5), { unknowns: ['toss game'] }).outcomes;
    expect(wins.numerator.coefficients).toEqual(['0', '0', '1']);
    expect(wins.denominator.coefficients).toEqual(['1', '-1', '1']);
  });
});

describe('runs that never end', () => {
  test('are rejected with an error that names the looping node and suggests limits', () => {
    expect(() => solve(ticking)).toThrow(
      /^solve evaluates outcomes at the end.*never ends: node 0 \(timer tick\)\. .*limits: \{ states: 10_000, draws: 100 \}\.$/,
    );
  });

  test('are rejected even if they are unlikely, but can be bounded with limits', () => {
    const one = untilAcknowledged();
    const crashing = system({
      nodes: 2,
      role: (id) => one.roles[id] as NonNullable<(typeof one.roles)[number]>,
      faults: { crash: [{ node: 1, at: 0, chance: 0.01 }] },
      outcomes: { done: ({ nodes }) => nodes[0]?.decided === 'done' },
    });
    expect(() => solve(crashing)).toThrow(/a loop that never ends: node 0 \(timer again\)\./);
    const { lower, upper } = solve(crashing, { unknowns: ['crash'], limits: { states: 1000, draws: 50 } })
      .outcomes.done;
    expect(lower.at(0.25).value).toBeCloseTo(0.75, 12);
    expect(upper.at(0.25).value).toBe(1);
  });
});

describe('for a protocol with infinitely many states, solve returns probability bounds', () => {
  /** Stores the number of attempts, so no state recurs. */
  const counting = system({
    nodes: 2,
    role: role<{ tries: number }, { type: 'Propose' }>({
      start: ({ id }) =>
        id === 0 ? [{ tries: 1 }, send(1, { type: 'Propose' }), setTimer('again', 3)] : { tries: 0 },
      on: { Propose: (me) => [me, decide('heard')] },
      timer: {
        again: ({ tries }) => [{ tries: tries + 1 }, send(1, { type: 'Propose' }), setTimer('again', 3)],
      },
    }),
    network: { loss: 0.5 },
    outcomes: { heard: ({ nodes }) => nodes[1]?.decided === 'heard' },
  });
  const until = system({
    nodes: 1,
    role: role<{ tosses: number }, never>({
      start: () => [{ tosses: 1 }, flip('coin', 0.25)],
      toss: {
        coin: ({ tosses: so }, face) =>
          face === 1 ? { tosses: so } : [{ tosses: so + 1 }, flip('coin', 0.25)],
      },
    }),
    outcomes: { odd: ({ nodes }) => (nodes[0]?.state.tosses ?? 0) % 2 === 1 },
  });

  test('when the state limit is reached', () => {
    const { method, stopped, outcomes } = solve(counting, { limits: { states: 500 } });
    expect([method, stopped]).toEqual(['bounds', 'states']);
    expect(outcomes.heard.lower.at(0.5).value).toBe(0);
    expect(outcomes.heard.upper.at(0.5).value).toBe(1);
  });

  test("that differ by less than limits.remainder at the system's own parameter values", () => {
    for (const remainder of [0.1, 1e-6, 1e-30]) {
      const { method, stopped, complete, outcomes, expected } = solve(until, {
        unknowns: ['toss coin'],
        limits: { remainder },
        counts: tosses,
      });
      expect([method, stopped, complete]).toEqual(['bounds', 'remainder', false]);
      const low = outcomes.odd.lower.at(0.25);
      const high = outcomes.odd.upper.at(0.25);
      // c (1 + (1 − c)² + …) = 1 / (2 − c)
      expect(low.value).toBeLessThanOrEqual(4 / 7);
      expect(high.value).toBeGreaterThanOrEqual(4 / 7);
      const apart =
        Number(
          ((high.numerator * low.denominator - low.numerator * high.denominator) * 10n ** 40n) /
            (high.denominator * low.denominator),
        ) / 1e40;
      expect(apart).toBeLessThan(remainder);
      expect(apart).toBeGreaterThan(remainder / 2);
      expect(expected.tosses.lower.at(0.25).value).toBeLessThanOrEqual(4);
      expect(() => expected.tosses.upper).toThrow(
        /^solve stopped once .*limits\.remainder.* this count has only a lower bound/,
      );
    }
  });
});

/** The loss rates at which two solutions are compared. */
const LOSSES = [0.01, 0.25, 0.5, 0.8];

test('solve returns bounds if the polynomial degree of the exact solution would be too high', () => {
  // Heads: flips until it shows 0. Tails: the same, but 11,000 times at most.
  const most = 11_000;
  const FOREVER = -1;
  const patient = role<number, never>({
    start: () => [FOREVER, flip('endless', 0.5)],
    toss: {
      endless: (_, face) => [face === 1 ? FOREVER : most - 1, flip('again', 0.5)],
      again: (left, face) => {
        if (face === 0) return [left, decide('stopped')];
        return left === 0 ? left : [left === FOREVER ? FOREVER : left - 1, flip('again', 0.5)];
      },
    },
  });
  const one = system({
    nodes: 1,
    role: patient,
    outcomes: { stopped: ({ nodes }) => nodes[0]?.decided === 'stopped' },
  });
  const { method, outcomes } = solve(one, { unknowns: ['toss again'] });
  expect(method).toBe('bounds');
  const { stopped } = outcomes;
  expect(() => stopped.at(0.5)).toThrow(/more than 10000 random choices that depend on an unknown/);
  for (const t of [0.5, 0.999, 0.99999]) {
    const truth = 1 - t ** most / 2;
    expect(stopped.lower.at(t).value).toBeLessThanOrEqual(truth + 1e-9);
    expect(stopped.upper.at(t).value).toBeGreaterThanOrEqual(truth - 1e-9);
  }
});

/** Seeds of random protocols with small, terminating chains. Only one in twenty qualifies, so searching is slow. */
const SMALL = [
  16, 48, 56, 61, 106, 116, 121, 125, 134, 142, 199, 206, 221, 239, 260, 265, 274, 286, 291, 339,
];

test('bounds from truncated runs enclose and approach the exact solution on random cyclic protocols', () => {
  const meet = requireCases('tight bounds');
  let found = 0;
  let involved = 0;
  // Other seeds may be rejected, but only because a run never ends.
  const others = Array.from({ length: 40 }, (_, seed) => seed).filter((seed) => !SMALL.includes(seed));
  for (const seed of [...SMALL, ...others]) {
    const one = randomEndless(seed);
    let exact: Solved;
    try {
      exact = solve(one, { limits: { states: 400 }, counts: { messages: messagesSent } });
    } catch (error) {
      if (error instanceof ArgumentError && /never ends/.test(error.message)) continue;
      throw error;
    }
    if (exact.method !== 'rational function') continue;
    found++;
    if (Object.values(exact.outcomes).some(({ degree }) => degree > 2)) involved++;
    expect(exact.outcomes.all?.coefficients, `seed ${seed}`).toEqual(['1']);
    const cut = solve(one, { limits: { draws: 40, states: 3000 }, counts: { messages: messagesSent } });
    for (const loss of LOSSES) {
      for (const [name, { lower, upper }] of Object.entries(cut.outcomes)) {
        const value = exact.outcomes[name]?.at(loss).value as number;
        expect(value, `seed ${seed}: ${name} at ${loss}`).toBeGreaterThanOrEqual(
          lower.at(loss).value - 1e-12,
        );
        expect(value, `seed ${seed}: ${name} at ${loss}`).toBeLessThanOrEqual(upper.at(loss).value + 1e-12);
      }
      const counted = cut.expected.messages?.lower.at(loss).value as number;
      const open = 1 - (cut.outcomes.all?.lower.at(loss).value as number);
      const messages = exact.expected.messages?.at(loss).value as number;
      expect(messages).toBeGreaterThanOrEqual(counted - 1e-9);
      meet('tight bounds', open < 1e-6);
      if (open < 1e-6) expect(messages).toBeCloseTo(counted, 3);
    }
    const plain = withoutSymmetry(one, { counts: { messages: messagesSent } });
    expect(plain.expected.messages?.at(0.3)).toEqual(exact.expected.messages?.at(0.3));
  }
  expect(found).toBe(SMALL.length);
  // Guard against trivial cases.
  expect(involved).toBeGreaterThan(5);
});

test('samples agree with the exact solution on random cyclic protocols', () => {
  const trials = 4000;
  for (const seed of SMALL.slice(0, 12)) {
    const one = randomEndless(seed);
    const exact: Solved = solve(one, { limits: { states: 400 } });
    expect(exact.method).toBe('rational function');
    const found = sample(one as System<'zeroRests' | 'alike' | 'nobody'>, {
      trials,
      seed,
      confidence: 0.99999,
    });
    expect(found.unfinished).toBe(0);
    for (const name of ['zeroRests', 'alike', 'nobody'] as const) {
      const value = exact.outcomes[name]?.at(0.25).value as number;
      const { low, high } = found[name];
      expect(value, `seed ${seed}: ${name}`).toBeGreaterThanOrEqual(low);
      expect(value, `seed ${seed}: ${name}`).toBeLessThanOrEqual(high);
    }
  }
});

test('symmetry reduction shrinks the Markov chain of a hub that retries until two of three nodes reply', () => {
  type Ask = { type: 'Ask' } | { type: 'Yes' };
  const hub = role<{ yes: number }, Ask>({
    start: () => [{ yes: 0 }, broadcast({ type: 'Ask' }), setTimer('again', 3)],
    on: { Yes: ({ yes }) => ({ yes: Math.min(yes + 1, 2) }) },
    timer: {
      again: ({ yes }) =>
        yes === 2
          ? [{ yes }, decide('enough')]
          : [{ yes: 0 }, broadcast({ type: 'Ask' }), setTimer('again', 3)],
    },
  });
  const voter = role<object, Ask>({
    start: () => ({}),
    on: { Ask: (me, _, from) => [me, send(from, { type: 'Yes' })] },
  });
  const one = system({
    nodes: 4,
    role: (id) => (id === 0 ? hub : voter),
    outcomes: { enough: ({ nodes }) => nodes[0]?.decided === 'enough' },
  });
  const counts = { messages: messagesSent };
  const fast = solve(one, { counts });
  const plain = withoutSymmetry(one, { counts });
  expect(fast.symmetry).toEqual([[1, 2, 3]]);
  expect(fast.states).toBeLessThan(plain.states);
  for (const p of [0, 0.25, 0.5]) {
    const q = 1 - p;
    // A round has 3 + 3q messages and succeeds where two of three answer, with a = q² each: 3a²(1 − a) + a³.
    const a = q * q;
    expect(fast.expected.messages.at(p).value).toBeCloseTo((3 + 3 * q) / (3 * a * a * (1 - a) + a ** 3), 12);
  }
  expect(fast.expected.messages.numerator.coefficients).toEqual(
    plain.expected.messages?.numerator.coefficients,
  );
});

test('rolling a die until it shows a six takes six rolls on average', () => {
  const coin = system({
    nodes: 1,
    role: role<object, never>({
      start: () => [{}, toss('die', 6)],
      toss: { die: (me, face) => (face === 5 ? me : [me, toss('die', 6)]) },
    }),
    outcomes: { over: () => true },
  });
  expect(solve(coin, { counts: tosses }).expected.tosses.coefficients).toEqual(['6']);
});
