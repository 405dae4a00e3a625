import type { Ts } from '../../compiler/typescript-api.js';
import type { Advice } from '../missing-import-hints.js';

/** The text of an error about the use of the library. */
export interface LibraryAdvice extends Advice {
  /** The lines that name working calls. A cell shows the same lines only once. */
  readonly calls: readonly string[];
  /** The array literal whose item is wrong. Its other items are probably wrong in the same way. */
  readonly array?: Ts.Node | undefined;
}
