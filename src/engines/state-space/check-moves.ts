import type { System } from '../../model/system.js';
import { canonicalJson } from '../../model/value.js';
import { checkArray, formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import { checkUserMessage } from './fault-rules.js';
import type { Move } from './moves.js';

const OF_NODES = ['start', 'crash', 'recover', 'timer'];
const OF_MESSAGES = ['deliver', 'lose', 'duplicate', 'lie'];

/**
 * Checks moves that a user gave, such as those of a counterexample from a file. Only their form is checked here;
 * whether a move is possible in its state is checked when it is made.
 *
 * @param what the function that takes them
 * @throws ArgumentError for the first one that is no move
 */
export function checkMoves(given: unknown, system: System, what: string): readonly Move[] {
  return checkArray(`moves of ${what}`, given).map((move, i) => checkedMove(move, i, system));
}

function checkedMove(given: unknown, i: number, { nodes }: System): Move {
  const refuse = (why: string) => rejectMove(i, given, why);
  if (typeof given !== 'object' || given === null) {
    return refuse("a move is an object such as { move: 'start', node: 0 }");
  }
  const { move, node, from, to, message, name, faces, place } = given as { readonly [part: string]: unknown };
  const ofMessage = OF_MESSAGES.includes(move as string);
  if (!ofMessage && !OF_NODES.includes(move as string)) refuse('there is no such move');
  for (const one of ofMessage ? [from, to] : [node]) {
    if (!(Number.isInteger(one) && (one as number) >= 0 && (one as number) < nodes)) {
      throw new ArgumentError(`There is no node ${formatValue(one)}; the nodes are 0 to ${nodes - 1}.`);
    }
  }
  if (move === 'timer' && typeof name !== 'string')
    refuse(`name must be a timer's, but is ${formatValue(name)}`);
  if (faces !== undefined && !(Array.isArray(faces) && faces.every(Number.isInteger))) {
    refuse(`faces must be an array of the numbers that tosses show, but is ${formatValue(faces)}`);
  }
  if (move === 'lie' && from === to) refuse('a node tells itself no lies');
  if (place !== undefined && !Number.isInteger(place)) {
    refuse(`place must be a whole number, but is ${formatValue(place)}`);
  }
  if (!ofMessage) return given as Move;
  return { ...given, message: checkUserMessage(`The message of move ${i + 1}`, message) } as Move;
}

/**
 * @param i the move's place, from 0
 * @throws ArgumentError that names the move
 */
export function rejectMove(i: number, move: unknown, why: string): never {
  throw new ArgumentError(`Move ${i + 1}, ${moveText(move)}, cannot be made: ${why}.`);
}

/** A move as an error shows it, even where it is not a move. */
function moveText(move: unknown): string {
  try {
    return canonicalJson(move, 'a move');
  } catch {
    return formatValue(move);
  }
}
