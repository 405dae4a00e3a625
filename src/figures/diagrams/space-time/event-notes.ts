import type { Run, RunEvent } from '../../../engines/simulate/run.js';
import type { Value } from '../../../model/values/value.js';
import { groupBy } from '../../../util/algorithms/collections.js';
import {
  checkArray,
  checkFunction,
  checkInteger,
  checkString,
  formatValue,
} from '../../../util/arguments/argument-checks.js';
import { ArgumentError } from '../../../util/arguments/errors.js';
import { formatList } from '../../../util/text/format-text.js';
import type { Point } from '../../core/geometry.js';
import { isPlain } from '../../core/theme.js';
import { isExplored } from '../../core/time-axis.js';
import { formatCompact, listFields, readField } from '../../narration/describe-value.js';
import { omitSignatures } from '../../narration/message-labels.js';
import { listInitialStates, type Violation } from '../../narration/violations.js';
import type { AnalysedCut, CutTimes } from './cuts.js';
import type { SpaceTimeOptions } from './options.js';

/** Text that belongs to a point (ms, node) of a node's line. */
export interface Note extends Point {
  readonly kind: 'state' | 'mark' | 'violation' | 'cut' | 'self';
  readonly text: string;
  /** For a change of state, the first event that it covers. */
  readonly event?: RunEvent;
  /** For a note that an option asks for, the unwrapped text to print below the diagram if it finds no room. */
  readonly quote?: string;
}

const MAX_LINE_LENGTH = 28;
const MAX_LINES = 3;
const PROMISED = /^(promised?|promised[A-Z]\w*|minProposal|maxBal)$/;
const ACCEPTED = /^accepted([A-Z]|$)/;
/** The fields that the safety arguments of Paxos and Raft are about, in the order in which they are printed. */
const USUAL_FIELDS = [
  PROMISED,
  ACCEPTED,
  /^(maxVBal|maxVal|term|currentTerm)$/,
  /^votedFor$/,
  /^log$/,
  /^commit(Index)?$/,
];

const nameMoment = ({ node, time }: RunEvent): string => `${node} ${time}`;

const splitNote = (text: string): string[] =>
  text.match(new RegExp(`\\S.{0,${MAX_LINE_LENGTH - 1}}(?=\\s|$)|\\S{${MAX_LINE_LENGTH}}`, 'gu')) ?? [];

/** Wraps a note into at most `MAX_LINES` lines, and replaces any remaining text with an ellipsis. */
export function wrapNote(text: string): string {
  const lines = splitNote(text);
  return lines.slice(0, MAX_LINES).join('\n') + (lines.length > MAX_LINES ? '…' : '');
}

/**
 * Lists a note for the first value of the selected state, and for each change. Simultaneous events of a node share one.
 *
 * @param only if given, these events are examined, each on its own
 */
export function listStateNotes(
  run: Run,
  option: SpaceTimeOptions['state'],
  only?: readonly RunEvent[],
): Note[] {
  // A counterexample shows the usual fields by default.
  const state = option ?? isExplored(run);
  if (state === false) return [];
  const describe = createStateReader(run, state, option === true);
  const moments = only?.map((event) => [event]) ?? groupBy(run.events, nameMoment).values();
  // `true` may select every field, including constants, so it prints only changes.
  const describeFirst = (value: Value, node: number): string[] =>
    state === true || run.byzantine.includes(node) ? [] : describe(value, node, hasContent);
  const unstarted = (only ? [] : listInitialStates(run)).flatMap((value, node): Note[] => {
    const first = run.events.find((event) => event.node === node);
    // A user's function need not suit the state of a node that takes no part.
    if (first?.time === 0 || (first === undefined && typeof state === 'function')) return [];
    const text = describeFirst(value, node).map(wrapNote).join('\n');
    return text === '' ? [] : [{ kind: 'state', x: 0, y: node, text }];
  });
  const changes = [...moments].flatMap((events): Note[] => {
    const { before, after, node, time, kind } = events[0] as RunEvent;
    const last = events.at(-1) as RunEvent;
    // A crashed node has no state to show. What it has lost appears when it recovers.
    if (last.kind === 'crash') return [];
    // A traitor's first state says nothing about what it sends.
    if (before === null && run.byzantine.includes(node)) return [];
    const previous = kind === 'recover' ? findStateBeforeCrash(run, last) : before;
    const old = describe(before === null ? after : previous, node);
    const first = before === null ? describeFirst(last.after, node) : [];
    const changed = describe(last.after, node).filter((line) => first.includes(line) || !old.includes(line));
    const text = changed.map(wrapNote).join('\n');
    return text === '' ? [] : [{ kind: 'state', x: time, y: node, text, event: events[0] as RunEvent }];
  });
  // Where room is short, a change matters more than a first value.
  return [...changes, ...unstarted].sort((a, b) => Number(a.x === 0) - Number(b.x === 0));
}

const hasContent = (value: Value): boolean =>
  !['null', 'false', '""', '[]', '{}'].includes(JSON.stringify(value));

const findStateBeforeCrash = ({ events }: Run, { node, index }: RunEvent): Value =>
  events.findLast((event) => event.node === node && event.kind === 'crash' && event.index < index)?.before ??
  null;

/** @param isAsked whether the caller asked for state, so that all fields stand in if there are none of the usual ones */
function createStateReader(
  run: Run,
  state: Exclude<SpaceTimeOptions['state'], false | undefined>,
  isAsked = false,
): (state: Value, node: number, isPrinted?: (field: Value) => boolean) => string[] {
  if (typeof state === 'function') {
    return (value, node) => (value === null ? [] : String(state(value as never, node) ?? '').split('\n'));
  }
  const select = createFieldSelector(run, state, isAsked);
  // "promised 2" reads as a phrase, and Paxos has no room to spare.
  return (value, _, isPrinted = () => true) =>
    listFields(select(value))
      .filter(([, found]) => isPrinted(found))
      .map(
        ([label, found]) =>
          `${label}${['promised', 'accepted'].includes(label) ? '' : ' ='} ${formatCompact(found)}`,
      );
}

/** Returns a function that reduces a state to the fields that the diagram prints, by their labels. */
export function createFieldSelector(
  run: Run,
  option: SpaceTimeOptions['state'],
  isAsked = option === true,
): (state: Value) => Value {
  const state = option ?? isExplored(run);
  if (state === false || typeof state === 'function') return () => null;
  const chosen =
    state === true
      ? findFields(run, USUAL_FIELDS)
      : checkArray('state', state).map((field) => checkField(run, 'state', field));
  const fields = state === true && isAsked && chosen.length === 0 ? listAllFields(run) : chosen;
  const labels = fields.map((field) => labelField(field, fields));
  return (value) =>
    Object.fromEntries(
      fields.flatMap((field, i) => {
        const found = readField(value, field);
        return found === undefined ? [] : [[labels[i], omitSignatures(found)]];
      }),
    );
}

/** A nested field is labelled with its own name, unless another nested field has that name too. */
function labelField(path: string, paths: readonly string[]): string {
  const name = path.split('.').at(-1) as string;
  return paths.some((other) => other !== path && other.endsWith(`.${name}`)) ? path : name;
}

/** Finds the paths of matching fields in the states, also where `together` or another wrapper nests them. */
function findFields({ events }: Run, patterns: readonly RegExp[]): string[] {
  const search = (state: Value, isWhole: boolean, acceptsLoneField: boolean): string[] => {
    const own = listFields(state)
      .filter(
        ([name, value]) => patterns.some((one) => one.test(name)) && (name !== 'log' || Array.isArray(value)),
      )
      .map(([name]) => name);
    // Inside a state, a lone field such as `term` is more likely part of a stored message.
    const isState = isWhole || own.length > 1 || own.some((name) => PROMISED.test(name));
    if (own.length > 0 && isState) return own;
    return listParts(state).flatMap(([part, inner]) =>
      search(inner, acceptsLoneField && isWhole && isWrapper(state), acceptsLoneField).map(
        (path) => `${part}.${path}`,
      ),
    );
  };
  const searchAll = (acceptsLoneField: boolean): string[] => [
    ...new Set(events.flatMap(({ after }) => search(after, true, acceptsLoneField))),
  ];
  // A part's lone field, such as a leader's count of `accepted` replies, must not mix with an acceptor's fields.
  const certain = searchAll(false);
  const found = certain.length > 0 ? certain : searchAll(true);
  // `readField` also finds a name in a nested state, so a longer path to it would show it twice.
  const paths = found.filter((path) => !found.some((other) => path.endsWith(`.${other}`)));
  const rank = (path: string) => patterns.findIndex((one) => one.test(path.split('.').at(-1) as string));
  return paths.sort((a, b) => rank(a) - rank(b));
}

/** Lists the fields that may hold a nested state. Stored messages and numbered entries, such as slots, do not. */
const listParts = (state: Value): [string, Value][] =>
  listFields(state).filter(
    ([name, inner]) => isPlain(inner) && !/^\d+$/.test(name) && !Object.hasOwn(inner, 'type'),
  );

/** Whether a state consists only of nested states, as that of `together` does. */
const isWrapper = (state: Value): boolean =>
  listParts(state).length > 0 && listFields(state).every(([, inner]) => inner === null || isPlain(inner));

/** Lists the paths of all fields, for a protocol that has none of the usual ones. */
function listAllFields({ events }: Run): string[] {
  const list = (state: Value): string[] =>
    listFields(state).flatMap(([name, inner]) => {
      // An object whose keys are not names, such as votes by node, is one field.
      const keys = listFields(inner).map(([key]) => key);
      const isPart =
        isWrapper(state) && keys.length > 0 && keys.every((key) => /^[A-Za-z_$][\w$]*$/.test(key));
      return isPart ? list(inner).map((path) => `${name}.${path}`) : [name];
    });
  return [...new Set(events.flatMap(({ after }) => list(after)))];
}

function checkField({ events }: Run, option: string, given: unknown): string {
  const field = checkString(`A field in ${option}`, given);
  if (events.length === 0 || events.some(({ after }) => readField(after, field) !== undefined)) return field;
  const known = new Set(events.flatMap(({ after }) => listFields(after).map(([name]) => name)));
  throw new ArgumentError(
    `\`${option}\` names the field ${formatValue(field)}, which no node's state has. Use ${known.size > 0 ? `one of ${[...known].join(', ')}, or ` : ''}a function of the state.`,
  );
}

/** Marks the events at which a proposal has been accepted by `quorum` nodes, even if some have replaced it since. */
export function listChosenNotes(run: Run, quorum: number | undefined): Note[] {
  if (quorum === undefined) return [];
  checkInteger('chosen', quorum, 1, run.nodes);
  const fields = findFields(run, USUAL_FIELDS).filter((path) =>
    ACCEPTED.test(path.split('.').at(-1) as string),
  );
  if (fields.length === 0 && run.events.length > 0) {
    throw new ArgumentError(
      '`chosen` needs a field `accepted`, or fields such as `acceptedRound` and `acceptedValue`, in the state of the acceptors. Use `marks` for other protocols.',
    );
  }
  const read = (state: Value) => fields.map((field) => readField(state, field) ?? null);
  const chosen = new Set<string>();
  const voters = new Map<string, Set<number>>();
  return run.events.flatMap(({ kind, node, time, before, after }): Note[] => {
    const proposal = read(after);
    const key = JSON.stringify(proposal);
    const isAcceptance = before !== null && kind !== 'crash' && kind !== 'recover';
    if (!isAcceptance || key === JSON.stringify(read(before)) || proposal.every((one) => one === null))
      return [];
    const nodes = voters.get(key) ?? new Set();
    if (nodes.has(node) || voters.set(key, nodes.add(node)).get(key)?.size !== quorum) return [];
    const named = proposal.find((_, i) => /Value$/.test(fields[i] as string));
    const value = named ?? readField(proposal[0], 'value') ?? (proposal.length > 1 ? proposal : proposal[0]);
    const name = formatCompact(value ?? null);
    const text = wrapNote(`${name} chosen${chosen.has(name) ? ' again' : ''}`);
    chosen.add(name);
    return [{ kind: 'mark', x: time, y: node, text }];
  });
}

export function listMarkNotes(run: Run, options: SpaceTimeOptions, option: 'marks' | 'notes'): Note[] {
  const marks = options[option];
  const kind = option === 'marks' ? 'mark' : 'state';
  if (marks === undefined) return [];
  checkFunction(option, marks, 'from an event to the text of its mark');
  const states = listInitialStates(run).map(
    (state, id) => state ?? run.events.find(({ node }) => node === id)?.after,
  );
  return run.events.flatMap((event): Note[] => {
    states[event.node] = event.after;
    const text = marks(event, [...states] as never[]);
    const at = { x: event.time, y: event.node };
    return text ? [{ kind, ...at, text: splitNote(String(text)).join('\n'), quote: String(text) }] : [];
  });
}

/** Properties that fail at the same point share a note. */
export function listViolationNotes(violations: readonly Violation[]): Note[] {
  return Array.from(groupBy(violations, ({ event }) => nameMoment(event)).values(), (own) => {
    const { time, node } = (own[0] as Violation).event;
    const text = wrapNote(`violates ${formatList(own.map(({ name }) => `“${name}”`))}`);
    return { kind: 'violation', x: time, y: node, text };
  });
}

/** Lists each node's state at each cut: the recorded one if the cut has it, or else the one before the cut. */
export function listCutNotes(
  run: Run,
  cuts: readonly AnalysedCut[],
  times: CutTimes,
  atCut: SpaceTimeOptions['atCut'],
): Note[] {
  if (atCut === undefined) return [];
  if (cuts.length === 0)
    throw new ArgumentError('`atCut` prints states at a cut, but there is none. Pass `cuts` too.');
  const describe = createStateReader(
    run,
    typeof atCut === 'function' ? atCut : [checkField(run, 'atCut', atCut)],
  );
  const initial = listInitialStates(run);
  return cuts.flatMap(({ cut, states }, i) =>
    cut.flatMap((place, node): Note[] => {
      const last = run.events.findLast((event) => event.node === node && event.index < (place ?? Infinity));
      const state = states === undefined ? (last?.after ?? initial[node]) : states[node];
      const text = describe(state ?? null, node).join('\n');
      return text === '' ? [] : [{ kind: 'cut', x: times[i]?.[node] as number, y: node, text }];
    }),
  );
}

/**
 * Lists the messages to self that are drawn, with one note for those of a moment. By default these are the ones that change
 * the printed state, because the change would otherwise seem to be caused by another message.
 */
export function listSelfMessageNotes(
  run: Run,
  { selfMessages, state }: SpaceTimeOptions,
  label: (message: Value) => string,
): Note[] {
  const own = run.events.filter(({ kind, from, node }) => kind === 'message' && from === node);
  const changes = selfMessages === undefined ? listStateNotes(run, state, own) : [];
  const isDrawn = (event: RunEvent) =>
    typeof selfMessages === 'function'
      ? selfMessages(event)
      : (selfMessages ?? changes.some((note) => note.event === event));
  return Array.from(groupBy(own.filter(isDrawn), nameMoment).values(), (events) => {
    const { time, node } = events[0] as RunEvent;
    const labels = events.map(({ message }) => label(message as Value)).filter((text) => text !== '');
    const text = labels.length === 0 ? 'to itself' : `to itself: ${labels.join(';\n')}`;
    return { kind: 'self', x: time, y: node, text, ...(selfMessages && { quote: text }) };
  });
}
