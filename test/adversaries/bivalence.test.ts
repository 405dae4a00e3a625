// @module-tag long
import { describe, expect, test } from 'vitest';
import type { Bivalence } from '../../src/adversaries/bivalence/build-results.js';
import { type BivalenceOptions, bivalence } from '../../src/adversaries/bivalence.js';
import { type Roles, rerun } from '../../src/adversaries/refutation.js';
import type { Move } from '../../src/engines/state-space/moves.js';
import { replay } from '../../src/engines/state-space/replay.js';
import { decide } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import { benOrNode } from '../../src/protocols/consensus/ben-or.js';
import {
  alwaysZero,
  leaderDecides,
  ownBit,
  waitForAll,
} from '../../src/protocols/consensus/naive-protocols.js';
import { paxosLedBy, raftDeciding } from '../../src/protocols/consensus/single-value-paxos-raft.js';
import { chooseByTier } from '../support/release-tier.js';
import { requireCases } from '../support/require-cases.js';
import { randomTable } from './random-protocols.js';

/** To run more cases: CASES=5000 npx vitest run bivalence. */
const CASES = Number(process.env.CASES ?? chooseByTier({ ci: 30, release: 60 }));

/** Replays the witness, and checks the violation using only the decisions and the messages in transit. */
function expectViolation({ condition, witness, inputs, circle, moves, crashed }: Bivalence): void {
  const { end } = rerun(witness!);
  const decided = end.nodes.flatMap(({ decisions }) => decisions);
  if (condition === 'agreement') expect(new Set(decided).size).toBe(2);
  if (condition === 'validity') expect(inputs).not.toContain(decided[0]);
  if (condition !== 'termination') return;
  expect(end.nodes.some((node) => !node.crashed && node.decided === undefined)).toBe(true);
  // One more pass through the cycle must reproduce the same states and the same messages in transit.
  const after = (times: number) => {
    const again = Array<readonly Move[]>(times).fill(moves.slice(moves.length - circle));
    const run = replay(witness!.system, [...moves, ...again.flat()]);
    const inTransit = run.messages.filter(({ arrived, to }) => arrived === null && to !== crashed);
    const texts = inTransit.map(({ from, to, message }) => JSON.stringify([from, to, message]));
    return { end: run.end, inTransit: texts.sort() };
  };
  if (circle > 0) expect(after(1)).toEqual(after(0));
  else expect(after(0).inTransit).toEqual([]);
}

describe('bivalence', () => {
  test.each<[string, Roles, string, number | null]>([
    ['a protocol that waits for all nodes', waitForAll, 'termination', 0],
    ['a protocol that waits for a leader', leaderDecides, 'termination', 0],
    ['Paxos with one leader', paxosLedBy(1), 'termination', 0],
    ['a protocol in which each node decides its own input', ownBit, 'agreement', null],
    ['a protocol that always decides 0', alwaysZero, 'validity', null],
  ])('finds a counterexample for %s', (_, protocol, condition, crashed) => {
    const found = bivalence(protocol, { nodes: 3 });
    expect(found).toMatchObject({ verdict: 'defeated', condition, crashed });
    expectViolation(found);
  });
});

describe('the bivalence adversary', () => {
  test.each<[string, Roles, number | null]>([
    ['Paxos with two leaders', paxosLedBy(2), null],
    ['Raft', raftDeciding(), null],
    ['Ben-Or without coin tosses', benOrNode({ tolerates: 1, otherwise: 'keep' }), 1],
  ])('keeps %s undecided for 200 steps', (_, protocol, silent) => {
    const found = bivalence(protocol, { nodes: 3, steps: 200 });
    expect(found).toMatchObject({ verdict: 'undecided', steps: 200, condition: null });
    expect(found.run?.end.nodes.every(({ decided }) => decided === undefined)).toBe(true);
    const { stages, inputs, ...schedule } = found.undecided!;
    expect(schedule.silent).toBe(silent);
    // At the first and the last stage, one continuation decides 0 and another decides 1.
    for (const { at, toZero, toOne } of [stages[0]!, stages.at(-1)!]) {
      const decided = [toZero, toOne].map((way, i) => {
        const one = system({ nodes: 3, role: protocol, inputs: inputs[i]! });
        const { end } = replay(one, [...found.moves.slice(0, at), ...way]);
        return end.nodes.map((node) => node.decided).find((value) => value !== undefined);
      });
      expect(decided).toEqual([0, 1]);
    }
  });
});

test('the schedule that keeps Paxos undecided is fair: every message sent in its first half is delivered', () => {
  const { run } = bivalence(paxosLedBy(2), { nodes: 3, steps: 200 });
  const early = run?.messages.filter(({ sent }) => sent < 100) ?? [];
  expect(early.length).toBeGreaterThan(50);
  expect(early.every(({ arrived }) => arrived !== null)).toBe(true);
});

test('bivalence() computes the valence of every reachable configuration', () => {
  const { valences } = bivalence(waitForAll, { nodes: 3 });
  const { valence, next } = valences!;
  // waitForAll decides the majority input, which is 1 here.
  expect(new Set(valence)).toEqual(new Set(['1']));
  expect(next.length).toBe(valence.length);
});

describe('bivalence() names the assumption of the FLP theorem that is not met', () => {
  test.each<[string, Roles, BivalenceOptions, string]>([
    ['Ben-Or', benOrNode({ tolerates: 1 }), { nodes: 3 }, 'deterministic'],
    ['a single node', ownBit, { nodes: 1 }, 'n ≥ 2'],
    [
      'a protocol that requires FIFO channels',
      role<object, never>({ needs: { inOrder: 'it counts them' }, start: () => [{}, decide(0)] }),
      { nodes: 2 },
      'messages may overtake each other',
    ],
  ])('for %s', (_, protocol, options, assumption) => {
    expect(bivalence(protocol, options)).toMatchObject({ verdict: 'outside', assumption });
  });
});

describe(`bivalence on ${CASES} random protocols`, () => {
  test.each([2, 3])('is inconclusive for at most one protocol in a hundred with %i nodes', (nodes) => {
    const meet = requireCases('a defeat');
    const found = Array.from({ length: CASES }, (_, seed) => {
      const protocol = randomTable(seed, { nodes, values: [0, 1], states: 3, coins: seed % 10 === 0 });
      const one = bivalence(protocol, { nodes, steps: 50, limits: { states: 2_000 } });
      meet('a defeat', one.verdict === 'defeated');
      if (one.verdict === 'defeated') expectViolation(one);
      return one.verdict;
    });
    expect(found.filter((verdict) => verdict === 'open').length).toBeLessThanOrEqual(CASES / 100);
  });
});

test.each([
  [{ nodes: 0 }, '`nodes` of bivalence() must be a whole number from 1 to 12, but is 0.'],
  [{ nodes: 3, steps: 0 }, '`steps` of bivalence() must be a whole number of at least 1, but is 0.'],
  [{ nodes: 3, traitors: 1 }, "bivalence() has no option 'traitors'"],
])('rejects the invalid options %j', (options, message) => {
  expect(() => bivalence(ownBit, options)).toThrow(message);
});

test('limits.states bounds the size of the configuration graph', () => {
  const search = (options: object) => bivalence(waitForAll, { nodes: 3, ...options });
  expect(search({}).valences).not.toBeNull();
  expect(search({ limits: { states: 2 } }).valences).toBeNull();
  expect(() => search({ limits: { states: 0 } })).toThrow(/^`limits.states` must be/);
  expect(() => search({ limits: { depth: 1 } })).toThrow(/no option 'depth'/);
});
