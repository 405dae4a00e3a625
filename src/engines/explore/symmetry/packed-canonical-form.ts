/*
 * Adapts symmetry reduction to packed states, for `../packed-states/packed-states.ts`. It creates a layout in which
 * every renaming of a state fits, and lets `canonical-form.ts` work on packed states. The WebAssembly loop calls that
 * for every successor, unless the layout has strips (`node-slots.ts`): then it sorts the nodes itself, and calls only
 * to break ties.
 */
import {
  createLayout,
  type Field,
  type Layout,
  readField,
  type Widths,
  WORD,
} from '../packed-states/bit-layout.js';
import { createCanonicaliser, type UnpackedState } from './canonical-form.js';
import { findSlots } from './node-slots.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/** The operations of a Canonicaliser, on the packed state that begins at word `at`. */
export interface PackedCanonicaliser {
  readonly canonicalise: (words: Int32Array, at: number) => void;
  readonly breakTies: (words: Int32Array, at: number, swaps: readonly number[]) => void;
}

/** Canonicalises packed states by unpacking them. */
export function createPackedCanonicaliser(
  behaviour: SymmetricBehaviour,
  layout: Layout,
): PackedCanonicaliser {
  const unpacked = createCanonicaliser(behaviour);
  const { unpack, pack } = createPacker(behaviour, layout);
  return {
    canonicalise: (words, at) => {
      const state = unpack(words, at);
      if (unpacked.canonicalise(state)) pack(state, words, at);
    },
    breakTies: (words, at, swaps) => {
      const state = unpack(words, at);
      if (unpacked.breakTies(state, swaps)) pack(state, words, at);
    },
  };
}

function createPacker(behaviour: SymmetricBehaviour, { words: size, nodes, pendingEvents }: Layout) {
  // Reused for every state, so it has room for all pending events.
  const room = 2 * behaviour.pendingEvents.length + 64;
  const state = {
    locals: new Int32Array(nodes.length),
    pendingEvents: new Int32Array(room),
    times: new Int32Array(room),
    count: 0,
  };
  const bitsOf = (fields: readonly Field[]): number[] =>
    Array.from({ length: size }, (_, k) =>
      fields.reduce((bits, { word, mask }) => (word === k ? bits | mask : bits), 0),
    );
  const nodeBits = bitsOf(nodes);
  const pendingBits = bitsOf(pendingEvents);
  const pendingAt = Array.from({ length: size }, () => new Int32Array(WORD));
  for (const [pending, { word, shift, bits }] of pendingEvents.entries())
    pendingAt[word]?.fill(pending, shift, shift + bits);

  function unpack(words: Int32Array, from: number): UnpackedState {
    for (let node = 0; node < nodes.length; node++) {
      state.locals[node] = readField(words, from, nodes[node] as Field);
    }
    let count = 0;
    for (let k = 0; k < size; k++) {
      const at = pendingAt[k] as Int32Array;
      for (let rest = (words[from + k] as number) & (pendingBits[k] as number); rest !== 0; count++) {
        const pending = at[31 - Math.clz32(rest & -rest)] as number;
        const field = pendingEvents[pending] as Field;
        state.pendingEvents[count] = pending;
        state.times[count] = readField(words, from, field);
        rest &= ~field.mask;
      }
    }
    state.count = count;
    return state;
  }

  function pack(
    { locals, pendingEvents: events, times, count }: UnpackedState,
    words: Int32Array,
    at: number,
  ): void {
    for (let k = 0; k < size; k++) {
      words[at + k] = (words[at + k] as number) & ~((nodeBits[k] as number) | (pendingBits[k] as number));
    }
    const put = ({ word, shift }: Field, value: number): void => {
      words[at + word] = (words[at + word] as number) | (value << shift);
    };
    for (let node = 0; node < nodes.length; node++) put(nodes[node] as Field, locals[node] as number);
    for (let i = 0; i < count; i++) put(pendingEvents[events[i] as number] as Field, times[i] as number);
  }

  return { unpack, pack };
}

/** Creates a layout in which each pending event is as wide as its images, with strips if possible. */
export function createSymmetricLayout(behaviour: SymmetricBehaviour, widths: Widths): Layout {
  const { pendingImages } = behaviour;
  // No spare fields: new events arrive with their images, and then need a strip.
  const pendingEvents = widths.pendingEvents.slice(0, behaviour.pendingEvents.length);
  for (let before = -1, after = 0; before !== after; ) {
    before = after;
    for (const images of pendingImages) {
      for (const [pending, image] of images.entries())
        pendingEvents[pending] = Math.max(pendingEvents[pending] as number, pendingEvents[image] as number);
    }
    after = pendingEvents.reduce((sum, bits) => sum + bits, 0);
  }
  // The loop keeps a bit per swap in one 32-bit number.
  const slots = behaviour.swaps.length < 32 ? findSlots(behaviour, pendingEvents.length) : null;
  return createLayout({ ...widths, pendingEvents }, slots ?? []);
}
