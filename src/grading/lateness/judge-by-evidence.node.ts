/**
 * Counts a version's days late from the best evidence of when it was handed in:
 *
 * 1. Moodle's worksheet, of this run or remembered from an earlier one;
 * 2. a `timestamp.txt` that the teacher has put beside it;
 * 3. Canvas's marker on late files, or the course's `onTime`, which give no time.
 *
 * Evidence counts only for the versions that were there when it was first graded. Say that Ada's `timestamp.txt` is on time, and
 * she replaces her notebook a week after the deadline. Her unchanged answers get `{ late: 0, problems: [] }`. A changed one also
 * gets 0, as the least that it can be, with the problem that it came after that time.
 */
import { distinct } from '../../util/algorithms/collections.js';
import { NO_TIME, NO_ZONE } from '../gradebook/gradebook.js';
import { countDaysLate, type DayRange, isCertainlyBefore } from '../settings/calendar.node.js';
import { differInPenalty } from '../settings/deadlines.js';
import { parseTime } from '../settings/parse-time.node.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import { listWork, type Submission, type SubmittedFile } from '../submissions/find-submissions.node.js';
import type { Listing } from '../submissions/moodle-assignments.node.js';
import { collectProblem } from '../text/read-text.node.js';
import type { Sighting, Version } from './grading-log.node.js';
import type { Assumption } from './lateness-notices.js';
import type { Deadline } from './moodle-deadlines.node.js';
import {
  findListedTime,
  findListings,
  findStampedTime,
  findTrustedStamp,
  sightStamp,
  type Timing,
} from './timing.node.js';
import { hasLateMarker } from './untimed-work.js';

/** What one judgement has come across, for its caller to record and report. */
export interface Notes {
  /** The times that it rests on. */
  readonly sightings: Sighting[];
  readonly assumptions: Assumption[];
  readonly warnings: string[];
}

/** One question about a student's copies of a notebook. */
export interface Inquiry {
  readonly timing: Timing;
  readonly student: string;
  readonly notebook: string;
  /** All of the student's files. */
  readonly own: readonly Submission[];
  /** The student's deadline, with the date on which the notebook is `due` for the class. */
  readonly deadline: Deadline & { readonly due: Date };
  readonly notes: Notes;
}

export interface Estimate {
  /** The days late, or the least that they can be if there are problems. */
  readonly late: number;
  /** Why the days late are uncertain. */
  readonly problems: readonly string[];
}

/** What an estimate rests on. A marker is Canvas's note that a file is late, or the absence of that note. */
type Evidence = 'worksheet' | 'timestamp' | 'marker' | 'none';

/** The time that a listing gives a file. `submitted` is its text in the worksheet. */
interface ListedTime {
  readonly listing: Listing;
  readonly submitted: string;
  readonly time: Date;
}

const MISSING_WORKSHEET =
  'An earlier run had Moodle\'s worksheet for this submission, and this one lacks it. List it under "students" in course.json.';

export function judgeByEvidence(
  inquiry: Inquiry,
  version: Version,
): Estimate & { readonly evidence: Evidence } {
  const { timing, student, own } = inquiry;
  const { file } = version;
  const listings = findListings(timing, student, file);
  if (listings.length === 0 && timing.times.wasListed(file))
    return { evidence: 'worksheet', ...judgeByRememberedTime(inquiry, version) };
  const stamp = findTrustedStamp(file, own);
  const hasListedTime = listings.some((one) => findListedTime(timing, one, file) !== undefined);
  if (hasListedTime || (listings.length > 0 && stamp === undefined))
    return { evidence: 'worksheet', ...judgeByWorksheet(inquiry, version, listings) };
  if (stamp !== undefined) return { evidence: 'timestamp', ...judgeByTimestamp(inquiry, version, stamp) };
  const evidence = file.isLate || hasLateMarker(file) ? 'marker' : 'none';
  return { evidence, ...judgeWithoutTime(inquiry, version) };
}

function judgeByWorksheet(inquiry: Inquiry, version: Version, listings: readonly Listing[]): Estimate {
  const { timing, student, notebook, own, deadline, notes } = inquiry;
  const { timeZone, times, log, recordPath } = timing;
  const { file } = version;

  // Read the file's time.
  const listing =
    listings.find((one) => findListedTime(timing, one, file) !== undefined) ?? (listings[0] as Listing);
  const { path } = listing.assignment.worksheet;
  const { line } = listing.row;
  const submitted = findListedTime(timing, listing, file);
  if (submitted === undefined)
    return leaveOpen(
      `Line ${line} of ${path} has no time for this submission, which may have arrived after the worksheet was downloaded. Download the worksheet again.`,
    );
  // One assignment may have two worksheets, of which the later has a new file's time.
  const current = listings.find(({ row }) => times.isSame(row.submitted, submitted));
  const source = current
    ? `The time in line ${line} of ${path}`
    : `The time of ${file.path} in ${recordPath}`;
  const problems: string[] = [];
  const time = collectProblem(problems, () => parseLocalizedTime(submitted, source, timeZone));
  if (time === undefined) return leaveOpen(...problems);
  if (isInFuture(timing, time))
    return leaveOpen(
      `${source} is in the future. Check this computer's clock, and that "timeZone" in course.json is that of your Moodle profile.`,
    );
  const doubt = explainDoubtfulTime(inquiry, file, listings, { listing, submitted, time });
  if (doubt !== undefined) return leaveOpen(doubt);

  // Count its days, and note what the teacher should check.
  const estimate = estimateDays(inquiry, time);
  const { most } = countDays(inquiry, time);
  const copy = { student, notebook, file: file.path };
  if (current === undefined) notes.assumptions.push({ kind: 'remembered time', copy, time: submitted });
  else if (estimate.late === most && (current.row.isLate ? time <= deadline.due : most > 0))
    notes.assumptions.push({ kind: 'disputed', copy });
  if (listings.some((one) => times.isAheadOfFiles(one)))
    notes.assumptions.push({ kind: 'outdated download', student });

  // An answer that was already in a replaced upload keeps that upload's time.
  const lost =
    estimate.late > 0 ? times.listLostFiles(listing.row.id, listWork(listing.uploads), submitted) : [];
  if (lost.length > 0) notes.assumptions.push({ kind: 'replaced download', student });
  const first = lost.find(({ checksum }) => log.cameWith(student, version, checksum, own));
  if (first === undefined) return estimate;
  const earlier = estimateDays(inquiry, first.time);
  return { late: earlier.late, problems: [...estimate.problems, ...earlier.problems] };
}

/** Explains why a time does not settle how late a file is. Returns undefined if it does. */
function explainDoubtfulTime(
  inquiry: Inquiry,
  file: Submission,
  listings: readonly Listing[],
  { listing, submitted, time }: ListedTime,
): string | undefined {
  const { timing, notes } = inquiry;
  const { deadlines, times, recordPath, isSelected } = timing;
  const { path } = listing.assignment.worksheet;
  const copies = listing.uploads
    .flatMap(({ files }) => files)
    .filter(({ handouts }) => handouts.some(({ name }) => isSelected(name)));
  const count = (key: (copy: Submission) => unknown): number => new Set(copies.map(key)).size;
  const isOneDownload = count(({ origin }) => origin?.download) === 1;
  // A group has the same id in every assignment, so its folder does not say which worksheet is meant.
  const mayBeAnotherWeek =
    listing.uploads.some(({ group }) => group !== undefined) &&
    !(isOneDownload && file.origin?.download !== '') &&
    count(({ handouts }) => deadlines?.due.get(handouts[0]?.name ?? '')?.getTime()) > 1;
  if (mayBeAnotherWeek || distinct(listings.map((one) => findListedTime(timing, one, file))).length > 1)
    return `The time in ${path} may be that of another submission. Grade one notebook with --notebook, and give only its latest worksheet.`;

  if (times.find(listing, file) === undefined) {
    notes.assumptions.push({ kind: 'outdated worksheet', student: listing.student.name });
    return `${file.path} is new or has changed, but line ${listing.row.line} of ${path} still has the time of an earlier upload. Download the worksheet again. If it is current, the earlier file has the wrong time: correct that under "worksheetTimes" in ${recordPath}. Enter the days late only if you changed the file yourself, or a group handed it in with another week's work.`;
  }

  const late = countDays(inquiry, time).most;
  const earlier = listings.find((one) => countDays(inquiry, times.findEarlierTime(one) ?? time).most < late);
  if (earlier !== undefined) {
    const { row, assignment } = earlier;
    return `${file.path} was first graded with the time "${submitted}", but line ${row.line} of ${assignment.worksheet.path} has "${row.submitted}", and no resubmission makes a time earlier. If that worksheet is outdated or from another time zone, download it again. If it is right, replace "${submitted}" with "${row.submitted}" for each of this student's files under "worksheetTimes" in ${recordPath}.`;
  }

  const isBehind = listings.some((one) => times.isAheadOfFiles(one));
  if ((late > 0 || isBehind) && times.isShared(listing, copies, submitted)) {
    const remedy = recordPath
      ? ` Before you enter any days late, which would apply to all, correct the files' times under "worksheetTimes" in ${recordPath}.`
      : '';
    return `Several downloads were first graded together, and the worksheet had only one time for them.${remedy}`;
  }
  return undefined;
}

/** Judges a file that only an earlier run's worksheet has listed. */
function judgeByRememberedTime(inquiry: Inquiry, version: Version): Estimate {
  const { timing, student, own } = inquiry;
  const { times, log } = timing;
  const remembered = times.findUnlisted(version.file);
  if (!remembered?.isCertain || isInFuture(timing, remembered.instant)) {
    const isOnTime = remembered !== undefined && countDays(inquiry, remembered.instant).most === 0;
    return isOnTime ? ON_TIME : leaveOpen(MISSING_WORKSHEET);
  }
  const first = times
    .listLostFiles(remembered.participant, own, remembered.time)
    .find(({ checksum }) => log.cameWith(student, version, checksum, own));
  return estimateDays(inquiry, first?.time ?? remembered.instant);
}

function judgeByTimestamp(inquiry: Inquiry, version: Version, stamp: SubmittedFile): Estimate {
  const { timing, student, own, notes } = inquiry;
  const sighting = sightStamp(timing, student, version.file, stamp, own);
  if (sighting) notes.sightings.push(sighting);
  const text = sighting ? findStampedTime(timing, student, version, notes.sightings) : (stamp.text ?? '');

  const source = `The time in ${stamp.path}`;
  const context = { timeZone: timing.timeZone, warn: (warning: string) => notes.warnings.push(warning) };
  const problems: string[] = [];
  const time = collectProblem(problems, () => parseTime(text ?? stamp.text, source, context));
  if (time === undefined) return leaveOpen(...problems);
  if (isInFuture(timing, time))
    return leaveOpen(`${source} is in the future. Correct it, or this computer's clock.`);
  const estimate = estimateDays(inquiry, time);
  if (text !== undefined || !mayBeLater(inquiry, version, estimate.late)) return estimate;
  const problem = `It came after the work that was first graded with ${stamp.path}. Put its own time into that file; the earlier work keeps the old one.`;
  return { late: estimate.late, problems: [...estimate.problems, problem] };
}

function judgeWithoutTime(inquiry: Inquiry, version: Version): Estimate {
  const { timing, student, notebook, own, deadline } = inquiry;
  const { onTime, untimed } = timing;
  if (version.file.isLate) {
    const problems = ['Canvas marks this submission as late, but does not say by how much.'];
    return { late: deadline.until > deadline.due ? 0 : 1, problems };
  }
  if (!mayBeLater(inquiry, version, 0)) return ON_TIME;
  const isMarked = hasLateMarker(version.file);
  if (!isMarked && !onTime.includes(notebook)) return leaveOpen(NO_TIME);
  const problem = isMarked
    ? untimed.explainDoubtfulDownload(student, version, notebook, own)
    : untimed.explainLaterThanSetting(student, version, notebook);
  return problem === undefined ? ON_TIME : leaveOpen(problem);
}

const ON_TIME: Estimate = { late: 0, problems: [] };

const leaveOpen = (...problems: string[]): Estimate => ({ late: 0, problems });

/** Counts the days late under the latest possible deadline, with a problem if they may be more. */
function estimateDays(inquiry: Inquiry, time: Date): Estimate {
  const { timing, deadline } = inquiry;
  const { doubt } = deadline;
  const days = countDays(inquiry, time);
  const extended = doubt ? countDaysLate(doubt.latest ?? time, time, timing.timeZone).least : Infinity;
  if (doubt && extended < days.least) return { late: extended, problems: [doubt.reason] };
  return { late: days.least, problems: affectsPenalty(timing, days) ? [NO_ZONE] : [] };
}

/** Whether a version may deserve a larger penalty than that for `least` days. It was handed in by the time it was first seen. */
function mayBeLater(inquiry: Inquiry, version: Version, least: number): boolean {
  const { most } = countDays(inquiry, inquiry.timing.log.getLatestTime(version));
  return most > least && affectsPenalty(inquiry.timing, { least, most });
}

/** Returns a range, because the days may depend on a time zone that the course does not name. */
const countDays = ({ timing, deadline }: Inquiry, time: Date): DayRange =>
  countDaysLate(deadline.until, time, timing.timeZone);

const affectsPenalty = ({ deadlines }: Timing, { least, most }: DayRange): boolean =>
  deadlines !== null && differInPenalty(deadlines, least, most);

const isInFuture = ({ now, timeZone }: Timing, time: Date): boolean => isCertainlyBefore(now, time, timeZone);
