#!/usr/bin/env node
// Builds the packages of this repository, or those named: node scripts/build.mjs [quorumlab] [quorumlab-export] [quorumlab-kernel]
//
// With --if-changed it leaves alone what was built of the same sources: npm prepares a package that comes by git twice.
//
// src → dist, swapped in as a whole: a build that fails leaves the last good one.
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { listFiles, readStamp, writeStamp } from './lib/build-stamp.mjs';
import { writeForwardingModules } from './lib/forwarding-modules.mjs';
import { replaceFolder } from './lib/replace-folder.mjs';
import { hashOfSources } from './lib/step-build.mjs';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '..');

/** The folders of the packages, in the order in which they need each other's types. */
const folders = {
  quorumlab: root,
  'quorumlab-export': join(root, 'export'),
  'quorumlab-kernel': join(root, 'kernel'),
};

/** @typedef {keyof typeof folders} Package */

/**
 * Code that runs in a page or in the sandbox. Each `page` folder is bundled into `text`, a module that exports the bundles as
 * strings. The format 'iife' is for code that is evaluated as a script.
 * @type {readonly { page: string, text: string, files: Record<string, string>, format?: 'iife' }[]}
 */
const pages = [
  {
    page: 'widgets/game/page',
    text: 'widgets/game/saved-game-bundle.js',
    files: { script: 'mount-saved-games.ts' },
  },
  ...['game', 'sliders', 'generals'].map((name) => ({
    page: `widgets/${name}/page`,
    text: `widgets/${name}/${name}-bundle.js`,
    files: { esm: 'index.ts', css: 'style.css' },
  })),
  { page: 'sandbox/guest', text: 'sandbox/guest-bundle.js', files: { code: 'bootstrap.ts' }, format: 'iife' },
];

/**
 * What @stdlib makes itself for engines that lack it, and every engine of today has: half of its weight.
 * @type {import('esbuild').Plugin}
 */
const builtIns = {
  name: 'built-ins',
  setup({ onResolve, onLoad }) {
    const today = new Map([
      ['@stdlib/utils-define-property', 'Object.defineProperty'],
      ['@stdlib/array-uint8', 'Uint8Array'],
      ['@stdlib/array-uint16', 'Uint16Array'],
      ['@stdlib/array-uint32', 'Uint32Array'],
      ['@stdlib/array-float64', 'Float64Array'],
      ['@stdlib/math-base-special-trunc', 'Math.trunc'],
      ['@stdlib/math-base-special-floor', 'Math.floor'],
      ['@stdlib/math-base-special-ceil', 'Math.ceil'],
      ['@stdlib/math-base-special-sqrt', 'Math.sqrt'],
      ['@stdlib/math-base-assert-is-nan', 'Number.isNaN'],
      ['@stdlib/math-base-assert-is-infinite', '(x) => Math.abs(x) === Infinity'],
      [
        '@stdlib/utils-define-nonenumerable-read-only-property',
        '(one, name, value) => Object.defineProperty(one, name, { value })',
      ],
    ]);
    onResolve({ filter: /^@stdlib\// }, ({ path }) =>
      today.has(path) ? { path, namespace: 'built-ins' } : undefined,
    );
    onLoad({ filter: /./, namespace: 'built-ins' }, ({ path }) => ({
      contents: `module.exports = ${today.get(path)};`,
    }));
  },
};

const [ifChanged, asked] = [
  process.argv.includes('--if-changed'),
  process.argv.slice(2).filter((word) => word !== '--if-changed'),
];
const unknown = asked.find((name) => !Object.hasOwn(folders, name));
if (unknown !== undefined) {
  console.error(`There is no package "${unknown}": it is one of ${Object.keys(folders).join(', ')}.`);
  process.exit(2);
}
if (!existsSync(join(root, 'node_modules', 'typescript'))) installTools();
const sources = ifChanged ? hashOfSources(root) : undefined;
let isNew = false;
for (const name of /** @type {Package[]} */ (Object.keys(folders))) {
  if (asked.length > 0 && !asked.includes(name)) continue;
  const dist = join(folders[name], 'dist');
  if (sources !== undefined && readStamp(dist) === sources) continue;
  try {
    await build(name);
    isNew = true;
    if (sources !== undefined) writeStamp(dist, sources);
  } catch (error) {
    console.error(
      `${name} was not built, and its dist is as it was: ${/** @type {Error} */ (error).message}`,
    );
    process.exit(1);
  }
}

// For kernels that start in half the time, and know the library's types; without it they start all the same.
const kernel = join(folders['quorumlab-kernel'], 'dist', 'main.js');
if (isNew && existsSync(kernel)) {
  spawnSync(process.execPath, [kernel, 'snapshot', '--package', root], { stdio: 'ignore' });
}

/**
 * `npm install ../quorumlab` links to this folder and has it prepared, but installs nothing in it: neither what builds
 * the library nor what the library needs to run.
 */
function installTools() {
  const npm = process.env.npm_execpath;
  const args = ['ci', '--no-workspaces', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'];
  // The settings of the npm that called us are about another folder.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^npm_config_(local_prefix|global|prefix|workspace)/.test(name),
    ),
  );
  const ran =
    npm &&
    spawnSync(process.execPath, [npm, ...args], { cwd: root, env, stdio: ['ignore', 'inherit', 'inherit'] });
  if (ran && ran.status === 0) return;
  console.error(`The packages that build this one are missing: run npm ci in ${root} first.`);
  process.exit(1);
}

/** @param {Package} name */
async function build(name) {
  const folder = folders[name];
  const source = join(folder, 'src');
  // Beside dist, so that it can be renamed: another disk would mean copying.
  const fresh = mkdtempSync(join(folder, '.dist-'));
  try {
    // A temporary folder is for its owner alone; who may read the rest of the clone may read this.
    chmodSync(fresh, 0o777 & ~process.umask());
    compile(folder, fresh);
    copyOthers(source, fresh);
    if (name === 'quorumlab') {
      await takeIn(join(fresh, 'stats', 'stdlib'));
      for (const { page, text, files, format } of pages) {
        await bundlePage(join(source, page), files, join(fresh, text), format);
        rmSync(join(fresh, page), { recursive: true, force: true });
      }
      rmSync(join(fresh, 'widgets', 'page'), { recursive: true, force: true });
      const { bundle } = await import('./lib/bundle.mjs');
      await bundle(fresh);
      await bundleThread(fresh);
      writeForwardingModules(fresh);
    }
    if (name === 'quorumlab-kernel') {
      const { bundleKernel } = await import('../kernel/bundle.mjs');
      await bundleKernel(fresh);
    }
    await replaceFolder(fresh, join(folder, 'dist'));
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

/**
 * @param {string} folder
 * @param {string} target
 */
function compile(folder, target) {
  // Not the command `tsc`: tslab brings an older compiler whose command has taken that name.
  const compiler = createRequire(join(folder, 'package.json')).resolve('typescript/package.json');
  const args = [
    join(dirname(compiler), 'bin', 'tsc'),
    '-p',
    join(folder, 'tsconfig.build.json'),
    '--outDir',
    target,
  ];
  const source = join(folder, 'src');
  const { status } = spawnSync(process.execPath, args, {
    cwd: folder,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  if (status !== 0) throw new Error(`${relative(root, source) || 'src'} does not compile.`);
}

/**
 * What is no TypeScript stands beside it as it is.
 * @param {string} source
 * @param {string} target
 */
function copyOthers(source, target) {
  for (const file of listFiles(source)) {
    if (!/(?<!\.d)\.ts$/.test(file)) cpSync(file, join(target, relative(source, file)));
  }
}

/**
 * Makes a module that has the code and the style sheet of a page, as texts.
 * @param {string} source
 * @param {Readonly<Record<string, string>>} files by the name of the text
 * @param {string} target
 * @param {'esm' | 'iife'} [format]
 */
async function bundlePage(source, files, target, format = 'esm') {
  const { build: bundle } = await import('esbuild');
  const texts = await Promise.all(
    Object.entries(files).map(async ([name, file]) => {
      const options = /** @type {const} */ ({ bundle: true, minify: true, write: false, format });
      const { outputFiles } = await bundle({
        ...options,
        entryPoints: [join(source, file)],
        charset: 'utf8',
        // Every browser of the last three years, so that nothing is written in an older way.
        target: 'es2023',
      });
      return `export const ${name} = ${JSON.stringify(outputFiles[0]?.text)};\n`;
    }),
  );
  writeFileSync(target, texts.join(''));
}

/**
 * Makes one file of what runs in the threads that count, which start in a fraction of the time so.
 * @param {string} dist
 */
async function bundleThread(dist) {
  const { build: bundle } = await import('esbuild');
  const thread = 'engines/batches/worker-thread.node.js';
  await bundle({
    entryPoints: [join(dist, 'modules', thread)],
    outfile: join(dist, thread),
    // Paths in comments are relative to it: two builds of the same source are the same.
    absWorkingDir: dist,
    allowOverwrite: true,
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'esm',
    target: 'node20',
  });
}

/**
 * Puts the code of @stdlib, which would install 220 packages, in place of the imports of it.
 * @param {string} folder
 */
async function takeIn(folder) {
  const { build: bundle } = await import('esbuild');
  await bundle({
    entryPoints: readdirSync(folder)
      .filter((name) => name.endsWith('.js'))
      .map((name) => join(folder, name)),
    outdir: folder,
    // Paths in comments are relative to it: two builds of the same source are the same.
    absWorkingDir: folder,
    allowOverwrite: true,
    bundle: true,
    format: 'esm',
    plugins: [builtIns],
    // The licences of what is taken in, in files beside it.
    legalComments: 'external',
  });
}
