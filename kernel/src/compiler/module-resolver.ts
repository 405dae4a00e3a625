/**
 * Resolves imports for the compiler, and invalidates the results when a folder changes. Unresolved imports are retried
 * before each cell. It also finds types that a package omits from its `exports`.
 */

import { isBuiltin } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type * as Ts from '@tslab/typescript-for-tslab';
import { findProvidedName } from '../modules/provided-packages.js';
import { type FileStamp, isUnchanged, stampFile } from '../util/file-changes.js';
import { toPosixPath } from '../util/posix-path.js';

type Found = Ts.ResolvedModuleWithFailedLookupLocations;

type ResolutionHooks = Pick<
  Ts.WatchCompilerHost<Ts.BuilderProgram>,
  | 'resolveModuleNameLiterals'
  | 'resolveTypeReferenceDirectiveReferences'
  | 'hasInvalidatedResolutions'
  | 'getModuleResolutionCache'
>;

export interface Resolver extends Required<ResolutionHooks> {
  /** Finds the files whose imports now resolve differently. Call it before updating the program. */
  refresh(): void;
  /** Returns the paths that were tried for an unresolved import. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
}

/** The resolved imports of one file, by specifier. */
type Resolutions = Map<string, Found>;

/** `cell` is the path of the virtual file that holds the current cell. */
export function createResolver(
  ts: typeof Ts,
  options: Ts.CompilerOptions,
  host: Ts.ModuleResolutionHost & { getCurrentDirectory(): string },
  cell: string,
): Resolver {
  const resolutions = new Map<string, Resolutions>();
  const folders = new Map<string, { last: FileStamp; readonly files: Set<string> }>();
  const invalid = new Set<string>();
  const types = new Map<string, Ts.ResolvedTypeReferenceDirectiveWithFailedLookupLocations>();
  const newCache = (): Ts.ModuleResolutionCache =>
    ts.createModuleResolutionCache(host.getCurrentDirectory(), (name) => name, options);
  let cache = newCache();
  // For each `/// <reference lib>`, the compiler searches all ancestor folders for a package that replaces the library.
  // Without this cache, it would repeat those searches for every cell whose imports differ from the last one's.
  const libraryCache = newCache();
  // Node10 resolution ignores `exports`.
  const classic = { ...options, moduleResolution: ts.ModuleResolutionKind.Node10 };

  function find(written: string, file: string): Found {
    const specifier = written.startsWith('file:') ? toPosixPath(fileURLToPath(written)) : written;
    // Built-in modules take precedence, and their types are ambient declarations.
    if (isBuiltin(specifier)) return { resolvedModule: undefined };
    // So are those of Plotly's stand-in, in `types/cell-plotly`. The package's own would be loaded in vain.
    if (specifier === 'plotly.js-dist-min') return { resolvedModule: undefined };
    const found = ts.resolveModuleName(specifier, file, options, host, cache);
    if (isRelative(specifier) || isTyped(found)) return found;
    const older = ts.resolveModuleName(specifier, file, classic, host);
    if (isTyped(older)) return older;
    if (found.resolvedModule || findProvidedName(specifier) === undefined) return found;
    // Provided packages are mounted in the notebook's folder, so resolve them from there.
    return ts.resolveModuleName(specifier, cell, options, host, cache);
  }

  function trackResolution(specifier: string, file: string, found: Found): void {
    // The cell is resolved again every time, and packages are assumed not to change during a session.
    if (file === cell || file.includes('/node_modules/')) return;
    const known = resolutions.get(file) ?? new Map<string, Found>();
    resolutions.set(file, known);
    known.set(specifier, found);
    if (!isRelative(specifier)) return;
    const places = found.resolvedModule ? [found.resolvedModule.resolvedFileName] : [];
    for (const place of [...places, ...getFailedLookups(found)]) {
      const path = dirname(place);
      const folder = folders.get(path) ?? { last: stampFile(path), files: new Set() };
      folders.set(path, folder);
      folder.files.add(file);
    }
  }

  return {
    resolveModuleNameLiterals: (literals, containingFile) =>
      literals.map(({ text }) => {
        const found = find(text, containingFile);
        trackResolution(text, containingFile, found);
        return found;
      }),

    // Replaces the compiler's default, which creates a type checker.
    resolveTypeReferenceDirectiveReferences: (references, containingFile, redirected, options) =>
      references.map((one) => {
        const name = typeof one === 'string' ? one : one.fileName.toLowerCase();
        const known = types.get(name);
        if (known) return known;
        const found = ts.resolveTypeReferenceDirective(name, containingFile, options, host, redirected);
        // A primary resolution does not depend on the containing file.
        if (found.resolvedTypeReferenceDirective?.primary) types.set(name, found);
        return found;
      }),

    hasInvalidatedResolutions: (path) => path === cell || invalid.has(path),

    getModuleResolutionCache: () => libraryCache,

    refresh() {
      cache = newCache();
      libraryCache.getPackageJsonInfoCache().clear();
      invalid.clear();
      const maybeStale = new Set<string>();
      for (const [path, folder] of folders) {
        const now = stampFile(path);
        if (isUnchanged(folder.last, now)) continue;
        folder.last = now;
        for (const file of folder.files) maybeStale.add(file);
      }
      for (const [file, known] of resolutions) {
        if (file.endsWith('.d.ts')) continue;
        for (const found of known.values()) if (!isTyped(found)) maybeStale.add(file);
      }
      for (const file of maybeStale) {
        for (const [specifier, before] of resolutions.get(file) ?? []) {
          if (!isRelative(specifier) && isTyped(before)) continue;
          const found = find(specifier, file);
          if (found.resolvedModule?.resolvedFileName === before.resolvedModule?.resolvedFileName) continue;
          invalid.add(file);
          // The compiler resolves them again, unless the file was deleted.
          resolutions.delete(file);
          break;
        }
      }
    },

    lookedFor: (specifier, containingFile) => getFailedLookups(find(specifier, containingFile)),
  };
}

/** Checks whether `specifier` is a path rather than a package name. */
export function isRelative(specifier: string): boolean {
  return /^(\.\.?$|(\.{0,2}|[a-zA-Z]:)[\\/])/.test(specifier);
}

function getFailedLookups(found: Found): readonly string[] {
  return (found as unknown as { failedLookupLocations?: readonly string[] }).failedLookupLocations ?? [];
}

/** The compiler infers types from local JavaScript files, but not from those of packages. */
function isTyped({ resolvedModule }: Found): boolean {
  if (!resolvedModule) return false;
  return (
    resolvedModule.isExternalLibraryImport !== true || !/\.[cm]?jsx?$/.test(resolvedModule.resolvedFileName)
  );
}
