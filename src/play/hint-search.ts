import { findDeadEvents } from '../engines/explore/reduction/dead-events.js';
import { computeClosure } from '../engines/explore/reduction/local-reachability.js';
import { buildEnd } from '../engines/properties/end-state.js';
import { Behaviour } from '../engines/state-space/local-transitions.js';
import type { EncodedMove, Move } from '../engines/state-space/moves.js';
import { advanceRules } from '../engines/state-space/remaining-fault-budget.js';
import { SearchTree } from '../engines/state-space/search-tree.js';
import {
  type GlobalState,
  listByzantineMessages,
  type PendingEntry,
  StateSpace,
} from '../engines/state-space/successors.js';
import { drain } from '../util/algorithms/drain-generator.js';
import { findEndingProperty, type Game } from './game.js';

/** A hint: whether a game can still be won, and how. */
export interface WayOn {
  /** A shortest sequence of moves that wins from here; null if none was found. */
  readonly moves: readonly Move[] | null;
  /** Whether the search was exhaustive and found no such sequence. */
  readonly never: boolean;
  /** The number of states visited. */
  readonly states: number;
}

/** A search of this size takes a few seconds. */
const MAX_STATES = 500_000;
const STATES_PER_YIELD = 2_000;

/**
 * Searches for a shortest way to win a game after `moves`.
 *
 * @param maxStates the number of states after which the search gives up. Default: 500,000
 */
export function wayOn(game: Game, moves: readonly Move[], maxStates: number = MAX_STATES): WayOn {
  return drain(searchForHint(game, moves, maxStates));
}

/**
 * Runs {@link wayOn} as a generator that yields every few milliseconds, so that a page stays responsive. It does not use
 * `explore`, which is too large for the page and whose properties cannot see whether messages are in flight.
 */
export function* searchForHint(
  game: Game,
  moves: readonly Move[],
  maxStates: number = MAX_STATES,
): Generator<undefined, WayOn> {
  const { system, atRest, lasting } = game;
  const rules = advanceRules(system, game.rules, moves);
  // Dead events and losses can be skipped, unless in-flight messages matter: for `atRest`, for the number of moves, or
  // because they block a FIFO channel.
  const isReduced = atRest.length === 0 && lasting === null && !system.network.fifo;
  const analysis = isReduced ? computeClosure(system, game.rules) : undefined;
  const closure = analysis && 'behaviour' in analysis ? analysis : undefined;
  const behaviour = closure?.behaviour ?? new Behaviour(system);
  const isDead = closure && findDeadEvents(closure).isDead;
  // Event numbers decide which of several shortest paths is found, and Byzantine messages get theirs first.
  listByzantineMessages(behaviour, rules);
  const space = new StateSpace(behaviour, isReduced ? { ...rules, lose: 0 } : rules, {
    order: 'sorted',
    isDead,
  });

  const endings = new Map<string, boolean>();
  const hasEnded = ({ locals, pending }: GlobalState): boolean => {
    const isAtRest = atRest.length > 0 && pending.length === 0;
    const key = encodeNumbers([Number(isAtRest), ...locals]) ?? `${isAtRest} ${locals}`;
    let answer = endings.get(key);
    if (answer === undefined) {
      answer = findEndingProperty(game, buildEnd(system, behaviour.localStates(locals)), isAtRest) !== null;
      endings.set(key, answer);
    }
    return answer;
  };
  const initial = space.dropDeadEvents(space.initial());
  const { path, states, isComplete } =
    lasting === null
      ? yield* findShortestEnding(space, initial, hasEnded, maxStates)
      : findLongRun(space, initial, hasEnded, maxStates, lasting - moves.length);
  return { moves: path && space.decodePath(path), never: path === null && isComplete && game.isAll, states };
}

interface SearchResult {
  readonly path: readonly EncodedMove[] | null;
  readonly states: number;
  readonly isComplete: boolean;
}

/** Searches breadth first for a state in which the game has ended. */
function* findShortestEnding(
  space: StateSpace,
  initial: GlobalState,
  hasEnded: (state: GlobalState) => boolean,
  maxStates: number,
): Generator<undefined, SearchResult> {
  const root = encodeState(initial) as string;
  let isExact = true;
  const tree = new SearchTree<string, EncodedMove>(root, root);
  const { states } = tree;
  for (let from = 0; from < states.length; from++) {
    if (from % STATES_PER_YIELD === STATES_PER_YIELD - 1) yield;
    const state = decodeState(space, states[from] as string);
    if (hasEnded(state)) return { path: tree.pathTo(from), states: states.length, isComplete: false };
    if (states.length > maxStates) break;
    for (const move of space.moves(state)) {
      const next = encodeState(space.apply(state, move));
      if (next === null) isExact = false;
      else tree.add(next, next, from, move);
    }
  }
  return { path: null, states: states.length, isComplete: isExact && states.length <= maxStates };
}

/** Searches depth first for `length` moves during which the game does not end. */
function findLongRun(
  space: StateSpace,
  initial: GlobalState,
  hasEnded: (state: GlobalState) => boolean,
  maxStates: number,
  length: number,
): SearchResult {
  /** For each state, the smallest length known to be impossible from it. */
  const failures = new Map<string, number>();
  const extend = (state: GlobalState, remaining: number): readonly EncodedMove[] | null => {
    if (hasEnded(state)) return null;
    if (remaining <= 0) return [];
    const key = encodeState(state) ?? space.key(state);
    if (failures.size > maxStates || (failures.get(key) ?? Number.POSITIVE_INFINITY) <= remaining)
      return null;
    for (const move of space.moves(state)) {
      const rest = extend(space.apply(state, move), remaining - 1);
      if (rest) return [move, ...rest];
    }
    failures.set(key, remaining);
    return null;
  };
  const path = extend(initial, length);
  return { path, states: failures.size + (path?.length ?? 0), isComplete: failures.size <= maxStates };
}

/** The largest character code. As a budget it means unlimited. */
const MAX_CODE = 0xffff;

/** Encodes a state with one character per number, which takes far less memory than the object; null if a number is too large. */
function encodeState({ locals, budgets, pending }: GlobalState): string | null {
  const codes = locals.slice();
  for (const budget of budgets) codes.push(Math.min(budget, MAX_CODE) | 0);
  for (const { event, copies } of pending) for (let i = 0; i < copies; i++) codes.push(event);
  return encodeNumbers(codes);
}

function encodeNumbers(codes: readonly number[]): string | null {
  for (const code of codes) if (code > MAX_CODE) return null;
  return String.fromCharCode(...codes);
}

function decodeState(space: StateSpace, text: string): GlobalState {
  const { nodes } = space.behaviour.system;
  const locals: number[] = [];
  const budgets: number[] = [];
  const pending: PendingEntry[] = [];
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (i < nodes) locals.push(code);
    else if (i < nodes + 4) budgets.push(code < MAX_CODE ? code : Number.POSITIVE_INFINITY);
    else space.schedule(pending, code);
  }
  return { locals, budgets, pending };
}
