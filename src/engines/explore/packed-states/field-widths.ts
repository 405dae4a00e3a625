/*
 * Chooses how many bits each field of a packed state gets (`bit-layout.ts`). The search discovers local states and
 * messages as it goes, so a value may not fit its field, or a message may have none. After such an *overflow*,
 * `packed-states.ts` gets wider fields from here and repacks all states.
 *
 * For example, a node's field of 2 bits holds its local states 1 to 3. When state 4 appears, the field gets 4 bits,
 * although 3 would do for now.
 */
import { type Behaviour, isMessage } from '../../state-space/local-transitions.js';
import { bitsFor, type Field, type Layout, type Widths, WORD } from './bit-layout.js';

/** What did not fit in a layout. */
export type Overflow =
  | { readonly node: number }
  /** Pending events with more copies than their fields can count. */
  | { readonly pendingEvents: readonly number[] }
  /** A channel with more contents than its field can number. */
  | { readonly channel: number }
  /** New pending events or channels. */
  | { readonly more: true }
  /** More steps than the tables can hold. */
  | { readonly steps: true };

/** The number of pending events, of local states per node, and of contents per channel. */
export interface Sizes {
  readonly pendingEvents: number;
  readonly nodes: readonly number[];
  readonly channels: readonly number[];
}

export const measureSizes = ({ locals, channels, pendingEvents }: Behaviour): Sizes => ({
  pendingEvents: pendingEvents.length,
  nodes: locals.map(({ length }) => length),
  channels: channels?.sizes ?? [],
});

/**
 * Computes wider fields after an overflow. Everything that has grown gets twice the capacity, because repacking all
 * states once per field would take longer than the search.
 *
 * @param before the sizes for which the layout was created
 * @param widensAll whether too many copies of one message also widen all other messages that are no wider
 */
export function widenFields(
  layout: Layout,
  overflowed: Overflow,
  behaviour: Behaviour,
  before: Sizes,
  widensAll: boolean,
): Widths {
  const bits = (fields: readonly Field[]): number[] => fields.map((field) => field.bits);
  const sizes = measureSizes(behaviour);
  const wider = (kind: 'nodes' | 'channels', previous: readonly number[]): number[] =>
    sizes[kind].map((size, i) => {
      const isGrowing = size > (before[kind][i] ?? 0);
      return Math.max(
        previous[i] ?? 1,
        isGrowing ? Math.min(WORD, bitsFor(2 * size - 1)) : bitsFor(size - 1),
      );
    });
  const nodes = wider('nodes', bits(layout.nodes));
  // A spare field for a FIFO message has no bits, but a timer may have taken it.
  const pendingEvents = bits(layout.pendingEvents).map(
    (previous, pending) => previous || getInitialWidth(behaviour, pending),
  );
  if ('pendingEvents' in overflowed) {
    const full = new Set(overflowed.pendingEvents);
    const widest = Math.max(...[...full].map((pending) => pendingEvents[pending] as number));
    for (const [pending, event] of behaviour.pendingEvents.entries())
      if (widensAll && isMessage(event) && (pendingEvents[pending] as number) <= widest) full.add(pending);
    for (const pending of full) pendingEvents[pending] = (pendingEvents[pending] as number) + 1;
  }
  // Reserve spare fields, since one new message is usually followed by others. FIFO messages take no bits.
  const likely = behaviour.channels
    ? pendingEvents.length >> 1
    : 2 * (sizes.pendingEvents - before.pendingEvents);
  const more = 'more' in overflowed ? Math.max(8, likely) : 0;
  const channels = wider('channels', bits(layout.channels));
  while (pendingEvents.length < behaviour.pendingEvents.length + more)
    pendingEvents.push(getInitialWidth(behaviour, pendingEvents.length));
  if (Math.max(...nodes, ...channels, ...pendingEvents) > WORD) {
    throw new RangeError(
      'explore cannot store this state space: the local states of a node, or the copies of a message, need more than 32 bits. Bound the protocol, or set `within` or `limits.copies`.',
    );
  }
  return { nodes, budgets: bits(layout.budgets), channels, pendingEvents };
}

/** Returns the initial width of a pending event's field: 0 for a FIFO message, and otherwise 1. */
export function getInitialWidth({ channels, pendingEvents }: Behaviour, pending: number): number {
  const known = pendingEvents[pending];
  return channels && (known === undefined || isMessage(known)) ? 0 : 1;
}

/** Returns the widths needed for the channel contents seen so far. */
export function getChannelWidths({ channels }: Behaviour): number[] {
  return (channels?.sizes ?? []).map((size) => Math.max(1, bitsFor(size - 1)));
}
