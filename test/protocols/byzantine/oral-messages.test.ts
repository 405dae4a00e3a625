import { describe, expect, test } from 'vitest';
import { everyRun } from '../../../src/engines/simulate/enumerate-runs.js';
import { run } from '../../../src/engines/simulate/run.js';
import { generals, oralMessages } from '../../../src/experiments/byzantine/oral-messages.js';
import { decide } from '../../../src/model/actions.js';
import { type AnyRole, normalizeStep } from '../../../src/model/role.js';
import { system } from '../../../src/model/system.js';
import { type OrdersMessage, oralGeneral } from '../../../src/protocols/byzantine/oral-messages.js';
import { anything, lying, silent } from '../../../src/protocols/byzantine/traitors.js';

test("OM(m) sends (n − 1) + (n − 1)(n − 2) + … orders, as in Lamport's paper, and means() reports that count", () => {
  // Worked out by hand: 3 + 3·2 = 9; 6 + 6·5 + 6·5·4 = 156; 9 + 9·8 + 9·8·7 = 585.
  for (const [nodes, depth, orders] of [
    [4, 0, 3],
    [4, 1, 9],
    [7, 2, 156],
    [10, 2, 585],
  ] as const) {
    const scenario = oralMessages({ nodes, depth, traitors: 0 });
    const orderCounts = run(scenario).messages.map(
      ({ message }) => (message as unknown as OrdersMessage).orders.length,
    );
    expect(orderCounts.reduce((sum, one) => sum + one, 0)).toBe(orders);
    const counted = { trials: 1, traffic: { sent: 0, lost: 0, delivered: 0 }, measured: {} };
    expect(oralMessages.means(scenario.parameters as never, counted)).toEqual({ messages: orders });
  }
  // A silent lieutenant omits the 2 orders that it would relay, and a silent commander omits its 3.
  for (const [commander, orders] of [
    ['loyal', 7],
    ['traitor', 6],
  ] as const) {
    const scenario = oralMessages({ nodes: 4, commander, strategy: 'silent' });
    const orderCounts = run(scenario).messages.map(
      ({ message }) => (message as unknown as OrdersMessage).orders.length,
    );
    expect(orderCounts.reduce((sum, one) => sum + one, 0)).toBe(orders);
    expect(oralMessages.means(scenario.parameters as never, {} as never)).toEqual({ messages: orders });
  }
});

test.each([2, 3, 4, 5])('%i loyal generals obey the order at any depth, also above nodes − 2', (nodes) => {
  for (let depth = 0; depth <= nodes + 1; depth++) {
    for (const order of [0, 1]) {
      const inputs = [order, ...Array(nodes - 1).fill(null)];
      const { end } = run(system({ nodes, role: oralGeneral(depth, 2), inputs }));
      const decisions = end.nodes.map(({ decided }) => decided);
      expect(decisions, `depth ${depth}`).toEqual(Array(nodes).fill(order));
    }
  }
});

describe('one traitor', () => {
  const listScenarios = (nodes: number, depth: number) =>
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

  test('among four generals cannot break OM(1) with any of the 32 possible behaviours', () => {
    const found = listScenarios(4, 1).map((scenario) => everyRun(scenario));
    expect(found.reduce((sum, { runs }) => sum + runs, 0)).toBe(32);
    for (const { runs, outcomes } of found) expect(outcomes.both).toEqual({ count: runs, broken: null });
  });

  test('breaks OM(1) with three generals, and OM(0) with four', () => {
    const countBroken = (nodes: number, depth: number) =>
      listScenarios(nodes, depth).filter((scenario) => everyRun(scenario).outcomes.both.broken !== null)
        .length;
    expect(countBroken(3, 1)).toBeGreaterThan(0);
    expect(countBroken(4, 0)).toBeGreaterThan(0);
  });

  test('cannot influence a lieutenant with repeated, malformed or out-of-turn orders', () => {
    const order = (orders: string) =>
      ({ action: 'send', to: 1, message: { type: 'Orders', orders } }) as const;
    const sending = (...said: string[]): AnyRole => ({ start: () => [{}, ...said.map(order)] });
    const decideAfter = (...said: string[]) =>
      run(generals({ nodes: 3, depth: 0, traitors: { 0: sending(...said) } })).end.nodes[1]?.decided;
    expect(decideAfter('1', '0')).toBe(1);
    expect(decideAfter('11', 'x', '')).toBe(0);
    // A lieutenant impersonates the commander.
    const usurper = generals({ nodes: 3, depth: 0, order: 1, traitors: { 2: sending('0') } });
    expect(run(usurper).end.nodes[1]?.decided).toBe(1);
  });
});

test('a traitor can omit its messages to some or all lieutenants', () => {
  const selective = (general: AnyRole) => lying(general, (bit, to) => (to === 1 ? bit : null));
  const sent = run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 0: selective } })).messages.filter(
    ({ from }) => from === 0,
  );
  expect(sent.map(({ to }) => to)).toEqual([1]);
  expect(run(generals({ nodes: 4, depth: 1, order: 1, traitors: { 0: silent } })).end.nodes[1]?.decided).toBe(
    0,
  );
});

test('a lieutenant of OM(2) obeys the majority of the majorities, not the orders that it received directly', () => {
  const { start, on, timer } = oralGeneral(2, 2);
  const self = { id: 1, nodes: 5, input: 0 } as const;
  /** Each round maps the senders to their orders. */
  const decideAfter = (...rounds: Record<number, string>[]) => {
    let step = normalizeStep(start(self));
    for (const round of rounds) {
      for (const [from, orders] of Object.entries(round))
        step = normalizeStep(on!.Orders!(step[0], { type: 'Orders', orders }, Number(from), self));
      step = normalizeStep(timer!.round!(step[0], self));
    }
    return step[1];
  };
  const direct: Record<number, string>[] = [{ 0: '1' }, { 2: '0', 3: '1', 4: '0' }];
  // 3 and 4 say that 2 relayed 1, which gives the votes 1, 1, 1 and 0. Without the word of 4, there is a tie.
  expect(decideAfter(...direct, { 2: '10', 3: '10', 4: '11' })).toEqual(decide(1));
  expect(decideAfter(...direct, { 2: '10', 3: '10' })).toEqual(decide(0));
});
