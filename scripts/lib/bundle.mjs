/**
 * The library in few files, for Node, which takes longer to find 500 modules than to run them.
 *
 * Each room becomes one file in `shared/`. What was a module stays where it was, and exports out of its room what it did: so
 * each exists once, whichever way it is imported. `modules/` keeps them apart, for bundlers, which leave out what a page does
 * not use.
 */
import { cpSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { rolldown } from 'rolldown';
import { parseAst } from 'rolldown/parseAst';
import { listFiles } from './build-stamp.mjs';
import { LAYERS } from './layers.mjs';

/**
 * The bundles, in the order of the layers. A bundle also takes the modules that it imports, unless an earlier one has them.
 * The root entry ('index') loads nothing that comes after it.
 */
const BUNDLES = Object.keys(LAYERS).flatMap((layer) =>
  layer === 'notebook' ? [layer, 'index', 'serializer'] : layer === 'cli' ? [] : [layer],
);

/** Stands for the way from a file to `dist`, until it is known in which file a module is. */
const DIST = '@dist/';

/** @param {string} dist the compiled modules, which are replaced */
export async function bundle(dist) {
  const modules = join(dist, 'modules');
  const names = listFiles(dist).flatMap((file) =>
    file.endsWith('.js') ? relative(dist, file).replaceAll(sep, '/').slice(0, -'.js'.length) : [],
  );
  for (const name of names) cpSync(join(dist, `${name}.js`), join(modules, `${name}.js`));
  const moduleAt = (/** @type {string} */ id) => relative(modules, id).replaceAll(sep, '/');

  const library = await rolldown({
    input: Object.fromEntries(names.map((name) => [name, join(modules, `${name}.js`)])),
    cwd: modules, // whose files are named in comments
    platform: 'node',
    // Of the signatures' library we use one curve, and it works out all that it has when it is loaded.
    // Windows paths (C:\…, \\server\…) are not packages.
    external: /^(?!@noble\/|[A-Za-z]:)[^./\\]/,
    preserveEntrySignatures: 'strict',
    plugins: [
      {
        name: 'what needs Node is there at once',
        transform: (code, id) =>
          BUNDLES.includes(moduleAt(id).split('/')[0] ?? '') ? withoutWaiting(code) : undefined,
      },
      {
        name: 'files that are found beside a module',
        transform: (code, id) => withPlace(code, `${DIST}${moduleAt(id)}`),
        renderChunk: (code, { fileName }) =>
          code.replaceAll(DIST, '../'.repeat(fileName.split('/').length - 1) || './'),
      },
    ],
  });
  await library.write({
    ...{ dir: dist, format: 'esm', entryFileNames: '[name].js' },
    // In the folder of its room, which stack traces then name. The bundler's own part has none.
    chunkFileNames: ({ moduleIds: [first = ''] }) =>
      `${/^\w+(?=\/)/.exec(moduleAt(first)) ?? 'model'}/shared/[name].js`,
    codeSplitting: {
      groups: BUNDLES.map((name, i) => ({
        name,
        test: (id) => roomOf(id, moduleAt(id)) === name,
        priority: BUNDLES.length - i,
      })),
    },
  });
}

/**
 * None for what is loaded late, or in a thread of its own: what needs Node, and programs, which export nothing.
 * @param {string} file
 * @param {string} module
 */
function roomOf(file, module) {
  if (module === 'parallel.node.js') return 'parallel';
  // `workers` in a cell needs these, and should not wait for all that `parallel` loads.
  if (/^engines\/batches\/serializer\/.*\.node\.js$/.test(module)) return 'serializer';
  // What runs answers imports it as a whole, and would take it into its room.
  if (module === 'index.js') return 'index';
  if (module.endsWith('.node.js') || !/^export /m.test(readFileSync(file, 'utf8'))) return undefined;
  return module.split('/')[0];
}

/**
 * Pages need what `*.node.js` has late or never. In a notebook it would be lost if the cell that waits for it were ended by
 * force, and it is small.
 * @param {string} code
 */
function withoutWaiting(code) {
  const late = /await import\('(\.[^']*\.node\.js)'\)/g;
  const files = [...new Set([...code.matchAll(late)].map(([, file]) => file))];
  if (files.length === 0) return undefined;
  const imports = files.map((file, i) => `import * as late${i} from '${file}';\n`);
  return imports.join('') + code.replace(late, (_, file) => `late${files.indexOf(file)}`);
}

/**
 * `import.meta.url` as it is in the module's own file.
 * @param {string} code
 * @param {string} place
 */
function withPlace(code, place) {
  if (!code.includes('import.meta.url')) return undefined;
  /** @type {{ start: number, end: number }[]} */
  const found = [];
  JSON.stringify(parseAst(code), (_, node) => {
    if (node?.type === 'MetaProperty') found.push(node);
    return typeof node === 'bigint' ? undefined : node;
  });
  return found.reduceRight(
    (text, { start, end }) =>
      `${text.slice(0, start)}new URL('${place}', import.meta.url).href${text.slice(end + '.url'.length)}`,
    code,
  );
}
