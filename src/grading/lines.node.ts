/**
 * Grades notebooks for another program, which is nbgrader (`nbgrader/`): for each line that it reads, a notebook as JSON, it writes one.
 */
import { createInterface } from 'node:readline';
import { groupBy } from '../util/group-by.js';
import { gradeNotebook, pickBestGrade } from './grade-notebook.node.js';
import { renderGrade } from './gradebook-csv.js';
import { GraderPool } from './grader-pool.node.js';

interface Asked {
  readonly student: string;
  /** As course.json has it. */
  readonly ownCases: boolean;
  /** The sources of its code cells. */
  readonly cells: readonly string[];
}

const graders = new GraderPool();
for await (const line of createInterface({ input: process.stdin })) {
  const { student, ownCases, cells } = JSON.parse(line) as Asked;
  const code = cells.map((source) => ({ isCode: true, source, printed: '' }));
  const grades = await gradeNotebook(code, graders, { student, ownCases, pictures: true });
  const answer = {
    outputs: grades.map((grade) => ({ cell: grade.cell, html: renderGrade(grade) })),
    grades: [...groupBy(grades, ({ assignment }) => assignment).values()].map((same) => {
      const { assignment, verdict, points } = pickBestGrade(same);
      return { assignment, verdict, points };
    }),
  };
  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
graders.end();
