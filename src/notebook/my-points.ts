import { upgradeId } from '../assignments/editions/editions.js';
import { listCheckedIds, readAssignments } from '../assignments/editions/read-assignments.js';
import { hasRemovedCheck } from '../assignments/retired/retired-assignments.js';
import { type Displayable, displaySymbol } from '../jupyter/display.js';
import { getKernel } from '../jupyter/kernel-bridge.js';
import type { Notebook } from '../jupyter/notebook.js';
import { type FileNotebook, parseNotebook, toRecord, tryParseNotebook } from '../jupyter/parse-ipynb.js';
import { type Fields, isRecord } from '../util/arguments/argument-checks.js';
import { ArgumentError } from '../util/arguments/errors.js';
import { decodeUnicode } from '../util/text/decode-text.js';
import { readSavedNotebooks, type SavedNotebook } from './saved-notebooks.node.js';
import { readSavedScores } from './saved-scores.js';
import { type TableRow, table } from './table.js';

/**
 * Shows your points in all notebooks of the current folder, and the assignments that remain. JupyterLab and the site first
 * save the open notebooks; in another editor, save them yourself. A result whose cell is out of date does not count. Each row has the points
 * of one file, and names any copy that has a better result. The total counts each assignment once, with its best result.
 *
 * @example
 * show(myPoints());
 */
export function myPoints(): Displayable {
  return {
    async [displaySymbol]() {
      await getKernel()?.saveNotebooks?.();
      // Loaded late, because its parsers would slow down every import of the library.
      const { listOutdatedCells } = await import('../prerequisites/stored-outputs.js');
      return table(tallyPoints(await readSavedNotebooks(), listOutdatedCells))[displaySymbol]();
    },
  };
}

/** Lists the one-based numbers of the cells whose outputs are out of date. */
type ListOutdated = (notebook: Notebook) => readonly number[];

interface Progress {
  readonly id: string;
  readonly number: string;
  readonly possible: number;
  /** The fraction of the points earned. For an answer that is graded by hand, 1 if it has been started. */
  readonly share: number;
  readonly isByHand: boolean;
  /** Whether it has a result that does not count, because its cell is out of date. */
  readonly isOutdated: boolean;
}

/** Returns one row per notebook that has assignments, and a row with the total. */
export function tallyPoints(
  saved: readonly SavedNotebook[],
  listOutdated: ListOutdated = () => [],
): TableRow[] {
  const notebooks = saved.map(({ file, bytes }) => {
    const notebook = readNotebook(bytes);
    const name = file.replace(/\.ipynb$/, '');
    // Planning a notebook takes time, and most have no results yet. The stamps are only in the whole file.
    const hasResults = notebook.cells.some((cell) => readSavedScores(cell).length > 0);
    const whole = hasResults ? tryParseNotebook(decodeUnicode(bytes)) : undefined;
    const found = findProgress(notebook, whole ? listOutdated(whole) : []);
    return { name, found, isOriginal: getStamp(notebook).notebook === name };
  });
  // An assignment belongs to the original notebook. A copy has a longer name, such as 04-two-generals-Copy1.
  const originalsFirst = notebooks.toSorted(
    (a, b) => Number(b.isOriginal) - Number(a.isOriginal) || a.name.length - b.name.length,
  );
  const first = new Map<string, Progress>();
  const best = new Map<string, Progress & { readonly file: string }>();
  for (const { name, found } of originalsFirst) {
    for (const one of found) {
      const original = first.get(one.id) ?? one;
      first.set(one.id, original);
      if (one.share > (best.get(one.id)?.share ?? -1))
        best.set(one.id, { ...original, share: one.share, file: name });
    }
  }
  // A row has only the points of its own file, because a student hands in one. A copy that adds none has no row.
  const rows = notebooks.flatMap(({ name, found }) => {
    if (!found.some((one) => first.get(one.id) === one || best.get(one.id)?.file === name)) return [];
    const open = found.filter(isOpen).map(({ id, number, share, isOutdated }) => {
      const better = best.get(id);
      if (better && better.share > share)
        return `${number} (${better.share < 1 ? 'better' : 'done'} in ${better.file})`;
      return isOutdated ? `${number} (out of date)` : number;
    });
    return [{ notebook: name, points: formatPoints(found), 'still to do': open.join(', ') }];
  });
  const all = [...best.values()];
  return [
    ...rows,
    { notebook: 'all', points: formatPoints(all), 'still to do': `${all.filter(isOpen).length}` },
  ];
}

const isOpen = ({ share }: Progress): boolean => share < 1;

function formatPoints(all: readonly Progress[]): string {
  const sum = (isByHand: boolean, count: (one: Progress) => number): number =>
    Math.round(100 * all.reduce((total, one) => total + (one.isByHand === isByHand ? count(one) : 0), 0)) /
    100;
  const byHand = sum(true, ({ possible }) => possible);
  const checked = `${sum(false, ({ share, possible }) => share * possible)} of ${sum(false, ({ possible }) => possible)}`;
  return byHand === 0 ? checked : `${checked}, and ${byHand} graded by hand`;
}

/** Lists a notebook's assignments. Their points are those of its release, or else of its text, or else of its checks. */
function findProgress(notebook: FileNotebook, outdated: readonly number[]): Progress[] {
  const scores = notebook.cells.flatMap((cell, index) =>
    readSavedScores(cell).map((score) => ({ ...score, isOutdated: outdated.includes(index + 1) })),
  );
  const stamped = [getStamp(notebook).assignments]
    .flat()
    .filter(isRecord)
    .flatMap(({ assignment, id = assignment, of }) =>
      typeof id === 'string' && typeof of === 'number' ? { id: upgradeId(id), of } : [],
    );
  const isOwn = (number: string): boolean => [...stamped, ...scores].some(({ id }) => id === number);
  const { statements, written, getNumber } = readAssignments(notebook.cells, isOwn);
  const possible = new Map<string, number>();
  for (const { id, of } of [...stamped, ...statements, ...scores])
    if (!possible.has(id)) possible.set(id, of);
  return [...possible].flatMap(([id, of]): Progress[] => {
    const answers = written.filter((one) => one.id === id);
    const results = scores.filter((one) => one.id === id);
    // Points that a check gave before it was removed are still shown.
    const lacksCheck = hasRemovedCheck(id) && results.every(({ points }) => points === 0);
    const isStarted = lacksCheck
      ? notebook.cells.some(
          ({ isCode, source }) => isCode && listCheckedIds(source).includes(id) && !/\btodo\(/.test(source),
        )
      : answers.some(({ text }) => text !== '');
    const shares = results.map((one) => (one.isOutdated ? 0 : one.points / one.of || 0));
    const share = Math.max(Number(isStarted), ...shares);
    const isOutdated = results.some((one) => one.isOutdated && one.points > 0);
    const isByHand = answers.length > 0 || lacksCheck;
    return of > 0 ? [{ id, number: getNumber(id), possible: of, share, isByHand, isOutdated }] : [];
  });
}

const getStamp = ({ metadata }: FileNotebook): Fields => toRecord(metadata.quorumlab);

/** A file that is invalid or partly written counts as empty. */
function readNotebook(bytes: Uint8Array): FileNotebook {
  try {
    return parseNotebook(bytes);
  } catch (error) {
    if (error instanceof ArgumentError) return { cells: [], metadata: {} };
    throw error;
  }
}
