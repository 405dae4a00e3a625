import { checkSystem, type End, type System } from '../../model/system.js';
import { formatValue } from '../../util/argument-checks.js';
import { ArgumentError } from '../../util/errors.js';
import type { Run, RunMessage } from '../run-record.js';
import { silenceByzantineNodes } from '../state-space/fault-rules.js';
import { initialLocals } from '../state-space/initial-locals.js';
import type { Move } from '../state-space/moves.js';
import { checkProperties, evaluatePredicate, type Property } from '../state-space/properties.js';
import { Replay, replay } from '../state-space/replay.js';

/** A minimized run. */
export interface Minimized<Outcome extends string = string> {
  readonly moves: readonly Move[];
  readonly run: Run<Outcome>;
  /** How many moves the original run had, up to where the property failed. */
  readonly before: number;
}

/**
 * Shortens a run in which a property fails, such as one that `sample` met, by leaving out moves until each one that is
 * left is needed for the failure. A move that is impossible without an earlier one, such as an arrival without its
 * sending, is left out together with it. The new run has no times: its moves are counted.
 *
 * Source: delta debugging, A. Zeller and R. Hildebrandt, "Simplifying and isolating failure-inducing input", IEEE
 * Transactions on Software Engineering 28 (2002), algorithm ddmin.
 *
 * Where `explore` was given Byzantine nodes, these follow the protocol in the system but not in the run. They then send
 * what they send in the run, and do nothing else.
 *
 * @param run a run of that system, by `run`, `explore` or `replay`
 * @param property one made by `always`
 * @throws ArgumentError for a property of another kind, a run in which it does not fail, or a network that duplicates
 * @example
 * const generals = twoGenerals({ messages: 5 });
 * const agree = always('both or none', ({ nodes: [a, b] }) => a?.decided === b?.decided);
 * // The last of five messages is lost.
 * minimize(generals, run(generals, { lose: [5] }), agree).moves.length < 10   // true
 */
export function minimize<Outcome extends string>(
  system: System<Outcome>,
  run: Run,
  property: Property,
): Minimized<Outcome> {
  checkSystem('minimize', system);
  checkRun(run, property);
  if (property.kind !== 'always') {
    throw new ArgumentError(
      `minimize takes a property made by always, but '${property.name}' is one of sometimes.`,
    );
  }
  if (system.network.duplication > 0) {
    throw new ArgumentError(
      'minimize does not know which messages a network duplicated; give it duplication 0.',
    );
  }
  const lying = silenceByzantineNodes(system, { byzantine: liarsOf(run, system) }) as System<Outcome>;
  const beginning = initialLocals(lying);
  const fails = (moves: readonly Move[]): Move[] | null =>
    failing(new Replay(lying, beginning, 'lenient'), moves, (end) => evaluatePredicate(property, end, lying));
  const first = fails(extractMoves(run));
  if (first === null) {
    throw new ArgumentError(
      `The property '${property.name}' does not fail in this run, so there is nothing to make shorter.`,
    );
  }
  const moves = shortest(first, fails);
  return { moves, run: replay(lying, moves), before: first.length };
}

function checkRun(run: unknown, property: unknown): void {
  checkProperties([property]);
  const { events, messages, byzantine } = (run ?? {}) as Partial<Run>;
  if ([events, messages, byzantine].every(Array.isArray)) return;
  throw new ArgumentError(
    `minimize takes a run, such as run(system) gives, but was given ${formatValue(run)}.`,
  );
}

/** The nodes that are Byzantine in the run only, each with no messages to choose from: the run says what they send. */
function liarsOf({ byzantine }: Run, { faults }: System): ReadonlyMap<number, readonly []> {
  return new Map(byzantine.filter((node) => !(node in faults.byzantine)).map((node) => [node, []]));
}

/**
 * Tries to leave out one part after another, in smaller and smaller parts, and keeps each shorter list that still fails.
 *
 * @param fails the moves up to the failure; null where the property does not fail
 */
function shortest(moves: readonly Move[], fails: (moves: readonly Move[]) => Move[] | null): readonly Move[] {
  let kept = moves;
  for (let size = Math.ceil(kept.length / 2); size >= 1; ) {
    const shorter = withoutAPart(kept, size, fails);
    if (shorter !== null) {
      kept = shorter;
      // A part that was needed before may not be needed any more.
      size = Math.min(size, Math.ceil(kept.length / 2));
    } else size = size === 1 ? 0 : Math.ceil(size / 2);
  }
  return kept;
}

function withoutAPart(
  moves: readonly Move[],
  size: number,
  fails: (moves: readonly Move[]) => Move[] | null,
): readonly Move[] | null {
  // It begins at the end, since later moves depend on earlier ones.
  for (let to = moves.length; to > 0; to -= size) {
    const rest = [...moves.slice(0, Math.max(0, to - size)), ...moves.slice(to)];
    const failed = fails(rest);
    if (failed !== null && failed.length < moves.length) return failed;
  }
  return null;
}

/** The moves that are possible, up to where the property fails; null where it does not. */
function failing(made: Replay, moves: readonly Move[], holds: (end: End) => boolean): Move[] | null {
  const done: Move[] = [];
  if (!holds(made.end())) return done;
  for (const move of moves) {
    const really = made.attempt(move, done.length);
    if (really === null) continue;
    done.push(really);
    if (!holds(made.end())) return done;
  }
  return null;
}

/** A run as moves. */
export function extractMoves({ events, messages }: Pick<Run, 'events' | 'messages'>): Move[] {
  const fates = fatesOf(messages);
  const moves: Move[] = [];
  for (const { index, node, kind, from, message, number, name, face } of events) {
    const last = moves.findLast((move) => 'node' in move || move.move === 'deliver') as
      | Extract<Move, { faces?: readonly number[] }>
      | undefined;
    if (kind === 'toss') {
      // The face belongs to the move that tossed.
      if (last) moves[moves.lastIndexOf(last)] = { ...last, faces: [...(last.faces ?? []), face as number] };
    } else if (kind === 'timer') moves.push({ move: 'timer', node, name: name as string });
    else if (kind !== 'message') moves.push({ move: kind, node });
    // A message of a node to itself is part of the move before.
    else if (number !== undefined) {
      const what = { from: from as number, to: node, message: message ?? null };
      // A Byzantine node may send at any time, so it does right before the arrival. A message that never arrives is left out.
      if (messages[number - 1]?.sentBy === null) moves.push({ move: 'lie', ...what });
      moves.push({ move: 'deliver', ...what });
    }
    moves.push(...(fates.get(index) ?? []));
  }
  return moves;
}

/** The losses and duplications of the messages that were sent at each event. */
function fatesOf(messages: Run['messages']): ReadonlyMap<number | null, readonly Move[]> {
  const fates = new Map<number | null, Move[]>();
  const note = (move: 'duplicate' | 'lose', { from, to, message, sentBy }: RunMessage) =>
    fates.set(sentBy, [...(fates.get(sentBy) ?? []), { move, from, to, message }]);
  // Duplications come first, since a lost message cannot be duplicated.
  for (const one of messages) if (one.duplicatedAt !== undefined) note('duplicate', one);
  for (const one of messages) if (one.lost) note('lose', one);
  return fates;
}
