/** Which version of an answer counted, for the pages of the class and of a student. */
import { groupBy } from '../../util/algorithms/collections.js';
import { awaitsMark, type FileReport, type GradebookRow } from './gradebook.js';
import { differInLateness } from './review.js';

/**
 * Lists the files whose answer has earned a grade. There are several if the teacher had no version to choose, and so gave
 * one mark to them all. There are none while the answer awaits a mark, or if no file has one.
 */
export function listCountedFiles(grade: GradebookRow): string[] {
  const { verdict, file, review } = grade;
  if (awaitsMark(grade) || ['not started', 'missing', 'unreadable', 'kept'].includes(verdict)) return [];
  const versions = review?.versions ?? [];
  if (verdict === 'set by teacher' && versions.length > 0)
    return (differInLateness(versions) ? versions.slice(0, 1) : versions).map((one) => one.file);
  return file === undefined ? [] : [file];
}

/** Groups the graded files that are versions of one notebook from one student or group. */
export function groupVersions(files: readonly FileReport[]): FileReport[][] {
  const graded = files.filter(({ status }) => status === 'graded');
  const groups = groupBy(graded, ({ student, notebook }) => JSON.stringify([student, notebook]));
  return [...groups.values()].filter((same) => same.length > 1);
}
