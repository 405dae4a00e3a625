import { ArgumentError, ProtocolError } from '../../util/errors.js';
import type { Move } from '../state-space/moves.js';
import type { Search } from './breadth-first-search.js';
import { reconstructPath } from './path-reconstruction.js';

/**
 * Expands up to so many states. Where a handler breaks a rule, or a property or the constraint fails, the error also
 * lists the moves that lead there.
 *
 * @throws ArgumentError where a property or the constraint fails
 * @throws ProtocolError where a handler breaks a rule
 */
export function advanceWithTrace(search: Search, most: number): void {
  try {
    search.advance(most);
  } catch (error) {
    if (error instanceof ArgumentError && search.asking !== undefined) {
      const moves = reconstructPath(search, search.asking);
      throw new ArgumentError(`${error.message}${cameBy(moves)}`, { cause: error });
    }
    if (!(error instanceof ProtocolError)) throw error;
    const moves = reconstructPath(search, search.number);
    throw new ProtocolError(error.node, error.handler, `${error.problem}${cameBy(moves)}`, { cause: error });
  }
}

function cameBy(moves: readonly Move[]): string {
  if (moves.length === 0) return ' (It did so in the first state.)';
  return ` It came to that by these moves: ${moves.map((move, i) => `${i + 1}. ${inWords(move)}`).join('; ')}.`;
}

function inWords(move: Move): string {
  switch (move.move) {
    case 'deliver':
      return `${typeOf(move.message)} from node ${move.from} arrives at node ${move.to}`;
    case 'timer':
      return `timer ${move.name} of node ${move.node} rings`;
    case 'start':
    case 'crash':
    case 'recover':
      return `node ${move.node} ${move.move}s`;
    default:
      return `${typeOf(move.message)} from node ${move.from} to node ${move.to}: ${move.move}`;
  }
}

const typeOf = (message: unknown): string => String((message as { type: unknown }).type);
