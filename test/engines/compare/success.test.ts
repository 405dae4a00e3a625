/** What `success`, `unsafe` and `undecided` mean for a lock, an election, a client of replicas and a broadcast. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  always,
  atEnd,
  type ComparedProtocols,
  type ComparisonResult,
  type Context,
  compare,
  consistency,
  decisionsIn,
  type End,
  explain,
  exponential,
  type Grid,
  machine,
  paxosRound,
  run,
  silent,
  stopping,
  system,
  termination,
  unanimity,
} from '../../../src/index.js';
import { announce, captureWarnings, expectRate } from './protocols.js';

const once = { trials: 400, workers: 1 };
function listWarnings() {
  const read = captureWarnings();
  return () => read().split('\n').filter(Boolean);
}
const readRates = ({ success, unsafe, undecided }: ComparisonResult) => [
  success.rate,
  unsafe.rate,
  undecided.rate,
];

type Node = Context<{ type: string; value?: number }, unknown>;
type Server = { holder: number | null; queue: number[] };
type Clients = End<{ inside: boolean; done: boolean }>;
type Generals = End<{ plan: string }>;

/** Node 0 lends a lock to two clients, and takes it back after `lease` ms. Without loss, they overlap with probability exp(-lease / 10). */
function leaseLock({ lease }: { lease: number }, parts = {}) {
  function grant(me: Server, node: Node) {
    me.holder = me.queue.shift() ?? null;
    if (me.holder === null) return;
    node.send(me.holder, { type: 'Grant' });
    node.setTimer('expire', lease);
  }
  const server = machine<Server, { type: 'Request' | 'Release' | 'Grant' }>({
    state: () => ({ holder: null, queue: [] }),
    on: {
      Request(me, _, from, node) {
        me.queue.push(from);
        if (me.holder === null) grant(me, node);
      },
      Release(me, _, from, node) {
        if (from !== me.holder) return;
        node.cancelTimer('expire');
        grant(me, node);
      },
    },
    timer: { expire: grant },
  });
  const client = machine({
    state: () => ({ inside: false, done: false }),
    start: (_, node) => node.send(0, { type: 'Request' }),
    on: {
      Grant(me, _message, _from, node) {
        me.inside = true;
        node.setTimer('leave', exponential(10));
      },
    },
    timer: {
      leave(me, node) {
        Object.assign(me, { inside: false, done: true });
        node.send(0, { type: 'Release' });
      },
    },
  });
  const outcomes = { success: areServed, unsafe: areBothInside };
  return system({ nodes: 3, role: (id) => (id === 0 ? server : client), outcomes, ...parts });
}
const areBothInside = ({ nodes }: Clients) => nodes.filter(({ state }) => state.inside).length > 1;
const areServed = ({ nodes }: Clients) => nodes.slice(1).every(({ state }) => state.done);
const lock = (parts?: object) => ({ Lock: ({ lease }: { lease: number }) => leaseLock({ lease }, parts) });

describe('properties and outcomes together', () => {
  test.each(['one holder', 'success'])('a run must meet both the property %s and the outcome', (name) => {
    const warnings = listWarnings();
    const properties = [always(name, (now: Clients) => !areBothInside(now))];
    const rows = compare(lock(), { lease: 10, loss: [0, 0.2, 1] }, { ...once, properties });
    for (const { loss, success } of rows) expectRate(success, (1 - loss) ** 4 * (1 - Math.exp(-1)));
    expectRate(rows[0]!.unsafe, Math.exp(-1));
    expect(String(explain(rows[2]!))).toContain("violates 'outcomes.success'");
    expect(warnings()).toEqual([]);
  });

  test('the outcome undecided counts beside properties', () => {
    const outcomes = { undecided: (end: Clients) => !areServed(end) };
    const properties = [always('one holder', (now: Clients) => !areBothInside(now))];
    const [row] = compare(lock({ outcomes }), { lease: 10, loss: 1 }, { ...once, properties });
    expect(row!.undecided.rate).toBe(1);
  });

  test('an error in the outcome is reported', () => {
    const outcomes = { success: ({ nodes }: End) => nodes[9]!.decided === 1 };
    const call = () => compare(announce({ outcomes }), { nodes: 3 }, { ...once, properties: [consistency] });
    expect(call).toThrow(/The outcome 'success'/);
  });

  test('properties replace the success of a built-in protocol', () => {
    captureWarnings();
    const [row] = compare(paxosRound, { loss: 1 }, { ...once, properties: [consistency] });
    expect(row!.success.rate).toBe(1);
  });

  test('inputs are kept if the outcome counts on them, and varied if it does not', () => {
    captureWarnings();
    const alwaysOne = machine({ state: () => ({}), start: (_, node) => node.decide(1) });
    const options = { ...once, properties: [unanimity, termination] };
    const measure = (build: ComparedProtocols) =>
      compare(build, { nodes: 3, traitors: 0 }, options)[0]!.success.rate;
    expect(measure(announce({ outcomes: { success: (end: End) => decisionsIn(end)[0] === 1 } }))).toBe(1);
    const outcomes = { success: (end: End) => decisionsIn(end).length === 1 };
    expect(measure(announce({ role: alwaysOne, outcomes }))).toBe(0);
    // A bug that breaks the outcome for other inputs must not keep those from being tried.
    const shunsZero = machine<object, never, number>({
      state: () => ({}),
      start: (_, node) => node.setTimer('end', 1),
      timer: { end: (_, node) => void (node.input > 0 && node.decide(node.input)) },
    });
    expect(measure(announce({ role: shunsZero, outcomes }))).toBe(0);
  });
});

describe('harm that passes', () => {
  test('gets one warning, whose line then counts it', () => {
    const warnings = listWarnings();
    const grid = { lease: [2, 10, 30] };
    expect(compare(lock(), grid, once).map(({ unsafe }) => unsafe.rate)).toEqual([0, 0, 0]);
    expect(warnings()).toEqual([expect.stringContaining('holds during some runs but not at their end')]);

    const line = warnings()[0]!.replace(/.*give this option: /s, '');
    const options = new Function('always', `return ${line}`)(always);
    for (const { lease, unsafe } of compare(lock(), grid, { ...once, ...options }))
      expectRate(unsafe, Math.exp(-lease / 10));
    expect(warnings()).toHaveLength(1);
  });

  test('is noticed if it is rare, if a deadline catches a part of it, and beside other properties', () => {
    const warnings = listWarnings();
    compare({ Rare: leaseLock }, { lease: 45 }, once);
    compare(lock(), { lease: 2 }, { ...once, until: 8 });
    compare(lock(), { lease: 2 }, { ...once, properties: [atEnd('served', areServed)] });
    expect(warnings().map((text) => /give this option|add this to/.exec(text)?.[0])).toEqual([
      'give this option',
      'give this option',
      'add this to',
    ]);
  });

  test('is noticed although a silent traitor stalls every run', () => {
    const warnings = listWarnings();
    const isServed = ({ byzantine, state }: Clients['nodes'][number]) => byzantine || state.done;
    const outcomes = {
      success: ({ nodes }: Clients) => nodes.slice(1).every(isServed),
      unsafe: ({ nodes }: Clients) =>
        nodes.filter(({ byzantine, state }) => !byzantine && state.inside).length > 1,
    };
    const [row] = compare(lock({ outcomes }), { lease: 2, traitors: 1, strategy: 'silent' }, once);
    expect(readRates(row!)).toEqual([0, 0, Number.NaN]);
    expect(warnings()).toEqual([expect.stringContaining('harm that passes')]);
  });

  test('is noticed if it is there from the start', () => {
    const warnings = listWarnings();
    const rash = machine({
      state: () => ({ inside: true, done: false }),
      start: (_, node) => node.setTimer('leave', 5),
      timer: { leave: (me) => void Object.assign(me, { inside: false, done: true }) },
    });
    compare(lock({ role: rash }), { lease: 1 }, once);
    expect(warnings()).toEqual([expect.stringContaining('harm that passes')]);
  });

  test('is not reported of a lock that is safe', () => {
    const warnings = listWarnings();
    compare(lock(), { lease: 1_000, loss: [0, 0.3] }, once);
    expect(warnings()).toEqual([]);
  });

  /** Node 1 attacks on the order, and node 0 on the answer or by its own clock. */
  const general = (byClock: boolean) =>
    machine({
      state: () => ({ plan: 'wait', ticks: 0 }),
      start(_, node) {
        if (node.id === 0) node.send(1, { type: 'Order' });
        if (byClock) node.setTimer('dawn', 10 + node.id / 2);
        node.setTimer('tick', 2);
      },
      on: {
        Order(me, _, from, node) {
          if (byClock || me.plan === 'attack') return;
          me.plan = 'attack';
          node.decide('attack');
          node.send(from, { type: 'Order' });
        },
      },
      timer: {
        tick(me) {
          me.ticks += 1;
        },
        dawn(me, node) {
          me.plan = 'attack';
          node.decide('attack');
        },
      },
    });

  test.each([
    ['decisions', ({ nodes: [a, b] }: Generals) => a!.decided !== b!.decided],
    ['states', ({ nodes: [a, b] }: Generals) => a!.state.plan !== b!.state.plan],
    ['one side', ({ nodes: [a, b] }: Generals) => b!.state.plan === 'attack' && a!.state.plan === 'wait'],
  ])('is not reported of generals who attack a moment apart, judged by %s', (_, unsafe) => {
    const warnings = listWarnings();
    const success = ({ nodes }: End) => nodes.every(({ decided }) => decided === 'attack');
    const build = ({ byClock }: { byClock: boolean }) =>
      system({ nodes: 2, role: general(byClock), outcomes: { success, unsafe } });
    for (const loss of [0, 0.3]) compare(build, { byClock: [false, true], loss }, once);
    expect(warnings()).toEqual([]);
  });
});

describe('undecided', () => {
  /** Node 0 decides the first reply of the others, which all hold `stored`. */
  const read = (success: (end: End) => boolean) => ({
    Read: ({ stored }: { stored: number }) =>
      system({
        nodes: 3,
        role: machine<{ done: boolean }, { type: 'Read' } | { type: 'Reply'; value: number }>({
          state: () => ({ done: false }),
          start: (_, node) => void (node.id === 0 && node.broadcast({ type: 'Read' })),
          on: {
            Read: (_me, _read, from, node) => node.send(from, { type: 'Reply', value: stored }),
            Reply(me, { value }, _, node) {
              if (node.id !== 0 || me.done || typeof value !== 'number') return;
              me.done = true;
              node.decide(value);
            },
          },
        }),
        outcomes: { success },
      }),
  });
  const readsOne = ({ nodes: [client] }: End) => client!.byzantine || client!.decided === 1;

  test.each([{}, { properties: [consistency] }])(
    'a client that is fooled is not undecided, with %o',
    (more) => {
      const warnings = listWarnings();
      const [row] = compare(
        read(readsOne),
        { stored: 1, traitors: 1 },
        { ...once, ...more, plans: 16, limits: { steps: 10_000 } },
      );
      expect(run(row!).end.nodes[0]!.decided).not.toBe(1);
      expect(readRates(row!)).toEqual([0, 0, 0]);
      expect(warnings()).toEqual([]);
    },
  );

  test.each([1, 2])('a client of replicas that hold %i is undecided only without a reply', (stored) => {
    captureWarnings();
    for (const row of compare(read(readsOne), { stored, loss: [0, 0.4], down: [0, 1] }, once)) {
      const unanswered = (1 - (1 - row.loss) ** 2) ** (2 - row.down);
      expectRate(row.undecided, unanswered);
      expectRate(row.success, stored === 1 ? 1 - unanswered : 0);
    }
  });

  test('a node that a bug keeps from deciding is undecided', () => {
    captureWarnings();
    const forgetful = machine({
      state: () => ({}),
      start: (_, node) => void (node.id < 2 && node.decide(1)),
    });
    const outcomes = { success: ({ nodes }: End) => nodes.every(({ decided }) => decided === 1) };
    expect(readRates(compare(announce({ role: forgetful, outcomes }), { nodes: 3 }, once)[0]!)).toEqual([
      0, 0, 1,
    ]);
  });

  test('an election in which only the winner decides is undecided without one', () => {
    captureWarnings();
    const highest = machine({
      state: () => ({}),
      start: (_, node) => void (node.id === node.nodes - 1 && node.decide('leader')),
    });
    const outcomes = { success: (end: End) => decisionsIn(end).length === 1 };
    const rows = compare(announce({ role: highest, outcomes }), { nodes: 3, down: [0, 1] }, once);
    expect(rows.map(readRates)).toEqual([
      [1, 0, 0],
      [0, 0, 1],
    ]);
  });

  test('an election that needs one loyal leader is measured with a traitor, and not refused', () => {
    captureWarnings();
    const byId = machine({
      state: () => ({}),
      start: (_, node) => node.decide(node.id === 0 ? 'leader' : 'follower'),
    });
    const success = ({ nodes }: End) =>
      nodes.filter(({ byzantine, decided }) => !byzantine && decided === 'leader').length === 1;
    const grid = { nodes: 3, traitors: [0, 1], strategy: 'silent' };
    const rows = compare(announce({ role: byId, outcomes: { success } }), grid, once);
    expect(rows.map((row) => row.success.rate)).toEqual([1, 0]);
  });

  test('a protocol without decisions has no rate of undecided runs', () => {
    expect(readRates(compare(lock(), { lease: 1_000, loss: 1 }, once)[0]!)).toEqual([0, 0, Number.NaN]);
  });
});

describe('a crashed sender', () => {
  type Value = { type: 'Value'; value: number };
  function learn(me: { done: boolean }, node: Context<Value, number | null>, value: number) {
    if (me.done) return;
    me.done = true;
    node.broadcast({ type: 'Value', value });
    node.decide(value);
  }
  /** Terminating reliable broadcast for one crash. */
  const role = machine<{ done: boolean }, Value, number | null>({
    state: () => ({ done: false }),
    start(me, node) {
      if (node.input !== null) learn(me, node, node.input);
      node.setTimer('end', 3);
    },
    on: { Value: (me, { value }, _, node) => learn(me, node, value) },
    timer: { end: (me, node) => void (me.done || node.decide('nothing')) },
  });
  const measure = (parts: object, grid: Grid) =>
    compare(() => system({ nodes: 4, role, inputs: [1, null, null, null], ...parts }), grid, once)[0]!;

  test.each([
    ['the strategy', {}, { traitors: 1, strategy: 'crash' }],
    ['faults', { faults: { crash: [{ node: 0, at: 0, chance: 0.5 }] } }, { loss: 0 }],
    ['stopping', { role: (id: number) => (id === 0 ? stopping(role, { within: 3 }) : role) }, { loss: 0 }],
    ['silent', { role: (id: number) => (id === 0 ? silent : role) }, { loss: 0 }],
    ['down', { inputs: [null, null, null, 1] }, { down: 1 }],
    ['down, under attack', { inputs: [null, null, null, 1] }, { down: 1, traitors: 0 }],
  ])('is excused if it crashes by %s', (_, parts, grid) => {
    const warnings = listWarnings();
    expect(readRates(measure(parts, grid))).toEqual([1, 0, 0]);
    expect(warnings()).toEqual([]);
  });

  test('does not excuse an invalid decision in consensus, even if every node crashes later', () => {
    captureWarnings();
    const invents = machine({ state: () => ({}), start: (_, node) => node.decide(42) });
    const faults = { crash: [0, 1, 2, 3].map((node) => ({ node, at: 10 })) };
    expect(measure({ role: invents, inputs: [1, 1, 1, 1], faults }, { loss: 0 }).unsafe.rate).toBe(1);
  });

  test('differs from a live one, whose value must be delivered', () => {
    expect(readRates(measure({}, { loss: 1 }))).toEqual([0, 1, 0]);
  });
});

describe('an outcome that needs a majority', () => {
  const ownInput = machine<object, never, number>({
    state: () => ({}),
    start: (_, node) => node.decide(node.input),
  });
  const success = ({ nodes }: End) =>
    nodes.filter((node) => !node.crashed && node.decided !== undefined).length > 2;
  const majority = (parts = {}) => announce({ role: ownInput, outcomes: { success }, ...parts });

  test('is accepted although the system’s own crash leaves no node to spare', () => {
    captureWarnings();
    const faults = { crash: [{ node: 0, at: 0 }] };
    const rows = compare(majority({ faults }), { nodes: 4, down: [0, 1] }, once);
    expect(rows.map((row) => row.success.rate)).toEqual([1, 0]);
  });

  test('is not said to fail in a run that is only unsafe', () => {
    const grid = { nodes: 4, traitors: 1, strategy: 'crash' };
    const [row] = compare(majority(), grid, { ...once, values: [0, 1] });
    expect(explain(row!).attack).toContain('The run is unsafe without a crash.');
  });
});
