/** An error that the user can fix. It is printed without a stack trace. */
export class UserError extends Error {
  /**
   * @param {string} message
   * @param {number} [code] the exit code: 2 for a usage error
   */
  constructor(message, code = 1) {
    super(message);
    this.code = code;
  }
}

/** A child process that exited with a nonzero code, and its output. */
export class CommandError extends Error {
  /**
   * @param {number} code
   * @param {string} output
   */
  constructor(code, output) {
    super(`exit code ${code}`);
    this.output = output;
  }
}
