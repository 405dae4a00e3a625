import { replayRecords } from '../../../engines/compare/rows/replay-trial.js';
import { runSystems, violatedProperties } from '../../../engines/results/result-provenance.js';
import { isRowLike, type ReplayableRow, replayRow } from '../../../engines/results/row-replays.js';
import type { Run } from '../../../engines/results/run-record.js';
import { findRoundProtocol } from '../../../model/in-rounds.js';
import { checkArray, formatValue, isRecord } from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { checkRun, chooseNames, resolveNodeNames } from '../../core/check-arguments.js';
import type { Row } from '../../core/figure-types.js';
import { formatQuantity } from '../../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, parseOptions } from '../../core/options.js';
import type { Figure } from '../../figure/figure.js';
import { formatRound } from '../../narration/round-states.js';
import { readRoundNames } from '../../narration/rounds.js';
import { createDiagram } from '../create-diagram.js';
import { describeCast, formatCaption } from './captions.js';
import { drawTable } from './draw-table.js';
import {
  buildGrid,
  chooseLabels,
  fitsTable,
  type GridRow,
  listDistinctValues,
  type Mark,
  MEANINGS,
  type RoundGrid,
  SILENCE,
  type Square,
  TABLE_LIMIT,
} from './round-grid.js';
import { type RoundHistory, readHistory } from './round-history.js';

/** The names that an attack or a game has given its nodes, keyed by the object itself. */
export const givenNames = new WeakMap<object, readonly string[]>();

/**
 * Draws a run of a protocol from `inRounds` as a table, with a row for each node and a column for each round. A cell shows
 * what the node hears from each sender, and the fields of its state that change. A traitor's messages have a dashed border,
 * a lost message is struck through, and a late one is hollow. The decisions that show a violation are framed.
 *
 * A cell without a change recalls the fields that have become true, as in `still isSure`. A column has the protocol's `roundName`.
 * The nodes get letters, so that they cannot be mistaken for values. Rounds that do not fit side by side continue below.
 * A value of more than ten characters gets a symbol such as `v1`.
 * In `panels`, tables with the same number of nodes have the same columns.
 *
 * @param source a run, an attack, a game, a broken row of `tolerance`, or a row of `compare`
 * @param options `names` has one name for each node, `highlight` shades the rows of the nodes with these letters or names, and `name` names the figure's files
 * @throws ArgumentError if a loyal node does not work in rounds, the run is too large for a table, or an option is invalid
 * @example
 * const voter = inRounds({
 *   rounds: 1,
 *   values: [0, 1],
 *   send: (me, round, node) => node.input,
 *   receive: (me, heard, round, node) => node.decide(heard.filter((bit) => bit === 1).length > 1 ? 1 : 0),
 * });
 * const rows = tolerance(({ nodes }) => system({ nodes, role: voter }), { nodes: [3], traitors: [1] });
 * const figure = roundTable(attackIn(rows));
 * show(figure);
 * figure.caption.endsWith("This violates 'consistency'.")   // true
 */
export function roundTable(
  source: Run | ReplayableRow | { readonly run: Run | null },
  options: FigureOptions & {
    readonly names?: readonly string[];
    readonly highlight?: readonly string[];
    readonly name?: string;
  } = {},
): Figure {
  const run = findRun(source);
  checkRun('roundTable()', run);
  const history = readRunHistory(run);
  if (history === null)
    throw new ArgumentError(
      'roundTable() needs a run in which inRounds() has made every loyal role, and no node recovers. Draw any other with spaceTime().',
    );
  if (!fitsTable(run.nodes, history.rounds))
    throw new ArgumentError(
      `${TABLE_LIMIT}, but this run has ${run.nodes} nodes and ${formatQuantity(history.rounds, 'round')}. Draw a part of it with spaceTime(run, { from, to }).`,
    );
  const { names = chooseNames(run, givenNames.get(source)), highlight = [], ...others } = { ...options };
  parseOptions('roundTable()', options, { names: {}, highlight: {}, ...OPTIONS });
  const protocol = runSystems.get(run.events)?.roles.map(findRoundProtocol).find(Boolean);
  const grid = buildGrid(history, {
    names: names === undefined ? null : resolveNodeNames(run.nodes, names),
    roundNames: readRoundNames(run),
    values: listDistinctValues(protocol?.values ?? []),
    violated:
      violatedProperties.get(run.events)?.name ??
      replayRecords.get(run.events)?.trial.verdict.violated[0]?.name ??
      null,
  });
  const highlighted = checkArray('`highlight` of roundTable()', highlight).map((node) => {
    const row = grid.rows.find(({ label }, id) => node === label || node === (names?.[id] ?? `node ${id}`));
    if (row !== undefined) return row;
    throw new ArgumentError(
      `\`highlight\` of roundTable() names ${formatValue(node)}, but the nodes are ${formatList(grid.rows.map(({ label }) => label))}.`,
    );
  });
  return drawGrid(grid, others, highlighted);
}

const OPTIONS = { name: {}, ...FIGURE_OPTIONS };

function findRun(source: Parameters<typeof roundTable>[0]): Run {
  if (isRowLike(source)) return replayRow('roundTable()', source);
  if (Array.isArray(source))
    throw new ArgumentError(
      'roundTable() draws one run, but was given a list. For the rows of tolerance(), write roundTable(attackIn(rows)).',
    );
  if (!isRecord(source) || !('run' in source)) return source as Run;
  if (source.run !== null) return source.run as Run;
  throw new ArgumentError(
    `roundTable() was given a result without an attack, ${formatValue(source)}. Choose a broken one, as attackIn(rows) does.`,
  );
}

const readRunHistory = (run: Run): RoundHistory | null =>
  readHistory(run, runSystems.get(run.events)?.inputs ?? []);

/** Whether `roundTable` can draw a run. */
export function isTabular(run: Run): boolean {
  const history = readRunHistory(run);
  return history !== null && fitsTable(run.nodes, history.rounds);
}

/** The names by which the table of a run calls its nodes by default. Undefined if the run has no table. */
export const listTableNames = (run: Run): string[] | undefined =>
  isTabular(run) ? chooseLabels(run.nodes, null) : undefined;

export function drawGrid(
  grid: RoundGrid,
  options: FigureOptions & { readonly name?: string } = {},
  highlighted: readonly GridRow[] = [],
): Figure {
  const { plot, isCut } = drawTable(grid, highlighted);
  return createDiagram(parseOptions('roundTable()', options, OPTIONS), {
    name: options.name ?? 'round-table',
    ...plot,
    table: { grid, align: (others) => drawTable(grid, highlighted, others as RoundGrid[]).plot },
    alt: [
      `Table of rounds. ${describeCast(grid)}`,
      ...grid.rows.flatMap((row) => describeRow(grid, row)),
      grid.result,
    ].join(' '),
    caption: formatCaption(grid, isCut),
    rows: tabulateGrid(grid),
  });
}

/** A node that changes its decision has several values in one square. */
const spellOut = ({ symbols }: RoundGrid, { text }: Square): string =>
  text
    .split(', ')
    .map((part) => symbols.find(([symbol]) => symbol === part)?.[1] ?? part)
    .join(', ');

/** The alt text of a larger table has only the faults and the result. */
const MAX_DESCRIBED_SQUARES = 100;

function describeRow(grid: RoundGrid, { label, cells }: GridRow): string[] {
  if (grid.rows.length ** 2 * grid.rounds > MAX_DESCRIBED_SQUARES) return [];
  return cells.flatMap(({ squares, isCrash }, i) => {
    const round = formatRound(i + 1, grid.roundNames);
    if (isCrash) return `In ${round}, ${label} crashes.`;
    if (squares.includes(null)) return [];
    const heard = (squares as Square[]).flatMap((square, from) =>
      square.mark === 'plain' || square.mark === 'lie'
        ? `${square.text === SILENCE ? 'nothing' : spellOut(grid, square)} from ${grid.rows[from]?.label}`
        : [],
    );
    return `In ${round}, ${label} hears ${formatList(heard) || 'nothing'}.`;
  });
}

/** One row for each message. */
function tabulateGrid(grid: RoundGrid): Row[] {
  const nameMark = (mark: Mark): string | null =>
    mark === 'plain' || mark === 'silence' ? null : MEANINGS[mark];
  return grid.rows.flatMap(({ label, cells, decision }) =>
    cells.flatMap(({ squares, notes }, i) =>
      squares.flatMap((square, from) =>
        square === null
          ? []
          : {
              round: i + 1,
              from: grid.rows[from]?.label as string,
              to: label,
              value: square.text === SILENCE || square.mark === 'unsent' ? null : spellOut(grid, square),
              fault: nameMark(square.mark),
              changes: notes.join('; ') || null,
              decision: decision?.mark === 'plain' ? spellOut(grid, decision) : null,
            },
      ),
    ),
  );
}
