import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * Loads an optional dependency. Returns undefined if it is not installed.
 *
 * Uses `require` where possible: if a notebook cell is terminated during an `import()`, that import never settles, and
 * neither does any later import of the same package.
 */
export async function loadOptional<Module>(name: string): Promise<Module | undefined> {
  // The working directory is searched too, in case the library is a symlink.
  for (const base of [import.meta.url, pathToFileURL(join(process.cwd(), 'here.js'))]) {
    const require = createRequire(base);
    let path: string;
    try {
      path = require.resolve(name);
    } catch {
      continue;
    }
    try {
      return require(path) as Module;
    } catch (error) {
      // Node 21 and early releases of 22 cannot `require` ES modules.
      if ((error as NodeJS.ErrnoException).code !== 'ERR_REQUIRE_ESM') throw error;
      return (await import(pathToFileURL(path).href)) as Module;
    }
  }
  return undefined;
}
