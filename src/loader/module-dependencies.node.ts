import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { fileURLToPath } from 'node:url';
import { toCommonJs } from '../syntax/strip-types.node.js';
import { resolveFile } from './resolve-file.node.js';

/** The transitive dependencies of a module. */
export interface Dependencies {
  /** The source of the module and of every file that it imports, by URL. */
  readonly files: ReadonlyMap<string, string>;
  /** The packages that it imports, by name. */
  readonly packages: ReadonlySet<string>;
}

/** Follows the imports of a file, without running it. */
export function findDependencies(url: string): Dependencies {
  const files = new Map<string, string>();
  const packages = new Set<string>();
  const pending = [url];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (files.has(next)) continue;
    const text = readFileSync(fileURLToPath(next), 'utf8');
    files.set(next, text);
    if (next.endsWith('.json')) continue;
    for (const [, , name = ''] of normalizeImports(text, next).matchAll(/\brequire\((['"])([^'"]+)\1\)/g)) {
      const file = /^(\.{0,2}\/|file:)/.test(name) ? resolveFile(name, next) : undefined;
      if (file !== undefined) pending.push(file);
      else if (!name.startsWith('node:') && !builtinModules.includes(name)) packages.add(name);
    }
  }
  return { files, packages };
}

/** Converts all imports to `require` calls. A file that does not parse as a module may be CommonJS already. */
function normalizeImports(text: string, url: string): string {
  try {
    return toCommonJs(text, url);
  } catch {
    return text;
  }
}
