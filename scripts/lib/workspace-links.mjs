/** Makes a workspace importable by its name, from node_modules. */
import { existsSync, mkdirSync, readFileSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { remove, replaceFile, tryReadFile } from './file-operations.mjs';

/**
 * Creates a link, which is a junction on Windows. On a drive that has neither, writes a package that re-exports the
 * workspace.
 * @param {string} link
 * @param {string} workspace
 */
export async function linkWorkspace(link, workspace) {
  await remove(link);
  mkdirSync(dirname(link), { recursive: true });
  try {
    symlinkSync(relative(dirname(link), workspace), link, 'junction');
  } catch {
    // The check below also covers drives that accept a link and cannot follow it.
  }
  if (isLinked(link, workspace)) return;
  await remove(link);
  for (const [name, text] of Object.entries(describeForwardingPackage(link, workspace))) {
    await replaceFile(join(link, name), text);
  }
}

/**
 * @param {string} link
 * @param {string} workspace
 */
export function isLinked(link, workspace) {
  if (!existsSync(link)) return false;
  if (isSameFolder(link, workspace)) return true;
  const files = Object.entries(describeForwardingPackage(link, workspace));
  return files.every(([name, text]) => tryReadFile(join(link, name)) === text);
}

/**
 * A file server can follow a link itself, so that it looks like a folder to us. Removing that would empty the workspace.
 * @param {string} first
 * @param {string} second
 */
function isSameFolder(first, second) {
  // Unlike a comparison of strings, `relative` ignores case on Windows.
  if (relative(realpathSync(first), realpathSync(second)) === '') return true;
  const one = statSync(first, { bigint: true });
  const other = statSync(second, { bigint: true });
  return one.ino !== 0n && one.ino === other.ino && one.dev === other.dev;
}

/**
 * @param {string} link
 * @param {string} workspace
 * @returns {Record<string, string>} relative path → content
 */
function describeForwardingPackage(link, workspace) {
  const manifest = readFileSync(join(workspace, 'package.json'), 'utf8');
  /** @type {Record<string, string>} */
  const files = {};
  /** @type {(string | { types: string, default: string })[]} */
  const entries = Object.values(JSON.parse(manifest).exports ?? {});
  for (const entry of entries) {
    if (typeof entry === 'string') continue; // package.json
    const target = relative(dirname(join(link, entry.default)), join(workspace, entry.default));
    const code = `export * from '${target.replaceAll(sep, posix.sep)}';\n`;
    files[entry.default] = code;
    files[entry.types] = code;
  }
  return { ...files, 'package.json': manifest };
}
