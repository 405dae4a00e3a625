// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  compare,
  curve,
  generals,
  heatMap,
  lossCurve,
  lying,
  oralMessages,
  paxosRound,
  range,
  sample,
  sweep,
  system,
  table,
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
