/*
 * The form in which the search edits a script. A `Script` fixes the traitors, the inputs, and a list of *lies*, which are the traitors'
 * messages. A *draft* holds the same lies in a table, so that the search can replace one entry and see at once what has changed.
 *
 * - A *word* is all that one traitor sends to one node in one round: usually one message, or none.
 * - A *slot* is a round together with a receiver. It holds one word from each traitor.
 * - A *seat* is a traitor's index in `cast.traitors`.
 *
 * For example, with four nodes, the traitors [1, 3] and two rounds, `words` has 16 entries:
 *
 *   round      0                          1
 *   receiver   0     1     2     3        0     1       2       3
 *   slot       0     1     2     3        4     5       6       7
 *   index      0 1   2 3   4 5   6 7      8 9   10 11   12 13   14 15
 *
 * Index 13 is what node 3, in seat 1, tells node 2 in round 1. The slots of the traitors themselves are ignored.
 */
import type { Cast } from '../../fuzz/timed/arena.js';
import type { Script } from '../../trials/scenario.js';
import type { Word } from './vocabulary.js';

/** It is never modified. A changed draft is a new object, which shares `cast` or `words` with the old one if that part is unchanged. */
export interface Draft {
  /** Who the traitors are, and each node's input. */
  readonly cast: Cast;
  /** Ordered by round, then by receiver, then by seat. */
  readonly words: readonly Word[];
}

/** Returns the index of a word in `Draft.words`. Rounds count from 0. */
export const locateWord = ({ traitors, inputs }: Cast, round: number, to: number, seat: number): number =>
  (round * inputs.length + to) * traitors.length + seat;

export const hasLies = ({ words }: Draft): boolean => words.some(({ lies }) => lies.length > 0);

/** Whether the loyal nodes that have an input have at least two different ones. */
export const hasMixedInputs = ({ cast }: Draft): boolean =>
  new Set(cast.inputs.filter((input, node) => input !== null && !cast.traitors.includes(node))).size > 1;

/** Lists the lies of a draft in order of arrival. A script's rounds count from 1, because users read them. */
export function toScript({ cast, words }: Draft): Script {
  const { traitors } = cast;
  const nodes = cast.inputs.length;
  const lies = words.flatMap((word, index) => {
    const slot = Math.floor(index / traitors.length);
    const from = traitors[index % traitors.length] as number;
    const to = slot % nodes;
    const round = Math.floor(slot / nodes) + 1;
    return traitors.includes(to) ? [] : word.lies.map((lie) => ({ ...lie, from, to, round }));
  });
  return { kind: 'script', cast, lies: lies.sort((a, b) => a.time - b.time || a.from - b.from) };
}
