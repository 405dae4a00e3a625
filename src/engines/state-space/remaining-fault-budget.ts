import type { System } from '../../model/system.js';
import { deepEqual } from '../../model/values/value.js';
import { type FaultRules, isReserved, keepsReserve } from './fault-rules.js';
import { initialLocals } from './initial-local-states.js';
import { type Move, rejectMove } from './moves.js';
import { Replay } from './replay.js';

/**
 * Returns the rules for a search that continues after `moves`: its starting position and the remaining fault budgets.
 *
 * @param system the result of `applyFaults`
 * @throws ArgumentError for a move that is impossible or that the rules do not allow
 */
export function advanceRules(system: System, rules: FaultRules, moves: readonly Move[]): FaultRules {
  if (moves.length === 0) return rules;
  const replayed = new Replay(system, initialLocals(system));
  const left = { lose: rules.lose, duplicate: rules.duplicate, crash: rules.crash, recover: rules.recover };
  const crashed: number[] = [];
  for (const [i, move] of moves.entries()) {
    const kind = move.move;
    const isPartOfCrash = kind === 'lose' && move.unsent && !replayed.isUp(move.from);
    if (
      (kind === 'lose' && !isPartOfCrash) ||
      kind === 'duplicate' ||
      kind === 'crash' ||
      kind === 'recover'
    ) {
      if (left[kind] === 0)
        rejectMove(i, move, `it exceeds the budget \`faults.${kind}\`, which is ${rules[kind]}`);
      if ('node' in move && !rules.crashing.includes(move.node)) {
        rejectMove(
          i,
          move,
          `node ${move.node} is Byzantine or is not listed in \`faults.crash.nodes\`, or the system's \`loyal\` or \`faulty\` spares it`,
        );
      }
      if (kind === 'crash') crashed.push(move.node);
      if (!keepsReserve(rules, crashed))
        rejectMove(
          i,
          move,
          "the rest of the budget `faults.crash` belongs to the nodes in the system's `faulty`",
        );
      left[kind] -= 1;
    }
    if (kind === 'lie' && !rules.byzantine.get(move.from)?.some((one) => deepEqual(one, move.message))) {
      rejectMove(i, move, `this message is not listed in \`faults.byzantine[${move.from}]\``);
    }
    replayed.make(move, i);
  }
  return { ...spendReserve(rules, crashed), ...left, from: replayed.position() };
}

/** Once the other nodes have used up their part of the budget, only the reserved ones may still crash. */
function spendReserve(given: FaultRules, crashed: readonly number[]): FaultRules {
  const { reserved, ...rules } = given;
  if (reserved === undefined) return given;
  const spent = new Set(crashed.filter((node) => !isReserved(given, node)));
  return spent.size < reserved.others
    ? { ...rules, reserved: { ...reserved, others: reserved.others - spent.size } }
    : { ...rules, crashing: rules.crashing.filter((node) => isReserved(given, node) || spent.has(node)) };
}
