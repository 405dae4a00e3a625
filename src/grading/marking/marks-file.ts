/** The file in which the class page downloads new marks, for the grader to merge into the overrides. */
import type { OverrideEdit } from '../settings/edit-overrides.js';

/** An extension of its own lets markers rename the file, and keeps it from replacing the overrides. */
export const MARKS_EXTENSION = '.marks';

export const MARKS_FORMAT = 1;

export interface DownloadedMark extends OverrideEdit {
  /** Identifies the mark in one marker's browser, through all corrections. */
  readonly draftId: string;
}

export interface MarksFile {
  readonly format: number;
  /** The name of the overrides file, if the class was graded with one. */
  readonly overrides: string | undefined;
  readonly marks: readonly DownloadedMark[];
}

/** Each correction of a saved mark adds to the values that it replaces, so their number orders its revisions. */
export const getRevision = ({ replaces }: { readonly replaces: readonly unknown[] }): number =>
  replaces.length;
