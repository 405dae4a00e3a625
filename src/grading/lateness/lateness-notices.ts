/**
 * Reports what judging lateness had to assume, with one warning for each kind of assumption. For example, two files that Canvas
 * marks as late in a course without deadlines give one warning, which names both.
 */
import { distinct, groupBy } from '../../util/algorithms/collections.js';
import type { GradebookRow } from '../gradebook/gradebook.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Warn } from '../text/read-text.node.js';

/** A student's copy of a notebook. */
type Copy = Pick<GradebookRow, 'student' | 'notebook' | 'file'>;

export type Assumption =
  /** A platform marks the file as late, although it has no deadline. */
  | { readonly kind: 'unpenalized'; readonly file: Submission }
  /** The student has a file that is newer than the worksheet. */
  | { readonly kind: 'outdated worksheet'; readonly student: string }
  /** The student's last upload, according to the worksheet, has no new file. */
  | { readonly kind: 'outdated download'; readonly student: string }
  /** The student's late upload has replaced an earlier one among the submissions. */
  | { readonly kind: 'replaced download'; readonly student: string }
  /** The copy has a remembered time, which is not the one in the worksheet. */
  | { readonly kind: 'remembered time'; readonly copy: Copy; readonly time: string }
  /** Moodle and course.json disagree on whether the copy is late. */
  | { readonly kind: 'disputed'; readonly copy: Copy };

const formatKey = ({ student, notebook, file }: Copy): string => JSON.stringify([student, notebook, file]);

/**
 * @param attempts the attempts of the whole class, in all versions
 * @param recordPath the file that has the remembered times
 */
export function reportAssumptions(
  assumptions: readonly Assumption[],
  attempts: readonly GradebookRow[],
  recordPath: string | undefined,
  warn: Warn,
): void {
  const select = <Kind extends Assumption['kind']>(kind: Kind) =>
    assumptions.filter((one): one is Extract<Assumption, { kind: Kind }> => one.kind === kind);
  const list = (all: readonly string[], text: string, most = Infinity): void => {
    const items = distinct(all);
    const more = items.length > most ? `, and ${items.length - most} more` : '';
    if (items.length > 0) warn(`${text}: ${items.slice(0, most).join(', ')}${more}.`);
  };
  for (const platform of ['Canvas', 'Moodle'])
    list(
      select('unpenalized').flatMap(({ file }) => (file.origin?.platform === platform ? file.path : [])),
      `${platform} marks these as late, but they lose no points, because course.json has no deadline for them`,
    );
  list(
    select('outdated worksheet').map(({ student }) => student),
    "These students have a new file, but Moodle's worksheet has no new time for it. Download the worksheet again before you mark their answers",
  );
  list(
    select('outdated download').map(({ student }) => student),
    "Moodle's worksheet has a later upload of these students, but none of their files is new. Unless you have corrected their times yourself, download the submissions again. If those are current, a file may have an outdated worksheet's time, and so too small a penalty",
  );
  list(
    select('replaced download').map(({ student }) => student),
    'An earlier upload of these students is no longer among the submissions, so it does not count for the answers that they have changed. To let it count, put its download back beside the new one',
  );
  const remembered = new Map(
    select('remembered time').map(({ copy, time }) => [formatKey(copy), `${copy.file} (${time})`]),
  );
  list(
    [...remembered.values()],
    `These files keep the time with which they were first graded, as they should after a resubmission. It is remembered in ${recordPath}`,
    10,
  );
  list(
    listDisputed(
      attempts.filter((one) => !remembered.has(formatKey(one))),
      select('disputed').map(({ copy }) => copy),
    ),
    'Moodle and course.json disagree on whether these are late, and course.json counts. Compare their deadlines and time zones',
  );
}

/**
 * Moodle judges a copy in another week's upload by that week's deadline. So there is a disagreement only if it concerns
 * every version in which the student has started the notebook.
 *
 * @param attempts those whose time the worksheet still has
 */
function listDisputed(attempts: readonly GradebookRow[], disputed: readonly Copy[]): string[] {
  const keys = new Set(disputed.map(formatKey));
  const started = attempts.filter(({ verdict }) => verdict !== 'not started' && verdict !== 'missing');
  const notebooks = groupBy(started, ({ student, notebook }) => JSON.stringify([student, notebook]));
  return [...notebooks.values()]
    .filter((own) => own.every((one) => keys.has(formatKey(one))))
    .flatMap((own) => own.flatMap(({ file }) => file ?? []));
}
