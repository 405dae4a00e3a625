import { afterEach, describe, expect, test, vi } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { messagesSent } from '../../src/engines/solve/event-counts.js';
import { solve } from '../../src/engines/solve/solve.js';
import { sometimes, termination } from '../../src/engines/state-space/properties.js';
import { broadcast, setTimer } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';

/** Node 0 says hello twice, and everybody tells the console what it does. */
const talkative = role<object, { type: 'Hello' }>({
  start: ({ id }) => {
    console.log(`start ${id}`);
    return id === 0 ? [{}, broadcast({ type: 'Hello' }), setTimer('again', 5)] : {};
  },
  timer: {
    again: (me) => {
      console.warn('again');
      return [me, broadcast({ type: 'Hello' })];
    },
  },
  on: {
    Hello: (me, _, __, { id }) => {
      console.log(`hello ${id}`);
      return me;
    },
  },
});
const three = system({ nodes: 3, role: talkative, outcomes: { done: () => true } });

afterEach(() => vi.restoreAllMocks());

/** What is printed meanwhile. */
function printed(work: () => unknown): string[] {
  const lines: string[] = [];
  for (const method of ['log', 'warn'] as const) {
    vi.spyOn(console, method).mockImplementation((line) => void lines.push(line));
  }
  work();
  return lines;
}

describe('what a handler prints', () => {
  test('is printed once for each event of a run', () => {
    const lines = ['start 0', 'start 1', 'start 2', 'hello 1', 'hello 2', 'again', 'hello 1', 'hello 2'];
    expect(printed(() => run(three))).toEqual(lines);
    // The same again: nothing is remembered from run to run.
    expect(printed(() => run(three))).toEqual(lines);
  });

  test.each<[string, () => unknown]>([
    ['sample', () => sample(three, { trials: 50 })],
    ['explore', () => explore(three)],
    [
      'explore, with a run to show and a claim about all runs',
      () => explore(three, { properties: [sometimes('it begins', () => true), termination] }),
    ],
    ['solve', () => solve(three, { counts: { messages: messagesSent } })],
  ])('is printed once for each different state and event by %s', (_, ask) => {
    const lines = ['again', 'hello 1', 'hello 2', 'start 0', 'start 1', 'start 2'];
    expect(printed(ask).sort()).toEqual(lines);
    expect(printed(ask).sort()).toEqual(lines);
  });

  test('is there, once, where the handler fails afterwards, or answers differently when asked again', () => {
    let calls = 0;
    const failing = role<object, never>({
      start: () => {
        console.log('so far');
        throw new Error('and no further');
      },
    });
    const moody = role<object, never>({
      start: () => {
        console.log('so far');
        return { calls: calls++ };
      },
    });
    for (const [broken, problem] of [
      [failing, /and no further/],
      [moody, /returned a different result/],
    ] as const) {
      expect(printed(() => expect(() => run(system({ nodes: 1, role: broken }))).toThrow(problem))).toEqual([
        'so far',
      ]);
    }
  });
});
