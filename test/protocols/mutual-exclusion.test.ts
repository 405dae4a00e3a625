import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { createRunner, type Run } from '../../src/engines/simulate/run.js';
import { always, eventually } from '../../src/engines/state-space/properties.js';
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
/** Of all who want it, whoever uses it asked first. */
const inOrder = always<Node>('in the order of requests', ({ nodes }) =>
  nodes.every(({ state }, id) => !state?.uses || state.queue[0]?.node === id),
);
const everyone = eventually<Node>('everyone', ({ nodes }) =>
  nodes.every(({ state }) => state?.turns.length === 1),
);

describe("Lamport's mutual exclusion, all that can happen", () => {
  const all = (nodes: number, fifo: boolean) =>
    system({ nodes, role: mutualExclusionNode({ use: 1 }), network: { fifo } });

  test('in channels that keep the order of messages holds, and everyone has its turn', () => {
    const verdicts = (nodes: number, properties = [exclusion, inOrder]) => {
      const found = explore(all(nodes, true), { properties });
      return [found.complete, ...found.properties.map(({ verdict }) => verdict)];
    };
    expect(verdicts(2, [exclusion, inOrder, everyone])).toEqual([true, 'holds', 'holds', 'holds']);
    expect(verdicts(3)).toEqual([true, 'holds', 'holds']);
  });

  test('elsewhere is violated by one message that overtakes another', () => {
    const [verdict] = explore(all(2, false), { properties: [exclusion] }).properties;
    expect(verdict?.verdict).toBe('violated');
    // Both start and ask. Node 0 acknowledges, and node 1 hears that before the request of node 0, which comes first. Node 0
    // needs the request of node 1, and its acknowledgement: two starts, and four messages, of which none need be lost.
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

describe('over a run with slow messages', () => {
  const initiators = [0, 1, 2, 3, 0, 2, 2, 1].map((node, i) => ({ node, at: 4 * i }));
  const busy = system({
    nodes: 4,
    role: mutualExclusionNode({ use: 3, initiators }),
    network: { fifo: true, delay: uniform(0, 12) },
  });
  const runs = Array.from({ length: 40 }, (_, trial) => createRunner(busy, 10_000)({ trial }));

  test('each use takes 3 (n − 1) messages', () => {
    for (const { messages } of runs) expect(messages).toHaveLength(3 * (4 - 1) * initiators.length);
  });

  test('the uses follow one another, and a request that another one knew of comes first', () => {
    let known = 0;
    for (const one of runs) {
      const uses = usesIn(one);
      expect(uses).toHaveLength(initiators.length);
      for (const [i, use] of uses.entries()) {
        const next = uses[i + 1];
        if (next !== undefined) expect(next.granted).toBeGreaterThanOrEqual(use.released);
        for (const later of uses.slice(i + 1)) {
          expect(isCause(one, later.requested, use.requested)).toBe(false);
          known += Number(isCause(one, use.requested, later.requested));
        }
      }
    }
    expect(known).toBeGreaterThan(100);
  });
});

/** Each use of the resource, in time: the events at which it was asked for and released, and when it was granted. */
function usesIn({ events, messages }: Run) {
  const released = events.filter(({ kind, name }) => kind === 'timer' && name === 'release');
  const uses = released.map((event) => {
    const before = released.filter(({ node, index }) => node === event.node && index < event.index).length;
    const asked = messages.filter(
      ({ from, message }) => from === event.node && (message as MutualExclusionMessage).type === 'Request',
    );
    // To each of the three others.
    return {
      requested: asked[3 * before]?.sentBy as number,
      granted: event.time - 3,
      released: event.time,
    };
  });
  return uses.sort((a, b) => a.released - b.released);
}

/** Lamport's relation "happened before", followed back from the later event: along its node, and along messages. */
function isCause({ events, messages }: Run, early: number, late: number): boolean {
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
