// @module-tag long
import { expect, test } from 'vitest';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { generals, oralMessages } from '../../../src/experiments/byzantine/oral-messages.js';
import type { AnyRole } from '../../../src/model/role.js';
import type { OrdersMessage } from '../../../src/protocols/byzantine/oral-messages.js';
import { anything } from '../../../src/protocols/byzantine/traitors.js';
import { chooseByTier } from '../../support/release-tier.js';

/*
 * A recursive OM(m), as in the paper, applied to the messages of a run. It shares no code with the protocol, which is
 * unrolled into rounds.
 */

const ROUND = 2;

/** Lists the sequences of `length` distinct lieutenants, in the order that messages use for their orders. */
function listSequences(of: readonly number[], length: number): number[][] {
  if (length === 0) return [[]];
  const all = of.flatMap((first) =>
    listSequences(
      of.filter((one) => one !== first),
      length - 1,
    ).map((rest) => [first, ...rest]),
  );
  const text = (row: readonly number[]) =>
    [...row]
      .reverse()
      .map((node) => String(node).padStart(3))
      .join();
  return all.sort((a, b) => (text(a) < text(b) ? -1 : 1));
}

/** The order that the last node of `path` relayed to lieutenant `to` for that path, or 0 if it sent none. */
function readOrder({ messages, nodes }: Run, path: readonly number[], to: number): number {
  const from = path.at(-1) as number;
  const round = path.length - 1;
  const sentMessage = messages.find(
    (one) => one.from === from && one.to === to && one.sent === round * ROUND && !one.lost,
  );
  if (sentMessage === undefined) return 0;
  const others = Array.from({ length: nodes - 1 }, (_, i) => i + 1).filter(
    (one) => one !== from && one !== to,
  );
  const place =
    round === 0
      ? 0
      : listSequences(others, round - 1).findIndex((row) => row.join() === path.slice(1, -1).join());
  return Number((sentMessage.message as unknown as OrdersMessage).orders[place]);
}

/** The value that lieutenant `me` obtains from an OM(depth) whose commander is the last node of `path`. */
function decideRecursively(one: Run, path: readonly number[], me: number, depth: number): number {
  const own = readOrder(one, path, me);
  if (depth === 0) return own;
  const others = Array.from({ length: one.nodes - 1 }, (_, i) => i + 1).filter(
    (node) => node !== me && !path.includes(node),
  );
  const values = [own, ...others.map((other) => decideRecursively(one, [...path, other], me, depth - 1))];
  const ones = values.filter((value) => value === 1).length;
  return ones > values.length - ones ? 1 : 0;
}

test.each([
  [3, 0, 1],
  [3, 1, 1],
  [4, 1, 1],
  [4, 2, 2],
  [5, 2, 2],
  [6, 2, 2],
  [7, 2, 3],
  [6, 4, 2],
  [7, 3, 2],
])(
  "with %i generals, OM(%i) and %i random traitors, decisions match the recursive algorithm in Lamport's paper",
  (nodes, depth, traitors) => {
    for (const commander of ['loyal', 'traitor'] as const) {
      for (const loss of [0, 0.2]) {
        const scenario = oralMessages({ nodes, depth, traitors, commander, loss });
        for (let trial = 0; trial < chooseByTier({ ci: 4, release: 10 }); trial++) {
          const one = run(scenario, { trial });
          for (const [id, { byzantine, decided }] of one.end.nodes.entries()) {
            if (id > 0 && !byzantine)
              expect(decided, `node ${id}, trial ${trial}`).toBe(decideRecursively(one, [0], id, depth));
          }
        }
      }
    }
  },
);

test('two traitors among six generals break OM(2) by sending different orders to two groups', () => {
  const groups = [
    [0, 1],
    [2, 3],
  ];
  const traitor = (general: AnyRole) => anything(general, groups);
  const found = everyRun(generals({ nodes: 6, depth: 2, order: 1, traitors: { 4: traitor, 5: traitor } }));
  // Two traitors, two rounds, two groups: eight coins.
  expect(found.runs).toBe(2 ** 8);
  expect(found.outcomes.both.broken).not.toBeNull();
});
