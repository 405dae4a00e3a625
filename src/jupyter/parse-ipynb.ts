import { ArgumentError } from '../util/errors.js';

/** A cell of an .ipynb file of format 3 or 4. */
export interface FileCell {
  readonly isCode: boolean;
  readonly source: string;
  /** The text of the cell's saved outputs. */
  readonly printed: string;
}

interface Ipynb {
  /** Format 4 only. Format 3 stores cells in worksheets. */
  readonly cells?: unknown;
  readonly worksheets?: readonly { readonly cells?: unknown }[];
}

/**
 * Decodes UTF-8, with or without a byte-order mark, or UTF-16, which some editors write.
 *
 * @throws TypeError for any other encoding
 */
export function decodeTextFile(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/**
 * Parses the cells of an .ipynb file.
 *
 * @throws ArgumentError if the file is not a valid notebook
 */
export function parseNotebookCells(bytes: Uint8Array): FileCell[] {
  if (bytes.length === 0) throw new ArgumentError('The file is empty.');
  let text: string;
  try {
    text = decodeTextFile(bytes);
  } catch {
    throw new ArgumentError('The file is not a notebook: it is not UTF-8 or UTF-16 text.');
  }
  let notebook: Ipynb | null;
  try {
    notebook = JSON.parse(text) as Ipynb | null;
  } catch {
    throw new ArgumentError(
      /^(<{7}|={7}|>{7})/m.test(text)
        ? 'The notebook contains merge conflict markers (<<<<<<<). Resolve the conflict and save it again.'
        : 'The file is not a notebook: it is not valid JSON.',
    );
  }
  const cells = notebook?.cells ?? notebook?.worksheets?.flatMap((sheet) => sheet?.cells ?? []);
  if (!Array.isArray(cells)) throw new ArgumentError('The file is not a notebook: it has no cells.');
  return cells.map((cell: Cell | null) => ({
    isCode: cell?.cell_type === 'code',
    source: joinLines(cell?.source ?? cell?.input).replaceAll('\r\n', '\n'),
    printed: (Array.isArray(cell?.outputs) ? cell.outputs : [])
      .map((output: Output | null) => joinLines(output?.data?.['text/plain'] ?? output?.text))
      .join('\n'),
  }));
}

interface Cell {
  readonly cell_type?: unknown;
  readonly source?: unknown;
  /** The source, in format 3. */
  readonly input?: unknown;
  readonly outputs?: unknown;
}

interface Output {
  readonly data?: { readonly [type: string]: unknown } | null;
  readonly text?: unknown;
}

/** Notebooks store text either as one string or as an array of lines. */
const joinLines = (text: unknown): string =>
  (Array.isArray(text) ? text : [text]).filter((line) => typeof line === 'string').join('');
