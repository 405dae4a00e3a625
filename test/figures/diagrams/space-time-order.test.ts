import { expect, test } from 'vitest';
import { extractMoves } from '../../../src/engines/explore/minimize.js';
import { orderSteps } from '../../../src/figures/diagrams/space-time/prepare-run.js';
import {
  consistency,
  counterexample,
  possibleMoves,
  type Run,
  referencePaxos,
  replay,
  run,
  spaceTime,
} from '../../../src/index.js';
import { requireCases } from '../../support/require-cases.js';

const halves = referencePaxos({ acceptors: 4, mutant: 'half-quorum' });
const found = counterexample(halves, consistency, { reduce: { dropDead: true, symmetry: true } });

test('`orderBy` draws independent rounds one after the other', () => {
  const listRounds = ({ events }: Run) =>
    events.flatMap(({ message }) => (message ? [(message as { round: number }).round] : []));
  expect(listRounds(found)).not.toEqual(listRounds(found).toSorted());
  expect(listRounds(orderSteps(found, 'round'))).toEqual(listRounds(found).toSorted());
  expect(spaceTime(found, { orderBy: 'round' }).alt).toContain('node 0 decides 1 at step 9');
});

test('orderSteps() turns a run with faults into a valid run in which each node sees the same events', () => {
  const meet = requireCases('a new order');
  const system = referencePaxos({ leaders: 3 });
  const faults = { lose: 2, duplicate: 2, crash: { nodes: [3], atMost: 1 }, recover: 1 };
  const listViews = ({ events }: Run) =>
    events.toSorted((a, b) => a.node - b.node).map(({ index: _, time: __, ...seen }) => seen);
  for (let seed = 1; seed <= 5; seed++) {
    const moves: ReturnType<typeof extractMoves> = [];
    for (let step = 0; step < 25; step++) {
      const possible = possibleMoves(system, moves, { faults });
      const move = possible[(seed * 7919 + step * step * 31) % possible.length];
      if (move) moves.push(move);
    }
    const original = replay(system, moves);
    const ordered = orderSteps(original, 'round');
    meet(
      'a new order',
      ordered.events.some(({ node }, i) => node !== original.events[i]?.node),
    );
    expect(listViews(ordered)).toEqual(listViews(original));
    for (const { sent, arrived, lostAt, duplicatedAt, receivedBy } of ordered.messages) {
      expect(arrived ?? lostAt ?? Infinity).toBeGreaterThan(duplicatedAt ?? sent);
      if (receivedBy !== null) expect(ordered.events[receivedBy]?.time).toBe(arrived);
    }
    expect(replay(system, extractMoves(ordered)).end).toEqual(original.end);
  }
});

test('`orderBy` refuses a run with simulated time, and a field that no message has', () => {
  expect(() => spaceTime(run(halves), { orderBy: 'round' })).toThrow('needs a counterexample');
  expect(() => spaceTime(found, { orderBy: 'term' })).toThrow('a numeric field');
});
