// @module-tag long
import { describe, expect, test } from 'vitest';
import { type Exploration, explore, exploreSteps } from '../../../src/engines/explore/explore.js';
import { consistency } from '../../../src/engines/properties/properties.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../../src/experiments/paxos/reference-paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { stateGraph } from '../../../src/figures/diagrams/state-graph/state-graph.js';
import type { Figure } from '../../../src/figures/figure/figure.js';
import { displayBundle } from '../../../src/figures/saving/save.node.js';
import { broadcast, cancelTimer, decide, send, setTimer, toss } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';
import { labelsOf, type Trace, the, tracesOf } from '../inspect-figure.js';

type Drawn = Trace & {
  readonly name: string;
  readonly showlegend: boolean;
  readonly text: readonly string[];
};
const findTraces = (figure: Figure, kind: string) => tracesOf(figure, kind) as Drawn[];

/** Lists every state with its position and legend name. */
const statesOf = (figure: Figure) =>
  findTraces(figure, 'state').flatMap(({ x, y, name, hovertext, marker }) =>
    x.map((_, i) => {
      const hover = the(hovertext[i]);
      return {
        x: x[i] as number,
        y: y[i] as number,
        name,
        hover,
        marker,
        id: Number(hover.match(/^state (\d+)/)?.[1]),
      };
    }),
  );

/** Splits a trace into arrows, which nulls separate. */
const arrowsOf = (figure: Figure, kind: 'step' | 'fault') =>
  tracesOf(figure, kind).flatMap(({ x, y }) => {
    const gaps = x.flatMap((at, i) => (at === null ? [i] : []));
    return gaps.map((gap, i) => {
      const from = i === 0 ? 0 : the(gaps[i - 1]) + 1;
      return { x: x.slice(from, gap) as number[], y: y.slice(from, gap) as number[] };
    });
  });

const countOf = (figure: Figure, what: string) => figure.rows.filter((row) => row.what === what).length;
const countByGroup = (figure: Figure) =>
  Object.fromEntries(findTraces(figure, 'state').map(({ name, x }) => [name, x.length]));

/** Two nodes exchange letters and decide the alphabetically first, or their own after a timeout. */
const impatient = system({
  nodes: 2,
  inputs: ['A', 'B'],
  role: role<{ input: string }, { type: 'Mine'; letter: string }>({
    start: ({ input }) => [
      { input: input as string },
      setTimer('wait', 1),
      broadcast({ type: 'Mine', letter: input as string }),
    ],
    on: {
      Mine: (me, { letter }) => [me, decide([letter, me.input].sort()[0] as string), cancelTimer('wait')],
    },
    timer: { wait: (me) => [me, decide(me.input)] },
  }),
});

describe('the state graph of Two Generals with three messages and any losses', () => {
  const figure = stateGraph(explore(twoGenerals({ messages: 3 }), { faults: { lose: 'any' } }), {
    names: ['General A', 'General B'],
  });

  test('has a dot for each of the eight states', () => {
    expect(
      statesOf(figure)
        .map(({ id }) => id)
        .sort(),
    ).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    expect(countOf(figure, 'state')).toBe(1 + 2 * 3 + 1);
  });

  test('has an arrow for each transition, dashed and lighter for losses', () => {
    expect(arrowsOf(figure, 'step')).toHaveLength(1 + 3);
    expect(arrowsOf(figure, 'fault')).toHaveLength(3);
    const [step] = tracesOf(figure, 'step');
    const [fault] = tracesOf(figure, 'fault');
    expect(step?.line?.dash).toBe('solid');
    expect(fault?.line?.dash).not.toBe('solid');
    expect(Number.parseInt(the(fault?.line?.color).slice(1), 16)).toBeGreaterThan(
      Number.parseInt(the(step?.line?.color).slice(1), 16),
    );
  });

  test('places the initial state on the left, with an entry arrow', () => {
    const first = the(statesOf(figure).find(({ id }) => id === 0));
    expect(first.x).toBe(Math.min(...statesOf(figure).map(({ x }) => x)));
    const [arrow] = tracesOf(figure, 'first');
    expect([arrow?.x[1], arrow?.y[1]]).toEqual([first.x, first.y]);
    expect(arrow?.x[0]).toBeLessThan(first.x);
  });

  test('circles the terminal states', () => {
    const [rings] = tracesOf(figure, 'end');
    expect(rings?.x).toHaveLength(3 + 1);
    const places = statesOf(figure)
      .filter(({ hover }) => hover.includes('terminal state'))
      .map(({ x, y }) => [x, y]);
    expect(rings?.x.map((x, i) => [x, rings.y[i]])).toEqual(expect.arrayContaining(places));
    expect(places).toHaveLength(4);
  });

  test('colours states by decision, and explains the colours in the legend', () => {
    // General A decides when the second message arrives. The third is then in transit, lost or delivered.
    expect(countByGroup(figure)).toEqual({ 'nothing decided': 5, 'attack decided': 3 });
    const colours = findTraces(figure, 'state').map(
      ({ marker }) => (marker as unknown as { color: string }).color,
    );
    expect(new Set(colours).size).toBe(2);
    expect(findTraces(figure, 'legend').map(({ name }) => name)).toEqual(['loss', 'terminal']);
    expect(findTraces(figure, 'state').every(({ showlegend }) => showlegend)).toBe(true);
  });

  test('shows the node states and the messages in transit when hovering over a state', () => {
    const description = the(statesOf(figure).find(({ id }) => id === 1)).hover;
    expect(description).toMatch(
      /^state 1, 1 step from the initial state: nothing decided<br>General A: arrived 0<br>/,
    );
    expect(description).toMatch(/in transit: Propose\(number 1\) from General A to General B$/);
  });

  test('describes the transition when hovering over an arrow', () => {
    const description = tracesOf(figure, 'hover')[0]?.hovertext ?? [];
    expect(description).toContain('from state 0 to state 1:<br>General A starts');
    expect(description.filter((text) => text.includes('is lost on its way to'))).toHaveLength(3);
  });

  test('labels its arrows, because the graph is small', () => {
    expect(labelsOf(figure)).toEqual(
      expect.arrayContaining(['General A starts', 'Propose 1', 'Acknowledge 2', 'Acknowledge 3']),
    );
  });

  test('has a two-sentence alt text', () => {
    expect(figure.alt.match(/\.( |$)/g)).toHaveLength(2);
    expect(figure.alt).toMatch(/^State graph of two-generals: 8 states as dots.* 7 arrows for 7 transitions/);
    expect(figure.alt).toMatch(/attack decided in 3 states; 4 terminal states\.$/);
  });

  test('has a caption that states the system, the allowed faults and the symbols, but no loss rate', () => {
    expect(figure.caption).toMatch(
      /^Every state of two-generals, 3 messages; any message may be lost: 8 states/,
    );
    expect(figure.caption).toMatch(/ring: terminal state, dashed arrow: loss\.$/);
    expect(figure.caption).not.toMatch(/%/);
  });
});

test('draws all 210 states of Paxos with one leader and three acceptors, with every arrow pointing right', () => {
  const all = explore(referencePaxos({ leaders: 1, acceptors: 3 }));
  const figure = stateGraph(all);
  expect(statesOf(figure)).toHaveLength(210);
  const arrows = arrowsOf(figure, 'step');
  expect(arrows).toHaveLength(all.transitions);
  for (const { x } of arrows)
    for (const [i, at] of x.slice(1).entries()) expect(at).toBeGreaterThan(the(x[i]));
  // All states have distinct positions inside the figure.
  expect(new Set(statesOf(figure).map(({ x, y }) => `${x} ${y}`)).size).toBe(210);
  const { width, height } = figure.layout as { width: number; height: number };
  expect(statesOf(figure).every(({ x, y }) => x > 0 && x < width && y > 0 && y < height)).toBe(true);
  expect(labelsOf(figure)).toEqual([]);
});

test('merges parallel transitions into one arrow, which is solid unless all of them are faults', () => {
  // The receiver ignores the message, so delivery and loss lead to the same state.
  const deaf = system({
    nodes: 2,
    role: role<object, { type: 'Note' }>({
      start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Note' })] : {}),
    }),
  });
  const all = explore(deaf, { faults: { lose: 'any' } });
  expect(all).toMatchObject({ states: 3, transitions: 3 });
  const figure = stateGraph(all);
  expect(arrowsOf(figure, 'step')).toHaveLength(2);
  expect(arrowsOf(figure, 'fault')).toHaveLength(0);
  expect(tracesOf(figure, 'hover')[0]?.hovertext[1]).toBe(
    'from state 1 to state 2:<br>Note from node 0 arrives at node 1<br>Note from node 0 is lost on its way to node 1',
  );
  expect(countOf(figure, 'transition')).toBe(3);
});

test('draws back edges and self-loops as arcs inside the figure', () => {
  const clock = system({
    nodes: 1,
    role: role<{ on: boolean }, never>({
      start: () => [{ on: false }, setTimer('turn', 1), setTimer('tick', 1)],
      timer: { turn: (me) => [{ on: !me.on }, setTimer('turn', 1)], tick: (me) => [me, setTimer('tick', 1)] },
    }),
  });
  const figure = stateGraph(explore(clock));
  const arrows = arrowsOf(figure, 'step');
  // The start, two toggles, and a self-loop at each of the two states.
  expect(arrows).toHaveLength(5);
  expect(arrows.filter(({ x }) => x[0] === x.at(-1))).toHaveLength(2);
  expect(arrows.filter(({ x }) => the(x[0]) > the(x.at(-1)))).toHaveLength(1);
  expect(arrows.filter(({ x }) => x.length > 4)).toHaveLength(3);
  const { height, margin } = figure.layout as { height: number; margin: { t: number } };
  for (const { y } of arrows) for (const at of y) expect(at > margin.t && at < height).toBe(true);
});

test('states with conflicting decisions have their own colour, marker and legend entry', () => {
  const figure = stateGraph(explore(impatient));
  const wrong = the(findTraces(figure, 'state').find(({ name }) => name === 'two values decided'));
  expect(wrong.marker).toMatchObject({ symbol: 'x', color: '#d00000' });
  expect(wrong.hovertext.every((text) => /decided .*A/.test(text) && /decided .*B/.test(text))).toBe(true);
  const broken = explore(impatient, { properties: [consistency] });
  expect(broken.properties[0]?.verdict).toBe('violated');
  expect(Object.keys(countByGroup(figure))).toEqual([
    'nothing decided',
    'A decided',
    'B decided',
    'two values decided',
  ]);
});

describe('when coloured by valency', () => {
  const figure = stateGraph(explore(referencePaxos({ leaders: 2, acceptors: 1 })), { colour: 'valency' });
  const classOf = new Map(
    figure.rows.filter(({ what }) => what === 'state').map((row) => [row.state, row.class]),
  );
  const next = (state: unknown) =>
    figure.rows.filter((row) => row.what === 'transition' && row.state === state).map(({ to }) => to);

  /** Collects the states that are reachable from `state`. */
  const collectReachable = (state: unknown, seen = new Set<unknown>()): Set<unknown> => {
    if (!seen.has(state)) {
      seen.add(state);
      for (const to of next(state)) collectReachable(to, seen);
    }
    return seen;
  };
  const decidedIn = new Map(
    figure.rows.map((row) => [row.what === 'state' ? row.state : null, String(row.decided)]),
  );

  test('a state is bivalent if both values are reachable, and otherwise has the colour of the reachable value', () => {
    expect(classOf.size).toBe(44);
    for (const [state, group] of classOf) {
      const reached = new Set([...collectReachable(state)].map((at) => decidedIn.get(at as number)));
      const one = reached.has('[1]');
      const two = reached.has('[2]');
      expect(group).toBe(one && two ? 'bivalent: 1 or 2' : one ? 'only 1 can follow' : 'only 2 can follow');
    }
  });

  test("the initial state is bivalent, and a univalent state's successors keep its valency", () => {
    expect(classOf.get(0)).toBe('bivalent: 1 or 2');
    for (const [state, group] of classOf) {
      if (group !== 'bivalent: 1 or 2')
        for (const to of next(state)) expect(classOf.get(to as number)).toBe(group);
    }
  });

  test('states from which no decision is reachable form their own group', () => {
    const lossy = stateGraph(
      explore(referencePaxos({ leaders: 1, acceptors: 1 }), { faults: { lose: 'any' } }),
      {
        colour: 'valency',
      },
    );
    // Four messages, each of which may be lost.
    expect(countByGroup(lossy)).toEqual({ 'only 1 can follow': 6, 'no decision can follow': 4 });
  });

  test('valency is correct in a graph with a cycle', () => {
    const coin = system({
      nodes: 1,
      role: role<{ tossed: number }, never>({
        start: () => [{ tossed: 0 }, setTimer('again', 1)],
        timer: { again: (me) => [me, toss('coin', 3)] },
        toss: { coin: (me, face) => (face === 2 ? [me, setTimer('again', 1)] : [me, decide(face)]) },
      }),
    });
    expect(countByGroup(stateGraph(explore(coin), { colour: 'valency' }))).toEqual({
      'bivalent: 0 or 1': 2,
      'only 0 can follow': 1,
      'only 1 can follow': 1,
    });
  });
});

test('marks the unexpanded states of a depth-limited search, and notes them in the caption', () => {
  const part = explore(referencePaxos({ leaders: 2, acceptors: 3 }), { limits: { depth: 3 } });
  const figure = stateGraph(part);
  expect(statesOf(figure)).toHaveLength(part.states);
  const [open] = findTraces(figure, 'open');
  expect(open?.text).toHaveLength(part.waiting);
  expect(statesOf(figure).filter(({ hover }) => hover.includes('not expanded'))).toHaveLength(part.waiting);
  expect(tracesOf(figure, 'end')).toHaveLength(0);
  expect(figure.caption).toMatch(
    /^The states up to 3 steps from the initial state of .*three dots: not expanded\.$/,
  );
  expect(figure.alt).toMatch(/were not expanded\.$/);
});

test('describes crashes, recoveries, FIFO channels, timers and traitors in hover text', () => {
  const figure = stateGraph(explore(impatient, { faults: { crash: 1, recover: 1 }, limits: { depth: 3 } }));
  const description = (tracesOf(figure, 'hover')[0]?.hovertext ?? []).join('\n');
  expect(description).toMatch(/node 0 crashes/);
  expect(description).toMatch(/node 1 recovers/);
  expect(description).toMatch(/timer wait of node 0 fires/);
  expect(statesOf(figure).some(({ hover }) => /node 0, down: /.test(hover))).toBe(true);
  expect(findTraces(figure, 'legend').map(({ name }) => name)).toContain('crash or recovery');

  const letters = system({
    nodes: 2,
    network: { fifo: true },
    role: role<object, { type: 'Letter'; letter: string }>({
      start: ({ id }) =>
        id === 0 ? [{}, ...['b', 'a'].map((letter) => send(1, { type: 'Letter', letter }))] : {},
    }),
  });
  expect(statesOf(stateGraph(explore(letters)))[1]?.hover).toMatch(
    /in transit: Letter\(letter b\) from node 0 to node 1; Letter\(letter a\) from node 0 to node 1$/,
  );

  const lying = stateGraph(
    explore(referencePaxos({ leaders: 1, acceptors: 1 }), {
      faults: { byzantine: { 1: [{ type: 'Pst' }] } },
    }),
  );
  expect(tracesOf(lying, 'hover')[0]?.hovertext.join('\n')).toMatch(/node 1, a traitor, sends Pst to node 0/);
  expect(statesOf(lying)[0]?.hover).toMatch(/node 1: a traitor/);
});

test('decided values are grouped as "another value" once the colour palette is used up', () => {
  const die = (sides: number) =>
    system({
      nodes: 1,
      role: role<object, never>({
        start: () => [{}, toss('die', sides)],
        toss: { die: (me, face) => [me, decide(face)] },
      }),
    });
  const names = (sides: number) => Object.keys(countByGroup(stateGraph(explore(die(sides)))));
  expect(names(6)).toHaveLength(1 + 6);
  expect(names(20)).toHaveLength(1 + 6);
  expect(names(20)).toContain('another value decided');
});

test.each([
  ['a chain of 250 states', 250, 1],
  ['a state with 250 successors', 1, 250],
])('the state dots do not touch and stay inside the figure for %s', (_, length, sides) => {
  const shape = system({
    nodes: 1,
    role: role<{ n: number }, never>({
      start: () => [{ n: 0 }, toss('way', sides)],
      toss: { way: (_, face) => [{ n: face }, ...(length > 1 ? [setTimer('on', 1)] : [])] },
      timer: { on: ({ n }) => (n + 2 < length ? [{ n: n + 1 }, setTimer('on', 1)] : { n: n + 1 }) },
    }),
  });
  const figure = stateGraph(explore(shape));
  const dots = statesOf(figure);
  expect(dots).toHaveLength(251);
  const across = the(the(dots[0]).marker).size as number;
  for (const [i, a] of dots.entries()) {
    for (const b of dots.slice(i + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(across);
  }
  const { width, height } = figure.layout as { width: number; height: number };
  expect(
    dots.every(({ x, y }) => x > across && x < width - across && y > across && y < height - across),
  ).toBe(true);
});

test('escapes HTML in names and messages', () => {
  const htmlSender = system({
    nodes: 2,
    role: role<object, { type: 'Say'; text: string }>({
      start: ({ id }) => (id === 0 ? [{}, send(1, { type: 'Say', text: '<b>x</b>' })] : {}),
      on: { Say: (me, { text }) => [me, decide(text)] },
    }),
  });
  const figure = stateGraph(explore(htmlSender), { names: ['<i>', 'B'] });
  expect(JSON.stringify(figure.data) + JSON.stringify(figure.layout)).not.toMatch(/<\/?(b|i)>/);
  expect(JSON.stringify(figure.data)).toContain('&lt;b&gt;');
});

// `save.test.ts` checks that every file format is deterministic.
test('the same exploration renders the same SVG twice', async () => {
  const draw = () => stateGraph(explore(paxosRound({ nodes: 2 }), { faults: { lose: 'any' } }));
  const one = await displayBundle(draw());
  const two = await displayBundle(draw());
  expect(JSON.stringify(one)).toBe(JSON.stringify(two));
  expect(one['image/svg+xml']).toMatch(/^<svg .*<\/svg>$/s);
});

describe('argument validation', () => {
  const large = explore(referencePaxos({ leaders: 2, acceptors: 3 }), { limits: { depth: 8 } });

  test('refuses more than 300 states, and suggests the greatest depth that fits', () => {
    expect(large.states).toBeGreaterThan(300);
    const attempt = () => stateGraph(large);
    expect(attempt).toThrow(ArgumentError);
    expect(attempt).toThrow(large.states.toLocaleString('en'));
    let description = '';
    try {
      attempt();
    } catch (error) {
      description = (error as Error).message;
    }
    const [, depth, states] = /limits: \{ depth: (\d+) \} \}\) has (\d+) states/.exec(description) ?? [];
    const at = (limit: number) =>
      explore(referencePaxos({ leaders: 2, acceptors: 3 }), { limits: { depth: limit } }).states;
    expect(at(Number(depth))).toBe(Number(states));
    expect(Number(states)).toBeLessThanOrEqual(300);
    expect(at(Number(depth) + 1)).toBeGreaterThan(300);
    expect(description).not.toMatch(/dropDead/);
  });

  test('suggests `dropDead` when losses make the graph too large', () => {
    const lossy = explore(referencePaxos({ leaders: 1, acceptors: 3 }), { faults: { lose: 'any' } });
    expect(() => stateGraph(lossy)).toThrow(/1,117 states.*dropDead: true/);
  });

  test('refuses a breadth-first search that was interrupted or stopped at its state limit', () => {
    expect(() => stateGraph(explore(referencePaxos({ leaders: 2 }), { limits: { states: 100 } }))).toThrow(
      /state limit.*limits: \{ depth: 5 \}/,
    );
    const steps = exploreSteps(twoGenerals({ messages: 20 }), { faults: { lose: 'any' } });
    steps.next();
    const { value } = steps.next('stop');
    expect(value).toMatchObject({ stopped: 'interrupted' });
    expect(() => stateGraph(value as Exploration)).toThrow(/was interrupted/);
  });

  test('refuses to colour an incomplete search by valency', () => {
    const part = explore(referencePaxos({ leaders: 2, acceptors: 3 }), { limits: { depth: 3 } });
    expect(() => stateGraph(part, { colour: 'valency' })).toThrow(/needs every reachable state/);
  });

  test('refuses a copy of an exploration result', () => {
    expect(() => stateGraph({ ...explore(twoGenerals({ messages: 1 })) })).toThrow(
      /object that explore returns.*a copy of one/,
    );
  });
});

test('a graph coloured by valency names the events that lead from a bivalent to a univalent state', () => {
  const all = explore(referencePaxos({ leaders: 2, acceptors: 1 }));
  // The acceptor settles the outcome, by taking one of these two messages before the other.
  const marked = findTraces(stateGraph(all, { colour: 'valency' }), 'decisive');
  expect(marked.map(({ name }) => name).sort()).toEqual(['Begin 1, 1', 'Collect 2']);
  expect(findTraces(stateGraph(all), 'decisive')).toEqual([]);
});

test('the caption and alt text do not call an unnamed protocol "system"', () => {
  const greeter = role<{ heard: number }, { type: 'Hello' }>({
    start: () => [{ heard: 0 }, broadcast({ type: 'Hello' })],
    on: { Hello: (me) => ({ heard: me.heard + 1 }) },
  });
  const { caption, alt } = stateGraph(explore(system({ nodes: 2, role: greeter })));
  expect(caption).toMatch(/^Every state of the protocol/);
  expect(`${caption} ${alt}`).not.toContain('system');
});
