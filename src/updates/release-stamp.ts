/**
 * A copy records the base of its next merge in its own metadata. The two are therefore always written together, and stay
 * together when the file is downloaded, restored from a backup, or saved again by an editor that had it open.
 */

import { assignIds, fingerprintCell, hashText } from '../jupyter/cell-fingerprint.js';
import { type Notebook, sortKeys } from '../jupyter/notebook.js';
import { type Entry, parseEntries, readStamp, type Stamp } from '../jupyter/stamp-format.js';

export { readStamp, type Stamp };

/** The common ancestor of a copy and a release. */
export interface Base {
  /** The fingerprints that each cell may have had, by id. */
  readonly cells: ReadonlyMap<string, readonly string[]>;
  /** Whether the copy certainly had these cells in this order, so that the student made any deletion or move. */
  readonly isExact: boolean;
}

export const writeStamp = (notebook: Notebook, stamp: Stamp): Notebook => ({
  ...notebook,
  metadata: { ...notebook.metadata, quorumlab_release: stamp },
});

/** Prepares a notebook to be handed out: gives every cell an id, and records the cells as the base of later merges. */
export function stampRelease(
  notebook: Notebook,
  { course = readStamp(notebook)?.course === true } = {},
): Notebook {
  const cells = assignIds(notebook.cells);
  const entries = cells.map((cell) => `${cell.id}:${fingerprintCell(cell)}`).join(' ');
  const { quorumlab_release: _, ...metadata } = notebook.metadata ?? {};
  const rest = [course, metadata, cells.map((cell) => [cell.metadata, cell.attachments])];
  const version = hashText(entries + JSON.stringify(rest, sortKeys));
  // Cell ids need format 4.5.
  const nbformat_minor = Math.max(notebook.nbformat_minor ?? 0, 5);
  return writeStamp(
    { ...notebook, cells, nbformat_minor },
    { version, cells: entries, ...(course && { course }) },
  );
}

/** Stamps a file that is about to be merged, and records its origin if it has changed since it was handed out. */
export function stampReceivedFile(notebook: Notebook, options?: { course: boolean }): Notebook {
  const release = stampRelease(notebook, options);
  const [own, stamp] = [readStamp(notebook), readStamp(release) as Stamp];
  if (own === undefined) return release;
  const { origin = own.version, originCells = own.cells } = own;
  if (origin === stamp.version) return release;
  return writeStamp(release, { ...stamp, origin, ...(originCells !== stamp.cells && { originCells }) });
}

/** Whether a copy has had this release before, or the one that it was made from, and has been updated since. */
export function isOlderRelease(release: Stamp | undefined, copy: Stamp | undefined): boolean {
  if (release === undefined || copy?.earlier === undefined) return false;
  const { version, origin } = release;
  // The copy's release was this one, opened and saved again.
  if (version === copy.origin && release.cells === copy.cells) return false;
  // A teacher may correct one released file several times.
  const hasOtherOrigin = origin !== undefined && origin !== copy.origin;
  return copy.earlier.includes(version) || (hasOtherOrigin && copy.earlier.includes(origin));
}

const MAX_EARLIER_VERSIONS = 50;

/** Returns a copy's history after an update. Going back to a version forgets those after it, so they can be merged again. */
export function listEarlierVersions(release: Stamp, copy: Stamp | undefined): string[] {
  const versions = copy === undefined ? [] : [...(copy.earlier ?? []), copy.version];
  const isOriginOlder = !versions.includes(release.version) && isOlderRelease(release, copy);
  const index = versions.indexOf(isOriginOlder ? (release.origin as string) : release.version);
  return (index === -1 ? versions : versions.slice(0, index)).slice(-MAX_EARLIER_VERSIONS);
}

function createBase(entries: readonly Entry[], isExact: boolean): Base {
  const cells = new Map<string, string[]>();
  for (const [id, fingerprint] of entries) cells.set(id, [...(cells.get(id) ?? []), fingerprint]);
  return { cells, isExact };
}

export const getStampedBase = ({ cells }: Stamp): Base => createBase(parseEntries(cells), true);

/** Lists the ids of the cells that were typed into a release's file after it was handed out. */
function listEditedIds({ cells, originCells = cells }: Stamp): string[] {
  const released = new Set(parseEntries(originCells).map(([, fingerprint]) => fingerprint));
  return parseEntries(cells).flatMap(([id, fingerprint]) => (released.has(fingerprint) ? [] : [id]));
}

/**
 * Returns the base for merging a release into a copy. What was typed into the file of the copy's release may be a teacher's
 * correction or the student's answer. It counts as the student's, unless the new release edits the same cell of the same file.
 */
export function getMergeBase(copy: Stamp, release: Stamp): Base {
  const edited = listEditedIds(copy);
  const editedAgain = release.origin === copy.origin ? listEditedIds(release) : [];
  const originals = new Map(parseEntries(copy.originCells ?? ''));
  const entries = parseEntries(copy.cells).flatMap(([id, fingerprint]): Entry[] => {
    if (!edited.includes(id) || editedAgain.includes(id)) return [[id, fingerprint]];
    // No cell has an empty fingerprint, so this one gets a note if the release differs from it.
    const unknown: Entry = [id, ''];
    const original = originals.get(id);
    if (original !== undefined) return [[id, original], unknown];
    return editedAgain.length > 0 ? [unknown] : [];
  });
  return createBase(entries, true);
}

/** The base of a copy that was made from one of `originals`. */
export const getBaseOf = (originals: readonly Notebook[]): Base =>
  createBase(
    originals.flatMap(({ cells }) => assignIds(cells).map((cell): Entry => [cell.id, fingerprintCell(cell)])),
    false,
  );

/**
 * Finds the base of a copy without a stamp: the earlier releases that share the most cells with it. If there is none,
 * the base is empty, and every cell that differs from the release counts as the student's.
 *
 * @param history one entry per release, in the format of `Stamp.cells`. It lists the changes to the previous entry, with
 * an empty fingerprint for a removed cell.
 */
export function inferBase(copy: Notebook, history: readonly string[]): Base {
  const own = new Set(copy.cells.map(fingerprintCell));
  const current = new Map<string, string>();
  const releases = history.map((changes) => {
    for (const [id, fingerprint] of parseEntries(changes)) current.set(id, fingerprint);
    const entries = [...current].filter(([, fingerprint]) => fingerprint !== '');
    return { entries, shared: entries.filter(([, fingerprint]) => own.has(fingerprint)).length };
  });
  const most = Math.max(1, ...releases.map(({ shared }) => shared));
  return createBase(
    releases.flatMap(({ entries, shared }) => (shared === most ? entries : [])),
    false,
  );
}
