/*
 * A *move* is one thing that can happen next in a search, such as a delivery, a timeout or a crash. Counterexamples and
 * games are lists of moves, which `replay.ts` turns into runs.
 *
 * Users see a `Move`. An exhaustive search stores a compact `EncodedMove` instead, whose numbers are those of
 * `local-transitions.ts`. The crash of node 2 has the code 1 + 8 × 2 = 17. If pending event 5 is a message, its
 * delivery has the code 3 + 8 × 5 = 43.
 */

import type { System } from '../../model/system.js';
import { canonicalJson, type Value } from '../../model/values/value.js';
import { checkArray, formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { checkUserMessage } from './fault-rules.js';
import type { Behaviour, LocalTransition, PendingEvent } from './local-transitions.js';

/** Kinds of moves. A move's code is its kind plus `KINDS` times the number of its node or pending event. */
export const MOVE = { start: 0, crash: 1, recover: 2, happen: 3, lose: 4, duplicate: 5, lie: 6 } as const;
export const KINDS = 8;

/** One transition of the system, as plain data. */
export type Move =
  | {
      readonly move: 'start' | 'crash' | 'recover';
      readonly node: number;
      readonly faces?: readonly number[];
    }
  | {
      readonly move: 'deliver';
      readonly from: number;
      readonly to: number;
      readonly message: Value;
      /** The outcomes of the tosses made in this step. */
      readonly faces?: readonly number[];
    }
  | {
      readonly move: 'timer';
      readonly node: number;
      readonly name: string;
      readonly faces?: readonly number[];
    }
  /**
   * The network loses or duplicates a message, or a Byzantine node sends one. With FIFO channels, `place` is the
   * message's position in its channel (0 is the oldest), and a duplicate directly follows the original.
   */
  | {
      readonly move: 'lose' | 'duplicate' | 'lie';
      readonly from: number;
      readonly to: number;
      readonly message: Value;
      readonly place?: number;
      /** Marks a loss for which the network is not to blame: the sender crashed before the message had left it. */
      readonly unsent?: true;
    };

const NAMES = ['start', 'crash', 'recover', 'happen', 'lose', 'duplicate', 'lie'] as const;

/** Builds the move for a code. `change` is the node's transition, if a node takes a step. */
export function buildMove(
  behaviour: Behaviour,
  code: number,
  change: LocalTransition | undefined,
  choice: number,
): Move {
  const move = NAMES[code % KINDS] as (typeof NAMES)[number];
  const number = Math.floor(code / KINDS);
  const faces = change && change.faces.length > 0 ? { faces: change.faces } : {};
  if (move === 'start' || move === 'crash' || move === 'recover') return { move, node: number, ...faces };
  const { node, event } = behaviour.pendingEvents[number] as PendingEvent;
  if (event.event === 'timer') return { move: 'timer', node, name: event.name, ...faces };
  const { from, message } = event;
  if (move === 'happen') return { move: 'deliver', from, to: node, message, ...faces };
  const place = (move === 'lose' || move === 'duplicate') && behaviour.channels ? { place: choice } : {};
  return { move, from, to: node, message, ...place };
}

/** A move's code, and its `choice`: the outcome of its tosses, or the position of a fault in a FIFO channel. */
export interface EncodedMove {
  readonly code: number;
  readonly choice: number;
}

/** Decodes a move that is made from the given local states. */
export function decodeMove(
  behaviour: Behaviour,
  locals: readonly number[],
  { code, choice }: EncodedMove,
): Move {
  const step = decodeStep(behaviour, code);
  const change = step && behaviour.changes(step.node, locals[step.node] as number, step.event)?.[choice];
  return buildMove(behaviour, code, change ?? undefined, choice);
}

/**
 * Returns the node that takes a step in a move, and the event that it handles; null for a loss, a duplication or a
 * lie.
 */
export function decodeStep(behaviour: Behaviour, code: number): { node: number; event: number } | null {
  const kind = code % KINDS;
  const number = Math.floor(code / KINDS);
  if (kind <= MOVE.recover) return { node: number, event: -1 - kind };
  if (kind !== MOVE.happen) return null;
  return { node: behaviour.pendingEvents[number]?.node as number, event: number };
}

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
