/*
 * Decides where each part of a state lies in the bits of a packed state, and converts states from one layout to
 * another. `packed-states.ts` creates a layout when the search begins, and a wider one after each overflow.
 *
 * For example, take two nodes with fields of 2 and 3 bits, a budget of one crash, and two messages with counters of 1
 * and 2 bits. If the nodes are in their local states 1 and 5, none has crashed, and one copy of message 1 is in flight,
 * the state is:
 *
 *   bits    8-7        6          5        4-2     1-0
 *   field   message 1  message 0  crashes  node 1  node 0
 *   value   01         0          1        101     01
 *
 * "The loop" is the search loop in `../wasm/`. Strips serve symmetry reduction: see `../symmetry/node-slots.ts`.
 */
import type { Slots } from '../symmetry/node-slots.js';

/** A bit field in the words of a packed state. */
export interface Field {
  readonly word: number;
  readonly shift: number;
  readonly bits: number;
  /** Masks for the whole field and for its highest bit, as signed 32-bit numbers. */
  readonly mask: number;
  readonly top: number;
}

/**
 * How a global state is packed into 32-bit words: local states, then fault budgets, then the number of copies of each
 * pending event. No field crosses a word boundary.
 */
export interface Layout {
  readonly words: number;
  /** The number of bytes that contain fields. Only these are stored. */
  readonly bytes: number;
  readonly nodes: readonly Field[];
  readonly budgets: readonly Field[];
  /** The content of each FIFO channel. */
  readonly channels: readonly Field[];
  readonly pendingEvents: readonly Field[];
  /** Empty unless nodes are interchangeable. */
  readonly strips: readonly Strip[];
}

/**
 * Equal-sized, adjacent bit ranges with the same meaning, one for each node of a symmetry group. Swapping two nodes
 * swaps their ranges.
 */
export interface Strip {
  readonly group: number;
  readonly word: number;
  readonly shift: number;
  readonly bits: number;
}

export interface Widths {
  readonly nodes: readonly number[];
  readonly budgets: readonly number[];
  readonly channels: readonly number[];
  readonly pendingEvents: readonly number[];
}

export const WORD = 32;

/**
 * Assigns each field its position.
 *
 * @param slots the per-node fields of each symmetry group, which go into strips
 */
export function createLayout(widths: Widths, slots: readonly Slots[] = []): Layout {
  /** The first free bit of each word. */
  const free: number[] = [];
  let word = 0;
  const place = (bits: number): Field => {
    if (bits === 0) return createField(0, 0, 0);
    while ((free[word] ?? 0) + bits > WORD) word += 1;
    const shift = free[word] ?? 0;
    free[word] = shift + bits;
    return createField(word, shift, bits);
  };
  const nodes: Field[] = [];
  const pendingEvents: Field[] = [];
  const strips: Strip[] = [];
  for (const [group, slot] of slots.entries()) {
    const size = slot.nodes.length;
    const max = Math.floor(WORD / size);
    const parts = [
      {
        of: nodes,
        row: slot.nodes,
        bits: Math.max(...slot.nodes.map((node) => widths.nodes[node] as number)),
      },
      ...slot.pendingEvents.map((row) => ({
        of: pendingEvents,
        row,
        bits: widths.pendingEvents[row[0] as number] as number,
      })),
    ];
    // Place the widest first, so that fewer strips are needed.
    const left = parts.sort((one, other) => other.bits - one.bits);
    while (left.length > 0) {
      const inside: typeof parts = [];
      let bits = 0;
      for (const part of [...left]) {
        if (bits + part.bits > max) continue;
        bits += part.bits;
        inside.push(part);
        left.splice(left.indexOf(part), 1);
      }
      if (inside.length === 0) return createLayout(widths);
      const strip = place(bits * size);
      strips.push({ group, word: strip.word, shift: strip.shift, bits });
      let from = strip.shift;
      for (const part of inside) {
        for (const [i, number] of part.row.entries()) {
          part.of[number] = createField(strip.word, from + i * bits, part.bits);
        }
        from += part.bits;
      }
    }
  }
  for (const [node, bits] of widths.nodes.entries()) nodes[node] ??= place(bits);
  // The other fields fill the gaps in order, so the loop sees events in the order of their numbers.
  word = 0;
  const budgets = widths.budgets.map(place);
  const channels = widths.channels.map(place);
  for (const [pending, bits] of widths.pendingEvents.entries()) pendingEvents[pending] ??= place(bits);
  // The loop works on 64-bit words, and stores at least half of one.
  const bytes = Math.max(4, 4 * (free.length - 1) + Math.ceil((free.at(-1) as number) / 8));
  return { words: 2 * Math.ceil(free.length / 2), bytes, nodes, budgets, channels, pendingEvents, strips };
}

function createField(word: number, shift: number, bits: number): Field {
  if (bits === 0) return { word, shift: 0, bits, mask: 0, top: 0 };
  const mask = bits === WORD ? -1 : (((1 << bits) - 1) << shift) | 0;
  return { word, shift, bits, mask, top: (1 << (shift + bits - 1)) | 0 };
}

/** Returns the number of bits needed for the values 0 to `max`. */
export function bitsFor(max: number): number {
  return WORD - Math.clz32(max);
}

/** Reads a field of the packed state that begins at word `at`. */
export function readField(words: Int32Array, at: number, { word, shift, mask }: Field): number {
  return ((words[at + word] as number) & mask) >>> shift;
}

/** Returns a function that converts packed states to a wider layout. */
export function createRepacker(from: Layout, to: Layout): (states: Int32Array) => Int32Array {
  // Fields with the same source word, target word and shift move together.
  const moves = new Map<string, { from: number; to: number; left: number; mask: number }>();
  for (const kind of ['nodes', 'budgets', 'channels', 'pendingEvents'] as const) {
    for (const [i, { word, shift, mask }] of from[kind].entries()) {
      const now = to[kind][i] as Field;
      const left = now.shift - shift;
      const key = [word, now.word, left].join();
      const others = moves.get(key)?.mask ?? 0;
      if (mask !== 0) moves.set(key, { from: word, to: now.word, left, mask: mask | others });
    }
  }
  const all = [...moves.values()];
  return (states) => {
    const into = new Int32Array((states.length / from.words) * to.words);
    for (const { from: source, to: target, left, mask } of all) {
      for (let i = source, k = target; i < states.length; i += from.words, k += to.words) {
        const part = (states[i] as number) & mask;
        into[k] = (into[k] as number) | (left >= 0 ? part << left : part >>> -left);
      }
    }
    return into;
  };
}

/** Returns the combined mask of the fields in each word, up to the last word that has any. */
export function combineMasks(fields: readonly Field[]): number[] {
  const bits: number[] = [];
  for (const { word, mask } of fields) bits[word] = (bits[word] ?? 0) | mask;
  return Array.from(bits, (some) => some ?? 0);
}
