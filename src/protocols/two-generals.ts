import { cancelTimer, decide, send, setTimer } from '../model/actions.js';
import { type Role, role, type Self } from '../model/role.js';
import { checkInteger, checkNumber } from '../util/argument-checks.js';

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
  const addressedTo = (id: number) => (id === A ? Math.floor(messages / 2) : Math.ceil(messages / 2));
  const attackIfAllCame = (id: number, arrived: number) =>
    arrived === addressedTo(id) ? [decide('attack')] : [];

  // Each letter answers the previous one, so letters arrive in order and any other number is a duplicate.
  const isNew = (me: General, letter: Letter, id: number) =>
    letter.number === 2 * me.arrived + (id === A ? 2 : 1);

  const receive = (me: General, letter: Letter, from: number, { id }: Self) => {
    if (!isNew(me, letter, id)) return me;
    const arrived = me.arrived + 1;
    const next = letter.number + 1;
    const reply = next <= messages ? [send<Letter>(from, { type: 'Acknowledge', number: next })] : [];
    return [{ arrived }, ...reply, ...attackIfAllCame(id, arrived)] as const;
  };
  return role<General, Letter>({
    start: ({ id }) =>
      id === A
        ? [{ arrived: 0 }, send(B, { type: 'Propose', number: 1 }), ...attackIfAllCame(A, 0)]
        : { arrived: 0 },
    on: { Propose: receive, Acknowledge: receive },
  });
}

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
  const propose = (me: Resender) =>
    [
      { ...me, tries: me.tries + 1 },
      send<ResentLetter>(B, { type: 'Propose' }),
      setTimer('resend', timeout),
    ] as const;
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
