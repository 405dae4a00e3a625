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

/** @param {string[]} found the unsuitable interpreters, such as "python3 is Python 3.8.10" */
export const missingPythonError = (found) =>
  new UserError(
    `The workbook needs Python 3.10 or later, with the venv module. ${found.length > 0 ? `On this machine, ${found.join(', ')}.` : 'No Python was found.'} To install it:
  Debian, Ubuntu: sudo apt install python3 python3-venv
  macOS:          brew install python   (or https://www.python.org/downloads)
  Windows:        winget install Python.Python.3.13`,
  );
