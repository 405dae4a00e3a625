import { describe, expect, test } from 'vitest';
import { findOuterWrite } from '../../../src/engines/purity/find-outer-write.js';
import {
  compare,
  decisionsIn,
  type End,
  experiments,
  exponential,
  machine,
  majorityVoter,
  run,
  sample,
  signingWith,
  stopping,
  sweep,
  system,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const OPTIONS = { trials: 20, workers: 1 };
const hasOneDecision = (end: End) => decisionsIn(end).length === 1;

/** Node 0 sends one message, and node 1 decides if `accepts` says so. */
const deliver = (accepts: () => boolean, network = {}) =>
  system({
    nodes: 2,
    role: machine<object, { type: 'Go' }>({
      state: () => ({}),
      start(_, node) {
        if (node.id === 0) node.send(1, { type: 'Go' });
      },
      on: {
        Go(_me, _go, _from, node) {
          if (accepts()) node.decide(1);
        },
      },
    }),
    network,
    outcomes: { success: hasOneDecision },
  });

describe('a function that reads `loss`', () => {
  type Point = { loss: number };

  test.each([
    ['while it builds', ({ loss }: Point) => deliver(() => loss < 0.5)],
    ['in a handler', (point: Point) => deliver(() => point.loss < 0.5)],
  ])('%s is warned once that the network loses messages too', (_, build) => {
    const read = captureWarnings();
    compare(build, { loss: [0.3, 0.6, 0] }, OPTIONS);
    expect(read().match(/also makes the network lose/g)).toHaveLength(1);
  });

  test('is not warned if it passes the loss on, or if there is none', () => {
    const read = captureWarnings();
    compare(({ loss }: Point) => deliver(() => true, { loss }), { loss: [0, 0.3] }, OPTIONS);
    compare(({ loss }: Point) => deliver(() => loss < 0.5), { loss: 0 }, OPTIONS);
    expect(read()).toBe('');
  });
});

test('an outcome with another name gets the advice to call it `success`, and following that gives its rates', () => {
  captureWarnings();
  const { success } = deliver(() => true).outcomes;
  const rename = (name: string) => system({ ...deliver(() => true), outcomes: { [name]: success! } });
  expect(() => compare(rename('acked'), { loss: [0, 1] }, OPTIONS)).toThrow('outcomes: { success: ');
  expect(compare(rename('success'), { loss: [0, 1] }, OPTIONS).map((row) => row.success.rate)).toEqual([
    1, 0,
  ]);
});

describe('a handler that changes an outer variable', () => {
  let calls = 0;
  const seen: number[] = [];
  const totals = { received: 0 };

  test.each([
    [
      'calls',
      () => {
        calls++;
      },
    ],
    [
      'seen',
      () => {
        seen.push(1);
      },
    ],
    [
      'totals.received',
      () => {
        totals.received++;
      },
    ],
  ])('is named: %s', { tags: ['build'] }, (name, count) => {
    const accepts = (): boolean => {
      count();
      return true;
    };
    const read = captureWarnings();
    const warning = `changes the outer variable \`${name}\``;
    compare(deliver(accepts), { loss: [0, 0.3] }, OPTIONS);
    expect(read().split(warning)).toHaveLength(2);
    expect(sample(deliver(accepts), OPTIONS).warning).toContain(warning);
    expect(sweep(({ loss }) => deliver(accepts, { loss }), { loss: [0, 0.3] }, OPTIONS).warning).toContain(
      warning,
    );
  });

  test('keeps its rate if the variable only caches a result', { tags: ['build'] }, () => {
    captureWarnings();
    const cache = new Map<number, boolean>();
    const isOdd = (n: number) => cache.get(n) ?? (cache.set(n, n % 2 === 1).get(n) as boolean);
    const { success, warning } = sample(deliver(() => isOdd(7), { loss: 0.3 }));
    expect(success.rate).toBeCloseTo(0.7, 1);
    expect(warning).toContain('`cache`');
  });

  test('is named once by a loop of run, also after the same handlers have had a pure helper', {
    tags: ['build'],
  }, () => {
    const read = captureWarnings();
    run(deliver(() => true));
    expect(read()).toBe('');
    const counting = deliver(() => ++calls < 1e9);
    for (let trial = 0; trial < 20; trial++) run(counting, { trial });
    expect(read().match(/changes the outer variable `calls`/g)).toHaveLength(1);
  });

  test.each(Object.values(experiments).map((one) => [one.experiment, one] as const))(
    'is not found in the roles of %s',
    (_, build) => {
      const { roles, ...rest } = build();
      const stopped = stopping(roles[0]!, { within: 2 });
      expect(findOuterWrite({ ...rest, roles: [...roles, stopped] })).toBeNull();
    },
  );

  test.each(['symbolic', 'ed25519'] as const)('is not found in %s signatures', (kind) => {
    const signing = signingWith(kind);
    expect(findOuterWrite(deliver(() => Object.keys(signing).length > 0))).toBeNull();
  });
});

test('traitors against inputs that are kept and all equal get a warning', () => {
  const read = captureWarnings();
  const attack = (inputs: number[], traitors: number, options = {}) =>
    compare(
      system({ nodes: 3, role: majorityVoter(2), inputs, outcomes: { success: hasOneDecision } }),
      { traitors, strategy: 'silent' },
      { ...OPTIONS, ...options },
    );
  attack([0, 1, 1], 1);
  attack([1, 1, 1], 0);
  attack([1, 1, 1], 1, { values: [0, 1] });
  attack([1, 1, 1], 1, { values: 'fixed' });
  expect(read()).toBe('');
  attack([1, 1, 1], 1);
  expect(read()).toContain('only one assignment of inputs');
});

test("failures that come from a system's own chances or crashes get no warning", () => {
  const read = captureWarnings();
  compare(
    deliver(() => true, { delay: exponential(20) }),
    {},
    { ...OPTIONS, until: 1 },
  );
  const plain = deliver(() => true);
  compare({ ...plain, faults: { ...plain.faults, crash: [{ node: 1, at: 0.5 }] } }, {}, OPTIONS);
  expect(read()).toBe('');
  compare(
    deliver(() => false),
    {},
    OPTIONS,
  );
  expect(read()).toMatch(/violates 'success' even without the grid's faults\.$/);
});

test('a protocol that a traitor breaks outright gets no warning about ties', () => {
  const role = machine<{ least: number; round: number }, { type: 'Min'; value: number }, number>({
    state: ({ input }) => ({ least: input, round: 0 }),
    start(me, node) {
      node.broadcast({ type: 'Min', value: me.least });
      node.setTimer('round', 2);
    },
    on: {
      Min(me, { value }) {
        if (value === 0) me.least = 0;
      },
    },
    timer: {
      round(me, node) {
        if (++me.round === 2) return node.decide(me.least);
        node.broadcast({ type: 'Min', value: me.least });
        node.setTimer('round', 2);
      },
    },
  });
  const read = captureWarnings();
  const rows = compare(() => system({ nodes: 4, role, inputs: [0, 1, 1, 1] }), { traitors: [1, 2] }, OPTIONS);
  expect(rows.map(({ success }) => success.rate)).toEqual([0, 0]);
  expect(read()).not.toContain('depends on a tie');
});
