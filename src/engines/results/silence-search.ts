/* Keeps handlers silent during a search. The output of a failing step goes into its error. */
import { silenceHandlers } from '../../util/side-effects/mute-console.js';
import { attachLoneStep } from './failed-run.js';

/** Runs a search with silent handlers. */
export function silenceSearch<Result>(search: () => Result): Result {
  try {
    return silenceHandlers(search);
  } catch (error) {
    attachLoneStep(error);
    throw error;
  }
}

/** Like {@link silenceSearch}, for a search that yields. Other code runs between its steps, and may print. */
export function* silenceSteps<Progress, Result, Request>(
  steps: Generator<Progress, Result, Request>,
): Generator<Progress, Result, Request> {
  const advance = (request: Request) => silenceSearch(() => steps.next(request));
  try {
    let step = advance(undefined as Request);
    while (!step.done) step = advance(yield step.value);
    return step.value;
  } finally {
    // An abandoned search must still release its workers.
    steps.return(undefined as Result);
  }
}
