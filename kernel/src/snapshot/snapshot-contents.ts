/** Gives access to the compiler and the parsed declarations in the start-up snapshot. */
import type { Ts } from '../compiler/typescript-api.js';
import { stampFile } from '../util/file-changes.js';

/** What `build-snapshot.ts` passes to `snapshot-entry.cjs`. */
export interface SnapshotInput {
  /** The compiler's real path, and the path of its minified code. */
  readonly compiler: string;
  readonly code: string;
  readonly options: Ts.CompilerOptions;
  /** The text of the declaration files that every cell needs, by path. */
  readonly declarations: Readonly<Record<string, string>>;
  /** The stamps of provided packages' declarations, which may be rebuilt after the snapshot. */
  readonly providedStamps: Readonly<Record<string, string>>;
  readonly cell: { readonly name: string; readonly text: string };
}

/** What `snapshot-entry.cjs` stores in the snapshot. */
interface Snapshot {
  readonly ts: typeof Ts;
  /** Parsed and bound. */
  readonly declarations: ReadonlyMap<string, Ts.SourceFile>;
  readonly providedStamps: SnapshotInput['providedStamps'];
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
  const { providedStamps } = snapshot;
  if (!Object.hasOwn(providedStamps, file)) return true;
  areProvidedUnchanged ??= Object.entries(providedStamps).every(
    ([path, stamp]) => stampFile(path).stamp === stamp,
  );
  return areProvidedUnchanged;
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
