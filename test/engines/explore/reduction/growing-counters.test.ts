// @module-tag long
import { expect, test } from 'vitest';
import { type End, explore, machine, sometimes, system } from '../../../../src/index.js';

type Message = { type: 'Ask' | 'Reply'; round: number };

const follower = machine<{ round: number }, Message>({
  state: () => ({ round: 0 }),
  on: {
    Ask(me, { round }, from, node) {
      if (round <= me.round) return;
      me.round = round;
      node.send(from, { type: 'Reply', round });
    },
  },
});

/** Retries once by itself, and once more if a reply of round 1 arrives in round 3. That reply changes only a timer. */
const leader = machine<{ round: number; isDone: boolean }, Message>({
  state: () => ({ round: 1, isDone: false }),
  start(me, node) {
    node.broadcast({ type: 'Ask', round: me.round });
    node.setTimer('retry', 10);
  },
  timer: {
    retry(me, node) {
      me.round += 2;
      node.broadcast({ type: 'Ask', round: me.round });
    },
  },
  on: {
    Reply(me, { round }, _, node) {
      if (me.isDone) return;
      if (round === 1 && me.round === 3) node.setTimer('retry', 10);
      if (round !== me.round) return;
      me.isDone = true;
      node.decide(round);
    },
  },
});

test.each([{}, { crash: 1 }, { duplicate: 1 }])(
  'a timer that increments a counter keeps the reductions, with the faults %o',
  (faults) => {
    const retrying = system({ nodes: 3, role: (id) => (id === 0 ? leader : follower) });
    const properties = [1, 3, 5, 7].map((round) => ({
      ...sometimes(`round ${round} succeeds`, ({ nodes }: End) => nodes[0]?.decided === round),
      sees: 'decisions' as const,
    }));
    const plain = explore(retrying, { properties, faults });
    const reduced = explore(retrying, { properties, faults, reduce: true });
    for (const result of [plain, reduced])
      expect(result.properties.map(({ verdict }) => verdict)).toEqual(['found', 'found', 'found', 'never']);
    expect(reduced.warning).toBeUndefined();
    expect(reduced.states).toBeLessThan(plain.states);
  },
);

const createCounter = (limit: number) =>
  machine<{ count: number }, Message>({
    state: () => ({ count: 0 }),
    start: (_, node) => node.broadcast({ type: 'Ask', round: 1 }),
    on: {
      Ask(me) {
        if (me.count < limit) me.count += 1;
      },
    },
  });

test('a counter that disables the reductions is named in a warning, until it is bounded', () => {
  const findWarning = (limit: number) =>
    explore(system({ nodes: 2, role: createCounter(limit) }), { reduce: true }).warning;
  expect(findWarning(Infinity)).toMatch(
    /could not apply `reduce.dropDead` and .* count of node 0 keeps growing.* Bound/,
  );
  expect(findWarning(3)).toBeUndefined();
});

test('FIFO channels cause a warning only if a reduction was requested by name', () => {
  const ordered = system({ nodes: 2, role: createCounter(3), network: { fifo: true } });
  expect(explore(ordered, { reduce: { dropDead: true } }).warning).toMatch(
    /`reduce.dropDead`, because .* FIFO/,
  );
  expect(explore(ordered, { reduce: true }).warning).toBeUndefined();
});
