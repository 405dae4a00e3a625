/** Grades cells, one after the other, in a process of its own: see graders.node.ts. */
import { type Grade, gradeCell, zeroGrades } from './grade-cell.node.js';
import type { GradingJob } from './grader-pool.node.js';

process.on('message', async (job: GradingJob) => {
  process.send?.(await graded(job));
});
process.send?.('ready');

/** What breaks the grader is no mistake of the student's. */
async function graded({ above, cell, ...options }: GradingJob): Promise<Grade[]> {
  try {
    return await gradeCell(above, cell, options);
  } catch (error) {
    return zeroGrades(cell, 'by hand', `The grader failed on this answer: ${(error as Error).message}`);
  }
}
