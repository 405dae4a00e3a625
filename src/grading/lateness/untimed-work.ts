/**
 * `onTime` and Canvas's downloads say that work is on time without giving a time. This decides which versions they cover.
 *
 * Say that the teacher lists a notebook under `onTime` after its deadline, and grades it. The setting covers the versions of that
 * run, but not one that Ada hands in a week later.
 *
 * - `onTime` covers the versions that were there when the notebook was first graded with it. If that was before the deadline,
 *   it also covers each student's first version, up to the first run after the deadline.
 * - Canvas does not say which assignment a download is for. If nobody in a download has worked on a notebook that is due later,
 *   it covers the versions of the notebook's first grading, and each student's first version.
 * - Any other download may be a later week's, with the students' whole folders. It covers only a student's first version, and
 *   only if that was there by the notebook's first grading after its deadline. If several downloads of the same students first
 *   bring the notebook in one run, the version must be in all of them. It never covers a copy of work that is marked `LATE`, or
 *   that came outside Canvas.
 */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Deadlines } from '../settings/deadlines.js';
import { listWork, type Submission } from '../submissions/find-submissions.node.js';
import type { GradingLog, ReadonlyLog, Version } from './grading-log.node.js';

export interface UntimedOptions {
  readonly deadlines: Deadlines | null;
  /** The notebooks whose submissions count as on time if they have no time. */
  readonly onTime: readonly string[];
  readonly students: readonly Student<Submission>[];
  /** Whether a notebook is graded in this run. */
  readonly isSelected: (notebook: string) => boolean;
  readonly hasPassed: (due: Date) => boolean;
}

/** A copy of a notebook on which its student has worked. */
interface Work extends Version {
  readonly notebook: string;
}

/** The runs that first graded a notebook with a setting, and that first did so after its deadline. Infinity if none has. */
interface Period {
  readonly first: number;
  readonly last: number;
}

const UNBOUNDED: Period = { first: Infinity, last: Infinity };
const [AHEAD, PASSED] = ['before the deadline', 'after the deadline'];

/** Whether a file is from a Canvas assignment, whose download marks the files that are late. */
export const hasLateMarker = ({ origin }: Submission): boolean =>
  origin?.platform === 'Canvas' && !origin.isQuiz;

/** The periods of a notebook's two settings. */
interface Periods {
  readonly onTime: Period;
  readonly canvas: Period;
}

/** Records in the log that this run grades each notebook before or after its deadline, and returns what the settings then cover. */
export function recordUntimedWork(log: GradingLog, options: UntimedOptions): UntimedWork {
  const { deadlines, onTime, students, isSelected, hasPassed } = options;
  const work = students.flatMap(({ name, uploads }) =>
    listWork(uploads)
      .filter(({ isUntouched }) => !isUntouched)
      .flatMap((file) =>
        file.handouts.map((one) => ({ ...log.findVersion(name, file), notebook: one.name })),
      ),
  );
  const periods = new Map<string, Periods>();
  for (const [notebook, same] of groupBy(work, (one) => one.notebook)) {
    const due = deadlines?.due.get(notebook);
    if (due === undefined || !isSelected(notebook)) continue;
    const recordPeriod = (source: string): Period => {
      const sightings = [
        { source, value: hasPassed(due) ? PASSED : AHEAD, files: same.map(({ file }) => file) },
      ];
      const times = log.previewTimes(sightings);
      log.recordTimes(sightings);
      const [first, latest] = [times[0], times.at(-1)];
      return { first: first?.run ?? Infinity, last: latest?.value === PASSED ? latest.run : Infinity };
    };
    const isListed = onTime.includes(notebook);
    if (!isListed) log.forgetTimes(`onTime ${notebook}`);
    periods.set(notebook, {
      onTime: isListed ? recordPeriod(`onTime ${notebook}`) : UNBOUNDED,
      canvas: recordPeriod(`Canvas ${notebook}`),
    });
  }
  return new UntimedWork(log, deadlines, work, periods);
}

export class UntimedWork {
  private readonly log: ReadonlyLog;
  private readonly deadlines: Deadlines | null;
  private readonly periods: ReadonlyMap<string, Periods>;
  private readonly downloads: ReadonlyMap<string | undefined, readonly Work[]>;

  /** @param periods by notebook */
  constructor(
    log: ReadonlyLog,
    deadlines: Deadlines | null,
    work: readonly Work[],
    periods: UntimedWork['periods'],
  ) {
    this.log = log;
    this.deadlines = deadlines;
    this.periods = periods;
    this.downloads = groupBy(
      work.filter(({ file }) => hasLateMarker(file)),
      ({ file }) => file.origin?.download,
    );
  }

  /** Explains why `onTime` does not cover a version. Returns undefined if it does. */
  explainLaterThanSetting(student: string, { file, run }: Version, notebook: string): string | undefined {
    const { first, last } = this.periods.get(notebook)?.onTime ?? UNBOUNDED;
    const start = this.log.findStart(student, file, notebook);
    return run <= Math.min(last, Math.max(first, start))
      ? undefined
      : 'It came after the work that was first graded with "onTime", and has no time of its own.';
  }

  /**
   * Explains why a version may be late although Canvas does not mark it so. Returns undefined if it is on time.
   *
   * @param files all of the student's
   */
  explainDoubtfulDownload(
    student: string,
    version: Version,
    notebook: string,
    files: readonly Submission[],
  ): string | undefined {
    const { file, run } = version;
    const { deadlines, log } = this;
    const { first, last } = this.periods.get(notebook)?.canvas ?? UNBOUNDED;
    const start = log.findStart(student, file, notebook);
    const own = this.downloads.get(file.origin?.download) ?? [];
    const getDue = (name: string): number => deadlines?.due.get(name)?.getTime() ?? -Infinity;
    // A version that came late, or outside Canvas, comes again with the whole folder of a later week.
    const isCopy = files.some(
      (other) =>
        (other.isLate || !hasLateMarker(other)) &&
        log.isInFile(version, other) &&
        log.findVersion(student, other).run <= log.findVersion(student, file).run,
    );
    const later = own.find(
      (one) => (isCopy || one.run <= run) && getDue(one.notebook) > getDue(notebook),
    )?.notebook;
    if (later === undefined)
      return run <= Math.max(first, start)
        ? undefined
        : 'It came after the version that was first graded, and Canvas does not say when or for which assignment.';
    const doubt = `It may have been handed in with ${later}, which was due later.`;
    if (isCopy || run > Math.min(start, last)) return doubt;
    // The downloads of two sections have no student in common.
    const uploaders = new Set(own.map((one) => one.file.origin?.id));
    const isRival = (one: Work): boolean =>
      one.notebook === notebook && one.run === run && uploaders.has(one.file.origin?.id);
    const hasVersion = (one: Work): boolean =>
      one.file.origin?.id === file.origin?.id && log.isInFile(version, one.file);
    return [...this.downloads.values()].some((other) => other.some(isRival) && !other.some(hasVersion))
      ? `${doubt} Several downloads with this notebook were first graded together, and Canvas does not say which assignment each is for.`
      : undefined;
  }
}
