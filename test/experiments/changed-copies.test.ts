/** What a user writes in a copy of a built-in system takes effect, or is refused or warned of. No caption describes a replaced part. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { specifications } from '../../src/engines/built-ins/specification.js';
import { experiments } from '../../src/experiments/registry.js';
import { WORDING } from '../../src/experiments/wording.js';
import {
  benOr,
  commit,
  compare,
  consistency,
  curve,
  decisionsIn,
  type End,
  explore,
  floodSet,
  generals,
  lossCurve,
  machine,
  majorityVote,
  oralGeneral,
  oralMessages,
  paxosRound,
  phaseKing,
  raft,
  referencePaxos,
  referencePaxosFaults,
  run,
  type System,
  sample,
  silent,
  snapshot,
  spaceTime,
  sweep,
  system,
  tolerance,
  type Value,
  validity,
} from '../../src/index.js';
import { runMuted } from '../../src/util/side-effects/mute-console.js';
import { captureWarnings } from '../engines/compare/protocols.js';
import { addForRelease } from '../support/release-tier.js';

const QUICK = { trials: 10, workers: 1 };
const SEEDS = [1, 2, 3, 4, ...addForRelease(5, 6, 7, 8)];

const copy = (old: System, change: object): System => system({ ...old, ...change });
const changeNetwork = (old: System, change: object) => copy(old, { network: { ...old.network, ...change } });
const fill = ({ nodes }: System, value: Value): Value[] => Array(nodes).fill(value);
const compareAlone = (built: System) => compare(built, {}, QUICK)[0]!;
const captionRow = (row: ReturnType<typeof compareAlone>) =>
  curve([row], { x: 'protocol', y: 'success' }).caption;
const captionCompared = (built: System) => captionRow(compareAlone(built));
const captionSwept = (built: System) =>
  lossCurve(
    sweep(() => built, { repeat: [1, 2] }, { trials: 5 }),
    { x: 'repeat', exact: false, outcomes: Object.keys(built.outcomes)[0]! },
  ).caption;

const ownInput = machine<object, never, number>({
  state: () => ({}),
  start: (_me, node) => node.decide(node.input),
});

/** Each of two inputs that every node may have, with the only decision that may follow. The default is a bit that is decided. */
const INPUTS: Record<string, [input: Value, decision: Value][]> = {
  commit: [
    ['yes', 'commit'],
    ['no', 'abort'],
  ],
};
const FAULTS = ['loss', 'crash', 'crashed', 'traitors', 'probability'];

describe.each(experiments.map((one) => [one.experiment, one] as const))(
  'a copy of %s',
  (name, experiment) => {
    const declared = specifications.get(experiment)!;
    const usual = experiment();
    const calm = experiment(
      Object.fromEntries(FAULTS.filter((key) => key in experiment.parameters).map((key) => [key, 0])),
    );
    const renewRoles = (old: System) => copy(old, { role: (id: number) => ({ ...old.roles[id] }) });

    test('runs as before, without a warning, if nothing has changed', () => {
      const warnings = captureWarnings();
      const same = copy(usual, {
        role: (id: number) => usual.roles[id],
        network: { ...usual.network },
        faults: { ...usual.faults },
      });
      expect(run(same)).toEqual(run(usual));
      expect(warnings()).toBe('');
    });

    test.each(
      INPUTS[name] ?? [
        [0, 0],
        [1, 1],
      ],
    )('follows the input %j, or says that it reads none', (input, decision) => {
      const warnings = captureWarnings();
      const changed = copy(calm, { inputs: fill(calm, input) });
      if (declared.inputs === 'unused') {
        expect(runMuted(() => run(changed)).messages).toEqual(run(calm).messages);
        return expect(() => run(changed)).toThrow('do not read `inputs`');
      }
      // Raft's nodes commit their inputs to a log, and never decide.
      if (name === 'raft')
        return expect(
          JSON.stringify(run(copy(calm, { inputs: fill(calm, `tea ${input}`) })).messages),
        ).toContain(`tea ${input}`);
      const row = compareAlone(changed);
      const runs = SEEDS.flatMap((seed) => [run(changed, { seed }), run(row, { trial: seed })]);
      expect(new Set(runs.flatMap(({ end }) => decisionsIn(end)))).toEqual(new Set([decision]));
      expect(row.unsafe.rate).toBe(0);
      expect(captionRow(row)).toContain('Inputs are fixed (');
      expect(warnings()).toBe('');
    });

    test('is not captioned as that protocol once it has a new role', () => {
      captureWarnings();
      const changed = renewRoles(calm);
      expect(changed.parameters).toEqual({});
      for (const caption of [
        captionSwept(changed),
        captionCompared(changed),
        spaceTime(run(changed, { until: 3 })).caption,
      ])
        expect(caption).not.toContain(WORDING[name]?.variant?.name ?? WORDING[name]?.name ?? name);
    });

    test('warns exactly if a new role inherits outcomes that read states, which may well suit it', () => {
      const warnings = captureWarnings();
      let readsStates = false;
      const { end, outcomes } = run(renewRoles(calm));
      expect(outcomes).toEqual(run(calm).outcomes);
      const nodes = end.nodes.map((node) => ({
        ...node,
        get state() {
          readsStates = true;
          return node.state;
        },
      }));
      for (const read of Object.values({ ...calm.outcomes, ...calm.measures })) read({ nodes });
      expect(warnings().includes('written for the states')).toBe(readsStates);
    });

    test('has no crash or loss once those are removed, or says that its roles keep them', () => {
      const warnings = captureWarnings();
      const removed = copy(changeNetwork(usual, { loss: 0 }), {
        faults: { byzantine: usual.faults.byzantine },
      });
      const without = experiment(
        Object.fromEntries(
          ['loss', 'crash', 'crashed'].filter((key) => key in experiment.parameters).map((key) => [key, 0]),
        ),
      );
      const countMessages = (built: System) => SEEDS.map((seed) => run(built, { seed }).events.length).join();
      const keepsFault = countMessages(removed) !== countMessages(without);
      expect(warnings().includes('built into the roles')).toBe(keepsFault);
    });

    test('has a new loss and delay in its runs and its captions', () => {
      captureWarnings();
      const changed = copy(changeNetwork(calm, { loss: 0.5, delay: 7 }), { until: 400 });
      expect(sample(changed, { trials: 10 }).traffic.lost).toBeGreaterThan(0);
      for (const caption of [captionSwept(changed), captionCompared(changed)])
        for (const text of ['50% message loss', '7 ms']) expect(caption).toContain(text);
    });

    test('keeps a loss of 0.2 in compare, or says that it does not', () => {
      const warnings = captureWarnings();
      const isKept = captionCompared(changeNetwork(usual, { loss: 0.2 })).includes('20%');
      expect(warnings().includes("leaves out the copy's loss")).toBe(!isKept);
    });

    test('takes a crash, a deadline and outcomes, and refuses a size without roles', () => {
      captureWarnings();
      const replay = (change: object) => run(compareAlone(copy(calm, change)), { trial: 0 });
      expect(replay({ faults: { crash: [{ node: 1, at: 0 }] } }).end.nodes[1]?.crashed).toBe(true);
      expect(replay({ until: 0.5 }).events.filter(({ time }) => time > 0.5)).toEqual([]);
      expect(run(copy(usual, { outcomes: { mine: () => true } })).outcomes).toEqual({ mine: true });
      expect(() => copy(usual, { nodes: usual.nodes + 2 })).toThrow('Give `role` too');
    });
  },
);

describe('a Byzantine protocol on chosen inputs', () => {
  // A lie defeats only the order 1 among three generals, because a tie counts as 0.
  const order = (bit: number) => copy(oralMessages({ nodes: 3, traitors: 1 }), { inputs: [bit, null, null] });

  test('is attacked on those alone', () => {
    expect(sample(order(0), { trials: 200 }).both!.rate).toBe(1);
    expect(sample(order(1), { trials: 2000 }).both!.rate).toBeCloseTo(0.5, 1);
    const options = { limits: { steps: 3000 }, workers: 1 };
    for (const bit of [0, 1]) {
      expect(compare(order(bit), { traitors: 1 }, { ...QUICK, ...options })[0]?.unsafe.rate).toBe(bit);
      const [row] = tolerance(
        () => order(bit),
        { nodes: [3], traitors: [1] },
        { ...options, values: 'fixed' },
      );
      expect(row?.verdict).toBe(bit === 1 ? 'violated' : 'open');
    }
  });

  test('keeps them through further copies, and as generals()', () => {
    for (const old of [phaseKing({ traitors: 0 }), generals({ nodes: 5, depth: 1 })]) {
      const twice = copy(copy(old, { inputs: fill(old, 1) }), { faults: { byzantine: { 3: silent } } });
      expect(SEEDS.flatMap((seed) => decisionsIn(run(twice, { seed }).end))).toEqual(SEEDS.map(() => 1));
      expect(decisionsIn(run(compareAlone(twice)).end)).toEqual([1]);
    }
  });

  test('is not copied by workers, which would toss the inputs again', () => {
    captureWarnings();
    const [old, create] = [phaseKing(), system];
    const swept = sweep(() => create({ ...old, inputs: [1, 1, 1, 1, 1] }), {}, { trials: 10, workers: 2 });
    expect(swept.warning).toContain('which a worker must build itself');
  });
});

test.each<[string, () => unknown, string]>([
  [
    'three generals with their own algorithm again',
    () => run(copy(oralMessages({ nodes: 3 }), { role: oralGeneral(1, 2) })),
    'placeholder 0',
  ],
  [
    'words for bits',
    () => run(copy(majorityVote({ traitors: 0 }), { inputs: ['a', 'a', 'a'] })),
    'only on the inputs 0 and 1',
  ],
  [
    'traitors that were the worst for other inputs',
    () => run(copy(majorityVote({ strategy: 'worst' }), { inputs: [0, 1, 1] })),
    'for random inputs',
  ],
  [
    'an outcome that reads tossed inputs',
    () => run(copy(phaseKing(), { outcomes: { zero: (_: End, { inputs }: System) => inputs[0] === 0 } })),
    'only placeholders',
  ],
  [
    "the coordinator's vote",
    () => run(copy(commit(), { inputs: ['no', 'yes', 'yes', 'yes'] })),
    'has no vote',
  ],
  [
    'a leader without a proposal',
    () => run(copy(referencePaxos(), { inputs: ['tea', null, null, null, null] })),
    'Give each leader an input',
  ],
  [
    'inputs without system()',
    () => run({ ...phaseKing(), inputs: [1, 1, 1, 1, 1] }),
    'Write system({ ...old, inputs })',
  ],
  [
    'a role without system()',
    () => run({ ...floodSet(), role: ownInput } as System),
    'Write system({ ...old, role })',
  ],
  [
    'a changed parameter',
    () => run(copy(floodSet(), { parameters: { rounds: 1 } })),
    'still runs with rounds: 2',
  ],
  [
    'the order of a traitor',
    () => run(copy(oralMessages({ commander: 'traitor' }), { inputs: [1, null, null, null] })),
    'only a traitor has an input',
  ],
  [
    'a property that reads tossed inputs',
    () => compare(benOr, { nodes: 3 }, { ...QUICK, properties: [validity] }),
    'only placeholders',
  ],
  [
    'fixed inputs that are tossed',
    () => tolerance(phaseKing, { nodes: [3], traitors: [0] }, { values: 'fixed', limits: { steps: 200 } }),
    'only placeholders',
  ],
  ['inputs of lieutenants', () => run(copy(oralMessages(), { inputs: [0, 1, 0, 1] })), 'only node 0 reads'],
])('%s is refused', (_, call, text) => {
  captureWarnings();
  expect(call).toThrow(text);
});

test('the calls that the refusals name work', () => {
  captureWarnings();
  const ones = (old: System) => ({ inputs: Array(old.nodes).fill(1) });
  const [three, king] = [oralMessages({ nodes: 3 }), phaseKing()];
  const readsInputs = { one: (_: End, { inputs }: System) => inputs[0] === 1 };
  for (const changed of [
    copy(three, { role: ownInput, ...ones(three) }),
    copy(king, { outcomes: readsInputs, ...ones(king) }),
    copy(oralMessages(), { inputs: [1, null, null, null] }),
  ])
    expect(decisionsIn(run(changed).end)).toEqual([1]);
  const renewed = copy(three, { role: ownInput });
  expect(compare(renewed, {}, { ...QUICK, values: [0, 1] })[0]?.success.rate).toBe(0);
  const split = copy(majorityVote(), { inputs: [0, 1, 1] });
  expect(compare(split, { traitors: 1 }, QUICK)[0]?.success.rate).toBe(0);
});

test('the traitors of a protocol attack a new role with the same messages, with a warning', () => {
  const warnings = captureWarnings();
  const old = oralMessages({ nodes: 4, traitors: 1 });
  const changed = copy(old, { role: oralGeneral(1, 2), inputs: [1, null, null, null] });
  expect(decisionsIn(run(changed).end)).toEqual([1]);
  expect(warnings()).toContain('traitors still send');
});

test('an outcome of tossing nodes may read other parts of the system than the inputs, with a warning', () => {
  const warnings = captureWarnings();
  const whole = (end: End, { nodes }: System) => end.nodes.length === nodes;
  expect(run(copy(phaseKing(), { outcomes: { whole } })).outcomes).toEqual({ whole: true });
  expect(warnings()).toContain('only placeholders');
});

test('`values` that a protocol would ignore are refused', () => {
  expect(() => compare(benOr, { nodes: 3 }, { ...QUICK, values: [1] })).toThrow('`values` cannot be applied');
});

test('a parameter of a sweep reaches the experiment that a function calls, or is refused', () => {
  captureWarnings();
  const { points } = sweep(() => paxosRound({ loss: 1 }), { nodes: [1, 3] }, QUICK);
  expect(points.map(({ sample }) => sample.success.rate)).toEqual([1, 0]);
  expect(() => sweep(() => referencePaxos({ mutant: 'none' }), { mutant: 'half-quorum' }, QUICK)).toThrow(
    '`mutant` has no effect',
  );
});

test('explore may give a new role its inputs in `faults`', () => {
  const changed = copy(majorityVote(), { role: ownInput });
  const search = (inputs: number[]) =>
    explore(changed, { properties: [consistency], faults: { inputs } }).properties[0]?.verdict;
  expect([search([1, 1, 1]), search([0, 1, 1])]).toEqual(['holds', 'violated']);
});

test.each([0, 1])(
  'a new role with `values` runs at every node, without a warning, where %i were traitors',
  (traitors) => {
    const warnings = captureWarnings();
    const changed = copy(majorityVote({ nodes: 4, traitors }), { role: ownInput });
    const stated = { values: [0, 1], properties: [consistency] };
    expect(tolerance(() => changed, { nodes: [4], traitors: [1] }, stated)[0]?.property).toBe('consistency');
    const [row] = compare(changed, { traitors: 0, strategy: 'crash' }, { ...QUICK, ...stated });
    expect([row?.unsafe.rate, row?.messages.mean]).toEqual([1, 0]);
    expect(warnings()).toBe('');
  },
);

test.each([[[1, 2]], [['tea', 'coffee']]])('referencePaxos is safe with the proposals %j', (proposals) => {
  const changed = copy(referencePaxos(), { inputs: [...proposals, null, null, null] });
  expect(compareAlone(changed).success.rate).toBe(1);
  const { properties } = explore(changed, { properties: [consistency, validity], reduce: true });
  expect(properties.map(({ verdict }) => verdict)).toEqual(['holds', 'holds']);
});

test.each([benOr, phaseKing])(
  'a new role takes `values` that the old protocol would ignore',
  (experiment) => {
    captureWarnings();
    const [row] = compare(copy(experiment(), { role: ownInput }), {}, { ...QUICK, values: ['tea'] });
    expect(decisionsIn(run(row!).end)).toEqual(['tea']);
  },
);

test('FloodSet excuses the nodes that it has stopped, and no node of a new role', () => {
  const old = floodSet();
  expect(compareAlone(copy(old, { role: (id: number) => ({ ...old.roles[id] }) })).success.rate).toBe(1);
  const hesitant = machine({ state: () => ({}), start: (_me, node) => void (node.id > 0 && node.decide(1)) });
  expect(compareAlone(copy(old, { role: hesitant })).success.rate).toBe(0);
});

test('a copy with inputs takes `values`, measures and further outcomes', () => {
  const warnings = captureWarnings();
  const [row] = compare(
    copy(benOr({ nodes: 3 }), { inputs: [1, 1, 1] }),
    {},
    { ...QUICK, properties: [validity], values: [0] },
  );
  expect([row?.unsafe.rate, decisionsIn(run(row!).end), warnings()]).toEqual([0, [0], '']);
  const ones = copy(majorityVote(), { inputs: [1, 1, 1], measures: { seven: () => 7 } });
  expect(compareAlone(ones).seven?.mean).toBe(7);
  // A crash splits the vote only if the inputs differ.
  const extended = copy(ones, { outcomes: { mine: () => true } });
  expect(compare(extended, { traitors: 1, strategy: 'crash' }, QUICK)[0]?.success.rate).toBe(1);
});

test('copies with new roles still have their faults to explore, and distinct labels', () => {
  captureWarnings();
  const forgetful = copy(referencePaxos({ mutant: 'forget-promise' }), { role: ownInput });
  expect(referencePaxosFaults(forgetful)).toMatchObject({ recover: 1 });
  expect(compare([forgetful, copy(floodSet(), { role: ownInput })], {}, QUICK)).toHaveLength(2);
});

test('compare replaces the faults that are built into roles, without a warning', () => {
  const warnings = captureWarnings();
  expect(compareAlone(copy(benOr(), { faults: { crash: [{ node: 4, at: 0 }] } })).success.rate).toBe(1);
  expect(compareAlone(changeNetwork(snapshot(), { loss: 0 })).success.rate).toBe(1);
  expect(warnings()).toBe('');
});

test('no caption states a crash, a deadline or traitors that were replaced', () => {
  captureWarnings();
  for (const caption of [captionSwept, captionCompared]) {
    expect(caption(copy(commit({ crash: 0.3 }), { faults: {} }))).not.toContain('30%');
    expect(caption(copy(raft({ within: 777 }), { until: 400 }))).not.toContain('777');
    const betrayed = caption(copy(phaseKing(), { faults: { byzantine: { 0: silent, 4: silent } } }));
    expect(betrayed).toContain('2 traitors');
    expect(betrayed).not.toMatch(/random|loyal king/);
  }
});

test('the refusal of a snapshot without FIFO channels gives a call that shows the failure', () => {
  const delay = 'uniform:1:4';
  expect(() => changeNetwork(snapshot(), { fifo: false, delay })).toThrow(
    "snapshot({ channels: 'unordered', delay: 'uniform:1:4', loss: 0 })",
  );
  const [ordered, unordered] = compare(snapshot, { channels: ['fifo', 'unordered'], delay }, { trials: 100 });
  expect(ordered?.unsafe.rate).toBe(0);
  expect(unordered?.unsafe.rate).toBeGreaterThan(0);
  expect(
    sample(snapshot({ channels: 'unordered', delay, loss: 0 }), { trials: 100 }).conserved.rate,
  ).toBeLessThan(1);
});
