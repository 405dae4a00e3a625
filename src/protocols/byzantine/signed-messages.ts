import { type Action, decide, send, setTimer } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import { type AnyRole, normalizeStep, type Role, role, type Self, type Step } from '../../model/role.js';
import { checkChoice, checkInteger, checkNumber } from '../../util/argument-checks.js';
import type { Bit } from '../consensus/candidates.js';
import { COMMANDER, lieutenants } from './relay-paths.js';
import { type SignatureKind, type Signing, signatureKinds, signingWith } from './signatures.js';

/*
 * Signed messages (L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982)): what a loyal
 * general has signed, no one can change unseen. So two loyal lieutenants are enough, whoever else is a traitor.
 *
 * SM(m):
 *
 * 1. The commander signs its order and sends it to every lieutenant.
 * 2. A lieutenant that gets a properly signed order which it does not know yet keeps it; and, if fewer than m lieutenants have
 *    signed it, adds its own signature and sends it to all who have not.
 * 3. When no more can come, it obeys the one order it has; with none, or two different ones, it retreats.
 *
 * An order that m lieutenants have signed has taken m + 1 rounds, and one that comes later than it should is not taken: else a
 * traitor could tell one lieutenant at the last moment, when there is no time to pass it on.
 */

export interface SignedOrder {
  readonly type: 'Order';
  readonly bit: Bit;
  /** Who has signed it, the commander first. */
  readonly signers: readonly number[];
  /** Their signatures: each signs the order and the names up to its own. */
  readonly signatures: readonly string[];
}

export interface SignedGeneral {
  /** From 1. */
  readonly round: number;
  /** The different orders it has, in order of coming. */
  readonly orders: readonly Bit[];
}

/**
 * One of the generals of SM(m). Node 0 is the commander, and its input is the order, 1 or 0. Each decides what it does in the end.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), algorithm SM(m).
 *
 * @param depth m: how many traitors it is made for
 * @param round how long a round is, in ms: longer than a message takes
 * @param signatures how orders are signed: 'ed25519', or 'symbolic', which is faster
 * @throws ArgumentError where depth is no whole number of at least 0, round no number of at least 0, or signatures neither word
 * @example
 * const three = system({ nodes: 3, role: signedGeneral(1, 2), inputs: [1, null, null] });
 * const { end, messages } = run(three);
 * end.nodes.map(({ decided }) => decided)   // [1, 1, 1]
 * const { signatures } = messages[0].message as unknown as SignedOrder;
 * signatures[0].length                      // 128
 */
export function signedGeneral(
  depth: number,
  round: number,
  signatures: SignatureKind = 'ed25519',
): Role<SignedGeneral, SignedOrder, Bit> {
  checkChoice('signatures of signedGeneral', signatures, signatureKinds);
  return withSignatures(unsignedGeneral(depth, round), signingWith(signatures)) as Role<
    SignedGeneral,
    SignedOrder,
    Bit
  >;
}

/** The same without signatures: for those who lie first, and sign what they say with {@link withSignatures}. */
export function unsignedGeneral(depth: number, round: number): Role<SignedGeneral, SignedOrder, Bit> {
  checkInteger('depth of signedGeneral', depth, 0);
  checkNumber('round of signedGeneral', round, 0);
  return role<SignedGeneral, SignedOrder, Bit>({
    start: ({ id, nodes, input }) => {
      if (id !== COMMANDER) return [{ round: 1, orders: [] }, setTimer('round', round)];
      const order: SignedOrder = { type: 'Order', bit: input, signers: [COMMANDER], signatures: [] };
      return [
        { round: 1, orders: [input] },
        ...lieutenants(nodes).map((to) => send(to, order)),
        decide(input),
      ];
    },
    on: {
      Order: (me, order, _, { id, nodes }) => {
        const { bit, signers } = order;
        if (signers.length < me.round || me.orders.includes(bit)) return me;
        const kept = { ...me, orders: [...me.orders, bit] };
        // The commander's is the first signature.
        if (signers.length > depth) return kept;
        const countersigned = { ...order, signers: [...signers, id] };
        return [kept, ...lieutenants(nodes, ...signers, id).map((to) => send(to, countersigned))];
      },
    },
    timer: {
      round: (me) => {
        if (me.round <= depth) return [{ ...me, round: me.round + 1 }, setTimer('round', round)];
        return [me, decide(me.orders.length === 1 ? (me.orders[0] as Bit) : 0)];
      },
    },
  });
}

/**
 * The same role, which signs each order that it sends, and refuses each that is not properly signed. It can sign for itself
 * only: where it has changed an order that others have signed, their signatures are no longer good.
 */
export function withSignatures(role: AnyRole, { sign, isSignedBy }: Signing): AnyRole {
  const text = ({ bit, signers }: SignedOrder, upTo: number): string =>
    `${bit}:${signers.slice(0, upTo + 1).join(':')}`;
  const isProper = (order: SignedOrder, from: number): boolean =>
    order.signers[0] === COMMANDER &&
    order.signers.at(-1) === from &&
    new Set(order.signers).size === order.signers.length &&
    order.signatures.length === order.signers.length &&
    order.signers.every((signer, i) => isSignedBy(signer, text(order, i), order.signatures[i] as string));
  const signing = (answer: Step<unknown, unknown>, { id }: Self) => {
    const [state, ...actions] = normalizeStep(answer);
    return [
      state,
      ...actions.map((action: Action) => {
        if (action.action !== 'send') return action;
        const order = action.message as SignedOrder;
        const own = sign(id, text(order, order.signers.length - 1));
        return { ...action, message: { ...order, signatures: [...order.signatures, own] } };
      }),
    ] as const;
  };
  type Handler = (me: unknown, given: unknown, self: Self) => Step<unknown, unknown>;
  const each = (handlers: object | undefined) =>
    Object.fromEntries(
      Object.entries((handlers ?? {}) as { readonly [name: string]: Handler }).map(([name, handler]) => [
        name,
        (me: unknown, ...given: unknown[]) =>
          signing(
            (handler as (...all: unknown[]) => Step<unknown, unknown>)(me, ...given),
            given.at(-1) as Self,
          ),
      ]),
    );
  const Order = role.on?.Order;
  return {
    ...mergeNeeds(role),
    start: (self: Self) => signing(role.start(self), self),
    on:
      Order === undefined
        ? {}
        : {
            Order: (me: unknown, order: SignedOrder, from: number, self: Self) =>
              isProper(order, from) ? signing(Order(me, order, from, self), self) : me,
          },
    timer: each(role.timer),
    toss: each(role.toss),
  } as AnyRole;
}
