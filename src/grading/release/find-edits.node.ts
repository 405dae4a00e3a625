/** Finds what a handout has beyond the public workbook. No check can tell a hint from an answer or a private note. */
import {
  ANSWER_HEADING,
  ANSWER_PLACEHOLDER,
  ASSIGNMENT_HEADING,
  findCheckCalls,
  foldSpoiler,
  unfoldSpoiler,
} from '../../assignments/authoring/notebook-text.js';
import { NAME_PLACEHOLDER } from '../../assignments/shared/per-student-cases.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { splitStatements } from '../../syntax/typescript-statements.js';
import { formatPoints } from '../cells/apply-points.js';
import { formatSheetTitle } from '../cells/assignment-sheet.js';
import { fingerprintCell, isWorkbookText, readWorkbookCells } from '../cells/handout-cells.node.js';
import { PROMPT } from '../cells/remove-secrets.js';
import type { Release } from './create-release.node.js';
import type { Doubt } from './doubt.js';

/** Lists the cells of a handout that no edition of the workbook has. */
export function findEdits(name: string, { handout, source }: Release): Doubt[] {
  return handout.cells
    .filter(
      (cell) => removeStubs(getSource(cell)) !== '' && !isUnedited(cell) && !isPublicExcerpt(cell, source),
    )
    .map((cell) => {
      const [text, id] = [getSource(cell), cell.id];
      const original = readWorkbookCells().find((one) => one.notebook === name && one.id === id)?.source;
      const content = JSON.stringify([setPoints(text, 0).trim(), cell.attachments]);
      const images = Object.keys(cell.attachments ?? {}).length > 0 ? ', with its attached images' : '';
      return { summary: `This cell${images}`, text, content, ...(id && { cell: { id, original } }) };
    });
}

/** Whether a sheet has put a cell together from unedited ones. Which code it needs depends on the course's points. */
function isPublicExcerpt(cell: Cell, { cells }: Notebook): boolean {
  const [first, text] = [cells[0], getSource(cell)];
  if (cell.id === 'sheet-title')
    return first !== undefined && isUnedited(first) && text === formatSheetTitle(first);
  if (cell.id !== 'sheet-code' || cells.some(({ id }) => id === cell.id)) return false;
  const known = cells.filter(isUnedited).map(getSource).join('\n');
  return splitStatements(text).every((one) => one.importsFrom === 'quorumlab' || known.includes(one.text));
}

/** Finds the last cell with code of an earlier edition that the workbook has since changed or removed. Returns -1 if there is none. */
export function findLastOutdatedCell({ cells }: Notebook): number {
  const current = new Set(readWorkbookCells().map(({ source }) => fingerprintCell(source)));
  return cells.findLastIndex((cell) => {
    const source = getSource(cell);
    // A student's copy adds imports to an answer's cell, and an answer that fails is only not started.
    const isExample =
      cell.cell_type === 'code' && source.trim() !== '' && findCheckCalls(source).length === 0;
    return (
      isExample && cell.id !== 'sheet-code' && isWorkbookText(source) && !current.has(fingerprintCell(source))
    );
  });
}

const setPoints = (text: string, points: number): string =>
  text.replace(ASSIGNMENT_HEADING, (_, number) => `**${number} (${formatPoints(points)})`);

/** No question of any edition has more points. A heading's points may be the course's, so each is tried. */
const MAX_BUILT_IN_POINTS = 20;

/** Whether some edition of the workbook has the cell, apart from what courses and releases change by themselves. */
export function isUnedited(cell: Cell): boolean {
  const source = getSource(cell).replaceAll(`, '${NAME_PLACEHOLDER}')`, ')');
  if (cell.cell_type === 'code')
    return [source, source.replaceAll(PROMPT, ''), removeStubs(source)].some(isWorkbookText);
  const text = unfoldSpoiler(source);
  const points = text.search(ASSIGNMENT_HEADING) === -1 ? 0 : MAX_BUILT_IN_POINTS;
  return [source, text, foldSpoiler(text), removeStubs(text)]
    .flatMap((one) => [one, ...Array.from({ length: points }, (_, i) => setPoints(one, i + 1))])
    .flatMap((one) => [one, `## Assignments\n\n${one}`])
    .some(isWorkbookText);
}

/** Removes what a release puts in place of a solution. */
const removeStubs = (source: string): string =>
  source
    .replace("import { todo } from 'quorumlab';", '')
    .replace(new RegExp(`${PROMPT}(\\s*(return )?todo\\(\\);)?`, 'g'), '')
    .replace(ANSWER_HEADING, '')
    .replaceAll(ANSWER_PLACEHOLDER, '')
    .trim();
