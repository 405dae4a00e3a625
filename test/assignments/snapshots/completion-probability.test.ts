import { describe, expect, test } from 'vitest';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { allRecorded } from '../../../src/assignments/snapshots/completion-probability.js';

describe('check.allRecorded (probability that a snapshot completes)', () => {
  const check = (answer: unknown) => allRecorded(answer as never);

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 2,
      id: 'allRecorded',
    });
  });

  test.each<[string, unknown, RegExp]>([
    ['a number', 0.5, /needs a function that it can call as allRecorded\(nodes, loss\), but got 0\.5/],
    [
      'a missing return',
      () => {},
      /allRecorded\(2, 0\) must be a probability, .* is undefined \(is a return missing/,
    ],
    ['NaN', () => Number.NaN, /but is NaN/],
    ['an async function', async () => 1, /is a Promise \(the function must not be async\)/],
    ['a probability above 1', () => 7, /must be a probability, .* but is 7/],
    [
      'a function that throws',
      () => {
        throw new RangeError('no');
      },
      /allRecorded\(2, 0\) threw RangeError: no/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  let calls = 0;
  test.each<[string, (n: number, loss: number) => number, RegExp]>([
    [
      "counting only the initiator's markers",
      (n, loss) => (1 - loss) ** (n - 1),
      /only the initiator's markers/,
    ],
    [
      'rounding',
      (n, loss) => Number(((1 - loss) ** (n * (n - 1))).toFixed(4)),
      /That is close.* Do not round/,
    ],
    ['one marker per node', (n, loss) => (1 - loss) ** n, /one marker for each node/],
    ['one marker per pair of nodes', (n, loss) => (1 - loss) ** ((n * (n - 1)) / 2), /a pair has two/],
    [
      'counting markers from a node to itself',
      (n, loss) => (1 - loss) ** (n ** 2),
      /from each node to itself/,
    ],
    [
      "counting the initiator's markers and their replies",
      (n, loss) => (1 - loss) ** (2 * n - 2),
      /the answers to them/,
    ],
    [
      'the probability that any marker arrives',
      (n, loss) => 1 - loss ** (n * (n - 1)),
      /at least one marker arrives/,
    ],
    [
      'the probability that any marker is lost',
      (n, loss) => 1 - (1 - loss) ** (n * (n - 1)),
      /at least one marker is lost/,
    ],
    ['the probability that all markers are lost', (n, loss) => loss ** (n * (n - 1)), /every marker is lost/],
    ['adding the loss probabilities', (n, loss) => 1 - n * (n - 1) * loss, /cannot add up/],
    ['considering only one marker', (_, loss) => 1 - loss, /ignores the number/],
    ['a percentage', (n, loss) => 100 * (1 - loss) ** (n * (n - 1)), /correct as a percentage/],
    [
      'a different result on each call',
      (n, loss) => (1 - loss) ** (n * (n - 1)) - ++calls / 1e6,
      /seems to simulate/,
    ],
  ])('diagnoses a known mistake: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test('reports the first input for which an answer is wrong', () => {
    const found = check((n: number, loss: number) => (1 - loss) ** (n * (n - 1) + 3));
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toContain(`Your function returns ${0.99 ** 5} for allRecorded(2, 0.01).`);
  });

  test.each<[string, (n: number, loss: number) => number]>([
    ['a power', (n, loss) => (1 - loss) ** (n * (n - 1))],
    ['a product over the nodes', (n, loss) => ((1 - loss) ** (n - 1)) ** n],
    [
      'a loop over channels',
      (n, loss) => {
        let all = 1;
        for (let from = 0; from < n; from++) for (let to = 0; to < n; to++) if (from !== to) all *= 1 - loss;
        return all;
      },
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 2 });
  });
});
