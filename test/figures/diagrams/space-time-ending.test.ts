import { describe, expect, test } from 'vitest';
import {
  type AnyRole,
  attackIn,
  benOr,
  bracha,
  commit,
  compare,
  counterexample,
  type Figure,
  floodSet,
  inRounds,
  machine,
  oralMessages,
  ownBit,
  panels,
  paxosRound,
  raft,
  referencePaxos,
  run,
  scriptedRun,
  silent,
  spaceTime,
  stopping,
  system,
  termination,
  tolerance,
} from '../../../src/index.js';
import { tracesOf } from '../inspect-figure.js';

/** Lists the labels at the ends of the nodes' lines, each after its node. */
const listEndLabels = ({ layout }: Figure): string[] =>
  (layout.annotations as { text: string; xref: string; x: number; y: number }[])
    .filter(({ xref, x }) => xref === 'paper' && x === 1)
    .map(({ text, y }) => `${Math.round(y)} ${text.replace('<br>', ' ')}`);

/** Two-phase commit, with node 0 as the coordinator. */
const twoPhase: AnyRole = machine<{ votes: number }, { type: 'Prepare' | 'Yes' | 'Commit' }>({
  state: () => ({ votes: 0 }),
  start(_, node) {
    if (node.id === 0) node.broadcast({ type: 'Prepare' });
  },
  on: {
    Prepare: (_, __, from, node) => node.send(from, { type: 'Yes' }),
    Yes(me, _, __, node) {
      me.votes += 1;
      if (me.votes < node.nodes - 1) return;
      node.decide('commit');
      node.broadcast({ type: 'Commit' });
    },
    Commit: (_, __, ___, node) => node.decide('commit'),
  },
});
const trio = system({ nodes: 3, role: twoPhase });

describe('a node that would decide without faults', () => {
  const BLOCKED = ['1 never decides', '2 never decides'];

  test('never decides once its coordinator has crashed and nothing is left to happen', () => {
    const blocked = run(system({ nodes: 3, role: twoPhase, faults: { crash: [{ node: 0, at: 1.5 }] } }));
    const figure = spaceTime(blocked);
    expect(figure.caption).toContain(
      'At the end, node 0 has crashed; nodes 1 and 2 are left waiting and never decide.',
    );
    expect(listEndLabels(figure)).toEqual(BLOCKED);
    expect(listEndLabels(spaceTime(blocked, { to: 1 }))).toEqual([]);
  });

  test('is marked in a counterexample, in a row of compare, and beside a stopped node or a traitor', () => {
    const found = counterexample(trio, termination, { faults: { crash: 1 } });
    expect(listEndLabels(spaceTime(found))).toHaveLength(2);
    const [row] = compare(trio, { loss: 1 }, { trials: 2 });
    expect(listEndLabels(spaceTime(row!))).toEqual(['0 never decides', ...BLOCKED]);
    const role = (id: number) => (id === 0 ? stopping(twoPhase, { after: 2 }) : twoPhase);
    expect(listEndLabels(spaceTime(run(system({ nodes: 3, role }))))).toEqual(['0 has stopped', ...BLOCKED]);
    const betrayed = system({ nodes: 3, role: twoPhase, faults: { byzantine: { 0: silent } } });
    expect(listEndLabels(spaceTime(run(betrayed)))).toEqual(BLOCKED);
  });

  test('is only still waiting in a script or a run that stops early', () => {
    const names = ['coordinator', 'A', 'B'];
    const script = ['coordinator -> A, B: Prepare', 'A -> coordinator: Yes', 'coordinator crashes'];
    const scripted = spaceTime(scriptedRun(commit({ participants: 2 }), script, { names }), { names });
    expect(scripted.caption).toContain('coordinator has crashed; A and B are still waiting for a decision.');
    // The coordinator decides at 2 ms, and its Commit would arrive at 3 ms.
    const stopped = spaceTime(run(trio, { until: 2.5 }));
    expect(stopped.caption).toContain('node 0 has decided commit; nodes 1 and 2 are still waiting');
    for (const figure of [scripted, stopped])
      expect(listEndLabels(figure)).toEqual(['1 still waiting', '2 still waiting']);
  });

  test('is marked in a protocol in rounds, whose own outcome the caption gives', () => {
    const role = inRounds({
      rounds: 1,
      values: [1],
      send: () => 1,
      receive(_, heard, __, node) {
        if (!heard.includes(null)) node.decide(1);
      },
    });
    const pair = system({
      nodes: 2,
      role,
      outcomes: { all: ({ nodes }) => nodes.every(({ decided }) => decided === 1) },
    });
    const figure = spaceTime(run(pair, { lose: [1] }));
    expect(listEndLabels(figure)).toEqual(['1 never decides']);
    expect(figure.caption).toContain('The condition “all” does not hold.');
  });
});

describe('no decision is awaited', () => {
  test('of a Paxos acceptor', () => {
    const [row] = compare(paxosRound, { nodes: 3, loss: 1 }, { trials: 2 });
    expect(listEndLabels(spaceTime(row!))).toEqual(['0 never decides']);
  });

  test('of the loser of an election that chance decides', () => {
    const role = machine<object, { type: 'Win' }>({
      state: () => ({}),
      start(_, node) {
        if (node.id === 0) node.toss('winner', 2);
      },
      toss: { winner: (_, face, node) => node.send(face + 1, { type: 'Win' }) },
      on: { Win: (_, __, ___, node) => node.decide('leader') },
    });
    for (const face of [0, 1]) {
      const figure = spaceTime(run(system({ nodes: 3, role }), { faces: [face] }));
      expect(figure.caption).toContain(`At the end, node ${face + 1} has decided leader.`);
      expect(listEndLabels(figure)).toEqual([]);
    }
  });

  test('in an endless protocol in which nobody decides', () => {
    const role = machine<object, { type: 'Beat' }>({
      state: () => ({}),
      start: (_, node) => node.setTimer('beat', 1),
      timer: {
        beat(_, node) {
          node.broadcast({ type: 'Beat' });
          node.setTimer('beat', 1);
        },
      },
    });
    expect(spaceTime(run(system({ nodes: 2, role, until: 3 }))).caption).not.toMatch(/wait|decid/);
  });
});

describe('what explains an ending', () => {
  const script = ['leader -> A: Collect', 'A -> leader: Last', 'leader -> A: Begin', 'A -> leader: Accept'];
  const names = ['leader', 'rival', 'A'];

  test('different inputs are listed under their names once one of them is decided', () => {
    const drawLines = (lines: string[]) =>
      spaceTime(scriptedRun(referencePaxos({ leaders: 2, acceptors: 1 }), lines, { names }), {
        names,
        values: { 1: 'x', 2: 'y' },
      });
    expect(drawLines(script).caption).toContain('Inputs: x at leader; y at rival.');
    expect(drawLines(script.slice(0, 2)).caption).not.toContain('Inputs');
  });

  test('the inputs of nodes that only reply are not listed', () => {
    expect(spaceTime(run(paxosRound({ nodes: 3, loss: 0 }))).caption).not.toContain('Inputs');
  });

  test('a built-in protocol has its rule in the caption, but not its mutant or a system that only shares its name', () => {
    const size = { leaders: 1, acceptors: 3 };
    const intact = referencePaxos(size);
    const namesake = system({
      name: 'paxos',
      nodes: 4,
      role: (id) => intact.roles[id]!,
      inputs: intact.inputs,
    });
    const hasRule = [intact, referencePaxos({ ...size, mutant: 'half-quorum' }), namesake].map((one) =>
      spaceTime(run(one)).caption.includes('Accept from a majority'),
    );
    expect(hasRule).toEqual([true, false, false]);
  });

  test('the rule of a built-in protocol is stated for a row of compare and an attack, but not once its roles are replaced', () => {
    const [row] = compare(floodSet, { nodes: 3, loss: 0.5 }, { trials: 20 });
    expect(spaceTime(row!).caption).toContain('In FloodSet');
    const [attacked] = compare(oralMessages, { nodes: 3, traitors: 1, depth: 1 }, { trials: 20 });
    for (const source of [attacked!, attackIn(tolerance(oralMessages, { nodes: [3], traitors: [1] })).run])
      expect(spaceTime(source).caption).toContain('In oral messages');
    expect(spaceTime(run(system({ ...floodSet({ crashed: 0 }), role: ownBit }))).caption).not.toContain(
      'In FloodSet',
    );
  });

  test('the survivors of Ben-Or’s protocol wait for ever if a majority has crashed', () => {
    expect(listEndLabels(spaceTime(run(benOr({ nodes: 5, crashed: 3 }))))).toEqual([
      '3 never decides',
      '4 never decides',
    ]);
  });

  test('a node that swallows a message has an open dot, and one that passes it on does not', () => {
    const role = machine<object, { type: 'Ask' }>({
      state: () => ({}),
      start: (_, node) => (node.id === 0 ? node.send(1, { type: 'Ask' }) : undefined),
      on: { Ask: (_, ask, __, node) => (node.id === 1 ? node.send(2, ask) : undefined) },
    });
    expect(tracesOf(spaceTime(run(system({ nodes: 3, role }))), 'still')).toMatchObject([{ x: [2], y: [2] }]);
  });

  test('the caption tells the faults and the first decision in their order, overlapping bars and the final state', () => {
    const role = machine<{ count: number }, { type: 'Pay'; id: number }>({
      state: () => ({ count: 0 }),
      start: (_, node) => (node.id === 0 ? node.broadcast({ type: 'Pay', id: 7 }) : undefined),
      on: {
        Pay(me, _, __, node) {
          me.count++;
          node.decide('paid');
        },
      },
    });
    const shops = system({ nodes: 4, role, faults: { crash: [{ node: 0, at: 0.5 }] } });
    const { caption } = spaceTime(run(shops, { lose: [1] }), {
      names: ['A', 'B', 'C', 'D'],
      state: ['count'],
      bars: { paid: (state: { count: number }) => state.count > 0 },
    });
    expect(caption).toContain(
      '“Pay 7” from A to B is lost; A crashes at 0.5 ms; C decides paid on receiving “Pay 7” from A.',
    );
    expect(caption).toContain('C and D overlap from 1 ms to the end');
    expect(caption).toContain('count = 0 at B; count = 1 at C and D');
    expect(caption).toContain('Pay(id)');
  });

  test('a decision is told before the loss of the message that announces it', () => {
    expect(spaceTime(run(commit(), { lose: [9] })).caption).toMatch(
      /node 0 decides commit[^;]*; “Commit” .* is lost/,
    );
  });

  test("the user's explanation replaces the account, but not the ending", () => {
    const { caption } = spaceTime(run(commit(), { lose: [9] }), {
      explanation: 'The verdict never arrives.',
    });
    expect(caption).toMatch(/The verdict never arrives\. At the end, .* node 3 is left waiting/);
    expect(caption).not.toContain('In this');
  });

  test('a lying lieutenant violates IC2 among three generals, but not among four', () => {
    const captions = [3, 4].map(
      (nodes) =>
        spaceTime(
          run(oralMessages({ nodes, depth: 1, loss: 0, commander: 'loyal', strategy: 'liar' }), {
            faces: [1],
          }),
        ).caption,
    );
    expect(captions.map((caption) => caption.includes('violates IC2'))).toEqual([true, false]);
  });

  test('two parts of a run in panels name their system once', () => {
    const whole = run(commit());
    const { caption } = panels([spaceTime(whole, { to: 1.5 }), spaceTime(whole, { from: 1.5 })]);
    expect(caption.match(/One run of/g)).toHaveLength(1);
  });

  test('a vote that is dropped at the moment of a crash has its cross beside the octagon', () => {
    const figure = spaceTime(run(commit({ crash: 1 })));
    expect(figure.caption).toContain('node 0 crashes at 2 ms, just before “Yes” from node 3 arrives');
    const [lost] = tracesOf(figure, 'lost');
    const heights = (lost!.y as (number | null)[]).filter((y) => y !== null);
    expect(Math.min(...heights)).toBeGreaterThan(0.2);
  });

  test('the legend entries of two bars are separate groups, which plotly sets side by side', () => {
    const figure = spaceTime(run(commit()), { bars: { first: () => true, second: () => true } });
    const groups = tracesOf(figure, 'legend').map(({ legendgroup }) => legendgroup);
    expect(groups.length).toBeGreaterThan(1);
    expect(new Set(groups).size).toBe(groups.length);
  });

  test('a long run of Raft says who leads, labels its crash, and shortens its labels unless a part is chosen', () => {
    const calm = raft({ nodes: 3, loss: 0 });
    const leader = run(calm, { until: 350 }).end.nodes.findIndex(
      ({ state }) => (state as { role: string }).role === 'leader',
    );
    const crashed = run(system({ ...calm, faults: { crash: [{ node: leader, at: 350 }] } }), { until: 700 });
    const whole = spaceTime(crashed);
    expect(whole.caption).toMatch(
      new RegExp(`“leader” marks node ${leader} from .* to 350 ms and .* to the end`),
    );
    expect(JSON.stringify(whole.layout.annotations)).toContain('crashes');
    expect(whole.caption).toContain('only the type');
    expect(spaceTime(crashed, { from: 500, to: 600 }).caption).toContain('Message fields');
  });

  test("a traitor's tosses are not drawn, and messages that a node sends to itself are mentioned", () => {
    const { caption } = spaceTime(
      run(bracha({ nodes: 4, traitors: 1, sender: 'traitor', strategy: 'equivocate' })),
    );
    expect(caption).not.toContain('toss');
    expect(caption).toContain('to itself count, but are not drawn');
  });
});
