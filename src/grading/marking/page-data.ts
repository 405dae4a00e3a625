/** What the class page's script knows. The page holds it as JSON. */

import type { Stake } from '../gradebook/mark-worth.js';
import type { Figures } from '../gradebook/marked-figures.js';
import type { RowTarget } from '../settings/override-rows.js';

/** The text of a form's fields. */
export interface FieldValues {
  /** Points, or days late. */
  readonly amount: string;
  readonly comment: string;
}

/** An answer to mark or, without an assignment, a submission whose days late are unknown. */
export interface MarkingItem extends RowTarget {
  /** The key of its unsaved mark in the browser's storage. */
  readonly key: string;
  /** The maximum points. Undefined for days late. */
  readonly of: number | undefined;
  /** The figures of the versions, which tell whether a draft from an earlier page still applies. */
  readonly figures: readonly Figures[];
  /** The fingerprints of each version. */
  readonly versions: readonly (readonly string[])[];
  /** The mark that the overrides file has for the current version of the answer. */
  readonly filed: FieldValues;
  /** The mark that the overrides file has for an earlier version, if the answer has changed since. */
  readonly earlier: FieldValues | undefined;
  /** The index of the version that `filed` is for. Undefined if the marker has to choose one. */
  readonly filedVersion: number | undefined;
  /** The index of the version that `earlier` was for, if the card has it. */
  readonly earlierVersion: number | undefined;
  /** Empty unless a late penalty or an earlier mark is involved. */
  readonly stakes: readonly Stake[];
  readonly spellings: readonly string[];
  /** The students whose total it affects, if it is a group's. */
  readonly members: readonly string[];
  /** Whether a total is open until it has a number. */
  readonly isAwaited: boolean;
}

/** What tells this course's overrides file from another's. A browser does not reveal a file's path. */
export interface KnownContents {
  /** The time of the file's last change before the class was graded, in milliseconds. */
  readonly modified: number;
  /** What its rows were about at that time. */
  readonly targets: readonly RowTarget[];
  /** The names by which a row may refer to the course's students and notebooks. */
  readonly students: readonly string[];
  readonly notebooks: readonly string[];
}

export interface PageData {
  /** Separates the stored drafts of different courses, since some browsers give all local files one storage. */
  readonly course: string;
  /** The path under which the pages of releases up to 3.0.0 stored their drafts. */
  readonly formerCourse?: string;
  /** The number of students whose total was open when the class was graded. */
  readonly openTotals: number;
  /** Differs each time that the class is graded. */
  readonly run: string;
  readonly overrides: {
    readonly name: string;
    readonly exists: boolean;
    /** The latest revision of each downloaded mark that the grader has merged, by its `draftId`. */
    readonly merged?: Readonly<Record<string, number>>;
    readonly contents?: KnownContents | undefined;
  };
  /** In the order of the page's forms. */
  readonly items: readonly MarkingItem[];
}
