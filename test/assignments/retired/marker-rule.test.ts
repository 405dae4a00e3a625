// @module-tag long
import { describe, expect, test } from 'vitest';
import { markerRule } from '../../../src/assignments/retired/marker-rule.js';
import { todo } from '../../../src/assignments/shared/feedback.js';
import { broadcast, send } from '../../../src/model/actions.js';

// Answers are written as students write them: without types.
// biome-ignore lint/suspicious/noExplicitAny: as above
type Any = any;

describe('check.markerRule (Chandy-Lamport marker rule)', () => {
  const check = (answer: unknown) => markerRule(answer as never);
  const marker = { type: 'Marker' };

  // Independent versions of the helpers that the notebook provides.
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

  test('reports a stub as not started, with partial credit if only the first-marker branch is missing', () => {
    expect(check(() => todo())).toMatchObject({
      verdict: 'not started',
      points: 0,
      of: 5,
      id: 'markerRule',
    });
    const half = (me: Any, _: Any, from: number) => (me.recorded === null ? todo() : stop(me, from));
    expect(check(half)).toMatchObject({ verdict: 'not started', points: 2 });
  });

  test.each<[string, unknown, RegExp]>([
    ['a value that is not a function', {}, /myMarkerRule\(me, marker, from, self\), but got an object/],
    ['a missing return', () => {}, /returned nothing|returned is undefined/],
    ['an async function', async (me: Any) => me, /must not be async/],
    [
      'a function that throws',
      () => {
        throw new TypeError('oh');
      },
      /threw TypeError: oh/,
    ],
    [
      'mutating the state',
      (me: Any) => {
        me.recorded = me.balance;
        return me;
      },
      /changed state.recorded, which is read-only/,
    ],
  ])('reports a malformed answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    expect(found).toMatchObject({ verdict: 'wrong shape', points: 0 });
  });

  test.each<[string, unknown, RegExp, boolean]>([
    [
      'recording the channel of the first marker',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [recorded(me, self), broadcast(marker)] : stop(me, from),
      /exactly what the slide says.*a marker comes from node 0\. Now it still records the channels from 0 and 2; it should be 2\./,
      true,
    ],
    [
      'sending no markers',
      (me: Any, _: Any, from: number, self: Any) =>
        stop(me.recorded === null ? recorded(me, self) : me, from),
      /it sends no markers.*it sends nothing; it should be Marker to node 0 and Marker to node 2/,
      true,
    ],
    [
      'sending a marker only to the sender',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), send(from, marker)] : stop(me, from),
      /only to the node that its marker came from/,
      true,
    ],
    [
      'recording the state at every marker',
      (me: Any, _: Any, from: number, self: Any) => [stop(recorded(me, self), from), broadcast(marker)],
      /records its state again/,
      true,
    ],
    [
      'sending markers at every marker',
      (me: Any, _: Any, from: number, self: Any) => [
        stop(me.recorded === null ? recorded(me, self) : me, from),
        broadcast(marker),
      ],
      /sends markers again/,
      true,
    ],
    [
      'ignoring later markers',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : me,
      /ignores a later marker/,
      true,
    ],
    [
      'closing all channels at a later marker',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : { ...me, recording: [] },
      /At a later marker, the node stops recording all/,
      true,
    ],
    [
      'closing all channels at the first marker',
      (me: Any, _: Any, from: number) =>
        me.recorded === null
          ? [{ ...me, recorded: me.balance, recording: [] }, broadcast(marker)]
          : stop(me, from),
      /At the first marker, the node stops recording all/,
      true,
    ],
    [
      'swapping the two cases',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded !== null ? [stop(recorded(me, self), from), broadcast(marker)] : stop(me, from),
      /swapped the two cases/,
      false,
    ],
    ['doing nothing', (me: Any) => me, /does nothing: the state stays/, false],
    [
      'treating a recorded balance of 0 as unrecorded',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded ? stop(me, from) : [stop(recorded(me, self), from), broadcast(marker)],
      /treats a recorded balance of 0 as "not recorded".*An account with a balance of 0/,
      true,
    ],
  ])('diagnoses a known mistake: %s', (_, answer, message, isHalfRight) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    // One correct case of the two earns half of the five points, rounded down.
    expect(found).toMatchObject({ verdict: 'known mistake', points: isHalfRight ? 2 : 0 });
    expect(found.run?.nodes).toBe(3);
  });

  test('rejects a wrong recorded state, and names the event that caused it', () => {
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
      'discarding the recorded messages',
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
  ])('rejects a wrong answer: %s', (_, answer, message) => {
    const found = check(answer);
    expect(found.message).toMatch(message);
    // The other case is correct.
    expect(found).toMatchObject({ points: 2 });
  });

  test.each<[string, unknown]>([
    [
      'branching on whether any channel is being recorded',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recording.length > 0 ? stop(me, from) : [stop(recorded(me, self), from), broadcast(marker)],
    ],
    [
      'sharing code between the two cases',
      (me: Any, _: Any, from: number, self: Any) => {
        const isFirst = me.recorded === null;
        return [stop(isFirst ? recorded(me, self) : me, from), ...(isFirst ? [broadcast(marker)] : [])];
      },
    ],
    [
      'computing the remaining channel from the node ids',
      (me: Any, _: Any, from: number, { id }: Any) =>
        me.recorded === null
          ? [{ ...me, recorded: me.balance, recording: [3 - id - from] }, broadcast({ type: 'Marker' })]
          : { ...me, recording: me.recording.filter((one: number) => one !== from) },
    ],
    [
      'one branch per case',
      (me: Any, _: Any, from: number, self: Any) =>
        me.recorded === null ? [stop(recorded(me, self), from), broadcast(marker)] : stop(me, from),
    ],
    [
      'sending markers one by one, in another order',
      function myMarkerRule(me: Any, _marker: Any, from: number, { id }: Any) {
        if (me.recorded !== null) {
          return { ...me, recording: me.recording.filter((one: number) => one !== from) };
        }
        const others = [2, 1, 0].filter((node) => node !== id);
        const next = { ...me, recorded: me.balance, recording: others.filter((node) => node !== from) };
        return [next, ...others.map((to) => send(to, { type: 'Marker' }))];
      },
    ],
  ])('accepts a correct answer: %s', (_, answer) => {
    expect(check(answer)).toMatchObject({ verdict: 'right', points: 5 });
  });
});
