// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  bracha,
  compare,
  curve,
  generals,
  heatMap,
  lossCurve,
  lying,
  majorityVote,
  oralMessages,
  paxosRound,
  phaseKing,
  range,
  type System,
  sample,
  signedMessages,
  silent,
  sweep,
  system,
  table,
  traitorProbability,
} from '../../../src/index.js';
import { captureWarnings } from '../../engines/compare/protocols.js';

const OPTIONS = { trials: 20 };
const readTable = (rows: Parameters<typeof table>[0]): string =>
  Reflect.get(table(rows), Symbol.for('Jupyter.display'))()['text/html'];

describe('a caption says that a stronger attack may exist', () => {
  const CAVEAT = 'raitors act as scripted; a stronger attack may exist.';
  const build = ({ nodes, loss = 0 }: { nodes: number; loss?: number }) =>
    generals({
      nodes,
      loss,
      depth: 1,
      order: 1,
      traitors: {
        [nodes - 1]: (general) => lying(general, (bit, to) => (to % 2 === 0 ? ((1 - bit) as 0 | 1) : bit)),
      },
    });
  const grid = { nodes: [3, 4], loss: [0, 0.1] };

  test('for the scripted traitors of a comparison, a sweep or samples', () => {
    captureWarnings();
    const rows = compare({ OM: build }, grid, OPTIONS);
    const swept = sweep(build, grid, OPTIONS);
    const sampled = grid.nodes.map((nodes) => ({ nodes, ...sample(build({ nodes }), OPTIONS) }));
    const captions = [
      curve(rows, { x: 'nodes', y: 'success' }),
      heatMap(rows, { x: 'nodes', y: 'loss' }),
      lossCurve(swept, { outcomes: 'both' }),
      heatMap(swept, { x: 'nodes', y: 'loss', value: 'both' }),
      curve(sampled, { x: 'nodes', y: 'both' }),
    ].map(({ caption }) => caption);
    expect(captions.map((caption) => caption.split(CAVEAT).length - 1)).toEqual([1, 1, 1, 1, 1]);
    expect(readTable(rows)).toContain(CAVEAT);
  });

  const EXPERIMENTS = { bracha, majorityVote, oralMessages, phaseKing, signedMessages };
  const LOSSES = { loss: [0, 0.1] };

  test.each(Object.entries(EXPERIMENTS))('for a copy of %s, unless it gets a notice', (_, experiment) => {
    captureWarnings();
    const copy = ({ loss }: { loss: number }) =>
      system({
        ...(experiment({ nodes: 5, loss }) as System),
        faults: { byzantine: { 4: silent } },
      });
    expect(lossCurve(sweep(copy, LOSSES, OPTIONS)).caption).toContain(CAVEAT);
    const { caption } = lossCurve(compare({ copy }, LOSSES, OPTIONS));
    expect([CAVEAT, 'proven range'].filter((text) => caption.includes(text))).toHaveLength(1);
  });

  test.each<[string, () => System, boolean]>([
    ['another time limit', () => system({ ...phaseKing({ nodes: 4, traitors: 1 }), until: 99 }), true],
    [
      'other outcomes',
      () => system({ ...phaseKing({ nodes: 4, traitors: 1 }), outcomes: { ends: () => true } }),
      true,
    ],
    ['random traitors', () => system({ ...traitorProbability({ probability: 0.1 }), until: 99 }), true],
    ['no change', () => system({ ...phaseKing({ nodes: 4, traitors: 1 }) }), false],
    ['no traitors', () => system({ ...phaseKing({ nodes: 4, traitors: 0 }), until: 99 }), false],
  ])(
    'for the sample of a copy with %s, unless it keeps its proven range or has no traitors',
    (_, copy, isQualified) => {
      captureWarnings();
      const [estimate] = Object.values(sample(copy(), OPTIONS).outcomes);
      expect(readTable([{ estimate }]).includes(CAVEAT)).toBe(isQualified);
    },
  );

  test('not for a copy whose traitors were searched for', () => {
    const copy = system({ ...phaseKing({ nodes: 4 }), until: 99 });
    expect(readTable(compare({ copy }, { traitors: 1 }, OPTIONS))).not.toContain(CAVEAT);
  });

  test('only for the protocol that has them, and not beside the notice of a built-in one', () => {
    captureWarnings();
    const loyal = ({ nodes }: { nodes: number }) => generals({ nodes, depth: 1, order: 1 });
    const builtIn = ({ nodes }: { nodes: number }) => oralMessages({ nodes, traitors: 1, depth: 1 });
    const plot = (protocols: Parameters<typeof compare>[0]) =>
      curve(compare(protocols, { nodes: [3, 4] }, OPTIONS), { x: 'nodes', y: 'success' }).caption;
    expect(plot({ loyal, lied: build })).toContain(`For “lied”, t${CAVEAT}`);
    expect(plot({ loyal }) + plot({ builtIn })).not.toContain(CAVEAT);
  });
});

test('a difference that the opening of a caption states is not called unfair, but the cell warns', () => {
  const read = captureWarnings();
  const ids = range(0, 4, 1);
  const breakCard =
    (bad: number) =>
    ({ loss }: { loss: number }) => {
      const old = paxosRound({ nodes: 5, loss: 0 });
      const matrix = ids.map((from) => ids.map((to) => (from === bad || to === bad ? loss : 0)));
      return system({ ...old, network: { ...old.network, loss: matrix } });
    };
  const protocols = { 'All links': paxosRound, 'Bad leader': breakCard(0), 'Bad follower': breakCard(4) };
  const rows = compare(protocols, { loss: [0, 0.4] }, OPTIONS);
  expect(read()).toContain('Not like for like: the networks differ');
  const figures = [
    lossCurve(rows, { exact: false }),
    curve(rows, { x: 'protocol', y: 'success' }),
    heatMap(rows, { x: 'loss', y: 'protocol' }),
  ];
  for (const { caption } of figures) {
    expect(caption).toContain('Bad leader (loss on 8 of 20 links)');
    expect(caption).not.toContain('like for like');
  }
});
