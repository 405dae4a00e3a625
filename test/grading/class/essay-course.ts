/** A course of its own assignments. Its notebook `hw` has the checked E.1 and the written E.2 and E.3, of 4 points each. */
import { join } from 'node:path';
import { expect } from 'vitest';
import { type ClassOptions, gradeClass } from '../../../src/grading/class/grade-class.node.js';
import { renderClassPage } from '../../../src/grading/feedback/class-page.js';
import { isFinal } from '../../../src/grading/gradebook/gradebook.js';
import { stampRelease } from '../../../src/updates/release-stamp.js';
import { grader } from './stand-in.js';
import { type Files, notebook } from './support.js';
import { createCourse, text } from './written-course.js';

const createCell = (id: string, source: string, cell_type = 'markdown') => ({ cell_type, id, source });
type Cell = ReturnType<typeof createCell>;
export type Edit = (cells: readonly Cell[]) => Cell[];

const HANDOUT = [
  createCell('title', '# Quorums'),
  createCell('guess', 'const guess = null; // yours: a number', 'code'),
  createCell('check', 'check.size(f);', 'code'),
  createCell('question-2', '**E.2 (4 points).** Why?'),
  createCell('answer-2', '**Answer E.2.**\n\n*Write your answer here.*'),
  createCell('question-3', '**E.3 (4 points).** How?'),
  createCell('answer-3', '**Answer E.3.**\n\n*Write your answer here.*'),
  createCell('end', 'That is all.'),
];

export const replace =
  (old: string, source: string): Edit =>
  (cells) =>
    cells.map((cell) => ({ ...cell, source: cell.source.replace(old, source) }));
export const append =
  (id: string, source: string): Edit =>
  (cells) =>
    cells.map((cell) => (cell.id === id ? { ...cell, source: `${cell.source}\n\n${source}` } : cell));
export const addBelow =
  (id: string, source: string, type?: string): Edit =>
  (cells) =>
    cells.flatMap((cell) => (cell.id === id ? [cell, createCell(`own-${id}`, source, type)] : cell));
export const solve = replace('size(f)', 'size(right)');
export const reword: Edit = (cells) =>
  ['title', 'question-2', 'question-3', 'end'].reduce(
    (all, id) => all.map((cell) => (cell.id === id ? { ...cell, source: `${cell.source} Be brief.` } : cell)),
    [...cells],
  );

/** Creates a copy of the release, and edits it. */
export const createCopy = (...edits: Edit[]): string =>
  JSON.stringify({
    ...stampRelease({ cells: HANDOUT }),
    nbformat: 4,
    cells: edits.reduce((cells, edit) => edit(cells), HANDOUT),
  });

/** The ways in which students put their answer to E.3 outside its cell. */
export const MISPLACEMENTS: Record<string, (answer: string) => Edit> = {
  'below its cell': (answer) => addBelow('answer-3', answer),
  'under a shortened heading': (answer) => addBelow('answer-3', `**Answer 3.** ${answer}`),
  'under the heading of the question': (answer) => addBelow('answer-3', `**E.3 (4 points).** ${answer}`),
  'above the question': (answer) => addBelow('answer-2', answer),
  'in the question': (answer) => append('question-3', answer),
  'in the title': (answer) => append('title', answer),
  'at the end': (answer) => addBelow('end', answer),
  'in a raw cell': (answer) => addBelow('title', answer, 'raw'),
  'in a code cell': (answer) => addBelow('end', `// ${answer}`, 'code'),
  'below a guess': (answer) => append('guess', `// ${answer}`),
  'in a checked answer': (answer) => append('check', `// E.3: ${answer}`),
  'in another answer, under its heading': (answer) => append('answer-2', `**Answer E.3.**\n\n${answer}`),
  'in another answer, under a subtitle': (answer) => append('answer-2', `## The next question\n\n${answer}`),
  'in its cell, turned into code': (answer) => (cells) =>
    cells.map((cell) => (cell.id === 'answer-3' ? createCell(cell.id, answer, 'code') : cell)),
};

/** The notebook `later`, with the written answer W.2. */
export const LATER = notebook([text('**W.2 (4 points).** When?'), text('**Answer W.2.**'), text('The end.')]);

export function createEssayCourse(files: Files) {
  const course = createCourse({
    'assignments/essay.ts': `import { assignment, writtenAnswer } from 'quorumlab';
export const size = assignment({ name: 'size', id: 'E.1', points: 4, checks: { any: () => true } });
export const second = writtenAnswer({ id: 'E.2', points: 4, rubric: 'Says why.' });
export const third = writtenAnswer({ id: 'E.3', points: 4, rubric: 'Says how.' });`,
    'source/hw/hw.ipynb': createCopy(),
    'source/later/later.ipynb': LATER,
    ...files,
  });
  async function grade(options: ClassOptions = {}) {
    const results = await gradeClass(join(course.folder, 'submitted'), { grader, ...options });
    await results.recordAnswers(expect.fail);
    const render = (grades = results.grades): string =>
      renderClassPage(
        { ...results, grades },
        {
          course: '',
          run: '',
          overrides: { name: '', exists: false },
          overridesPath: undefined,
          linkStudent: () => undefined,
        },
      );
    return {
      ...results,
      render,
      points: results.grades.map((one) => (isFinal(one) ? one.points : 'open')),
      /** Returns what the marker sees of an answer without unfolding anything, or '' if it has no card. */
      readCard: (student: string, id: string): string =>
        /<article.*<\/article>/s.exec(
          render(results.grades.filter((one) => one.student === student && one.id === id)),
        )?.[0] ?? '',
    };
  }
  return { ...course, grade };
}
