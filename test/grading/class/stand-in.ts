import { findAssignments } from '../../../src/grading/cells/find-assignments.js';
import type { Grader } from '../../../src/grading/runner/grader-pool.node.js';

const VERDICTS = ['right', 'by hand', 'not started'] as const;
const SUGGESTION = { points: 1, verdict: 'wrong', feedback: 'It fails for <3> messages.' } as const;

/**
 * Replaces the sandbox, so that many classes fit in a test. An answer gets the verdict that its code names, or else `wrong`,
 * and a suggestion if it contains that word. Its code is the cell with the check, and any that declares `mine`.
 */
export const grader: Grader = {
  grade: async ({ cells, course }) =>
    cells.flatMap(({ source }, cell) =>
      findAssignments(source, course).map(({ id, assignment, of }) => {
        const code = source + (cells.find((one) => one.source.includes('const mine'))?.source ?? '');
        const verdict = VERDICTS.find((one) => code.includes(one)) ?? 'wrong';
        const grade = {
          id,
          assignment,
          of,
          cell,
          verdict,
          points: verdict === 'right' ? of : 0,
          message: '',
        } as const;
        return code.includes('suggestion') ? { ...grade, suggestion: SUGGESTION } : grade;
      }),
    ),
};
