/** A caption defines what is plotted, and names each fault. */
// @module-tag long
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { specifications } from '../../../src/engines/built-ins/specification.js';
import { experiments } from '../../../src/experiments/index.js';
import {
  always,
  bracha,
  compare,
  consistency,
  curve,
  distribution,
  type End,
  type Figure,
  gossip,
  heatMap,
  lossCurve,
  oralMessages,
  panels,
  paxos,
  recorded,
  run,
  type SystemOptions,
  saveSweep,
  silent,
  snapshot,
  spaceTime,
  sweep,
  system,
  table,
  termination,
  twoGenerals,
} from '../../../src/index.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { folderWith } from '../../support/temp-folder.js';
import { captureWarnings, listener } from './protocols.js';

const quick = { trials: 20, workers: 1 };
const loss = [0, 0.2];
const readTable = (value: object): string =>
  Reflect.get(value, Symbol.for('Jupyter.display'))()['text/plain'];
const readBelow = async (value: object): Promise<string> =>
  (await Reflect.get(value, Symbol.for('quorumlab.display.below'))())['text/plain'];

type Parts = Partial<SystemOptions<string, unknown>>;
const buildBroadcast = (parts: Parts) =>
  system({ nodes: 4, role: listener, inputs: [1, null, null, null], ...parts });

/** Each fault for the parameter k, and its words if k is 1 and if it is 1 or 2. */
const FAULTS: Record<string, readonly [(k: number) => Parts, string, string]> = {
  partition: [
    (k) => ({ network: { partitions: [{ from: 0, until: 4 * k, groups: [[0, 1]] }] } }),
    'a partition {0, 1} | {2, 3} from 0 ms to 4 ms',
    'a partition {0, 1} | {2, 3} from 0 ms to 4 or 8 ms',
  ],
  groups: [
    (k) => ({ network: { partitions: [{ from: 2, until: 9, groups: [[k]] }] } }),
    'a partition {1} | {0, 2, 3} from 2 ms to 9 ms',
    'a partition {1} | {0, 2, 3} or {2} | {0, 1, 3} from 2 ms to 9 ms',
  ],
  duplication: [(k) => ({ network: { duplication: k / 10 } }), '10% duplication', '10% or 20% duplication'],
  lifetime: [(k) => ({ network: { lifetime: 5 * k } }), 'lifetime of 5 ms', 'lifetime of 5 or 10 ms'],
  loss: [(k) => ({ network: { loss: k / 10 } }), '10% message loss', '10% or 20% message loss'],
  links: [
    (k) => ({ network: { loss: [[0, k / 10, 0, 0], ...Array(3).fill([0, 0, 0, 0])] } }),
    '10% loss on 1 of 12 links',
    '10% or 20% loss on 1 of 12 links',
  ],
  crash: [
    (k) => ({ faults: { crash: [{ node: 2, at: k }] } }),
    'node 2 down at 1 ms',
    'node 2 down at 1 or 2 ms',
  ],
  victim: [
    (k) => ({ faults: { crash: [{ node: k, at: 3, recoverAfter: 2 }] } }),
    'node 1 down at 3 ms for 2 ms',
    'node 1 or node 2 down at 3 ms for 2 ms',
  ],
  traitors: [
    (k) => ({ faults: { byzantine: k === 1 ? { 3: silent } : { 2: silent, 3: silent } } }),
    '1 traitor at node 3',
    '1 or 2 traitors at node 3 or nodes 2 and 3',
  ],
};

const haveAllDecided = ({ nodes }: End) =>
  nodes.every(({ crashed, byzantine, decided }) => crashed || byzantine || decided !== undefined);

/** The outcomes of each way to judge a protocol, and the words for `unsafe` and `undecided`. */
const CRITERIA = {
  consensus: [{}, 'unsafe if it violates agreement or validity', 'a correct node has not decided'],
  success: [{ success: haveAllDecided }, 'unsafe if two decisions differ', 'a decision is missing'],
  own: [
    { success: haveAllDecided, unsafe: () => false, undecided: (end: End) => !haveAllDecided(end) },
    'own outcome “unsafe” holds',
    'own outcome “undecided” holds',
  ],
} as const;

type Rows = ReturnType<typeof compare<{ k: number[]; copy: number[] }>>;
const VIEWS: Record<string, (rows: Rows, y: 'unsafe' | 'undecided') => string> = {
  lossCurve: (rows, y) => lossCurve(rows, { x: 'k', outcomes: y, exact: false }).caption,
  bars: (rows, y) => curve(rows, { x: 'protocol', y }).caption,
  formula: (rows, y) => curve(rows, { x: 'k', y: (row) => 1 - row[y] }).caption,
  heatMap: (rows, y) => heatMap(rows, { value: y }).caption,
  'heatMap of a formula': (rows, y) =>
    heatMap(
      rows.map(({ k, copy, unsafe, undecided }) => ({ k, copy, unsafe, undecided })),
      { x: 'k', y: 'copy', value: (row) => 1 - row[y] },
    ).caption,
  table: (rows, y) => readTable(table(rows, { columns: ['k', 'copy', y] })),
  panels: (rows, y) => panels([y, 'messages'].map((one) => curve(rows, { x: 'k', y: one }))).caption,
};

test('every view of a generated protocol defines its column and names its fault', () => {
  captureWarnings();
  const met = requireCases('fixed', 'varied', ...Object.keys({ ...FAULTS, ...CRITERIA, ...VIEWS }));
  const designs = fc.record({
    fault: fc.constantFrom(...Object.keys(FAULTS)),
    criterion: fc.constantFrom(...(Object.keys(CRITERIA) as (keyof typeof CRITERIA)[])),
    view: fc.constantFrom(...Object.keys(VIEWS)),
    varies: fc.boolean(),
    y: fc.constantFrom('unsafe', 'undecided'),
  });
  fc.assert(
    fc.property(designs, ({ fault, criterion, view, varies, y }) => {
      const [createParts, fixed, varied] = FAULTS[fault]!;
      const [outcomes, unsafe, undecided] = CRITERIA[criterion];
      const Mine = ({ k, copy }: { k: number; copy: number }) =>
        buildBroadcast({ name: `copy ${copy}`, ...createParts(varies ? k : 1), outcomes });
      const rows = compare(
        { Mine },
        { k: [1, 2], copy: [1, 2] },
        chooseByTier<object>({ ci: quick, release: {} }),
      );
      const caption = VIEWS[view]!(rows, y);
      expect(caption).toContain(y === 'unsafe' ? unsafe : undecided);
      expect(caption).toContain(varies ? varied : fixed);
      expect(distribution(rows, 'messages').caption).toContain(varies ? varied : fixed);
      for (const name of [fault, criterion, view, varies ? 'varied' : 'fixed']) met(name);
    }),
    { numRuns: chooseByTier({ ci: 35, release: 70 }) },
  );
});

test('every built-in problem has words for each way in which it can fail', () => {
  for (const experiment of experiments) {
    const { properties, unsafe, undecided } = specifications.get(experiment)!;
    const liveness = properties.filter(({ kind }) => kind !== 'always').map(({ name }) => name);
    expect(unsafe !== undefined, experiment.experiment).toBe(liveness.length < properties.length);
    if (liveness.some((name) => name !== 'termination'))
      expect(undecided, experiment.experiment).toBeDefined();
  }
});

test('the two generals are unsafe if one attacks alone', async () => {
  const rows = compare(twoGenerals, { messages: [1, 2, 3], loss: 0.2 }, quick);
  const figure = curve(rows, { x: 'messages', y: ['success', 'unsafe'] });
  for (const text of [figure.caption, await readBelow(figure), readTable(table(figure.rows))])
    expect(text).toContain('A run is unsafe if one general attacks alone.');
  expect(curve(rows, { x: 'messages', y: 'success' }).caption).not.toContain('unsafe');
});

test('given properties are named under the column that they count for', () => {
  captureWarnings();
  const properties = [consistency, always('no harm', () => true), termination];
  expect(readTable(table(compare(paxos, { loss }, { ...quick, properties })))).toContain(
    'unsafe if it violates “consistency” or “no harm”. A run is undecided if it is safe, but violates “termination”.',
  );
});

test('a protocol without a safety property says why it is never unsafe', () => {
  const { caption } = lossCurve(compare(gossip, { nodes: 4, loss }, quick), {
    outcomes: 'unsafe',
    exact: false,
  });
  expect(caption).toContain('no safety property is checked');
});

test('a partition that heals at different times is named with its groups', () => {
  const Paxos = ({ heals }: { heals: number }) => {
    const old = paxos({ nodes: 5 });
    const partitions = [
      {
        from: 0,
        until: heals,
        groups: [
          [0, 1],
          [2, 3, 4],
        ],
      },
    ];
    return system({ ...old, network: { ...old.network, partitions } });
  };
  const rows = compare({ Paxos }, { heals: [4, 8, 12], loss: 0.1 }, quick);
  expect(curve(rows, { x: 'heals', y: 'success' }).caption).toContain(
    'a partition {0, 1} | {2, 3, 4} from 0 ms to 4, 8 or 12 ms',
  );
});

test('a system’s own crash is named beside those of the grid, and a fault of the grid only once', () => {
  captureWarnings();
  const build = ({ duplication }: { duplication: number }) =>
    buildBroadcast({
      network: { duplication },
      faults: { crash: duplication > 0 ? [{ node: 1, at: 5 }] : [] },
    });
  const { caption } = curve(compare(build, { down: 1, duplication: [0, 0.1] }, quick), {
    x: 'duplication',
    y: 'success',
  });
  expect(caption).toContain('with 4 nodes, 1 node down and node 1 down at 5 ms in some cases.');
});

test.each([
  ['silent', 'loyal', '1 traitor at node 3 (strategy “silent”; loyal commander)'],
  ['split', 'traitor', '1 traitor at node 0 (strategy “split”; traitorous commander)'],
] as const)(
  'the strategy %s that a function fixes is in the caption and the appendix',
  (strategy, commander, words) => {
    const rows = compare(() => oralMessages({ nodes: 4, traitors: 1, commander, strategy }), { loss }, quick);
    const { caption, provenance } = lossCurve(rows, { exact: false });
    expect(caption).toContain(`with 4 nodes and ${words}.`);
    expect(provenance!.sources[0]!.parameters).toMatchObject({ strategy, commander });
  },
);

test('traitors that were not in the runs are not named', () => {
  const { caption, provenance } = lossCurve(compare(bracha, { loss }, quick), { exact: false });
  expect(caption).toContain('(built to tolerate 1 traitor), with 4 nodes.');
  expect(provenance!.sources[0]!.parameters).not.toHaveProperty('strategy');
});

const readWords = ({ caption, alt, layout }: Figure): string => caption + alt + JSON.stringify(layout.xaxis);

function loseEveryMessage({ loss }: { loss: number }) {
  const old = snapshot({ nodes: 3, loss: 0 });
  return system({ ...old, network: { ...old.network, loss } });
}

const rename = ({ loss }: { loss: number }) => system({ ...snapshot({ nodes: 3, loss }), name: 'bank' });

test.each([
  ['the snapshot', snapshot, /marker loss/i, /message loss/i],
  ['a copy with another name', rename, /marker loss/i, /message loss/i],
  ['a copy that loses every message', loseEveryMessage, /message loss/i, /marker loss/i],
])('%s says which messages it loses', (_, build, right, wrong) => {
  const rows = compare(build, { loss }, quick);
  const swept = sweep(build, { loss }, quick);
  const figures = [rows, swept].map((given) => lossCurve(given, { exact: false }));
  for (const text of [
    ...figures.flatMap((figure) => [readWords(figure), readTable(table(figure.rows))]),
    readTable(table(rows)),
    readTable(table(swept)),
    spaceTime(rows[1]!).caption,
  ]) {
    expect(text).toMatch(right);
    expect(text).not.toMatch(wrong);
  }
});

test('marker loss is named in a saved sweep, a run, the folded line and beside another protocol', async () => {
  const path = join(folderWith({}), 'sweep.csv');
  for (const [build, words] of [
    [snapshot, 'marker loss'],
    [loseEveryMessage, 'message loss'],
  ] as const) {
    await saveSweep(sweep(build, { loss }, quick), path);
    expect(lossCurve(recorded(path)).caption).toContain(`against ${words}`);
  }
  expect(spaceTime(run(snapshot({ loss: 0.2 }))).caption).toContain('20% marker loss');
  const mixed = lossCurve(compare({ snapshot, paxos }, { nodes: 3, loss }, quick), { exact: false });
  expect(mixed.caption).toMatch(
    /against message loss, for the Chandy–Lamport snapshot \(.*only markers lost\)/,
  );
  expect(await readBelow(mixed)).toContain('only markers are lost');
});
