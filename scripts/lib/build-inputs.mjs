/** The packages that scripts/build.mjs builds, and the inputs on which each one's output depends. */
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { hashFiles, listFiles, readStamp } from './build-stamp.mjs';
import { tryReadFile } from './file-operations.mjs';
import { listWorkbookDependencies, readInstalledVersion, readLockfile, selectPackages } from './lockfile.mjs';

/**
 * `bundler` is a module whose `bundle(folder)` finishes the compiler's output, and returns the files that it bundled.
 * @type {Record<PackageName, { folder: string, bundler?: string }>}
 */
export const PACKAGES = {
  quorumlab: { folder: '.', bundler: 'scripts/lib/bundle-library.mjs' },
  'quorumlab-export': { folder: 'export' },
  'quorumlab-kernel': { folder: 'kernel', bundler: 'kernel/bundle.mjs' },
};

/** @typedef {'quorumlab' | 'quorumlab-export' | 'quorumlab-kernel'} PackageName */

export const PACKAGE_NAMES = /** @type {PackageName[]} */ (Object.keys(PACKAGES));

/** A relative path in an import, or in the `extends` of a tsconfig. */
const IMPORT = /(?:\bfrom|\bimport|"extends":)[\s(]*['"](\.{1,2}\/[^'"\n]+)['"]/g;
/** A file that a build script reads. */
const FILE_URL = /new URL\(\s*'([^'\n]+)',\s*import\.meta\.url/g;

/**
 * Lists a package's sources, its configuration and the scripts that build it, with every file that these refer to.
 * @param {string} root
 * @param {PackageName} name
 * @returns {string[]} paths relative to `root`, sorted
 */
export function listBuildInputs(root, name) {
  const { folder, bundler } = PACKAGES[name];
  const sources = join(root, folder, 'src');
  const starts = [
    sources,
    join(root, folder, 'package.json'),
    join(root, folder, 'tsconfig.build.json'),
    join(root, 'scripts', 'build.mjs'),
    ...(bundler ? [join(root, bundler)] : []),
  ];
  // Iterating over a set also visits the elements that are added meanwhile.
  const inputs = new Set(starts.flatMap(listFiles));
  for (const file of inputs) {
    const text = readFileSync(file, 'utf8');
    const references = [...text.matchAll(IMPORT), ...(file.endsWith('.mjs') ? text.matchAll(FILE_URL) : [])];
    for (const [, reference = ''] of references) {
      const path = resolve(dirname(file), reference);
      if (path.startsWith(sources + sep)) continue;
      const found = [path, path.replace(/\.js$/, '.ts'), path.replace(/\.js$/, '.d.ts')].find(isFile);
      if (found) inputs.add(found);
    }
  }
  return [...inputs].map((file) => relative(root, file)).sort();
}

/** @param {string} path */
const isFile = (path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true;

/**
 * Hashes a package's inputs. These include the installed npm packages: the compiler, the bundlers and the inlined code.
 * @param {string} root
 * @param {PackageName} name
 */
export function hashBuildInputs(root, name) {
  const packages = readLockfile(root);
  const versions = selectPackages(packages, listWorkbookDependencies(packages))
    .filter((path) => !packages[path]?.link)
    .map((path) => `${path}@${readInstalledVersion(join(root, path))}`);
  return hashFiles(root, listBuildInputs(root, name), versions.join());
}

/**
 * @param {string} root
 * @param {PackageName} name
 */
export const getOutputFolder = (root, name) => join(root, PACKAGES[name].folder, 'dist');

/**
 * @param {string} root
 * @param {PackageName} name
 */
export const isBuilt = (root, name) => readStamp(getOutputFolder(root, name)) === hashBuildInputs(root, name);

/**
 * The kernel's snapshot holds the library's declarations, so it has a stamp of its own. Rebuilding the kernel removes it.
 * @param {string} root
 */
export function describeSnapshotStamp(root) {
  const file = join(getOutputFolder(root, 'quorumlab-kernel'), 'snapshot-made-from');
  const library = statSync(join(getOutputFolder(root, 'quorumlab'), 'index.d.ts'), { throwIfNoEntry: false });
  const text = `${root}\n${library?.mtimeMs}`;
  return { file, text, isCurrent: tryReadFile(file) === text };
}
