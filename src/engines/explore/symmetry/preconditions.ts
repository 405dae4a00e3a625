import type { System } from '../../../model/system.js';
import { ArgumentError } from '../../../util/errors.js';
import type { FaultRules } from '../../state-space/fault-rules.js';
import type { Activity } from '../../state-space/handler-activity.js';
import type { Property } from '../../state-space/properties.js';
import { listByzantineMessages } from '../../state-space/successors.js';
import { applySwap } from './swap.js';
import { SymmetricBehaviour } from './symmetric-behaviour.js';

/**
 * The behaviour of a system in which some nodes are interchangeable.
 *
 * @throws ArgumentError where none are, or the rules or a property do not allow it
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
      `The system '${system.name}' says of no nodes that they are interchangeable: name them, as in ` +
        'system({ …, symmetry: [[1, 2, 3]] }), or leave symmetry out of reduce.',
    );
  }
  if (system.network.fifo) {
    throw new ArgumentError(
      'Where channels keep the order of their messages (network fifo: true), explore does without symmetry: leave it out of reduce.',
    );
  }
  const onRuns = properties.find(({ kind }) => kind === 'eventually');
  if (onRuns) {
    throw new ArgumentError(
      `The property '${onRuns.name}' is about whole runs (eventually), in which each node matters by itself: leave symmetry out of reduce.`,
    );
  }
  const behaviour = new SymmetricBehaviour(system, activity);
  for (const { a, b } of behaviour.swaps) {
    const apart = (why: string): never => {
      throw new ArgumentError(`symmetry says that nodes ${a} and ${b} are interchangeable, but ${why}.`);
    };
    for (const node of [a, b]) if (byzantine.has(node)) apart(`node ${node} is Byzantine`);
    if (crash > 0 && crashing.includes(a) !== crashing.includes(b)) {
      apart(`only node ${crashing.includes(a) ? a : b} may crash`);
    }
  }
  // A Byzantine node may send the same messages to all nodes.
  behaviour.pairMessages(listByzantineMessages(behaviour, rules), ({ node, event }, swap) => ({
    node: applySwap(swap, node),
    event,
  }));
  return behaviour;
}
