/**
 * An assignment that a release has taken out of a course counts only for the students whose mark or final grade for it is
 * on record. What a student hands in decides nothing, because anybody can paste an old check.
 */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Assignment, CourseChecks } from '../cells/find-assignments.js';
import { type GradebookRow, selectOverrides } from '../gradebook/gradebook.js';
import type { RecordedGrade } from '../record/changed-grades.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Override } from '../settings/override-rows.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { findRetired } from '../submissions/workbook-editions.js';
import type { Warn } from '../text/read-text.node.js';

/** A retired assignment, with the notebook for which it still counts. */
export interface KeptAssignment extends Assignment {
  readonly notebook: string;
}

export interface GradingRecords {
  readonly course: CourseChecks;
  readonly handouts: readonly Handout[];
  readonly overrides: readonly Override[];
  readonly earlier: readonly RecordedGrade[];
}

/** Lists the retired assignments that count for a student. */
export function listKeptAssignments(
  student: Student<Submission>,
  { course, handouts, overrides, earlier }: GradingRecords,
): KeptAssignment[] {
  const own = earlier.filter((grade) => grade.student === student.name);
  const records = [...selectOverrides(overrides, student), ...own];
  const kept = new Map<string, KeptAssignment>();
  for (const { notebook, id, points } of records) {
    const handout = handouts.find(({ name }) => name === notebook);
    if (handout === undefined || id === undefined || typeof points !== 'number' || kept.has(id)) continue;
    const retired = findRetired(handout, id, handouts, course);
    if (retired !== undefined && retired.of > 0) kept.set(id, { ...retired, notebook: handout.name });
  }
  return [...kept.values()];
}

/** Names the students for whom a retired assignment counts, since their possible points differ from the handout's. */
export function warnOfKeptAssignments(
  grades: readonly GradebookRow[],
  handouts: readonly Handout[],
  warn: Warn,
): void {
  const kept = grades.filter(({ id }) => id !== '' && !handouts.some((one) => hasAssignment(one, id)));
  for (const [subject, same] of groupBy(kept, ({ notebook, id }) => `${notebook} no longer has '${id}'`))
    warn(
      `${subject}. It counts only for the students whose mark or final grade for it is on record: ${same.map(({ student }) => student).join('; ')}.`,
    );
}
