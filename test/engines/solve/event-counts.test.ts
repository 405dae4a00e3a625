// @module-tag long
import { describe, expect, test } from 'vitest';
import { createRunner, type Run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { type Happening, messagesSent } from '../../../src/engines/solve/event-counts.js';
import { solve } from '../../../src/engines/solve/solve.js';
import { paxos, paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals, twoGeneralsResend } from '../../../src/experiments/two-generals.js';
import { broadcast, decide, send, setTimer, toEveryone } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { type System, system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { randomStar } from './random-star-systems.js';
import { randomSystem } from './random-systems.js';
import { withoutSymmetry } from './solve-without-symmetry.js';

const counts = { messages: messagesSent };

describe('the expected number of messages', () => {
  test.each([1, 2, 5])('is a geometric sum for two generals with %i messages', (messages) => {
    const { expected } = solve(twoGenerals({ messages }), { counts });
    for (const p of [0, 0.25, 0.5, 1]) {
      const sum = Array.from({ length: messages }, (_, i) => (1 - p) ** i).reduce((a, b) => a + b);
      expect(expected.messages.at(p).value).toBe(sum);
    }
  });

  test.each([3, 5, 8])('matches the closed form for a round of Paxos with %i nodes', (nodes) => {
    const { expected, symmetry } = solve(paxosRound({ nodes }), { counts });
    expect(symmetry).toHaveLength(1);
    const others = nodes - 1;
    const needed = Math.floor(nodes / 2);
    const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
    for (const p of [0, 0.125, 0.5, 0.75]) {
      const q = 1 - p;
      const enough = Array.from({ length: others + 1 }, (_, k) => k)
        .filter((k) => k >= needed)
        .reduce((sum, k) => sum + choose(others, k) * q ** (2 * k) * (1 - q * q) ** (others - k), 0);
      // Collect goes to all others, and each receiver replies. Begin does the same if enough replied.
      expect(expected.messages.at(p).value).toBeCloseTo((1 + enough) * others * (1 + q), 10);
    }
  });

  test.each([0, 0.2, 0.6])('agrees with the sampled mean at a loss rate of %f', (loss) => {
    const trials = 20_000;
    for (const one of [
      paxosRound({ nodes: 5, loss }),
      paxos({ nodes: 3, rounds: 2, loss }),
      twoGeneralsResend({ tries: 3, loss }),
    ] as System[]) {
      const { traffic } = sample(one, { trials });
      const exact = solve(one, { counts }).expected.messages.at(loss).value;
      // A run sends fewer than 40 messages, so the mean is off by 0.2 with a probability below 10⁻⁹.
      expect(Math.abs(traffic.sent / trials - exact)).toBeLessThan(0.2);
    }
  });
});

/** Counts for `solve`, which `countedIn` recomputes from a run. The states of a random system hold small integers. */
const COUNTS: { readonly [name: string]: (happening: Happening) => number } = {
  messages: messagesSent,
  decided: ({ decided }) => decided.length,
  ticksOfLast: ({ event, node }) => (event.event === 'timer' && node > 0 ? 1 : 0),
  falls: ({ before, after }) => scoreOf(after) - scoreOf(before),
  heard: ({ event }) => (event.event === 'message' && event.from === 0 ? 0.1 : 0),
};
const scoreOf = (state: unknown): number => (state as { s?: number } | null)?.s ?? 0;

/** Computes the same counts from the events of one run. */
function countedIn({ events, messages }: Run): { readonly [name: string]: number } {
  const sum = (of: (event: (typeof events)[number]) => number) =>
    events.reduce((all, event) => all + of(event), 0);
  return {
    messages: messages.length,
    decided: sum(({ decided }) => (decided === undefined ? 0 : 1)),
    ticksOfLast: sum(({ kind, node }) => (kind === 'timer' && node > 0 ? 1 : 0)),
    falls: sum(({ before, after }) => scoreOf(after) - scoreOf(before)),
    heard: sum(({ kind, from }) => (kind === 'message' && from === 0 ? 0.1 : 0)),
  };
}

test('expected counts match a brute-force sum over all runs, on random protocols without tosses or duplicates', () => {
  const seen = { systems: 0, runs: 0, crashes: 0 };
  for (let seed = 0; seen.systems < 30; seed++) {
    const one = randomSystem(`counted ${seed}`);
    if (typeof one.network.loss !== 'number' || one.network.duplication > 0) continue;
    const runs = enumerateRuns(one, 400);
    if (runs === null || runs.length < 4) continue;
    const { expected } = solve(one, { counts: COUNTS });
    for (const p of [0.2, 0.7]) {
      const averages: { [name: string]: number } = {};
      for (const { lost, kept, counted } of runs) {
        for (const [name, value] of Object.entries(counted)) {
          averages[name] = (averages[name] ?? 0) + value * p ** lost * (1 - p) ** kept;
        }
      }
      for (const [name, value] of Object.entries(averages)) {
        expect(expected[name]?.at(p).value, `seed ${seed}: ${name}`).toBeCloseTo(value, 10);
      }
    }
    seen.systems++;
    seen.runs += runs.length;
    seen.crashes += one.faults.crash.length > 0 ? 1 : 0;
  }
  expect(seen.runs).toBeGreaterThan(600);
  expect(seen.crashes).toBeGreaterThan(5);
});

/** Enumerates all loss patterns. Returns null if a run has a toss or there are too many runs. */
function enumerateRuns(one: System, most: number) {
  const once = createRunner(one, 200);
  const runs: { counted: ReturnType<typeof countedIn>; lost: number; kept: number }[] = [];
  const open: (readonly number[])[] = [[]];
  for (const lose of open) {
    const ran = once({ lose });
    const { messages, events, finished } = ran;
    if (!finished || events.some(({ kind }) => kind === 'toss')) return null;
    // A partition drops its messages in every pattern.
    const kept = messages.filter(({ lost }) => !lost);
    runs.push({ counted: countedIn(ran), lost: lose.length, kept: kept.length });
    for (const { number } of kept) if (number > (lose.at(-1) ?? 0)) open.push([...lose, number]);
    if (open.length > most) return null;
  }
  return runs;
}

describe('expected counts under symmetry reduction', () => {
  test('equal the unreduced counts on random star protocols', () => {
    let used = 0;
    for (let seed = 0; used < 40; seed++) {
      const star = randomStar(`counted ${seed}`);
      const fast = solve(star, { limits: { states: 3000 }, counts: COUNTS });
      const plain = withoutSymmetry(star, { states: 3000, counts: COUNTS });
      if (!plain.complete || !fast.complete) continue;
      for (const name of Object.keys(COUNTS)) {
        expect(fast.expected[name]?.coefficients, `seed ${seed}: ${name}`).toEqual(
          plain.expected[name]?.coefficients,
        );
      }
      if (fast.symmetry.length > 0) used++;
    }
  });

  const oneOf = (name: string, count: (happening: Happening) => number) => [name, count] as const;
  test.each([
    oneOf('the acting node', ({ node }) => (node === 2 ? 1 : 0)),
    oneOf('the sender', ({ event }) => (event.event === 'message' && event.from === 2 ? 1 : 0)),
    oneOf('the receiver', ({ sent }) => sent.filter(({ to }) => to === 2).length),
  ])('are computed without the reduction if a count depends on %s', (_, count) => {
    type Chat = { type: 'Hello' } | { type: 'Hi' };
    const talking = system({
      nodes: 4,
      role: role<{ heard: number }, Chat>({
        start: ({ id }) => [{ heard: 0 }, ...(id === 0 ? [broadcast<Chat>({ type: 'Hello' })] : [])],
        on: {
          Hello: (me, _, from) => [me, send(from, { type: 'Hi' }), broadcast({ type: 'Hi' })],
          Hi: ({ heard }) => ({ heard: heard + 1 }),
        },
      }),
      outcomes: { all: () => true },
    });
    expect(solve(talking, { counts: { messages: messagesSent } }).symmetry).toEqual([[1, 2, 3]]);
    const { expected, symmetry } = solve(talking, { counts: { count } });
    expect(symmetry).toEqual([]);
    expect(expected.count.coefficients).toEqual(
      withoutSymmetry(talking, { counts: { count } }).expected.count?.coefficients,
    );
  });

  test('are computed without the reduction if a count depends on the order of simultaneous events', () => {
    type Word = { type: 'Ask' } | { type: 'Yes' } | { type: 'No' };
    const hub = role<{ yes: number; no: number }, Word>({
      start: () => [{ yes: 0, no: 0 }, broadcast({ type: 'Ask' })],
      on: { Yes: (me) => ({ ...me, yes: 1 }), No: (me) => ({ ...me, no: 1 }) },
    });
    const voter = role<object, Word>({
      start: () => ({}),
      on: { Ask: (me, _, from) => [me, send(from, { type: 'No' }), send(from, { type: 'Yes' })] },
    });
    const one = system({
      nodes: 3,
      role: (id) => (id === 0 ? hub : voter),
      outcomes: { all: () => true },
    });
    // Counts a No that precedes every Yes. The final state is the same in either order.
    const first = ({ node, before, after }: Happening<{ yes: number; no: number } | null>) =>
      node === 0 && before?.yes === 0 && before.no === 0 && after?.no === 1 ? 1 : 0;
    expect(solve(one).symmetry).toEqual([[1, 2]]);
    const { expected, symmetry } = solve(one, { counts: { first } });
    expect(symmetry).toEqual([]);
    expect(expected.first.coefficients).toEqual(
      withoutSymmetry(one, { counts: { first: first as (happening: Happening) => number } }).expected.first
        ?.coefficients,
    );
  });
});

describe('a function in the `counts` option of solve', () => {
  type Note = { type: 'Note' };
  const talking = system({
    nodes: 2,
    role: role<{ heard: number }, Note>({
      start: (self) => [{ heard: 0 }, ...toEveryone<Note>(self, { type: 'Note' }), setTimer('late', 5)],
      on: { Note: ({ heard }) => [{ heard: heard + 1 }, decide(heard)] },
      timer: { late: (me) => [me, decide('late')] },
    }),
    outcomes: { all: () => true },
    faults: { crash: [{ node: 1, at: 0.5 }] },
  });

  test('is called for every event, including self-addressed messages, which do not count as sent', () => {
    const seen: string[] = [];
    const { expected } = solve(talking, {
      counts: {
        messages: messagesSent,
        told: ({ node, event, before, after, sent, decided }) => {
          seen.push(`${node} ${event.event} ${JSON.stringify([before, after, sent, decided])}`);
          return 1;
        },
      },
    });
    expect(seen.sort()).toEqual([
      `0 message ${JSON.stringify([{ heard: 0 }, { heard: 1 }, [], [0]])}`,
      `0 message ${JSON.stringify([{ heard: 1 }, { heard: 2 }, [], [1]])}`,
      `0 start ${JSON.stringify([null, { heard: 0 }, [{ to: 1, message: { type: 'Note' } }], []])}`,
      `0 timer ${JSON.stringify([{ heard: 1 }, { heard: 1 }, [], ['late']])}`,
      `0 timer ${JSON.stringify([{ heard: 2 }, { heard: 2 }, [], ['late']])}`,
      `1 crash ${JSON.stringify([{ heard: 1 }, { heard: 1 }, [], []])}`,
      `1 message ${JSON.stringify([{ heard: 0 }, { heard: 1 }, [], [0]])}`,
      `1 start ${JSON.stringify([null, { heard: 0 }, [{ to: 0, message: { type: 'Note' } }], []])}`,
    ]);
    expect(expected.messages.coefficients).toEqual(['2']);
    // Two starts, two messages to self, a crash and the timer. A message to the crashed node is not counted.
    expect(expected.told.coefficients).toEqual(['7', '-1']);
  });

  test('gets an expected value even in a system without outcomes', () => {
    const { outcomes, expected } = solve({ ...talking, outcomes: {} } as System, { counts });
    expect(outcomes).toEqual({});
    expect(expected.messages.degree).toBe(0);
  });

  test('that returns decimals has an exact expectation', () => {
    expect(solve(talking, { counts: { tenths: () => 0.1 } }).expected.tenths.coefficients).toEqual([
      '7/10',
      '-1/10',
    ]);
  });

  test.each([
    [
      'throws',
      () => {
        throw new Error('oh');
      },
      /^The count 'odd' threw Error: oh\.$/,
    ],
    [
      'returns a string',
      () => '3',
      /^The count 'odd' must return a finite number for every event, but returned '3' for start at node 0\.$/,
    ],
    [
      'returns NaN',
      ({ event }: Happening) => (event.event === 'timer' ? Number.NaN : 1),
      /but returned NaN for timer late at node 0\.$/,
    ],
  ] as const)('that %s is rejected with an error that names it', (_, count, message) => {
    const attempt = () => solve(talking, { counts: { odd: count as () => number } });
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(message);
  });

  test('gets a lower bound on its expected value when solve reaches a limit, provided that it is never negative', () => {
    const limits = { states: 40 };
    const one = paxos({ nodes: 3, rounds: 2, loss: 0.3 });
    const { messages, less } = solve(one, {
      limits,
      counts: { messages: messagesSent, less: ({ sent }) => -sent.length },
    }).expected;
    expect(messages.lower.at(0.3).value).toBeLessThan(solve(one, { counts }).expected.messages.at(0.3).value);
    expect(messages.lower.at(0.3).value).toBeGreaterThan(2);
    expect(() => messages.at(0.3)).toThrow(/this count has only a lower bound\. Use \.lower\.$/);
    expect(() => less.lower).toThrow(
      /this count has no bounds, because it can decrease\. Raise the limits\.$/,
    );
  });
});
