import { afterEach, describe, expect, test, vi } from 'vitest';
import { defeat } from '../../src/adversaries/defeat.js';
import { explore, exploreSteps } from '../../src/engines/explore/explore.js';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { always, sometimes } from '../../src/engines/properties/properties.js';
import { everyRun } from '../../src/engines/simulate/enumerate-runs.js';
import { measure } from '../../src/engines/simulate/measure.js';
import { rare } from '../../src/engines/simulate/rare.js';
import { type Run, run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { messagesSent } from '../../src/engines/solve/event-counts.js';
import { solve } from '../../src/engines/solve/solve.js';
import { replay } from '../../src/engines/state-space/replay.js';
import { sweep } from '../../src/engines/sweep/sweep.js';
import { formatExploration } from '../../src/figures/narration/format-exploration.js';
import { formatFuzzing } from '../../src/figures/narration/format-fuzzing.js';
import { broadcast, setTimer } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { type End, system } from '../../src/model/system.js';
import { explain } from '../../src/notebook/explain-run.js';
import { gameOf } from '../../src/play/game.js';
import { restoreGame, saveGame } from '../../src/play/saved-game.js';
import { stageOf } from '../../src/play/stage-view-model.js';

/** Node 0 says hello twice, and every handler logs to the console. */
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

/** Never repeats a state. */
const endless = system({
  nodes: 1,
  role: role<{ ticks: number }, never>({
    start: () => [{ ticks: 0 }, setTimer('tick', 1)],
    timer: {
      tick: ({ ticks }) => {
        console.log('tick', ticks);
        return [{ ticks: ticks + 1 }, setTimer('tick', 1)];
      },
    },
  }),
  outcomes: { done: () => true },
});

afterEach(() => vi.restoreAllMocks());

/** Returns the lines that `work` prints. */
function capturePrinted(work: () => unknown): string[] {
  const lines: string[] = [];
  for (const method of ['log', 'warn'] as const) {
    vi.spyOn(console, method).mockImplementation((line) => void lines.push(line));
  }
  work();
  return lines;
}

describe('console output from a handler', () => {
  test('is printed once for each event of a run', () => {
    const lines = ['start 0', 'start 1', 'start 2', 'hello 1', 'hello 2', 'again', 'hello 1', 'hello 2'];
    expect(capturePrinted(() => run(three))).toEqual(lines);
    // A second run prints the same, because nothing is cached between runs.
    expect(capturePrinted(() => run(three))).toEqual(lines);
  });

  test('is printed once for each event of a replay', () => {
    const hello = { move: 'deliver', from: 0, to: 1, message: { type: 'Hello' } } as const;
    const moves = [
      { move: 'start', node: 0 },
      hello,
      { move: 'timer', node: 0, name: 'again' },
      hello,
    ] as const;
    const lines = ['start 1', 'start 2', 'start 0', 'hello 1', 'again', 'hello 1'];
    expect(capturePrinted(() => replay(three, moves))).toEqual(lines);
  });

  test.each<[string, () => unknown]>([
    ['sample', () => sample(three, { trials: 50 })],
    ['sample with uncached steps', () => sample(endless, { trials: 10, until: 3_000 })],
    ['sweep', () => sweep(() => three, { size: [1, 2] }, { trials: 5 })],
    ['measure', () => measure(three, { events: ({ events }) => events.length }, { trials: 5 })],
    ['rare', () => rare(three, { population: 2, repetitions: 10 })],
    ['everyRun', () => everyRun(three)],
    ['explore', () => explore(three, { properties: [sometimes('it begins', () => true)] })],
    ['fuzz', () => fuzz(endless, { limits: { steps: 2_000 } })],
    ['solve', () => solve(three, { counts: { messages: messagesSent } })],
    ['defeat', () => defeat(three, () => false)],
    ['a loop of searches', () => [1, 2, 3].map(() => explore(three))],
  ])('is suppressed in %s', (_, search) => {
    expect(capturePrinted(search)).toEqual([]);
  });

  test('is printed by a run() that is called while a search is paused', () => {
    const lines = capturePrinted(() => {
      const steps = exploreSteps(three);
      steps.next();
      run(system({ nodes: 1, role: talkative }), { until: 1 });
      steps.return(undefined as never);
    });
    expect(lines).toEqual(['start 0']);
  });

  test("is suppressed during a search, but output from a property's predicate is still printed", () => {
    const chatty = always('chatty', () => {
      console.log('checked');
      return true;
    });
    expect(capturePrinted(() => fuzz(endless, { properties: [chatty], limits: { steps: 50 } }))).toContain(
      'checked',
    );
  });

  test.each([explore, fuzz])(
    'is shown under the steps of a counterexample, and nowhere else: %o',
    (search) => {
      const quiet = always(
        'quiet',
        ({ nodes }: End<{ ticks: number } | null>) => nodes[0]?.state?.ticks !== 2,
      );
      const lines = capturePrinted(() => {
        const found = search(endless, { properties: [quiet] });
        const text =
          'runs' in found ? formatFuzzing(found as never, null) : formatExploration(found, {}, null);
        expect(text).toMatch(/2\. [^\n]* tick\n +\| tick 0\n +3\. [^\n]* tick\n +\| tick 1\n/);
        expect(String(explain(found.properties[0]?.run as Run))).toMatch(/\n3\. [^\n]*\n +\| tick 1/);
      });
      expect(lines).toEqual([]);
    },
  );

  test('is shown under the right step when the search resumes with `from`', () => {
    const quiet = always('quiet', ({ nodes }: End<{ ticks: number } | null>) => nodes[0]?.state?.ticks !== 1);
    const found = explore(endless, { properties: [quiet], from: [{ move: 'start', node: 0 }] });
    expect(formatExploration(found, {}, null)).toMatch(/1\. [^\n]* tick\n +\| tick 0\n/);
  });

  test('is shown in the interactive game instead of the console, even outside a notebook', () => {
    const moves = [
      { move: 'start', node: 0 },
      { move: 'timer', node: 0, name: 'again' },
    ] as const;
    const lines = capturePrinted(() => {
      const game = gameOf(three, {});
      const restored = restoreGame(JSON.parse(JSON.stringify(saveGame(game, [])))).game;
      for (const one of [game, restored]) expect(stageOf(one, moves).printed).toEqual(['again']);
    });
    expect(lines).toEqual([]);
  });

  const record = (print: () => void): readonly string[] => {
    const start = () => {
      print();
      return {};
    };
    vi.spyOn(console, 'log').mockImplementation(() => {});
    return run(system({ nodes: 1, role: { start } })).events[0]?.printed ?? [];
  };

  test('is recorded with the values at the time of the call, and with control characters escaped', () => {
    const lines = record(() => {
      const value: { list: unknown[]; self?: unknown } = { list: [1, 'a', undefined] };
      value.self = value;
      console.log('%s of %d', 'one', 2, value, new Set([1]));
      value.list = [];
      console.log('\u001b[2Ja\nb');
    });
    expect(lines).toEqual([
      "one of 2 { list: [1, 'a', undefined], self: [Circular] } Set {1}",
      '\\u001b[2Ja',
      'b',
    ]);
  });

  test.each<[string, () => void]>([
    ['many calls', () => Array.from({ length: 1_000 }, () => console.log(''))],
    ['a long line', () => console.log('x'.repeat(100_000))],
    ['a large value', () => console.log(Array(100_000).fill({ a: 1 }))],
  ])('is truncated in the recorded run if it consists of %s', (_, print) => {
    const lines = record(print);
    expect(lines.length).toBeLessThanOrEqual(41);
    expect(lines.join('').length).toBeLessThan(2_100);
    expect(lines.at(-1)).toContain('omitted');
  });

  test('is printed exactly once if the handler then throws or proves impure', () => {
    let calls = 0;
    const failing = role<object, never>({
      start: () => {
        console.log('so far');
        throw new Error('and no further');
      },
    });
    const impure = role<object, never>({
      start: () => {
        console.log('so far');
        return { calls: calls++ };
      },
    });
    for (const [broken, problem] of [
      [failing, /and no further/],
      [impure, /returned a different result/],
    ] as const) {
      expect(
        capturePrinted(() => expect(() => run(system({ nodes: 1, role: broken }))).toThrow(problem)),
      ).toEqual(['so far']);
    }
  });
});
