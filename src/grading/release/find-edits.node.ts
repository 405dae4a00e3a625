/** Finds what a teacher has written at the questions of a built-in chapter. No check can tell whether it is an answer. */
import {
  ANSWER_HEADING,
  ANSWER_PLACEHOLDER,
  ASSIGNMENT_HEADING,
  foldSpoiler,
  parseWrittenAnswer,
  unfoldSpoiler,
} from '../../assignments/authoring/notebook-text.js';
import { isBuiltIn } from '../../assignments/catalog.js';
import { isInWorkbook } from '../../assignments/editions/editions.js';
import { NAME_PLACEHOLDER } from '../../assignments/shared/per-student-cases.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { EXPERIMENT_LABEL } from '../assignment-sheet.js';
import {
  type CourseChecks,
  findCheckCalls,
  listAssignments,
  NO_COURSE,
  readNumbers,
} from '../find-assignments.js';
import { isWorkbookText } from '../handout-cells.node.js';
import { readWorkbookHandouts } from '../submissions/handouts.node.js';
import { formatPoints, toTextCells } from './apply-points.js';
import { ANY_HEADING } from './check-questions.js';
import type { Doubt } from './doubt.js';
import { selectProse } from './markdown-prose.js';
import { PROMPT } from './remove-secrets.js';

/** Lists the reworded built-in questions, and the added or changed cells from any question to the next heading. */
export function findEdits(handout: Notebook, course: CourseChecks): Doubt[] {
  const { statements, getNumber } = readNumbers(toTextCells(handout), course);
  const isChapter =
    statements.some(({ id }) => isInWorkbook(id)) ||
    handout.cells.some((cell) => cell.cell_type === 'markdown' && isWorkbookText(getSource(cell)));
  if (!isChapter) return [];

  const doubts: Doubt[] = [];
  /** Names the question that the current cell is below. */
  let question: string | undefined;
  for (const [index, cell] of handout.cells.entries()) {
    const source = getSource(cell);
    const isCode = cell.cell_type === 'code';
    const addDoubt = (summary: string): void => {
      if (removeStubs(source) === '' || isUnedited(cell)) return;
      const content = JSON.stringify([setPoints(source, 0).trim(), cell.attachments]);
      doubts.push({ summary, text: source, content });
    };
    const asked = statements.filter((one) => one.cell === index);
    const restyled = isCode ? undefined : ANY_HEADING.exec(source)?.[1];
    const number = asked.at(-1)?.assignment ?? restyled;
    if (number !== undefined) {
      const ids = asked.length > 0 ? asked : listAssignments().filter(({ id }) => getNumber(id) === number);
      const builtIn = ids.find(({ id }) => isInWorkbook(id));
      // What precedes a question of the teacher's own is still below the previous one.
      const followsText = source.search(ASSIGNMENT_HEADING) > 0 && findHeading(source) !== 0;
      if (builtIn && !isUnedited(cell)) addDoubt(describeRewording(builtIn.id, getNumber(builtIn.id)));
      else if (question !== undefined && followsText) addDoubt(`This cell is below ${question}:`);
      question = `question ${number}`;
      continue;
    }
    if (cell.id?.startsWith(EXPERIMENT_LABEL)) question = undefined;
    // An exercise has no number, and a heading may stand between a question and its answer.
    const check = isCode ? findCheckCalls(source).find(({ name }) => isBuiltIn(name)) : undefined;
    if (check !== undefined) question ??= `the question of check.${check.name}`;
    const answer = isCode ? undefined : parseWrittenAnswer({ ...cell, source })?.number;
    if (answer !== undefined) question ??= `question ${answer}`;
    const heading = cell.cell_type === 'markdown' ? findHeading(source) : -1;
    if (question !== undefined && heading !== 0) addDoubt(`This cell below ${question} is new or changed:`);
    if (heading !== -1) question = undefined;
  }
  return doubts;
}

/** Returns the position of the first heading that starts another topic, or -1. "Solution" and "Model answer" do not. */
const findHeading = (markdown: string): number =>
  selectProse(markdown.trimStart()).search(/^#{1,6} (?!(?:\S+ )?\W*(?:solution|answer)s?\b)/im);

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

function describeRewording(id: string, number: string): string {
  const { name, rubric } = listAssignments().find((one) => one.id === id) ?? {};
  const grading =
    rubric === undefined
      ? `check.${name} still tests the answer to the workbook's question${quoteQuestion(id)}`
      : `it is still marked with the workbook's rubric: "${rubric}"`;
  return `Question ${number} is reworded, but ${grading}\nIf you ask something else, give it a number such as A.1 and an assignment of your own. It now reads:`;
}

/** Quotes a question without its hints. A retired one is no longer in the workbook. */
function quoteQuestion(id: string): string {
  for (const { cells } of readWorkbookHandouts(NO_COURSE)) {
    const statement = readNumbers(cells).statements.find((one) => one.id === id);
    if (statement === undefined) continue;
    const { source = '' } = cells[statement.cell] ?? {};
    const [question = ''] = source.slice(source.search(ASSIGNMENT_HEADING)).split('<details');
    return `: "${question
      .replace(/^\*\*.*?\*\*/, '')
      .replace(/\s+/g, ' ')
      .trim()}"`;
  }
  return '.';
}
