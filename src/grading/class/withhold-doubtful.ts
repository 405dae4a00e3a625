import { type GradebookRow, isFinal } from '../gradebook/gradebook.js';
import type { Student } from '../roster/identify-students.node.js';

/** A student reads this, so it names nobody. */
const MAY_HAVE_OTHER_UPLOAD =
  "Another upload with a similar name may be this student's, and may change this grade.";

/** Opens a grade that could change if an upload with a similar name turned out to be the same student's. */
export function withholdDoubtfulGrade(grade: GradebookRow, student: Student | undefined): GradebookRow {
  const isDoubtful = (student?.listDoubtfulUploads?.(grade.notebook) ?? []).length > 0;
  const isDecided = grade.verdict === 'set by teacher' && grade.pointsBeforePenalty === undefined;
  return isDoubtful && grade.of > 0 && isFinal(grade) && !isDecided
    ? { ...grade, unmatched: true, message: MAY_HAVE_OTHER_UPLOAD }
    : grade;
}
