/** Completes the module specifier of an import. */

import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join, resolve } from 'node:path';
import { providedNames } from './provided-packages.js';
import { findProjectRoot, listImportable } from './resolve-local-file.js';

/** Matches an import whose specifier is still being typed. */
const TYPED = /(?<![.\w$])(?:from|import|require)\s*\(?\s*['"]([^'"\n]*)$/;

/** Returns the candidates and the offset they replace from, or undefined if `code` does not end in a specifier. */
export function completeImport(
  code: string,
  folder: string,
): { readonly start: number; readonly candidates: readonly string[] } | undefined {
  const typed = TYPED.exec(code)?.[1];
  if (typed === undefined) return undefined;
  // Only the last segment of a path is replaced.
  const path = /^\.\.?\/(?:.*\/)?/.exec(typed)?.[0];
  const last = typed.slice(path?.length ?? 0);
  const names = path === undefined ? listPackages(folder) : listImportable(resolve(folder, path));
  return {
    start: code.length - last.length,
    candidates: names.filter((name) => name.startsWith(last) || name.startsWith(`node:${last}`)),
  };
}

function listPackages(folder: string): string[] {
  const node = builtinModules
    .filter((name) => !name.startsWith('_'))
    .map((name) => (name.startsWith('node:') ? name : `node:${name}`));
  return [...new Set([...providedNames(), './', '../', ...listDependencies(folder), ...node])];
}

/** Lists the dependencies of the project that contains `folder`. */
function listDependencies(folder: string): string[] {
  try {
    const manifest = JSON.parse(readFileSync(join(findProjectRoot(folder), 'package.json'), 'utf8'));
    return Object.keys({ ...manifest.dependencies, ...manifest.devDependencies });
  } catch {
    // The package.json is missing or half written.
    return [];
  }
}
