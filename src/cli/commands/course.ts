import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';

/** The workbook's notebooks. They exist only in a clone. */
const WORKBOOK = fileURLToPath(new URL('../../../notebooks', import.meta.url));

const SHEETS = 'keep only the graded assignments and the code that they need; a lab stays whole';

/** The actions load on demand, so that other commands start without the grader. */
export function addCourse(program: Command): void {
  const course = program
    .command('course')
    .description('create a course, release notebooks to students, or write an exam')
    .helpCommand(false);
  course
    .command('new')
    .description('create a course: student notebooks, deadlines, an nbgrader configuration and a README')
    .argument('<folder>', 'a new or empty folder')
    .option(
      '--from <notebooks>',
      "a notebook, or a folder of notebooks; repeat it for several (default: the workbook's)",
      (path: string, earlier: string[] = []) => [...earlier, path],
    )
    .option('--sheets', SHEETS)
    .option(
      '--own-cases',
      'give each student an individual case, by name, in assignments that ask for a value',
    )
    .addHelpText(
      'after',
      `
JupyterLab shows only Quorumlab's folder, so create the course there to edit its notebooks with npm start.

Examples:
  quorumlab course new agreement --from notebooks/06-paxos-algorithm.ipynb
  quorumlab course new agreement --sheets`,
    )
    .action(async (folder, flags) =>
      (await import('../course/create-course.js')).createCourse(folder, { from: [WORKBOOK], ...flags }),
    );
  course
    .command('release')
    .description('write student copies of notebooks')
    .argument('<notebooks>', 'a course, a notebook, or a folder of notebooks')
    .requiredOption('--to <folder>', 'the output folder, or a .zip file')
    .option('--sheets', SHEETS)
    .option('--git', 'commit the copies to a git repository in the folder, creating it if needed')
    .option(
      '--moodle-feedback <file>',
      "also write the individual copies as a zip of Moodle's feedback files",
    )
    .option('--students <file>', 'the grading worksheet of the Moodle assignment that gets that zip')
    .addHelpText(
      'after',
      `
A student copy has no outputs, solutions or hidden checks. It has the visible checks and the points of its course. Text
that would give away a prediction is collapsed. The images that it links go with it, and so do the other files in
its folder, once you have confirmed them.

Nothing is written if a notebook has an answer outside a solution block, if a solution does not earn full points, or if a
question would not be graded as its heading says. A built-in assignment needs no solution. Every cell and image that is not in
the workbook is shown, and released once you have confirmed them with course confirm.

Releasing again replaces the notebooks in the folder, and is refused if one of them has been edited. Individual copies go
to the course's folder individual, and only the missing ones are generated.

Examples:
  quorumlab course release agreement --to students
  quorumlab course release notebooks --sheets --to sheets.zip`,
    )
    .action(async (from, flags) =>
      (await import('../course/release-notebooks.js')).releaseNotebooks(from, flags),
    );
  course
    .command('confirm')
    .description('confirm that students may see the cells and files that a release has shown you')
    .argument('<notebooks>', 'a course, a notebook, or a folder of notebooks')
    .argument('[code]', 'the code that the release has printed; without it, the list is shown again')
    .option('--sheets', 'if you release with that option')
    .addHelpText(
      'after',
      `
The code stands for exactly the list that you were shown, so it confirms no later edit. Confirmations are stored in the
course's confirmed.json, and each holds until its cell or file changes.`,
    )
    .action(async (from, code, flags) =>
      (await import('../course/confirm-edits.js')).confirmEdits(from, code, flags),
    );
  course
    .command('exam')
    .description('write an exam as PDF files, with equally hard generated problems, and a key')
    .argument('<course>', 'the folder of a course')
    .requiredOption('--family <name>', "paxos, commit, broadcast, or one of the course's own families")
    .requiredOption('--to <folder>', 'the folder for the sheets')
    .option('--name <name>', 'the name of the exam; a new name draws a new fault', 'exam')
    .option('--variants <count>', 'write this many variants instead of one sheet per student of the roster')
    .option('--paper <size>', 'a4 or letter', (size) => size.toLowerCase(), 'a4')
    .addHelpText(
      'after',
      `
The problems and the key are stored in the course, under issued/exams. The same command resumes after an interrupt,
and writes the same sheets again. The exam's name must differ from those of the course's homework and notebooks, and
the folder for the sheets must not contain the course.

In your own family, code that has no notation in the pseudocode appears as JavaScript between « and ».

Examples:
  quorumlab course exam agreement --family paxos --name final --to print
  quorumlab course exam agreement --family commit --variants 4 --to print`,
    )
    .action(async (folder, flags) => (await import('../course/write-exam.js')).writeExam(folder, flags));
}
