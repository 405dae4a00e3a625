import type { NotebookEdition } from '../../assignments/editions/read-assignments.js';
import { groupBy } from '../../util/algorithms/collections.js';
import type { Assignment } from '../cells/find-assignments.js';
import { stripExtension } from '../downloads/file-names.js';
import { splitWords } from '../text/student-names.js';
import type { Handout } from './handouts.node.js';

/** What a file says about which notebook it is. */
export interface NotebookClues {
  /** The name that `course release` stored in its metadata. */
  readonly stamp: string | undefined;
  readonly assignments: readonly Assignment[];
  /** The editions of the workbook's notebooks that it agrees with. */
  readonly editions: readonly NotebookEdition[];
  /** The name that the student gave the file. */
  readonly upload: string;
  readonly parts: readonly string[];
}

export const hasAssignment = ({ assignments }: Pick<Handout, 'assignments'>, id: string): boolean =>
  assignments.some((one) => one.id === id);

/**
 * Finds the handouts of which a file is a copy: the best match first, then any others that the student joined to it.
 * The metadata and the assignments decide. The path only breaks ties, and names a file without either.
 */
export function identifyNotebook(clues: NotebookClues, handouts: readonly Handout[]): Handout[] {
  const path = ` ${splitWords(clues.parts.join(' ')).join(' ')} `;
  const matches = handouts.map((handout) => ({
    handout,
    shared: handout.assignments.filter(({ id }) => hasAssignment(clues, id)),
    isStamped: handout.name === clues.stamp,
    isEdition: handout.name === clues.editions[0]?.notebook,
    isNamed: path.includes(` ${splitWords(handout.name).join(' ')} `),
  }));
  const [best, ...others] = matches
    // Two editions of a notebook may have no assignment in common.
    .filter(
      (one) =>
        one.shared.length > 0 ||
        ((clues.assignments.length === 0 || one.isEdition) && (one.isStamped || one.isNamed)),
    )
    .sort(
      (a, b) =>
        Number(b.isStamped) - Number(a.isStamped) ||
        b.shared.length - a.shared.length ||
        Number(b.isNamed) - Number(a.isNamed) ||
        Number(b.isEdition) - Number(a.isEdition),
    );
  if (best === undefined) return [];
  const joined = others.filter(
    ({ handout, shared }) =>
      2 * shared.filter(({ id }) => !hasAssignment(best.handout, id)).length > handout.assignments.length,
  );
  return [best, ...joined].map(({ handout }) => handout);
}

/**
 * Reconstructs handouts that are not at hand from the submissions, for grading without a course's `source` folder: those
 * that a deadline or the files' metadata name, and those with assignments that no known handout has.
 *
 * @param due the names of the notebooks with deadlines
 */
export function inferHandouts(
  files: readonly NotebookClues[],
  known: readonly Handout[],
  due: readonly string[],
): Handout[] {
  const getName = ({ stamp, upload, assignments }: NotebookClues): string | undefined => {
    const name = stripExtension(upload);
    if (stamp !== undefined && due.includes(stamp)) return stamp;
    if (due.includes(name)) return name;
    // With deadlines, a student could avoid one by editing the metadata.
    if (stamp !== undefined && due.length === 0) return stamp;
    return assignments.some(({ id }) => known.some((one) => hasAssignment(one, id))) ? undefined : name;
  };
  return [
    ...groupBy(
      files.filter(({ assignments }) => assignments.length > 0),
      getName,
    ),
  ]
    .sort(([, a], [, b]) => b.length - a.length)
    .reduce<Handout[]>((inferred, [name, copies]) => {
      if (name === undefined || known.some((one) => one.name === name)) return inferred;
      const all = new Map(copies.flatMap(({ assignments }) => assignments).map((one) => [one.id, one]));
      const isRenamed =
        !due.includes(name) && inferred.some((one) => [...all.keys()].some((id) => hasAssignment(one, id)));
      if (!isRenamed) inferred.push({ name, assignments: [...all.values()], cells: [], released: [] });
      return inferred;
    }, []);
}
