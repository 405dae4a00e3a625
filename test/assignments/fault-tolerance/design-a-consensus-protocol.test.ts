import { describe, expect, test } from 'vitest';
import { candidate } from '../../../src/assignments/fault-tolerance/design-a-consensus-protocol.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { judge } from '../../../src/experiments/consensus/judge-candidates.js';
import { broadcast, cancelTimer, decide, send, setTimer } from '../../../src/model/actions.js';
import { role } from '../../../src/model/role.js';
import {
  alwaysZero,
  leaderDecides,
  majorityByDeadline,
  ownBit,
  waitForAll,
} from '../../../src/protocols/consensus/naive-protocols.js';

type Told = { type: 'Told'; bit: number };
const told = (bit: number): Told => ({ type: 'Told', bit });

describe('3.3, a candidate of one’s own', () => {
  const check = (answer: unknown) => candidate(answer as never);

  test('not started, in a handler or by itself', () => {
    const stub = { assignment: '3.3', verdict: 'not started', points: 0, of: 5 };
    expect(check(role({ start: () => todo() }))).toMatchObject(stub);
    expect(check(role({ start: ({ id }) => (id === 2 ? todo() : {}) }))).toMatchObject(stub);
  });

  test.each<[string, unknown, RegExp]>([
    ['nothing', undefined, /Your candidate must be a role, .*undefined/],
    ['a word', role({ start: () => [{}, decide('yes')] }), /decides 'yes', but a decision must be a bit/],
    ['no state', { start: () => undefined }, /Node 0, start: returned nothing/],
  ])('wrong shape: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({ verdict: 'wrong shape', message: expect.stringMatching(message) });
  });

  test.each<[string, unknown, RegExp]>([
    ['always 0', alwaysZero, /violates non-triviality/],
    ['own bit', ownBit, /violates consistency even without loss/],
    ['vote by deadline', majorityByDeadline(50), /violates consistency even without loss.*a slow message/],
    ['wait for all', waitForAll, /violates termination as soon as one message is lost/],
    ['leader decides', leaderDecides, /violates termination as soon as one message is lost/],
  ])('none of the gallery is right: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found).toMatchObject({
      verdict: 'known mistake',
      points: 0,
      message: expect.stringMatching(message),
    });
    expect(found.judged).toHaveLength(9);
  });

  test('wrong: with a run, and the bits of its nodes', () => {
    const found = check(role({ start: ({ id, input }) => (id === 0 ? [{}, decide(input as 0)] : {}) }));
    expect(found).toMatchObject({
      verdict: 'wrong',
      message: expect.stringContaining('one node never decides'),
    });
    expect(found.names).toEqual(['A, bit 0', 'B, bit 0', 'C, bit 0']);
    expect(found.run?.end.nodes[1]?.decided).toBeUndefined();
  });

  test('wrong: one that sends for ever, as nobody can look at all its states', () => {
    const endless = role<{ bit: number }, Told, number>({
      start: ({ id, input }) =>
        id === 0 ? [{ bit: input }, decide(input), setTimer('again', 1)] : { bit: 0 },
      timer: { again: (me) => [me, broadcast(told(me.bit)), setTimer('again', 1)] },
      on: { Told: (me, { bit }) => [me, decide(bit)] },
    });
    expect(check(endless)).toMatchObject({
      verdict: 'wrong',
      message: expect.stringContaining('too many states'),
    });
  });

  test.each([
    [
      'a leader who says it twice',
      role<object, Told, number>({
        start: ({ id, input }) =>
          id === 0 ? [{}, decide(input), broadcast(told(input)), broadcast(told(input))] : {},
        on: { Told: (me, { bit }) => [me, decide(bit)] },
      }),
    ],
    [
      'everyone passes on what the leader says',
      role<{ knows: boolean }, Told, number>({
        start: ({ id, input }) =>
          id === 0 ? [{ knows: true }, decide(input), broadcast(told(input))] : { knows: false },
        on: { Told: (me, { bit }) => (me.knows ? me : [{ knows: true }, decide(bit), broadcast(told(bit))]) },
      }),
    ],
    [
      'a leader who asks for an answer, and repeats himself once',
      role<{ bit: number; silent: number[] }, Told | { type: 'Heard' }, number>({
        start: ({ id, input }) =>
          id === 0
            ? [{ bit: input, silent: [1, 2] }, decide(input), broadcast(told(input)), setTimer('again', 3)]
            : { bit: 0, silent: [] },
        on: {
          Told: (me, { bit }, from) => [me, decide(bit), send(from, { type: 'Heard' })],
          Heard: (me, _, from) => {
            const silent = me.silent.filter((node) => node !== from);
            return silent.length > 0 ? { ...me, silent } : [{ ...me, silent }, cancelTimer('again')];
          },
        },
        timer: { again: (me) => [me, ...me.silent.map((node) => send(node, told(me.bit)))] },
      }),
    ],
  ])('right: %s; and the run in which a crash still stops it', (_, answer) => {
    const found = check(answer);
    expect(found).toMatchObject({ verdict: 'right', points: 5 });
    expect(found.run?.end.nodes.some(({ crashed }) => crashed)).toBe(true);
  });

  test('its row stands under what was judged before, once', () => {
    const before = judge({ 'always 0': alwaysZero, yours: ownBit });
    const { judged } = candidate(leaderDecides, before);
    expect(judged?.map((one) => one.candidate)).toEqual([
      ...Array(9).fill('always 0'),
      ...Array(9).fill('yours'),
    ]);
    expect(judged?.slice(9).map(({ verdict }) => verdict)).toEqual(
      judge({ yours: leaderDecides }).map(({ verdict }) => verdict),
    );
  });
});
