/** The interface between the kernel and cell code. Only types are imported, so the kernel works without the library. */
import type { KernelBridge, MimeBundle } from '../../src/jupyter/kernel-contract.js';

export type {
  CellPlan,
  CellPlanner,
  Comm,
  CommBridge,
  CommMessage,
  DisplayOptions,
  HiddenRun,
  KernelBridge,
  MimeBundle,
  PageCell,
  ProgressArea,
  RenderingStages,
  SuppliedLines,
} from '../../src/jupyter/kernel-contract.js';

export const displaySymbol: unique symbol = Symbol.for('Jupyter.display') as never;

/** Returns the display method of `value`, bound to it, if it has one. */
export function getDisplayMethod(value: unknown): (() => MimeBundle | Promise<MimeBundle>) | undefined {
  if (value === null || (typeof value !== 'object' && typeof value !== 'function')) return undefined;
  const show = (value as { readonly [displaySymbol]?: unknown })[displaySymbol];
  return typeof show === 'function' ? () => show.call(value) as MimeBundle : undefined;
}

/** Returns what the library displays in place of `value`, if that is one of its values without a display method. */
export const findSummary = (bridge: KernelBridge, value: unknown): object | undefined =>
  getDisplayMethod(value) ? undefined : bridge.summarize?.(value);

function callDisplayMethod(value: unknown, key: string): unknown {
  const show = (value as Record<symbol, unknown> | null | undefined)?.[Symbol.for(key)];
  return typeof show === 'function' ? show.call(value) : undefined;
}

/** Returns the bundle to show while the full one is rendering, if `value` provides one. */
export const getImmediateBundle = (value: unknown): MimeBundle | undefined =>
  callDisplayMethod(value, 'quorumlab.display.atOnce') as MimeBundle | undefined;

/** Calls the display method that `value` must have. A promise gets the `RenderingStages` of a value with a placeholder. */
export function renderInStages(value: unknown): MimeBundle | Promise<MimeBundle> {
  const atOnce = getImmediateBundle(value);
  const render = getDisplayMethod(value) as () => MimeBundle | Promise<MimeBundle>;
  const bundle = render();
  return atOnce && bundle instanceof Promise
    ? Object.assign(bundle, { atOnce, renderAgain: render })
    : bundle;
}

/** Returns the bundle of a second output below `value`, if it provides one. */
export const getBundleBelow = (value: unknown): MimeBundle | Promise<MimeBundle> | undefined =>
  callDisplayMethod(value, 'quorumlab.display.below') as MimeBundle | undefined;

/** Returns the metadata of the output that shows `value`, which is empty unless it provides some. */
export const getOutputMetadata = (value: unknown): Record<string, unknown> =>
  (callDisplayMethod(value, 'quorumlab.display.metadata') ?? {}) as Record<string, unknown>;

/** Returns the bundle that replaces the traceback of `thrown`, if it provides one. */
export const getBundleInstead = (thrown: unknown): MimeBundle | undefined =>
  callDisplayMethod(thrown, 'quorumlab.display.instead') as MimeBundle | undefined;

/** Workers with this name survive an interrupt of their cell, so that later cells can reuse them. */
export const PERSISTENT_WORKER_NAME = 'outlives its cell';
