/** The child process of grader-pool.node.ts. It grades one cell at a time. */
import { type Grade, gradeCell, zeroGrades } from './grade-cell.node.js';
import type { GradingJob } from './grader-pool.node.js';

process.on('message', async (job: GradingJob) => {
  process.send?.(await gradeJob(job));
});
process.send?.('ready');

/** A failure of the grader is not the student's fault, so the answer is left for manual grading. */
async function gradeJob({ above, cell, ...options }: GradingJob): Promise<Grade[]> {
  try {
    return await gradeCell(above, cell, options);
  } catch (error) {
    return zeroGrades(cell, 'by hand', `The grader failed on this answer: ${(error as Error).message}`);
  }
}
