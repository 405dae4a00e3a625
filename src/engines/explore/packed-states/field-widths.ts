import type { Behaviour } from '../../state-space/local-transitions.js';
import { isMessage } from '../../state-space/pending-event.js';
import { bitsFor, type Field, type Layout, type Widths, WORD } from './bit-layout.js';

/** What a layout has no room for. */
export type Overflow =
  | { readonly node: number }
  /** Pending events with more copies than their fields can count. */
  | { readonly pendingEvents: readonly number[] }
  /** A channel with more contents than its field can tell apart. */
  | { readonly channel: number }
  /** New pending events, or channels. */
  | { readonly more: true }
  /** More steps. */
  | { readonly steps: true };

/** How many local states each node has had, how many contents each channel, and how many pending events there were. */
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
 * The widths of a layout's fields, with more room where it was too small. What has grown since then will soon be too small as
 * well, so it gets room for twice as much: to pack all states again for each field would take longer than the search.
 *
 * @param before the sizes for which the layout was made
 */
export function widenFields(layout: Layout, outgrown: Overflow, behaviour: Behaviour, before: Sizes): Widths {
  const bits = (fields: readonly Field[]): number[] => fields.map((field) => field.bits);
  const sizes = measureSizes(behaviour);
  const wider = (kind: 'nodes' | 'channels', had: readonly number[]): number[] =>
    sizes[kind].map((size, i) => {
      const isGrowing = size > (before[kind][i] ?? 0);
      return Math.max(had[i] ?? 1, isGrowing ? Math.min(WORD, bitsFor(2 * size - 1)) : bitsFor(size - 1));
    });
  const nodes = wider('nodes', bits(layout.nodes));
  // A field that was kept for a message in a FIFO channel has no bits, and a timer may have taken it.
  const pendingEvents = bits(layout.pendingEvents).map(
    (had, pending) => had || initialWidth(behaviour, pending),
  );
  if ('pendingEvents' in outgrown)
    for (const pending of outgrown.pendingEvents)
      pendingEvents[pending] = (pendingEvents[pending] as number) + 1;
  // There is room for some unknown messages, since other new ones often follow the first. In FIFO channels they take no bits.
  const likely = behaviour.channels
    ? pendingEvents.length >> 1
    : 2 * (sizes.pendingEvents - before.pendingEvents);
  const more = 'more' in outgrown ? Math.max(8, likely) : 0;
  const channels = wider('channels', bits(layout.channels));
  while (pendingEvents.length < behaviour.pendingEvents.length + more)
    pendingEvents.push(initialWidth(behaviour, pendingEvents.length));
  if (Math.max(...nodes, ...channels, ...pendingEvents) > WORD) {
    throw new RangeError('A node has more local states, or a message more copies, than 32 bits can count.');
  }
  return { nodes, budgets: bits(layout.budgets), channels, pendingEvents };
}

/** The first width of a pending event's field: 0 for a message in a FIFO channel. */
export function initialWidth({ channels, pendingEvents }: Behaviour, pending: number): number {
  const known = pendingEvents[pending];
  return channels && (known === undefined || isMessage(known)) ? 0 : 1;
}

/** The widths that tell apart the contents of each channel so far. */
export function channelWidths({ channels }: Behaviour): number[] {
  return (channels?.sizes ?? []).map((size) => Math.max(1, bitsFor(size - 1)));
}
