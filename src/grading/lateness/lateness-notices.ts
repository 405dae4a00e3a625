import { groupBy } from '../../util/algorithms/collections.js';
import type { GradebookRow } from '../gradebook/gradebook.js';
import type { Warn } from '../text/read-text.node.js';

/** A student's copy of a notebook. */
type Version = Pick<GradebookRow, 'student' | 'notebook' | 'file'>;

const formatKey = ({ student, notebook, file }: Version): string => JSON.stringify([student, notebook, file]);

/** Collects what the judge of lateness had to assume, and reports each kind of assumption in one warning. */
export class LatenessNotices {
  /** Files that a platform marks as late, although they have no deadline. */
  readonly unpenalized = new Map([
    ['Canvas', new Set<string>()],
    ['Moodle', new Set<string>()],
  ]);
  /** Students who have a file that is newer than the worksheet. */
  readonly outdatedWorksheet = new Set<string>();
  /** Students whose last upload, according to the worksheet, has no new file. */
  readonly outdatedDownload = new Set<string>();
  /** Students whose late upload has replaced an earlier one among the submissions. */
  readonly replacedDownload = new Set<string>();
  private readonly remembered = new Map<string, string>();
  private readonly disputed = new Set<string>();

  /** Notes that a version has a remembered time, which is not the one in the worksheet. */
  addRemembered(version: Version, time: string): void {
    this.remembered.set(formatKey(version), `${version.file} (${time})`);
  }

  /** Notes that Moodle and course.json disagree on whether a version is late. */
  addDisputed(version: Version): void {
    this.disputed.add(formatKey(version));
  }

  /**
   * @param attempts the attempts of the whole class, in all versions
   * @param recordPath the file that has the remembered times
   */
  report(attempts: readonly GradebookRow[], recordPath: string | undefined, warn: Warn): void {
    const list = (items: ReadonlySet<string>, text: string, most = Infinity): void => {
      const more = items.size > most ? `, and ${items.size - most} more` : '';
      if (items.size > 0) warn(`${text}: ${[...items].slice(0, most).join(', ')}${more}.`);
    };
    for (const [platform, paths] of this.unpenalized)
      list(
        paths,
        `${platform} marks these as late, but they lose no points, because course.json has no deadline for them`,
      );
    list(
      this.outdatedWorksheet,
      "These students have a new file, but Moodle's worksheet has no new time for it. Download the worksheet again before you mark their answers",
    );
    list(
      this.outdatedDownload,
      "Moodle's worksheet has a later upload of these students, but none of their files is new. Unless you have corrected their times yourself, download the submissions again. If those are current, a file may have an outdated worksheet's time, and so too small a penalty",
    );
    list(
      this.replacedDownload,
      'An earlier upload of these students is no longer among the submissions, so it does not count for the answers that they have changed. To let it count, put its download back beside the new one',
    );
    list(
      new Set(this.remembered.values()),
      `These files keep the time with which they were first graded, as they should after a resubmission. It is remembered in ${recordPath}`,
      10,
    );
    list(
      this.listDisputed(attempts),
      'Moodle and course.json disagree on whether these are late, and course.json counts. Compare their deadlines and time zones',
    );
  }

  /**
   * Moodle judges a copy in another week's upload by that week's deadline. So there is a disagreement only if it concerns
   * every version in which the student has started the notebook, and whose time the worksheet still has.
   */
  private listDisputed(attempts: readonly GradebookRow[]): Set<string> {
    const started = attempts
      .filter(({ verdict }) => verdict !== 'not started' && verdict !== 'missing')
      .filter((one) => !this.remembered.has(formatKey(one)));
    const notebooks = groupBy(started, ({ student, notebook }) => JSON.stringify([student, notebook]));
    return new Set(
      [...notebooks.values()]
        .filter((own) => own.every((one) => this.disputed.has(formatKey(one))))
        .flatMap((own) => own.flatMap(({ file }) => file ?? [])),
    );
  }
}
