/** `run` and `solve` are separate engines. Both must follow "The order of events" in docs/contributing/architecture.md. */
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

/** A role that logs its events in order, and performs the given actions at its start and on its timer `now`. */
const createLogger = (
  atStart: (self: Self) => readonly Action<Word>[],
  atTimer: readonly Action<Word>[] = [],
): Role<Heard, Word> => {
  const appendToLog = (me: Heard, what: string): Heard => ({ heard: [...me.heard, what] });
  return role<Heard, Word>({
    start: (self) => [{ heard: ['start'] }, ...atStart(self)],
    on: { Word: (me, { word }) => appendToLog(me, word) },
    timer: { now: (me) => [appendToLog(me, 'now'), ...atTimer], later: (me) => appendToLog(me, 'later') },
    toss: {
      first: (me, face) => appendToLog(me, `first ${face}`),
      second: (me, face) => appendToLog(me, `second ${face}`),
    },
  });
};

const getLog = ({ nodes }: End) => ((nodes[0] as End['nodes'][number]).state as Heard).heard;

/** Returns the final log of node 0 in the only possible run, and checks that `solve` assigns it probability 1. */
function runAndGetLog(given: Role<Heard, Word>, crash: readonly Crash[] = []): readonly string[] {
  const of = { nodes: 3, role: given, network: { delay: constant(1) }, faults: { crash } };
  const heard = getLog(run(system(of)).end);
  const same = system({
    ...of,
    outcomes: { same: (end) => getLog(end).join() === heard.join() },
  });
  expect(solve(same).outcomes.same.at(0).value).toBe(1);
  return heard;
}

describe('event order in run and solve', () => {
  test('nodes start in id order, and simultaneous events occur in the order in which they were scheduled', () => {
    const all = createLogger(({ id }) =>
      id === 0 ? [setTimer('now', 1)] : [say(0, `a${id}`), say(0, `b${id}`)],
    );
    expect(runAndGetLog(all)).toEqual(['start', 'now', 'a1', 'b1', 'a2', 'b2']);
  });

  test('simultaneous timers fire in the order in which they were last set', () => {
    const timers = [setTimer('now', 2), setTimer('later', 2), setTimer('now', 2)];
    expect(runAndGetLog(createLogger(({ id }) => (id === 0 ? timers : [])))).toEqual([
      'start',
      'later',
      'now',
    ]);
  });

  test('a node handles its messages to itself first, then its coin tosses, then messages from other nodes', () => {
    const busy = [flip('first', 1), say(0, 'mine'), flip('second', 0)];
    const all = createLogger(({ id }) => (id === 0 ? [setTimer('now', 1)] : [say(0, `a${id}`)]), busy);
    expect(runAndGetLog(all)).toEqual(['start', 'now', 'mine', 'first 1', 'second 0', 'a1', 'a2']);
  });

  test('a crash with afterEvents takes effect before pending coin tosses are handled', () => {
    const all = createLogger(({ id }) => (id === 0 ? [setTimer('now', 1)] : []), [flip('first', 1)]);
    expect(runAndGetLog(all, [{ node: 0, afterEvents: 2 }])).toEqual(['start', 'now']);
    expect(runAndGetLog(all, [{ node: 0, afterEvents: 3 }])).toEqual(['start', 'now', 'first 1']);
  });

  test('a node that crashes at time 0 never starts', () => {
    const sender = createLogger(({ id }) => (id === 1 ? [say(0, 'a')] : []));
    expect(runAndGetLog(sender, [{ node: 1, at: 0 }])).toEqual(['start']);
  });
});

test('an event scheduled exactly at the time limit `until` still occurs', () => {
  const all = createLogger(({ id }) => (id === 0 ? [setTimer('now', 2), setTimer('later', 3)] : []));
  const { end } = run(system({ nodes: 1, role: all }), { until: 2 });
  expect(getLog(end)).toEqual(['start', 'now']);
});
