/** The set-up step that installs the npm packages in the lockfile. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { CommandError } from './errors.mjs';
import { replaceFolder } from './replace-folder.mjs';

/**
 * Flags that override the user's npm configuration. For example, `omit=dev` would skip the compiler, and `global` would
 * install elsewhere. Install scripts are disabled: none of our packages needs one, and they are a common supply-chain
 * attack.
 */
export const settings = [
  ...['--include=dev', '--include=optional', '--include=peer', '--ignore-scripts', '--bin-links'],
  ...['--no-global', '--location=project', '--install-strategy=hoisted', '--no-install-links'],
  ...['--package-lock', '--no-package-lock-only', '--no-dry-run', '--no-engine-strict', '--no-force'],
  ...['--no-legacy-peer-deps', '--no-strict-peer-deps', '--no-audit', '--no-fund', '--no-update-notifier'],
  ...['--no-json', '--loglevel=error'],
];

/**
 * @typedef {{ version?: string, resolved?: string, integrity?: string, name?: string, link?: boolean,
 *   optional?: boolean, os?: string[], cpu?: string[], libc?: string[] }} Entry
 * @typedef {Record<string, Entry>} Packages path → package
 */

/**
 * @param {import('./paths.mjs').Places} places
 * @param {() => string[]} command how npm is run: Node and npm-cli.js
 * @returns {import('./setup.mjs').Step}
 */
export function npmStep({ root, setup }, command) {
  return {
    name: 'npm packages',
    isDone: () => isInstalled(root),
    async run(exec) {
      const [node = '', npm = ''] = command();
      const fresh = join(setup, 'npm');
      const lock = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'));
      /** The project itself and its workspaces. */
      const own = Object.keys(lock.packages).filter((path) => !/(^|\/)node_modules\//.test(path));
      rmSync(fresh, { recursive: true, force: true });
      for (const path of own) {
        mkdirSync(join(fresh, path), { recursive: true });
        copyFileSync(join(root, path, 'package.json'), join(fresh, path, 'package.json'));
      }
      const install = (/** @type {unknown} */ content) => {
        writeFileSync(join(fresh, 'package-lock.json'), JSON.stringify(content));
        return exec(node, [npm, 'ci', ...settings], { cwd: fresh });
      };
      const registry = (await exec(node, [npm, 'config', 'get', 'registry'])).trim().split(/\s+/).at(-1);
      try {
        await install({ ...lock, packages: addTarballUrls(lock.packages, String(registry)) });
      } catch (error) {
        if (!(error instanceof CommandError) || !/\bE40\d\b/.test(error.output)) throw error;
        await install(lock); // this registry uses other URLs, so let npm look them up
      }
      relink(lock.packages, fresh, root);
      for (const path of own)
        await replaceFolder(join(fresh, path, 'node_modules'), join(root, path, 'node_modules'));
      rmSync(fresh, { recursive: true, force: true });
    },
  };
}

/**
 * Adds tarball URLs to the lockfile's entries. The lockfile omits them so that it works with any mirror, but npm would
 * then fetch the metadata of every package, which takes as long as the rest of the installation.
 * @param {Packages} packages
 * @param {string} registry
 * @returns {Packages}
 */
export function addTarballUrls(packages, registry) {
  const base = registry.replace(/\/+$/, '');
  return Object.fromEntries(
    Object.entries(packages).map(([path, entry]) => {
      const name = entry.name ?? path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length);
      if (!entry.integrity || entry.resolved) return [path, entry];
      return [
        path,
        { ...entry, resolved: `${base}/${name}/-/${name.split('/').at(-1)}-${entry.version}.tgz` },
      ];
    }),
  );
}

/**
 * Redirects workspace links from the staging folder to `root`. This is needed only on Windows, where junctions are
 * absolute.
 * @param {Packages} packages
 * @param {string} fresh
 * @param {string} root
 */
function relink(packages, fresh, root) {
  if (process.platform !== 'win32') return;
  for (const [path, { link, resolved }] of Object.entries(packages)) {
    if (!link) continue;
    rmSync(join(fresh, path), { recursive: true, force: true });
    symlinkSync(join(root, String(resolved)), join(fresh, path), 'junction');
  }
}

/**
 * Whether node_modules matches the lockfile, according to the record that npm writes after any installation.
 * @param {string} root
 */
export function isInstalled(root) {
  try {
    const read = (/** @type {string} */ path) => JSON.parse(readFileSync(join(root, path), 'utf8')).packages;
    const wanted = /** @type {Packages} */ (read('package-lock.json'));
    const present = /** @type {Packages} */ (read('node_modules/.package-lock.json'));
    return Object.entries(wanted).every(([path, entry]) => {
      if (!/(^|\/)node_modules\//.test(path)) return true; // our own
      const place = join(root, path);
      if (entry.link) return realpathSync(place) === realpathSync(join(root, entry.resolved ?? ''));
      if (!isRequired(entry)) return true;
      return present[path]?.version === entry.version && existsSync(join(place, 'package.json'));
    });
  } catch {
    return false;
  }
}

/**
 * Whether a package must be installed. An optional one is required only if it is a binary for this platform.
 * @param {Entry} entry
 */
function isRequired({ optional, os, cpu, libc }) {
  return !optional || Boolean(!libc && os?.includes(process.platform) && cpu?.includes(process.arch));
}
