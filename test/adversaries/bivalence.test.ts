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
import { randomTable } from './random-protocols.js';

/** For more of them: CASES=5000 npx vitest run bivalence. */
const CASES = Number(process.env.CASES ?? 60);

/** Runs the moves again, and looks at nothing but what is decided, and what is under way. */
function checkBroken({ condition, witness, inputs, circle, moves, crashed }: Bivalence): void {
  const { end } = rerun(witness!);
  const decided = end.nodes.flatMap(({ decisions }) => decisions);
  if (condition === 'agreement') expect(new Set(decided).size).toBe(2);
  if (condition === 'validity') expect(inputs).not.toContain(decided[0]);
  if (condition !== 'termination') return;
  expect(end.nodes.some((node) => !node.crashed && node.decided === undefined)).toBe(true);
  // Anybody can check a circle: once more round, and all is as it was, with the same messages under way.
  const after = (times: number) => {
    const again = Array<readonly Move[]>(times).fill(moves.slice(moves.length - circle));
    const run = replay(witness!.system, [...moves, ...again.flat()]);
    const underWay = run.messages.filter(({ arrived, to }) => arrived === null && to !== crashed);
    const texts = underWay.map(({ from, to, message }) => JSON.stringify([from, to, message]));
    return { end: run.end, underWay: texts.sort() };
  };
  if (circle > 0) expect(after(1)).toEqual(after(0));
  else expect(after(0).underWay).toEqual([]);
}

describe('defeated:', () => {
  test.each<[string, Roles, string, number | null]>([
    ['who waits for all', waitForAll, 'termination', 0],
    ['who waits for a leader', leaderDecides, 'termination', 0],
    ['Paxos with one leader', paxosLedBy(1), 'termination', 0],
    ['who decides alone', ownBit, 'agreement', null],
    ['who always says 0', alwaysZero, 'validity', null],
  ])('%s', (_, protocol, condition, crashed) => {
    const found = bivalence(protocol, { nodes: 3 });
    expect(found).toMatchObject({ verdict: 'defeated', condition, crashed });
    checkBroken(found);
  });
});

describe('kept undecided for 200 steps:', () => {
  test.each<[string, Roles, number | null]>([
    ['Paxos with two leaders', paxosLedBy(2), null],
    ['Raft', raftDeciding(), null],
    ['the careful voter', benOrNode({ tolerates: 1, otherwise: 'keep' }), 1],
  ])('%s', (_, protocol, silent) => {
    const found = bivalence(protocol, { nodes: 3, steps: 200 });
    expect(found).toMatchObject({ verdict: 'undecided', steps: 200, condition: null });
    expect(found.run?.end.nodes.every(({ decided }) => decided === undefined)).toBe(true);
    const { stages, inputs, ...schedule } = found.undecided!;
    expect(schedule.silent).toBe(silent);
    // At the last moment as at others, one way on leads to 0, and another one to 1.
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

test('nothing is put off for ever: each message but the last few has arrived', () => {
  const { run } = bivalence(paxosLedBy(2), { nodes: 3, steps: 200 });
  const early = run?.messages.filter(({ sent }) => sent < 100) ?? [];
  expect(early.length).toBeGreaterThan(50);
  expect(early.every(({ arrived }) => arrived !== null)).toBe(true);
});

test('every configuration has its valence', () => {
  const { valences } = bivalence(waitForAll, { nodes: 3 });
  const { valence, next } = valences!;
  // Who waits for all decides what most say: with these inputs, 1.
  expect(new Set(valence)).toEqual(new Set(['1']));
  expect(next.length).toBe(valence.length);
});

describe('outside the theorem:', () => {
  test.each<[string, Roles, BivalenceOptions, string]>([
    ['Ben-Or', benOrNode({ tolerates: 1 }), { nodes: 3 }, 'deterministic'],
    ['one node', ownBit, { nodes: 1 }, 'n ≥ 2'],
    [
      'who needs messages in order',
      role<object, never>({ needs: { inOrder: 'it counts them' }, start: () => [{}, decide(0)] }),
      { nodes: 2 },
      'messages may overtake each other',
    ],
  ])('%s', (_, protocol, options, assumption) => {
    expect(bivalence(protocol, options)).toMatchObject({ verdict: 'outside', assumption });
  });
});

describe(`of ${CASES} random protocols at most one in a hundred is left open`, () => {
  test.each([2, 3])('with %i nodes', (nodes) => {
    const found = Array.from({ length: CASES }, (_, seed) => {
      const protocol = randomTable(seed, { nodes, values: [0, 1], states: 3, coins: seed % 10 === 0 });
      const one = bivalence(protocol, { nodes, steps: 50, limits: { states: 2_000 } });
      if (one.verdict === 'defeated') checkBroken(one);
      return one.verdict;
    });
    expect(found.filter((verdict) => verdict === 'open').length).toBeLessThanOrEqual(CASES / 100);
  });
});

test.each([
  [{ nodes: 0 }, '`nodes` of bivalence() must be a whole number from 1 to 12, but is 0.'],
  [{ nodes: 3, steps: 0 }, '`steps` of bivalence() must be a whole number of at least 1, but is 0.'],
  [{ nodes: 3, traitors: 1 }, "bivalence() has no option 'traitors'"],
])('refused: %j', (options, message) => {
  expect(() => bivalence(ownBit, options)).toThrow(message);
});

test('limits.states bounds the graph, and maxConfigurations is its alias', () => {
  const search = (options: object) => bivalence(waitForAll, { nodes: 3, ...options });
  expect(search({}).valences).not.toBeNull();
  expect(search({ limits: { states: 2 } }).valences).toBeNull();
  expect(search({ maxConfigurations: 2 }).valences).toBeNull();
  expect(() => search({ maxConfigurations: 2, limits: { states: 3 } })).toThrow(
    /both limits.states and maxConfigurations/,
  );
  expect(() => search({ limits: { states: 0 } })).toThrow(/^`limits.states` must be/);
  expect(() => search({ limits: { depth: 1 } })).toThrow(/no option 'depth'/);
});
