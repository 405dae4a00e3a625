/** Types for a cell's source, its compiled script and its diagnostics. */
import type { Position, SourceMapChain } from '../diagnostics/source-map.js';

/** tslab prepends this line to make a cell a module, and so do we when parsing one. */
export const PREFIX = 'export {};\n';

/** Checks for tslab's virtual file that holds the current cell. */
export function isCellFile(fileName: string): boolean {
  return fileName.endsWith('/__tslab__.ts');
}

/** Checks for tslab's virtual file that holds the declarations of earlier cells. */
export function isEarlierCellsFile(fileName: string): boolean {
  return fileName.endsWith('/__prev__.d.ts');
}

/** A syntax or type error, positioned in the user's source. */
export interface CellDiagnostic {
  readonly message: string;
  /** Further explanations and hints. */
  readonly details: readonly string[];
  readonly start: Position;
  readonly end: Position;
  /** Whether it explains a habit from another language, in place of the compiler's errors. */
  readonly isAdvice?: boolean;
  /** The file's name and text, if the error is not in the cell. */
  readonly file?: string;
  readonly code?: string;
}

export interface CellSource {
  /** The display name: `Cell [3]`, or a file name. */
  readonly label: string;
  readonly code: string;
  /** The cell's whole text, if `code` has only the lines that another cell needs. */
  readonly whole?: string | undefined;
}

/** A compiled cell or module. */
export interface Script extends CellSource {
  readonly chain: SourceMapChain | undefined;
  /** The number of lines before the output that `chain` maps, and the number of lines in it. */
  readonly above: number;
  readonly lines: number;
  /** The number of generated lines before the source in the compiler's input. */
  readonly prefix: number;
}
