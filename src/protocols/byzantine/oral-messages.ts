/*
 * Oral messages, OM(m) (slide "Byzantine Failures"; notebook 09b). If there are more than 3m generals and at
 * most m traitors, all loyal lieutenants obey the same order, which is the commander's if the commander is
 * loyal.
 *
 * 1. In round 0, the commander sends its order to every lieutenant: 1 to attack, or 0 to retreat.
 * 2. A lieutenant stores each order under its path. The path [0, 2] means "2 says that the commander said …".
 *    An order that does not arrive within its round counts as 0.
 * 3. In each of the rounds 1 to m, it relays the previous round's orders to the lieutenants that are not on
 *    their paths.
 * 4. It then works back from the last round, replacing each order by the majority of that order and its
 *    relayed copies. It obeys the result for the commander's order.
 *
 * For example, in OM(1) a traitorous commander sends 1, 1 and 0 to three lieutenants. Each relays its order
 * to the other two, so each takes the majority of 1, 1 and 0, and all attack.
 *
 * The paper states this recursively: each lieutenant relays its order as the commander of an OM(m − 1). It
 * counts each order as a message, whereas here a round's orders from one node to another share a message. Paths
 * are neither sent nor stored: a round's orders form a string, in which each path has a fixed place.
 */
import { type Action, decide, send, setTimer } from '../../model/actions.js';
import { type Role, role, type Self, type Step } from '../../model/role.js';
import { checkInteger, checkNumber } from '../../util/arguments/argument-checks.js';
import type { Bit } from '../consensus/naive-protocols.js';
import {
  createStore,
  isLastRound,
  listExpectedPlaces,
  type OralGeneral,
  openNextRound,
  packOrdersFor,
  readOrders,
  readTallies,
  storeOrders,
} from './order-store.js';
import { COMMANDER, childIndexes, lieutenants } from './relay-paths.js';

export interface OrdersMessage {
  readonly type: 'Orders';
  /** One character, '1' or '0', per order, in the order of `pathsTo`. */
  readonly orders: string;
}

const Orders = (orders: string): OrdersMessage => ({ type: 'Orders', orders });

// 1. The commander sends its order to every lieutenant, and obeys it.
function giveOrder({ nodes, input: order }: Self<Bit>): Step<OralGeneral, OrdersMessage> {
  const messages = lieutenants(nodes).map((to) => send(to, Orders(`${order}`)));
  return [createStore(order), ...messages, decide(order)];
}

// 2. A lieutenant stores the orders. A traitor may send anything, so only a sender's first valid message of a
// round counts.
function receiveOrders(me: OralGeneral, { orders }: OrdersMessage, from: number, self: Self): OralGeneral {
  if (me.spoken.includes(from)) return me;
  if (typeof orders !== 'string' || /[^01]/.test(orders)) return me;
  // In round 2 of five generals, 1 expects two orders from 2: those with the paths [0, 3, 2] and [0, 4, 2].
  const places = listExpectedPlaces(me, from, self);
  if (orders.length !== places.length) return me;
  return storeOrders(me, orders, places, from, self);
}

// 3. It relays the round's orders. Among five generals, 1 relays the order with the path [0, 2] to 3 and 4.
function relayOrders(me: OralGeneral, self: Self): Action<OrdersMessage>[] {
  const others = lieutenants(self.nodes, self.id);
  return others.map((to) => send(to, Orders(packOrdersFor(me, to, self))));
}

// 4. It replaces each order of a round by a majority. If 2 has relayed 0, but 3 and 4 both say that 2 relayed
// 1 to them, the order with the path [0, 2] becomes 1.
function resolveOrders(me: OralGeneral, round: number, depth: number, self: Self): Bit[] {
  if (depth === 0) return readOrders(me, round);
  // The copies of the last round were tallied as they arrived, so these majorities are already known.
  if (round === depth - 1) return readTallies(me);

  const nextRound = resolveOrders(me, round + 1, depth, self);
  const placesOfCopies = childIndexes(self.id, self.nodes, round);
  return readOrders(me, round).map((order, i) => {
    const copies = (placesOfCopies[i] as number[]).map((place) => nextRound[place] as Bit);
    return takeMajority([order, ...copies]);
  });
}

/** Returns the more frequent order, or 0 in a tie. */
function takeMajority(orders: readonly Bit[]): Bit {
  const ones = orders.filter((order) => order === 1).length;
  return ones > orders.length / 2 ? 1 : 0;
}

/**
 * Creates a general of the oral messages algorithm OM(m). Node 0 is the commander, and its input is the order, 1 or 0.
 * Each general decides the order it obeys.
 *
 * Source: L. Lamport, R. Shostak and M. Pease, "The Byzantine generals problem", ACM TOPLAS 4 (1982), algorithm OM(m).
 *
 * @param depth m, the number of relay rounds and of traitors to tolerate. A depth above nodes − 2 acts as nodes − 2.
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
    start: (self) => {
      if (self.id === COMMANDER) return giveOrder(self);
      return [createStore(0), setTimer('round', round)];
    },
    on: { Orders: receiveOrders },
    timer: {
      round: (me, self) => {
        // A path repeats no general, so three generals have nothing to relay after round 1.
        const lastRound = Math.min(depth, self.nodes - 2);
        if (isLastRound(me, lastRound)) {
          const [order] = resolveOrders(me, 0, lastRound, self);
          return [me, decide(order as Bit)];
        }
        return [openNextRound(me, lastRound, self), setTimer('round', round), ...relayOrders(me, self)];
      },
    },
  });
}
