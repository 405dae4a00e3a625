import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isObject } from './builtins.node.js';
import { LIBRARY_MODULES, locateLibraryFile } from './library-modules.js';

/** The library's functions and objects, each with the expression that refers to it in a serialized program. */
export type Names = ReadonlyMap<object, string>;

const require = createRequire(import.meta.url);

/** The names for a program that may run on another machine or in a sandbox. */
export const listPublicNames = (): Names => listExports(['quorumlab', 'curves']);

/** The names for a program that runs in the worker pool, which can also import the engine's internals. */
export const listWorkerNames = (): Names => listExports(['quorumlab', 'curves', 'engine']);

function listExports(modules: readonly (keyof typeof LIBRARY_MODULES)[]): Names {
  const names = new Map<object, string>();
  for (const module of modules) {
    const exports: object = require(fileURLToPath(locateLibraryFile(LIBRARY_MODULES[module].file)));
    for (const [name, value] of Object.entries(exports))
      if (isObject(value) && !names.has(value)) names.set(value, `${module}$.${name}`);
  }
  return names;
}
