import type { Delay } from '../../model/network.js';
import type { AnyRole } from '../../model/role.js';
import { system } from '../../model/system.js';
import { createTraitors, withRandomBit } from './assign-traitors.js';
import { agreementOutcomes } from './interactive-consistency.js';
import type { Strategy } from './traitor-strategies.js';
import type { Traitors } from './worst-case-search.js';

/**
 * Creates the system options for a synchronous binary consensus protocol with random inputs and traitors.
 *
 * @param given the loyal role, whose input is its bit
 */
export function createVotingOptions(
  name: string,
  given: AnyRole,
  options: {
    readonly nodes: number;
    readonly traitors: readonly number[];
    readonly strategy: Strategy;
    readonly delay: Delay;
  },
) {
  const { nodes, traitors, strategy, delay } = options;
  const loyal = withRandomBit(given);
  const parts = (byzantine: Traitors) => ({
    nodes,
    role: loyal,
    inputs: Array.from({ length: nodes }, () => 0),
    network: { delay },
    faults: { byzantine },
    outcomes: agreementOutcomes,
  });
  return parts(
    createTraitors({
      nodes,
      traitors,
      strategy,
      byClock: true,
      outcome: 'both',
      loyal: () => loyal,
      given: () => given,
      build: (byzantine) => system({ name, ...parts(byzantine) }),
    }),
  );
}
