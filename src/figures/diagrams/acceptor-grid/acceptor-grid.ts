import type { Run } from '../../../engines/simulate/run.js';
import {
  checkArray,
  checkBoolean,
  checkInteger,
  checkString,
  formatValue,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import { checkRun, chooseNames, resolveNodeNames } from '../../core/check-arguments.js';
import type { Row } from '../../core/figure-types.js';
import { formatQuantity } from '../../core/format-text.js';
import { FIGURE_OPTIONS, type FigureOptions, type OptionTable, parseOptions } from '../../core/options.js';
import { describeRunSource } from '../../core/provenance.js';
import type { Figure } from '../../figure/figure.js';
import { createDiagram } from '../create-diagram.js';
import { type Cell, type Column, drawGrid } from './draw-grid.js';
import {
  type AcceptorGridRow,
  formatDistinct,
  type Grid,
  listChosenValues,
  type PaxosMessageTypes,
  readRows,
  readRun,
} from './read-grid.js';

export interface AcceptorGridOptions extends FigureOptions {
  /** For a run: one name per node. Default: those of `scriptedRun`, or 'node 0', 'node 1', … */
  readonly names?: readonly string[];
  /** The names of all acceptors, in order. Default: those in the rows, or the nodes that the run's leaders address. */
  readonly acceptors?: readonly string[];
  /** How many acceptances in one round choose a value. Default: a majority of the acceptors. */
  readonly quorum?: number;
  /** The names of the acceptors whose rows are shaded. */
  readonly highlight?: readonly string[];
  /** For a run: whether to number each round's reports in the order in which they reached the leader. Default: false. */
  readonly numbered?: boolean;
  /** For a run: the protocol's own message types. Default: the slides', or Prepare, Promise, Accept and Accepted. */
  readonly types?: Partial<PaxosMessageTypes>;
  /** Names the figure's files. Default: 'acceptor-grid'. */
  readonly name?: string;
}

const OPTIONS: OptionTable<AcceptorGridOptions> = {
  names: {},
  acceptors: {},
  quorum: {},
  highlight: {},
  numbered: {},
  types: {},
  name: {},
  ...FIGURE_OPTIONS,
};
const { names: _names, numbered: _numbered, types: _types, ...OPTIONS_FOR_ROWS } = OPTIONS;

/** More columns would be unreadable. */
const MAX_ROUNDS = 12;

/**
 * Draws single-decree Paxos as a grid of acceptors by rounds: what each acceptor reported and accepted in each round, and
 * which rounds chose a value. It does not show crashes or the slots of a log.
 *
 * `(1, x)` or `none` is an acceptor's report in phase 1; square brackets mean that the leader had not received it when it
 * proposed. A box holds the value accepted in phase 2, and is filled if that was chosen. `late` marks an acceptance that
 * breaks a promise, and `ignored` a proposal that was received but not accepted.
 *
 * In a run, each message needs a number `round` or `ballot`, and a proposal needs `value`. A report needs
 * `accepted: { round, value } | null`, or two fields such as `acceptedRound` and `acceptedValue`. If the run lacks one of
 * the four types of message and has others, give `types`, or `types: {}` to confirm the defaults.
 *
 * @param source a run, which is read from its messages, or rows such as `{ acceptor: 'A', round: 1, accepted: 'x' }`
 * @throws ArgumentError for messages that it cannot read, no round or more than 12, or an invalid row or option
 * @example
 * const figure = acceptorGrid(run(paxosRound({ nodes: 3, loss: 0 })));
 * show(figure);
 * figure.rows.filter(({ chosen }) => chosen === 'yes').length   // 3
 */
export function acceptorGrid(
  source: Run | readonly AcceptorGridRow[],
  options: AcceptorGridOptions = {},
): Figure {
  const run = Array.isArray(source) ? undefined : (source as Run);
  if (!Array.isArray(source)) checkRun('acceptorGrid', source);
  const style = parseOptions<FigureOptions>('acceptorGrid', options, run ? OPTIONS : OPTIONS_FOR_ROWS);
  const grid = run
    ? readRun(run, resolveNames(run, chooseNames(run, options.names)), options.types)
    : readRows(source as unknown[]);
  const acceptors = resolveAcceptors(grid, options.acceptors);
  const rounds = listRounds(grid);
  const majority = Math.floor(acceptors.length / 2) + 1;
  const quorum = checkInteger('`quorum` of acceptorGrid()', options.quorum ?? majority, 1, acceptors.length);
  const highlighted = checkArray(
    '`highlight` of acceptorGrid()',
    options.highlight ?? [],
  ) as readonly string[];
  checkSubset('`highlight` names', highlighted, acceptors);

  const numbered = checkBoolean('`numbered` of acceptorGrid()', options.numbered ?? false);

  const columns = rounds
    .map((round) => buildColumn(grid, acceptors, round, quorum))
    .map((column) => (numbered ? numberReports(column, grid, acceptors) : column));
  const key = listKey(columns, quorum, acceptors.length);
  if (numbered) key.push('1st, 2nd, …: the order in which the reports reached the leader.');
  return createDiagram(style, {
    name: options.name ?? 'acceptor-grid',
    ...drawGrid(acceptors, columns, highlighted, key),
    alt: formatAltText(acceptors, columns),
    caption: `What each acceptor reported and accepted in each round. ${key.join(' ')}`,
    rows: tabulate(acceptors, columns),
    ...(run && { sources: [describeRunSource(run)] }),
  });
}

function resolveNames({ nodes }: Run, given: readonly string[] | undefined): readonly string[] {
  const names = resolveNodeNames(nodes, given);
  checkDistinct('names', names);
  return names;
}

function resolveAcceptors(grid: Grid, given: readonly string[] | undefined): readonly string[] {
  if (given === undefined) return grid.acceptors;
  for (const name of checkArray('`acceptors` of acceptorGrid()', given))
    checkString('Each of `acceptors`', name);
  checkDistinct('acceptors', given);
  checkSubset('The data have', grid.acceptors, given);
  return given;
}

function checkDistinct(option: string, names: readonly string[]): void {
  const repeated = names.find((name, i) => names.indexOf(name) !== i);
  if (repeated !== undefined) {
    throw new ArgumentError(
      `\`${option}\` of acceptorGrid() has ${formatValue(repeated)} twice. Use different names.`,
    );
  }
}

function checkSubset(subject: string, names: readonly string[], acceptors: readonly string[]): void {
  const unknown = names.find((name) => !acceptors.includes(name));
  if (unknown !== undefined) {
    throw new ArgumentError(
      `${subject} ${formatValue(unknown)}, but the acceptors are ${formatList(acceptors)}.`,
    );
  }
}

function listRounds({ rows, proposals }: Grid): number[] {
  const rounds = [...new Set([...rows, ...proposals].map(({ round }) => round))].sort((a, b) => a - b);
  if (rounds.length === 0) {
    throw new ArgumentError(
      'acceptorGrid() has nothing to draw: no acceptor has replied, and nothing is proposed.',
    );
  }
  if (rounds.length > MAX_ROUNDS) {
    throw new ArgumentError(
      `acceptorGrid() can draw ${MAX_ROUNDS} rounds, but was given ${rounds.length}. Stop the run earlier, with the option \`until\` of run().`,
    );
  }
  return rounds;
}

function buildColumn(grid: Grid, acceptors: readonly string[], round: number, quorum: number): Column {
  const cells = acceptors.map((acceptor): Cell => {
    const rows = grid.rows.filter((row) => row.round === round && row.acceptor === acceptor);
    // A request that is duplicated or sent again can have several replies. The ones that took effect are shown.
    const reports = rows.filter(({ reported }) => reported !== undefined);
    const heard = reports.filter(({ unheard }) => !unheard);
    const acceptances = rows.filter(({ accepted }) => accepted !== undefined);
    return {
      reported: formatDistinct((heard.length > 0 ? heard : reports).map(({ reported }) => reported)).join(
        ' / ',
      ),
      unheard: reports.length > 0 && heard.length === 0,
      accepted: formatDistinct(acceptances.map(({ accepted }) => accepted)).join(' / '),
      late: acceptances.some(({ late }) => late),
      ignored: formatDistinct(rows.map(({ ignored }) => ignored)).join(' / '),
    };
  });
  const proposed = formatDistinct(
    grid.proposals.filter((one) => one.round === round).map(({ value }) => value),
  );
  return { round, proposed, chosen: listChosenValues(grid, round, quorum), cells };
}

/** Puts '1st', '2nd' and so on before the reports that the leader heard. */
function numberReports(column: Column, { rows }: Grid, acceptors: readonly string[]): Column {
  const arrivals = rows
    .filter(({ round, receivedBy }) => round === column.round && receivedBy !== undefined)
    .sort((a, b) => Number(a.receivedBy) - Number(b.receivedBy));
  const senders = [...new Set(arrivals.map(({ acceptor }) => acceptor))];
  const cells = column.cells.map((cell, i) => {
    const place = senders.indexOf(acceptors[i] as string) + 1;
    return place === 0 ? cell : { ...cell, reported: `${formatOrdinal(place)}: ${cell.reported}` };
  });
  return { ...column, cells };
}

const ORDINAL_SUFFIXES: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd', other: 'th' };

const formatOrdinal = (place: number): string =>
  `${place}${ORDINAL_SUFFIXES[new Intl.PluralRules('en', { type: 'ordinal' }).select(place)]}`;

/** Explains the marks that occur, one per line. */
function listKey(columns: readonly Column[], quorum: number, acceptors: number): string[] {
  const cells = columns.flatMap((column) => column.cells);
  return [
    `Chosen (filled): accepted by ${quorum} of ${acceptors} in one round.`,
    ...(cells.some(({ late }) => late) ? ['Late: accepted after replying in a higher round.'] : []),
    ...(cells.some(({ unheard }) => unheard)
      ? ['[Brackets]: a report that the leader did not get in time.']
      : []),
  ];
}

function formatAltText(acceptors: readonly string[], columns: readonly Column[]): string {
  const rounds = columns.map(({ round, cells, chosen }) => {
    const actions = cells.flatMap(({ reported, accepted, late, ignored }, i) => {
      const own = [
        reported && `reports ${reported}`,
        accepted && `accepts ${accepted}${late ? ' late' : ''}`,
        !accepted && ignored && `ignores ${ignored}`,
      ].filter(Boolean);
      return own.length === 0 ? [] : [`${acceptors[i]} ${own.join(' and ')}`];
    });
    const outcome = chosen.length === 0 ? 'nothing is chosen' : `${formatList(chosen)} is chosen`;
    return `Round ${round}: ${[...actions, outcome].join('; ')}.`;
  });
  const size = `${formatQuantity(acceptors.length, 'acceptor')} by ${formatQuantity(columns.length, 'round')}`;
  return [`Grid of ${size}.`, ...rounds].join(' ');
}

function tabulate(acceptors: readonly string[], columns: readonly Column[]): Row[] {
  const formatFlag = (flag: boolean): string => (flag ? 'yes' : 'no');
  return columns.flatMap(({ round, cells, chosen }) =>
    cells.map(({ reported, unheard, accepted, late, ignored }, i) => ({
      round,
      acceptor: acceptors[i] as string,
      reported: reported || null,
      unheard: formatFlag(unheard),
      accepted: accepted || null,
      late: formatFlag(late),
      ignored: ignored || null,
      chosen: formatFlag(accepted !== '' && chosen.length > 0),
    })),
  );
}
