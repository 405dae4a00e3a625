/**
 * Defers an interrupt while a module is loading, because a half-loaded module would stay in the cache. If loading
 * takes too long and is terminated, the module is evicted.
 */
import Module, { createRequire } from 'node:module';
import { inStep } from './shared-state.js';

const { cache } = createRequire(import.meta.url);
const loading = new Set<string>();

export function guardModuleLoading(): void {
  const modules = Module.prototype as unknown as { load(file: string): void };
  const { load } = modules;
  modules.load = function (file) {
    loading.add(file);
    try {
      inStep(() => load.call(this, file));
    } finally {
      // Termination skips this block, which leaves the file in the set.
      loading.delete(file);
    }
  };
}

/** Evicts the modules whose loading was terminated. Call it only when nothing is loading. */
export function evictPartialModules(): void {
  for (const file of loading) delete cache[file];
  loading.clear();
}
