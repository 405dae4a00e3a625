import { describe, expect, test } from 'vitest';
import {
  conflictIn,
  everyRun,
  linearize,
  majorityVote,
  measure,
  paxosRound,
  rare,
  run,
  type SequentialObject,
  sample,
  sweep,
  timeline,
} from '../../src/index.js';
import { sampleInParallel, sweepInParallel } from '../../src/parallel.node.js';

describe('the event limit', () => {
  const limit = { limits: { events: 3 } };
  const round = paxosRound({ nodes: 3, loss: 0 });
  const options = { ...limit, trials: 5 };

  test('cuts off the runs of every simulating engine', async () => {
    expect(run(round, limit)).toMatchObject({ finished: false });
    expect(sample(round, options).unfinished).toBe(5);
    expect(sweep(paxosRound, {}, options).points[0]?.sample.unfinished).toBe(5);
    expect(measure(round, { cut: ({ finished }) => Number(!finished) }, options).cut.mean).toBe(1);
    expect(rare(round, { ...limit, population: 2 }).warning).toContain('cut off after 3 events');
    expect((await sampleInParallel('paxos-round', {}, options)).unfinished).toBe(5);
    expect((await sweepInParallel('paxos-round', {}, options)).points[0]?.sample.unfinished).toBe(5);
  });
});

test('the size of the cache does not change the result of sample', () => {
  const round = paxosRound({ loss: 0.2 });
  expect(sample(round, { limits: { cells: 1024 }, trials: 200 })).toEqual(sample(round, { trials: 200 }));
});

test('`limits.runs` limits the number of runs that everyRun enumerates', () => {
  const vote = majorityVote({ nodes: 5, traitors: 1 });
  expect(() => everyRun(vote, { limits: { runs: 2 } })).toThrow('limited to 2 runs');
});

test('`limits.steps` limits the steps of the linearizability search', () => {
  const counter: SequentialObject<number, 'add'> = { name: 'counter', first: 0, apply: (n) => [n + 1, n] };
  const history = [0, 1].map((node) => ({ node, operation: 'add', answer: node, called: 0, answered: 1 }));
  expect(linearize(history, counter)).toEqual(history);
  for (const search of [linearize, conflictIn, timeline])
    expect(() => search(history, counter, { limits: { steps: 1 } })).toThrow(/gave up after 1 steps/);
});

test.each([
  [{ limits: { events: 0 } }, /^`limits\.events` of sample must be/],
  [{ limits: { cells: 5 } }, /^`limits\.cells` of sample must be/],
  [{ events: 5 }, /^sample has no option 'events'/],
  [{ limits: { states: 5 } }, /^`limits` of sample has no option 'states'/],
  [{ limits: 5 }, /^`limits` of sample /],
])('rejects %j with an error that names the option', (options, message) => {
  expect(() => sample(paxosRound(), options as object)).toThrow(message);
});
