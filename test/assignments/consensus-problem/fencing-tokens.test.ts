import { describe, expect, test } from 'vitest';
import { accepts } from '../../../src/assignments/consensus-problem/fencing-tokens.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

type Rule = (token: number, newest: number) => boolean;

test('a stub is not started, and what is no rule has the wrong shape', () => {
  expect(accepts(() => todo())).toMatchObject({ verdict: 'not started', points: 0, of: 3 });
  expect(accepts(3 as never)).toMatchObject({ verdict: 'wrong shape' });
  expect(accepts((() => 1) as never).message).toMatch(/accepts\(1, 0\) must be true or false, but is 1/);
  expect(accepts((() => {}) as never).message).toMatch(/is a return missing/);
});

test('the rule is right, however it is written', () => {
  expect(accepts((token, newest) => token >= newest)).toMatchObject({ verdict: 'right', points: 3 });
  expect(accepts((token, newest) => !(newest > token))).toMatchObject({ verdict: 'right', points: 3 });
});

describe('a known mistake is named, with a run in which an addition is lost', () => {
  test.each<[string, Rule, RegExp]>([
    ['everybody', () => true, /serves every node/],
    ['nobody', () => false, /serves no node/],
    ['each token once', (token, newest) => token > newest, /each token only once/],
    ['the wrong way round', (token, newest) => token <= newest, /is inverted/],
  ])('%s', (_, rule, says) => {
    const { verdict, message, run } = accepts(rule);
    expect([verdict, message]).toEqual(['known mistake', expect.stringMatching(says)]);
    expect(run?.outcomes).toEqual({ lost: true });
  });

  test('the next number only: a holder may have crashed', () => {
    expect(accepts((token, newest) => token - newest === 0 || token - newest === 1)).toMatchObject({
      verdict: 'known mistake',
      message: expect.stringContaining('may crash'),
    });
  });

  test('a rule that remembers', () => {
    let asked = 0;
    expect(accepts(() => asked++ < 20).message).toMatch(/Two calls of .* return different results/);
  });
});

test('what is wrong in its own way is told where', () => {
  const odd = accepts((token, newest) => token >= newest && token !== 3);
  expect(odd).toMatchObject({ verdict: 'wrong', message: expect.stringContaining('accepts(3, 0) is false') });
});
