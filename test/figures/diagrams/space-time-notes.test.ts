import { describe, expect, test } from 'vitest';
import {
  type Figure,
  generals,
  machine,
  oralMessages,
  run,
  scriptedRun,
  signedMessages,
  silent,
  smallSnapshotBank,
  snapshotBank,
  spaceTime,
  system,
} from '../../../src/index.js';
import { labelsOf, tracesOf } from '../inspect-figure.js';

/** Lists the matching labels, each after the nearest node. */
const listNotes = ({ layout }: Figure, pattern: RegExp): string[] =>
  (layout.annotations as { text: string; y: number }[])
    .filter(({ text }) => pattern.test(text))
    .map(({ text, y }) => `${Math.round(y)} ${text.replaceAll('<br>', ' ')}`)
    .sort();

describe('the printed state', () => {
  const role = machine<{ clock: number; held: string[] }, { type: 'Post' }>({
    state: () => ({ clock: 0, held: [] }),
    start(me, node) {
      if (node.id !== 0) return;
      me.clock = 1;
      node.send(1, { type: 'Post' });
    },
    on: {
      Post(me) {
        me.clock = 2;
      },
    },
  });
  const trio = system({ nodes: 3, role });

  test('may be a function that does not suit a node without events', () => {
    const idle = machine({ state: () => ({}), on: {} });
    const mixed = system({ nodes: 3, role: (id) => (id < 2 ? role : idle) });
    const execution = scriptedRun(mixed, ['A -> B: Post'], { names: ['A', 'B', 'C'] });
    const figure = spaceTime(execution, { state: (me: { held: string[] }) => `holds ${me.held.length}` });
    expect(listNotes(figure, /holds/)).toEqual(['0 holds 0', '1 holds 0']);
  });

  test.each([
    ['a timed run', run(trio)],
    ['a scripted run', scriptedRun(trio, ['A -> B: Post'], { names: ['A', 'B', 'C'] })],
  ])('begins with the values that are not empty, in %s', (_, execution) => {
    const figure = spaceTime(execution, { state: ['clock', 'held'] });
    expect(listNotes(figure, /clock|held/)).toEqual([
      '0 clock = 1',
      '1 clock = 0',
      '1 clock = 2',
      '2 clock = 0',
    ]);
  });
});

test.each([true, false])('a message has an open dot unless it sets a timer (it does: %s)', (setsTimer) => {
  const role = machine<object, { type: 'Beat' }>({
    state: () => ({}),
    start: (_, node) => node.send(1 - node.id, { type: 'Beat' }),
    on: {
      Beat(_me, _message, _from, node) {
        if (setsTimer) node.setTimer('suspect', 1);
      },
    },
    timer: { suspect() {} },
  });
  expect(tracesOf(spaceTime(run(system({ nodes: 2, role }))), 'still')).toHaveLength(setsTimer ? 0 : 1);
});

describe('a diagram of OM(1)', () => {
  const values = { 0: 'retreat', 1: 'attack' };

  test('names orders like decisions, and lists what each loyal lieutenant has heard', () => {
    const figure = spaceTime(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 3: silent } })), {
      values,
    });
    expect(labelsOf(figure)).toContain('attack');
    expect(listNotes(figure, /^heard/)).toEqual(
      [1, 2].map((node) => `${node} heard attack, attack (1 missing)`),
    );
    expect(figure.caption).toMatch(/OM\(1\).*The traitor is node 3/);
  });

  test('lists orders whose majority is the decision, also under loss', () => {
    const lossy = oralMessages({ nodes: 4, commander: 'traitor', strategy: 'random', loss: 0.2 });
    for (let seed = 1; seed <= 12; seed++) {
      const execution = run(lossy, { seed });
      const majorities = labelsOf(spaceTime(execution, { values }))
        .filter((text) => text.startsWith('heard'))
        .map((text) => Number(/attack.*attack/.test(text)));
      expect(majorities).toEqual(execution.end.nodes.slice(1).map(({ decided }) => decided));
    }
  });

  test('says nothing about OM(1) if the user has replaced the roles', () => {
    const role = machine({ state: () => ({}), start: (_, node) => node.decide(1), on: {} });
    const figure = spaceTime(
      run({ ...generals({ nodes: 3, depth: 1, order: 1 }), roles: [role, role, role] }),
    );
    expect(figure.caption + labelsOf(figure)).not.toMatch(/OM\(|heard|majority/);
  });

  test("passes the orders to the user's own label unchanged", () => {
    const figure = spaceTime(run(generals({ nodes: 3, depth: 1, order: 1 })), { values, label: 'orders' });
    expect(labelsOf(figure)).toContain("'1'");
  });
});

test('a diagram grows only if its labels need the room', () => {
  const role = machine<object, { type: 'Request' }>({
    state: () => ({}),
    start: (_, node) => node.broadcast({ type: 'Request' }),
    on: { Request() {} },
  });
  const execution = run(system({ nodes: 4, role }));
  const measure = ({ layout }: Figure) => Number(layout.width) * Number(layout.height);
  expect(measure(spaceTime(execution))).toBeGreaterThan(measure(spaceTime(execution, { label: () => '' })));
});

test.each([2, 1.5])(
  'the caption orders a timer at %d ms and an arrival at 2 ms only if they coincide',
  (time) => {
    const role = machine<{ heard: boolean }, { type: 'Beat' }>({
      state: () => ({ heard: false }),
      start: (_, node) => node.setTimer('beat', node.id === 0 ? time : 1),
      timer: { beat: (_, node) => node.broadcast({ type: 'Beat' }) },
      on: {
        Beat(me) {
          me.heard = true;
        },
      },
    });
    const { caption } = spaceTime(run(system({ nodes: 2, role })), {
      state: ['heard'],
      explanation: 'Both beat.',
    });
    expect(caption.includes('node 0 sends “Beat” just before “Beat” from node 1 arrives')).toBe(time === 2);
  },
);

test('a signed order is labelled with its name and the number of its signers', () => {
  const execution = run(signedMessages({ nodes: 3, commander: 'traitor', strategy: 'equivocate' }));
  const labels = labelsOf(spaceTime(execution, { values: { 0: 'retreat', 1: 'attack' } }));
  expect(labels).toEqual(expect.arrayContaining(['attack (1),<br>1 signer', 'retreat (0),<br>2 signers']));
});

test('the caption gives the rule of the snapshot only if the roles follow it', () => {
  const rule = 'In the Chandy–Lamport algorithm';
  expect(spaceTime(run(snapshotBank({ snapshots: [{ node: 0, at: 3 }] }))).caption).toContain(rule);
  expect(spaceTime(run(smallSnapshotBank({ mutant: 'late-state' }))).caption).not.toContain(rule);
});

test('an order that a traitor relays only claims its signers', () => {
  const { caption } = spaceTime(run(signedMessages({ nodes: 3, strategy: 'liar' })));
  expect(caption).toMatch(/node 2 sends “order \d, claims 2 signers”/);
});

test.each([{ until: 1.5 }, { limits: { events: 5 } }])(
  'a liar is not called silent in a run that %j ends early',
  (limit) => {
    const { caption } = spaceTime(run(oralMessages({ nodes: 4, strategy: 'liar' }), limit));
    expect(caption).toContain('The traitor is node 3.');
  },
);
