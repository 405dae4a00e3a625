/** Help queries as in IPython: `name?` and `?name`. */

/** `name?` could start a conditional expression, but no valid cell ends there. */
const QUESTION = /^\s*(?:\?{1,2}\s*([\w$.]+)|([\w$.]+)\s*\?{1,2})\s*;?\s*$/;

/** Returns the name that `code` asks about, or undefined for an ordinary cell. */
export function parseHelpQuery(code: string): string | undefined {
  const match = QUESTION.exec(code);
  return match?.[1] ?? match?.[2];
}
