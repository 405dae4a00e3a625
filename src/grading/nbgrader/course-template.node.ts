import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Notebook, serializeNotebook } from '../../jupyter/notebook.js';
import { isWithin } from '../../util/files/same-file.node.js';
import { quoteForShell } from '../../util/text/shell-quote.node.js';
import { addNbgraderMetadata } from '../cells/nbgrader-metadata.js';
import type { CourseSettings } from '../settings/course-settings.node.js';

/** The folder of the nbgrader plugin. */
const PLUGIN = dirname(fileURLToPath(import.meta.url));
const PACKAGE = fileURLToPath(new URL('../../../', import.meta.url));

/**
 * Creates the files of a new course in nbgrader's layout: student notebooks, settings, and a README for the teacher.
 *
 * @param notebooks the notebooks, by name without `.ipynb`
 * @returns the contents of each file, by its path in the folder
 */
export function createCourseFiles(
  folder: string,
  notebooks: ReadonlyMap<string, Notebook>,
  { ownCases = false, timeZone }: Partial<Pick<CourseSettings, 'ownCases' | 'timeZone'>> = {},
): Map<string, string> {
  const names = [...notebooks.keys()];
  const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
  return new Map([
    ['README.md', formatReadme(resolve(folder), names[0] ?? '')],
    ['course.json', json({ timeZone, due: {}, late: { freeDays: 0, lostPerDay: 0.1 }, ownCases })],
    ['nbgrader_config.py', formatNbgraderConfig(folder)],
    [
      'assignments/README.md',
      "Put your own assignments here, as TypeScript files. See Quorumlab's docs/assignments.md.\n",
    ],
    ['submitted/README.md', 'Put submissions here, in one folder per student.\n'],
    ['.gitignore', isInClone(resolve(folder)) ? GITIGNORE_IN_CLONE : GITIGNORE],
    ...[...notebooks].map(
      ([name, notebook]) =>
        [`source/${name}/${name}.ipynb`, serializeNotebook(addNbgraderMetadata(notebook, name))] as const,
    ),
  ]);
}

/** A JSON string is also a valid Python string literal. */
const formatNbgraderConfig = (folder: string): string => `# nbgrader's settings. Add your own at the end.
import os
import sys

# Quorumlab's paths when this course was created. \`npm run nbgrader\` supplies the current ones, which take precedence.
sys.path.append(${JSON.stringify(PLUGIN)})
import quorumlab_nbgrader

c = get_config()
c.CourseDirectory.course_id = ${JSON.stringify(basename(resolve(folder)).replaceAll(/[^\w-]+/g, '-'))}
quorumlab_nbgrader.configure(c, node=${JSON.stringify(process.execPath)}, folder=os.path.dirname(os.path.abspath(__file__)))
`;

const JUPYTER = process.platform === 'win32' ? '.venv\\Scripts\\jupyter' : '.venv/bin/jupyter';

/** Says how to open a course's notebook. The JupyterLab of `npm start` shows only Quorumlab's folder. */
function formatOpening(course: string, notebook: string): string {
  const path = `source/${notebook}/${notebook}.ipynb`;
  return isInClone(course)
    ? `Run \`npm start\`. In JupyterLab's file browser, go up to Quorumlab's folder, and open \`${path}\` in \`${relative(PACKAGE, course)}\`.`
    : `This course is outside the folder that \`npm start\` shows. Run \`npm run nbgrader -- ${quoteForShell(course)} lab\`, and open \`${path}\`.`;
}

const formatReadme = (course: string, notebook: string): string => `# Course

Run all commands in Quorumlab's folder, \`${PACKAGE}\`.

| Path | Contents |
| --- | --- |
| \`source\` | your notebooks, which may hold solutions; delete any that you do not need |
| \`assignments\` | your own assignments, if you add any: see docs/assignments.md |
| \`issued\` | each student's generated problems with their keys, if you set any: see docs/problems.md |
| \`individual\` | each student's own notebooks, which a release keeps apart from those for the whole class |
| \`submitted\` | the submissions, such as \`submitted/ada/${notebook}/${notebook}.ipynb\` |
| \`course.json\` | the time zone, deadlines, the late penalty, changed points, and whether students get individual cases |
| \`overrides.csv\` | your corrections, extensions and points for written answers; the first grading creates it |
| \`overrides.marked.json\` | the grader's record, with the grades of files that you have removed; back it up |
| \`confirmed.json\` | the edits and files that you have confirmed for students, once a release has asked |
| \`nbgrader_config.py\` | nbgrader's settings |

## Edit a notebook

${formatOpening(course, notebook)}

To add a written question, start a Markdown cell with \`**A.1 (4 points).**\`, and add a second one that holds only \`**Answer A.1.**\`.
Then save its definition as \`assignments/questions.ts\`:

\`\`\`ts
import { writtenAnswer } from 'quorumlab';
export const first = writtenAnswer({ id: 'A.1', points: 4, rubric: 'What earns the points.' });
\`\`\`

Numbers such as 6.5 belong to the workbook and its earlier editions, so start yours with a letter. Change the points of a built-in
assignment in \`course.json\`, not in its heading. The release refuses a question that would not be graded as its heading says,
and an answer of yours that is not between \`BEGIN SOLUTION\` and \`END SOLUTION\`.

If you delete a question, keep the numbers of the others. The number selects the rubric.

Students get the workbook's folded "Solution" texts, which are for exercises without points. One that you add or edit is removed.

### Guesses

A guess is a line such as \`const isSafe = null; // yours: 'yes' or 'no'\`. You can click, copy and rewrite guesses, because the release applies this rule:
a handout's guess is empty, its buttons are the values that its comment lists, and its judge is the first cell below that calls \`guessed\` with its name.

The judge gives the verdict when a student answers. The release warns if it cannot read the values, or finds no judge. In \`source\`, a copied or rewritten
guess keeps its old buttons and judge, so try it in a copy of the handout. See docs/assignments.md for ranges.

## Show a notebook as slides

\`\`\`
${JUPYTER} nbconvert --to slides --execute ${quoteForShell(join(course, 'source', notebook, `${notebook}.ipynb`))}
\`\`\`

This writes \`${notebook}.slides.html\` beside the notebook. The notebooks in \`source\` start without outputs, so \`--execute\` runs the cells
to draw the figures. It stops at a cell that fails, which also makes it a test of your edits.

## Hand out

\`\`\`
npx --no-install quorumlab course release ${quoteForShell(course)} --to ${quoteForShell(join(course, 'students'))}
\`\`\`

This writes the notebooks for students, without solutions or hidden checks, and with the images that they link. It first shows you every cell and
file that is not in the public workbook. Mark each solution among them, and confirm the rest with the command that it prints.

## Grade

\`\`\`
npx --no-install quorumlab grade ${quoteForShell(course)}
\`\`\`

This writes to \`results\`. \`class.html\` is where you mark written answers and see the common mistakes, \`grades.csv\` has one row per
student and assignment, \`totals.csv\` has one row per student, and \`students\` has a feedback page for each student.
See docs/grading.md for rosters, overrides and learning platforms.

## Deadlines

\`\`\`json
{
  "due": { "${notebook}": "2027-02-01 23:59" },
  "late": { "freeDays": 1, "lostPerDay": 0.1 }
}
\`\`\`

With this in \`course.json\`, the first late day is free, and each further day costs a tenth of the points. The deadline is in the
course's \`timeZone\`. The submission time is read from Moodle's grading worksheet, or from \`timestamp.txt\` next to the notebook, for
example \`2027-02-02 09:30 UTC\`. nbgrader writes this file when it collects submissions.

## With nbgrader

nbgrader keeps a gradebook, in which you can change points and write comments. The first command installs it.

\`\`\`
npm run nbgrader -- ${quoteForShell(course)} generate_assignment ${notebook}
npm run nbgrader -- ${quoteForShell(course)} autograde ${notebook}
npm run nbgrader -- ${quoteForShell(course)} generate_feedback ${notebook}
npm run nbgrader -- ${quoteForShell(course)} export
\`\`\`

| Command | Effect |
| --- | --- |
| \`generate_assignment\` | writes the student copies to \`release\` |
| \`autograde\` | grades \`submitted\` and records the points in the gradebook; \`--force\` grades again |
| \`generate_feedback\` | writes a page for each student to \`feedback\` |
| \`export\` | writes \`grades.csv\`, once every submission is graded and marked |
| \`lab\` | opens JupyterLab, where Nbgrader > Formgrader lists the answers that need manual grading |

Hand out the notebooks in \`release\`, not those that \`course release\` writes. Only \`generate_assignment\` labels each answer cell as nbgrader
needs it after you have added, copied or moved questions.

Each notebook is one nbgrader assignment, and its points come from the checks. Student code runs only in the grader's sandbox.
`;

const isInClone = (path: string): boolean => isWithin(path, PACKAGE);

/** Keeps submissions, rosters and grades out of version control. */
const GITIGNORE = `submitted/
autograded/
feedback/
results/
individual/
gradebook.db*
overrides.marked.json
*.marks
/*.csv
/*.zip
/*.html
`;

const GITIGNORE_IN_CLONE = `# This course is inside a clone of Quorumlab, which you may publish. Solutions, hidden checks and students' data stay out of it.
# To keep the course in a private repository of its own, move it out of the clone, and remove the last line.
${GITIGNORE}*
`;
