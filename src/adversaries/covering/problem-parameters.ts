import type { Signers } from '../../model/signature-log.js';
import type { Roles } from '../refutation.js';

/** The variant of Byzantine agreement that a protocol solves. */
export type Form = 'consensus' | 'commander' | 'weak';

/** Returns the outcome of a node's toss, by its index from 0. */
export type Face = (id: number, toss: number) => number;

/** The protocol to defeat, and the outcomes of its tosses. */
export interface Problem {
  readonly protocol: Roles;
  readonly nodes: number;
  readonly form: Form;
  readonly maxEvents: number;
  readonly face: Face;
  readonly signers: Signers;
}

/** The sequences of toss outcomes to try, until the protocol terminates. */
export const COIN_SEQUENCES: readonly Face[] = [
  () => 0,
  () => 1,
  (_, toss) => toss % 2,
  (id, toss) => (id + toss) % 2,
  (id, toss) => ((Math.imul(id + 1, 0x9e3779b9) ^ Math.imul(toss + 1, 0x85ebca6b)) >>> 13) % 2,
];
