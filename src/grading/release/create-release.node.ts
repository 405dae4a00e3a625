import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { isBuiltIn } from '../../assignments/catalog.js';
import { getSource, type Notebook } from '../../jupyter/notebook.js';
import { decodeTextFile, parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { ArgumentError } from '../../util/errors.js';
import { createAssignmentSheet } from '../assignment-sheet.js';
import { findCourseFolder, readCourseChecks } from '../course-checks.node.js';
import {
  type CourseChecks,
  drawCases,
  findCheckCalls,
  listAssignments,
  NO_COURSE,
  setsPoints,
} from '../find-assignments.js';
import { checkPointsNames } from '../settings/assignment-names.js';
import { readCourseJson } from '../settings/course-json.node.js';
import { addImports, createStudentCopy } from '../student-copy.js';
import { adoptHandoutPoints } from './adopt-points.js';
import { applyPoints, findChecked, findWritten } from './apply-points.js';
import { bundleAssignments, toProgram } from './bundle-assignments.node.js';
import { addChecksCell, CHECKS_CELL } from './checks-cell.js';
import { extractVisibleChecks } from './extract-visible-checks.js';
import { keepSolutions, replaceBlocks } from './remove-secrets.js';

export interface ReleaseOptions {
  /** Whether to keep only the assignments and the code that they need. */
  readonly sheets?: boolean;
  /** Whether students get individual cases. Default: the course's setting. */
  readonly ownCases?: boolean;
}

/** A notebook for students, and what is needed to verify it. */
export interface Release {
  readonly notebook: Notebook;
  /** The teacher's notebook. */
  readonly source: Notebook;
  /** The same assignments with the teacher's solutions. */
  readonly solved: Notebook;
  /** All checks, as the grader runs them. */
  readonly course: CourseChecks;
  /** The checks that `notebook` contains. If they have `cases`, those are samples, and each student needs a copy. */
  readonly visible: CourseChecks;
  readonly warnings: readonly string[];
}

export const getNotebookName = (file: string): string => basename(file).replace(/\.ipynb$/i, '');

/**
 * Creates the release of a teacher's notebook, with the checks and points of the course that its file is in.
 *
 * @returns null if `sheets` is set and the notebook has no graded assignment
 * @throws ArgumentError if something secret cannot be removed with certainty, or a check is not defined
 */
export async function createRelease(
  file: string,
  source: Notebook,
  { sheets = false, ownCases }: ReleaseOptions = {},
): Promise<Release | null> {
  const folder = findCourseFolder(file);
  const name = getNotebookName(file);
  const warnings: string[] = [];
  const warn = (text: string): void => void warnings.push(text);
  const cells = parseNotebookCells(Buffer.from(JSON.stringify(source)));
  const course =
    folder === undefined
      ? NO_COURSE
      : adoptHandoutPoints(await readCourseChecks(folder), [{ name, cells }], warn);
  const prepared = removeCourseImports(source);
  const full = createStudentCopy(prepared, {
    name: file,
    ownCases: ownCases ?? (folder !== undefined && readCourseJson(folder).ownCases === true),
  });
  const names = listOwnChecks(full, course, file, course.program !== '' || hasCourseImport(source));
  const copy = sheets ? createAssignmentSheet(full, course) : full;
  if (copy === null) return null;
  for (const path of listImportedFiles(copy)) {
    warnings.push(
      `${file} imports '${path}', which is not part of the release. Give students that file too, or move its code into the notebook.`,
    );
  }

  let program = '';
  if (folder !== undefined && names.length > 0) {
    const bundle = await bundleAssignments(folder, (text, path) => replaceBlocks(text, path, () => ''));
    program = await toProgram(extractVisibleChecks(bundle, names));
  }
  const checked = [...findChecked(copy, course), ...findChecked(copy)];
  checkPointsNames(course, [...checked, ...findWritten(copy, course)], warn);
  const points = Object.fromEntries(
    listAssignments(course)
      .filter(({ id }) => setsPoints(course, id) && checked.some((one) => one.id === id))
      .map(({ id, of }) => [id, of]),
  );
  const cases = drawCases(names, course);
  const sample = Object.keys(cases).length > 0 && { cases };
  const visible = { program, points, ...sample };
  const notebook = addChecksCell(applyPoints(copy, name, course), visible);
  const solved = keepSolutions(mapCode(prepared, (code) => addImports(code, false)));
  requireAllAssignments(file, solved, full, course);
  return {
    notebook,
    source,
    solved: (sheets && createAssignmentSheet(solved, course)) || solved,
    course: { ...course, ...sample },
    visible,
    warnings,
  };
}

/** Reads a teacher's notebook, and returns the copy that `course release` gives to students, without verifying it. */
export async function readReleasedNotebook(file: string): Promise<Notebook> {
  let source: Partial<Notebook> | null = null;
  try {
    source = JSON.parse(decodeTextFile(readFileSync(file)));
  } catch {
    // Reported below.
  }
  if (!Array.isArray(source?.cells))
    throw new ArgumentError(`'${file}' cannot be read as an nbformat 4 notebook.`);
  return ((await createRelease(file, source as Notebook)) as Release).notebook;
}

/** The line with which a teacher's notebook loads its checks: `import '../../assignments/commit';`. */
const COURSE_IMPORT =
  /^[ \t]*import\s*(['"])(?:\.\.?\/)+assignments\/[^'"\n]+\1;?[ \t]*(?:\/\/.*)?(?:\r?\n|$)/gm;

const hasCourseImport = ({ cells }: Notebook): boolean =>
  cells.some((cell) => cell.cell_type === 'code' && getSource(cell).search(COURSE_IMPORT) !== -1);

/** Also removes the checks cell of an earlier release. */
const removeCourseImports = (notebook: Notebook): Notebook =>
  mapCode({ ...notebook, cells: notebook.cells.filter(({ id }) => id !== CHECKS_CELL) }, (code) =>
    code.replace(COURSE_IMPORT, ''),
  );

const mapCode = (notebook: Notebook, edit: (code: string) => string): Notebook => ({
  ...notebook,
  cells: notebook.cells.map((cell) =>
    cell.cell_type === 'code' ? { ...cell, source: edit(getSource(cell)) } : cell,
  ),
});

const joinCode = ({ cells }: Notebook): string =>
  cells.flatMap((cell) => (cell.cell_type === 'code' ? [getSource(cell)] : [])).join('\n');

/** Lists the relative paths that a notebook imports. */
function listImportedFiles(notebook: Notebook): string[] {
  const paths = joinCode(notebook).match(/(?<=\b(?:from|import\(?|require\()\s*['"])\.\.?\/[^'"\n]+/g);
  return [...new Set(paths)];
}

/** Lists the course's own checks that a notebook calls. */
function listOwnChecks(notebook: Notebook, course: CourseChecks, file: string, isStrict: boolean): string[] {
  const code = joinCode(notebook);
  const [imported] =
    /(?<=\b(?:from|import\(|require\()\s*['"])(?:\.\.?\/)+assignments\/[^'"]+/.exec(code) ?? [];
  if (imported !== undefined) {
    throw new ArgumentError(
      `${file} imports names from '${imported}', which students do not get. Write import '${imported}'; and declare in the notebook what students need.`,
    );
  }
  const called = [...new Set(findCheckCalls(code).map(({ name }) => name))].filter(
    (name) => !isBuiltIn(name),
  );
  const isDefined = (name: string): boolean => listAssignments(course).some((one) => one.name === name);
  const unknown = called.find((name) => !isDefined(name));
  if (unknown !== undefined && isStrict) {
    throw new ArgumentError(
      `${file} calls check.${unknown}(), but no assignment has that name. Export it from a file in the folder \`assignments\`, next to course.json.`,
    );
  }
  return called.filter(isDefined);
}

function requireAllAssignments(file: string, solved: Notebook, copy: Notebook, course: CourseChecks): void {
  const list = (notebook: Notebook) => [...findChecked(notebook, course), ...findWritten(notebook, course)];
  const lost = list(solved).find(({ id }) => !list(copy).some((one) => one.id === id))?.assignment;
  if (lost === undefined) return;
  throw new ArgumentError(
    `${file}: assignment ${lost} would be removed with its solution. Move the call of its check, or its answer's heading, out of the solution block.`,
  );
}
