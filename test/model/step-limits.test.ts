// @module-tag long
import { expect, test } from 'vitest';
import { fuzz } from '../../src/engines/fuzz/fuzz.js';
import { always } from '../../src/engines/properties/properties.js';
import { run } from '../../src/engines/simulate/run.js';
import { type Action, send } from '../../src/model/actions.js';
import { type Context, machine } from '../../src/model/machine/machine.js';
import { role } from '../../src/model/role.js';
import { system } from '../../src/model/system.js';

type Data = { type: 'Data'; list?: number[] };
const data: Data = { type: 'Data' };

const LOOP =
  /^Node 0, start: .* in one step, which looks like an endless loop\. No message can arrive .* setTimer/;

const runStart = (start: (me: object, node: Context<Data>) => void) =>
  run(system({ nodes: 2, role: machine<object, Data>({ state: () => ({}), start, timer: { wake() {} } }) }));

const list = Array(100_000).fill(1);

test.each<[string, (node: Context<Data>) => void]>([
  ['sends', (node) => node.send(1, data)],
  ['sends large messages', (node) => node.toEveryone({ type: 'Data', list })],
  ['sets a timer', (node) => node.setTimer('wake', 1)],
])('a handler that %s in an endless loop is stopped', (_, act) => {
  expect(() =>
    runStart((_me, node) => {
      for (;;) act(node);
    }),
  ).toThrow(LOOP);
});

test('a handler that pushes onto its state in an endless loop is stopped', () => {
  const logger = machine<{ log: number[] }, never>({
    state: () => ({ log: [] }),
    start(me) {
      for (;;) me.log.push(1);
    },
  });
  expect(() => run(system({ nodes: 1, role: logger }))).toThrow(LOOP);
});

test('a pure handler that collects actions in an endless loop is stopped, but other code may create any number', () => {
  const start = (): [object, ...Action<Data>[]] => {
    const actions: Action<Data>[] = [];
    for (;;) actions.push(send(1, data));
  };
  expect(() => run(system({ nodes: 2, role: role<object, Data>({ start }) }))).toThrow(LOOP);
  expect(Array.from({ length: 600_000 }, () => send(1, data))).toHaveLength(600_000);
});

test('a handler may send more messages than a general does in oral messages of depth 4', () => {
  const { messages } = runStart((_me, node) => {
    for (let i = 0; node.id === 0 && i < 8000; i++) node.send(1, data);
  });
  expect(messages).toHaveLength(8000);
});

test('fuzz does not run an endless loop to its limit again while it shrinks the run', () => {
  let calls = 0;
  const late = machine<{ heard: number }, Data>({
    state: () => ({ heard: 0 }),
    start: (_me, node) => node.broadcast(data),
    timer: { wake() {} },
    on: {
      Data(me, _data, _from, node) {
        if (++me.heard < 3) return node.broadcast(data);
        for (; ; calls++) node.setTimer('wake', 1);
      },
    },
  });
  const properties = [always('anything', () => true)];
  expect(() => fuzz(system({ nodes: 2, role: late, inputs: [0, 0] }), { properties })).toThrow(
    /on Data: took more than 500,000/,
  );
  expect(calls).toBeLessThan(4_000_000);
});
