import type { Signers } from '../../model/signature-log.js';
import type { Roles } from '../refutation.js';

/** What a protocol for Byzantine nodes is to achieve. */
export type Form = 'consensus' | 'commander' | 'weak';

/** What the toss with that number, from 0, of that node shows. */
export type Face = (id: number, toss: number) => number;

/** What is to be defeated, and how the coins fall. */
export interface Problem {
  readonly protocol: Roles;
  readonly nodes: number;
  readonly form: Form;
  readonly maxEvents: number;
  readonly face: Face;
  readonly signers: Signers;
}

/** Ways for coins to fall: one after the other, until the protocol ends. */
export const COIN_SEQUENCES: readonly Face[] = [
  () => 0,
  () => 1,
  (_, toss) => toss % 2,
  (id, toss) => (id + toss) % 2,
  (id, toss) => ((Math.imul(id + 1, 0x9e3779b9) ^ Math.imul(toss + 1, 0x85ebca6b)) >>> 13) % 2,
];
