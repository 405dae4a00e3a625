// @module-tag long
import { describe, expect, test } from 'vitest';
import { compare, curve, type End, machine, raft, run, system, uniform } from '../../../src/index.js';
import { captureWarnings, expectRate } from './protocols.js';

type Announcer = { sent: number; acknowledged: number[] };

/** Node 0 repeats its value to four nodes. With `resends`, it leaves out those that have acknowledged it. */
function announce({ period = 10, times = Infinity, acknowledges = false, resends = false }, options = {}) {
  const role = machine<Announcer, { type: 'Value' } | { type: 'Ack' }>({
    state: () => ({ sent: 0, acknowledged: [] }),
    start(_, node) {
      if (node.id !== 0) return;
      node.decide(1);
      node.setTimer('repeat', 0);
    },
    timer: {
      repeat(me, node) {
        const recipients = [1, 2, 3, 4].filter((id) => !resends || !me.acknowledged.includes(id));
        for (const to of recipients) node.send(to, { type: 'Value' });
        if (times < Infinity) me.sent++;
        if (recipients.length > 0 && me.sent < times) node.setTimer('repeat', period);
      },
    },
    on: {
      Value(_me, _value, from, node) {
        node.decide(1);
        if (acknowledges || resends) node.send(from, { type: 'Ack' });
      },
      Ack(me, _, from) {
        if (!me.acknowledged.includes(from)) me.acknowledged.push(from);
      },
    },
  });
  return system({ nodes: 5, role, ...options });
}

const countAcks = ({ nodes }: End) => (nodes[0]!.state as Announcer).acknowledged.length;
const COLUMNS = {
  outcomes: {
    success: ({ nodes }: End) => nodes.every(({ decided }) => decided === 1),
    acknowledged: (end: End) => countAcks(end) > 0,
  },
  measures: { acks: (end: End) => Math.min(1, countAcks(end)) },
};

/** One node that counts the ticks of its timer. It succeeds whenever the count is odd. */
const readTicks = ({ nodes }: End) => (nodes[0]!.state as { ticks: number }).ticks;
const flicker = (delay: number | ReturnType<typeof uniform>, outcomes = {}) =>
  system({
    nodes: 1,
    role: machine<{ ticks: number }, never>({
      state: () => ({ ticks: 0 }),
      start: (_, node) => node.setTimer('tick', delay),
      timer: {
        tick(me, node) {
          me.ticks++;
          node.setTimer('tick', delay);
        },
      },
    }),
    outcomes: { success: (end: End) => readTicks(end) % 2 === 1, ...outcomes },
  });

describe.each([
  ['the system', (until: number) => [{ until }, {}]],
  ['the options', (until: number) => [{}, { until }]],
])('with an `until` in %s', (_, place) => {
  const [own, options] = place(200);

  test('messages are counted up to that time', () => {
    const read = captureWarnings();
    const beating = ({ period }: { period: number }) => announce({ period }, own);
    for (const { period, messages } of compare(beating, { period: [2, 10, 50] }, options))
      expect(messages.mean).toBe(4 * (200 / period + 1));
    for (const { down, messages } of compare(announce({ resends: true }, own), { down: [0, 1, 2] }, options))
      expect(messages.mean).toBe(2 * (4 - down) + 21 * down);
    expect(read()).toBe('');
  });

  test('outcomes and measures are taken then', () => {
    const [row] = compare(announce({ acknowledges: true }, { ...own, ...COLUMNS }), {}, options);
    expect([row!.acknowledged!.rate, row!.acks!.mean, row!.time.mean]).toEqual([1, 1, 1]);
  });

  test('a run that has not succeeded by then is not cut off', () => {
    const read = captureWarnings();
    const [row] = compare(announce({ period: 500 }, own), { loss: 0.2 }, options);
    expectRate(row!.success, 0.8 ** 4);
    expect([row!.messages.mean, row!.time.mean, read()]).toEqual([4, 1, '']);
  });

  test('success is judged then, and timed by its first occurrence', () => {
    captureWarnings();
    const [odd, even] = [40, 50].map((delay) => compare({ ...flicker(delay), ...own }, {}, options)[0]!);
    expect([odd!.success.rate, odd!.time.mean, even!.success.rate]).toEqual([1, 40, 0]);
  });

  test("it replaces Raft's deadline", () => {
    const [longer, more] = place(2000);
    const [row] = compare({ ...raft(), ...longer }, {}, { ...more, trials: 1 });
    expect(row!.messages.mean).toBe(run(raft({ loss: 0, within: 2000 })).messages.length);
  });
});

describe('without `until`, a protocol that never falls silent', () => {
  test('has its cost, outcomes and measures taken at one moment, where its replay ends', () => {
    const trials = 40;
    const beating = announce({ acknowledges: true }, { ...COLUMNS, network: { delay: uniform(1, 3) } });
    for (const row of compare(beating, { loss: [0, 0.4] }, { trials })) {
      const runs = Array.from({ length: trials }, (_, trial) => run(row, { trial }));
      expect(row.acks!.mean).toBeCloseTo(row.acknowledged!.rate, 12);
      expect(row.acknowledged!.rate).toBe(runs.filter(({ end }) => countAcks(end) > 0).length / trials);
      expect(row.acknowledged!.rate).toBeLessThan(1);
      expect(row.messages.mean).toBeCloseTo(runs.flatMap(({ messages }) => messages).length / trials, 9);
    }
  });

  test('keeps its first success, however often that lapses', () => {
    const read = captureWarnings();
    const [row] = compare(flicker(uniform(10, 20)), {});
    expect([row!.success.rate, read()]).toEqual([1, '']);
    expect(row!.time.mean).toBeCloseTo(15, 0);
  });

  test('is unsafe if harm follows its success', () => {
    const [row] = compare(flicker(10, { unsafe: (end: End) => readTicks(end) > 300 }), {});
    expect([row!.success.rate, row!.unsafe.rate, row!.time.mean]).toEqual([1, 1, 10]);
  });

  test('keeps its final decisions, with a warning, if a fault comes only after the measurement', () => {
    const read = captureWarnings();
    const crashing = (at: number) => announce({}, { faults: { crash: [{ node: 4, at }] } });
    compare(crashing(0.5), {});
    expect(read()).toBe('');
    expect(compare(crashing(100), {})[0]?.success.rate).toBe(1);
    expect(read()).toContain('comes before a crash');
  });

  test('is refused if a later fault undoes its success, and the `until` of the error measures that', () => {
    const success = ({ nodes }: End) => !nodes[4]!.crashed && nodes.every(({ decided }) => decided === 1);
    const doomed = announce({}, { faults: { crash: [{ node: 4, at: 100 }] }, outcomes: { success } });
    expect(() => compare(doomed, {})).toThrow('{ until: 200 }');
    expect(compare(doomed, {}, { until: 200 })[0]?.success.rate).toBe(0);
  });
});

describe('messages that were counted in different ways', () => {
  const five = announce({ times: 5 });
  const describeCost = (protocols: Parameters<typeof compare>[0], options = {}) =>
    curve(compare(protocols, { down: [0, 1] }, options), { x: 'down', y: 'messages' }).caption;

  test.each([
    ['two protocols', { forever: announce({}), five }],
    ['the rows of one protocol', { resending: announce({ resends: true }) }],
    ['one protocol with a deadline and one without', { limited: announce({}, { until: 20 }), five }],
  ])('are not like for like in %s, unless the options have an `until`', (_, protocols) => {
    const read = captureWarnings();
    expect(describeCost(protocols, { until: 100 }) + read()).not.toContain('like for like');
    expect(describeCost(protocols)).toContain('counted in different ways');
    expect(read()).toContain('counted in different ways');
  });

  test('do not include a deadline that no run reaches, or one that the grid varies', () => {
    const read = captureWarnings();
    compare({ five, limited: { ...five, until: 1000 } }, {});
    compare(({ length }: { length: number }) => announce({}, { until: length }), { length: [20, 40] });
    expect(read()).toBe('');
  });
});

test('a caption states each `until` of the grid once, even one that no run reaches', () => {
  const rows = compare(({ until }: { until: number }) => announce({ times: 3 }, { until }), {
    until: [15, 25],
  });
  for (const y of ['success', 'messages'] as const)
    expect(curve(rows, { x: 'until', y }).caption.match(/Runs are measured[^.]*/g)).toEqual([
      expect.stringMatching(/15.*25/),
    ]);
});
