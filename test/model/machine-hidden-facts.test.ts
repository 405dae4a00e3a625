/** What a machine is told when plain JavaScript would remember more than the data of its state. */
import { expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { together } from '../../src/model/compose-roles.js';
import { machine } from '../../src/model/machine/machine.js';
import { system } from '../../src/model/system.js';
import { gameOf } from '../../src/play/game.js';
import { stageOf } from '../../src/play/stage-view-model.js';

// biome-ignore lint/suspicious/noExplicitAny: the handlers under test break the rules
type Any = any;

/** One node, whose steps are these statements: the first in `start`, and each other in a timer of its own. */
function createRole(state: string, steps: string[], more = {}) {
  const handlers = steps.map(
    (step, i) => `(me, node) => { ${step}; ${i + 1 < steps.length ? `node.setTimer('t${i + 1}', 1);` : ''} }`,
  );
  const timers = handlers.map((handler, i) => `t${i}: ${handler}`);
  const source = `const EMPTY = [], NONE = { n: 0 };
    return { state: ({ input }) => (${state}), start: ${handlers[0]}, timer: { ${timers} } }`;
  return machine<Any, Any>({ ...new Function(source)(), ...more });
}

const createSystem = (role: Any, more = {}) =>
  system({ nodes: 1, role, inputs: [{ jobs: [1, 2], wait: 5 }], outcomes: { any: () => true }, ...more });

const properties = [always('anything', () => true)];
const ENGINES: ((target: Any) => unknown)[] = [
  run,
  (target) => sample(target, { trials: 2 }),
  solve,
  (target) => explore(target, { properties }),
];

test.each<[string, string, string[], RegExp]>([
  [
    'a getter',
    '{ votes: [], get count() { return this.votes.length; } }',
    [''],
    /me\.count is a getter.*helper function/,
  ],
  ['a nested setter', '{}', ['', 'me.a = [{ set n(n) {} }]'], /me\.a\[0\]\.n is a getter or setter/],
  [
    'a getter defined later',
    '{ a: {} }',
    ['', "Object.defineProperty(me.a, 'n', { get: () => 1, enumerable: true })"],
    /me\.a\.n is a getter/,
  ],
  [
    'a getter in a message',
    '{}',
    ["node.send(0, { type: 'A', a: { get n() { return 1; } } })"],
    /message\.a\.n is a getter/,
  ],
  [
    'a non-enumerable field',
    '{}',
    ["Object.defineProperty(me, 'n', { value: 1 })"],
    /non-enumerable or symbol property n/,
  ],
  ['a prototype', '{}', ['Object.setPrototypeOf(me, { n: 1 })'], /start: me is /],
  ['a field of `node`', '{}', ['node.count = 1'], /assigned to node\.count.*me\.count/],
  [
    'a changed input',
    '{ done: [] }',
    Array(2).fill('me.done.push(node.input.jobs.shift())'),
    /node\.input\.jobs\[0\] was changed.*read-only.*Copy it into the state/,
  ],
  [
    'an input that is changed through the state',
    '{ jobs: input.jobs }',
    ['', 'me.jobs.pop()', 'me.n = node.input.jobs.length'],
    /node\.input\.jobs\[1\] was changed/,
  ],
  [
    'an input that counts a hundred steps',
    '{}',
    ['', "if (++node.input.wait < 100) return node.setTimer('t1', 1)"],
    /node\.input\.wait was changed/,
  ],
  [
    'a shared object',
    '{ rounds: [], current: { votes: 0 } }',
    ['me.rounds.push(me.current)', '', 'me.current.votes++'],
    /me\.(current|rounds\[0\]) and me\.(current|rounds\[0\]) are the same object, which 'timer t2' changes.*index/,
  ],
  [
    'Array(n).fill([])',
    '{ rows: Array(3).fill([]) }',
    ['me.rows[0].push(1)'],
    /me\.rows\[0\] and me\.rows\[1\] are the same object.*Array\.from/,
  ],
  [
    'a comparison by identity',
    '{ log: [{}] }',
    ['me.last = me.log[0]', 'me.at = me.log.indexOf(me.last)'],
    /are the same object.*compares by identity/,
  ],
  [
    'a constant that is stored in two steps',
    '{}',
    ['me.a = EMPTY', 'me.b = EMPTY', 'me.a.push(1)'],
    /me\.a and me\.b are the same object/,
  ],
  [
    'a changed constant that is used again',
    '{ votes: EMPTY }',
    ['', 'me.votes.push(1)', 'me.votes = EMPTY'],
    /me\.votes was an object from outside/,
  ],
  [
    'a comparison with a constant',
    '{ best: NONE }',
    ['', 'me.isNone = me.best === NONE'],
    /me\.best is an object from outside/,
  ],
  ['a write to a frozen object', '{}', ['me.a = Object.freeze({ n: 0 })', 'me.a.n = 1'], /me\.a is frozen/],
])('run, sample, solve and explore refuse %s', (_, state, steps, problem) => {
  for (const engine of ENGINES) expect(() => engine(createSystem(createRole(state, steps)))).toThrow(problem);
});

test.each<[string, string, string[], unknown]>([
  [
    'share an object that never changes',
    '{ log: [] }',
    ['me.last = { n: 1 }; me.log.push(me.last)', 'me.log.push({ n: me.last.n + 1 })'],
    { last: { n: 1 }, log: [{ n: 1 }, { n: 2 }] },
  ],
  [
    'change an object once it is in one place',
    '{ a: [] }',
    ['me.b = me.a', 'me.b = null', 'me.a.push(1)'],
    { a: [1], b: null },
  ],
  ['change one of two equal objects', '{ a: [], b: [] }', ['', 'me.a.push(1)'], { a: [1], b: [] }],
  [
    'use up a part of its input, and read another',
    '{ jobs: input.jobs }',
    ['', 'me.jobs.shift()', 'me.n = node.input.wait'],
    { jobs: [2], n: 5 },
  ],
  ['start from a constant', 'NONE', ['me.n++', 'me.n++'], { n: 2 }],
])('a machine may %s', (_, state, steps, expected) => {
  const target = createSystem(createRole(state, steps));
  for (const engine of ENGINES) engine(target);
  const { end, warning } = run(target);
  expect([end.nodes[0]?.state, warning]).toEqual([expected, undefined]);
});

test('run tells a shared object from an equal copy, although the states are equal', () => {
  const role = createRole('{ a: [] }', ['me.b = me.a', 'me.b = [...me.a]', 'me.a.push(1)']);
  expect(run(createSystem(role)).end.nodes[0]?.state).toEqual({ a: [1], b: [] });
});

test('sharing is refused although the steps from an equal state were cached before it', () => {
  const toss = {
    coin(me: Any, face: number, node: Any) {
      me.b = face === 1 ? me.a : [];
      node.setTimer('t1', 1);
    },
  };
  const role = createRole('{ a: [] }', ["return node.flip('coin', 0.001)", 'me.n = 1', 'me.a.push(1)'], {
    toss,
  });
  expect(() => sample(createSystem(role), { trials: 20_000 })).toThrow(/me\.a and me\.b are the same object/);
});

test.each([0, 1])(
  'two equal constants are told apart, if face %i stores the one that is compared',
  (side) => {
    const [YES, NO] = [{}, {}];
    for (const engine of ENGINES.slice(2)) {
      const role = machine<Any, Any>({
        state: () => ({}),
        start: (_me, node) => node.toss('coin', 2),
        toss: {
          coin(me, face, node) {
            me.vote = face === side ? YES : NO;
            node.setTimer('count', 1);
          },
        },
        timer: { count: (me, node) => node.decide(me.vote === YES) },
      });
      expect(() => engine(createSystem(role))).toThrow(/me\.vote is an object from outside/);
    }
  },
);

test.each(['kept.a', 'kept.b', 'kept.b = 1', '({ ...kept })', 'JSON.stringify(kept)'])(
  '%s is refused for a `me` that was kept from an earlier step',
  (use) => {
    const role = createRole('{ a: 1, b: 2 }', ['NONE.kept = me', `const { kept } = NONE; ${use}`]);
    expect(() => run(createSystem(role))).toThrow(/a `me` that was kept/);
  },
);

test("a pure handler among a machine's handlers still must not change its state", () => {
  const t1 = (me: Any) => Object.assign(me, { n: 1 });
  const role = { ...createRole('{ n: 0 }', ['', '']), timer: { t1 } };
  expect(() => run(createSystem(role))).toThrow(/changed state\.n, which is read-only/);
});

test('a state may have a key named __proto__', () => {
  const role = createRole(`JSON.parse('{ "a": { "__proto__": [1] } }')`, ['', 'me.n = Object.keys(me.a)']);
  expect(run(createSystem(role)).end.nodes[0]?.state).toMatchObject({ n: ['__proto__'] });
});

test('play refuses a change to a shared object', () => {
  const game = gameOf(createSystem(createRole('{ a: [] }', ['me.b = me.a', 'me.a.push(1)'])), {});
  expect(() => stageOf(game, [{ move: 'start', node: 0 }])).toThrow(
    /me\.[ab] and me\.[ab] are the same object/,
  );
});

test('sharing is refused in a run whose states never repeat, so that its steps are not cached', () => {
  const tick = "if (++me.n === 5001) me.b = me.a; if (me.n === 5011) me.a.push(1); node.setTimer('t1', 1)";
  const target = createSystem(createRole('{ n: 0, a: [] }', ['', tick]), { until: 5020 });
  expect(() => sample(target, { trials: 1 })).toThrow(/me\.[ab] and me\.[ab] are the same object/);
});

test('sharing between stable fields outlasts a crash, also in a part of a role', () => {
  const recover = (me: Any) => void me.a.push(1);
  const faults = { crash: [{ node: 0, at: 1, recoverAfter: 1 }] };
  const restart = (stable: string[]) =>
    run(
      createSystem(together({ part: createRole('{ a: [], b: [] }', ['me.b = me.a'], { stable, recover }) }), {
        faults,
      }),
    );
  expect(() => restart(['a', 'b'])).toThrow(/recover: me\.a and me\.b are the same object/);
  expect(restart(['a']).end.nodes[0]?.state).toEqual({ part: { a: [1], b: [] } });
});

test('system() refuses a getter in the input of a machine', () => {
  const inputs = [
    {
      list: [
        {
          get n() {
            return 1;
          },
        },
      ],
    },
  ];
  expect(() => createSystem(createRole('{}', ['']), { inputs })).toThrow(
    /inputs\[0\]\.list\[0\]\.n is a getter/,
  );
});
