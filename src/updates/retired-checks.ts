/** A lab calls its checks in cells that the student never edits. Without them, an answer earns nothing. */

import { findCheckCalls } from '../assignments/authoring/notebook-text.js';
import { isRetired } from '../assignments/editions/editions.js';
import { getSource } from '../jupyter/notebook.js';
import { splitStatements } from '../syntax/typescript-statements.js';
import { isEdited, type Match } from './match-cells.js';

const callsRetiredCheck = (source: string): boolean =>
  findCheckCalls(source).some(({ name }) => isRetired(name));

/** Whether a cell passes a retired check an answer that the student has worked on in another cell. */
export function checksRetiredAnswer({ cell }: Match, matches: readonly Match[]): boolean {
  if (cell.cell_type !== 'code' || !callsRetiredCheck(getSource(cell))) return false;
  // An untouched stub holds no answer, whatever else it passes to its check.
  if (/\btodo\(/.test(getSource(cell))) return false;
  const statements = splitStatements(getSource(cell));
  const declared = statements.flatMap(({ declares }) => declares);
  const answers = statements
    .flatMap(({ text, uses }) => (callsRetiredCheck(text) ? uses : []))
    .filter((name) => name !== 'check' && !declared.includes(name));
  // Any mention counts, because an unfinished answer may not parse.
  return matches
    .filter((match) => match.cell.cell_type === 'code' && isEdited(match))
    .flatMap((match) => getSource(match.cell).split(/[^\w$]+/))
    .some((word) => answers.includes(word));
}
