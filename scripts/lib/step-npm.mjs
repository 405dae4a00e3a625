/** npm's packages, exactly as the lockfile has them. */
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
 * Whatever a user has set for npm, on the command line it is ours. With `omit=dev` or NODE_ENV=production npm
 * would leave the compiler out, with `global` it would install elsewhere.
 * Install scripts are skipped on purpose: no package we use needs one, and code that is run at install time, with
 * the user's rights, is how poisoned packages spread.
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
        await install(lock); // a registry that keeps them elsewhere: npm asks it where
      }
      relink(lock.packages, fresh, root);
      for (const path of own)
        await replaceFolder(join(fresh, path, 'node_modules'), join(root, path, 'node_modules'));
      rmSync(fresh, { recursive: true, force: true });
    },
  };
}

/**
 * The lockfile names no registry, so that it serves behind any mirror. But then npm asks for each of 400 packages
 * where it is, and reads a list of all its versions: that takes as long as all the rest. So it is told.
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
 * On Windows a link to a folder is an absolute path: made aside, it leads there. Elsewhere this changes nothing.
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
 * Does node_modules hold what the lockfile asks? npm's own record, written when it has finished, says so: whoever
 * it was that ran it, and whatever he left out.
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
      if (!isForHere(entry)) return true;
      return present[path]?.version === entry.version && existsSync(join(place, 'package.json'));
    });
  } catch {
    return false;
  }
}

/**
 * What is optional need not be there, as it may be for another system; but a program for this very one must.
 * @param {Entry} entry
 */
function isForHere({ optional, os, cpu, libc }) {
  return !optional || Boolean(!libc && os?.includes(process.platform) && cpu?.includes(process.arch));
}
