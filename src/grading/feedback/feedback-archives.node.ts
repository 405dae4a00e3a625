/*
 * The names follow the platforms' bulk uploads: Moodle's mod/assign/feedback/file/importziplib.php, and Canvas's
 * Assignment#infer_comment_context_from_filename.
 */

import { strToU8, zipSync } from 'fflate';
import { disableMath } from '../../jupyter/html-bundle.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { toSvgUrl } from '../../util/text/svg-url.js';
import { isNotebookName, isZipName } from '../downloads/file-names.js';
import type { Gradebook } from '../gradebook/gradebook.js';
import { hasMemberId } from '../roster/groups.node.js';
import type { Student, Upload } from '../roster/identify-students.node.js';
import type { Submission } from '../submissions/find-submissions.node.js';
import type { MoodleAssignment } from '../submissions/moodle-assignments.node.js';
import type { Warn } from '../text/read-text.node.js';
import { listGradedInMoodle } from './fill-worksheet.node.js';
import { renderStudentPage } from './student-page.js';

type Entries = Map<string, Uint8Array>;

/** A student to whom Moodle shows the folder with an id. */
interface Recipient {
  readonly id: string;
  readonly student: Student;
  /** The name of the group, if the id is a group's. */
  readonly group: string | undefined;
  readonly notebooks: readonly string[];
}

/**
 * Packs a page for each student or group, under the id that it has in Moodle's download.
 *
 * @throws ArgumentError if the pages are for both a group assignment and an individual one
 */
export function packMoodleFeedback(gradebook: Gradebook, warn: Warn): Uint8Array {
  const isOld = gradebook.files.some(({ path }) => path.includes('_assignsubmission_file_'));
  const entries: Entries = new Map();
  const served = new Set<Student>();
  const withheld: Student[] = [];
  const entered = listGradedInMoodle(gradebook);
  const contradicted = new Set<Student>();
  for (const [id, same] of groupBy(chooseRecipients(gradebook), ({ id }) => id)) {
    const [{ student, group }] = same as [Recipient];
    const members = [...new Set(same.map((one) => one.student))];
    const hasEnteredGrade = entered.some(
      ({ student, row, uploads }) =>
        members.includes(student) && (row.id === id || uploads.some(({ origin }) => origin.id === id)),
    );
    if (hasEnteredGrade) {
      for (const member of members) contradicted.add(member);
      continue;
    }
    const page = renderSharedPage(
      gradebook,
      members,
      same.flatMap(({ notebooks }) => notebooks),
      group,
    );
    if (page === undefined) {
      withheld.push(...members);
      continue;
    }
    entries.set(`${nameMoodleFolder(group ?? student.name, id, isOld)}/feedback.html`, strToU8(page));
    for (const member of members) served.add(member);
  }
  // A page for another assignment does not make up for it.
  for (const member of withheld) served.delete(member);
  if (contradicted.size > 0)
    warn(
      `Moodle's feedback has no page for these students, because its points would differ from a grade that was entered in Moodle: ${[...contradicted].map(({ name }) => name).join('; ')}. To return a page, put your points into the overrides, or send the page from --feedback yourself.`,
    );
  const reason =
    "It needs an id, which the default group lacks, and the same page for all members of a group. Give the assignment's worksheet with --students if you have not, or send them their pages from --feedback";
  warnOfOmitted(
    gradebook,
    new Set([...served, ...contradicted]),
    `Moodle's feedback has no page for these students. ${reason}`,
    warn,
  );
  return zip(entries);
}

/** @param isOld whether to end with the underscore that Moodle wrote and required before version 4.1 */
export function nameMoodleFolder(owner: string, id: string, isOld: boolean): string {
  // Moodle takes the id from after the first underscore.
  const name = owner.replace(/[\p{Cc}_/\\:*?"<>|]|^[.~]/gu, ' ').trim() || 'Participant';
  return `${name}_${id}_assignsubmission_file${isOld ? '_' : ''}`;
}

/**
 * Moodle reads every id as a group's in a group assignment, and as a student's in any other. The two kinds overlap, so an
 * archive with both could show a page to the wrong people. The worksheets then say which assignment is meant.
 */
function chooseRecipients({ students, moodle, roster, grades }: Gradebook): Recipient[] {
  const graded = new Set(grades.map(({ notebook }) => notebook));
  const isGraded = ({ notebooks }: Recipient): boolean =>
    notebooks.length === 0 || notebooks.some((name) => graded.has(name));
  // An upload that matches nobody may have either kind of id.
  const downloaded = students.flatMap((student) =>
    student.uploads
      .filter(({ group }) => student.entry !== undefined || (roster === undefined && group === undefined))
      .flatMap((upload) => addressUpload(upload, student, students)),
  );
  const address = (some: readonly MoodleAssignment[]): Recipient[] =>
    some.flatMap((assignment) => addressParticipants(assignment, students));
  const listed = address(moodle);
  const choices = [
    [...downloaded, ...listed],
    listed,
    address(moodle.filter(({ worksheet }) => worksheet.isRequested)),
  ].map((some) => some.filter(isGraded));
  const chosen = choices.find((some) => new Set(some.map(({ group }) => group === undefined)).size === 1);
  if (chosen !== undefined || choices.flat().length === 0) return chosen ?? [];
  throw new ArgumentError(
    '--moodle-feedback cannot hold pages for both groups and single students, because Moodle would confuse their ids. Choose one assignment with --notebook, and name its worksheet with --students.',
  );
}

function addressUpload(
  upload: Upload<Submission>,
  student: Student,
  students: readonly Student[],
): Recipient[] {
  const { origin, group, notebooks } = upload;
  if (origin.platform !== 'Moodle' || !origin.id) return [];
  const owners = students.filter(
    ({ uploads, entry }) => uploads.includes(upload) && entry && hasMemberId(origin, entry),
  );
  if (owners.length === 0) return [{ id: origin.id, student, group, notebooks }];
  return owners.includes(student) ? [{ id: origin.id, student, group: undefined, notebooks }] : [];
}

/** The ids of a worksheet also reach students who handed in nothing, but only in an assignment that goes by students' ids. */
function addressParticipants(
  { participants, mainNotebooks }: MoodleAssignment,
  students: readonly Student[],
): Recipient[] {
  const downloaded = participants.flatMap(({ student, uploads }) =>
    uploads.flatMap((upload) => addressUpload(upload, student, students)),
  );
  const mayBeForGroups = participants.some(
    ({ row, student }) => row.group !== undefined || (student.entry?.groups.length ?? 0) > 0,
  );
  if (downloaded.length === 0 ? mayBeForGroups : downloaded.some(({ group }) => group !== undefined))
    return downloaded.map((one) => ({ ...one, notebooks: [...mainNotebooks, ...one.notebooks] }));
  return participants.map(({ row, student, uploads }) => ({
    id: row.id,
    student,
    group: undefined,
    notebooks: [...mainNotebooks, ...uploads.flatMap((one) => one.notebooks)],
  }));
}

/** Packs a page for each Canvas submission, under the name of one of its files, as Canvas requires. */
export function packCanvasFeedback(gradebook: Gradebook, warn: Warn): Uint8Array {
  const entries: Entries = new Map();
  const served = new Set<Student>();
  for (const upload of new Set(gradebook.students.flatMap(({ uploads }) => uploads))) {
    const members = gradebook.students.filter(({ uploads }) => uploads.includes(upload));
    for (const [name, notebooks] of listCanvasFiles(upload)) {
      const page = renderSharedPage(gradebook, members, notebooks, upload.group);
      if (page === undefined) continue;
      entries.set(name, wrapPage(page, name));
      for (const member of members) served.add(member);
    }
  }
  const reason =
    'It needs a notebook, zip or HTML file from an assignment, not from a quiz, and the same page for all members of a group';
  warnOfOmitted(gradebook, served, `Canvas's feedback has no page for these students. ${reason}`, warn);
  return zip(entries);
}

const CAN_HOLD_PAGE = /\.(ipynb|zip|html?)$/i;

/** Lists the files of an upload that get feedback, by their names in the download, with the notebooks in each. */
function listCanvasFiles({ origin, files, notebooks }: Upload<Submission>): Map<string, string[]> {
  const found = new Map<string, string[]>();
  if (origin.platform !== 'Canvas') return found;
  const usable = files.filter(
    (file) => !file.origin?.isQuiz && !/^(text|link)\.html$/.test(file.upload) && file.kind !== 'clutter',
  );
  const identified = usable.filter(({ handouts }) => handouts.length > 0);
  // A page would not open under the name of a PDF or a Word file.
  const others = usable.filter(({ parts, level }) => CAN_HOLD_PAGE.test(parts[level] as string));
  for (const { parts, level, handouts } of identified.length > 0 ? identified : others.slice(0, 1)) {
    const name = parts[level] as string;
    const own = handouts.length > 0 ? handouts.map((handout) => handout.name) : notebooks;
    found.set(name, [...(found.get(name) ?? []), ...own]);
  }
  return found;
}

/** A platform shows one file to a whole group, so there is none if it would have anything that is for one member. */
function renderSharedPage(
  gradebook: Gradebook,
  members: readonly Student[],
  notebooks: readonly string[],
  group: string | undefined,
): string | undefined {
  const [page, ...others] = new Set(
    members.map((member) => renderPageFor(gradebook, member, notebooks, group)),
  );
  return others.length === 0 ? page : undefined;
}

/**
 * Renders a student's page for some notebooks, or for all if none is known. Returns undefined if they have no grades.
 *
 * @param title replaces the student's name
 */
function renderPageFor(
  gradebook: Gradebook,
  student: Student,
  notebooks: readonly string[],
  title = student.name,
): string | undefined {
  const select = <Row extends { student: string; notebook: string | undefined }>(
    rows: readonly Row[],
  ): Row[] =>
    rows
      .filter(({ notebook }) => !notebook || notebooks.length === 0 || notebooks.includes(notebook))
      .map((row) => (row.student === student.name ? { ...row, student: title } : row));
  const grades = select(gradebook.grades.filter((grade) => grade.student === student.name));
  if (grades.length === 0) return undefined;
  const [overrides, files] = [select(gradebook.overrides), select(gradebook.files)];
  return renderStudentPage(title, { ...gradebook, grades, overrides, files });
}

/** Canvas gives the feedback the name of the student's file, so it must have that file's format to open. */
function wrapPage(page: string, name: string): Uint8Array {
  if (isZipName(name)) return zip(new Map([['feedback.html', strToU8(page)]]));
  if (!isNotebookName(name)) return strToU8(page);
  const cell = {
    cell_type: 'code',
    id: 'feedback',
    metadata: { jupyter: { source_hidden: true } },
    source: '// Your feedback is below. Running this cell would clear it.',
    execution_count: null,
    outputs: [
      {
        output_type: 'display_data',
        metadata: {},
        data: { 'text/html': disableMath(adaptToNotebook(page)) },
      },
    ],
  };
  // Without a kernel's name, JupyterLab would ask the student to choose one.
  const kernelspec = { name: 'quorumlab', display_name: 'TypeScript (Quorumlab)', language: 'typescript' };
  return strToU8(JSON.stringify({ cells: [cell], metadata: { kernelspec }, nbformat: 4, nbformat_minor: 5 }));
}

/** JupyterLab removes style sheets and inline SVG from a notebook that is not trusted, but shows images. */
function adaptToNotebook(page: string): string {
  let [html, svg, depth] = ['', '', 0];
  for (const part of page.slice(page.indexOf('<h1>')).split(/(?=<svg\b)|(?<=<\/svg>)/)) {
    if (part.startsWith('<svg')) depth++;
    if (depth === 0) html += part;
    else svg += part;
    if (!part.endsWith('</svg>') || --depth > 0) continue;
    html += `<img alt="A figure" src="${toSvgUrl(svg)}">`;
    svg = '';
  }
  return html;
}

function warnOfOmitted(
  { students, grades }: Gradebook,
  served: ReadonlySet<Student>,
  text: string,
  warn: Warn,
): void {
  const omitted = students.filter(
    (one) =>
      !served.has(one) &&
      grades.some(
        ({ student, file, review }) => student === one.name && (file ?? review?.versions[0]) !== undefined,
      ),
  );
  if (omitted.length > 0) warn(`${text}: ${omitted.map(({ name }) => name).join('; ')}.`);
}

/** Uses a fixed time, so that the archive is reproducible. */
const zip = (entries: Entries): Uint8Array =>
  zipSync(Object.fromEntries(entries), { mtime: new Date(1980, 0, 1) });
