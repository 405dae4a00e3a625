import { expect, test } from 'vitest';
import { scriptedRun } from '../../../src/index.js';
import { evaluateCells } from '../evaluate-cells.js';

test('claim 1: a single bank that commits after a timeout can disagree with the coordinator', async () => {
  const { transaction, participant, adopt } = await evaluateCells('02', [
    'transaction',
    'participant',
    'adopt',
  ]);
  const timeout = (me: { status: string }, node: unknown) =>
    me.status === 'uncertain' ? adopt(me, node, 'commit') : participant.timer.timeout(me, node);
  const { end } = scriptedRun(
    transaction(['yes'], { bank: { ...participant, timer: { timeout } } }),
    ['coordinator -> bank: Prepare', 'coordinator times out', 'bank times out'],
    { names: ['coordinator', 'bank'] },
  );
  expect(end.nodes.map(({ decided }) => decided)).toEqual(['abort', 'commit']);
});

test('claim 3: the fenced store accepts a write after the next lease is granted, and loses no increment', async () => {
  const { counterSystem, fencedStore, storeAt } = await evaluateCells('02', [
    'counterSystem',
    'fencedStore',
    'storeAt',
  ]);
  const read = (client: string) => [`${client} -> store: Read`, `store -> ${client}: Value`];
  const write = (client: string) => [`${client} times out`, `${client} -> store: Write`];
  const script = [
    'A, B -> server: Acquire',
    'server -> A: Grant',
    ...read('A'),
    'server times out',
    'server -> B: Grant',
    ...write('A'),
    ...read('B'),
    ...write('B'),
  ];
  const { end } = scriptedRun(counterSystem(fencedStore), script, { names: ['server', 'A', 'B', 'store'] });
  expect(storeAt(end)).toMatchObject({ writes: 2, counter: 2 });
});
