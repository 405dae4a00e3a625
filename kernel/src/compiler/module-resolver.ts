/**
 * Which file does an import mean, for the compiler?
 *
 * The compiler's own answer, kept for as long as it holds: a folder in which something appeared or went
 * away is looked through again, and what was not found is looked for again each time. And packages whose
 * `exports` forget their types are found to have some.
 */
import { isBuiltin } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type * as Ts from '@tslab/typescript-for-tslab';
import { findProvidedName } from '../modules/provided-packages.js';
import { getCachedImport, getCachedTypes } from '../snapshot/snapshot-contents.js';
import { type FileStamp, isUnchanged, stampFile } from '../util/file-changes.js';
import { findOnDemandTypes, isImportNeeded } from './merge-lib-declarations.js';

type Found = Ts.ResolvedModuleWithFailedLookupLocations;

export interface Resolver {
  /** For the compiler's host. */
  readonly resolveModuleNameLiterals: NonNullable<
    Ts.WatchCompilerHost<Ts.BuilderProgram>['resolveModuleNameLiterals']
  >;
  /** The compiler's own way makes a type checker for it. */
  readonly resolveTypeReferenceDirectiveReferences: NonNullable<
    Ts.WatchCompilerHost<Ts.BuilderProgram>['resolveTypeReferenceDirectiveReferences']
  >;
  readonly hasInvalidatedResolutions: (path: string) => boolean;
  /** Looks again, before a program is made; says whether an import means another file now. */
  refresh(): boolean;
  /** The files that were looked for when `specifier` was not found. */
  lookedFor(specifier: string, containingFile: string): readonly string[];
}

/** The imports of one file, and what they were found to be. */
type Answers = Map<string, Found>;

/** `cell` is the file that holds the running cell's text. */
export function createResolver(
  ts: typeof Ts,
  options: Ts.CompilerOptions,
  host: Ts.ModuleResolutionHost & { getCurrentDirectory(): string },
  cell: string,
): Resolver {
  const answers = new Map<string, Answers>();
  const folders = new Map<string, { last: FileStamp; readonly files: Set<string> }>();
  const invalid = new Set<string>();
  const types = new Map<string, Ts.ResolvedTypeReferenceDirectiveWithFailedLookupLocations>();
  const newCache = (): Ts.ModuleResolutionCache =>
    ts.createModuleResolutionCache(host.getCurrentDirectory(), (name) => name, options);
  let cache = newCache();
  // As before `exports` were known to the compiler.
  const classic = { ...options, moduleResolution: ts.ModuleResolutionKind.Node10 };

  function find(written: string, file: string): Found {
    if (!isImportNeeded(written, file)) return { resolvedModule: undefined };
    const specifier = written.startsWith('file:') ? slashed(fileURLToPath(written)) : written;
    // Node takes its own modules first, and their types are declared, not found.
    if (isBuiltin(specifier)) return { resolvedModule: declaring(specifier, file) };
    const found = ts.resolveModuleName(specifier, file, options, host, cache);
    if (isRelative(specifier) || isTyped(found)) return found;
    const older = ts.resolveModuleName(specifier, file, classic, host);
    if (isTyped(older)) return older;
    if (found.resolvedModule || findProvidedName(specifier) === undefined) return found;
    // It is in the notebook's folder for everyone.
    return ts.resolveModuleName(specifier, cell, options, host, cache);
  }

  /** What must be in the program for Node's module `specifier`, if that is not there anyway. */
  function declaring(specifier: string, file: string): Ts.ResolvedModuleFull | undefined {
    const index = types.get('node')?.resolvedTypeReferenceDirective?.resolvedFileName;
    const path = index && findOnDemandTypes(specifier, file, index);
    if (!path || !host.fileExists(path)) return undefined;
    return { resolvedFileName: path, extension: ts.Extension.Dts, isExternalLibraryImport: true };
  }

  function remember(specifier: string, file: string, found: Found): void {
    // The cell is new each time. Packages do not change under a session.
    if (file === cell || file.includes('/node_modules/')) return;
    const known = answers.get(file) ?? new Map<string, Found>();
    answers.set(file, known);
    known.set(specifier, found);
    if (!isRelative(specifier)) return;
    const places = found.resolvedModule ? [found.resolvedModule.resolvedFileName] : [];
    for (const place of [...places, ...lookups(found)]) {
      const path = dirname(place);
      const folder = folders.get(path) ?? { last: stampFile(path), files: new Set() };
      folders.set(path, folder);
      folder.files.add(file);
    }
  }

  return {
    resolveModuleNameLiterals: (literals, containingFile) =>
      literals.map(({ text }) => {
        const known = getCachedImport(text, containingFile);
        if (known) return known;
        const found = find(text, containingFile);
        remember(text, containingFile, found);
        return found;
      }),

    resolveTypeReferenceDirectiveReferences: (references, containingFile, redirected, options) =>
      references.map((one) => {
        const name = typeof one === 'string' ? one : one.fileName.toLowerCase();
        const known =
          types.get(name) ?? getCachedTypes(name, options.typeRoots ?? [], ts.sys.directoryExists);
        if (known) {
          types.set(name, known);
          return known;
        }
        const found = ts.resolveTypeReferenceDirective(name, containingFile, options, host, redirected);
        // Found where all look first.
        if (found.resolvedTypeReferenceDirective?.primary) types.set(name, found);
        return found;
      }),

    hasInvalidatedResolutions: (path) => path === cell || invalid.has(path),

    refresh() {
      cache = newCache();
      invalid.clear();
      const doubtful = new Set<string>();
      for (const [path, folder] of folders) {
        const now = stampFile(path);
        if (isUnchanged(folder.last, now)) continue;
        folder.last = now;
        for (const file of folder.files) doubtful.add(file);
      }
      for (const [file, known] of answers) {
        if (file.endsWith('.d.ts')) continue;
        for (const found of known.values()) if (!isTyped(found)) doubtful.add(file);
      }
      for (const file of doubtful) {
        for (const [specifier, before] of answers.get(file) ?? []) {
          if (!isRelative(specifier) && isTyped(before)) continue;
          const found = find(specifier, file);
          if (found.resolvedModule?.resolvedFileName === before.resolvedModule?.resolvedFileName) continue;
          invalid.add(file);
          // The compiler asks again, unless the file itself is gone.
          answers.delete(file);
          break;
        }
      }
      return invalid.size > 0;
    },

    lookedFor: (specifier, containingFile) => lookups(find(specifier, containingFile)),
  };
}

/** Whether an import names a file, and not a package. */
export function isRelative(specifier: string): boolean {
  return /^(\.\.?(\/|$)|\/|[a-zA-Z]:[\\/])/.test(specifier);
}

function slashed(path: string): string {
  return path.replaceAll('\\', '/');
}

function lookups(found: Found): readonly string[] {
  return (found as unknown as { failedLookupLocations?: readonly string[] }).failedLookupLocations ?? [];
}

/** Whether the compiler has types of it: those of a package's JavaScript it does not make out. */
function isTyped({ resolvedModule }: Found): boolean {
  if (!resolvedModule) return false;
  return (
    resolvedModule.isExternalLibraryImport !== true || !/\.[cm]?jsx?$/.test(resolvedModule.resolvedFileName)
  );
}
