/**
 * Keeps deprecated deep imports, such as `quorumlab/dist/engines/run.js`, working after their modules have moved.
 *
 * deprecated-paths.json lists the paths of release d3982ea, and by entry the public names that each exported. The list is
 * closed: newer modules are importable only through an entry.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';

/** @type {Record<string, Record<string, string>>} */
const DEPRECATED_PATHS = JSON.parse(readFileSync(new URL('deprecated-paths.json', import.meta.url), 'utf8'));

/**
 * Writes a module that re-exports from the entry at each deprecated path that the build left free.
 * @param {string} dist the built library
 */
export function writeForwardingModules(dist) {
  for (const [path, namesByEntry] of Object.entries(DEPRECATED_PATHS)) {
    if (existsSync(join(dist, `${path}.js`))) continue;
    let code = '';
    let types = '';
    for (const [entry, names] of Object.entries(namesByEntry)) {
      const entryFile = entry === 'parallel' ? 'parallel.node.js' : `${entry}/index.js`;
      const target = `./${posix.relative(posix.dirname(path), entryFile)}`;
      const values = names.split(', ').filter((name) => !name.startsWith('type '));
      code += `export { ${values.join(', ')} } from '${target}';\n`;
      types += `// Deprecated: import from 'quorumlab/${entry}'.\nexport { ${names} } from '${target}';\n`;
    }
    writeFile(join(dist, `${path}.js`), code);
    writeFile(join(dist, 'modules', `${path}.js`), code);
    writeFile(join(dist, `${path}.d.ts`), types);
  }
}

/**
 * @param {string} file
 * @param {string} text
 */
function writeFile(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
