/** States that do not fit into one memory go into further ones, and are found all the same. */
import { afterEach, expect, test } from 'vitest';
import { WasmInstance } from '../../../../src/engines/explore/packed-states/wasm-instance.js';
import {
  always,
  consistency,
  explore,
  type Property,
  referencePaxos,
  role,
  send,
  system,
} from '../../../../src/index.js';

const { maxPages } = WasmInstance;
afterEach(() => {
  WasmInstance.maxPages = maxPages;
});

/** With so few pages there are four memories and more. */
const FEW = 14;

/** What is found where a memory has so many pages of 64 KiB. */
function found(pages: number, properties: readonly Property[], mutant: 'none' | 'literal-accept' = 'none') {
  WasmInstance.maxPages = pages;
  const { bytes: _, ...rest } = explore(referencePaxos({ leaders: 2, acceptors: 3, mutant }), { properties });
  return rest;
}

test('the counts that other checkers found, in a few memories and in one', () => {
  const everything = always('anything', () => true);
  for (const properties of [[], [consistency], [everything]]) {
    // The states alone take 11 pages, and the index 8.
    const few = found(FEW, properties);
    expect(few).toMatchObject({ states: 101_408, transitions: 518_682, depth: 23, complete: true });
    expect(few).toEqual(found(maxPages, properties));
  }
});

test('a shortest run that goes through several memories', () => {
  const violated = found(FEW, [consistency], 'literal-accept');
  expect(violated.properties).toMatchObject([{ verdict: 'violated', steps: 18 }]);
  expect(violated).toEqual(found(maxPages, [consistency], 'literal-accept'));
});

test('the way to a late error through several memories', () => {
  // Counters that count each other's messages; the last one bears so many only.
  const counter = role<number, { type: 'Up' }>({
    start: ({ id }) => [0, send((id + 1) % 3, { type: 'Up' }), send((id + 2) % 3, { type: 'Up' })],
    on: {
      Up: (count, _, from, { id }) => {
        if (id === 2 && count === 25) throw new Error('too many');
        return [count + 1, send(from, { type: 'Up' })];
      },
    },
  });
  const told = (pages: number) => {
    WasmInstance.maxPages = pages;
    try {
      return explore(system({ nodes: 3, role: () => counter })).states;
    } catch (error) {
      return String(error);
    }
  };
  expect(told(FEW)).toMatch(/too many/);
  expect(told(FEW)).toBe(told(maxPages));
});
