import type * as Pool from './worker-pool.node.js';

/** Loads the worker pool, or returns undefined in a web page. A static import would put it into browser bundles. */
export function loadWorkerPool(): typeof Pool | undefined {
  const node = globalThis.process?.getBuiltinModule?.('node:module');
  return node?.createRequire(import.meta.url)('./worker-pool.node.js');
}
