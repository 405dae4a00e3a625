import { stripExtension } from '../downloads/file-names.js';
import type { Review } from '../gradebook/review.js';
import type { Student } from '../roster/identify-students.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { Handout } from '../submissions/handouts.node.js';
import { hasAssignment } from '../submissions/identify-notebook.js';
import { fingerprint } from '../text/fingerprint.node.js';
import { includesWords } from '../text/student-names.js';

/** The formats in which students hand in a notebook by mistake. */
const DOCUMENT = /\.(pdf|docx?|odt|rtf|pages|html?|md|tex)$/i;

type Survey = { readonly handouts: readonly Handout[]; readonly files: readonly Submission[] };

/** Finds a student's files that were not graded, apart from those that are known to be for another notebook. */
function findUngraded(
  { uploads }: Pick<Student<Submission>, 'uploads'>,
  handout: Handout,
  { handouts, files: all }: Survey,
  isGraded: (file: Submission) => boolean,
  /** Decides on a file whose name does not say which notebook it is for. */
  accepts: (file: Submission, gradedBeside: readonly Submission[]) => boolean,
): Submission[] {
  return uploads.flatMap(({ files, notebooks, origin }) =>
    files.filter((file) => {
      if (isGraded(file) || file.kind === 'timestamp' || file.kind === 'clutter') return false;
      if (file.recorded && !hasCountedFor(file, handout)) return false;
      const named = file.handouts.length > 0 ? file.handouts : handouts.filter((one) => isNamed(file, one));
      if (named.length > 0) return named.includes(handout);
      // A platform's download is for one assignment.
      const isForAnother =
        origin.platform !== undefined &&
        notebooks.length > 0 &&
        !all.some((one) => one.origin?.download === file.origin?.download && one.handouts.includes(handout));
      return !isForAnother && accepts(file, files.filter(isGraded));
    }),
  );
}

/** The assignments count too, because the teacher may have renamed the notebook. */
const hasCountedFor = (file: Submission, { name, assignments }: Handout): boolean =>
  file.recorded?.notebooks.includes(name) === true || assignments.some(({ id }) => hasAssignment(file, id));

/** Finds the files that may stand in for a whole notebook that a student seems to lack: a PDF in its place, for example. */
export const findStandIns = (
  student: Pick<Student<Submission>, 'uploads'>,
  handout: Handout,
  survey: Survey,
  isGraded: (file: Submission) => boolean,
): Submission[] =>
  findUngraded(student, handout, survey, isGraded, (file, all) => {
    // A notebook that is gone was an earlier week's work, which says nothing about a new file.
    const graded = all.filter(({ recorded }) => file.recorded || !recorded);
    const isCopy = graded.some(({ upload }) => stripExtension(upload) === file.upload.replace(DOCUMENT, ''));
    return graded.length === 0 || file.kind === 'unreadable' || (DOCUMENT.test(file.upload) && !isCopy);
  });

/** Finds the files of any type that came with a notebook. In an upload with several folders, they go with the nearest notebooks. */
export const findAttachments = (
  student: Pick<Student<Submission>, 'uploads'>,
  handout: Handout,
  survey: Survey,
  isGraded: (file: Submission) => boolean,
): Submission[] =>
  findUngraded(student, handout, survey, isGraded, (file, graded) => {
    if (file.standsAlone) return false;
    const countShared = ({ parts }: Submission): number =>
      parts.findIndex((part, i) => part !== file.parts[i]);
    const most = Math.max(...graded.map(countShared));
    const nearest = graded.filter((one) => countShared(one) === most);
    // A new file came with the notebooks that are there, and not with those of a week that was cleared.
    const present = file.recorded ? [] : nearest.filter(({ recorded }) => !recorded);
    return (
      graded.length === 0 ||
      (present.length > 0 ? present : nearest).some(({ handouts }) => handouts.includes(handout))
    );
  });

const isNamed = ({ parts }: Submission, { name }: Handout): boolean => includesWords(parts.join(' '), name);

/** Creates the review of an answer whose cell a notebook lacks, so that deleting a marked answer counts as a change. */
export const reviewDeleted = ({ path }: Submission): Review => ({
  versions: [{ file: path, fingerprints: [fingerprint([])], cells: [], definitions: [], ownCells: [] }],
});

/** Creates the review of an answer that the teacher has to read in other files. */
export const reviewStandIns = (files: readonly Submission[]): Review => ({
  versions: files.map(({ path, upload, checksum }) => ({
    file: path,
    fingerprints: [fingerprint([checksum?.() ?? upload.normalize()])],
    cells: [],
    definitions: [],
    ownCells: [],
  })),
});
