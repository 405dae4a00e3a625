/**
 * An exchange of two neighbours in a group of interchangeable nodes. Every renaming of a group is a series of these.
 */
export interface Swap {
  readonly a: number;
  readonly b: number;
}

/** The image of a node when two are exchanged. */
export const applySwap = ({ a, b }: Swap, node: number): number => (node === a ? b : node === b ? a : node);

/** The images of local states and pending events when two nodes are exchanged. */
export interface Images {
  /** Groups of interchangeable nodes, and the exchanges of neighbours of each. */
  readonly groups: readonly (readonly number[])[];
  readonly swaps: readonly Swap[];
  /** For each swap, node and local state: the local state of the node's image. */
  readonly localImages: readonly (readonly number[][])[];
  /** For each swap and pending event: its image. */
  readonly pendingImages: readonly number[][];
}
