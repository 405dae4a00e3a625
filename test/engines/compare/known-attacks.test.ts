/** The search finds attacks that are as strong as the best ones known, whose rates come from a plain loop or are exact. */
// @module-tag long
import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import {
  compare,
  consistency,
  explain,
  inRounds,
  machine,
  oralMessages,
  phaseKing,
  range,
  system,
  termination,
} from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { findWorstFloodingCrash } from './exact-worst-cases.js';
import { captureWarnings } from './protocols.js';

type Heard = readonly (number | null)[];
type Voter = { bit: number; isSure: boolean };

interface Rules {
  readonly rounds: number;
  speaks(id: number, round: number): boolean;
  receive(me: Voter, heard: Heard, round: number): void;
}

/** The inputs, and for each round what the traitor tells each node, with '-' for silence. Without lies, it speaks when the rules say so. */
type KnownAttack = readonly [loss: number, traitor: number, inputs: string, lies?: string];

const count = (heard: Heard, bit: number) => heard.filter((one) => one === bit).length;

/** As in the built-in king, silence counts as 0. */
const king: Rules = {
  rounds: 4,
  speaks: (id, round) => round % 2 === 1 || id === round / 2 - 1,
  receive(me, heard, round) {
    if (round % 2 === 1) {
      const ones = count(heard, 1);
      me.bit = Number(ones > heard.length / 2);
      me.isSure = Math.max(ones, heard.length - ones) > heard.length / 2 + 1;
    } else if (!me.isSure) me.bit = heard[round / 2 - 1] ?? 0;
  },
};

const threeVotes: Rules = {
  rounds: 3,
  speaks: () => true,
  receive(me, heard) {
    me.bit = Number(count(heard, 1) > count(heard, 0));
  },
};

/** Two committees of three take turns in breaking ties. */
const committees: Rules = {
  rounds: 4,
  speaks: (id, round) => round % 2 === 1 || Math.floor(id / 3) === round / 2 - 1,
  receive(me, heard, round) {
    const lead = count(heard, 1) - count(heard, 0);
    if (lead !== 0 && (round % 2 === 1 || !me.isSure)) me.bit = Number(lead > 0);
    if (round % 2 === 1) me.isSure = count(heard, me.bit) >= heard.length - 1;
  },
};

const follow =
  (rules: Rules) =>
  ({ nodes }: { nodes: number }) =>
    system({
      nodes,
      role: inRounds({
        rounds: rules.rounds,
        values: [0, 1],
        state: ({ input }) => ({ bit: input, isSure: false }),
        send: (me, round, node) => (rules.speaks(node.id, round) ? me.bit : null),
        receive(me, heard, round, node) {
          rules.receive(me, heard, round);
          if (round === rules.rounds) node.decide(me.bit);
        },
      }),
    });

/** Returns how often the loyal nodes agree. Their inputs differ, so either decision is valid. */
function runPlainLoop(rules: Rules, [loss, traitor, inputs, lies]: KnownAttack): number {
  const [trials, random] = [10_000, seedrandom.alea('1')];
  const told = lies?.split(' ').map((row) => [...row].map((one) => (one === '-' ? null : Number(one))));
  let successes = 0;
  for (let trial = 0; trial < trials; trial++) {
    const nodes = [...inputs].map((bit) => ({ bit: Number(bit), isSure: false }));
    for (let round = 1; round <= rules.rounds; round++) {
      const said = nodes.map(({ bit }, id) => (rules.speaks(id, round) ? bit : null));
      for (const [to, me] of nodes.entries()) {
        const hear = (bit: number | null, from: number) =>
          told && from === traitor
            ? (told[round - 1]?.[to] ?? null)
            : from !== to && random() < loss
              ? null
              : bit;
        rules.receive(me, said.map(hear), round);
      }
    }
    successes += Number(new Set(nodes.toSpliced(traitor, 1).map(({ bit }) => bit)).size === 1);
  }
  return successes / trials;
}

const kingAttacks: KnownAttack[] = [
  [0.05, 0, '1110000011111', '-1----1-11-11 -1----1-11-11 -1-----------'],
  [0.1, 0, '1111111100000', '-1-1-111-1--1 -1-1-111-1--1 -1-----1-1---'],
];

const voteAttacks: KnownAttack[] = [
  [0.1, 5, '0001111', '00011-1 00111-1 00011-0'],
  [0.2, 6, '1000111', '100111- 100111- 000011-'],
  [0.3, 6, '1000111', '100111- 100111- 100011-'],
];

test.each(
  [1, ...addForRelease(2, 3)].flatMap((seed) => [
    ['the phase king', 13, seed, phaseKing, king, kingAttacks] as const,
    ['three votes', 7, seed, follow(threeVotes), threeVotes, voteAttacks] as const,
  ]),
)(
  'against %s with %i nodes and seed %i, the attack is near the best one known',
  (_, nodes, seed, protocol, rules, attacks) => {
    captureWarnings();
    const grid = { nodes, traitors: 1, loss: attacks.map(([loss]) => loss) };
    // Three points for the search, and three for sampling.
    for (const [i, { success }] of compare(protocol, grid, { seed }).entries())
      expect(success.rate).toBeLessThan(runPlainLoop(rules, attacks[i]!) + 0.06);
  },
);

/**
 * Returns how often the eight loyal lieutenants of OM(2) agree. The commander orders 1 to four of them, and lieutenant 1 tells five
 * that it has heard 1. Silence counts as 0, and a loss takes all that one node sends to another in a round.
 */
function runCloseSplit(loss: number): number {
  const [trials, random, nodes] = [2_000, seedrandom.alea('1'), range(0, 9, 1)];
  let successes = 0;
  for (let trial = 0; trial < trials; trial++) {
    const isLost = [0, 1, 2].map(() => nodes.map(() => nodes.map(() => random() < loss)));
    const relay = (round: number, from: number, order: number, others: number[]): number[] => {
      const heard = nodes.map((to) =>
        from <= 1
          ? Number(round === from && to >= 2 && to <= 5 + from)
          : isLost[round]![from]![to]
            ? 0
            : order,
      );
      if (round === 2) return heard;
      const relayed = others.map((one, i) => relay(round + 1, one, heard[one]!, others.toSpliced(i, 1)));
      const listVotes = (to: number) => others.map((one, i) => (one === to ? heard[to]! : relayed[i]![to]!));
      return nodes.map((to) => Number(count(listVotes(to), 1) > others.length / 2));
    };
    successes += Number(new Set(relay(0, 0, 0, nodes.slice(1)).slice(2)).size === 1);
  }
  return successes / trials;
}

test.each([1, 3, 5])(
  'against oral messages with seed %i, two traitors leave a majority that one loss overturns',
  { tags: ['release'] },
  (seed) => {
    captureWarnings();
    const rows = compare(oralMessages, { nodes: 10, traitors: 2, loss: [0, 0.05, 0.1, 0.2, 0.3] }, { seed });
    const known = runCloseSplit(0.05);
    expect(known).toBeLessThan(0.25);
    expect(rows[1]!.success.rate).toBeLessThan(known + 0.06);
  },
);

test('a curve with loss has the attack that needs a repeated vote, which no loyal node sends', () => {
  captureWarnings();
  // The nodes decide 1 only if they count more votes than there are nodes.
  const role = machine<{ votes: number }, { type: 'Vote' }, number>({
    state: () => ({ votes: 0 }),
    start(_, node) {
      node.toEveryone({ type: 'Vote' });
      node.setTimer('count', 2);
    },
    on: {
      Vote(me) {
        me.votes++;
      },
    },
    timer: { count: (me, node) => node.decide(Number(me.votes > node.nodes)) },
  });
  const rows = compare(
    system({ nodes: 4, role }),
    { traitors: 1, loss: [0, 0.05] },
    { properties: [consistency], values: [0], trials: 200 },
  );
  expect(rows[0]!.success.rate).toBe(0);
  // Even with only two copies, the attack works whenever its victim hears both other loyal nodes.
  expect(rows[1]!.success.low).toBeLessThan(1 - 0.95 ** 2);
});

test.each([[range(0, 0.9, 0.1)], [[0.6]]])(
  'the worst crash at a loss rate of 0.6 is found in the grid %j',
  (loss) => {
    captureWarnings();
    const role = inRounds({
      rounds: 3,
      values: [0, 1],
      state: ({ input }) => ({ least: input }),
      send: (me) => me.least,
      receive(me, heard, round, node) {
        if (heard.includes(0)) me.least = 0;
        if (round === 3) node.decide(me.least);
      },
    });
    const rows = compare(system({ nodes: 4, role }), { crashed: 1, loss }, { trials: 4_000 });
    const { success } = rows.find((row) => row.loss === 0.6)!;
    // Three standard errors, and the 0.7 points that the second worst crash is milder.
    expect(Math.abs(success.rate - findWorstFloodingCrash(4, 3, 0.6))).toBeLessThan(0.028);
  },
);

test('under loss, the crash is near the best one known, which needs particular inputs', () => {
  captureWarnings();
  const speaks = (id: number, round: number) => (id > 0 || round === 1) && committees.speaks(id, round);
  const known = runPlainLoop({ ...committees, speaks }, [0.2, 0, '110001']);
  const rows = compare(follow(committees), { nodes: 6, crashed: 1, loss: [0, 0.05, 0.1, 0.2] });
  expect(rows[3]!.success.rate).toBeLessThan(known + 0.03);
});

test('among traitors that do no harm, the one that delays the decisions most wins', () => {
  captureWarnings();
  const role = inRounds({
    rounds: 2,
    values: [0],
    state: () => ({}),
    send: () => 0,
    receive(_, heard, round, node) {
      if (round === 2 || heard[2] !== null) node.decide(0);
    },
  });
  const grid = { traitors: 1, loss: [0, 0.05] };
  for (const row of compare(system({ nodes: 5, role }), grid, { properties: [termination] })) {
    expect(row.success.rate).toBe(1);
    expect(explain(row).attack).toContain('Node 2 is the traitor');
  }
});

test('a seed gives the same attacks and rows with any number of workers', () => {
  const [one, two] = [1, 2].map((workers) =>
    compare(phaseKing, { nodes: 6, traitors: 1, loss: [0.05, 0.1] }, { workers, plans: 12 }).map((row) => [
      row.success,
      explain(row).attack,
    ]),
  );
  expect(two).toEqual(one);
});
