/* Recognizes the library's own exports, which the serializer imports instead of copying, and which the search for generators skips. */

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

/** What builders and handlers call. The root entry would also load the figures and the assignments into a program that uses neither. */
const PROTOCOL_MODULES = [
  ...['model', 'protocols', 'engines', 'experiments'].map((entry) => `${entry}/index.js`),
  LIBRARY_MODULES.engine.file,
];

let libraryExports: ReadonlySet<unknown> | undefined;

/**
 * Whether a value is a function that those modules export. This goes by identity, so it holds neither for a user's function with the
 * same name or text, nor for one that the library makes from a user's function, such as a wrapped handler or a user's experiment.
 */
export function isLibraryFunction(value: object): boolean {
  libraryExports ??= new Set(PROTOCOL_MODULES.flatMap(tryListExports));
  return typeof value === 'function' && libraryExports.has(value);
}

/**
 * Returns nothing for a module that cannot be loaded now, as while the program is still importing it. Its functions are then searched
 * like the user's, which only takes longer.
 */
function tryListExports(file: string): unknown[] {
  try {
    return Object.values(require(`../../${file}`));
  } catch {
    return [];
  }
}

function listExports(modules: readonly (keyof typeof LIBRARY_MODULES)[]): Names {
  const names = new Map<object, string>();
  for (const module of modules) {
    const exports: object = require(fileURLToPath(locateLibraryFile(LIBRARY_MODULES[module].file)));
    for (const [name, value] of Object.entries(exports))
      if (isObject(value) && !names.has(value)) names.set(value, `${module}$.${name}`);
  }
  return names;
}
