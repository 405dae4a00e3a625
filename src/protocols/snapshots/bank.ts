import { type Action, send, setTimer, toss } from '../../model/actions.js';
import { type Role, role, type Self } from '../../model/role.js';
import {
  checkArray,
  checkInteger,
  checkNumber,
  checkOptionNames,
} from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { checkTopology, type Topology } from '../topology.js';

/*
 * A sample computation for snapshots: a bank with one account per node. Transfers conserve the total of all accounts
 * and all money in transit. Amounts are integers, so sums are exact.
 */

/** An account. The balance is never negative. `paid` and `received` list transfer numbers in ascending order. */
export interface Account {
  readonly balance: number;
  readonly paid: readonly number[];
  readonly received: readonly number[];
}

/** Money in transit. `number` uniquely identifies the transfer. */
export interface Transfer {
  readonly type: 'Transfer';
  readonly number: number;
  readonly amount: number;
}

/** A transfer scheduled for a fixed time. */
export interface ScheduledTransfer {
  /** In ms after the start. */
  readonly at: number;
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

export interface BankOptions {
  readonly topology: Topology;
  /** The initial balance of each account. */
  readonly balances: readonly number[];
  /** The transfers, numbered from 1. A transfer that would overdraw its account is skipped. */
  readonly transfers: readonly ScheduledTransfer[];
}

const openAccount = (balance: number): Account => ({ balance, paid: [], received: [] });

const sortNumbers = (numbers: readonly number[]) => [...numbers].sort((a, b) => a - b);

/** Pays, unless that would overdraw the account. */
const pay = <Payer extends Account>(me: Payer, to: number, amount: number, number: number) => {
  if (amount > me.balance) return [me] as [Payer];
  const payment: Transfer = { type: 'Transfer', number, amount };
  return [
    { ...me, balance: me.balance - amount, paid: sortNumbers([...me.paid, number]) },
    send(to, payment),
  ] as [Payer, Action<Transfer>];
};

/** Credits a transfer, ignoring duplicates. */
const receive = <Payee extends Account>(me: Payee, { number, amount }: Transfer): Payee =>
  me.received.includes(number)
    ? me
    : { ...me, balance: me.balance + amount, received: sortNumbers([...me.received, number]) };

/**
 * Creates the role of a bank branch that makes a fixed list of transfers.
 *
 * @param options `topology`: the channels; `balances`: the initial balances; `transfers`: each with a time `at` in ms,
 *   `from`, `to` and `amount`
 * @throws ArgumentError if a balance or amount is negative, there is not one balance per node, or a transfer has no
 *   channel
 * @example
 * const pair = bank({
 *   topology: topology('complete', 2),
 *   balances: [10, 0],
 *   transfers: [{ at: 1, from: 0, to: 1, amount: 4 }, { at: 9, from: 1, to: 0, amount: 7 }],
 * });
 * // The second is not made: there are 4 in that account.
 * run(system({ nodes: 2, role: pair })).end.nodes.map(({ state }) => (state as Account).balance)   // [6, 4]
 */
export function bank(options: BankOptions): Role<Account, Transfer> {
  checkOptionNames('bank()', options, ['topology', 'balances', 'transfers']);
  const { topology, balances } = checkAccounts('bank()', options);
  const transfers = checkArray('transfers of bank()', options.transfers).map((given, i) => ({
    ...checkTransfer(given, topology),
    number: i + 1,
  }));
  // Each account makes its transfers in time order, with one timer running at a time.
  const timer = ({ number }: { readonly number: number }) => `transfer ${number}`;
  const ordersOf = (id: number) => transfers.filter(({ from }) => from === id).sort((a, b) => a.at - b.at);
  const orders = balances.map((_, id) => ordersOf(id));
  const next = (id: number, place: number) => {
    const before = orders[id]?.[place - 1];
    const order = orders[id]?.[place];
    return order === undefined ? [] : [setTimer(timer(order), order.at - (before?.at ?? 0))];
  };
  return role<Account, Transfer>({
    start: ({ id }) => [openAccount(balances[id] as number), ...next(id, 0)],
    timer: Object.fromEntries(
      orders.flatMap((own, id) =>
        own.map((order, place) => [
          timer(order),
          (me: Account) =>
            [...pay(me, order.to, order.amount, order.number), ...next(id, place + 1)] as const,
        ]),
      ),
    ),
    on: { Transfer: receive },
  });
}

/** An account of `randomBank`. `left` is the number of payments it has yet to make. */
export interface RandomAccount extends Account {
  readonly left: number;
}

export interface RandomBankOptions {
  readonly topology: Topology;
  readonly balances: readonly number[];
  /** How many payments each account makes. */
  readonly payments: number;
  /** The interval between payments, in ms. */
  readonly every: number;
  /** The largest amount. */
  readonly most: number;
}

/**
 * Creates the role of a bank branch that pays at random. At each interval it picks an outgoing channel and an amount
 * from 1 to `most`, both uniformly. A payment that would overdraw the account is skipped.
 *
 * @param options `topology`: the channels; `balances`: the initial balances; `payments`: the number per account;
 *   `every`: the interval in ms; `most`: the largest amount
 * @throws ArgumentError if a balance is negative, there is not one balance per node, or a number is out of range
 * @example
 * const ring = topology('ring', 3);
 * const branch = randomBank({ topology: ring, balances: [5, 5, 5], payments: 4, every: 1, most: 2 });
 * const { end, messages } = run(system({ nodes: 3, role: branch }));
 * end.nodes.reduce((sum, { state }) => sum + (state as Account).balance, 0)   // 15
 * messages.length                                                             // 12
 */
export function randomBank(options: RandomBankOptions): Role<RandomAccount, Transfer> {
  checkOptionNames('randomBank', options, ['topology', 'balances', 'payments', 'every', 'most']);
  const { topology, balances } = checkAccounts('randomBank', options);
  const payments = checkInteger('payments of randomBank', options.payments, 0);
  const every = checkNumber('every of randomBank', options.every, 0);
  const most = checkInteger('most of randomBank', options.most, 1, 1_000_000);
  const targets = ({ id }: Self) => topology.out[id] as readonly number[];
  return role<RandomAccount, Transfer>({
    start: (self) => {
      const left = targets(self).length === 0 ? 0 : payments;
      const me = { ...openAccount(balances[self.id] as number), left };
      return left > 0 ? [me, setTimer('pay', every)] : me;
    },
    timer: { pay: (me, self) => [me, toss('payment', targets(self).length * most)] },
    toss: {
      payment: (me, face, self) => {
        const to = targets(self)[face % targets(self).length] as number;
        const amount = 1 + Math.floor(face / targets(self).length);
        // Unique across all accounts and payments.
        const number = self.nodes * me.paid.length + self.id + 1;
        const [after, ...sent] = pay({ ...me, left: me.left - 1 }, to, amount, number);
        return [after, ...sent, ...(after.left > 0 ? [setTimer('pay', every)] : [])];
      },
    },
    on: { Transfer: receive },
  });
}

function checkAccounts(
  what: string,
  options: { readonly topology: unknown; readonly balances: unknown },
): { readonly topology: Topology; readonly balances: readonly number[] } {
  const topology = checkTopology(what, options.topology);
  const balances = checkArray(`balances of ${what}`, options.balances).map((balance, id) =>
    checkInteger(`balances[${id}] of ${what}`, balance, 0),
  );
  if (balances.length === topology.out.length) return { topology, balances };
  throw new ArgumentError(
    `\`balances\` of ${what} must have one entry per node of the topology (${topology.out.length}), but has ${balances.length}.`,
  );
}

function checkTransfer(given: unknown, { out }: Topology): ScheduledTransfer {
  const one = checkOptionNames('A transfer of bank()', given, ['at', 'from', 'to', 'amount']);
  const at = checkNumber('at of a transfer', one.at, 0);
  const from = checkInteger('from of a transfer', one.from, 0, out.length - 1);
  const to = checkInteger('to of a transfer', one.to, 0, out.length - 1);
  const amount = checkInteger('amount of a transfer', one.amount, 0);
  if (out[from]?.includes(to)) return { at, from, to, amount };
  throw new ArgumentError(`A transfer goes from ${from} to ${to}, but the topology has no such channel.`);
}
