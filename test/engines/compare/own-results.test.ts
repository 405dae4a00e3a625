// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  benOr,
  benOrRounds,
  commit,
  compare,
  curve,
  decisionsIn,
  type End,
  floodSet,
  gossip,
  heatMap,
  lossCurve,
  machine,
  majorityByDeadline,
  measure,
  oralMessages,
  paxos,
  phaseKing,
  sample,
  system,
  table,
  termination,
  uniform,
} from '../../../src/index.js';
import { allCommit, announce, captureWarnings, expectRate, someCommit, twoPhaseCommit } from './protocols.js';

const reached = ({ nodes }: End) => nodes.filter(({ decided }) => decided !== undefined).length;
const disagree = (end: End) => decisionsIn(end).length > 1;

describe("a system's own outcomes and measures", () => {
  const counted = announce({
    outcomes: { success: (end) => reached(end) === 4, alone: (end) => reached(end) === 1 },
    measures: { reached },
  });

  test('they are columns, which the charts and the table take', () => {
    const rows = compare(counted, { nodes: 4, loss: [0.2, 0.5] });
    for (const row of rows) {
      expectRate(row.alone!, row.loss ** 3);
      expect(row.reached!.mean).toBeCloseTo(1 + 3 * (1 - row.loss), 1);
    }
    expect(
      curve(rows, { x: 'loss', y: 'reached' })
        .rows.map((row) => row['reached mean'])
        .at(-1),
    ).toBeCloseTo(2.5, 1);
    expect(lossCurve(rows, { outcomes: 'alone' }).rows.at(-1)!.exact).toBeCloseTo(0.125, 9);
  });

  test('a figure leaves out a protocol that lacks one, and says so', () => {
    captureWarnings();
    const rows = compare({ counted, paxos }, { nodes: [4, 5], loss: [0.2, 0.5] }, { trials: 20 });
    const figures = [
      curve(rows, { x: 'loss', y: 'reached' }),
      lossCurve(rows, { outcomes: 'alone', exact: false }),
      heatMap(rows, { value: 'reached' }),
    ];
    for (const { caption } of figures)
      expect(caption).toMatch(/Rows of “paxos” have no (reached|alone), and are left out/);
    expect(Reflect.get(table(rows), Symbol.for('Jupyter.display'))()['text/plain']).toMatch(
      /Alone \(%\) +Mean reached/,
    );
  });

  test('commit has `committed`, gossip `reached`, and Ben-Or its true rounds', () => {
    for (const row of compare(commit, { participants: 2, loss: [0, 0.2] }))
      expectRate(row.committed!, (1 - row.loss) ** 6);
    expect(compare(gossip, { nodes: 20 })[0]!.reached!.mean).toBe(
      sample(gossip({ nodes: 20, loss: 0 }), { trials: 1_000 }).measured.reached!.mean,
    );
    for (const crashed of [1, 2, 3]) {
      const size = { nodes: 2 * crashed + 1, crashed };
      const { mean, low } = compare(benOr, { nodes: size.nodes, down: crashed }, { trials: 300 })[0]!.rounds!;
      expect(Math.abs(mean - benOrRounds(size))).toBeLessThan(2 * (mean - low));
    }
  });

  test('a Byzantine experiment has none, because they would look for the inputs that it no longer tosses', () => {
    expect(Object.keys(compare(oralMessages, {})[0]!)).not.toContain('ic2');
  });

  test('a name that is taken gets a suffix', () => {
    const build = ({ rounds }: { rounds: number }) =>
      announce({ measures: { time: () => 7, rounds: () => 2 * rounds } })({ nodes: 2 });
    expect(compare(build, { rounds: 3 })[0]).toMatchObject({
      rounds: 3,
      time: { mean: 1 },
      'time (measure)': { mean: 7 },
      'rounds (measure)': { mean: 6 },
    });
  });

  test('one that fails on a crashed node costs only its column, with a warning', () => {
    const read = captureWarnings();
    const fields = ({ nodes }: End) => Object.keys(nodes.at(-1)!.state as object).length;
    const rows = compare(announce({ measures: { fields } }), { nodes: 3, down: [0, 1] });
    expect(rows.map((row) => [row.success.rate, 'fields' in row])).toEqual([
      [1, true],
      [1, false],
    ]);
    expect(read()).toMatch(/The measure 'fields' threw.*no column/);
  });

  test('without an outcome `success`, the warning and the caption say that it is judged as consensus', () => {
    const read = captureWarnings();
    const rows = compare(twoPhaseCommit({ committed: allCommit }), { down: [0, 1] });
    expect(rows.map((row) => [row.success.rate, row.committed!.rate])).toEqual([
      [1, 1],
      [1, 0],
    ]);
    expect(read()).toMatch(/has `committed`, but no outcome `success`, so it is judged as consensus/);
    expect(lossCurve(rows).caption).toContain('agreement and termination hold');
  });

  test('the criterion is doubted if every run without faults fails, but not if only some do', () => {
    const createVoters = (shortestDelay: number) =>
      system({
        nodes: 3,
        role: majorityByDeadline(2),
        inputs: [1, 0, 1],
        network: { delay: uniform(shortestDelay, 4) },
      });
    const read = captureWarnings();
    for (const seed of [1, 2, 3, 4]) {
      const { rate } = compare(createVoters(0), {}, { seed, trials: 200 })[0]!.success;
      expect([rate > 0, rate < 0.3]).toEqual([true, true]);
    }
    expect(read()).toBe('');
    compare(createVoters(3), {}, { trials: 10 });
    expect(read()).toMatch(/violates 'consistency' even without the grid's faults/);
  });
});

test('a measure has the median and the distribution of its runs', () => {
  const slow = announce({ network: { delay: uniform(1, 5) } })({ nodes: 2 });
  for (const trials of [9, 10]) {
    const times: number[] = [];
    measure(slow, { time: ({ events }) => times.push(events.at(-1)!.time) }, { trials });
    const sorted = [...new Set(times)].sort((a, b) => a - b);
    const { median, distribution } = compare(slow, {}, { trials })[0]!.time;
    expect(distribution).toEqual(sorted.map((value) => ({ value, count: 1 })));
    expect(median).toBe(trials === 9 ? sorted[4] : (sorted[4]! + sorted[5]!) / 2);
  }
});

describe('harm', () => {
  // All three votes arrive, and then some result is lost.
  const harm = 0.9 ** 3 * (1 - 0.9 ** 3);

  test('it counts although the run is a success', () => {
    const [row] = compare(twoPhaseCommit({ success: someCommit }, 5), { loss: 0.1 });
    expectRate(row!.unsafe, harm);
    expectRate(row!.success, 0.9 ** 3);
  });

  test("a system's own `unsafe` counts under every criterion", () => {
    captureWarnings();
    const grid = { loss: 0.1 };
    expectRate(compare(twoPhaseCommit({ success: someCommit, unsafe: disagree }, 5), grid)[0]!.unsafe, harm);
    expectRate(compare(twoPhaseCommit({ success: someCommit, unsafe: () => false }, 5), grid)[0]!.unsafe, 0);
    expectRate(compare(twoPhaseCommit({ unsafe: someCommit }), grid)[0]!.unsafe, 0.9 ** 3);
    expectRate(
      compare(twoPhaseCommit({ unsafe: disagree }, 5), grid, { properties: [termination] })[0]!.unsafe,
      harm,
    );
  });

  test('the different decisions of an election are none', () => {
    const read = captureWarnings();
    const role = machine<object, { type: 'Candidate'; id: number } | { type: 'Elected' }>({
      state: () => ({}),
      start: (_, node) => node.send((node.id + 1) % node.nodes, { type: 'Candidate', id: node.id }),
      on: {
        Candidate(_me, message, _from, node) {
          if (message.id > node.id) node.send((node.id + 1) % node.nodes, message);
          if (message.id !== node.id) return;
          node.decide('leader');
          node.broadcast({ type: 'Elected' });
        },
        Elected: (_me, _message, _from, node) => node.decide('follower'),
      },
    });
    const success = ({ nodes }: End) =>
      nodes.filter(({ decided }) => decided === 'leader').length === 1 &&
      nodes.every(({ decided }) => decided);
    const [row] = compare(system({ nodes: 5, role, outcomes: { success } }), { loss: 0.1 });
    expectRate(row!.success, 0.9 ** 9);
    expect(row!.unsafe.rate).toBeNaN();
    expect(read()).toBe('');
  });

  test('an election is recognized although some points of the grid break it, and its two leaders ask for an outcome', () => {
    const read = captureWarnings();
    const build = ({ deadline }: { deadline: number }) =>
      system({
        nodes: 3,
        role: machine<{ isBeaten: boolean }, { type: 'Id' }>({
          state: () => ({ isBeaten: false }),
          start(_, node) {
            node.broadcast({ type: 'Id' });
            node.setTimer('count', deadline);
          },
          on: {
            Id(me, _, from, node) {
              me.isBeaten ||= from > node.id;
            },
          },
          timer: { count: (me, node) => node.decide(me.isBeaten ? 'follower' : 'leader') },
        }),
        outcomes: {
          success: ({ nodes }) => nodes.filter(({ decided }) => decided === 'leader').length === 1,
        },
      });
    const rows = compare(build, { deadline: [2, 0.5] });
    expect(rows.map(({ success, unsafe }) => [success.rate, unsafe.rate])).toEqual([
      [1, Number.NaN],
      [0, Number.NaN],
    ]);
    expect(read()).toBe('');
    const { caption } = curve(rows, { x: 'deadline', y: ['success', 'unsafe'] });
    expect(caption).toContain('Unsafe runs are not measured');
    expect(read()).toContain('such as two leaders');
    const unsafe = ({ nodes }: End) => nodes.filter(({ decided }) => decided === 'leader').length > 1;
    const judged = (point: { deadline: number }) =>
      system({ ...build(point), outcomes: { ...build(point).outcomes, unsafe } });
    expect(compare(judged, { deadline: [2, 0.5] }).map((row) => row.unsafe.rate)).toEqual([0, 1]);
    expect(read()).not.toContain('violates');
    compare(build, { deadline: [0.25, 0.5] });
    expect(read()).toMatch(/With deadline: 0.25, a run violates.*3 nodes decide "leader"/);
  });

  test('a timeout that is too short for some points is harm, and one that always is does not pass for safe', () => {
    const read = captureWarnings();
    const build = ({ timeout }: { timeout: number }) => twoPhaseCommit({ success: someCommit }, timeout);
    expect(compare(build, { timeout: [2.5, 5] }).map(({ unsafe }) => unsafe.rate)).toEqual([1, 0]);
    expect(read()).toBe('');
    expect(compare(build, { timeout: 2.5 })[0]?.unsafe.rate).toBeNaN();
  });
});

describe('built-in protocols and the grid', () => {
  test("one gets the grid's nodes although the function has read them", () => {
    const rows = compare(({ nodes }: { nodes: number }) => floodSet({ rounds: nodes - 1 }), {
      nodes: [3, 6],
    });
    expect(rows.map(({ messages }) => messages.mean)).toEqual([2 * 3 * 2, 5 * 6 * 5]);
  });

  test('a word that the function means differently is not passed on', () => {
    const choose = ({ protocol }: { protocol: string }) => (protocol === 'commit' ? commit() : paxos());
    expect(compare(choose, { protocol: ['commit', 'paxos'] }).map(({ success }) => success.rate)).toEqual([
      1, 1,
    ]);
  });

  test('a number is a constant delay, which rounds follow and a figure can have on its axis', () => {
    captureWarnings();
    const rows = compare(
      { paxos, floodSet, phaseKing },
      { nodes: 5, delay: [0.1, 1, 5, 20] },
      { trials: 10 },
    );
    expect(rows.every(({ success }) => success.rate === 1)).toBe(true);
    const ofPaxos = rows.filter(({ protocol }) => protocol === 'paxos');
    expect(ofPaxos.map(({ time }) => time.mean)).toEqual([0.4, 4, 20, 80]);
    expect(JSON.stringify(curve(ofPaxos, { x: 'delay', y: 'time' }).layout)).toMatch(/[Dd]elay \(ms\)/);
  });

  test('the provenance lists all delays that a function has chosen', () => {
    const rows = compare(
      ({ latency }: { latency: number }) => paxos({ delay: latency }),
      { latency: [1, 5, 20] },
      { trials: 5 },
    );
    expect(curve(rows, { x: 'latency', y: 'time' }).provenance!.sources[0]!.parameters!.delay).toEqual([
      'constant:1',
      'constant:5',
      'constant:20',
    ]);
  });
});
