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
import { oneServer } from '../protocols/services/one-server.js';
import { lock } from '../protocols/services/sequential-objects.js';
import { replicated } from '../protocols/services/state-machine-replication.js';
import { checkChoice, checkNumber, checkOptionNames } from '../util/argument-checks.js';

const STORE = 3;
/** When the two users want the lock, and how long one of them has it, in ms. */
const WANTS = [1, 2];
const WORK = 2;

export interface LockedCounterOptions extends StoreOptions {
  /** Who keeps the lock: node 0 alone, or all nodes, by a replicated log. Default 'server'. */
  readonly kept?: 'server' | 'log';
  /** How long one waits for the other before it takes the lock away, in ms. Default 6. */
  readonly timeout?: number;
  /** Default: constantly 1 ms. */
  readonly delay?: Delay;
  /** Default: none. */
  readonly crash?: readonly Crash[];
}

/**
 * Two nodes that each add 1 to a counter, under a lock with a timeout (slide "Consensus Problem": who gets the lock first?).
 * Node 0 keeps the lock, nodes 1 and 2 use it, node 3 has the store. The addition of one is `lost` where the counter
 * comes to less than 2.
 *
 * @param options `accepts`: which tokens the store serves; `kept`: by whom the lock is kept; `timeout`: in ms; `delay`;
 *   `crash`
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
