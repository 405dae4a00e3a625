// @module-tag long
/* Captions, reports and warnings state the conditions without which a result would be misread. */
import { describe, expect, test } from 'vitest';
import { isDoubtful } from '../../../src/figures/narration/format-tolerance.js';
import {
  always,
  atEnd,
  commit,
  compare,
  consistency,
  curve,
  type End,
  explore,
  floodSet,
  inRounds,
  lossCurve,
  machine,
  oralMessages,
  ownBit,
  paxosRound,
  type System,
  system,
  table,
  termination,
  tolerance,
  toleranceMap,
} from '../../../src/index.js';
import { captureWarnings } from './protocols.js';

const OPTIONS = { trials: 100, workers: 1 };

const role = inRounds({
  rounds: 2,
  values: ['yes', 'no'],
  state: ({ input }) => ({ vote: input === 'no' ? ('no' as const) : ('yes' as const) }),
  send: (me, round, node) => (round === 1 || node.id === 0 ? me.vote : null),
  receive(me, heard, round, node) {
    if (round === 1) me.vote = heard.every((vote) => vote === 'yes') ? 'yes' : 'no';
    else if (heard[0] !== null) node.decide(heard[0] === 'yes' ? 'commit' : 'abort');
  },
});
const committed = ({ nodes }: End) => nodes.every((node) => node.crashed || node.decided === 'commit');
const veto = always(
  'veto',
  ({ nodes }, { inputs }) => !inputs.includes('no') || nodes.every((node) => node.decided !== 'commit'),
);
const twoPhases = system({ nodes: 3, role, inputs: ['yes', 'yes', 'yes'], outcomes: { committed } });
const problem = { ...OPTIONS, properties: [consistency, veto, termination] };
const LOSSES = { loss: [0, 0.2] };

/** Each node is down with the probability `q`. */
const store = ({ q }: { q: number }) =>
  system({
    nodes: 1,
    role: machine<{ up: boolean }, never>({
      state: () => ({ up: true }),
      start: (_, node) => node.flip('down', q),
      toss: {
        down(me, face) {
          me.up = face === 0;
        },
      },
    }),
  });
const isUp = {
  ...OPTIONS,
  properties: [atEnd<{ up: boolean }>('up', ({ nodes }) => nodes[0]?.state.up === true)],
  values: 'fixed',
} as const;

describe('a caption', () => {
  test('gives each meaning of success, if they differ', () => {
    captureWarnings();
    const Commit = system({ nodes: 3, role });
    const Strict = system({ nodes: 3, role, outcomes: { success: committed } });
    const rows = compare({ Commit, Paxos: paxosRound({ nodes: 3 }), Strict }, LOSSES, {
      ...OPTIONS,
      values: 'fixed',
    });
    expect(lossCurve(rows).caption).toMatch(
      /“Commit”, success means .* same value, whichever it is; for “Paxos”, that the leader decides .*; for “Strict”, .* outcome “success”/,
    );
    expect(lossCurve(rows.slice(0, 2)).caption).not.toContain('means');
  });

  test('quotes a label in its sentences', () => {
    const rows = compare({ 'No deputy': twoPhases, 'no timer': twoPhases }, LOSSES, {
      ...problem,
      values: 'fixed',
    });
    const { caption } = lossCurve(rows, { level: 0.9 });
    expect(caption).toContain('“No deputy” and “no timer” are proved safe');
    expect(caption.slice(caption.indexOf('. '))).not.toMatch(/[^“]no (deputy|timer)/i);
  });

  test.each([
    [['no', 'yes'], 1, "all 'yes'"],
    [['yes', 'no'], 0, "all 'no'"],
    ['fixed', 1, "all 'yes'"],
  ] as const)(
    'names once the inputs on which an outcome was measured, with the values %j',
    (values, rate, inputs) => {
      const rows = compare(twoPhases, LOSSES, { ...problem, values });
      expect(rows[0]?.committed?.rate).toBe(rate);
      for (const outcomes of [['committed'], ['committed', 'unsafe']])
        expect(lossCurve(rows, { outcomes }).caption.split(inputs)).toHaveLength(2);
    },
  );

  test('states the inputs, the loss and the limits of a proof once each', () => {
    captureWarnings();
    const build = () => system({ ...twoPhases, outcomes: { success: committed } });
    const { caption } = toleranceMap(tolerance(build, { nodes: [3] }, { faults: { lose: 'any' } }));
    for (const fact of [/inputs/g, /los[st]/g, /The proof/g, /validity/g, /“success”/g])
      expect(caption.match(fact)).toHaveLength(1);
  });

  test('states the loss once if only some of the protocols are proved', () => {
    const search = (property: typeof consistency) =>
      tolerance(
        () => twoPhases,
        { nodes: [3] },
        { faults: { lose: 'any' }, properties: [property], values: 'fixed' },
      );
    const neverAborts = always('no abort', ({ nodes }) => nodes.every(({ decided }) => decided !== 'abort'));
    const { caption } = toleranceMap({ A: search(consistency), B: search(neverAborts) });
    expect(caption).toContain('"Proved" holds');
    expect(caption.match(/los[st]/g)).toEqual(['loss']);
  });

  test.each(['committed', 'success', 'messages'])('of %s states unequal inputs once each', (y) => {
    captureWarnings();
    const No = system({ ...twoPhases, inputs: ['no', 'no', 'no'] });
    const rows = compare({ Yes: twoPhases, No }, LOSSES, { ...problem, values: 'fixed' });
    const { caption } = curve(rows, { x: 'loss', y });
    for (const fact of [/all 'yes'/g, /all 'no'/g]) expect(caption.match(fact), caption).toHaveLength(1);
    // The caption of a cost has no other sentence on the inputs.
    expect(caption.includes('the inputs differ')).toBe(y === 'messages');
  });

  test('of a table gives the sizes and faults of an unfair comparison', () => {
    captureWarnings();
    const rows = compare(
      { A: paxosRound({ nodes: 3, loss: 0.1 }), B: paxosRound({ nodes: 7, loss: 0.3 }) },
      {},
      OPTIONS,
    );
    const text = Reflect.get(table(rows), Symbol.for('Jupyter.display'))()['text/plain'];
    expect(text).toMatch(/A\b.*3.*10%.*B\b.*30%/);
  });

  test('is not made for a formula that gives no number', () => {
    const rows = compare(paxosRound, LOSSES, OPTIONS);
    const exact = (row: { loss: number }) => 1 - row.loss;
    expect(() => curve(rows, { x: 'loss', y: 'success', exact: exact as never })).toThrow('use lossCurve()');
    const own = rows.map(({ loss, success }) => ({ loss, success: success.rate }));
    expect(() => lossCurve(own, { exact: () => ({}) })).toThrow('covers no line');
    expect(lossCurve(own, { exact }).caption).toContain('formula');
  });

  test('states the faults of an unfair comparison once', () => {
    captureWarnings();
    const rows = compare({ A: paxosRound({ loss: 0.1 }), B: paxosRound({ loss: 0.3 }) }, {}, OPTIONS);
    const { caption } = curve(rows, { x: 'protocol', y: 'success' });
    expect(caption).not.toContain('like for like');
    expect(caption.match(/30% message loss/g)).toHaveLength(1);
  });

  test('does not say that the built-in commit has no inputs', () => {
    const rows = compare(commit, { nodes: 3, traitors: [0, 1], strategy: 'crash' }, OPTIONS);
    expect(curve(rows, { x: 'traitors', y: 'success' }).caption).toContain(
      'exhaustive search with fixed delays.',
    );
  });

  test('says that points share their random numbers, unless they differ in loss or have no sampling error', () => {
    const plot = (q: number[]) => curve(compare(store, { q }, isUp), { x: 'q', y: 'success' }).caption;
    expect(plot([0.3, 0.6])).toContain('share random numbers');
    expect(plot([0, 1])).not.toContain('random numbers');
    const rows = compare(paxosRound, { nodes: [3, 5], loss: [0.1, 0.2] }, OPTIONS);
    expect(lossCurve(rows).caption).not.toContain('random numbers');
    expect(lossCurve(rows, { x: 'nodes', failure: true }).caption).toContain('share random numbers');
  });
});

test('explore names its inputs, and says if nodes crash only between steps', async () => {
  captureWarnings();
  const report = async (explored: System, crashBetweenSteps: boolean): Promise<string> => {
    const result = explore(explored, {
      properties: [always('anything', () => true)],
      faults: { crash: 1, crashBetweenSteps },
      limits: { states: 200 },
    });
    return (await Reflect.get(result, Symbol.for('Jupyter.display'))())['text/plain'];
  };
  expect(await report(twoPhases, true)).toContain(
    "only for fixed inputs (all 'yes'). Crashes come between steps",
  );
  expect(await report(twoPhases, false)).not.toContain('Crashes');
  expect(await report(oralMessages({ nodes: 3, traitors: 0 }), false)).toContain(
    'all inputs that the nodes can toss',
  );
});

describe('the warning about one assignment', () => {
  test('suggests no values that the system does not use', () => {
    const read = captureWarnings();
    compare(
      system({ ...twoPhases, outcomes: { success: committed } }),
      { traitors: 1, strategy: 'crash' },
      OPTIONS,
    );
    expect(read()).toContain('only one assignment');
    expect(read()).not.toContain('[0, 1]');
  });

  test('casts no doubt on a proof that 1.7.0 has stored', () => {
    const warning =
      "The result covers only one assignment of inputs. To cover all, first let each outcome and property read the inputs from its second argument: (end, { inputs }) => …. Then list your protocol's possible inputs in an option, such as { values: [0, 1] }. If no others can occur, give { values: 'fixed' }.";
    expect(isDoubtful({ verdict: 'open', warning } as never)).toBe(false);
  });
});

describe('the warning about runs without faults', () => {
  test('names only the protocol that never succeeds, although its runs are random', () => {
    const read = captureWarnings();
    const down = machine<{ up: boolean }, { type: 'Ping' }>({
      state: () => ({ up: false }),
      start: (_, node) => node.broadcast({ type: 'Ping' }),
      on: { Ping() {} },
    });
    const Broken = system({ nodes: 2, role: down, network: { delay: 'uniform:1:10' } });
    compare({ Sound: store, Broken }, { q: [1, 0.5, 0] }, isUp);
    expect(read().match(/\w+: .*violates 'up'/g)).toEqual([expect.stringMatching(/^Warning: Broken/)]);
  });

  test.each([
    [[0, 0.5, 1], false],
    [[1], true],
  ])('for an outcome and the failure probabilities %j is given: %s', (q, isGiven) => {
    const read = captureWarnings();
    const success = ({ nodes }: End<{ up: boolean }>) => nodes[0]?.state.up === true;
    compare((point: { q: number }) => system({ ...store(point), outcomes: { success } }), { q }, OPTIONS);
    expect(read().includes('violates')).toBe(isGiven);
  });

  test('is not given for a rare success', () => {
    const read = captureWarnings();
    expect(compare(store, { q: 0.999 }, { ...isUp, trials: 10_000 })[0]?.success.count).toBeGreaterThan(0);
    expect(read()).toBe('');
  });

  test('names the only size that fails', () => {
    const read = captureWarnings();
    const properties = [atEnd('odd', ({ nodes }) => nodes.length % 2 === 1)];
    compare(
      ({ nodes }: { nodes: number }) => system({ nodes, role }),
      { nodes: [3, 4, 5] },
      { ...isUp, properties },
    );
    expect(read()).toContain("With nodes: 4, a run violates 'odd'");
  });
});

test.each([
  ['a built-in protocol', floodSet],
  [
    'a system of your own',
    ({ nodes }: { nodes: number }) => system({ nodes, role: ownBit, inputs: Array(nodes).fill(0) }),
  ],
])('the caption of a property states the fixed inputs of %s', (_, protocol) => {
  const zero = atEnd('decides 0', ({ nodes }) => nodes.every((node) => node.decided === 0));
  const rows = compare(protocol, { nodes: [2, 3] }, { ...OPTIONS, properties: [zero] });
  expect(curve(rows, { x: 'nodes', y: 'success' }).caption).toMatch(/Inputs are fixed \(.*0/);
});

test('the caption of an outcome `success` states the fixed inputs', () => {
  const success = ({ nodes }: End) => nodes.every((node) => node.decided === 0);
  const build = ({ nodes }: { nodes: number }) =>
    system({ nodes, role: ownBit, inputs: Array(nodes).fill(0), outcomes: { success } });
  const { caption } = curve(compare(build, { nodes: [2, 3] }, OPTIONS), { x: 'nodes', y: 'success' });
  expect(caption).toContain('Inputs are fixed (all 0)');
});
