import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always, eventually } from '../../src/engines/properties/properties.js';
import { createRunner, type Run } from '../../src/engines/simulate/run.js';
import { uniform } from '../../src/model/network.js';
import { system } from '../../src/model/system.js';
import {
  type MutualExclusionMessage,
  type MutualExclusionNode,
  mutualExclusionNode,
} from '../../src/protocols/mutual-exclusion.js';

type Node = MutualExclusionNode | null;

const exclusion = always<Node>(
  'one at a time',
  ({ nodes }) => nodes.filter(({ state }) => state?.uses).length <= 1,
);
/** The node that holds the resource is first in its request queue. */
const inOrder = always<Node>('in the order of requests', ({ nodes }) =>
  nodes.every(({ state }, id) => !state?.uses || state.queue[0]?.node === id),
);
const everyone = eventually<Node>('everyone', ({ nodes }) =>
  nodes.every(({ state }) => state?.turns.length === 1),
);

describe("exhaustive search of Lamport's mutual exclusion", () => {
  const all = (nodes: number, fifo: boolean) =>
    system({ nodes, role: mutualExclusionNode({ use: 1 }), network: { fifo } });

  test('confirms exclusion, request order and progress with FIFO channels', () => {
    const verdicts = (nodes: number, properties = [exclusion, inOrder]) => {
      const found = explore(all(nodes, true), { properties });
      return [found.complete, ...found.properties.map(({ verdict }) => verdict)];
    };
    expect(verdicts(2, [exclusion, inOrder, everyone])).toEqual([true, 'holds', 'holds', 'holds']);
    expect(verdicts(3)).toEqual([true, 'holds', 'holds']);
  });

  test('finds a violation without FIFO channels, caused by one overtaken request', () => {
    const [verdict] = explore(all(2, false), { properties: [exclusion] }).properties;
    expect(verdict?.verdict).toBe('violated');
    // Both nodes start and request. Node 0's acknowledgement overtakes its earlier request, so node 1 enters. Node 0
    // enters after node 1's request and acknowledgement. That makes two starts and four deliveries.
    const messages = verdict?.run?.messages ?? [];
    const overtaken = messages.filter((late) =>
      messages.some(
        (early) =>
          early.from === late.from &&
          early.number > late.number &&
          early.receivedBy !== null &&
          (late.receivedBy === null || late.receivedBy > early.receivedBy),
      ),
    );
    expect(overtaken.map(({ message }) => (message as MutualExclusionMessage).type)).toEqual(['Request']);
    expect(verdict?.steps).toBe(6);
  });
});

describe("Lamport's mutual exclusion with random delays", () => {
  const initiators = [0, 1, 2, 3, 0, 2, 2, 1].map((node, i) => ({ node, at: 4 * i }));
  const busy = system({
    nodes: 4,
    role: mutualExclusionNode({ use: 3, initiators }),
    network: { fifo: true, delay: uniform(0, 12) },
  });
  const runs = Array.from({ length: 40 }, (_, trial) => createRunner(busy, 10_000)({ trial }));

  test('sends 3(n − 1) messages per critical section', () => {
    for (const { messages } of runs) expect(messages).toHaveLength(3 * (4 - 1) * initiators.length);
  });

  test('grants critical sections without overlap and in happened-before order', () => {
    let known = 0;
    for (const one of runs) {
      const uses = listCriticalSections(one);
      expect(uses).toHaveLength(initiators.length);
      for (const [i, use] of uses.entries()) {
        const next = uses[i + 1];
        if (next !== undefined) expect(next.granted).toBeGreaterThanOrEqual(use.released);
        for (const later of uses.slice(i + 1)) {
          expect(happenedBefore(one, later.requested, use.requested)).toBe(false);
          known += Number(happenedBefore(one, use.requested, later.requested));
        }
      }
    }
    expect(known).toBeGreaterThan(100);
  });
});

/** Lists the critical sections in time order, each with its request event and its grant and release times. */
function listCriticalSections({ events, messages }: Run) {
  const released = events.filter(({ kind, name }) => kind === 'timer' && name === 'release');
  const uses = released.map((event) => {
    const before = released.filter(({ node, index }) => node === event.node && index < event.index).length;
    const asked = messages.filter(
      ({ from, message }) => from === event.node && (message as MutualExclusionMessage).type === 'Request',
    );
    // Each request goes to the three other nodes.
    return {
      requested: asked[3 * before]?.sentBy as number,
      granted: event.time - 3,
      released: event.time,
    };
  });
  return uses.sort((a, b) => a.released - b.released);
}

/** Lamport's happened-before relation, searched backwards from the later event along its node and along messages. */
function happenedBefore({ events, messages }: Run, early: number, late: number): boolean {
  const open = [late];
  const seen = new Set(open);
  for (const index of open) {
    const node = events[index]?.node;
    const previous = events.findLast((event) => event.node === node && event.index < index)?.index;
    const sent = messages.find(({ receivedBy }) => receivedBy === index)?.sentBy;
    for (const cause of [previous, sent]) {
      if (cause === undefined || cause === null || seen.has(cause)) continue;
      if (cause === early) return true;
      seen.add(cause);
      open.push(cause);
    }
  }
  return false;
}
