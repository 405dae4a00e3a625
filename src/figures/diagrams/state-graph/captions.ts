import type { Exploration } from '../../../engines/explore/explore.js';
import {
  findTerminalStates,
  type StateEdge,
  type StateGraph,
  type StateNode,
} from '../../../engines/explore/state-graph.js';
import type { FaultRules } from '../../../engines/state-space/fault-rules.js';
import type { PendingEvent } from '../../../engines/state-space/local-transitions.js';
import type { Move } from '../../../engines/state-space/moves.js';
import type { System } from '../../../model/system.js';
import type { Value } from '../../../model/values/value.js';
import { formatList } from '../../../util/text/format-text.js';
import { capitalize, formatQuantity, formatSettings, isShare, truncate } from '../../core/format-text.js';
import { describeValue } from '../../narration/describe-value.js';
import { isUnnamed } from '../create-diagram.js';
import type { Classes, StateClass } from './classify-states.js';

export interface Labels {
  readonly names: readonly string[];
  readonly label: (message: Value) => string;
}

/** Limits for hover text: characters per line, and moves listed. */
const MAX_LENGTH = 110;
const MAX_LINES = 8;

const FAULTS: readonly Move['move'][] = ['lose', 'duplicate', 'lie', 'crash', 'recover'];

/** Whether every move of an edge is a fault. */
export const isFault = ({ moves }: StateEdge): boolean => moves.every(({ move }) => FAULTS.includes(move));

export function describeTransition(move: Move, { names, label }: Labels): string {
  const shown =
    'faces' in move && move.faces !== undefined
      ? `; ${move.faces.length === 1 ? 'a toss shows' : 'tosses show'} ${formatList(move.faces.map(String))}`
      : '';
  switch (move.move) {
    case 'start':
      return `${names[move.node]} starts${shown}`;
    case 'crash':
      return `${names[move.node]} crashes${shown}`;
    case 'recover':
      return `${names[move.node]} recovers${shown}`;
    case 'timer':
      return `timer ${move.name} of ${names[move.node]} fires${shown}`;
    default: {
      const message = `${label(move.message)} from ${names[move.from]}`;
      if (move.move === 'lie')
        return `${names[move.from]}, a traitor, sends ${label(move.message)} to ${names[move.to]}`;
      const what = {
        deliver: 'arrives at',
        lose: 'is lost on its way to',
        duplicate: 'is duplicated on its way to',
      };
      return `${message} ${what[move.move]} ${names[move.to]}${shown}`;
    }
  }
}

/** A short label for an edge. It omits the kind of fault, which the dashes show. */
export function formatEdgeLabel({ moves }: StateEdge, { names, label }: Labels): string {
  const texts = new Set(
    moves.map((move) => {
      if (move.move === 'timer') return move.name;
      if ('message' in move) return label(move.message);
      return `${names[move.node]} ${{ start: 'starts', crash: 'crashes', recover: 'recovers' }[move.move]}`;
    }),
  );
  return [...texts].join(' or ');
}

export function formatStateHover(
  i: number,
  graph: StateGraph,
  system: System,
  group: StateClass,
  labels: Labels,
): string {
  const state = graph.states[i] as StateNode;
  const { underWay } = state;
  return [
    `state ${i}, ${i === 0 ? 'the initial state' : `${formatQuantity(state.depth, 'step')} from the initial state`}: ${group.name}`,
    ...state.locals.map((_, node) => truncateLine(describeNode(state, node, system, labels))),
    truncateLine(
      underWay.length === 0
        ? 'nothing in transit'
        : `in transit: ${underWay.map((pending) => describePending(pending, labels)).join('; ')}`,
    ),
    ...(findTerminalStates(graph).includes(i) ? ['terminal state'] : []),
    ...(state.expanded ? [] : ['not expanded']),
  ].join('\n');
}

function describeNode({ locals }: StateNode, node: number, { faults }: System, { names }: Labels): string {
  const { state, decisions, up, started } = locals[node] as (typeof locals)[number];
  if (node in faults.byzantine) return `${names[node]}: a traitor`;
  return [
    `${names[node]}${up ? '' : ', down'}: ${started ? describeValue(state) : 'not started'}`,
    ...(decisions.length > 0 ? [`decided ${formatList(decisions.map(describeValue))}`] : []),
  ].join('; ');
}

function describePending({ node, event }: PendingEvent, { names, label }: Labels): string {
  if (event.event === 'timer') return `timer ${event.name} of ${names[node]}`;
  return `${label(event.message)} from ${names[event.from]} to ${names[node]}`;
}

export function formatEdgeHover({ from, to, moves }: StateEdge, labels: Labels): string {
  const more = moves.length - MAX_LINES;
  return [
    `from state ${from} to state ${to}:`,
    ...moves.slice(0, MAX_LINES).map((move) => truncateLine(describeTransition(move, labels))),
    ...(more > 0 ? [`and ${formatQuantity(more, 'other move')}`] : []),
  ].join('\n');
}

const truncateLine = (text: string): string => truncate(text, MAX_LENGTH);

export function formatAltText(exploration: Exploration, graph: StateGraph, classes: Classes): string {
  const { states, edges } = graph;
  const ends = findTerminalStates(graph).length;
  const open = states.filter(({ expanded }) => !expanded).length;
  const groups = classes.classes.map(
    (group) =>
      `${group.name} in ${formatQuantity(classes.classByState.filter((one) => one === group).length, 'state')}`,
  );
  const last = [
    ...groups,
    ...(ends > 0 ? [formatQuantity(ends, 'terminal state')] : []),
    ...(open > 0 ? [`${formatQuantity(open, 'state')} ${open === 1 ? 'was' : 'were'} not expanded`] : []),
  ].join('; ');
  return (
    `State graph${isUnnamed(exploration) ? '' : ` of ${exploration.system}`}: ${formatQuantity(states.length, 'state')} as dots, the initial state at the left, and ` +
    `${formatQuantity(edges.length, 'arrow')} for ${formatQuantity(exploration.transitions, 'transition')} between them. ${capitalize(last)}.`
  );
}

/** The scope of the search, and a key to the markers. */
export function formatCaption(
  exploration: Exploration,
  graph: StateGraph,
  { rules }: { readonly rules: FaultRules },
): string {
  const { system, parameters, states, transitions, depth, complete, stopped, reductions } = exploration;
  // Exploration ignores probabilities.
  const asked = Object.fromEntries(Object.entries(parameters).filter(([name]) => !isShare(name)));
  const given = Object.keys(asked).length > 0 ? `, ${formatSettings(asked)}` : '';
  const faults = describeFaults(rules);
  const keys = [
    'incoming arrow: initial state',
    ...(findTerminalStates(graph).length > 0 ? ['ring: terminal state'] : []),
    ...(graph.edges.some(isFault) ? [`dashed arrow: ${formatFaultKey(graph)}`] : []),
    ...(complete ? [] : ['three dots: not expanded']),
  ];
  const part =
    stopped === 'outside'
      ? 'The states within the constraint, and those one step outside,'
      : `The states up to ${formatQuantity(depth, 'step')} from the initial state`;
  return (
    `${complete ? 'Every state' : part} of ${isUnnamed(exploration) ? 'the protocol' : system}${given}` +
    `${faults.length > 0 ? `; ${formatList(faults)}` : ''}: ${formatQuantity(states, 'state')}, ${formatQuantity(transitions, 'transition')}. ` +
    `${reductions.map((why) => `Left out: ${why}. `).join('')}${capitalize(keys.join(', '))}.`
  );
}

function describeFaults({ lose, duplicate, crash, recover, byzantine }: FaultRules): string[] {
  return [
    ...(lose === Number.POSITIVE_INFINITY ? ['any message may be lost'] : []),
    ...(lose > 0 && lose < Number.POSITIVE_INFINITY
      ? [`${formatQuantity(lose, 'message')} may be lost`]
      : []),
    ...(duplicate > 0 ? [`${formatQuantity(duplicate, 'message')} may be duplicated`] : []),
    ...(crash > 0 ? [`${formatQuantity(crash, 'node')} may crash`] : []),
    ...(recover > 0 ? [`${formatQuantity(recover, 'node')} may recover`] : []),
    ...(byzantine.size > 0 ? [`${formatQuantity(byzantine.size, 'node')} may lie`] : []),
  ];
}

/** Names the kinds of fault that the dashed arrows stand for. */
export function formatFaultKey({ edges }: StateGraph): string {
  const words = { lose: 'loss', duplicate: 'duplication', lie: 'lie', crash: 'crash', recover: 'recovery' };
  const items = new Set(edges.filter(isFault).flatMap(({ moves }) => moves.map(({ move }) => move)));
  return Object.entries(words)
    .flatMap(([move, word]) => (items.has(move as Move['move']) ? [word] : []))
    .join(' or ');
}
