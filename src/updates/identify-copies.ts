/**
 * Recognizes the student's copies of released notebooks, whoever has renamed them, so that an update merges each release into
 * the right file. Merging two different notebooks does more harm than a second copy does, so sheets that merely come from one
 * template must not count as the same.
 *
 * The less the names agree, the more cells must be equal. Suppose that a student has `sheet-1`, with ten cells and no assignments,
 * and that a release has the same title and seven of those cells, and three others. Its name then decides:
 *
 *   sheet-1, sheet-1-v2, raft   same        it is merged into the student's copy
 *   sheet-2                     similar     it may be next week's, so it gets a copy of its own, and the student is told
 *   sheet-1-solutions           different   it gets a copy of its own
 *
 * `readIdentity` describes a notebook, `compareIdentities` judges one pair, and `findRelease` chooses among several releases.
 */

import { getSource, type Notebook } from '../jupyter/notebook.js';
import { toRecord } from '../jupyter/parse-ipynb.js';
import { indexAssignments } from './match-cells.js';
import { getBaseOf, getStampedBase, isOlderRelease, readStamp, type Stamp } from './release-stamp.js';

/** What identifies a notebook. That of a copy describes the release that it was made from. */
export interface Identity {
  /** The file's path, with `/` as separator. */
  readonly path: string;
  /** The record of its release, from its metadata: the version, the cells and the name. */
  readonly stamp: Stamp | undefined;
  /** The name under which a course released it. */
  readonly courseName: unknown;
  /** The first heading. */
  readonly title: string | undefined;
  /** The ids of the cells as they were released. */
  readonly ids: ReadonlySet<string>;
  /** The hashes of those cells' texts. They come from the stamp, if there is one, so the student's edits do not change them. */
  readonly fingerprints: ReadonlySet<string>;
  /** The assignments that its cells state or answer. */
  readonly assignments: ReadonlySet<string>;
}

/** @param notebook a copy, or a release with its stamp */
export function readIdentity(path: string, notebook: Notebook): Identity {
  const stamp = readStamp(notebook);
  const { cells } = stamp ? getStampedBase(stamp) : getBaseOf([notebook]);
  return {
    path,
    stamp,
    courseName: toRecord(notebook.metadata?.quorumlab).notebook,
    title: findTitle(notebook),
    ids: new Set(cells.keys()),
    fingerprints: new Set([...cells.values()].flat()),
    assignments: new Set([...indexAssignments(notebook.cells).values()].flat()),
  };
}

function findTitle({ cells }: Notebook): string | undefined {
  const texts = cells.filter(({ cell_type }) => cell_type === 'markdown').map(getSource);
  return /^#+ +(.+)/m.exec(texts.join('\n'))?.[1]?.trim();
}

/** Ignores the extension, case, Unicode form, and the number that a browser gives a repeated download. */
export const normalizeName = (path: string): string =>
  path
    .normalize()
    .toLowerCase()
    .replace(/( ?\(\d+\))*\.ipynb$/, '');

/** How much of each feature two notebooks have in common, as a share from 0 to 1. */
interface Overlap {
  /** Cells with equal text. */
  readonly texts: number;
  /** Cells with equal ids. This is weaker evidence, because ids may be generated or renumbered. */
  readonly ids: number;
  readonly assignments: number;
}

const measureOverlap = (copy: Identity, release: Identity): Overlap => ({
  texts: measureShare(copy.fingerprints, release.fingerprints),
  ids: measureShare(copy.ids, release.ids),
  assignments: measureShare(copy.assignments, release.assignments),
});

/** Returns the share of the larger set that both have. */
const measureShare = (a: ReadonlySet<string>, b: ReadonlySet<string>): number =>
  [...a].filter((item) => b.has(item)).length / Math.max(a.size, b.size, 1);

// The shares of equal cells that are required as the names give more reason for doubt.

/** Enough if one name extends the other. It is also where two notebooks begin to count as similar. */
const HALF = 0.5;
/** Enough if the names say nothing either way. */
const TWO_THIRDS = 2 / 3;
/** Enough even if the names suggest two notebooks of a series. */
const NEARLY_ALL = 0.8;

const sharesMostAssignments = ({ assignments }: Overlap): boolean => assignments > HALF;

/** Judges whether a file is a copy of a release. If it is only `similar`, it is not merged unless the student says so. */
export function compareIdentities(copy: Identity, release: Identity): 'same' | 'similar' | 'different' {
  // The workbook is never merged into a teacher's notebook.
  if (copy.stamp?.course && !release.stamp?.course) return 'different';
  // The copy's stamp says that it has this release, or has had it.
  if (copy.stamp?.version === release.stamp?.version || isOlderRelease(release.stamp, copy.stamp))
    return 'same';

  // Two sheets without a common assignment are never the same, whatever their names.
  const overlap = measureOverlap(copy, release);
  const haveAssignments = copy.assignments.size > 0 && release.assignments.size > 0;
  if (haveAssignments && overlap.assignments === 0)
    return overlap.texts >= NEARLY_ALL ? 'similar' : 'different';

  // The names under which the copy was released count before the one that the student may have given it.
  const isSameInCourse = copy.courseName !== undefined && copy.courseName === release.courseName;
  const names = isSameInCourse ? 'equal' : compareNames(copy.stamp?.name ?? copy.path, release.path);
  if (names === 'solution') return 'different';
  if (!isOverlapEnough(overlap, names))
    return overlap.texts >= HALF || sharesMostAssignments(overlap) ? 'similar' : 'different';

  // Short sheets from one template share most of their cells, and differ in name, title and questions.
  const mayBeAnother = names !== 'equal' && copy.title !== release.title && !sharesMostAssignments(overlap);
  return mayBeAnother ? 'similar' : 'same';
}

/** Whether two notebooks with such names have enough in common to be the same. Each case asks for more than the one before. */
function isOverlapEnough(overlap: Overlap, names: Exclude<NameRelation, 'solution'>): boolean {
  const { texts, ids, assignments } = overlap;
  if (texts >= HALF && sharesMostAssignments(overlap)) return true;
  switch (names) {
    case 'equal':
      return texts > 0 || ids >= HALF || assignments > 0;
    case 'extended':
      return texts >= HALF || (texts > 0 && ids > HALF) || sharesMostAssignments(overlap);
    case 'unrelated':
      return texts >= TWO_THIRDS;
    case 'renumbered':
      return texts >= NEARLY_ALL;
  }
}

/** How the name of a release relates to that of a copy. The examples are for a copy called `sheet`. */
type NameRelation =
  /** The same words, as in `Sheet (1)`. */
  | 'equal'
  /** Words were only added or only removed, as in `01-sheet` and `sheet-v2`. */
  | 'extended'
  /** Words were replaced, as in `raft`. */
  | 'unrelated'
  /** It has another number, as in `sheet-2`, which may be next week's. */
  | 'renumbered'
  /** It adds a word for solutions, as in `sheet-answers`. */
  | 'solution';

function compareNames(copy: string, release: string): NameRelation {
  const [before, after] = [splitName(copy), splitName(release)];
  if (before.join() === after.join()) return 'equal';
  const removed = before.filter((word) => !after.includes(word));
  const added = after.filter((word) => !before.includes(word));
  if (added.some((word) => /^(solutions?|solved|answers?|key)$/.test(word))) return 'solution';
  if (isRenumbered(before, after)) return 'renumbered';
  return removed.length === 0 || added.length === 0 ? 'extended' : 'unrelated';
}

/** Splits a name into words and numbers. A version, such as `v2`, is one word. */
const splitName = (name: string): string[] => normalizeName(name).match(/\bv\d+|\p{L}+|\d+/gu) ?? [];

/** Whether a name's numbers have changed, or it has got its first one at its end. Dropping all numbers is no renumbering. */
function isRenumbered(before: readonly string[], after: readonly string[]): boolean {
  const isNumber = (word: string): boolean => /^\d/.test(word);
  const [old, current] = [before.filter(isNumber).join(), after.filter(isNumber).join()];
  if (old === '') return isNumber(after.at(-1) ?? '');
  return current !== '' && current !== old;
}

/**
 * Finds the release that a file is a copy of. That is the one with its name, unless the file clearly has the cells of
 * another, as after a teacher has renumbered several notebooks, or has nothing in common with it.
 */
export function findRelease(copy: Identity, releases: readonly Identity[]): Identity | undefined {
  const measureTexts = (release: Identity): number => measureShare(copy.fingerprints, release.fingerprints);
  const related = releases
    .filter((release) => compareIdentities(copy, release) !== 'different')
    .sort((a, b) => measureTexts(b) - measureTexts(a));
  const same = related.filter((release) => compareIdentities(copy, release) === 'same');

  // A renamed copy has two names: its path, and the one in its stamp. If each names a release, the equal cells decide.
  const byPath = releases.find((release) => release.path === copy.path && !isUnrelated(copy, release));
  const byStamp = same.find(({ path }) => path === copy.stamp?.name);
  const namesake =
    byPath && byStamp && measureTexts(byStamp) > measureTexts(byPath) ? byStamp : (byPath ?? byStamp);
  if (namesake === undefined) return same[0];

  const [closest = namesake] = related;
  const isNameMisleading = measureTexts(closest) >= NEARLY_ALL && measureTexts(namesake) <= HALF;
  return isNameMisleading ? closest : namesake;
}

/** Whether a copy certainly comes from another notebook. A teacher's is left to the update, which explains why it skips it. */
function isUnrelated(copy: Identity, release: Identity): boolean {
  if (copy.stamp === undefined || (copy.stamp.course && !release.stamp?.course)) return false;
  return (
    Object.values(measureOverlap(copy, release)).every((share) => share === 0) &&
    (copy.title === undefined || copy.title !== release.title) &&
    compareIdentities(copy, release) === 'different'
  );
}
