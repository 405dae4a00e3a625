/** What the chapters on traitors say about rival designs that they do not run. The notebook's own design is each control. */
import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  always,
  type Bit,
  brachaNode,
  type Context,
  consistency,
  constant,
  inRounds,
  lying,
  machine,
  type ProtocolSize,
  range,
  run,
  type System,
  silent,
  system,
  termination,
  tolerance,
  unanimity,
} from '../../../dist/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';
import { listLoyalDecisions } from './always-agree.js';

type Build = (size: ProtocolSize) => System;
type Said = Bit | null;

const { kings, tally, voter } = await evaluateCells('09', ['kings', 'tally', 'voter']);

/** Lists every sequence of `length` choices. */
const listSequences = <Choice>(choices: readonly Choice[], length: number): Choice[][] =>
  length === 0
    ? [[]]
    : listSequences(choices, length - 1).flatMap((rest) => choices.map((one) => [...rest, one]));

describe('notebook 09: one extra vote before the phase king', async () => {
  type Rules = Required<Parameters<typeof inRounds<{ bit: number | null }>>[0]>;

  /** Runs the notebook's rules one round later, after a vote whose winner becomes the node's bit. */
  const addExtraVote = ({ rounds, values, state, send, receive }: Rules) =>
    inRounds<{ bit: number | null }>({
      rounds: rounds + 1,
      values,
      state,
      send: (me, round, node) => (round === 1 ? me.bit : send(me, round - 1, node)),
      receive(me, heard, round, node) {
        if (round === 1) me.bit = tally(heard).winner;
        else receive(me, heard, round - 1, node);
      },
    });
  const { kings: voteThenKings } = await evaluateCells('09', ['kings'], { inRounds: addExtraVote });

  const leadWins = (lead: number) =>
    always('the majority wins', ({ nodes }, { inputs }) => {
      const loyalInputs = inputs.filter((_, id) => !nodes[id]!.byzantine);
      const { winner, votes } = tally(loyalInputs);
      const isClear = votes - (loyalInputs.length - votes) >= lead;
      return !isClear || nodes.every(({ byzantine, decided }) => byzantine || decided !== 1 - winner);
    });

  /** Returns true for a proof, and otherwise the property that was broken. */
  function proveLead(build: Build, nodes: number, traitors: number, lead: number) {
    const properties = [consistency, unanimity, termination, leadWins(lead)];
    const [row] = tolerance(build, { nodes: [nodes], traitors: [traitors] }, { properties, values: [0, 1] });
    return row!.proved ?? row!.property;
  }

  test.each([[5, 1], ...addForRelease([6, 1], [7, 2])])(
    'among %i nodes with k = %i, a lead of more than k always wins only with the extra vote',
    (nodes, traitors) => {
      expect(proveLead(voteThenKings, nodes, traitors, traitors + 1)).toBe(true);
      expect(proveLead(kings, nodes, traitors, traitors + 1)).toBe('the majority wins');
    },
  );

  test('a lead of k can be lost among four nodes, but not among five', () => {
    expect(proveLead(voteThenKings, 4, 1, 1)).toBe('the majority wins');
    expect(proveLead(voteThenKings, 5, 1, 1)).toBe(true);
  });

  test.each([[[1, 1, 1, 0, 0]], [[1, 1, 1, 1, 1, 0, 0]]])(
    'without a fault, the majority of %j wins only with the extra vote',
    (inputs) => {
      const decide = (build: Build) =>
        new Set(listLoyalDecisions(run(system({ ...build({ nodes: inputs.length, traitors: 1 }), inputs }))));
      expect(decide(voteThenKings)).toEqual(new Set([1]));
      expect(decide(kings)).toEqual(new Set([0]));
    },
  );
});

describe('notebook 09a: what costs the nodes', () => {
  test.each([1, ...addForRelease(2)])(
    'if only the inputs of survivors count, k = %i crashes break the phase king with 2k nodes, but not with 2k + 1',
    (traitors) => {
      const survivorsWin = always('a survivor has the decision as its input', ({ nodes }, { inputs }) => {
        const survivors = range(0, nodes.length - 1, 1).filter((id) => !nodes[id]!.crashed);
        const valid = [undefined, ...survivors.map((id) => inputs[id])];
        return survivors.every((id) => valid.includes(nodes[id]!.decided));
      });
      const listResults = (options: object) =>
        [2 * traitors, 2 * traitors + 1]
          .flatMap((nodes) =>
            tolerance(kings, { nodes: [nodes], traitors: [traitors] }, { strategy: 'crash', ...options }),
          )
          .map((row) => row.proved ?? row.property);
      expect(listResults({ properties: [consistency, termination, survivorsWin] })).toEqual([
        survivorsWin.name,
        true,
      ]);
      expect(listResults({})).toEqual([true, true]);
    },
  );

  /** Whether one vote solves consensus for all loyal inputs. Each lie lists what a traitor tells each node. */
  function solvesConsensus(nodes: number, lies: readonly (readonly Said[])[]): boolean {
    const byzantine = Object.fromEntries(
      lies.map((told, id) => [id, lying(voter, (_, to) => told[to] as number)]),
    );
    return listSequences([0, 1], nodes - lies.length).every((loyalInputs) => {
      const inputs = [...lies.map(() => 0), ...loyalInputs];
      const decisions = listLoyalDecisions(
        run(system({ nodes, role: voter, inputs, faults: { byzantine } })),
      );
      return new Set(decisions).size === 1 && loyalInputs.includes(decisions[0] as number);
    });
  }

  test.each([1, 2, ...addForRelease(3)])(
    'a vote withstands k = %i traitors that tell everybody the same among 2k + 1 nodes, but not among 2k, nor if they equivocate',
    (traitors) => {
      const withstandsLies = (nodes: number) =>
        listSequences<Said>([0, 1, null], traitors).every((said) =>
          solvesConsensus(
            nodes,
            said.map((one) => Array(nodes).fill(one)),
          ),
        );
      expect([withstandsLies(2 * traitors), withstandsLies(2 * traitors + 1)]).toEqual([false, true]);

      const nodes = 2 * traitors + 1;
      const alternating = range(0, nodes - 1, 1).map((id) => (id % 2) as Bit);
      expect(solvesConsensus(nodes, Array(traitors).fill(alternating))).toBe(false);
    },
  );
});

describe('notebook 09c: nodes that amplify echoes, and never send Ready', () => {
  type Message = { type: 'Initial'; bit: Bit } | { type: 'Echo'; bit: Bit };
  type Lie = readonly [type: Message['type'], bit: Bit, receivers: string];

  function createAmplifier(mostEchoes: number) {
    const echo = (me: { echoed: Bit[] }, bit: Bit, node: Context<Message>) => {
      if (me.echoed.includes(bit) || me.echoed.length === mostEchoes) return;
      me.echoed.push(bit);
      node.toEveryone({ type: 'Echo', bit });
    };
    return machine<{ echoed: Bit[]; echoes: [number, number]; hasDelivered: boolean }, Message>({
      state: () => ({ echoed: [], echoes: [0, 0], hasDelivered: false }),
      on: {
        Initial: (me, { bit }, _from, node) => echo(me, bit, node),
        Echo(me, { bit }, _from, node) {
          me.echoes[bit] += 1;
          if (me.echoes[bit] >= 2) echo(me, bit, node);
          if (me.echoes[bit] < 3 || me.hasDelivered) return;
          me.hasDelivered = true;
          node.decide(bit);
        },
      },
    });
  }

  /** Returns what A, B and C deliver. */
  function attack(role: AnyRole, lies: readonly Lie[]) {
    const sender = machine<object, Message>({
      state: () => ({}),
      start(_, node) {
        for (const [type, bit, receivers] of lies)
          for (const name of receivers) node.send('SABC'.indexOf(name), { type, bit });
      },
    });
    return listLoyalDecisions(run(system({ nodes: 4, role, faults: { byzantine: { 0: sender } } })));
  }

  const LONE_QUORUM: Lie[] = [
    ['Initial', 1, 'AB'],
    ['Echo', 1, 'A'],
  ];
  const SPENT_ECHO: Lie[] = [...LONE_QUORUM, ['Initial', 0, 'C']];
  const TWO_QUORUMS: Lie[] = [...SPENT_ECHO, ['Echo', 0, 'BC']];

  test('they repair the run of Figure 9c.4', () => {
    expect(attack(createAmplifier(1), LONE_QUORUM)).toEqual([1, 1, 1]);
  });

  test("they violate totality if C has spent its only echo, and Bracha's broadcast does not", () => {
    expect(attack(createAmplifier(1), SPENT_ECHO)).toEqual([1, undefined, undefined]);
    expect(new Set(attack(brachaNode(1), SPENT_ECHO)).size).toBe(1);
  });

  test("they violate agreement if they may echo both bits, and Bracha's broadcast does not", () => {
    const [atA, atB] = attack(createAmplifier(2), TWO_QUORUMS);
    expect([atA, atB]).toEqual([1, 0]);
    expect(new Set(attack(brachaNode(1), TWO_QUORUMS)).size).toBe(1);
  });

  test("in Bracha's broadcast, C delivers the bit of two Ready messages, although it has echoed the other", () => {
    expect(attack(brachaNode(1), [...SPENT_ECHO, ['Echo', 1, 'B']])).toEqual([1, 1, 1]);
  });
});

describe('notebook 09d: nodes that leave a round on their own timer', async () => {
  const { tendermint, enterRound, roundLength } = await evaluateCells('09d', [
    'tendermint',
    'enterRound',
    'roundLength',
  ]);
  type State = { round: number; hasDecided: boolean };

  const withVotes = tendermint();
  const withOwnTimer = {
    ...withVotes,
    timer: {
      ...withVotes.timer,
      round(me: State, node: unknown) {
        if (!me.hasDecided) enterRound(me, me.round + 1, node);
      },
    },
  };

  /** The first proposer is a silent traitor, and the first timer of C runs `lag` ms late. */
  function decideWithLag(rules: typeof withVotes, lag: number) {
    const role = machine({
      ...rules,
      start(me: State, node: Context<never>) {
        rules.start(me, node);
        if (node.id === 2) node.setTimer('round', roundLength + lag);
      },
    });
    const network = { delay: constant(1) };
    const nodes = system({
      nodes: 4,
      role,
      inputs: [0, 1, 0, 1],
      network,
      faults: { byzantine: { 0: silent } },
    });
    return listLoyalDecisions(run(nodes, { until: 40 * roundLength }));
  }

  test('they decide with perfect timers', () => {
    expect(decideWithLag(withOwnTimer, 0)).toEqual([1, 1, 1]);
  });

  test.each([10, 15, 40])(
    'they stay undecided after one timer has run %i ms late, unlike nodes that vote to leave',
    (lag) => {
      expect(decideWithLag(withOwnTimer, lag)).toEqual([undefined, undefined, undefined]);
      expect(decideWithLag(withVotes, lag)).toEqual([1, 1, 1]);
    },
  );
});
