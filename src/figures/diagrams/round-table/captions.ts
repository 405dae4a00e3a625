/** The caption of a table of rounds. A stored game writes it too, so this file imports nothing that draws. */
import { formatList } from '../../../util/text/format-text.js';
import { formatQuantity } from '../../core/format-text.js';
import { formatRound } from '../../narration/round-states.js';
import type { Mark, RoundGrid } from './round-grid.js';

export const formatCaption = (grid: RoundGrid, isCut = false): string =>
  [
    describeCast(grid),
    'A cell shows what the node of its row hears from each sender, and how its state changes.',
    ...(isCut ? ['Long changes end in an ellipsis.'] : []),
    ...describeInterruptions(grid),
    grid.result,
  ].join(' ');

/** Says whom a node still reaches if it crashes in the middle of a broadcast. */
function describeInterruptions({ rows, rounds, roundNames }: RoundGrid): string[] {
  return Array.from({ length: rounds }, (_, round) =>
    rows.flatMap(({ label }, from) => {
      const listReceivers = (mark: Mark): string[] =>
        rows
          .filter(({ cells }, to) => to !== from && cells[round]?.squares[from]?.mark === mark)
          .map((row) => row.label);
      const [reached, missed] = [listReceivers('plain'), listReceivers('unsent')];
      if (reached.length === 0 || missed.length === 0) return [];
      return `In ${formatRound(round + 1, roundNames)}, ${label} crashes after reaching ${formatList(reached)}, but not ${formatList(missed, 'or')}.`;
    }),
  ).flat();
}

export function describeCast({ rounds, rows, stopsEarly }: RoundGrid): string {
  const traitors = rows.filter(({ isTraitor }) => isTraitor).map(({ label }) => label);
  const crashed = rows.filter((row) => row.crashesAtEnd || row.cells.some(({ isCrash }) => isCrash));
  const squares = rows.flatMap(({ cells }) => cells.flatMap((cell) => cell.squares));
  const countMessages = (mark: Mark): string | false => {
    const count = squares.filter((square) => square?.mark === mark).length;
    return count > 0 && `${formatQuantity(count, 'message')} ${count > 1 ? 'are' : 'is'} ${mark}`;
  };
  const faults = [
    traitors.length > 0 && `${formatList(traitors)} ${traitors.length > 1 ? 'are traitors' : 'is a traitor'}`,
    crashed.length > 0 &&
      `${formatList(crashed.map(({ label }) => label))} ${crashed.length > 1 ? 'crash' : 'crashes'}`,
    countMessages('lost'),
    countMessages('late'),
  ].filter((fault) => fault !== false);
  const nodes = formatQuantity(rows.length, 'node');
  const size = stopsEarly
    ? `The beginning of a run of ${nodes}, up to round ${rounds}`
    : `A run of ${nodes} in ${formatQuantity(rounds, 'round')}`;
  return faults.length > 0 ? `${size}, in which ${formatList(faults)}.` : `${size}, without faults.`;
}
