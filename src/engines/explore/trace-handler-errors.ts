import { ArgumentError, ProtocolError } from '../../util/errors.js';
import type { Move } from '../state-space/moves.js';
import type { Search } from './breadth-first-search.js';
import { reconstructPath } from './path-reconstruction.js';

/**
 * Expands up to `maxStates` states. If a handler, property or constraint fails, adds the path to that state to the
 * error.
 */
export function advanceWithTrace(search: Search, maxStates: number): void {
  try {
    search.advance(maxStates);
  } catch (error) {
    if (error instanceof ArgumentError && search.evaluating !== undefined) {
      const moves = reconstructPath(search, search.evaluating);
      throw new ArgumentError(`${error.message}${formatTrace(moves)}`, { cause: error });
    }
    if (!(error instanceof ProtocolError)) throw error;
    const trace = formatTrace(reconstructPath(search, search.number));
    const problem = error.problem.replace(/[^.!?]$/, '$&.');
    throw new ProtocolError(error.node, error.handler, problem + trace, { cause: error });
  }
}

function formatTrace(moves: readonly Move[]): string {
  if (moves.length === 0) return ' This happened in the initial state.';
  return ` This happened after these moves: ${moves.map((move, i) => `${i + 1}. ${formatMove(move)}`).join('; ')}.`;
}

const FAULT_VERBS = { lose: 'lost', duplicate: 'duplicated', lie: 'sent as a lie' };

function formatMove(move: Move): string {
  switch (move.move) {
    case 'deliver':
      return `${typeOf(move.message)} from node ${move.from} arrives at node ${move.to}`;
    case 'timer':
      return `timer ${move.name} of node ${move.node} fires`;
    case 'start':
    case 'crash':
    case 'recover':
      return `node ${move.node} ${move.move}s`;
    default:
      return `${typeOf(move.message)} from node ${move.from} to node ${move.to} is ${FAULT_VERBS[move.move]}`;
  }
}

const typeOf = (message: unknown): string => String((message as { type: unknown }).type);
