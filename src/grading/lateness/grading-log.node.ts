/**
 * Remembers in which run the grader first saw each version of a student's work, and each time that the teacher gave. A time
 * vouches only for the versions that were there when it was first graded.
 *
 * Say that run 1 sees Ada's notebook with a `timestamp.txt`, and run 2 sees one of her answers changed. The time then vouches for
 * her other answers, which are from run 1, but not for the changed one.
 */
import { groupBy } from '../../util/algorithms/collections.js';
import type { Attempt, FileResult, LoggedRun } from '../gradebook/gradebook.js';
import { listAnswerDependencies } from '../gradebook/marked-figures.js';
import { listFigures, listFingerprints } from '../gradebook/review.js';
import type { Student } from '../roster/identify-students.node.js';
import { getChecksum, listWork, type Submission } from '../submissions/find-submissions.node.js';
import { fingerprint } from '../text/fingerprint.node.js';

/** A student's file, or one answer in it, with the run that first saw it. */
export interface Version {
  readonly file: Submission;
  /** Identifies the answer. Undefined for the whole file. */
  readonly answer?: string | undefined;
  readonly run: number;
}

/** A time, and the run from which its source has had it. */
export interface LoggedTime {
  readonly value: string;
  readonly run: number;
}

/** The present value of a source of times, such as a `timestamp.txt`. */
export interface Sighting {
  readonly source: string;
  readonly value: string;
  /** Those that the source is about. */
  readonly files: readonly Submission[];
  /** Another name for the source, by which a new one takes over the values of the one that it replaces. */
  readonly alias?: string;
}

/** Who handed in what. */
interface ClassWork {
  readonly students: readonly Student<Submission>[];
  /** For each recorded file, by its present path, the names under which it has been graded. */
  readonly origins: ReadonlyMap<string, { readonly owners: readonly string[] }>;
}

/** Stands for all runs of releases that kept no log. */
const BEFORE_LOG = 0;

/** The log, for those who must not change it. */
export type ReadonlyLog = Omit<GradingLog, 'recordTimes' | 'forgetTimes'>;

export class GradingLog {
  private readonly dates: (string | null)[];
  private readonly present: number;
  private readonly runs = new Map<string, number>();
  private readonly times = new Map<string, LoggedTime[]>();
  private readonly results: ReadonlyMap<Submission, FileResult>;
  /** The files with an answer that was graded before the log began, and that only this run has entered into it. */
  private readonly carriedOver = new Set<Submission>();

  /** @param wasShown whether the previous results had the student's answer */
  constructor(
    stored: readonly LoggedRun[],
    { students, origins }: ClassWork,
    results: ReadonlyMap<Submission, FileResult>,
    wasShown: (student: string, file: Submission, attempt: Attempt) => boolean,
  ) {
    this.results = results;
    this.dates = [...(stored.length === 0 ? [null] : stored.map(({ at }) => at)), new Date().toISOString()];
    this.present = this.dates.length - 1;
    for (const [run, { versions, times }] of stored.entries()) {
      for (const key of versions) this.runs.set(key, run);
      for (const { source, value } of times)
        this.times.set(source, [...(this.times.get(source) ?? []), { value, run }]);
    }
    for (const { name, uploads } of students)
      for (const file of listWork(uploads))
        this.addFile(name, file, origins.get(file.path)?.owners ?? [], (attempt) =>
          wasShown(name, file, attempt),
        );
  }

  /** Finds the run that first saw a file or, if that was earlier, the same answer in another file. */
  findVersion(student: string, file: Submission, attempt?: Attempt): Version {
    const answer = attempt && identifyAnswer(attempt);
    const runs = [getChecksum(file), answer ?? []].flat().map((one) => this.findRun(student, file, one));
    return { file, answer, run: Math.min(...runs) };
  }

  /** Whether a file has the same version. */
  isInFile({ file, answer }: Version, other: Submission): boolean {
    return (
      getChecksum(other) === getChecksum(file) ||
      this.listAttempts(other).some((one) => identifyAnswer(one) === answer)
    );
  }

  /**
   * Whether an answer was first seen with a file that has since been replaced.
   *
   * @param files all of the student's present ones
   */
  cameWith(student: string, version: Version, checksum: string, files: readonly Submission[]): boolean {
    const isSource = (file: Submission): boolean =>
      this.isInFile(version, file) && this.findVersion(student, file).run === version.run;
    return !files.some(isSource) && this.findRun(student, version.file, checksum) === version.run;
  }

  /** Lists the versions in a student's files, one for each file and run. */
  listVersions(student: string, files: readonly Submission[]): Version[] {
    return files.flatMap((file) => {
      const answers = this.listAttempts(file).map((attempt) => this.findVersion(student, file, attempt));
      const byRun = new Map(answers.map((version) => [version.run, version]));
      return answers.length === 0 ? this.findVersion(student, file) : [...byRun.values()];
    });
  }

  /** Finds the run that first saw the student's work on a notebook, even if that file has been replaced. */
  findStart(student: string, file: Submission, notebook: string): number {
    return this.findRun(student, file, identifyStart(notebook));
  }

  /** Returns a time by which a version was certainly handed in. */
  getLatestTime({ run }: Version): Date {
    return new Date(this.dates.slice(run).find((date) => date !== null) as string);
  }

  /** Returns all the values that the last sighting's source will have had once these are recorded. It changes nothing. */
  previewTimes(sightings: readonly Sighting[]): readonly LoggedTime[] {
    return this.draftTimes(sightings).get(sightings.at(-1)?.source ?? '') ?? [];
  }

  recordTimes(sightings: readonly Sighting[]): void {
    for (const [source, times] of this.draftTimes(sightings)) this.times.set(source, times);
  }

  forgetTimes(source: string): void {
    this.times.delete(source);
  }

  /** Lists the runs to store. The present one is left out if it has seen nothing new. */
  list(): LoggedRun[] {
    const versions = groupBy(this.runs, ([, run]) => run);
    const times = groupBy(
      [...this.times].flatMap(([source, all]) => all.map((time) => ({ source, ...time }))),
      ({ run }) => run,
    );
    return this.dates
      .map((at, run) => ({
        at,
        versions: (versions.get(run) ?? []).map(([key]) => key),
        times: (times.get(run) ?? []).map(({ source, value }) => ({ source, value })),
      }))
      .filter((_, run) => run < this.present || versions.has(run) || times.has(run));
  }

  /** Returns the values of these sightings' sources and aliases, with the new ones added. */
  private draftTimes(sightings: readonly Sighting[]): Map<string, LoggedTime[]> {
    const draft = new Map<string, LoggedTime[]>();
    const find = (name: string): LoggedTime[] | undefined => draft.get(name) ?? this.times.get(name);
    for (const { source, value, files, alias = source } of sightings) {
      const known = [...(find(source) ?? find(alias) ?? [])];
      const isOld = known.length === 0 && files.some((file) => this.carriedOver.has(file));
      if (known.at(-1)?.value !== value) known.push({ value, run: isOld ? BEFORE_LOG : this.present });
      draft.set(source, known).set(alias, known);
    }
    return draft;
  }

  /** @param owners those under whom the file has been graded. It is no newer for having been in the wrong folder. */
  private addFile(
    student: string,
    file: Submission,
    owners: readonly string[],
    wasShown: (attempt: Attempt) => boolean,
  ): void {
    const attempts = this.listAttempts(file);
    const isLogged = (subject: string): boolean =>
      listKeys(student, file, subject).some((key) => this.runs.has(key));
    const add = (subject: string, run: number): number => {
      const first = Math.min(run, ...[student, ...owners].map((one) => this.findRun(one, file, subject)));
      for (const key of listKeys(student, file, subject)) this.runs.set(key, first);
      return first;
    };
    const old = attempts.filter((attempt) => !isLogged(identifyAnswer(attempt)) && wasShown(attempt));
    if (old.length > 0) this.carriedOver.add(file);
    for (const attempt of old) add(identifyAnswer(attempt), BEFORE_LOG);
    const isOld =
      attempts.length > 0 &&
      attempts.every((attempt) => this.findRun(student, file, identifyAnswer(attempt)) === BEFORE_LOG);
    const run = add(getChecksum(file), isOld && !isLogged(getChecksum(file)) ? BEFORE_LOG : this.present);
    for (const attempt of attempts) add(identifyAnswer(attempt), run);
    if (!file.isUntouched) for (const { name } of file.handouts) add(identifyStart(name), run);
  }

  private findRun(student: string, file: Submission, subject: string): number {
    return Math.min(...listKeys(student, file, subject).map((key) => this.runs.get(key) ?? this.present));
  }

  private listAttempts(file: Submission): readonly Attempt[] {
    const result = this.results.get(file) ?? [];
    return typeof result === 'string' ? [] : result;
  }
}

/** A roster may rename the student, and the teacher the folder, so the work is filed under both names. */
const listKeys = (student: string, { origin }: Submission, subject: string): string[] =>
  [student, origin?.label].map((owner) => fingerprint([owner, subject]));

function identifyAnswer({ id, review }: Attempt): string {
  const versions = [...(review?.versions ?? []), ...(review?.unplaced ?? [])];
  const used = listAnswerDependencies(listFigures(versions)).map((one) => one.used);
  return JSON.stringify([id, listFingerprints(versions), used]);
}

const identifyStart = (notebook: string): string => `start of ${notebook}`;

/**
 * Finds the time that vouches for a version. A new value corrects the one before, unless it came with or after a later version,
 * and so is that version's. Returns undefined if the version came after all of them.
 *
 * @param all the versions that the source is about
 */
export function findVouchingTime(
  times: readonly LoggedTime[],
  version: Version,
  all: readonly Version[],
): string | undefined {
  const covering = times.filter(({ run }) => run >= version.run);
  const [first] = covering;
  if (first === undefined) return undefined;
  const next = Math.min(...all.map(({ run }) => run).filter((run) => run > first.run));
  return covering.findLast(({ run }) => run < next)?.value;
}
