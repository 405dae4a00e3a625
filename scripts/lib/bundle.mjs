/**
 * Bundles the library for Node, which takes longer to resolve hundreds of modules than to run them.
 *
 * Each layer becomes one file in its `shared/` folder. Every module keeps its path and re-exports from that file, so it is
 * instantiated once however it is imported. `modules/` keeps the separate modules for bundlers to tree-shake.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { rolldown } from 'rolldown';
import { parseAst } from 'rolldown/parseAst';
import { listFiles } from './build-stamp.mjs';
import { copyFile } from './file-operations.mjs';
import { LAYERS } from './layers.mjs';

/**
 * The bundles, in the order of the layers. A bundle also takes the modules that it imports, unless an earlier one has them.
 * The root entry ('index') loads nothing that comes after it.
 */
const BUNDLES = Object.keys(LAYERS).flatMap((layer) => {
  if (layer === 'notebook') return [layer, 'index', 'closures', 'batch-worker'];
  return layer === 'cli' ? [] : [layer];
});

/** One string of over a megabyte, which has a file of its own so that the package needs only one copy. */
const GUEST_BUNDLE = 'sandbox/guest-bundle.js';

/** A placeholder for the relative path to `dist`, which is known only once a module is assigned to a file. */
const DIST = '@dist/';

/**
 * @param {string} dist the compiled modules, which are replaced
 * @returns {Promise<string[]>} the files that were bundled
 */
export async function bundleLayers(dist) {
  const modules = join(dist, 'modules');
  const names = listFiles(dist).flatMap((file) =>
    file.endsWith('.js') ? relative(dist, file).replaceAll(sep, '/').slice(0, -'.js'.length) : [],
  );
  for (const name of names) copyFile(join(dist, `${name}.js`), join(modules, `${name}.js`));
  const moduleAt = (/** @type {string} */ id) => relative(modules, id).replaceAll(sep, '/');

  const library = await rolldown({
    input: Object.fromEntries(names.map((name) => [name, join(modules, `${name}.js`)])),
    cwd: modules, // keeps the paths in generated comments relative
    platform: 'node',
    // @noble is inlined and tree-shaken: it precomputes every curve on load, and only Ed25519 is used.
    // @exodus and diff have many small modules, which would slow down every start.
    // Windows paths (C:\…, \\server\…) are not packages.
    external: /^(?!@noble\/|@exodus\/|diff$|[A-Za-z]:)[^./\\]/,
    preserveEntrySignatures: 'strict',
    plugins: [
      {
        name: 'static Node imports',
        transform: (code, id) =>
          BUNDLES.includes(moduleAt(id).split('/')[0] ?? '') ? makeNodeImportsStatic(code) : undefined,
      },
      {
        name: 'original module URLs',
        transform: (code, id) => preserveModuleUrl(code, `${DIST}${moduleAt(id)}`),
        renderChunk: (code, { fileName }) =>
          code.replaceAll(DIST, '../'.repeat(fileName.split('/').length - 1) || './'),
      },
    ],
  });
  const { output } = await library.write({
    dir: dist,
    format: 'esm',
    entryFileNames: '[name].js',
    // A chunk goes in its layer's folder, so that stack traces name the layer. The bundler's runtime has no layer.
    chunkFileNames: ({ moduleIds: [first = ''] }) =>
      `${/^[\w-]+(?=\/)/.exec(moduleAt(first)) ?? 'model'}/shared/[name].js`,
    codeSplitting: {
      groups: BUNDLES.map((name, i) => ({
        name,
        test: (id) => chooseBundle(id, moduleAt(id)) === name,
        priority: BUNDLES.length - i,
      })),
    },
  });
  writeFileSync(join(modules, GUEST_BUNDLE), `export * from '../../${GUEST_BUNDLE}';\n`);
  return output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}

/**
 * Returns no bundle for modules that load lazily or in their own thread: `*.node.js`, and scripts without exports.
 * @param {string} file
 * @param {string} module
 */
function chooseBundle(file, module) {
  if (module === 'parallel.node.js') return 'parallel';
  // A first run loads these to inspect the handlers, and `workers` to serialize them. Neither should wait for all that `parallel` loads.
  if (/^engines\/closures\/.*\.node\.js$/.test(module)) return 'closures';
  // Every thread of `sampleInParallel` loads this, and needs neither the rest of `parallel` nor the grader.
  if (module === 'parallel/batch-worker.node.js') return 'batch-worker';
  // They import sucrase, which the first run of a protocol would otherwise load with the rest of `syntax`.
  if (/^syntax\/(split-cell|typescript-statements)\.js$/.test(module)) return undefined;
  if (module === GUEST_BUNDLE) return undefined;
  // The grader imports the root entry, and would otherwise pull it into its own bundle.
  if (module === 'index.js') return 'index';
  if (module.endsWith('.node.js') || !/^export /m.test(readFileSync(file, 'utf8'))) return undefined;
  return module.split('/')[0];
}

/**
 * `*.node.js` modules are imported lazily for the sake of browsers. In the kernel, terminating a cell during such an import
 * would lose the module, so the Node build imports them statically.
 * @param {string} code
 */
function makeNodeImportsStatic(code) {
  const late = /await import\('(\.[^']*\.node\.js)'\)/g;
  const files = [...new Set([...code.matchAll(late)].map(([, file]) => file))];
  if (files.length === 0) return undefined;
  const imports = files.map((file, i) => `import * as late${i} from '${file}';\n`);
  return imports.join('') + code.replace(late, (_, file) => `late${files.indexOf(file)}`);
}

/**
 * Rewrites `import.meta.url` to the URL that the module had before bundling.
 * @param {string} code
 * @param {string} path
 */
function preserveModuleUrl(code, path) {
  if (!code.includes('import.meta.url')) return undefined;
  /** @type {{ start: number, end: number }[]} */
  const found = [];
  JSON.stringify(parseAst(code), (_, node) => {
    if (node?.type === 'MetaProperty') found.push(node);
    return typeof node === 'bigint' ? undefined : node;
  });
  return found.reduceRight(
    (text, { start, end }) =>
      `${text.slice(0, start)}new URL('${path}', import.meta.url).href${text.slice(end + '.url'.length)}`,
    code,
  );
}
