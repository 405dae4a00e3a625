/** Bundles the JupyterLite extension from the kernel's sources and the built library. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative, sep } from 'node:path';
import { parse } from 'acorn';
import { build } from 'esbuild';
import MagicString from 'magic-string';
import subsetFont from 'subset-font';
import { FACES, getFacePath } from '../../jupyterlab/figure-font.js';
import manifest from '../../package.json' with { type: 'json' };
import { listBundledFiles, readBundledFiles } from '../../scripts/lib/licence-notices.mjs';
import { COUNTER, instrumentLoops } from '../src/worker/interruptible-loops.ts';
import { root, web } from './paths.mjs';
import { COMPILER_STAND_INS, KERNEL_STAND_INS, NODE_STAND_INS } from './stand-ins.mjs';
import { declarations, typescript } from './type-declarations.mjs';

const NAME = 'quorumlab-lite';

/** The characters that figures and prose use: Latin, Greek and symbols. The whole font is six times as large. */
const LETTERS = [
  [0x20, 0x17f],
  [0x370, 0x3ff],
  [0x2010, 0x2044],
  [0x2080, 0x2089],
  [0x2190, 0x2199],
  [0x2200, 0x2265],
]
  .flatMap(([from = 0, to = 0]) =>
    Array.from({ length: to - from + 1 }, (_, i) => String.fromCodePoint(from + i)),
  )
  .join('');

/** `dist/modules` is the unbundled library. The rest of `dist` holds its types and the build for Node. */
const dist = join(root, 'dist');
const modules = join(dist, 'modules');

/** The layers whose loops check for an interrupt, so that a search or a sweep can be stopped. */
const INTERRUPTIBLE = [
  'util',
  'protocols',
  'engines',
  'adversaries',
  'experiments',
  'sweep-files',
  'jupyter',
  'widgets',
  'notebook',
];

/**
 * Adapts the kernel and the library to a browser.
 * @param {Readonly<Record<string, string>>} standIns a table of stand-ins.mjs
 * @param {Set<string>} unused the stand-ins that no import has matched yet; updated during the build
 * @returns {import('esbuild').Plugin}
 */
const createBrowserPlugin = (standIns, unused) => ({
  name: 'browser',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^node:/ }, ({ path }) => ({
      path: join(root, NODE_STAND_INS, `${path.slice('node:'.length)}.ts`),
    }));
    onResolve({ filter: /^\.{1,2}\/.*\.js$/ }, ({ path, resolveDir }) => {
      const requested = join(resolveDir, path);
      const isNodeBuild = requested.startsWith(dist + sep) && !requested.startsWith(modules + sep);
      const file = isNodeBuild ? join(modules, relative(dist, requested)) : requested;
      const source = relative(root, file.replace(modules, join(root, 'src')))
        .replaceAll(sep, '/')
        .replace(/\.js$/, '.ts');
      const standIn = standIns[source];
      if (standIn === undefined) return isNodeBuild ? { path: file } : undefined;
      unused.delete(source);
      return { path: join(root, standIn) };
    });
    onResolve({ filter: /^site:/ }, ({ path }) => ({ path, namespace: 'site' }));
    onLoad({ filter: /^site:data$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(readTextFiles(join(root, 'data'), /\.csv/)),
      loader: 'json',
    }));
    onLoad({ filter: /^site:typescript$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(typescript),
      loader: 'json',
    }));
    onLoad({ filter: /^site:declarations$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(declarations()),
      loader: 'json',
    }));
    onLoad(
      {
        filter: new RegExp(
          ['', 'dist', 'modules', `(${INTERRUPTIBLE.join('|')})`, '.*\\.js$'].join('[/\\\\]'),
        ),
      },
      ({ path }) => {
        const text = new MagicString(readFileSync(path, 'utf8'));
        instrumentLoops(parse(text.original, { ecmaVersion: 'latest', sourceType: 'module' }), text);
        return { contents: COUNTER + text.toString() };
      },
    );
  },
});

/**
 * @param {string} folder
 * @param {RegExp} wanted
 */
function readTextFiles(folder, wanted) {
  const files = readdirSync(folder).filter((file) => wanted.test(file));
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
}

/**
 * Writes a subset of each face of the bundled font.
 * @param {string} folder
 * @returns {Promise<string[]>} the files that they were made from
 */
async function writeFont(folder) {
  mkdirSync(folder, { recursive: true });
  const sources = [];
  for (const face of FACES) {
    const source = createRequire(import.meta.url).resolve(getFacePath(face));
    const subset = await subsetFont(readFileSync(source), LETTERS, { targetFormat: 'woff2' });
    writeFileSync(join(folder, `${face.name}.woff2`), subset);
    sources.push(source);
  }
  return sources;
}

/**
 * Writes the extension to `folder`, where JupyterLite's build looks for it.
 * @param {string} folder
 * @returns {Promise<string[]>} the files that were bundled
 */
export async function bundle(folder) {
  const out = join(folder, NAME);
  const unusedInKernel = new Set(Object.keys(KERNEL_STAND_INS));
  const unusedInCompiler = new Set(Object.keys(COMPILER_STAND_INS));
  /** @satisfies {import('esbuild').BuildOptions} */
  const options = {
    bundle: true,
    minify: true,
    metafile: true,
    target: 'es2022',
    charset: 'utf8',
    logLevel: 'warning',
    absWorkingDir: web,
    plugins: [createBrowserPlugin(KERNEL_STAND_INS, unusedInKernel)],
    outdir: join(out, 'static'),
    inject: [join(root, NODE_STAND_INS, 'globals.ts')],
    define: { 'globalThis.process': 'process' },
  };
  const results = await Promise.all([
    build({
      ...options,
      format: 'iife',
      entryPoints: { remoteEntry: 'src/extension.ts' },
      loader: { '.css': 'text' },
    }),
    build({
      ...options,
      format: 'iife',
      entryPoints: { compiler: 'src/compiler/main.ts' },
      plugins: [createBrowserPlugin(COMPILER_STAND_INS, unusedInCompiler)],
    }),
    // Built separately, so that they do not split the kernel's bundle into more requests.
    build({
      ...options,
      format: 'esm',
      entryPoints: {
        report: 'src/site/html-report.ts',
        'game-scripts': join(modules, 'widgets', 'game-scripts.js'),
      },
    }),
    build({
      ...options,
      format: 'esm',
      splitting: true,
      entryPoints: {
        worker: 'src/worker/main.ts',
        merge: 'src/site/merge-bundle.ts',
        plotly: 'src/site/plotly-bundle.ts',
        'plotly-full': 'src/site/full-plotly-bundle.ts',
        pdf: 'src/site/svg-to-pdf.ts',
      },
      loader: { '.ttf': 'file' },
      // Optional dependencies that jsPDF needs only for HTML.
      external: ['canvg', 'dompurify', 'html2canvas'],
    }),
  ]);
  const fonts = await writeFont(join(out, 'static', 'fonts'));
  // Fetched only for a notebook that an earlier release of the site stored.
  copyFileSync(join(dist, 'updates', 'earlier-releases.json'), join(out, 'static', 'earlier-releases.json'));
  const stale = [
    ...unusedInKernel,
    ...unusedInCompiler,
    ...INTERRUPTIBLE.map((layer) => `src/${layer}`).filter((path) => !existsSync(join(root, path))),
  ];
  if (stale.length > 0) {
    throw new Error(
      `The site's build names paths that are not imported: ${stale.join(', ')}. If they were moved or deleted, update stand-ins.mjs or INTERRUPTIBLE in bundle.mjs.`,
    );
  }
  const about = {
    name: NAME,
    version: manifest.version,
    license: 'Apache-2.0',
    jupyterlab: { extension: true, _build: { load: 'static/remoteEntry.js', extension: './extension' } },
  };
  writeFileSync(join(out, 'package.json'), JSON.stringify(about));
  // esbuild sees neither the font's files nor the packages that the library's own build inlined.
  return [
    ...results.flatMap(({ metafile }) => listBundledFiles(metafile, web)),
    ...fonts,
    ...readBundledFiles(dist),
  ];
}
