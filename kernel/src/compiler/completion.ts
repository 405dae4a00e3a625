/** What can stand where the cursor is, and what of the text it replaces. */
import type { CompletionInfo } from 'tslab/dist/converter.js';
import { mentionsSuperseded } from './cell-declarations.js';
import { findStringAt } from './cell-syntax.js';
import type { Tslab } from './load-tslab.js';

type Completion = Pick<CompletionInfo, 'start' | 'end' | 'candidates'>;

/** What the word at the cursor may be made of; private names begin with a #. */
const WORD = { before: /#?[\p{ID_Continue}$]*$/u, after: /^[\p{ID_Continue}$]*/u };

/**
 * Asks `complete`, the compiler. It knows what it replaces where that is a name; in quotes, and where a word is one of
 * the language's so far (`new` of `newest`), it would have what is typed stay and stand there twice.
 */
export function completionAt(
  tslab: Tslab,
  complete: (code: string, at: number) => Completion,
  code: string,
  at: number,
): Completion {
  const { candidates, ...place } = complete(code, at);
  const found = { ...place, candidates: candidates.filter((name) => !mentionsSuperseded(name)) };
  if (found.start < found.end) return found;
  const { start, end } = findStringAt(tslab, code, at) ?? wordAt(code, at);
  const typed = code.slice(start, at);
  const begins = found.candidates.filter((name) => name.startsWith(typed));
  const [lower, others] = [typed.toLowerCase(), found.candidates.filter((name) => !begins.includes(name))];
  return {
    start,
    end,
    candidates: [...begins, ...others.filter((name) => name.toLowerCase().includes(lower))],
  };
}

function wordAt(code: string, at: number): { start: number; end: number } {
  const [before = '', after = ''] = [
    WORD.before.exec(code.slice(0, at)),
    WORD.after.exec(code.slice(at)),
  ].map((match) => match?.[0]);
  return { start: at - before.length, end: at + after.length };
}
