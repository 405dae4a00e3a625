// @module-tag long
import seedrandom from 'seedrandom';
import { describe, expect, test } from 'vitest';
import { hasFewAttacks } from '../../../src/figures/charts/few-attacks.js';
import {
  bracha,
  type Context,
  commit,
  compare,
  curve,
  type End,
  explain,
  floodSet,
  heatMap,
  machine,
  majorityVote,
  oralMessages,
  paxos,
  phaseKing,
  phaseKingNode,
  run,
  type SystemOptions,
  signedMessages,
  silent,
  stopping,
  system,
  termination,
  uniform,
} from '../../../src/index.js';
import { addForRelease, chooseByTier, runsReleaseTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import {
  announce,
  beacon,
  captureWarnings,
  expectRate,
  listener,
  textbookBenOr,
  twoPhaseCommit,
} from './protocols.js';

const strategy = 'crash';
const ONE = { traitors: 1, strategy };
const QUICK = { trials: 100, workers: 1 };
const FEWER_PLANS = chooseByTier({ ci: { plans: 24 }, release: {} });

/** A protocol of synchronous rounds. Each node that speaks sends its bit to all, and each node then takes a new bit. */
interface Rules {
  readonly rounds: number;
  speaks(node: number, round: number, bit: number): boolean;
  update(bit: number, heard: readonly number[], round: number): number;
}

const flooding = (rounds: number): Rules => ({
  rounds,
  speaks: () => true,
  update: (bit, heard) => Math.min(bit, ...heard),
});

function build(
  { rounds, speaks, update }: Rules,
  nodes: number,
  options: Partial<SystemOptions<string, unknown>> = {},
) {
  type State = { bit: number; round: number; heard: number[] };
  type Message = { type: 'Bit'; bit: number };
  const beginRound = (me: State, node: Context<Message, number>) => {
    for (let to = 0; to < nodes; to++)
      if (to !== node.id && speaks(node.id, me.round, me.bit)) node.send(to, { type: 'Bit', bit: me.bit });
    node.setTimer('round', 2);
  };
  const role = machine<State, Message, number>({
    state: ({ input }) => ({ bit: input, round: 0, heard: [] }),
    start: beginRound,
    on: {
      Bit(me, { bit }) {
        me.heard = [...me.heard, bit].sort();
      },
    },
    timer: {
      round(me, node) {
        me.bit = update(me.bit, me.heard, me.round++);
        me.heard = [];
        if (me.round === rounds) node.decide(me.bit);
        else beginRound(me, node);
      },
    },
  });
  return system({ nodes, role, ...options });
}

/** The textbook's model, without the library: each faulty node has a last round, in which any subset hears it. */
function survivesCrashes({ rounds, speaks, update }: Rules, nodes: number, crashes: number): boolean {
  const ids = [...Array(nodes).keys()];
  const fates = Array.from({ length: rounds << nodes }, (_, i) => ({
    last: i >> nodes,
    hearers: i % 2 ** nodes,
  }));
  const holds = (inputs: number[], plan: typeof fates): boolean => {
    if (plan.length < nodes) {
      const mayCrash = plan.filter(({ last }) => last < rounds).length < crashes;
      // A node sends nothing to itself.
      const own = mayCrash ? fates.filter(({ hearers }) => !(hearers & (1 << plan.length))) : [];
      return [{ last: rounds, hearers: 0 }, ...own].every((fate) => holds(inputs, [...plan, fate]));
    }
    let bits = inputs;
    for (let round = 0; round < rounds; round++) {
      const reaches = (from: number, to: number) =>
        from !== to &&
        (round < plan[from]!.last || (round === plan[from]!.last && plan[from]!.hearers & (1 << to)));
      bits = bits.map((own, to, all) =>
        update(
          own,
          all.filter((bit, from) => speaks(from, round, bit) && reaches(from, to)),
          round,
        ),
      );
    }
    const decisions = bits.filter((_, id) => plan[id]!.last === rounds);
    return decisions.every((bit) => bit === decisions[0] && inputs.includes(bit));
  };
  return [...Array(2 ** nodes).keys()].every((bits) =>
    holds(
      ids.map((id) => (bits >> id) & 1),
      [],
    ),
  );
}

describe('the worst crashes agree with theory', () => {
  test.each([4, ...addForRelease(5)])(
    'FloodSet among %i nodes needs f + 1 rounds, which an exhaustive search shows',
    (nodes) => {
      for (const row of compare(floodSet, { nodes, traitors: [1, 2], rounds: [1, 2, 3], strategy }, QUICK)) {
        const holds = row.rounds > row.traitors;
        expect([row.success.rate, row.unsafe.rate]).toEqual(holds ? [1, 0] : [0, 1]);
        expect(explain(row).attack.includes('exhaustive')).toBe(holds);
      }
    },
  );

  test('among too many cases, the search finds the chain of crashes, and claims no proof', () => {
    const [short, enough] = compare(
      floodSet,
      { nodes: 9, traitors: 4, rounds: [4, 5], strategy },
      { ...QUICK, ...FEWER_PLANS },
    );
    expect([short!.success.rate, enough!.success.rate]).toEqual([0, 1]);
    expect(explain(enough!).attack).toContain('a worse one may exist');
  });

  test('one crash splits the majority vote, and blocks two-phase commit', () => {
    expect(compare(majorityVote, { nodes: 5, ...ONE }, QUICK)[0]!.unsafe.rate).toBe(1);
    expect(compare(commit, { nodes: 4, ...ONE }, QUICK)[0]!.undecided.rate).toBe(1);
    // Participants that give up no longer block, but may contradict one that has committed.
    expect(compare(twoPhaseCommit({}, 10), ONE, QUICK)[0]!.unsafe.rate).toBe(1);
  });

  test('no crash makes Paxos unsafe', () => {
    const [row] = compare(paxos, { nodes: 3, traitors: 2, strategy }, QUICK);
    expect(row!.unsafe.rate).toBe(0);
    expect(explain(row!).attack).toContain('exhaustive');
  });

  test.each(Object.entries({ oralMessages, signedMessages, bracha, phaseKing }))(
    '%s tolerates a crash as it does a traitor, even of node 0',
    (_, protocol) => {
      expect(compare(protocol, { nodes: 5, ...ONE }, QUICK)[0]!.success.rate).toBe(1);
    },
  );

  test('a protocol that tolerates a crash may fall to a lie', () => {
    captureWarnings();
    const rows = compare(build(flooding(2), 3), { traitors: 1, strategy: ['crash', 'strongest'] }, QUICK);
    expect(rows.map(({ success }) => success.rate)).toEqual([1, 0]);
  });

  test('under loss, the only 0 is best told to one node, which has one round to tell all', () => {
    const [row] = compare(build(flooding(2), 4), { ...ONE, loss: 0.2 }, { workers: 1 });
    expectRate(row!.success, 0.2 + 0.8 ** 3);
    expect(explain(row!).attack).not.toContain('exhaustive');
  });
});

test('random protocols get the verdicts of an independent enumeration', () => {
  const meet = requireCases('holds', 'one crash breaks it', 'only two crashes break it');
  const random = seedrandom.alea('crashes');
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  captureWarnings();
  for (let i = 0; i < chooseByTier({ ci: 10, release: 25 }); i++) {
    const phases = Array.from({ length: pick([1, 2, 2, 3]) }, () => ({
      kind: pick(['least', 'zeros', 'king', 'majority']),
      king: pick([0, 1, 2, 3]),
    }));
    const rules: Rules = {
      rounds: phases.length,
      speaks: (node, round, bit) =>
        phases[round]!.kind === 'king'
          ? node === phases[round]!.king
          : phases[round]!.kind !== 'zeros' || bit === 0,
      update(bit, heard, round) {
        const { kind } = phases[round]!;
        if (kind === 'majority') return Number(2 * heard.reduce((a, b) => a + b, bit) > heard.length + 1);
        return kind === 'king' ? (heard[0] ?? bit) : Math.min(bit, ...heard);
      },
    };
    const one = survivesCrashes(rules, 4, 1);
    const two = one && survivesCrashes(rules, 4, 2);
    const rows = compare(build(rules, 4), { traitors: [1, 2], strategy }, QUICK);
    expect(
      rows.map(({ success }) => success.rate === 1),
      JSON.stringify(phases),
    ).toEqual([one, two]);
    meet(two ? 'holds' : one ? 'only two crashes break it' : 'one crash breaks it');
  }
});

describe('a protocol of one’s own', () => {
  test('has a case for each input, node, round and subset', () => {
    const [row] = compare(build(flooding(2), 3), ONE, QUICK);
    // Without a crash, or with one in either broadcast or before the decision.
    expect(explain(row!).attack).toContain(`all ${2 ** 3 * (1 + 3 * (2 * 2 ** 2 + 1))} cases`);
  });

  test('with random delays and FIFO channels is searched, and never exhaustively', () => {
    const network = { delay: uniform(0.5, 1.5), fifo: true };
    const rows = compare(
      ({ rounds }: { rounds: number }) => build(flooding(rounds), 4, { network }),
      { traitors: 2, rounds: [2, 3], strategy },
      { ...QUICK, ...FEWER_PLANS },
    );
    expect(rows.map(({ success }) => success.rate)).toEqual([0, 1]);
    expect(explain(rows[1]!).attack).not.toContain('exhaustive');
  });

  test('may toss coins, and never fall silent', () => {
    captureWarnings();
    // Each step copies the state, so a growing inbox makes the search several times slower.
    const [tossing] = compare(textbookBenOr({}, { forgets: !runsReleaseTier }), ONE, {
      ...QUICK,
      plans: chooseByTier({ ci: 3, release: 12 }),
    });
    expect(tossing!.unsafe.rate).toBe(0);
    const [repeating] = compare(system({ nodes: 3, role: beacon }), ONE, QUICK);
    expect(repeating!.undecided.rate).toBe(1);
    for (const row of [tossing, repeating]) expect(explain(row!).attack).not.toContain('exhaustive');
  });

  test('is built for the crashes of each point if it reads `traitors`', () => {
    const rows = compare(
      ({ traitors }: { traitors: number }) => build(flooding(traitors + 1), 4),
      { traitors: [0, 2], strategy },
      QUICK,
    );
    expect(rows.map(({ success, time }) => [success.rate, time.mean])).toEqual([
      [1, 2],
      [1, 6],
    ]);
  });

  test('is built for the crashes also if it meets lies, which no version of it withstands', () => {
    captureWarnings();
    const rows = compare(
      ({ nodes, traitors }: { nodes: number; traitors: number }) => build(flooding(traitors + 1), nodes),
      { nodes: [3, 4], traitors: 1, strategy: ['crash', 'strongest'] },
      QUICK,
    );
    expect(rows.map(({ success }) => success.rate)).toEqual([1, 0, 1, 0]);
  });

  test.each([1, uniform(0.5, 1.5)])(
    'that survives is measured at its slowest crashes, with the delay %j',
    (delay) => {
      // Node i proposes after 10 i ms, so each crash can hold up the decision by 10 ms.
      type Message = { type: 'Bit'; bit: number };
      const adopt = (me: { isDone: boolean }, node: Context<Message, number>, bit: number) => {
        if (me.isDone) return;
        me.isDone = true;
        node.broadcast({ type: 'Bit', bit });
        node.decide(bit);
      };
      const role = machine<{ isDone: boolean }, Message, number>({
        state: () => ({ isDone: false }),
        start: (_, node) => node.setTimer('turn', 10 * node.id),
        on: { Bit: (me, { bit }, _, node) => adopt(me, node, bit) },
        timer: { turn: (me, node) => adopt(me, node, node.input) },
      });
      const rows = compare(
        system({ nodes: 4, role, network: { delay } }),
        { traitors: [0, 1, 2], strategy },
        QUICK,
      );
      expect(rows.map(({ success }) => success.rate)).toEqual([1, 1, 1]);
      expect(rows.map(({ time }) => Math.round(time.mean))).toEqual([1, 11, 21]);
      expect(explain(rows[2]!).attack).toMatch(/inputs are.*node 0 crashes.*node 1 crashes/);
      expect(curve(rows, { x: 'traitors', y: 'messages' }).caption).toContain('may cost more messages');
    },
  );

  test('withstands one fault, even if the grid goes beyond its limit', () => {
    captureWarnings();
    const rows = compare(
      ({ nodes, traitors }: { nodes: number; traitors: number }) =>
        system({ nodes, role: phaseKingNode(traitors, 2) }),
      { nodes: 5, traitors: [1, 2], strategy: ['crash', 'silent'] },
      { ...QUICK, plans: 4, limits: { steps: 30_000 } },
    );
    expect(rows.filter(({ traitors }) => traitors === 1).map(({ success }) => success.rate)).toEqual([1, 1]);
  });

  test('must decide some node’s input, unless the grid also has traitors', () => {
    captureWarnings();
    const indecisive = build(
      { ...flooding(2), update: (bit, heard) => (heard.every((one) => one === bit) ? bit : 2) },
      3,
    );
    const rate = (strategies: string[]) =>
      compare(indecisive, { traitors: 1, strategy: strategies }, QUICK)[0]!.success.rate;
    expect([rate(['crash']), rate(['crash', 'silent'])]).toEqual([0, 1]);
    expect(explain(compare(indecisive, ONE, QUICK)[0]!).attack).toContain("violates 'validity'");
  });

  test('gets its slowest inputs without a crash too, so that no crash is blamed for them', () => {
    const role = machine<object, never, number>({
      state: () => ({}),
      start: (_, node) => node.setTimer('done', node.input === 1 ? 2 : 6),
      timer: { done: (_, node) => node.decide(node.input) },
    });
    const rows = compare(
      system({ nodes: 3, role }),
      { traitors: [0, 1], strategy },
      { ...QUICK, properties: [termination] },
    );
    expect(rows.map(({ time }) => time.mean)).toEqual([6, 6]);
  });

  test('that never falls silent is warned that a later crash could undo its own outcome', () => {
    const warnings = captureWarnings();
    const success = ({ nodes }: End) =>
      nodes.every(({ crashed, decided }) => crashed || decided !== undefined);
    compare(system({ nodes: 3, role: beacon }), ONE, { ...QUICK, plans: 4 });
    expect(warnings()).not.toContain('only crashes before');
    compare(system({ nodes: 3, role: beacon, outcomes: { success } }), ONE, { ...QUICK, plans: 4 });
    expect(warnings()).toContain('only crashes before');
  });

  test('is not called exhaustively searched without saying that its inputs were kept', () => {
    const hasty = build(flooding(1), 4, { inputs: [0, 1, 0, 1] });
    const rows = compare(hasty, { traitors: [0, 1], strategy }, { ...QUICK, values: 'fixed' });
    expect(curve(rows, { x: 'traitors', y: 'success' }).caption).toMatch(/exhaustive.*fixed inputs/);
  });

  test('may have an outcome that knows only of crashes', () => {
    const success = ({ nodes }: End) => nodes.every(({ crashed, decided }) => crashed || decided === 0);
    const [row] = compare(build(flooding(2), 3, { inputs: [0, 0, 1], outcomes: { success } }), ONE, QUICK);
    expect(row!.success.rate).toBe(1);
  });

  test.each([1, uniform(0.5, 1.5)])(
    'is unsafe even where its own outcome holds, with the delay %j',
    (delay) => {
      const success = ({ nodes }: End) =>
        nodes.every(({ crashed, decided }) => crashed || decided !== undefined);
      const hasty = build(flooding(1), 3, { inputs: [0, 1, 1], network: { delay }, outcomes: { success } });
      const [row] = compare(hasty, ONE, { ...QUICK, plans: 12 });
      expect([row!.success.rate, row!.unsafe.rate]).toEqual([1, 1]);
    },
  );

  test('may lose a decision with the only node that has made it', () => {
    const success = ({ nodes }: End) =>
      nodes.every(({ crashed, decided }) => !crashed || decided === undefined);
    const [row] = compare(build(flooding(1), 2, { inputs: [0, 1], outcomes: { success } }), ONE, QUICK);
    expect(row!.success.rate).toBe(0);
    expect(explain(row!).attack).toContain('crashes just after it decides');
  });

  test('sends one type of message before the next, which may then reach any subset', () => {
    const role = machine<{ heard: string }, { type: 'Write' } | { type: 'Done' }>({
      state: () => ({ heard: '' }),
      start(_, node) {
        if (node.id !== 0) return;
        node.send(2, { type: 'Write' });
        node.broadcast({ type: 'Done' });
      },
      on: {
        Write(me) {
          me.heard += 'W';
        },
        Done(me) {
          me.heard += 'D';
        },
      },
    });
    const canHear = (...heard: string[]): boolean => {
      const success = ({ nodes: [, ...others] }: End<{ heard: string }>) =>
        others.some(({ crashed, state }, i) => crashed || state.heard !== heard[i]);
      return compare(system({ nodes: 3, role, outcomes: { success } }), ONE, QUICK)[0]!.success.rate === 0;
    };
    captureWarnings();
    expect([canHear('', 'WD'), canHear('D', '')]).toEqual([true, false]);
  });

  test('gives the same rows with any number of workers', () => {
    const [alone, shared] = [1, 2].map((workers) =>
      compare(build(flooding(2), 3), { ...ONE, loss: [0.1, 0.2] }, { workers, plans: 24 }),
    );
    expect(shared).toEqual(alone);
  });
});

describe('the row shows its crashes', () => {
  test('in sentences that match the replay', () => {
    const [row] = compare(build(flooding(2), 4), { traitors: 2, strategy }, QUICK);
    const { events, messages, byzantine } = run(row!);
    const crashes = events.filter(({ kind }) => kind === 'crash');
    expect([crashes.map(({ time }) => time), byzantine]).toEqual([[0, 2], []]);
    for (const { node, time } of crashes) {
      const last = messages.filter(({ from, sent }) => from === node && sent >= time);
      expect(last).toHaveLength(1);
      expect(explain(row!).attack).toContain(
        `At ${time} ms, node ${node} crashes while sending Bit(bit 0), which goes to node ${last[0]!.to}, but not`,
      );
    }
    expect(String(explain(row!))).not.toMatch(/traitor/);
  });

  test('without the decision of an interrupted step', () => {
    const { events, end } = run(compare(twoPhaseCommit({}, 10), ONE, QUICK)[0]!);
    expect(end.nodes[0]).toMatchObject({ crashed: true, decisions: [] });
    expect(events.filter(({ node, decided }) => node === 0 && decided !== undefined)).toEqual([]);
  });

  test('as faulty nodes in a figure', () => {
    const rows = compare(floodSet, { nodes: 3, traitors: [0, 1], rounds: [1, 2], strategy }, QUICK);
    for (const figure of [
      curve(rows, { x: 'rounds', y: 'success' }),
      curve(rows, { x: 'traitors', y: 'success' }),
      heatMap(rows, { x: 'rounds', y: 'traitors' }),
    ]) {
      expect(figure.caption).toMatch(/faulty nodes.*exhaustive/);
      expect(JSON.stringify([figure.caption, figure.alt, figure.layout, figure.data])).not.toMatch(
        /traitor/i,
      );
    }
  });

  test('with a mark on a perfect rate from few random cases', () => {
    const rows = compare(floodSet, { nodes: [3, 9], rounds: [1, 2], ...ONE }, { ...QUICK, plans: 4 });
    expect(rows.filter(({ success }) => hasFewAttacks(success))).toMatchObject([{ nodes: 9, rounds: 2 }]);
  });
});

describe('other crashes', () => {
  test('the axis of `down` says that the nodes never start', () => {
    const rows = compare(announce(), { nodes: 3, down: [0, 1] }, QUICK);
    expect(JSON.stringify(curve(rows, { x: 'down', y: 'success' }).layout)).toContain('down from the start');
  });

  test('a silent or stopped node need not decide, but one that has yet to stop must', () => {
    captureWarnings();
    const rate = (last: typeof silent) =>
      compare(announce({ role: (id) => (id === 2 ? last : listener) }), { nodes: 3 }, QUICK)[0]!.success.rate;
    expect([silent, stopping(listener, { after: 0 }), stopping(silent, { after: 1 })].map(rate)).toEqual([
      1, 1, 0,
    ]);
  });
});
