/** Takes a student's cells along when a release moves them to another notebook. */

import { assignIds, fingerprintCell } from '../jupyter/cell-fingerprint.js';
import { readGuess } from '../jupyter/guess-line.js';
import { type Cell, getSource, type IdentifiedCell, type Notebook } from '../jupyter/notebook.js';
import { importEdits } from './import-edits.js';
import { indexAssignments } from './match-cells.js';
import { listBelowQuestion, type MergedCell, mergeCells } from './merge-cells.js';
import { isNote, writeRemoval } from './update-notes.js';

/** A student's cell, and the notebook that now has its place. */
export interface Move {
  readonly from: string;
  readonly to: string;
  readonly own: MergedCell;
  /** The released cell that it answers. */
  readonly target: IdentifiedCell;
  /** For a cell that the student added beside the answer, such as one with its figure: on which side. */
  readonly side?: 'above' | 'below';
}

/**
 * Finds new places for the student's cells that the release of the notebook `from` does not have. An id is unique only
 * within a notebook, so a cell moves only to the one notebook that has its assignment, or, if it is for none, that has
 * its id and belongs to the same chapter, as `08b-…` does to `08-…`.
 *
 * @param listEarlierIds returns the ids that a notebook had before this update
 */
export function findMoves(
  from: string,
  unplaced: readonly MergedCell[],
  releases: ReadonlyMap<string, Notebook>,
  listEarlierIds: (name: string) => readonly string[],
): Move[] {
  const identified = [...releases].map(([to, { cells }]) => [to, assignIds(cells)] as const);
  const released = new Map(identified.flatMap(([, cells]) => [...indexAssignments(cells)]));
  const all = unplaced.flatMap((own): Move[] => {
    const context = own.cellsAbove?.map(({ cell }) => cell) ?? [];
    // A cell that only this update removes is still below its own question, which says what its number means.
    const answer = own.isRemoved ? writeRemoval(own.cell, undefined) : own.cell;
    const assignments = indexAssignments([...context, answer]).get(answer) ?? [];
    const isTarget = (to: string, cell: IdentifiedCell, above: Cell | undefined): boolean => {
      if (cell.cell_type !== own.cell.cell_type) return false;
      const isNewThere = (): boolean => !listEarlierIds(to).includes(cell.id);
      const stated = released.get(cell) ?? [];
      if (assignments.length > 0)
        return (
          assignments.some((name) => stated.includes(name)) && (own.baseId !== undefined || isNewThere())
        );
      if (cell.id !== own.baseId || getChapter(to) !== getChapter(from)) return false;
      return isNewThere() || isSameQuestion(own, cell, above);
    };
    const moves = identified.flatMap(([to, cells]) => {
      const target = cells.find((cell, i) => isTarget(to, cell, cells[i - 1]));
      return target === undefined ? [] : [{ from, to, own, target }];
    });
    const [move, another] = moves;
    if (move === undefined || another !== undefined || move.to === from) return [];
    // After an earlier update, an answer is no longer below its question.
    if (assignments.length === 0 || !own.isRemoved) return [move];
    const added = unplaced.filter(({ cell, baseId }) => baseId === undefined && !isNote(cell));
    const between = listBelowQuestion(own.cellsAbove).map(({ cell }) => cell);
    const destination = identified.find(([to]) => to === move.to)?.[1] ?? [];
    /** A helper stays above the cell for the figure. */
    const findNext = ({ cell }: MergedCell): IdentifiedCell =>
      destination.find(({ id }) => between.slice(between.indexOf(cell) + 1).some((one) => one.id === id)) ??
      move.target;
    const above = added.filter(({ cell }) => between.includes(cell));
    const below = added.filter(
      ({ cellsAbove = [] }) => cellsAbove.findLastIndex(({ isAdded }) => !isAdded) === own.cellsAbove?.length,
    );
    // Each goes right next to its target, so the nearest comes last.
    return [
      ...above.map((one): Move => ({ ...move, own: one, target: findNext(one), side: 'above' })),
      move,
      ...below.reverse().map((one): Move => ({ ...move, own: one, side: 'below' })),
    ];
  });
  // A second attempt beside an answer has a move of its own.
  return all.filter(({ own, side }) => !side || !all.some((other) => other.own === own && !other.side));
}

/** Tells apart cells with the same text, such as two with a pasted `image.png`. */
export const identifyCell = (cell: Cell): string =>
  JSON.stringify([cell.id, fingerprintCell(cell), cell.attachments, cell.outputs]);

/**
 * A notebook that has an id already may have gained it in an earlier update, or may use it for something else. The text of the
 * cell, the variable of its guess, or the text above it tells which.
 */
function isSameQuestion(
  { cell, originals = [], cellsAbove }: MergedCell,
  target: Cell,
  above: Cell | undefined,
): boolean {
  const question = cellsAbove?.at(-1)?.cell;
  if (question && above && fingerprintCell(question) === fingerprintCell(above)) return true;
  const guess = readGuess(getSource(cell))?.name;
  // Unlike a guess, the placeholder of a written answer is the same for every question.
  if (guess === undefined) return cell.cell_type === 'code' && originals.includes(fingerprintCell(target));
  return (
    originals.includes(fingerprintCell(target)) ||
    (guess === readGuess(getSource(target))?.name && guess !== 'guess')
  );
}

/** `08-consensus.ipynb` and `08b-detectors.ipynb` are both in chapter `08`. */
const getChapter = (name: string): string => /^\D*\d+/.exec(name)?.[0] ?? name;

/** Merges a cell from another notebook with the release, as if it had always been in this one. */
function mergeArrival({ own, target }: Move, release: readonly Cell[]): MergedCell[] {
  const base = { cells: new Map([[target.id, own.originals ?? []]]), isExact: false };
  const merged = mergeCells([{ ...writeRemoval(own.cell, undefined), id: target.id }], release, base);
  return merged.map((one) => (one.isOwn ? { ...one, cellsAbove: own.cellsAbove } : one));
}

/** Puts the cells from other notebooks into their places. If a place has an answer already, both stay and both run. */
export function addArrivals(
  merged: readonly MergedCell[],
  arrivals: readonly Move[],
  release: readonly Cell[],
): MergedCell[] {
  let result = [...merged];
  for (const move of arrivals) {
    const edits = move.side ? [move.own] : mergeArrival(move, release);
    const arrived = edits.find(({ isOwn }) => isOwn);
    const identify = move.side ? identifyCell : getSource;
    if (arrived === undefined || result.some(({ cell }) => identify(cell) === identify(arrived.cell)))
      continue;
    const place = result.findIndex(
      ({ cell, isOwn, isReleased }) => (isOwn || move.side) && isReleased && cell.id === move.target.id,
    );
    if (place === -1 && move.side) result.push(arrived);
    else if (place === -1) result = importEdits(result, edits, new Set());
    else result.splice(move.side === 'below' ? place + 1 : place, 0, { ...arrived, isReleased: false });
  }
  return result;
}
