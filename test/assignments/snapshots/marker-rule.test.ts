import { describe, expect, test } from 'vitest';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { markerRule } from '../../../src/assignments/snapshots/marker-rule.js';
import { broadcast, send } from '../../../src/model/actions.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

describe('1.2, the marker rule', () => {
  const check = (answer: unknown) => markerRule(answer as never);
  const marker = { type: 'Marker' };

  // What the notebook gives, written otherwise.
  const stop = (me: Any, from: number) => {
    const recording = new Set(me.recording);
    recording.delete(from);
    return { ...me, recording: [...recording] };
  };
  const recorded = (me: Any, self: Any) => ({
    ...me,
    recorded: me.balance,
    recording: [0, 1, 2].filter((node) => node !== self.id),
  });

  test('not started', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 5,
      assignment: '1.2',
    });
    const half = (me: Any, _: Any, from: number) => (me.recorded === null ? todo() : stop(me, from));
    expect(check(half)).toMatchObject({ verdict: 'not started', points: 2 });
  });

  test.each<[string, unknown, RegExp]>([
    ['no function', {}, /myMarkerRule\(me, marker, from, self\), but got an object/],
    ['no return', () => {}, /returned nothing|returned is undefined/],
    ['async', async (me: Any) => me, /must not be async/],
    [
      'throwing',
      () => {
        throw new TypeError('oh');
      },
      /threw TypeError: oh/,
    ],
    [
      'changing its state',
      (me: Any) => {
        me.recorded = me.balance;
        return me;
      },
      /changed state.recorded, which is read-only/,
    ],
  ])('wrong shape: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, unknown, RegExp, boolean]>([
    [
      'the slide to the letter',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [recorded(me, self), broadcast(marker)] : stop(me, from),
      /exactly what the slide says.*a marker comes from node 0\. Now it still records the channels from 0 and 2; it should be 2\./,
      true,
    ],
    [
      'no markers',
      (me: Any, _: Any, from: number, self: Any) =>
        stop(me.recorded === null ? recorded(me, self) : me, from),
      /it sends no markers.*it sends nothing; it should be Marker to node 0 and Marker to node 2/,
      true,
    ],
    [
      'a marker back',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), send(from, marker)] : stop(me, from),
      /only to the node that its marker came from/,
      true,
    ],
    [
      'at every marker anew',
      (me: Any, _: Any, from: number, self: Any) => [stop(recorded(me, self), from), broadcast(marker)],
      /records its state again/,
      true,
    ],
    [
      'markers at every marker',
      (me: Any, _: Any, from: number, self: Any) => [
        stop(me.recorded === null ? recorded(me, self) : me, from),
        broadcast(marker),
      ],
      /sends markers again/,
      true,
    ],
    [
      'the second is ignored',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : me,
      /ignores a later marker/,
      true,
    ],
    [
      'the second closes all',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : { ...me, recording: [] },
      /At a later marker, the node stops recording all/,
      true,
    ],
    [
      'the first closes all',
      (me: Any, _: Any, from: number) =>
        me.recorded === null
          ? [{ ...me, recorded: me.balance, recording: [] }, broadcast(marker)]
          : stop(me, from),
      /At the first marker, the node stops recording all/,
      true,
    ],
    [
      'the other way round',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded !== null ? [stop(recorded(me, self), from), broadcast(marker)] : stop(me, from),
      /swapped the two cases/,
      false,
    ],
    ['nothing', (me: Any) => me, /does nothing: the state stays/, false],
    [
      'a balance of 0 taken for no record',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded ? stop(me, from) : [stop(recorded(me, self), from), broadcast(marker)],
      /treats a recorded balance of 0 as "not recorded".*An account with a balance of 0/,
      true,
    ],
  ])('known mistake: %s', (_, answer, message, isHalfRight) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    // Where one of the two cases is right, half of the five points are there, rounded down.
    expect(found).toMatchObject({ verdict: 'known mistake', points: isHalfRight ? 2 : 0 });
    expect(found.run?.nodes).toBe(3);
  });

  test('wrong: it counts what it should not, and says after what', () => {
    const found = check((me: Any, _: Any, from: number, self: Any) =>
      me.recorded === null
        ? [{ ...stop(recorded(me, self), from), recorded: me.balance + 1 }, broadcast(marker)]
        : stop(me, from),
    );
    expect(found).toMatchObject({ verdict: 'wrong', points: 2 });
    expect(found.message).toMatch(
      /^Node 1 of three: a marker comes from node 0\. Now its recorded state is 11; it should be 10\./,
    );
  });

  test.each<[string, (me: Any, _: Any, from: number, self: Any) => unknown, RegExp]>([
    [
      'a marker to the next node only',
      (me, _, from, self) =>
        me.recorded === null
          ? [stop(recorded(me, self), from), send((self.id + 1) % self.nodes, marker)]
          : stop(me, from),
      /it sends Marker to node 2; it should be Marker to node 0 and Marker to node 2/,
    ],
    [
      'what is kept is thrown away',
      (me, _, from, self) =>
        me.recorded === null
          ? [stop(recorded(me, self), from), broadcast(marker)]
          : { ...stop(me, from), kept: [] },
      /it has kept nothing; it should be 1/,
    ],
    [
      'no channel is recorded',
      (me, _, from) =>
        me.recorded === null ? [{ ...me, recorded: me.balance }, broadcast(marker)] : stop(me, from),
      /it still records the channels from nothing|stops recording all/,
    ],
  ])('refused: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    // The other one of the two cases is right.
    expect(found).toMatchObject({ points: 2 });
  });

  test.each<[string, unknown]>([
    [
      'by whether it records a channel',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recording.length > 0 ? stop(me, from) : [stop(recorded(me, self), from), broadcast(marker)],
    ],
    [
      'what is the same in both cases last',
      (me: Any, _: Any, from: number, self: Any) => {
        const isFirst = me.recorded === null;
        return [stop(isFirst ? recorded(me, self) : me, from), ...(isFirst ? [broadcast(marker)] : [])];
      },
    ],
    [
      'the one channel that is left, by its number',
      (me: Any, _: Any, from: number, { id }: Any) =>
        me.recorded === null
          ? [{ ...me, recorded: me.balance, recording: [3 - id - from] }, broadcast({ type: 'Marker' })]
          : { ...me, recording: me.recording.filter((one: number) => one !== from) },
    ],
    [
      'in two cases',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : stop(me, from),
    ],
    [
      'in more words, the markers one by one, and the channels in another order',
      function myMarkerRule(me: Any, _marker: Any, from: number, { id }: Any) {
        if (me.recorded !== null) {
          return { ...me, recording: me.recording.filter((one: number) => one !== from) };
        }
        const others = [2, 1, 0].filter((node) => node !== id);
        const next = { ...me, recorded: me.balance, recording: others.filter((node) => node !== from) };
        return [next, ...others.map((to) => send(to, { type: 'Marker' }))];
      },
    ],
  ])('right: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 5 });
  });
});
