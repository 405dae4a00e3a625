/** Harm that an outcome `unsafe` misses gets a warning, whoever holds the resource at the start. Nodes that merely lag get none. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compare, type End, inRounds, machine, system } from '../../../src/index.js';
import { requireCases } from '../../support/require-cases.js';
import { captureWarnings } from './protocols.js';

const WARNING = 'holds during some runs but not at their end';

/** The ways in which students record who has the resource: its value for a node that knows the holder, and how to read that. */
const ENCODINGS = {
  lease: { write: (id: number, holder: number) => id === holder, read: (value: unknown) => value === true },
  token: {
    write: (id: number, holder: number) => (id === holder ? 'token' : null),
    read: (value: unknown) => value !== null,
  },
  locks: {
    write: (id: number, holder: number) => (id === holder ? ['printer'] : []),
    read: (value: unknown) => (value as string[]).length > 0,
  },
  role: {
    write: (id: number, holder: number) => (id === holder ? 'leader' : 'follower'),
    read: (value: unknown) => value === 'leader',
  },
  leader: {
    write: (_: number, holder: number) => holder,
    read: (value: unknown, id: number) => value === id,
  },
};

type Holder = { resource: unknown };
type Handover = {
  nodes: number;
  first: number;
  encoding: keyof typeof ENCODINGS;
  isInRounds: boolean;
  overlaps: boolean;
};

/** The first holder passes the resource to the next node. It lets go either before that node takes it, or a little later. */
function buildHandover({ nodes, first, encoding, isInRounds, overlaps }: Handover) {
  const { write, read } = ENCODINGS[encoding];
  const next = (first + 1) % nodes;
  const state = ({ id }: { id: number }): Holder => ({ resource: write(id, first) });
  const learn = (me: Holder, id: number) => void Object.assign(me, { resource: write(id, next) });
  const role = isInRounds
    ? inRounds({
        rounds: 3,
        values: [0, 1],
        state,
        send: () => 1,
        receive(me, _, round, node) {
          const releasesIn = overlaps ? 3 : 1;
          if ((node.id === next && round === 2) || (node.id === first && round === releasesIn))
            learn(me, node.id);
        },
      })
    : machine<Holder, { type: 'Pass' }>({
        state,
        start(_, node) {
          if (node.id !== first) return;
          node.send(next, { type: 'Pass' });
          node.setTimer('release', overlaps ? 3 : 0.5);
        },
        on: { Pass: (me, _message, _from, node) => learn(me, node.id) },
        timer: { release: (me, node) => learn(me, node.id) },
      });
  const countHolders = (end: End<Holder>) =>
    end.nodes.filter((node, id) => read(node.state.resource, id)).length;
  const outcomes = {
    success: (end: End<Holder>) => read(end.nodes[next]!.state.resource, next),
    unsafe: (end: End<Holder>) => countHolders(end) > 1,
  };
  return system({ nodes, role: role as never, outcomes });
}

test('a handover gets the warning exactly if two nodes hold the resource for a while', () => {
  const readWarnings = captureWarnings();
  const met = requireCases('machine', 'inRounds', 'correct', ...Object.keys(ENCODINGS));
  const handovers = fc.record({
    nodes: fc.integer({ min: 2, max: 5 }),
    first: fc.nat(4),
    encoding: fc.constantFrom(...(Object.keys(ENCODINGS) as Handover['encoding'][])),
    isInRounds: fc.boolean(),
    overlaps: fc.boolean(),
  });
  let count = 0;
  fc.assert(
    fc.property(handovers, (given) => {
      const design = { ...given, first: given.first % given.nodes };
      // A warning is printed only once for each label.
      const label = `Handover ${count++}`;
      const [row] = compare({ [label]: () => buildHandover(design) }, { loss: 0 });
      expect([row!.success.rate, row!.unsafe.rate]).toEqual([1, 0]);
      const own = readWarnings()
        .split('\n')
        .filter((line) => line.includes(`${label}:`));
      expect(own.some((line) => line.includes(WARNING))).toBe(design.overlaps);
      met(design.isInRounds ? 'inRounds' : 'machine', design.overlaps);
      met(design.encoding, design.overlaps);
      met('correct', !design.overlaps);
    }),
    { numRuns: 80 },
  );
});

type General = { plan: string; attacks: boolean };
type Generals = End<General>;

const ALONE = {
  'some but not all': ({ nodes }: Generals) =>
    nodes.some(({ state }) => state.attacks) && !nodes.every(({ state }) => state.attacks),
  'one attacks and one waits': ({ nodes }: Generals) =>
    nodes.some(({ state }) => state.plan === 'attack') && nodes.some(({ state }) => state.plan === 'wait'),
  'plans differ': ({ nodes }: Generals) => new Set(nodes.map(({ state }) => state.plan)).size > 1,
  'decisions differ': ({ nodes }: Generals) => nodes.some(({ decided }) => decided !== nodes[0]?.decided),
  'the first is ahead': ({ nodes }: Generals) =>
    nodes[0]!.state.attacks && nodes.some(({ state }) => !state.attacks),
};

test.each(Object.entries(ALONE))('generals who attack a moment apart get no warning: %s', (_, unsafe) => {
  const readWarnings = captureWarnings();
  const build = ({ nodes, step }: { nodes: number; step: number }) => {
    const role = machine<General, never, string>({
      state: () => ({ plan: 'wait', attacks: false }),
      start: (_, node) => node.setTimer('dawn', 10 + step * node.id),
      timer: {
        dawn(me, node) {
          Object.assign(me, { plan: 'attack', attacks: true });
          node.decide('attack');
        },
      },
    });
    const success = (end: Generals) => end.nodes.every(({ state }) => state.attacks);
    return system({ nodes, role, outcomes: { success, unsafe } });
  };
  compare(build, { nodes: [2, 3, 4], step: [-1, 1] });
  expect(readWarnings()).toBe('');
});

type Lease = End<{ holds: boolean }>;

/** Node 0 passes its lease to node 1, and keeps it for `keeps` ms. */
const buildLease = (keeps: number, unsafe: (end: Lease) => boolean) => () =>
  system({
    nodes: 2,
    role: machine<{ holds: boolean }, { type: 'Lease' }>({
      state: ({ id }) => ({ holds: id === 0 }),
      start(me, node) {
        if (!me.holds) return;
        node.send(1, { type: 'Lease' });
        node.setTimer('expire', keeps);
      },
      on: { Lease: (me) => void Object.assign(me, { holds: true }) },
      timer: { expire: (me) => void Object.assign(me, { holds: false }) },
    }),
    outcomes: { success: ({ nodes }: Lease) => nodes[1]!.state.holds, unsafe },
  });

const countHolders = ({ nodes }: Lease) => nodes.filter(({ state }) => state.holds).length;

test.each([
  ['all hold it', 3, ({ nodes }: Lease) => nodes.every(({ state }) => state.holds), true],
  ['both hold it', 3, ({ nodes: [a, b] }: Lease) => a!.state.holds && b!.state.holds, true],
  ['not exactly one holds it', 3, (end: Lease) => countHolders(end) !== 1, true],
  ['not exactly one holds it', 0.5, (end: Lease) => countHolders(end) !== 1, false],
  ['nobody holds it', 0.5, (end: Lease) => countHolders(end) === 0, false],
])('a lease that is unsafe if %s, and is kept for %d ms, is judged rightly', (name, keeps, unsafe, warns) => {
  const readWarnings = captureWarnings();
  compare({ [`${name} ${keeps}`]: buildLease(keeps, unsafe) }, { loss: [0, 0.2] });
  expect(readWarnings().includes(WARNING)).toBe(warns);
});

test('a self-stabilizing protocol, which is only meant to be safe in the end, keeps its rate beside the warning', () => {
  const readWarnings = captureWarnings();
  const role = machine<{ holds: boolean }, { type: 'Claim' }>({
    state: () => ({ holds: true }),
    start: (_, node) => node.broadcast({ type: 'Claim' }),
    on: { Claim: (me, _, from, node) => void Object.assign(me, { holds: me.holds && from < node.id }) },
  });
  const unsafe = (end: Lease) => countHolders(end) > 1;
  const outcomes = { success: (end: Lease) => countHolders(end) === 1, unsafe };
  const [row] = compare(system({ nodes: 2, role, outcomes }), { loss: 0.3 });
  // Both tokens stay exactly if the claim of node 1 is lost.
  expect(row!.unsafe.rate).toBeCloseTo(0.3, 1);
  expect(readWarnings()).toContain(WARNING);
});
