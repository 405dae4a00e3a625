// @module-tag long
import cdf from '@stdlib/stats-base-dists-binomial-cdf';
import { describe, expect, test } from 'vitest';
import { solve } from '../../../src/engines/solve/solve.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { type Action, broadcast, cancelTimer, decide, send, setTimer } from '../../../src/model/actions.js';
import type { NetworkOptions } from '../../../src/model/network.js';
import { role, type Step } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import type { Acceptor } from '../../../src/protocols/paxos/paxos.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { Draw } from '../draw.js';
import { randomStar } from './random-star-systems.js';
import { randomSystem } from './random-systems.js';
import { withoutSymmetry } from './solve-without-symmetry.js';

const LIMITS = { states: 1000, draws: 1000 };
/** The share of the random protocols that are tried. */
const SHARE = chooseByTier({ ci: 0.5, release: 1 });

const solveUnreduced = (one: System) => withoutSymmetry(one, { states: LIMITS.states });
const polynomials = ({ outcomes }: Pick<ReturnType<typeof solveUnreduced>, 'outcomes'>) =>
  Object.fromEntries(Object.entries(outcomes).map(([name, { coefficients }]) => [name, coefficients]));

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

describe('symmetry reduction preserves the solved polynomials', () => {
  test.each(range(3, 6))('and visits fewer states for paxos-round with %i nodes', (nodes) => {
    const fast = solve(paxosRound({ nodes }));
    const plain = withoutSymmetry(paxosRound({ nodes }));
    expect(fast.symmetry).toEqual([range(1, nodes - 1)]);
    expect(polynomials(fast)).toEqual(polynomials(plain));
    expect(fast.states).toBeLessThan(plain.states);
  });

  test('for random protocols on a star topology with interchangeable leaves', () => {
    let used = 0;
    let peers = 0;
    for (let seed = 0; seed < 100 * SHARE; seed++) {
      const star = randomStar(seed);
      const fast = solve(star, { limits: LIMITS });
      if (!fast.complete) continue;
      const plain = solveUnreduced(star);
      if (!plain.complete) continue;
      expect(polynomials(fast), `seed ${seed}`).toEqual(polynomials(plain));
      expect(fast.outcomes.all?.coefficients).toEqual(['1']);
      const degrees = Object.values(fast.outcomes).map(({ degree }) => degree);
      if (fast.symmetry.length > 0 && Math.max(...degrees) > 2) {
        used++;
        if (star.parameters.peers === 'talk') peers++;
      }
    }
    // Guard against trivial cases.
    expect(used).toBeGreaterThan(16 * SHARE);
    expect(peers).toBeGreaterThan(4 * SHARE);
  });

  test('for random protocols on a star topology whose leaves mostly share a crash schedule', () => {
    let used = 0;
    for (let seed = 0; seed < 80 * SHARE; seed++) {
      const star = randomStar(`crash ${seed}`);
      const draw = new Draw(`fate ${seed}`);
      const drawCrash = () => ({
        at: draw.one([0, 0.5, 1, 1.5, 2]),
        ...draw.one([{}, { recoverAfter: 0 }, { recoverAfter: 0.5 }, { recoverAfter: 1 }]),
        ...draw.one([{}, { chance: 0.3 }]),
      });
      const sharedCrash = drawCrash();
      const others = star.roles
        .slice(1)
        .map((_, i) => ({ node: i + 1, ...(draw.chance(0.97) ? sharedCrash : drawCrash()) }));
      const crash = [...(draw.chance(0.3) ? [{ node: 0, ...drawCrash() }] : []), ...others];
      const outcomes = {
        down: ({ nodes }: End) => nodes.filter(({ crashed }) => crashed).length % 2 === 0,
        decided: ({ nodes }: End) => nodes.some(({ decided }) => decided !== undefined),
      };
      const one = { ...star, faults: { crash, byzantine: {} }, outcomes };
      const unknowns = crash.some((one) => 'chance' in one) ? ['loss', 'crash'] : ['loss'];
      const fast = solve(one, { limits: LIMITS, unknowns });
      if (!fast.complete) continue;
      const plain = withoutSymmetry(one, { states: LIMITS.states, unknowns });
      if (!plain.complete) continue;
      const terms = ({ outcomes }: Pick<typeof plain, 'outcomes'>) =>
        Object.values(outcomes).map((solution) => solution.terms);
      expect(terms(fast), `seed ${seed}`).toEqual(terms(plain));
      if (fast.symmetry.length > 0 && fast.states < plain.states) used++;
    }
    expect(used).toBeGreaterThan(12 * SHARE);
  });

  test('for unrestricted random protocols', () => {
    const meet = requireCases('a degree above 2');
    for (let seed = 0; seed < 150 * SHARE; seed++) {
      const one = randomSystem(`plain ${seed}`);
      const plain = solveUnreduced(one);
      if (!plain.complete) continue;
      meet(
        'a degree above 2',
        Object.values(plain.outcomes).some(({ degree }) => degree > 2),
      );
      expect(polynomials(solve(one, { limits: LIMITS })), `seed ${seed}`).toEqual(polynomials(plain));
    }
  });
});

type Vote = { type: 'Ask' } | { type: 'Vote' };

/** Three voters reply to the hub, node 0, which handles each reply with `hears`. */
const voting = (
  hears: (me: { votes: readonly number[] }, from: number) => { votes: readonly number[] },
  outcomes: Record<string, (end: End<{ votes: readonly number[] }>) => boolean>,
  twice = false,
) => {
  const hub = role<{ votes: readonly number[] }, Vote>({
    start: () => [{ votes: [] }, broadcast({ type: 'Ask' }), ...(twice ? [setTimer('again', 5)] : [])],
    on: { Vote: (me, _, from) => hears(me, from) },
    timer: { again: (me) => [me, broadcast({ type: 'Ask' })] },
  });
  const voter = role<object, Vote>({
    start: () => ({}),
    on: { Ask: (me, _, from) => [me, send(from, { type: 'Vote' })] },
  });
  return system({ nodes: 4, role: (id) => (id === 0 ? hub : voter), outcomes });
};

describe('solve with symmetry reduction', () => {
  type Notified = { readonly told: boolean; readonly by: { readonly nodes: readonly number[] } | null };
  const createNotifyingSystem = (outcome: (end: End<Notified>) => boolean) => {
    const notifier = role<Notified, { type: 'Tell' }>({
      start: ({ id }) => {
        const me = { told: false, by: null };
        return id === 0 ? [me, broadcast({ type: 'Tell' })] : me;
      },
      on: { Tell: (_, __, from) => [{ told: true, by: { nodes: [from] } }, decide('told')] },
    });
    return system({ nodes: 5, role: notifier, outcomes: { outcome } });
  };
  const decided = ({ nodes }: End<Notified>) => nodes.map((node) => node.decided === 'told');

  test.each<[string, (end: End<Notified>) => boolean]>([
    ['no node', () => true],
    ['two nodes', (end) => decided(end)[1] === true && decided(end)[2] === true],
    ['the last node', (end) => decided(end)[4] === true],
    ['the position of the last node that decided', (end) => decided(end).lastIndexOf(true) > 2],
    ['the number of nodes that decided', (end) => decided(end).filter(Boolean).length >= 2],
    ['a deeply nested field', ({ nodes }) => nodes[3]?.state.by?.nodes[0] === 0],
    ['a whole node as JSON', ({ nodes }) => JSON.stringify(nodes[2]).includes('true')],
    ['the keys of an object', ({ nodes }) => Object.keys(nodes[2]?.state.by ?? {}).length === 1],
    [
      'a shallow copy of a node',
      ({ nodes }) => ({ ...nodes[1] }).decided === 'told' && 'nodes' in (nodes[2]?.state.by ?? {}),
    ],
    [
      'a second node only if the first has decided',
      ({ nodes }) => nodes[1]?.decided === undefined || nodes[2]?.state.told === true,
    ],
    [
      'the same object twice',
      ({ nodes }) => nodes.map(({ state }) => state.by).includes(nodes[2]?.state.by ?? null),
    ],
    [
      'the states of two nodes and compares their identity',
      ({ nodes }) => nodes[1]?.state.by !== null && nodes[1]?.state === nodes[2]?.state,
    ],
  ])('is exact for an outcome that reads %s', (_, outcome) => {
    const one = createNotifyingSystem(outcome);
    expect(solve(one).symmetry).toEqual([[1, 2, 3, 4]]);
    expect(polynomials(solve(one))).toEqual(polynomials(solveUnreduced(one)));
  });

  test('falls back to the unreduced solver for an outcome that calls structuredClone', () => {
    const one = createNotifyingSystem((end) => (structuredClone(end) as End).nodes[1]?.decided === 'told');
    expect(solve(one).symmetry).toEqual([]);
    expect(solve(one).outcomes.outcome.coefficients).toEqual(['1', '-1']);
  });

  test('matches the closed form for the probability that a majority of 11 Paxos nodes accepts', () => {
    const accepted = ({ nodes }: End) =>
      nodes.filter(({ state }) => {
        const part = state as { acceptor?: Acceptor } & Acceptor;
        return (part.acceptor ?? part).accepted !== null;
      }).length > 5;
    const { success, most } = solve(paxosRound({ nodes: 11 }), {
      outcomes: { most: accepted, success: ({ nodes }: End) => nodes[0]?.decided !== undefined },
    }).outcomes;
    // A decision requires that a majority accepts. That requires enough Last replies, and a Begin to reach 5 of 10.
    for (const p of [0.05, 0.3]) {
      expect(most.at(p).value).toBeGreaterThan(success.at(p).value);
      const collected = 1 - cdf(4, 10, (1 - p) ** 2);
      expect(most.at(p).value).toBeCloseTo(collected * (1 - cdf(4, 10, 1 - p)), 10);
    }
  });
});

describe('solve does not use symmetry reduction', () => {
  const solveExpectingNoSymmetry = (one: System) => {
    const { symmetry, outcomes } = solve(one);
    expect(symmetry).toEqual([]);
    expect(polynomials({ outcomes })).toEqual(polynomials(solveUnreduced(one)));
    return outcomes;
  };

  test('if the coordinator stores the first sender, because simultaneous replies arrive in node id order', () => {
    const { one, two } = solveExpectingNoSymmetry(
      voting((me, from) => (me.votes.length === 0 ? { votes: [from] } : me), {
        one: ({ nodes }) => nodes[0]?.state.votes[0] === 1,
        two: ({ nodes }) => nodes[0]?.state.votes[0] === 2,
      }),
    );
    // q², and (1 − q²) q²
    expect(one?.coefficients).toEqual(['1', '-2', '1']);
    expect(two?.coefficients).toEqual(['0', '2', '-5', '4', '-1']);
  });

  test('if the coordinator compares later senders with the first one', () => {
    const { twice } = solveExpectingNoSymmetry(
      voting(
        (me, from) => ({
          votes: me.votes.length < 1 || me.votes[0] === from ? [...me.votes, from] : me.votes,
        }),
        { twice: ({ nodes }) => nodes[0]?.state.votes.length === 2 },
        true,
      ),
    );
    // Some node replies first with probability 1 − (1 − q²)³, and replies again with q².
    expect(twice?.at(0.5).value).toBeCloseTo((1 - 0.75 ** 3) * 0.25, 12);
  });

  test('if the outcome depends on the order of replies, even though no state holds a node id', () => {
    // The hub marks whoever is first, asks again, and decides by whether the first answer is the marked one's.
    type Word = { type: 'Ask' | 'Vote' | 'Mark' | 'Marked' };
    type Hub = { phase: number };
    const hub = role<Hub, Word>({
      start: () => [{ phase: 0 }, broadcast({ type: 'Ask' }), setTimer('again', 10)],
      on: {
        Vote: (me, _, from) =>
          me.phase === 0
            ? [{ phase: 1 }, send(from, { type: 'Mark' })]
            : { phase: me.phase === 2 ? 3 : me.phase },
        Marked: (me) => (me.phase === 2 ? [{ phase: 3 }, decide('marked')] : me),
      },
      timer: { again: () => [{ phase: 2 }, broadcast({ type: 'Ask' })] },
    });
    const voter = role<{ marked: boolean }, Word>({
      start: () => ({ marked: false }),
      on: {
        Ask: (me, _, from) => [me, send(from, { type: me.marked ? 'Marked' : 'Vote' })],
        Mark: () => ({ marked: true }),
      },
    });
    const { first } = solveExpectingNoSymmetry(
      system({
        nodes: 3,
        role: (id) => (id === 0 ? hub : voter),
        outcomes: { first: ({ nodes }) => nodes[0]?.decided === 'marked' },
      }),
    );
    // Let a = q² be the probability of a reply. Node 1 is marked with probability a q, and then replies first with a.
    // Node 2 is marked with (1 − a) a q, and then replies first with (1 − a) a.
    const q = 0.5;
    const a = 0.25;
    expect(first?.at(0.5).value).toBe(a * q * a + (1 - a) * a * q * (1 - a) * a);
  });

  /** A hub that asks twice and handles replies with `hears`. Voters count how often they were asked. */
  type Asks = { asked: number; rang: number };
  const asking = (
    ask: Action<Vote>[],
    hears: (me: Asks) => Step<Asks, Vote>,
    outcome: (end: End<Asks>) => boolean,
    network: NetworkOptions = {},
  ) => {
    const none = { asked: 0, rang: 0 };
    const hub = role<Asks, Vote>({
      start: () => [none, ...ask, setTimer('again', 5), setTimer('late', 2)],
      on: { Vote: hears },
      timer: {
        again: (me) => [me, ...ask],
        late: (me) => ({ ...me, rang: me.rang + 1 }),
        now: (me) => ({ ...me, rang: me.rang + 1 }),
      },
    });
    const voter = role<Asks, Vote>({
      start: () => none,
      on: { Ask: (me, _, from) => [{ ...me, asked: me.asked + 1 }, send(from, { type: 'Vote' })] },
    });
    return system({
      nodes: 4,
      role: (id) => (id === 0 ? hub : voter),
      network,
      outcomes: { outcome },
    });
  };
  const everyone = [broadcast<Vote>({ type: 'Ask' })];
  const someTwice = ({ nodes }: End<Asks>) => nodes.some(({ state }) => state.asked === 2);

  test('if only some of the identical nodes receive a request', () => {
    const some = [send<Vote>(1, { type: 'Ask' }), send<Vote>(2, { type: 'Ask' })];
    const { outcome } = solveExpectingNoSymmetry(asking(some, (me) => me, someTwice));
    // 1 − (1 − q²)²
    expect(outcome?.at(0.5).value).toBe(1 - 0.75 ** 2);
  });

  test('if the links to identical nodes have different loss rates', () => {
    const loss = [
      [0, 0, 0.5, 0.5],
      [0, 0, 0, 0],
      [0, 0, 0, 0],
      [0, 0, 0, 0],
    ];
    const { outcome } = solveExpectingNoSymmetry(asking(everyone, (me) => me, someTwice, { loss }));
    expect(outcome?.coefficients).toEqual(['1']);
    const exactly = ({ nodes }: End<Asks>) => nodes.filter(({ state }) => state.asked === 2).length === 1;
    expect(
      solveExpectingNoSymmetry(asking(everyone, (me) => me, exactly, { loss })).outcome?.at(0).value,
    ).toBe(0.75 ** 2);
  });

  test('if a reply cancels a timer that is due at the same time', () => {
    const stops = (me: Asks): Step<Asks, Vote> => [me, cancelTimer('late')];
    const { outcome } = solveExpectingNoSymmetry(
      asking(everyone, stops, ({ nodes }) => nodes[0]?.state.rang === 1),
    );
    expect(outcome?.coefficients).toEqual(['1']);
  });

  test('if a reply sets a timer with zero delay', () => {
    const sets = (me: Asks): Step<Asks, Vote> => [me, setTimer('now', 0)];
    const { outcome } = solveExpectingNoSymmetry(
      asking(everyone, sets, ({ nodes }) => (nodes[0]?.state.rang ?? 0) <= 3),
    );
    expect(outcome?.coefficients).toEqual(['1']);
  });

  test('if no nodes are interchangeable', () => {
    expect(solve(twoGenerals({ messages: 4 })).symmetry).toEqual([]);
  });
});
