/**
 * What a copy records about its release, in `metadata.quorumlab_release`. It is the base of the copy's next merge. Updates write it,
 * and the grader reads it too.
 *
 * Three records complete it: `Removal` in updates/update-notes.ts and `recordQuestionPlace` in updates/merge-cells.ts for the cells
 * that a release has removed, and `MANIFEST` in updates/update-other-files.node.ts for the files that are not notebooks.
 */
import type { Notebook } from './notebook.js';

export interface Stamp {
  /** Changes with everything in the release except its outputs. */
  readonly version: string;
  /**
   * `id:fingerprint` for each cell of the release, in order, separated by spaces. A fingerprint is 48 bits of the SHA-256 of the
   * cell's type and text.
   */
  readonly cells: string;
  /** Set in a teacher's release, which the workbook's notebook of the same name must not replace. */
  readonly course?: boolean;
  /** Identifies the cells and files that were brought in from elsewhere, so that each comes in only once. */
  readonly imported?: readonly string[];
  /** The notebook's path in the release, which stays the same if the student renames the copy. */
  readonly name?: string;
  /** The versions that the copy had before, oldest first. */
  readonly earlier?: readonly string[];
  /** If the release was a file that somebody had saved again: the version that the file was made from. */
  readonly origin?: string;
  /** The `cells` of that version, if they differ. */
  readonly originCells?: string;
}

export function readStamp({ metadata }: Pick<Notebook, 'metadata'>): Stamp | undefined {
  const stamp = metadata?.quorumlab_release as Stamp | null | undefined;
  const isValid =
    typeof stamp?.version === 'string' &&
    typeof stamp.cells === 'string' &&
    [stamp.name, stamp.origin, stamp.originCells].every((text) => typeof (text ?? '') === 'string') &&
    Array.isArray(stamp.imported ?? []) &&
    Array.isArray(stamp.earlier ?? []);
  return isValid ? stamp : undefined;
}

export type Entry = readonly [id: string, fingerprint: string];

export const parseEntries = (text: string): Entry[] =>
  Array.from(text.matchAll(/(\S+):(\S*)/g), ([, id = '', fingerprint = '']) => [id, fingerprint]);

/** Returns the fingerprint that each cell of a copy had when it was handed out, by id. */
export const getReleasedCells = (stamp: Stamp | undefined): Map<string, string> =>
  new Map(parseEntries(stamp?.originCells ?? stamp?.cells ?? ''));
