/** Machines that run in place, against the checked path. This tests the built library, since only that can read closures. */
// @module-tag long
import { describe, expect, test } from 'vitest';
import { trialStreams } from '../../../dist/engines/random/random-streams.js';
import { AuditedSimulation } from '../../../dist/engines/simulate/audited-simulation.js';
import { countOutcomes } from '../../../dist/engines/simulate/count-outcomes.js';
import {
  type AnyRole,
  type Context,
  type End,
  machine,
  role,
  run,
  type System,
  sample,
  send,
  silent,
  sweep,
  system,
  together,
  uniform,
} from '../../../dist/index.js';
import { SEED } from '../../support/seed.js';
import { Draw } from '../draw.js';
import { drawBothStyles } from '../random-machines.js';

/** Returns the end of each trial, and the number of trials that ran in place. */
function listEnds(target: System, trials: number, checksAll: boolean) {
  const audited = new AuditedSimulation(target, { maxEvents: 2_000, until: Infinity, checksAll });
  let inPlace = 0;
  const ends = Array.from({ length: trials }, (_, trial) =>
    audited.run(trial, trialStreams(SEED), (simulation, stream) => {
      simulation.trial(stream);
      const end = JSON.stringify([simulation.locals(), simulation.eventCount, stream]);
      inPlace += Number(simulation !== audited.checked);
      return end;
    }),
  );
  // After a failed audit, the checked path would hide a difference.
  return { ends, inPlace: audited.mayRunInPlace ? inPlace : 0, tally: audited.checked.tally };
}

function expectSameEnds(target: System, trials: number) {
  const { inPlace, ...actual } = listEnds(target, trials, false);
  const { inPlace: _, ...expected } = listEnds(target, trials, true);
  expect(actual).toEqual(expected);
  return inPlace;
}

test('generated machines end every trial as on the checked path, alone, combined and beside other roles', () => {
  const draw = new Draw(`in place ${SEED}`);
  const listener = machine<{ heard: number[] }, { type: 'A'; log: number[] }>({
    state: () => ({ heard: [] }),
    on: {
      A(me, message) {
        message.log.push(0);
        me.heard = message.log;
      },
    },
  });
  for (let i = 0; i < 24; i++) {
    const styles = drawBothStyles(draw, { fuel: 8, modulus: 1_000_003 });
    const kind = (['alone', 'combined', 'mixed'] as const)[i % 3] ?? 'alone';
    const roles: AnyRole[] = {
      alone: [styles.machine, styles.machine, styles.machine],
      combined: Array(3).fill(together({ second: listener, first: together({ inner: styles.machine }) })),
      mixed: [styles.machine, styles.role, styles.machine, silent],
    }[kind];
    const target = system({
      nodes: roles.length,
      role: (id) => roles[id] as AnyRole,
      inputs: roles.map((_, id) => `input ${id}`),
      network: { loss: 0.2, duplication: draw.one([0, 0.3]), delay: uniform(1, 3), fifo: draw.chance(0.5) },
      faults: { crash: [{ node: draw.below(3), at: draw.one([0, 2]), recoverAfter: 1, chance: 0.5 }] },
    });
    const inPlace = expectSameEnds(target, 20);
    expect(inPlace, `machine ${i}`).toBeGreaterThan(0);
  }
});

type State = { salt: number; data: Record<string, number>; list: unknown[]; rounds: Record<number, unknown> };
type Note = { type: 'Note'; first?: object | undefined };
type Input = { jobs: number[] };
type Handler = (me: State, node: Context<Note, Input>) => void;

/** Node 0 calls `rarely` in one trial of 40, and `later` a step afterwards. The first toss keeps steps from recurring. */
const createRare = (rarely: Handler, later: Handler = () => {}) =>
  system({
    nodes: 2,
    inputs: [{ jobs: [] }, { jobs: [] }],
    role: machine<State, Note, Input>({
      state: () => ({ salt: 0, data: {}, list: [], rounds: { 1: 0 } }),
      start(_, node) {
        node.toss('salt', 1e6);
      },
      toss: {
        salt(me, face, node) {
          me.salt = face;
          if (node.id === 0 && face % 40 === 7) node.setTimer('rare', 1);
        },
      },
      timer: {
        rare(me, node) {
          node.setTimer('later', 1);
          return rarely(me, node);
        },
        later,
      },
      on: { Note: (_, { first }, __, node) => node.decide(Object.keys(first ?? {})[0] ?? null) },
    }),
  });

describe('on a rare branch', () => {
  const EMPTY: number[] = [];
  const TABLE = new Map([['row', { cells: [] }]]);

  test.each<[string, Handler, Handler | undefined]>([
    [
      'a constant that is stored and then changed',
      (me) => void Object.assign(me, { list: EMPTY }),
      (me, node) => node.decide(me.list.push(1)),
    ],
    [
      'a constant inside a map',
      (me) => void Object.assign(me, { list: TABLE.get('row')?.cells }),
      (me, node) => node.decide(me.list.push(1)),
    ],
    [
      'the order of a dictionary',
      (me) => void Object.assign(me.data, { tea: 1, coffee: 1 }),
      (me, node) => node.decide(String(Object.keys(me.data)[0])),
    ],
    [
      'the order of a dictionary that is cleared afterwards',
      (me) => void Object.assign(me.data, { tea: 1, coffee: 1 }),
      (me, node) => {
        node.decide(String(Object.keys(me.data)[0]));
        me.data = {};
      },
    ],
    [
      'the order of a tally inside a dictionary by round',
      (me) => void Object.assign(me.rounds, { 2: { tea: 1, coffee: 1 } }),
      (me, node) => node.decide(String(Object.keys(me.rounds[2] as object)[0])),
    ],
    [
      'the order of words that join a dictionary of numbers',
      (me) => void Object.assign(me.rounds, { tea: 1, coffee: 1 }),
      (me, node) => node.decide(String(Object.keys(me.rounds)[1])),
    ],
    [
      'the order of a record that follows a sorted one in a list',
      (me) =>
        void Object.assign(me, {
          list: [
            { coffee: 1, tea: 1 },
            { tea: 1, coffee: 1 },
          ],
        }),
      (me, node) => node.decide(String(Object.keys(me.list[1] as object)[0])),
    ],
    [
      'the order inside the second of two records with the same keys',
      (me) => void Object.assign(me, { list: [{ votes: null }, { votes: { tea: 1, coffee: 1 } }] }),
      (me, node) => node.decide(String(Object.keys((me.list[1] as { votes: object }).votes)[0])),
    ],
    [
      'the order of added fields',
      (me) => void Object.assign(me, { added: 1 }),
      (me, node) => node.decide(String(Object.keys(me)[0])),
    ],
    ['the order in a message', (_, node) => node.send(1, { type: 'Note', first: { b: 1, a: 1 } }), undefined],
    [
      'a message that its sender changes',
      (me, node) => {
        node.send(1, { type: 'Note', first: me.data });
        me.data.late = 1;
      },
      undefined,
    ],
  ])('%s gives the result of the checked path', (_, rarely, later) => {
    expect(expectSameEnds(createRare(rarely, later), 200)).toBeGreaterThan(0);
    expect([EMPTY, TABLE.get('row')]).toEqual([[], { cells: [] }]);
  });

  test('a constant that is changed in the step that stores it is restored', () => {
    const target = createRare((me) => void Object.assign(me, { list: EMPTY }).list.push(1));
    const audited = new AuditedSimulation(target, { maxEvents: 100, until: Infinity });
    const lengths: number[] = [];
    for (let trial = 0; audited.mayRunInPlace; trial++) {
      audited.run(trial, trialStreams(SEED), (simulation, stream) => {
        if (simulation === audited.checked) lengths.push(EMPTY.length);
        else simulation.trial(stream);
      });
    }
    expect(lengths).toEqual([0]);
  });

  test.each<[string, Handler, RegExp]>([
    ['an exception', (me) => void (me.list[9] as State).salt, /threw|Cannot read/],
    ['chance', (_, node) => node.decide(Math.random() < 2), /Math\.random/],
    ['the clock', (_, node) => node.decide(Date.now() > 0), /Date\.now/],
    ['a changed input', (_, node) => node.decide(node.input.jobs.push(1)), /input is read-only/],
    ['an async handler', async () => Promise.reject(new Error('late')), /is async/],
    [
      'a loop that pushes onto the list that it visits',
      (me) => {
        me.list.push(0);
        for (const item of me.list) me.list.push(item);
      },
      /endless loop/,
    ],
    ['a returned value', () => 1, /returns nothing/],
    ['an imported action', () => void send(1, { type: 'Note' }), /imported send/],
    ['NaN in the state', (me) => void Object.assign(me, { salt: Number.NaN }), /NaN/],
    ['a Set deep in the state', (me) => void me.list.push({ seen: new Set() }), /Set/],
    ['undefined in a message', (_, node) => node.send(1, { type: 'Note', first: undefined }), /undefined/],
    ['an unknown receiver', (_, node) => node.send(2, { type: 'Note' }), /2/],
    ['an unknown timer', (_, node) => node.setTimer('wake', 1), /wake/],
    ['memory in `node`', (_, node) => void Object.assign(node, { count: 1 }), /node\.count/],
    [
      'a mistake whose error the handler catches',
      (_, node) => {
        try {
          node.send(2, { type: 'Note' });
        } catch {}
      },
      /2/,
    ],
    [
      'an endless loop',
      (_, node) => {
        for (;;) node.send(1, { type: 'Note' });
      },
      /endless loop/,
    ],
  ])('%s is refused in the words of the checked path', (_, rarely, pattern) => {
    const explain = (checksAll: boolean): string | null => {
      try {
        countOutcomes(createRare(rarely), { trials: 250 }, { checksAll });
      } catch (error) {
        return (error as Error).message;
      }
      return null;
    };
    const message = explain(false);
    expect(message).toMatch(pattern);
    expect(message).toBe(explain(true));
  });
});

/** With the given chance, the node picks the first key of a large dictionary. */
const createPicker = ({ chance }: { chance: number }) =>
  system({
    nodes: 1,
    role: machine<{ seen: Record<string, number> }, never>({
      state: () => ({ seen: {} }),
      start: (_, node) => node.toss('coin', 1e6),
      toss: {
        coin(me, face, node) {
          for (let key = 40; key > 0; key--) me.seen[`key ${key}`] = face;
          if (face < chance * 1e6) node.setTimer('pick', 1);
        },
      },
      timer: { pick: (me, node) => node.decide(String(Object.keys(me.seen)[0])) },
    }),
    outcomes: { first: ({ nodes }: End) => nodes[0]?.decided === 'key 1' },
  });

test('a sample is counted again if a late audit finds that the order of a large dictionary matters', {
  tags: ['release'],
}, () => {
  const build = () => createPicker({ chance: 0.25 });
  const isLate = (seed: number) => [0, 1].every((trial) => !run(build(), { seed, trial }).outcomes.first);
  const options = { trials: 4_000, seed: [1, 2, 3, 4, 5, 6].find(isLate) as number };
  expect(countOutcomes(build(), options).isDisputed).toBe(true);
  const sampled = sample(build(), options);
  expect(sampled.first.count).toBe(countOutcomes(build(), options, { checksAll: true }).outcomes.first);
  expect(sampled.warning).toMatch(/order of object keys/);
});

test('a sweep counts its earlier points again if an audit fails at a later one', () => {
  const { points } = sweep(createPicker, { chance: [0.05, 1] }, { trials: 200 });
  const expected = countOutcomes(createPicker({ chance: 0.05 }), { trials: 200 }, { checksAll: true })
    .outcomes.first;
  expect(expected).toBeGreaterThan(0);
  expect(points[0]?.sample.first.count).toBe(expected);
});

test('an object in two places is refused even if it matters only after the state has grown large', () => {
  const late = machine<{ log: object[]; acks: [number[], number[]] }, never>({
    state: () => ({ log: [], acks: Array(2).fill([]) as never }),
    start: (_, node) => node.setTimer('tick', 1),
    timer: {
      tick(me, node) {
        if (me.log.push({ entry: me.log.length }) < 400) return node.setTimer('tick', 1);
        me.acks[0].push(1);
        node.decide(me.acks[1].length);
      },
    },
  });
  expect(() => countOutcomes(system({ nodes: 1, role: late }), { trials: 2 })).toThrow(/same object/);
});

test('a machine takes the checked path if its handlers could hide a constant, or are wrapped', () => {
  class Box {
    #items = [];
    get = () => this.#items;
  }
  const box = new Box();
  expect(
    listEnds(
      createRare((me) => void Object.assign(me, { list: box.get() })),
      10,
      false,
    ).inPlace,
  ).toBe(0);
  const inner = createRare(() => {}).roles[0] as AnyRole;
  const wrapped = role({ ...inner, start: (self) => inner.start(self) });
  expect(listEnds(system({ nodes: 2, role: wrapped }), 10, false).inPlace).toBe(0);
});

test('an audit runs no more events than the trial that its caller has cut off', () => {
  const ticker = machine<{ ticks: number }, never>({
    state: () => ({ ticks: 0 }),
    start: (_, node) => node.setTimer('tick', 1),
    timer: {
      tick(me, node) {
        me.ticks++;
        node.setTimer('tick', 1);
      },
    },
  });
  const limits = { maxEvents: 100_000, until: Infinity };
  const audited = new AuditedSimulation(system({ nodes: 1, role: ticker }), limits);
  const [end] = audited.run(0, trialStreams(SEED), (simulation, stream) => {
    simulation.trial(stream, { onStep: (time) => void (time === 9 && simulation.cutOff()) });
    return simulation.locals();
  });
  expect(end?.state).toEqual({ ticks: 9 });
  expect(audited.mayRunInPlace).toBe(true);
  // The start and nine ticks.
  expect(audited.checked.eventCount).toBe(10);
});
