import { describe, expect, test } from 'vitest';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { cutRole } from '../../../src/assignments/snapshots/messages-across-a-cut.js';

describe('1.3, what a message is to a cut', () => {
  const check = (answer: unknown) => cutRole(answer as never);
  const right = (sent: string, received: string) =>
    sent === received ? 'neither' : sent === 'before' ? 'in channel' : 'orphan';

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 3,
      assignment: '1.3',
    });
  });

  test.each<[string, unknown, RegExp]>([
    [
      'a text',
      'orphan',
      /needs a function that it can call as roleOf\('before', 'after'\), but got 'orphan'/,
    ],
    ['no return', () => {}, /roleOf\('before', 'before'\) must be .* is undefined \(is a return missing/],
    ['true', () => true, /but is true/],
    ['another word', () => 'Orphan', /'orphan', 'in channel' or 'neither', but is 'Orphan'/],
    ['async, and failing', async () => todo(), /is a Promise \(the function must not be async\)/],
    [
      'throwing',
      () => {
        throw new TypeError('oh');
      },
      /TypeError: oh/,
    ],
  ])('wrong shape: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  const but =
    (sent: string, received: string, said: string, ...more: string[]) =>
    (...given: [string, string]) => {
      if (given.join() === [sent, received].join()) return said;
      const [sent2, received2, said2] = more;
      return given.join() === [sent2, received2].join() ? said2 : right(...given);
    };

  test.each<[string, unknown, RegExp]>([
    [
      'the other way round',
      (sent: string, received: string) => right(received, sent),
      /swapped the two cases\. A message that is sent and not yet received is in the channel/,
    ],
    ['all that crosses is in the way', but('before', 'after', 'orphan'), /is allowed: it is in the channel/],
    ['all that crosses is in channels', but('after', 'before', 'in channel'), /cannot be in a channel/],
    ['what has come is in the channel', but('before', 'before', 'in channel'), /is counted twice/],
    ['what comes later is in the channel', but('after', 'after', 'in channel'), /does not exist at the cut/],
    ['no orphans', but('after', 'before', 'neither'), /makes the cut inconsistent/],
  ])('known mistake: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'known mistake', points: 0 });
  });

  test('of the 81 answers that there are, 80 are refused, each with a reason', () => {
    const roles = ['orphan', 'in channel', 'neither'];
    const sides = ['before', 'after'];
    const verdicts = Array.from({ length: 81 }, (_, number) => {
      const said = (sent: string, received: string) =>
        roles[Math.floor(number / 3 ** (2 * sides.indexOf(sent) + sides.indexOf(received))) % 3];
      const { verdict, points, message } = check(said);
      expect(message.split(' ').length, message).toBeGreaterThan(7);
      return `${verdict}, ${points}`;
    });
    expect(verdicts.filter((one) => one === 'right, 3')).toHaveLength(1);
    expect(verdicts.filter((one) => /^(known mistake|wrong), 0$/.test(one))).toHaveLength(80);
  });

  test('wrong: a case of it', () => {
    const found = check(() => 'orphan');
    expect(found).toMatchObject({ verdict: 'wrong', points: 0 });
    expect(found.message).toMatch(
      /^A message sent before the cut and received before it: you say 'orphan'\./,
    );
  });

  test.each<[string, unknown]>([
    ['by cases', right],
    [
      'as a table',
      (sent: 'before' | 'after', received: 'before' | 'after') =>
        ({
          before: { before: 'neither', after: 'in channel' },
          after: { before: 'orphan', after: 'neither' },
        })[sent][received],
    ],
    [
      'the exceptions first',
      (sent: string, received: string) => {
        if (sent === 'before' && received === 'after') return 'in channel';
        if (sent === 'after' && received === 'before') return 'orphan';
        return 'neither';
      },
    ],
    [
      'by the order of two numbers',
      (sent: string, received: string) => {
        const crossed = Number(received === 'after') - Number(sent === 'after');
        return ['orphan', 'neither', 'in channel'][crossed + 1];
      },
    ],
    [
      'with switch',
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
  ])('right: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 3 });
  });
});
