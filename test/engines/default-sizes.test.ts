import { describe, expect, test } from 'vitest';
import {
  benOr,
  bracha,
  compare,
  consistency,
  curve,
  type Experiment,
  explore,
  type Figure,
  floodSet,
  fuzz,
  heatMap,
  IC1,
  lossCurve,
  oralMessages,
  type ProtocolSize,
  phaseKing,
  referencePaxos,
  type System,
  sample,
  signedMessages,
  sweep,
  system,
  table,
  tolerance,
} from '../../src/index.js';
import { displaySymbol } from '../../src/jupyter/display.js';

const FEW = { trials: 100, workers: 1 };

const findLowestRate = (built: System): number =>
  Math.min(...Object.values(sample(built, FEW).outcomes).map(({ rate }) => rate));

describe('a protocol is built for its faults, for at least one and at most nodes − 2', () => {
  const byzantine = [oralMessages, signedMessages, phaseKing, bracha] as unknown as Experiment[];

  test.each(byzantine.map((one) => [one.experiment, one] as const))('%s', (_, experiment) => {
    const readDepth = (given: object) => experiment(given).parameters.depth;
    expect([0, 1, 2, 3, 4].map((traitors) => readDepth({ nodes: 5, traitors }))).toEqual([1, 1, 2, 3, 3]);
    expect(readDepth({ nodes: 2 })).toBe(0);
    expect(readDepth({ nodes: 5, traitors: 2, depth: 1 })).toBe(1);
  });

  test('FloodSet has one round more', () => {
    expect([0, 1, 2, 3].map((crashed) => floodSet({ nodes: 4, crashed }).parameters.rounds)).toEqual([
      2, 2, 3, 3,
    ]);
    const [row] = compare(floodSet, { nodes: 4, traitors: 2, strategy: 'crash' }, FEW);
    expect(row?.success.rate).toBe(1);
  });

  test('seven generals withstand two traitors, one of them the commander', () => {
    const seven = { nodes: 7, traitors: 2, commander: 'traitor' } as const;
    expect(findLowestRate(oralMessages(seven))).toBe(1);
    expect(findLowestRate(oralMessages({ ...seven, depth: 1 }))).toBeLessThan(1);
  });

  test('the messages of oral messages grow as those of OM(1): (n − 1)²', () => {
    const rows = compare(oralMessages, { nodes: [4, 5, 6, 7] }, { ...FEW, trials: 5 });
    expect(rows.map(({ messages }) => messages.mean)).toEqual([9, 16, 25, 36]);
  });

  test('compare counts the crashes of a copy too', () => {
    const faults = { crash: [3, 4].map((node) => ({ node, at: 0 })) };
    const rows = compare(system({ ...floodSet({ nodes: 6 }), faults }), { down: [0, 1] }, FEW);
    expect(rows.map((row) => row.rounds)).toEqual([3, 4]);
  });

  test('a crash by chance does not count, in compare as in sample', () => {
    const faults = { crash: [3, 4].map((node) => ({ node, at: 0, chance: 0.5 })) };
    const copy = system({ ...floodSet({ nodes: 6 }), faults });
    const options = { trials: 1000, workers: 1 };
    // In each of two rounds, the five nodes that are up on average send to five others.
    const [row] = compare(copy, {}, options);
    expect(Math.abs(row!.messages.mean - 2 * 5 * 5)).toBeLessThan(1);
    expect(Math.abs(sample(copy, options).traffic.sent / options.trials - 2 * 5 * 5)).toBeLessThan(1);
  });

  test('sweep counts the nodes that are down, as compare does', () => {
    const grid = { nodes: 7, traitors: 1, down: [0, 1] };
    expect(sweep(oralMessages, grid, FEW).points.map(({ parameters }) => parameters.depth)).toEqual([1, 2]);
  });

  test('a mutant of Paxos has a size at which it does harm', () => {
    const { properties } = explore(referencePaxos({ mutant: 'half-quorum' }), {
      properties: [consistency],
      reduce: true,
    });
    expect(properties[0]?.verdict).toBe('violated');
  });

  test('tolerance passes a function its numbers unchanged', () => {
    const seen = new Set<number>();
    const build = ({ nodes, traitors }: ProtocolSize) => {
      seen.add(traitors);
      return oralMessages({ nodes, depth: 1 });
    };
    tolerance(build, { nodes: [4], traitors: [0, 1] }, { limits: { steps: 500 }, workers: 1 });
    expect([...seen].sort()).toEqual([0, 1]);
  });
});

describe('more faults than a default size covers are refused', () => {
  test('by fuzz, whose advice gives the textbook’s verdict and the failure', () => {
    const search = (given: object) =>
      fuzz(oralMessages({ nodes: 7, ...given }), {
        faults: { byzantine: 2 },
        timing: 'synchronous',
        properties: [IC1],
        limits: { steps: 10_000 },
      }).properties[0]?.verdict;
    expect(() => search({})).toThrow('Build it with `depth: 2` (on the command line, --depth 2)');
    expect([search({ depth: 2 }), search({ depth: 1 })]).toEqual(['open', 'violated']);
  });

  test('by explore, which counts only the nodes that may crash', () => {
    const search = (crash: number | { nodes: number[]; atMost: number }) =>
      explore(floodSet(), { faults: { crash }, limits: { states: 10 } });
    expect(() => search(2)).toThrow('`rounds: 3`');
    expect(search({ nodes: [0], atMost: 2 }).states).toBeGreaterThan(0);
  });

  test('in a copy', () => {
    const faults = { crash: [0, 1].map((node) => ({ node, at: 1 })) };
    expect(() => sample(system({ ...floodSet(), faults }), FEW)).toThrow('`rounds: 3`');
    expect(sample(system({ ...floodSet({ rounds: 3 }), faults }), FEW).agreed.rate).toBe(1);
  });

  test.each(['all', { crash: 0.5 }, { crash: null }, { byzantine: 'two' }])(
    'but %o is invalid, not large',
    (faults) => {
      const call = () => explore(floodSet(), { faults } as never);
      expect(call).toThrow(/faults/);
    },
  );
});

describe('Ben-Or’s protocol', () => {
  test('tolerates the largest minority in sample and in compare alike', () => {
    expect([2, 3, 4, 5].map((nodes) => benOr({ nodes }).parameters.depth)).toEqual([0, 1, 1, 2]);
    expect([0, 1, 2, 3].map((crashed) => sample(benOr({ crashed }), FEW).terminated.rate)).toEqual([
      1, 1, 1, 0,
    ]);
    const options = { trials: 1000, workers: 1 };
    const sampled = sample(benOr({ nodes: 3, loss: 0.1 }), options).terminated;
    const [row] = compare(benOr, { nodes: 3, loss: 0.1 }, options);
    expect(row?.success.rate).toBeCloseTo(sampled.rate, 1);
  });

  test('waits for more votes with a smaller depth', () => {
    expect(sample(benOr({ crashed: 2, depth: 1 }), FEW).terminated.rate).toBe(0);
    const rows = compare(benOr, { down: 2, depth: [1, 2] }, FEW);
    expect(rows.map(({ success }) => success.rate)).toEqual([0, 1]);
    expect(() => benOr({ nodes: 4, depth: 2 })).toThrow('Only a minority may crash');
  });
});

describe('the known attacks', () => {
  test.each([1, 2, 3])(
    'break the phase king with %i traitors unless it has more than four times as many nodes',
    (traitors) => {
      const rates = [3 * traitors, 4 * traitors, 4 * traitors + 1].map((nodes) =>
        findLowestRate(phaseKing({ nodes, traitors })),
      );
      expect(rates).toEqual([0, 0, 1]);
    },
  );

  test.each([
    [4, 1, 0],
    [7, 2, 1],
    [10, 2, 1],
    [10, 3, 2],
  ])('divide Bracha’s %i nodes if %i traitors exceed its depth of %i', (nodes, traitors, depth) => {
    for (const sender of ['loyal', 'traitor'] as const) {
      const given = { nodes, traitors, sender, strategy: 'targeted' } as const;
      expect(sample(bracha({ ...given, depth }), FEW).agreement.rate).toBe(0);
      expect(findLowestRate(bracha(given))).toBe(1);
    }
  });
});

describe('figures and tables state sizes that differ', () => {
  const listNames = ({ data, layout }: Figure): string =>
    JSON.stringify([data.map(({ name }) => name), layout.annotations]);
  const grid = { nodes: 4, crashed: [1, 2], loss: [0, 0.3] };

  test.each([
    ['a sweep', () => lossCurve(sweep(floodSet, grid, FEW), { exact: false })],
    ['a comparison', () => lossCurve(compare(floodSet, grid, FEW))],
    ['rows', () => curve(compare(floodSet, grid, FEW), { x: 'loss', y: 'success' })],
  ])('in the legend and the caption of %s', (_, draw) => {
    const figure = draw();
    expect(listNames(figure)).toMatch(/1 crashed, 2 rounds.*2 crashed, 3 rounds/);
    expect(figure.caption).toContain('FloodSet (2 or 3 rounds to match the faults at each point)');
  });

  test('but not a size that the grid gives', () => {
    const figure = lossCurve(sweep(floodSet, { ...grid, rounds: 3 }, FEW), { exact: false });
    expect(listNames(figure)).not.toContain('rounds');
    expect(figure.caption).toContain('3 rounds');
  });

  test('in the caption, if the size changes along an axis, and in a column of a table', async () => {
    const showTable = async (rows: object) => (await table(rows as never)[displaySymbol]())['text/plain'];
    const swept = sweep(oralMessages, { nodes: 5, traitors: [0, 1, 2], loss: [0, 0.1] }, FEW);
    for (const { caption } of [
      lossCurve(swept, { x: 'traitors' }),
      heatMap(swept, { x: 'loss', y: 'traitors' }),
    ])
      expect(caption).toContain(
        '(a depth of 1 or 2, built for the faulty nodes at each point but for at least one)',
      );
    expect(swept.points.map(({ parameters }) => parameters.depth)).toEqual([1, 1, 1, 1, 2, 2]);
    expect(await showTable(swept)).toMatch(/\bDepth\b/);
    expect(await showTable(compare(floodSet, grid, FEW))).toMatch(/\bRounds\b/);
  });

  test('and name no strategy without a traitor', () => {
    const { caption } = lossCurve(sweep(oralMessages, { loss: [0, 0.1] }, FEW), { outcomes: 'ic1' });
    expect(caption).not.toMatch(/strategy|commander/);
  });
});
