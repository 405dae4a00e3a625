/* A worksheet has only the time of a student's last upload, so each file keeps the time with which it was first seen. */
import { distinct, groupBy } from '../../util/collections.js';
import { collectProblem } from '../settings/read-text.node.js';
import { parseLocalizedTime } from '../settings/translate-time.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { MoodleAssignment, Participant } from '../submissions/moodle-assignments.node.js';

/** An entry of `worksheetTimes` in the record of marks. A teacher may edit its `time`. */
export interface WorksheetTime {
  readonly student: string;
  /** The path at which the file was first seen. It is only for the teacher, who may move the download. */
  readonly file: string;
  /** The worksheet's own text, so that a corrected time zone also applies to it. */
  readonly time: string;
  /** The student's id in one assignment. Unlike the name, it survives a change of the roster. */
  readonly participant: string;
  readonly checksum: string;
}

/** The times of the files in Moodle's downloads, from earlier runs and from the present worksheets. */
export class WorksheetTimes {
  private readonly entries = new Map<string, WorksheetTime>();
  private readonly checksums = new Map<Submission, string>();

  constructor(
    remembered: readonly WorksheetTime[],
    moodle: readonly MoodleAssignment[],
    timeZone: string | undefined,
  ) {
    for (const entry of remembered) this.entries.set(formatKey(entry.participant, entry.checksum), entry);
    const readTime = (text: string): number | undefined =>
      collectProblem([], () => parseLocalizedTime(text, 'The time', timeZone))?.getTime();
    const earlier = groupBy(remembered, ({ participant }) => participant);
    const participants = moodle.flatMap((assignment) => assignment.participants);
    for (const [id, listings] of groupBy(participants, ({ row }) => row.id)) {
      const latest = Math.max(0, ...(earlier.get(id) ?? []).map(({ time }) => readTime(time) ?? 0));
      // A time that is no later than a remembered one belongs to an earlier upload, and so to none of the new files.
      const [time, ...others] = distinct(listings.flatMap(({ row }) => row.submitted ?? [])).filter(
        (text) => (readTime(text) ?? 0) > latest,
      );
      if (time !== undefined && others.length === 0) for (const one of listings) this.addNewFiles(one, time);
    }
  }

  /** Returns undefined if the file is new, and no worksheet has a time that can be its own. */
  find({ row }: Participant, file: Submission): string | undefined {
    return this.entries.get(formatKey(row.id, this.getChecksum(file)))?.time;
  }

  /** Whether some of these files are from downloads that differ, although they have the same time. It then fits only one of those. */
  isShared(participant: Participant, files: readonly Submission[], time: string): boolean {
    const downloads = groupBy(
      listWork(participant).filter((file) => this.find(participant, file) === time),
      ({ origin }) => origin?.download,
    );
    const contents = [...downloads.values()]
      .filter((own) => own.some((file) => files.includes(file)))
      .map((own) => own.map((file) => this.getChecksum(file)).sort());
    return distinct(contents.map(String)).length > 1;
  }

  /** Lists the entries to remember, including those of students and files that this run has not seen. */
  list(): WorksheetTime[] {
    return [...this.entries.values()];
  }

  private addNewFiles(participant: Participant, time: string): void {
    const { student, row } = participant;
    for (const file of listWork(participant)) {
      const checksum = this.getChecksum(file);
      const key = formatKey(row.id, checksum);
      if (!this.entries.has(key))
        this.entries.set(key, {
          student: student.name,
          file: file.path,
          time,
          participant: row.id,
          checksum,
        });
    }
  }

  /** A student could give a late notebook the CRC of an earlier one, so that serves only for files that are not read. */
  private getChecksum(file: Submission): string {
    const checksum = this.checksums.get(file) ?? file.sha256 ?? String(file.checksum?.() ?? file.upload);
    this.checksums.set(file, checksum);
    return checksum;
  }
}

const formatKey = (participant: string, checksum: string): string => `${participant} ${checksum}`;

const listWork = ({ uploads }: Participant): Submission[] =>
  uploads.flatMap(({ files }) => files).filter(({ kind }) => kind !== 'clutter');
