/**
 * Packages that the kernel's command lends to notebooks: each is found in every notebook's folder as if it stood in
 * `node_modules` there. One that is installed there, or above, wins.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type * as Ts from '@tslab/typescript-for-tslab';

interface LentPackage {
  readonly name: string;
  /** With slashes, as the compiler writes paths. */
  readonly folder: string;
  /** Its declarations, if its package.json names them. */
  readonly types: string | undefined;
}

let lent: readonly LentPackage[] = [];

/** From now on the packages in these folders are lent. Throws where a folder holds no package. */
export function providePackages(folders: readonly string[]): void {
  lent = folders.map((folder) => {
    const { name, types } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
      readonly name: string;
      readonly types?: string;
    };
    return {
      name,
      folder: slashed(folder).replace(/\/$/, ''),
      types: types && join(folder, types),
    };
  });
}

/** The folders that were lent, as the command has them. */
export const providedPackageArgs = (): readonly string[] =>
  lent.flatMap(({ folder }) => ['--package', folder]);

/** The names under which they are imported. */
export const providedNames = (): readonly string[] => lent.map(({ name }) => name);

/** Their files of declarations, by name. */
export const providedTypes = (): readonly { readonly name: string; readonly path: string }[] =>
  lent.flatMap(({ name, types }) => (types && existsSync(types) ? { name, path: types } : []));

/** Whether a file is one of their declarations, as far as these stand beside the file that their package.json names. */
export const isProvidedType = (path: string): boolean =>
  path.endsWith('.d.ts') && lent.some(({ types }) => types && path.startsWith(`${slashed(dirname(types))}/`));

/** The name of the lent package that an import means, if it means one. */
export function findProvidedName(specifier: string): string | undefined {
  return providedNames().find((name) => specifier === name || specifier.startsWith(`${name}/`));
}

/** Loads what `specifier`, of a lent package, names: a package finds itself by its own name. */
export function requireProvided(specifier: string): unknown {
  const name = findProvidedName(specifier);
  const { folder } = lent.find((one) => one.name === name) as LentPackage;
  return createRequire(`${folder}/package.json`)(specifier);
}

/** Loads them, so that the first cell that imports them need not wait. */
export function preloadProvided(): void {
  for (const name of providedNames()) {
    try {
      requireProvided(name);
    } catch {
      // The cell will say why.
    }
  }
}

/** Makes the compiler, which reads files through `sys`, see the packages in `folder`. */
export function mountProvided(sys: Ts.System, folder: string): void {
  const beside = `${slashed(folder)}/node_modules`;
  const moved = lent
    .filter(({ name }) => !isInstalled(name, folder))
    .map((one) => ({ from: `${beside}/${one.name}`, to: one.folder }));
  if (moved.length === 0) return;
  const real = (path: string): string => {
    const found = moved.find(({ from }) => path === from || path.startsWith(`${from}/`));
    return found ? found.to + path.slice(found.from.length) : path;
  };
  const { fileExists, directoryExists, readFile } = sys;
  sys.fileExists = (path) => fileExists.call(sys, real(path));
  sys.directoryExists = (path) => directoryExists.call(sys, real(path));
  sys.readFile = (path, encoding) => readFile.call(sys, real(path), encoding);
}

/** Whether a package is in the `node_modules` of `folder` or of a folder above it. */
export function isInstalled(name: string, folder: string): boolean {
  if (existsSync(join(folder, 'node_modules', name))) return true;
  const above = dirname(folder);
  return above !== folder && isInstalled(name, above);
}

function slashed(path: string): string {
  return path.replaceAll('\\', '/');
}
