import type { Local } from '../../model/local-step.js';
import type { Value } from '../../model/value.js';

/** Where a run stands, between two moves. */
export interface Position {
  readonly locals: readonly Local[];
  /** Messages in flight; those of a FIFO channel in its order. */
  readonly messages: readonly { readonly from: number; readonly to: number; readonly message: Value }[];
  /** Timers that run. */
  readonly timers: readonly { readonly node: number; readonly name: string }[];
}
