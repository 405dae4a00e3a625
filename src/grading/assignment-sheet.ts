import * as constructors from '../sandbox/library-subset.js';
import { findAssignments } from './find-assignments.js';
import type { Cell, Notebook } from './student-copy.js';

/**
 * The graded assignments of a notebook alone: its title, their texts and cells, and before them what it imports, and what they use of
 * its other cells.
 *
 * @returns null where it has none
 */
export function createAssignmentSheet<Given extends Notebook>(notebook: Given): Given | null {
  const { cells } = notebook;
  const isGraded = (cell: Cell | undefined): boolean =>
    cell?.cell_type === 'code' && findAssignments(textOf(cell)).some(({ of }) => of > 0);
  const own = cells.filter(
    (cell, i) => isGraded(cell) || (cell.cell_type === 'markdown' && isGraded(cells[i + 1])),
  );
  if (own.length === 0) return null;
  const first = cells.findIndex(isGraded);
  const above = cells.slice(0, first).filter(({ cell_type }) => cell_type === 'code');
  const used = usedOf(above.map(textOf), own.filter(isGraded).map(textOf).join('\n'));
  const [title = 'Assignments'] = textOf(cells[0] as Cell).split('\n');
  const head = markdown(
    'sheet-title',
    `${title.replace(/^#+ /, '# ')}: assignments\n\nThe texts speak of the notebook, which has the sections, figures and code.`,
  );
  const preamble =
    used === ''
      ? []
      : [markdown('sheet-used', 'Run this first: the cells below use it.'), code('sheet-code', used)];
  const texts = own.map((cell) =>
    cell.cell_type === 'markdown'
      ? { ...cell, source: textOf(cell).replace(/^## Assignments\s+/, '') }
      : cell,
  );
  return { ...notebook, cells: [head, ...preamble, ...texts] };
}

const textOf = ({ source }: Cell): string => [source].flat().join('');

const markdown = (id: string, source: string): Cell =>
  ({ cell_type: 'markdown', id, metadata: {}, source }) as Cell;
const code = (id: string, source: string): Cell =>
  ({ cell_type: 'code', id, metadata: {}, source, outputs: [], execution_count: null }) as Cell;

/** A statement as it was typed, with its types. */
interface Typed {
  readonly text: string;
  readonly names: readonly string[];
}

/**
 * Of these cells the statements that a text needs, directly or through others, in their order. Of what they import from the library the
 * answers may use a part, which is there, too.
 */
function usedOf(cells: readonly string[], text: string): string {
  const wanted = namesIn(text);
  const done = new Set<string>();
  const kept: string[] = [];
  const imports = new Map<string, string[]>();
  for (const { text: statement, names } of cells.flatMap(statementsIn).reverse()) {
    const module = IMPORT.exec(statement)?.[2];
    const isNeeded = (name: string) => wanted.has(name) || (module !== undefined && name in constructors);
    const needed = names.filter((name) => isNeeded(name) && !done.has(name));
    for (const name of needed) done.add(name);
    if (module !== undefined) imports.set(module, [...(imports.get(module) ?? []), ...needed]);
    else if (needed.length > 0) {
      for (const name of namesIn(statement)) wanted.add(name);
      kept.unshift(statement);
    }
  }
  const lines = [...imports].flatMap(([module, names]) =>
    names.length === 0 ? [] : [`import { ${names.sort().join(', ')} } from '${module}';`],
  );
  return [...lines.map(wrapped), ...kept].join('\n');
}

/** In lines that fit a cell. */
const wrapped = (line: string): string =>
  line.length <= 92 ? line : line.replace(/(.{1,88})(?: |$)/g, '$1\n  ').trimEnd();

const IMPORT = /^import (?:type )?\{([^}]*)\} from '([^']+)'/;

/** A statement begins where a line does, and goes on in lines that are indented, or that close what it has opened. */
function statementsIn(cell: string): Typed[] {
  return cell
    .split(/\n(?=[\w$/])/)
    .filter((text) => !text.startsWith('//'))
    .map((text) => ({ text, names: declaredBy(text) }));
}

function declaredBy(statement: string): string[] {
  const [, list] = IMPORT.exec(statement) ?? [];
  if (list !== undefined)
    return list
      .split(',')
      .map((part) => part.trim().replace(/^type /, ''))
      .filter(Boolean);
  const [, plain, inside] =
    /^(?:export )?(?:async )?(?:const|let|var|function|class|type|interface|enum) (?:([\w$]+)|[{[]([^=]*)[}\]])/.exec(
      statement,
    ) ?? [];
  if (plain !== undefined) return [plain];
  return (inside ?? '')
    .split(',')
    .map((part) => (part.split(':').at(-1) ?? '').trim())
    .filter(Boolean);
}

/** The names that a text uses, without properties and keys, and without those of its parameters. */
function namesIn(text: string): Set<string> {
  const bare = text.replace(/\/\/.*|'[^'\n]*'/g, '');
  const parameters = [...bare.matchAll(/\(([^()]*)\)(?:: [^=]*)? =>/g)].flatMap(([, list = '']) =>
    [...list.replace(/: [^,}]*/g, '').matchAll(/[\w$]+/g)].map(([name]) => name),
  );
  const used = [...bare.matchAll(/(?<![\w$]|(?<!\.)\.)[A-Za-z_$][\w$]*(?![\w$]|\??:)/g)].map(
    ([name]) => name,
  );
  return new Set(used.filter((name) => !parameters.includes(name)));
}
