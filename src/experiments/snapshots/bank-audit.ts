import type { Account, Transfer } from '../../protocols/snapshots/bank.js';
import { formatValue } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { type Snapshot, totalIn } from './assemble-snapshot.js';

/**
 * Tests whether a snapshot of a bank is consistent, using only its accounts: every transfer received was also paid.
 * Unlike `consistentCut`, this needs no run, so it works under `explore`.
 *
 * @param snapshot a snapshot of a bank. An account that is not recorded counts as having no transfers.
 * @throws ArgumentError if the argument is not a snapshot of a bank
 * @example
 * const account = (paid: number[], received: number[]) => ({ balance: 5, paid, received });
 * const parts = { number: 1, channels: [], finished: true };
 * booksAgree({ ...parts, states: [account([1], []), account([], [1])] })   // true
 * booksAgree({ ...parts, states: [account([], []), account([], [1])] })    // false
 */
export function booksAgree(snapshot: Snapshot<Account>): boolean {
  const accounts = getAccounts('booksAgree', snapshot);
  const paid = new Set(accounts.flatMap((account) => account.paid));
  return accounts.flatMap(({ received }) => received).every((number) => paid.has(number));
}

/**
 * Sums the money in a snapshot of a bank, in accounts and in transit.
 *
 * @param snapshot from `snapshotOf` or `snapshotIn`
 * @throws ArgumentError if the argument is not a snapshot of a bank
 * @example
 * const transfer = { type: 'Transfer', number: 1, amount: 2 };
 * const channels = [{ from: 0, to: 1, messages: [transfer], recording: false }];
 * const states = [{ balance: 3, paid: [1], received: [] }, { balance: 5, paid: [], received: [] }];
 * moneyIn({ number: 1, states, channels, finished: true })   // 10
 */
export function moneyIn(snapshot: Snapshot<Account>): number {
  getAccounts('moneyIn', snapshot);
  return totalIn(snapshot, {
    state: ({ balance }: Account) => balance,
    message: ({ amount }: Transfer) => amount,
  });
}

/** Returns the recorded accounts. */
function getAccounts(what: string, snapshot: unknown): Account[] {
  const { states, channels } = (snapshot ?? {}) as Partial<Snapshot<Account>>;
  const accounts = Array.isArray(states)
    ? (states as Snapshot<Account>['states']).filter((account) => account !== undefined)
    : null;
  const isBank = accounts?.every(
    (account) => Array.isArray(account?.paid) && Array.isArray(account.received),
  );
  if (isBank && Array.isArray(channels)) return accounts as Account[];
  throw new ArgumentError(
    `${what} takes a snapshot of a bank, such as snapshotOf(run, 1), but was given ${formatValue(snapshot)}.`,
  );
}
