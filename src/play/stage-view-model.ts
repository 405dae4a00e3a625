import type { Run } from '../engines/simulate/run.js';
import { initialLocals } from '../engines/state-space/initial-locals.js';
import type { Move } from '../engines/state-space/moves.js';
import { Replay } from '../engines/state-space/replay.js';
import { capitalize } from '../figures/core/format-text.js';
import { describeMessage, describeValue, messageLabel } from '../figures/narration/describe-value.js';
import { narrateRun } from '../figures/narration/narrate-run.js';
import type { Local } from '../model/local-step.js';
import { deepEqual, type Value } from '../model/value.js';
import { findEndingProperty, type Game } from './game.js';
import { isUnknown } from './handler-table.js';
import { threadsOf } from './message-origins.js';
import { type Choice, choicesOf } from './next-choices.js';

/*
 * All that a player sees, and all that he can do, after some moves: plain data, from which the page draws.
 */

export interface Stage {
  /** What has been played. */
  readonly moves: readonly Move[];
  readonly nodes: readonly StageNode[];
  readonly events: readonly StageEvent[];
  readonly arrows: readonly StageArrow[];
  readonly choices: readonly Choice[];
  /** What the last move did. */
  readonly said: string;
  readonly ended: Ended | null;
}

export interface StageNode {
  readonly name: string;
  /** The same where there is little room: `A` for `acceptor A`. */
  readonly short: string;
  readonly up: boolean;
  readonly started: boolean;
  /** The parts of its state; `was` is the text before the last move, where that changed it. */
  readonly state: readonly { readonly name: string; readonly text: string; readonly was?: string }[];
  readonly decided: string | null;
  /** Crashes it, where it may crash. */
  readonly crash: Move | null;
}

/** What a move did to a node. */
export interface StageEvent {
  /** The place of the move, from 0. */
  readonly time: number;
  readonly node: number;
  readonly kind: 'crash' | 'recover' | 'other';
  /** Whether it changed nothing. */
  readonly idle: boolean;
  readonly decided: string | null;
  readonly text: string;
}

/** A message, from the move that sent it to the one that ended its way; null while it is in flight. */
export interface StageArrow {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly ended: number | null;
  readonly lost: boolean;
  readonly thread: number;
  readonly label: string;
}

/** A property that ends the game, and after which move it did. */
export interface Ended {
  readonly name: string;
  readonly kind: 'always' | 'sometimes' | 'eventually';
  readonly after: number;
}

/**
 * What is seen after some moves.
 *
 * @throws ArgumentError for a move that is not possible
 */
export function stageOf(game: Game, moves: readonly Move[]): Stage {
  const { system, names } = game;
  const replayed = new Replay(system, initialLocals(system));
  const ended = (after: number): Ended | null => {
    const { messages, timers } = replayed.position();
    const by = findEndingProperty(game, replayed.end(), messages.length + timers.length === 0);
    if (by) return { name: by.name, kind: by.kind, after };
    return after === game.lasting ? { name: `${after} moves`, kind: 'sometimes', after } : null;
  };
  let before = replayed.position();
  let end = ended(0);
  for (const [time, move] of moves.entries()) {
    before = replayed.position();
    replayed.make(move, time);
    end ??= ended(time + 1);
  }
  const now = replayed.position();
  const run = replayed.run();
  const shorts = shortened(names);
  const threads = threadsOf(run);
  const sentences = narrateRun(run, names, describeMessage);
  const { choices, crashes } = choicesOf(game, moves, now, run, threads);
  return {
    moves,
    nodes: now.locals.map((local, node) => ({
      name: names[node] as string,
      short: shorts[node] as string,
      up: local.up,
      started: local.started || system.faults.byzantine[node] !== undefined,
      state: partsOf(seen(game, local.state), seen(game, (before.locals[node] as Local).state)),
      decided: decidedIn(local.decisions),
      crash: crashes.get(node) ?? null,
    })),
    events: eventsOf(run, sentences),
    arrows: run.messages.map((message) => ({
      number: message.number,
      from: message.from,
      to: message.to,
      sent: message.duplicatedAt ?? message.sent,
      ended: message.lost ? (message.lostAt ?? message.sent) : message.arrived,
      lost: message.lost,
      thread: threads.get(message.number) as number,
      label: messageLabel(message.message),
    })),
    choices,
    said: sentences
      .filter(({ time }) => time === moves.length - 1)
      .map(({ text }) => capitalize(text))
      .join(' '),
    ended: end,
  };
}

/** The last word of each name, where that tells them apart; else their numbers. */
function shortened(names: readonly string[]): readonly string[] {
  const last = names.map((name) => name.split(' ').at(-1) as string);
  return new Set(last).size === names.length ? last : names.map((_, node) => String(node));
}

const decidedIn = (decisions: readonly Value[]): string | null =>
  decisions.length === 0 ? null : decisions.map(describeValue).join(', then ');

/** Of a state what the game shows: parts that it has not are left out. */
function seen({ shows }: Game, state: Value): Value {
  if (shows === null || state === null || isUnknown(state)) return state;
  const parts = Object.entries(shows).map(([name, path]) => {
    const part = path
      .split('.')
      .reduce<unknown>((at, key) => (at as Record<string, unknown> | null)?.[key], state);
    return [name, part] as const;
  });
  return Object.fromEntries(parts.filter(([, part]) => part !== undefined)) as Value;
}

/** The fields of a state, or the whole where it has none. */
function partsOf(state: Value, before: Value): StageNode['state'] {
  const fields = (value: Value): Map<string, Value> =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? new Map(Object.entries(value))
      : new Map(value === null ? [] : [['', value]]);
  const had = fields(before);
  return [...fields(state)].map(([name, value]) => {
    const old = had.get(name);
    const isNew = before !== null && (old === undefined || !deepEqual(old, value));
    return {
      name,
      text: describeValue(value),
      ...(isNew ? { was: old === undefined ? '' : describeValue(old) } : {}),
    };
  });
}

/** One for each move and node: what follows at once, such as a toss, is a part of it. */
function eventsOf(run: Run, sentences: ReturnType<typeof narrateRun>): StageEvent[] {
  const steps = new Map<string, Run['events'][number][]>();
  for (const event of run.events) {
    const key = `${event.time} ${event.node}`;
    steps.set(key, [...(steps.get(key) ?? []), event]);
  }
  return [...steps.values()].map((those) => {
    const [first, last] = [those[0], those.at(-1)] as [Run['events'][number], Run['events'][number]];
    const decided = those.flatMap((event) => (event.decided === undefined ? [] : [event.decided]));
    return {
      time: first.time,
      node: first.node,
      kind: first.kind === 'crash' || first.kind === 'recover' ? first.kind : 'other',
      idle: decided.length === 0 && deepEqual(first.before, last.after),
      decided: decidedIn(decided),
      text: sentences
        .filter(({ event }) => event !== null && those.includes(event))
        .map(({ text }) => capitalize(text))
        .join(' '),
    };
  });
}
