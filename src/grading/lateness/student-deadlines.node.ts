/**
 * Finds each student's own deadline for a notebook. An extension in the overrides comes first, then one in Moodle's worksheet, and
 * then one that an earlier run has seen in a worksheet.
 *
 * Say that a notebook is due on 1 March, and Moodle extends Ada's deadline to 5 March. Hers is then 5 March, also in a later run
 * without the worksheet. An extension of 2 days in the overrides makes it 3 March.
 */
import { formatQuantity } from '../../figures/core/format-text.js';
import type { WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import { type GradebookRow, NO_ZONE } from '../gradebook/gradebook.js';
import type { Student } from '../roster/identify-students.node.js';
import { addDays, formatLocalTime, isCertainlyBefore } from '../settings/calendar.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import { parseTime } from '../settings/parse-time.node.js';
import { listWork, type Submission } from '../submissions/find-submissions.node.js';
import type { Listing, MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import { collectProblem, type Warn } from '../text/read-text.node.js';
import { type Deadline, readMoodleDeadlines } from './moodle-deadlines.node.js';
import type { WorksheetTime, WorksheetTimes } from './worksheet-times.node.js';

export interface DeadlineSources {
  readonly deadlines: Deadlines | null;
  readonly timeZone: string | undefined;
  readonly now: Date;
  readonly moodle: readonly MoodleAssignment[];
  readonly times: WorksheetTimes;
  readonly byName: ReadonlyMap<string, Student<Submission>>;
}

/** Whether a student can still hand in a notebook on time. One without a deadline counts as `passed`. */
export type DeadlineState =
  | { readonly kind: 'ahead' | 'passed' }
  | { readonly kind: 'unknown'; readonly reason: string };

/** The deadlines in a notebook's worksheets. */
interface MoodleDeadlines {
  readonly byRow: ReadonlyMap<WorksheetRow, Deadline>;
  /** They concern only those who rely on these deadlines, so they are kept until somebody does. */
  readonly warnings: readonly string[];
}

/** A row about the notebook outranks one about all notebooks. */
export const findDecidingRow = (
  overrides: readonly Override[],
  notebook: string,
  key: 'daysLate' | 'extension',
): Override | undefined =>
  [notebook, undefined]
    .flatMap((name) => overrides.filter((row) => row.notebook === name))
    .find((row) => row[key] !== undefined);

/** In each method, `overrides` are the student's rows, and `warn` receives what is ambiguous in the worksheets. */
export class StudentDeadlines {
  private readonly sources: DeadlineSources;
  /** A cache, by notebook. */
  private readonly inMoodle = new Map<string, MoodleDeadlines>();

  constructor(sources: DeadlineSources) {
    this.sources = sources;
  }

  find(student: string, notebook: string, overrides: readonly Override[], warn?: Warn): Deadline | undefined {
    const { deadlines, moodle, timeZone } = this.sources;
    const due = deadlines?.due.get(notebook);
    const extension = findDecidingRow(overrides, notebook, 'extension')?.extension;
    if (extension instanceof Date) return { until: extension };
    if (extension !== undefined) return due && { until: addDays(due, extension, timeZone) };
    const { byRow, warnings } = this.readWorksheets(notebook);
    for (const warning of warnings) warn?.(warning);
    const listed = moodle
      .flatMap(({ participants }) => participants.filter((one) => one.student.name === student))
      .flatMap(({ row }) => byRow.get(row) ?? []);
    const own = listed.length > 0 ? listed : this.recallExtensions(student, notebook);
    if (own.length === 0) return due && { until: due };
    return {
      until: own.reduce(
        (latest, { until }) => (until.getTime() > latest.getTime() ? until : latest),
        due ?? new Date(0),
      ),
      doubt: own.find(({ doubt }) => doubt)?.doubt,
    };
  }

  findState(student: string, notebook: string, overrides: readonly Override[], warn?: Warn): DeadlineState {
    const { now, timeZone } = this.sources;
    const deadline = this.find(student, notebook, overrides, warn);
    if (deadline === undefined) return { kind: 'passed' };
    const { until, doubt } = deadline;
    if (isCertainlyBefore(now, until, timeZone)) return { kind: 'ahead' };
    // By entering days late, the teacher has settled any doubt.
    if (findDecidingRow(overrides, notebook, 'daysLate') !== undefined) return { kind: 'passed' };
    const hasPassed = (time: Date | undefined): boolean =>
      time !== undefined && isCertainlyBefore(time, now, timeZone);
    if (doubt !== undefined && !hasPassed(doubt.latest)) return { kind: 'unknown', reason: doubt.reason };
    return hasPassed(until) ? { kind: 'passed' } : { kind: 'unknown', reason: NO_ZONE };
  }

  /** Returns what a feedback page must know about the student's deadline. */
  describe(
    { student, notebook, late, hidden }: GradebookRow,
    overrides: readonly Override[],
  ): Pick<GradebookRow, 'lateRule' | 'isBeforeDeadline'> {
    const { deadlines, timeZone } = this.sources;
    const deadline = late || hidden ? this.find(student, notebook, overrides) : undefined;
    if (deadline === undefined) return {};
    const isOpen = this.findState(student, notebook, overrides).kind !== 'passed';
    const { freeDays = 0, lostPerDay = 0 } = deadlines ?? {};
    const until = formatLocalTime(deadline.until, timeZone).slice(0, 16).replace('T', ' ');
    const days = freeDays > 0 ? `After ${formatQuantity(freeDays, 'free day')}, each day` : 'Each day late';
    const rate =
      lostPerDay > 0 ? ` ${days} costs ${Number((100 * lostPerDay).toFixed(2))}% of the points.` : '';
    return {
      ...(hidden && isOpen && { isBeforeDeadline: true }),
      ...(late && { lateRule: `Your deadline was ${until}${timeZone ? ` (${timeZone})` : ''}.${rate}` }),
    };
  }

  /** Lists the extensions in a worksheet's row, for the runs that lack it. Returns undefined if one is in doubt. */
  listExtensions({ assignment, row }: Listing): WorksheetTime['extensions'] {
    const { deadlines, timeZone } = this.sources;
    const own = assignment.mainNotebooks.flatMap((notebook) => {
      const deadline = this.readWorksheets(notebook).byRow.get(row);
      const due = deadlines?.due.get(notebook) ?? new Date(0);
      return deadline && (deadline.doubt || deadline.until > due) ? { notebook, ...deadline } : [];
    });
    if (own.some(({ doubt }) => doubt)) return undefined;
    return Object.fromEntries(own.map(({ notebook, until }) => [notebook, formatLocalTime(until, timeZone)]));
  }

  private readWorksheets(notebook: string): MoodleDeadlines {
    const cached = this.inMoodle.get(notebook);
    if (cached !== undefined) return cached;
    const { deadlines, moodle } = this.sources;
    const warnings = new Set<string>();
    const rows = moodle
      .filter(({ mainNotebooks }) => mainNotebooks.includes(notebook))
      .flatMap((one) => [
        ...readMoodleDeadlines(one, deadlines?.due.get(notebook), (text) => warnings.add(text)),
      ]);
    const read = { byRow: new Map(rows), warnings: [...warnings] };
    this.inMoodle.set(notebook, read);
    return read;
  }

  private recallExtensions(student: string, notebook: string): Deadline[] {
    const { byName, times, timeZone } = this.sources;
    return listWork(byName.get(student)?.uploads ?? []).flatMap((file) => {
      const remembered = times.findUnlisted(file);
      const text = remembered?.isCertain ? remembered.extensions?.[notebook] : undefined;
      const until =
        text && collectProblem([], () => parseTime(text, 'The extension', { timeZone, warn: () => {} }));
      return until ? { until } : [];
    });
  }
}
