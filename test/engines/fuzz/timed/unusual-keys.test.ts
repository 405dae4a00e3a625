// @module-tag long
import { describe, expect, test } from 'vitest';
import {
  listParallel,
  listParts,
  readAt,
  rewrite,
} from '../../../../src/engines/fuzz/timed/message-parts.js';
import {
  attackIn,
  consistency,
  fuzz,
  machine,
  type Property,
  system,
  termination,
} from '../../../../src/index.js';

describe.each(['', 'type', 'length', 'constructor', 'toString', '__proto__', '[]', '0,1'])(
  'a message with a record that has the key %j',
  (key) => {
    const role = machine<{ bit: number }, { type: 'Orders'; byPath: Record<string, number> }, number>({
      state: ({ input }) => ({ bit: input }),
      start(_, node) {
        node.broadcast({ type: 'Orders', byPath: { [key]: node.input } });
        node.setTimer('end', 2);
      },
      on: {
        Orders(me, { byPath }) {
          if (byPath?.[key] === 1) me.bit = 1;
        },
      },
      timer: { end: (me, node) => node.decide(me.bit) },
    });
    const search = (property: Property, values: number[]) =>
      fuzz(system({ nodes: 3, role }), {
        properties: [property],
        faults: { byzantine: 1 },
        timing: 'synchronous',
        values,
        malformed: true,
        limits: { steps: 4_000 },
      });

    // With a single value, the adversary takes the entry for an ordinary number, which it mutates differently.
    test.each([[[0, 1]], [[0]]])('is mutated without an error, with the values %j', (values) => {
      const { stopped, handlerFailure } = search(termination, values);
      expect(stopped).toBe('steps');
      expect(handlerFailure).toBeFalsy();
    });

    test('can carry an attack', () => {
      expect(attackIn(search(consistency, [0, 1])).traitors).toHaveLength(1);
    });
  },
);

test('a record under the empty key is not mistaken for the message', () => {
  const message = { type: 'Orders', '': { type: 'inner', signers: [0] }, seals: ['a'] };
  expect(rewrite(message, (_, name) => (name === 'type' ? 'other' : undefined))).toMatchObject({
    type: 'Orders',
    '': { type: 'other' },
  });
  const parts = listParts(message);
  const seals = parts.find(({ name }) => name === 'seals')!;
  expect(listParallel(seals, parts)).toEqual([seals]);
});

test.each(['constructor', 'length'])('an empty list has no part called %s', (key) => {
  expect(readAt({ list: [] }, ['list', key])).toBeUndefined();
});
