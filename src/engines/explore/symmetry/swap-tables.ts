import type { Field, Layout } from '../packed-states/bit-layout.js';
import type { WasmInstance } from '../packed-states/wasm-instance.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/** How many pairs of neighbours are compared at a time. */
const PAIRS = 4;

/**
 * The fast way to find representatives, for layouts with strips: the loop does it by itself (`arrange` in `src/engines/explore/wasm/symmetry.ts`).
 * The nodes of each group are sorted by their keys in the other nodes' local states (`keys.ts`), and then by their bits in
 * the strips. An exchange of two nodes exchanges these bits, and looks up the new local states of the other nodes.
 *
 * Writes down what the loop needs for that.
 *
 * @returns a function to be called when the behaviour may have new local states
 */
export function writeSwapTables(
  behaviour: SymmetricBehaviour,
  layout: Layout,
  machine: WasmInstance,
): () => void {
  const { groups, swaps, keys, localImages } = behaviour;
  const { size, firsts } = keys;
  /** Returns where they begin and end. */
  const written = (numbers: readonly number[]): [number, number] => {
    const at = machine.region(4 * numbers.length);
    machine.words.set(numbers, at >> 2);
    return [at, at + 4 * numbers.length];
  };
  const write = (name: string, numbers: readonly number[]): void => {
    const [at, end] = written(numbers);
    machine.set(name, at);
    machine.set(`${name}End`, end);
  };
  const others = layout.nodes.flatMap((_, node) => (keys.members.includes(node) ? [] : node));
  // For each its field, for each local state a key for each member and the swaps that change it, and its images by each swap.
  const tables = others.map((node) => {
    const { word, shift, bits } = layout.nodes[node] as Field;
    const room = 2 ** bits;
    const keyOf = machine.region(4 * room * (size + 1));
    const imageOf = machine.region(4 * room * swaps.length);
    return { node, room, keyOf, imageOf, field: [4 * word, shift, room - 1] };
  });
  write(
    'others',
    tables.flatMap(({ field, keyOf, imageOf, room }) => [...field, keyOf, imageOf, 4 * room]),
  );
  machine.set('members', size);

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
      blocks.push(first + from, firsts.indexOf(first + from), 2 ** pairs - 1, ...written(places));
    }
    first += nodes.length;
  }
  write('blocks', blocks);

  const known = others.map(() => 1);
  return () => {
    const { words } = machine;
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
