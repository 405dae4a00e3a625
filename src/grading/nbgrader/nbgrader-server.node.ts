/**
 * The server that the nbgrader plugin (`quorumlab_nbgrader.py`) starts for the course in the folder given as its argument. It speaks
 * JSON Lines: one request per line on stdin, and one reply per line on stdout.
 */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { isReused, listNames } from '../../assignments/editions/editions.js';
import { toFileCells } from '../../jupyter/parse-ipynb.js';
import { renderMessage } from '../../notebook/display-feedback.js';
import { groupBy } from '../../util/algorithms/collections.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { applyPoints } from '../cells/apply-points.js';
import { findAssignments } from '../cells/find-assignments.js';
import { recordHandout } from '../cells/handout-cells.node.js';
import { addNbgraderMetadata, toGradeId } from '../cells/nbgrader-metadata.js';
import { findFailedSolutions, withholdGrade } from '../class/check-solutions.node.js';
import { hasOverrides } from '../class/overrides.node.js';
import { NO_TIME, NO_ZONE } from '../gradebook/gradebook.js';
import { renderGrade } from '../gradebook/html-page.js';
import { gradeNotebook, pickBestGrades } from '../grader/grade-notebook.node.js';
import { Journal } from '../grader/journal.node.js';
import { adoptHandoutPoints } from '../release/adopt-points.js';
import { inspectRelease, refuseUnconfirmed } from '../release/confirmations.node.js';
import { readRelease } from '../release/create-release.node.js';
import { verifyRelease } from '../release/verify-release.node.js';
import { flagGuesses, type Grade } from '../runner/grade.js';
import { GraderPool } from '../runner/grader-pool.node.js';
import { addDays, countDaysLate } from '../settings/calendar.node.js';
import { readCourseChecks } from '../settings/course-checks.node.js';
import { type CourseSettings, findLocalZone, readCourseSettings } from '../settings/course-settings.node.js';
import { differInPenalty } from '../settings/deadlines.js';
import { resolveNotebookNames } from '../settings/notebook-names.js';
import { readCourseHandouts } from '../submissions/handouts.node.js';

interface Request {
  /** The notebook's name, without `.ipynb`. */
  readonly name: string;
  /** The path of a teacher's notebook to release. */
  readonly source?: string;
  /** A submitted notebook to grade, and its student. */
  readonly notebook?: object;
  readonly student: string;
  /** The submission's time in nbgrader's gradebook, in ISO 8601, and the student's extension there, in days. */
  readonly timestamp?: string | null;
  readonly extension?: number;
  /** Asks only whether overrides.csv changes any grade. */
  readonly overrides?: true;
}

const folder = process.argv[2] as string;
const graders = new GraderPool();
/** Keeps the grades of the course's solutions from one student to the next. */
const journal = new Journal(undefined);

async function respond(request: Request): Promise<object> {
  const { name, source, notebook, student, overrides } = request;
  if (overrides) return { hasOverrides: hasOverrides(join(folder, 'overrides.csv')) };
  // Read each time, because nbgrader's web pages keep this process for as long as they run.
  const defined = await readCourseChecks(folder);
  const handouts = await readCourseHandouts(folder, defined);
  const course = adoptHandoutPoints(defined, handouts, () => {});
  // Also for a release, so that an invalid deadline is refused before it passes.
  const written = readCourseSettings(folder);
  const names = handouts.map((handout) => handout.name);
  const settings = names.length === 0 ? written : { ...written, ...resolveNotebookNames(written, names) };
  if (source !== undefined) {
    const release = await readRelease(source);
    for (const warning of release.warnings) console.warn(warning);
    await verifyRelease(source, release, graders);
    const { files, unconfirmed } = inspectRelease(source, release);
    refuseUnconfirmed(unconfirmed, source);
    const released = applyPoints(release.notebook, name, course);
    return { notebook: addNbgraderMetadata(released, name, course), files: [...files.keys()] };
  }
  const { ownCases, deadlines } = settings;
  const daysLate = findDaysLate(request, settings);
  const cells = toFileCells(notebook);
  const options = { student, ownCases, course, handouts: handouts.map(recordHandout), pictures: true };
  const sources = handouts.filter((handout) => handout.name === name);
  const failed = await findFailedSolutions(sources, { course, grader: graders, journal, warn: console.warn });
  const attempts = (await gradeNotebook(cells, graders, options)).map((grade) =>
    withholdGrade(grade, failed),
  );
  const grades = [...groupBy(attempts, ({ id }) => id).values()].flatMap(flagGuesses);
  const expected = handouts.flatMap(({ cells }) =>
    cells.flatMap(({ source }) => findAssignments(source, course)),
  );
  const missing = expected.map((one) => ({ ...one, verdict: 'missing', points: 0, cell: null }));
  return {
    outputs: grades.map((grade) => ({
      cell: grade.cell,
      html: renderGrade(grade) + renderSuggestion(grade),
    })),
    grades: Object.fromEntries(
      [...missing, ...pickBestGrades(grades)].flatMap(({ id, verdict, points, of, cell }) =>
        // nbgrader's gradebook keeps the name that the assignment had when it was handed out.
        listNames(id)
          .filter((assignment) => !isReused({ id, assignment }))
          .map((name) => [toGradeId(name), { verdict, share: of === 0 ? 0 : points / of, cell }]),
      ),
    ),
    due: deadlines?.due.get(name) ?? null,
    late: { freeDays: deadlines?.freeDays ?? 0, lostPerDay: deadlines?.lostPerDay ?? 0 },
    daysLate,
  };
}

/**
 * Returns null if the notebook has no deadline in `course.json`.
 *
 * @throws ArgumentError if the penalty would rest on a guess. nbgrader has no open grades, so the submission stays ungraded.
 */
function findDaysLate(
  { name, student, timestamp, extension = 0 }: Request,
  { deadlines, timeZone, onTime }: CourseSettings,
): number | null {
  const due = deadlines?.due.get(name);
  if (deadlines === null || due === undefined) return null;
  const refuse = (reason: string): never => {
    throw new ArgumentError(`${name} of ${student} is not graded. ${reason}`);
  };
  const count = (time: Date) => countDaysLate(addDays(due, extension, timeZone), time, timeZone);
  const now = new Date();
  if (!timestamp) {
    if (onTime.includes(name) || !differInPenalty(deadlines, 0, count(now).most)) return 0;
    return refuse(
      `${NO_TIME} To count all such work as on time, set this in course.json: "onTime": ${JSON.stringify([...onTime, name])}`,
    );
  }
  const time = new Date(timestamp);
  if (time > now && deadlines.lostPerDay > 0)
    refuse("Its timestamp.txt is in the future. Correct it, or this computer's clock.");
  const { least, most } = count(time);
  if (differInPenalty(deadlines, least, most))
    refuse(
      `${NO_ZONE} Add your course's zone there, as in: "timeZone": "${findLocalZone() ?? 'Europe/Berlin'}"`,
    );
  return least;
}

const renderSuggestion = ({ suggestion, of }: Grade): string =>
  suggestion === undefined
    ? ''
    : `<p>Suggestion of the checks: ${suggestion.verdict} (${suggestion.points} of ${of} points). ${renderMessage(suggestion.feedback)}</p>`;

for await (const line of createInterface({ input: process.stdin })) {
  const reply = await respond(JSON.parse(line) as Request).catch((error: Error) => {
    if (error instanceof ArgumentError) return { error: error.message };
    throw error;
  });
  process.stdout.write(`${JSON.stringify(reply)}\n`);
}
graders.end();
