import { distinct, groupBy } from '../../util/collections.js';
import { fingerprint } from '../marking/fingerprint.node.js';
import {
  addDays,
  countDaysLate,
  type DayRange,
  formatLocalTime,
  isCertainlyBefore,
} from '../settings/calendar.node.js';
import { type Deadlines, differInPenalty } from '../settings/deadlines.js';
import type { Override } from '../settings/override-rows.js';
import { parseTime } from '../settings/parse-time.node.js';
import { collectProblem, type Warn } from '../settings/read-text.node.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import { findTimestamp, type Submission, type SubmittedFile } from '../submissions/find-submissions.node.js';
import type { MoodleAssignment, Participant } from '../submissions/moodle-assignments.node.js';
import type { WorksheetRow } from '../submissions/moodle-worksheet.node.js';
import { type CourseGrade, type GradebookRow, NO_TIME, NO_ZONE } from './gradebook.js';
import { LatenessNotices } from './lateness-notices.js';
import { type Deadline, readMoodleDeadlines } from './moodle-deadlines.node.js';
import type { WorksheetTimes } from './worksheet-times.node.js';

export type Lateness = Pick<CourseGrade, 'late' | 'lateUnknown'>;

export interface LatenessRules {
  readonly deadlines: Deadlines | null;
  readonly timeZone: string | undefined;
  /** The notebooks whose submissions count as on time if they have no time. */
  readonly onTime: readonly string[];
  /** Whether to guess what is uncertain, as releases up to 1.12.0 did. See `keepFinalGrades`. */
  readonly isGuessing: boolean;
  readonly moodle: readonly MoodleAssignment[];
  readonly times: WorksheetTimes;
  /** The file that keeps those times for later runs. */
  readonly recordPath: string | undefined;
  /** For each of a platform's downloads, the number of uploads that have each notebook. */
  readonly downloads: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** Whether a notebook is graded in this run. */
  readonly isSelected: (notebook: string) => boolean;
  readonly warn: Warn;
}

/** A student's row in a worksheet. */
type Listing = Participant & { readonly assignment: MoodleAssignment };

/** The time that a listing gives a file. `submitted` is its text in the worksheet. */
interface ListedTime {
  readonly listing: Listing;
  readonly submitted: string;
  readonly time: Date;
}

/** A student's deadline, with the date on which the notebook is `due` for the class. */
type StudentDeadline = Deadline & { readonly due: Date };

interface Judgement {
  /** The days late, or the least that they can be if there are problems. */
  readonly late: number;
  /** What that rests on. A marker is Canvas's note that a file is late, or the absence of that note. */
  readonly evidence: 'worksheet' | 'timestamp' | 'marker' | 'none';
  /** Why the days late are uncertain. */
  readonly problems: readonly string[];
}

const MISSING_WORKSHEET =
  'An earlier run had Moodle\'s worksheet for this submission, and this one lacks it. List it under "students" in course.json.';

/** Counts the notebooks in each download. Files that are directly among the submissions may be from any assignment. */
export function countDownloads(files: readonly Submission[]): LatenessRules['downloads'] {
  const copies = files.flatMap(({ origin, handouts }) =>
    origin?.platform && origin.download !== '' ? handouts.map(({ name }) => ({ origin, name })) : [],
  );
  const countUploads = (some: typeof copies): number => new Set(some.map(({ origin }) => origin.label)).size;
  const countNotebooks = (some: typeof copies): Map<string, number> =>
    new Map([...groupBy(some, ({ name }) => name)].map(([name, same]) => [name, countUploads(same)]));
  return new Map(
    [...groupBy(copies, ({ origin }) => origin.download)].map(([path, own]) => [path, countNotebooks(own)]),
  );
}

/** Works out how late each submission is and what is not due yet, and remembers what it had to assume. */
export class LatenessJudge {
  private readonly rules: LatenessRules;
  private readonly listings: readonly Listing[];
  /** For each notebook, the deadlines in its worksheets. */
  private readonly moodleDeadlines: Map<string, ReadonlyMap<WorksheetRow, Deadline>>;
  private readonly notices = new LatenessNotices();
  /** The zone by whose calendar days are counted. */
  private readonly zone: string | undefined;
  private now = new Date();

  constructor(rules: LatenessRules, moodleDeadlines: LatenessJudge['moodleDeadlines'] = new Map()) {
    this.moodleDeadlines = moodleDeadlines;
    this.rules = rules;
    this.zone = rules.isGuessing ? 'utc' : rules.timeZone;
    this.listings = rules.moodle.flatMap((assignment) =>
      assignment.participants.map((participant) => ({ ...participant, assignment })),
    );
  }

  /**
   * @param own the student's files
   * @param overrides the student's rows of the overrides file
   */
  judge(
    student: string,
    file: Submission,
    notebook: string,
    own: readonly Submission[],
    overrides: readonly Override[],
  ): Lateness {
    const { deadlines } = this.rules;
    const daysLate = findDecision(overrides, notebook, 'daysLate');
    const due = deadlines?.due.get(notebook);
    if (due === undefined || deadlines === null) {
      if (file.isLate || this.findListings(student, file).some(({ row }) => row.isLate))
        this.notices.unpenalized.get(file.origin?.platform ?? '')?.add(file.path);
      return deadlines === null ? {} : { late: daysLate ?? 0 };
    }
    if (daysLate !== undefined)
      return {
        late: Math.min(daysLate, this.findDaysLateLimit(student, file, notebook, own, overrides, due)),
      };
    const deadline = { due, until: due, ...this.findDeadline(student, notebook, overrides) };
    const { late, problems } = this.judgeByEvidence(student, file, notebook, own, deadline);
    if (problems.length === 0) return { late };
    if (deadlines.lostPerDay > 0) return { late, lateUnknown: problems.join(' ') };
    this.rules.warn(`${file.path} has no late penalty, and its days late are unknown. ${problems.join(' ')}`);
    return {};
  }

  /** Returns a judge that never warns, and whose assumptions this one does not report. */
  copyQuietly(): LatenessJudge {
    return new LatenessJudge({ ...this.rules, warn: () => {} }, new Map(this.moodleDeadlines));
  }

  /** Whether a student's deadline is still ahead. Call it once the submissions have been judged. */
  isAhead(student: string, notebook: string, overrides: readonly Override[]): boolean {
    const deadline = this.findDeadline(student, notebook, overrides);
    return deadline !== undefined && isCertainlyBefore(this.now, deadline.until, this.zone);
  }

  /** Explains why a deadline that is not certainly ahead may be. Returns undefined if it has passed. */
  explainOpenDeadline(student: string, notebook: string, overrides: readonly Override[]): string | undefined {
    const deadline = this.findDeadline(student, notebook, overrides);
    if (deadline === undefined || findDecision(overrides, notebook, 'daysLate') !== undefined)
      return undefined;
    const { until, doubt } = deadline;
    const hasPassed = (time: Date | undefined): boolean =>
      time !== undefined && isCertainlyBefore(time, this.now, this.zone);
    if (doubt !== undefined && !hasPassed(doubt.latest)) return doubt.reason;
    return hasPassed(until) ? undefined : NO_ZONE;
  }

  /**
   * Hashes the settings and times that a grade's lateness rests on.
   *
   * @param own the student's files
   */
  fingerprintTiming(grade: CourseGrade, own: readonly Submission[], overrides: readonly Override[]): string {
    const { deadlines, onTime, timeZone } = this.rules;
    const { student, notebook, late } = grade;
    const deadline = this.findDeadline(student, notebook, overrides);
    if (deadline === undefined || !deadlines?.due.has(notebook)) return '';
    const file = own.find(({ path }) => path === grade.file);
    const times = file && [
      findTimestamp(file, own)?.text,
      ...this.findListings(student, file).flatMap((listing) => this.findTime(listing, file) ?? []),
    ];
    const settings = [deadlines.freeDays, deadlines.lostPerDay, onTime.includes(notebook)];
    return fingerprint([formatLocalTime(deadline.until, timeZone), settings, times, late]);
  }

  private countDays(due: Date, time: Date): DayRange {
    return countDaysLate(due, time, this.zone);
  }

  private affectsPenalty({ least, most }: DayRange): boolean {
    const { deadlines } = this.rules;
    return deadlines !== null && differInPenalty(deadlines, least, most);
  }

  /** Counts the days late under the latest possible deadline, and adds to `problems` if they may be more. */
  private countLeastDaysLate({ until, doubt }: Deadline, time: Date, problems: string[]): number {
    const days = this.countDays(until, time);
    const extended = doubt === undefined ? Infinity : this.countDays(doubt.latest ?? time, time).least;
    if (doubt !== undefined && extended < days.least) problems.push(doubt.reason);
    else if (this.affectsPenalty(days)) problems.push(NO_ZONE);
    return Math.min(days.least, extended);
  }

  /** A student can put any file into an upload. */
  private findStamp(file: Submission, own: readonly Submission[]): SubmittedFile | undefined {
    return file.origin?.platform && !this.rules.isGuessing ? undefined : findTimestamp(file, own);
  }

  /** Whether a submission's time is in the future. The guess is that the clock is behind, unless a student may have written the time. */
  private isInFuture(time: Date, isTrusted: boolean): boolean {
    if (!isCertainlyBefore(this.now, time, this.zone)) return false;
    if (this.rules.isGuessing && isTrusted) this.now = time;
    return !this.rules.isGuessing;
  }

  private findListings(student: string, file: Submission): Listing[] {
    return this.listings.filter(
      (one) => one.student.name === student && one.uploads.some(({ files }) => files.includes(file)),
    );
  }

  /** Returns the file's own time, or else that in the student's row, which may be the time of another upload. */
  private findTime(listing: Listing, file: Submission): string | undefined {
    return this.rules.times.find(listing, file) ?? listing.row.submitted;
  }

  /**
   * Finds the limit on the days late that the teacher can enter for a file. They are meant for the latest version, so a file
   * keeps its own known days if another version is later, or may be. Otherwise the limit is Infinity.
   */
  private findDaysLateLimit(
    student: string,
    file: Submission,
    notebook: string,
    own: readonly Submission[],
    overrides: readonly Override[],
    due: Date,
  ): number {
    const others = own.filter((one) => one !== file && one.handouts.some(({ name }) => name === notebook));
    if (others.length === 0) return Infinity;
    // Do not report what the teacher has settled as an assumption.
    const quiet = this.copyQuietly();
    const deadline = { due, until: due, ...quiet.findDeadline(student, notebook, overrides) };
    const countKnownDays = (version: Submission): number => {
      const { late, evidence, problems } = quiet.judgeByEvidence(student, version, notebook, own, deadline);
      const hasEvidence =
        evidence === 'marker' ? this.isLastDueInDownload(version, notebook, own) : evidence !== 'none';
      return hasEvidence && problems.length === 0 ? late : Infinity;
    };
    const days = countKnownDays(file);
    return others.some((other) => countKnownDays(other) > days) ? days : Infinity;
  }

  /** Canvas's marker is about the assignment of the download, which may be that of any notebook in it. */
  private isLastDueInDownload({ origin }: Submission, notebook: string, own: readonly Submission[]): boolean {
    if (origin === null) return false;
    const { downloads, deadlines } = this.rules;
    const neighbours = [
      ...(downloads.get(origin.download)?.keys() ?? []),
      ...own
        .filter((one) => one.origin?.download === origin.download)
        .flatMap(({ handouts }) => handouts.map(({ name }) => name)),
    ];
    const getDueTime = (name: string): number => deadlines?.due.get(name)?.getTime() ?? Infinity;
    return neighbours.every((name) => getDueTime(name) <= getDueTime(notebook));
  }

  /** Finds the notebook that a file's download is for, if that is due after `until` and the file is a stray copy of another. */
  private findLaterAssignment({ origin }: Submission, notebook: string, until: Date): string | undefined {
    const { downloads, deadlines } = this.rules;
    const own = downloads.get(origin?.download ?? '');
    const copies = own?.get(notebook);
    if (own === undefined || copies === undefined) return undefined;
    // One folder may hold all the weeks, including a notebook that few students handed in.
    if (![...downloads.values()].some((other) => other !== own && (other.get(notebook) ?? 0) >= copies))
      return undefined;
    // The margin is for a class that hands in whole folders, of which a few lack this week's notebook.
    return [...own].find(
      ([name, count]) => 3 * copies <= 2 * count && (deadlines?.due.get(name) ?? until) > until,
    )?.[0];
  }

  /** Finds a student's deadline, with the extension from the overrides or else from Moodle. */
  private findDeadline(
    student: string,
    notebook: string,
    overrides: readonly Override[],
  ): Deadline | undefined {
    const { deadlines, moodle, warn } = this.rules;
    const due = deadlines?.due.get(notebook);
    const extension = findDecision(overrides, notebook, 'extension');
    if (extension instanceof Date) return { until: extension };
    if (extension !== undefined) return due && { until: addDays(due, extension, this.zone) };
    const byRow =
      this.moodleDeadlines.get(notebook) ??
      new Map(
        moodle
          .filter(({ mainNotebooks }) => mainNotebooks.includes(notebook))
          .flatMap((assignment) => [...readMoodleDeadlines(assignment, due, warn)]),
      );
    this.moodleDeadlines.set(notebook, byRow);
    const own = this.listings
      .filter((one) => one.student.name === student)
      .flatMap(({ row }) => byRow.get(row) ?? []);
    if (own.length === 0) return due && { until: due };
    return {
      until: own.reduce(
        (latest, { until }) => (until.getTime() > latest.getTime() ? until : latest),
        due ?? new Date(0),
      ),
      doubt: own.find(({ doubt }) => doubt)?.doubt,
    };
  }

  /** Judges a file by the best record of when it was handed in. */
  private judgeByEvidence(
    student: string,
    file: Submission,
    notebook: string,
    own: readonly Submission[],
    deadline: StudentDeadline,
  ): Judgement {
    const listings = this.findListings(student, file);
    if (listings.length === 0 && this.rules.times.wasListed(file)) {
      const remembered = this.rules.times.findUnlisted(file);
      // Only the worksheet has the extensions, so a late file cannot be judged without it.
      const isOnTime = remembered !== undefined && this.countDays(deadline.until, remembered).most === 0;
      return { late: 0, evidence: 'worksheet', problems: isOnTime ? [] : [MISSING_WORKSHEET] };
    }
    if (this.rules.isGuessing && listings.every(({ assignment }) => assignment.worksheet.startsWithGuest))
      return this.judgeByTimestamp(file, notebook, own, deadline);
    const isByWorksheet =
      listings.some((one) => this.findTime(one, file) !== undefined) ||
      (listings.length > 0 && this.findStamp(file, own) === undefined);
    if (!isByWorksheet) return this.judgeByTimestamp(file, notebook, own, deadline);
    const problems: string[] = [];
    const late = this.countDaysByWorksheet(file, notebook, listings, deadline, problems);
    return { late, evidence: 'worksheet', problems };
  }

  private judgeByTimestamp(
    file: Submission,
    notebook: string,
    own: readonly Submission[],
    deadline: StudentDeadline,
  ): Judgement {
    const { due, until } = deadline;
    const problems: string[] = [];
    const stamp = this.findStamp(file, own);
    const time =
      stamp &&
      collectProblem(file.isLate ? [] : problems, () =>
        parseTime(stamp.text, `The time in ${stamp.path}`, this.rules),
      );
    if (time !== undefined && (!file.isLate || time > due)) {
      if (this.isInFuture(time, file.origin?.platform === undefined)) {
        problems.push(`The time in ${stamp?.path} is in the future. Correct it, or this computer's clock.`);
        return { late: 0, evidence: 'timestamp', problems };
      }
      const late = this.countLeastDaysLate(deadline, time, problems);
      return { late, evidence: 'timestamp', problems };
    }
    if (file.isLate) {
      problems.push('Canvas marks this submission as late, but does not say by how much.');
      return { late: until > due ? 0 : 1, evidence: 'marker', problems };
    }
    const later = this.findLaterAssignment(file, notebook, until);
    if (later !== undefined) {
      problems.push(`It seems to have been handed in with ${later}, which was due later.`);
      return { late: 0, evidence: 'none', problems };
    }
    // In the download of a Canvas assignment, the absence of the marker means on time.
    const isMarked = file.origin?.platform === 'Canvas' && !file.origin.isQuiz;
    const isSettled = isMarked || this.rules.onTime.includes(notebook) || this.rules.isGuessing;
    // The work was handed in by now at the latest.
    const days = { least: 0, most: this.countDays(until, this.now).most };
    if (stamp === undefined && !isSettled && this.affectsPenalty(days)) problems.push(NO_TIME);
    return { late: 0, evidence: isMarked ? 'marker' : 'none', problems };
  }

  /** Returns the days late, or the least that they can be if it adds to `problems`. */
  private countDaysByWorksheet(
    file: Submission,
    notebook: string,
    listings: readonly Listing[],
    deadline: StudentDeadline,
    problems: string[],
  ): number {
    const { due, until } = deadline;
    const { timeZone, times, recordPath } = this.rules;
    const listing =
      listings.find((one) => this.findTime(one, file) !== undefined) ?? (listings[0] as Listing);
    const { path } = listing.assignment.worksheet;
    const { line } = listing.row;
    const submitted = this.findTime(listing, file);
    if (submitted === undefined) {
      problems.push(
        `Line ${line} of ${path} has no time for this submission, which may have arrived after the worksheet was downloaded. Download the worksheet again.`,
      );
      return 0;
    }
    // One assignment may have two worksheets, of which the later has a new file's time.
    const current = listings.find(({ row }) => times.isSame(row.submitted, submitted));
    const source = current
      ? `The time in line ${line} of ${path}`
      : `The time of ${file.path} in ${recordPath}`;
    const time = collectProblem(problems, () => parseLocalizedTime(submitted, source, timeZone));
    if (time === undefined) return 0;
    if (this.isInFuture(time, true)) {
      problems.push(
        `${source} is in the future. Check this computer's clock, and that "timeZone" in course.json is that of your Moodle profile.`,
      );
      return 0;
    }
    const doubt = this.explainDoubtfulTime(file, listings, { listing, submitted, time }, until);
    if (doubt !== undefined) {
      problems.push(doubt);
      return 0;
    }

    const late = this.countDays(until, time).most;
    const least = this.countLeastDaysLate(deadline, time, problems);
    const student = listing.student.name;
    const version = { student, notebook, file: file.path };
    if (current === undefined) this.notices.addRemembered(version, submitted);
    else if (least === late && (current.row.isLate ? time <= due : late > 0))
      this.notices.addDisputed(version);
    if (listings.some((one) => times.isAheadOfFiles(one))) this.notices.outdatedDownload.add(student);
    if (least > 0 && times.hasLostVersion(listing, submitted)) this.notices.replacedDownload.add(student);
    return least;
  }

  /** Explains why a time does not settle how late a file is. Returns undefined if it does. */
  private explainDoubtfulTime(
    file: Submission,
    listings: readonly Listing[],
    { listing, submitted, time }: ListedTime,
    until: Date,
  ): string | undefined {
    const { deadlines, times, recordPath, isSelected } = this.rules;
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
    if (mayBeAnotherWeek || distinct(listings.map((one) => this.findTime(one, file))).length > 1)
      return `The time in ${path} may be that of another submission. Grade one notebook with --notebook, and give only its latest worksheet.`;

    if (times.find(listing, file) === undefined) {
      this.notices.outdatedWorksheet.add(listing.student.name);
      return `${file.path} is new or has changed, but line ${listing.row.line} of ${path} still has the time of an earlier upload. Download the worksheet again. If it is current, the earlier file has the wrong time: correct that under "worksheetTimes" in ${recordPath}. Enter the days late only if you changed the file yourself, or a group handed it in with another week's work.`;
    }

    const late = this.countDays(until, time).most;
    const earlier = listings.find(
      (one) => this.countDays(until, times.findEarlierTime(one) ?? time).most < late,
    );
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

  /** @param attempts the attempts of the whole class, in all versions */
  reportAssumptions(attempts: readonly GradebookRow[]): void {
    this.notices.report(attempts, this.rules.recordPath, this.rules.warn);
  }
}

/** A row about the notebook outranks one about all notebooks. */
const findDecision = <Key extends 'daysLate' | 'extension'>(
  overrides: readonly Override[],
  notebook: string,
  key: Key,
): Override[Key] | undefined =>
  [notebook, undefined]
    .flatMap((name) => overrides.filter((row) => row.notebook === name))
    .find((row) => row[key] !== undefined)?.[key];
