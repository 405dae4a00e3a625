/**
 * Ties a mark to the student's figures that its card shows from elsewhere in the notebook. Unlike other work, a figure
 * that is missing from the answer id reopens nothing: it was added later, or the mark is from a release up to 1.7.0.
 *
 * The class page runs this in the browser too.
 *
 * A mark is also tied to its dependencies: the student's earlier cells that the code of the answer or of such a figure uses.
 * Their fingerprint is `dSOURCE-USED-ABOVE`, where `SOURCE` is the figure's, or empty for the answer, and `ABOVE` covers all
 * of the student's earlier code. Code that uses no cell has one too, so only a mark from a release up to 1.8.0 lacks it.
 */
import { groupBy } from '../../util/algorithms/collections.js';

/** The figures of one version of an answer, as fingerprints of the form `cCELL-SOURCE-PICTURES`, and the dependencies. */
export interface Figures {
  /** The student's figures on the card, other than those beside the answer, and the dependencies of these and of the answer. */
  readonly shown: readonly string[];
  /** All cells that the student has added or edited, and their dependencies. `PICTURES` is empty for one that has none. */
  readonly edited: readonly string[];
}

const isFigureFingerprint = (text: string): boolean => text.startsWith('c');

export const isDependencyFingerprint = (text: string): boolean => text.startsWith('d');

/** Also omits the dependencies. */
export const omitFigures = (fingerprints: readonly string[]): string[] =>
  fingerprints.filter((one) => !isFigureFingerprint(one) && !isDependencyFingerprint(one));

/** Returns the fingerprint that a figure's cell has once its output is cleared. */
export const omitPictures = (fingerprint: string): string =>
  isFigureFingerprint(fingerprint) ? fingerprint.replace(/-\w+$/, '-') : fingerprint;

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
  const omitPlace = (fingerprint: string): string =>
    isDependencyFingerprint(fingerprint)
      ? fingerprint.replace(/-\w+$/, '')
      : fingerprint.replace(/^c\w+/, 'c');
  const present = new Set(id.map(omitPlace));
  const wanted = chosen.map(omitPlace);
  const kept = wanted.filter((one) => present.has(one));
  const cleared = wanted.filter((one) => !present.has(one) && present.has(omitPictures(one)));
  const unwanted = others.map(omitPlace).filter((one) => present.has(one) && !wanted.includes(one));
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
  return versions.some(({ shown }) =>
    shown.filter(isFigureFingerprint).some((one) => !containsFigure(marked, one)),
  );
}

function parseDependencies(fingerprint: string) {
  const [source = '', used = '', above = ''] = fingerprint.slice(1).split('-');
  return { source, used, above };
}

/** Lists the dependencies of the answers themselves. Those of a figure come and go with its output. */
export const listAnswerDependencies = (versions: readonly Figures[]) =>
  versions
    .flatMap(({ shown }) => shown.filter(isDependencyFingerprint).map(parseDependencies))
    .filter(({ source }) => source === '');

/** Gives a mark from a release up to 1.8.0 the `recorded` dependencies of its answer and of the figures that it covers. */
export function addDependencies(answerId: readonly string[], recorded: readonly string[]): readonly string[] {
  if (answerId.some(isDependencyFingerprint)) return answerId;
  const covered = ['', ...answerId.filter(isFigureFingerprint).map((one) => parseFigure(one).source)];
  return [...answerId, ...recorded.filter((one) => covered.includes(parseDependencies(one).source))];
}

/** Whether the code that the answer or a figure of an answer id uses has changed. */
function hasChangedDependencies(versions: readonly Figures[], answerId: readonly string[]): boolean {
  const parse = (some: readonly string[]) => some.filter(isDependencyFingerprint).map(parseDependencies);
  return [...groupBy(parse(answerId), ({ source }) => source)].some(([source, seen]) => {
    const select = (some: readonly string[]) => parse(some).filter((one) => one.source === source);
    const changed = versions.filter(({ shown, edited }) => {
      const present = select([...shown, ...edited]);
      // An update of the handout's cells may change which of the student's are used, but leaves those as they are.
      const isSeen = present.some(({ used, above }) =>
        seen.some((one) => one.used === used || one.above === above),
      );
      return present.length > 0 && !isSeen;
    });
    // An id covers only what is shown, so a figure whose output is cleared counts only if no version is as marked.
    return changed.some(({ shown }) => select(shown).length > 0 || changed.length === versions.length);
  });
}

/**
 * Whether a figure of an answer id has been edited, or replaced by another, or whether its dependencies or those of the
 * answer have changed. Merely removing a figure adds nothing to mark.
 */
export function hasChangedFigureOrDependency(
  versions: readonly Figures[],
  answerId: readonly string[],
): boolean {
  if (hasChangedDependencies(versions, answerId)) return true;
  const marked = answerId.filter(isFigureFingerprint);
  // The teacher may have seen several versions of one cell.
  return [...groupBy(marked, (one) => parseFigure(one).cell)].some(([cell, seen]) => {
    const lacking = versions.filter(({ edited }) => !seen.some((one) => containsFigure(edited, one)));
    const isReplaced = hasNewFigure(lacking, marked);
    const isEdited = lacking.some(({ edited }) => edited.some((one) => parseFigure(one).cell === cell));
    return isReplaced || (isEdited && lacking.length === versions.length);
  });
}
