/** A notebook of format 4, as it is stored. Releases and updates edit this form; parse-ipynb.ts reads it. */
import type { Fields } from '../util/arguments/argument-checks.js';

/** Fields that are not listed here are preserved. */
export interface Notebook {
  readonly cells: readonly Cell[];
  readonly metadata?: Fields;
  readonly nbformat?: number;
  readonly nbformat_minor?: number;
}

export interface Cell {
  readonly id?: string;
  readonly cell_type: string;
  readonly source: string | readonly string[];
  readonly metadata?: object;
  readonly attachments?: object;
  readonly outputs?: readonly unknown[];
  readonly execution_count?: number | null;
}

export type IdentifiedCell = Cell & { readonly id: string };

export const getNbgrader = ({ metadata }: Cell): Fields | undefined =>
  (metadata as { readonly nbgrader?: Fields } | undefined)?.nbgrader;

/** Whether an output is a game or sliders that the reader has changed. The page sets this mark when it stores the new state. */
export const isPlayed = (output: unknown): boolean =>
  (output as { readonly metadata?: Fields } | null | undefined)?.metadata?.quorumlab_played === true;

/** Returns a cell's text with LF line ends. Editors on Windows may store CRLF. */
export const getSource = ({ source }: Cell): string => [source].flat().join('').replaceAll('\r\n', '\n');

/** The positions after which Python's `str.splitlines`, and therefore Jupyter, starts a new line. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: Python treats these as line breaks
const LINE_END = /(?<=[\n\v\f\x1c-\x1e\x85\u2028\u2029]|\r(?!\n))/;

/**
 * Serializes a notebook without outputs as Jupyter does, with sorted keys and `source` as a list of lines, so that a
 * student's first save changes only what the student edited.
 */
export function serializeNotebook(notebook: Notebook): string {
  const cells = notebook.cells.map((cell) => ({
    ...cell,
    source: [cell.source].flat().join('').split(LINE_END).filter(Boolean),
  }));
  return `${JSON.stringify({ ...notebook, cells }, sortKeys, 1)}\n`;
}

/** A replacer for `JSON.stringify` that sorts the keys of objects. */
export function sortKeys(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
