import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ArgumentError } from '../util/errors.js';
import { findAssignments } from './find-assignments.js';
import { serializeNotebook } from './serialize-notebook.js';
import type { Cell, Notebook } from './student-copy.js';

/** Where the module is that nbgrader loads. */
const PLUGIN = fileURLToPath(new URL('./nbgrader', import.meta.url));
const PACKAGE = fileURLToPath(new URL('../../', import.meta.url));

/**
 * The files of a new course, in nbgrader's folders: the notebooks as students get them, settings, and a README for the teacher.
 *
 * @param notebooks by their names, without `.ipynb`
 * @returns texts, by their paths in the folder
 */
export function createCourseFiles(
  folder: string,
  notebooks: ReadonlyMap<string, Notebook>,
  { ownCases = false } = {},
): Map<string, string> {
  const names = [...notebooks.keys()];
  const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;
  return new Map([
    ['README.md', readme(resolve(folder), names[0] ?? '')],
    ['course.json', json({ due: {}, late: { freeDays: 0, lostPerDay: 0.1 }, ownCases })],
    ['nbgrader_config.py', configuration(folder)],
    ['submitted/README.md', 'What comes back goes here, into a folder for each student.\n'],
    ['.gitignore', IGNORED],
    ...[...notebooks].map(
      ([name, notebook]) =>
        [`source/${name}/${name}.ipynb`, serializeNotebook(withPoints(notebook, name))] as const,
    ),
  ]);
}

/** Notes at each cell with a check how many points nbgrader can give for it. */
function withPoints(notebook: Notebook, name: string): Notebook {
  const cells = notebook.cells.map((cell): Cell => {
    if (cell.cell_type !== 'code') return cell;
    const [one, another] = findAssignments([cell.source].flat().join('')).filter(({ of }) => of > 0);
    if (one === undefined) return cell;
    if (another !== undefined) {
      throw new ArgumentError(
        `A cell of ${name} hands in the assignments ${one.assignment} and ${another.assignment}: each needs a cell of its own.`,
      );
    }
    const nbgrader = {
      schema_version: 3,
      grade_id: `assignment-${one.assignment.replaceAll('.', '-')}`,
      points: one.of,
      grade: true,
      solution: true,
      locked: false,
      task: false,
    };
    return { ...cell, metadata: { ...cell.metadata, nbgrader } };
  });
  return { ...notebook, cells };
}

/** JSON's texts are Python's, too. */
const configuration = (folder: string): string => `# nbgrader's settings. Those of your own can go below.
import os
import sys

sys.path.insert(0, ${JSON.stringify(PLUGIN)})
import quorumlab_nbgrader

c = get_config()
c.CourseDirectory.course_id = ${JSON.stringify(basename(resolve(folder)).replaceAll(/[^\w-]+/g, '-'))}
quorumlab_nbgrader.configure(c, node=${JSON.stringify(process.execPath)}, folder=os.path.dirname(os.path.abspath(__file__)))
`;

const readme = (course: string, notebook: string): string => `# A course

Run all commands in the folder of Quorumlab, \`${PACKAGE}\`.

| here | is |
| --- | --- |
| \`source\` | the notebooks as students get them. Delete those that you do not need |
| \`submitted\` | what comes back: \`submitted/ada/${notebook}/${notebook}.ipynb\` |
| \`course.json\` | deadlines, what a late notebook loses, and whether values are graded by each student's own case |
| \`nbgrader_config.py\` | the settings of nbgrader |

## Grade

\`\`\`
npx --no-install quorumlab grade ${course}
\`\`\`

writes into \`results\`: \`class.html\` shows what went wrong and how often, \`grades.csv\` has a row for each student and assignment,
\`totals.csv\` one for each student, and \`students\` a page for each student.

## Deadlines

\`\`\`json
{
  "due": { "${notebook}": "2027-02-01 23:59 +01:00" },
  "late": { "freeDays": 1, "lostPerDay": 0.1 }
}
\`\`\`

in \`course.json\` means: one day late costs nothing, and each day more costs a tenth of the points. When a notebook was handed in
stands in \`timestamp.txt\` beside it, such as \`2027-02-02 09:30 UTC\`; nbgrader writes it when it collects. A notebook without one
counts as in time.

## With nbgrader

nbgrader keeps a gradebook, in which you can change points and write comments. The first command installs it.

\`\`\`
npm run nbgrader -- ${course} generate_assignment ${notebook}
npm run nbgrader -- ${course} autograde ${notebook}
npm run nbgrader -- ${course} generate_feedback ${notebook}
npm run nbgrader -- ${course} export
\`\`\`

| command | writes |
| --- | --- |
| \`generate_assignment\` | \`release\`: what students get |
| \`autograde\` | the points of what is in \`submitted\`, into the gradebook. \`--force\` grades again |
| \`generate_feedback\` | \`feedback\`: a page for each student |
| \`export\` | \`grades.csv\` |
| \`lab\` | nothing; it opens JupyterLab, where Nbgrader > Formgrader shows what is to be graded by hand |

Each notebook is an assignment of nbgrader, and the points are those of the checks. No code of a student runs outside the grader's box.
`;

/** What students have written, and what they got for it, belongs into no repository. */
const IGNORED = `submitted/
autograded/
feedback/
results/
gradebook.db*
grades.csv
`;
