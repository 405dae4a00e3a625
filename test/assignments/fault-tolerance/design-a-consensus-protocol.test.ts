// @module-tag long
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
const announce = (bit: number): Told => ({ type: 'Told', bit });

describe('the assignment to design a consensus protocol', () => {
  const check = (answer: unknown) => candidate(answer as never);

  test('reports a stub as not started, even if only one node reaches it', () => {
    const stub = { id: 'candidate', verdict: 'not started', points: 0, of: 5 };
    expect(check(role({ start: () => todo() }))).toMatchObject(stub);
    expect(check(role({ start: ({ id }) => (id === 2 ? todo() : {}) }))).toMatchObject(stub);
  });

  test.each<[string, unknown, RegExp]>([
    ['undefined', undefined, /Your candidate must be a role, .*undefined/],
    [
      'a decision that is not a bit',
      role({ start: () => [{}, decide('yes')] }),
      /decides 'yes', but a decision must be a bit/,
    ],
    ['a start handler that returns no state', { start: () => undefined }, /Node 0, start: returned nothing/],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({ verdict: 'wrong shape', message: expect.stringMatching(message) });
  });

  test.each<[string, unknown, RegExp]>([
    ['always 0', alwaysZero, /violates non-triviality/],
    ['own bit', ownBit, /violates agreement even without loss/],
    ['vote by deadline', majorityByDeadline(50), /violates agreement even without loss.*a slow message/],
    ['wait for all', waitForAll, /violates termination as soon as one message is lost/],
    ['leader decides', leaderDecides, /violates termination as soon as one message is lost/],
  ])(
    'rejects the naive protocol "%s" from the notebook, and names the property that it violates',
    (_, answer, message) => {
      const found = check(answer);
      expect(found).toMatchObject({
        verdict: 'known mistake',
        points: 0,
        message: expect.stringMatching(message),
      });
      expect(found.judged).toHaveLength(9);
    },
  );

  test("rejects a wrong protocol with a run that shows each node's input", () => {
    const found = check(role({ start: ({ id, input }) => (id === 0 ? [{}, decide(input as 0)] : {}) }));
    expect(found).toMatchObject({
      verdict: 'wrong',
      message: expect.stringContaining('one node never decides'),
    });
    expect(found.names).toEqual(['A, bit 0', 'B, bit 0', 'C, bit 0']);
    expect(found.run?.end.nodes[1]?.decided).toBeUndefined();
  });

  test('does not blame a timer for a disagreement in a protocol that has none', () => {
    const { message } = check(ownBit);
    expect(message).toMatch(/decides 1 and . decides 0/);
    expect(message).not.toMatch(/time/);
  });

  test('rejects a decision that is not a bit, even if it needs an unusual schedule', () => {
    const tell = (bit: number) =>
      [{ done: true }, decide(bit), broadcast(announce(bit)), broadcast(announce(bit))] as const;
    const racing = role<{ done: boolean }, Told | { type: 'Hello' }, number>({
      start: ({ id }) => [{ done: false }, id === 0 ? setTimer('late', 50) : send(0, { type: 'Hello' })],
      timer: { late: (me) => (me.done ? me : tell(2)) },
      on: {
        Hello: (me, _hello, _from, { input }) => (me.done ? me : tell(input)),
        Told: (me, { bit }) => [me, decide(bit)],
      },
    });
    expect(check(racing)).toMatchObject({ verdict: 'wrong', property: 'every decision is 0 or 1' });
  });

  test('gives no verdict on a protocol that resends forever, because it has too many states', () => {
    const endless = role<{ bit: number }, Told, number>({
      start: ({ id, input }) =>
        id === 0 ? [{ bit: input }, decide(input), setTimer('again', 1)] : { bit: 0 },
      timer: { again: (me) => [me, broadcast(announce(me.bit)), setTimer('again', 1)] },
      on: { Told: (me, { bit }) => [me, decide(bit)] },
    });
    expect(check(endless)).toMatchObject({
      verdict: 'not checked',
      message: expect.stringContaining('too many states'),
    });
  });

  test.each([
    [
      'a leader that sends its value twice',
      role<object, Told, number>({
        start: ({ id, input }) =>
          id === 0 ? [{}, decide(input), broadcast(announce(input)), broadcast(announce(input))] : {},
        on: { Told: (me, { bit }) => [me, decide(bit)] },
      }),
    ],
    [
      "nodes that relay the leader's value",
      role<{ knows: boolean }, Told, number>({
        start: ({ id, input }) =>
          id === 0 ? [{ knows: true }, decide(input), broadcast(announce(input))] : { knows: false },
        on: {
          Told: (me, { bit }) => (me.knows ? me : [{ knows: true }, decide(bit), broadcast(announce(bit))]),
        },
      }),
    ],
    [
      'a leader that resends once if it is not acknowledged',
      role<{ bit: number; silent: number[] }, Told | { type: 'Heard' }, number>({
        start: ({ id, input }) =>
          id === 0
            ? [
                { bit: input, silent: [1, 2] },
                decide(input),
                broadcast(announce(input)),
                setTimer('again', 3),
              ]
            : { bit: 0, silent: [] },
        on: {
          Told: (me, { bit }, from) => [me, decide(bit), send(from, { type: 'Heard' })],
          Heard: (me, _, from) => {
            const silent = me.silent.filter((node) => node !== from);
            return silent.length > 0 ? { ...me, silent } : [{ ...me, silent }, cancelTimer('again')];
          },
        },
        timer: { again: (me) => [me, ...me.silent.map((node) => send(node, announce(me.bit)))] },
      }),
    ],
  ])('accepts %s, and shows a run in which a crash still blocks it', (_, answer) => {
    const found = check(answer);
    expect(found).toMatchObject({ verdict: 'right', points: 5 });
    expect(found.run?.end.nodes.some(({ crashed }) => crashed)).toBe(true);
  });

  test("replaces the results of the student's previous attempt in the table of protocols and properties", () => {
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

test('the matrix keeps the columns of earlier judgements, and the feedback names a violation of validity', () => {
  const claims = ['agreement', 'validity', 'termination'] as const;
  const before = judge({ 'always 0': alwaysZero }, { claims });
  const tellTwice = (choose: (input: number) => number) =>
    role<object, Told, number>({
      start: ({ id, input }) => {
        const bit = choose(input);
        return id === 0 ? [{}, decide(bit), broadcast(announce(bit)), broadcast(announce(bit))] : {};
      },
      on: { Told: (me, { bit }) => [me, decide(bit)] },
    });

  const valid = candidate(
    tellTwice((input) => input),
    before,
  );
  expect(valid).toMatchObject({ verdict: 'right', message: expect.stringContaining('Eight of nine') });
  expect(valid.judged?.slice(9).map(({ claim }) => claim)).toEqual([...claims, ...claims, ...claims]);
  expect(
    candidate(
      tellTwice((input) => 1 - input),
      before,
    ),
  ).toMatchObject({
    verdict: 'right',
    message: expect.stringContaining('violates validity'),
  });
});
