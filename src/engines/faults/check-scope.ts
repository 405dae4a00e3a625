/*
 * Tells the engines that an assignment's check is running. It does not say whose: the workbook's checks and a teacher's are treated
 * alike. The protocol is then a student's answer, which needs a verdict, and the same one in the notebook, in the grader and after
 * an upgrade. So these four things change, and nothing else:
 *
 * - A node that never decides violates `termination`. Otherwise the call is refused, and its author is asked which nodes must decide
 *   (`undecided-nodes.ts`). A check has said that already, so the answer is wrong.
 * - A message type that looks misspelt leaves no verdict open (`explore.ts`). A check judges the answer as it is written.
 * - Nothing is refused for the outer variables that it uses, whether a handler keeps state in one (`refuse-outer-state.ts`) or a
 *   property reads the inputs from one (`captured-inputs.ts`). The grader cannot see the variables of an answer in its sandbox, so it
 *   would disagree with the notebook.
 * - Without the option `malformed`, traitors may send malformed messages (`fuzz/options.ts`, `question.ts`). A teacher's check may rely
 *   on that to fail an answer which does not validate its messages. `compare` and `tolerance` spare a built-in protocol that tolerates
 *   no traitor.
 *
 * What the call itself lacks, such as inputs or a fault budget, is refused in a check too, because only its author can supply it.
 */

let isRunning = false;

export const isCheckRunning = (): boolean => isRunning;

export function runAsCheck<Result>(check: () => Result): Result {
  const wasRunning = isRunning;
  isRunning = true;
  try {
    return check();
  } finally {
    isRunning = wasRunning;
  }
}
