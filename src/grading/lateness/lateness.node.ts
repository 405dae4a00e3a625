import { formatQuantity } from '../../figures/core/format-text.js';
import { distinct } from '../../util/algorithms/collections.js';
import type { WorksheetRow } from '../downloads/moodle-worksheet.node.js';
import {
  type Attempt,
  type CourseGrade,
  type GradebookRow,
  type Lateness,
  NO_TIME,
  NO_ZONE,
} from '../gradebook/gradebook.js';
import type { Student } from '../roster/identify-students.node.js';
import {
  addDays,
  countDaysLate,
  type DayRange,
  formatLocalTime,
  isCertainlyBefore,
} from '../settings/calendar.node.js';
import { type Deadlines, differInPenalty } from '../settings/deadlines.js';
import { formatRowKey, type Override, parseRowKey } from '../settings/override-rows.js';
import { parseTime } from '../settings/parse-time.node.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import {
  findTimestamp,
  listWork,
  type Submission,
  type SubmittedFile,
} from '../submissions/find-submissions.node.js';
import type { MoodleAssignment, Participant } from '../submissions/moodle-assignments.node.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { collectProblem, type Warn } from '../text/read-text.node.js';
import { findVouchingTime, type GradingLog, type Version } from './grading-log.node.js';
import { LatenessNotices } from './lateness-notices.js';
import { type Deadline, readMoodleDeadlines } from './moodle-deadlines.node.js';
import { hasLateMarker, type UntimedWork } from './untimed-work.js';
import type { WorksheetTimes } from './worksheet-times.node.js';

export interface LatenessRules {
  readonly deadlines: Deadlines | null;
  readonly timeZone: string | undefined;
  /** The notebooks whose submissions count as on time if they have no time. */
  readonly onTime: readonly string[];
  readonly moodle: readonly MoodleAssignment[];
  readonly times: WorksheetTimes;
  /** The file that keeps those times for later runs. */
  readonly recordPath: string | undefined;
  readonly log: GradingLog;
  readonly untimed: UntimedWork;
  readonly byName: ReadonlyMap<string, Student<Submission>>;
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

/** A student's copies of a notebook. */
interface Sheet {
  readonly student: string;
  readonly notebook: string;
  /** All of the student's files. */
  readonly own: readonly Submission[];
  readonly deadline: StudentDeadline;
}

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

/** Works out how late each submission is and what is not due yet, and remembers what it had to assume. */
export class LatenessJudge {
  private readonly rules: LatenessRules;
  private readonly listings: readonly Listing[];
  /** For each notebook, the deadlines in its worksheets. */
  private readonly moodleDeadlines: Map<string, ReadonlyMap<WorksheetRow, Deadline>>;
  private readonly notices = new LatenessNotices();
  private readonly now = new Date();

  constructor(rules: LatenessRules, moodleDeadlines: LatenessJudge['moodleDeadlines'] = new Map()) {
    this.moodleDeadlines = moodleDeadlines;
    this.rules = rules;
    this.listings = rules.moodle.flatMap((assignment) =>
      assignment.participants.map((participant) => ({ ...participant, assignment })),
    );
  }

  /**
   * @param own the student's files
   * @param overrides the student's rows of the overrides file
   * @param attempt an answer in the file. It keeps the time of an earlier file in which it was the same.
   */
  judge(
    student: string,
    file: Submission,
    notebook: string,
    own: readonly Submission[],
    overrides: readonly Override[],
    attempt?: Attempt,
  ): Lateness {
    const { deadlines, log } = this.rules;
    const row = findDecidingRow(overrides, notebook, 'daysLate');
    const due = deadlines?.due.get(notebook);
    const version = log.findVersion(student, file, attempt);
    if (due === undefined || deadlines === null) {
      // A deadline may be set later, so the log must know which versions came with this time.
      const stamp = this.findStamp(file, own);
      if (stamp !== undefined) this.findStampedTime(student, version, stamp, own);
      if (file.isLate || this.findListings(student, file).some(({ row }) => row.isLate))
        this.notices.unpenalized.get(file.origin?.platform ?? '')?.add(file.path);
      return deadlines === null ? {} : { late: row?.daysLate ?? 0 };
    }
    // What the teacher has settled is not reported as an assumption.
    const judge = row === undefined ? this : this.copyQuietly();
    const deadline = { due, until: due, ...judge.findDeadline(student, notebook, overrides) };
    const sheet = { student, notebook, own, deadline };
    const upgraded = file.recorded?.upgrade && this.countUpgradedDays(file, deadline, attempt?.late);
    if (upgraded !== undefined) return { late: row?.daysLate ?? upgraded };
    const { late, problems } =
      row === undefined ? this.judgeByEvidence(sheet, version) : judge.judgeByRow(sheet, version, row);
    if (problems.length === 0) return { late };
    if (deadlines.lostPerDay > 0) return { late, lateUnknown: problems.join(' ') };
    this.rules.warn(`${file.path} has no late penalty, and its days late are unknown. ${problems.join(' ')}`);
    return {};
  }

  /** A file that only an earlier release has seen keeps its recorded days late, unless its time now gives fewer. */
  private countUpgradedDays(
    { recorded }: Submission,
    { until }: Deadline,
    late: number | undefined,
  ): number | undefined {
    const text = recorded?.upgrade?.time;
    const time = text && collectProblem([], () => parseLocalizedTime(text, 'The time', this.rules.timeZone));
    return time ? Math.min(late ?? Infinity, this.countDays(until, time).most) : late;
  }

  /** Notes the extensions in this run's worksheets, for the runs that lack them. */
  rememberExtensions(): void {
    for (const listing of this.listings) {
      const own = listing.assignment.mainNotebooks.flatMap((notebook) => {
        const deadline = this.readMoodleDeadlines(notebook).get(listing.row);
        const due = this.rules.deadlines?.due.get(notebook) ?? new Date(0);
        return deadline && (deadline.doubt || deadline.until > due) ? { notebook, ...deadline } : [];
      });
      const extensions = own.map(({ notebook, until }) => [
        notebook,
        formatLocalTime(until, this.rules.timeZone),
      ]);
      this.rules.times.noteExtensions(
        listing,
        own.some(({ doubt }) => doubt) ? undefined : Object.fromEntries(extensions),
      );
    }
  }

  /** Returns what a feedback page must know about the student's deadline. */
  describeDeadline(
    { student, notebook, late, hidden }: GradebookRow,
    overrides: readonly Override[],
  ): Pick<GradebookRow, 'lateRule' | 'isBeforeDeadline'> {
    const { deadlines, timeZone } = this.rules;
    const deadline = late || hidden ? this.findDeadline(student, notebook, overrides) : undefined;
    if (deadline === undefined) return {};
    const isOpen =
      this.isAhead(student, notebook, overrides) || this.explainOpenDeadline(student, notebook, overrides);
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

  /** Returns a judge that never warns, and whose assumptions this one does not report. */
  copyQuietly(): LatenessJudge {
    return new LatenessJudge({ ...this.rules, warn: () => {} }, new Map(this.moodleDeadlines));
  }

  /** Whether a student's deadline is still ahead. Call it once the submissions have been judged. */
  isAhead(student: string, notebook: string, overrides: readonly Override[]): boolean {
    const deadline = this.findDeadline(student, notebook, overrides);
    return deadline !== undefined && isCertainlyBefore(this.now, deadline.until, this.rules.timeZone);
  }

  /** Explains why a deadline that is not certainly ahead may be. Returns undefined if it has passed. */
  explainOpenDeadline(student: string, notebook: string, overrides: readonly Override[]): string | undefined {
    const deadline = this.findDeadline(student, notebook, overrides);
    if (deadline === undefined || findDecidingRow(overrides, notebook, 'daysLate') !== undefined)
      return undefined;
    const { until, doubt } = deadline;
    const hasPassed = (time: Date | undefined): boolean =>
      time !== undefined && isCertainlyBefore(time, this.now, this.rules.timeZone);
    if (doubt !== undefined && !hasPassed(doubt.latest)) return doubt.reason;
    return hasPassed(until) ? undefined : NO_ZONE;
  }

  /**
   * Hashes the settings and times that a grade's lateness rests on.
   *
   * @param own the student's files
   */
  fingerprintTiming(grade: CourseGrade, own: readonly Submission[], overrides: readonly Override[]): string {
    const { deadlines, onTime, timeZone, log } = this.rules;
    const { student, notebook, late } = grade;
    const deadline = this.findDeadline(student, notebook, overrides);
    if (deadline === undefined || !deadlines?.due.has(notebook)) return '';
    const file = own.find(({ path }) => path === grade.file);
    const stamp = file && findTimestamp(file, own);
    const listings = file ? this.findListings(student, file) : [];
    const times = file && [
      stamp && (this.findStampedTime(student, log.findVersion(student, file), stamp, own) ?? stamp.text),
      ...listings.flatMap((listing) => this.findTime(listing, file) ?? []),
      ...(listings.length === 0 ? [this.rules.times.findUnlisted(file)?.time ?? []].flat() : []),
    ];
    const settings = [deadlines.freeDays, deadlines.lostPerDay, onTime.includes(notebook)];
    return fingerprint([formatLocalTime(deadline.until, timeZone), settings, times, late]);
  }

  /** Returns the time in the worksheet's row for the file of a grade. */
  findLastUpload({ student, file: path }: CourseGrade, own: readonly Submission[]): string | undefined {
    const file = own.find((one) => one.path === path);
    return file && this.findListings(student, file).at(-1)?.row.submitted;
  }

  private countDays(due: Date, time: Date): DayRange {
    return countDaysLate(due, time, this.rules.timeZone);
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
    return file.origin?.platform ? undefined : findTimestamp(file, own);
  }

  /** Returns the text with which a `timestamp.txt` vouches for a version, or undefined if the version came later. */
  private findStampedTime(
    student: string,
    version: Version,
    stamp: SubmittedFile,
    own: readonly Submission[],
  ): string | undefined {
    const { log, timeZone } = this.rules;
    const { path, text = '' } = stamp;
    const time = collectProblem([], () => parseTime(text, path, { timeZone, warn: () => {} }));
    // No version keeps a time that has to be corrected.
    if (time === undefined || this.isInFuture(time)) return text;
    const files = listWork([{ files: own }]).filter((one) => findTimestamp(one, own) === stamp);
    // The teacher may have renamed or copied the folder.
    const alias = fingerprint([student, version.file.handouts.map(({ name }) => name), text]);
    const times = log.noteTime(path, text, files, alias);
    return findVouchingTime(times, version, log.listVersions(student, files));
  }

  private isInFuture(time: Date): boolean {
    return isCertainlyBefore(this.now, time, this.rules.timeZone);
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
   * Applies the days late that the teacher has entered. They are meant for the latest version at that time, so an earlier one
   * keeps its own days if they are fewer.
   */
  private judgeByRow(sheet: Sheet, version: Version, row: Override): Pick<Judgement, 'late' | 'problems'> {
    const { student, notebook, own } = sheet;
    const { log } = this.rules;
    const { daysLate = 0, answerId = [], spelling } = row;
    const files = own.filter(
      (one) => one === version.file || one.handouts.some(({ name }) => name === notebook),
    );
    const all = log.listVersions(student, files);
    // A roster may rename the student, and a spreadsheet turns the notebook 04 into 4.
    const source = `days late ${formatRowKey({ ...parseRowKey(spelling), notebook })}`;
    const times = log.noteTime(source, [daysLate, ...answerId].join(' '), files);
    const entered = findVouchingTime(times, version, all);
    const judged = this.judgeByEvidence(sheet, version);
    const isKnown = judged.problems.length === 0;
    if (entered === undefined && isKnown && !this.affectsPenalty({ least: daysLate, most: judged.late }))
      return judged;
    // A resubmission may have arrived after the teacher read the results, and typed a waiver for what was there.
    const isUnseen =
      version.run === times.at(-1)?.run &&
      version.run > log.findStart(student, version.file, notebook) &&
      judged.late > daysLate &&
      isKnown;
    if (entered === undefined || isUnseen) {
      const id = fingerprint([times.length]);
      const problem = `You entered ${daysLate} under "days late" before this version was first graded. Enter its own number there or, to keep this one, write '${id}' into that row, in a column named 'answer id'.`;
      return { late: Math.min(daysLate, judged.late), problems: [problem] };
    }
    const days = Math.min(daysLate, Number.parseInt(entered, 10));
    const hasSameEntry = (one: Version): boolean => findVouchingTime(times, one, all) === entered;
    const others = all.filter(
      (one) => (one.file !== version.file || one.run !== version.run) && hasSameEntry(one),
    );
    const countKnownDays = (one: Version): number => {
      const { late, evidence, problems } = this.judgeByEvidence(sheet, one);
      const hasEvidence = evidence !== 'none' || others.some(({ run }) => run > one.run);
      return hasEvidence && problems.length === 0 ? late : Infinity;
    };
    const known = countKnownDays(version);
    const isEarlier = others.some((other) => countKnownDays(other) > known);
    return { late: isEarlier ? Math.min(days, known) : days, problems: [] };
  }

  /** Finds a student's deadline, with the extension from the overrides or else from Moodle. */
  private findDeadline(
    student: string,
    notebook: string,
    overrides: readonly Override[],
  ): Deadline | undefined {
    const { deadlines } = this.rules;
    const due = deadlines?.due.get(notebook);
    const extension = findDecidingRow(overrides, notebook, 'extension')?.extension;
    if (extension instanceof Date) return { until: extension };
    if (extension !== undefined) return due && { until: addDays(due, extension, this.rules.timeZone) };
    const byRow = this.readMoodleDeadlines(notebook);
    const listed = this.listings
      .filter((one) => one.student.name === student)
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

  private readMoodleDeadlines(notebook: string): ReadonlyMap<WorksheetRow, Deadline> {
    const { deadlines, moodle, warn } = this.rules;
    const byRow =
      this.moodleDeadlines.get(notebook) ??
      new Map(
        moodle
          .filter(({ mainNotebooks }) => mainNotebooks.includes(notebook))
          .flatMap((assignment) => [...readMoodleDeadlines(assignment, deadlines?.due.get(notebook), warn)]),
      );
    this.moodleDeadlines.set(notebook, byRow);
    return byRow;
  }

  private recallExtensions(student: string, notebook: string): Deadline[] {
    const { byName, times, timeZone } = this.rules;
    return listWork(byName.get(student)?.uploads ?? []).flatMap((file) => {
      const remembered = times.findUnlisted(file);
      const text = remembered?.isCertain ? remembered.extensions?.[notebook] : undefined;
      const until =
        text && collectProblem([], () => parseTime(text, 'The extension', { timeZone, warn: () => {} }));
      return until ? { until } : [];
    });
  }

  /** Judges a version by the best record of when it was handed in. */
  private judgeByEvidence(sheet: Sheet, version: Version): Judgement {
    const { student, own } = sheet;
    const { file } = version;
    const listings = this.findListings(student, file);
    if (listings.length === 0 && this.rules.times.wasListed(file))
      return this.judgeByRememberedTime(sheet, version);
    const stamp = this.findStamp(file, own);
    const isByWorksheet =
      listings.some((one) => this.findTime(one, file) !== undefined) ||
      (listings.length > 0 && stamp === undefined);
    if (!isByWorksheet)
      return stamp ? this.judgeByTimestamp(sheet, version, stamp) : this.judgeWithoutTime(sheet, version);
    const problems: string[] = [];
    const late = this.countDaysByWorksheet(sheet, version, listings, problems);
    return { late, evidence: 'worksheet', problems };
  }

  private judgeByRememberedTime({ student, own, deadline }: Sheet, version: Version): Judgement {
    const { times, log } = this.rules;
    const remembered = times.findUnlisted(version.file);
    if (!remembered?.isCertain || this.isInFuture(remembered.instant)) {
      const isOnTime =
        remembered !== undefined && this.countDays(deadline.until, remembered.instant).most === 0;
      return { late: 0, evidence: 'worksheet', problems: isOnTime ? [] : [MISSING_WORKSHEET] };
    }
    const first = times
      .listLostFiles(remembered.participant, own, remembered.time)
      .find(({ checksum }) => log.cameWith(student, version, checksum, own));
    const problems: string[] = [];
    const late = this.countLeastDaysLate(deadline, first?.time ?? remembered.instant, problems);
    return { late, evidence: 'worksheet', problems };
  }

  private judgeByTimestamp(
    { student, own, deadline }: Sheet,
    version: Version,
    stamp: SubmittedFile,
  ): Judgement {
    const problems: string[] = [];
    const text = this.findStampedTime(student, version, stamp, own);
    const source = `The time in ${stamp.path}`;
    const time = collectProblem(problems, () => parseTime(text ?? stamp.text, source, this.rules));
    if (time !== undefined && this.isInFuture(time))
      problems.push(`${source} is in the future. Correct it, or this computer's clock.`);
    if (time === undefined || problems.length > 0) return { late: 0, evidence: 'timestamp', problems };
    const late = this.countLeastDaysLate(deadline, time, problems);
    if (text === undefined && this.mayBeLater(version, deadline, late))
      problems.push(
        `It came after the work that was first graded with ${stamp.path}. Put its own time into that file; the earlier work keeps the old one.`,
      );
    return { late, evidence: 'timestamp', problems };
  }

  private judgeWithoutTime({ student, notebook, own, deadline }: Sheet, version: Version): Judgement {
    const { onTime, untimed } = this.rules;
    if (version.file.isLate) {
      const problems = ['Canvas marks this submission as late, but does not say by how much.'];
      return { late: deadline.until > deadline.due ? 0 : 1, evidence: 'marker', problems };
    }
    const isMarked = hasLateMarker(version.file);
    const explain = (): string | undefined => {
      if (isMarked) return untimed.explainDoubtfulDownload(student, version, notebook, own);
      return onTime.includes(notebook)
        ? untimed.explainLaterThanSetting(student, version, notebook)
        : NO_TIME;
    };
    const problem = this.mayBeLater(version, deadline, 0) ? explain() : undefined;
    return { late: 0, evidence: isMarked ? 'marker' : 'none', problems: problem ? [problem] : [] };
  }

  /** Whether a version may deserve a larger penalty than that for `least` days. It was handed in by the time it was first seen. */
  private mayBeLater(version: Version, { until }: Deadline, least: number): boolean {
    const { most } = this.countDays(until, this.rules.log.getLatestTime(version));
    return most > least && this.affectsPenalty({ least, most });
  }

  /** Returns the days late, or the least that they can be if it adds to `problems`. */
  private countDaysByWorksheet(
    { student, notebook, own, deadline }: Sheet,
    version: Version,
    listings: readonly Listing[],
    problems: string[],
  ): number {
    const { file } = version;
    const { due, until } = deadline;
    const { timeZone, times, log, recordPath } = this.rules;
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
    if (this.isInFuture(time)) {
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
    const subject = { student, notebook, file: file.path };
    if (current === undefined) this.notices.addRemembered(subject, submitted);
    else if (least === late && (current.row.isLate ? time <= due : late > 0))
      this.notices.addDisputed(subject);
    if (listings.some((one) => times.isAheadOfFiles(one))) this.notices.outdatedDownload.add(student);
    const lost = least > 0 ? times.listLostFiles(listing.row.id, listWork(listing.uploads), submitted) : [];
    if (lost.length > 0) this.notices.replacedDownload.add(student);
    const first = lost.find(({ checksum }) => log.cameWith(student, version, checksum, own));
    return first === undefined ? least : this.countLeastDaysLate(deadline, first.time, problems);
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
export const findDecidingRow = (
  overrides: readonly Override[],
  notebook: string,
  key: 'daysLate' | 'extension',
): Override | undefined =>
  [notebook, undefined]
    .flatMap((name) => overrides.filter((row) => row.notebook === name))
    .find((row) => row[key] !== undefined);
