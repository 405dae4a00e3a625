import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  always,
  broadcast,
  decide,
  type End,
  eventually,
  fuzz,
  fuzzSteps,
  minimize,
  replay,
  role,
  run,
  send,
  setTimer,
  system,
  termination,
  toss,
} from '../../../src/index.js';

const limits = { steps: 5_000 };
type Hi = { type: 'Hi' };
type Heard = { heard: number };
const listener = role<Heard, Hi>({
  start: () => [{ heard: 0 }, broadcast({ type: 'Hi' })],
  on: { Hi: ({ heard }) => ({ heard: heard + 1 }) },
});
const once = always('heard once', ({ nodes }: End<Heard | null>) =>
  nodes.every(({ state }) => (state?.heard ?? 0) <= 1),
);
const pair = (part: AnyRole, more = {}) => system({ nodes: 2, role: part, ...more });
const getFirstVerdict = (...args: Parameters<typeof fuzz>) =>
  fuzz(args[0], { limits, ...args[1] }).properties[0];

describe('faults', () => {
  test('messages are duplicated within the budget, unless a role declares that it cannot tolerate duplicates', () => {
    const options = { properties: [once], faults: { duplicate: 1 } };
    const moves = getFirstVerdict(pair(listener), options)?.moves?.map(({ move }) => move);
    expect(moves?.toSorted()).toEqual(['deliver', 'deliver', 'duplicate', 'start', 'start']);
    const careful = { ...listener, needs: { noDuplicates: 'it counts' } };
    expect(getFirstVerdict(pair(careful), { properties: [once] })?.verdict).toBe('open');
    expect(() => fuzz(pair(careful), { faults: { duplicate: 1 } })).toThrow('cannot tolerate: it counts');
  });

  test('a fault that is not listed in `faults` is never injected', () => {
    expect(getFirstVerdict(pair(listener), { properties: [once], faults: { lose: 'any' } })?.verdict).toBe(
      'open',
    );
  });

  test('fuzz handles a toss with a billion sides, which explore cannot enumerate', () => {
    const gambler = role<Heard, never>({
      start: () => [{ heard: 0 }, toss('die', 1e9)],
      toss: { die: (_, face) => ({ heard: face > 9e8 ? 2 : 0 }) },
    });
    expect(getFirstVerdict(pair(gambler), { properties: [once] })?.moves).toHaveLength(1);
  });

  test.each([false, true])(
    'minimize shrinks a run on a network that duplicates messages (fifo: %s)',
    (fifo) => {
      const doubling = pair(listener, { network: { duplication: 1, fifo } });
      const { moves, run: short } = minimize(doubling, run(doubling), once);
      expect(moves.map(({ move }) => move).toSorted()).toEqual([
        'deliver',
        'deliver',
        'duplicate',
        'start',
        'start',
      ]);
      expect(replay(doubling, moves)).toEqual(short);
    },
  );
});

describe('liveness', () => {
  /** Node 0 asks, and decides when any other node answers. It waits `next(wait)` ms before it asks again. */
  const asking = (next: (wait: number) => number | null, nodes = 2) => {
    const ask = (wait: number | null) =>
      [
        { wait: wait ?? 0 },
        broadcast({ type: 'Ask' }),
        ...(wait === null ? [] : [setTimer('again', wait)]),
      ] as const;
    const asker = role<{ wait: number }, { type: string }>({
      start: () => ask(next(1)),
      timer: { again: ({ wait }) => ask(next(wait)) },
      on: { Answer: (me) => [me, decide('done')] },
    });
    const answerer = role<null, { type: string }>({
      start: () => [null, setTimer('beat', 1)],
      timer: { beat: () => [null, ...(nodes > 2 ? [] : [setTimer('beat', 1)])] },
      on: { Ask: (me) => [me, send(0, { type: 'Answer' })] },
    });
    return system({ nodes, role: (id) => (id === 0 ? asker : answerer) });
  };
  const properties = [eventually('answered', ({ nodes }) => nodes[0]?.decided !== undefined)];
  const faults = { lose: 'any', duplicate: 1_000_000 } as const;

  test('a retransmitting protocol passes, even with exponential backoff or a very slow timer', () => {
    expect(
      getFirstVerdict(
        asking((wait) => 2 * wait, 3),
        { properties, faults },
      )?.verdict,
    ).toBe('open');
    expect(
      getFirstVerdict(
        asking(() => 8_000),
        { properties, faults, limits: { steps: 40_000 } },
      )?.verdict,
    ).toBe('open');
  });

  test('a liveness bound in milliseconds is checked against the actual timer durations', () => {
    expect(
      getFirstVerdict(
        asking(() => 100, 3),
        { properties, faults, bound: { ms: 102 } },
      )?.verdict,
    ).toBe('open');
    expect(
      getFirstVerdict(
        asking(() => 100, 3),
        { properties, faults, bound: { ms: 50 } },
      )?.verdict,
    ).toBe('violated');
  });

  test('without retransmission, the counterexample is one lost message followed by an endless cycle of timer events', () => {
    const stuck = asking(() => null);
    const { moves, cycle, healedAfter } =
      getFirstVerdict(stuck, { properties, faults, bound: { steps: 100 } }) ?? {};
    expect(moves?.slice(0, healedAfter as number).map(({ move }) => move)).toEqual(['start', 'lose']);
    expect(new Set(moves?.slice(-(cycle as number)).map(({ move }) => move))).toEqual(new Set(['timer']));
  });

  test('the number of nodes that stay down is at most the crash budget minus the recovery budget', () => {
    const allow = (atMost: number, recover: number) => ({ crash: { nodes: [1, 2], atMost }, recover });
    const three = asking(() => 10, 3);
    const bound = { rounds: 20 };
    expect(getFirstVerdict(three, { properties, bound, faults: allow(4, 3) })?.verdict).toBe('open');
    const found = getFirstVerdict(three, { properties, bound, faults: allow(4, 2) });
    expect(found?.run?.end.nodes.map(({ crashed }) => crashed)).toEqual([false, true, true]);
  });

  test('fuzz suggests raising `bound` if a protocol needs more steps than the default liveness bound', () => {
    const ticking = role<Heard, never>({
      start: () => [{ heard: 0 }, setTimer('tick', 1)],
      timer: { tick: ({ heard }) => [{ heard: heard + 1 }, setTimer('tick', 1)] },
    });
    const slow = system({ nodes: 1, role: ticking });
    const counts = eventually('counts', ({ nodes }: End<Heard | null>) => nodes[0]?.state?.heard === 6_000);
    expect(fuzz(slow, { properties: [counts], limits: { steps: 7_000 } }).warning).toMatch(/raise `bound`/);
    expect(fuzz(slow, { properties: [counts], bound: { steps: 10 } }).warning).toBeUndefined();
  });

  test('a system without any events violates termination, and fuzz stops with the reason `idle`', () => {
    const silent = pair(role({ start: () => null }));
    expect(getFirstVerdict(silent, { properties: [termination] })).toMatchObject({
      verdict: 'violated',
      moves: [],
      cycle: 0,
    });
    expect(fuzz(silent).stopped).toBe('idle');
  });
});

describe('broken handlers and properties', () => {
  let outsideCounter = 3;
  const third = (handler: (me: Heard) => unknown) =>
    pair({ ...listener, on: { Hi: (me: Heard) => (me.heard < 2 ? { heard: me.heard + 1 } : handler(me)) } });

  test.each([
    [
      () => JSON.parse('{'),
      /on Hi: threw SyntaxError.*these steps:\n +1\..* 7\. node \d receives Hi[^\n]*$/s,
    ],
    [(me: Heard) => Object.assign(me, { heard: 9 }), /on Hi: changed state\.heard, which is read-only/],
    [() => ({ heard: 3 + Math.random() }), /on Hi: called Math\.random\(\)/],
    [() => ({ heard: ++outsideCounter }), /on Hi: returned a different result/],
    [() => ({ heard: Number.NaN }), /on Hi: .*state\.heard is NaN/],
  ])('an error names the faulty handler (case %#)', (handler, message) => {
    expect(() => fuzz(third(handler), { faults: { duplicate: 1000 } })).toThrow(message);
  });

  test('the error for a property that throws lists the moves that led to the failure', () => {
    const fragile = always(
      'fragile',
      ({ nodes }: End<Heard | null>) => nodes[1]?.state?.heard !== 1 || JSON.parse('{'),
    );
    expect(() => fuzz(pair(listener), { properties: [fragile] })).toThrow(
      /'fragile' threw .* 3\. node 1 receives Hi from node 0$/s,
    );
  });

  test('the error for a recover handler that throws lists the crash and the recovery', () => {
    const broken = pair({ ...listener, recover: () => JSON.parse('{') });
    expect(() => fuzz(broken, { faults: { crash: 1, recover: 1 } })).toThrow(
      /node \d crashes\n.* node \d recovers$/,
    );
  });

  test('warns if one node decides two different values', () => {
    const decidingTwice = third((me) => [me, decide(1), decide(2)]);
    expect(fuzz(decidingTwice, { faults: { duplicate: 1000 }, limits }).warning).toMatch(
      /decided two different values/,
    );
  });
});

test('an interrupted fuzzSteps search reports how many steps it ran, with an inconclusive verdict', () => {
  const steps = fuzzSteps(pair(listener), { properties: [always('true', () => true)] });
  const { done } = steps.next().value as { done: number };
  expect(steps.next('stop').value).toMatchObject({
    steps: done,
    stopped: 'interrupted',
    properties: [{ verdict: 'open' }],
  });
});
