/** Runs a generator to completion and returns its result. */
export function drain<Result>(steps: Iterator<unknown, Result, undefined>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

let drainLongWork: (steps: never) => unknown = drain;

/** Lets the notebook layer supply the progress bar, since the engines cannot import it. */
export function setProgressDisplay(display: (steps: never) => unknown): void {
  drainLongWork = display;
}

/** Like {@link drain}, for an engine's generator. In a cell that takes long, it shows the progress. */
export const drainVisibly = <Result>(steps: Iterator<unknown, Result, undefined>): Result =>
  drainLongWork(steps as never) as Result;
