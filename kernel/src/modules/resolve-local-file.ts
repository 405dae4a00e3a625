/**
 * Resolves relative imports at run time. It follows the compiler's rules (`./x` and `./x.js` can mean `x.ts`), but
 * ignores declaration files.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

/** The file extensions that each extension in an import can refer to. */
const EXTENSION_ALIASES: readonly (readonly [written: string, meant: readonly string[]])[] = [
  ['.js', ['.ts', '.tsx', '.js', '.jsx']],
  ['.jsx', ['.tsx', '.jsx']],
  ['.mjs', ['.mts', '.mjs']],
  ['.cjs', ['.cts', '.cjs']],
];

const DEFAULT_EXTENSIONS = ['.ts', '.tsx', '.js', '.jsx'];

/** The files that our loader compiles. */
const COMPILED = /\.([cm]?[jt]s|[jt]sx)$/;

export function isCompiled(path: string): boolean {
  return COMPILED.test(path);
}

/** Resolves `specifier` from `folder`, or returns undefined. */
export function resolveLocalFile(
  specifier: string,
  folder: string,
  isFile: (path: string) => boolean,
): string | undefined {
  return listCandidates(resolve(folder, specifier), /(^|\/)\.{0,2}$/.test(specifier)).find(isFile);
}

function listCandidates(path: string, isFolder: boolean): string[] {
  const inFolder = DEFAULT_EXTENSIONS.map((extension) => join(path, `index${extension}`));
  if (isFolder) return inFolder;
  const meant = EXTENSION_ALIASES.flatMap(([written, files]) =>
    path.endsWith(written) ? files.map((extension) => path.slice(0, -written.length) + extension) : [],
  );
  const exact = isCompiled(path) || path.endsWith('.json') ? [path] : [];
  return [...meant, ...exact, ...DEFAULT_EXTENSIONS.map((extension) => path + extension), ...inFolder];
}

/** Returns the display name of a file: its path from the notebook's folder. */
export function relativeLabel(path: string, cwd: string): string {
  return relative(cwd, path).replaceAll('\\', '/');
}

/** Lists the importable entries of `folder`: subfolders with a slash, and scripts without their extension. */
export function listImportable(folder: string): string[] {
  try {
    const names = readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
      .filter((entry) => entry.isDirectory() || entry.name.endsWith('.json') || isCompiled(entry.name))
      .map((entry) => (entry.isDirectory() ? `${entry.name}/` : entry.name.replace(/(\.d)?\.[jt]sx?$/, '')));
    return [...new Set(names)];
  } catch {
    // The folder is missing or unreadable.
    return [];
  }
}

/** Returns the nearest folder with a package.json, or `folder` itself. */
export function findProjectRoot(folder: string): string {
  for (let at = folder; ; at = dirname(at)) {
    if (existsSync(join(at, 'package.json'))) return at;
    if (dirname(at) === at) return folder;
  }
}
