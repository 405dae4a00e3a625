/**
 * The rules of docs/architecture.md, "The order of events", one by one: `run` and `solve` are two programs, and keep to the same.
 */
import { describe, expect, test } from 'vitest';
import { run, solve } from '../../src/engines/index.js';
import {
  type Action,
  type Crash,
  constant,
  type End,
  flip,
  type Role,
  role,
  type Self,
  send,
  setTimer,
  system,
} from '../../src/model/index.js';

type Heard = { readonly heard: readonly string[] };
type Word = { readonly type: 'Word'; readonly word: string };
const say = (to: number, word: string) => send<Word>(to, { type: 'Word', word });

/** A node that notes what happens to it, in order. After its start, and at its timer `now`, it does what it is told. */
const witness = (
  atStart: (self: Self) => readonly Action<Word>[],
  atTimer: readonly Action<Word>[] = [],
): Role<Heard, Word> => {
  const noted = (me: Heard, what: string): Heard => ({ heard: [...me.heard, what] });
  return role<Heard, Word>({
    start: (self) => [{ heard: ['start'] }, ...atStart(self)],
    on: { Word: (me, { word }) => noted(me, word) },
    timer: { now: (me) => [noted(me, 'now'), ...atTimer], later: (me) => noted(me, 'later') },
    toss: {
      first: (me, face) => noted(me, `first ${face}`),
      second: (me, face) => noted(me, `second ${face}`),
    },
  });
};

const heardIn = ({ nodes }: End) => ((nodes[0] as End['nodes'][number]).state as Heard).heard;

/** What node 0 has noted at the end of the only run that there is, as `run` has it; `solve` must be sure of the same. */
function heardBy0(given: Role<Heard, Word>, crash: readonly Crash[] = []): readonly string[] {
  const of = { nodes: 3, role: given, network: { delay: constant(1) }, faults: { crash } };
  const heard = heardIn(run(system(of)).end);
  const same = system({
    ...of,
    outcomes: { same: (end) => heardIn(end).join() === heard.join() },
  });
  expect(solve(same).outcomes.same.at(0).value).toBe(1);
  return heard;
}

describe('run and solve agree that', () => {
  test('nodes start in the order of their numbers, and what was caused first happens first', () => {
    const all = witness(({ id }) => (id === 0 ? [setTimer('now', 1)] : [say(0, `a${id}`), say(0, `b${id}`)]));
    expect(heardBy0(all)).toEqual(['start', 'now', 'a1', 'b1', 'a2', 'b2']);
  });

  test('of two timers that ring together, the one that was set last rings last, also where it was set anew', () => {
    const anew = [setTimer('now', 2), setTimer('later', 2), setTimer('now', 2)];
    expect(heardBy0(witness(({ id }) => (id === 0 ? anew : [])))).toEqual(['start', 'later', 'now']);
  });

  test('a message to oneself arrives in the same step, before tosses show; and those before a message that is due', () => {
    const busy = [flip('first', 1), say(0, 'mine'), flip('second', 0)];
    const all = witness(({ id }) => (id === 0 ? [setTimer('now', 1)] : [say(0, `a${id}`)]), busy);
    expect(heardBy0(all)).toEqual(['start', 'now', 'mine', 'first 1', 'second 0', 'a1', 'a2']);
  });

  test('who crashes after so many events does so before its tosses show', () => {
    const all = witness(({ id }) => (id === 0 ? [setTimer('now', 1)] : []), [flip('first', 1)]);
    expect(heardBy0(all, [{ node: 0, afterEvents: 2 }])).toEqual(['start', 'now']);
    expect(heardBy0(all, [{ node: 0, afterEvents: 3 }])).toEqual(['start', 'now', 'first 1']);
  });

  test('who crashes at time 0 never starts', () => {
    const told = witness(({ id }) => (id === 1 ? [say(0, 'a')] : []));
    expect(heardBy0(told, [{ node: 1, at: 0 }])).toEqual(['start']);
  });
});

test('what is due at exactly the time of until still happens', () => {
  const all = witness(({ id }) => (id === 0 ? [setTimer('now', 2), setTimer('later', 3)] : []));
  const { end } = run(system({ nodes: 1, role: all }), { until: 2 });
  expect(heardIn(end)).toEqual(['start', 'now']);
});
