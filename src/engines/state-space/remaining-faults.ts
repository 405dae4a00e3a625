import type { System } from '../../model/system.js';
import { deepEqual } from '../../model/value.js';
import { rejectMove } from './check-moves.js';
import type { FaultRules } from './fault-rules.js';
import { initialLocals } from './initial-locals.js';
import type { Move } from './moves.js';
import { Replay } from './replay.js';

/**
 * The rules for a search that goes on from where `moves` lead: without the faults that these have spent.
 *
 * @param system with its Byzantine nodes silent, see `withLiars`
 * @throws ArgumentError for a move that is not possible, or that the rules do not allow
 */
export function advanceRules(system: System, rules: FaultRules, moves: readonly Move[]): FaultRules {
  if (moves.length === 0) return rules;
  const replayed = new Replay(system, initialLocals(system));
  const left = { lose: rules.lose, duplicate: rules.duplicate, crash: rules.crash, recover: rules.recover };
  for (const [i, move] of moves.entries()) {
    const kind = move.move;
    if (kind === 'lose' || kind === 'duplicate' || kind === 'crash' || kind === 'recover') {
      if (left[kind] === 0) rejectMove(i, move, `the faults allow ${rules[kind]} of that kind (${kind})`);
      if ('node' in move && !rules.crashing.includes(move.node)) {
        rejectMove(i, move, `node ${move.node} is not one that may crash`);
      }
      left[kind] -= 1;
    }
    if (kind === 'lie' && !rules.byzantine.get(move.from)?.some((one) => deepEqual(one, move.message))) {
      rejectMove(i, move, `that is no message of Byzantine node ${move.from}`);
    }
    replayed.make(move, i);
  }
  return { ...rules, ...left, from: replayed.position() };
}
