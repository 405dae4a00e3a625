import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type ParseError, parse, printParseErrorCode, visit } from 'jsonc-parser';
import { type Fields, formatValue, isRecord } from '../../util/arguments/argument-checks.js';
import { readText, throwProblems, type Warn } from '../text/read-text.node.js';

/** JSON has no comments, so people use keys such as `_note` and `//`. */
export const isComment = (key: string): boolean => /^(?:[_$#/]|comments?$)/i.test(key);

/** Parses JSON that a person may have edited, with comments and trailing commas. `problems` has the first error, with its line. */
export function parseEditedJson(text: string): { readonly json: unknown; readonly problems: string[] } {
  const errors: ParseError[] = [];
  const json: unknown = parse(text, errors, { allowTrailingComma: true });
  const problems = errors.slice(0, 1).map(({ error, offset }) => {
    const reason = printParseErrorCode(error).replace(/\B[A-Z]/g, ' $&');
    const line = text.slice(0, offset).split('\n').length;
    return `line ${line} is not JSON: ${reason.toLowerCase()} at ${formatValue(text.slice(offset).split('\n')[0])}.`;
  });
  return { json, problems };
}

/**
 * Reads a folder's `course.json`, which may have comments and trailing commas. Returns `{}` if there is none.
 *
 * @throws ArgumentError if it is not a JSON object, or repeats a key
 */
export function readCourseJson(folder: string, warn?: Warn): Fields {
  const path = join(folder, 'course.json');
  if (!existsSync(path)) return {};
  const text = readText(path).trimEnd();
  if (text === '') {
    warn?.(`${path} is empty, so no deadline or other setting applies. Restore it, or write {} into it.`);
    return {};
  }
  const { json, problems } = parseEditedJson(text);
  if (problems.length === 0 && !isRecord(json)) problems.push('the settings must be an object, in braces.');
  const seen = new Set<string>();
  visit(text, {
    onObjectProperty: (key, _offset, _length, line, _column, getPath) => {
      const name = JSON.stringify([...getPath(), key]);
      if (seen.has(name) && !isComment(key))
        problems.push(`line ${line + 1} sets "${key}" again. Keep one of them.`);
      seen.add(name);
    },
  });
  throwProblems(path, problems);
  return json as Fields;
}
