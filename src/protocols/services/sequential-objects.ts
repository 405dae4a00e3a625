import type { SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/value.js';

/**
 * A register: one value, at first 0, to be read or written.
 *
 * @example
 * register.apply(0, { write: 5 })   // [5, 'written']
 * register.apply(5, 'read')         // [5, 5]
 */
export const register: SequentialObject<Value, 'read' | { readonly write: Value }> = {
  name: 'register',
  first: 0,
  apply: (value, operation) => (operation === 'read' ? [value, value] : [operation.write, 'written']),
};

/**
 * A list that things are put at the end of; the answer is the place, from 1.
 *
 * @example
 * list.apply(['tea'], 'coffee')   // [['tea', 'coffee'], 2]
 */
export const list: SequentialObject<readonly Value[], Value> = {
  name: 'list',
  first: [],
  apply: (items, item) => [[...items, item], items.length + 1],
};

/** A lock: how often it has been given to somebody, and whether that one still has it. */
export interface Lock {
  readonly token: number;
  readonly held: boolean;
}

export type LockOperation = 'acquire' | { readonly release: number };

/**
 * A lock for one at a time. Who acquires it gets a token, one more than the holder before; or hears with whose token it is
 * taken. To release it one says the token: so a waiting node can take it away from a holder who is gone, and who comes too
 * late releases nothing.
 *
 * @example
 * lock.apply({ token: 0, held: false }, 'acquire')      // [{ token: 1, held: true }, { token: 1 }]
 * lock.apply({ token: 1, held: true }, 'acquire')       // [{ token: 1, held: true }, { taken: 1 }]
 * lock.apply({ token: 1, held: true }, { release: 1 })  // [{ token: 1, held: false }, 'released']
 */
export const lock: SequentialObject<Lock, LockOperation> = {
  name: 'lock',
  first: { token: 0, held: false },
  apply: (me, operation) => {
    if (operation === 'acquire') {
      const token = me.token + 1;
      return me.held ? [me, { taken: me.token }] : [{ token, held: true }, { token }];
    }
    const isHolder = me.held && operation.release === me.token;
    return isHolder ? [{ ...me, held: false }, 'released'] : [me, 'too late'];
  },
};
