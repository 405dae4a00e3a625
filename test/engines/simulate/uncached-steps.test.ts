/**
 * When clocks, terms or logs keep growing, no step recurs. `sample` then calls the handlers directly, with fewer
 * checks, but must keep the same guarantees.
 */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/engines/simulate/run.js';
import { sample } from '../../../src/engines/simulate/sample.js';
import { broadcast, decide, send, setTimer, toEveryone, toss } from '../../../src/model/actions.js';
import { exponential, uniform } from '../../../src/model/network.js';
import { role } from '../../../src/model/role.js';
import { type End, type System, system } from '../../../src/model/system.js';
import { ProtocolError } from '../../../src/util/arguments/errors.js';

type Me = { readonly clock: number; readonly [more: string]: unknown };
type Tick = { readonly type: 'Tick'; readonly clock: number; readonly left: number };
type OnTick = (me: Me, tick: Tick, from: number) => unknown;

const tick = (clock: number, left: number): Tick => ({ type: 'Tick', clock, left });
const later = (me: Me, { clock }: Tick) => Math.max(me.clock, clock) + 1;
const pure: OnTick = (me, message, from) => {
  const clock = later(me, message);
  return message.left === 0 ? { clock } : [{ clock }, send(from, tick(clock, message.left - 1))];
};

/** Two Lamport clocks that start at random values and exchange 50 messages each. */
const clocks = (onTick: OnTick): System =>
  system({
    nodes: 2,
    role: role<Me, Tick>({
      start: () => [{ clock: 0 }, toss('clock', 2 ** 30)],
      toss: { clock: (_, clock, { id }) => [{ clock }, send(1 - id, tick(clock, 49))] },
      on: { Tick: onTick as () => Me },
    }),
    network: { delay: exponential(1) },
    measures: { clock: ({ nodes }: End<Me>) => (nodes[0] as End<Me>['nodes'][number]).state.clock },
  });

/** 4,000 messages, far more than it takes for the step cache to be disabled. */
const trials = 40;
const clockOf = (of: System) => sample(of, { trials }).measured.clock?.mean;

describe('sample, after cache misses have disabled the step cache,', () => {
  test('gives the same counts as individual runs, for handlers that use timers, tosses, messages and decisions', () => {
    const all = role<{ readonly log: readonly number[]; readonly votes: object }, Tick>({
      start: (self) => [
        { votes: {}, log: [] },
        setTimer('again', uniform(1, 3)),
        ...toEveryone(self, tick(0, 3)),
      ],
      timer: {
        again: (me) => [
          me,
          toss('die', 6),
          ...(me.log.length < 30 ? [setTimer('again', me.log.length)] : []),
        ],
      },
      toss: {
        die: (me, face) => [{ ...me, log: [...me.log, face] }, broadcast(tick(face, 1)), decide(face)],
      },
      on: {
        Tick: (me, { clock, left }, from) => [
          { log: [...me.log, clock], votes: { [`from ${from}`]: left, ...me.votes } },
          ...(left > 0 ? [send(from, tick(clock + 1, left - 1))] : []),
        ],
      },
    });
    const last = ({ nodes }: End) => JSON.stringify(nodes[1]?.state) > '{"log":[2';
    const busy = system({
      nodes: 3,
      role: all,
      network: { delay: exponential(2), loss: 0.1, duplication: 0.1 },
      faults: { crash: [{ node: 2, at: 5, recoverAfter: 4, chance: 0.5 }] },
      outcomes: { last },
    });
    const runs = Array.from({ length: 40 }, (_, trial) => run(busy, { trial, until: 20 }));
    const counted = sample(busy, { trials: runs.length, until: 20 });
    expect(counted.last.rate).toBe(runs.filter(({ outcomes }) => outcomes.last).length / runs.length);
    expect(counted.traffic.sent).toBe(runs.reduce((sum, { messages }) => sum + messages.length, 0));
  });

  test('is unaffected if a handler reuses one message object or mutates an earlier state', () => {
    const message = { type: 'Tick', clock: 0, left: 0 };
    const given: { clock: number }[] = [];
    const reusing: OnTick = (me, { clock, left }, from) => {
      for (const old of given.splice(0)) old.clock = -1000;
      const now = later(me, tick(clock, left));
      given.push(me);
      if (left === 0) return { clock: now };
      Object.assign(message, { clock: now, left: left - 1 });
      return [{ clock: now }, send(from, message)];
    };
    expect(clockOf(clocks(reusing))).toBe(clockOf(clocks(pure)));
  });

  test('passes states to handlers with sorted keys, as run does', () => {
    const readsKeyOrder: OnTick = (me, message, from) => {
      const answer = pure({ clock: me.clock + Object.keys(me).indexOf('clock') }, message, from);
      const [state, ...actions] = (Array.isArray(answer) ? answer : [answer]) as [Me];
      return [{ ...state, a: 1 }, ...actions];
    };
    const runs = Array.from(
      { length: trials },
      (_, trial) => run(clocks(readsKeyOrder), { trial }).end as End<Me>,
    );
    const sum = runs.reduce((sum, { nodes: [first] }) => sum + (first?.state.clock ?? 0), 0);
    expect(clockOf(clocks(readsKeyOrder))).toBe(sum / trials);
  });
});

describe('sample detects and names a handler that misbehaves only after the step cache is disabled', () => {
  /** Sloppy mode, as in a notebook cell, where writing to frozen data fails silently. */
  const sloppy = new Function('me', 'me.clock += 1; return me;') as (me: Me) => Me;
  let outsideCounter = 0;

  test.each<[string, OnTick, RegExp]>([
    ['it changes its state', (me) => sloppy(me), /changed state\.clock, which is read-only/],
    ['it uses random numbers', (me) => ({ ...me, clock: Math.random() }), /called Math\.random\(\)/],
    [
      'it reads a changing variable',
      (me) => ({ ...me, clock: ++outsideCounter }),
      /returned a different result/,
    ],
    ['it returns a Map in its state', (me) => ({ ...me, at: new Map() }), /the returned state\.at is a Map/],
    ['it returns nothing', () => undefined, /returned nothing/],
    ['it throws', () => (null as unknown as Me).clock, /threw TypeError/],
    [
      'it sends to a node that does not exist',
      (me) => [me, send(2, tick(1, 1))],
      /sends to node 2, but the node ids are 0 to 1/,
    ],
  ])('when %s', (_, broken, problem) => {
    // A plain counter would be refused before the first trial.
    const calls = Array(2500).keys();
    const onTick: OnTick = (...given) => (calls.next().done ? broken(...given) : pure(...given));
    let error: unknown;
    try {
      sample(clocks(onTick), { trials });
    } catch (thrown) {
      error = thrown;
    }
    expect(error).toBeInstanceOf(ProtocolError);
    expect((error as Error).message).toMatch(/^Node [01], on Tick: /);
    expect((error as Error).message).toMatch(problem);
  });
});
