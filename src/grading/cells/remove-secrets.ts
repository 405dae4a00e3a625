import { parse } from 'acorn';
import { transform } from 'sucrase';
import {
  ANSWER_HEADING,
  ANSWER_PLACEHOLDER,
  parseWrittenAnswer,
} from '../../assignments/authoring/notebook-text.js';
import { type Cell, getNbgrader, getSource, type Notebook } from '../../jupyter/notebook.js';
import { type Fields, isRecord } from '../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../util/arguments/errors.js';
import { removeComments } from './markdown-prose.js';

/** Other metadata is dropped: extensions store outputs, earlier sources and widget state there. */
const NOTEBOOK_METADATA = ['kernelspec', 'language_info', 'title', 'authors', 'rise', 'quorumlab'];
const CELL_METADATA = [
  ...['tags', 'name', 'slideshow', 'editable', 'deletable', 'jupyter', 'collapsed', 'scrolled'],
  ...['format', 'raw_mimetype', 'nbgrader', 'quorumlab'],
];
const NBGRADER_METADATA = ['schema_version', 'grade_id', 'points', 'grade', 'solution', 'locked', 'task'];

const pick = (fields: unknown, keys: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(isRecord(fields) ? fields : {}).filter(([key]) => keys.includes(key)));

/** Receives a folded solution and the text of its cell. */
export type SolutionTest = (solution: string, cell: string) => boolean;

/**
 * Removes solutions, hidden tests, mark schemes, HTML comments and outputs from a notebook, with the metadata and attachments that
 * could repeat them. A stub takes the place of each solution in code or in an answer's cell.
 *
 * @param name names the notebook in errors
 * @param isPublic selects the folded solutions that stay
 * @throws ArgumentError if markers are not balanced, or a cell is not valid code without its blocks
 */
export function removeSecrets<Given extends Notebook>(
  notebook: Given,
  name: string,
  isPublic: SolutionTest = () => false,
): Given {
  const cells = notebook.cells.map((cell, i): Cell => {
    const { attachments, metadata, ...rest } = cell;
    const where = `${name}, cell ${i + 1}`;
    const marked = markSolutionCell(cell);
    const source =
      cell.cell_type === 'code'
        ? removeFromCode(marked, where)
        : removeFromText(marked, takesAnswer(cell) ? ANSWER_PLACEHOLDER : '', where, isPublic);
    const kept = pick(metadata, CELL_METADATA);
    const used = Object.keys(attachments ?? {}).filter((file) =>
      [file, encodeURI(file), encodeURIComponent(file)].some((link) => source.includes(`attachment:${link}`)),
    );
    return {
      ...rest,
      source,
      metadata: kept.nbgrader ? { ...kept, nbgrader: pick(kept.nbgrader, NBGRADER_METADATA) } : kept,
      ...(used.length > 0 && { attachments: pick(attachments, used) }),
      ...(cell.cell_type === 'code' && { outputs: [], execution_count: null }),
    };
  });
  return { ...notebook, cells, metadata: pick(notebook.metadata, NOTEBOOK_METADATA) };
}

/** Returns the notebook as a student would hand it in with the teacher's solutions: without markers and hidden tests. */
export function keepSolutions<Given extends Notebook>(notebook: Given): Given {
  const cells = notebook.cells.map((cell) => {
    if (cell.cell_type !== 'code') return cell;
    const text = getSource(cell);
    const source = replaceBlocks(text, 'A cell', ({ kind, start, end }) =>
      kind === 'SOLUTION' ? removeMarkerLines(text.slice(start, end)) : '',
    );
    return { ...cell, source };
  });
  return { ...notebook, cells };
}

/**
 * Lists a notebook's blocks, each with the index of its cell.
 *
 * @param name names the notebook in errors
 */
export const listBlocks = (
  { cells }: Notebook,
  name: string,
): { readonly cell: number; readonly kind: Block['kind'] }[] =>
  cells.flatMap((one, cell) =>
    findBlocks(markSolutionCell(one), `${name}, cell ${cell + 1}`).map(({ kind }) => ({ cell, kind })),
  );

/** Lists the solutions in a cell's code, without their markers. */
export const listSolutions = (code: string): string[] =>
  findBlocks(code, 'A cell')
    .filter(({ kind }) => kind === 'SOLUTION')
    .map(({ start, end }) => removeMarkerLines(code.slice(start, end)).replace(MARKER, ''));

/** Whether a cell has Jupyter Book's tag for a cell that is not published. */
export const isRemovedCell = ({ metadata }: Cell): boolean =>
  [pick(metadata, ['tags']).tags].flat().some((tag) => /^remove[-_]cell$/i.test(String(tag)));

/** Lists the kinds of the blocks in a notebook's code. */
export const listCodeBlocks = ({ cells }: Notebook): Block['kind'][] =>
  cells
    .flatMap((cell) => (cell.cell_type === 'code' ? findBlocks(markSolutionCell(cell), 'A cell') : []))
    .map(({ kind }) => kind);

/** In nbgrader, all of a solution cell without markers is the solution. Cells from `course new` hold a stub already. */
function markSolutionCell(cell: Cell): string {
  const text = getSource(cell);
  const { solution, grade_id: id } = pick(getNbgrader(cell), NBGRADER_METADATA);
  const isStub =
    String(id).startsWith('assignment-') || text.includes(PROMPT) || text.includes(ANSWER_PLACEHOLDER);
  if (solution !== true || isStub || /\bBEGIN[ _-]+SOLUTION/i.test(text)) return text;
  const [heading = ''] = ANSWER_HEADING.exec(text) ?? [];
  const body = replaceBlocks(text.slice(heading.length), 'A solution cell', () => '');
  return `${heading && `${heading}\n\n`}// BEGIN SOLUTION\n${body}\n// END SOLUTION`;
}

export const PROMPT = '// Write your answer here.';

function removeFromCode(original: string, where: string): string {
  let text = original;
  for (const block of findBlocks(original, where).reverse()) {
    const candidates = listStubs(text, block).map((stub) => replaceBlock(text, block, stub));
    text = candidates.find(isValidCode) ?? (candidates.at(-1) as string);
  }
  if (text !== original && isValidCode(original) && !isValidCode(text)) {
    throw new ArgumentError(
      `${where} is not valid TypeScript without its solutions and hidden tests. Put each marker on a line of its own, around whole statements.`,
    );
  }
  return text;
}

/** The first stub that fits the place is used: in a function, among statements, in an expression, or among members. */
function listStubs(text: string, { kind, start, isInline }: Block): string[] {
  if (kind !== 'SOLUTION') return [''];
  if (isInline) return ['todo()', ''];
  const [indent = ''] = /^[ \t]*/.exec(text.slice(start)) ?? [];
  return [...['return todo();', 'todo();', 'todo()'].map((code) => `\n${indent}${code}`), ''].map(
    (stub) => `${indent}${PROMPT}${stub}`,
  );
}

function isValidCode(source: string): boolean {
  try {
    const { code } = transform(removeMarkerLines(source), {
      transforms: ['typescript'],
      disableESTransforms: true,
    });
    parse(code, {
      ecmaVersion: 'latest',
      allowImportExportEverywhere: true,
      allowAwaitOutsideFunction: true,
    });
    // Among members, `todo();` is a method signature, which disappears with the types.
    return code.split('todo()').length === source.split('todo()').length;
  } catch {
    return false;
  }
}

/** Text counts as an answer only in such a cell, so a prompt in any other would mislead. */
const takesAnswer = (cell: Cell): boolean =>
  getNbgrader(cell)?.solution === true ||
  parseWrittenAnswer({ ...cell, source: getSource(cell) }) !== undefined;

function removeFromText(original: string, stub: string, where: string, isPublic: SolutionTest): string {
  const text = replaceBlocks(original, where, ({ kind }) => (kind === 'SOLUTION' ? stub : ''));
  return removeFoldedSolutions(removeComments(text), where, (solution) => isPublic(solution, original));
}

const FOLDED_SOLUTION = /<details\b[^>]*>\s*<summary\b[^>]*>(?:\s|<\w+>|\*)*Solution\b/i;

/** Removes each `<details>` element whose summary starts with "Solution", including nested ones. */
function removeFoldedSolutions(text: string, where: string, stays: (solution: string) => boolean): string {
  const start = text.search(FOLDED_SOLUTION);
  if (start === -1) return text;
  let depth = 0;
  for (const tag of text.slice(start).matchAll(/<(\/?)details\b[^>]*>\s*/gi)) {
    depth += tag[1] ? -1 : 1;
    if (depth > 0) continue;
    const end = start + tag.index + tag[0].length;
    return (
      text.slice(0, stays(text.slice(start, end)) ? end : start) +
      removeFoldedSolutions(text.slice(end), where, stays)
    );
  }
  throw new ArgumentError(
    `${where}: a solution's <details> is never closed. Add </details> in the same cell.`,
  );
}

// nbgrader's blocks, such as BEGIN SOLUTION … END SOLUTION, in any comment style.

/** A block, with its markers. */
interface Block {
  readonly kind: 'SOLUTION' | 'HIDDEN TESTS' | 'MARK SCHEME';
  readonly start: number;
  readonly end: number;
  /** Whether it starts within a line. Otherwise it starts at the beginning of one. */
  readonly isInline: boolean;
}

const WORDS = '(BEGIN|END)[ \\t_-]+(SOLUTION|HIDDEN[ \\t_-]+TEST|MARK[ \\t_-]+SCHEME)S?';
const MARKER = new RegExp(`(/\\*+[\\s#=]*|<!--[\\s#=]*)?\\b${WORDS}\\b([\\s#=]*(?:\\*+/|-->))?`, 'gi');

/** A line with a marker and only punctuation around it. */
const MARKER_LINE = new RegExp(`^[^\\w\\n(){};]*${WORDS}[^\\w\\n(){};]*$`, 'gim');

/** Blanks the lines that hold only a marker, since nbgrader's `###` is not a comment in TypeScript. */
const removeMarkerLines = (text: string): string =>
  text.replace(MARKER_LINE, (line) => (line.includes('/*') === line.includes('*/') ? '' : line));

export const NOT_RELEASED = 'Nothing was released.';

/**
 * Finds the blocks in a text. As in nbgrader, a marker takes its whole line with it, unless it is a closed comment that
 * shares the line with other text.
 *
 * @param where names the text in errors
 * @throws ArgumentError if the markers are not balanced
 */
export function findBlocks(text: string, where: string): Block[] {
  const blocks: Block[] = [];
  let open: (Omit<Block, 'end'> & { readonly index: number }) | undefined;
  const fail = (index: number, problem: string): never => {
    const line = text.slice(0, index).split('\n').length;
    throw new ArgumentError(`${where}, line ${line}: ${problem} ${NOT_RELEASED}`);
  };
  for (const { 0: all, 1: opener, 2: edge = '', 3: words = '', 4: closer, index } of text.matchAll(MARKER)) {
    const lineStart = text.lastIndexOf('\n', index) + 1;
    const lineEnd = `${text}\n`.indexOf('\n', index + all.length);
    const isAlone = text.slice(lineStart, lineEnd).search(MARKER_LINE) === 0;
    const isClosed = opener !== undefined && closer !== undefined;
    const followsComment = /(\/\/|#)\s*$/.test(text.slice(lineStart, index));
    // In lower case, the words may be ordinary prose.
    if (!isAlone && !isClosed && !followsComment && all !== all.toUpperCase()) continue;
    const isInline = isClosed && !isAlone;
    const kind = /^S/i.test(words) ? 'SOLUTION' : /^H/i.test(words) ? 'HIDDEN TESTS' : 'MARK SCHEME';
    if (edge.toUpperCase() === 'BEGIN') {
      if (open) fail(index, `BEGIN ${kind} is inside another block. Add END ${open.kind} before it.`);
      open = {
        kind,
        isInline,
        index,
        start: Math.max(isInline ? index : lineStart, blocks.at(-1)?.end ?? 0),
      };
    } else if (open?.kind === kind) {
      blocks.push({ ...open, end: isInline ? index + all.length : lineEnd });
      open = undefined;
    } else fail(index, `END ${kind} has no BEGIN ${kind} before it. Add one, or remove this marker.`);
  }
  if (open)
    fail(open.index, `BEGIN ${open.kind} is never closed. Add END ${open.kind} in the same cell or file.`);
  return blocks;
}

/** Replaces one block. An empty replacement of whole lines leaves no blank line. */
function replaceBlock(text: string, { start, end, isInline }: Block, replacement: string): string {
  const dropsLine = replacement === '' && !isInline && text[end] === '\n';
  return text.slice(0, start) + replacement + text.slice(dropsLine ? end + 1 : end);
}

/** Replaces every block. @throws ArgumentError if the markers are not balanced */
export const replaceBlocks = (text: string, where: string, replace: (block: Block) => string): string =>
  findBlocks(text, where).reduceRight((rest, block) => replaceBlock(rest, block, replace(block)), text);
