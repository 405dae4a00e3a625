/* The last line of a summary names the next call. It helps the student at the keyboard, and is of no use to a marker. */
import type { Fields } from '../util/arguments/argument-checks.js';
import { joinLines } from './parse-ipynb.js';

export const NEXT_CALL_CLASS = 'ql-next-call';
export const NEXT_CALL_PREFIX = 'Next';

/** Returns the plain text of a stored output, without that line if it is a summary. */
export function omitNextCall(bundle: Fields): string {
  const text = joinLines(bundle['text/plain']);
  const last = text.lastIndexOf('\n');
  const isSummary = joinLines(bundle['text/html']).includes(`<p class="${NEXT_CALL_CLASS}"`);
  return isSummary && text.startsWith(NEXT_CALL_PREFIX, last + 1) ? text.slice(0, Math.max(last, 0)) : text;
}
