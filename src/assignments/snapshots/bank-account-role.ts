import { broadcast, setTimer } from '../../model/actions.js';
import { type AnyRole, role, type Self } from '../../model/role.js';
import { type System, system } from '../../model/system.js';

/** The state of an account in notebook 01, including its part of the snapshot. */
export interface MarkedAccount {
  readonly balance: number;
  readonly toPay: number;
  /** The recorded balance, or null until it is recorded. */
  readonly recorded: number | null;
  /** The senders whose channels are being recorded. */
  readonly recording: readonly number[];
  /** The payments that were recorded on those channels. */
  readonly kept: readonly number[];
}

/** The marker handler, which the student writes. */
export type MarkerRule = (me: MarkedAccount, marker: { type: 'Marker' }, from: number, self: Self) => unknown;

/** Records the balance and sends a marker on every channel. */
export const recordState = (me: MarkedAccount, { id, nodes }: Self) =>
  [
    {
      ...me,
      recorded: me.balance,
      recording: Array.from({ length: nodes }, (_, node) => node).filter((node) => node !== id),
    },
    broadcast({ type: 'Marker' as const }),
  ] as const;

/** Stops recording one channel. */
export const stopRecording = (me: MarkedAccount, channel: number): MarkedAccount => ({
  ...me,
  recording: me.recording.filter((from) => from !== channel),
});

/** Follows the slide, except that the first marker also closes its own channel. */
export function handleFirstMarker(me: MarkedAccount, from: number, self: Self) {
  const [after, markers] = recordState(me, self);
  return [stopRecording(after, from), markers];
}

export const correctRule: MarkerRule = (me, _, from, self) =>
  me.recorded === null ? handleFirstMarker(me, from, self) : stopRecording(me, from);

/** Creates an account role. Node 0 starts a snapshot after 1 ms. */
const createAccount = (onMarker: MarkerRule, balance: number): AnyRole =>
  role<MarkedAccount, { type: 'Marker' } | { type: 'Pay'; amount: number }>({
    start: ({ id }) => {
      const opened = { balance, toPay: 0, recorded: null, recording: [], kept: [] };
      return id === 0 ? [opened, setTimer('begin', 1)] : opened;
    },
    timer: { begin: recordState },
    on: {
      Marker: onMarker as never,
      Pay: (me, { amount }, from) => ({
        ...me,
        balance: me.balance + amount,
        kept: me.recording.includes(from) ? [...me.kept, amount] : me.kept,
      }),
    },
  });

/** Creates three fully connected accounts with the given marker rule. */
export const createBank = (onMarker: MarkerRule, balance = 10): System =>
  system({ nodes: 3, role: createAccount(onMarker, balance), network: { fifo: true } });
