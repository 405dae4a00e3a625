/** Reads package-lock.json, and selects the part of it that a command needs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from './errors.mjs';

/**
 * @typedef {Record<string, string>} Dependencies name → version range
 * @typedef {{ name?: string, version?: string, resolved?: string, integrity?: string, link?: boolean,
 *   os?: string[], cpu?: string[], libc?: string[], bin?: Record<string, string>, engines?: { node?: string },
 *   dependencies?: Dependencies, devDependencies?: Dependencies, optionalDependencies?: Dependencies,
 *   peerDependencies?: Dependencies, peerDependenciesMeta?: Record<string, { optional?: boolean }> }} Entry
 * @typedef {Record<string, Entry>} Packages by path, such as `node_modules/a`; the project itself is ''
 * @typedef {{ os: string, cpu: string, libc: string | undefined }} Platform
 */

/**
 * The contributors' tools, which are installed when a command first needs them. Naming a workspace selects its
 * dependencies. Every other dependency of the project belongs to the workbook.
 */
export const TOOLS = {
  formatter: ['@biomejs/biome'],
  testRunner: [
    'vitest',
    'fast-check',
    'playwright-core',
    'selenium-webdriver',
    '@types/selenium-webdriver',
    'axe-core',
    'semver',
    '@types/semver',
  ],
  apiReference: ['quorumlab-docs'],
  siteLibraries: ['quorumlab-lite'],
};

/**
 * Dependencies that are not installed, by the package that declares them. MathJax needs its own only for speech, its
 * menu and its command line, and tslab loads none of these.
 * @type {Record<string, string[]>}
 */
export const UNUSED_DEPENDENCIES = {
  'mathjax-full': ['speech-rule-engine', 'mj-context-menu', 'esm'],
  tslab: ['rollup', '@rollup/plugin-commonjs', '@rollup/plugin-node-resolve', '@rollup/plugin-replace'],
};

/**
 * @param {string} root
 * @returns {Packages}
 */
export function readLockfile(root) {
  const file = join(root, 'package-lock.json');
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages;
  } catch (error) {
    const reason = /** @type {Error} */ (error).message;
    throw new UserError(`Cannot read ${file}: ${reason}\nTo restore it, run: git checkout package-lock.json`);
  }
}

/**
 * The names of the project's dependencies and workspaces, without the contributors' tools.
 * @param {Packages} packages
 */
export function listWorkbookDependencies(packages) {
  const { dependencies, devDependencies, optionalDependencies } = packages[''] ?? {};
  const workspaces = Object.keys(packages).filter((path) => packages[path]?.link);
  const names = [
    ...Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies }),
    ...workspaces.map(getFolderName),
  ];
  const tools = Object.values(TOOLS).flat();
  return names.filter((name) => !tools.includes(name));
}

/**
 * The names of the packages that build and run the library alone. The root's manifest also lists tslab and plotly, which
 * only the kernel and the exporter load.
 * @param {Packages} packages
 */
export function listLibraryDependencies(packages) {
  return listWorkbookDependencies(packages).filter(
    (name) => !packages[`node_modules/${name}`]?.link && name !== 'tslab' && name !== 'plotly.js-dist-min',
  );
}

/**
 * Returns the paths of the named packages and of everything that they need on a platform, sorted.
 * @param {Packages} packages
 * @param {readonly string[]} names
 * @param {Platform} [platform]
 */
export function selectPackages(packages, names, platform = detectPlatform()) {
  /** @type {Set<string>} */
  const selected = new Set();
  const visit = (/** @type {string} */ dependent, /** @type {string} */ name) => {
    const path = resolveDependency(packages, dependent, name);
    if (path === undefined || selected.has(path) || !supports(packages[path] ?? {}, platform)) return;
    selected.add(path);
    const { link, resolved = '' } = packages[path] ?? {};
    const folder = link ? resolved : path;
    for (const dependency of listDependencies(packages[folder] ?? {})) {
      if (!UNUSED_DEPENDENCIES[name]?.includes(dependency)) visit(folder, dependency);
    }
  };
  for (const name of names) visit('', name);
  return [...selected].sort();
}

/**
 * Only the entries of the project and its workspaces have `devDependencies`.
 * @param {Entry} entry
 */
function listDependencies(entry) {
  const { dependencies, devDependencies, optionalDependencies, peerDependencies = {} } = entry;
  const peers = Object.keys(peerDependencies).filter((name) => !entry.peerDependenciesMeta?.[name]?.optional);
  return [...Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies }), ...peers];
}

/**
 * Finds a dependency as Node does: in the nearest node_modules folder that has it.
 * @param {Packages} packages
 * @param {string} dependent
 * @param {string} name
 * @returns {string | undefined}
 */
function resolveDependency(packages, dependent, name) {
  const path = dependent === '' ? `node_modules/${name}` : `${dependent}/node_modules/${name}`;
  if (Object.hasOwn(packages, path)) return path;
  return dependent === '' ? undefined : resolveDependency(packages, getOwner(dependent), name);
}

/**
 * The package or workspace whose node_modules folder holds `path`, or '' for the project.
 * @param {string} path
 */
export function getOwner(path) {
  return path.slice(0, Math.max(path.lastIndexOf('/node_modules/'), 0));
}

/**
 * The name under which the package at `path` is imported.
 * @param {string} path
 */
export function getFolderName(path) {
  return path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length);
}

/**
 * @param {Entry} entry
 * @param {Platform} platform
 */
function supports(entry, platform) {
  return /** @type {const} */ (['os', 'cpu', 'libc']).every((field) => {
    const allowed = entry[field] ?? [];
    if (allowed.includes(`!${platform[field]}`)) return false;
    return allowed.every((value) => value.startsWith('!')) || allowed.includes(String(platform[field]));
  });
}

/** @type {Platform | undefined} */
let detected;

/** Describes this machine in the terms of the `os`, `cpu` and `libc` fields of package.json. */
function detectPlatform() {
  detected ??= { os: process.platform, cpu: process.arch, libc: detectLibc() };
  return detected;
}

function detectLibc() {
  if (process.platform !== 'linux') return undefined;
  // Otherwise the report looks up the host name of every open socket.
  Object.assign(process.report, { excludeNetwork: true });
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime ? 'glibc' : 'musl';
}

/**
 * @param {string} folder
 * @returns {string | undefined} undefined if no package is installed there
 */
export function readInstalledVersion(folder) {
  try {
    return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).version;
  } catch {
    return undefined;
  }
}
