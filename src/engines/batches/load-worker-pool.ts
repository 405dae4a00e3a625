import type * as Pool from './worker-pool.node.js';

/** Other threads, where there are any: in a page there are none. That is no import, since a page would load all of it. */
export function threadsInNode(): typeof Pool | undefined {
  const node = globalThis.process?.getBuiltinModule?.('node:module');
  return node?.createRequire(import.meta.url)('./worker-pool.node.js');
}
