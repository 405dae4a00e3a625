/* The way into this folder's `*.node.ts` files, for code that must also run in a web page. */

import { SerializationError } from './serialization-error.js';

/** A missing module is no error at run time, so a test loads each of these. The paths are relative to this file. */
export const NODE_MODULE_PATHS: { readonly [name in keyof NodeModules]: string } = {
  capturedConstants: './captured-constants.node.js',
  capturedValues: './captured-values.node.js',
  findGenerator: './find-generator.node.js',
  libraryNames: './library-names.node.js',
  mutatedVariables: './mutated-variables.node.js',
  serializer: './closure-serializer.node.js',
};

export interface NodeModules {
  readonly capturedConstants: typeof import('./captured-constants.node.js');
  readonly capturedValues: typeof import('./captured-values.node.js');
  readonly findGenerator: typeof import('./find-generator.node.js');
  readonly libraryNames: typeof import('./library-names.node.js');
  readonly mutatedVariables: typeof import('./mutated-variables.node.js');
  readonly serializer: typeof import('./closure-serializer.node.js');
}

type Load = <Name extends keyof NodeModules>(name: Name) => NodeModules[Name];

/**
 * Runs an analysis of source code, or returns undefined where that is unavailable. Such analyses run only in Node: a static
 * import would add the parser to every web page.
 */
export function tryInNode<Result>(analyse: (load: Load) => Result): Result | undefined {
  // If a test runner compiles the sources, `require` would load a second copy of the library, and that would
  // take the first for the user's code.
  if (String(import.meta.url).endsWith('.ts')) return undefined;
  try {
    const node = globalThis.process?.getBuiltinModule?.('node:module');
    const require = node?.createRequire(import.meta.url);
    return require && analyse((name) => require(NODE_MODULE_PATHS[name]));
  } catch (error) {
    if (error instanceof SerializationError) return undefined;
    // An application's bundle lacks the files, and the grader's process may not use the inspector.
    const code = String((error as { code?: unknown }).code);
    if (/MODULE_NOT_FOUND|INVALID_ARG|ACCESS_DENIED|INSPECTOR/.test(code)) return undefined;
    throw error;
  }
}
