/* A worksheet has only the time of a student's last upload, so each file keeps the time with which it was first seen. */
import { isDeepStrictEqual } from 'node:util';
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import { isNotebookName } from '../downloads/file-names.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import { getChecksum, listWork, type Submission } from '../submissions/find-submissions.node.js';
import type { MoodleAssignment, Participant } from '../submissions/moodle-assignments.node.js';
import { collectProblem } from '../text/read-text.node.js';

/** An entry of `worksheetTimes` in the record of marks. A teacher may edit its `time`. */
export interface WorksheetTime {
  readonly student: string;
  /** The path at which the file was first seen. It may have moved since, but Moodle's folder keeps its name. */
  readonly file: string;
  /** The worksheet's own text, so that a corrected time zone also applies to it. */
  readonly time: string;
  /** The student's id in one assignment. Unlike the name, it survives a change of the roster. */
  readonly participant: string;
  /** The download in which the file was first seen. */
  readonly download: string;
  readonly checksum: string;
  /** The student's deadlines in Moodle that are later than the course's, by notebook. Absent if they are unknown. */
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

/** The times of the files in Moodle's downloads, from earlier runs and from the present worksheets. */
export class WorksheetTimes {
  /** By participant, and then by checksum. */
  private readonly entries = new Map<string, Map<string, WorksheetTime>>();
  /** The entries of earlier runs, under each part of their paths. */
  private readonly byFolder = new Map<string, WorksheetTime[]>();
  private readonly instants = new Map<string, Date | undefined>();
  private readonly timeZone: string | undefined;

  /** @param moved the files that an earlier run has graded in another folder */
  constructor(
    remembered: readonly WorksheetTime[],
    moodle: readonly MoodleAssignment[],
    moved: readonly Submission[],
    timeZone: string | undefined,
  ) {
    this.timeZone = timeZone;
    for (const entry of remembered) this.add(entry);
    for (const entry of remembered) this.addToFolders(entry);
    const participants = moodle.flatMap((assignment) => assignment.participants);
    for (const listings of groupBy(participants, ({ row }) => row.id).values()) {
      // Any other time belongs to an earlier upload, and so to none of the new files.
      const fresh = listings.filter((one) => this.isAheadOfFiles(one));
      const [time, ...others] = distinct(fresh.map(({ row }) => row.submitted));
      if (time !== undefined && others.length === 0) for (const one of listings) this.addNewFiles(one, time);
    }
    for (const file of moved) this.addMovedFile(file);
  }

  /** Returns undefined if the file is new, and no worksheet has a time that can be its own. */
  find(participant: Participant, file: Submission): string | undefined {
    return this.findEntry(participant, file)?.time;
  }

  /** Whether an earlier run had a worksheet for the Moodle folder that a file is in. */
  wasListed(file: Submission): boolean {
    return this.listFolderEntries(file).length > 0;
  }

  /**
   * Finds the remembered time of a file that no worksheet of this run lists. It is not certain if Moodle's extensions are unknown,
   * or the time may be that of another upload.
   */
  findUnlisted(
    file: Submission,
  ): (WorksheetTime & { readonly instant: Date; readonly isCertain: boolean }) | undefined {
    const entries = this.listFolderEntries(file);
    // A group's folder has the same name every week, so its file may have the times of several. Only the latest is safe.
    const own = entries
      .filter(({ checksum }) => checksum === getChecksum(file))
      .flatMap((entry) => {
        const instant = this.parse(entry.time);
        return instant === undefined ? [] : { ...entry, instant };
      });
    const latest = own.sort((a, b) => a.instant.getTime() - b.instant.getTime()).at(-1);
    if (latest === undefined) return undefined;
    const isShared = entries.some(
      ({ time, download }) => time === latest.time && download !== latest.download,
    );
    const isUnique = own.every(
      ({ time, extensions }) => time === latest.time && isDeepStrictEqual(extensions, latest.extensions),
    );
    return { ...latest, isCertain: latest.extensions !== undefined && isUnique && !isShared };
  }

  noteExtensions(participant: Participant, extensions: WorksheetTime['extensions']): void {
    for (const entry of this.listEntries(participant)) this.add({ ...entry, extensions });
  }

  /** Compares two times, which may be in different languages. */
  isSame(one: string | undefined, other: string | undefined): boolean {
    return one === other || (this.readTime(one) ?? Number.NaN) === this.readTime(other);
  }

  /** Whether the row's time is later than that of every file, so that it is for an upload without a new one. */
  isAheadOfFiles(participant: Participant): boolean {
    const times = this.listEntries(participant).map(({ time }) => this.readTime(time) ?? 0);
    return (this.readTime(participant.row.submitted) ?? 0) > Math.max(0, ...times);
  }

  /** Returns the row's time if it is earlier than that of every file, which no resubmission explains. */
  findEarlierTime(participant: Participant): Date | undefined {
    const time = this.parse(participant.row.submitted);
    const times = this.listEntries(participant).map((entry) => this.readTime(entry.time) ?? 0);
    return time !== undefined && time.getTime() < Math.min(...times) ? time : undefined;
  }

  /** Lists the notebooks of uploads before `time` that were graded, and are no longer among the files, the latest first. */
  listLostFiles(
    participant: string,
    files: readonly Submission[],
    time: string,
  ): { readonly checksum: string; readonly time: Date }[] {
    const present = new Set(files.map(getChecksum));
    return [...(this.entries.get(participant)?.values() ?? [])]
      .filter(({ file, checksum }) => isNotebookName(file) && !present.has(checksum))
      .flatMap(({ checksum, time: text }) => {
        const own = this.parse(text);
        return own !== undefined && own.getTime() < (this.readTime(time) ?? 0) ? { checksum, time: own } : [];
      })
      .sort((a, b) => b.time.getTime() - a.time.getTime());
  }

  /** Whether a time was given to files from several downloads, among those that have these copies. It fits only the last. */
  isShared(participant: Participant, copies: readonly Submission[], time: string): boolean {
    const downloads = copies.map(({ origin }) => origin?.download);
    const entries = listWork(participant.uploads)
      .filter(({ origin }) => downloads.includes(origin?.download))
      .flatMap((file) => this.findEntry(participant, file) ?? [])
      .filter((entry) => entry.time === time);
    return distinct(entries.map(({ download }) => download)).length > 1;
  }

  /** Lists the entries to remember, including those of students and files that this run has not seen. */
  list(): WorksheetTime[] {
    return [...this.entries.values()].flatMap((own) => [...own.values()]);
  }

  private findEntry({ row }: Participant, file: Submission): WorksheetTime | undefined {
    return this.entries.get(row.id)?.get(getChecksum(file));
  }

  private listEntries({ row }: Participant): WorksheetTime[] {
    return [...(this.entries.get(row.id)?.values() ?? [])];
  }

  private listFolderEntries({ origin, parts, level }: Submission): readonly WorksheetTime[] {
    return origin?.platform === 'Moodle' ? (this.byFolder.get(parts[level] ?? '') ?? []) : [];
  }

  private add(entry: WorksheetTime): void {
    const own = this.entries.get(entry.participant) ?? new Map<string, WorksheetTime>();
    this.entries.set(entry.participant, own.set(entry.checksum, entry));
  }

  private addNewFiles(participant: Participant, time: string): void {
    for (const file of listWork(participant.uploads)) {
      if (this.findEntry(participant, file) !== undefined) continue;
      this.add({
        student: participant.student.name,
        file: file.path,
        time,
        participant: participant.row.id,
        download: file.origin?.download ?? '',
        checksum: getChecksum(file),
      });
    }
  }

  /** A time is that of a student's upload, so a file that was misfiled gets the one of its right folder, if that has only one. */
  private addMovedFile(file: Submission): void {
    const entries = this.listFolderEntries(file);
    const [first] = entries;
    const checksum = getChecksum(file);
    if (first === undefined || entries.some(({ time }) => time !== first.time)) return;
    if (this.entries.get(first.participant)?.has(checksum)) return;
    const entry = { ...first, file: file.path, checksum };
    this.add(entry);
    this.addToFolders(entry);
  }

  private addToFolders(entry: WorksheetTime): void {
    for (const folder of entry.file.split('/')) {
      const entries = this.byFolder.get(folder) ?? [];
      entries.push(entry);
      this.byFolder.set(folder, entries);
    }
  }

  private readTime(text: string | undefined): number | undefined {
    return this.parse(text)?.getTime();
  }

  /** Returns undefined if the time cannot be read, which the judge of lateness reports. */
  private parse(text: string | undefined): Date | undefined {
    if (text === undefined) return undefined;
    if (!this.instants.has(text)) {
      const time = collectProblem([], () => parseLocalizedTime(text, 'The time', this.timeZone));
      this.instants.set(text, time);
    }
    return this.instants.get(text);
  }
}
