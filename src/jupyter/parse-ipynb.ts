import { ArgumentError } from '../util/errors.js';

/** A cell of a notebook's file, of whichever format it is. */
export interface FileCell {
  readonly isCode: boolean;
  readonly source: string;
  /** The texts of its saved outputs. */
  readonly printed: string;
}

interface Ipynb {
  readonly nbformat?: unknown;
  /** Of format 4; format 3 has them in worksheets. */
  readonly cells?: unknown;
  readonly worksheets?: readonly { readonly cells?: unknown }[];
}

/**
 * The text of a file: UTF-8, with or without a byte-order mark, or UTF-16, as some editors save it.
 *
 * @throws TypeError where it is neither
 */
export function decodeTextFile(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(bytes);
}

/**
 * The cells of a notebook, from the bytes of its file.
 *
 * @throws ArgumentError that says what is wrong with the file
 */
export function parseNotebookCells(bytes: Uint8Array): FileCell[] {
  if (bytes.length === 0) throw new ArgumentError('The file is empty.');
  let text: string;
  try {
    text = decodeTextFile(bytes);
  } catch {
    throw new ArgumentError('The file is not a text, so it is no notebook.');
  }
  let notebook: Ipynb | null;
  try {
    notebook = JSON.parse(text) as Ipynb | null;
  } catch {
    throw new ArgumentError(
      /^(<{7}|={7}|>{7})/m.test(text)
        ? 'The notebook has conflict marks (<<<<<<<) of a merge in it. Merge it to its end, and save it again.'
        : 'The file is no notebook: it is not JSON.',
    );
  }
  const cells = notebook?.cells ?? notebook?.worksheets?.flatMap((sheet) => sheet?.cells ?? []);
  if (!Array.isArray(cells)) throw new ArgumentError('The file is no notebook: it has no cells.');
  return cells.map((cell: Cell | null) => ({
    isCode: cell?.cell_type === 'code',
    source: joined(cell?.source ?? cell?.input).replaceAll('\r\n', '\n'),
    printed: (Array.isArray(cell?.outputs) ? cell.outputs : [])
      .map((output: Output | null) => joined(output?.data?.['text/plain'] ?? output?.text))
      .join('\n'),
  }));
}

interface Cell {
  readonly cell_type?: unknown;
  readonly source?: unknown;
  /** Of format 3. */
  readonly input?: unknown;
  readonly outputs?: unknown;
}

interface Output {
  readonly data?: { readonly [type: string]: unknown } | null;
  readonly text?: unknown;
}

/** A text as a notebook keeps it: whole, or in lines. */
const joined = (text: unknown): string =>
  (Array.isArray(text) ? text : [text]).filter((line) => typeof line === 'string').join('');
