import type { System } from '../../model/system.js';
import { checkOptionNames } from '../../util/arguments/argument-checks.js';
import { admitSystem } from './admit-system.js';
import { applyFaults, type ExploreFaults, resolveFaults } from './fault-rules.js';
import { Behaviour } from './local-transitions.js';
import { checkMoves, decodeMove, type Move } from './moves.js';
import { advanceRules } from './remaining-fault-budget.js';
import { StateSpace } from './successors.js';

/**
 * Lists the moves that `explore` would try after `moves`, with one move for each outcome of a toss. The order is
 * fixed: starts, then messages and timers from oldest to newest, then Byzantine messages, then crashes.
 *
 * @param moves the moves made so far. Default: none
 * @param options `faults`, as for `explore`; the faults in `moves` count against the budgets
 * @throws ArgumentError if one of `moves` is impossible; the error names it
 * @throws ProtocolError if a handler breaks a rule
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
  admitSystem('explore', system, 'possibleMoves');
  checkOptionNames('possibleMoves', options, ['faults']);
  const all = resolveFaults(options.faults ?? {}, system);
  const silent = applyFaults(system, all);
  const rules = advanceRules(silent, all, checkMoves(moves, system, 'possibleMoves'));
  const behaviour = new Behaviour(silent);
  const space = new StateSpace(behaviour, rules);
  const state = space.initial();
  return Array.from(space.moves(state), (move) => decodeMove(behaviour, state.locals, move));
}
