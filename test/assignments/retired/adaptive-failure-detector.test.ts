// @module-tag long
import { describe, expect, test } from 'vitest';
import { learning } from '../../../src/assignments/retired/adaptive-failure-detector.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { setTimer } from '../../../src/model/actions.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import { failureDetectorNode } from '../../../src/protocols/failure-detector.js';

interface Mine {
  readonly suspects: boolean;
  readonly timeout: number;
}
type Handler = (me: Mine) => unknown;

const detector = (
  Heartbeat: Handler,
  silence: Handler = (me) => ({ ...me, suspects: true }),
  timeout = 1,
): AnyRole =>
  role({
    start: () => [{ suspects: false, timeout }, setTimer('silence', timeout)],
    timer: { silence: silence as never },
    on: { Heartbeat: Heartbeat as never },
  });

const trusting = (timeout: number) => [{ suspects: false, timeout }, setTimer('silence', timeout)];

const adapt: Handler = (me) => trusting(me.timeout + Number(me.suspects));

describe('check.learning (adaptive failure detector)', () => {
  test('reports a blank or half-finished answer as not started', () => {
    expect(
      learning(
        detector(
          () => todo(),
          () => todo(),
        ),
      ),
    ).toMatchObject({ verdict: 'not started', of: 4 });
    expect(learning(detector(() => todo()))).toMatchObject({ verdict: 'not started' });
  });

  test.each<[string, unknown, RegExp]>([
    ['a value that is not a role', 3, /Your failure detector must be a role, .* but is 3/],
    [
      'a state without `suspects`',
      role({ start: () => ({}) }),
      /suspects of the detector's state must be true or false, but .* undefined/,
    ],
    [
      'a timer that fires forever',
      detector(
        () => trusting(1),
        (me) => [me, setTimer('silence', 0)],
      ),
      /time does not advance/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    expect(learning(answer as AnyRole)).toMatchObject({
      verdict: 'wrong shape',
      message: expect.stringMatching(message),
    });
  });

  test.each<[string, AnyRole, RegExp]>([
    [
      'never suspects a crashed node',
      detector(
        (me) => trusting(me.timeout),
        (me) => me,
      ),
      /ends up trusting it/,
    ],
    [
      'starts with a long timeout',
      detector((me) => trusting(me.timeout), undefined, 9),
      /Start with 1 ms, and adapt/,
    ],
    ['does not restart its timer', detector((me) => ({ ...me, suspects: false })), /with no timer running/],
    [
      'never withdraws a suspicion',
      detector((me) => [me, setTimer('silence', me.timeout)]),
      /does not withdraw/,
    ],
    [
      'never increases its timeout',
      detector((me) => trusting(me.timeout)),
      /A is alive, but B suspects it at 42 ms/,
    ],
    [
      'adds 4 ms at every heartbeat',
      detector((me) => trusting(me.timeout + 4)),
      /^A crashes after heartbeat 15, but B trusts it more than 50 ms later\.$/,
    ],
    ['starts with 3 ms', detector(adapt, undefined, 3), /waits 3 ms for the first heartbeat/],
    [
      'switches to a constant after a mistake',
      detector((me) => trusting(me.suspects ? 5 : me.timeout)),
      /still waits only 5 ms/,
    ],
    [
      'switches to a constant when its timer fires',
      detector(
        (me) => trusting(me.timeout),
        () => ({ suspects: true, timeout: 40 }),
      ),
      /still waits only 40 ms/,
    ],
  ])('explains the mistake, with a counterexample, if the detector %s', (_, answer, message) => {
    const found = learning(answer);
    expect(found).toMatchObject({ verdict: 'known mistake', message: expect.stringMatching(message) });
    expect(found.run?.nodes).toBe(2);
  });

  test('accepts a detector whose timer runs forever', () => {
    const restarting = detector(adapt, (me) => [{ ...me, suspects: true }, setTimer('silence', me.timeout)]);
    expect(learning(restarting)).toMatchObject({ verdict: 'right', points: 4 });
  });

  test.each([
    [
      'whose timeout is still growing when the runs end',
      detector((me) => trusting(me.timeout + (me.suspects ? 1 : 0.01))),
    ],
    [
      'with too many events',
      detector(adapt, (me) => [{ ...me, suspects: true }, setTimer('silence', 0.001)]),
    ],
  ])('gives no verdict on a detector %s', (_, answer) => {
    expect(learning(answer).verdict).toBe('not checked');
  });

  test("accepts a timeout that grows by 1 or doubles after a false suspicion, and the library's detector", () => {
    for (const answer of [
      detector((me) => trusting(me.suspects ? me.timeout + 1 : me.timeout)),
      detector((me) => trusting(me.suspects ? 2 * me.timeout : me.timeout)),
      failureDetectorNode({ timeout: 1, beats: 20, grows: 1 }),
    ]) {
      expect(learning(answer)).toMatchObject({ verdict: 'right', points: 4 });
    }
  });
});
