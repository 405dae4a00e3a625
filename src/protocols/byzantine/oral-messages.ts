import { decide, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';
import type { Bit } from '../consensus/naive-protocols.js';
import {
  COMMANDER,
  childIndexes,
  indexesFrom,
  indexesWithout,
  lieutenants,
  type Path,
  pathsTo,
} from './relay-paths.js';

/*
 * Oral messages (L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982)). 1 is
 * attack and 0 is retreat.
 *
 * - OM(0): the commander sends its order to every lieutenant, who obeys it.
 * - OM(m): the commander sends its order to every lieutenant. Each relays it to the others as the commander of an OM(m
 *   − 1), and obeys the majority of the values from the commander and the others.
 *
 * Silence and ties count as 0. To detect silence, rounds have a fixed length that exceeds every message delay.
 *
 * Unrolled, this is m + 1 rounds. In each, a node relays everything it received in the previous round to the nodes not
 * yet on the order's path. All orders from one node to another in a round share one message, with one character per
 * order. The paper's message counts refer to orders.
 */

export interface OrdersMessage {
  readonly type: 'Orders';
  /** One character, '1' or '0', per order, in the order of `pathsTo`. */
  readonly orders: string;
}

/** The state of a commander or lieutenant. */
export interface OralGeneral {
  /** The orders received, as one string per round. */
  readonly heard: readonly string[];
  /**
   * Empty until the last round, in which nothing is relayed and only majorities matter. It then holds one tally per
   * order of the previous round: the number of votes for 1, including its own (see `encodeCount`), or + or − once the
   * majority is certain.
   */
  readonly votes: string;
  /** The senders heard in this round. Later messages from them are ignored. */
  readonly spoken: Voters;
}

const Orders = (orders: string): OrdersMessage => ({ type: 'Orders', orders });

/**
 * Creates a general of the oral messages algorithm OM(m). Node 0 is the commander, and its input is the order, 1 or 0.
 * Each general decides the order it obeys.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), algorithm OM(m).
 *
 * @param depth m, the number of relay rounds and of traitors to tolerate, from 0 to nodes − 2
 * @param round the length of a round, in ms. Must exceed the longest message delay.
 * @throws ArgumentError if `depth` or `round` is out of range
 * @example
 * const four = system({ nodes: 4, role: oralGeneral(1, 2), inputs: [1, null, null, null] });
 * const { end, messages } = run(four);
 * end.nodes.map(({ decided }) => decided)   // [1, 1, 1, 1]
 * messages.length                           // 9
 */
export function oralGeneral(depth: number, round: number): Role<OralGeneral, OrdersMessage, Bit> {
  checkInteger('depth of oralGeneral', depth, 0);
  checkNumber('round of oralGeneral', round, 0);
  return role<OralGeneral, OrdersMessage, Bit>({
    bundles: { Orders: 'orders' },
    start: ({ id, nodes, input }) =>
      id === COMMANDER
        ? [
            { heard: [`${input}`], votes: '', spoken: [] },
            ...lieutenants(nodes).map((to) => send(to, Orders(`${input}`))),
            decide(input),
          ]
        : [{ heard: ['0'], votes: '', spoken: [] }, setTimer('round', round)],
    on: {
      Orders: (me, { orders }, from, { id, nodes }) => {
        const isLast = me.votes !== '';
        const now = isLast ? me.heard.length : me.heard.length - 1;
        const indexes = isLast ? indexesWithout(id, nodes, now, from) : indexesFrom(id, nodes, now, from);
        // A traitor may send anything at any time, so ignore messages that do not fit this round.
        const spoken = withVoter(me.spoken, from);
        if (spoken === me.spoken || typeof orders !== 'string') return me;
        if (orders.length !== indexes.length || /[^01]/.test(orders)) return me;
        if (!isLast) {
          const last = replaceAt(me.heard[now] as string, indexes, (_, i) => orders[i] as string);
          return { ...me, spoken, heard: [...me.heard.slice(0, -1), last] };
        }
        const paths = pathsTo(id, nodes, now);
        const votes = replaceAt(me.votes, indexes, (vote, i) => {
          const path = paths[indexes[i] as number] as Path;
          // Nodes on an order's path do not vote on it.
          const heard = spoken.length - path.filter((one) => spoken.includes(one)).length;
          const left = nodes - 1 - path.length - heard;
          return addVote(vote, orders[i] as string, left, nodes - 1 - now);
        });
        return { ...me, spoken, votes };
      },
    },
    timer: {
      round: (me, self) => {
        const now = me.heard.length - 1;
        if (now === depth || me.votes !== '') return [me, decide(foldMajorities(me, self))];
        const last = me.heard[now] as string;
        const next = { ...me, spoken: [] };
        return [
          now + 1 === depth
            ? { ...next, heard: me.heard.slice(0, -1), votes: last }
            : { ...next, heard: [...me.heard, '0'.repeat(pathsTo(self.id, self.nodes, now + 1).length)] },
          setTimer('round', round),
          ...lieutenants(self.nodes, self.id).map((to) =>
            send(
              to,
              Orders(
                indexesWithout(self.id, self.nodes, now, to)
                  .map((index) => last[index])
                  .join(''),
              ),
            ),
          ),
        ];
      },
    },
  });
}

/** Folds the order tree from the last round to the first, taking the majority of each order and its relayed copies. */
function foldMajorities({ heard, votes }: OralGeneral, { id, nodes }: Self): Bit {
  // Silence counts as 0, so a tally that is not certainly 1 is 0.
  let values = [...(votes === '' ? (heard[0] as string) : votes)].map(
    (vote): Bit => (vote === (votes === '' ? '1' : '+') ? 1 : 0),
  );
  for (let round = heard.length - 1; round >= 0 && votes !== ''; round--) {
    const about = childIndexes(id, nodes, round);
    values = [...(heard[round] as string)].map((own, index) => {
      const others = (about[index] as number[]).map((other) => values[other] as Bit);
      const ones = others.reduce<number>((sum, one) => sum + one, Number(own));
      return ones > (others.length + 1) / 2 ? 1 : 0;
    });
  }
  return values[0] as Bit;
}

/** Replaces the characters at the given indexes. */
function replaceAt(
  text: string,
  indexes: readonly number[],
  to: (letter: string, i: number) => string,
): string {
  const letters = [...text];
  for (const [i, index] of indexes.entries()) letters[index] = to(letters[index] as string, i);
  return letters.join('');
}

/** Encodes a count as one character, starting at '0', so that a received order is also its own initial tally. */
const encodeCount = (number: number): string => String.fromCharCode(ZERO + number);
const ZERO = '0'.charCodeAt(0);

/** Adds one vote to a tally. `left` of the `total` voters have not voted yet. */
function addVote(vote: string, bit: string, left: number, total: number): string {
  if (vote === '+' || vote === '−') return vote;
  const ones = vote.charCodeAt(0) - ZERO + Number(bit);
  if (ones > total / 2) return '+';
  return ones + left > total / 2 ? encodeCount(ones) : '−';
}
