/* Keeps handlers silent during a search, and tells the user where their output went. That of a failing step goes into its error. */
import { areHandlersSilenced, countSilencedCalls, silenceHandlers } from '../util/mute-console.js';
import { attachLoneStep, getFailedRun } from './results/failed-run.js';
import type { Run } from './results/run-record.js';

/** Lists the runs that the result of a search shows. */
type ListRuns<Result> = (result: Result) => readonly (Run | null | undefined)[];

const NOTICE =
  'console.log in a handler is silent during a search. A counterexample or run(system) shows its output.';

/** Whether the notice was printed since the caller last yielded, so that a loop of searches prints it once. */
let hasReported = false;

/** Says that output was silenced, unless one of `runs` shows some, or an enclosing search will decide. */
export function reportSilencedOutput(runs: readonly (Run | null | undefined)[] = []): void {
  if (hasReported || areHandlersSilenced()) return;
  if (runs.some((run) => run?.events.some(({ printed }) => printed))) return;
  hasReported = true;
  void Promise.resolve().then(() => {
    hasReported = false;
  });
  console.warn(NOTICE);
}

/** Runs a search with silent handlers. */
export function silenceSearch<Result>(search: () => Result, listRuns?: ListRuns<Result>): Result {
  const before = countSilencedCalls();
  try {
    const result = silenceHandlers(search);
    if (countSilencedCalls() > before) reportSilencedOutput(listRuns?.(result));
    return result;
  } catch (error) {
    attachLoneStep(error);
    if (countSilencedCalls() > before) reportSilencedOutput([getFailedRun(error)?.run]);
    throw error;
  }
}

/** Like {@link silenceSearch}, for a search that yields. Other code runs between its steps, and may print. */
export function* silenceSteps<Progress, Result, Request>(
  steps: Generator<Progress, Result, Request>,
  listRuns?: ListRuns<Result>,
): Generator<Progress, Result, Request> {
  let hasSilenced = false;
  const advance = (request: Request): IteratorResult<Progress, Result> => {
    const before = countSilencedCalls();
    try {
      return silenceHandlers(() => steps.next(request));
    } finally {
      hasSilenced ||= countSilencedCalls() > before;
    }
  };
  try {
    let step = advance(undefined as Request);
    while (!step.done) step = advance(yield step.value);
    if (hasSilenced) reportSilencedOutput(listRuns?.(step.value));
    return step.value;
  } catch (error) {
    attachLoneStep(error);
    if (hasSilenced) reportSilencedOutput([getFailedRun(error)?.run]);
    throw error;
  } finally {
    // An abandoned search must still release its workers.
    steps.return(undefined as Result);
  }
}

/** Lists the witnesses in the result of `explore` or `fuzz`. */
export const listWitnesses = (result: { readonly properties: readonly { readonly run: Run | null }[] }) =>
  result.properties.map(({ run }) => run);
