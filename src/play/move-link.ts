import type { Move } from '../engines/state-space/moves.js';
import { possibleMoves } from '../engines/state-space/possible-moves.js';
import { deepEqual } from '../model/value.js';
import { ArgumentError } from '../util/errors.js';
import type { Game } from './game.js';

/** A play as a short text: for each move its place among those that were possible. */
export function linkOf({ given, faults }: Game, moves: readonly Move[]): string {
  return moves
    .map((move, i) =>
      possibleMoves(given, moves.slice(0, i), { faults }).findIndex((one) => deepEqual(one, move)),
    )
    .join('.');
}

/**
 * The moves that a link stands for.
 *
 * @throws ArgumentError where it is no link of this game
 */
export function movesOf({ given, faults }: Game, link: string): readonly Move[] {
  const moves: Move[] = [];
  for (const place of link === '' ? [] : link.split('.')) {
    const move = /^\d+$/.test(place) ? possibleMoves(given, moves, { faults })[Number(place)] : undefined;
    if (move === undefined) {
      throw new ArgumentError(
        `'${link}' is no play of this system: there is no move '${place}' after ${moves.length} of them.`,
      );
    }
    moves.push(move);
  }
  return moves;
}
