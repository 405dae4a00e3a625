import { describe, expect, test } from 'vitest';
import { explore } from '../../src/engines/explore/explore.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { sample } from '../../src/engines/simulate/sample.js';
import { solve } from '../../src/engines/solve/solve.js';
import { broadcast, decide, send, setTimer, toss } from '../../src/model/actions.js';
import { role } from '../../src/model/role.js';
import { type Stopping, stopping } from '../../src/model/stop-after-sends.js';
import { type End, type NodeEnd, system } from '../../src/model/system.js';

type Note = { readonly type: 'Note'; readonly text: string };
const note = (text: string): Note => ({ type: 'Note', text });

/** Broadcasts three messages, sends one to itself, and then decides. */
const talker = role<{ heard: number }, Note>({
  start: ({ id }) => [{ heard: 0 }, broadcast(note('a')), send(id, note('me')), toss('side', 2)],
  on: { Note: (me) => ({ heard: me.heard + 1 }) },
  toss: { side: (me) => [me, broadcast(note('b')), setTimer('later', 1)] },
  timer: { later: (me) => [me, broadcast(note('c')), decide('done')] },
});
const listener = role<object, Note>({ start: () => ({}) });

const talking = (after: number) =>
  run(system({ nodes: 3, role: (id) => (id === 0 ? stopping(talker, { after }) : listener) }));

const talkerOf = (after: number) =>
  (talking(after).end.nodes[0] as NodeEnd<Stopping<{ heard: number } | null>>).state;

describe('a node wrapped in stopping()', () => {
  test('sends only as many messages as `after` allows, and then takes no further action', () => {
    const all = ['a1', 'a2', 'b1', 'b2', 'c1', 'c2'];
    for (let after = 0; after <= 7; after++) {
      const { messages, end } = talking(after);
      expect(messages.map(({ message, to }) => `${(message as Note).text}${to}`)).toEqual(
        all.slice(0, after),
      );
      expect(end.nodes[0]?.decided).toBe(after > 6 ? 'done' : undefined);
      expect(talkerOf(after).left).toBe(Math.max(0, after - 6));
    }
  });

  test('handles messages to itself only until it stops', () => {
    const heard = (after: number) => talkerOf(after).state;
    expect(heard(0)).toBeNull();
    expect(heard(2)).toEqual({ heard: 0 });
    expect(heard(3)).toEqual({ heard: 1 });
  });

  test('does not regain its message budget by crashing and recovering', () => {
    const shouting = role<{ times: number }, Note>({
      start: () => [{ times: 1 }, broadcast(note('a'))],
      stable: (me) => me,
      recover: (kept: { times: number }) => [{ times: kept.times + 1 }, broadcast(note('b'))],
    });
    const forgetful = role<object, Note>({ start: () => [{}, broadcast(note('a'))] });
    const hearing = role<{ heard: number }, Note>({
      start: () => ({ heard: 0 }),
      on: { Note: (me) => ({ heard: me.heard + 1 }) },
    });
    const heardBy = ({ nodes }: End) =>
      nodes.slice(1).reduce((sum, { state }) => sum + ((state as { heard: number } | null)?.heard ?? 0), 0);
    for (const shouter of [shouting, forgetful]) {
      for (const after of [0, 1, 2, 3, 4]) {
        const crowd = system({
          nodes: 3,
          role: (id) => (id === 0 ? stopping(shouter, { after }) : hearing),
          faults: { crash: [{ node: 0, at: 2, recoverAfter: 3 }] },
          outcomes: { 'so many': (end: End) => heardBy(end) === after },
        });
        expect(run(crowd).messages).toHaveLength(after);
        expect(sample(crowd, { trials: 10 })['so many'].count).toBe(10);
        const faults = { crash: 2, recover: 2 };
        const tooMany = always('no more than that', (end) => heardBy(end) <= after);
        expect(explore(crowd, { faults, properties: [tooMany] }).properties[0]?.verdict).toBe('holds');
      }
    }
    const within = system({
      nodes: 3,
      role: (id) => (id === 0 ? stopping(shouting, { within: 2 }) : hearing),
      faults: { crash: [{ node: 0, afterEvents: 1, recoverAfter: 3 }] },
    });
    // Its start is its first event, so it crashes before the toss is handled, and tosses on recovery.
    const sent = Array.from({ length: 30 }, (_, seed) => run(within, { seed }).messages.length);
    expect(new Set(sent)).toEqual(new Set([0, 1, 2]));
  });

  test('stops after a uniformly random number of messages with the `within` option', () => {
    const outcomes = Object.fromEntries(
      [0, 1, 2, 3, 4].map((heard) => [
        `${heard}`,
        ({ nodes }: End) => nodes.slice(1).filter(({ decided }) => decided === 'heard').length === heard,
      ]),
    );
    const hearing = role<object, Note>({ start: () => ({}), on: { Note: (me) => [me, decide('heard')] } });
    const shouting = role<object, Note>({ start: () => [{}, broadcast(note('a'))] });
    const crowd = system({
      nodes: 5,
      role: (id) => (id === 0 ? stopping(shouting, { within: 4 }) : hearing),
      outcomes,
    });
    const solved = solve(crowd).outcomes;
    for (const heard of Object.keys(outcomes)) expect(solved[heard]?.at(0).value).toBe(0.2);
    expect(sample(crowd, { trials: 20 }).violations).toBe(0);
  });
});
