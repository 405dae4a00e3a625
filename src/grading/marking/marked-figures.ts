/**
 * Ties a mark to the student's figures that its card shows from elsewhere in the notebook. Unlike other work, a figure
 * that is missing from the answer id reopens nothing: it was added later, or the mark is from a release up to 1.7.0.
 * The class page runs this in the browser too.
 */
import { groupBy } from '../../util/collections.js';

/** The figures of one version of an answer, as fingerprints of the form `cCELL-SOURCE-PICTURES`. */
export interface Figures {
  /** The student's figures on the card, other than those beside the answer. */
  readonly shown: readonly string[];
  /** All cells that the student has added or edited. `PICTURES` is empty for one that has none. */
  readonly edited: readonly string[];
}

const isFigureFingerprint = (text: string): boolean => text.startsWith('c');

export const omitFigures = (fingerprints: readonly string[]): string[] =>
  fingerprints.filter((one) => !isFigureFingerprint(one));

/** Returns the fingerprint that a figure's cell has once its output is cleared. */
export const omitPictures = (fingerprint: string): string => fingerprint.replace(/-\w+$/, '-');

/**
 * What a figure's cell scores if its output is cleared, where a cell with its picture scores 1. It is below 1, so that of two
 * otherwise equal versions the one with the picture wins. It is close to 1, so that a cleared version still beats one with fewer figures.
 */
const CLEARED_WEIGHT = 0.99;

/**
 * Scores a version's id. It gains a point for each chosen fingerprint that it has, and loses one for each that it shares only
 * with the others, so no version beats an unchanged chosen one. A figure may have moved to another cell.
 */
export function scoreVersion(
  id: readonly string[],
  chosen: readonly string[],
  others: readonly string[],
): number {
  const omitCell = (fingerprint: string): string => fingerprint.replace(/^c\w+/, 'c');
  const present = new Set(id.map(omitCell));
  const wanted = chosen.map(omitCell);
  const kept = wanted.filter((one) => present.has(one));
  const cleared = wanted.filter((one) => !present.has(one) && present.has(omitPictures(one)));
  const unwanted = others.map(omitCell).filter((one) => present.has(one) && !wanted.includes(one));
  return kept.length + CLEARED_WEIGHT * cleared.length - unwanted.length;
}

function parseFigure(fingerprint: string) {
  const [cell, source, pictures] = fingerprint.split('-');
  return { cell, source, pictures };
}

/** Whether a figure is among some cells, perhaps with its output cleared. Ids are ignored, since moving a cell may change its id. */
function containsFigure(cells: readonly string[], figure: string): boolean {
  const { source, pictures } = parseFigure(figure);
  const same = cells.map(parseFigure).filter((one) => one.source === source);
  return (
    same.some((one) => one.pictures === pictures) || (same.length > 0 && same.every((one) => !one.pictures))
  );
}

/** Whether a version shows a figure that an answer id lacks. */
export function hasNewFigure(versions: readonly Figures[], answerId: readonly string[]): boolean {
  const marked = answerId.filter(isFigureFingerprint);
  return versions.some(({ shown }) => shown.some((one) => !containsFigure(marked, one)));
}

/** Whether a figure of an answer id has been edited, or replaced by another. Merely removing it adds nothing to mark. */
export function hasChangedFigure(versions: readonly Figures[], answerId: readonly string[]): boolean {
  const marked = answerId.filter(isFigureFingerprint);
  // The teacher may have seen several versions of one cell.
  return [...groupBy(marked, (one) => parseFigure(one).cell)].some(([cell, seen]) => {
    const lacking = versions.filter(({ edited }) => !seen.some((one) => containsFigure(edited, one)));
    const isReplaced = hasNewFigure(lacking, marked);
    const isEdited = lacking.some(({ edited }) => edited.some((one) => parseFigure(one).cell === cell));
    return isReplaced || (isEdited && lacking.length === versions.length);
  });
}
