import type { System } from '../../model/system.js';
import { canonicalJson } from '../../model/value.js';
import { checkArray, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkUserMessage } from './fault-rules.js';
import type { Move } from './moves.js';

const NODE_MOVES = ['start', 'crash', 'recover', 'timer'];
const MESSAGE_MOVES = ['deliver', 'lose', 'duplicate', 'lie'];

/**
 * Validates the shape of moves from a user, such as a counterexample loaded from a file. Whether a move is enabled is
 * checked when it is made.
 *
 * @param what the calling function, for errors
 * @throws ArgumentError for the first malformed move
 */
export function checkMoves(given: unknown, system: System, what: string): readonly Move[] {
  return checkArray(`moves of ${what}`, given).map((move, i) => checkMove(move, i, system));
}

function checkMove(given: unknown, i: number, { nodes }: System): Move {
  const reject = (why: string) => rejectMove(i, given, why);
  if (typeof given !== 'object' || given === null) {
    return reject("a move must be an object, such as { move: 'start', node: 0 }");
  }
  const { move, node, from, to, message, name, faces, place } = given as { readonly [part: string]: unknown };
  const hasMessage = MESSAGE_MOVES.includes(move as string);
  if (!hasMessage && !NODE_MOVES.includes(move as string))
    reject(`\`move\` must be one of ${[...NODE_MOVES, ...MESSAGE_MOVES].join(', ')}`);
  for (const one of hasMessage ? [from, to] : [node]) {
    if (!(Number.isInteger(one) && (one as number) >= 0 && (one as number) < nodes)) {
      reject(`there is no node ${formatValue(one)}; the nodes are 0 to ${nodes - 1}`);
    }
  }
  if (move === 'timer' && typeof name !== 'string')
    reject(`\`name\` must be the name of a timer, but is ${formatValue(name)}`);
  if (faces !== undefined && !(Array.isArray(faces) && faces.every(Number.isInteger))) {
    reject(`\`faces\` must be an array of whole numbers, one for each toss, but is ${formatValue(faces)}`);
  }
  if (move === 'lie' && from === to) reject('a Byzantine node cannot send a message to itself');
  if (place !== undefined && !Number.isInteger(place)) {
    reject(`\`place\` must be a whole number, but is ${formatValue(place)}`);
  }
  if (!hasMessage) return given as Move;
  return { ...given, message: checkUserMessage(`The message of move ${i + 1}`, message) } as Move;
}

/** Throws an ArgumentError that names the move at index `i` and says why it is impossible. */
export function rejectMove(i: number, move: unknown, why: string): never {
  throw new ArgumentError(`Move ${i + 1}, ${formatMove(move)}, cannot be made: ${why}.`);
}

/** Formats a move for an error, even if it is not plain data. */
function formatMove(move: unknown): string {
  try {
    return canonicalJson(move, 'a move');
  } catch {
    return formatValue(move);
  }
}
