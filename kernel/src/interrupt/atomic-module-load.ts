/**
 * Modules are loaded whole. Of one that is ended by force in the middle, half would stay for whoever imports it next: so an
 * interrupt is heard when it is there. Where that takes too long, what there is of it is forgotten.
 */
import Module, { createRequire } from 'node:module';
import { inStep } from './shared-state.js';

const { cache } = createRequire(import.meta.url);
/** The modules that are being loaded. */
const begun = new Set<string>();

/** From now on, what `require` loads is whole. */
export function guardModuleLoading(): void {
  const modules = Module.prototype as unknown as { load(file: string): void };
  const { load } = modules;
  modules.load = function (file) {
    begun.add(file);
    try {
      inStep(() => load.call(this, file));
    } finally {
      // Which is not done where it is ended by force.
      begun.delete(file);
    }
  };
}

/** To be called when nothing is being loaded: what has begun was cut short. */
export function evictPartialModules(): void {
  for (const file of begun) delete cache[file];
  begun.clear();
}
