import { broadcast, setTimer } from '../../model/actions.js';
import { type AnyRole, role, type Self } from '../../model/role.js';
import { type System, system } from '../../model/system.js';

/** The account of notebook 01, with what it has recorded. */
export interface MarkedAccount {
  readonly balance: number;
  readonly toPay: number;
  /** Its own state in the snapshot; null until it is recorded. */
  readonly recorded: number | null;
  /** The channels that are being recorded, by their senders. */
  readonly recording: readonly number[];
  /** The amounts that were recorded on them. */
  readonly kept: readonly number[];
}

/** What the student writes: what an account does with a marker. */
export type MarkerRule = (me: MarkedAccount, marker: { type: 'Marker' }, from: number, self: Self) => unknown;

/** Records its own state, and sends a marker into each channel. */
export const record = (me: MarkedAccount, { id, nodes }: Self) =>
  [
    {
      ...me,
      recorded: me.balance,
      recording: Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== id),
    },
    broadcast({ type: 'Marker' as const }),
  ] as const;

/** Records a channel no longer. */
export const stop = (me: MarkedAccount, channel: number): MarkedAccount => ({
  ...me,
  recording: me.recording.filter((from) => from !== channel),
});

/** The slide's rule, in its two cases, with the channel of the first marker closed. */
export const rule: MarkerRule = (me, _, from, self) => {
  if (me.recorded !== null) return stop(me, from);
  const [after, markers] = record(me, self);
  return [stop(after, from), markers];
};

/** An account with a marker rule. Node 0 begins a snapshot after a ms. */
const accountWith = (onMarker: MarkerRule, balance: number): AnyRole =>
  role<MarkedAccount, { type: 'Marker' } | { type: 'Pay'; amount: number }>({
    start: ({ id }) => {
      const opened = { balance, toPay: 0, recorded: null, recording: [], kept: [] };
      return id === 0 ? [opened, setTimer('begin', 1)] : opened;
    },
    timer: { begin: record },
    on: {
      Marker: onMarker as never,
      Pay: (me, { amount }, from) => ({
        ...me,
        balance: me.balance + amount,
        kept: me.recording.includes(from) ? [...me.kept, amount] : me.kept,
      }),
    },
  });

/** Three such accounts, all connected, each with that balance. */
export const bankWith = (onMarker: MarkerRule, balance = 10): System =>
  system({ nodes: 3, role: accountWith(onMarker, balance), network: { fifo: true } });
