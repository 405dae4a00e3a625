// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  always,
  atEnd,
  consistency,
  eventually,
  explore,
  exponential,
  type FuzzOptions,
  fuzz,
  machine,
  replay,
  type System,
  sometimes,
  system,
  termination,
  totality,
  uniform,
} from '../../../../src/index.js';

const search = (target: System, options: FuzzOptions) =>
  fuzz(target, { limits: { steps: 5_000 }, ...options });
const listVerdicts = (target: System, options: FuzzOptions) =>
  search(target, options).properties.map(({ verdict }) => verdict);

/** Each round, a node sends the least value that it knows. */
function createFloodSet(rounds: number, inputs: number[], network = {}): System {
  const role = machine<{ least: number; round: number }, { type: 'Least'; value: number }, number>({
    state: ({ input }) => ({ least: input, round: 1 }),
    start(me, node) {
      node.broadcast({ type: 'Least', value: me.least });
      node.setTimer('round', 2);
    },
    on: {
      Least(me, { value }) {
        me.least = Math.min(me.least, value);
      },
    },
    timer: {
      round(me, node) {
        if (me.round === rounds) return node.decide(me.least);
        me.round += 1;
        node.broadcast({ type: 'Least', value: me.least });
        node.setTimer('round', 2);
      },
    },
  });
  return system({ nodes: inputs.length, role, inputs, network });
}

describe('synchronous timing with crashes', () => {
  const options = (crash: number): FuzzOptions => ({
    properties: [consistency, termination],
    timing: 'synchronous',
    faults: { crash },
    limits: { steps: 20_000 },
  });

  test.each([1, 2])('FloodSet with %i crashes needs one round more than the number of crashes', (crashes) => {
    expect(listVerdicts(createFloodSet(crashes + 1, [0, 1, 1, 1]), options(crashes))).toEqual([
      'open',
      'open',
    ]);
    const short = createFloodSet(crashes, [0, 1, 1, 1]);
    const [found] = search(short, {
      ...options(crashes),
      failFast: true,
      limits: { steps: 300_000 },
    }).properties;
    expect(found?.moves?.filter(({ move }) => move === 'crash')).toHaveLength(crashes);
    expect(consistency.holds(replay(short, found!.moves!, { faults: found!.faults! }).end, short)).toBe(
      false,
    );
  });

  test('FloodSet gets no termination violation or warning with FIFO channels, duplicates and restarts', () => {
    const faults = { duplicate: 2, crash: 1, recover: 1 };
    const fifo = createFloodSet(2, [0, 1, 1], { fifo: true, delay: uniform(0, 1) });
    const everyone = sometimes('all decide', ({ nodes }) =>
      nodes.every(({ decided }) => decided !== undefined),
    );
    const found = search(fifo, { properties: [termination, everyone], timing: 'synchronous', faults });
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'found']);
    expect(found.warning).toBeUndefined();
  });
});

test('a protocol that relies on timeouts for agreement is safe only with synchronous timing', () => {
  const pair = createFloodSet(1, [0, 1]);
  const verdicts = (['synchronous', 'partial', 'asynchronous'] as const).flatMap((timing) =>
    listVerdicts(pair, { properties: [consistency], timing, faults: { byzantine: 0 } }),
  );
  expect(verdicts).toEqual(['open', 'violated', 'violated']);
});

test('a shorter timer always fires before a longer one under partial synchrony, but not under asynchrony', () => {
  const role = machine<object, never>({
    state: () => ({}),
    start: (_, node) => node.setTimer('alarm', node.id + 1),
    timer: { alarm: (_, node) => node.decide('rung') },
  });
  const inOrder = always(
    'in order',
    ({ nodes }) => nodes[1]?.decided === undefined || nodes[0]?.decided !== undefined,
  );
  const verdicts = (['partial', 'asynchronous'] as const).flatMap((timing) =>
    listVerdicts(system({ nodes: 2, role }), { properties: [inOrder], timing, faults: { byzantine: 0 } }),
  );
  expect(verdicts).toEqual(['open', 'violated']);
});

test('a liveness bound in ms is violated if a timer exceeds it', () => {
  const slow = createFloodSet(1, [0, 1]);
  const search = (ms: number) =>
    listVerdicts(slow, { properties: [termination], timing: 'synchronous', bound: { ms } });
  expect([...search(1.5), ...search(2.5)]).toEqual(['violated', 'open']);
});

test('with a loss budget of one, fuzz breaks synchronous agreement by losing exactly one message', () => {
  const pair = createFloodSet(1, [0, 1]);
  const [found] = search(pair, {
    properties: [consistency],
    timing: 'synchronous',
    faults: { lose: 1 },
  }).properties;
  expect(found?.moves?.filter(({ move }) => move === 'lose')).toMatchObject([{ from: 0, to: 1 }]);
});

test('synchronous timing rejects a network with unbounded message delays', () => {
  expect(() => fuzz(createFloodSet(1, [0, 1], { delay: exponential(1) }), { timing: 'synchronous' })).toThrow(
    /needs a longest delay.*constant\(1\)/,
  );
});

describe('the inputs that fuzz assigns to nodes', () => {
  const equal = createFloodSet(1, [1, 1]);
  const options: FuzzOptions = { properties: [consistency], timing: 'partial' };

  test('vary only among the allowed values', () => {
    expect(listVerdicts(equal, { ...options, faults: { byzantine: 0 } })).toEqual(['open']);
    const [found] = search(equal, { ...options, values: [3, 7] }).properties;
    expect(found?.inputs?.toSorted()).toEqual([3, 7]);
    const { end } = replay(equal, found!.moves!, { faults: found!.faults! });
    expect(end.nodes.map(({ decided }) => decided).toSorted()).toEqual([3, 7]);
  });

  test("are unchanged with values: 'fixed'", () => {
    const given = always('given', (_, { inputs }) => inputs.join() === '0,1,1');
    const three = createFloodSet(1, [0, 1, 1]);
    const faults = { byzantine: 1 };
    expect(listVerdicts(three, { properties: [given], faults, values: 'fixed' })).toEqual(['open']);
    expect(listVerdicts(three, { properties: [given], faults })).toEqual(['violated']);
  });
});

describe('an atEnd property', () => {
  /** Node 0 decides and tells node 1, unless it is broken. With a heartbeat, the run never ends. */
  function createRelay({ isBroken = false, hasHeartbeat = false }): System {
    const role = machine<object, { type: 'News' }>({
      state: () => ({}),
      start(_, node) {
        if (node.id === 0) node.setTimer('begin', 1);
        if (node.id === 1 && hasHeartbeat) node.setTimer('beat', 1);
      },
      on: { News: (_me, _message, _from, node) => node.decide(1) },
      timer: {
        begin(_, node) {
          node.decide(1);
          if (!isBroken) node.send(1, { type: 'News' });
        },
        beat: (_, node) => node.setTimer('beat', 1),
      },
    });
    return system({ nodes: 2, role });
  }
  const fuzzWith = (options: FuzzOptions) => (target: System) =>
    search(target, {
      properties: [totality],
      faults: {},
      bound: { steps: 50 },
      limits: { steps: 20_000 },
      ...options,
    });
  const engines = {
    explore: (target: System) => explore(target, { properties: [totality] }),
    'asynchronous fuzz': fuzzWith({}),
    'synchronous fuzz': fuzzWith({ timing: 'synchronous' }),
  };

  describe.each(Object.entries(engines))('in %s', (_, check) => {
    test.each([false, true])(
      'may be false temporarily, but not permanently (heartbeat: %s)',
      (hasHeartbeat) => {
        expect(check(createRelay({ hasHeartbeat })).properties[0]?.verdict).not.toBe('violated');
        const [broken] = check(createRelay({ hasHeartbeat, isBroken: true })).properties;
        expect(broken?.run?.end.nodes.map(({ decided }) => decided)).toEqual([1, undefined]);
      },
    );
  });

  test.each<FuzzOptions>([{ faults: {} }, { timing: 'synchronous' }])(
    'is violated if it becomes false late in an endless run (options: %o)',
    (options) => {
      const role = machine<{ beats: number }, { type: 'Beat' }>({
        state: () => ({ beats: 0 }),
        start: (_, node) => node.setTimer('beat', 2),
        on: { Beat() {} },
        timer: {
          beat(me, node) {
            me.beats += 1;
            if (me.beats === 200 && node.id === 0) node.decide(1);
            node.broadcast({ type: 'Beat' });
            node.setTimer('beat', 2);
          },
        },
      });
      const late = system({ nodes: 3, role });
      expect(listVerdicts(late, { ...options, properties: [totality], limits: { steps: 30_000 } })).toEqual([
        'violated',
      ]);
    },
  );

  test('is suggested in a warning if an `eventually` property holds only at the start', () => {
    const broken = createRelay({ isBroken: true });
    const warn = (create: typeof atEnd) =>
      search(broken, { properties: [create('all', totality.holds)], timing: 'synchronous' }).warning;
    expect(warn(eventually)).toMatch(/use atEnd\(\)/);
    expect(warn(atEnd)).toBeUndefined();
  });
});
