/** The effect of swapping two nodes on local states and messages is inferred from the handlers, not declared. */
import { describe, expect, test } from 'vitest';
import { numberEventsByWalks } from '../../../../src/engines/explore/packed-states/event-numbering.js';
import { SymmetricBehaviour } from '../../../../src/engines/explore/symmetry/symmetric-behaviour.js';
import { referencePaxos } from '../../../../src/experiments/paxos/reference-paxos.js';
import { send } from '../../../../src/model/actions.js';
import { role } from '../../../../src/model/role.js';
import { type System, system } from '../../../../src/model/system.js';
import { canonicalJson } from '../../../../src/model/values/value.js';

/** Returns the behaviour that numbering walks discover. */
function runWalks(system: System): SymmetricBehaviour {
  const behaviour = new SymmetricBehaviour(system);
  numberEventsByWalks(behaviour, true);
  return behaviour;
}

/** Lists each local state of a node with its image under a swap, both as JSON. */
function statesOf(behaviour: SymmetricBehaviour, swap: number, node: number): [string, string][] {
  const { a, b } = behaviour.swaps[swap] as { a: number; b: number };
  const there = node === a ? b : node === b ? a : node;
  const state = (at: number, local: number) => canonicalJson(behaviour.locals[at]?.[local]?.state, 'a state');
  return (behaviour.locals[node] ?? []).flatMap((_, local) => {
    const image = behaviour.localImages[swap]?.[node]?.[local];
    return image === undefined ? [] : [[state(node, local), state(there, image)] as [string, string]];
  });
}

/** Swaps the node ids 2 and 3 in the values of a JSON key. */
const exchange = (text: string, key: string) =>
  text.replaceAll(new RegExp(`"${key}":([23])`, 'g'), (_, node) => `"${key}":${5 - Number(node)}`);

describe('swapping two acceptors in reference Paxos', () => {
  test("renames the acceptors in a leader's Last and Accept lists, and keeps the lists sorted", () => {
    const behaviour = runWalks(referencePaxos({ leaders: 1, acceptors: 3 }));
    // Acceptors 1, 2 and 3: the second swap is that of 2 and 3.
    const pairs = statesOf(behaviour, 1, 0);
    for (const [state, image] of pairs) {
      type Leader = { lasts?: { from: number }[]; accepts?: number[] };
      const expected = (JSON.parse(exchange(state, 'from')) ?? {}) as Leader;
      expected.lasts?.sort((one, other) => one.from - other.from);
      if (expected.accepts) {
        const accepts = expected.accepts.map((node) => (node === 1 ? 1 : 5 - node));
        expected.accepts = accepts.sort((one, other) => one - other);
      }
      expect(image).toBe(state === 'null' ? 'null' : canonicalJson(expected, 'it'));
    }
    // The walks must have reached states that the swap changes.
    expect(pairs.filter(([state, image]) => state !== image).length).toBeGreaterThan(3);
  });

  test('swaps the senders and receivers of messages, and leaves their content unchanged', () => {
    const { pendingEvents, pendingImages } = runWalks(referencePaxos({ leaders: 2, acceptors: 2 }));
    for (const [pending, { node, event }] of pendingEvents.entries()) {
      const image = pendingEvents[pendingImages[0]?.[pending] as number];
      const other = (at: number) => (at < 2 ? at : 5 - at);
      expect(image?.node).toBe(other(node));
      expect(image?.event).toEqual('from' in event ? { ...event, from: other(event.from) } : event);
    }
    expect(pendingEvents.length).toBeGreaterThan(10);
  });

  test('preserves the arrival order of Last messages if the leader stores that order', () => {
    const pairs = statesOf(
      runWalks(referencePaxos({ leaders: 1, acceptors: 4, mutant: 'first-last' })),
      1,
      0,
    );
    const lasts = pairs.filter(([state]) => state.includes('"from":2') && state.includes('"from":3'));
    for (const [state, image] of lasts) expect(image).toBe(exchange(state, 'from'));
    expect(lasts).toHaveLength(2);
  });
});

test('swapping two nodes also renames the node ids inside messages', () => {
  type News = { type: 'News'; about: number } | { type: 'Hello' };
  const gossip = system({
    nodes: 4,
    role: role<{ knows: number | null }, News>({
      start: ({ id }) => (id > 1 ? [{ knows: null }, send(0, { type: 'Hello' })] : { knows: null }),
      on: {
        Hello: (me, _, from) => [me, send(1, { type: 'News', about: from })],
        News: (_, { about }) => ({ knows: about }),
      },
    }),
    symmetry: [[2, 3]],
  });
  const behaviour = runWalks(gossip);
  expect(statesOf(behaviour, 0, 1)).toEqual(
    expect.arrayContaining([
      ['{"knows":2}', '{"knows":3}'],
      ['{"knows":3}', '{"knows":2}'],
    ]),
  );
  const { pendingEvents, pendingImages } = behaviour;
  const about2 = pendingEvents.findIndex(({ event }) => canonicalJson(event, 'it').includes('"about":2'));
  expect(pendingEvents[pendingImages[0]?.[about2] as number]?.event).toMatchObject({ message: { about: 3 } });
});

describe('validation of declared symmetry', () => {
  type Message = { type: 'Ask' } | { type: 'Yes' } | { type: 'No' };
  const poll = (answer: (id: number) => 'Yes' | 'No' | null, count: (from: number) => number) =>
    system({
      nodes: 4,
      role: role<{ sum: number }, Message>({
        start: ({ id }) =>
          id === 0 ? [{ sum: 0 }, ...[1, 2, 3].map((to) => send(to, { type: 'Ask' as const }))] : { sum: 0 },
        on: {
          Ask: (me, _, from, { id }) => {
            const reply = answer(id);
            return reply === null ? me : [me, send(from, { type: reply })];
          },
          Yes: (me, _, from) => ({ sum: me.sum + count(from) }),
        },
      }),
      symmetry: [[1, 2, 3]],
    });

  test('accepts nodes whose behaviour is equivalent', () => {
    expect(() =>
      runWalks(
        poll(
          () => 'Yes',
          () => 1,
        ),
      ),
    ).not.toThrow();
    // Node 2 sends a different message type, but that has no effect on the receiver.
    expect(() =>
      runWalks(
        poll(
          (id) => (id === 2 ? 'No' : 'Yes'),
          () => 0,
        ),
      ),
    ).not.toThrow();
  });
  test('rejects the symmetry if one node does not reply while the others do, and shows the differing step', () => {
    expect(() =>
      runWalks(
        poll(
          (id) => (id === 2 ? null : 'Yes'),
          () => 1,
        ),
      ),
    ).toThrow(
      /^The system's `symmetry` declares nodes (1 and 2|2 and 3) interchangeable, but they are not\. Swapping them turns the step "node \d in state {"sum":0} receives {"type":"Ask"} from node 0" into "node \d in .*", but the (first|second) sends {"type":"Yes"} to node 0, and the (first|second) sends no matching message\. Make the handlers/,
    );
  });
  test('rejects the symmetry if the vote of one node counts twice, and shows the differing step', () => {
    expect(() =>
      runWalks(
        poll(
          () => 'Yes',
          (from) => (from === 2 ? 2 : 1),
        ),
      ),
    ).toThrow(
      /nodes [12] and [23] interchangeable, but they are not.*receives {"type":"Yes"} from node.*leads to state {"sum":/,
    );
  });
  test('rejects the symmetry if only one of the nodes sends a message when it starts', () => {
    const two = system({
      nodes: 2,
      role: role<{ up: number }, { type: 'Up' }>({
        start: ({ id }) => (id === 0 ? { up: 0 } : [{ up: 1 }, send(0, { type: 'Up' })]),
      }),
      symmetry: [[0, 1]],
    });
    expect(() => runWalks(two)).toThrow(/nodes 0 and 1 interchangeable, but they are not/);
  });
});
