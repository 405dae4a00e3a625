import { readFileSync } from 'node:fs';
import { ArgumentError } from '../../util/arguments/errors.js';
import { decodeFile } from '../../util/text/decode-text.js';

/** Reports something that the teacher should know, but that does not stop grading. */
export type Warn = (message: string) => void;

/**
 * Reads a text file that a teacher saved. Line endings become `\n`.
 *
 * @throws ArgumentError if it cannot be read, is a workbook, or is not Unicode
 */
export function readText(path: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw new ArgumentError(`'${path}' cannot be read: ${(error as Error).message}.`);
  }
  if (WORKBOOK_SIGNATURES.includes(bytes.toString('hex', 0, 4)))
    throw new ArgumentError(`'${path}' is a workbook, not a text file. Save it as CSV (UTF-8).`);
  return decodeFile(path, bytes).replace(/\r+\n?/g, '\n');
}

/** The first bytes of .xlsx and .ods files, and of .xls files. */
const WORKBOOK_SIGNATURES = ['504b0304', 'd0cf11e0'];

/** Throws one error with all the problems of a file, so that they can be fixed in one pass. */
export function throwProblems(path: string, problems: readonly string[]): void {
  if (problems.length === 0) return;
  const separator = problems.length === 1 ? ' ' : '\n  ';
  throw new ArgumentError(`In '${path}':${separator}${problems.join(separator)}`);
}

/** Runs `parse`, and adds the message of its ArgumentError to `problems`. */
export function collectProblem<Value>(
  problems: string[],
  parse: () => Value,
  prefix = '',
): Value | undefined {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof ArgumentError)) throw error;
    problems.push(prefix + error.message);
    return undefined;
  }
}
