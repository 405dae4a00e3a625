/**
 * A stamp identifies the lines from which an output was made. It is an edition, a dot, and a hash of those lines. Notebooks store it in
 * the output's `metadata.quorumlab_stamp`, so that later edits can be noticed. Printed text has no metadata, so a display with empty
 * `data` follows it, and carries its stamp.
 */
import { hashText } from '../jupyter/cell-fingerprint.js';
import type { Moment } from './find-mismatches.js';

/**
 * Raise it with any change that gives the same page other stamps, such as following more dependencies. Otherwise the stored
 * outputs of that page would be labelled. Stamps of other editions are not judged.
 */
const EDITION = '1.';

/** The stamp of an output that was made although the kernel warned of its values. No page has it. */
export const MISMATCHED = `${EDITION}mismatched`;

/** Hashes each statement of a cell with all that it can reach. An import counts only where it is used. */
export const hashSteps = (moments: readonly Moment[]): string[] =>
  moments
    .filter(({ execution }) => execution.step.kind !== 'import')
    .map(({ execution, state }) => state.hash(execution, state.reach(execution)));

export const toStamp = (hashes: readonly string[]): string => EDITION + hashText(hashes.join(' '));

interface JudgedCell {
  /** The stamps that the cell's outputs carry. */
  readonly stamps: readonly string[];
  /** The hashes of the cell's present statements. */
  readonly hashes: readonly string[];
}

/** Whether an output of the cell at `index` was made from other lines than the page has now. */
export function isOutdated(page: readonly JudgedCell[], index: number): boolean {
  const { stamps, hashes } = page[index] as JudgedCell;
  const unexplained = new Set(stamps.filter((one) => one.startsWith(EDITION)));
  const joined = [...hashes];
  // Splitting a cell leaves its outputs with the last part, so they may also come from the cells above that have none.
  for (let above = index - 1; unexplained.size > 0; above--) {
    unexplained.delete(toStamp(joined));
    const part = page[above];
    if (!part || part.stamps.length > 0) break;
    joined.unshift(...part.hashes);
  }
  return unexplained.size > 0;
}
