/** What the teacher needs in order to mark an answer. */

import { distinct } from '../../util/algorithms/collections.js';
import type { Fields } from '../../util/arguments/argument-checks.js';
import type { Standing, VersionLateness } from './mark-worth.js';
import { type Figures, omitFigures, scoreVersion } from './marked-figures.js';

/** A student's cell, cut to a size that a page can hold. Its content is not trusted. */
export interface ShownCell {
  readonly isCode: boolean;
  readonly source: string;
  /** As in the notebook's file. */
  readonly outputs: readonly Fields[];
  readonly attachments: Fields;
}

/** An answer, as one of the student's files has it. */
export interface AnswerVersion {
  readonly file: string;
  /** The first identifies the text or code. A second identifies the plots, if there are any. */
  readonly fingerprints: readonly string[];
  /** The fingerprint of the plots up to 3.0.0, when it also covered unplayed games. Empty if there are neither. */
  readonly plotsWithGames?: readonly string[];
  /** The figures from elsewhere in the notebook, and the dependencies. */
  readonly figures?: Figures;
  /** As earlier releases computed them, which took a reworded question for the student's work. */
  readonly formerFingerprints?: readonly string[];
  /** Lists the other fingerprints that the same work may have had up to 1.6.0, when they covered the handout's code. */
  readonly listEarlierFingerprints?: () => readonly (readonly string[])[];
  /** On a sheet, those that it had before an update put the label above the experiment, with the answer's dependencies. */
  readonly unlabelledFingerprints?: readonly string[];
  readonly cells: readonly ShownCell[];
  /** The notebook's earlier Markdown cells that define LaTeX macros. */
  readonly definitions: readonly ShownCell[];
  /** All cells of the notebook that differ from the handout. */
  readonly ownCells: readonly ShownCell[];
  readonly late?: number | 'unknown' | undefined;
  /** `cells`, once `renderAnswers` has typeset them. */
  readonly html?: string;
}

/** The teacher's decision about an answer. The points are before any late penalty. */
export interface Mark {
  readonly points: number | undefined;
  readonly comment: string | undefined;
}

export interface Review {
  /** Only a written answer has one. */
  readonly rubric?: string | undefined;
  /** Set if the task, and so the rubric, is this student's own. */
  readonly isIndividual?: true;
  /** Preformatted text that only the marker sees, such as the key to an individual task. */
  readonly notes?: string;
  /** The question of a written answer. */
  readonly question?: readonly ShownCell[];
  /** `question`, once `renderAnswers` has typeset it. */
  readonly questionHtml?: string | undefined;
  /** The distinct versions, starting with the one whose lateness counts. */
  readonly versions: readonly AnswerVersion[];
  /** The student's other cells and files that may hold a written answer. */
  readonly unplaced?: readonly AnswerVersion[];
  /** The fingerprints of the figures that the notebook's answers show. A mark may have been given for one as unplaced work. */
  readonly placedFigures?: readonly string[];
  /** The positions, from 1, of the student's cells in this notebook that are part of no answer. */
  readonly unplacedCells?: readonly number[];
  /** Set if a written answer is blank, but the notebook has others, whose text may cover it. */
  readonly isSkipped?: boolean;
  /** What the grader says without a mark. */
  readonly automatic?: { readonly verdict: string; readonly points: number; readonly message: string };
  /** The mark that applies. */
  readonly mark?: Mark;
  /** The mark of an earlier answer, which no longer applies. */
  readonly earlier?: Mark;
  /** The file with the version that `earlier` was for, unless that has been replaced or removed. */
  readonly earlierFile?: string | undefined;
  /** Whether `mark` has points, and was given for a chosen version, with every late one in view. That version is listed first. */
  readonly isChosen?: boolean;
  /** What a new mark would mean for the student, or for each member once a group's grades are collapsed. */
  readonly forecasts?: readonly Forecast[];
}

export interface Forecast extends Standing {
  readonly student: string;
  /** Finds the lateness that the next grading applies to a mark with this answer id. */
  readonly findLateness: (answerId: readonly string[]) => VersionLateness;
}

/** The message of a written answer that awaits the teacher. */
export const WRITTEN = 'This is a written answer.';

/** The message of an assignment that the student never received. */
export const NOT_IN_COPY = 'The submitted copy is from a release without this assignment.';

export const addLateness = (
  version: AnswerVersion,
  { late, lateUnknown }: { readonly late?: number; readonly lateUnknown?: string },
): AnswerVersion => ({ ...version, late: lateUnknown ? 'unknown' : late });

export const formatLateness = (late: number | 'unknown'): string =>
  late === 'unknown' ? 'Lateness unknown' : `${late} ${late === 1 ? 'day' : 'days'} late`;

/** Whether the teacher has a choice of late penalties. Versions whose lateness is unknown may turn out to differ. */
export const differInLateness = (versions: readonly AnswerVersion[]): boolean =>
  new Set(versions.map(({ late = 0, file }) => (late === 'unknown' ? file : late))).size > 1;

export const listFingerprints = (versions: readonly Pick<AnswerVersion, 'fingerprints'>[]): string[] => [
  ...new Set(versions.flatMap(({ fingerprints }) => fingerprints)),
];

export const listFigures = (versions: readonly Pick<AnswerVersion, 'figures'>[]): Figures[] =>
  versions.flatMap(({ figures }) => figures ?? []);

/** Lists the fingerprints that a new mark for this work records. */
export const createAnswerId = (versions: readonly AnswerVersion[]): string[] => [
  ...listFingerprints(versions),
  ...new Set(listFigures(versions).flatMap(({ shown }) => shown)),
];

/** Ends the id of a mark for which no version was chosen. It has the form of a fingerprint, so that earlier releases can read it. */
export const NO_CHOICE = 'a0000000000';

/**
 * Joins the ids of an answer's versions, starting with the one that the teacher chose. Since versions may differ only in their
 * figures, the chosen one ends with its text again: `TEXT FIGURE TEXT OTHER`. An id with only one fingerprint stays as it is.
 */
export function joinAnswerIds(
  versions: readonly (readonly string[])[],
  chosenIndex: number | undefined,
): string[] {
  const chosen = chosenIndex === undefined ? [] : (versions[chosenIndex] ?? []);
  const all = distinct([...chosen, ...versions.flat()]);
  if (all.length <= 1) return all;
  if (chosenIndex === undefined) return [...all, NO_CHOICE];
  return [...chosen, ...chosen.slice(0, 1), ...all.slice(chosen.length)];
}

/** Splits what follows the chosen text. An id that is not from `joinAnswerIds` only chooses a text. */
function splitChoice([text = '', ...rest]: readonly string[]) {
  const end = rest.indexOf(text);
  return end < 0 ? { chosen: [], others: [] } : { chosen: rest.slice(0, end), others: rest.slice(end + 1) };
}

/** Selects the versions that best match the teacher's choice. Without a choice, these are all whose text was marked. */
export function selectChosen<Version>(
  versions: readonly Version[],
  getId: (version: Version) => readonly string[],
  answerId: readonly string[] = [],
): Version[] {
  const texts = answerId.includes(NO_CHOICE) ? answerId : answerId.slice(0, 1);
  const candidates = versions.filter((one) => texts.includes(getId(one)[0] ?? ''));
  const { chosen, others } = splitChoice(answerId);
  const scores = candidates.map((one) => scoreVersion(getId(one), chosen, others));
  return candidates.filter((_, i) => scores[i] === Math.max(...scores));
}

/** Whether a version from `selectChosen` is the chosen one itself, and not merely the most similar of those that are left. */
export function isExactChoice(id: readonly string[], answerId: readonly string[]): boolean {
  const { chosen, others } = splitChoice(answerId);
  // Each difference costs a whole point, and a cleared figure much less.
  return scoreVersion(id, chosen, others) > chosen.length - 1;
}

/**
 * A mark holds while the teacher has seen all that there is. Removing a draft or clearing the outputs adds nothing.
 * Dependencies, and figures from elsewhere in the notebook, are left to `hasChangedFigureOrDependency`.
 */
export const isCovered = (current: readonly string[], marked: readonly string[]): boolean =>
  omitFigures(current).every((one) => marked.includes(one));
