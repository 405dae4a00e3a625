import type { AnyRole } from '../../model/role.js';

/** A protocol that looks as if it could do what cannot be done. */
export interface Promising {
  readonly name: string;
  /** The idea in a sentence. */
  readonly idea: string;
  /** The role of all nodes, or that of each node. */
  readonly role: AnyRole | ((node: number) => AnyRole);
}
