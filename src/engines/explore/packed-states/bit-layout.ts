import type { Slots } from '../symmetry/node-slots.js';

/** The place of a number in the words of a packed state. */
export interface Field {
  readonly word: number;
  readonly shift: number;
  readonly bits: number;
  /** The field's bits in its word, as a signed 32-bit number; and its highest one alone. */
  readonly mask: number;
  readonly top: number;
}

/**
 * How a global state is packed into 32-bit words: first the local states of the nodes, then the budget left for each
 * kind of fault, then the number of copies of each pending event. No field crosses from one word into the next.
 */
export interface Layout {
  readonly words: number;
  /** How many bytes have a bit of a field: no more are stored. */
  readonly bytes: number;
  readonly nodes: readonly Field[];
  readonly budgets: readonly Field[];
  /** The content of each channel, where these are FIFO. */
  readonly channels: readonly Field[];
  readonly pendingEvents: readonly Field[];
  /** Where nodes are interchangeable: the places of the parts that belong to one of them each. */
  readonly strips: readonly Strip[];
}

/**
 * The same number of bits for each node of a group, side by side in the order of the group, with the same meaning for
 * each. So two nodes are exchanged by exchanging their bits.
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

/** The bits of a word, and so of the widest field. */
export const WORD = 32;

/**
 * Gives each field its place.
 *
 * @param slots parts that belong to one node of a group each: they go into strips
 */
export function createLayout(widths: Widths, slots: readonly Slots[] = []): Layout {
  /** The first free bit of each word. */
  const free: number[] = [];
  let word = 0;
  const place = (bits: number): Field => {
    if (bits === 0) return fieldAt(0, 0, 0);
    while ((free[word] ?? 0) + bits > WORD) word += 1;
    const shift = free[word] ?? 0;
    free[word] = shift + bits;
    return fieldAt(word, shift, bits);
  };
  const nodes: Field[] = [];
  const pendingEvents: Field[] = [];
  const strips: Strip[] = [];
  for (const [group, slot] of slots.entries()) {
    const size = slot.nodes.length;
    const most = Math.floor(WORD / size);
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
    // The widest come first, so that fewer strips are needed.
    const left = parts.sort((one, other) => other.bits - one.bits);
    while (left.length > 0) {
      const inside: typeof parts = [];
      let bits = 0;
      for (const part of [...left]) {
        if (bits + part.bits > most) continue;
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
          part.of[number] = fieldAt(strip.word, from + i * bits, part.bits);
        }
        from += part.bits;
      }
    }
  }
  for (const [node, bits] of widths.nodes.entries()) nodes[node] ??= place(bits);
  // The others go into the gaps behind the nodes first, in their order: so the loop meets the events in the order of their numbers.
  word = 0;
  const budgets = widths.budgets.map(place);
  const channels = widths.channels.map(place);
  for (const [pending, bits] of widths.pendingEvents.entries()) pendingEvents[pending] ??= place(bits);
  // The loop works with pairs of words, and writes one at a time: so it stores at least half of it.
  const bytes = Math.max(4, 4 * (free.length - 1) + Math.ceil((free.at(-1) as number) / 8));
  return { words: 2 * Math.ceil(free.length / 2), bytes, nodes, budgets, channels, pendingEvents, strips };
}

function fieldAt(word: number, shift: number, bits: number): Field {
  if (bits === 0) return { word, shift: 0, bits, mask: 0, top: 0 };
  const mask = bits === WORD ? -1 : (((1 << bits) - 1) << shift) | 0;
  return { word, shift, bits, mask, top: (1 << (shift + bits - 1)) | 0 };
}

/** How many bits hold the numbers from 0 to `most`; none for 0. */
export function bitsFor(most: number): number {
  return WORD - Math.clz32(most);
}

/** The number in a field of the packed state that begins at `at`. */
export function valueAt(words: Int32Array, at: number, { word, shift, mask }: Field): number {
  return ((words[at + word] as number) & mask) >>> shift;
}

/** Copies packed states from one layout to a wider one. */
export function createRepacker(from: Layout, to: Layout): (states: Int32Array) => Int32Array {
  // Fields that go from one word to another by the same distance go together.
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

/** For each word the bits of these fields, up to the last word that has some. */
export function bitsByWord(fields: readonly Field[]): number[] {
  const bits: number[] = [];
  for (const { word, mask } of fields) bits[word] = (bits[word] ?? 0) | mask;
  return Array.from(bits, (some) => some ?? 0);
}
