/*
 * Writes the tables with which the WebAssembly loop canonicalises states itself (`../wasm/symmetry-sort.ts`), instead
 * of calling `canonical-form.ts`. `../packed-states/transition-tables.ts` uses this fast path for layouts with strips
 * (`node-slots.ts`).
 *
 * The loop sorts each group's nodes by their keys (`sort-keys.ts`) in the other nodes' local states, and then by their
 * bits in the strips. A swap exchanges those bits and looks up the other nodes' new local states.
 */
import type { Field, Layout } from '../packed-states/bit-layout.js';
import type { WasmInstance } from '../packed-states/wasm-instance.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/** The number of adjacent pairs that the loop compares at once. */
const PAIRS = 4;

/** Returns a function to call whenever the behaviour may have new local states. */
export function writeSwapTables(
  behaviour: SymmetricBehaviour,
  layout: Layout,
  wasm: WasmInstance,
): () => void {
  const { groups, swaps, keys, localImages } = behaviour;
  const { size, firsts } = keys;
  /** Writes numbers to memory, and returns their address range. */
  const writeList = (numbers: readonly number[]): [number, number] => {
    const at = wasm.allocate(4 * numbers.length);
    wasm.words.set(numbers, at >> 2);
    return [at, at + 4 * numbers.length];
  };
  const write = (name: string, numbers: readonly number[]): void => {
    const [at, end] = writeList(numbers);
    wasm.set(name, at);
    wasm.set(`${name}End`, end);
  };
  const others = layout.nodes.flatMap((_, node) => (keys.members.includes(node) ? [] : node));
  // Per node outside the groups: its field; per local state, a key for each member and the swaps that change it; and
  // its images.
  const tables = others.map((node) => {
    const { word, shift, bits } = layout.nodes[node] as Field;
    const room = 2 ** bits;
    const keyOf = wasm.allocate(4 * room * (size + 1));
    const imageOf = wasm.allocate(4 * room * swaps.length);
    return { node, room, keyOf, imageOf, field: [4 * word, shift, room - 1] };
  });
  write(
    'others',
    tables.flatMap(({ field, keyOf, imageOf, room }) => [...field, keyOf, imageOf, 4 * room]),
  );
  wasm.set('members', size);

  const blocks: number[] = [];
  let first = 0;
  for (const [group, nodes] of groups.entries()) {
    const strips = layout.strips.filter((strip) => strip.group === group).reverse();
    for (let from = 0; from < nodes.length - 1; from += PAIRS) {
      const pairs = Math.min(PAIRS, nodes.length - 1 - from);
      const places = strips.flatMap(({ word, shift, bits }) => [
        4 * word,
        bits,
        ...Array.from({ length: PAIRS }, (_, pair) => (2 ** bits - 1) << (shift + (from + pair) * bits)),
      ]);
      blocks.push(first + from, firsts.indexOf(first + from), 2 ** pairs - 1, ...writeList(places));
    }
    first += nodes.length;
  }
  write('blocks', blocks);

  const known = others.map(() => 1);
  return () => {
    const { words } = wasm;
    for (const [i, { node, room, keyOf, imageOf }] of tables.entries()) {
      const count = Math.min(behaviour.locals[node]?.length as number, room);
      for (let local = known[i] as number; local < count; local++) {
        const row = (keyOf >> 2) + local * (size + 1);
        for (let m = 0; m < size; m++) words[row + m] = keys.locals[node]?.[local * size + m] as number;
        let changing = 0;
        for (const s of swaps.keys()) {
          const image = localImages[s]?.[node]?.[local] as number;
          words[(imageOf >> 2) + s * room + local] = image;
          if (image !== local) changing |= 1 << s;
        }
        words[row + size] = changing;
      }
      known[i] = count;
    }
  };
}
