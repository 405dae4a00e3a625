import type { WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import type { MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import { collectProblem, type Warn } from '../text/read-text.node.js';

/** A student's deadline. */
export interface Deadline {
  /** Work is certainly on time until then. */
  readonly until: Date;
  /** Set if the deadline may be later. `latest` is undefined if nothing bounds it. */
  readonly doubt?: { readonly latest?: Date; readonly reason: string } | undefined;
}

/** A worksheet's times have no seconds. */
const PRECISION_MS = 60_000;

const REMEDY = "Enter the student's extension in the overrides, or 0 for none.";

/**
 * Reads each student's deadline from a worksheet. Moodle can only extend the deadline of `course.json`.
 *
 * Once anybody has an override, Moodle writes a due date for everybody, and does not say which is the assignment's own. A
 * date is an override if another row has the deadline of `course.json`, or at least as many rows have an earlier one or none.
 */
export function readMoodleDeadlines(
  { worksheet, timeZone }: MoodleAssignment,
  courseDeadline: Date | undefined,
  warn: Warn,
): Map<WorksheetRow, Deadline> {
  const { path, header, columns, rows } = worksheet;
  // Without a deadline in course.json, work is due already unless Moodle says otherwise.
  const due = courseDeadline ?? new Date(0);
  const readDeadline = (row: WorksheetRow, field: 'extension' | 'due'): Deadline => {
    const text = row[field];
    if (text === undefined) return { until: due };
    const problems: string[] = [];
    const what = `The ${field === 'due' ? 'due date' : field} in line ${row.line} of ${path}`;
    const until = collectProblem(problems, () => parseLocalizedTime(text, what, timeZone));
    return until ? { until } : { until: due, doubt: { reason: `${problems.join(' ')} ${REMEDY}` } };
  };
  const dates = rows.map((row) => ({ row, ...readDeadline(row, 'due') }));
  const count = (test: (time: number) => boolean): number =>
    dates.filter(({ until, doubt }) => !doubt && test(until.getTime())).length;
  const agreesWithCourse = dates.some(
    ({ row, until, doubt }) => row.due && !doubt && Math.abs(until.getTime() - due.getTime()) < PRECISION_MS,
  );

  function interpret(row: WorksheetRow, date: Deadline): Deadline {
    if (row.extension !== undefined) return readDeadline(row, 'extension');
    if (row.cells[columns.unknownDate]) {
      const reason = `The column "${header[columns.unknownDate]}" of ${path} may hold deadlines. If so, name it "Due date". Otherwise, remove it.`;
      return { until: due, doubt: { reason } };
    }
    const own = date.until.getTime();
    if (courseDeadline === undefined || date.until <= due) return date;
    if (count((time) => time < own) >= count((time) => time === own)) return date;
    if (agreesWithCourse) {
      warn(
        `In ${path}, more students have the due date "${row.due}" than the deadline of course.json. It counts as their extension.`,
      );
      return date;
    }
    const reason = `The due date in ${path}, "${row.due}", is after the deadline in course.json, and may be the whole class's. Make the two agree, or enter the student's extension in the overrides (0 for none).`;
    return { until: due, doubt: { latest: date.until, reason } };
  }
  return new Map(dates.map(({ row, ...date }) => [row, interpret(row, date)]));
}
