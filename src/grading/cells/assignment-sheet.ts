import { isFigureId } from '../../assignments/authoring/notebook-text.js';
import * as library from '../../index.js';
import { type Cell, getSource, type Notebook } from '../../jupyter/notebook.js';
import { splitStatements } from '../../syntax/typescript-statements.js';
import { findWritten } from './apply-points.js';
import { type CourseChecks, findAssignments } from './find-assignments.js';

/** The id of the text above a sheet's experiment. Without that text, the experiment would count as part of the answer above it. */
export const EXPERIMENT_LABEL = 'sheet-experiment';

/**
 * Extracts an assignment sheet from a notebook: the title, the code that the graded assignments depend on, and their
 * text and answer cells, with the experiment that one of them continues. A lab, titled `# Lab 1: …`, stays whole,
 * because all of its text specifies assignments.
 *
 * @returns null if the notebook has no graded assignment
 */
export function createAssignmentSheet<Given extends Notebook>(
  notebook: Given,
  course?: CourseChecks,
): Given | null {
  const { cells } = notebook;
  if (cells[0] !== undefined && /^# Lab \d+:/.test(getSource(cells[0]))) return notebook;
  const isGraded = (cell: Cell | undefined): boolean =>
    cell?.cell_type === 'code' && findAssignments(getSource(cell), course).some(({ of }) => of > 0);
  const written = findWritten(notebook, course).map(({ cell }) => cells[cell]);
  const isAnswer = (cell: Cell | undefined): boolean => isGraded(cell) || written.includes(cell);
  /** An assignment's text may be separated from its answer by code, such as a draft to repair. */
  const findStart = (answer: number): number => {
    const previous = cells.findLastIndex((cell, i) => i < answer && isAnswer(cell));
    const statement = cells.findLastIndex((cell, i) => i > previous && i <= answer && isStatement(cell));
    const text = cells[answer - 1]?.cell_type === 'markdown' ? answer - 1 : answer;
    return statement < 0 ? text : Math.min(statement, text);
  };
  const own: Cell[] = [];
  let labels = 0;
  for (const [answer, cell] of cells.entries()) {
    if (!isAnswer(cell)) continue;
    const task = cells.slice(findStart(answer), answer + 1);
    // The student's figure starts from a copy of the notebook's experiment.
    const experiment = task.some(isFigureCell) ? cells.slice(0, answer).findLast(savesFigure) : undefined;
    if (experiment !== undefined && !own.includes(experiment)) own.push(createLabel(++labels), experiment);
    own.push(...task.filter((one) => !own.includes(one)));
  }
  if (own.length === 0) return null;
  const above = cells
    .slice(0, cells.findLastIndex(isAnswer))
    .filter((cell) => cell.cell_type === 'code' && !own.includes(cell));
  const mentioned = own.flatMap((cell) =>
    cell.cell_type === 'code' ? [] : findQuotedFunctions(getSource(cell)),
  );
  // A hint may name a function of the notebook, or one of the library that the notebook has not imported.
  const imports = `import { ${[...new Set(mentioned)].filter(isInLibrary).join(', ')} } from 'quorumlab';`;
  const used = buildPreamble(
    [imports, ...above.map(getSource)],
    own.filter((cell) => cell.cell_type === 'code').map(getSource),
    mentioned,
  );
  const head = createMarkdownCell('sheet-title', formatSheetTitle(cells[0] as Cell));
  const preamble =
    used === ''
      ? []
      : [
          createMarkdownCell('sheet-used', 'Run this first: the cells below use it.'),
          createCodeCell('sheet-code', used),
        ];
  const texts = own.map((cell) =>
    cell.cell_type === 'markdown'
      ? { ...cell, source: getSource(cell).replace(/^## Assignments\s+/, '') }
      : cell,
  );
  return { ...notebook, cells: [head, ...preamble, ...texts] };
}

/** Formats the first cell of a sheet from that of its notebook. */
export function formatSheetTitle(first: Cell): string {
  const [title = 'Assignments'] = getSource(first).split('\n');
  return `${title.replace(/^#+ /, '# ')}: assignments\n\nThe assignments refer to sections, figures and code in the full notebook.`;
}

const isStatement = (cell: Cell): boolean =>
  cell.cell_type === 'markdown' && /^\*\*\w+\.\d+ \(/m.test(getSource(cell));

const isFigureCell = ({ cell_type, id }: Cell): boolean => cell_type === 'code' && isFigureId(id);

const savesFigure = (cell: Cell): boolean =>
  cell.cell_type === 'code' && !isFigureCell(cell) && getSource(cell).includes('.save(');

/** Answer cells import `todo` themselves. */
const isInLibrary = (name: string): boolean => name !== 'todo' && Object.hasOwn(library, name);

/** Lists the functions that a text quotes as code: those that it calls, and names that stand alone. */
const findQuotedFunctions = (text: string): string[] =>
  Array.from(text.matchAll(/`([^`]+)`/g)).flatMap(([, code = '']) =>
    /^\w+$/.test(code) ? [code] : (code.match(/(?<![.\w])\w+(?=\()/g) ?? []),
  );

const createMarkdownCell = (id: string, source: string): Cell =>
  ({ cell_type: 'markdown', id, metadata: {}, source }) as Cell;
const createLabel = (count: number): Cell =>
  createMarkdownCell(
    count === 1 ? EXPERIMENT_LABEL : `${EXPERIMENT_LABEL}-${count}`,
    'The next assignment starts from this experiment of the full notebook.',
  );
const createCodeCell = (id: string, source: string): Cell =>
  ({ cell_type: 'code', id, metadata: {}, source, outputs: [], execution_count: null }) as Cell;

/**
 * Collects the statements of `cells` that the `answers` and the `mentioned` names depend on, in their original order.
 * It also keeps all imports, since an answer may use any of them.
 */
function buildPreamble(
  cells: readonly string[],
  answers: readonly string[],
  mentioned: readonly string[],
): string {
  const wanted = new Set([...mentioned, ...answers.flatMap(splitStatements).flatMap(({ uses }) => uses)]);
  const found = new Set<string>();
  const statements: string[] = [];
  /** The names of those statements. An import that renames is kept whole, and may repeat the names of others. */
  const declared = new Set<string>();
  const imports = new Map<string, string[]>();
  for (const { text, declares, uses, importsFrom } of cells.flatMap(splitStatements).reverse()) {
    const isNeeded = (name: string) => wanted.has(name) || importsFrom !== undefined;
    const needed = declares.filter((name) => isNeeded(name) && !found.has(name));
    for (const name of needed) found.add(name);
    if (importsFrom !== undefined) imports.set(importsFrom, [...(imports.get(importsFrom) ?? []), ...needed]);
    else if (needed.length > 0) {
      for (const name of uses) wanted.add(name);
      statements.unshift(text);
      for (const name of declares) declared.add(name);
    }
  }
  const lines = [...imports].flatMap(([module, all]) => {
    const names = all.filter((name) => !declared.has(name));
    return names.length === 0 ? [] : [`import { ${names.sort().join(', ')} } from '${module}';`];
  });
  return [...lines.map(wrapLine), ...statements].join('\n');
}

const wrapLine = (line: string): string =>
  line.length <= 92 ? line : line.replace(/(.{1,88})(?: |$)/g, '$1\n  ').trimEnd();
