/**
 * A serialized protocol, including its functions, must behave like the original. These tests use the built library,
 * because serialized programs import it by its package name.
 */
// @module-tag long

import { execFileSync } from 'node:child_process';
import { createServer } from 'node:net';
import fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { serializeClosure } from '../../../dist/engines/closures/closure-serializer.node.js';
import { importProgram } from '../../../dist/engines/closures/library-modules.js';
import { listWorkerNames } from '../../../dist/engines/closures/library-names.node.js';
import { SerializationError } from '../../../dist/engines/closures/serialization-error.js';
import { countOutcomes } from '../../../dist/engines/simulate/count-outcomes.js';
import { experiments, recorded, sample, solve } from '../../../dist/index.js';
import { ed25519 } from '../../../dist/protocols/byzantine/ed25519.js';
import * as protocols from '../../../dist/protocols/index.js';
import { root } from '../../cli/run-cli.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { buildClosure, COPYABLE, REFUSED, removeGlobals, shapeChains } from './random-closures.js';

afterEach(removeGlobals);

/** Copies a value as the worker pool does. */
const copyForWorker = async <Value>(value: Value): Promise<Value> => {
  const { program } = serializeClosure(value, {}, listWorkerNames());
  return (await importProgram(program)) as Value;
};

const copyOf = async <Value>(value: Value): Promise<Value> =>
  (await importProgram(serializeClosure(value).program)) as Value;

test.each(experiments.map((one) => [one.experiment, one] as const))(
  'a serialized copy of the experiment %s produces the same sample counts',
  async (_, one) => {
    const system = one();
    const copy = await copyOf(system);
    const counts = sample(system, { trials: 20, seed: 3 });
    expect(sample(copy, { trials: 20, seed: 3 })).toEqual(counts);
    expect(sample(await copyForWorker(system), { trials: 20, seed: 3 })).toEqual(counts);
    expect(sample((await copyForWorker(one))(), { trials: 20, seed: 3 })).toEqual(counts);
  },
);

test('every protocol of the library can be serialized, so none falls back to one thread', () => {
  expect(() => serializeClosure({ ...protocols }, {}, listWorkerNames())).not.toThrow();
});

test.each(['alternating-bit', 'gossip', 'mutual-exclusion', 'primary-backup', 'raft'])(
  'a serialized copy of the example %s produces the same sample counts',
  async (name) => {
    const system = (await import(`../../../examples/${name}.ts`)).default();
    expect(sample(await copyOf(system), { trials: 20 })).toEqual(sample(system, { trials: 20 }));
  },
);

test('copies primitives, collections, typed arrays, regular expressions and shared references', async () => {
  const shared = { votes: [1, -0, Number.NaN, 2n ** 70n, undefined] };
  const data = {
    shared,
    again: shared,
    map: new Map([['a', new Set([1])]]),
    bytes: new Uint16Array([7, 65_535]),
    pattern: /vote\/(\d+)/i,
    "it's": 'a `text` $5 \\ and 😀',
    ['__proto__']: 'no prototype',
  };
  const copy = await copyOf(data);
  expect(copy).toEqual(data);
  expect(copy.again).toBe(copy.shared);
});

test('copies recursive functions, classes and methods with the constants that they capture', async () => {
  const least = 2;
  const isEven = (n: number): boolean => n === 0 || isOdd(n - 1);
  const isOdd = (n: number): boolean => n !== 0 && isEven(n - 1);
  function factorial(n: number): number {
    return n < least ? 1 : n * factorial(n - 1);
  }
  class Counter {
    count = 0;
    add(n = least) {
      this.count += n;
      return this;
    }
  }
  class Twice extends Counter {
    override add() {
      super.add();
      return super.add(least);
    }
  }
  const methods = {
    async later(n: number) {
      return n + least;
    },
    largest: Math.max,
  };
  const copy = await copyOf({ isEven, factorial, Twice, methods });
  expect([copy.isEven(7), copy.isEven(8), copy.factorial(5)]).toEqual([false, true, 120]);
  expect(new copy.Twice().add().count).toBe(4);
  expect(await copy.methods.later(1)).toBe(3);
  expect(copy.methods.largest(3, 4)).toBe(4);
});

test('does not capture an outer variable that a local declaration shadows', async () => {
  const [limit, votes, late] = [3, createServer(), createServer()];
  const copy = await copyOf({
    parameter: (votes: number, late = limit) => [votes, late],
    pattern: ({ at: [votes = limit] = [] }: { at?: number[] }) => votes,
    block: () => {
      let sum = 0;
      for (const votes of [1, limit]) sum += votes;
      return sum;
    },
    label: () => ({ votes: limit }).votes,
    caught: () => {
      try {
        throw limit;
      } catch (late) {
        return late;
      }
    },
  });
  expect([votes, late].map(({ listening }) => listening)).toEqual([false, false]);
  expect([copy.parameter(1), copy.pattern({}), copy.block(), copy.label(), copy.caught()]).toEqual([
    [1, 3],
    3,
    4,
    3,
    3,
  ]);
});

test('a serialized program imports library values, from its entries', async () => {
  const value = { solve, recorded, countOutcomes, ed25519 };
  const { program } = serializeClosure(value, {}, listWorkerNames());
  expect(program).not.toContain('quorumlab/dist');
  const copy = (await importProgram(program)) as typeof value;
  expect([copy.solve.name, copy.recorded.name, copy.countOutcomes.name]).toEqual([
    'solve',
    'recorded',
    'countOutcomes',
  ]);
  expect(copy.ed25519.getPublicKey(new Uint8Array(32))).toEqual(ed25519.getPublicKey(new Uint8Array(32)));
});

test('an error names the value that cannot be serialized and the path to it', () => {
  let calls = 0;
  const server = createServer();
  const count = () => {
    calls += 1;
    return calls;
  };
  expect(() => serializeClosure({ on: { Hello: count } })).toThrow(
    "'calls' (used by protocol.on.Hello) is modified",
  );
  expect(() => serializeClosure(() => server.listening)).toThrow(/'server' .* is an instance of Server/);
  expect(() => serializeClosure([Symbol('mine')])).toThrow("'protocol[0]' is a symbol");
});

test.each(Object.entries(COPYABLE))(
  'a serialized closure returns the same value as the original (language feature: %s)',
  async (_, shape) => {
    expect((await copyOf(buildClosure([shape], 3)))()).toBe(3);
  },
);

test.each(Object.entries(REFUSED))(
  'refuses a closure that cannot be copied exactly, and names the offending variable (language feature: %s)',
  (_, shape) => {
    const closure = buildClosure([shape], 3);
    expect(closure()).toBe(3);
    expect(() => serializeClosure(closure)).toThrow(`'${shape[2]}'`);
  },
);

test('preserves the strict mode of a function defined in an ES module', () => {
  const script = `
    import { serializeClosure } from './dist/engines/closures/closure-serializer.node.js';
    import { importProgram } from './dist/engines/closures/library-modules.js';
    const held = { f(n) { n = 0; try { Object.freeze(this).q = 1; } catch { return arguments[0]; } } };
    process.stdout.write(String((await importProgram(serializeClosure(held).program)).f(3)));`;
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: root });
  expect(String(printed)).toBe('3');
});

test('a generated closure is either refused or copied exactly', async () => {
  const meet = requireCases('a copy', 'a refusal');
  await fc.assert(
    fc.asyncProperty(shapeChains, fc.integer({ min: 1, max: 99 }), async (shapes, value) => {
      const copy = await copyOf(buildClosure(shapes, value)).catch((error: unknown) => error);
      meet('a copy', typeof copy === 'function');
      meet('a refusal', typeof copy !== 'function');
      if (typeof copy === 'function') expect(copy()).toBe(value);
      else expect(copy).toBeInstanceOf(SerializationError);
    }),
    { numRuns: chooseByTier({ ci: 100, release: 200 }) },
  );
});

test('refuses data that is too large or too deeply nested', () => {
  const list = Array.from({ length: 50_000 }).reduce((next) => ({ next }), null);
  expect(() => serializeClosure(list)).toThrow('is nested too deeply');
  expect(() => serializeClosure(new Uint8Array(50_000_000))).toThrow('is too large');
});
