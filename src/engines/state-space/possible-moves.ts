import { withPrintOnce } from '../../model/local-step.js';
import { checkSystem, type System } from '../../model/system.js';
import { checkOptionNames } from '../../util/argument-checks.js';
import { checkMoves } from './check-moves.js';
import { type ExploreFaults, resolveFaults, silenceByzantineNodes } from './fault-rules.js';
import { Behaviour } from './local-transitions.js';
import { decodeMove, type Move } from './moves.js';
import { advanceRules } from './remaining-faults.js';
import { StateSpace } from './successors.js';

/**
 * All that can happen next, after some moves: what `explore` would try there, one move for each face that a toss may show. The order
 * is always the same: starts, then messages and timers from the oldest on, then what Byzantine nodes may send, then crashes.
 *
 * @param moves what has happened so far. Default: nothing
 * @param options the faults that may happen, as `explore` takes them; those of `moves` are spent
 * @throws ArgumentError for a move that is not possible; the error names it
 * @throws ProtocolError where a handler breaks a rule
 * @example
 * const two = twoGenerals({ messages: 2 });
 * const [first] = possibleMoves(two);
 * possibleMoves(two, [first], { faults: { lose: 1 } }).map(({ move }) => move)   // ['deliver', 'lose']
 */
export function possibleMoves(
  system: System,
  moves: readonly Move[] = [],
  options: { readonly faults?: ExploreFaults } = {},
): readonly Move[] {
  checkSystem('possibleMoves', system);
  checkOptionNames('possibleMoves', options, ['faults']);
  const all = resolveFaults(options.faults ?? {}, system);
  const silent = withPrintOnce(silenceByzantineNodes(system, all));
  const rules = advanceRules(silent, all, checkMoves(moves, system, 'possibleMoves'));
  const behaviour = new Behaviour(silent);
  const space = new StateSpace(behaviour, rules);
  const state = space.initial();
  return Array.from(space.moves(state), (move) => decodeMove(behaviour, state.locals, move));
}
