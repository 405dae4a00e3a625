import type { Move } from '../engines/state-space/moves.js';
import { possibleMoves } from '../engines/state-space/possible-moves.js';
import { deepEqual } from '../model/values/value.js';
import { ArgumentError } from '../util/arguments/errors.js';
import type { Game } from './game.js';

/** Encodes `moves` as a short string: the index of each move among the moves that were possible. */
export function linkOf({ given, faults }: Game, moves: readonly Move[]): string {
  return moves
    .map((move, i) =>
      possibleMoves(given, moves.slice(0, i), { faults }).findIndex((one) => deepEqual(one, move)),
    )
    .join('.');
}

/**
 * Decodes a string from `linkOf` into moves.
 *
 * @throws ArgumentError if `link` does not belong to this game
 */
export function movesOf({ given, faults }: Game, link: string): readonly Move[] {
  const moves: Move[] = [];
  for (const place of link === '' ? [] : link.split('.')) {
    const move = /^\d+$/.test(place) ? possibleMoves(given, moves, { faults })[Number(place)] : undefined;
    if (move === undefined) {
      throw new ArgumentError(
        `'${link}' is not a link to a game of this system: move ${moves.length + 1} ('${place}') is not possible. Use the system and faults that the link was made with.`,
      );
    }
    moves.push(move);
  }
  return moves;
}
