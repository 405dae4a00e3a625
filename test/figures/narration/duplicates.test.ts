/** A duplicate is the network's doing, and no text blames the sender for it. */
import { expect, test } from 'vitest';
import {
  always,
  counterexample,
  eventList,
  explain,
  machine,
  minimize,
  type Run,
  run,
  spaceTime,
  system,
} from '../../../src/index.js';
import { labelsOf } from '../inspect-figure.js';

type Account = { charged: number };

/** Node 0 sends `Pay` to node 1 this many times. */
function createPayment(sends: number, duplication: number) {
  const role = machine<Account, { type: 'Pay' }>({
    state: () => ({ charged: 0 }),
    start(_, node) {
      for (let i = 0; node.id === 0 && i < sends; i++) node.send(1, { type: 'Pay' });
    },
    on: {
      Pay(me) {
        me.charged++;
      },
    },
  });
  return system({ nodes: 2, role, network: { duplication } });
}

const chargedOnce = always<Account>('charged once', ({ nodes }) => (nodes[1]?.state?.charged ?? 0) < 2);

test("a run marks the network's copies, but not a message that the handler sends twice", () => {
  const listMarks = (sends: number, duplication: number) =>
    run(createPayment(sends, duplication)).messages.map(({ duplicatedAt }) => duplicatedAt);
  expect(listMarks(2, 0)).toEqual([undefined, undefined]);
  expect(listMarks(2, 1)).toEqual([undefined, 0, undefined, 0]);
  expect(explain(run(createPayment(2, 0))).lines[0]).toContain('sends Pay to node 1 (2 times)');
});

test('the explanation, the diagram and the list of events say that the network made the copy', () => {
  const paid = run(createPayment(1, 1));
  expect(explain(paid).lines.slice(0, 2)).toEqual([
    'Node 0 starts and sends Pay to node 1.',
    'The network duplicates Pay from node 0 to node 1.',
  ]);
  expect(spaceTime(paid).caption).toContain('“Pay” from node 0 to node 1 is duplicated');
  expect(labelsOf(spaceTime(paid))).toContain('Pay (copy)');
  expect(eventList(paid).events[0]?.does).toEqual([
    'sends Pay to node 1',
    'the network adds a copy of Pay to node 1',
  ]);
});

test('a caption calls a duplicated message lost only if both copies are', () => {
  const describe = (...lose: number[]): string => spaceTime(run(createPayment(1, 1), { lose })).caption;
  for (const copy of [1, 2])
    expect(describe(copy)).toContain('; a copy of “Pay” from node 0 to node 1 is lost');
  expect(describe(1, 2)).toContain('; “Pay” from node 0 to node 1 is lost');
});

test('an explanation calls a duplicated message lost only if both copies are', () => {
  const describe = (...lose: number[]) => explain(run(createPayment(1, 1), { lose })).lines;
  for (const copy of [1, 2]) expect(describe(copy)).toContain('A copy of Pay from node 0 to node 1 is lost.');
  expect(describe(1, 2)).toContain('The messages Pay from node 0 to node 1 (2 times) are lost.');
});

test("a counterexample's caption names the duplication that causes it", () => {
  const found = counterexample(createPayment(1, 0), chargedOnce, { faults: { duplicate: 1 } });
  expect(spaceTime(found).caption).toContain('“Pay” from node 0 to node 1 is duplicated');
});

test('minimize keeps the duplicate, also in a saved run that does not mark it', () => {
  const payment = createPayment(1, 1);
  const marked = run(payment);
  const saved: Run = JSON.parse(
    JSON.stringify(marked, (key, value) => (key === 'duplicatedAt' ? undefined : value)),
  );
  for (const one of [marked, saved]) {
    const moves = minimize(payment, one, chargedOnce).moves.map(({ move }) => move);
    expect(moves.filter((move) => move !== 'start').sort()).toEqual(['deliver', 'deliver', 'duplicate']);
  }
});
