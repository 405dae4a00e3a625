/** A zero was looked for: `unsafe` is no lower than under any particular attack, even where silence costs more successes. */
// @module-tag long
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  atEnd,
  compare,
  consistency,
  curve,
  decisionsIn,
  type End,
  explain,
  inRounds,
  lossCurve,
  machine,
  obedience,
  run,
  system,
  table,
} from '../../../src/index.js';
import { displaySymbol } from '../../../src/jupyter/display.js';
import { chooseByTier } from '../../support/release-tier.js';
import { requireCases } from '../../support/require-cases.js';
import { captureWarnings, expectRate } from './protocols.js';

/** Node 0 sends its bit, all echo it, and a node decides a bit that `quorum` nodes have echoed. */
const createEcho = (nodes: number, quorum: number) => () =>
  system({
    nodes,
    inputs: Array.from({ length: nodes }, (_, id) => (id === 0 ? 1 : null)),
    role: inRounds({
      rounds: 2,
      values: [0, 1],
      state: () => ({ got: null }),
      send: (me, round, node) => (round === 1 ? node.input : me.got),
      receive(me, heard, round, node) {
        if (round === 1) me.got = heard[0];
        const bit = [0, 1].find((one) => heard.filter((said) => said === one).length >= quorum);
        if (round === 2 && bit !== undefined) node.decide(bit);
      },
    }),
  });

const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);

/** The probability that some member of a group decides, if the sender tells them all one bit, and echoes it to them. */
function decidesInGroup(size: number, quorum: number, loss: number): number {
  let enough = 0;
  // A member has its own echo and the traitor's.
  for (let heard = Math.max(0, quorum - 2); heard < size; heard++)
    enough += choose(size - 1, heard) * (1 - loss) ** heard * loss ** (size - 1 - heard);
  return 1 - (1 - enough) ** size;
}

/** The harm of a sender that splits the others into two halves. */
const findSplitHarm = (nodes: number, quorum: number, loss: number): number =>
  decidesInGroup(Math.floor((nodes - 1) / 2), quorum, loss) *
  decidesInGroup(Math.ceil((nodes - 1) / 2), quorum, loss);

test('without options, a broadcast is at least as unsafe as a splitting sender makes it, and a right one is never', () => {
  captureWarnings();
  const met = requireCases('broken', 'right');
  const sizes = fc.constantFrom([4, 2], [5, 3], [6, 3], [4, 3], [5, 4]);
  fc.assert(
    fc.property(sizes, fc.constantFrom(0, 0.1, 0.3, 0.5), ([nodes, quorum], loss) => {
      const [row] = compare(createEcho(nodes, quorum), { traitors: 1, loss });
      const least = findSplitHarm(nodes, quorum, loss);
      // A silent sender leaves no success, so the attack on success may do no harm at all.
      expect(row?.success.rate).toBeLessThan(0.01);
      if (2 * quorum > nodes + 1) expect(row?.unsafe.rate).toBe(0);
      else
        expect(row?.unsafe.rate).toBeGreaterThanOrEqual(least - 4 * Math.sqrt((least * (1 - least)) / 1_000));
      met(least > 0 ? 'broken' : 'right');
    }),
    { numRuns: chooseByTier({ ci: 4, release: 8 }) },
  );
});

const delivery = atEnd(
  'a loyal sender is heard',
  ({ nodes }) => nodes[0]!.byzantine || nodes.every((node) => node.byzantine || node.decided !== undefined),
);

test('where silence costs more successes than lies, each column has its own attack, and both are told', () => {
  const grid = { traitors: 1, loss: [0.2, 0.3, 0.5] };
  const rows = compare({ Echo: createEcho(5, 3) }, grid, { properties: [consistency, obedience, delivery] });
  for (const { loss, unsafe } of rows) expectRate(unsafe, (1 - loss ** 2) ** 2);

  const last = rows[2]!;
  // The other columns are those of the attack on success, which is safe.
  expect(last.success.count + last.undecided.count).toBe(1_000);
  expect(curve(rows, { x: 'loss', y: 'unsafe' }).caption).toMatch(
    /At 2 of 3 points \(loss 30%; loss 50%\), .* most harmful attack/,
  );
  expect(lossCurve(rows).caption).not.toContain('most harmful');
  expect((table(rows)[displaySymbol]() as Record<string, unknown>)['text/plain']).toContain(
    'most harmful attack',
  );
  expect(explain(last).attack).toMatch(
    /stays silent.*runs succeed.*Another attack.*node 0 tells.*runs are unsafe/s,
  );
  const harmful = run(last);
  expect([harmful.byzantine, decisionsIn(harmful.end).length]).toEqual([[0], 2]);
});

test('the number of threads does not change the harm', () => {
  const options = { properties: [consistency, obedience, delivery], trials: 200, plans: 8 };
  const measure = (workers: number) =>
    compare(createEcho(5, 3), { traitors: 1, loss: [0.3, 0.4, 0.5] }, { ...options, workers }).map(
      ({ unsafe }) => unsafe.count,
    );
  expect(measure(2)).toEqual(measure(1));
});

/** A node decides the first bit that it hears from node 0, without any timer. */
const trusting = machine<{ isDone: boolean }, { type: 'Order'; bit: number }, number>({
  state: () => ({ isDone: false }),
  start(_, node) {
    if (node.id === 0) node.toEveryone({ type: 'Order', bit: node.input });
  },
  on: {
    Order(me, { bit }, from, node) {
      if (from !== 0 || me.isDone || (bit !== 0 && bit !== 1)) return;
      me.isDone = true;
      node.decide(bit);
    },
  },
});

test('an asynchronous machine with its own outcomes is attacked for harm too', { tags: ['release'] }, () => {
  const outcomes = {
    success: ({ nodes }: End) =>
      nodes[0]!.byzantine || nodes.every((node) => node.byzantine || node.decided === 1),
    unsafe: (end: End) => decisionsIn(end).length > 1,
  };
  const build = () => system({ nodes: 4, role: trusting, inputs: [1, null, null, null], outcomes });
  const rows = compare(build, { traitors: 1, loss: [0, 0.3] }, { values: 'fixed' });
  expect(rows.map(({ unsafe }) => unsafe.rate)).toEqual([1, 1]);
  expectRate(rows[1]!.success, 0.7 ** 3);
});

test('a crash that makes runs unsafe is found beside one that makes more of them fail', () => {
  captureWarnings();
  // Only node 1 relays. A node that hears nothing from node 1 waits for ever, and one that misses node 0 decides 0.
  const role = inRounds({
    rounds: 2,
    values: [0, 1],
    state: () => ({ bit: 0 }),
    send: (_me, round, node) => (node.id === round - 1 ? 1 : null),
    receive(me, heard, round, node) {
      if (round === 1) me.bit = heard[0] ?? 0;
      else if (heard[1] !== null) node.decide(me.bit);
    },
  });
  const [row] = compare(() => system({ nodes: 4, role }), { traitors: 1, strategy: 'crash', loss: 0.1 });
  expect(row?.success.rate).toBeLessThan(0.01);
  // Node 0 tells nodes 2 and 3, but not node 1. One of them must get that message and the relay.
  expectRate(row!.unsafe, 1 - (1 - 0.9 ** 2) ** 2);
  expect(run(row!).outcomes.unsafe).toBe(true);
});
