/** Errors that are the user's to mend: shown as their message alone, never as a stack trace. */
export class UserError extends Error {
  /**
   * @param {string} message
   * @param {number} [code] the exit code: 2 where the command line is wrong
   */
  constructor(message, code = 1) {
    super(message);
    this.code = code;
  }
}

/** A program's failure, with what it printed. */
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

/** @param {string[]} found what there is instead, such as "python3 is Python 3.8.10" */
export const missingPythonError = (found) =>
  new UserError(
    `The workbook needs Python 3.10 or later, with its module venv. ${found.length > 0 ? `Here, ${found.join(', ')}.` : 'None was found here.'}
  Debian, Ubuntu: sudo apt install python3 python3-venv
  macOS:          brew install python   (or https://www.python.org/downloads)
  Windows:        winget install Python.Python.3.13`,
  );
