/**
 * Every public function refuses invalid arguments with an error that names what was given. Each entry has a table in this
 * folder, which must say of every exported name what it refuses, or why it refuses nothing.
 */
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import * as adversaries from '../../../src/adversaries/index.js';
import * as assignments from '../../../src/assignments/index.js';
import * as engines from '../../../src/engines/index.js';
import * as experiments from '../../../src/experiments/index.js';
import * as figures from '../../../src/figures/index.js';
import * as library from '../../../src/index.js';
import * as model from '../../../src/model/index.js';
import * as notebook from '../../../src/notebook/index.js';
import * as protocols from '../../../src/protocols/index.js';
import * as stats from '../../../src/stats/index.js';

const { ArgumentError, Figure } = library;

export const ENTRIES = {
  model,
  protocols,
  engines,
  experiments,
  adversaries,
  stats,
  figures,
  assignments,
  notebook,
};

export type Name = keyof typeof library;

/** The public functions without their types, so that tests can pass invalid arguments. */
// biome-ignore lint/suspicious/noExplicitAny: nonsense on purpose
export const call = library as unknown as Readonly<Record<Name, (...given: any[]) => any>>;

/** An invalid call, and the error message that it must produce. */
export type Refusal = readonly [() => unknown, RegExp];

/** Returns what a call throws or rejects with, or null. */
export async function thrownBy(attempt: () => unknown): Promise<unknown> {
  try {
    await attempt();
    return null;
  } catch (error) {
    return error;
  }
}

export const invalidValues = [
  null,
  Number.NaN,
  -1,
  '',
  'nonsense',
  true,
  1n,
  [],
  {},
  [null],
  () => 3,
  Symbol('nonsense'),
];

export function silenceConsole(): void {
  beforeAll(() => {
    vi.spyOn(console, 'log').mockImplementation(() => {});
  });

  afterAll(() => {
    vi.restoreAllMocks();
  });
}

/** Returns the first entry that exports the same value as the root does under this name. */
const findEntry = (name: Name): string | undefined =>
  Object.entries(ENTRIES).find(([, entry]) => Reflect.get(entry, name) === call[name])?.[0];

/** Defines the tests of one entry's table. */
export function testRefusals(
  entry: keyof typeof ENTRIES,
  table: Readonly<Partial<Record<Name, readonly Refusal[] | string>>>,
): void {
  const names = (Object.keys(library) as Name[]).filter((name) => findEntry(name) === entry);
  const checked = names.filter((name) => typeof table[name] === 'object');

  silenceConsole();

  test('the table of invalid-argument cases lists exactly the public exports of this entry point', () => {
    expect(Object.keys(table).sort()).toEqual([...names].sort());
  });

  test.each(checked)('%s refuses invalid arguments with the expected message', async (name) => {
    const refusals = table[name] as readonly Refusal[];
    expect(refusals.length).toBeGreaterThan(1);
    for (const [attempt, expectedMessage] of refusals) {
      const error = await thrownBy(attempt);
      expect(error, String(attempt)).toBeInstanceOf(ArgumentError);
      // test/model/protocol-examples.test.ts runs the examples.
      const [message] = (error as Error).message.split('\nA complete example:');
      expect(message, String(attempt)).toMatch(expectedMessage);
    }
  });

  test.each(checked)('%s throws only ArgumentError for arbitrary arguments', async (name) => {
    const called = call[name] as (...given: unknown[]) => { next?: () => unknown };
    for (const first of [undefined, ...invalidValues]) {
      for (const second of [undefined, ...invalidValues]) {
        const error = await thrownBy(() => {
          if (name === 'Figure') return new Figure(first as never);
          const made = called(first, second);
          return name.endsWith('Steps') ? made.next?.() : made;
        });
        const given = `${name}(${String(first)}, ${String(second)})`;
        if (error !== null) expect(error, given).toBeInstanceOf(ArgumentError);
      }
    }
  });
}
