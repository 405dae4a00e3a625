import * as constructors from '../sandbox/library-subset.js';
import { splitStatements } from '../syntax/typescript-statements.node.js';
import { findAssignments } from './find-assignments.js';
import { type Cell, getSource, type Notebook } from './student-copy.js';

/**
 * Extracts an assignment sheet from a notebook: the title, the code that the graded assignments depend on, and their
 * text and answer cells.
 *
 * @returns null if the notebook has no graded assignment
 */
export function createAssignmentSheet<Given extends Notebook>(notebook: Given): Given | null {
  const { cells } = notebook;
  const isGraded = (cell: Cell | undefined): boolean =>
    cell?.cell_type === 'code' && findAssignments(getSource(cell)).some(({ of }) => of > 0);
  const own = cells.filter(
    (cell, i) => isGraded(cell) || (cell.cell_type === 'markdown' && isGraded(cells[i + 1])),
  );
  if (own.length === 0) return null;
  const first = cells.findIndex(isGraded);
  const above = cells.slice(0, first).filter(({ cell_type }) => cell_type === 'code');
  const used = buildPreamble(above.map(getSource), own.filter(isGraded).map(getSource));
  const [title = 'Assignments'] = getSource(cells[0] as Cell).split('\n');
  const head = createMarkdownCell(
    'sheet-title',
    `${title.replace(/^#+ /, '# ')}: assignments\n\nThe assignments refer to sections, figures and code in the full notebook.`,
  );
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

const createMarkdownCell = (id: string, source: string): Cell =>
  ({ cell_type: 'markdown', id, metadata: {}, source }) as Cell;
const createCodeCell = (id: string, source: string): Cell =>
  ({ cell_type: 'code', id, metadata: {}, source, outputs: [], execution_count: null }) as Cell;

/**
 * Collects the statements of `cells` that the `answers` depend on, directly or indirectly, in their original order. It also
 * keeps the imports of everything that an answer may use in the sandbox.
 */
function buildPreamble(cells: readonly string[], answers: readonly string[]): string {
  const wanted = new Set(answers.flatMap(splitStatements).flatMap(({ uses }) => uses));
  const found = new Set<string>();
  const statements: string[] = [];
  const imports = new Map<string, string[]>();
  for (const { text, declares, uses, importsFrom } of cells.flatMap(splitStatements).reverse()) {
    const isNeeded = (name: string) =>
      wanted.has(name) || (importsFrom !== undefined && name in constructors);
    const needed = declares.filter((name) => isNeeded(name) && !found.has(name));
    for (const name of needed) found.add(name);
    if (importsFrom !== undefined) imports.set(importsFrom, [...(imports.get(importsFrom) ?? []), ...needed]);
    else if (needed.length > 0) {
      for (const name of uses) wanted.add(name);
      statements.unshift(text);
    }
  }
  const lines = [...imports].flatMap(([module, names]) =>
    names.length === 0 ? [] : [`import { ${names.sort().join(', ')} } from '${module}';`],
  );
  return [...lines.map(wrapLine), ...statements].join('\n');
}

const wrapLine = (line: string): string =>
  line.length <= 92 ? line : line.replace(/(.{1,88})(?: |$)/g, '$1\n  ').trimEnd();
