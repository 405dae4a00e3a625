import type { SequentialObject } from '../../model/sequential-object.js';
import type { Value } from '../../model/values/value.js';

/**
 * A read/write register with the initial value 0.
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
 * An append-only list. Each operation appends an item and returns its 1-based position.
 *
 * @example
 * list.apply(['tea'], 'coffee')   // [['tea', 'coffee'], 2]
 */
export const list: SequentialObject<readonly Value[], Value> = {
  name: 'list',
  first: [],
  apply: (items, item) => [[...items, item], items.length + 1],
};

/** The state of a lock: the token of the latest grant, and whether the lock is held. */
export interface Lock {
  readonly token: number;
  readonly held: boolean;
}

export type LockOperation = 'acquire' | { readonly release: number };

/**
 * An exclusive lock with fencing tokens. `acquire` returns a token one higher than the last, or the current holder's
 * token if the lock is taken. `release` must name the current token, so a waiter can break the lock of a failed holder,
 * and a stale release has no effect.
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
