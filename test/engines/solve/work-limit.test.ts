// @module-tag long
import { expect, test } from 'vitest';
import { solve, solveSteps } from '../../../src/engines/solve/solve.js';
import { gossip } from '../../../src/experiments/gossip.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { drain } from '../../../src/util/algorithms/drain-generator.js';

const appender = role<{ log: number[] }, never>({
  start: () => [{ log: [] }, setTimer('append', 1)],
  timer: { append: ({ log }) => [{ log: [...log, 0] }, setTimer('append', 1)] },
});
const outcomes = { done: () => true };

test('solve rejects a huge system at the default work limit, and suggests sample or a higher limit', () => {
  expect(() => solve(gossip({ nodes: 10_000 }))).toThrow(
    /work limit of 150,000,000 units.*sample.*limits: \{ work/,
  );
});

test.each([
  ['many messages', paxosRound({ nodes: 200 })],
  ['many nodes', system({ nodes: 2000, role: role({ start: () => ({}) }), outcomes })],
  ['long polynomials', twoGenerals({ messages: 1000 })],
  ['a growing state', system({ nodes: 1, role: appender, outcomes })],
])('a system with %s exceeds a low work limit', (_, large) => {
  expect(() => solve<string>(large, { limits: { work: 1e6 } })).toThrow(/work limit of 1,000,000 units/);
});

test('raising the work limit gives the exact result', () => {
  const round = paxosRound({ nodes: 3 });
  expect(() => solve(round, { limits: { work: 100 } })).toThrow(/work limit/);
  // Each of two phases needs one of two round trips.
  expect(solve(round, { limits: { work: Infinity } }).outcomes.success.at(0.5).value).toBe(
    (1 - 0.75 ** 2) ** 2,
  );
});

test('a 1,000-node system with only one possible run is solved within the default work limit', () => {
  const { outcomes } = solve(paxosRound({ nodes: 1000, loss: 0 }), { unknowns: [] });
  expect(outcomes.success.at({}).value).toBe(1);
});

test('with a low state limit, solve returns probability bounds for a large system instead of exceeding the work limit', () => {
  expect(solve(paxosRound({ nodes: 200 }), { limits: { states: 250 } }).method).toBe('bounds');
});

test('a paused solver keeps its own work budget while another solver runs', () => {
  const paused = solveSteps(paxosRound({ nodes: 9 }), { limits: { work: 1e6 } });
  expect(paused.next().done).toBe(false);
  expect(() => solve(paxosRound({ nodes: 200 }), { limits: { work: 2e6 } })).toThrow(/2,000,000/);
  expect(drain(paused).complete).toBe(true);
});
