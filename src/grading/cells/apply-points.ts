import { ASSIGNMENT_HEADING } from '../../assignments/authoring/notebook-text.js';
import type { TextCell } from '../../assignments/editions/read-assignments.js';
import { type Cell, getNbgrader, getSource, type Notebook } from '../../jupyter/notebook.js';
import { isRecord } from '../../util/arguments/argument-checks.js';
import {
  type Assignment,
  type CourseChecks,
  findAssignments,
  listAssignments,
  readNumbers,
} from './find-assignments.js';
import { findWrittenAnswers } from './written-answers.js';

export const formatPoints = (points: number): string => `${points} ${points === 1 ? 'point' : 'points'}`;

export const toTextCells = ({ cells }: Notebook): TextCell[] =>
  cells.map((cell) => ({
    isCode: cell.cell_type === 'code',
    source: getSource(cell),
    metadata: cell.metadata,
  }));

export const findWritten = (notebook: Notebook, course?: CourseChecks) =>
  findWrittenAnswers(toTextCells(notebook), course);

/** Lists the assignments that a notebook's code calls and that are worth points, each once, with their numbers in it. */
export function findChecked(notebook: Notebook, course?: CourseChecks): Assignment[] {
  const cells = toTextCells(notebook);
  const { getNumber } = readNumbers(cells, course);
  const all = cells.flatMap(({ isCode, source }) => (isCode ? findAssignments(source, course) : []));
  return [...new Map(all.map((one) => [one.id, one])).values()]
    .filter(({ of }) => of > 0)
    .map((one) => ({ ...one, assignment: getNumber(one.id) }));
}

/**
 * Writes a course's points into a notebook: its text, nbgrader's metadata, and `metadata.quorumlab`, which also names
 * the notebook so that it is recognized after renaming.
 */
export function applyPoints<Given extends Notebook>(
  notebook: Given,
  name: string,
  course?: CourseChecks,
): Given {
  const written = findWritten(notebook, course);
  const assignments = [...findChecked(notebook, course), ...written].map(({ id, assignment, of }) => ({
    id,
    assignment,
    of,
  }));
  const total = Math.round(100 * assignments.reduce((sum, { of }) => sum + of, 0)) / 100;
  const points = new Map(listAssignments(course).map(({ id, of }) => [id, of]));
  const { statements } = readNumbers(toTextCells(notebook), course);
  const cells = notebook.cells.map((cell, i): Cell => {
    if (cell.cell_type === 'code') {
      const [found] = findAssignments(getSource(cell), course);
      const nbgrader = getNbgrader(cell);
      if (found === undefined || nbgrader?.points === undefined) return cell;
      return { ...cell, metadata: { ...cell.metadata, nbgrader: { ...nbgrader, points: found.of } } };
    }
    const source = getSource(cell)
      .replace(ASSIGNMENT_HEADING, (heading, number: string) => {
        const of = points.get(
          statements.find((one) => one.cell === i && one.assignment === number)?.id ?? '',
        );
        return of === undefined ? heading : `**${number} (${formatPoints(of)})`;
      })
      .replace(/\bThere (?:are|is) [\d.]+ points? in all\b/, (sentence) =>
        assignments.length === 0
          ? sentence
          : `There ${total === 1 ? 'is' : 'are'} ${formatPoints(total)} in all`,
      );
    const answer = written.find((one) => one.cell === i);
    const quorumlab = answer && { answer: answer.assignment, id: answer.id };
    return { ...cell, source, ...(quorumlab && { metadata: { ...cell.metadata, quorumlab } }) };
  });
  const earlier = notebook.metadata?.quorumlab;
  const quorumlab = { ...(isRecord(earlier) && earlier), notebook: name, assignments };
  return { ...notebook, cells, metadata: { ...notebook.metadata, quorumlab } };
}
