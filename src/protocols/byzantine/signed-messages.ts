/*
 * Signed messages, SM(m) (slide "Byzantine Failures"; notebook 09b). Nobody can alter a loyal general's
 * signed order undetected, so the algorithm tolerates m traitors however few generals are loyal.
 *
 * 1. The commander signs its order and sends it to every lieutenant.
 * 2. A lieutenant keeps each properly signed order that is new to it. If fewer than m lieutenants have signed
 *    the order, it adds its signature and sends it to those who have not.
 * 3. When no more orders can arrive, it obeys its only order. With none, or two different ones, it retreats.
 *
 * For example, a traitorous commander signs 1 for one lieutenant and 0 for the other. They relay these to
 * each other, so both hold two orders and retreat. `unsignedGeneral` has the rules, and `withSignatures`
 * signs and verifies for it.
 */
import { type Action, decide, send, setTimer } from '../../model/actions.js';
import { mergeNeeds } from '../../model/network-requirements.js';
import {
  type AnyRole,
  normalizeStep,
  type Role,
  role,
  type Self,
  type Step,
  wrapHandlers,
} from '../../model/role.js';
import { checkChoice, checkInteger, checkNumber } from '../../util/arguments/argument-checks.js';
import type { Bit } from '../consensus/naive-protocols.js';
import { COMMANDER, lieutenants } from './relay-paths.js';
import { type SignatureKind, type Signing, signatureKinds, signingWith } from './signatures.js';

export interface SignedOrder {
  readonly type: 'Order';
  readonly bit: Bit;
  /** The signers, starting with the commander. */
  readonly signers: readonly number[];
  /** Their signatures. Each covers the order and the signers up to its own. */
  readonly signatures: readonly string[];
}

export interface SignedGeneral {
  /** From 1. */
  readonly round: number;
  /** The distinct orders received, in arrival order. */
  readonly orders: readonly Bit[];
}

/**
 * Creates a general without signatures, so that a traitor can alter its orders before {@link withSignatures} signs
 * them.
 *
 * @param isOrder whether a value is an order. Lieutenants ignore any other, even if the commander has signed it.
 */
export function unsignedGeneral(
  depth: number,
  round: number,
  isOrder: (value: unknown) => boolean = () => true,
): Role<SignedGeneral, SignedOrder, Bit> {
  checkInteger('depth of signedGeneral', depth, 0);
  checkNumber('round of signedGeneral', round, 0);
  return role<SignedGeneral, SignedOrder, Bit>({
    start: ({ id, nodes, input }) => {
      if (id !== COMMANDER) return [{ round: 1, orders: [] }, setTimer('round', round)];
      // 1. The commander sends its order.
      const order: SignedOrder = { type: 'Order', bit: input, signers: [COMMANDER], signatures: [] };
      return [
        { round: 1, orders: [input] },
        ...lieutenants(nodes).map((to) => send(to, order)),
        decide(input),
      ];
    },
    on: {
      // 2. A lieutenant keeps and relays each new order.
      Order: (me, order, _, { id, nodes }) => {
        const { bit, signers } = order;
        // An order needs r signatures in round r. Otherwise, in SM(1), the commander could give one
        // lieutenant a second order at the end of round 2, when there is no time left to relay it.
        if (signers.length < me.round) return me;
        if (!isOrder(bit) || me.orders.includes(bit)) return me;
        const kept = { ...me, orders: [...me.orders, bit] };
        // Among m + 1 signers, one is loyal and has already sent the order to the others.
        if (signers.length > depth) return kept;
        const countersigned = { ...order, signers: [...signers, id] };
        return [kept, ...lieutenants(nodes, ...signers, id).map((to) => send(to, countersigned))];
      },
    },
    timer: {
      round: (me) => {
        if (me.round <= depth) return [{ ...me, round: me.round + 1 }, setTimer('round', round)];
        // 3. After m + 1 rounds, it obeys its only order, or else retreats.
        return [me, decide(me.orders.length === 1 ? (me.orders[0] as Bit) : 0)];
      },
    },
  });
}

/**
 * Creates a general of the signed messages algorithm SM(m). Node 0 is the commander, and its input is the order, 1 or
 * 0. Each general decides the order it obeys.
 *
 * Any other number, string or boolean is an order too, such as 'attack'. So a traitorous commander can sign two orders that
 * both differ from the default, 0, which does more harm under message loss. The generals of `signedMessages` accept only bits.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), algorithm SM(m).
 *
 * @param depth m, the number of traitors to tolerate
 * @param round the length of a round, in ms. Must exceed the longest message delay.
 * @param signatures how orders are signed: 'ed25519', or 'symbolic', which is faster
 * @throws ArgumentError if `depth` or `round` is out of range, or `signatures` is unknown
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
  return withSignatures(unsignedGeneral(depth, round), signingWith(signatures));
}

/**
 * Wraps a role so that it signs each outgoing order and drops improperly signed ones. It can only sign for itself, so
 * altering an order invalidates the earlier signatures.
 */
export function withSignatures(role: AnyRole, { sign, isSignedBy }: Signing): AnyRole {
  const text = ({ bit, signers }: SignedOrder, upTo: number): string =>
    `${JSON.stringify(bit)}:${signers.slice(0, upTo + 1).join(':')}`;
  // A traitor's message may lack a field, or have one of another type.
  const isWellFormed = ({ bit, signers, signatures }: SignedOrder, nodes: number): boolean =>
    bit !== undefined &&
    (typeof bit !== 'object' || bit === null) &&
    Array.isArray(signers) &&
    signers.every((signer) => Number.isInteger(signer) && signer >= 0 && signer < nodes) &&
    Array.isArray(signatures);
  const isProper = (order: SignedOrder, from: number, nodes: number): boolean =>
    isWellFormed(order, nodes) &&
    order.signers[0] === COMMANDER &&
    order.signers.at(-1) === from &&
    new Set(order.signers).size === order.signers.length &&
    order.signatures.length === order.signers.length &&
    order.signers.every((signer, i) => isSignedBy(signer, text(order, i), order.signatures[i] as string));
  const signOrders = (result: Step<unknown, unknown>, { id }: Self) => {
    const [state, ...actions] = normalizeStep(result);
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
  const { on, timer, toss } = wrapHandlers(
    role,
    (handler) =>
      (...args: unknown[]) =>
        signOrders(handler(...args), args.at(-1) as Self),
  );
  const onOrder = (me: unknown, order: SignedOrder, from: number, self: Self) =>
    isProper(order, from, self.nodes) ? on.Order?.(me, order, from, self) : me;
  return {
    ...mergeNeeds(role),
    start: (self: Self) => signOrders(role.start(self), self),
    on: on.Order === undefined ? {} : { Order: onOrder },
    timer,
    toss,
  } as AnyRole;
}
