import { describe, expect, test } from 'vitest';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { type Run, run } from '../../../src/engines/simulate/run.js';
import { generals, oralMessages } from '../../../src/experiments/byzantine/oral-messages.js';
import type { AnyRole } from '../../../src/model/role.js';
import type { OrdersMessage } from '../../../src/protocols/byzantine/oral-messages.js';
import { anything, lying, silent } from '../../../src/protocols/byzantine/traitors.js';

/*
 * OM(m) as the paper has it, recursively, for what was said in a run. It shares no code with the protocol, which is unfolded
 * into rounds.
 */

const ROUND = 2;

/** All rows of so many different lieutenants out of some, in the order in which a message has their letters. */
function rows(of: readonly number[], length: number): number[][] {
  if (length === 0) return [[]];
  const all = of.flatMap((first) =>
    rows(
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

/** What the last of `path` told lieutenant `to` that the others before it had said; 0 where it said nothing. */
function told({ messages, nodes }: Run, path: readonly number[], to: number): number {
  const from = path.at(-1) as number;
  const round = path.length - 1;
  const letter = messages.find(
    (one) => one.from === from && one.to === to && one.sent === round * ROUND && !one.lost,
  );
  if (letter === undefined) return 0;
  const others = Array.from({ length: nodes - 1 }, (_, i) => i + 1).filter(
    (one) => one !== from && one !== to,
  );
  const place =
    round === 0 ? 0 : rows(others, round - 1).findIndex((row) => row.join() === path.slice(1, -1).join());
  return Number((letter.message as unknown as OrdersMessage).orders[place]);
}

/** What lieutenant `me` uses of an OM(depth) whose commander is the last of `path`. */
function uses(one: Run, path: readonly number[], me: number, depth: number): number {
  const own = told(one, path, me);
  if (depth === 0) return own;
  const others = Array.from({ length: one.nodes - 1 }, (_, i) => i + 1).filter(
    (node) => node !== me && !path.includes(node),
  );
  const values = [own, ...others.map((other) => uses(one, [...path, other], me, depth - 1))];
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
  '%i generals, OM(%i), %i traitors who say anything: each obeys what the recursion of the paper gives',
  (nodes, depth, traitors) => {
    for (const commander of ['loyal', 'traitor'] as const) {
      for (const loss of [0, 0.2]) {
        const plot = oralMessages({ nodes, depth, traitors, commander, loss });
        for (let trial = 0; trial < 10; trial++) {
          const one = run(plot, { trial });
          for (const [id, { byzantine, decided }] of one.end.nodes.entries()) {
            if (id > 0 && !byzantine)
              expect(decided, `node ${id}, trial ${trial}`).toBe(uses(one, [0], id, depth));
          }
        }
      }
    }
  },
);

test('it sends (n − 1) + (n − 1)(n − 2) + … orders, as the paper counts them, and says so', () => {
  // Worked out by hand: 3 + 3·2 = 9; 6 + 6·5 + 6·5·4 = 156; 9 + 9·8 + 9·8·7 = 585.
  for (const [nodes, depth, orders] of [
    [4, 0, 3],
    [4, 1, 9],
    [7, 2, 156],
    [10, 2, 585],
  ] as const) {
    const plot = oralMessages({ nodes, depth, traitors: 0 });
    const letters = run(plot).messages.map(
      ({ message }) => (message as unknown as OrdersMessage).orders.length,
    );
    expect(letters.reduce((sum, one) => sum + one, 0)).toBe(orders);
    const counted = { trials: 1, traffic: { sent: 0, lost: 0, delivered: 0 }, measured: {} };
    expect(oralMessages.means(plot.parameters as never, counted)).toEqual({ messages: orders });
  }
  // A lieutenant who says nothing leaves out the 2 that it would pass on; a commander, its 3.
  for (const [commander, orders] of [
    ['loyal', 7],
    ['traitor', 6],
  ] as const) {
    const plot = oralMessages({ nodes: 4, commander, strategy: 'silent' });
    const letters = run(plot).messages.map(
      ({ message }) => (message as unknown as OrdersMessage).orders.length,
    );
    expect(letters.reduce((sum, one) => sum + one, 0)).toBe(orders);
    expect(oralMessages.means(plot.parameters as never, {} as never)).toEqual({ messages: orders });
  }
});

describe('one traitor', () => {
  const plots = (nodes: number, depth: number) =>
    Array.from({ length: nodes }, (_, who) => who).flatMap((who) =>
      ([0, 1] as const).slice(who === 0 ? 1 : 0).map((order) => {
        return generals({
          nodes,
          depth,
          order,
          traitors: { [who]: (general: AnyRole) => anything(general) },
        });
      }),
    );

  test('among four: nothing that anybody can say breaks OM(1), in 8 ways for the commander and 3 · 2 · 4 for the others', () => {
    const found = plots(4, 1).map((plot) => everyRun(plot));
    expect(found.reduce((sum, { runs }) => sum + runs, 0)).toBe(32);
    for (const { runs, outcomes } of found) expect(outcomes.both).toEqual({ count: runs, broken: null });
  });

  test('among three breaks it, and so it does among four with nobody to pass the order on', () => {
    const broken = (nodes: number, depth: number) =>
      plots(nodes, depth).filter((plot) => everyRun(plot).outcomes.both.broken !== null).length;
    expect(broken(3, 1)).toBeGreaterThan(0);
    expect(broken(4, 0)).toBeGreaterThan(0);
  });

  test('who speaks twice, out of turn or nonsense is heard once, and then not', () => {
    const order = (orders: string) =>
      ({ action: 'send', to: 1, message: { type: 'Orders', orders } }) as const;
    const shouting = (...said: string[]): AnyRole => ({ start: () => [{}, ...said.map(order)] });
    const heard = (...said: string[]) =>
      run(generals({ nodes: 3, depth: 0, traitors: { 0: shouting(...said) } })).end.nodes[1]?.decided;
    expect(heard('1', '0')).toBe(1);
    expect(heard('11', 'x', '')).toBe(0);
    // A lieutenant who plays the commander.
    const usurper = generals({ nodes: 3, depth: 0, order: 1, traitors: { 2: shouting('0') } });
    expect(run(usurper).end.nodes[1]?.decided).toBe(1);
  });
});

test('two traitors among six, in three groups of two: the loyal ones are broken by what groups are told', () => {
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

test('a traitor may be silent to some', () => {
  const whispers = (general: AnyRole) => lying(general, (bit, to) => (to === 1 ? bit : null));
  const told = run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 0: whispers } })).messages.filter(
    ({ from }) => from === 0,
  );
  expect(told.map(({ to }) => to)).toEqual([1]);
  expect(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 0: silent } })).end.nodes[1]?.decided).toBe(
    0,
  );
});
