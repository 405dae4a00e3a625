import { together } from '../model/compose-roles.js';
import type { Crash } from '../model/faults.js';
import { constant, type Delay } from '../model/network.js';
import { type End, type System, system } from '../model/system.js';
import { replicatedLog } from '../protocols/paxos/replicated-log.js';
import {
  lockUser,
  type Store,
  type StoreOptions,
  store,
} from '../protocols/services/lock-client-and-store.js';
import { lock } from '../protocols/services/sequential-objects.js';
import { oneServer } from '../protocols/services/single-server.js';
import { replicated } from '../protocols/services/state-machine-replication.js';
import { checkChoice, checkNumber, checkOptionNames } from '../util/arguments/argument-checks.js';

const STORE = 3;
/** The times at which the two clients request the lock, and the time each needs it, in ms. */
const WANTS = [1, 2];
const WORK = 2;

export interface LockedCounterOptions extends StoreOptions {
  /** Where the lock is kept: on node 0 ('server'), or on all nodes through a replicated log ('log'). Default 'server'. */
  readonly kept?: 'server' | 'log';
  /** The time a client waits for the other before breaking the lock, in ms. Default 6. */
  readonly timeout?: number;
  /** The message delay. Default: `constant(1)`. */
  readonly delay?: Delay | number | string;
  /** The crashes. Default: none. */
  readonly crash?: readonly Crash[];
}

/**
 * Creates a system in which two clients each increment a counter under a lock with a timeout (slide "Consensus
 * Problem"). Node 0 keeps the lock, nodes 1 and 2 are the clients, and node 3 has the store. The outcome `lost` holds
 * if the counter does not end at 2.
 *
 * @param options `accepts`: which tokens the store serves; `kept`: where the lock is kept; `timeout`: in ms
 * @throws ArgumentError for an unknown option, or one out of range
 * @example
 * sample(lockedCounter({ delay: exponential(2) })).lost.rate                                      // about 0.053
 * sample(lockedCounter({ delay: exponential(2), accepts: fenced })).lost.rate   // 0
 */
export function lockedCounter(options: LockedCounterOptions = {}): System<'lost'> {
  checkOptionNames('lockedCounter', options, ['accepts', 'kept', 'timeout', 'delay', 'crash']);
  const { accepts, delay = constant(1), crash = [] } = options;
  const kept = checkChoice('kept of lockedCounter', options.kept ?? 'server', ['server', 'log']);
  const timeout = checkNumber('timeout of lockedCounter', options.timeout ?? 6, 0);
  const service =
    kept === 'log'
      ? { service: replicated(lock), log: replicatedLog({ timeout }) }
      : { service: oneServer(lock) };
  return system({
    name: 'locked-counter',
    nodes: 4,
    role: (id) => {
      if (id === STORE)
        return together({ ...service, store: store(accepts === undefined ? {} : { accepts }) });
      const at = WANTS[id - 1];
      return at === undefined
        ? together(service)
        : together({ ...service, user: lockUser({ store: STORE, at, work: WORK, timeout }) });
    },
    network: { delay },
    faults: { crash },
    outcomes: {
      lost: ({ nodes }: End) => (nodes[STORE]?.state as { store: Store } | null)?.store.value !== 2,
    },
  });
}
