/** The extension for JupyterLite, as esbuild makes it of the kernel's sources and the built library. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, relative, sep } from 'node:path';
import { parse } from 'acorn';
import { build } from 'esbuild';
import MagicString from 'magic-string';
import subsetFont from 'subset-font';
import { COUNTER, lookInLoops } from '../src/worker/loops.ts';
import { declarations, typescript } from './declarations.mjs';
import { lite, root } from './places.mjs';

const NAME = 'quorumlab-lite';

const font = createRequire(import.meta.url).resolve(
  '@expo-google-fonts/source-sans-3/400Regular/SourceSans3_400Regular.ttf',
);
/** What figures are written with: Latin, Greek, and signs. The whole font is six times as large. */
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

/** The library for bundlers; its types, and what Node loads, stand above it. */
const dist = join(root, 'dist');
const modules = join(dist, 'modules');

/**
 * Files of the kernel's and of the library's that need Node have a stand-in of the same name here, and so have Node's own
 * modules.
 */
const ofLibrary = ['figures', 'engines/explore', 'notebook'].map((room) => ({
  of: join(modules, room),
  are: join(lite, 'src', 'quorumlab'),
}));
/** What the kernel asks the compiler, which has a worker of its own. */
const elsewhere = /\/kernel\/src\/(completion|form|hover|import-paths|known-names)\.js$/;

/**
 * @param {string} kernel the folder of the stand-ins for the kernel's files
 * @param {Record<string, string>} [versions] of notebooks
 * @returns {import('esbuild').Plugin}
 */
const inPages = (kernel, versions = {}) => ({
  name: 'in pages',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^node:/ }, ({ path }) => ({
      path: join(lite, 'src', 'node', `${path.slice('node:'.length)}.ts`),
    }));
    onResolve({ filter: /^\.{1,2}\/.*\.js$/ }, ({ path, resolveDir }) => {
      const asked = join(resolveDir, path);
      const ofDist = asked.startsWith(dist + sep) && !asked.startsWith(modules + sep);
      const file = ofDist ? join(modules, relative(dist, asked)) : asked;
      if (kernel === 'kernel' && elsewhere.test(file))
        return { path: join(lite, 'src', 'kernel', 'elsewhere.ts') };
      const place = [{ of: join(root, 'kernel', 'src'), are: join(lite, 'src', kernel) }, ...ofLibrary].find(
        ({ of }) => of === dirname(file),
      );
      const standIn = place && join(place.are, `${basename(file, '.js')}.ts`);
      if (standIn && existsSync(standIn)) return { path: standIn };
      return ofDist ? { path: file } : undefined;
    });
    onResolve({ filter: /^site:/ }, ({ path }) => ({ path, namespace: 'site' }));
    onLoad({ filter: /^site:data$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(textsIn(join(root, 'data'), /\.csv/)),
      loader: 'json',
    }));
    onLoad({ filter: /^site:font$/, namespace: 'site' }, async () => ({
      contents: await subsetFont(readFileSync(font), LETTERS, { targetFormat: 'woff2' }),
      loader: 'file',
    }));
    onLoad({ filter: /^site:typescript$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(typescript),
      loader: 'json',
    }));
    onLoad({ filter: /^site:versions$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(versions),
      loader: 'json',
    }));
    onLoad({ filter: /^site:declarations$/, namespace: 'site' }, () => ({
      contents: JSON.stringify(declarations()),
      loader: 'json',
    }));
    // So that a search or a sweep can be stopped.
    onLoad(
      {
        filter: /[/\\]dist[/\\]modules[/\\](adversaries|engines|experiments|notebook|protocols)[/\\].*\.js$/,
      },
      ({ path }) => {
        const text = new MagicString(readFileSync(path, 'utf8'));
        lookInLoops(parse(text.original, { ecmaVersion: 'latest', sourceType: 'module' }), text);
        return { contents: COUNTER + text.toString() };
      },
    );
  },
});

/**
 * @param {string} folder
 * @param {RegExp} wanted
 */
function textsIn(folder, wanted) {
  const files = readdirSync(folder).filter((file) => wanted.test(file));
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
}

/**
 * Makes the extension in `folder`, where JupyterLite's build looks for it.
 * @param {string} folder
 * @param {Record<string, string>} versions of the site's notebooks
 */
export async function bundle(folder, versions) {
  const out = join(folder, NAME);
  /** @type {import('esbuild').BuildOptions} */
  const options = {
    ...{ bundle: true, minify: true, target: 'es2022', charset: 'utf8', logLevel: 'warning' },
    ...{ absWorkingDir: lite, plugins: [inPages('kernel', versions)], outdir: join(out, 'static') },
    inject: [join(lite, 'src', 'node', 'globals.ts')],
    define: { 'globalThis.process': 'process' },
  };
  await Promise.all([
    build({
      ...{ ...options, format: 'iife', entryPoints: { remoteEntry: 'src/extension.ts' } },
      loader: { '.css': 'text' },
    }),
    build({
      ...{ ...options, format: 'iife', entryPoints: { compiler: 'src/compiler/main.ts' } },
      plugins: [inPages('compiler/kernel')],
    }),
    // Built separately, so that it does not split the kernel's bundle into more requests.
    build({ ...options, format: 'esm', entryPoints: { report: 'src/site/report.ts' } }),
    build({
      ...{ ...options, format: 'esm', splitting: true },
      entryPoints: {
        worker: 'src/worker/main.ts',
        plotly: 'src/site/plotly.ts',
        pdf: 'src/site/pdf.ts',
      },
      loader: { '.ttf': 'file' },
      // What jsPDF would draw pages of HTML with.
      external: ['canvg', 'dompurify', 'html2canvas'],
    }),
  ]);
  const about = {
    ...{ name: NAME, version: '0.1.0', license: 'Apache-2.0' },
    jupyterlab: { extension: true, _build: { load: 'static/remoteEntry.js', extension: './extension' } },
  };
  writeFileSync(join(out, 'package.json'), JSON.stringify(about));
}
