import type { Exploration, Verdict } from '../engines/explore/explore.js';
import type { ReduceOptions } from '../engines/explore/reduction/plan-reductions.js';
import type { ExploreFaults } from '../engines/state-space/fault-rules.js';
import type { Move } from '../engines/state-space/moves.js';
import { formatQuantity } from '../figures/core/format-text.js';
import { describeMessage, describeValue } from '../figures/narration/describe-value.js';
import type { Value } from '../model/value.js';
import { whole } from './table.js';

/** An exploration as it is read on a terminal. */
export function formatExploration(
  exploration: Exploration,
  faults: ExploreFaults,
  seconds: number,
  reduce: ReduceOptions = {},
): string {
  const { system, parameters, states, transitions, depth, properties } = exploration;
  const given = Object.entries(parameters).map(([name, value]) => `${name} ${value}`);
  const lines = [
    [system, [...given, ...faultsText(faults)].join(', ')].filter((text) => text !== '').join(': '),
    '',
    `${formatQuantity(states, 'state')}, ${formatQuantity(transitions, 'transition')}, ` +
      `at most ${formatQuantity(depth, 'move')} from the first, in ${seconds.toFixed(2)} s`,
    `${formatStopReason(exploration)}.`,
    ...formatGrowth(exploration),
    ...reductionLines(exploration),
    ...properties.flatMap((verdict) => ['', ...verdictLines(verdict, exploration, reduce)]),
    ...(exploration.warning === undefined ? [] : ['', `Warning: ${exploration.warning}`]),
  ];
  return `${lines.join('\n')}\n`;
}

/** Which handlers ran, to be printed after {@link formatExploration}. */
export function formatCoverage({ coverage: { ran, neverRan } }: Exploration): string {
  return `\nHandlers that ran: ${ran.join('; ') || 'none'}\nHandlers that never ran: ${neverRan.join('; ') || 'none'}\n`;
}

/** What ended the search. */
export function formatStopReason({ stopped, states, depth }: Exploration): string {
  switch (stopped) {
    case null:
      return 'Every state was visited';
    case 'decided':
      return 'The search ended early: every property had its verdict';
    case 'states':
      return `The search was cut off by its limit, at ${whole(states)} states: not every one was visited`;
    case 'depth':
      return `The search was cut off by its limit, ${formatQuantity(depth, 'move')} from the first state: not every one was visited`;
    case 'outside':
      return 'Every state was visited that can be reached within the constraint: what lies beyond it was not';
    case 'interrupted':
      return 'The search was stopped: not every state was visited';
  }
}

/** Why there may be no end, and what helps. */
export const formatGrowth = ({ growth }: { readonly growth: string | null }): string[] =>
  growth === null ? [] : [`There may be no end: ${growth}`, 'Give it a bound in the protocol.'];

/** What was left out, a line each. */
function reductionLines({ reductions }: Exploration): string[] {
  if (reductions.length === 0) return [];
  return ['Left out, as it can change no verdict:', ...reductions.map((what) => `  ${what}`)];
}

function faultsText({ lose = 0, duplicate = 0, crash = 0, recover = 0 }: ExploreFaults): string[] {
  const [most, who] =
    typeof crash === 'number' ? [crash, ''] : [crash.atMost, ` of ${nodesText(crash.nodes)}`];
  return [
    lose === 'any'
      ? 'any message may be lost'
      : lose > 0
        ? `${formatQuantity(lose, 'message')} may be lost`
        : '',
    duplicate > 0 ? `${formatQuantity(duplicate, 'message')} may be duplicated` : '',
    most > 0 ? `${most === 1 ? '1 crash' : `${whole(most)} crashes`}${who}` : '',
    recover > 0 ? `${formatQuantity(recover, 'node')} may come back` : '',
  ].filter((text) => text !== '');
}

const nodesText = (nodes: readonly number[]): string =>
  `node ${nodes.join(', ').replace(/, (?=\d+$)/, ' or ')}`;

function verdictLines(verdict: Verdict, { stopped }: Exploration, { partialOrder }: ReduceOptions): string[] {
  const { name, kind, moves } = verdict;
  // Where orders are left out, a shortest way may be among them.
  const way = wayText(moves ?? [], partialOrder ? 'a way' : 'a shortest way');
  if (kind === 'eventually') return verdictOnRunsLines(verdict);
  switch (verdict.verdict) {
    case 'holds':
      return [`${name} holds in every state.`];
    case 'holds within':
      return [`${name} holds in every state that was visited, within the constraint.`];
    case 'never within':
      return [`${name} does not come about within the constraint.`];
    case 'never':
      return [`${name} never comes about.`];
    case 'violated':
      return [`${name} is violated${way}`, ...movesText(verdict)];
    case 'found':
      return [`${name} can come about${way}`, ...movesText(verdict)];
    case 'open':
      if (stopped === 'interrupted') return [`${name} is open.`];
      return [
        kind === 'always'
          ? `${name} is open: it holds in every state that was visited.`
          : `${name} is open: it did not come about in the states that were visited.`,
      ];
  }
}

const wayText = ({ length }: readonly Move[], way: string): string =>
  length === 0 ? ', in the first state.' : `; ${way} there takes ${formatQuantity(length, 'move')}:`;

/** Of what is claimed of every run: a run without it ends, or leads into a circle. */
function verdictOnRunsLines(verdict: Verdict): string[] {
  const { name, steps, cycle } = verdict;
  if (verdict.verdict === 'holds') return [`${name} comes about in every run, sooner or later.`];
  if (verdict.verdict === 'holds within') {
    return [`${name} comes about in every run that stays within the constraint.`];
  }
  if (verdict.verdict === 'open') {
    return [`${name} is open: the search for a run without it was cut off.`];
  }
  const moves = movesText(verdict);
  if (cycle === null || cycle === 0) {
    return [
      `${name} is violated: after ${steps === 0 ? 'no move at all' : 'these moves'} it has not come about, and nothing has to happen any more${steps === 0 ? '.' : ':'}`,
      ...moves,
    ];
  }
  return [
    `${name} is violated: there is a run that goes on for ever, and it never comes about:`,
    ...moves.slice(0, steps ?? 0),
    `  and then, over and over again:`,
    ...moves.slice(steps ?? 0),
  ];
}

/** The moves, numbered, each with what was decided in it. */
function movesText({ moves, run }: Verdict): string[] {
  const width = String(moves?.length).length;
  return (moves ?? []).map((move, at) => {
    // A run that explore shows has a time for each move.
    const decided = run?.events.filter(({ time, decided }) => time === at && decided !== undefined) ?? [];
    const decisions = decided.map((event) => `, and decides ${describeValue(event.decided as Value)}`);
    return `  ${String(at + 1).padStart(width)}. ${moveText(move)}${decisions.join('')}`;
  });
}

function moveText(move: Move): string {
  switch (move.move) {
    case 'start':
      return `node ${move.node} starts${facesText(move.faces)}`;
    case 'crash':
      return `node ${move.node} crashes${facesText(move.faces)}`;
    case 'recover':
      return `node ${move.node} comes back${facesText(move.faces)}`;
    case 'timer':
      return `node ${move.node} sees its timer ${move.name} run out${facesText(move.faces)}`;
    case 'deliver':
      return `node ${move.to} gets ${describeMessage(move.message)} from node ${move.from}${facesText(move.faces)}`;
    case 'lie':
      return `node ${move.from} makes up ${describeMessage(move.message)} for node ${move.to}`;
    case 'lose':
    case 'duplicate': {
      const what = move.move === 'lose' ? 'loses' : 'duplicates';
      return `the network ${what} ${describeMessage(move.message)} from node ${move.from} to node ${move.to}`;
    }
  }
}

const facesText = (faces: readonly number[] = []): string =>
  faces.length === 0 ? '' : `, and tosses ${faces.join(', then ')}`;
