/*
 * The terms of symmetry reduction in `explore`. A *group* is a list of nodes that the system's `symmetry` declares
 * interchangeable, and a *renaming* permutes the nodes within each group. The *image* of a local state, an event or a
 * step is what a renaming turns it into, and its *orbit* is the set of all its images.
 *
 * For example, the group [1, 2, 3] has the swaps (1, 2) and (2, 3). Under the first, the image of a vote from node 1 to
 * node 0 is the same vote from node 2, and the image of node 0's state `{ voters: [1] }` is `{ voters: [2] }`.
 */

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
