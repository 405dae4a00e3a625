// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  type End,
  machine,
  measure,
  type Run,
  raft,
  run,
  sample,
  sweep,
  system,
} from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { announce, beacon, captureWarnings, expectRate, textbookBenOr } from './protocols.js';

const countUntil = ({ messages }: Run, time: number) => messages.filter(({ sent }) => sent <= time).length;
const findLastDecision = ({ events, nodes }: Run) =>
  Math.max(
    ...Array.from(
      { length: nodes },
      (_, id) => events.find(({ node, decided }) => node === id && decided !== undefined)!.time,
    ),
  );

/** Node 0 sends its value every 3 ms to each node that has not answered, in at most `rounds` rounds. */
const repeat = ({ answersOnce = false, rounds = Infinity, ignoresAnswers = false } = {}) =>
  machine<{ answered: number[]; round: number; heard: boolean }, { type: 'Value' } | { type: 'Answer' }>({
    state: () => ({ answered: [], round: 0, heard: false }),
    start(_, node) {
      if (node.id !== 0) return;
      node.decide(1);
      node.setTimer('send', 0);
    },
    on: {
      Value(me, _, from, node) {
        if (!(me.heard && answersOnce)) node.send(from, { type: 'Answer' });
        me.heard = true;
        node.decide(1);
      },
      Answer(me, _, from) {
        if (!me.answered.includes(from) && !ignoresAnswers) me.answered.push(from);
      },
    },
    timer: {
      send(me, node) {
        for (let id = 1; id < node.nodes; id++)
          if (!me.answered.includes(id)) node.send(id, { type: 'Value' });
        if (++me.round < rounds && me.answered.length < node.nodes - 1) node.setTimer('send', 3);
      },
    },
  });

describe('a protocol that never falls silent', () => {
  test('needs no `until`, and costs what it has sent by the last decision', () => {
    const read = captureWarnings();
    const trials = chooseByTier({ ci: 8, release: 20 });
    const runs = Array.from({ length: trials }, (_, trial) => run(textbookBenOr(), { trial, until: 50 }));
    const [row] = compare(textbookBenOr(), {}, { trials });
    expect(row!.success.rate).toBe(1);
    expect(row!.messages.mean).toBeCloseTo(
      runs.reduce((sum, one) => sum + countUntil(one, findLastDecision(one)), 0) / trials,
      9,
    );
    expect(run(row!).events.at(-1)!.time).toBeLessThan(50);
    expect(read()).toBe('');
  });

  test('has its own measures taken when it has decided, and not at the end of the run', () => {
    const round = ({ nodes }: End) =>
      Math.max(...nodes.map(({ state }) => (state as { round: number }).round));
    // With equal inputs, all decide in round 1 and enter round 2. The fastest may have finished that too.
    const { distribution } = compare(
      textbookBenOr({ inputs: [1, 1, 1], network: {}, measures: { round } }),
      {},
    )[0]!.round!;
    expect(distribution.map(({ value }) => value)).toEqual([2]);
  });

  test('Raft costs the same whatever its deadline, and the caption says how it was counted', () => {
    const options = { trials: 20 };
    const untilCommit = (one: Run) =>
      countUntil(
        one,
        one.events.find(({ after }) => (after as { commitIndex: number }).commitIndex > 0)!.time,
      );
    const { mean } = measure(raft({ loss: 0 }), { untilCommit }, options).untilCommit;
    const rows = compare(raft, { within: [700, 2_000] }, options);
    expect(rows.map(({ messages }) => messages.mean)).toEqual([mean, mean]);
    expect(curve(rows, { x: 'within', y: 'messages' }).caption).toContain('measured at the first success');
  });

  test("keeps the meaning of a call's own `until`", () => {
    // It announces at 0, 2, …, 20 ms.
    expect(compare(announce({ role: beacon }), { nodes: 2 }, { until: 21 })[0]!.messages.mean).toBe(11);
    expect(compare(announce({ role: beacon }), { nodes: 2 })[0]!.messages.mean).toBe(1);
  });

  test('is recognized if only a crash, a traitor or a loss keeps it talking', () => {
    const read = captureWarnings();
    const patient = system({ nodes: 3, role: repeat() });
    // Two values, and an answer from each node that is up.
    expect(compare(patient, { down: [0, 1] }).map(({ messages }) => messages.mean)).toEqual([4, 3]);
    expect(compare(patient, { traitors: 1, strategy: 'silent' })[0]!.messages.mean).not.toBeNaN();
    // Two attempts on average, and one answer.
    const [lossy] = compare(system({ nodes: 2, role: repeat({ answersOnce: true }) }), { loss: 0.5 });
    expect(lossy!.messages.mean).toBeCloseTo(3, 0);
    expect(read()).toMatch(/^Warning: Not like for like: the messages are counted in different ways[^\n]*$/);
  });

  test('waits for a success that comes long after the decisions', () => {
    const success = ({ nodes }: End) => (nodes[0]!.state as { answered: number[] }).answered.length === 1;
    const chatty = machine<{ answered: number[] }, { type: 'Value' } | { type: 'Answer' }>({
      state: () => ({ answered: [] }),
      start(_, node) {
        node.decide(1);
        node.setTimer('send', 0);
      },
      on: {
        Value: (_me, _message, from, node) => node.send(from, { type: 'Answer' }),
        Answer(me, _, from) {
          me.answered = [from];
        },
      },
      timer: {
        send(_, node) {
          node.broadcast({ type: 'Value' });
          node.setTimer('send', 3);
        },
      },
    });
    expectRate(
      compare(system({ nodes: 2, role: chatty, outcomes: { success } }), { loss: 0.8 }, { trials: 100 })[0]!
        .success,
      1,
    );
  });

  test('waits for the faults that its system has planned', () => {
    const forgetful = machine<{ bit: number }, { type: 'Beat' }>({
      state: () => ({ bit: 0 }),
      start(_, node) {
        node.decide(0);
        node.setTimer('beat', 1);
      },
      recover: (_, node) => node.decide(1),
      timer: { beat: (_, node) => node.setTimer('beat', 1) },
    });
    const faults = { crash: [{ node: 1, at: 500, recoverAfter: 1, chance: 0.3 }] };
    captureWarnings();
    expectRate(compare(system({ nodes: 2, role: forgetful, faults }), {}, { trials: 100 })[0]!.unsafe, 0.3);
  });

  /** Node 0 leads, and sends heartbeats. Node 1 takes over once it has heard none for 35 ms. */
  const standby = (options = {}) =>
    system({
      nodes: 2,
      role: machine<object, { type: 'Beat' }>({
        state: () => ({}),
        start: (_, node) => node.setTimer(node.id === 0 ? 'beat' : 'suspect', node.id === 0 ? 0 : 35),
        on: {
          Beat(_me, _beat, from, node) {
            if (node.id === 0) return;
            node.decide(from);
            node.setTimer('suspect', 35);
          },
        },
        timer: {
          beat(_, node) {
            node.decide(node.id);
            node.broadcast({ type: 'Beat' });
            node.setTimer('beat', 10);
          },
          suspect: (_, node) => node.setTimer('beat', 0),
        },
      }),
      ...options,
    });

  test.each([
    [{ at: 200 }, 1],
    [{ at: 200, chance: 0.3 }, 0.3],
    [{ afterEvents: 30, chance: 0.3 }, 0.3],
  ])('gives the nodes time to notice the crash %o', (crash, harm) => {
    captureWarnings();
    const crashing = ({ crashed }: { crashed: number }) =>
      standby({ faults: { crash: crashed ? [{ node: 0, ...crash }] : [] } });
    const [none, one] = compare(crashing, { crashed: [0, 1] }, { trials: 100 });
    expectRate(none!.unsafe, 0);
    expectRate(one!.unsafe, harm);
  });

  test('says that it was judged early, and warns if harm would come later', () => {
    const read = captureWarnings();
    const rows = compare(standby(), { loss: [0, 0.3] }, { trials: 50 });
    expect(curve(rows, { x: 'loss', y: 'success' }).caption).toMatch(/first success/);
    expect(read()).toContain('its rates depend on how long it runs');
  });

  test('is cut off, with a warning and without a mean, where it cannot decide', () => {
    const read = captureWarnings();
    const [row] = compare(announce({ role: beacon }), { nodes: 2, loss: 1 });
    expect([row!.undecided.rate, row!.messages.mean]).toEqual([1, Number.NaN]);
    expect(read()).toContain('did not end');
  });
});

test('a protocol that stops by itself keeps its whole count, however long after the decisions', () => {
  const rounds = 5_000;
  const [row] = compare(
    system({ nodes: 3, role: repeat({ rounds, ignoresAnswers: true }) }),
    {},
    { trials: 2 },
  );
  expect(row!.messages.mean).toBe(4 * rounds);
});

test('a run that is cut off only because it is large is not taken for an endless one', () => {
  const read = captureWarnings();
  const large = system({ nodes: 30, role: repeat({ rounds: 8, ignoresAnswers: true }) });
  expect(compare(large, {}, { limits: { events: 300 } })[0]!.messages.mean).toBeNaN();
  expect(read()).toContain('did not end');
});

test.each([
  [
    'compare',
    (endless: ReturnType<typeof system>, options: object) => compare(endless, { loss: [0, 1] }, options),
  ],
  ['sample', (endless: ReturnType<typeof system>, options: object) => sample(endless, options)],
  [
    'sweep',
    (endless: ReturnType<typeof system>, options: object) =>
      sweep(
        ({ loss }: { loss: number }) => system({ ...endless, network: { loss } }),
        { loss: [0, 1] },
        options,
      ),
  ],
])('no probe of %s goes beyond its limits', (_, call) => {
  captureWarnings();
  // A probe swallows what a handler throws, but cannot help waiting for it.
  let most = 0;
  const watch = new Proxy(
    {},
    { get: (_target, count) => (most = Math.max(most, Number(count) || 0)) },
  ) as Record<number, number>;
  const role = machine<{ beats: number }, never>({
    state: () => ({ beats: 0 }),
    start: (_me, node) => node.setTimer('beat', 1),
    timer: {
      beat(me, node) {
        void watch[++me.beats];
        node.setTimer('beat', 1);
      },
    },
  });
  for (const limit of [{ limits: { events: 20 } }, { until: 20 }]) {
    most = 0;
    call(system({ nodes: 1, role, outcomes: { success: () => false } }), { trials: 2, ...limit });
    expect(most).toBeGreaterThan(10);
    expect(most).toBeLessThanOrEqual(20);
  }
});

describe('a run that fails for ever', () => {
  /** Node 1 asks until it is answered. Node 0 answers only once, unless it `repeats`. */
  const asking = ({ repeats }: { repeats: boolean }) =>
    system({
      nodes: 2,
      inputs: [1, null],
      role: machine({
        state: () => ({ hasAnswered: false }),
        start: (_, node) => (node.id === 0 ? node.decide(1) : node.setTimer('ask', 0)),
        on: {
          Ask(me, _, from, node) {
            if (!me.hasAnswered || repeats) node.send(from, { type: 'Answer' });
            me.hasAnswered = true;
          },
          Answer(_me, _answer, _from, node) {
            node.cancelTimer('ask');
            node.decide(1);
          },
        },
        timer: {
          ask(_, node) {
            node.send(0, { type: 'Ask' });
            node.setTimer('ask', 3);
          },
        },
      }),
    });

  test('is given up after 10,000 events, with the right rate and a warning', () => {
    const warnings = captureWarnings();
    const [row] = compare(asking, { repeats: false, loss: 0.3 }, { trials: 200, workers: 1 });
    expectRate(row!.success, 0.7);
    expect(run(row!).events.length).toBeLessThan(10_010);
    expect(warnings()).toContain('Some runs did not end');
  });

  test('is not confused with one that is merely slow', () => {
    captureWarnings();
    // A request succeeds once in 40,000 tries, so a few runs reach the default limit, and most need over 10,000 events.
    const grid = { repeats: true, loss: 0.995 };
    const [row] = compare(asking, grid, { trials: 40, workers: 1 });
    const [full] = compare(asking, grid, { trials: 40, workers: 1, limits: { events: 100_000 } });
    expect(full!.success.rate).toBeLessThan(1);
    expect(row!.success).toEqual(full!.success);
  });
});
