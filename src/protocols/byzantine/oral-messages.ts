import { decide, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import { checkInteger, checkNumber } from '../../util/argument-checks.js';
import type { Bit } from '../consensus/candidates.js';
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
 * Oral messages (L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982)): 1 is attack,
 * 0 is retreat.
 *
 * OM(0): the commander sends its order to every lieutenant, who obeys it.
 * OM(m): the commander sends its order to every lieutenant. Each passes it on to the others, as the commander of an
 * OM(m − 1) among them; and obeys the majority of what it was told by the commander and by the others.
 *
 * Who says nothing has said 0, and a tie is a 0. So a lieutenant must know when it would have heard: rounds have a length,
 * and no message takes as long.
 *
 * Unfolded, that is m + 1 rounds, in each of which everybody passes on all that it heard in the one before, but not to those
 * whom it has come through. All that one tells another in a round goes in one message, with a letter for each order. The
 * paper counts orders: letters.
 */

export interface OrdersMessage {
  readonly type: 'Orders';
  /** '1' or '0' for each order, as `pathsTo` has them. */
  readonly orders: string;
}

/** One of the generals, the commander or a lieutenant. */
export interface OralGeneral {
  /** The orders that it has heard, a text for each round. */
  readonly heard: readonly string[];
  /**
   * In the last round nothing is passed on any more, and only majorities matter. So the orders of the round before become votes:
   * how many say 1, itself included (a character: see `digit`), or + or − once it is certain that most do, or do not. Before: empty.
   */
  readonly votes: string;
  /** Who has spoken in this round. No one is heard twice. */
  readonly spoken: Voters;
}

const Orders = (orders: string): OrdersMessage => ({ type: 'Orders', orders });

/**
 * One of the generals of OM(m). Node 0 is the commander, and its input is the order, 1 or 0. Each decides what it does in
 * the end.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), algorithm OM(m).
 *
 * @param depth m: how many traitors it is made for, and how often orders are passed on; from 0 to nodes − 2
 * @param round how long a round is, in ms: longer than a message takes
 * @throws ArgumentError where depth is no whole number of at least 0, or round no number of at least 0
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
        const places = isLast ? indexesWithout(id, nodes, now, from) : indexesFrom(id, nodes, now, from);
        // A traitor may say anything, at any time: what is no answer in this round is none.
        const spoken = withVoter(me.spoken, from);
        if (spoken === me.spoken || orders.length !== places.length || /[^01]/.test(orders)) return me;
        if (!isLast) {
          const last = changed(me.heard[now] as string, places, (_, i) => orders[i] as string);
          return { ...me, spoken, heard: [...me.heard.slice(0, -1), last] };
        }
        const paths = pathsTo(id, nodes, now);
        const votes = changed(me.votes, places, (vote, i) => {
          const path = paths[places[i] as number] as Path;
          // Of those who speak about an order, all but the ones that it has gone through.
          const heard = spoken.length - path.filter((one) => spoken.includes(one)).length;
          const left = nodes - 1 - path.length - heard;
          return counted(vote, orders[i] as string, left, nodes - 1 - now);
        });
        return { ...me, spoken, votes };
      },
    },
    timer: {
      round: (me, self) => {
        const now = me.heard.length - 1;
        if (now === depth || me.votes !== '') return [me, decide(majorities(me, self))];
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
                  .map((place) => last[place])
                  .join(''),
              ),
            ),
          ),
        ];
      },
    },
  });
}

/** From the last round to the first: for each order the majority of what was heard itself, and what others say about it. */
function majorities({ heard, votes }: OralGeneral, { id, nodes }: Self): Bit {
  // Who has said nothing has said 0. So where most did not say 1 for certain, they did not.
  let values = [...(votes === '' ? (heard[0] as string) : votes)].map(
    (vote): Bit => (vote === (votes === '' ? '1' : '+') ? 1 : 0),
  );
  for (let round = heard.length - 1; round >= 0 && votes !== ''; round--) {
    const about = childIndexes(id, nodes, round);
    values = [...(heard[round] as string)].map((own, place) => {
      const others = (about[place] as number[]).map((other) => values[other] as Bit);
      const ones = others.reduce<number>((sum, one) => sum + one, Number(own));
      return ones > (others.length + 1) / 2 ? 1 : 0;
    });
  }
  return values[0] as Bit;
}

/** A text with other letters in some places. */
function changed(text: string, places: readonly number[], to: (letter: string, i: number) => string): string {
  const letters = [...text];
  for (const [i, place] of places.entries()) letters[place] = to(letters[place] as string, i);
  return letters.join('');
}

/** A number as one character, from '0' and '1' on: those two are the votes that one has heard oneself. */
const digit = (number: number): string => String.fromCharCode(ZERO + number);
const ZERO = '0'.charCodeAt(0);

/** A vote after one more has spoken: `left` have not yet, `of` so many in all. */
function counted(vote: string, says: string, left: number, of: number): string {
  if (vote === '+' || vote === '−') return vote;
  const ones = vote.charCodeAt(0) - ZERO + Number(says);
  if (ones > of / 2) return '+';
  return ones + left > of / 2 ? digit(ones) : '−';
}
