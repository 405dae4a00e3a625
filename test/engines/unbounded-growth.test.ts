import { describe, expect, test } from 'vitest';
import { verify } from '../../src/assignments/authoring/verify.js';
import { explore } from '../../src/engines/explore/explore.js';
import { consistency } from '../../src/engines/properties/properties.js';
import { solve } from '../../src/engines/solve/solve.js';
import { paxosRound } from '../../src/experiments/paxos/paxos.js';
import { referencePaxos } from '../../src/experiments/paxos/reference-paxos.js';
import { raft } from '../../src/experiments/raft/raft.js';
import { setTimer } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';

const counting = <State extends object>(first: State, next: (state: State) => State) =>
  system({
    nodes: 2,
    role: (node) =>
      role<State, never>({
        start: () => [first, ...(node === 1 ? [setTimer('tick', 1)] : [])],
        timer: { tick: (me) => [next(me), setTimer('tick', 1)] },
      }),
    outcomes: { never: () => false },
  });
const terms = counting({ at: { term: 1 } }, ({ at: { term } }) => ({ at: { term: term + 1 } }));
const logs = counting({ log: [0] }, ({ log }) => ({ log: [...log, 0] }));

describe('when a search hits its state limit, the `growth` field of the result names', () => {
  test('the number or list length that keeps growing', () => {
    const limits = { states: 100 };
    for (const [endless, growth] of [
      [terms, 'at.term of node 1 keeps growing: 1, 2, 3, 4, …'],
      [logs, 'the length of log of node 1 keeps growing: 1, 2, 3, 4, …'],
    ] as const) {
      expect(explore(endless, { limits }).growth).toBe(growth);
      expect(solve(endless, { limits }).growth).toBe(growth);
      expect(verify(endless, { limits, properties: [consistency] }).message).toMatch(
        /\. The (at.term|length of log) of node 1 keeps growing: 1, 2, 3, 4, … Avoid/,
      );
    }
  });

  test('a state field of Raft that grows without bound', () => {
    expect(explore(raft({ nodes: 2 }), { limits: { states: 60 } }).growth).toMatch(/keeps growing: \d/);
  });
});

test('`growth` is null for a finite protocol, and for a search that ends within its constraint', () => {
  expect(explore(referencePaxos(), { limits: { states: 1000 } })).toMatchObject({
    stopped: 'states',
    growth: null,
  });
  expect(explore(referencePaxos({ leaders: 1 })).growth).toBeNull();
  const within = explore(terms, { within: ({ nodes }) => !(nodes[1]?.state?.at.term > 9) });
  expect(within).toMatchObject({ stopped: 'outside', growth: null });
});

test('a count of the nodes is not taken for growth', () => {
  const cutOff = explore(paxosRound({ nodes: 5 }), { properties: [consistency], limits: { states: 2000 } });
  expect(cutOff).toMatchObject({ stopped: 'states', growth: null });
});

test('of two rising numbers, `growth` names the one that goes on', () => {
  const both = counting({ ballot: 0, time: 0 }, ({ ballot, time }) => ({
    ballot: Math.min(60, ballot + 1),
    time: time + 10,
  }));
  expect(explore(both, { limits: { states: 100 } }).growth).toMatch(/^time of node 1/);
});
