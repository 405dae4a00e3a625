import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import {
  broadcast,
  cancelTimer,
  decide,
  flip,
  send,
  setTimer,
  toEveryone,
  toss,
} from '../../src/model/actions.js';
import type { AnyRole } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';
import type { Value } from '../../src/model/values/value.js';
import { ProtocolError } from '../../src/util/arguments/errors.js';

/** Two nodes; node 0 sends node 1 a Hello, whose handler is the one under test. */
const pair = (hello: unknown, more: Partial<AnyRole> = {}) =>
  system({
    nodes: 2,
    role: {
      start: ({ id }) => [
        { got: 0, list: [1] },
        ...(id === 0 ? [send(1, { type: 'Hello', words: ['hi'] })] : []),
      ],
      on: { Hello: hello as () => Value },
      ...more,
    },
  });

/** Returns the protocol error, after checking that `run` and `sample` report the same one. */
function catchProtocolError(broken: ReturnType<typeof pair>): ProtocolError {
  const errors = [() => run(broken), () => sample(broken, { trials: 1 })].map((attempt) => {
    try {
      attempt();
    } catch (error) {
      if (error instanceof ProtocolError) return error;
      throw error;
    }
    throw new Error('nothing went wrong');
  });
  expect(errors[0]?.message).toBe(errors[1]?.message);
  return errors[0] as ProtocolError;
}

let numbersGiven = 0;
const nextNumber = () => ++numbersGiven;

/** Evaluates in sloppy mode, as a notebook cell does, where writing to frozen data fails silently. */
const sloppy = (text: string) => new Function(`return ${text}`)() as unknown;

describe('an impure handler', () => {
  test.each([
    ['its state', 'state.got', '(me) => { me.got += 1; return me; }'],
    ['a nested part of its state', 'state.list[1]', '(me) => { me.list.push(2); return { ...me }; }'],
    ['its state by deleting a field', 'state.list', '(me) => { delete me.list; return { got: 1 }; }'],
    ['the message', 'message.words[0]', "(me, message) => { message.words[0] = 'ho'; return me; }"],
    ['its `self` argument', 'self.nodes', '(me, message, from, self) => { self.nodes = 7; return me; }'],
  ])('causes an error that names the handler if it mutates %s', (_, place, text) => {
    for (const hello of [sloppy(text), sloppy(`(() => { 'use strict'; return ${text}; })()`)]) {
      const { node, handler, message } = catchProtocolError(pair(hello));
      expect([node, handler]).toEqual([1, 'on Hello']);
      expect(message).toMatch(/^Node 1, on Hello: changed /);
      expect(message).toContain(place);
      expect(message).toContain('Return a new state');
    }
  });

  test('cannot affect the run by mutating an argument that it kept from an earlier call', () => {
    const kept: { got: number }[] = [];
    const hello = (me: { got: number }) => {
      for (const old of kept) old.got = 99;
      kept.push(me);
      return { ...me, got: 1 };
    };
    expect(run(pair(hello)).end.nodes[1]?.state).toEqual({ got: 1, list: [1] });
  });

  test.each<[string, () => unknown]>([
    [
      'an external counter in a message',
      () => (me: object) => [me, send(0, { type: 'Hello', words: [nextNumber()] })],
    ],
    ['an external counter as a timer delay', () => (me: object) => [me, setTimer('again', nextNumber())]],
    [
      'an external counter in its state',
      () => {
        let calls = 0;
        return (me: object) => ({ ...me, got: ++calls });
      },
    ],
    [
      'an external list',
      () => {
        const heard: number[] = [];
        return (me: object, _: unknown, from: number) => ({ ...me, got: heard.push(from) });
      },
    ],
  ])('causes an error that names the handler if it uses %s', (_, hello) => {
    const { message } = catchProtocolError(pair(hello(), { timer: { again: (me: Value) => me } }));
    expect(message).toMatch(/^Node 1, on Hello: returned a different result when called again/);
    expect(message).toContain('toss');
  });

  test('gets an error that names the part of its result that changed', () => {
    expect(catchProtocolError(pair((me: object) => ({ ...me, got: nextNumber() }))).message).toContain(
      'state.got changed',
    );
  });
});

describe('an invalid handler gets an explanatory error', () => {
  const send7 = send(7, { type: 'Hello' });
  test.each<[string, unknown, RegExp]>([
    ['is async', async (me: Value) => me, /the returned state is a Promise.*must not be async/],
    ['is async and fails', async () => Promise.reject(new Error('late')), /must not be async/],
    ['throws', () => (null as unknown as { x: number }).x, /threw TypeError: Cannot read properties of null/],
    ['throws a string', () => sloppy("(() => { throw 'stop'; })()"), /threw stop/],
    ['returns nothing', () => {}, /returned nothing\. Return the next state/],
    ['returns an empty list', () => [], /returned nothing\. Return the next state/],
    ['returns a list as its state', () => [[1, 2]], /returned state is an array\. Wrap it in an object/],
    ['returns a Map in its state', () => ({ votes: [new Map()] }), /the returned state\.votes\[0\] is a Map/],
    [
      'returns only an action',
      () => send7,
      /returned the action send instead of the next state\. Return \[me, send/,
    ],
    [
      'returns a list of actions without a state',
      () => [decide(1), send7],
      /returned the action decide instead of the next state/,
    ],
    [
      'returns an unknown action',
      (me: Value) => [me, { action: 'sned' }],
      /action 1 is an object, which is not an action\. Create actions with send/,
    ],
    [
      'returns a string as an action',
      (me: Value) => [me, 'Hello'],
      /action 1 is 'Hello', which is not an action/,
    ],
    ['returns null as an action', (me: Value) => [me, null], /action 1 is null/],
    [
      'returns its actions in a nested list',
      (me: Value) => [me, [send7]],
      /action 1 .*spread it: \.\.\.list/,
    ],
    [
      'sends to a node that does not exist',
      (me: Value) => [me, decide(1), send7],
      /action 2 sends to node 7, but the node ids are 0 to 1/,
    ],
    ['sends to node −1', (me: Value) => [me, send(-1, { type: 'Hello' })], /sends to node -1/],
    [
      'sends to a fractional node id',
      (me: Value) => [me, send(0.5, { type: 'Hello' })],
      /sends to node 0\.5/,
    ],
    [
      'sends to a string instead of a node id',
      (me: Value) => [me, send('B' as unknown as number, { type: 'Hello' })],
      /sends to node 'B'/,
    ],
    [
      'sends a message without a type',
      (me: Value) => [me, send(0, { round: 1 })],
      /the message of action 1 has no type/,
    ],
    ['sends a bare string', (me: Value) => [me, broadcast('Hello')], /the message of action 1 has no type/],
    ['sends undefined', (me: Value) => [me, broadcast(undefined)], /in action 1, the message is undefined/],
    [
      'sends a Date',
      (me: Value) => [me, broadcast({ type: 'Hello', at: new Date(0) })],
      /in action 1, the message\.at is a Date/,
    ],
    [
      'sets a misspelt timer',
      (me: Value) => [me, setTimer('agian', 1)],
      /uses the timer 'agian'.*Use one of: again/,
    ],
    [
      'cancels a misspelt timer',
      (me: Value) => [me, cancelTimer('agian')],
      /uses the timer 'agian'.*Use one of: again/,
    ],
    [
      'sets a timer with a negative delay',
      (me: Value) => [me, setTimer('again', -1)],
      /timer again to -1\. A delay must be a number of at least 0/,
    ],
    [
      'sets a timer with an infinite delay',
      (me: Value) => [me, setTimer('again', Infinity)],
      /timer again to Infinity\./,
    ],
    [
      'sets a timer with an invalid distribution',
      (me: Value) => [me, setTimer('again', { law: 'uniform', low: 3, high: 1 })],
      /timer again to an invalid delay\. The upper bound of a uniform delay must be a number of at least 3/,
    ],
    [
      'sets a timer with an object that is not a distribution',
      (me: Value) => [me, setTimer('again', { low: 1, high: 3 } as never)],
      /timer again to an object\. A delay must be a number of at least 0 \(in ms\), or a distribution such as uniform\(150, 300\)/,
    ],
    [
      'makes a toss that has no handler',
      (me: Value) => [me, toss('coin', 2)],
      /uses the toss 'coin'.*Add one with toss/,
    ],
    [
      'makes a flip that has no handler',
      (me: Value) => [me, flip('lie', 0.2)],
      /uses the toss 'lie'.*Add one with toss/,
    ],
    [
      'returns only a flip',
      () => flip('lie', 0.2),
      /returned the action flip instead of the next state\. Return \[me, flip/,
    ],
    ['tosses a die with zero sides', (me: Value) => [me, toss('die', 0)], /toss(es)? .*die/],
    [
      'decides undefined',
      (me: Value) => [me, decide(undefined as unknown as Value)],
      /in action 1, the decided value is undefined/,
    ],
  ])('if it %s', (_, hello, message) => {
    const error = catchProtocolError(pair(hello, { timer: { again: (me: Value) => me } }));
    expect(error.message).toMatch(/^Node 1, on Hello: /);
    expect(error.message).toMatch(message);
  });

  test.each([1.5, -0.2, Number.NaN, '0.2', undefined])('if it flips a coin with probability %s', (chance) => {
    const coin = { coin: (me: Value) => me };
    const hello = (me: Value) => [me, flip('coin', chance as number)];
    const error = catchProtocolError(pair(hello, { toss: coin }));
    expect(error.message).toMatch(
      /^Node 1, on Hello: action 1 flips coin with probability .*\. The probability must be from 0 to 1\.$/m,
    );
    expect(error.message).toContain(String(chance));
  });

  test('that says whether it is a start, timer, toss or recover handler', () => {
    const broken = (role: Partial<AnyRole>, faults = {}) =>
      catchProtocolError(system({ nodes: 1, role: { start: () => 0, ...role }, faults }) as never).message;
    expect(broken({ start: () => undefined as unknown as Value })).toMatch(/^Node 0, start: /);
    expect(
      broken({ start: () => [0, setTimer('tick', 1)], timer: { tick: () => undefined as unknown as Value } }),
    ).toMatch(/^Node 0, timer tick: /);
    expect(
      broken({ start: () => [0, toss('coin', 1)], toss: { coin: () => undefined as unknown as Value } }),
    ).toMatch(/^Node 0, toss coin: /);
    const faults = { crash: [{ node: 0, at: 1, recoverAfter: 1 }] };
    expect(broken({ recover: () => undefined as unknown as Value }, faults)).toMatch(/^Node 0, recover: /);
  });
});

describe('messages', () => {
  test('without a handler are ignored, even if their type is a property of Object.prototype', () => {
    for (const type of ['Goodbye', 'toString', 'constructor', '__proto__', 'hasOwnProperty']) {
      const deaf = system({
        nodes: 2,
        role: {
          start: ({ id }) => [{ id }, ...(id === 0 ? [send(1, { type })] : [])],
          on: { Hello: () => ({ id: 9 }) },
        },
      });
      const { messages, end } = run(deaf);
      expect(messages[0]?.receivedBy, type).not.toBeNull();
      expect(end.nodes[1]?.state).toEqual({ id: 1 });
    }
  });

  test('that a node sends to itself arrive immediately and in order, even at loss rate 1', () => {
    const log = (me: { heard: string[] }, { name }: { name: string }) => ({ heard: [...me.heard, name] });
    const talker = system({
      nodes: 2,
      role: {
        start: (self) => [
          { heard: [] },
          ...(self.id === 0
            ? [...['a', 'b'].flatMap((name) => toEveryone(self, { type: 'Say', name })), setTimer('tick', 0)]
            : []),
        ],
        on: { Say: log },
        timer: { tick: (me: { heard: string[] }) => ({ heard: [...me.heard, 'tick'] }) },
      },
      network: { loss: 1 },
    });
    const { end, messages, events } = run(talker);
    expect(end.nodes[0]?.state).toEqual({ heard: ['a', 'b', 'tick'] });
    expect(end.nodes[1]?.state).toEqual({ heard: [] });
    expect(messages.map(({ to, lost }) => [to, lost])).toEqual([
      [1, true],
      [1, true],
    ]);
    expect(events.slice(0, 3).map(({ node, kind, from }) => [node, kind, from])).toEqual([
      [0, 'start', undefined],
      [0, 'message', 0],
      [0, 'message', 0],
    ]);
  });

  test('that a node sends to itself in an endless loop cause an error instead of a hang', () => {
    const echo = system({
      nodes: 1,
      role: {
        start: () => [0, send(0, { type: 'Echo' })],
        on: { Echo: (me: number) => [me + 1, send(0, { type: 'Echo' })] },
      },
    });
    expect(catchProtocolError(echo as never).message).toMatch(
      /^Node 0, on Echo: sent itself more than 10000 messages in one step/,
    );
  });

  test('reach every other node with broadcast, and also the sender with toEveryone', () => {
    const shout = (everyone: boolean) =>
      system({
        nodes: 4,
        role: {
          start: (self) => [
            { heard: 0 },
            ...(self.id !== 2
              ? []
              : everyone
                ? toEveryone(self, { type: 'Hey' })
                : [broadcast({ type: 'Hey' })]),
          ],
          on: { Hey: (me: { heard: number }) => ({ heard: me.heard + 1 }) },
        },
      });
    const heard = (everyone: boolean) =>
      run(shout(everyone)).end.nodes.map(({ state }) => (state as { heard: number }).heard);
    expect(heard(false)).toEqual([1, 1, 0, 1]);
    expect(heard(true)).toEqual([1, 1, 1, 1]);
  });

  test('and states may be nested 200 levels deep, but no deeper', () => {
    const deep = (levels: number): Value => (levels === 0 ? 'bottom' : { in: deep(levels - 1) });
    const deepest = system({
      nodes: 2,
      role: {
        start: () => [deep(200), broadcast({ type: 'Deep', in: deep(199) })],
        on: { Deep: (_, { in: it }) => it },
      },
      inputs: [deep(200), null],
    });
    expect(run(deepest).end.nodes[0]?.state).toEqual(deep(199));
    expect(() => run(system({ nodes: 1, role: { start: () => deep(201) } }))).toThrow(
      /nested more than 200 levels deep/,
    );
  });
});

describe("a node's decisions", () => {
  const deciding = (...values: Value[]) =>
    system({
      nodes: 1,
      role: { start: () => [0, ...values.map((value) => decide(value))] },
      outcomes: { ok: () => true },
    });

  test('that are structurally equal count as one decision', () => {
    const twice = deciding({ a: 1, b: 2 }, { b: 2, a: 1 });
    expect(run(twice).end.nodes[0]).toMatchObject({ decided: { a: 1, b: 2 }, decisions: [{ a: 1, b: 2 }] });
    expect(sample(twice, { trials: 3 }).violations).toBe(0);
  });

  test('that differ are all recorded, and count as a violation', () => {
    const wavering = deciding('attack', 'retreat', 'attack');
    expect(run(wavering).end.nodes[0]).toMatchObject({ decided: 'attack', decisions: ['attack', 'retreat'] });
    expect(sample(wavering, { trials: 3 }).violations).toBe(3);
  });

  test('never count as violations if the node is Byzantine', () => {
    const traitor: AnyRole = { start: () => [0, decide(1), decide(2)] };
    const betrayed = system({ nodes: 2, role: { start: () => 0 }, faults: { byzantine: { 1: traitor } } });
    expect(sample(betrayed, { trials: 2 }).violations).toBe(0);
    expect(run(betrayed).end.nodes.map(({ byzantine }) => byzantine)).toEqual([false, true]);
  });
});
