import { consistency, isAgreement, type Property } from '../engines/properties/properties.js';
import type { Run, RunEvent } from '../engines/simulate/run.js';
import { initialLocals } from '../engines/state-space/initial-local-states.js';
import type { Move } from '../engines/state-space/moves.js';
import { Replay } from '../engines/state-space/replay.js';
import { capitalize } from '../figures/core/format-text.js';
import {
  describeNested,
  describeValue,
  diffStates,
  messageLabel,
} from '../figures/narration/describe-value.js';
import type { Sentence } from '../figures/narration/narrate-run.js';
import { readRoundState } from '../figures/narration/round-states.js';
import type { Local } from '../model/step/local-step.js';
import type { End } from '../model/system.js';
import { deepEqual, type Value } from '../model/values/value.js';
import { groupBy } from '../util/algorithms/collections.js';
import { findEndingProperty, type Game } from './game.js';
import { type Choice, listChoices } from './next-choices.js';
import { listSafeguards, type Safeguard } from './safeguards.js';
import { captionMessage, captionTimer, describeDecision, narrateGame, selectVisible } from './wording.js';

/** Everything that the player sees and can do after some moves, as plain data for a front end to draw. */
export interface Stage {
  /** The moves so far. */
  readonly moves: readonly Move[];
  readonly nodes: readonly StageNode[];
  readonly events: readonly StageEvent[];
  readonly arrows: readonly StageArrow[];
  readonly choices: readonly Choice[];
  /** A description of the last move. */
  readonly said: string;
  /** The lines that handlers printed in the last move. Absent if there are none. */
  readonly printed?: readonly string[];
  /** The sum that a challenge is about, such as `Total recorded: 1 + 2 = 3`. Absent in other games. */
  readonly total?: string;
  /** The steps that explain why a challenge's protocol has held, the most telling first. Absent if there are none. */
  readonly safeguards?: readonly Safeguard[];
  /** Present if the game is the repair of a challenge. */
  readonly isRepair?: true;
  readonly ended: Ended | null;
}

/** One node of a {@link Stage}. */
export interface StageNode {
  readonly name: string;
  /** A short name: `A` for `acceptor A`. */
  readonly short: string;
  readonly up: boolean;
  readonly started: boolean;
  /**
   * The fields of the node's state. `was` is the previous text of a field that the last move changed. A long nested object
   * is listed field by field, each with the object's path as its `group`.
   */
  readonly state: readonly {
    readonly name: string;
    readonly text: string;
    readonly was?: string;
    readonly group?: string;
  }[];
  readonly decided: string | null;
  /** Words such as `never decides`, if the game has ended at rest and only other nodes have decided. Absent otherwise. */
  readonly undecided?: string;
  /** The move that crashes the node, or null if it cannot crash. */
  readonly crash: Move | null;
}

/** The effect of one move on one node. */
export interface StageEvent {
  /** The index of the move, starting at 0. */
  readonly time: number;
  readonly node: number;
  readonly kind: 'crash' | 'recover' | 'other';
  /** Whether the node neither changed its state nor decided. */
  readonly idle: boolean;
  readonly decided: string | null;
  /** A few words each on what happened besides messages and decisions: a timeout, a crash, and each changed field. */
  readonly notes: readonly string[];
  /** What it contributes to the stage's `total`, such as `recorded 1`. Absent if it contributes nothing. */
  readonly term?: string;
  readonly text: string;
}

/** A message. `sent` and `ended` are move indices, and `ended` is null while the message is in flight. */
export interface StageArrow {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly ended: number | null;
  readonly lost: boolean;
  readonly thread: number;
  readonly label: string;
  /** What its arrow says: the type, and then each field with its name, such as `round 1`. */
  readonly caption: readonly string[];
}

/** The property that ended the game, and the number of moves after which it did. */
export interface Ended {
  readonly name: string;
  readonly kind: 'always' | 'sometimes' | 'eventually';
  readonly after: number;
  /** The player wins by triggering a property, or by lasting without that. A check's counterexample is only shown. */
  readonly result: 'won' | 'lasted' | 'lost' | 'shown';
  /** If the property asks for agreement, the two outcomes that violate it: `A decides 0, but B decides 1`. Absent otherwise, or if that is long. */
  readonly contradiction?: string;
}

/**
 * Replays `moves` and returns the resulting stage.
 *
 * @throws ArgumentError if a move is not possible
 */
export function stageOf(game: Game, moves: readonly Move[]): Stage {
  const { system, names } = game;
  const replayed = new Replay(system, initialLocals(system));
  const findEnding = (after: number): Ended | null => {
    const { messages, timers } = replayed.position();
    const at = replayed.end();
    const by = findEndingProperty(game, at, messages.length + timers.length === 0);
    const result = game.isReview ? 'shown' : game.lasting === null ? 'won' : 'lost';
    if (by) {
      const contradiction = describeContradiction(game, by, at);
      return { name: by.name, kind: by.kind, after, result, ...(contradiction && { contradiction }) };
    }
    return after === game.lasting
      ? { name: `${after} moves`, kind: 'sometimes', after, result: 'lasted' }
      : null;
  };
  let before = replayed.position();
  let end = findEnding(0);
  for (const [time, move] of moves.entries()) {
    before = replayed.position();
    replayed.make(move, time);
    end ??= findEnding(time + 1);
  }
  const now = replayed.position();
  const run = replayed.run();
  const shorts = shortenNames(names);
  const threads = traceOrigins(run);
  const sentences = narrateGame(game, run, true);
  const { choices, crashes } = listChoices(game, moves, now, run, threads);
  const printed = run.events.flatMap((event) => (event.time === moves.length - 1 && event.printed) || []);
  const total = describeTotal(game, now.locals);
  const hasHeld = end === null && (game.isRepair || choices.length === 0);
  const safeguards = hasHeld ? listSafeguards(game, run, choices) : [];
  const isSettled =
    end?.after === moves.length &&
    now.messages.length + now.timers.length === 0 &&
    game.atRest.some(({ name }) => name === end.name) &&
    now.locals.some(({ decisions }) => decisions.length > 0);
  const isLeftOut = ({ up, decisions }: Local, node: number): boolean =>
    isSettled && up && decisions.length === 0 && system.faults.byzantine[node] === undefined;
  return {
    moves,
    nodes: now.locals.map((local, node) => ({
      name: names[node] as string,
      short: shorts[node] as string,
      up: local.up,
      started: local.started || system.faults.byzantine[node] !== undefined,
      ...describeLocal(game, local, before.locals[node] as Local),
      ...(isLeftOut(local, node) && { undecided: game.wording?.undecided ?? 'never decides' }),
      crash: crashes.get(node) ?? null,
    })),
    events: mergeEvents(game, run, sentences),
    arrows: run.messages.map((message) => ({
      number: message.number,
      from: message.from,
      to: message.to,
      sent: message.duplicatedAt ?? message.sent,
      ended: message.lost ? (message.lostAt ?? message.sent) : message.arrived,
      lost: message.lost,
      thread: threads.get(message.number) as number,
      label: messageLabel(message.message),
      caption: captionMessage(game, message.message),
    })),
    choices,
    said: sentences
      .filter(({ time }) => time === moves.length - 1)
      .map(({ text }) => capitalize(text))
      .join(' '),
    ...(printed.length > 0 && { printed }),
    ...(total !== null && { total }),
    ...(safeguards.length > 0 && { safeguards }),
    ...(game.isRepair && { isRepair: true }),
    ended: end,
  };
}

/** Returns what a node's card shows after the step from `before` to `local`. */
export const describeLocal = (
  game: Game,
  local: Local,
  before: Local,
): Pick<StageNode, 'state' | 'decided'> => ({
  state: listFields(selectVisible(game, local.state), selectVisible(game, before.state)),
  decided: formatDecisions(game, local.decisions),
});

/** In characters. Longer decisions are left to the cards. */
const MAX_CONTRADICTION_LENGTH = 110;

/** Names two outcomes that differ, if that is what `property` forbids. */
function describeContradiction(game: Game, property: Property, { nodes }: End): string | undefined {
  // A challenge that has words for not deciding is about that.
  const undecided = game.wording?.undecided;
  if (property.kind !== 'always' || !(isAgreement(property) || undecided)) return undefined;
  const outcomes = nodes.flatMap(({ byzantine, crashed, decisions }, node) => {
    if (byzantine || (crashed && property.holds !== consistency.holds)) return [];
    const deeds = decisions.map((decision) => `decides ${describeDecision(game, decision)}`);
    return (deeds.length === 0 && undecided ? [undecided] : deeds).map((deed) => ({ node, deed }));
  });
  const [first] = outcomes;
  const second = outcomes.find(({ deed }) => deed !== first?.deed);
  if (first === undefined || second === undefined) return undefined;
  const subject = second.node === first.node ? 'then' : game.names[second.node];
  const text = `${game.names[first.node]} ${first.deed}, but ${subject} ${second.deed}`;
  return text.length > MAX_CONTRADICTION_LENGTH ? undefined : text;
}

/** Maps each message number to the node whose start or timer caused it, so that a leader's round has one colour. */
function traceOrigins({ events, messages }: Run): ReadonlyMap<number, number> {
  const origins = new Map<number, number>();
  for (const { number, from, sentBy } of messages) {
    const cause = sentBy === null ? undefined : events[sentBy]?.number;
    origins.set(number, (cause !== undefined ? origins.get(cause) : undefined) ?? from);
  }
  return origins;
}

/** Shortens each name to its last word if those are unique, and otherwise to the node's id. */
function shortenNames(names: readonly string[]): readonly string[] {
  const last = names.map((name) => name.split(' ').at(-1) as string);
  return new Set(last).size === names.length ? last : names.map((_, node) => String(node));
}

const formatDecisions = (game: Game, decisions: readonly Value[]): string | null =>
  decisions.length === 0 ? null : decisions.map((one) => describeDecision(game, one)).join(', then ');

/** Adds up the field that the game's wording names. A node that lacks it so far counts as `?`. */
function describeTotal(game: Game, locals: readonly Local[]): string | null {
  const name = game.wording?.total;
  if (name === undefined) return null;
  const terms = locals.map(({ state }) => {
    const fields = selectVisible(game, state);
    return isObject(fields) ? fields[name] : undefined;
  });
  const sum = terms.every((term) => typeof term === 'number') ? terms.reduce((a, b) => a + b, 0) : '?';
  return `Total ${name}: ${terms.map((term) => term ?? '?').join(' + ')} = ${sum}`;
}

/** A nested object with a longer text is split, so that a change in it highlights only the field that changed. */
const MAX_UNSPLIT_LENGTH = 48;

const isObject = (value: Value | undefined): value is { readonly [name: string]: Value } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Lists the fields of a state, followed by those of its long nested objects. A state that is not an object is a single
 * unnamed field.
 *
 * @param before null if the node had not started, so that nothing counts as changed
 */
function listFields(state: Value, before: Value, group = ''): StageNode['state'] {
  const toFields = (value: Value): Map<string, Value> =>
    new Map(isObject(value) ? Object.entries(value) : value === null ? [] : [['', value]]);
  const has = toFields(state);
  const had = toFields(before);
  const inGroup = group === '' ? {} : { group };
  const own: StageNode['state'][number][] = [];
  const nested: StageNode['state'][number][] = [];
  for (const [name, value] of has) {
    const text = describeValue(value);
    const old = had.get(name);
    if (isObject(value) && text.length > MAX_UNSPLIT_LENGTH) {
      const path = group === '' ? name : `${group}.${name}`;
      nested.push(...listFields(value, before === null || isObject(old) ? (old ?? null) : {}, path));
      continue;
    }
    const isNew = before !== null && (old === undefined || !deepEqual(old, value));
    own.push({ name, text, ...(isNew && { was: old === undefined ? '' : describeValue(old) }), ...inGroup });
  }
  for (const [name, old] of had)
    if (isObject(state) && !has.has(name))
      own.push({ name, text: '(deleted)', was: describeValue(old), ...inGroup });
  return [...own, ...nested];
}

/** Merges the events of each move and node, so that an immediate follow-up such as a toss is part of its cause. */
function mergeEvents(game: Game, run: Run, sentences: readonly Sentence[]): StageEvent[] {
  const steps = groupBy(run.events, ({ time, node }) => `${time} ${node}`);
  const total = game.wording?.total;
  const senders = new Set(run.messages.map(({ sentBy }) => sentBy));
  return [...steps.values()].map((group) => {
    const [first, last] = [group[0], group.at(-1)] as [RunEvent, RunEvent];
    const decided = group.flatMap((event) => (event.decided === undefined ? [] : [event.decided]));
    const notes = listNotes(game, first, last, senders.has(first.index));
    const term = notes.find((note) => total !== undefined && note.startsWith(`${total} `));
    return {
      time: first.time,
      node: first.node,
      kind: first.kind === 'crash' || first.kind === 'recover' ? first.kind : 'other',
      idle: decided.length === 0 && deepEqual(first.before, last.after),
      decided: formatDecisions(game, decided),
      notes: notes.filter((note) => note !== term),
      ...(term !== undefined && { term }),
      text: sentences
        .filter(({ event }) => group.some(({ index }) => index === event?.index))
        .map(({ text }) => capitalize(text))
        .join(' '),
    };
  });
}

/** Lists the notes of a step that begins with the event `first` and ends with `last`. */
function listNotes(game: Game, first: RunEvent, last: RunEvent, sends: boolean): string[] {
  const { kind, name = '', before, decided } = first;
  if (kind === 'crash') return ['crashes'];
  const isUnmoved =
    first === last && !sends && decided === undefined && !first.setTimers && !first.cancelTimers;
  if (kind === 'start' && !sends && decided === undefined) return ['starts'];
  if (kind === 'message' && isUnmoved && deepEqual(before, last.after)) return ['ignores it'];
  // What `inRounds` keeps for a node is told as the end of a round.
  const [earlier, later] = [before, last.after].map(readRoundState);
  const [from, to] = [earlier?.own ?? before, later?.own ?? last.after].map((state) =>
    selectVisible(game, state),
  );
  const changes = before === null ? [] : diffStates(from, to).filter(({ removed }) => !removed);
  const timeout = earlier ? `ends round ${earlier.currentRound}` : captionTimer(game, name).join(' ');
  return [
    ...(kind === 'timer' ? [timeout] : kind === 'recover' ? ['recovers'] : []),
    ...changes.map(({ path, after }) => `${path} ${describeNested(after)}`.trimStart()),
  ];
}
