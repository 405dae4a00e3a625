/** A swap of two adjacent nodes in a symmetry group. These swaps generate all renamings. */
export interface Swap {
  readonly a: number;
  readonly b: number;
}

export const applySwap = ({ a, b }: Swap, node: number): number => (node === a ? b : node === b ? a : node);

/** The images of local states and pending events under each swap. */
export interface Images {
  readonly groups: readonly (readonly number[])[];
  readonly swaps: readonly Swap[];
  /** By swap, node and local state: the corresponding local state of the node's image. */
  readonly localImages: readonly (readonly number[][])[];
  /** By swap and pending event. */
  readonly pendingImages: readonly number[][];
}
