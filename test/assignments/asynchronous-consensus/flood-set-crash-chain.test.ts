import { describe, expect, test } from 'vitest';
import { chain } from '../../../src/assignments/asynchronous-consensus/flood-set-crash-chain.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

describe('check.chain (two crashes that make FloodSet disagree)', () => {
  const check = (answer: unknown) => chain(() => answer as never);

  test('reports a stub as not started, and explains that the answer must be a function', () => {
    expect(chain(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'chain',
    });
    expect(chain([1, 5] as never).message).toMatch(
      /needs a function that it can call as stops\(\), but got an array/,
    );
  });

  test.each([
    [undefined, /needs the numbers of messages .* such as \[3, 3\], but got undefined/],
    [[1], /needs the numbers of messages.* but got \[1\]/],
    [[1, 7], /after 0 to 6 of them, but not after 7/],
    [[1.5, 5], /not after 1\.5/],
    [['1', 5], /not after '1'/],
  ])('reports the answer %j as malformed', (answer, message) => {
    expect(check(answer)).toMatchObject({ verdict: 'wrong shape', message: expect.stringMatching(message) });
  });

  test.each([
    [[0, 5], /before it sends anything.* both decide 1/],
    [[2, 5], /directly to C.* both decide 0/],
    [[1, 3], /stops within round 1, and tells nobody.* both decide 1/],
    [[1, 4], /only to A, which has crashed.* both decide 1/],
    [[1, 6], /to C and to D.* both decide 0/],
  ])('shows in a run why crashes after %j sent messages cause no disagreement', (answer, message) => {
    const found = check(answer);
    expect(found).toMatchObject({
      verdict: 'known mistake',
      points: 0,
      message: expect.stringMatching(message),
    });
    expect(found.run?.nodes).toBe(4);
  });

  test('accepts exactly one of the 49 possible answers', () => {
    const right = Array.from({ length: 49 }, (_, i) => [Math.floor(i / 7), i % 7]).filter(
      (answer) => check(answer).verdict === 'right',
    );
    expect(right).toEqual([[1, 5]]);
    expect(check([1, 5])).toMatchObject({
      points: 3,
      of: 3,
      message: expect.stringMatching(/^C decides 0, and D 1\./),
    });
  });
});
