/** Keeps a check that only warns from stopping a save, a report or a display. The site bundles this module. */

/**
 * Runs a check. If it throws, `onFailure` gets a warning that says so.
 *
 * @param subject what the check looks at, as the start of a sentence
 */
export function runCheck<Result>(
  subject: string,
  check: () => Result,
  onFailure: (warning: string) => Result,
): Result {
  try {
    return check();
  } catch (error) {
    // Errors from plotly's context are not instances of this realm's Error.
    const { message = String(error) } = (error ?? {}) as Partial<Error>;
    return onFailure(`${subject} could not be checked (${message}). Look the result over yourself.`);
  }
}

/** Runs a check that returns its warnings. If it throws, the only warning says so. */
export const listWarnings = (subject: string, check: () => string[]): string[] =>
  runCheck(subject, check, (warning) => [warning]);
