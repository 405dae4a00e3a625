import { expect, test } from 'vitest';
import { type End, explore, machine, run, sometimes, system } from '../../../dist/index.js';
import { evaluateCells } from '../evaluate-cells.js';

const { lockServer, client, plainStore, fencedStore, lockProperties, counterSystem, storeAt } =
  await evaluateCells('02', [
    'lockServer',
    'client',
    'plainStore',
    'fencedStore',
    'lockProperties',
    'counterSystem',
    'storeAt',
  ]);

const twoHolders = sometimes(
  'A and B both believe that they hold the lease',
  ({ nodes }: End<{ token: number | null }>) => Boolean(nodes[1]?.state?.token && nodes[2]?.state?.token),
);

test.each([
  ['without fencing', plainStore, 'violated'],
  ['with fencing', fencedStore, 'holds'],
])(
  'three clients with overlapping leases lose an increment only without fencing (%s)',
  (_, store, verdict) => {
    const roles = [lockServer, client, client, store, client];
    const threeClients = system({ nodes: 5, role: (id) => roles[id], inputs: [null, 1, 1, null, 1] });
    const { properties } = explore(threeClients, { properties: [...lockProperties, twoHolders] });
    expect(properties.map((one) => one.verdict)).toEqual([verdict, 'found', 'found']);
  },
);

test.each([
  { workOfA: 1, plain: [2, 2], fenced: [2, 2] },
  { workOfA: 6, plain: [2, 1], fenced: [1, 1] },
  { workOfA: 9, plain: [2, 1], fenced: [1, 1] },
  { workOfA: 500, plain: [2, 1], fenced: [1, 1] },
])(
  'after a pause of $workOfA ms, the writes and the counter are $plain without fencing, and $fenced with it',
  ({ workOfA, plain, fenced }) => {
    const results = [plainStore, fencedStore].map((store) => {
      const { writes, counter } = storeAt(run(counterSystem(store, { workOfA })).end);
      return [writes, counter];
    });
    expect(results).toEqual([plain, fenced]);
  },
);

test('a store without tokens that refuses a write after the counter has changed is as safe as fencing', () => {
  type Message =
    | { type: 'Read' }
    | { type: 'Refused' }
    | { type: 'Value'; value: number }
    | { type: 'Write'; value: number };
  const conditionalStore = machine<{ counter: number; writes: number }, Message>({
    state: () => ({ counter: 0, writes: 0 }),
    on: {
      Read(me, _, from, node) {
        node.send(from, { type: 'Value', value: me.counter });
      },
      Write(me, { value }, from, node) {
        const valueRead = value - 1;
        if (valueRead !== me.counter) {
          node.send(from, { type: 'Refused' });
          return;
        }
        me.counter = value;
        me.writes += 1;
      },
    },
  });
  const listVerdicts = (store: unknown) =>
    explore(counterSystem(store), { properties: lockProperties }).properties.map((one) => one.verdict);
  expect(listVerdicts(conditionalStore)).toEqual(['holds', 'found']);
  expect(listVerdicts(fencedStore)).toEqual(['holds', 'found']);
  expect(listVerdicts(plainStore)).toEqual(['violated', 'found']);
});
