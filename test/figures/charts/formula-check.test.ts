// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  type Figure,
  lossCurve,
  machine,
  panels,
  paxosRound,
  range,
  sweep,
  system,
  twoGeneralsResend,
  uniform,
  wilson,
} from '../../../src/index.js';
import { captureWarnings } from '../../engines/compare/protocols.js';
import { chooseByTier } from '../../support/release-tier.js';
import { SEED } from '../../support/seed.js';

const MISS = /The formula misses the points[^.]* by more than chance\./;
const isMissed = ({ caption }: Figure) => MISS.test(caption);

/** Node 0 tells node 1 once, or twice. */
const tell = ({ twice }: { twice: boolean }) =>
  system({
    nodes: 2,
    role: machine({
      state: () => ({}),
      start(_, node) {
        if (node.id !== 0) return;
        node.decide(1);
        for (let copy = 0; copy < (twice ? 2 : 1); copy++) node.send(1, { type: 'Decision' });
      },
      on: { Decision: (_me, _message, _from, node) => node.decide(1) },
    }),
  });
const arrives = (loss: number, twice: boolean) => 1 - loss ** (twice ? 2 : 1);

const TIMEOUT = 1000;

/** Node 0 repeats a request until it has a reply. Node 1 executes each copy, unless it filters duplicates. */
const call = ({ filter = false, loss = 0 }: { filter?: boolean; loss?: number }) =>
  system({
    nodes: 2,
    network: { loss },
    role: machine({
      state: () => ({ executed: 0, sent: 0, work: 0 }),
      start: (_, node) => void (node.id === 0 && node.setTimer('send', 0)),
      toss: {
        work(me, face) {
          me.work = face;
        },
      },
      timer: {
        send(me, node) {
          me.sent += 1;
          node.send(1, { type: 'Request' });
          node.setTimer('send', TIMEOUT);
        },
      },
      on: {
        Request(me, _, from, node) {
          if (!filter || me.executed === 0) me.executed += 1;
          node.send(from, { type: 'Reply' });
        },
        Reply(_me, _message, _from, node) {
          node.toss('work', 5);
          node.cancelTimer('send');
        },
      },
    }),
    measures: {
      executions: ({ nodes }) => nodes[1]!.state.executed,
      retries: ({ nodes }) => nodes[0]!.state.sent - 1,
      wait: ({ nodes }) => nodes[0]!.state.work + TIMEOUT * (nodes[0]!.state.sent - 1),
    },
  });

/** A try succeeds if both of its messages arrive, so the number of tries is geometric. */
const countRetries = (loss: number) => 1 / (1 - loss) ** 2 - 1;
const MEANS = {
  executions: (loss: number) => 1 / (1 - loss),
  retries: countRetries,
  wait: (loss: number) => 2 + TIMEOUT * countRetries(loss),
};
const bothAttack = ({ loss, tries }: { loss: number; tries: number }) => 1 - (1 - (1 - loss) ** 2) ** tries;

describe('a formula that misses its points', () => {
  const grid = { tries: 2, loss: range(0, 0.8, 0.2) };
  const rows = compare(twoGeneralsResend, grid, { trials: 300 });
  const bound = (loss: number) => 1 - 2 * loss;
  const exact = ({ loss }: { loss: number }) => bound(loss);
  const both = { x: 'loss', y: 'both' } as const;
  const saved = rows.map(({ loss, success: { rate, low, high } }) => ({
    loss,
    success: rate,
    'success low': low,
    'success high': high,
  }));
  const runs = rows.flatMap(({ loss, success }) =>
    range(1, 300, 1).map((run) => ({ loss, run, success: run <= success.count })),
  );

  test.each<[string, () => Figure]>([
    ['a comparison', () => lossCurve(rows, { exact })],
    ['a sweep', () => lossCurve(sweep(twoGeneralsResend, grid, { trials: 300 }), { exact })],
    ['curve', () => curve(rows, { ...both, exact: bound })],
    ['a second quantity', () => curve(rows, { x: 'loss', y: ['unsafe', 'both'], exact: [null, bound] })],
    ['failures', () => lossCurve(rows, { exact, failure: true })],
    ['a level', () => lossCurve(rows, { exact, level: 0.5 })],
    ['own intervals', () => lossCurve(saved, { exact })],
    ['own runs', () => lossCurve(runs, { exact })],
    ['a part of the axis', () => curve(rows, { ...both, exact: (loss) => (loss < 0.3 ? Number.NaN : 1) })],
    ['panels', () => panels([lossCurve(rows), lossCurve(rows, { exact })])],
  ])('gets one warning, and a sentence in the caption and the alt text: %s', (_, draw) => {
    const read = captureWarnings();
    const { caption, alt } = draw();
    expect(read().match(new RegExp(MISS, 'g'))).toHaveLength(1);
    expect(read()).toContain('give it as `reference`');
    expect(read()).not.toContain('received');
    expect([caption, alt]).toEqual([expect.stringMatching(MISS), expect.stringMatching(MISS)]);
  });

  test('is no mistake as a reference line, where it has no value, or beside plain numbers', () => {
    const read = captureWarnings();
    lossCurve(rows, { reference: { label: 'bound', y: bound } });
    for (const none of [Number.NaN, Infinity, undefined as never])
      curve(rows, { ...both, exact: (loss) => (loss > 0.5 ? none : bothAttack({ loss, tries: 2 })) });
    lossCurve(
      saved.map(({ loss, success }) => ({ loss, success })),
      { exact },
    );
    expect(read()).toBe('');
  });

  test('names only the line that it misses, and how to give each line its own', () => {
    const read = captureWarnings();
    const calls = compare({ RPC: call }, { filter: [false, true], loss: [0, 0.3, 0.6] }, { trials: 100 });
    const options = { x: 'loss', y: 'executions' } as const;
    expect(curve(calls, { ...options, exact: MEANS.executions }).caption).toContain(
      'misses the points for filter: yes by',
    );
    expect(read()).toContain('an array with a function or null for each line');
    expect(isMissed(curve(calls, { ...options, exact: [MEANS.executions, () => 1] }))).toBe(false);
  });

  test('is found for a cost that never varies, even with few trials', () => {
    captureWarnings();
    const greet = ({ nodes }: { nodes: number }) =>
      system({
        nodes,
        role: machine({
          state: () => ({}),
          start(_, node) {
            node.decide(1);
            for (let to = 0; to < nodes; to++) if (to !== node.id) node.send(to, { type: 'Hello' });
          },
          on: { Hello() {} },
        }),
      });
    const costs = compare({ greet }, { nodes: [3, 5, 7] }, { trials: 5 });
    const plot = (formula: (n: number) => number) =>
      curve(costs, { x: 'nodes', y: 'messages', exact: formula });
    expect([plot((n) => n * n), plot((n) => n * (n - 1))].map(isMissed)).toEqual([true, false]);
  });

  test('is found for messages under slight loss, and for a mean with few trials', () => {
    captureWarnings();
    const rounds = compare(paxosRound, { nodes: [3, 5], loss: 0.01 }, { trials: 200 });
    expect(isMissed(curve(rounds, { x: 'nodes', y: 'messages', exact: (n) => 5 * (n - 1) }))).toBe(true);
    expect(isMissed(curve(rounds, { x: 'nodes', y: 'time', exact: (n) => 100 * n }))).toBe(true);
    const calls = compare({ RPC: call }, { loss: [0.3, 0.6, 0.8] }, { trials: 60 });
    expect(isMissed(curve(calls, { x: 'loss', y: 'retries', exact: () => 0 }))).toBe(true);
  });

  test('is in doubt, and the caption says so, if the points cannot tell', () => {
    const read = captureWarnings();
    const plain = saved.map(({ loss, success }) => ({ loss, success }));
    expect(lossCurve(plain, { exact }).caption).toContain(
      'The points neither confirm the formula nor rule it out.',
    );
    const agreeing = plain.map(({ loss }) => ({ loss, success: bound(loss / 2) }));
    expect(lossCurve(agreeing, { exact: ({ loss }) => bound(loss / 2) }).caption).not.toContain('neither');
    expect(read()).toBe('');
  });

  test('is reported only where the axis shows the miss', () => {
    captureWarnings();
    const rare = [1, 2, 3].map((step) => ({ loss: step / 10, success: wilson(1e6 - 1000 * step, 1e6) }));
    const options = { x: 'loss', y: 'success', exact: (loss: number) => 1 - loss / 1000 } as const;
    expect(isMissed(curve(rare, { ...options, yRange: [0, 100] }))).toBe(false);
    expect(isMissed(curve(rare, { ...options, yRange: [99.5, 100] }))).toBe(true);
    expect(isMissed(curve(rare, { ...options, failure: true }))).toBe(true);
  });

  test('is not called exact if it is the closed form of a system', () => {
    captureWarnings();
    const plot = (twice: boolean) => {
      const build = ({ loss }: { loss: number }) =>
        system({
          nodes: 2,
          role: tell({ twice: false }).roles[0]!,
          // Random delays keep the solver from replacing the closed form.
          network: { loss, delay: uniform(1, 2) },
          outcomes: { told: ({ nodes }) => nodes[1]!.decided === 1 },
          exact: { told: arrives(loss, twice) },
        });
      return lossCurve(sweep(build, { loss: [0, 0.3, 0.6] }, { trials: 300 }), { level: 0.8 });
    };
    const [right, wrong] = [plot(false), plot(true)];
    expect([right, wrong].map(isMissed)).toEqual([false, true]);
    expect([right, wrong].map(({ caption }) => caption.includes('Lines are exact.'))).toEqual([true, false]);
    expect([right, wrong].map(({ crossings }) => crossings[0]?.exact)).toEqual([true, false]);
  });
});

describe('a right formula raises no alarm over many seeds', () => {
  const seeds = range(1, chooseByTier({ ci: 5, release: 50 }), 1).map((i) => Math.abs(SEED) * 1000 + i);
  const RARE = [0, 0.001, 0.002, 0.005, 0.01];

  test.each([
    ['many points', range(0, 1, 0.05), 30],
    ['few trials', range(0, 1, 0.25), 2],
    ['rare events', RARE, 200],
  ])('for rates with %s', (_, loss, trials) => {
    const read = captureWarnings();
    for (const seed of seeds) {
      const swept = sweep(twoGeneralsResend, { tries: [1, 2], loss }, { trials, seed });
      lossCurve(swept, { exact: bothAttack });
      lossCurve(swept, { exact: bothAttack, failure: true });
    }
    expect(read()).not.toMatch(MISS);
  });

  test.each([
    ['skewed runs', range(0, 0.8, 0.2), 30],
    ['one trial', range(0, 0.8, 0.2), 1],
    ['few trials', range(0, 0.8, 0.2), 3],
    ['rare, costly runs', RARE, 50],
  ])('for means with %s', (_, loss, trials) => {
    const read = captureWarnings();
    for (const seed of seeds) {
      const swept = sweep(({ loss }) => call({ loss: Number(loss) }), { loss }, { trials, seed });
      for (const [y, exact] of Object.entries(MEANS)) curve(swept, { x: 'loss', y, exact });
    }
    expect(read()).not.toMatch(MISS);
  });

  test('for a mean whose costly runs need three losses at once', () => {
    const read = captureWarnings();
    const resend = () =>
      system({
        nodes: 2,
        role: machine({
          state: () => ({ round: 0, wait: 0 }),
          start: (_, node) => void (node.id === 0 && node.setTimer('send', 0)),
          timer: {
            send(me, node) {
              for (const _ of [1, 2, 3]) node.send(1, { type: 'Copy', round: me.round });
              me.round += 1;
              if (me.round < 3) node.setTimer('send', TIMEOUT);
            },
          },
          on: {
            Copy(me, { round }) {
              me.wait ||= 1 + TIMEOUT * round;
            },
          },
        }),
        outcomes: { success: ({ nodes }) => nodes[1]!.state.wait > 0 },
        measures: { wait: ({ nodes }) => nodes[1]!.state.wait },
      });
    for (const seed of seeds) {
      const rows = compare({ resend }, { loss: [0, 0.05, 0.1] }, { trials: 100, seed });
      curve(rows, { x: 'loss', y: 'wait', exact: (p) => 1 + (TIMEOUT * p ** 3) / (1 - p ** 3) });
    }
    expect(read()).not.toMatch(MISS);
  });

  test('whereas one that forgets the loss of replies always does', () => {
    captureWarnings();
    for (const seed of seeds.slice(0, 4)) {
      const loss = [0.1, 0.3, 0.5];
      const calls = sweep(({ loss }) => call({ loss: Number(loss) }), { loss }, { trials: 500, seed });
      const resent = sweep(twoGeneralsResend, { tries: 2, loss }, { trials: 100, seed });
      const figures = [
        curve(calls, { x: 'loss', y: 'retries', exact: (p) => p / (1 - p) }),
        lossCurve(resent, { exact: (row) => 1 - row.loss ** 2 }),
      ];
      expect(figures.map(isMissed)).toEqual([true, true]);
    }
  });
});

describe('a formula that is not drawn', () => {
  const grid = { twice: [false, true], loss: [0.1, 0.3, 0.5] };
  const rows = compare({ Tell: tell }, grid, { trials: 200 });
  const own = rows.map(({ loss, twice, success }) => ({
    loss,
    twice: Boolean(twice),
    success: success.rate,
  }));

  test.each<[string, () => Figure, RegExp]>([
    [
      'misspells the protocol',
      () => lossCurve(rows, { exact: (row) => (row.protocol === 'tell' ? 1 - row.loss : {}) }),
      /covers no line/,
    ],
    [
      'misspells the outcome',
      () => lossCurve(rows, { exact: (row) => ({ sucess: 1 - row.loss }) }),
      /covers no line.*the key 'success'/,
    ],
    ["skips all of a user's rows", () => lossCurve(own, { exact: () => ({}) }), /covers no line/],
    [
      'is one of several',
      () => curve(rows, { x: 'loss', y: 'success', exact: [(loss) => 1 - loss, () => Number.NaN] }),
      /Function 2 of the option `exact` gives no number/,
    ],
    [
      'is a reference',
      () => lossCurve(rows, { reference: { label: 'bound', y: () => Number.NaN } }),
      /The reference 'bound' gives no number/,
    ],
  ])('is refused if it %s', (_, draw, message) => {
    expect(draw).toThrow(message);
  });

  test('is accepted if it covers another line', () => {
    const read = captureWarnings();
    lossCurve(rows, { exact: (row) => (row.twice ? {} : 1 - row.loss) });
    expect(read()).toBe('');
  });

  test('is not confused with a wrong one in an array, whose warning does not ask for an array', () => {
    const read = captureWarnings();
    curve(rows, { x: 'loss', y: 'success', exact: [(loss) => 1 - loss, (loss) => loss] });
    expect(read()).toMatch(MISS);
    expect(read()).not.toContain('array');
  });
});
