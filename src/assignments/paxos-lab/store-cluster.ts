import type { FaultOptions } from '../../model/faults.js';
import type { NetworkOptions } from '../../model/network.js';
import { type AnyRole, checkRole } from '../../model/role.js';
import type { End, System } from '../../model/system.js';
import { checkInteger, checkOptionNames, checkRecord } from '../../util/arguments/argument-checks.js';
import { buildStore, countAnswers, createScripts } from './store-system.js';

/** The options of {@link storeCluster}. */
export interface StoreClusterOptions {
  /** The number of clients, from 1 to 4. Default: 2. */
  readonly clients?: number;
  /** The number of calls that each client makes, one after another, from 1 to 200. Default: 3. */
  readonly calls?: number;
  /** The network, as for `system`. Default: no loss, and delays of 1 to 5 ms. */
  readonly network?: NetworkOptions;
  /** The crashes of servers, as for `system`. Default: none. */
  readonly faults?: FaultOptions;
  /** The time in ms at which runs are stopped. Default: 2,000. */
  readonly until?: number;
}

/**
 * Runs a key-value store of lab 1 on three servers, with the lab's clients, which runs show as node 3. The system has the
 * outcomes `answered` (every call is answered), `linearizable`, and `success` (both).
 *
 * @param server the role of each server
 * @throws ArgumentError if `server` is not a role, or an option is unknown or out of range
 * @example
 * const silent = role({ start: () => ({}), on: { Call: (me) => me } });
 * const { outcomes } = run(storeCluster(silent));
 * [outcomes.answered, outcomes.linearizable]   // [false, true]
 */
export function storeCluster(
  server: AnyRole,
  options: StoreClusterOptions = {},
): System<'success' | 'answered' | 'linearizable'> {
  checkRole('The server of storeCluster()', server);
  checkOptionNames('storeCluster()', options, ['clients', 'calls', 'network', 'faults', 'until']);
  const { clients = 2, calls = 3, until = 2000, ...conditions } = options;
  checkInteger('`clients` of storeCluster()', clients, 1, 4);
  checkInteger('`calls` of storeCluster()', calls, 1, 200);
  if (options.network !== undefined)
    checkRecord('`network` of storeCluster()', options.network, 'an object such as { loss: 0.1 }');
  const store = buildStore(server, createScripts(clients, calls), { ...conditions, until });
  const { linearizable } = store.outcomes;
  const answered = (end: End): boolean => countAnswers(end) === clients * calls;
  return {
    ...store,
    outcomes: { success: (end) => answered(end) && linearizable(end), answered, linearizable },
  };
}
