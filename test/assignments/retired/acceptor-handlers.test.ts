// @module-tag long
import { describe, expect, test } from 'vitest';
import { acceptorHandlers } from '../../../src/assignments/retired/acceptor-handlers.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { broadcast, decide, send } from '../../../src/model/actions.js';
import { acceptor } from '../../../src/protocols/paxos/paxos.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

describe('check.acceptor (acceptor handlers)', () => {
  const check = (answer: unknown) => acceptorHandlers(answer as never);
  const Last = (round: number, accepted: Any) => ({ type: 'Last', round, accepted });
  const Accept = (round: number, value: Any) => ({ type: 'Accept', round, value });

  /** A correct answer, written independently of the library. */
  const Collect = (me: Any, { round }: Any, from: number): Any => {
    if (round <= me.promised) return me;
    return [{ ...me, promised: round }, send(from, Last(round, me.accepted))];
  };
  const Begin = (me: Any, { round, value }: Any, from: number): Any => {
    if (round < me.promised) return me;
    return [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))];
  };

  /** One correct handler earns half of the five points, rounded down. */
  const halfOf = (wrong: object): number => (Object.keys(wrong).length === 1 ? 2 : 0);

  test.each([
    ['both', { Collect: () => todo(), Begin: () => todo() }, /^Replace todo\(\)/],
    ['Collect', { Collect: () => todo(), Begin }, /^The Collect handler is still missing/],
    ['Begin', { Collect, Begin: () => todo() }, /^The Begin handler is still missing/],
  ])('reports the answer as not started if a handler is still a todo() stub: %s', (open, answer, message) => {
    const found = check(answer);
    const points = open === 'both' ? 0 : 2;
    expect(found).toMatchObject({ verdict: 'not started', points, of: 5, id: 'acceptor' });
    expect(found.message).toMatch(message);
  });

  test.each<[string, unknown, RegExp]>([
    ['undefined', undefined, /Collect: The check needs a function .* but got undefined/],
    ['a string', 'acceptor', /Collect: The check needs a function/],
    [
      'a missing Begin handler beside a wrong Collect handler',
      { Collect: (me: Any) => me },
      /Begin: The check needs a function that it can call as Begin\(me, message, from\)/,
    ],
    ['an extra entry that is not a handler', { Collect, Begin, memory: 3 }, /'on memory' must be a function/],
    [
      'a missing return',
      { Collect: () => {}, Begin },
      /on Collect: .*(returned nothing|returned is undefined)/,
    ],
    [
      'NaN in the state',
      { Collect: () => ({ promised: Number.NaN }), Begin },
      /state.*promised is NaN|promised is NaN/,
    ],
    ['a state that is a list', { Collect: (me: Any) => [[me]], Begin }, /is an array/],
    ['an async function', { Collect: async (me: Any) => me, Begin }, /must not be async/],
    [
      'a handler that throws on the second Begin',
      {
        Collect,
        Begin: (me: Any, message: Any, from: number) => {
          if (me.accepted !== null) throw new Error('full');
          return Begin(me, message, from);
        },
      },
      /on Begin: threw Error: full/,
    ],
    [
      'mutating the state',
      {
        Collect: (me: Any, { round }: Any, from: number) => {
          me.promised = round;
          return [me, send(from, Last(round, me.accepted))];
        },
        Begin,
      },
      /on Collect: changed state.promised/,
    ],
    [
      'sending to a node that does not exist',
      { Collect: (me: Any) => [me, send(9, Last(1, null))], Begin },
      /sends to node 9/,
    ],
    [
      'a list of actions that is not spread',
      { Collect: (me: Any) => [me, [send(0, Last(1, null))]], Begin },
      /spread it/,
    ],
    [
      'an endless loop of messages to itself',
      { Collect: (me: Any, m: Any) => [me, send(2, m)], Begin },
      /infinite loop/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, object, RegExp]>([
    [
      'accepting a Begin below the promise',
      {
        Begin: (me: Any, { round, value }: Any, from: number) => [
          { promised: round > me.promised ? round : me.promised, accepted: { round, value } },
          send(from, Accept(round, value)),
        ],
      },
      /follows the slide literally.* After Collect\(2\), your acceptor gets Begin\(1, tea\) from node 0 and answers Accept\(1, tea\) to node 0\. It should have stayed silent/,
    ],
    [
      'not storing the promise',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round > me.promised ? [me, send(from, Last(round, me.accepted))] : me,
      },
      /promise is not stored/,
    ],
    [
      'answering every Collect',
      {
        Collect: (me: Any, { round }: Any, from: number) => [
          { ...me, promised: Math.max(round, me.promised) },
          send(from, Last(round, me.accepted)),
        ],
      },
      /even one of a round older than/,
    ],
    [
      'never reporting the accepted value',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round > me.promised ? [{ ...me, promised: round }, send(from, Last(round, null))] : me,
      },
      /or Collect does not send it/,
    ],
    [
      'rejecting a Begin for the promised round',
      {
        Begin: (me: Any, { round, value }: Any, from: number) =>
          round > me.promised
            ? [{ promised: round, accepted: { round, value } }, send(from, Accept(round, value))]
            : me,
      },
      /Compare with <, not with <=/,
    ],
    [
      'not storing the accepted value',
      {
        Begin: (me: Any, { round, value }: Any, from: number) =>
          round >= me.promised ? [{ ...me, promised: round }, send(from, Accept(round, value))] : me,
      },
      /either Begin does not store it/,
    ],
    [
      'not raising the promise on Begin',
      {
        Begin: (me: Any, { round, value }: Any, from: number) =>
          round >= me.promised
            ? [{ ...me, accepted: { round, value } }, send(from, Accept(round, value))]
            : me,
      },
      /does not raise the promise/,
    ],
    [
      'accepting only the promised round',
      { Begin: (me: Any, m: Any, from: number) => (m.round === me.promised ? Begin(me, m, from) : me) },
      /its Collect may have been lost/,
    ],
    [
      'answering a repeated Collect',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round >= me.promised ? [{ ...me, promised: round }, send(from, Last(round, me.accepted))] : me,
      },
      /Answer only newer rounds/,
    ],
    [
      'ignoring a repeated Begin',
      {
        Begin: (me: Any, m: Any, from: number) => (me.accepted?.round === m.round ? me : Begin(me, m, from)),
      },
      /repeated Begin is not answered again/,
    ],
    [
      'reporting a value without its round',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round > me.promised
            ? [
                { ...me, promised: round },
                send(from, Last(round, me.accepted === null ? null : me.accepted.value)),
              ]
            : me,
      },
      /without its round/,
    ],
    [
      'always replying to node 0',
      {
        Collect: (me: Any, m: Any) => Collect(me, m, 0),
        Begin: (me: Any, m: Any) => Begin(me, m, 0),
      },
      /always go to node 0/,
    ],
    [
      'broadcasting replies',
      {
        Collect: (me: Any, { round }: Any) =>
          round > me.promised ? [{ ...me, promised: round }, broadcast(Last(round, me.accepted))] : me,
        Begin: (me: Any, { round, value }: Any) =>
          round >= me.promised
            ? [{ promised: round, accepted: { round, value } }, broadcast(Accept(round, value))]
            : me,
      },
      /go to all nodes/,
    ],
    [
      'forgetting the accepted value on Collect',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round > me.promised
            ? [{ promised: round, accepted: null }, send(from, Last(round, me.accepted))]
            : me,
      },
      /forget what it had accepted/,
    ],
  ])('diagnoses a known mistake: %s', (_, wrong, message) => {
    const found = check({ Collect, Begin, ...wrong });
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: halfOf(wrong) });
  });

  test.each<[string, object, RegExp]>([
    [
      'never replying',
      { Collect: (me: Any) => me, Begin: (me: Any) => me },
      /In its initial state, your acceptor gets Collect\(1\) from node 0 and stays silent\. It should have answered Last\(1, nothing accepted\) to node 0/,
    ],
    [
      'an extra field in Accept',
      {
        Begin: (me: Any, { round, value }: Any, from: number) => [
          me,
          send(from, { ...Accept(round, value), by: 2 }),
        ],
      },
      /and answers \{"by":2,"round":1,"type":"Accept","value":"tea"\} to node 0\. It should have answered Accept\(1, tea\)/,
    ],
    [
      'a Last without the `accepted` field',
      { Collect: (me: Any, { round }: Any, from: number) => [me, send(from, { type: 'Last', round })] },
      /and answers \{"round":1,"type":"Last"\}/,
    ],
    [
      'replying twice',
      {
        Begin: (me: Any, m: Any, from: number) => [
          ...Begin(me, m, from),
          send(from, Accept(m.round, m.value)),
        ],
      },
      /Accept\(1, tea\) to node 0 and Accept\(1, tea\) to node 0\. It should have answered Accept\(1, tea\) to node 0\./,
    ],
    [
      'two mistakes at once',
      {
        Collect: (me: Any, { round }: Any, from: number) => [me, send(from, Last(round, null))],
        Begin: (me: Any, { round, value }: Any, from: number) => [me, send(from, Accept(round, value))],
      },
      /and answers/,
    ],
  ])('rejects a wrong answer with the shortest failing message sequence: %s', (_, wrong, message) => {
    const found = check({ Collect, Begin, ...wrong });
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong', points: halfOf(wrong) });
  });

  test('shows a run with two decided values for an acceptor that ignores its promise on Begin', () => {
    const found = check({
      Collect,
      Begin: (me: Any, { round, value }: Any, from: number) => [
        { promised: Math.max(round, me.promised), accepted: { round, value } },
        send(from, Accept(round, value)),
      ],
    });
    expect(found.message).toMatch(/after a majority has accepted another value in a newer round/);
    expect(found.message).toMatch(
      /Below, two leaders decide different values with three acceptors like yours\.$/,
    );
    expect(found.names).toHaveLength(3);
    expect(found.run?.end.nodes.map(({ decided }) => decided)).toEqual(['tea', 'coffee', undefined]);
  });

  test.each<[string, object, RegExp]>([
    [
      'an acceptor that decides',
      { Begin: (me: Any, m: Any, from: number) => [...[Begin(me, m, from)].flat(), decide(m.value)] },
      /^On Begin\(1, tea\), your acceptor decides 'tea'\. An acceptor accepts and does not decide/,
    ],
    [
      'an acceptor that decides on Collect',
      { Collect: (me: Any, m: Any, from: number) => [...[Collect(me, m, from)].flat(), decide(true)] },
      /^On Collect\(1\), your acceptor decides true/,
    ],
  ])('diagnoses a known mistake: %s', (_, wrong, message) => {
    const found = check({ Collect, Begin, ...wrong });
    expect(found).toMatchObject({ verdict: 'known mistake', points: halfOf(wrong) });
    expect(found.message).toMatch(message);
  });

  const from4 = (round: number) => (round > 3 ? 0 : round);
  test.each<[string, object]>([
    [
      'no promises from round 4 on',
      {
        Collect: (me: Any, { round }: Any, from: number) =>
          round <= me.promised
            ? me
            : [{ ...me, promised: from4(round) }, send(from, Last(round, me.accepted))],
      },
    ],
    [
      'a value looked up from the round',
      {
        Begin: (me: Any, { round }: Any, from: number) =>
          Begin(me, { round, value: { 1: 'tea', 2: 'coffee', 3: 'milk' }[round as 1] ?? `v${round}` }, from),
      },
    ],
    [
      'rounds compared as strings',
      {
        Begin: (me: Any, m: Any, from: number) =>
          String(m.round) < String(me.promised) ? me : Begin({ ...me, promised: 0 }, m, from),
      },
    ],
    [
      'a value built from the round number',
      { Begin: (me: Any, { round }: Any, from: number) => Begin(me, { round, value: `v${round}` }, from) },
    ],
  ])('rejects a wrong answer: %s', (_, wrong) => {
    expect(check({ Collect, Begin, ...wrong })).toMatchObject({ verdict: 'wrong', points: halfOf(wrong) });
  });

  test('diagnoses an accepted value that is kept in an outer variable', () => {
    let accepted: Any = null;
    const found = check({
      Collect: (me: Any, { round }: Any, from: number) =>
        round > me.promised ? [{ ...me, promised: round }, send(from, Last(round, accepted))] : me,
      Begin: (me: Any, { round, value }: Any, from: number) => {
        if (round < me.promised) return me;
        accepted = { round, value };
        return [{ ...me, promised: round }, send(from, Accept(round, value))];
      },
    });
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
    expect(found.message).toMatch(/variable outside its handlers/);
  });

  test('reports the exact message sequence for a bug that needs three rounds', () => {
    // The bug needs three different rounds, so no shorter sequence shows it.
    const found = check({
      Collect,
      Begin: (me: Any, m: Any, from: number) =>
        m.round === 1 && me.promised === 3 && me.accepted?.round === 2
          ? [me, send(from, Accept(1, 'tea'))]
          : Begin(me, m, from),
    });
    expect(found.verdict).toBe('wrong');
    expect(found.message).toMatch(
      /^After Begin\(2, coffee\), then Collect\(3\), your acceptor gets Begin\(1, tea\) from node 0 and answers Accept\(1, tea\)/,
    );
  });

  test.each<[string, object]>([
    ["the library's handlers", acceptor.on as object],
    ['handlers with if statements', { Collect, Begin }],
    [
      'single expressions with reordered fields',
      {
        Collect: (me: Any, m: Any, from: number) =>
          me.promised < m.round
            ? [
                { accepted: me.accepted, promised: m.round },
                send(from, { accepted: me.accepted, round: m.round, type: 'Last' }),
              ]
            : me,
        Begin: (me: Any, m: Any, from: number) =>
          me.promised > m.round
            ? [me]
            : [
                { accepted: { value: m.value, round: m.round }, promised: m.round },
                send(from, { ...m, type: 'Accept' }),
              ],
      },
    ],
    [
      'as in "Paxos made simple": only Collect raises the promise, and the newest value is kept',
      {
        Collect,
        Begin: (me: Any, { round, value }: Any, from: number) => {
          if (round < me.promised) return me;
          const accepted = me.accepted?.round > round ? me.accepted : { round, value };
          return [{ ...me, accepted }, send(from, Accept(round, value))];
        },
      },
    ],
    [
      'handlers that build an action list and keep extra state',
      {
        Collect(me: Any, { round }: Any, from: number) {
          const actions: Any[] = [];
          let state = me;
          if (round > me.promised) {
            state = { ...me, promised: round, heard: [...(me.heard ?? []), round] };
            actions.push(send(from, Last(round, me.accepted)));
          }
          return [state, ...actions];
        },
        Begin: (me: Any, m: Any, from: number) => {
          if (m.round < me.promised) return me;
          const state = { ...me, promised: m.round, accepted: { round: m.round, value: m.value } };
          return [state, send(from, Accept(m.round, m.value))];
        },
      },
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 5 });
  });
});
