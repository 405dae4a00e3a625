/** Makes a workspace importable by its name, from node_modules. */
import { randomUUID } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { dirname, join, posix, relative, sep } from 'node:path';
import { remove, renameWithRetries, replaceFile, tryReadFile } from './file-operations.mjs';

/**
 * Creates a link, which is a junction on Windows. On a drive that has neither, writes a package that re-exports the
 * workspace.
 * @param {string} link
 * @param {string} workspace
 */
export async function linkWorkspace(link, workspace) {
  await clear(link);
  mkdirSync(dirname(link), { recursive: true });
  try {
    symlinkSync(relative(dirname(link), workspace), link, 'junction');
  } catch {
    // The check below also covers drives that accept a link and cannot follow it.
  }
  if (isLinked(link, workspace)) return;
  await clear(link);
  for (const [name, text] of Object.entries(describeForwardingPackage(link, workspace))) {
    await replaceFile(join(link, name), text);
  }
}

/**
 * Removes a link, but only moves a folder aside. A file server can follow a link itself, so that it looks like a folder
 * to us, and removing that would empty the workspace.
 * @param {string} link
 */
async function clear(link) {
  const found = lstatSync(link, { throwIfNoEntry: false });
  if (found?.isDirectory()) await renameWithRetries(link, join(dirname(link), `.replaced-${randomUUID()}`));
  else await remove(link);
}

/**
 * @param {string} link
 * @param {string} workspace
 */
export function isLinked(link, workspace) {
  if (!existsSync(link)) return false;
  // Unlike a comparison of strings, `relative` ignores case on Windows.
  if (lstatSync(link).isSymbolicLink()) return relative(realpathSync(link), realpathSync(workspace)) === '';
  const files = Object.entries(describeForwardingPackage(link, workspace));
  return files.every(([name, text]) => tryReadFile(join(link, name)) === text);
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
