import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { formatList } from '../../util/text/format-text.js';
import type { Origin } from '../downloads/find-origins.js';
import { findStandIns } from '../marking/ungraded-files.node.js';
import type { RecordedGrade } from '../record/changed-grades.js';
import { type RecalledFiles, type RecordedFile, recallFiles } from '../record/recorded-files.node.js';
import { identifyStudents, type Student, type Upload } from '../roster/identify-students.node.js';
import { type DeadlineSettings, findNotebookName, resolveNotebookNames } from '../settings/notebook-names.js';
import {
  findSubmissions,
  type Submission,
  type SubmissionOptions,
  type SubmittedFile,
} from '../submissions/find-submissions.node.js';
import { type Handout, readWorkbookHandouts } from '../submissions/handouts.node.js';
import { hasAssignment, identifyNotebook, inferHandouts } from '../submissions/identify-notebook.js';
import { adoptMovedAssignments, selectEditions } from '../submissions/workbook-editions.js';
import type { Warn } from '../text/read-text.node.js';

/** Who handed in what. */
export interface ClassSurvey extends Omit<RecalledFiles, 'files'> {
  /** Every file among the submissions, and the recorded ones that are gone. */
  readonly files: readonly Submission[];
  readonly students: readonly Student<Submission>[];
  readonly handouts: readonly Handout[];
  /** The full names of the notebooks that the teacher chose to grade. Undefined for all. */
  readonly selection: readonly string[] | undefined;
  /** The settings, with the notebooks' full names. */
  readonly settings: DeadlineSettings;
}

export interface SurveyOptions extends SubmissionOptions {
  /** The course's handouts. Without any, the workbook's are used. */
  readonly handouts: readonly Handout[];
  readonly settings: DeadlineSettings;
  /** The grades of earlier runs. */
  readonly earlier: readonly RecordedGrade[];
  /** Lists the files of earlier runs, given the present ones. */
  readonly listRecorded: (found: readonly SubmittedFile[]) => readonly RecordedFile[];
  readonly regrade: boolean;
  /** The notebooks to grade, as the teacher named them. Undefined for all. */
  readonly notebooks: readonly string[] | undefined;
  readonly warn: Warn;
}

/**
 * Identifies the files, notebooks and students in a folder of submissions. It runs no student code.
 *
 * @throws ArgumentError if the folder cannot be read or has no notebooks, or a notebook to grade or with a deadline is unknown
 */
export async function surveyClass(folder: string, options: SurveyOptions): Promise<ClassSurvey> {
  const { course, roster, regrade, warn } = options;
  const present = await findSubmissions(folder, options);
  const { files: found, origins, replaced } = recallFiles(present, options.listRecorded(present));
  if (!found.some(({ kind }) => kind === 'notebook' || kind === 'unreadable')) {
    throw new ArgumentError(
      `There is no notebook to grade in '${folder}'. Put each student's notebooks in a subfolder named after the student.`,
    );
  }
  let { handouts } = options;
  if (handouts.length === 0) {
    const workbook = selectEditions(readWorkbookHandouts(course), found, course, warn);
    const known = workbook.map(({ name }) => name);
    const due = [...(options.settings.deadlines?.due.keys() ?? [])].map(
      (text) => findNotebookName(text, known) ?? text.replace(/\.ipynb$/i, ''),
    );
    const inferred = inferHandouts(found, workbook, due);
    if (inferred.length > 0) {
      warn(
        `The possible points of ${formatList(inferred.map(({ name }) => name))} are those of the assignments that students handed in. To fix them, put the handouts in a course's source folder.`,
      );
    }
    handouts = [...inferred, ...workbook];
  } else handouts = adoptMovedAssignments(handouts, found, warn);
  const names = handouts.map(({ name }) => name);
  const settings = resolveNotebookNames(options.settings, names);
  const files = found.map((file): Submission => {
    const isWork = file.kind === 'notebook' || file.kind === 'unreadable';
    const own = isWork ? identifyNotebook(file, handouts) : [];
    return {
      ...file,
      handouts: own,
      origin: file.origin?.isLoose && !file.recorded ? nameLooseFile(file, own) : file.origin,
    };
  });
  const selection = options.notebooks?.map((name) => findNotebook(name, names));
  const selected = handouts.filter(({ name }) => selection?.includes(name) ?? true);
  const listNotebooks = (upload: Upload<Submission>): string[] =>
    selected.filter((handout) => mayHold(upload, handout, { files, handouts })).map(({ name }) => name);
  const final = options.earlier.filter((one) => one.points !== null && !one.isGone && !one.isReopened);
  const byFile = groupBy(final, ({ basis }) => basis?.file);
  const listEarlierOwners = (upload: Upload<Submission>): string[] =>
    upload.files
      .flatMap(({ path }) => byFile.get(origins.get(path)?.path ?? path) ?? [])
      .map(({ student }) => student);
  const identified = identifyStudents(groupUploads(files), {
    roster,
    listNotebooks,
    listEarlierOwners,
    regrade,
    warn,
  });
  // The overrides may still have the name under which a file was graded before.
  const students = identified.map((student) => {
    const owners = student.uploads.flatMap(({ files }) =>
      files.flatMap(({ path }) => origins.get(path)?.owners ?? []),
    );
    return { ...student, formerNames: [...(student.formerNames ?? []), ...owners] };
  });
  const loose = students.flatMap(({ name, uploads }) =>
    uploads.flatMap(({ origin, files }) =>
      origin.isLoose ? files.map(({ path }) => `${path} (${name})`) : [],
    ),
  );
  if (loose.length > 0)
    warn(
      `These files are in no student's folder, so their names decide whose they are: ${loose.join(', ')}.`,
    );
  return { files, origins, replaced, students, handouts, selection, settings };
}

function findNotebook(text: string, names: readonly string[]): string {
  const name = findNotebookName(text, names);
  if (name !== undefined) return name;
  throw new ArgumentError(`There is no notebook '${text}' to grade. The notebooks are ${formatList(names)}.`);
}

/** Whether an upload has answers to a notebook, or may have them in a file that cannot be graded. */
function mayHold(
  upload: Upload<Submission>,
  handout: Handout,
  survey: Pick<ClassSurvey, 'handouts' | 'files'>,
): boolean {
  const { notebooks, files } = upload;
  const isIdentified = ({ kind, handouts }: Submission): boolean =>
    kind === 'notebook' && handouts.length > 0;
  return (
    notebooks.length === 0 ||
    notebooks.includes(handout.name) ||
    files.some((file) => handout.assignments.some(({ id }) => hasAssignment(file, id))) ||
    findStandIns({ uploads: [upload] }, handout, survey, isIdentified).length > 0
  );
}

/** Words in a file's name that do not name a student. */
const FILLER =
  /(?<![\p{L}\p{N}])((hw|homework|assignment|sheet|lab|exercise|notebook|untitled|v)[ _-]?\d*|final|copy\d*|submission|solutions?)(?![\p{L}\p{N}])|\(\d+\)/giu;

/** Returns null if the file is no submission, or its name does not name a student. */
function nameLooseFile(
  { origin, kind, assignments }: SubmittedFile,
  handouts: readonly Handout[],
): Origin | null {
  if (origin === null || (kind !== 'unreadable' && assignments.length === 0)) return null;
  const name = handouts
    .reduce((rest, handout) => rest.replace(handout.name, ' '), origin.name)
    .replace(FILLER, ' ')
    .replace(/^[\s_.-]+|[\s_.-]+$/g, '');
  return /\p{L}|\d{4}/u.test(name) ? { ...origin, name } : null;
}

function groupUploads(files: readonly Submission[]): Upload<Submission>[] {
  const owned = files.filter(({ origin }) => origin !== null);
  const byOrigin = groupBy(owned, ({ origin }) => `${origin?.platform} ${origin?.label.normalize('NFC')}`);
  // An upload without a readable notebook was for the same assignment as the rest of its download.
  const listNeighbors = ([file]: readonly Submission[]): Submission[] =>
    owned.filter(({ origin }) => origin?.download !== '' && origin?.download === file?.origin?.download);
  const listNotebooks = (some: readonly Submission[]): string[] => [
    ...new Set(some.flatMap(({ handouts }) => handouts.map(({ name }) => name))),
  ];
  return [...byOrigin.values()].map((own) => ({
    origin: own[0]?.origin as Origin,
    files: own,
    downloads: [...new Set(own.map(({ origin }) => origin?.download ?? ''))],
    notebooks: listNotebooks(own.some(({ handouts }) => handouts.length > 0) ? own : listNeighbors(own)),
  }));
}
