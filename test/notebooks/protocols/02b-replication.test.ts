import { describe, expect, test } from 'vitest';
import {
  bully,
  constant,
  type End,
  eventually,
  explore,
  exponential,
  linearize,
  range,
  run,
  system,
  type TimedCall,
  uniform,
} from '../../../dist/index.js';
import { addForRelease, chooseByTier } from '../../support/release-tier.js';
import { evaluateCells } from '../evaluate-cells.js';

const { createOffice, listBuyers, oneWinner, replicate, waitingList, testService, leadership, londonCutOff } =
  await evaluateCells('02b', [
    'createOffice',
    'listBuyers',
    'oneWinner',
    'replicate',
    'waitingList',
    'testService',
    'leadership',
    'londonCutOff',
  ]);

const DELAYS = [constant(1), uniform(0.1, 3), exponential(2)];

describe('ordering updates', () => {
  const converges = eventually('convergence', ({ nodes }: End) => {
    const lists = nodes.map(({ state }) => listBuyers(state));
    return lists.every((list) => list.length === nodes.length && list.join() === lists[0].join());
  });

  test.each([{ times: [2, 1] }, { times: [1, 1] }, { times: [1, 50] }, { times: [2, 2, 1] }])(
    'timestamps make the lists converge, but neither rule has one winner, with clocks that show $times',
    ({ times }) => {
      const inputs = times.map((time, i) => ({ buyer: `buyer ${i}`, time }));
      const search = (rule: string) =>
        explore(system({ nodes: times.length, role: createOffice(rule), inputs }), {
          properties: [converges, oneWinner],
        }).properties.map(({ verdict }) => verdict);
      expect(search('arrival')).toEqual(['violated', 'violated']);
      expect(search('timestamp')).toEqual(['holds', 'violated']);
    },
  );

  test('two customers whose requests cross are both first with local copies, but never through the log', () => {
    for (const at of [0.5, 1, 1.9]) {
      const customers = [
        { node: 0, at: 1, operation: 'Zoe' },
        { node: 1, at, operation: 'Ada' },
      ];
      for (const seed of range(1, chooseByTier({ ci: 3, release: 10 }), 1)) {
        const listFirst = (rule: string): string[] =>
          replicate(rule, waitingList, customers, seed)
            .history.filter(({ answer }: TimedCall) => answer === 'position 1')
            .map(({ operation }: TimedCall) => operation);
        expect(listFirst('local copies')).toHaveLength(2);
        expect(listFirst('log')).toHaveLength(1);
      }
    }
  });
});

describe('a read after the response to a write', () => {
  test.each([1, ...addForRelease(0.1)])('finds Paris behind after %d ms, and only the log passes', (gap) => {
    expect(testService('local copies', gap)).toMatchObject({ 'Paris was behind': 20, linearizable: 0 });
    expect(testService('log', gap)).toMatchObject({ 'Paris was behind': 20, linearizable: 20 });
  });

  test('tests nothing after 5 ms, when Paris is never behind', () => {
    for (const rule of ['local copies', 'log'])
      expect(testService(rule, 5)).toMatchObject({ 'Paris was behind': 0, linearizable: 20 });
  });

  test('refuses a misspelt rule, and a gap with which the read would overlap the write', () => {
    expect(() => testService('Log', 1)).toThrow("must be 'log' or 'local copies'");
    expect(() => testService('local copies', 0)).toThrow('overlaps the write');
  });

  test.each([uniform(0.1, 3), ...addForRelease(exponential(2), constant(2.5))])(
    'is stale exactly if a local copy is behind, and never through the log, with the delays %j',
    async (delay) => {
      const cells = await evaluateCells('02b', ['writeThenRead', 'register'], { randomDelays: { delay } });
      for (const rule of ['local copies', 'log']) {
        const runs = range(1, 15, 1).map((seed) => cells.writeThenRead(rule, 0.7, seed));
        expect(runs.filter(({ parisWasBehind }) => parisWasBehind).length).toBeGreaterThan(5);
        for (const { history, parisWasBehind } of runs) {
          const [write, read] = history;
          const isStale = rule === 'local copies' && parisWasBehind;
          expect(read.called).toBeGreaterThan(write.answered);
          expect(read.answer).toBe(isStale ? 0 : 1);
          expect(linearize(history, cells.register) === null).toBe(isStale);
        }
      }
    },
  );
});

describe('an election in a partition', () => {
  const healsAt = londonCutOff.partitions[0].until;
  const schedules = [
    [1, 2],
    [1, 1],
    [9, 0],
    [0, 7],
  ].map((times) => times.map((at, node) => ({ node, at })));

  function listBullyLeaders(initiators: { node: number; at: number }[], network: object): number[] {
    const { end } = run(system({ nodes: 3, role: bully({ timeout: 3, initiators }), network }));
    return end.nodes.flatMap(({ state }, id) => ((state as { leader: number }).leader === id ? [id] : []));
  }

  function electByLog(candidates: object[], network: object): TimedCall[] {
    const requests = candidates.map((one) => ({ ...one, operation: 'acquire' }));
    return replicate('log', leadership, requests, 1, network).history.toSorted(
      (a: TimedCall, b: TimedCall) => a.node - b.node,
    );
  }

  test('the bully algorithm elects two leaders because of the partition, whenever the candidates start', () => {
    for (const candidates of schedules) {
      expect(listBullyLeaders(candidates, londonCutOff)).toEqual([0, 2]);
      expect(listBullyLeaders(candidates, {})).toEqual([2]);
    }
  });

  test('through the log the majority side wins at once, and London waits for the healing', () => {
    for (const candidates of schedules) {
      for (const delay of DELAYS) {
        const [london, paris] = electByLog(candidates, { ...londonCutOff, delay });
        expect([london?.answer, paris?.answer]).toEqual(['refused', 'granted']);
        expect(paris?.answered).toBeLessThan(healsAt);
        expect(london?.answered).toBeGreaterThan(healsAt);
      }
    }
  });

  test('nobody leads before the healing if no side has a majority', () => {
    const partitions = [{ from: 0, until: healsAt, groups: [[0], [1], [2]] }];
    for (const candidates of schedules) {
      const history = electByLog(candidates, { partitions });
      expect(history.map(({ answer }) => answer).sort()).toEqual(['granted', 'refused']);
      for (const { answered } of history) expect(answered).toBeGreaterThan(healsAt);
    }
  });
});
