import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { always } from '../../../src/engines/properties/properties.js';
import { createRunner, run } from '../../../src/engines/simulate/run.js';
import { together } from '../../../src/model/compose-roles.js';
import type { FaultOptions } from '../../../src/model/faults.js';
import { exponential, type NetworkOptions, uniform } from '../../../src/model/network.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import type { Value } from '../../../src/model/values/value.js';
import {
  type EntryMessage,
  type ReplicatedLog,
  replicatedLog,
} from '../../../src/protocols/paxos/replicated-log.js';
import { asking } from '../../../src/protocols/services/scripted-client.js';
import { list } from '../../../src/protocols/services/sequential-objects.js';
import type { Service } from '../../../src/protocols/services/service-interface.js';
import { replicated } from '../../../src/protocols/services/state-machine-replication.js';
import { requireCases } from '../../support/require-cases.js';

interface Member {
  readonly log: ReplicatedLog;
  readonly service: Service<readonly Value[]>;
}

interface LogOptions {
  readonly nodes: number;
  /** Which node appends an entry, and when. */
  readonly at: readonly (readonly [node: number, ms: number])[];
  readonly timeout?: number;
  readonly rounds?: number;
  readonly network?: NetworkOptions;
  readonly faults?: FaultOptions;
}

const createLogSystem = ({ nodes, at, timeout = 6, rounds, network = {}, faults = {} }: LogOptions) =>
  system({
    nodes,
    role: together({
      user: asking(at.map(([node, ms], i) => ({ node, at: ms, operation: `${i}` }))),
      service: replicated(list),
      log: replicatedLog({ timeout, ...(rounds === undefined ? {} : { rounds }) }),
    }),
    network,
    faults,
  });

const listLogs = ({ nodes }: End) =>
  nodes.map(({ state }) => (state as Member | null)?.service.copy.map(String) ?? []);

/** Whether every log is a prefix of the longest one. */
const areConsistent = (copies: readonly (readonly string[])[]): boolean => {
  const longest = copies.reduce((a, b) => (b.length > a.length ? b : a));
  return copies.every((copy) => copy.every((item, i) => item === longest[i]));
};

describe('the replicated log is consistent', () => {
  const all = [0, 1, 2, 3, 4].map((node) => [node, 0] as const);

  test('and contains every appended entry exactly once, with random delays', () => {
    for (const delay of [uniform(0, 3), exponential(1)]) {
      const three = createLogSystem({
        nodes: 3,
        at: [0, 1, 2, 0, 1, 2].map((node) => [node, 0]),
        timeout: 12,
        network: { delay },
      });
      const runOnce = createRunner(three, 10_000);
      for (let trial = 0; trial < 15; trial++) {
        const copies = listLogs(runOnce({ trial }).end);
        expect(areConsistent(copies)).toBe(true);
        for (const copy of copies) expect([...copy].sort()).toEqual(['0', '1', '2', '3', '4', '5']);
      }
    }
  });

  test('and complete on at least one node when messages are lost', () => {
    const lossy = createLogSystem({ nodes: 3, at: all.slice(0, 3), timeout: 12, network: { loss: 0.2 } });
    let behind = 0;
    const runOnce = createRunner(lossy, 10_000);
    for (let trial = 0; trial < 60; trial++) {
      const { end, finished } = runOnce({ trial });
      const copies = listLogs(end);
      expect(finished).toBe(true);
      expect(areConsistent(copies)).toBe(true);
      expect(Math.max(...copies.map(({ length }) => length))).toBe(3);
      behind += copies.filter(({ length }) => length < 3).length;
    }
    expect(behind).toBeGreaterThan(0);
  });

  test('when two of five nodes crash, and one recovers and replays it', () => {
    const meet = requireCases('a replay of several entries');
    const crashing = createLogSystem({
      nodes: 5,
      at: [...all, [1, 60]],
      network: { delay: uniform(0, 2) },
      timeout: 11,
      faults: {
        crash: [
          { node: 0, at: 3 },
          { node: 1, at: 5, recoverAfter: 20 },
        ],
      },
    });
    const runOnce = createRunner(crashing, 10_000);
    for (let trial = 0; trial < 20; trial++) {
      const { end, events } = runOnce({ trial });
      expect(areConsistent(listLogs(end))).toBe(true);
      expect(listLogs(end)[1]).toEqual(listLogs(end)[4]);
      const received = events.filter(({ node, time, kind }) => node === 1 && time > 20 && kind === 'message');
      const slots = received.flatMap(({ message }) => {
        const entry = message as unknown as EntryMessage;
        return entry.type === 'Entry' ? entry.slot : [];
      });
      meet('a replay of several entries', slots.length > 1);
      expect(slots).toEqual(slots.map((_, slot) => slot));
    }
  });

  test('in every schedule with two writers, or with one writer, a crash and a loss', () => {
    const oneLog = always('one log', (at) => areConsistent(listLogs(at)));
    const both = explore(
      createLogSystem({
        nodes: 2,
        at: [
          [0, 0],
          [1, 0],
        ],
        rounds: 1,
      }),
      { properties: [oneLog] },
    );
    expect(both).toMatchObject({ complete: true, properties: [{ verdict: 'holds' }] });
    const one = explore(createLogSystem({ nodes: 3, at: [[0, 0]], rounds: 1 }), {
      properties: [oneLog],
      faults: { crash: 1, lose: 1 },
    });
    expect(one).toMatchObject({ complete: true, properties: [{ verdict: 'holds' }] });
  });
});

describe('a partition', () => {
  const network = { partitions: [{ from: 0, until: 100, groups: [[0, 1]] }] };

  test('blocks appends on the minority side but not on the majority side', () => {
    const { end } = run(
      createLogSystem({
        nodes: 5,
        at: [
          [0, 1],
          [2, 1],
        ],
        network,
        rounds: 3,
      }),
    );
    expect(listLogs(end)).toEqual([[], [], ['1'], ['1'], ['1']]);
  });

  test("leaves gaps in the minority's logs, which are filled when a later entry arrives after the partition heals", () => {
    const { end } = run(
      createLogSystem({
        nodes: 5,
        at: [
          [2, 1],
          [3, 20],
          [4, 110],
        ],
        network,
      }),
    );
    expect(listLogs(end)).toEqual(Array.from({ length: 5 }, () => ['0', '1', '2']));
  });
});

test('replicatedLog validates its options', () => {
  expect(() => replicatedLog({ timeout: -1 })).toThrow(/`timeout` of paxosNode.*-1/);
  expect(() => replicatedLog({ timeout: 5, round: 1 } as never)).toThrow(/no option 'round'/);
  const wants = role<object, never>({ start: () => ({}) }) as AnyRole;
  expect(() => together({ wants, log: replicatedLog({ timeout: 1 }) })).not.toThrow();
});
