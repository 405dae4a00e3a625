/** An analysis of a function's source, which is available only in Node. */
import { MUTATING_FUNCTIONS, MUTATING_METHODS } from '../../../util/side-effects/mutating-methods.js';
import { tryInNode } from '../../closures/try-in-node.js';

/** The outer variables that a function both writes and reads. */
export function findOuterState(source: string): string[] {
  const withoutDeclarations = source.replace(/\b(const|let|var)\s[^=;]*=/g, '');
  // A cheap test, so that most searches never load the parser.
  const calls = [...MUTATING_METHODS, ...MUTATING_FUNCTIONS].join('|');
  const mayWrite = new RegExp(String.raw`[^=!<>]=(?![=>])|\+\+|--|\bdelete\b|\.(${calls})\(`);
  if (!mayWrite.test(withoutDeclarations)) return [];
  return tryInNode((load) => load('mutatedVariables').parseOuterState(source)) ?? [];
}
