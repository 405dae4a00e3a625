import type { TextCell } from '../../assignments/editions/read-assignments.js';
import { type Assignment, type CourseChecks, listAssignments, readNumbers } from './find-assignments.js';

/** An answer in words, which the teacher grades. */
export interface FoundWrittenAnswer extends Assignment {
  readonly rubric: string;
  /** The index of its cell. */
  readonly cell: number;
  /** The indexes of all its cells, since a student may have copied it. */
  readonly copies: readonly number[];
  /** The student's Markdown. Empty if the answer has not been started. */
  readonly text: string;
  /** The ids of other written answers that one of its cells could be for. */
  readonly rivals: readonly string[];
}

/** Finds the written answers among a notebook's cells, one per assignment. The texts of copied cells are joined. */
export function findWrittenAnswers(cells: readonly TextCell[], course?: CourseChecks): FoundWrittenAnswer[] {
  const { written, getNumber } = readNumbers(cells, course);
  const found = new Map<string, FoundWrittenAnswer>();
  for (const { id, cell, text, rivals } of written) {
    const entry = listAssignments(course).find((one) => one.id === id);
    if (entry?.rubric === undefined) continue;
    const earlier = found.get(id);
    found.set(id, {
      id,
      assignment: getNumber(id),
      of: entry.of,
      rubric: entry.rubric,
      cell: earlier?.text ? earlier.cell : cell,
      copies: [...(earlier?.copies ?? []), cell],
      text: [earlier?.text, text].filter(Boolean).join('\n\n'),
      rivals: [...new Set([...(earlier?.rivals ?? []), ...rivals])],
    });
  }
  return [...found.values()];
}
