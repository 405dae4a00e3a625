import { describe, expect, test } from 'vitest';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { broadcast, decide, send, setTimer, toEveryone } from '../../src/model/actions.js';
import { together } from '../../src/model/compose-roles.js';
import {
  type Context,
  findReplacedParameter,
  type Machine,
  machine,
} from '../../src/model/machine/machine.js';
import { system } from '../../src/model/system.js';
import { ProtocolError } from '../../src/util/arguments/errors.js';

// biome-ignore lint/suspicious/noExplicitAny: the handlers under test break the rules
type Any = any;
type Hello = { type: 'Hello'; words: string[] };

/** Node 0 sends node 1 a Hello, whose handler is the one under test. */
const createPair = (Hello: (...args: Any[]) => unknown, more: Partial<Machine<Any, Hello>> = {}) =>
  system({
    nodes: 2,
    role: machine<Any, Hello>({
      state: () => ({ got: 0, list: [] }),
      start(_me, node) {
        if (node.id === 0) node.send(1, { type: 'Hello', words: ['hi'] });
      },
      on: { Hello },
      ...more,
    }),
  });

const listStates = (target: Any) => run(target).end.nodes.map(({ state }) => state);

describe('in a role defined with machine()', () => {
  test("a handler's assignments become the next state, and earlier states are unchanged", () => {
    const { events } = run(
      createPair((me, { words }) => {
        me.got += 1;
        me.list.push(...words);
      }),
    );
    const states = events.filter(({ node }) => node === 1).map(({ after }) => after);
    expect(states).toEqual([
      { got: 0, list: [] },
      { got: 1, list: ['hi'] },
    ]);
  });

  test('mutating the state does not change a message already sent or a decision already made', () => {
    const reply = (me: Any, _hello: Hello, from: number, node: Context<Hello>) => {
      if (node.id === 0) return;
      me.list.push('before');
      node.send(from, { type: 'Hello', words: me.list });
      node.decide(me.list);
      me.list.push('after');
    };
    const { messages, end } = run(createPair(reply));
    expect(messages[1]?.message).toEqual({ type: 'Hello', words: ['before'] });
    expect(end.nodes[1]).toMatchObject({ decided: ['before'], state: { list: ['before', 'after'] } });
  });

  test('a handler may mutate its message, its input and a shared initial state without affecting another node', () => {
    const initial = { first: [] as string[], second: [] as string[] };
    const greedy = machine<typeof initial, Hello, string[]>({
      state: () => initial,
      start(me, { id, input, broadcast }) {
        me.first.push(input.pop() as string);
        if (id === 0) broadcast({ type: 'Hello', words: ['hi'] });
      },
      on: {
        Hello(me, { words }) {
          me.second.push(words.pop() as string);
        },
      },
    });
    expect(listStates(system({ nodes: 3, role: greedy, inputs: [['a'], ['b'], ['c']] }))).toEqual([
      { first: ['a'], second: [] },
      { first: ['b'], second: ['hi'] },
      { first: ['c'], second: ['hi'] },
    ]);
  });

  test('the `state` function may mutate its input', () => {
    const sorter = machine<{ list: number[] }, never, number[]>({
      state: ({ input }) => ({ list: input.sort() }),
    });
    expect(listStates(system({ nodes: 1, role: sorter, inputs: [[2, 1]] }))).toEqual([{ list: [1, 2] }]);
  });

  test('toEveryone includes the sender, and broadcast does not', () => {
    const count = (method: 'broadcast' | 'toEveryone') =>
      machine<{ got: number }, Hello>({
        state: () => ({ got: 0 }),
        start(_me, node) {
          node[method]({ type: 'Hello', words: [] });
        },
        on: {
          Hello(me) {
            me.got += 1;
          },
        },
      });
    expect(listStates(system({ nodes: 3, role: count('broadcast') }))).toEqual(Array(3).fill({ got: 2 }));
    expect(listStates(system({ nodes: 3, role: count('toEveryone') }))).toEqual(Array(3).fill({ got: 3 }));
  });

  test('`needs` makes system() reject a network that lacks a required guarantee', () => {
    const ordered = machine({ state: () => ({}), needs: { noDuplicates: 'it counts messages' } });
    expect(() => system({ nodes: 2, role: ordered, network: { duplication: 0.1 } })).toThrow(
      /it counts messages/,
    );
  });
});

describe('when a machine() node restarts after a crash,', () => {
  type Counts = { stored: number; volatile: number; recovered: boolean };
  const counter: Machine<Counts, never> = {
    state: () => ({ stored: 0, volatile: 0, recovered: false }),
    start(me) {
      me.stored += 1;
      me.volatile += 1;
    },
  };
  const recover = (me: Counts) => {
    me.recovered = true;
  };
  const restart = (role: Any) =>
    listStates(system({ nodes: 1, role, faults: { crash: [{ node: 0, at: 1, recoverAfter: 1 }] } }))[0];

  test.each<[string, Partial<typeof counter>, Counts]>([
    ['no state survives by default', {}, { stored: 1, volatile: 1, recovered: false }],
    [
      'stable fields survive, and `start` runs again',
      { stable: ['stored'] },
      { stored: 2, volatile: 1, recovered: false },
    ],
    [
      '`recover` runs instead of `start`',
      { stable: ['stored'], recover },
      { stored: 1, volatile: 0, recovered: true },
    ],
    [
      '`recover` also runs if there are no stable fields',
      { recover },
      { stored: 0, volatile: 0, recovered: true },
    ],
  ])('%s', (_, options, expected) => {
    expect(restart(machine({ ...counter, ...options }))).toEqual(expected);
    expect(restart(together({ part: machine({ ...counter, ...options }) }))).toEqual({ part: expected });
  });
});

describe('a machine() role gets a short error that names the handler for the mistake of', () => {
  function expectProblem(target: Any, problem: RegExp): void {
    for (const attempt of [() => run(target), () => sample(target, { trials: 1 })]) {
      expect(attempt).toThrow(ProtocolError);
      expect(attempt).toThrow(problem);
      expect(attempt).toThrow(/^Node \d, (on Hello|start): .{20,260}(\n|$)/);
    }
  }
  const hello = { type: 'Hello', words: [] };

  test.each<[string, (...args: Any[]) => unknown, RegExp]>([
    ['returning a new state', (me) => ({ ...me, got: 1 }), /returned an object, but .* returns nothing/],
    ['returning the value of an expression', (me) => me.list.push(1), /returned 1, .* in braces/],
    ['returning null', () => null, /returned null/],
    ['being async', async (me) => void me.list.push(await Promise.resolve(1)), /is async.*Remove `async`/],
    [
      'calling the imported send',
      (_me, _hello, from) => void send(from, hello),
      /imported send\(…\).*node\.send\(…\)/,
    ],
    ['calling the imported broadcast', () => void broadcast(hello), /node\.broadcast\(…\)/],
    [
      'calling the imported toEveryone',
      (...args) => void toEveryone(args[3], hello),
      /node\.toEveryone\(…\)/,
    ],
    ['calling the imported setTimer', () => void setTimer('again', 1), /node\.setTimer\(…\)/],
    ['returning an action', (me) => [me, decide(1)], /node\.decide\(…\)/],
    [
      'storing a Set',
      (me) => void Object.assign(me, { votes: new Set() }),
      /state\.votes is a Set.*in an array/,
    ],
    ['storing a Map', (me) => void me.list.push(new Map()), /state\.list\[0\] is a Map.*plain object/],
    [
      'storing `node` in the state',
      (me, ...args) => void Object.assign(me, { node: args[2] }),
      /stored `node` in me\.node/,
    ],
    ['storing `me` in the state', (me) => void me.list.push(me), /me is circular/],
    [
      'sending undefined',
      (me, _hello, from, node) => node.send(from, { ...hello, words: me.words }),
      /message\.words is undefined/,
    ],
    [
      'sending an array with a named property',
      (_me, _hello, from, node) => node.send(from, { ...hello, words: Object.assign([], { x: 1 }) }),
      /extra property x/,
    ],
    [
      'sending to a node that does not exist',
      (_me, _hello, _from, node) => node.send(2, hello),
      /sends to node 2/,
    ],
    [
      'setting an unknown timer',
      (_me, _hello, _from, node) => node.setTimer('again', 1),
      /timer 'again'.*no handler/,
    ],
  ])('%s', (_, handler, problem) => {
    expectProblem(createPair(handler), problem);
  });

  test.each<[string, (kept: Any) => void, RegExp]>([
    [
      'writing to a `me` kept from an earlier call',
      ({ me }) => void Object.assign(me, { got: 1 }),
      /a `me` that was kept/,
    ],
    [
      'adding a field to a `me` kept from an earlier call',
      ({ me }) => void Object.assign(me, { done: true }),
      /a `me` that was kept/,
    ],
    ['reading a `me` kept from an earlier call', ({ me }) => void me.list, /a `me` that was kept/],
    ['copying a `me` kept from an earlier call', ({ me }) => void { ...me }, /a `me` that was kept/],
    ['calling a `node` kept from an earlier call', ({ node }) => node.decide(1), /a `node` that was kept/],
  ])('%s', (_, use, problem) => {
    let kept: Any;
    const start = (me: Any, node: Context<Hello>) => {
      kept = { me, node };
      if (node.id === 0) node.send(1, { type: 'Hello', words: [] });
    };
    expectProblem(
      createPair(() => use(kept), { start }),
      problem,
    );
  });

  test.each<[string, Partial<Machine<Any, Hello>>, RegExp]>([
    [
      'omitting the parentheses around the object literal that `state` returns',
      { state: () => {} },
      /`state` returned undefined.*parentheses/,
    ],
    ['using an array as the state', { state: () => [] }, /`state` returned an array/],
    ['putting a Set in the initial state', { state: () => ({ votes: new Set() }) }, /me\.votes is a Set/],
    ['misspelling a field in `stable`', { stable: ['gott'] }, /`stable` lists 'gott'/],
  ])('%s', (_, options, problem) => {
    expectProblem(
      createPair(() => {}, options),
      problem,
    );
  });

  test('reassigning the state parameter, which is detected when the machine is defined', () => {
    const replace = new Function('state', 'state = { ...state, got: 1 };') as Any;
    expect(() => createPair(replace)).toThrow(/'on Hello' assigns to `state` itself.*state\.round = 2/);
    const destructure = new Function('{ list, got }', 'got += list.length;') as Any;
    expect(() => createPair(destructure)).toThrow(/assigns to `got`, which is only a copy.*me\.got/);
  });
});

describe('findReplacedParameter', () => {
  test.each([
    'Vote(me, vote) { me = { ...me, votes: [] }; }',
    '(me) => { if (me.round > 1) me = reset(me); }',
    'me => { if (a) b(); else me = c; }',
    'me => me = {}',
    '(me) => { for (const [k, v] of Object.entries(me.votes)) f(k, v); me = {}; }',
    '(me) => { switch (me.phase) { case 0: me = {}; } }',
    "'give up'(me) {\n  const next = copy(me)\n  me = next\n}",
    'function start(me, node) { for (const x of xs) { me = add(me, x); } }',
  ])('finds an assignment to the first parameter in %s', (source) => {
    expect(findReplacedParameter(source)).toEqual({ variable: 'me', isField: false });
  });

  test.each([
    'Vote({ round }, vote) { round ??= vote.round; }',
    'Vote({ round }) { const next = ++round; }',
    'Vote({ votes: all, term: round }) { round += 1; }',
  ])('finds an assignment to a destructured field in %s', (source) => {
    expect(findReplacedParameter(source)).toEqual({ variable: 'round', isField: true });
  });

  test.each([
    '(me) => { me.round = 1; other.me = 2; name = 3; }',
    '(me) => { if (a) me === b; }',
    "(me) => { log('; me = 1'); // me = 2\n /* ; me = 3 */ log(`\nme = 4`); }",
    '(me) => { list.forEach((me) => { me = 1; }); }',
    '(me) => { list.forEach(me => { me = 1; }); }',
    '(me) => { { let me; me = 1; } }',
    '(me) => { function inner(a, me) { me = 1; } }',
    '(me) => { test(/me = 1/); }',
    '({ round, log }) => { f(round); ++log.length; }',
    '() => { f(me); me = 1; }',
  ])('finds no assignment to the first parameter in %s', (source) => {
    expect(findReplacedParameter(source)).toBeUndefined();
  });
});
