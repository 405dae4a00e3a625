/** This tests the built library, which is what workers import. */
// @module-tag long
import { expect, test } from 'vitest';
import { serializeClosure } from '../../dist/engines/closures/closure-serializer.node.js';
import { importProgram } from '../../dist/engines/closures/library-modules.js';
import type { AnyRole, End, System } from '../../dist/index.js';
import * as library from '../../dist/index.js';
import { chooseByTier } from '../support/release-tier.js';
import { SEED } from '../support/seed.js';
import { waitForWorkers } from './batches/wait-for-workers.js';
import { Draw } from './draw.js';
import { drawBothStyles, type Size } from './random-machines.js';

const { consistency, explore, fuzz, lying, rare, run, sample, solve, stopping, system, together } = library;

type Target = System<'even'>;

const SMALL: Size = { fuel: 3, modulus: 3 };
const GROWING: Size = { fuel: 200, modulus: 1_000_003 };

const createSystem = (role: AnyRole, options: object = {}): Target =>
  system({
    nodes: 2,
    role,
    inputs: ['x', 'y'],
    network: { loss: 0.1 },
    faults: { crash: [{ node: 1, at: 2, recoverAfter: 1 }] },
    // It depends on every part of the states.
    outcomes: { even: ({ nodes }: End) => JSON.stringify(nodes).split(/[1y]/).length % 2 === 0 },
    ...options,
  });

const faults = { lose: 1, duplicate: 1, crash: 1, recover: 1 };
const listEvents = (target: Target) => run(target).events;
const countTrials = (trials: number) => (target: Target) => {
  const { even, traffic, warning } = sample(target, { trials });
  return { even, traffic, warning };
};

function searchRandomly(target: Target) {
  const { runs, steps, properties } = fuzz(target, {
    faults,
    limits: { steps: 2000 },
    properties: [consistency],
  });
  return { runs, steps, verdicts: properties.map(({ verdict, moves }) => ({ verdict, moves })) };
}

function searchAll(target: Target) {
  const { states, transitions, coverage, warning, properties } = explore(target, {
    faults,
    properties: [consistency],
    limits: { depth: 6 },
  });
  return {
    states,
    transitions,
    coverage,
    warning,
    verdicts: properties.map(({ verdict, moves }) => ({ verdict, moves })),
  };
}

test.each<[string, Size, number, (target: Target) => unknown]>([
  ['run', SMALL, chooseByTier({ ci: 20, release: 40 }), listEvents],
  ['sample', SMALL, chooseByTier({ ci: 8, release: 15 }), countTrials(200)],
  ['sample, where states do not recur', GROWING, chooseByTier({ ci: 2, release: 4 }), countTrials(150)],
  ['rare', SMALL, 4, (target) => rare(target, { population: 20, repetitions: 10 }).rate],
  ['solve', SMALL, 10, (target) => solve(target).outcomes.even.toLatex()],
  ['explore', SMALL, 8, searchAll],
  ['fuzz', SMALL, 5, searchRandomly],
  ['fuzz, where states do not recur', GROWING, chooseByTier({ ci: 2, release: 3 }), searchRandomly],
])(
  'a protocol written with machine() and its equivalent written with role() produce equal results in %s',
  (name, size, count, engine) => {
    const results = new Set<string>();
    for (let i = 0; i < count; i++) {
      const { machine, role } = drawBothStyles(new Draw(`${SEED} ${name} ${i}`), size);
      const expected = engine(createSystem(role));
      expect(engine(createSystem(machine)), `protocol ${i}`).toEqual(expected);
      results.add(JSON.stringify(expected));
    }
    expect(results.size).toBeGreaterThan(1);
  },
);

test.each<[string, (role: AnyRole) => Target]>([
  ['a part of together', (role) => createSystem(together({ part: role }))],
  ['a node that stops', (role) => createSystem(stopping(role, { after: 2 }))],
  [
    'a traitor',
    (role) => createSystem(role, { faults: { byzantine: { 1: lying(role, (bit) => 1 - bit) } } }),
  ],
])(
  'a machine, its serialized copy and the equivalent pure role behave identically as %s',
  async (name, wrap) => {
    for (let i = 0; i < 3; i++) {
      const { machine, role } = drawBothStyles(new Draw(`${SEED} ${name} ${i}`), SMALL);
      const copy = (await importProgram(serializeClosure(wrap(machine)).program)) as Target;
      expect(listEvents(wrap(machine))).toEqual(listEvents(wrap(role)));
      expect(listEvents(copy)).toEqual(listEvents(wrap(role)));
    }
  },
);

test('worker threads can run a machine() role whose code is not in strict mode', () => {
  const { machine, role } = drawBothStyles(new Draw(`${SEED} workers`), SMALL);
  const expected = sample(createSystem(role), { trials: 500 }).even;
  const batches = waitForWorkers();
  const { even, warning } = sample(createSystem(machine), { trials: 500, workers: 2 });
  expect({ even, warning }).toEqual({ even: expected, warning: undefined });
  expect(batches.answered).toBeGreaterThan(0);
});

test.each([
  ['catch (error) { throw error; }', true],
  ['finally { me.n; }', true],
  ['catch {}', false],
  ['catch (error) { if (!(error instanceof TypeError)) throw error; }', false],
  ['catch (error) { if (me.n) return; throw error; }', false],
  ['finally { return; }', false],
])(
  'a machine() handler is serializable only if it cannot swallow errors (clause: `%s`, serializable: %s)',
  (clause, isCopied) => {
    const source = `return machine({ state: () => ({ n: 0 }), start(me) { try { me.n += 1; } ${clause} } });`;
    const serialize = () => serializeClosure(new Function('machine', source)(library.machine));
    if (isCopied) expect(serialize).not.toThrow();
    else expect(serialize).toThrow(/catches errors/);
  },
);

test('a machine() role that is not in strict mode is still serializable when wrapped in observed()', () => {
  const source = 'return machine({ state: () => ({ calls: [] }), start(me) { me.calls = []; } });';
  const object = { name: 'cell', first: 0, apply: (value: number): [number, number] => [value, value] };
  const target = library.observed(
    system({ nodes: 1, role: new Function('machine', source)(library.machine) }),
    {
      clients: [0],
      calls: () => [],
      object,
    },
  );
  expect(() => serializeClosure(target)).not.toThrow();
});

test('a helper that modifies its parameter is serializable only if no pure handler calls it', () => {
  const create = new Function(
    '{ machine, role }',
    `function count(me) { me.n += 1; }
    return {
      assigning: machine({ state: () => ({ n: 0 }), start(me) { count(me); } }),
      pure: role({ start: () => ({ n: 0 }), timer: { tick(me) { count(me); return me; } } }),
    };`,
  );
  const { assigning, pure } = create(library);
  expect(() => serializeClosure([assigning])).not.toThrow();
  expect(() => serializeClosure([assigning, pure])).toThrow(/modifies its parameter 'me'/);
});
