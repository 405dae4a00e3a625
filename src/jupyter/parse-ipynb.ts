import { type Fields, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { decodeUnicode } from '../util/text/decode-text.js';
import type { Cell, Notebook } from './notebook.js';

/** A read-only view of a cell of an .ipynb file of format 3 or 4, which may be malformed. */
export interface FileCell {
  readonly isCode: boolean;
  readonly source: string;
  /** The text of the cell's saved outputs. */
  readonly printed: string;
  readonly id?: string;
  readonly metadata?: Fields;
  /** The saved outputs, as in the file. */
  readonly outputs?: readonly Fields[];
  /** The images pasted into a Markdown cell, by name. */
  readonly attachments?: Fields;
}

export interface FileNotebook {
  readonly cells: FileCell[];
  readonly metadata: Fields;
}

/**
 * Parses an .ipynb file. Fields of the wrong type count as absent.
 *
 * @throws ArgumentError if the file is not a valid notebook
 */
export function parseNotebook(bytes: Uint8Array): FileNotebook {
  const { cells, worksheets, metadata } = toRecord(parseJson(bytes));
  // Format 3 stores cells in worksheets.
  const all = Array.isArray(worksheets)
    ? (cells ?? worksheets.flatMap((sheet) => toRecord(sheet).cells ?? []))
    : cells;
  if (!Array.isArray(all)) throw new ArgumentError('The file is not a notebook: it has no cells.');
  return { cells: all.map((cell) => parseCell(toRecord(cell))), metadata: toRecord(metadata) };
}

/** Parses the cells of an .ipynb file, as {@link parseNotebook} does. */
export const parseNotebookCells = (bytes: Uint8Array): FileCell[] => parseNotebook(bytes).cells;

/** Returns the cells of a notebook in memory, as they would be parsed from its file. */
export const toFileCells = (notebook: unknown): FileCell[] =>
  parseNotebookCells(new TextEncoder().encode(JSON.stringify(notebook)));

export function isCell(value: unknown): value is Cell {
  const { cell_type, source } = (value ?? {}) as Partial<Cell>;
  return typeof cell_type === 'string' && [source].flat().every((line) => typeof line === 'string');
}

export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Parses a notebook with all its fields, to be edited. Returns undefined if the text is not a notebook of format 4. */
export function tryParseNotebook(text: string): Notebook | undefined {
  const notebook = tryParseJson(text) as Notebook | null | undefined;
  return Array.isArray(notebook?.cells) && notebook.cells.every(isCell) ? notebook : undefined;
}

function parseJson(bytes: Uint8Array): unknown {
  if (bytes.length === 0) throw new ArgumentError('The file is empty.');
  let text: string;
  try {
    text = decodeUnicode(bytes);
  } catch {
    throw new ArgumentError('The file is not a notebook: it is not UTF-8 or UTF-16 text.');
  }
  try {
    return JSON.parse(text);
  } catch {
    throw new ArgumentError(
      /^(<{7}|={7}|>{7})/m.test(text)
        ? 'The notebook contains merge conflict markers (<<<<<<<). Resolve the conflict and save it again.'
        : 'The file is not a notebook: it is not valid JSON.',
    );
  }
}

/** An empty display only carries the stamp of a cell's printed text. */
const showsSomething = ({ output_type, data }: Fields): boolean =>
  output_type !== 'display_data' || !isRecord(data) || Object.keys(data).length > 0;

function parseCell(cell: Fields): FileCell {
  const outputs = Array.isArray(cell.outputs) ? cell.outputs.filter(isRecord).filter(showsSomething) : [];
  return {
    isCode: cell.cell_type === 'code',
    // Format 3 calls the source `input`.
    source: joinLines(cell.source ?? cell.input).replaceAll('\r\n', '\n'),
    printed: outputs.map(({ data, text }) => joinLines(toRecord(data)['text/plain'] ?? text)).join('\n'),
    ...(typeof cell.id === 'string' && { id: cell.id }),
    metadata: toRecord(cell.metadata),
    outputs,
    attachments: toRecord(cell.attachments),
  };
}

export const toRecord = (value: unknown): Fields => (isRecord(value) ? value : {});

/** Notebooks store text either as one string or as an array of lines. */
export const joinLines = (text: unknown): string =>
  (Array.isArray(text) ? text : [text]).filter((line) => typeof line === 'string').join('');

/** The type of an output that holds a plot. */
export const PLOTLY = 'application/vnd.plotly.v1+json';
