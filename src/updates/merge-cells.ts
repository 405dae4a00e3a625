/** The three-way merge of a student's copy with a new release. Except for a guess, it never mixes the lines of two versions of a cell. */

import { isFigureId, parseWrittenAnswer } from '../assignments/authoring/notebook-text.js';
import { assignIds, fingerprintCell, isUneditedDefinitionsCell } from '../jupyter/cell-fingerprint.js';
import { type Cell, getSource, type IdentifiedCell, isPlayed } from '../jupyter/notebook.js';
import { joinLines, toRecord } from '../jupyter/parse-ipynb.js';
import type { Fields } from '../util/arguments/argument-checks.js';
import { fitAnswer } from './fit-answer.js';
import {
  findReplacedQuestion,
  isEdited,
  isUnchanged,
  listAssignments,
  type Match,
  matchCells,
} from './match-cells.js';
import type { Base } from './release-stamp.js';
import { checksRetiredAnswer } from './retired-checks.js';
import {
  createConflictNote,
  createQuestionNote,
  createRemovalNote,
  createRetiredCheckNote,
  getConflictId,
  isNote,
  isRemovalNote,
  numberNote,
  writeRemoval,
} from './update-notes.js';

/** A cell of the student's copy, and whether the student added it. */
export interface CopiedCell {
  readonly cell: Cell;
  readonly isAdded: boolean;
}

export interface MergedCell {
  readonly cell: Cell;
  /** Whether the student wrote or edited it, or needs it to check a retired answer. */
  readonly isOwn: boolean;
  /** Whether it takes the place, and the id, of a cell of the release. */
  readonly isReleased: boolean;
  /** Goes below the cell, if the release changed or removed it. */
  readonly note?: Cell;
  /** Whether it is kept although the release no longer has it. */
  readonly isRemoved?: boolean;
  /** For a cell that the release does not have: its id in the base, and the fingerprints that it may have had there. */
  readonly baseId?: string;
  readonly originals?: readonly string[] | undefined;
  /** For a student's cell: the cells that were above it in the copy, and may define what it uses. */
  readonly cellsAbove?: readonly CopiedCell[] | undefined;
  /** The released cell whose place a student's cell takes. */
  readonly displaced?: Cell;
}

export function mergeCells(copy: readonly Cell[], release: readonly Cell[], base: Base): MergedCell[] {
  const released = assignIds(release);
  const { matches, deleted } = matchCells(copy, released, base);
  const resolved = new Map(matches.map((match) => [match, resolve(match, matches, base)]));
  for (const [match, merged] of resolved) {
    if (!merged?.isOwn || merged.note || match.baseId === undefined) continue;
    const question = findReplacedQuestion(match, matches, released);
    if (question) resolved.set(match, { ...merged, note: createQuestionNote(question) });
  }
  reviseRemovals(matches, resolved);
  dropOutdatedNotes(matches, resolved);
  const conflicts = new Set(
    [...resolved.values()].map((merged) => merged?.note && getConflictId(merged.note)),
  );
  conflicts.delete(undefined);
  const copied = matches.map(({ cell, baseId }, index) => {
    const isSupplied = isUneditedDefinitionsCell(cell) && matches[index + 1]?.wasRemoved === true;
    return { cell, isAdded: baseId === undefined && !isSupplied };
  });
  const kept = matches.flatMap((match, index) => {
    const merged = resolved.get(match);
    // A new note about a cell replaces the previous one.
    if (merged === undefined || conflicts.has(getConflictId(match.cell))) return [];
    return [
      {
        match,
        merged: merged.isOwn
          ? recordQuestionPlace({ ...merged, cellsAbove: copied.slice(0, index) })
          : merged,
      },
    ];
  });

  // The release decides the order. Cells that the student added or moved stay next to their neighbours.
  const moved = findMoved(matches, base);
  const groups = new Map<Cell | undefined, MergedCell[]>([[undefined, []]]);
  let previous: Cell | undefined;
  let wasAnswer = false;
  let floating: MergedCell[] = [];
  for (const { match, merged } of kept) {
    if (match.released === undefined || moved.has(match)) {
      floating.push(merged);
      continue;
    }
    // Cells just above an answer probably define what it uses.
    if (merged.isOwn && !wasAnswer) groups.set(match.released, [...floating, merged]);
    else {
      groups.get(previous)?.push(...floating);
      groups.set(match.released, [merged]);
    }
    // Cells below a written answer are part of it, even if its own cell is untouched.
    [previous, wasAnswer, floating] = [match.released, merged.isOwn || isWrittenAnswer(match.cell), []];
  }
  groups.get(previous)?.push(...floating);

  const matched = new Set(matches.map((match) => match.released));
  const place = (cell: IdentifiedCell): MergedCell[] => {
    if (matched.has(cell)) return groups.get(cell) ?? [];
    return deleted.includes(cell) ? [] : [{ cell, isOwn: false, isReleased: true }];
  };
  return [...(groups.get(undefined) ?? []), ...released.flatMap(place)];
}

/** Lists the cells between an answer and the released text above it, which is its question. */
export function listBelowQuestion(cellsAbove: readonly CopiedCell[] = []): CopiedCell[] {
  const question = cellsAbove.findLastIndex(({ cell, isAdded }) => !isAdded && cell.cell_type === 'markdown');
  return cellsAbove.slice(question + 1).filter(({ cell }) => !isNote(cell));
}

const isWrittenAnswer = (cell: Cell): boolean =>
  parseWrittenAnswer({ ...cell, source: getSource(cell) }) !== undefined;

/** A student may leave the cell of a written answer alone, and answer in a new cell beside it or only draw its figure. */
function isAnsweredBeside(match: Match, matches: readonly Match[]): boolean {
  if (!isWrittenAnswer(match.cell)) return false;
  const index = matches.indexOf(match);
  const isWork = (one: Match): boolean =>
    getSource(one.cell).trim() !== '' &&
    (one.baseId === undefined ? !isNote(one.cell) : isFigureId(one.baseId) && isEdited(one));
  const question = matches.findLastIndex(
    (one, i) => i < index && one.baseId !== undefined && one.cell.cell_type === 'markdown',
  );
  const next = matches.findIndex((one, i) => i > index && one.baseId !== undefined);
  return match.wasRemoved || matches.slice(question + 1, next === -1 ? undefined : next).some(isWork);
}

/**
 * Once the question of a written answer is gone, the grader needs to be told where the work on that answer begins. So the answer's
 * `metadata.quorumlab_below_question` lists the ids of the added cells and the figure's cell that stood between its question and it.
 */
function recordQuestionPlace(merged: MergedCell): MergedCell {
  const { cell, isRemoved, cellsAbove } = merged;
  if (!isRemoved || !isWrittenAnswer(cell)) return merged;
  const ids = listBelowQuestion(cellsAbove).flatMap(({ cell: { id }, isAdded }) =>
    id && (isAdded || isFigureId(id)) ? id : [],
  );
  return { ...merged, cell: { ...cell, metadata: { ...cell.metadata, quorumlab_below_question: ids } } };
}

/** Lists the cells and their notes, with unique ids. Only cells of the release may have its ids. */
export function flattenCells(merged: readonly MergedCell[], release: readonly Cell[]): Cell[] {
  const taken = new Set(assignIds(release).map(({ id }) => id));
  const identify = (cell: Cell): Cell[] => assignIds([numberNote(cell, taken)], taken);
  return merged.flatMap(({ cell, isReleased, note }) => [
    ...(isReleased ? [cell] : identify(cell)),
    ...(note ? identify(note) : []),
  ]);
}

/** Decides what becomes of one cell of the copy. Returns undefined to drop it. */
function resolve(match: Match, matches: readonly Match[], base: Base): MergedCell | undefined {
  const { cell, fingerprint, baseId, originals, wasRemoved, released } = match;
  if (released === undefined) {
    if (baseId === undefined) return { cell, isOwn: true, isReleased: false };
    const hasWork = isEdited(match) || isAnsweredBeside(match, matches);
    if (!hasWork && !checksRetiredAnswer(match, matches)) return undefined;
    const removal = { baseId, originals: originals ?? [] };
    const kept = { cell: writeRemoval(cell, removal), isOwn: true, isReleased: false, ...removal };
    const note = hasWork ? createRemovalNote() : createRetiredCheckNote();
    return wasRemoved ? kept : { ...kept, isRemoved: true, note };
  }
  const isSame = fingerprint === fingerprintCell(released);
  if (!isSame && !isEdited(match) && !(base.isExact && wouldEraseAnswer(cell, released)))
    return { cell: keepMoves(released, cell), isOwn: false, isReleased: true };
  if (isSame) return { cell: renewGames(keepCell(cell, released), released), isOwn: false, isReleased: true };
  const own = { cell: keepCell(cell, released), isOwn: true, isReleased: true };
  if (isUnchanged(released, originals ?? base.cells.get(released.id))) return own;
  // If the base is unknown or has the answer in it, the difference may be the release's rather than the student's.
  const fitted = originals && isEdited(match) && fitAnswer(cell, released, originals);
  return fitted
    ? { ...own, cell: keepCell(fitted, released) }
    : { ...own, displaced: released, note: createConflictNote(released) };
}

/**
 * Ties the note of an earlier removal to its cell, so that it leaves when the cell moves to another notebook. If the cell is
 * back in the release, its note and its old definitions are dropped.
 */
function reviseRemovals(matches: readonly Match[], resolved: Map<Match, MergedCell | undefined>): void {
  for (const [index, match] of matches.entries()) {
    const [above, below] = [matches[index - 1], matches[index + 1]];
    const isBack = match.released !== undefined;
    if (isBack && match.wasRemoved && above && isUneditedDefinitionsCell(above.cell)) resolved.delete(above);
    if (below === undefined || !isRemovalNote(below.cell) || !(isBack || match.wasRemoved)) continue;
    resolved.delete(below);
    const merged = resolved.get(match);
    if (merged && !isBack) resolved.set(match, { ...merged, note: below.cell });
  }
}

/** Drops each note that quotes a version of a cell which the release has changed again, as when it undoes a correction. */
function dropOutdatedNotes(matches: readonly Match[], resolved: Map<Match, MergedCell | undefined>): void {
  for (const [index, match] of matches.entries()) {
    const id = getConflictId(match.cell);
    if (id === undefined) continue;
    const subject = matches.slice(0, index).findLast(({ baseId }) => baseId !== undefined);
    if (subject?.baseId === id && subject.released && !isUnchanged(subject.released, subject.originals))
      resolved.delete(match);
  }
}

/** The base itself contains an answer if the student had typed it into the original, and git could not tell us. */
const wouldEraseAnswer = (cell: Cell, released: Cell): boolean =>
  cell.cell_type === 'code' &&
  listAssignments(cell).length > 0 &&
  !getSource(cell).includes('todo(') &&
  getSource(released).includes('todo(');

/** Keeps the student's text and outputs, and takes the release's id and metadata. */
function keepCell(own: Cell, released: IdentifiedCell): Cell {
  const cell = writeRemoval(own, undefined);
  if (cell.cell_type !== released.cell_type) return { ...cell, id: released.id };
  return {
    ...{ ...cell, id: released.id, metadata: { ...cell.metadata, ...released.metadata } },
    ...(released.attachments && { attachments: { ...cell.attachments, ...released.attachments } }),
  };
}

/** Gives a changed cell of the release the outputs in which the student has played. Their stamps say whether they are out of date. */
function keepMoves(released: Cell, { outputs, execution_count = null }: Cell): Cell {
  if (released.cell_type !== 'code' || !outputs?.some(isPlayed)) return released;
  return { ...released, outputs, execution_count };
}

/**
 * A stored game carries its release's script and styles, which could clash with those of a newer game in the same page. So a game
 * that cannot hold the student's moves gives way to the release's.
 */
function renewGames(cell: Cell, released: Cell): Cell {
  if (!cell.outputs?.some(isUnplayedGame)) return cell;
  const games = released.outputs?.filter(isGame) ?? [];
  const outputs = cell.outputs.map((output) => {
    const renewed = isGame(output) && games.shift();
    return isUnplayedGame(output) && isUnplayedGame(renewed) ? renewed : output;
  });
  return { ...cell, outputs };
}

/** Whether `cells` have an unplayed game that `others` lack. */
export function hasOtherGames(cells: readonly Cell[], others: readonly Cell[]): boolean {
  const listGames = (all: readonly Cell[]): string[] =>
    all
      .flatMap(({ outputs }) => outputs?.filter(isUnplayedGame) ?? [])
      .map((output) => joinLines(getData(output)['text/html']));
  const known = new Set(listGames(others));
  return listGames(cells).some((game) => !known.has(game));
}

const getData = (output: unknown): Fields => toRecord(toRecord(output).data);

const isGame = (output: unknown): boolean =>
  joinLines(getData(output)['text/html']).startsWith('<div data-ql-');

/** Releases before 2.0.0 stored moves only in a game that ran as a widget, and did not mark it as played. */
const isUnplayedGame = (output: unknown): boolean =>
  isGame(output) && !isPlayed(output) && !('application/vnd.jupyter.widget-view+json' in getData(output));

/** Finds the cells that the student moved: those outside a longest subsequence that is still in the base's order. */
function findMoved(matches: readonly Match[], base: Base): Set<Match> {
  if (!base.isExact) return new Set();
  interface Chain {
    readonly match: Match;
    readonly position: number;
    readonly length: number;
    readonly previous: Chain | undefined;
  }
  const findLongest = (chains: readonly Chain[]): Chain | undefined =>
    chains.reduce<Chain | undefined>(
      (best, one) => (one.length > (best?.length ?? 0) ? one : best),
      undefined,
    );
  const order = [...base.cells.keys()];
  const chains: Chain[] = [];
  for (const match of matches) {
    if (match.baseId === undefined || match.wasRemoved) continue;
    const position = order.indexOf(match.baseId);
    const previous = findLongest(chains.filter((chain) => chain.position < position));
    chains.push({ match, position, previous, length: (previous?.length ?? 0) + 1 });
  }
  const moved = new Set(chains.map(({ match }) => match));
  for (let chain = findLongest(chains); chain; chain = chain.previous) moved.delete(chain.match);
  return moved;
}
