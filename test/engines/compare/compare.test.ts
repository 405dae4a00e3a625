import { describe, expect, test } from 'vitest';
import {
  always,
  alwaysZero,
  bracha,
  candidates,
  commit,
  compare,
  decisionsIn,
  type End,
  eventually,
  floodSet,
  floodSetNode,
  generals,
  measure,
  oralMessages,
  ownBit,
  paxos,
  paxosRound,
  phaseKing,
  phaseKingNode,
  raft,
  referencePaxos,
  silent,
  snapshot,
  stopping,
  sweep,
  system,
  twoGenerals,
  uniform,
} from '../../../src/index.js';
import { addForRelease } from '../../support/release-tier.js';
import { announce, beacon, captureWarnings, expectRate, listener, voter } from './protocols.js';

describe('rates', () => {
  test('every row has the same columns, in the order of the protocols and the grid', () => {
    captureWarnings();
    const rows = compare(
      { Paxos: paxos, Mine: announce() },
      { loss: [0.1, 0], nodes: 3, rounds: [1, 2] },
      { trials: 5 },
    );
    expect(rows.map(({ protocol, loss, rounds }) => `${protocol} ${loss} ${rounds}`)).toEqual(
      ['Paxos', 'Mine'].flatMap((name) =>
        ['0.1 1', '0.1 2', '0 1', '0 2'].map((point) => `${name} ${point}`),
      ),
    );
    for (const row of rows)
      expect(Object.keys(row).join(' ')).toBe(
        'protocol loss nodes rounds success unsafe undecided messages time',
      );
  });

  test('the two generals succeed, do harm and give up as their closed forms say', () => {
    const [row] = compare(twoGenerals, { messages: 3, loss: 0.3 });
    expect(row).toMatchObject({ 'messages (parameter)': 3 });
    expectRate(row!.success, 0.7 ** 3);
    expectRate(row!.unsafe, 0.3 * 0.7 ** 2);
    expectRate(row!.undecided, 1 - 0.7 ** 2);
  });

  test('a line has the trials of the same sweep', () => {
    const [grid, options] = [
      { nodes: 5, loss: [0.1, 0.3] },
      { trials: 300, seed: 9 },
    ];
    expect(compare(paxosRound, grid, options).map(({ success }) => success)).toEqual(
      sweep(paxosRound, grid, options).points.map(({ sample }) => sample.success),
    );
  });

  test('an order that equals the default does not count as success under total loss', () => {
    const mine = ({ nodes }: { nodes: number }) =>
      system({ nodes, role: phaseKingNode(1, 2), inputs: Array(nodes).fill(0) });
    for (const row of compare(
      { oralMessages, generals, phaseKing, mine },
      { nodes: 5, loss: 1, traitors: 0 },
    ))
      expect(row.unsafe.rate, row.protocol).toBe(1);
  });
});

describe('faults', () => {
  test("an experiment's default faults are absent, also behind a function", () => {
    const wrapped = ({ nodes }: { nodes: number }) => paxosRound({ nodes });
    const spread = (parameters: object) => paxosRound({ ...parameters });
    for (const row of compare(
      {
        paxosRound,
        wrapped,
        spread,
        copy: { ...oralMessages(), name: 'copy' },
        limited: () => ({ ...paxosRound(), until: 50 }),
        commit,
        oralMessages,
        bracha,
      },
      { nodes: 3 },
    ))
      expect(row.success.rate, row.protocol).toBe(1);
  });

  test("a system's own loss stays, unless the grid names one", () => {
    const lossy = announce({ network: { loss: 0.5 } });
    expectRate(compare(lossy, { nodes: 3 })[0]!.success, 0.25);
    expectRate(compare(lossy, { nodes: 3, loss: 0 })[0]!.success, 1);
    expectRate(compare(() => twoGenerals({ messages: 1, loss: 0.5 }), {})[0]!.success, 0.5);
  });

  test('loss and crashes reach a function that reads neither', () => {
    for (const { success, loss, down } of compare(announce(), {
      nodes: 4,
      down: [0, 2],
      loss: [0, 0.3],
    }))
      expectRate(success, (1 - loss) ** (3 - down));
  });

  test('a fault that the protocol applies itself is not applied again', () => {
    const halved = ({ loss }: { loss: number }) => announce({ network: { loss: loss / 2 } })({ nodes: 2 });
    expectRate(compare(halved, { loss: 0.8 })[0]!.success, 0.6);
    const second = ({ crashed }: { crashed: number }) =>
      announce({ faults: { crash: crashed ? [{ node: 1, at: 0 }] : [] } })({ nodes: 3 });
    expectRate(compare(second, { crashed: 1, loss: 0.5 })[0]!.success, 0.5);
    expectRate(
      compare(snapshot, { nodes: 3, topology: 'ring', loss: 0.2 }, { trials: 300 })[0]!.success,
      0.8 ** 3,
    );
  });

  test('crashes through roles are not applied again, and are not judged as missing decisions', () => {
    const flood =
      (outcomes = {}) =>
      ({ crashed }: { crashed: number }) =>
        system({
          nodes: 4,
          inputs: [0, 1, 1, 1],
          role: (id) => {
            const role = floodSetNode({ rounds: 1, step: 2 });
            return id < crashed ? stopping(role, { within: 3 }) : role;
          },
          outcomes,
        });
    // Node 0 reaches none, one, two or all three of the others with equal probability.
    expectRate(compare(flood(), { crashed: 1 })[0]!.success, 2 / 4);
    const agreed = { success: (end: End) => decisionsIn(end).length === 1 };
    expectRate(compare(flood(agreed), { crashed: 1 })[0]!.success, 2 / 4);

    const muted = ({ crashed }: { crashed: number }) =>
      announce({
        role: (id) => (id > 0 && id <= crashed ? silent : listener),
        outcomes: { success: ({ nodes }: End) => nodes.filter(({ decided }) => decided === 1).length >= 3 },
      })({ nodes: 5 });
    expect(compare(muted, { crashed: [2, 3] }).map(({ success }) => success.rate)).toEqual([1, 0]);
  });

  test('a run in which every node crashes without a decision is no success', () => {
    const crashing = ({ chance }: { chance: number }) =>
      announce({ faults: { crash: [0, 1, 2].map((node) => ({ node, at: 0, chance })) } })({ nodes: 3 });
    captureWarnings();
    // Only the sender's crash matters.
    for (const { chance, success, undecided } of compare(crashing, { chance: [0.5, 0.9, 1] })) {
      expectRate(success, 1 - chance);
      expectRate(undecided, chance);
    }
  });

  test('Paxos fails if its leader crashes before it decides', () => {
    const crashing = ({ at }: { at: number }) => {
      const built = paxos();
      return { ...built, faults: { ...built.faults, crash: [{ node: 0, at }] } };
    };
    // The decision takes two round trips of 2 ms.
    expect(compare(crashing, { at: [0, 3, 5] }).map(({ success }) => success.rate)).toEqual([0, 0, 1]);
  });

  test('Paxos needs a live majority', () => {
    expect(compare(paxos, { nodes: 5, down: [0, 2, 3] }).map(({ undecided }) => undecided.rate)).toEqual([
      0, 0, 1,
    ]);
  });

  const everyone = { success: (end: End) => end.nodes.every((node) => node.decided === 1) };
  test.each([
    [paxos, { retries: [1, 2] }, /`retries`, but no protocol takes it.*rounds/],
    [announce(), { nodes: 3, trials: 5 }, /It is an option/],
    [announce(), { n: 3 }, /reads `nodes`, which the grid lacks/],
    [announce(), { nodes: 3, crashes: 1 }, /`crashes`, but.*worst moment.*down from the start/],
    [announce(), { nodes: 3, depth: 1 }, /`depth`, but no protocol takes it/],
    [oralMessages, { strategy: 'silent' }, /add `traitors`/],
    [paxos, { commander: 'loyal' }, /no protocol takes it/],
    [
      ({ traitors }: { traitors: number }) => oralMessages({ traitors, strategy: 'liar' }),
      { loss: 0 },
      /no traitors to follow it/,
    ],
    [oralMessages, { nodes: 4, traitors: [1, 4] }, /no correct node/],
    [paxos, { nodes: 3, crashed: 3 }, /no correct node/],
    [paxos, { loss: 10 }, /from 0 to 1/],
    [snapshot, { traitors: 1 }, /cannot be applied/],
    [announce({ network: { duplication: 0.1 } }), { nodes: 3, traitors: 1 }, /with duplication/],
    [announce({ faults: { crash: [{ node: 1, at: 5 }] } }), { nodes: 4, traitors: 1 }, /with crashes/],
    [announce({ outcomes: everyone }), { nodes: 3, crashed: [0, 1] }, /also counts faulty nodes/],
    [announce({ outcomes: everyone }), { nodes: 3, traitors: 1 }, /also counts faulty nodes/],
    [
      announce({ outcomes: { success: (end: End) => end.nodes[0]!.decided === 1 } }),
      { nodes: 3, traitors: 1 },
      /also counts faulty nodes/,
    ],
    [
      announce({ outcomes: { success: (end: End) => everyone.success({ nodes: end.nodes.slice(1) }) } }),
      { nodes: 3, crashed: 1 },
      /also counts faulty nodes/,
    ],
    [listener, { nodes: 3 }, /given a role/],
    [commit, { nodes: [4, 9], participants: 3 }, /`nodes`, but no protocol takes it/],
    [() => commit({ participants: 3 }), { nodes: 9 }, /`nodes`, but no protocol takes it/],
    [{ ...floodSet(), inputs: [1, 1, 1, 0] }, { nodes: 3 }, /4 inputs, but 3 nodes/],
  ])('a call that would mislead is refused: %#', (protocol, grid, message) => {
    expect(() => compare(protocol as never, grid)).toThrow(message);
  });
});

describe('success', () => {
  test('a protocol that decides the input of a single node can be given traitors', () => {
    const minimum = system({ nodes: 4, role: floodSetNode({ rounds: 2, step: 2 }), inputs: [0, 1, 1, 1] });
    const rows = compare(minimum, { traitors: 1, strategy: 'silent' }, { trials: 5 });
    expect(rows.map(({ success }) => success.rate)).toEqual([1]);
  });

  test('consensus needs agreement and validity, and a failure without faults is explained', () => {
    const read = captureWarnings();
    const broken = {
      stubborn: announce({ role: ownBit, inputs: [0, 1, 1] }),
      trivial: announce({ role: alwaysZero }),
    };
    expect(compare(broken, { nodes: 3 }).map(({ unsafe }) => unsafe.rate)).toEqual([1, 1]);
    expect(read()).toMatch(/stubborn: .*'consistency'.*\n.*trivial: .*'validity'/);
    expect(compare(candidates, { candidate: 'always-zero' })[0]!.unsafe.rate).toBe(1);
  });

  test('an outcome replaces consensus, and properties add to the outcome', () => {
    const own = announce({ outcomes: { success: ({ nodes }: End) => nodes[1]!.decided === 1 } });
    expectRate(compare(own, { nodes: 4, loss: 0.5 })[0]!.success, 0.5);
    const properties = [
      eventually('two hear', ({ nodes }) => nodes.slice(2).every(({ decided }) => decided === 1)),
    ];
    expectRate(compare(own, { nodes: 4, loss: 0.5 }, { properties })[0]!.success, 0.125);
  });

  test('a violation counts even if the run recovers from it at the same instant', () => {
    const properties = [always('in step', ({ nodes }) => nodes[1]!.decided === nodes[2]!.decided)];
    expect(compare(announce(), { nodes: 3 }, { properties })[0]!.unsafe.rate).toBe(1);
  });
});

describe('cost', () => {
  test.each([9, ...addForRelease(13)])("messages and time are the textbook's at %i nodes", (n) => {
    const rows = compare([paxosRound, oralMessages, phaseKing, bracha], { nodes: n, depth: 2 });
    expect(rows.map(({ messages, time }) => [messages.mean, time.mean])).toEqual([
      [4 * (n - 1), 4],
      [n - 1 + (n - 1) * (n - 2) + (n - 1) * (n - 2) * (n - 3), 3 * 2],
      [3 * (n + 1) * (n - 1), 6 * 2],
      [(2 * n + 1) * (n - 1), 3],
    ]);
  });

  test('every trial counts in messages, also if its run repeats an earlier one', () => {
    // The first general sends one message, and the second answers if it arrives.
    const rows = compare(twoGenerals, { messages: 2, loss: [0, 0.25, 1] }, { trials: 400 });
    expect(rows.map(({ messages }) => messages.trials)).toEqual([400, 400, 400]);
    expect(rows[0]?.messages.distribution).toEqual([{ value: 2, count: 400 }]);
    expect(rows[2]?.messages.distribution).toEqual([{ value: 1, count: 400 }]);
    // The mean is 1 + 0.75, and its standard error √(0.25 · 0.75 / 400).
    expect(Math.abs(rows[1]!.messages.mean - 1.75)).toBeLessThan(5 * Math.sqrt((0.25 * 0.75) / 400));
  });

  test('time and messages are those of the recorded runs', () => {
    const lossy = announce({ network: { loss: 0.2, delay: uniform(1, 5), duplication: 0.3 } })({ nodes: 4 });
    const recorded = measure(
      lossy,
      {
        messages: ({ messages }) => messages.length,
        time: ({ events }) => {
          const times = [0, 1, 2, 3].map(
            (id) => events.find(({ node, decided }) => node === id && decided !== undefined)?.time,
          );
          return times.includes(undefined) ? null : Math.max(...(times as number[]));
        },
      },
      { trials: 200 },
    );
    expect(compare(lossy, {}, { trials: 200 })[0]).toMatchObject({
      messages: recorded.messages,
      time: recorded.time,
    });
  });

  test('time ends with the last decision that success needs', () => {
    const time = (success: (end: End) => boolean) =>
      compare(announce({ outcomes: { success }, network: { delay: uniform(0, 6) } }), { nodes: 6 })[0]!.time
        .mean;
    expect(time(({ nodes }) => nodes[0]!.decided === 1)).toBe(0);
    // The mean of one uniform delay, and of the largest of five.
    expect(time(({ nodes }) => nodes[1]!.decided === 1)).toBeCloseTo(3, 0);
    expect(time(({ nodes }) => nodes.every(({ decided }) => decided !== 0))).toBeCloseTo(5, 0);
  });

  test('runs that are cut off give no mean', () => {
    const read = captureWarnings();
    const endless = announce({ role: beacon });
    const costs = (options: object) =>
      compare(endless, { nodes: 2, loss: [0, 0.9] }, { trials: 50, ...options }).map(({ messages, time }) => [
        messages.mean,
        time.mean,
      ]);
    expect(costs({ limits: { events: 10 } })).toEqual([
      [Number.NaN, 1],
      [Number.NaN, Number.NaN],
    ]);
    expect(compare(raft, { within: 100 }, { trials: 2 })[0]!.messages.mean).toBeNaN();
    expect(read()).toMatch(/did not end[\s\S]*time was up/);
  });
});

test('a system whose first messages exceed the limit of events is refused', () => {
  const vote = system({ nodes: 1_000, role: voter, inputs: Array(1_000).fill(1) });
  expect(() => compare(vote, { loss: 0.1 })).toThrow(/1,000 nodes.*limits\.events/);
});

test("a protocol's rows do not depend on the others in the call", () => {
  const read = captureWarnings();
  const mine = system({ nodes: 4, role: phaseKingNode(0, 2), inputs: [0, 0, 0, 0] });
  expect(compare({ mine, oralMessages }, { loss: 1 })[0]).toEqual(compare({ mine }, { loss: 1 })[0]);
  expect(read()).toContain('the inputs differ (mine: all 0; oralMessages: the worst found');
});

test('inputs that the grid chooses are kept', () => {
  const build = ({ order }: { order: 0 | 1 }) => generals({ nodes: 4, depth: 1, order });
  expect(compare(build, { order: [0, 1], traitors: 0, loss: 1 }).map(({ success }) => success.rate)).toEqual([
    1, 0,
  ]);
});

test('the last nodes are down even if the system restarts them later', () => {
  const crash = [1, 2].map((node) => ({ node, at: 20, recoverAfter: 1 }));
  for (const { success, down } of compare(
    announce({ faults: { crash } }),
    { nodes: 3, down: [0, 1, 2], loss: 0.5 },
    { trials: 300 },
  ))
    expectRate(success, 0.5 ** (2 - down));
});

test("a protocol that keeps another size than the grid's is pointed out", () => {
  const read = captureWarnings();
  compare({ paxos, referencePaxos, sized: () => paxos({ nodes: 9 }) }, { nodes: 9 }, { trials: 1 });
  // Two leaders and three acceptors.
  expect(read()).toMatch(/^Warning: .*“referencePaxos” has 5 nodes where its label says 9[^\n]*$/);
});

test('a single input and an unread delay are pointed out', () => {
  const read = captureWarnings();
  const mine = announce({ inputs: ['retreat', null, null] });
  compare({ mine, paxos }, { nodes: 3, traitors: 0, delay: 'constant:5' }, { limits: { steps: 100 } });
  expect(read()).toMatch(
    /mine: The result covers only one assignment.*\n.*“mine” has delays of 1 ms where its label says constant:5/,
  );
});
