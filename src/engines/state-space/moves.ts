import type { Value } from '../../model/value.js';
import type { Behaviour, LocalTransition } from './local-transitions.js';
import type { PendingEvent } from './pending-event.js';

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
