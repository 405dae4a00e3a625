/**
 * Loads packages with Node's `require`, which also loads ES modules. Adds support for import-only packages, and advice
 * for missing ones.
 */
import { isBuiltin, registerHooks } from 'node:module';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { adviseOnMissingImport } from '../diagnostics/missing-import-hints.js';
import { findProvidedName, requireProvided } from './provided-packages.js';

/** Loads `specifier` for the module at `path`, whose native `require` is `node`. */
export function requirePackage(specifier: string, path: string, node: NodeJS.Require): unknown {
  try {
    return node(specifier);
  } catch (error) {
    const code = (error as NodeJS.ErrnoException | null)?.code;
    // The package may export only an `import` condition, although `require` can load it.
    if (code === 'ERR_PACKAGE_PATH_NOT_EXPORTED')
      return withImportCondition(specifier, path, () => node(specifier));
    if (code === 'MODULE_NOT_FOUND' && isMissing(specifier, node)) {
      if (findProvidedName(specifier) !== undefined) return requireProvided(specifier);
      const importer = { folder: dirname(path), lookedFor: [], nearest: () => undefined };
      const { message, details } = adviseOnMissingImport(specifier, importer);
      throw Object.assign(new Error([message, ...details].join('\n')), { code });
    }
    throw error;
  }
}

/** Resolves a package to a URL for a native `import()`, which is needed if it uses top-level await. */
export function resolvePackageUrl(specifier: string, path: string, node: NodeJS.Require): string {
  try {
    return pathToFileURL(node.resolve(specifier)).href;
  } catch {
    return withImportCondition(specifier, path, () => pathToFileURL(node.resolve(specifier)).href);
  }
}

/** Checks whether `specifier` itself is missing, rather than one of its dependencies. */
function isMissing(specifier: string, node: NodeJS.Require): boolean {
  if (isBuiltin(specifier)) return false;
  try {
    node.resolve(specifier);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException | null)?.code === 'MODULE_NOT_FOUND';
  }
}

let importing: { readonly specifier: string; readonly parent: string } | undefined;
let hooked = false;

/** Runs `work`, resolving its `require` of `specifier` with the `import` condition. */
function withImportCondition<T>(specifier: string, path: string, work: () => T): T {
  if (!hooked) {
    hooked = true;
    registerHooks({
      resolve(wanted, context, next) {
        if (wanted !== importing?.specifier || context.parentURL !== importing.parent) {
          return next(wanted, context);
        }
        importing = undefined;
        const conditions = context.conditions.map((name) => (name === 'require' ? 'import' : name));
        return next(wanted, { ...context, conditions });
      },
    });
  }
  importing = { specifier, parent: pathToFileURL(path).href };
  try {
    return work();
  } finally {
    importing = undefined;
  }
}
