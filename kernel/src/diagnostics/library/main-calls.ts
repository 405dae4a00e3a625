/** The list of a library's main calls, which it gives in a `@mainCalls` doc tag of its main declaration file. */
import { readProvidedTypes } from '../../modules/provided-packages.js';

/** The tag's text runs to the next tag, or to the end of the comment. */
const TAG = /^ \* @mainCalls\r?\n((?: \* [^@].*\r?\n)+)/m;

export const hasMainCalls = (declarations: string): boolean => TAG.test(declarations);

/** Returns the lines to show, if any, from the text of a declaration file or else from the provided packages. */
export function listMainCalls(declarations = readProvidedTypes().find(hasMainCalls) ?? ''): string[] {
  const lines = TAG.exec(declarations)?.[1]?.trimEnd().split(/\r?\n/);
  if (!lines) return [];
  return [
    'These are the main calls:',
    ...lines.map((line) => line.replace(/^ \* /, '  ')),
    'For help on a name, run it with a question mark in a cell of its own: name?',
  ];
}
