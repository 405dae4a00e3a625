import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Where a package may be installed: beside this library or, where that is a link to another folder, beside the program. */
const places = (): readonly string[] => [import.meta.url, pathToFileURL(join(process.cwd(), 'here.js')).href];

/**
 * A package that not everybody needs, and so has to be installed by whoever does; undefined where it is not.
 *
 * It is loaded in one go: an `import()` that is under way when a cell is ended by force is never done, and neither is any later
 * one of the same package.
 */
export async function loadOptional<Module>(name: string): Promise<Module | undefined> {
  for (const place of places()) {
    const require = createRequire(place);
    let path: string;
    try {
      path = require.resolve(name);
    } catch {
      continue;
    }
    try {
      return require(path) as Module;
    } catch (error) {
      // Node before 20.19 requires no ES modules.
      if ((error as NodeJS.ErrnoException).code !== 'ERR_REQUIRE_ESM') throw error;
      return (await import(pathToFileURL(path).href)) as Module;
    }
  }
  return undefined;
}
