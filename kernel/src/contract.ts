/** The kernel's side of the contract with a cell's code. Only types come from there: nothing of that package runs here. */
import type { MimeBundle } from '../../src/jupyter/kernel-contract.js';

export type {
  Comm,
  CommBridge,
  CommMessage,
  DisplayOptions,
  KernelBridge,
  MimeBundle,
} from '../../src/jupyter/kernel-contract.js';

export const displaySymbol: unique symbol = Symbol.for('Jupyter.display') as never;

/** The bundle that `value` shows itself as; undefined where it leaves that to the kernel. */
export function getDisplayMethod(value: unknown): (() => MimeBundle | Promise<MimeBundle>) | undefined {
  if (value === null || (typeof value !== 'object' && typeof value !== 'function')) return undefined;
  const show = (value as { readonly [displaySymbol]?: unknown })[displaySymbol];
  return typeof show === 'function' ? () => show.call(value) as MimeBundle : undefined;
}

/** What is seen of `value` until its bundle is made, if it says so itself. */
export function getImmediateBundle(value: unknown): MimeBundle | undefined {
  const show = (value as Record<symbol, unknown> | null | undefined)?.[
    Symbol.for('quorumlab.display.atOnce')
  ];
  return typeof show === 'function' ? (show.call(value) as MimeBundle) : undefined;
}

/** The name of a thread that an interrupt of its cell does not end: what it does can go on in another cell. */
export const PERSISTENT_WORKER_NAME = 'outlives its cell';
