// @module-tag long
import { expect, test } from 'vitest';
import { messagesSent } from '../../../src/engines/solve/event-counts.js';
import { solve, solveSteps } from '../../../src/engines/solve/solve.js';
import { paxos } from '../../../src/experiments/paxos/paxos.js';
import { election } from './cyclic-protocols.js';

const one = paxos({ nodes: 5, rounds: 3, loss: 0.2 });

test('solveSteps returns the same result as solve, and reports more states and less undecided probability as it runs', () => {
  const steps = solveSteps(one, { counts: { messages: messagesSent } });
  const progress: { states: number; undecided: number }[] = [];
  let step = steps.next();
  while (!step.done) {
    progress.push(step.value);
    step = steps.next();
  }
  expect(progress.length).toBeGreaterThan(3);
  expect(progress.map(({ states }) => states)).toEqual(
    progress.map(({ states }) => states).sort((a, b) => a - b),
  );
  const undecided = progress.map((part) => part.undecided);
  // Runs that succeed in the first of three rounds end before the second.
  expect(undecided.at(-1)).toBeLessThan((undecided[0] as number) / 2);
  expect(undecided.every((part, i) => part <= (undecided[i - 1] ?? 1) + 1e-12)).toBe(true);
  const whole = solve(one, { counts: { messages: messagesSent } });
  expect(step.value.outcomes.success.coefficients).toEqual(whole.outcomes.success.coefficients);
  expect(step.value.expected.messages.coefficients).toEqual(whole.expected.messages.coefficients);
});

test('an interrupted solveSteps returns bounds that enclose the exact value', () => {
  const steps = solveSteps(one);
  for (let i = 0; i < 4; i++) steps.next();
  const { done, value } = steps.next('stop');
  if (done !== true) throw new Error('it goes on');
  expect([value.method, value.complete, value.stopped]).toEqual(['bounds', false, 'interrupted']);
  expect(() => value.outcomes.success.at(0.2)).toThrow(
    /^solve was interrupted, .* Use its \.lower and \.upper bounds/,
  );
  for (const loss of [0.05, 0.2, 0.6]) {
    const exact = paxos({ nodes: 5, rounds: 3, loss }).exact.success as number;
    expect(value.outcomes.success.lower.at(loss).value).toBeLessThanOrEqual(exact + 1e-12);
    expect(value.outcomes.success.upper.at(loss).value).toBeGreaterThanOrEqual(exact - 1e-12);
  }
});

test('solveSteps can be interrupted while it builds or eliminates the states of a Markov chain', () => {
  const rounds = 700;
  for (let before = 1; before < rounds; before += 97) {
    const steps = solveSteps(election(5, 2));
    let last = steps.next();
    for (let i = 1; i < before && !last.done; i++) last = steps.next();
    const { done, value } = steps.next('stop');
    if (done !== true) throw new Error('it goes on');
    expect(value.stopped, `after ${before}`).toBe('interrupted');
    expect(value.outcomes.elected.lower.at(0).value).toBeLessThanOrEqual(1);
    expect(value.outcomes.elected.upper.at(0).value).toBe(1);
  }
});
