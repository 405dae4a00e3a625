import type { AnyRole } from '../../model/role.js';

/** A plausible protocol for a problem that is provably unsolvable. */
export interface Promising {
  readonly name: string;
  /** The idea in a sentence. */
  readonly idea: string;
  /** The role of all nodes, or a function from a node id to its role. */
  readonly role: AnyRole | ((node: number) => AnyRole);
}
