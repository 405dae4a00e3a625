/** Runs a generator to completion and returns its result. */
export function drain<Result>(steps: Iterator<unknown, Result, undefined>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/** The progress bar of a notebook cell. */
interface ProgressDisplay {
  /** Runs an engine's generator to completion, and shows what it yields. */
  drain(steps: never): unknown;
  /** Redraws the bar if that is due. */
  refresh(): void;
  /** Whether the user sees the progress of the running computation. */
  isShown(): boolean;
}

let display: ProgressDisplay | undefined;

/** Lets the notebook layer supply the progress bar, since the engines cannot import it. */
export function setProgressDisplay(given: ProgressDisplay): void {
  display = given;
}

/** Like {@link drain}, for an engine's generator. In a cell that takes long, it shows the progress. */
export const drainVisibly = <Result>(steps: Iterator<unknown, Result, undefined>): Result =>
  display ? (display.drain(steps as never) as Result) : drain(steps);

/** Whether a bar shows the progress of the running computation. A script has none, unless it uses `withProgress`. */
export const isProgressShown = (): boolean => display?.isShown() ?? false;

/** Keeps the progress bar of a slow cell moving. Call it in a loop that may run for long without calling a handler. */
export const reportActivity = (): void => display?.refresh();
