import type { System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/errors.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import type { Activity } from '../../state-space/handler-activity.js';
import type { Property } from '../../state-space/properties.js';
import { listByzantineMessages } from '../../state-space/successors.js';
import { applySwap } from './swap-nodes.js';
import { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * Creates the behaviour for a search with symmetry reduction.
 *
 * @throws ArgumentError if the system declares no symmetry, or the network, faults or properties rule it out
 */
export function createSymmetricBehaviour(
  system: System,
  rules: FaultRules,
  properties: readonly Property[],
  activity?: Activity,
): SymmetricBehaviour {
  const { crash, crashing, byzantine } = rules;
  if (system.symmetry.length === 0) {
    throw new ArgumentError(
      `The system '${system.name}' declares no interchangeable nodes. List them, as in ` +
        'system({ …, symmetry: [[1, 2, 3]] }), or remove `reduce.symmetry`.',
    );
  }
  if (system.network.fifo) {
    throw new ArgumentError(
      'explore does not support `reduce.symmetry` with FIFO channels. Remove it, or set `network.fifo` to false.',
    );
  }
  const liveness = properties.find(({ kind }) => kind === 'eventually');
  if (liveness) {
    throw new ArgumentError(
      `The property '${liveness.name}' uses eventually(), which cannot be checked with \`reduce.symmetry\`. Remove the reduction, or check this property in a separate search.`,
    );
  }
  const behaviour = new SymmetricBehaviour(system, activity);
  for (const { a, b } of behaviour.swaps) {
    const reject = (why: string): never => {
      throw new ArgumentError(
        `The system's \`symmetry\` declares nodes ${a} and ${b} interchangeable, but ${why}. Change \`faults\` or \`symmetry\`.`,
      );
    };
    for (const node of [a, b]) if (byzantine.has(node)) reject(`node ${node} is Byzantine`);
    if (crash > 0 && crashing.includes(a) !== crashing.includes(b)) {
      reject(`only node ${crashing.includes(a) ? a : b} may crash`);
    }
  }
  // A Byzantine node may send the same messages to all nodes.
  behaviour.pairMessages(listByzantineMessages(behaviour, rules), ({ node, event }, swap) => ({
    node: applySwap(swap, node),
    event,
  }));
  return behaviour;
}
