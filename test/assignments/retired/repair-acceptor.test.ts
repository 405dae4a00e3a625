// @module-tag long
import { expect, test } from 'vitest';
import { repairAcceptor } from '../../../src/assignments/retired/repair-acceptor.js';
import { machine } from '../../../src/model/machine/machine.js';
import {
  Accept,
  type Accepted,
  acceptor,
  Last,
  type PaxosMessage,
} from '../../../src/protocols/paxos/paxos.js';

const FAULTS = ['lowers its promise', 'forgets its proposal', 'accepts without promising'] as const;

const createAcceptor = (faults: readonly (typeof FAULTS)[number][]) =>
  machine<{ promised: number; accepted: Accepted | null }, PaxosMessage>({
    state: () => ({ promised: 0, accepted: null }),
    stable: faults.includes('forgets its proposal') ? ['promised'] : ['promised', 'accepted'],
    on: {
      Collect(me, { round }, from, node) {
        if (round < me.promised && !faults.includes('lowers its promise')) return;
        me.promised = round;
        node.send(from, Last(round, me.accepted));
      },
      Begin(me, { round, value }, from, node) {
        if (round < me.promised) return;
        if (!faults.includes('accepts without promising')) me.promised = round;
        me.accepted = { round, value };
        node.send(from, Accept(round, value));
      },
    },
  });

test('the repaired acceptor earns all points', () => {
  expect(repairAcceptor(createAcceptor([]))).toMatchObject({ verdict: 'right', points: 5 });
});

test.each([
  [FAULTS, 0],
  [['lowers its promise'], 0],
  [['forgets its proposal'], 4],
  [['accepts without promising'], 3],
] as const)('an acceptor with the bugs %j violates consistency and earns %i points', (faults, points) => {
  expect(repairAcceptor(createAcceptor(faults))).toMatchObject({ property: 'consistency', points });
});

test("the notebook's acceptor earns no points, because it ignores a repeated Collect (prepare) message", () => {
  expect(repairAcceptor(acceptor)).toMatchObject({ verdict: 'known mistake', points: 0 });
});

test('an acceptor that never replies earns no points, although it is safe', () => {
  expect(repairAcceptor(machine({ state: () => ({}) }))).toMatchObject({ verdict: 'wrong', points: 0 });
});

/** Lists every request that it answers, even a repeated one, and votes only in the round of its last promise. */
const createListingAcceptor = (reportedIndex: number, addressReply = (from: number) => from) =>
  machine<{ promised: number[]; accepted: Accepted[] }, PaxosMessage>({
    state: () => ({ promised: [], accepted: [] }),
    stable: ['promised', 'accepted'],
    on: {
      Collect(me, { round }, from, node) {
        if (round < Math.max(...me.promised)) return;
        me.promised.push(round);
        node.send(addressReply(from), Last(round, me.accepted.at(reportedIndex) ?? null));
      },
      Begin(me, { round, value }, from, node) {
        if (round !== me.promised.at(-1)) return;
        me.accepted.push({ round, value });
        node.send(from, Accept(round, value));
      },
    },
  });

test('a correct acceptor whose lists grow with each retransmission earns all points', () => {
  expect(repairAcceptor(createListingAcceptor(-1))).toMatchObject({ verdict: 'right', points: 5 });
});

test('an acceptor that reports its oldest vote fails', () => {
  expect(repairAcceptor(createListingAcceptor(0)).verdict).toBe('wrong');
});

test('an acceptor with which only the first leader can decide earns no points, although it is safe', () => {
  expect(repairAcceptor(createListingAcceptor(-1, () => 0))).toMatchObject({
    property: 'leader 2 decides',
    points: 0,
  });
});
