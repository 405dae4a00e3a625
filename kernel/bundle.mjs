/** Bundles the kernel, because finding and reading its modules takes longer than running them. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'esbuild';
import { listBundledFiles } from '../scripts/lib/licence-notices.mjs';

/** The entry points of the two threads. */
const THREADS = ['start.cjs', 'start-io.cjs'];

const { resolve } = createRequire(createRequire(import.meta.url).resolve('tslab/package.json'));

/**
 * Bundles each thread into its entry point, and minifies the compiler for the snapshot. The individual modules remain
 * for the other commands.
 * @param {string} dist the folder of the compiled modules
 * @returns {Promise<string[]>} the files that were bundled
 */
export async function bundle(dist) {
  const threads = await build({
    entryPoints: THREADS.map((name) => join(dist, name)),
    // Paths in comments are relative to it.
    absWorkingDir: dist,
    outdir: dist,
    outExtension: { '.js': '.cjs' },
    allowOverwrite: true,
    bundle: true,
    metafile: true,
    packages: 'external',
    platform: 'node',
    format: 'cjs',
    define: { 'import.meta.url': 'here' },
    banner: { js: "const here = require('node:url').pathToFileURL(__filename).href;" },
  });
  const compiler = await build({
    entryPoints: [resolve('@tslab/typescript-for-tslab')],
    outfile: join(dist, 'snapshot', 'compiler.cjs'),
    absWorkingDir: dist,
    minify: true,
    metafile: true,
    legalComments: 'inline',
  });
  return [threads, compiler].flatMap(({ metafile }) => listBundledFiles(metafile, dist));
}
