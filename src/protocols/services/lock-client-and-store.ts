import { send, setTimer } from '../../model/actions.js';
import { type Role, role } from '../../model/role.js';
import { checkFunction, checkInteger, checkNumber, checkOptionNames } from '../../util/argument-checks.js';
import { type AnswerMessage, Ask, type AskMessage } from './service-interface.js';

/*
 * A counter in a store, and a lock, so that only one node at a time reads it, adds 1 and writes it back. A holder who has
 * crashed must not keep the lock for ever, so there is a timeout; and as nobody can tell a crashed holder from a slow one,
 * two may then hold it at once. A store that looks at the lock's tokens sees to it that this does no harm (M. Burrows, "The
 * Chubby lock service for loosely-coupled distributed systems", OSDI 2006, calls them sequencers; others, fencing tokens).
 */

/** What users and the store say to each other. */
export type StoreMessage =
  | { readonly type: 'Read'; readonly token: number }
  | { readonly type: 'Value'; readonly value: number }
  | { readonly type: 'Write'; readonly token: number; readonly value: number }
  | { readonly type: 'Written' }
  | { readonly type: 'Refused' };

/** A user of the lock: what it is doing; with which token, its own or that of whom it waits for; and what it has read. */
export interface LockUser {
  readonly doing: 'nothing yet' | 'asks' | 'waits' | 'reads' | 'works' | 'writes' | 'done';
  readonly token: number;
  readonly value: number;
}

export interface LockUserOptions {
  /** The node that has the store. */
  readonly store: number;
  /** When it wants to add 1, in ms after its start. */
  readonly at: number;
  /** How long that takes it, between reading and writing, in ms. */
  readonly work: number;
  /** How long it waits for a holder before it takes the lock away, in ms. */
  readonly timeout: number;
}

type UserMessage = AskMessage | AnswerMessage | StoreMessage;

/**
 * A node that adds 1 to a stored counter, under a lock. It plays this `together` with a service that keeps a `lock`.
 *
 * @param options `store`: the node that has it; `at`, `work`, `timeout`: in ms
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
    needs: { noDuplicates: 'to a copy of what it has read it adds 1 again' },
    start: () => [{ doing: 'nothing yet', token: 0, value: 0 }, setTimer('want', at)],
    timer: {
      want: acquire,
      work: (me) => [
        { ...me, doing: 'writes' },
        send(store, { type: 'Write', token: me.token, value: me.value + 1 }),
      ],
      // The holder must have crashed. (Must it?)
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
      // Somebody has taken its lock away, and has been here since.
      Refused: (me, _, __, self) => acquire(me, self),
    },
  });
}

/** A store: the counter, and the newest token it has seen. */
export interface Store {
  readonly value: number;
  readonly newest: number;
}

export interface StoreOptions {
  /** Whether to serve who comes with this token, when `newest` is the newest one seen. Default: everybody. */
  readonly accepts?: (token: number, newest: number) => boolean;
}

/**
 * The rule that makes a lock with a timeout safe: a store refuses a token that is older than one it has seen.
 *
 * @example
 * fenced(1, 2)   // false: somebody has had the lock since
 */
export const fenced = (token: number, newest: number): boolean => token >= newest;

/**
 * A store with a counter that is used under a lock.
 *
 * @param options `accepts`: whether to serve who comes with this token, when the newest one seen is that
 * @throws ArgumentError for an unknown option, or where accepts is no function
 * @example
 * const careful = store({ accepts: fenced });
 * careful.start({ id: 0, nodes: 1, input: null })   // { value: 0, newest: 0 }
 */
export function store(options: StoreOptions = {}): Role<Store, StoreMessage> {
  checkOptionNames('store', options, ['accepts']);
  const { accepts = () => true } = options;
  checkFunction('accepts of store', accepts, 'from a token and the newest one to true or false');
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
