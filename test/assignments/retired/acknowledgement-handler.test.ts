// @module-tag long
import { describe, expect, test } from 'vitest';
import { acknowledge } from '../../../src/assignments/retired/acknowledgement-handler.js';
import { type Feedback, todo } from '../../../src/assignments/shared/feedback.js';
import { broadcast, decide, send, setTimer } from '../../../src/model/actions.js';
import { acknowledgingGeneral } from '../../../src/protocols/two-generals.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

const lossesIn = ({ run }: Feedback): number => run?.messages.filter(({ lost }) => lost).length ?? -1;

describe("check.acknowledge (General B's handler for a proposal)", () => {
  const check = (answer: unknown) => acknowledge(answer as never);
  const ack = { type: 'Acknowledge' };

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'acknowledge',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a value that is not a function', { Propose: 1 }, /onPropose\(me, letter, from\), but got an object/],
    ['a missing return', () => {}, /returned nothing|returned is undefined/],
    ['NaN', () => Number.NaN, /NaN/],
    ['an async function', async (me: Any) => me, /must not be async/],
    [
      'a function that throws',
      () => {
        throw new TypeError('oh');
      },
      /Node 1, on Propose: threw TypeError: oh/,
    ],
    [
      'a handler that throws on the second copy',
      (me: Any, _: Any, from: number) => {
        if (me.arrived === 1) throw new Error('again?');
        return [{ arrived: 1 }, send(from, ack), decide('attack')];
      },
      /threw Error: again\?/,
    ],
    [
      'mutating the state',
      (me: Any, _: Any, from: number) => {
        me.arrived++;
        return [me, send(from, ack), decide('attack')];
      },
      /changed state.arrived, which is read-only/,
    ],
    [
      'an action instead of the state',
      (_: Any, __: Any, from: number) => send(from, ack),
      /Return \[me, send/,
    ],
    ['a message without a type', (me: Any) => [me, send(0, {})], /has no type/],
    ['a random number', () => ({ arrived: Math.random() }), /called Math\.random\(\)/],
    ['a timer without a handler', (me: Any) => [me, setTimer('later', 1)], /has no handler/],
    [
      'an endless loop of messages to itself',
      (me: Any) => [me, send(1, { type: 'Propose' })],
      /infinite loop/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  const next = (me: Any) => ({ arrived: me.arrived + 1 });

  test.each<[string, unknown, RegExp, number]>([
    [
      'sending no acknowledgement',
      (me: Any) => [next(me), decide('attack')],
      /sends no acknowledgement\. So A proposes again until it has no tries left/,
      0,
    ],
    [
      'sending the acknowledgement to itself',
      (me: Any) => [next(me), send(1, ack), decide('attack')],
      /^B sends the acknowledgement to itself: B is node 1/,
      0,
    ],
    ['never deciding', (me: Any) => [next(me), send(0, ack)], /must decide/, 0],
    [
      'deciding to retreat',
      (me: Any) => [next(me), send(0, ack), decide('retreat')],
      /decides 'retreat'\. To attack/,
      0,
    ],
    [
      'a capitalized decision',
      (me: Any) => [next(me), send(0, ack), decide('Attack')],
      /decides 'Attack'\. To attack, it must decide 'attack'/,
      0,
    ],
    ['deciding true', (me: Any) => [next(me), send(0, ack), decide(true)], /decides true\. To attack/, 0],
    [
      'sending an extra message',
      (me: Any) => [next(me), send(0, ack), send(0, { type: 'Thanks' }), decide('attack')],
      /got 1 copy of the proposal and sent 2 messages/,
      0,
    ],
    [
      'a count that stops at three',
      (me: Any) => [{ arrived: Math.min(3, me.arrived + 1) }, send(0, ack), decide('attack')],
      /8 arrived, and `arrived` is 3/,
      8,
    ],
    [
      'the wrong message type',
      (me: Any) => [next(me), send(0, { type: 'Ack' }), decide('attack')],
      /B sends one of type Ack\./,
      0,
    ],
    [
      'acknowledging only the first copy',
      (me: Any) => [next(me), ...(me.arrived === 0 ? [send(0, ack)] : []), decide('attack')],
      /got 3 copies of the proposal and answered 1/,
      1,
    ],
    [
      'acknowledging each copy twice',
      (me: Any) => [next(me), send(0, ack), send(0, ack), decide('attack')],
      /got 1 copy of the proposal and sent 2 acknowledgements\. B must send one/,
      0,
    ],
    [
      'sending 500 acknowledgements',
      (me: Any) => [next(me), ...Array.from({ length: 500 }, () => send(0, ack)), decide('attack')],
      /got 1 copy of the proposal and sent 500 acknowledgements/,
      0,
    ],
    [
      'changing the decision',
      (me: Any) => [next(me), send(0, ack), decide(me.arrived === 0 ? 'attack' : 'retreat')],
      /General B decides twice: 'attack', then 'retreat'/,
      1,
    ],
    [
      'a count that stays at one',
      () => [{ arrived: 1 }, send(0, ack), decide('attack')],
      /2 arrived, and `arrived` is 1/,
      1,
    ],
  ])('diagnoses a known mistake: %s', (_, answer, message, losses) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0, names: ['General A', 'General B'] });
    expect(lossesIn(found)).toBe(losses);
  });

  test('rejects a handler that does not count proposals, and shows the run', () => {
    const found = check((me: Any) => [me, send(0, ack), decide('attack')]);
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toMatch(/1 arrived, and `arrived` is 0/);
    expect(found.run?.end.nodes[1]?.state).toEqual({ arrived: 0 });
  });

  test.each<[string, unknown]>([
    ["the library's handler", acknowledgingGeneral.on?.Propose],
    ['replying to node 0', (me: Any) => [next(me), send(0, { type: 'Acknowledge' }), decide('attack')]],
    ['broadcasting the reply', (me: Any) => [next(me), broadcast({ type: 'Acknowledge' }), decide('attack')]],
    [
      'deciding before replying',
      (me: Any, _: Any, from: number) => [next(me), decide('attack'), send(from, ack)],
    ],
    [
      'deciding only once and keeping extra state',
      function onPropose(me: Any, _letter: Any, from: number) {
        const state = { ...me, arrived: me.arrived + 1, told: true };
        const actions: Any[] = [send(from, { type: 'Acknowledge', of: state.arrived })];
        if (me.arrived === 0) actions.push(decide('attack'));
        return [state, ...actions];
      },
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
