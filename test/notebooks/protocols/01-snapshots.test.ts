import { expect, test } from 'vitest';
import {
  always,
  type Context,
  consistentCut,
  crossing,
  cutAt,
  cutWhen,
  type End,
  explore,
  fuzz,
  type Run,
  range,
  run,
  solve,
  sometimes,
} from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

interface Branch {
  readonly balance: number;
  readonly recorded: number | null;
  readonly inTransit: readonly number[];
}

const {
  bank,
  ring,
  complete,
  rules,
  literal,
  recordState,
  sendMarkers,
  isFinished,
  conserved,
  finished,
  search,
  searches,
  moments,
  overtaken,
  recordedMoney,
  lossyBank,
  openingBank,
  runOpening,
} = await evaluateCells('01', [
  'record-code',
  'bank',
  'rules',
  'literal',
  'explore-claims',
  'moments',
  'overtaken',
  'lossyBank',
  'openingBank',
  'runOpening',
]);

const listVerdicts = (found: { properties: readonly { verdict: string }[] }) =>
  found.properties.map(({ verdict }) => verdict);
const sum = (numbers: readonly number[]) => numbers.reduce((total, next) => total + next, 0);

/** Each account pays its neighbours in turn, at intervals that `variant` varies. */
const listOrders = (graph: number[][], transfers: number, variant = 0) =>
  graph.flatMap((outgoing, from) =>
    range(1, transfers, 1).map((amount) => ({
      from,
      to: outgoing[amount % outgoing.length],
      amount,
      wait: 0.1 + 0.3 * ((variant * (from + amount)) % 7),
    })),
  );
const line = [[1], [0, 2], [1]];
const recordsChannel = sometimes('a payment is recorded in transit', ({ nodes }: End<Branch>) =>
  nodes.some(({ state }) => state?.inTransit.length > 0),
);
const properties = [conserved, finished, recordsChannel];
const busyRuns: Run[] = range(1, 7, 1).map((variant) =>
  run(bank(complete(4), { orders: listOrders(complete(4), 4, variant), initiators: [0, 2] })),
);

test.each([
  ['a ring of four with two initiators', bank(ring(4), { initiators: [0, 2] })],
  ['a line of three with two payments each', bank(line, { orders: listOrders(line, 2) })],
])(
  'the Chandy-Lamport snapshot records the correct total of money and terminates in every execution of %s',
  (_, accounts) => {
    const found = explore(accounts, { properties });
    expect(found.properties.map(({ verdict }) => verdict)).toEqual(['holds', 'holds', 'found']);
  },
);

test('fuzzing the snapshot algorithm on five fully connected nodes finds no violation', () => {
  const accounts = bank(complete(5), { orders: listOrders(complete(5), 3), initiators: [0, 3] });
  const found = fuzz(accounts, { properties, faults: {}, limits: { steps: 10_000 } });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(['open', 'open', 'found']);
});

test('the recorded cut is consistent, and each process records the payments that cross it', () => {
  for (const one of busyRuns) {
    const { cut } = cutWhen(one, ({ recorded }: Branch) => recorded !== null);
    const payments = crossing(one, cut).filter(
      ({ message }) => (message as { type: string }).type === 'Transfer',
    );
    expect(consistentCut(one, cut)).toBe(true);
    expect(one.end.nodes.map(({ state }) => (state as Branch).inTransit.length)).toEqual(
      one.end.nodes.map((_, id) => payments.filter(({ to }) => to === id).length),
    );
  }
});

test('polling at one instant never counts money twice but misses some, and polling at different times does both', () => {
  const execution = runOpening(openingBank);
  const poll = (times: number[]) => sum(cutAt<Branch>(execution, times).states.map(({ balance }) => balance));
  const times = range(0.5, 8.5, 1);
  const simultaneous = times.map((time) => poll([time, time]));
  expect([Math.min(...simultaneous), Math.max(...simultaneous)]).toEqual([15, 20]);
  expect(Math.max(...times.map((time) => poll([0.5, time])))).toBeGreaterThan(20);
});

test('A has more than B in the snapshot, but at no instant of the run', async () => {
  const { pairRun } = await evaluateCells('01', ['pairRun']);
  expect((pairRun as Run).end.nodes.map(({ state }) => (state as Branch).recorded)).toEqual([10, 8]);
  const balances = (moments as string[]).map((text) => text.split(' and ').map(Number));
  expect(balances.filter(([a, b]) => a! > b!)).toEqual([]);
});

test('of the searches in the table, only that without FIFO channels finds a wrong total', () => {
  expect(Object.values(searches).map((found) => listVerdicts(found as never).join())).toEqual([
    'holds,holds',
    'holds,holds',
    'holds,holds',
    'violated,holds',
  ]);
});

test.each([
  ['a ring', bank(ring(3))],
  ['a complete network', bank(complete(3))],
  ['a ring in which all initiate', bank(ring(3), { initiators: [0, 1, 2] })],
])('the search of %s reaches a state with a payment recorded in transit', (_, accounts) => {
  expect(listVerdicts(explore(accounts, { properties: [recordsChannel] }))).toEqual(['found']);
});

const NETWORKS: [string, number[][]][] = [
  ['a pair', ring(2)],
  ['a ring of three', ring(3)],
  ['a line of three', line],
];

test.each(NETWORKS)(
  'without FIFO channels, a snapshot of %s can show too little and too much',
  (_, graph) => {
    const total = 10 * graph.length;
    const witnesses = [-1, 1].map((sign) =>
      sometimes(
        `sign ${sign}`,
        (end: End<Branch>) => isFinished(end) && Math.sign(recordedMoney(end) - total) === sign,
      ),
    );
    const found = explore(bank(graph, { fifo: false }), { properties: witnesses });
    expect(listVerdicts(found)).toEqual(['found', 'found']);
  },
);

test.each(NETWORKS)(
  'with the literal rule 2 and one initiator, no snapshot of %s ever finishes',
  (_, graph) => {
    for (const initiator of graph.keys()) {
      const accounts = bank(graph, { handlers: literal, initiators: [initiator] });
      expect(listVerdicts(search(accounts))).toEqual(['holds', 'violated']);
      const neverFinishes = always('unfinished', (end) => !isFinished(end));
      expect(listVerdicts(explore(accounts, { properties: [neverFinishes] }))).toEqual(['holds']);
    }
  },
);

test.each([
  [[0], true],
  [[1], false],
  [[1, 2], false],
  [[0, 2], true],
])('on the path A to B to C, the initiators %j reach everybody and finish: %s', (initiators, finishes) => {
  const path = bank([[1], [2], []], { orders: [], initiators });
  expect(listVerdicts(search(path))).toEqual(['holds', finishes ? 'holds' : 'violated']);
});

test.each([
  [2, 2],
  [3, 2],
  [3, 0.1],
])(
  'a snapshot of %i processes with a delay of %f ms finishes only if every marker arrives',
  (nodes, delay) => {
    const { outcomes } = solve(bank(complete(nodes), { loss: 0.1, delay }));
    for (const loss of [0, 0.1, 0.4])
      expect(outcomes.finished?.at(loss).value).toBeCloseTo((1 - loss) ** (nodes * (nodes - 1)), 12);
  },
);

test.each([
  [2, 0.4],
  [3, 0.2],
  [4, 0.1],
])('a snapshot of %i processes that finishes at a loss of %f finds the money that is left', (nodes, loss) => {
  const ends = range(1, 300, 1)
    .map((seed) => run(lossyBank({ nodes, loss }), { seed }).end as End<Branch>)
    .filter(isFinished);
  for (const end of ends) expect(recordedMoney(end)).toBe(sum(end.nodes.map(({ state }) => state.balance)));
  expect(ends.filter((end) => recordedMoney(end) < 10 * nodes).length).toBeGreaterThan(10);
});

test('whenever the transfers are made, a finished snapshot lacks exactly those that were sent before the cut and lost', () => {
  const places = new Set<boolean>();
  for (const seed of range(1, 200, 1)) {
    const one = run(bank(line, { orders: listOrders(line, 4, seed), loss: 0.15 }), { seed });
    if (!isFinished(one.end)) continue;
    const { cut } = cutWhen(one, ({ recorded }: Branch) => recorded !== null);
    const lost = one.messages.filter((message) => message.lost);
    const early = lost.filter(({ from, sentBy }) => sentBy! < cut[from]!);
    for (const message of lost) places.add(early.includes(message));
    expect(recordedMoney(one.end)).toBe(
      30 - sum(early.map(({ message }) => (message as { amount: number }).amount)),
    );
  }
  expect(places.size).toBe(2);
});

test.each([1.5, 2, 3])(
  'a payment at %f ms between the recording and the marker is counted twice or not at all',
  (wait) => {
    const createVariant = (first: typeof recordState, second: typeof recordState) => ({
      ...rules,
      timer: {
        ...rules.timer,
        begin(me: Branch, node: Context<never>) {
          first(me, node);
          node.setTimer('later', 2.5);
        },
        later: second,
      },
    });
    const send = (_: Branch, node: unknown) => sendMarkers(node);
    const orders = [{ from: 0, to: 1, amount: 3, wait }];
    const count = (handlers: unknown) => recordedMoney(run(bank(ring(2), { orders, handlers })).end);
    const variants = [rules, createVariant(recordState, send), createVariant(send, recordState)];
    expect(variants.map(count)).toEqual([20, 23, 17]);
  },
);

test('in the scripted run, the marker overtakes a transfer, which the snapshot misses', () => {
  const [transfer, marker] = overtaken.messages;
  expect([transfer.message.type, marker.message.type]).toEqual(['Transfer', 'Marker']);
  expect(marker.arrived).toBeLessThan(transfer.arrived);
  expect(recordedMoney(overtaken.end)).toBe(20 - transfer.message.amount);
});

test('the reordered run differs from the original by one swap of adjacent events', async () => {
  const { pairRun, swapped } = await evaluateCells('01', ['pairRun', 'swapped']);
  const listTransferEvents = ({ events, messages }: Run) => {
    const transfers = messages.filter(({ message }) => (message as { type: string }).type === 'Transfer');
    return events
      .filter(({ index }) => transfers.some(({ sentBy, receivedBy }) => [sentBy, receivedBy].includes(index)))
      .map(({ node, kind }) => [node, kind]);
  };
  const [first, second, ...rest] = listTransferEvents(pairRun);
  expect(listTransferEvents(swapped)).toEqual([second, first, ...rest]);
});

test('a ring has more states without FIFO channels, although the search in the table stops after fewer', () => {
  expect(searches['ring, not FIFO'].stopped).toBe('decided');
  expect(searches['ring, not FIFO'].states).toBeLessThan(searches.ring.states);
  expect(explore(bank(ring(3), { fifo: false })).states).toBeGreaterThan(searches.ring.states);
});
