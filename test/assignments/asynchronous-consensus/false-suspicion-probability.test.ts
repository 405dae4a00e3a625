import { describe, expect, test } from 'vitest';
import { wronglySuspected } from '../../../src/assignments/asynchronous-consensus/false-suspicion-probability.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { failureDetector } from '../../../src/experiments/failure-detector.js';

describe('8.1, the chance that a live node is suspected', () => {
  const check = (answer: unknown) => wronglySuspected(answer as never);

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 2,
      assignment: '8.1',
    });
  });

  test('wrong shape', () => {
    expect(check(0.5).message).toMatch(/that it can call as wronglySuspected\(timeout, loss\), but got 0\.5/);
    expect(check(() => {}).message).toMatch(/must be a probability, .* undefined \(is a return missing/);
  });

  test.each<[string, (timeout: number, loss: number) => number, RegExp]>([
    ['slow only', (t) => Math.exp(-t), /if none is lost/],
    ['added up', (t, p) => p + Math.exp(-t), /counts some heartbeats twice/],
    ['only slow', (t, p) => (1 - p) * Math.exp(-t), /Add the lost ones/],
    ['both at once', (t, p) => p * Math.exp(-t), /both lost and slow/],
    ['in time', (t, p) => (1 - p) * (1 - Math.exp(-t)), /You need the opposite/],
    ['lost only', (_, p) => p, /if delays had a bound/],
    ['the wrong tail', (t, p) => p + (1 - p) * (1 - Math.exp(-t)), /longer than the timeout/],
    ['per cent', (t, p) => 100 * (p + (1 - p) * Math.exp(-t)), /correct as a percentage/],
  ])('known mistake: %s', (_, answer, message) => {
    expect(check(answer)).toMatchObject({
      verdict: 'known mistake',
      message: expect.stringMatching(message),
    });
  });

  test('wrong: where it is off, and what to think of', () => {
    expect(check(() => 0.5).message).toMatch(/^wronglySuspected\(0, 0\) is 0\.5\. In which two ways/);
  });

  test('right: in any form, and as the experiment has it', () => {
    for (const answer of [
      (t: number, p: number) => 1 - (1 - p) * (1 - Math.exp(-t)),
      (timeout: number, loss: number) => failureDetector({ timeout, loss }).exact['suspected-wrongly'],
    ]) {
      expect(check(answer)).toMatchObject({ verdict: 'right', points: 2 });
    }
  });
});
