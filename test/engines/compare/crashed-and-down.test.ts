// @module-tag long
/** `crashed` means the worst crashes, and `down` that the last nodes never start. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { figureFromPlotly } from '../../../src/figures/figure/from-plotly.js';
import {
  benOr,
  bracha,
  type ComparisonResult,
  commit,
  compare,
  curve,
  duel,
  type End,
  explain,
  floodSet,
  gossip,
  inRounds,
  lossCurve,
  machine,
  oralMessages,
  paxos,
  paxosCrash,
  paxosRound,
  phaseKing,
  raft,
  readRows,
  referencePaxos,
  run,
  signedMessages,
  system,
  uniform,
} from '../../../src/index.js';
import { readPackedFile } from '../../support/releases.js';
import { folderWith } from '../../support/temp-folder.js';
import { announce, captureWarnings, expectRate } from './protocols.js';

type Protocol = Parameters<typeof compare>[0];
type Rows = readonly ComparisonResult[];

const QUICK = { trials: 20, workers: 1 };
const listRates = (rows: Rows) => rows.map(({ success }) => success.rate);
const readCaption = (rows: Rows, x = 'crashed') => curve(rows, { x, y: 'success' }).caption;

/** Each node repeats the least bit that it has heard. It needs one round more than there are crashes. */
const flooding = ({ nodes, rounds }: { nodes: number; rounds: number }) =>
  system({
    nodes,
    inputs: Array(nodes).fill(1),
    role: inRounds({
      rounds,
      values: [0, 1],
      state: ({ input }) => ({ least: input as number }),
      send: (me) => me.least,
      receive(me, heard, round, node) {
        if (heard.includes(0)) me.least = 0;
        if (round === rounds) node.decide(me.least);
      },
    }),
  });

describe('the worst crashes give the verdicts of the textbooks', () => {
  test.each<[string, Protocol]>([
    ["a student's flooding", flooding],
    ['FloodSet', floodSet],
  ])('%s needs one round more than there are crashes', (_, protocol) => {
    captureWarnings();
    const rows = compare(protocol, { nodes: 4, rounds: [1, 2, 3], crashed: [0, 1, 2] }, QUICK);
    for (const { rounds, crashed, success } of rows) expect(success.rate).toBe(Number(rounds > crashed));
  });

  test.each<[string, Protocol, object, number[]]>([
    ['FloodSet, built for its crashes, survives any number', floodSet, { nodes: 3 }, [1, 1, 1]],
    ['Paxos needs its only leader', paxos, { nodes: 5 }, [1, 0]],
    ['with more leaders, it needs a majority', duel, { nodes: 3, leaders: 2, backoff: 'random' }, [1, 1, 0]],
    ['Raft needs a majority', raft, { nodes: 3 }, [1, 1, 0]],
    ['Ben-Or needs a majority', benOr, { nodes: 3 }, [1, 1, 0]],
    ['two-phase commit blocks', commit, {}, [1, 0]],
    ['Paxos Commit does not block', commit, { protocol: 'paxos' }, [1, 1]],
    ['Bracha needs n − f nodes', bracha, { nodes: 4, depth: 1 }, [1, 1, 0]],
    ['oral messages survive as many crashes as traitors', oralMessages, { nodes: 4 }, [1, 1]],
    ['so does the phase king', phaseKing, { nodes: 5 }, [1, 1]],
    ['signed messages survive all but two', signedMessages, { nodes: 4 }, [1, 1, 1]],
  ])('%s', (_, protocol, grid, expected) => {
    captureWarnings();
    const rows = compare(protocol, { ...grid, crashed: [...expected.keys()] }, { ...QUICK, plans: 24 });
    expect(listRates(rows)).toEqual(expected);
  });

  test('under loss, the only holder of 0 tells one node, which may then reach only some', () => {
    const [row] = compare(floodSet, { nodes: 4, crashed: 1, loss: 0.2 }, { workers: 1 });
    expectRate(row!.success, 1 - 0.8 * (1 - 0.8 ** 2));
  });

  test('Raft is measured at its first success, as it is without crashes', () => {
    const read = captureWarnings();
    const rows = compare(raft, { nodes: 3, crashed: [0, 1] }, { ...QUICK, plans: 8 });
    const { caption } = curve(rows, { x: 'crashed', y: 'messages' });
    expect(caption).toContain('Runs are measured at the first success.');
    expect(rows[1]!.time.mean).toBeGreaterThan(rows[0]!.time.mean);
    expect(read()).toBe('');
  });

  test("`crashed` measures what the strategy 'crash' does", () => {
    captureWarnings();
    const grid = { nodes: 3, rounds: [1, 2], loss: [0, 0.3] };
    const measure = (fault: object) =>
      compare(flooding, { ...grid, ...fault }, QUICK).map((row) => [row.success, row.unsafe, row.messages]);
    expect(measure({ crashed: [0, 1] })).toEqual(measure({ traitors: [0, 1], strategy: 'crash' }));
  });
});

describe('`down`', () => {
  test('takes the last nodes down from the start, which misleads nobody', () => {
    const rows = compare(flooding, { nodes: 4, rounds: 1, down: [0, 2] }, QUICK);
    expect(listRates(rows)).toEqual([1, 1]);
    expect(run(rows[1]!).end.nodes.map(({ state }) => state === null)).toEqual([false, false, true, true]);
    expect(readCaption(rows, 'down')).toMatch(/number of nodes down.*the last ones, and never start/);
  });

  test('adds to `crashed` and to `traitors`, and counts towards the size', () => {
    const [row] = compare(flooding, { nodes: 4, rounds: 1, down: 1, crashed: 0 }, QUICK);
    expect(row!.success.rate).toBe(1);
    captureWarnings();
    expect(listRates(compare(flooding, { nodes: 4, rounds: [1, 2], down: 1, crashed: 1 }, QUICK))).toEqual([
      0, 1,
    ]);
    expect(listRates(compare(benOr, { nodes: 3, down: 1, crashed: [0, 1] }, QUICK))).toEqual([1, 0]);
    const rows = compare(oralMessages, { nodes: 7, traitors: 1, strategy: 'silent', down: [0, 1] }, QUICK);
    expect(rows.map(({ depth }) => depth)).toEqual([1, 2]);
  });
});

describe('`crashed` is refused, and `down` works in its place', () => {
  const drawn = ({ nodes }: { nodes: number }) =>
    announce({ inputs: Array(nodes).fill(Number(Math.random() < 0.5)) })({ nodes });

  test.each<[string, Protocol, object]>([
    ['beside `traitors`', oralMessages, { nodes: 7, traitors: 1, strategy: 'silent' }],
    ['beside the traitors of Paxos', paxos, { nodes: 5, traitors: 1, strategy: 'silent' }],
    ['with a function that draws random numbers', drawn, { nodes: 3 }],
    [
      "beside a system's own later crashes",
      announce({ faults: { crash: [{ node: 1, at: 5 }] } }),
      { nodes: 3 },
    ],
  ])('%s', (_, protocol, grid) => {
    captureWarnings();
    expect(() => compare(protocol, { ...grid, crashed: [0, 1] }, QUICK)).toThrow('Write `down` in its place');
    expect(listRates(compare(protocol, { ...grid, down: [0, 1] }, QUICK))).toEqual([1, 1]);
  });
});

test.each([{ crashed: 0.1 }, { down: 0.1 }, { crash: 0.1 }])('%j is told how to crash by chance', (fault) => {
  expect(() => compare(announce(), { nodes: 3, ...fault })).toThrow(
    'faults: { crash: [{ node: 0, at: 0, chance: 0.1 }] }',
  );
  const advised = announce({ faults: { crash: [{ node: 0, at: 0, chance: 0.1 }] } });
  expectRate(compare(advised, { nodes: 3 })[0]!.success, 0.9);
});

describe('a node that nobody could replace', () => {
  test.each([paxosRound, paxos, paxosCrash])(
    'crashes in the built-in Paxos, and `down` keeps it up: %#',
    (protocol) => {
      const read = captureWarnings();
      const rows = compare(protocol, { nodes: 5, crashed: [0, 1, 2] }, QUICK);
      expect(listRates(rows)).toEqual([1, 0, 0]);
      expect(readCaption(rows)).toContain('The crash of node 0 alone makes every run fail.');
      expect(read()).toMatch(/node 0 alone.*leader.*`down: 1`/);
      expect(listRates(compare(protocol, { nodes: 5, down: [1, 2, 3] }, QUICK))).toEqual([1, 1, 0]);
    },
  );

  test('is excused in gossip, unless it has told only some of the live nodes', () => {
    const measure = (rounds: number) =>
      compare(gossip, { nodes: 3, fanout: 1, rounds, crashed: 1 }, { workers: 1, plans: 8 })[0]!.success;
    // A node that has heard misses its only live peer in all its rounds, or the source wastes all its own on the crashed node.
    expectRate(measure(4), 1 - 0.5 ** 4);
    const sourceDown = system({ ...gossip({ nodes: 3 }), faults: { crash: [{ node: 0, at: 0 }] } });
    expect(listRates(compare(sourceDown, {}, QUICK))).toEqual([1]);
    expect(listRates(compare(gossip, { nodes: 3, loss: 1 }, QUICK))).toEqual([0]);
  });

  test('does not make Paxos unlike another protocol', () => {
    const read = captureWarnings();
    const rows = compare({ Paxos: paxos, Reference: referencePaxos }, { crashed: [0, 1] }, QUICK);
    expect(read() + readCaption(rows)).not.toContain('faulty nodes differ');
  });

  test('may be a traitor in Paxos, whose caption says that this counts as a success', () => {
    const rows = compare(paxosRound, { nodes: 5, traitors: [0, 1], strategy: 'silent' }, QUICK);
    expect(readCaption(rows, 'traitors')).toMatch(
      /the leader decides.*A traitorous leader counts as a success/,
    );
  });

  test('is not called loyal in a figure of Paxos without traitors', () => {
    const caption = readCaption(compare(paxosRound, { nodes: 3, down: [0, 1] }, QUICK), 'down');
    expect(caption).toContain('Success means that the leader decides');
    expect(caption).not.toMatch(/loyal|traitor/i);
  });
});

describe('one crash that ruins a protocol', () => {
  const success = ({ nodes }: End) => nodes.every(({ crashed, decided }) => crashed || decided === 1);

  test.each([
    ['constant', {}],
    ['random', { network: { delay: uniform(1, 3) } }],
  ])('is named in the caption, and the cell mentions `down`, with %s delays', (_, options) => {
    const read = captureWarnings();
    const build = announce({ outcomes: { success }, ...options });
    const rows = compare(build, { nodes: 4, crashed: [0, 1, 2], loss: [0, 0.2] }, { ...QUICK, plans: 8 });
    expect(lossCurve(rows).caption).toContain('The crash of node 0 alone makes every run fail.');
    expect(read().match(/node 0 alone.*`down: 1`/g)).toHaveLength(1);
    expect(explain(rows.at(-1)!).attack).toContain('node 0 crashes');
  });

  test.each<[string, Protocol, object]>([
    ['flooding', flooding, { nodes: 4, rounds: 1 }],
    ['two-phase commit', commit, {}],
  ])('gets no advice to write `down` if the moment of the crash does the harm: %s', (_, protocol, grid) => {
    const read = captureWarnings();
    expect(listRates(compare(protocol, { ...grid, crashed: 1 }, QUICK))).toEqual([0]);
    expect(read()).not.toContain('`down');
  });

  test('is named with the points at which it does', () => {
    captureWarnings();
    const rows = compare(flooding, { nodes: 4, rounds: [1, 2], crashed: [1, 2] }, QUICK);
    expect(readCaption(rows)).toMatch(/The crash of node \d alone makes every run fail \(1 round\)\./);
  });

  test.each<[string, Protocol, object]>([
    ['it takes two crashes', flooding, { nodes: 4, rounds: 2, crashed: [0, 2] }],
    ['loss is to blame', floodSet, { crashed: [0, 1], loss: 1 }],
    ['no run succeeds anyway', () => referencePaxos({ loss: 1 }), { crashed: [0, 1] }],
  ])('is not claimed if %s', (_, protocol, grid) => {
    const read = captureWarnings();
    const rows = compare(protocol, grid as never, QUICK);
    expect(listRates(rows).at(-1)).toBe(0);
    expect(read() + readCaption(rows)).not.toContain('alone');
  });
});

test('a message that changes nothing is not tried both ways, but one that is only remembered is', () => {
  captureWarnings();
  // Node 0 sends the same note twice. A run fails if node 2 counts both, and node 1 only one.
  const role = machine<{ notes: number }, { type: 'Note' }>({
    state: () => ({ notes: 0 }),
    start(_, node) {
      if (node.id === 0) for (const _ of [1, 2]) node.broadcast({ type: 'Note' });
    },
    on: {
      Note(me, _note, _from, node) {
        if (node.id < 3) me.notes++;
      },
    },
  });
  const success = ({ nodes }: End<{ notes: number }>) =>
    !(nodes[1]?.state?.notes === 1 && nodes[2]?.state?.notes === 2);
  const [row] = compare(system({ nodes: 20, role, outcomes: { success } }), { crashed: 1 }, QUICK);
  expect(row!.success.rate).toBe(0);
  expect(explain(row!).attack).toContain('The search was exhaustive');
});

describe('what 1.12.0 saved with a column `crashed`', () => {
  const { csv, figure } = readPackedFile<never>('2f057dd8', 'crashed-rows.json.gz');

  test('a figure still says that the nodes were down from the start', () => {
    const { caption, layout } = figureFromPlotly(figure as never);
    expect(caption).toContain('Crashed nodes are down from the start.');
    expect(JSON.stringify(layout)).toContain('Nodes down from the start');
  });

  test('a table keeps its rates, which are not called the worst', () => {
    const rows = readRows(join(folderWith({ 'rows.csv': String(csv) }), 'rows.csv'));
    const again = compare(floodSet, { nodes: 4, rounds: 1, down: [0, 1, 2] }, QUICK);
    expect(rows.map(({ crashed, success, messages }) => [crashed, success, messages])).toEqual(
      again.map(({ down, success, messages }) => [down, success.rate, messages.mean]),
    );
    expect(curve(rows, { x: 'crashed', y: 'success' }).caption).not.toContain('worst');
  });
});

test.each([
  ['crashed', [1, 0, 0], 'at the worst moment'],
  ['down', [1, 1, 1], 'never start'],
])('what 2.0.0 saved with a column `%s` keeps its rates and its caption', (fault, rates, phrase) => {
  const { csv, figure } = readPackedFile<{ csv: string; figure: never }>(
    '89d26a80',
    'crashed-and-down.json.gz',
  )[fault]!;
  expect(figureFromPlotly(figure).caption).toContain(phrase);
  const rows = readRows(join(folderWith({ 'rows.csv': csv }), 'rows.csv'));
  expect(rows.map((row) => [row[fault], row.success])).toEqual([...rates.entries()]);
});
