/*
 * Stores the orders that a lieutenant of oral-messages.ts receives. Their number grows exponentially with the
 * depth, so each takes one character, in the order of `pathsTo`. Of the last round, which is the largest,
 * only tallies are kept.
 *
 * For example, lieutenant 1 of five generals in OM(2):
 *
 *   event                                    heard           votes
 *   round 0: the commander says 1            ['1']           ''
 *   round 1: 2, 3 and 4 relay 1, 1 and 0     ['1', '110']    ''
 *   round 2 begins                           ['1']           '110'    each order is the first of three votes
 *   2 says that 3 said 1 and that 4 said 0   ['1']           '1+−'    two equal votes settle a majority
 */
import type { Self } from '../../model/role.js';
import { type Voters, withVoter } from '../../model/voter-set.js';
import type { Bit } from '../consensus/naive-protocols.js';
import { indexesFrom, indexesWithout, type Path, pathsTo } from './relay-paths.js';

/** The state of a commander or lieutenant. */
export interface OralGeneral {
  /** The orders received, as one string per round. */
  readonly heard: readonly string[];
  /**
   * Empty until the last round, in which nothing is relayed and only majorities matter. It then holds one tally per
   * order of the previous round: the number of votes for 1, including its own, or + or − once the majority is certain.
   */
  readonly votes: string;
  /** The senders heard in this round. Later messages from them are ignored. */
  readonly spoken: Voters;
}

const WON = '+';
const LOST = '−';
/** An open tally is a character counted from '0', so a received order is also its own initial tally. */
const ZERO = '0'.charCodeAt(0);

/** Creates the state of round 0, which holds only the commander's order. */
export const createStore = (order: Bit): OralGeneral => ({ heard: [`${order}`], votes: '', spoken: [] });

const isTallying = (me: OralGeneral): boolean => me.votes !== '';

export const isLastRound = (me: OralGeneral, depth: number): boolean =>
  isTallying(me) || me.heard.length - 1 === depth;

/** Makes room for the next round's orders. Each is 0 until it arrives. */
export function openNextRound({ heard }: OralGeneral, depth: number, { id, nodes }: Self): OralGeneral {
  const round = heard.length;
  if (round === depth) return { heard: heard.slice(0, -1), votes: heard.at(-1) as string, spoken: [] };
  const silence = '0'.repeat(pathsTo(id, nodes, round).length);
  return { heard: [...heard, silence], votes: '', spoken: [] };
}

/** Lists the places of the orders that `from` should send in this round. */
export function listExpectedPlaces(me: OralGeneral, from: number, { id, nodes }: Self): readonly number[] {
  if (isTallying(me)) return indexesWithout(id, nodes, me.heard.length, from);
  return indexesFrom(id, nodes, me.heard.length - 1, from);
}

/** Stores a sender's orders at their `places`, and notes that it has spoken. */
export function storeOrders(
  me: OralGeneral,
  orders: string,
  places: readonly number[],
  from: number,
  { id, nodes }: Self,
): OralGeneral {
  const spoken = withVoter(me.spoken, from);
  if (!isTallying(me)) {
    const current = [...(me.heard.at(-1) as string)];
    for (const [i, place] of places.entries()) current[place] = orders[i] as string;
    return { ...me, spoken, heard: [...me.heard.slice(0, -1), current.join('')] };
  }
  const paths = pathsTo(id, nodes, me.heard.length);
  const tallies = [...me.votes];
  for (const [i, place] of places.entries()) {
    // The nodes that are not on an order's path vote on it. This node has voted first.
    const path = paths[place] as Path;
    const voters = nodes - path.length;
    const voted = 1 + spoken.length - path.filter((node) => spoken.includes(node)).length;
    tallies[place] = addVote(tallies[place] as string, Number(orders[i]), voters - voted, voters);
  }
  return { ...me, spoken, votes: tallies.join('') };
}

/** Adds a vote to a tally. With five voters, it is won at the third 1 and lost at the third 0. */
function addVote(tally: string, vote: number, outstanding: number, voters: number): string {
  if (tally === WON || tally === LOST) return tally;
  const ones = tally.charCodeAt(0) - ZERO + vote;
  if (ones > voters / 2) return WON;
  if (ones + outstanding <= voters / 2) return LOST;
  return String.fromCharCode(ZERO + ones);
}

/** Packs this round's orders for a message, except those whose path includes `receiver`. */
export function packOrdersFor(me: OralGeneral, receiver: number, { id, nodes }: Self): string {
  const round = me.heard.length - 1;
  const orders = me.heard[round] as string;
  const places = indexesWithout(id, nodes, round, receiver);
  return places.map((place) => orders[place]).join('');
}

export const readOrders = (me: OralGeneral, round: number): Bit[] =>
  [...(me.heard[round] as string)].map((order) => (order === '1' ? 1 : 0));

/** Returns the majority of each tally. Silence counts as 0, so a tally that is still open is lost. */
export const readTallies = (me: OralGeneral): Bit[] => [...me.votes].map((tally) => (tally === WON ? 1 : 0));
