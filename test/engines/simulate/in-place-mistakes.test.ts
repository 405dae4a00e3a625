/** A mistake on a rare branch gives the same counts or error in place as on the checked path, whatever was sampled before. */
import { expect, test } from 'vitest';
import { countOutcomes } from '../../../dist/engines/simulate/count-outcomes.js';
import * as library from '../../../dist/index.js';
import { requireCases } from '../../support/require-cases.js';
import { SEED } from '../../support/seed.js';
import { Draw } from '../draw.js';

const { run, sample, system } = library;

/** Declarations outside the handlers, and an expression that returns 1, 2, 3 and so on. */
const COUNTERS: Record<string, [outside: string, next: string]> = {
  increment: ['let count = 0;', '++count'],
  addition: ['let count = 0;', '(count += 1)'],
  'array pattern': ['let count = 0;', '([count] = [count + 1])[0]'],
  'object pattern': ['var count = 0;', '({ count } = { count: count + 1 }).count'],
  'loop variable': [
    'let count = 0; const next = () => { for (count of [count + 1]); return count; };',
    'next()',
  ],
  helper: [
    'let count = 0; const bump = () => ++count; const tools = { next: () => bump() };',
    'tools.next()',
  ],
  factory: ['const next = ((count) => () => ++count)(0);', 'next()'],
  'compiled cell': ['const exports = { __esModule: true, count: 0 };', '++exports.count'],
  global: ['globalThis.countOfTest = 0;', '++countOfTest'],
  'field of an alias': ['const stats = { count: 0 }; const bump = (one) => ++one.count;', 'bump(stats)'],
  'field of a function': [
    'function next() {} next.count = 0; const bump = (one) => ++one.count;',
    'bump(next)',
  ],
  'static field': ['class Ids { static count = 0; static next() { return ++this.count; } }', 'Ids.next()'],
  list: ['const calls = [];', 'calls.push(0)'],
  set: ['const calls = new Set();', 'calls.add(Math.min(calls.size, 9)).size'],
  map: ["const counts = new Map([['a', 0]]);", "counts.set('a', counts.get('a') + 1).get('a')"],
  'typed array': ['const cell = new Int32Array(1); const bump = (one) => ++one[0];', 'bump(cell)'],
};

/** The initial value of `me.data`, and the place of a dictionary in it. */
const PLACES: Record<string, [initial: string, dictionary: string]> = {
  field: ['{}', 'me.data'],
  record: ['{ before: { a: 1 }, seen: {} }', 'me.data.seen'],
  'short list': ['[{}]', 'me.data[0]'],
  'long list': ['Array.from({ length: 30 }, () => ({}))', 'me.data[29]'],
  'dictionary by round': ['{ 1: {}, 2: {} }', 'me.data[2]'],
};

/** Returns a fresh system from code that defines `roles`. The first toss of each machine keeps its steps from recurring. */
function compile(code: string): library.System<'hit'> {
  const roles: library.AnyRole[] = new Function('{ machine, role, decide, flip }', `${code}; return roles;`)(
    library,
  );
  return system({
    nodes: roles.length,
    role: (id) => roles[id] as library.AnyRole,
    outcomes: { hit: ({ nodes }) => nodes[0]?.decided === true },
  });
}

const writeMachine = (chance: number, rarely: string, data = 'null', first = ''): string => `machine({
  state: () => ({ salt: 0, data: ${data} }),
  start: (me, node) => node.toss('salt', 1e6),
  toss: {
    salt(me, face, node) { me.salt = face; ${first}; node.flip('rare', ${chance}); },
    rare(me, face, node) { if (face === 1) { ${rarely}; } },
  },
})`;

function tryCounting(code: string, seed: number, checksAll: boolean): number | string {
  try {
    return countOutcomes(compile(code), { trials: 100, seed }, { checksAll }).outcomes.hit as number;
  } catch (error) {
    return (error as Error).message;
  } finally {
    Reflect.deleteProperty(globalThis, 'countOfTest');
  }
}

test.each(Object.entries(COUNTERS))(
  'an outer counter (%s) is refused as on the checked path',
  (name, [outside, next]) => {
    const draw = new Draw(`${name} ${SEED}`);
    const chance = draw.one([0.15, 0.3, 1]);
    // The counter runs out at once, so that a later audit would find nothing.
    const isFirst = `${next} === 1`;
    const pure = `role({
    start: () => [{}, flip('rare', ${chance})],
    toss: { rare: (me, face) => (face === 1 ? [me, decide(${isFirst})] : me) },
  })`;
    for (const roles of [
      writeMachine(chance, `node.decide(${isFirst})`),
      `${pure}, ${writeMachine(0, '')}`,
    ]) {
      const [code, seed] = [`${outside} const roles = [${roles}]`, draw.below(1000)];
      const expected = tryCounting(code, seed, true);
      expect(expected).toMatch(/outside variables/);
      expect(tryCounting(code, seed, false)).toBe(expected);
    }
  },
);

test.each(Object.entries(PLACES))(
  'a tie that is broken by the order of a large dictionary (%s) goes as in run',
  (name, [data, dictionary]) => {
    const draw = new Draw(`${name} ${SEED}`);
    const met = requireCases('a tie');
    for (let i = 0; i < 3; i++) {
      const fill = `for (let key = ${125 + draw.below(15)}; key >= 100; key--) ${dictionary}['n' + key] = face`;
      const pick = `node.decide(Object.keys(${dictionary})[0] === 'n100')`;
      const target = compile(`const roles = [${writeMachine(0.08, pick, data, fill)}]`);
      const seed = draw.below(1000);
      const hits = Array.from({ length: 50 }, (_, trial) =>
        Number(run(target, { seed, trial }).outcomes.hit),
      );
      met('a tie', hits.includes(1));
      expect(sample(target, { trials: 50, seed }).hit.count).toBe(hits.reduce((a, b) => a + b));
    }
  },
);

test('a sample gives the same result after another sample has failed an audit', () => {
  // Only the checked path notices the NaN, and only an audit the dependence on key order.
  const code = `const roles = [machine({
    state: () => ({ salt: 0, votes: { a: 1, b: 1 } }),
    start: (me, node) => node.toss('salt', 1e6),
    toss: {
      salt(me, face, node) { me.salt = face; me.votes.a = face % 20 === 0 ? NaN : 1; node.setTimer('mend', 1); },
    },
    timer: {
      mend(me, node) {
        me.votes.a = 1;
        if (node.input === 'pick') node.decide(Object.keys(me.votes)[0]);
      },
    },
  })]`;
  const trySampling = (target: library.System, seed: number): unknown => {
    try {
      return sample(target, { trials: 100, seed }).hit;
    } catch (error) {
      return (error as Error).message;
    }
  };
  for (const seed of [1, 2, 3]) {
    const target = compile(code);
    const first = trySampling(target, seed);
    expect(sample({ ...target, inputs: ['pick'] }, { trials: 1, seed }).warning).toMatch(
      /order of object keys/,
    );
    expect(trySampling(target, seed)).toEqual(first);
  }
});
