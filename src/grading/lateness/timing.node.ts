/**
 * What one run knows about when work was due and handed in, and how to look up a file's time in it.
 *
 * A time is a student's row in Moodle's worksheet, called a listing, or a `timestamp.txt` beside the file, called a stamp. For
 * `ada/04.ipynb`, `findTrustedStamp` finds `ada/timestamp.txt`. If that said Monday when the file was first graded, and was changed
 * to Friday along with a second version, `findStampedTime` returns Monday for the first version and Friday for the second.
 */
import type { CourseGrade } from '../gradebook/gradebook.js';
import { formatLocalTime, isCertainlyBefore } from '../settings/calendar.node.js';
import type { DeadlineSettings } from '../settings/notebook-names.js';
import { parseTime } from '../settings/parse-time.node.js';
import {
  findTimestamp,
  listWork,
  type Submission,
  type SubmittedFile,
} from '../submissions/find-submissions.node.js';
import type { Listing } from '../submissions/moodle-assignments.node.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { collectProblem } from '../text/read-text.node.js';
import { findVouchingTime, type ReadonlyLog, type Sighting, type Version } from './grading-log.node.js';
import type { Deadline } from './moodle-deadlines.node.js';
import type { StudentDeadlines } from './student-deadlines.node.js';
import type { UntimedWork } from './untimed-work.js';
import type { WorksheetTimes } from './worksheet-times.node.js';

export interface Timing extends DeadlineSettings {
  readonly timeZone: string | undefined;
  readonly now: Date;
  readonly studentDeadlines: StudentDeadlines;
  /** The rows of this run's worksheets. */
  readonly listings: readonly Listing[];
  readonly times: WorksheetTimes;
  /** The file that keeps those times for later runs. */
  readonly recordPath: string | undefined;
  readonly log: ReadonlyLog;
  readonly untimed: UntimedWork;
  /** Whether a notebook is graded in this run. */
  readonly isSelected: (notebook: string) => boolean;
}

export const findListings = ({ listings }: Timing, student: string, file: Submission): Listing[] =>
  listings.filter(
    (one) => one.student.name === student && one.uploads.some(({ files }) => files.includes(file)),
  );

/** Returns the file's own time, or else that in the student's row, which may be the time of another upload. */
export const findListedTime = ({ times }: Timing, listing: Listing, file: Submission): string | undefined =>
  times.find(listing, file) ?? listing.row.submitted;

/** Ignores the stamp in a platform's upload, into which a student can put any file. */
export const findTrustedStamp = (file: Submission, own: readonly Submission[]): SubmittedFile | undefined =>
  file.origin?.platform ? undefined : findTimestamp(file, own);

/**
 * Describes a file's stamp for the log. Returns undefined if its time is unreadable or in the future: no version keeps a time that
 * has to be corrected.
 *
 * @param own all of the student's files
 */
export function sightStamp(
  { now, timeZone }: Timing,
  student: string,
  file: Submission,
  stamp: SubmittedFile,
  own: readonly Submission[],
): Sighting | undefined {
  const { path, text = '' } = stamp;
  const time = collectProblem([], () => parseTime(text, path, { timeZone, warn: () => {} }));
  if (time === undefined || isCertainlyBefore(now, time, timeZone)) return undefined;
  return {
    source: path,
    value: text,
    files: listWork([{ files: own }]).filter((one) => findTimestamp(one, own) === stamp),
    // The teacher may have renamed or copied the folder.
    alias: fingerprint([student, file.handouts.map(({ name }) => name), text]),
  };
}

/**
 * Returns the text with which a stamp vouches for a version, or undefined if the version came later.
 *
 * @param sightings those that are not in the log yet. The last is the stamp's.
 */
export function findStampedTime(
  { log }: Timing,
  student: string,
  version: Version,
  sightings: readonly Sighting[],
): string | undefined {
  const versions = log.listVersions(student, sightings.at(-1)?.files ?? []);
  return findVouchingTime(log.previewTimes(sightings), version, versions);
}

/** Describes the stamp that goes into `fingerprintTiming`. Unlike a judgement, that also covers one in a platform's upload. */
export function sightHashedStamp(
  timing: Timing,
  { student, notebook, file: path }: CourseGrade,
  own: readonly Submission[],
): Sighting | undefined {
  const file = timing.deadlines?.due.has(notebook) ? own.find((one) => one.path === path) : undefined;
  const stamp = file && findTimestamp(file, own);
  return stamp && sightStamp(timing, student, file, stamp, own);
}

/**
 * Hashes the settings and times that a grade's lateness rests on. Returns '' if its notebook has no deadline.
 *
 * @param own the student's files
 * @param deadline the student's
 */
export function fingerprintTiming(
  timing: Timing,
  grade: CourseGrade,
  own: readonly Submission[],
  deadline: Deadline | undefined,
): string {
  const { deadlines, onTime, timeZone, log } = timing;
  const { student, notebook, late } = grade;
  if (deadline === undefined || !deadlines?.due.has(notebook)) return '';
  const listTimes = (file: Submission): (string | undefined)[] => {
    const stamp = findTimestamp(file, own);
    const sighting = sightHashedStamp(timing, grade, own);
    const stamped = sighting
      ? (findStampedTime(timing, student, log.findVersion(student, file), [sighting]) ?? stamp?.text)
      : stamp && (stamp.text ?? '');
    const listings = findListings(timing, student, file);
    const listed =
      listings.length > 0
        ? listings.map((listing) => findListedTime(timing, listing, file))
        : [timing.times.findUnlisted(file)?.time];
    return [stamped, ...listed.filter((time) => time !== undefined)];
  };
  const file = own.find(({ path }) => path === grade.file);
  const settings = [deadlines.freeDays, deadlines.lostPerDay, onTime.includes(notebook)];
  return fingerprint([formatLocalTime(deadline.until, timeZone), settings, file && listTimes(file), late]);
}

/** Returns the time in the worksheet's row for the file of a grade. */
export function findLastUpload(
  timing: Timing,
  { student, file: path }: CourseGrade,
  own: readonly Submission[],
): string | undefined {
  const file = own.find((one) => one.path === path);
  return file && findListings(timing, student, file).at(-1)?.row.submitted;
}
