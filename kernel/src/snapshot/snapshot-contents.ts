/** What the kernel finds that was started from a snapshot. */
import type * as Ts from '@tslab/typescript-for-tslab';
import { stampFile } from '../util/file-changes.js';

/** What the snapshot is made from: `make.ts` gives it to `inside.cjs`. */
export interface SnapshotInput {
  /** The file of the compiler, and the one with its code. */
  readonly compiler: string;
  readonly code: string;
  readonly options: Ts.CompilerOptions;
  /** The file with the declarations of JavaScript. */
  readonly library: string;
  /** The declarations that every cell needs, by the names of their files. */
  readonly declarations: Readonly<Record<string, string>>;
  /** What each of these files imports, and what that was found to be. */
  readonly imports: Readonly<
    Record<string, Readonly<Record<string, Ts.ResolvedModuleWithFailedLookupLocations>>>
  >;
  /** The types that every cell has, by their folders. */
  readonly types: Readonly<Record<string, Ts.ResolvedTypeReferenceDirectiveWithFailedLookupLocations>>;
  /** What the declarations of lent packages looked like: they may be made anew after the snapshot. */
  readonly lent: Readonly<Record<string, string>>;
  readonly cell: { readonly name: string; readonly text: string };
}

/** What `inside.cjs` leaves for the kernel. */
interface Snapshot {
  readonly ts: typeof Ts;
  /** Parsed, and their names bound. */
  readonly declarations: ReadonlyMap<string, Ts.SourceFile>;
  readonly imports: SnapshotInput['imports'];
  readonly types: SnapshotInput['types'];
  readonly lent: SnapshotInput['lent'];
}

const found = globalThis as { quorumlabSnapshot?: Snapshot };

/** Undefined where the kernel was started as any program is. */
export const snapshot = found.quorumlabSnapshot;
// It is not for cells.
delete found.quorumlabSnapshot;

let isLentSame: boolean | undefined;

/** Whether `file` is in the snapshot, as it is now. */
function knows(file: string): boolean {
  if (!snapshot?.declarations.has(file)) return false;
  const { lent } = snapshot;
  if (!Object.hasOwn(lent, file)) return true;
  isLentSame ??= Object.entries(lent).every(([path, stamp]) => stampFile(path).stamp === stamp);
  return isLentSame;
}

/** What the file `importer` was found to import as `specifier`. */
export const getCachedImport = (specifier: string, importer: string) =>
  knows(importer) ? snapshot?.imports[importer]?.[specifier] : undefined;

/** What the types `name` were found to be, where the first of the folders `roots` that has any is the same as then. */
export function getCachedTypes(name: string, roots: readonly string[], isFolder: (path: string) => boolean) {
  const folder = snapshot && roots.map((root) => `${root}/${name}`).find(isFolder);
  return folder === undefined ? undefined : snapshot?.types[folder];
}

type Create = typeof Ts.createAbstractBuilder;

/** `create`, with the declarations that are parsed already. */
export function withCachedDeclarations(create: Create): Create {
  if (!snapshot) return create;
  const { declarations } = snapshot;
  const known = (name: string): Ts.SourceFile | undefined =>
    knows(name) ? declarations.get(name) : undefined;
  const seen = new WeakSet<Ts.CompilerHost>();
  return ((roots: string[], options: Ts.CompilerOptions, host: Ts.CompilerHost, ...rest: never[]) => {
    if (!seen.has(host)) {
      seen.add(host);
      const { getSourceFile, getSourceFileByPath } = host;
      host.getSourceFile = (name, ...how) => known(name) ?? getSourceFile.call(host, name, ...how);
      host.getSourceFileByPath = (name, ...how) =>
        known(name) ?? getSourceFileByPath?.call(host, name, ...how);
    }
    return (create as (...args: unknown[]) => unknown)(roots, options, host, ...rest);
  }) as Create;
}
