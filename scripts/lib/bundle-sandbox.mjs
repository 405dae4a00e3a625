/** Bundles the code that runs in the sandbox: its bootstrap and the library, without what needs Node or only renders. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { remove } from './file-operations.mjs';
import { listBundledFiles } from './licence-notices.mjs';

/** The checks stay outside the sandbox, because they contain the answers. */
const OMITTED =
  /\.node\.js$|-bundle\.js$|\/(check-assignments|built-in-assignments|generated-problems|my-points|wasm-loader)\.js$|^(node:|quorumlab-export|hyparquet|d3-dag|csv-parse|@exodus)/;

/**
 * Replaces `guest/` with a module that exports its bundle as a string.
 * @param {string} folder the compiled `src/sandbox`
 * @returns {Promise<string[]>} the files that were bundled
 */
export async function bundleSandbox(folder) {
  const guest = join(folder, 'guest');
  /** @type {import('esbuild').Plugin} */
  const omit = {
    name: 'omit',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: OMITTED }, ({ path }) => ({ path, namespace: 'omitted' }));
      // Every export is a function that reports its use. esbuild keeps the prototype of a CommonJS module's exports.
      onLoad({ filter: /./, namespace: 'omitted' }, ({ path }) => {
        const what = path.includes('wasm') ? 'explore()' : "the library's files and renderers";
        return {
          resolveDir: guest,
          contents: `const { reportUnavailable } = require('./host.js');
            module.exports = Object.create(new Proxy({}, {
              get: (_, name) => name === 'then' ? undefined : function () { reportUnavailable(${JSON.stringify(what)}); },
            }));`,
        };
      });
    },
  };
  const { outputFiles, metafile } = await build({
    entryPoints: [join(guest, 'bootstrap.js')],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    absWorkingDir: folder,
    format: 'iife',
    charset: 'utf8',
    target: 'es2023',
    // The package declares that it has no side effects, but the bootstrap does.
    ignoreAnnotations: true,
    // The library takes the path that it takes in a browser.
    define: { 'globalThis.process': 'undefined', 'import.meta': '{}' },
    banner: { js: '"use strict";' },
    plugins: [omit],
  });
  await remove(guest);
  writeFileSync(
    join(folder, 'guest-bundle.js'),
    `export const code = ${JSON.stringify(outputFiles[0]?.text)};\n`,
  );
  return listBundledFiles(metafile, folder);
}
