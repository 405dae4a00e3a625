import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { fileURLToPath } from 'node:url';
import { toCommonJs } from '../syntax/strip-types.node.js';
import { resolveFile } from './resolve-file.node.js';

/** What a module is made of. */
export interface Needs {
  /** Its own text, and those of the files that it imports, by their URLs. */
  readonly files: ReadonlyMap<string, string>;
  /** The packages that it imports, by name. */
  readonly packages: ReadonlySet<string>;
}

/** Follows the imports of a file, without running it. */
export function needsOf(url: string): Needs {
  const files = new Map<string, string>();
  const packages = new Set<string>();
  const waiting = [url];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (files.has(next)) continue;
    const text = readFileSync(fileURLToPath(next), 'utf8');
    files.set(next, text);
    if (next.endsWith('.json')) continue;
    for (const [, , name = ''] of required(text, next).matchAll(/\brequire\((['"])([^'"]+)\1\)/g)) {
      const file = /^(\.{0,2}\/|file:)/.test(name) ? resolveFile(name, next) : undefined;
      if (file !== undefined) waiting.push(file);
      else if (!name.startsWith('node:') && !builtinModules.includes(name)) packages.add(name);
    }
  }
  return { files, packages };
}

/** In CommonJS every way to import is a call of `require`. What cannot be read as a module may be that already. */
function required(text: string, url: string): string {
  try {
    return toCommonJs(text, url);
  } catch {
    return text;
  }
}
