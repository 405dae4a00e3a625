/*
 * The two generals (slide "Is it Difficult?"; notebook 04) must attack together, but any message may be lost.
 *
 * 1. A proposes a time.
 * 2. A general acknowledges each message, until the plan's number of messages is reached.
 * 3. A general attacks once every message addressed to him has arrived.
 *
 * No number is enough. In a plan of three messages, A attacks on receiving the second, and attacks alone if
 * the third is lost. The slide's workaround, further below, makes failure unlikely instead: A resends until B
 * acknowledges.
 */
import { type Action, cancelTimer, decide, send, setTimer } from '../model/actions.js';
import { type Role, role, type Self, type Step } from '../model/role.js';
import { checkInteger, checkNumber } from '../util/arguments/argument-checks.js';

/** A message between the generals. The first proposes a time, and each later one acknowledges the previous one. */
export type Letter =
  | { readonly type: 'Propose'; readonly number: 1 }
  | { readonly type: 'Acknowledge'; readonly number: number };

/** The state of a general: the number of distinct letters received. */
export interface General {
  readonly arrived: number;
}

export const A = 0;
export const B = 1;

/**
 * Creates the role of both generals in a plan with a fixed number of messages (slide "Is it Difficult?"). A (node 0)
 * proposes in message 1. Each later message acknowledges the previous one and is sent when that arrives. A general
 * attacks once every message addressed to him has arrived.
 *
 * Source: J. N. Gray, "Notes on data base operating systems" (1978).
 *
 * @param messages the number of messages in the plan, at least 1. Odd ones go to B (node 1), and even ones to A.
 * @throws ArgumentError unless `messages` is a positive integer
 * @example
 * const generals = system({ nodes: 2, role: general(3) });
 * run(generals, { lose: [3] }).end.nodes.map(({ decided }) => decided)   // ['attack', undefined]
 */
export function general(messages: number): Role<General, Letter> {
  checkInteger('messages of general()', messages, 1);

  // 1. A proposes.
  function start({ id }: Self): Step<General, Letter> {
    if (id !== A) return { arrived: 0 };
    return [{ arrived: 0 }, send(B, { type: 'Propose', number: 1 }), ...attackIfAllArrived(A, 0)];
  }

  // 2. A general acknowledges each letter but the last of the plan.
  function receive(me: General, letter: Letter, from: number, { id }: Self): Step<General, Letter> {
    // Each letter answers the previous one, so they arrive in order and any other number is a duplicate.
    if (letter.number !== findNextNumber(id, me.arrived)) return me;
    const arrived = me.arrived + 1;
    const number = letter.number + 1;
    const reply = number <= messages ? [send<Letter>(from, { type: 'Acknowledge', number })] : [];
    return [{ arrived }, ...reply, ...attackIfAllArrived(id, arrived)];
  }

  // 3. He attacks once he has all his letters. Of five, A receives two and B three.
  function attackIfAllArrived(id: number, arrived: number): Action<never>[] {
    const expected = id === A ? Math.floor(messages / 2) : Math.ceil(messages / 2);
    return arrived === expected ? [decide('attack')] : [];
  }

  return role<General, Letter>({ start, on: { Propose: receive, Acknowledge: receive } });
}

/** A receives the letters 2, 4, 6, …, and B receives 1, 3, 5, … */
const findNextNumber = (id: number, arrived: number): number => 2 * arrived + (id === A ? 2 : 1);

/** The state of a resending general A: the number of proposals sent, and whether B has acknowledged one. */
export interface Resender {
  readonly tries: number;
  readonly acknowledged: boolean;
}

/** A message of the resending plan. Acknowledgements are not numbered. */
export type ResentLetter = { readonly type: 'Propose' } | { readonly type: 'Acknowledge' };

/**
 * Creates general A for the slide's workaround, in which messages can be lost but not late. After `timeout` ms without
 * a reply, A knows that a message was lost and resends the proposal. A attacks once it is acknowledged.
 *
 * @param tries the maximum number of proposals, at least 1
 * @param timeout in ms. Must exceed a round trip.
 * @throws ArgumentError if `tries` or `timeout` is out of range
 * @example
 * const generals = system({
 *   nodes: 2,
 *   role: (id) => (id === 0 ? resendingGeneral(3, 3) : acknowledgingGeneral),
 * });
 * run(generals, { lose: [1, 3] }).end.nodes[0].decided   // 'attack'
 */
export function resendingGeneral(tries: number, timeout: number): Role<Resender, ResentLetter> {
  checkInteger('tries of resendingGeneral', tries, 1);
  checkNumber('timeout of resendingGeneral', timeout, 0);
  const propose = (me: Resender): Step<Resender, ResentLetter> => [
    { ...me, tries: me.tries + 1 },
    send(B, { type: 'Propose' }),
    setTimer('resend', timeout),
  ];
  return role<Resender, ResentLetter>({
    start: () => propose({ tries: 0, acknowledged: false }),
    timer: { resend: (me) => (me.tries < tries ? propose(me) : me) },
    on: {
      Acknowledge: (me) => [{ ...me, acknowledged: true }, cancelTimer('resend'), decide('attack')],
    },
  });
}

/**
 * General B in the resending plan. B attacks on receiving the proposal, and acknowledges every copy.
 *
 * @example
 * const twice = role<{}, ResentLetter>({
 *   start: () => [{}, send(1, { type: 'Propose' }), send(1, { type: 'Propose' })],
 * });
 * const generals = system({ nodes: 2, role: (id) => (id === 0 ? twice : acknowledgingGeneral) });
 * run(generals).end.nodes[1].state   // { arrived: 2 }
 */
export const acknowledgingGeneral = role<General, ResentLetter>({
  start: () => ({ arrived: 0 }),
  on: {
    Propose: (me, _, from) => [
      { arrived: me.arrived + 1 },
      send(from, { type: 'Acknowledge' }),
      decide('attack'),
    ],
  },
});
