import { describe, expect, test } from 'vitest';
import { explore } from '../../../src/engines/explore/explore.js';
import { createRunner, run } from '../../../src/engines/simulate/run.js';
import { always } from '../../../src/engines/state-space/properties.js';
import { together } from '../../../src/model/compose-roles.js';
import type { FaultOptions } from '../../../src/model/faults.js';
import { exponential, type NetworkOptions, uniform } from '../../../src/model/network.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import type { Value } from '../../../src/model/value.js';
import {
  type EntryMessage,
  type ReplicatedLog,
  replicatedLog,
} from '../../../src/protocols/paxos/replicated-log.js';
import { asking } from '../../../src/protocols/services/scripted-client.js';
import { list } from '../../../src/protocols/services/sequential-objects.js';
import type { Service } from '../../../src/protocols/services/service-interface.js';
import { replicated } from '../../../src/protocols/services/state-machine-replication.js';

interface Member {
  readonly log: ReplicatedLog;
  readonly service: Service<readonly Value[]>;
}

interface Asked {
  readonly nodes: number;
  /** Who puts something into the log, and when. */
  readonly at: readonly (readonly [node: number, ms: number])[];
  readonly timeout?: number;
  readonly rounds?: number;
  readonly network?: NetworkOptions;
  readonly faults?: FaultOptions;
}

const logged = ({ nodes, at, timeout = 6, rounds, network = {}, faults = {} }: Asked) =>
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

const copiesIn = ({ nodes }: End) =>
  nodes.map(({ state }) => (state as Member | null)?.service.copy.map(String) ?? []);

/** Whether nobody has anything else in a place than somebody else has there. */
const isOneLog = (copies: readonly (readonly string[])[]): boolean => {
  const longest = copies.reduce((a, b) => (b.length > a.length ? b : a));
  return copies.every((copy) => copy.every((item, i) => item === longest[i]));
};

describe('what the nodes read is one log', () => {
  const all = [0, 1, 2, 3, 4].map((node) => [node, 0] as const);

  test('with everything that all wanted to put there, once, however the messages are delayed', () => {
    for (const delay of [uniform(0, 3), exponential(1)]) {
      const three = logged({
        nodes: 3,
        at: [0, 1, 2, 0, 1, 2].map((node) => [node, 0]),
        timeout: 12,
        network: { delay },
      });
      const runOnce = createRunner(three, 10_000);
      for (let trial = 0; trial < 15; trial++) {
        const copies = copiesIn(runOnce({ trial }).end);
        expect(isOneLog(copies)).toBe(true);
        for (const copy of copies) expect([...copy].sort()).toEqual(['0', '1', '2', '3', '4', '5']);
      }
    }
  });

  test('where messages are lost: some may know less, nobody anything else, and all is there', () => {
    const lossy = logged({ nodes: 3, at: all.slice(0, 3), timeout: 12, network: { loss: 0.2 } });
    let behind = 0;
    const runOnce = createRunner(lossy, 10_000);
    for (let trial = 0; trial < 60; trial++) {
      const { end, finished } = runOnce({ trial });
      const copies = copiesIn(end);
      expect(finished).toBe(true);
      expect(isOneLog(copies)).toBe(true);
      expect(Math.max(...copies.map(({ length }) => length))).toBe(3);
      behind += copies.filter(({ length }) => length < 3).length;
    }
    expect(behind).toBeGreaterThan(0);
  });

  test('where two of five crash, and one of them comes back and reads all of it once more', () => {
    const crashing = logged({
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
      expect(isOneLog(copiesIn(end))).toBe(true);
      expect(copiesIn(end)[1]).toEqual(copiesIn(end)[4]);
      const told = events.filter(({ node, time, kind }) => node === 1 && time > 20 && kind === 'message');
      const slots = told.flatMap(({ message }) => {
        const entry = message as unknown as EntryMessage;
        return entry.type === 'Entry' ? entry.slot : [];
      });
      expect(slots).toEqual(slots.map((_, slot) => slot));
    }
  });

  test('in every order in which things can happen: two nodes that both write, three of which one does and one crashes', () => {
    const oneLog = always('one log', (at) => isOneLog(copiesIn(at)));
    const both = explore(
      logged({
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
    const one = explore(logged({ nodes: 3, at: [[0, 0]], rounds: 1 }), {
      properties: [oneLog],
      faults: { crash: 1, lose: 1 },
    });
    expect(one).toMatchObject({ complete: true, properties: [{ verdict: 'holds' }] });
  });
});

describe('a partition', () => {
  const network = { partitions: [{ from: 0, until: 100, groups: [[0, 1]] }] };

  test('stops the smaller part, and not the larger one', () => {
    const { end } = run(
      logged({
        nodes: 5,
        at: [
          [0, 1],
          [2, 1],
        ],
        network,
        rounds: 3,
      }),
    );
    expect(copiesIn(end)).toEqual([[], [], ['1'], ['1'], ['1']]);
  });

  test('is made up for by who has missed something, as soon as it hears of what came later', () => {
    const { end } = run(
      logged({
        nodes: 5,
        at: [
          [2, 1],
          [3, 20],
          [4, 110],
        ],
        network,
      }),
    );
    expect(copiesIn(end)).toEqual(Array.from({ length: 5 }, () => ['0', '1', '2']));
  });
});

test('what it is given is checked', () => {
  expect(() => replicatedLog({ timeout: -1 })).toThrow(/`timeout` of paxosNode.*-1/);
  expect(() => replicatedLog({ timeout: 5, round: 1 } as never)).toThrow(/no option 'round'/);
  const wants = role<object, never>({ start: () => ({}) }) as AnyRole;
  expect(() => together({ wants, log: replicatedLog({ timeout: 1 }) })).not.toThrow();
});
