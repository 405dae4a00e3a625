// @module-tag long
import { describe, expect, test } from 'vitest';
import { cutRole } from '../../../src/assignments/retired/messages-across-a-cut.js';
import { todo } from '../../../src/assignments/shared/feedback.js';

describe('check.cutRole (classifying a message relative to a cut)', () => {
  const check = (answer: unknown) => cutRole(answer as never);
  const right = (sent: string, received: string) =>
    sent === received ? 'neither' : sent === 'before' ? 'in channel' : 'orphan';

  test('reports a stub as not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      id: 'cutRole',
    });
  });

  test.each<[string, unknown, RegExp]>([
    [
      'a string instead of a function',
      'orphan',
      /needs a function that it can call as roleOf\('before', 'after'\), but got 'orphan'/,
    ],
    [
      'a missing return',
      () => {},
      /roleOf\('before', 'before'\) must be .* is undefined \(is a return missing/,
    ],
    ['a boolean result', () => true, /but is true/],
    ['an unknown category', () => 'Orphan', /'orphan', 'in channel' or 'neither', but is 'Orphan'/],
    ['an async function that throws', async () => todo(), /is a Promise \(the function must not be async\)/],
    [
      'a function that throws',
      () => {
        throw new TypeError('oh');
      },
      /TypeError: oh/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  const overrideCase =
    (sent: string, received: string, classification: string, ...more: string[]) =>
    (...given: [string, string]) => {
      if (given.join() === [sent, received].join()) return classification;
      const [sent2, received2, classification2] = more;
      return given.join() === [sent2, received2].join() ? classification2 : right(...given);
    };

  test.each<[string, unknown, RegExp]>([
    [
      'swapping orphans and in-channel messages',
      (sent: string, received: string) => right(received, sent),
      /swapped the two cases\. A message that is sent and not yet received is in the channel/,
    ],
    [
      'calling every crossing message an orphan',
      overrideCase('before', 'after', 'orphan'),
      /is allowed: it is in the channel/,
    ],
    [
      'calling every crossing message in-channel',
      overrideCase('after', 'before', 'in channel'),
      /cannot be in a channel/,
    ],
    [
      'calling a received message in-channel',
      overrideCase('before', 'before', 'in channel'),
      /is counted twice/,
    ],
    [
      'calling an unsent message in-channel',
      overrideCase('after', 'after', 'in channel'),
      /does not exist at the cut/,
    ],
    ['never reporting an orphan', overrideCase('after', 'before', 'neither'), /makes the cut inconsistent/],
  ])('diagnoses a known mistake: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test('rejects 80 of the 81 possible answers, each with an explanation', () => {
    const roles = ['orphan', 'in channel', 'neither'];
    const sides = ['before', 'after'];
    const verdicts = Array.from({ length: 81 }, (_, number) => {
      const classification = (sent: string, received: string) =>
        roles[Math.floor(number / 3 ** (2 * sides.indexOf(sent) + sides.indexOf(received))) % 3];
      const { verdict, points, message } = check(classification);
      expect(message.split(' ').length, message).toBeGreaterThan(7);
      return `${verdict}, ${points}`;
    });
    expect(verdicts.filter((one) => one === 'right, 3')).toHaveLength(1);
    expect(verdicts.filter((one) => /^(known mistake|wrong), 0$/.test(one))).toHaveLength(80);
  });

  test('names a case that a wrong answer misclassifies', () => {
    const found = check(() => 'orphan');
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toMatch(
      /^A message sent before the cut and received before it: you say 'orphan'\./,
    );
  });

  test.each<[string, unknown]>([
    ['conditional expressions', right],
    [
      'a lookup table',
      (sent: 'before' | 'after', received: 'before' | 'after') =>
        ({
          before: { before: 'neither', after: 'in channel' },
          after: { before: 'orphan', after: 'neither' },
        })[sent][received],
    ],
    [
      'early returns',
      (sent: string, received: string) => {
        if (sent === 'before' && received === 'after') return 'in channel';
        if (sent === 'after' && received === 'before') return 'orphan';
        return 'neither';
      },
    ],
    [
      'an arithmetic index',
      (sent: string, received: string) => {
        const crossed = Number(received === 'after') - Number(sent === 'after');
        return ['orphan', 'neither', 'in channel'][crossed + 1];
      },
    ],
    [
      'a switch statement',
      (sent: string, received: string) => {
        switch (`${sent} ${received}`) {
          case 'before after':
            return 'in channel';
          case 'after before':
            return 'orphan';
          default:
            return 'neither';
        }
      },
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
