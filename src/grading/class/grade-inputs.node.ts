/* Hashes the inputs of a grade, for its record. The hashes of files and settings are the same in every version of Quorumlab. */

import { formatAnswerKey, type GradebookRow, selectOverrides } from '../gradebook/gradebook.js';
import { isDependencyFingerprint, listAnswerDependencies } from '../gradebook/marked-figures.js';
import type { Sighting } from '../lateness/grading-log.node.js';
import { findDecidingRow } from '../lateness/student-deadlines.node.js';
import { findLastUpload, fingerprintTiming, sightHashedStamp, type Timing } from '../lateness/timing.node.js';
import type { Basis } from '../record/changed-grades.js';
import type { MarkRecord } from '../record/mark-record.node.js';
import type { Student } from '../roster/identify-students.node.js';
import { applyLatePenalty, type Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import { getChecksum, listWork, type Submission } from '../submissions/find-submissions.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { fingerprint } from '../text/fingerprint.node.js';
import type { Warn } from '../text/read-text.node.js';

export interface InputSources {
  readonly timing: Timing;
  readonly ownCases: boolean;
  /** The fingerprint of the source of each of the course's own assignments, by id. */
  readonly checks: ReadonlyMap<string, string>;
  readonly students: ReadonlyMap<string, Student<Submission>>;
  readonly overrides: readonly Override[];
  readonly record: MarkRecord;
  readonly warn: Warn;
}

/** Returns the percentage of the points that the late penalty leaves. */
export const computeShare = (deadlines: Deadlines | null, late: number): number =>
  deadlines === null ? 100 : applyLatePenalty(deadlines, late, 100);

export class GradeInputs {
  private readonly sources: InputSources;

  constructor(sources: InputSources) {
    this.sources = sources;
  }

  findBasis(grade: GradebookRow): Basis {
    const { timing, ownCases, checks, record, warn } = this.sources;
    const { file, of, id, notebook, late = 0 } = grade;
    const { student, own, rows, daysLate } = this.findStudent(grade);
    const relevant = listWork(student.uploads).filter(
      (one) =>
        one.handouts.length === 0 ||
        one.handouts.some(({ name }) => name === notebook) ||
        hasAssignment(one, id),
    );
    const key = formatAnswerKey(grade);
    const mark = rows.find(
      (row) => row.points !== undefined && formatAnswerKey({ ...row, student: student.name }) === key,
    );
    const deadline = timing.studentDeadlines.find(student.name, notebook, rows, warn);
    const times = fingerprintTiming(timing, grade, own, deadline);
    // A new upload that may be the student's reopens a final grade, as a new time does.
    const doubtful = student.listDoubtfulUploads?.(notebook) ?? [];
    return {
      ...{ file, of, late },
      answer: record.getShown(grade).toSorted().join(' '),
      mark: grade.review?.mark?.points,
      share: computeShare(timing.deadlines, late),
      timing: doubtful.length === 0 ? times : fingerprint([times, doubtful]),
      dependencies: record.listShown(grade).present.filter(isDependencyFingerprint),
      files: fingerprint(relevant.map(getChecksum).sort()),
      decisions: fingerprint([mark?.points, mark?.answerId, daysLate]),
      course: fingerprint([ownCases, checks.get(id)]),
      zone: timing.timeZone ?? '',
      lastUpload: findLastUpload(timing, grade, own),
    };
  }

  /** Lists the times that go into the hashes of these grades, for the log. */
  listSightings(grades: readonly GradebookRow[]): Sighting[] {
    return grades.flatMap(
      (grade) => sightHashedStamp(this.sources.timing, grade, this.findStudent(grade).own) ?? [],
    );
  }

  /** Whether the student's code that an answer uses is as it was. Releases up to 2.0.0 recorded it only for their last results. */
  hasSameDependencies(grade: GradebookRow, old: Basis): boolean {
    const { earlier, present } = this.sources.record.listShown(grade);
    const parse = (shown: readonly string[]) => listAnswerDependencies([{ shown, edited: [] }]);
    const [before, now] = [parse(old.dependencies ?? earlier), parse(present)];
    const isAmong = (some: typeof now, all: typeof now): boolean =>
      some.every(({ used, above }) => all.some((one) => one.used === used || one.above === above));
    return before.length === 0 || (isAmong(now, before) && isAmong(before, now));
  }

  /** For a record without `decisions`: whether the teacher has since entered other days late, or chosen another version. */
  hasNewRow(grade: GradebookRow, old: Basis): boolean {
    if (grade.late === undefined || grade.late === old.late) return false;
    const isChosen = grade.review?.isChosen === true && grade.file !== old.file;
    return isChosen || this.findStudent(grade).daysLate !== undefined;
  }

  private findStudent({ student: name, notebook }: GradebookRow) {
    const student = this.sources.students.get(name) as Student<Submission>;
    const rows = selectOverrides(this.sources.overrides, student);
    const own = student.uploads.flatMap(({ files }) => files);
    return { student, own, rows, daysLate: findDecidingRow(rows, notebook, 'daysLate')?.daysLate };
  }
}
