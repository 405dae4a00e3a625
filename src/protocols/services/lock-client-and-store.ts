import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import {
  checkFunction,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../../util/arguments/argument-checks.js';
import { type AnswerMessage, Ask, type AskMessage } from './service-interface.js';

/*
 * A counter in a store, protected by a lock so that one node at a time reads, increments and writes it. The lock has a
 * timeout, so that a crashed holder cannot keep it forever. A slow holder looks like a crashed one, so two nodes may
 * then hold the lock at once. The store prevents lost updates by checking fencing tokens (called sequencers in M.
 * Burrows, "The Chubby lock service for loosely-coupled distributed systems", OSDI 2006).
 */

/** The messages between lock clients and the store. */
export type StoreMessage =
  | { readonly type: 'Read'; readonly token: number }
  | { readonly type: 'Value'; readonly value: number }
  | { readonly type: 'Write'; readonly token: number; readonly value: number }
  | { readonly type: 'Written' }
  | { readonly type: 'Refused' };

/**
 * The state of a lock client: its activity, the token (its own, or that of the holder it waits for), and the value it
 * read.
 */
export interface LockUser {
  readonly doing: 'nothing yet' | 'asks' | 'waits' | 'reads' | 'works' | 'writes' | 'done';
  readonly token: number;
  readonly value: number;
}

export interface LockUserOptions {
  /** The id of the node that runs the store. */
  readonly store: number;
  /** The time at which it requests the lock, in ms after its start. */
  readonly at: number;
  /** The time between its read and its write, in ms. */
  readonly work: number;
  /** The time it waits for another holder before breaking the lock, in ms. */
  readonly timeout: number;
}

type UserMessage = AskMessage | AnswerMessage | StoreMessage;

/**
 * Creates a client role that increments a stored counter under a lock. Combine it with a service for `lock` using
 * `together`.
 *
 * @param options `store`: the store's node id; `at`, `work` and `timeout`: times in ms
 * @throws ArgumentError for a number out of range
 * @example
 * const user = lockUser({ store: 0, at: 0, work: 2, timeout: 10 });
 * const service = oneServer(lock);
 * const { end } = run(
 *   system({ nodes: 3, role: (id) => (id === 0 ? together({ store: store(), service }) : together({ user, service })) }),
 * );
 * (end.nodes[0].state as { store: Store }).store.value   // 2: both have added 1
 */
export function lockUser(options: LockUserOptions): Role<LockUser, UserMessage> {
  checkOptionNames('lockUser', options, ['store', 'at', 'work', 'timeout']);
  const store = checkInteger('store of lockUser', options.store, 0);
  const at = checkNumber('at of lockUser', options.at, 0);
  const work = checkNumber('work of lockUser', options.work, 0);
  const timeout = checkNumber('timeout of lockUser', options.timeout, 0);

  const acquire = (me: LockUser, { id }: { id: number }) =>
    [{ ...me, doing: 'asks' }, send<UserMessage>(id, Ask('acquire'))] as const;

  return role<LockUser, UserMessage>({
    needs: { noDuplicates: 'a duplicated read reply would make it increment the counter again' },
    start: () => [{ doing: 'nothing yet', token: 0, value: 0 }, setTimer('want', at)],
    timer: {
      want: acquire,
      work: (me) => [
        { ...me, doing: 'writes' },
        send(store, { type: 'Write', token: me.token, value: me.value + 1 }),
      ],
      // Assume that the holder has crashed, although it may only be slow.
      timeout: (me, { id }) => [{ ...me, doing: 'asks' }, send(id, Ask({ release: me.token }))],
    },
    on: {
      Answer: (me, { answer }, _, self) => {
        if (me.doing !== 'asks') return me;
        const { token, taken } = answer as { readonly token?: number; readonly taken?: number };
        if (token !== undefined) {
          return [{ ...me, doing: 'reads', token }, send(store, { type: 'Read', token })];
        }
        if (taken === undefined) return acquire(me, self);
        return [{ ...me, doing: 'waits', token: taken }, setTimer('timeout', timeout)];
      },
      Value: (me, { value }) => [{ ...me, doing: 'works', value }, setTimer('work', work)],
      Written: (me, _, __, { id }) => [{ ...me, doing: 'done' }, send(id, Ask({ release: me.token }))],
      // Another client broke the lock and has used the store since.
      Refused: (me, _, __, self) => acquire(me, self),
    },
  });
}

/** The state of a store: the counter, and the highest token it has seen. */
export interface Store {
  readonly value: number;
  readonly newest: number;
}

export interface StoreOptions {
  /** Decides whether to serve a request with `token`, given the `newest` token seen. Default: always. */
  readonly accepts?: (token: number, newest: number) => boolean;
}

/**
 * The fencing rule, which makes a lock with a timeout safe: reject any token older than the newest one seen.
 *
 * @example
 * fenced(1, 2)   // false: somebody has had the lock since
 */
export const fenced = (token: number, newest: number): boolean => token >= newest;

/**
 * Creates the role of a store that holds a counter for lock clients.
 *
 * @param options `accepts`: decides whether to serve a token, given the newest one seen
 * @throws ArgumentError if an option is unknown or `accepts` is not a function
 * @example
 * const careful = store({ accepts: fenced });
 * careful.start({ id: 0, nodes: 1, input: null })   // { value: 0, newest: 0 }
 */
export function store(options: StoreOptions = {}): Role<Store, StoreMessage> {
  checkOptionNames('store()', options, ['accepts']);
  const { accepts = () => true } = options;
  checkFunction('accepts of store()', accepts, 'from a token and the newest one to true or false');
  const refused = { type: 'Refused' } as const;
  return role<Store, StoreMessage>({
    start: () => ({ value: 0, newest: 0 }),
    on: {
      Read: ({ value, newest }, { token }, from) =>
        accepts(token, newest)
          ? [{ value, newest: Math.max(newest, token) }, send(from, { type: 'Value', value })]
          : [{ value, newest }, send(from, refused)],
      Write: (me, { token, value }, from) =>
        accepts(token, me.newest)
          ? [{ ...me, value }, send(from, { type: 'Written' })]
          : [me, send(from, refused)],
    },
  });
}
