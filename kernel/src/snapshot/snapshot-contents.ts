/** Gives access to the compiler and the parsed declarations in the start-up snapshot. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { stampFile } from '../util/file-changes.js';

/** What `build-snapshot.ts` passes to `snapshot-entry.cjs`. */
export interface SnapshotInput {
  /** The compiler's real path, and the path of its minified code. */
  readonly compiler: string;
  readonly code: string;
  readonly options: Ts.CompilerOptions;
  /** The file with the declarations of JavaScript. */
  readonly library: string;
  /** The text of the declaration files that every cell needs, by path. */
  readonly declarations: Readonly<Record<string, string>>;
  /** What each of these files imports, and what that was found to be. */
  readonly imports: Readonly<
    Record<string, Readonly<Record<string, Ts.ResolvedModuleWithFailedLookupLocations>>>
  >;
  /** The types that every cell has, by their folders. */
  readonly types: Readonly<Record<string, Ts.ResolvedTypeReferenceDirectiveWithFailedLookupLocations>>;
  /** The stamps of provided packages' declarations, which may be rebuilt after the snapshot. */
  readonly lent: Readonly<Record<string, string>>;
  readonly cell: { readonly name: string; readonly text: string };
}

/** What `snapshot-entry.cjs` stores in the snapshot. */
interface Snapshot {
  readonly ts: typeof Ts;
  /** Parsed and bound. */
  readonly declarations: ReadonlyMap<string, Ts.SourceFile>;
  readonly imports: SnapshotInput['imports'];
  readonly types: SnapshotInput['types'];
  readonly lent: SnapshotInput['lent'];
}

const globals = globalThis as { quorumlabSnapshot?: Snapshot };

/** Undefined if the kernel did not start from a snapshot. */
export const snapshot = globals.quorumlabSnapshot;
// Hide it from cells.
delete globals.quorumlabSnapshot;

let areProvidedUnchanged: boolean | undefined;

/** Checks whether the snapshot has an up-to-date copy of `file`. */
function isCached(file: string): boolean {
  if (!snapshot?.declarations.has(file)) return false;
  const { lent } = snapshot;
  if (!Object.hasOwn(lent, file)) return true;
  areProvidedUnchanged ??= Object.entries(lent).every(([path, stamp]) => stampFile(path).stamp === stamp);
  return areProvidedUnchanged;
}

/** What the file `importer` was found to import as `specifier`. */
export const getCachedImport = (specifier: string, importer: string) =>
  isCached(importer) ? snapshot?.imports[importer]?.[specifier] : undefined;

/** What the types `name` were found to be, where the first of the folders `roots` that has any is the same as then. */
export function getCachedTypes(name: string, roots: readonly string[], isFolder: (path: string) => boolean) {
  const folder = snapshot && roots.map((root) => `${root}/${name}`).find(isFolder);
  return folder === undefined ? undefined : snapshot?.types[folder];
}

type Create = typeof Ts.createAbstractBuilder;

/** Wraps `create` to reuse the snapshot's parsed declarations. */
export function withCachedDeclarations(create: Create): Create {
  if (!snapshot) return create;
  const { declarations } = snapshot;
  const getCached = (name: string): Ts.SourceFile | undefined =>
    isCached(name) ? declarations.get(name) : undefined;
  const seen = new WeakSet<Ts.CompilerHost>();
  return ((roots: string[], options: Ts.CompilerOptions, host: Ts.CompilerHost, ...rest: never[]) => {
    if (!seen.has(host)) {
      seen.add(host);
      const { getSourceFile, getSourceFileByPath } = host;
      host.getSourceFile = (name, ...how) => getCached(name) ?? getSourceFile.call(host, name, ...how);
      host.getSourceFileByPath = (name, ...how) =>
        getCached(name) ?? getSourceFileByPath?.call(host, name, ...how);
    }
    return (create as (...args: unknown[]) => unknown)(roots, options, host, ...rest);
  }) as Create;
}
