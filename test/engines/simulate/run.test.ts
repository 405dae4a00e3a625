import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { gridPoints } from '../../../src/engines/builders/grid.js';
import { run } from '../../../src/engines/simulate/run.js';
import { buildSample, countOutcomes, sample } from '../../../src/engines/simulate/sample.js';
import { range, sweep, sweepSteps } from '../../../src/engines/sweep/sweep.js';
import { paxosRound } from '../../../src/experiments/paxos/paxos.js';
import { twoGenerals } from '../../../src/experiments/two-generals.js';
import { broadcast, cancelTimer, send, setTimer } from '../../../src/model/actions.js';
import { exponential } from '../../../src/model/network.js';
import type { AnyRole } from '../../../src/model/role.js';
import { type End, system } from '../../../src/model/system.js';
import { ArgumentError } from '../../../src/util/arguments/errors.js';

/** Two nodes that pass a message back and forth forever. */
const pingPong = system({
  nodes: 2,
  role: {
    start: ({ id }) => [{ hits: 0 }, ...(id === 0 ? [send(1, { type: 'Ball' })] : [])],
    on: { Ball: (me: { hits: number }, ball, from) => [{ hits: me.hits + 1 }, send(from, ball)] },
  },
  outcomes: { played: ({ nodes }) => nodes[0]?.state.hits > 0 },
});

describe('the message losses listed in the `lose` option', () => {
  test('drop exactly the listed messages, whatever the loss rate', () => {
    for (const loss of [0, 0.5, 1]) {
      const { messages, outcomes } = run(twoGenerals({ messages: 3, loss }), { lose: [3] });
      expect(messages.map(({ number, lost }) => [number, lost])).toEqual([
        [1, false],
        [2, false],
        [3, true],
      ]);
      expect(outcomes).toEqual({ both: false, alone: true, neither: false });
    }
  });

  test('drop no message if the list is empty', () => {
    expect(run(twoGenerals({ messages: 4, loss: 1 }), { lose: [] }).outcomes.both).toBe(true);
  });

  test('do not change the random delays of a seed', () => {
    const options = { messages: 3, loss: 0.5, delay: exponential(3) };
    const arrivals = (lose: number[]) =>
      run(twoGenerals(options), { seed: 3, lose }).messages.map(({ arrived }) => arrived);
    const [first, second] = arrivals([]);
    expect(arrivals([3]).slice(0, 2)).toEqual([first, second]);
  });
});

describe('timers', () => {
  const timed = (answer: (step: number) => ReturnType<typeof setTimer>[]) =>
    run(
      system({
        nodes: 1,
        role: {
          start: () => [{ rang: 0 }, setTimer('a', 4), setTimer('b', 1)],
          timer: {
            a: (me: { rang: number }) => ({ rang: me.rang + 1 }),
            b: (me: { rang: number }) => [me, ...answer(0)],
          },
        },
      }),
    )
      .events.filter(({ name }) => name === 'a')
      .map(({ time }) => time);

  test('fire once, when they are due', () => expect(timed(() => [])).toEqual([4]));
  test('restart when they are set again', () => {
    expect(timed(() => [setTimer('a', 2)])).toEqual([3]);
    expect(timed(() => [setTimer('a', 3)])).toEqual([4]);
    expect(timed(() => [setTimer('a', 9)])).toEqual([10]);
  });
  test('do not fire once cancelled, unless they are set again', () => {
    expect(timed(() => [cancelTimer('a')])).toEqual([]);
    expect(timed(() => [cancelTimer('a'), setTimer('a', 3)])).toEqual([4]);
    expect(timed(() => [setTimer('a', 3), cancelTimer('a')])).toEqual([]);
  });
});

describe('a run with an event limit', () => {
  test('is cut off at the limit and marked as unfinished', () => {
    const one = run(pingPong, { limits: { events: 10 } });
    expect(one.finished).toBe(false);
    expect(one.events).toHaveLength(10);
    expect(one.messages.filter(({ arrived }) => arrived !== null)).toHaveLength(8);
    expect(one.messages.at(-1)).toMatchObject({ lost: false, arrived: null, receivedBy: null });
    expect(sample(pingPong, { trials: 7, limits: { events: 10 } })).toMatchObject({
      unfinished: 7,
      traffic: { sent: 63, lost: 0, delivered: 56 },
    });
  });

  test('is finished if it has exactly as many events as the limit', () => {
    const whole = run(twoGenerals({ messages: 5, loss: 0 }));
    const { length } = whole.events;
    expect(run(twoGenerals({ messages: 5, loss: 0 }), { limits: { events: length } })).toEqual(whole);
    expect(run(twoGenerals({ messages: 5, loss: 0 }), { limits: { events: length - 1 } }).finished).toBe(
      false,
    );
    expect(
      sample(twoGenerals({ messages: 5, loss: 0 }), { trials: 3, limits: { events: length } }).unfinished,
    ).toBe(0);
    expect(
      sample(twoGenerals({ messages: 5, loss: 0 }), { trials: 3, limits: { events: length - 1 } }).unfinished,
    ).toBe(3);
  });
});

test('countOutcomes returns the same result with a tiny step cache when many messages are in flight and states never recur', () => {
  // Delays vary widely, so the queue has become a heap by the time that the cache is cleared.
  const flood: AnyRole = {
    start: () => [
      { heard: 0, last: -1 },
      ...Array.from({ length: 8 }, (_, i) => broadcast({ type: 'Wave', i })),
      setTimer('late', 3),
    ],
    on: { Wave: (me: { heard: number }, { i }, from) => ({ heard: me.heard + 1, last: i * 10 + from }) },
    timer: { late: (me: object) => [me, broadcast({ type: 'Wave', i: 9 })] },
  };
  const flooded = system({
    nodes: 6,
    role: flood,
    network: { loss: 0.1, delay: exponential(4) },
    outcomes: Object.fromEntries(
      [0, 1, 2, 3].map((i) => [
        `last ${i}`,
        ({ nodes }: End<{ last: number }>) => nodes[i]?.state.last === 95,
      ]),
    ),
  });
  const options = { trials: 12, seed: 5 };
  const counts = countOutcomes(flooded, options);
  expect(Object.values(counts.outcomes).some((count) => count > 0)).toBe(true);
  expect(countOutcomes(flooded, { ...options, limits: { cells: 1024 } })).toEqual(counts);
});

describe('a sweep', () => {
  const grid = { messages: [1, 2], loss: [0, 0.25, 0.5] };
  const options = { trials: 500, seed: 'sweep' };

  test('samples each parameter combination with its own random stream, varying the last parameter fastest', () => {
    const found = sweep(twoGenerals, grid, options);
    expect(found.points.map(({ parameters }) => parameters)).toEqual(
      [1, 2].flatMap((messages) => [0, 0.25, 0.5].map((loss) => ({ messages, loss }))),
    );
    for (const [point, { parameters, sample: found, exact }] of sweep(
      twoGenerals,
      grid,
      options,
    ).points.entries()) {
      expect(found).toEqual(sample(twoGenerals(parameters), { ...options, point }));
      expect(exact).toEqual(twoGenerals(parameters).exact);
    }
    expect(found).toMatchObject({
      name: 'two-generals',
      varied: ['messages', 'loss'],
      outcomes: ['both', 'alone', 'neither'],
      trials: 500,
      seed: 'sweep',
    });
    expect(found.exactAt?.({ messages: 2, loss: 0.1 })).toEqual(
      twoGenerals({ messages: 2, loss: 0.1 }).exact,
    );
  });

  test('can be run one point at a time', () => {
    // A point that takes long also reports its progress midway.
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    const steps = sweepSteps(twoGenerals, grid, options);
    const progress = Array.from({ length: 6 }, () => steps.next().value);
    expect(progress).toEqual([1, 2, 3, 4, 5, 6].map((done) => ({ done, of: 6 })));
    const { exactAt: _, systemAt: _last, ...last } = steps.next().value as ReturnType<typeof sweep>;
    const { exactAt: __, systemAt: _whole, ...whole } = sweep(twoGenerals, grid, options);
    expect(last).toEqual(whole);
  });

  test('produces different samples for two points with equal parameters', () => {
    const two = sweep(twoGenerals, { loss: [0.5, 0.5] }, { trials: 10_000 }).points.map(
      ({ sample: { both } }) => both.count,
    );
    expect(two[0]).not.toBe(two[1]);
  });

  test('accepts a single value for a parameter that does not vary', () => {
    expect(gridPoints({ nodes: 3, loss: [0, 1] })).toEqual([
      { nodes: 3, loss: 0 },
      { nodes: 3, loss: 1 },
    ]);
    expect(sweep(twoGenerals, { messages: 2, loss: [0, 1] }, { trials: 1 }).varied).toEqual(['loss']);
  });

  test('can take its values from range(), which includes both ends and avoids floating-point noise', () => {
    expect(range(0, 1, 0.05)).toEqual(Array.from({ length: 21 }, (_, i) => Number((i * 0.05).toFixed(2))));
    expect(range(0.1, 0.35, 0.1)).toEqual([0.1, 0.2, 0.3]);
    expect(range(2, 2, 1)).toEqual([2]);
  });
});

const round = paxosRound({ nodes: 3 });
// biome-ignore lint/suspicious/noExplicitAny: the tests pass ill-typed values on purpose
const any = (value: unknown) => value as any;
test.each<[string, () => unknown, string[]]>([
  ['run(paxosRound)', () => run(any(paxosRound)), ['run takes a system', 'function', 'call it']],
  ['sample(paxosRound)', () => sample(any(paxosRound)), ['sample takes a system', 'function', 'call it']],
  ['run()', () => run(any(undefined)), ['run takes a system', 'undefined']],
  ['run({})', () => run(any({})), ['run takes a system', 'object']],
  [
    'run with an unknown option',
    () => run(round, any({ trials: 3 })),
    ["'trials'", 'seed, point, trial, lose'],
  ],
  ['run with a number as its options', () => run(round, any(7)), ['options', '7']],
  ['run with null as its options', () => run(round, any(null)), ['options', 'null']],
  ['a negative trial number', () => run(round, { trial: -1 }), ['trial', 'at least 0', '-1']],
  ['a fractional trial number', () => run(round, { trial: 0.5 }), ['trial', 'whole', '0.5']],
  ['a string as the point number', () => run(round, any({ point: 'a' })), ['point', "'a'"]],
  ['an event limit of 0', () => run(round, { limits: { events: 0 } }), ['limits.events', 'at least 1', '0']],
  ['message number 0 in `lose`', () => run(round, { lose: [0] }), ['lose', 'from 1']],
  ['a number instead of an array in `lose`', () => run(round, any({ lose: 3 })), ['lose', 'array']],
  ['0 trials', () => sample(round, { trials: 0 }), ['trials', 'at least 1', '0']],
  ['a string as the number of trials', () => sample(round, any({ trials: '100' })), ['trials', "'100'"]],
  ['a negative first trial', () => sample(round, { from: -1 }), ['from', '-1']],
  [
    'a confidence given in percent, before running any trial',
    () => sample(round, { trials: 1e15, confidence: 95 }),
    ['confidence', 'between 0 and 1', '95'],
  ],
  ['an unknown option of sample', () => sample(round, any({ trial: 3 })), ["'trial'", 'trials, seed']],
  [
    'a cache size below the minimum',
    () => sample(round, { limits: { cells: 10 } }),
    ['limits.cells', '1024', '10'],
  ],
  [
    'a sweep of a system instead of an experiment',
    () => sweep(any(round), {}),
    ['sweep takes an experiment', 'object'],
  ],
  ['a sweep of an unknown parameter', () => sweep(paxosRound, { node: [3] }), ["'node'", 'nodes, loss']],
  [
    'a sweep with an invalid parameter value',
    () => sweep(paxosRound, { loss: [0, 1.2] }, { trials: 1 }),
    ['loss', '1.2'],
  ],
  ['a sweep with an empty list of values', () => sweep(paxosRound, { loss: [] }), ["'loss'", 'empty']],
  ['a sweep with an array as its grid', () => sweep(paxosRound, any([3])), ['grid', 'array']],
  [
    'the `point` option in a sweep',
    () => sweep(paxosRound, {}, any({ point: 3 })),
    ["'point'", 'trials, seed'],
  ],
  ['a descending range', () => range(1, 0, 0.1), ['range', 'from 1', '0']],
  ['a range with a step of 0', () => range(0, 1, 0), ['step', 'above 0', '0']],
  ['a range with too many values', () => range(0, 1, 1e-9), ['the maximum is 100000', '100000']],
])('rejects %s', (_, attempt, fragments) => {
  expect(attempt).toThrow(ArgumentError);
  for (const words of fragments) expect(attempt).toThrow(words);
});

describe('outcomes', () => {
  const judged = (ok: unknown) => system({ nodes: 1, role: { start: () => 0 }, outcomes: { ok: any(ok) } });

  test('must return true or false', () => {
    for (const engine of [run, sample]) {
      expect(() => engine(judged(() => 1))).toThrow(/outcome 'ok' must return true or false, but returned 1/);
      expect(() => engine(judged(() => undefined))).toThrow(/outcome 'ok' must return true or false/);
      expect(() => engine(judged(() => any(null).x))).toThrow(/outcome 'ok' threw TypeError/);
      const throwUnprintable = () => {
        throw Object.create(null);
      };
      expect(() => engine(judged(throwUnprintable))).toThrow(/outcome 'ok' threw /);
    }
  });
});

test('run calls a handler exactly twice per event, to check that it is deterministic', () => {
  let calls = 0;
  const counted = <Answer>(answer: Answer): Answer => {
    calls++;
    return answer;
  };
  const growing = system({
    nodes: 2,
    role: {
      start: ({ id }) => counted([{ hits: 0 }, ...(id === 0 ? [send(1, { type: 'Ball' })] : [])]),
      on: { Ball: (me: { hits: number }, ball, from) => counted([{ hits: me.hits + 1 }, send(from, ball)]) },
    },
  });
  expect(run(growing, { limits: { events: 5_000 } }).events).toHaveLength(5_000);
  expect(calls).toBe(10_000);
});

test('buildSample turns raw counts into the same estimates as sample', () => {
  const counts = countOutcomes(round, { trials: 100 });
  expect(buildSample(round, counts, { seed: 1, point: 0, confidence: 0.95 })).toEqual(
    sample(round, { trials: 100 }),
  );
});
