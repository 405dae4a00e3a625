/** Aliases of the built-in functions are tested on the built library, in `test/engines/refuse-generators.test.ts`. */
// Its handlers hold the original built-ins, which the build for Node refuses before a run.
// @module-tag isolated
import nodeCrypto from 'node:crypto';
import { runInThisContext } from 'node:vm';
import { DateTime } from 'luxon';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { runUnwatched as runUnwatchedOfAnotherCopy } from '../../dist/model/index.js';
import { explore, exploreSteps } from '../../src/engines/explore/explore.js';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { rare } from '../../src/engines/simulate/rare.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample, sampleSteps } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { send } from '../../src/model/actions.js';
import { runUnwatched } from '../../src/model/index.js';
import { machine } from '../../src/model/machine/machine.js';
import { role } from '../../src/model/role.js';
import { type System, system } from '../../src/model/system.js';

type Tick = { type: 'Tick'; count: number };

/** Two nodes count to `last`, and the handler that gets there calls `use`, whose result changes nothing. */
function createCounters(use: () => unknown, last = 1) {
  const counter = role<{ count: number }, Tick>({
    start: ({ id }) => (id === 0 ? [{ count: 0 }, send(1, { type: 'Tick', count: 1 })] : { count: 0 }),
    on: {
      Tick: (_me, { count }, from) => {
        if (count < last) return [{ count }, send(from, { type: 'Tick', count: count + 1 })];
        use();
        return { count };
      },
    },
  });
  return system({ nodes: 2, role: counter, outcomes: { done: () => true } });
}

const draw = () => Math.random();

const ENGINES: [string, (target: System<'done'>) => unknown][] = [
  ['run', run],
  ['sample', (target) => sample(target, { trials: 1 })],
  ['rare', (target) => rare(target, { population: 10 })],
  ['solve', solve],
  ['explore', explore],
  ['fuzz', (target) => fuzz(target, { limits: { steps: 200 } })],
];

describe('a handler that calls a nondeterministic function is rejected, even if it ignores the result', () => {
  test.each<[string, () => unknown, RegExp]>([
    ['Math.random()', () => Math.random(), /setTimer\('retry', uniform.*flip/],
    ['Math.random()', draw, /runUnwatched\(\(\) => …\)/],
    ['crypto.randomUUID()', () => crypto.randomUUID(), /flip/],
    ['crypto.getRandomValues()', () => crypto.getRandomValues(new Uint8Array(1)), /flip/],
    ['crypto.randomInt()', () => nodeCrypto.randomInt(6), /flip/],
    ['crypto.randomBytes()', () => nodeCrypto.randomBytes(1), /flip/],
    ['Date.now()', () => Date.now(), /setTimer/],
    ['new Date()', () => new Date(), /setTimer/],
    ['new Date()', () => Date(), /setTimer/],
    ['performance.now()', () => performance.now(), /setTimer/],
    ['process.hrtime()', () => process.hrtime(), /setTimer/],
    ['process.hrtime.bigint()', () => process.hrtime.bigint(), /setTimer/],
    ['setTimeout()', () => setTimeout(() => {}), /setTimer/],
  ])('when the function is %s (case %#)', (call, use, remedy) => {
    expect(() => run(createCounters(use))).toThrow(`Node 1, on Tick: called ${call}.`);
    expect(() => run(createCounters(use))).toThrow(remedy);
  });

  test.each(ENGINES)('when it runs under %s', (_, engine) => {
    expect(() => engine(createCounters(draw, 21))).toThrow('Node 1, on Tick: called Math.random().');
  });

  test('when it makes only one call, after sample has stopped caching steps', () => {
    expect(() => sample(createCounters(draw, 5003), { trials: 1 })).toThrow('called Math.random().');
  });

  test('when the random number makes the handler throw', () => {
    const crash = () => JSON.parse(`${Math.random()}!`);
    expect(() => run(createCounters(crash))).toThrow('called Math.random().');
  });

  test('when the program has replaced Math.random', () => {
    const original = Math.random;
    onTestFinished(() => {
      Math.random = original;
    });
    Math.random = () => 0.5;
    expect(() => run(createCounters(() => Math.random()))).toThrow('called Math.random().');
    expect(Math.random()).toBe(0.5);
  });

  test('when the call is in the `state` function of a machine()', () => {
    const jittery = machine({ state: () => ({ timeout: 150 + Math.floor(Math.random()) }) });
    expect(() => run(system({ nodes: 1, role: jittery }))).toThrow('Node 0, start: called Math.random().');
  });
});

describe('the nondeterminism check does not affect valid code', () => {
  test('a handler may construct a Date from a fixed timestamp', () => {
    const format = () => new Date(Date.UTC(2000, 0, 1)).toISOString();
    expect(run(createCounters(format)).end.nodes[1]?.state).toEqual({ count: 1 });
  });

  test('an outcome predicate may call Math.random()', () => {
    const outcomes = { drawn: () => Math.random() < 1 };
    expect(sample({ ...createCounters(() => {}), outcomes } as never, { trials: 10 })).toMatchObject({
      drawn: { count: 10 },
    });
  });

  test('the built-in functions work as usual while an engine runs', () => {
    const use = () => {
      class Deadline extends Date {}
      expect(new Deadline(5)).toBeInstanceOf(Deadline);
      expect(new Deadline(5).getTime()).toBe(5);
      expect(structuredClone(new Date(5))).toBeInstanceOf(Date);
      expect(new Date().constructor).toBe(Date);
      expect([Date.name, typeof Date(), Date.parse('1970-01-01T00:00:01Z')]).toEqual([
        'Date',
        'string',
        1000,
      ]);
      expect(new Set([Math.random(), Math.random(), Math.random()]).size).toBe(3);
    };
    expect(run(createCounters(() => runUnwatched(use))).outcomes.done).toBe(true);
  });
});

describe('runUnwatched', () => {
  const parse = () => DateTime.fromISO('2024-03-01T12:00Z', { zone: 'utc' }).weekday;

  test.each(ENGINES)('lets a handler parse a fixed date under %s', (_, engine) => {
    expect(() => engine(createCounters(parse, 21))).toThrow('called Date.now().');
    expect(() => engine(createCounters(() => runUnwatched(parse), 21))).not.toThrow();
  });

  test('also holds after sample has stopped caching steps, and if it comes from another copy of the library', () => {
    for (const exempt of [runUnwatched, runUnwatchedOfAnotherCopy])
      expect(
        sample(
          createCounters(() => exempt(parse), 5003),
          { trials: 1 },
        ).done.count,
      ).toBe(1);
  });

  test('does not cover the calls before or after it, even if it throws', () => {
    const fail = () => expect(() => runUnwatched(() => JSON.parse(`${draw()}!`))).toThrow(SyntaxError);
    expect(() => run(createCounters(() => [draw(), runUnwatched(parse)]))).toThrow('called Math.random().');
    expect(() => run(createCounters(() => [fail(), Date.now()]))).toThrow('called Date.now().');
  });

  test('does not hide a result that changes', () => {
    const gambler = role({ start: () => ({ luck: runUnwatched(draw) }) });
    expect(() => run(system({ nodes: 1, role: gambler }))).toThrow('returned a different result');
  });
});

describe('the built-in functions are the originals again', () => {
  const readGlobals = () => [
    Math.random,
    Date,
    Date.now,
    Date.prototype.constructor,
    performance.now,
    process.hrtime,
    process.hrtime.bigint,
    nodeCrypto.randomInt,
    setTimeout,
    console,
  ];
  const originals = readGlobals();
  const countReplaced = () => readGlobals().filter((one, i) => one !== originals[i]).length;
  const harmless = createCounters(() => {}, 50);

  test.each(ENGINES)('after %s has returned or thrown', (_, engine) => {
    let replaced = 0;
    engine(createCounters(() => (replaced = countReplaced())));
    expect([replaced, countReplaced()]).toEqual([originals.length, 0]);
    expect(() => engine(createCounters(draw))).toThrow();
    const outcomes = { done: () => JSON.parse('{') };
    if (engine === run) expect(() => engine({ ...harmless, outcomes })).toThrow();
    expect(countReplaced()).toBe(0);
  });

  test('while a generator is suspended, and after it was abandoned', () => {
    const searches = [sampleSteps(harmless, { trials: 1e9 }), exploreSteps(harmless)];
    for (const steps of [...searches, ...searches]) {
      expect(steps.next().done).toBe(false);
      expect(countReplaced()).toBe(0);
    }
    for (const steps of searches) steps.return(undefined as never);
    expect(countReplaced()).toBe(0);
  });

  test('only after the outermost of nested engines', () => {
    const inner = createCounters(() => {});
    expect(() => run(createCounters(() => [run(inner), draw()]))).toThrow('called Math.random().');
    expect(countReplaced()).toBe(0);
  });

  test('as soon as the program waits, if the engine was terminated', async () => {
    const endless = createCounters(() => {
      for (;;);
    });
    vi.stubGlobal('runEndless', () => run(endless));
    onTestFinished(() => void vi.unstubAllGlobals());
    // The timeout may strike before the engine has started.
    for (let timeout = 50; countReplaced() < originals.length; timeout *= 2)
      expect(() => runInThisContext('runEndless()', { timeout })).toThrow('timed out');
    await Promise.resolve();
    expect(countReplaced()).toBe(0);
    expect(() => run(createCounters(draw))).toThrow('called Math.random().');
  });

  test('except for one that a callback has replaced', () => {
    onTestFinished(() => {
      Math.random = originals[0] as () => number;
    });
    const seeded = () => 0.5;
    const done = () => {
      Math.random = seeded;
      return true;
    };
    run({ ...harmless, outcomes: { done } });
    expect([Math.random, countReplaced()]).toEqual([seeded, 1]);
  });

  test('after fake timers, which are watched and left in place', () => {
    vi.useFakeTimers({ now: 5 });
    onTestFinished(() => void vi.useRealTimers());
    const fakes = readGlobals();
    expect(() => run(createCounters(() => Date.now()))).toThrow('called Date.now().');
    expect(() => run(createCounters(() => new Date()))).toThrow('called new Date().');
    expect(readGlobals().every((one, i) => one === fakes[i])).toBe(true);
    expect(Date.now()).toBe(5);
    vi.useRealTimers();
    expect(countReplaced()).toBe(0);
  });
});
