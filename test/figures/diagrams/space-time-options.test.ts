import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import type { Move } from '../../../src/engines/state-space/moves.js';
import { replay } from '../../../src/engines/state-space/replay.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { cutAt } from '../../../src/experiments/snapshots/consistent-cut.js';
import { type SpaceTimeOptions, spaceTime } from '../../../src/figures/diagrams/space-time/space-time.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { broadcast, send, setTimer } from '../../../src/model/actions.js';
import { together } from '../../../src/model/compose-roles.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { Accept, Begin, Collect } from '../../../src/protocols/index.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { axisOf, labelsOf, pathsOf, the, tracesOf } from '../inspect-figure.js';

const deliver = (from: number, to: number, message: unknown) =>
  ({ move: 'deliver', from, to, message }) as Move;
/** A whole round with two acceptors, which report `accepted`. The value is always leader 0's. */
const playRound = (leader: number, acceptors: number[], accepted: unknown[]): Move[] => [
  { move: 'start', node: leader },
  ...acceptors.map((to) => deliver(leader, to, Collect(leader + 1))),
  ...acceptors.map((from, i) =>
    deliver(from, leader, { type: 'Last', round: leader + 1, accepted: accepted[i] }),
  ),
  ...acceptors.map((to) => deliver(leader, to, Begin(leader + 1, 1))),
  ...acceptors.map((from) => deliver(from, leader, Accept(leader + 1, 1))),
];
const moves = [
  ...playRound(0, [2, 3], [null, null]),
  ...playRound(1, [3, 4], [{ round: 1, value: 1 }, null]),
];
const twoRounds = replay(referencePaxos(), moves);
const countArrows = (figure: Figure, fate: string) => tracesOf(figure, fate).flatMap(pathsOf).length;

describe('the diagram of a replayed Paxos run with two rounds', () => {
  const figure = spaceTime(twoRounds, { values: { 1: 'x' }, chosen: 2 });

  test('has a colour and a dash for each round', () => {
    const legend = tracesOf(figure, 'legend');
    expect(legend).toMatchObject([{ name: 'round 1' }, { name: 'round 2' }]);
    expect(legend[0]?.line?.dash).not.toBe(legend[1]?.line?.dash);
    expect(tracesOf(figure, 'arrived').map((trace) => pathsOf(trace).length)).toEqual([8, 8]);
  });

  test('labels every reply and every broadcast, and shows the accepted value that each Last (promise) message reports', () => {
    const labels = labelsOf(figure).map((text) => text.replace('<br>', ' '));
    expect(labels.filter((text) => /^(Last|Accept) /.test(text))).toHaveLength(8);
    expect(labels).toEqual(expect.arrayContaining(['Collect 1', 'Begin 1, x', 'Collect 2']));
    expect(labels).toEqual(expect.arrayContaining(['Last 2, (1, x)', 'Begin 2, x', 'decides x']));
  });

  test('prints each change of the acceptors’ state', () => {
    const changes = ['promised 1', 'accepted (1, x)', 'promised 2', 'accepted (2, x)'];
    const printed = labelsOf(figure).filter((text) => /^(promised|accepted)/.test(text));
    expect(printed).toEqual(changes.flatMap((change) => [change, change]));
  });

  test('marks a value as chosen at the acceptance that completes a quorum', () => {
    const steps = the(axisOf(figure, 'x').tickvals);
    expect(tracesOf(figure, 'mark')[0]).toMatchObject({ x: [steps[6], steps[15]], y: [3, 4] });
    expect(figure.alt).toContain('x chosen at step 7 and x chosen again at step 16');
  });

  test('omits undelivered messages with a note, and keeps them in its data rows', () => {
    expect(countArrows(figure, 'under way')).toBe(0);
    expect(labelsOf(figure).join().replaceAll('<br>', ' ')).toContain(
      '4 undelivered messages are not drawn (Collect, Begin).',
    );
    expect(figure.rows.filter(({ what }) => what === 'message')).toHaveLength(20);
    expect(countArrows(spaceTime(twoRounds, { undelivered: 'show' }), 'under way')).toBe(4);
  });

  test('draws the undelivered messages if no message was delivered', () => {
    const start = spaceTime(replay(referencePaxos({ acceptors: 4 }), moves.slice(0, 1)));
    expect(countArrows(start, 'under way')).toBe(4);
  });

  test('draws undelivered messages in grey if there are only a few', () => {
    const early = spaceTime(replay(referencePaxos(), moves.slice(0, 2)));
    expect(tracesOf(early, 'under way')).toMatchObject([{ name: 'undelivered' }]);
    expect(JSON.stringify(early.layout.annotations)).toContain('3 undelivered messages are drawn in grey.');
  });

  test('accepts custom colours, states, marks and highlights', () => {
    const own = spaceTime(twoRounds, {
      colour: 'type',
      state: ({ phase }: { phase?: string }) => phase,
      marks: ({ time }, states: readonly { promised?: number }[]) =>
        time === 2 && `promises ${states.map(({ promised }) => promised ?? '').join('')}`,
      highlight: ({ from, to }) => from === 3 && to === 1,
    });
    expect(new Set(tracesOf(own, 'arrived').map(({ name }) => name)).size).toBe(4);
    expect(labelsOf(own)).toEqual(expect.arrayContaining(['done', 'promises 110']));
    expect(countArrows(own, 'highlight')).toBe(2);
  });

  test.each([
    [['B -> two: Last'], [14]],
    [['B -> two: Last 2, (1, x)'], [14]],
    [['B -> two'], [14, 19]],
    [
      ['one -> A, B: Collect', 3],
      [1, 2, 3],
    ],
  ])('highlights %j by the names of the nodes', (lines, numbers) => {
    const options = { names: ['one', 'two', 'A', 'B', 'C'], values: { 1: 'x' } };
    expect(spaceTime(twoRounds, { ...options, highlight: lines }).data).toEqual(
      spaceTime(twoRounds, { ...options, highlight: numbers }).data,
    );
  });
});

describe('the diagram of a simulated run with a network partition', () => {
  type State = { role: string; heard: number };
  const claimant = role<State, { type: 'Claim' }>({
    start: ({ id }) => [{ role: 'follower', heard: 0 }, setTimer('claim', 1 + 3 * id)],
    timer: { claim: (me) => [{ ...me, role: 'leader' }, broadcast({ type: 'Claim' })] },
    on: { Claim: (me) => ({ role: 'follower', heard: me.heard + 1 }) },
  });
  const split = (groups: number[][]) =>
    run(system({ nodes: 3, role: claimant, network: { partitions: [{ from: 0.5, until: 3, groups }] } }));
  const figure = spaceTime(split([[0, 1]]));

  test('draws the partition as a band, in which the arrow of a dropped message ends', () => {
    const band = the(pathsOf(the(tracesOf(figure, 'partition')[0]))[0]);
    expect(new Set(band.map(({ x }) => x))).toEqual(new Set([0.5, 3]));
    expect(new Set(band.map(({ y }) => y))).toEqual(new Set([1.3, 1.7]));
    expect(tracesOf(figure, 'lost').flatMap(pathsOf)[0]?.at(-1)?.y).toBeCloseTo(1.5, 0);
  });

  test("lists the partition's groups in a label if their nodes are not adjacent", () => {
    expect(labelsOf(spaceTime(split([[0, 2]]))).join()).toContain('{node 0, node 2} and {node 1}');
  });

  test("draws a bar along a node's line while that node is the leader", () => {
    const bars = tracesOf(figure, 'bar').map(({ x, y }) => [y[0], ...x]);
    expect(bars).toEqual([
      [0, 1, 5],
      [1, 4, 8],
      [2, 7, axisOf(figure, 'x').range[1]],
    ]);
  });

  test('prints states at a cut, and can hide the names of timers', () => {
    const one = split([[0, 1]]);
    const labels = labelsOf(
      spaceTime(one, { cuts: { now: cutAt(one, 3) }, atCut: 'heard', timerNames: false }),
    );
    expect(labels.filter((text) => text.startsWith('heard'))).toEqual([
      'heard = 0',
      'heard = 1',
      'heard = 0',
    ]);
    expect(labels).not.toContain('claim');
    expect(labelsOf(figure)).toContain('claim');
  });
});

test.each([
  [{ state: ['promissed'] }, /'promissed', which no node's state has. Use one of .*promised/],
  [{ colour: 'ballot' }, /no message has the field 'ballot'/],
  [{ highlight: [21] }, /highlight.* 1 to 20/],
  [{ highlight: ['Last'] }, /Write 'A -> B: Type'/],
  [{ highlight: ['B -> node 1'] }, /no node 'B'. The nodes are node 0, /],
  [{ highlight: ['node 2, node 3 -> node 1: Last'] }, /No Last goes from node 2 to node 1/],
  [{ undelivered: 'no' }, /undelivered/],
  [{ chosen: 6 }, /chosen/],
  [{ bars: { leader: true } }, /bars\.leader/],
  [{ atCut: 'promised' }, /Pass `cuts` too/],
  [{ values: { 1: 2 } }, /values\.1/],
])('spaceTime() rejects the invalid options %j', (options, message) => {
  const draw = () => spaceTime(twoRounds, options as SpaceTimeOptions);
  expect(draw).toThrow(ArgumentError);
  expect(draw).toThrow(message);
});

describe('spaceTime() with `state: true`', () => {
  /** Node 0 asks itself and node 1. Each then takes the state `changed`. */
  const change = (initial: object, changed: object): AnyRole => ({
    start: ({ id }) => (id === 0 ? [initial, send(0, { type: 'Ask' }), send(1, { type: 'Ask' })] : initial),
    on: { Ask: () => changed },
  });
  const listNotes = (role: AnyRole): string[] =>
    labelsOf(spaceTime(run(system({ nodes: 2, role })), { state: true })).filter((text) => / 3$/.test(text));
  const client: AnyRole = { start: () => ({}) };
  const acceptor = change({ promised: 0, count: 0 }, { promised: 3, count: 3 });

  test.each<[string, AnyRole, string]>([
    ['a composed role', together({ acceptor, client }), 'promised 3'],
    ['a nested composed role', together({ outer: together({ acceptor, client }), client }), 'promised 3'],
    [
      'a component whose only standard field is `term`',
      together({ server: change({ term: 0, count: 0 }, { term: 3, count: 3 }), client }),
      'term = 3',
    ],
    [
      "a state that wraps the protocol's state and adds its own fields",
      change({ inner: { promised: 0 }, count: 0 }, { inner: { promised: 3 }, count: 3 }),
      'promised 3',
    ],
    [
      'a state with no standard field such as `promised` or `term`',
      together({ other: change({ highest: 0 }, { highest: 3 }), client }),
      'highest = 3',
    ],
    [
      'components with a field of the same name',
      change({ sent: { n: 0 }, got: { n: 3 } }, { sent: { n: 3 }, got: { n: 3 } }),
      'sent.n = 3',
    ],
    ['an object whose keys are paths', change({ tree: { '0.0': 0 } }, { tree: { '0.0': 3 } }), 'tree = 3'],
    [
      'objects keyed by node',
      change({ votes: { 1: 3 }, acks: {} }, { votes: { 1: 3 }, acks: { 1: 3 } }),
      'acks = 3',
    ],
    [
      'an acceptor beside a leader that counts acceptances',
      together({ leader: change({ accepted: 0 }, { accepted: 3 }), acceptor }),
      'promised 3',
    ],
  ])('prints the relevant state change for %s', (_, role, note) => {
    expect(listNotes(role)).toEqual([note, note]);
  });

  test('does not print the fields of a stored message as state changes', () => {
    const storing = change({ last: null }, { last: { type: 'Vote', term: 3, votedFor: 3 } });
    expect(listNotes(storing)).toEqual([]);
  });
});

test('two arrows that cross are both labelled in a small diagram', () => {
  const relay: AnyRole = {
    start: ({ id }) =>
      id === 0 ? [{}, broadcast({ type: 'Order', text: '[0]: 1' })] : [{}, setTimer('round', 2)],
    timer: {
      round: (me, { id }) => [
        me,
        send(3 - id, { type: 'Order', text: `[0,${id}]: ${id - 1}` }),
        setTimer('end', 2),
      ],
      end: (me) => me,
    },
  };
  const figure = spaceTime(run(system({ nodes: 3, role: relay })), { label: 'text', timerNames: false });
  const labels = labelsOf(figure).filter((text) => text.startsWith('['));
  expect(labels.sort()).toEqual(['[0,1]: 0', '[0,2]: 1', '[0]: 1', '[0]: 1']);
});
