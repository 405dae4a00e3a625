/**
 * Grades each student on the edition of a workbook notebook that they handed in.
 *
 * Without a course, an answer to a retired assignment that an update has kept adds to that student's points and possible points,
 * and a student who never answered it loses nothing. class/retired-assignments.ts has the stricter rule for a course.
 */
import { CURRENT_EDITION } from '../../assignments/editions/current-edition.js';
import { hasMoved, isRetired, listHomes } from '../../assignments/editions/editions.js';
import {
  getNumberIn,
  NOTEBOOK_EDITIONS,
  type NotebookEdition,
} from '../../assignments/editions/read-assignments.js';
import type { Numbering } from '../../assignments/editions/released-editions.js';
import { fingerprintFileCell } from '../../jupyter/cell-fingerprint.js';
import { formatList } from '../../util/text/format-text.js';
import {
  type Assignment,
  type CourseChecks,
  listAssignments,
  readNumbers,
} from '../cells/find-assignments.js';
import type { Warn } from '../text/read-text.node.js';
import type { Submission } from './find-submissions.node.js';
import type { Handout } from './handouts.node.js';
import { hasAssignment } from './identify-notebook.js';

interface Submitted extends Pick<Handout, 'assignments'> {
  readonly path: string;
  readonly editions: readonly NotebookEdition[];
}

const isCopy = (file: Submitted, name: string): boolean =>
  file.editions.some(({ notebook }) => notebook === name);

/** Lists the editions of a notebook of which there are copies, oldest first. */
const listEditions = (name: string, files: readonly Submitted[]): NotebookEdition[] =>
  NOTEBOOK_EDITIONS.filter(
    (one) => one.notebook === name && files.some(({ editions }) => editions.includes(one)),
  );

/**
 * Gives each notebook of the workbook the assignments of all its editions that the class handed in, and any others that
 * an update has left in a copy. {@link listRequired} tells which a student has to answer.
 *
 * @param warn is told of each notebook of which the class handed in editions with different assignments
 */
export function selectEditions(
  workbook: readonly Handout[],
  files: readonly Submitted[],
  course: CourseChecks,
  warn: Warn,
): Handout[] {
  const handouts = workbook.map((handout): Handout => {
    const editions = listEditions(handout.name, files);
    const numberings = editions.map(({ numbering }) => numbering);
    const isUsed = (id: string): boolean =>
      numberings.length === 0 ? hasAssignment(handout, id) : numberings.some((one) => Object.hasOwn(one, id));
    const isLeft = (id: string): boolean =>
      files.some((file) => hasAssignment(file, id) && findHome(file, id) === handout.name);
    const assignments = listAssignments(course)
      .filter(({ id }) => isUsed(id) || isLeft(id))
      .map(({ id, of }) => {
        const numbering = numberings.findLast((one) => Object.hasOwn(one, id)) ?? numberings.at(-1);
        return { id, assignment: getNumberIn(numbering ?? {}, id), of };
      });
    const selectGraded = (numbering: Numbering): Assignment[] =>
      assignments.filter(({ id, of }) => of > 0 && Object.hasOwn(numbering, id));
    if (new Set(numberings.map((one) => JSON.stringify(selectGraded(one)))).size > 1) {
      const sum = ({ numbering }: NotebookEdition): number =>
        selectGraded(numbering).reduce((total, { of }) => total + of, 0);
      const earlier = editions.slice(0, -1).map((edition) => {
        const paths = files.flatMap((file) => (file.editions.includes(edition) ? file.path : []));
        return `These files are of an earlier one, which has ${sum(edition)}: ${paths.join(', ')}.`;
      });
      warn(
        `Students handed in different editions of ${handout.name}, and each is graded on their own. The latest has ${sum(editions.at(-1) as NotebookEdition)} points. ${earlier.join(' ')}`,
      );
    }
    const optional = assignments.flatMap(({ id }) => (isUsed(id) ? [] : id));
    return { ...handout, assignments, optional, numberings };
  });
  return handouts.map((handout) => removeClaimed(handout, handouts, files));
}

/** Finds the notebook for which an answer counts: the one that it is in, if that ever had it, or else its latest. */
function findHome(file: Submitted, id: string): string | undefined {
  const homes = listHomes(id);
  return homes.find((name) => isCopy(file, name)) ?? homes.at(-1);
}

/** Lets a course's notebook keep an assignment that has moved, for students whose copy still has it. */
export function adoptMovedAssignments(
  handouts: readonly Handout[],
  files: readonly Submitted[],
  warn: Warn,
): Handout[] {
  const adopted = handouts.map((handout): Handout => {
    const copies = files.filter((file) => isCopy(file, handout.name));
    const isAdopted = ({ id }: Assignment): boolean =>
      hasMoved(handout.name, id) &&
      !hasAssignment(handout, id) &&
      handouts.some((one) => hasAssignment(one, id));
    const found = copies.flatMap(({ assignments }) => assignments.filter(isAdopted));
    const moved = [...new Map(found.map((one) => [one.id, one])).values()];
    if (moved.length === 0) return handout;
    const paths = copies.filter(({ assignments }) => assignments.some(isAdopted)).map(({ path }) => path);
    warn(
      `These files are of another edition of ${handout.name}, and their answers to ${formatList(moved.map(({ assignment }) => assignment))} count for that notebook, with its deadline: ${paths.join(', ')}.`,
    );
    return {
      ...handout,
      assignments: [...handout.assignments, ...moved],
      optional: moved.map(({ id }) => id),
    };
  });
  return adopted.map((handout) => removeClaimed(handout, adopted, files));
}

/** A student has the latest edition that they handed in, or else the latest that anybody did. */
function findNumbering(
  { name, numberings = [] }: Handout,
  files: readonly Submitted[],
): Numbering | undefined {
  return numberings.length === 0
    ? undefined
    : (listEditions(name, files).at(-1)?.numbering ?? numberings.at(-1));
}

/** Lists the ids of the assignments that are missing if a student's files lack them. */
export function listRequired(handout: Handout, files: readonly Submitted[]): readonly string[] {
  const numbering = findNumbering(handout, files);
  if (numbering !== undefined) return Object.keys(numbering);
  return handout.assignments.flatMap(({ id }) => (handout.optional?.includes(id) ? [] : id));
}

/** Lists a handout's assignments with the numbers that a student knows: the teacher's, or else those of their edition. */
export function numberAssignments(handout: Handout, files: readonly Submitted[]): readonly Assignment[] {
  const numbering = findNumbering(handout, files);
  if (numbering === undefined) return handout.assignments;
  return handout.assignments.map((one) => ({ ...one, assignment: getNumberIn(numbering, one.id) }));
}

/**
 * Finds an assignment that no handout has because a release has retired it, or has moved it from `handout` to a notebook that
 * the course lacks. It is shown by its id, since its number may have passed to another.
 */
export function findRetired(
  handout: Handout,
  id: string,
  handouts: readonly Handout[],
  course: CourseChecks,
): Assignment | undefined {
  if (handouts.some((one) => hasAssignment(one, id))) return undefined;
  const hasLeft = hasMoved(handout.name, id) && CURRENT_EDITION[handout.name]?.[id] === undefined;
  const entry = hasLeft || isRetired(id) ? listAssignments(course).find((one) => one.id === id) : undefined;
  return entry && { id, assignment: id, of: entry.of };
}

/** Whether a copy lacks one of its handout's assignments because it was made without it, and not because the student deleted it. */
export function wasCopiedWithout(file: Submission, id: string, course: CourseChecks): boolean {
  if (hasAssignment(file, id)) return false;
  if (file.releasedIds !== undefined) return !file.releasedIds.includes(id);
  if (listHomes(id).length === 0 || file.editions.length === 0) return false;
  if (file.editions.some(({ numbering }) => Object.hasOwn(numbering, id))) return false;
  // A copy from which the question was deleted looks like an earlier edition, but still records that cell.
  const questions = file.handouts.flatMap(({ released }) =>
    readNumbers(released, course).statements.flatMap((one) =>
      one.id === id ? (released[one.cell] ?? []) : [],
    ),
  );
  return !questions.some((cell) => file.releasedCells?.get(cell.id ?? '') === fingerprintFileCell(cell));
}

/** If students have a moved assignment only in one of its notebooks, and nobody handed in the other, that does not have it as well. */
function removeClaimed(handout: Handout, all: readonly Handout[], files: readonly Submitted[]): Handout {
  if (files.some((file) => isCopy(file, handout.name))) return handout;
  const isClaimed = (id: string): boolean => {
    const holders = files.filter((file) => hasAssignment(file, id));
    return all.some(
      (other) =>
        hasMoved(other.name, id) &&
        hasAssignment(other, id) &&
        holders.length > 0 &&
        holders.every((file) => isCopy(file, other.name)),
    );
  };
  return { ...handout, assignments: handout.assignments.filter(({ id }) => !isClaimed(id)) };
}
