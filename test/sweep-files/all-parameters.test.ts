import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import {
  experimentNamed,
  floodSet,
  lossCurve,
  paxos,
  paxosCrash,
  paxosRound,
  type RecordedSweep,
  recorded,
  type Sweep,
  saveSweep,
  sweep,
} from '../../src/index.js';

const folder = mkdtempSync(join(tmpdir(), 'quorumlab-parameters-'));
afterAll(() => rmSync(folder, { recursive: true }));

const FEW = { trials: 20, workers: 1 };

describe.each(['csv', 'json', 'parquet'])('a %s file', (format) => {
  const reload = async <Outcome extends string>(swept: Sweep<Outcome> | RecordedSweep) =>
    recorded(await saveSweep(swept, join(folder, `sweep.${format}`)));

  test('holds the defaults, and what a function has set', async () => {
    const plain = await reload(sweep(paxos, { nodes: [3, 5] }, FEW));
    expect(plain.provenance.parameters).toEqual({ nodes: [3, 5], rounds: 3, loss: 0 });
    const wrapped = await reload(sweep(({ n }) => paxosRound({ nodes: n, loss: 0.1 }), { n: [3, 5] }, FEW));
    expect(wrapped.points[1]?.parameters).toEqual({ n: 5, nodes: 5, loss: 0.1 });
    expect(wrapped.varied).toEqual(['n']);
  });

  test('gives booleans back, also when it is saved again', async () => {
    const swept = sweep(({ large }) => paxosRound({ nodes: large ? 5 : 3 }), { large: [false, true] }, FEW);
    const loaded = await reload(await reload(swept));
    expect(loaded.points.map(({ parameters }) => parameters.large)).toEqual([false, true]);
  });

  test('tells a size that follows the faults from an axis of the grid, also when it is saved again', async () => {
    const following = await reload(await reload(sweep(floodSet, { crashed: [1, 2] }, FEW)));
    expect(following.points.map(({ parameters }) => parameters.rounds)).toEqual([2, 3]);
    expect(following.varied).toEqual(['crashed']);
    expect((await reload(sweep(floodSet, { rounds: [1, 2] }, FEW))).varied).toEqual(['rounds']);
  });
});

describe('a file of 1.12.0', () => {
  const open = (name: string) =>
    recorded(fileURLToPath(new URL(`../stored/1c8770e7/${name}`, import.meta.url)));

  test.each([
    ['paxos.csv', { loss: 0.2, rounds: 3 }, '20% message loss'],
    ['paxos-crash.json', { down: 1 }, '1 node down'],
    ['commit.json', { crash: 0.1 }, '10% coordinator crash probability'],
    ['floodset.json', { crashed: 1, rounds: 1 }, '1 crashed node'],
    ['ben-or.json', { crashed: 1, depth: 1 }, 'thresholds for 1 crash'],
    ['oral-messages.json', { traitors: 2, depth: 1 }, 'a depth of 1'],
    ['phase-king.json', { traitors: 1, strategy: 'random' }, 'the random strategy'],
    ['bracha.json', { traitors: 2, depth: 2 }, 'thresholds for 0 or 2 traitors'],
  ])('%s opens with the defaults that it was made with', (name, defaults, phrase) => {
    const old = open(name);
    expect(old.points.at(-1)?.parameters).toMatchObject(defaults);
    expect(lossCurve(old, { x: old.varied.at(-1) as string }).caption).toContain(phrase);

    // With those parameters, today's experiment repeats the file's trials.
    const experiment = experimentNamed(old.name);
    const again = sweep(
      ({ point }) => experiment(old.points[point]?.parameters),
      { point: [...old.points.keys()] },
      { trials: old.trials, seed: old.seed, workers: 1 },
    );
    const listCounts = ({ points }: typeof old | typeof again) =>
      points.map(({ sample }) => old.outcomes.map((outcome) => sample.outcomes[outcome]?.count));
    expect(listCounts(again)).toEqual(listCounts(old));
  });

  test('keeps the column `crashed` of paxosCrash, and gets the other defaults', () => {
    const path = fileURLToPath(new URL('../stored/1c8770e7/paxos-crash.json', import.meta.url));
    const { parameters, rows, ...others } = JSON.parse(readFileSync(path, 'utf8'));
    const addColumn = (values: object) => ({ crashed: 1, ...values });
    const file = join(folder, 'crashed.json');
    writeFileSync(
      file,
      JSON.stringify({ ...others, parameters: addColumn(parameters), rows: rows.map(addColumn) }),
    );
    expect(recorded(file).points[0]?.parameters).toEqual({ crashed: 1, loss: 0, nodes: 5, rounds: 3 });
  });

  test('gets no defaults that its exact values contradict', () => {
    expect(open('own-loss.json').points.map(({ parameters }) => parameters)).toEqual([
      { nodes: 3 },
      { nodes: 5 },
    ]);
  });

  test('keeps its defaults when it is saved again', async () => {
    const saved = recorded(await saveSweep(open('paxos.csv'), join(folder, 'again.json')));
    expect(saved.provenance.parameters).toEqual({ nodes: [3, 5], rounds: 3, loss: 0.2 });
  });
});

test.each(['csv', 'json', 'parquet'])(
  'a %s file of 2.0.0 opens with the sizes that followed its faults',
  (format) => {
    const stored = recorded(fileURLToPath(new URL(`../stored/89d26a80/floodset.${format}`, import.meta.url)));
    expect(stored.varied).toEqual(['crashed']);
    expect(stored.points.map(({ parameters }) => parameters)).toMatchObject([
      { crashed: 1, rounds: 2 },
      { crashed: 2, rounds: 3 },
    ]);
    for (const { sample } of stored.points) expect(sample.outcomes.agreed?.rate).toBe(1);
  },
);

test('a sweep of paxosCrash from 2.0.0 keeps its column `crashed`, and `down` repeats its trials', () => {
  const stored = recorded(fileURLToPath(new URL('../stored/89d26a80/paxos-crash.json', import.meta.url)));
  expect(stored.varied).toEqual(['crashed', 'loss']);
  expect(lossCurve(stored).caption).toContain('0, 2 or 3 crashed nodes');
  const again = sweep(paxosCrash, { down: [0, 2, 3], loss: [0, 0.2] }, { trials: stored.trials });
  expect(stored.points.map(({ sample }) => sample.outcomes.success?.count)).toEqual(
    again.points.map(({ sample }) => sample.success.count),
  );
});
