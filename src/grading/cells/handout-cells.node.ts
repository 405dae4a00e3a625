/**
 * Recognizes the cells of a handout. A notebook's record is one line: its name, a fingerprint of each cell, and
 * `check:variable:id` for each answer cell. `npm run handouts` keeps the records of all versions of the workbook.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type FileCell, parseNotebookCells } from '../../jupyter/parse-ipynb.js';
import { findCheckCalls } from './find-assignments.js';

/** The build copies it from the export package, which reads it too. */
const WORKBOOK_RECORD = new URL('../../../dist/grading/handouts.txt', import.meta.url);

/** An answer cell as it was handed out. */
export interface Stub {
  /** The name of its check. */
  readonly name: string;
  /** The variable that holds the answer, or '' if only the cell is known. */
  readonly variable: string;
  readonly id: string;
}

/** The same as in export/src/report/select-answers.ts, because neither package may need the other. */
export const fingerprintCell = (source: string): string =>
  createHash('sha256').update(source.normalize().replace(/\s+/g, ' ').trim()).digest('base64url').slice(0, 8);

/** Lists the entries of a notebook's record. */
export function recordCells(cells: readonly Pick<FileCell, 'isCode' | 'source' | 'id'>[]): string[] {
  return cells.flatMap(({ isCode, source, id = '' }) => {
    const calls = isCode ? [...source.matchAll(/\bcheck\.(\w+)\((\w+)[,)]/g)] : [];
    return [fingerprintCell(source), ...calls.map(([, name, variable]) => `${name}:${variable}:${id}`)];
  });
}

/** Assigns each cell with a `todo()` to the next check, which may be in a later cell or take an expression. */
function recordUnfinished(cells: readonly FileCell[]): string[] {
  const code = cells.filter(({ isCode }) => isCode);
  return code.flatMap(({ source, id }, i) => {
    if (id === undefined || !/\btodo\(/.test(source)) return [];
    const [next] = code.slice(i).flatMap((cell) => findCheckCalls(cell.source));
    return next === undefined ? [] : `${next.name}::${id}`;
  });
}

/** Returns the record of one of a course's notebooks, as the teacher has it and as it was released. */
export const recordHandout = ({
  name,
  cells,
  released,
}: { readonly name: string } & Readonly<Record<'cells' | 'released', readonly FileCell[]>>): string =>
  [
    encodeURIComponent(name),
    ...new Set([...recordCells([...cells, ...released]), ...recordUnfinished(released)]),
  ].join(' ');

const parseRecord = (line: string): Set<string> => new Set(line.split(' ').slice(1));

let workbook: readonly Set<string>[] | undefined;

function readWorkbookRecords(): readonly Set<string>[] {
  workbook ??= readFileSync(WORKBOOK_RECORD, 'utf8').split(/\r?\n/).map(parseRecord);
  return workbook;
}

/** Whether some version of the workbook has a cell with this text. */
export function isWorkbookText(source: string): boolean {
  const fingerprint = fingerprintCell(source);
  return readWorkbookRecords().some((record) => record.has(fingerprint));
}

/** The workbook's notebooks. They exist only in a clone. */
export const WORKBOOK = fileURLToPath(new URL('../../../notebooks', import.meta.url));

let workbookCells: readonly (FileCell & { readonly notebook: string })[] | undefined;

/** Lists the cells of the present edition, each with the name of its notebook. */
export function readWorkbookCells(): NonNullable<typeof workbookCells> {
  workbookCells ??= (existsSync(WORKBOOK) ? readdirSync(WORKBOOK) : [])
    .filter((file) => file.endsWith('.ipynb'))
    .flatMap((file) =>
      parseNotebookCells(readFileSync(join(WORKBOOK, file))).map(({ outputs: _, ...cell }) => ({
        ...cell,
        notebook: file.replace(/\.ipynb$/, ''),
      })),
    );
  return workbookCells;
}

/** Whether a folded solution in a cell is the workbook's own. Those are for exercises without points. */
export const isWorkbookSolution = (solution: string, cell: string): boolean =>
  isWorkbookText(cell) || readWorkbookCells().some(({ source }) => source.includes(solution.trim()));

/**
 * Compares a submission with the handouts.
 *
 * @param course the records of the course's notebooks
 * @returns whether each cell is unchanged, and the answer cells of the handout that the submission resembles most
 */
export function compareWithHandouts(
  cells: readonly FileCell[],
  course: readonly string[],
): { readonly isHandout: readonly boolean[]; readonly stubs: readonly Stub[] } {
  const fingerprints = cells.map(({ source }) => fingerprintCell(source));
  const records = [...course.map(parseRecord), ...readWorkbookRecords()];
  const counts = records.map((record) => fingerprints.filter((one) => record.has(one)).length);
  const most = Math.max(...counts);
  const entries = most === 0 ? [] : [...(records[counts.indexOf(most)] as Set<string>)];
  return {
    isHandout: fingerprints.map((one) => records.some((record) => record.has(one))),
    stubs: entries.flatMap((entry) => {
      const [name = '', variable, id = ''] = entry.split(':');
      return variable === undefined ? [] : { name, variable, id };
    }),
  };
}
