/** The exit code when a limit was reached before the answer was complete. */
export const EXIT_INCOMPLETE = 3;

/** An expected failure, such as a failing notebook cell. It is printed as one line, without a stack trace. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}
